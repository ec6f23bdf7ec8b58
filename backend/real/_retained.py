"""Decides which retained message of a topic is the latest, and repeats a node's own retained messages on demand.

The publisher of a retained message sends it again when a subscriber has skipped or lost that part of the stream, so an
idle network carries no repetitions. A node remembers the retained messages of its channels for its later filters.

A message states its age, and each node converts the age to a time on its own monotonic clock. The later message wins.
Versions, which come from wall clocks, decide only if the times are close, or if a publisher runs Ringcast 2.2.0.
A message that a broker had stored before its node started has no known age. It gets the lowest version, and replaces
only a message whose publisher has restarted or is silent.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass

from msgspec.structs import replace

from backend.real._records import LAST_TIME, ORIGIN_BITS, Whole
from backend.real._store import NEVER
from backend.real.context import ENTRY_BYTES, ByteTable, Context, put_bounded

RETAINED_BYTES = 16 << 20
"""The limit for a node's own retained messages, and also the limit for the messages of other nodes."""
MOST_DIGESTS, MOST_ORIGINS = 65_536, 4096
REPEATED_BYTES_PER_S, RETRY_S = 131_072, 0.02
DELAY_S = 5.0
"""The period in which repetitions that are not urgent are collected."""
SILENT_S = 25.0
"""The time without an announcement or repetition after which a publisher is taken to be gone."""
CLOSE_S = 1.0
"""Times that differ by less may be in the wrong order, because the transit times are unknown."""
STORED = 1
"""The time in the version of a message of unknown age."""


@dataclass(slots=True)
class Value:
    """A retained message. `sent_s` is the time on this node's clock to which the durations in `whole` refer."""

    whole: Whole
    origin: int
    channel: int
    sent_s: float
    number: int = -1  # of the first part of its latest copy in this node's stream

    @property
    def is_stored(self) -> bool:
        return self.whole.version >> ORIGIN_BITS == STORED

    @property
    def size(self) -> int:
        return 2 * ENTRY_BYTES + len(self.whole.topic) + len(self.whole.payload) + len(self.whole.properties)

    def has_expired(self, now: float) -> bool:
        return self.whole.lifetime_s is not None and self.sent_s + self.whole.lifetime_s <= now

    def repetition(self, now: float) -> Whole:
        """Return the message as it is sent again at this time. An expired message loses its payload."""
        whole, passed_s = replace(self.whole, is_repetition=True), now - self.sent_s
        if whole.age_s is not None:
            whole.age_s += passed_s
        if whole.lifetime_s is not None:
            whole.lifetime_s = max(0.0, whole.lifetime_s - passed_s)
        return replace(whole, payload=b"", properties=b"") if self.has_expired(now) else whole


