"""Declares the families of metrics whose parts add up to a total. A sweep document can name a family as a whole."""

from typing import NamedTuple

from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.costs import LAYERS


class Family(NamedTuple):
    """A total and its parts. The `noun` and the `verb` make sentences such as "Half of the bytes went to the ring"."""

    title: str
    total: str
    noun: str
    verb: str
    parts: dict[str, tuple[str, str]]
    """By member: its title, and the phrase that completes the verb."""
    whole: tuple[str, str] | None = None
    """The metric of which charts show the parts as percentages, and its words."""


STACKED = {
    "missed_by": Family(
        "missed deliveries by cause", "missed", "misses", "stopped at",
        {name: (cause.title, cause.obstacle) for name, cause in CAUSES.items()},
        ("expected", "all expected deliveries"),
    ),
    "bytes_for": Family(
        "bytes sent by layer", "bytes", "bytes", "went to",
        {name: (title, f"“{title}”") for name, title in LAYERS.items()},
    ),
}  # fmt: skip
FAMILIES = {
    name: (x.total, *(f"{name}.{member}" for member in x.parts), *(x.whole or ())[:1])
    for name, x in STACKED.items()
}
"""The metrics that a document gets for the name of a family."""
