"""Chooses the publications that a viewer gets when it joins, and after a jump in time."""

from backend.live.run_messages import publication
from backend.live.wire.publications import Publication
from engine.run.run import Run

MOST_SUBSCRIBERS = 200_000
"""The number of subscribers in the publications that are sent at once. Their 11 MB fit into a viewer's queue."""


def latest_publications(run: Run, most: int) -> list[Publication]:
    """Return the messages about the `most` latest publications, or fewer if they have too many subscribers."""
    latest, subscribers = [], 0
    for p in reversed(run.publications[-most:]):
        subscribers += len(p.expected) + len(p.out_of_reach)
        if subscribers > MOST_SUBSCRIBERS:
            break
        latest.append(publication(run, p))
    return latest[::-1]
