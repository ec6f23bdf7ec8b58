"""The ways in which a case can fail."""

from dataclasses import dataclass
from enum import StrEnum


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

    @property
    def rank(self) -> int:
        return list(Kind).index(self)


@dataclass(frozen=True)
class Failure:
    """What went wrong, as a clause. It begins at `t`, and a run up to `end_s` shows it."""

    kind: Kind
    text: str
    t: float
    end_s: float

    @property
    def ends_run(self) -> bool:
        """Whether a run cannot be played past it."""
        return self.kind.rank <= Kind.STORM.rank
