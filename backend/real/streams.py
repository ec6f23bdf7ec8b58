"""Reliable, ordered delivery (QoS 1) by negative acknowledgements, which works with any protocol below it.

A stream is what one publisher sends on one channel between a start and its end. The publisher keeps each numbered part
for `KEEP_S`, and sends it again on request. It also keeps announcing its latest number, so that a subscriber notices the
loss of the last part, even after that part has expired.

A request says how long the node has been subscribed. The publisher tells the node to skip older parts, so a node that
joins or restarts does not receive the past. Likewise, a subscriber reports only the loss of parts that are younger than
its subscription.
"""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Annotated

from msgspec import Meta, Struct

from backend.real.context import Context, put_bounded

EVERYBODY = 0
"""The channel of requests, to which all nodes subscribe."""
KEEP_S, MOST_KEPT = 30.0, 16_384
PERIOD_S = 0.5
IDLE_PERIOD_S = 5.0
"""The time between the announcements of a stream whose parts have all expired."""
TRANSIT_S = 1.0
"""The longest time that a request is taken to travel. Its subscription is older by that time when it arrives."""
ASKED_AT_ONCE = 512
MOST_STREAMS = 4096
Number = Annotated[int, Meta(ge=0, lt=1 << 62)]
Origin = Annotated[int, Meta(ge=0, lt=1 << 32)]
Seconds = Annotated[float, Meta(ge=0, le=1e12)]


class Part(Struct, tag=1, array_like=True):
    """Part `number` of a stream whose oldest kept part is `first`. Without data, it only announces the latest number.

    `ages_s` are the ages of the parts 0, `first - 1` (or 0, if none has expired) and `number`.
    """

    origin: Origin
    first: Number
    number: Number
    data: bytes | None
    ages_s: tuple[Seconds, Seconds, Seconds]


class Ask(Struct, tag=2, array_like=True):
    """A request to `origin` for the parts from `first` on whose byte in `lacks` is 1."""

    origin: Origin
    channel: Number
    asker: Origin
    subscribed_s: Seconds
    first: Number
    lacks: bytes


class Skip(Struct, tag=3, array_like=True):
    """The parts before `number` are older than the subscription of `asker`."""

    origin: Origin
    asker: Origin
    number: Number


@dataclass(slots=True)
class Outgoing:
    """The kept parts of one of this node's streams, each with its time. `first` is the number of the oldest."""

    began_s: float  # the time of part 0
    expired_s: float  # the time of the latest part that has expired
    announced_s: float = float("-inf")
    first: int = 0
    kept: deque[tuple[float, bytes]] = field(default_factory=deque)


@dataclass(slots=True)
class Incoming:
    """Another node's stream. `next` is the number to take next, and `end` follows the highest known number."""

    owed: int  # the parts from this number on are known to be younger than the subscription
    next: int = 0
    end: int = 0
    heard_s: float = 0.0
    asked_s: float = float("-inf")
    early: dict[int, bytes] = field(default_factory=dict)


