"""Messages with MQTT's topics and real payloads, on a protocol's numbered channels.

The first level of a topic chooses its channel by a hash, and a filter with a wildcard there subscribes to all channels.
The receiving node then matches the whole topic. A message is cut into parts that fit a frame.

The publisher of a retained message repeats it, for nodes that subscribe later. Of two retained messages on one topic,
the message with the higher version wins on every node. A message that a broker had stored before its node started has no
known age, so it gets the lowest version. It still replaces a message that its publisher no longer repeats.
"""

import re
import time
import zlib
from collections.abc import Callable
from dataclasses import dataclass
from typing import Annotated, NamedTuple

from msgspec import DecodeError, Meta, Struct, msgpack

from backend.real.context import Context, put_bounded
from backend.real.frames import encode
from backend.real.host import Host
from backend.real.link import Link
from backend.real.streams import EVERYBODY, MOST_KEPT, PERIOD_S, Ask, Origin, Part, Skip, Streams
from engine.core.errors import ScenarioError
from engine.documents import topic_filters

MOST_PAYLOAD, LONGEST_TOPIC = 65_536, 1024
PART_BYTES = 1024
MOST_SEEN = 16_384
MOST_UNFINISHED = 1024
MOST_RETAINED, MOST_VERSIONS = 1024, 65_536
"""Retained messages that a node repeats, and topics whose latest version it knows."""
REPEAT_S, REPEATED_BYTES_PER_S = 10.0, 65_536
SILENT_S = 2.5 * REPEAT_S
"""After this time without a repetition, the publisher of a retained message is taken to be gone."""
ORIGIN_BITS = 16
"""A version is a time in milliseconds, followed by so many bits of its publisher's origin."""
STORED, LAST_TIME = 1, (1 << 46) - 1
"""The time of a retained message of unknown age, and the highest time."""
_NONCHARACTERS = "".join(chr(plane << 16 | low) for plane in range(17) for low in (0xFFFE, 0xFFFF))
_FORBIDDEN = re.compile(f"[\0-\x1f\x7f-\x9f\ud800-\udfff\ufdd0-\ufdef{_NONCHARACTERS}]")
"""Characters for which a broker may close the connection (MQTT 5.0, section 1.5.4)."""


class Message(NamedTuple):
    """A message that has arrived. `sender` is the name of the node that published it."""

    topic: str
    payload: bytes
    sender: str
    qos: int = 0
    retain: bool = False


class Whole(Struct, array_like=True):
    """A message before it is cut into parts. `version` is 0 unless the message is retained."""

    topic: str
    payload: bytes
    sender: str
    qos: Annotated[int, Meta(ge=0, le=1)]
    version: Annotated[int, Meta(ge=0, lt=(LAST_TIME + 1) << ORIGIN_BITS)]
    is_repetition: bool


@dataclass(slots=True)
class Latest:
    """What a node knows about the retained message of a topic. `digest` is the hash of its payload."""

    version: int
    sender: str
    digest: int
    heard_s: float


class Plain(Struct, tag=0, array_like=True):
    """A part with QoS 0."""

    origin: Origin
    data: bytes


_decode_record = msgpack.Decoder(Plain | Part | Ask | Skip).decode
_decode_whole = msgpack.Decoder(Whole).decode


