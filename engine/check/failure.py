"""The ways in which a case can fail."""

from dataclasses import dataclass, field
from enum import StrEnum

from engine.scenario.expectation import Expected


class Kind(StrEnum):
    """In the order in which they are reported, where a case has several."""

    NOT_LOCAL = "reads another node's state"
    RAISES = "raises"
    STOPS = "stops"
    STORM = "storm of messages"
    MISSED = "missed"
    TWICE = "twice"
    UNWANTED = "delivered without a subscription"
    MISJUDGED = "judged correct, but missed"
    UNSETTLED = "never settles"
    STALE = "stale route"
    MEMORY = "too much memory"
    COSTLY = "too many messages"

    @property
    def rank(self) -> int:
        return list(Kind).index(self)


EXPECTED: dict[Kind, Expected] = {
    Kind.NOT_LOCAL: "locality",
    Kind.RAISES: "no-error",
    Kind.STOPS: "no-error",
    Kind.STORM: "no-error",
    Kind.MISSED: "delivery",
    Kind.TWICE: "delivery",
    Kind.UNWANTED: "no-delivery",
    Kind.MISJUDGED: "judged-delivery",
    Kind.UNSETTLED: "correct",
    Kind.STALE: "no-route",
    Kind.MEMORY: "memory",
    Kind.COSTLY: "budget",
}
"""What a counterexample of each kind expects of a correct protocol."""


@dataclass(frozen=True)
class Failure:
    """What went wrong, as a clause. It begins at `t`, and a run up to `end_s` shows it.

    limit: the number of entries or messages that has been exceeded.
    """

    kind: Kind
    text: str
    t: float
    end_s: float
    node: str | None = field(default=None, compare=False)
    publication: int | None = field(default=None, compare=False)
    limit: int | None = field(default=None, compare=False)

    @property
    def ends_run(self) -> bool:
        """Whether a run cannot be played past it."""
        return self.kind.rank <= Kind.STORM.rank