class Streams:
    """The streams of one node. `send(channel, record)` publishes; `take(origin, channel, data)` gets parts in order."""

    def __init__(
        self,
        context: Context,
        origin: int,
        send: Callable[[int, Part | Ask | Skip], None],
        take: Callable[[int, int, bytes], None],
        is_busy: Callable[[], bool],
    ) -> None:
        self._context, self._origin, self._send, self._take, self._is_busy = (
            context,
            origin,
            send,
            take,
            is_busy,
        )
        self._outgoing: dict[int, Outgoing] = {}
        self._incoming: dict[tuple[int, int], Incoming] = {}
        self._subscribed_at: dict[int, float] = {}
        self.kept = 0
        context.every(PERIOD_S, self._keep_up)

    def subscribe(self, channel: int, on: bool) -> None:
        """The node now wants the streams of a channel, or no longer does."""
        if on:
            self._subscribed_at[channel] = self._context.time()
        else:
            del self._subscribed_at[channel]
            self._incoming = {key: x for key, x in self._incoming.items() if key[1] != channel}

    def publish(self, channel: int, data: bytes) -> None:
        """Send and keep a part. The caller waits while `kept` has reached `MOST_KEPT`."""
        now = self._context.time()
        if (out := self._outgoing.get(channel)) is None:
            out = self._outgoing[channel] = Outgoing(now, now)
        out.kept.append((now, data))
        self.kept += 1
        self._send_part(channel, out.first + len(out.kept) - 1)

    def _send_part(self, channel: int, number: int, *, with_data: bool = True) -> None:
        out, now = self._outgoing[channel], self._context.time()
        published_s, data = out.kept[number - out.first] if out.kept else (out.expired_s, None)
        ages_s = now - out.began_s, now - out.expired_s, now - published_s
        self._send(channel, Part(self._origin, out.first, number, data if with_data else None, ages_s))

    def _keep_up(self) -> None:
        now = self._context.time()
        for channel, out in self._outgoing.items():
            while out.kept and out.kept[0][0] < now - KEEP_S:
                out.expired_s, _ = out.kept.popleft()
                out.first, self.kept = out.first + 1, self.kept - 1
            if out.kept or now - out.announced_s >= IDLE_PERIOD_S:
                out.announced_s = now
                self._send_part(channel, out.first + len(out.kept) - 1, with_data=False)
        for (origin, channel), stream in list(self._incoming.items()):
            if stream.next < stream.end and stream.heard_s < now - KEEP_S:  # the publisher is gone
                self._advance(origin, channel, stream, stream.end)
            self._ask(origin, channel, stream)

    def _ask(self, origin: int, channel: int, stream: Incoming) -> None:
        now = self._context.time()
        if stream.next < stream.end and now - stream.asked_s >= PERIOD_S / 2:
            stream.asked_s = now
            numbers = range(stream.next, min(stream.end, stream.next + ASKED_AT_ONCE))
            lacks = bytes(k not in stream.early for k in numbers)
            subscribed_s = now - self._subscribed_at[channel]
            self._send(EVERYBODY, Ask(origin, channel, self._origin, subscribed_s, stream.next, lacks))

    def receive(self, channel: int, record: Part | Ask | Skip) -> None:
        """Handle a record that the protocol has delivered."""
        if isinstance(record, Ask):
            if record.origin == self._origin and record.channel in self._outgoing:
                self._answer(record)
        elif isinstance(record, Skip):
            stream = self._incoming.get((record.origin, channel))
            if stream is not None and record.asker == self._origin:
                stream.owed = record.number
                self._advance(record.origin, channel, stream, record.number)
        elif channel in self._subscribed_at and record.origin != self._origin:
            self._receive_part(channel, record)

    def _receive_part(self, channel: int, part: Part) -> None:
        key = part.origin, channel
        stream = self._incoming.get(key) or Incoming(owed=part.number + 1)
        subscribed_s = self._context.time() - self._subscribed_at[channel]
        for number, age_s in zip((0, part.first - 1, part.number), part.ages_s, strict=True):
            if age_s <= subscribed_s:
                stream.owed = min(stream.owed, number)
        put_bounded(self._incoming, key, stream, MOST_STREAMS)
        stream.end, stream.heard_s = max(stream.end, part.number + 1), self._context.time()
        if part.data is not None and stream.next <= part.number < part.first + 2 * MOST_KEPT:
            stream.early[part.number] = part.data
        self._advance(part.origin, channel, stream, part.first)
        self._ask(part.origin, channel, stream)

    def _advance(self, origin: int, channel: int, stream: Incoming, start: int) -> None:
        """Stop waiting for the parts before `start`, and take all parts that are next in order."""
        if stream.next < start:
            arrived = sorted(k for k in stream.early if k < start)
            owed = max(stream.next, stream.owed)
            if (missing := start - owed - sum(k >= owed for k in arrived)) > 0:
                text = "messages with QoS 1 are lost, because their publisher was out of reach for too long"
                self._context.warn("parts lost", text, missing)
            stream.next = start
            for k in arrived:
                self._take(origin, channel, stream.early.pop(k))
        while stream.next in stream.early:
            stream.next += 1
            self._take(origin, channel, stream.early.pop(stream.next - 1))

    def _answer(self, ask: Ask) -> None:
        out, since = self._outgoing[ask.channel], self._context.time() - ask.subscribed_s - TRANSIT_S
        too_old = sum(t < since for t, _ in out.kept) if out.kept and out.kept[0][0] < since else 0
        start = out.first + too_old
        if too_old and ask.first < start:
            self._send(ask.channel, Skip(self._origin, ask.asker, start))
        for number, lacks in enumerate(ask.lacks, ask.first):
            if lacks and start <= number < out.first + len(out.kept):
                self._context.counters["parts sent again"] += 1
                self._send_part(ask.channel, number)
                if self._is_busy():  # the node will ask again for the rest
                    return
