"""Defines the description of a protocol that the web UI and the documentation show. Nothing here affects a run."""

from dataclasses import dataclass
from enum import StrEnum

from engine.core.errors import ProtocolBug


class Family(StrEnum):
    """A group of protocols for the same kind of network. The families are listed in this order."""

    RINGS = "Virtual rings"
    TREES = "Trees and flooding"
    MESH = "Mesh networks"
    MOVING = "Moving nodes"
    OTHERS = "Others"


SUMMARIES = {
    Family.RINGS: "A traversal of a spanning tree numbers the nodes. Publications follow these ring positions, "
    "and take shortcuts.",
    Family.TREES: "The baselines for the ring protocols: simpler ways to reach the same subscribers.",
    Family.MESH: "Routers are static, and subscriptions are filters on content.",
    Family.MOVING: "Nodes are mobile, and publications have to follow them.",
    Family.OTHERS: "Protocols that fit no other family, and plug-ins that name no family.",
}


@dataclass(frozen=True)
class Profile:
    """An introduction to a protocol for a reader who does not know it.

    full_name: its name, without unexplained abbreviations. By default the title.
    how: how it works, in three sentences. By default the summary.
    assumes: what the simulation provides to it at no cost, with one sentence for each assumption.
    """

    full_name: str = ""
    family: Family = Family.OTHERS
    how: str = ""
    assumes: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        if self.family not in list(Family):
            raise ProtocolBug(
                f"there is no family {self.family!r}", remedy=f"Use one of: {', '.join(Family)}"
            )
        assumes: object = self.assumes
        if not isinstance(assumes, tuple | list):
            raise ProtocolBug("`assumes` is not a tuple", remedy="Write a comma even after a single sentence")
        if not all(isinstance(text, str) for text in (self.full_name, self.how, *assumes)):
            raise ProtocolBug("a Profile holds something other than text", remedy="Write sentences in quotes")
