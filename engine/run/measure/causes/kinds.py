"""Declares the causes of a missed delivery, with the words that every interface shows."""

from typing import NamedTuple


class Cause(NamedTuple):
    """`title` labels a row or a bar, `obstacle` completes "stopped at", and `sentence` explains the cause."""

    title: str
    obstacle: str
    sentence: str


CAUSES = {
    "loss": Cause("Radio loss", "a loss on the radio", "The radio lost the copy."),
    "collision": Cause("Collision", "a collision", "The copy collided, or the channel was never free."),
    "dead-link": Cause(
        "Failed link, not yet noticed", "a failed link", "A link or node on the route had failed unnoticed."
    ),
    "neighbours": Cause(
        "Neighbours", "a link that was not accepted", "A node did not accept a working link."
    ),
    "tree": Cause("Tree", "a gap in the tree", "The tree did not join publisher and subscriber."),
    "ring": Cause("Ring", "a gap in the ring", "The ring positions along the route did not fit together."),
    "routes": Cause("Routes", "a missing or outdated route", "A routing entry was missing or outdated."),
    "new-subscription": Cause(
        "New subscription", "a subscription that was still spreading", "The subscription was still spreading."
    ),
    "left": Cause(
        "Subscriber left", "a subscriber that had left", "The subscriber failed or unsubscribed meanwhile."
    ),
    "not-forwarded": Cause(
        "Not forwarded",
        "a node that did not pass it on",
        "A node did not pass it on, and nothing is known to be wrong.",
    ),
}
"""The causes by name, from the radio upwards. Tables and charts keep this order."""
