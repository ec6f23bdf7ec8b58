"""Stores the parts that a node has published with QoS 1, so that the node can send them again.

The store is limited in bytes, and only a full store discards its oldest parts. The publisher has to wait if these are
younger than `KEEP_S`, or if even the fastest subscriber is still working through them. It never waits for a slower
subscriber, which loses the discarded parts instead.
"""

from bisect import bisect_left
from collections import deque
from dataclasses import dataclass, field

from backend.real.context import ENTRY_BYTES, Context

STORE_BYTES = 32 << 20
KEEP_S = 30.0
"""The least time for which a part is stored. A node that is silent for longer counts as out of reach."""
NEVER = float("-inf")


@dataclass(slots=True)
class Kept:
    """A part that can be sent again."""

    data: bytes
    published_s: float
    sent_s: float = 0.0  # on the stream's clock


@dataclass(slots=True)
class Outgoing:
    """One of this node's streams. `first` is the number of the oldest stored part; the latest part always stays."""

    began_s: float  # the time of part 0
    discarded_s: float  # the time of part `first - 1`
    first: int = 0
    kept: deque[Kept] = field(default_factory=deque)
    goal: int = 0  # the number up to which subscribers have to confirm
    goal_s: float = NEVER  # the time of part `goal - 1`
    delivered: int = 0  # the highest position that any subscriber has confirmed
    released: int = 0  # the source has no copy of the parts before this number
    confirmed: int = 0  # as in `Part`
    reached: dict[int, int] = field(default_factory=dict)  # `Ask.taken` of each subscriber that has answered
    fastest: int = 0  # the highest `Ask.taken`
    awaited_s: float = NEVER  # when the fastest subscriber last asked for parts while it made progress
    announced_s: float = NEVER
    polled_s: float = NEVER  # when an announcement last wanted an answer

    @property
    def end(self) -> int:
        return self.first + len(self.kept)

    def published_s(self, number: int) -> float:
        """Return the time of a part. For a discarded part, return the time of the latest discarded part."""
        return self.kept[number - self.first].published_s if number >= self.first else self.discarded_s

    def first_since(self, since_s: float) -> int:
        """Return the number of the first stored part that is not older than this time on the stream's clock."""
        return self.first + bisect_left(self.kept, since_s, key=lambda kept: kept.published_s - self.began_s)


class Store:
    """The outgoing streams of a node, by channel."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self.streams: dict[int, Outgoing] = {}
        self.bytes = 0

    def append(self, channel: int, data: bytes) -> Outgoing:
        """Store the next part of a channel's stream, and return the stream."""
        now = self._context.time()
        if (out := self.streams.get(channel)) is None:
            out = self.streams[channel] = Outgoing(now, now)
        out.kept.append(Kept(data, now))
        self.bytes += ENTRY_BYTES + len(data)
        return out

    def make_room(self) -> bool:
        """Discard the oldest parts while the store is full, and return whether it has room afterwards."""
        while self.bytes >= STORE_BYTES:
            candidates = [out for out in self.streams.values() if self._may_discard(out)]
            if not candidates:
                return False
            out = min(candidates, key=lambda out: out.kept[0].published_s)
            oldest = out.kept.popleft()
            out.first, out.discarded_s = out.first + 1, oldest.published_s
            self.bytes -= ENTRY_BYTES + len(oldest.data)
        return True

    def _may_discard(self, out: Outgoing) -> bool:
        """Return whether the stream's oldest part may go: it is older than `KEEP_S`, not the only part, and not awaited."""
        is_old = out.kept[0].published_s < self._context.time() - KEEP_S
        return is_old and len(out.kept) > 1 and not self.is_awaited(out)

    def is_awaited(self, out: Outgoing) -> bool:
        """Return whether the stream's oldest part must stay stored, because even its fastest subscriber still needs it.

        The result is False if another stream is active too, because a full store would block that stream as well.
        """
        recently = self._context.time() - KEEP_S
        if out.awaited_s < recently or out.first < max(out.fastest, out.delivered):
            return False
        return all(other is out or other.goal_s < recently for other in self.streams.values())