class Retained:
    """The retained messages that one node knows.

    `repeat(whole)` sends a repetition and returns the number of its first part, or None if the network is busy.
    `promote(value)` receives a message again that had lost against a publisher which has since fallen silent.
    """

    def __init__(
        self,
        context: Context,
        origin: int,
        repeat: Callable[[Whole], int | None],
        promote: Callable[[Value], object],
    ) -> None:
        self._context, self._origin, self._repeat, self._promote = context, origin, repeat, promote
        self.own, self.foreign = ByteTable[str, Value](RETAINED_BYTES), ByteTable[str, Value](RETAINED_BYTES)
        self._rivals = ByteTable[str, tuple[float, Value]](RETAINED_BYTES)  # with their times of arrival
        self._digests: dict[
            int, int
        ] = {}  # hashes of the topics and payloads that this node has last published
        self._heard_s: dict[int, float] = {}  # by origin
        self._due: dict[str, None] = {}
        self._delayed: dict[str, None] = {}
        self._moment = 0
        self._is_repeating = False
        context.every(DELAY_S, self._tend)

    def get(self, topic: str) -> Value | None:
        return self.own.get(topic) or self.foreign.get(topic)

    # --- this node's messages

    def publish(self, whole: Whole, channel: int, stored: bool, again: bool) -> Value | None:
        """Give a message its version and remember it. Return None if it is not news. See `Topics.publish`."""
        topic, digest, known = whole.topic, hash(whole.payload), self.get(whole.topic)
        previous = self._digests.get(hash(topic))
        put_bounded(self._digests, hash(topic), digest, MOST_DIGESTS)
        whole.is_repetition = stored and previous is None and not again
        if (stored and previous == digest) or (whole.is_repetition and known):
            return None
        moment = STORED
        if not whole.is_repetition:
            whole.age_s, whole.replaces = 0.0, known.whole.version if known else 0
            self._moment = max(self._moment, time.time_ns() // 1_000_000)
            moment = min(LAST_TIME, max(self._moment, (whole.replaces >> ORIGIN_BITS) + 1))
        whole.version = moment << ORIGIN_BITS | self._origin % (1 << ORIGIN_BITS)
        value = Value(whole, self._origin, channel, self._context.time())
        self._remember(self.own, value)
        return value

    def _remember(self, table: ByteTable[str, Value], value: Value) -> None:
        for other in self.own, self.foreign, self._rivals:
            other.discard(value.whole.topic)
        if forgotten := table.put(value.whole.topic, value, value.size):
            text = f"retained messages exceed {RETAINED_BYTES >> 20} MB, so later subscribers miss the oldest"
            self._context.warn("retained forgotten", text, forgotten)

    def repeat_before(self, channel: int, number: int) -> None:
        """Repeat the messages whose latest copy precedes this part of a stream."""
        for value in self.own.values():
            if value.channel == channel and value.number < number:
                self.repeat_soon(value.whole.topic)

    def repeat_soon(self, topic: str) -> None:
        self._due[topic] = None
        if not self._is_repeating:
            self._is_repeating = True
            self._context.later(0.0, self._repeat_due)

    def repeat_later(self, topic: str) -> None:
        self._delayed[topic] = None

    def _repeat_due(self) -> None:
        """Send the next few repetitions, and schedule the rest so that they leave room for other messages."""
        size = 0
        while self._due and size < RETRY_S * REPEATED_BYTES_PER_S:
            topic = next(iter(self._due))
            if value := self.own.get(topic):
                if (number := self._repeat(value.repetition(self._context.time()))) is None:
                    break
                value.number, size = number, size + value.size - ENTRY_BYTES
            del self._due[topic]
        self._is_repeating = bool(self._due)
        if self._due:
            self._context.later(max(RETRY_S, size / REPEATED_BYTES_PER_S), self._repeat_due)

    def _tend(self) -> None:
        """Start the delayed repetitions, and promote or forget the messages that wait for a publisher's silence."""
        for topic in self._delayed:
            self.repeat_soon(topic)
        self._delayed.clear()
        for arrived_s, rival in self._rivals.values():
            known = self.get(rival.whole.topic)
            if known and self._replaces(rival, known):
                self._promote(rival)
            elif self._context.time() - arrived_s > SILENT_S:
                self._rivals.discard(rival.whole.topic)

    # --- other nodes' messages

    def note_alive(self, origin: int) -> None:
        put_bounded(self._heard_s, origin, self._context.time(), MOST_ORIGINS)

    def receive(self, value: Value) -> tuple[bool, bool]:
        """Remember a message if it is the latest of its topic. Return whether it is, and whether its content is new."""
        whole, known, now = value.whole, self.get(value.whole.topic), self._context.time()
        self.note_alive(value.origin)
        if known is None or self._replaces(value, known):
            self._remember(self.foreign, value)
            if known is None or known.has_expired(now):
                return True, True
            return True, (whole.payload, whole.properties) != (known.whole.payload, known.whole.properties)
        if known.origin == self._origin:  # the sender has not heard of this node's message
            self.repeat_later(whole.topic)
        elif value.is_stored and value.origin != known.origin:
            self._rivals.put(whole.topic, (now, value), value.size)
        return False, False

    def _replaces(self, new: Value, known: Value) -> bool:
        """Return whether `new` was published after `known`."""
        a, b = new.whole, known.whole
        is_higher = a.version > b.version
        if new.origin == known.origin:
            return is_higher
        if new.is_stored and not is_higher:
            is_silent = self._context.time() - self._heard_s.get(known.origin, NEVER) > SILENT_S
            return known.origin != self._origin and (a.sender == b.sender or is_silent)
        if a.age_s is None or b.age_s is None or a.replaces == b.version or b.replaces == a.version:
            return is_higher
        later_by_s = (new.sent_s - a.age_s) - (known.sent_s - b.age_s)
        return later_by_s > 0 if abs(later_by_s) > CLOSE_S else is_higher
