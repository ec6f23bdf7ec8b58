"""Defines the kinds of failure that a test case can have."""

from dataclasses import dataclass, field
from enum import StrEnum

from engine.scenario.expectation import Expected


class Kind(StrEnum):
    """A kind of failure. If a case has failures of several kinds, the kind that comes first here is reported."""

    NOT_LOCAL = "reads another node's state"
    RAISES = "raises"
    STOPS = "stops"
    STORM = "storm of messages"
    WARNED = "causes a warning"
    MISSED = "missed"
    TWICE = "twice"
    UNWANTED = "delivered without a subscription"
    MISJUDGED = "judged correct, but missed"
    UNSETTLED = "never settles"
    STALE = "stale route"
    MEMORY = "too much memory"
    COSTLY = "too many messages"
    SPOILT = "spoilt by early publications"
    DIVERGES = "differs after a snapshot"

    @property
    def rank(self) -> int:
        """The priority of this kind in a report; 0 is the most serious."""
        return list(Kind).index(self)


EXPECTED: dict[Kind, Expected] = {
    Kind.NOT_LOCAL: "locality",
    Kind.RAISES: "no-error",
    Kind.STOPS: "no-error",
    Kind.STORM: "no-error",
    Kind.WARNED: "no-warning",
    Kind.MISSED: "delivery",
    Kind.TWICE: "delivery",
    Kind.UNWANTED: "no-delivery",
    Kind.MISJUDGED: "judged-delivery",
    Kind.UNSETTLED: "correct",
    Kind.STALE: "no-route",
    Kind.MEMORY: "memory",
    Kind.COSTLY: "budget",
    Kind.SPOILT: "delivery",
    Kind.DIVERGES: "resumable",
}
"""What a counterexample of each kind expects of a correct protocol."""


@dataclass(frozen=True)
class Failure:
    """A failure of a case, which `text` describes in a clause. It begins at time `t`, and is visible by `end_s`.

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
        """Whether the simulation cannot continue after this failure, as after an exception or a message storm."""
        return self.kind.rank <= Kind.STORM.rank
