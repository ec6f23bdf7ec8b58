"""Reliable, ordered delivery (QoS 1) by negative acknowledgements, which works with any protocol below it.

A stream is what one publisher sends on one channel between a start and its end. The publisher keeps each numbered part
for `KEEP_S`, and sends it again on request. It also keeps announcing its latest number, so that a subscriber notices the
loss of the last part, even after that part has expired.

Each stream has a clock, which is the age of its part 0, and a request states two times on that clock. The first is the
start of the subscription. The publisher tells the node to skip older parts, so a node that joins or restarts does not
receive the past. The second is the time of the latest record that has arrived. Parts that were sent after it may still
wait in a queue, so they are not repeated yet.

A subscriber that makes progress keeps its next part from expiring. A slow reader therefore fills the publisher's store,
until the publisher has to wait. Before a publisher stops, it asks the subscribers to confirm how far they have come.
"""

from bisect import bisect_left
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Annotated

from msgspec import Meta, Struct

from backend.real.context import Context, printable, put_bounded

EVERYBODY = 0
"""The channel of requests, to which all nodes subscribe."""
KEEP_S, MOST_KEPT = 30.0, 16_384
PERIOD_S = 0.5
IDLE_PERIOD_S = 5.0
"""The time between the announcements of a stream whose parts have all expired."""
ASKED_AT_ONCE = 512
MOST_STREAMS = 4096
Number = Annotated[int, Meta(ge=0, lt=1 << 62)]
Origin = Annotated[int, Meta(ge=0, lt=1 << 32)]
Seconds = Annotated[float, Meta(ge=0, le=1e12)]


class Part(Struct, tag=1, array_like=True):
    """Part `number` of a stream whose oldest kept part is `first`. Without data, it only announces the latest number.

    `ages_s` are the ages of the parts 0, `first - 1` (or 0, if none has expired) and `number`. Only an announcement
    names its `sender`. If the sender `is_closing`, subscribers answer with a request even if they lack nothing.
    """

    origin: Origin
    first: Number
    number: Number
    data: bytes | None
    ages_s: tuple[Seconds, Seconds, Seconds]
    sender: Annotated[str, Meta(max_length=256)] = ""
    is_closing: bool = False


class Ask(Struct, tag=2, array_like=True):
    """A request to `origin` for the parts from `first` on whose byte in `lacks` is 1."""

    origin: Origin
    channel: Number
    asker: Origin
    since_s: Seconds
    first: Number
    lacks: bytes
    latest_s: Seconds
    is_progressing: bool
    taken: Number  # as in `Incoming`


class Skip(Struct, tag=3, array_like=True):
    """The parts before `number` are older than the subscription of `asker`."""

    origin: Origin
    asker: Origin
    number: Number


@dataclass(slots=True)
class Kept:
    """A part that can be sent again."""

    data: bytes
    published_s: float
    expires_s: float
    sent_s: float = 0.0  # on the stream's clock


@dataclass(slots=True)
class Outgoing:
    """The kept parts of one of this node's streams. `first` is the number of the oldest."""

    began_s: float  # the time of part 0
    expired_s: float  # the time of the latest part that has expired
    announced_s: float = float("-inf")
    first: int = 0
    goal: int = 0  # the number up to which subscribers have to confirm
    kept: deque[Kept] = field(default_factory=deque)
    reached: dict[int, int] = field(default_factory=dict)  # `taken` of each subscriber that has answered

    @property
    def end(self) -> int:
        return self.first + len(self.kept)


@dataclass(slots=True)
class Incoming:
    """Another node's stream. `next` is the number to take next, and `end` follows the highest known number."""

    owed: int = 1 << 62  # the parts from this number on are known to be younger than the subscription
    next: int = 0
    end: int = 0
    taken: int = 0  # follows the last part that was taken and not skipped
    sender: str = "another node"
    since_s: float = 0.0  # on the stream's clock, and too early by the shortest transit
    latest_s: float = 0.0  # on the stream's clock
    heard_s: float = 0.0
    asked_s: float = float("-inf")
    early: dict[int, bytes] = field(default_factory=dict)


