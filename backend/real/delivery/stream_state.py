"""Holds what a subscriber knows about one stream of another node, and relates the stream's clock to its own clock."""

from dataclasses import dataclass, field

from backend.real.delivery.records import Part
from backend.real.delivery.store import NEVER

GIVE_UP_S, GIVE_UP_RESTARTED_S = 600.0, 2.0
"""How long missing parts are awaited from a silent publisher, and from a publisher that has restarted."""
CLOCK_DRIFT = 1e-3
"""An upper bound for the relative difference between the speeds of two clocks."""


@dataclass(slots=True)
class Incoming:
    """The receiver's state for one stream, which is the numbered message parts that one node publishes on one channel.

    `next` is the number of the part to pass on next, and `end` follows the highest known number. The stream's clock is
    the age of its part 0.
    """

    origin: int
    channel: int
    next: int = 0
    end: int = 0
    taken: int = 0  # as in `Ask`
    gap_end: int = 0  # as in `Ask`
    owed: int = 1 << 62  # the parts from this number on are known to be younger than the subscription
    complete: int = 0  # follows the last message that was taken or skipped
    sender: str = ""
    patience_s: float = GIVE_UP_S  # shorter if the publisher is stopping or has restarted
    needs_receipt: bool = False
    began_s: float = float("inf")  # the time of part 0, too late by the shortest transit
    since_s: float = 0.0  # as in `Ask`, and too early by the shortest transit
    latest_s: float = 0.0  # as in `Ask`
    heard_s: float = 0.0
    asked_s: float = NEVER
    early: dict[int, tuple[bytes, float]] = field(default_factory=dict)  # with times on the stream's clock
    unsettled: dict[int, None] = field(default_factory=dict)  # the first numbers of messages, in order

    @property
    def settled(self) -> int:
        """The number of the part at which a restarted node has to continue."""
        return next(iter(self.unsettled), self.complete)

    def note_times(self, part: Part, now: float, subscribed_at: float) -> None:
        """Update the estimate of the publisher's clock from the ages in a received part.

        This also lowers `owed` to the first part that is known to have been published after `subscribed_at`. Only such
        parts count as lost if they never arrive.
        """
        # `clock_s` is the age of the whole stream, `age_s` that of this part, and `subscribed_s` that of the subscription.
        (clock_s, discarded_s, age_s), subscribed_s = part.ages_s, now - subscribed_at
        # Pairs of a part number and its age: part 0, the last discarded part, this part and the next part.
        ages = (0, clock_s), (part.first - 1, discarded_s), (part.number, age_s), (part.number + 1, 0.0)
        self.owed = min(self.owed, *(number for number, age in ages if age <= subscribed_s))
        # Transit delays make the stream's start seem later, so the earliest estimate is kept, with an allowance for drift.
        self.began_s = min(now - clock_s, self.began_s + CLOCK_DRIFT * (now - self.heard_s))
        self.since_s = max(self.since_s, clock_s - subscribed_s)
        self.end, self.heard_s, self.latest_s = max(self.end, part.number + 1), now, clock_s