class Topics:
    """The topics of one node. `arrived` gets the messages of other nodes that match one of its filters."""

    def __init__(
        self,
        context: Context,
        host: Host,
        link: Link,
        name: str,
        arrived: Callable[[Message], None],
        has_room: Callable[[], bool],
    ) -> None:
        self._context, self._host, self._link, self._name, self._arrived = context, host, link, name, arrived
        self._origin = context.random.getrandbits(32)
        self._publication = context.random.getrandbits(62)  # so that no other node or restart has the same
        self._serial = 0
        self._filters: set[str] = set()
        self._channels: set[int] = set()
        self._seen: set[int] = set()
        self._seen_before: set[int] = set()
        self._unfinished: dict[tuple[int, int, int], tuple[bytes, dict[int, bytes]]] = {}
        self._latest: dict[str, Latest] = {}
        self._own_digests: dict[str, int] = {}  # of the last retained payload that this node published
        self._retained: dict[str, tuple[float, Whole]] = {}  # with the time at which each was last sent
        self._repeat_budget = 0.0
        self.streams = Streams(
            context,
            self._origin,
            name,
            send=self._send,
            take=self._take_in_order,
            is_busy=lambda: link.is_busy,
            has_room=has_room,
        )
        self._has_room = has_room
        host.on_deliver = self._delivered
        self._follow_filters()
        context.every(PERIOD_S, self._repeat_retained)

    # --- subscribing

    def subscribe(self, wanted: str) -> None:
        """Receive the messages that match this filter. Raises ScenarioError."""
        _check_filter(wanted)
        self._filters.add(wanted)
        self._follow_filters()

    def unsubscribe(self, wanted: str) -> None:
        """Undo `subscribe` with the same filter. Raises ScenarioError."""
        _check_filter(wanted)
        self._filters.discard(wanted)
        self._follow_filters()
        self._latest = {t: x for t, x in self._latest.items() if t in self._retained or self._wants(t)}

    def _wants(self, topic: str) -> bool:
        return topic in self._filters or any(topic_filters.matches(f, topic) for f in self._filters)

    def _channel(self, topic: str) -> int:
        others = self._host.st.env.channels - 1
        return 1 + zlib.crc32(topic.partition("/")[0].encode()) % others if others else EVERYBODY

    def _follow_filters(self) -> None:
        # A node that repeats a retained message has to hear when another node replaces it.
        wanted = {EVERYBODY, *map(self._channel, (*self._filters, *self._retained))}
        if any(map(topic_filters.begins_with_wildcard, self._filters)):
            wanted = set(range(self._host.st.env.channels))
        changed, self._channels = wanted ^ self._channels, wanted
        for channel in sorted(changed):
            self.streams.subscribe(channel, channel in wanted)
            self._host.request("subscribe" if channel in wanted else "unsubscribe", channel)

    # --- publishing

    def must_wait(self, qos: int) -> bool:
        """Whether a publisher has to wait, because a queue is long or too many parts are kept."""
        return self._link.is_busy or (qos > 0 and self.streams.kept >= MOST_KEPT)

    def publish(
        self, topic: str, payload: bytes, qos: int, retain: bool, *, stored: bool = False, again: bool = False
    ) -> None:
        """Send a message that has passed `check`.

        `stored`: a broker had retained it before this node connected. `again`: the node has read the broker's retained
        messages before, so a message that it does not know has been published since.
        """
        whole = Whole(topic, payload, self._name, qos, 0, False)
        if retain:
            now, digest, known = self._context.time(), hash(payload), self._latest.get(topic)
            previous = self._own_digests.get(topic)
            put_bounded(self._own_digests, topic, digest, MOST_VERSIONS)
            whole.is_repetition = stored and previous is None and not again
            if (stored and previous == digest) or (whole.is_repetition and known):
                return
            # The clock orders versions across restarts. A node whose clock is behind still wins against what it knows.
            later = max((known.version >> ORIGIN_BITS) + 1 if known else 0, time.time_ns() // 1_000_000)
            moment = STORED if whole.is_repetition else min(later, LAST_TIME)
            whole.version = moment << ORIGIN_BITS | self._origin % (1 << ORIGIN_BITS)
            put_bounded(self._latest, topic, Latest(whole.version, self._name, digest, now), MOST_VERSIONS)
            if len(self._retained) >= MOST_RETAINED and topic not in self._retained:
                text = f"a node repeats only {MOST_RETAINED:,} retained messages to later subscribers"
                self._context.warn("retained forgotten", text)
            put_bounded(self._retained, topic, (now, whole), MOST_RETAINED)
            if self._channel(topic) not in self._channels:
                self._follow_filters()
        self._send_parts(whole)

    def _repeat_retained(self) -> None:
        now = self._context.time()
        self._repeat_budget = min(0.0, self._repeat_budget) + PERIOD_S * REPEATED_BYTES_PER_S
        for topic, (sent_s, whole) in list(self._retained.items()):
            if now - sent_s < REPEAT_S or self._repeat_budget <= 0 or self.must_wait(whole.qos):
                return
            whole.is_repetition = True
            put_bounded(self._retained, topic, (now, whole), MOST_RETAINED)
            self._repeat_budget -= PART_BYTES + len(whole.payload)
            self._send_parts(whole, is_resent=True)

    def _send_parts(self, whole: Whole, *, is_resent: bool = False) -> None:
        """A part begins with its index, the number of parts, and two bytes that tell consecutive messages apart."""
        data, channel = encode(whole), self._channel(whole.topic)
        count, self._serial = -(-len(data) // PART_BYTES), (self._serial + 1) % 65_536
        for k in range(count):
            part = bytes((k, count)) + self._serial.to_bytes(2) + data[k * PART_BYTES : (k + 1) * PART_BYTES]
            if whole.qos:
                self.streams.publish(channel, part, is_repetition=is_resent)
            else:
                self._send(channel, Plain(self._origin, part))

    def _send(self, channel: int, record: Plain | Part | Ask | Skip) -> None:
        self._publication += 1
        self._is_new(self._publication)  # a flood may bring it back
        self._host.publish(channel, self._publication, encode(record))

    # --- receiving

    def _is_new(self, publication: int) -> bool:
        """Most protocols may deliver a publication twice."""
        if publication in self._seen or publication in self._seen_before:
            return False
        if len(self._seen) >= MOST_SEEN:
            self._seen, self._seen_before = set(), self._seen
        self._seen.add(publication)
        return True

    def _delivered(self, channel: int, publication: int, payload: bytes) -> None:
        if not self._is_new(publication):
            return
        try:
            record = _decode_record(payload)
        except (DecodeError, RecursionError):
            self._context.counters["malformed"] += 1
            return
        if isinstance(record, Plain) and not self._has_room():
            text = "messages with QoS 0 are dropped, because the application reads too slowly"
            self._context.warn("inbox full", text)
        elif isinstance(record, Plain):
            self._take((record.origin, channel, 0), record.data)
        else:  # it may publish, which a rule that is still running does not expect
            self._context.later(0.0, self.streams.receive, channel, record)

    def _take_in_order(self, origin: int, channel: int, part: bytes) -> None:
        self._take((origin, channel, 1), part)

    def _take(self, source: tuple[int, int, int], part: bytes) -> None:
        """Collect the parts of a message. A source has one unfinished message at a time."""
        if len(part) < 4:
            self._context.counters["malformed"] += 1
            return
        data = part[4:]
        if part[1] > 1:
            label, parts = self._unfinished.pop(source, (b"", {}))
            parts = parts if label == part[1:4] else {}
            parts[part[0]] = data
            if len(parts) < part[1]:
                put_bounded(self._unfinished, source, (part[1:4], parts), MOST_UNFINISHED)
                return
            data = b"".join(parts[k] for k in sorted(parts))
        try:
            self._accept(_decode_whole(data))
        except (DecodeError, UnicodeError, RecursionError):
            self._context.counters["malformed"] += 1

    def _accept(self, whole: Whole) -> None:
        topic, wanted, known = whole.topic, self._wants(whole.topic), self._latest.get(whole.topic)
        is_latest = is_news = whole.version > 0 and (known is None or self._replaces(whole, known))
        if is_latest:
            latest = Latest(whole.version, whole.sender, hash(whole.payload), self._context.time())
            is_news = known is None or known.digest != latest.digest
            self._retained.pop(topic, None)
            self._latest.pop(topic, None)
            if wanted:
                put_bounded(self._latest, topic, latest, MOST_VERSIONS)
        elif known and known.version == whole.version:
            known.heard_s = self._context.time()
        if wanted and (is_news or not whole.is_repetition):
            self._arrived(Message(topic, whole.payload, whole.sender, whole.qos, is_latest))

    def _replaces(self, whole: Whole, known: Latest) -> bool:
        if whole.version >> ORIGIN_BITS != STORED or whole.version >= known.version:
            return whole.version > known.version
        if (whole.version - known.version) % (1 << ORIGIN_BITS) == 0 or whole.topic in self._retained:
            return False  # it was overtaken by its publisher's next message, or this node repeats a later message
        has_restarted = whole.sender == known.sender
        return has_restarted or self._context.time() - known.heard_s > SILENT_S


def check(topic: str, payload: bytes, qos: int) -> None:
    """Raises ScenarioError for a message that cannot be published."""
    if not (_is_text(topic) and topic_filters.is_valid_name(topic)):
        raise ScenarioError(
            "topic",
            topic,
            f"1 to {LONGEST_TOPIC:,} bytes of text without +, # and control characters",
            "not a topic",
        )
    if len(payload) > MOST_PAYLOAD:
        raise ScenarioError(
            "payload", f"{len(payload):,} bytes", f"at most {MOST_PAYLOAD:,} bytes", "too long"
        )
    if qos not in (0, 1):
        raise ScenarioError("qos", qos, "0 or 1", "not supported")


def _check_filter(wanted: str) -> None:
    if not (_is_text(wanted) and topic_filters.is_valid_filter(wanted)):
        allowed = "a topic, in which + stands for one level and a final # for all further levels"
        raise ScenarioError("filter", wanted, allowed, "not a topic filter")


def _is_text(topic: object) -> bool:
    return (
        isinstance(topic, str) and not _FORBIDDEN.search(topic) and 0 < len(topic.encode()) <= LONGEST_TOPIC
    )
