"""Lists the metrics that Ringcast has removed, and their successors.

A request for a removed metric gets its successor, with a note. Stored rows and summaries keep the removed metric under
its own name, because its values are not those of the successor.
"""

from collections.abc import Sequence
from typing import NamedTuple

from engine.run.measure.metrics import Metric


class Removed(NamedTuple):
    """A removed metric. `stored` has no function, and only says how to label and rank the stored values."""

    stored: Metric
    successor: str
    of_routes: str = ""
    """The successor with the method `routes`, if it differs."""


_REMOVED = (
    Removed(
        Metric(
            "messages", "messages", "Cost", "less", of_delivered=True,
            help="All messages that the protocol handed to the radio. A multi-hop message counts once.",
        ),
        "all_transmissions", of_routes="transmissions",
    ),
    Removed(
        Metric(
            "messages_per_publication", "messages of all kinds per publication", "Cost", "less", of_delivered=True,
            ratio=("messages", "publications"),
            help="All messages, including control messages, divided by the publications. A multi-hop message counts once.",
        ),
        "all_messages_per_publication", of_routes="transmissions_per_publication",
    ),
    Removed(
        # Faster healing leaves fewer successful deliveries to count, so neither direction is better.
        Metric(
            "delivery_while_healing", "delivery ratio while healing", "Healing", "", unit="%", counted=False,
            help="Of the publications during the time to heal. Fast healing can lower it, so it ranks nothing.",
            covers="run", says="The delivery ratio while healing was {}.",
            barred_by=("reach", "reachability", "connectivity"),
        ),
        "missed_while_healing",
    ),
)  # fmt: skip
REMOVED = {removed.stored.name: removed for removed in _REMOVED}


def successor(name: str, *, routes: bool = False) -> str:
    """Return the metric that a request for `name` gets, which is `name` itself unless that metric was removed."""
    if (removed := REMOVED.get(name)) is None:
        return name
    return (routes and removed.of_routes) or removed.successor


def with_successors(names: Sequence[str], *, routes: bool = False) -> list[str]:
    """Return the names with each removed metric replaced by its successor, or left out if the successor is named too."""
    return [
        present
        for name in names
        if (present := successor(name, routes=routes)) == name or present not in names
    ]


def successor_notes(names: Sequence[str], *, routes: bool = False) -> list[str]:
    """Return a note for each removed metric among the names."""
    return [
        f"The metric {name} was removed, so the results have its successor {successor(name, routes=routes)} instead."
        for name in names
        if name in REMOVED
    ]