class Streams:
    """The streams of one node. `send(channel, record)` publishes; `take(origin, channel, data)` gets parts in order."""

    def __init__(
        self,
        context: Context,
        origin: int,
        name: str,
        *,
        send: Callable[[int, Part | Ask | Skip], None],
        take: Callable[[int, int, bytes], None],
        is_busy: Callable[[], bool],
        has_room: Callable[[], bool],
    ) -> None:
        self._context, self._origin, self._name = context, origin, name
        self._send, self._take, self._is_busy, self._has_room = send, take, is_busy, has_room
        self._outgoing: dict[int, Outgoing] = {}
        self._incoming: dict[tuple[int, int], Incoming] = {}
        self._subscribed_at: dict[int, float] = {}
        self._closing: list[Outgoing] = []  # the streams that need a confirmation
        self._taken_s = float("-inf")  # of any stream, because the streams compete for one inbox
        self.kept = 0
        context.every(PERIOD_S, self._keep_up)

    def subscribe(self, channel: int, on: bool) -> None:
        """The node now wants the streams of a channel, or no longer does."""
        if on:
            self._subscribed_at[channel] = self._context.time()
        else:  # a later subscription must not take the same parts again
            del self._subscribed_at[channel]
            self._incoming |= {
                key: Incoming(next=x.next, taken=x.taken, heard_s=x.heard_s)
                for key, x in self._incoming.items()
                if key[1] == channel
            }

    def publish(self, channel: int, data: bytes, *, is_repetition: bool) -> None:
        """Send and keep a part. The caller waits while `kept` has reached `MOST_KEPT`."""
        now = self._context.time()
        if (out := self._outgoing.get(channel)) is None:
            out = self._outgoing[channel] = Outgoing(now, now)
        out.kept.append(Kept(data, now, now + KEEP_S))
        self.kept += 1
        if not is_repetition:
            out.goal = out.end
            out.reached.clear()
        self._send_part(channel, out.end - 1)

    def close(self) -> bool:
        """Confirm the received parts, and ask subscribers to confirm the sent parts. Returns whether to wait for them."""
        for (origin, channel), stream in list(self._incoming.items()):
            if self._context.time() - stream.heard_s < KEEP_S:
                self._ask(origin, channel, stream, always=True)
        self._closing = [out for out in self._outgoing.values() if out.goal > out.first]
        self._announce()
        return bool(self._closing)

    @property
    def is_confirmed(self) -> bool:
        """Whether subscribers of each stream have answered, and none of them lacks a part."""
        return all(min(out.reached.values(), default=-1) >= out.goal for out in self._closing)

    def _part(self, out: Outgoing, number: int) -> Part:
        now = self._context.time()
        published_s = out.kept[number - out.first].published_s if out.kept else out.expired_s
        ages_s = now - out.began_s, now - out.expired_s, now - published_s
        return Part(self._origin, out.first, number, None, ages_s)

    def _send_part(self, channel: int, number: int) -> None:
        out = self._outgoing[channel]
        part, kept = self._part(out, number), out.kept[number - out.first]
        part.data, kept.sent_s = kept.data, part.ages_s[0]
        self._send(channel, part)

    def _announce(self) -> None:
        now = self._context.time()
        for channel, out in self._outgoing.items():
            while out.kept and out.kept[0].expires_s < now and not self._closing:
                out.expired_s = out.kept.popleft().published_s
                out.first, self.kept = out.first + 1, self.kept - 1
            if out.kept or now - out.announced_s >= IDLE_PERIOD_S:
                part, out.announced_s = self._part(out, out.end - 1), now
                part.sender, part.is_closing = self._name, bool(self._closing)
                self._send(channel, part)

    def _keep_up(self) -> None:
        self._announce()
        for (origin, channel), stream in list(self._incoming.items()):
            is_gone = stream.heard_s < self._context.time() - KEEP_S and stream.next not in stream.early
            self._advance(origin, channel, stream, stream.end if is_gone else 0)
            self._ask(origin, channel, stream)

    def _ask(self, origin: int, channel: int, stream: Incoming, *, always: bool = False) -> None:
        now = self._context.time()
        if always or (stream.next < stream.end and now - stream.asked_s >= PERIOD_S / 2):
            stream.asked_s = now
            numbers = range(stream.next, min(stream.end, stream.next + ASKED_AT_ONCE))
            lacks = bytes(k not in stream.early for k in numbers)
            is_progressing = now - self._taken_s < KEEP_S
            ask = Ask(
                origin,
                channel,
                self._origin,
                stream.since_s,
                stream.next,
                lacks,
                stream.latest_s,
                is_progressing,
                stream.taken,
            )
            self._send(EVERYBODY, ask)

    def receive(self, channel: int, record: Part | Ask | Skip) -> None:
        """Handle a record that the protocol has delivered."""
        if isinstance(record, Ask):
            if record.origin == self._origin and record.channel in self._outgoing:
                self._answer(record)
        elif channel not in self._subscribed_at or record.origin == self._origin:
            return
        elif isinstance(record, Part):
            self._receive_part(channel, record)
        elif record.asker == self._origin and (stream := self._incoming.get((record.origin, channel))):
            stream.owed = record.number
            self._advance(record.origin, channel, stream, record.number)

    def _receive_part(self, channel: int, part: Part) -> None:
        key, now = (part.origin, channel), self._context.time()
        stream = self._incoming.get(key) or Incoming()
        subscribed_s = now - self._subscribed_at[channel]
        for number, age_s in zip(
            (0, part.first - 1, part.number, part.number + 1), (*part.ages_s, 0), strict=True
        ):
            if age_s <= subscribed_s:
                stream.owed = min(stream.owed, number)
        put_bounded(self._incoming, key, stream, MOST_STREAMS)
        stream.end, stream.heard_s = max(stream.end, part.number + 1), now
        stream.since_s = max(stream.since_s, part.ages_s[0] - subscribed_s)
        stream.latest_s, stream.sender = part.ages_s[0], part.sender or stream.sender
        limit = part.first + 2 * MOST_KEPT if self._has_room() else stream.next + ASKED_AT_ONCE
        if part.data is not None and stream.next <= part.number < limit:
            stream.early[part.number] = part.data
        self._advance(part.origin, channel, stream, part.first)
        self._ask(part.origin, channel, stream, always=part.is_closing)

    def _advance(self, origin: int, channel: int, stream: Incoming, start: int) -> None:
        """Stop waiting for the parts before `start`, and take the parts that are next in order while there is room."""
        if stream.next < start:
            owed = max(stream.next, stream.owed)
            missing, stream.next = start - owed, start
            for k in sorted(k for k in stream.early if k < start):
                data = stream.early.pop(k)
                if self._has_room():
                    missing -= k >= owed
                    stream.taken = k + 1
                    self._take(origin, channel, data)
            if missing > 0:
                why = "that node was out of reach" if self._has_room() else "the application left them unread"
                text = f"messages with QoS 1 from {stream.sender} are lost, because {why} for too long"
                self._context.warn("parts lost", printable(text), missing)
        while stream.next in stream.early and self._has_room():
            stream.next = stream.taken = stream.next + 1
            self._taken_s = self._context.time()
            self._take(origin, channel, stream.early.pop(stream.next - 1))

    def _answer(self, ask: Ask) -> None:
        out = self._outgoing[ask.channel]
        too_old = bisect_left(out.kept, ask.since_s, key=lambda kept: kept.published_s - out.began_s)
        start = out.first + too_old
        if ask.taken >= out.goal or (self._closing and max(start, ask.first) < out.goal):
            put_bounded(out.reached, ask.asker, max(ask.taken, out.reached.get(ask.asker, 0)), MOST_STREAMS)
        elif self._closing:  # it has subscribed too late
            out.reached.pop(ask.asker, None)
        if too_old and ask.first < start:
            self._send(ask.channel, Skip(self._origin, ask.asker, start))
        if ask.is_progressing and start <= ask.first < out.end:
            out.kept[ask.first - out.first].expires_s = self._context.time() + KEEP_S
        for number, lacks in enumerate(ask.lacks, ask.first):
            if lacks and start <= number < out.end and out.kept[number - out.first].sent_s < ask.latest_s:
                self._context.counters["parts sent again"] += 1
                self._send_part(ask.channel, number)
                if self._is_busy():  # the node will ask again for the rest
                    return
