"""Carries messages with MQTT's topics and real payloads over a protocol's numbered channels.

The first level of a topic chooses its channel by a hash, and a filter with a wildcard there subscribes to all channels.
The receiving node then matches the whole topic. A message is cut into parts that fit a frame. The parts of a message
with QoS 1 travel in a stream (`streams`), and `retained` orders and repeats the retained messages.
"""

import zlib
from collections.abc import Callable

from msgspec import DecodeError

from backend.real.context import Context
from backend.real.delivery.inbox import Delivery, Message, Position
from backend.real.delivery.parts import Assembler, ends_message, split
from backend.real.delivery.publisher import Ticket
from backend.real.delivery.records import (
    EVERYBODY,
    Part,
    Plain,
    Record,
    Whole,
    decode_record,
    has_application_data,
)
from backend.real.delivery.retained import CORRECT_S, Retained, Value, warn_of_conflict
from backend.real.delivery.streams import Streams
from backend.real.delivery.topic_checks import check_filter
from backend.real.frames import encode
from backend.real.host import Host
from backend.real.link import Link
from engine.documents import topic_filters

MOST_SEEN = 16_384
OBJECTION_S = CORRECT_S + 2.0
"""The time for which a bridge holds back a stored or repeated value, so that a later value can overtake it."""


class Topics:
    """The topics of one node. `arrived` gets the messages of other nodes that match one of its filters."""

    def __init__(
        self,
        context: Context,
        host: Host,
        link: Link,
        name: str,
        arrived: Callable[[Delivery], None],
        has_room: Callable[[], bool],
    ) -> None:
        self._context, self._host, self._link, self._name = context, host, link, name
        self._arrived, self._has_room = arrived, has_room
        self._origin = origin = context.random.getrandbits(32)
        self._publication = context.random.getrandbits(62)  # so that no other node or restart has the same
        self._serial = 0
        self._filters: set[str] = set()
        self._channels: set[int] = set()
        self._seen: set[int] = set()
        self._seen_before: set[int] = set()
        self._assembler = Assembler(context)
        self.streams = Streams(context, origin, link, send=self._send, take=self._take, has_room=has_room)
        self._publisher, self._subscriber = self.streams.publisher, self.streams.subscriber
        self._retained = Retained(context, origin, self._repeat, self._wants)
        self._publisher.on_skip = self._retained.repeat_before
        host.on_deliver, host.has_application_data = self._receive, has_application_data
        self._update_channels()

    # --- subscribing

    def subscribe(self, wanted: str) -> None:
        """Receive the messages that match this filter, beginning with known retained messages. Raises ScenarioError."""
        check_filter(wanted)
        # Of the known retained messages, deliver only those that no earlier filter has matched.
        undelivered = [
            value for value in self._retained.foreign.values() if not self._wants(value.whole.topic)
        ]
        self._filters.add(wanted)
        self._update_channels()
        for value in undelivered:
            if self._wants(value.whole.topic) and not value.has_expired(self._context.time()):
                self._deliver(value.whole, value.sent_s, None, retain=True)

    def unsubscribe(self, wanted: str) -> None:
        """Undo `subscribe` with the same filter. Raises ScenarioError."""
        check_filter(wanted)
        self._filters.discard(wanted)
        self._update_channels()

    def keep_session(self, *, is_resumed: bool = False) -> None:
        """Let publishers remember which messages this node has passed to `settle`, so that a restart loses nothing.

        `is_resumed` says that a node with this name has run before, which a publisher that started since cannot know.
        """
        self._subscriber.session = self._name
        self._subscriber.is_resumed |= is_resumed

    def settle(self, delivery: Delivery) -> None:
        """Mark a message as finished (accepted by the broker, or lost), so that a restart does not fetch it again."""
        if delivery.position is not None:
            self._subscriber.settle(delivery.position)

    def _wants(self, topic: str) -> bool:
        return topic in self._filters or any(topic_filters.matches(f, topic) for f in self._filters)

    def _channel(self, topic: str) -> int:
        """Return the channel for a topic, from a hash of its first level. Channel 0 is reserved if there are others."""
        others = self._host.st.env.channels - 1
        return 1 + zlib.crc32(topic.partition("/")[0].encode()) % others if others else EVERYBODY

    def _update_channels(self) -> None:
        """Subscribe to the channels of the filters and of the node's retained messages, which others may replace."""
        wanted = {
            EVERYBODY,
            *map(self._channel, self._filters),
            *(x.channel for x in self._retained.own.values()),
        }
        # A topic's first level decides its channel, so a wildcard there can match on every channel.
        if any(map(topic_filters.begins_with_wildcard, self._filters)):
            wanted = set(range(self._host.st.env.channels))
        changed, self._channels = wanted ^ self._channels, wanted
        for channel in sorted(changed):
            self._subscriber.subscribe(channel, channel in wanted)
            self._host.request("subscribe" if channel in wanted else "unsubscribe", channel)
        # Forget other nodes' retained messages on the channels that this node no longer receives.
        for value in self._retained.foreign.values():
            if value.channel not in wanted:  # it would become outdated
                self._retained.foreign.discard(value.whole.topic)

    # --- publishing

    def must_wait(self, qos: int) -> bool:
        """Return whether a publisher has to wait, because the links are congested or the store is full."""
        return self._link.is_busy or (qos > 0 and not self._publisher.store.make_room())

    def publish(
        self,
        topic: str,
        payload: bytes,
        qos: int,
        retain: bool,
        *,
        stored: bool = False,
        properties: bytes = b"",
        lifetime_s: float | None = None,
        age_s: float = 0.0,
    ) -> Ticket | None:
        """Send a message that has passed `check`. Return its ticket if it was sent with QoS 1.

        `stored` says that the message was only found in a broker's store. Otherwise, a retained message counts as
        published `age_s` ago.
        `properties` are opaque to the network, and `lifetime_s` is the time that remains until the message expires.
        """
        lifetime_s = None if lifetime_s is None else max(0.0, lifetime_s)
        whole, channel = (
            Whole(topic, payload, self._name, qos, 0, False, properties, lifetime_s),
            self._channel(topic),
        )
        if not retain:
            return self._send_message(channel, whole)
        # A retained message competes with the known value of its topic; `value` is None if it loses.
        known = self._retained.get(topic)
        value = self._retained.publish(whole, channel, None if stored else age_s)
        if known:
            self._correct_source(known, whole, value, age_s)
            if value is None:
                whole.replaces = known.whole.version
        # A live message that has lost still goes to the present subscribers, as an ordinary message.
        if value is None:
            return None if stored else self._send_message(channel, whole)
        # This node has to hear the channel, in case another node replaces its retained message.
        if channel not in self._channels:
            self._update_channels()
        # A value from a broker's store with QoS 0 is sent only as a repetition, which travels in the reliable stream.
        if not qos and whole.is_repetition:
            self._retained.repeat_soon(topic)
        elif ticket := self._send_message(channel, whole):
            value.number = ticket.first
            return ticket
        else:  # a subscriber can notice only the loss of a copy in the stream
            self._retained.repeat_later(topic)
        return None

    def _correct_source(self, known: Value, whole: Whole, accepted: Value | None, age_s: float) -> None:
        """Send the winning retained value back to the local broker if that broker now holds the losing value.

        `whole` is the broker's message from `age_s` ago, and `known` is the network's previous value. `accepted` is None
        if `whole` has lost. If it has won, the broker needs it again only if `known` was delivered there after it.
        """
        now = self._context.time()
        if known.content == (whole.payload, whole.properties) or not self._wants(whole.topic):
            return
        if accepted is None:
            warn_of_conflict(self._context, whole.topic)
        elif known.arrived_s <= now - age_s:
            return
        winner = accepted or known
        winner.arrived_s = now
        self._deliver(winner.whole, winner.sent_s, None, retain=True)

    def _send_message(self, channel: int, whole: Whole) -> Ticket | None:
        """Send a message in parts. Return the ticket that tracks its confirmation, or None with QoS 0."""
        if whole.qos:
            return self._publisher.publish(channel, self._split(whole), is_repetition=False)
        for part in self._split(whole):
            self._send(channel, Plain(self._origin, part))
        return None

    def _repeat(self, whole: Whole) -> int | None:
        """Send a retained message again, and return the number of its first part; return None if it has to wait."""
        if self._link.backlogs.delays_background() or self.must_wait(1):
            return None
        return self._publisher.publish(
            self._channel(whole.topic), self._split(whole), is_repetition=True
        ).first

    def _split(self, whole: Whole) -> list[bytes]:
        self._serial += 1
        return split(whole, self._serial)

    def _send(self, channel: int, record: Record) -> None:
        self._publication += 1
        self._is_new(self._publication)  # a flood may bring it back
        self._host.publish(channel, self._publication, encode(record))

    # --- receiving

    def _is_new(self, publication: int) -> bool:
        """Remember a publication, and return whether it was unknown. Most protocols may deliver a publication twice."""
        if publication in self._seen or publication in self._seen_before:
            return False
        if len(self._seen) >= MOST_SEEN:
            self._seen, self._seen_before = set(), self._seen
        self._seen.add(publication)
        return True

    def _receive(self, channel: int, publication: int, payload: bytes) -> None:
        """Handle a publication that the protocol has delivered."""
        if not self._is_new(publication):
            return
        try:
            record = decode_record(payload)
        except DecodeError, UnicodeError, RecursionError:
            self._context.counters["malformed"] += 1
            return
        # A `Plain` record is a part of a message with QoS 0. All other records belong to the reliable streams (QoS 1).
        if not isinstance(record, Plain):
            # A part without data is a periodic announcement, which shows that its publisher is alive.
            if isinstance(record, Part) and record.data is None:
                self._retained.note_alive(record.origin)
            # The streams may publish, which a rule that is running does not expect.
            self._context.later(0.0, self.streams.receive, channel, record)
        elif not self._has_room():
            text = "messages with QoS 0 are dropped, because the application reads too slowly"
            self._context.warn("inbox full", text)
        elif whole := self._assembler.add((record.origin, channel, 0), record.data):
            self._accept(whole, record.origin, self._context.time(), None)

    def _take(self, position: Position, part: bytes, sent_s: float) -> bool:
        """Collect a stream's next part, and accept its message once complete. Return whether the part ends a message."""
        origin, channel, number = position
        if message := self._assembler.add((origin, channel, 1), part):
            # A bridge confirms a message later, by the position of its first part. Byte 0 of a part is its index.
            first_position = (origin, channel, number - part[0]) if self._subscriber.session else None
            self._accept(message, origin, sent_s, first_position)
        return ends_message(part)

    def _accept(self, whole: Whole, origin: int, sent_s: float, position: Position | None) -> None:
        """Deliver a reassembled message if a filter matches. A message with a version is retained, and compared first."""
        if whole.version:
            self._accept_retained(Value(whole, origin, self._channel(whole.topic), sent_s), position)
        elif self._wants(whole.topic):
            self._deliver(whole, sent_s, position, retain=False)
            # The message was meant to be retained, but has lost against a later value at its publisher.
            if whole.replaces:
                self._follow_with_winner(whole)

    def _accept_retained(self, value: Value, position: Position | None) -> None:
        """Record a received retained message, and deliver it unless it repeats a known or outdated value.

        A bridge delays a repeated value, so that a later value can overtake it before it reaches the broker.
        """
        whole = value.whole
        # A message that has expired on its way must still delete an earlier message that the application may have.
        may_replace = self._subscriber.is_resumed or self._retained.get(whole.topic) is not None
        is_latest, is_news = self._retained.receive(value)
        retain = is_latest and (may_replace or not value.has_expired(self._context.time()))
        # A repetition is delivered only if it gives the application a retained value that it does not have yet.
        if not self._wants(whole.topic) or (whole.is_repetition and not (retain and is_news)):
            return
        if whole.is_repetition and self._subscriber.session:
            self._context.later(OBJECTION_S, self._deliver_if_undisputed, value)
        else:
            self._deliver(whole, value.sent_s, position, retain=retain)
            if not is_latest:
                self._follow_with_winner(whole)

    def _follow_with_winner(self, outdated: Whole) -> None:
        """Give a broker's live subscribers the retained value again, so that they do not end on an outdated value."""
        known = self._retained.get(outdated.topic)
        if not self._subscriber.session or known is None or known.has_expired(self._context.time()):
            return
        if known.content != (outdated.payload, outdated.properties):
            self._deliver(known.whole, known.sent_s, None, retain=False)

    def _deliver_if_undisputed(self, value: Value) -> None:
        """Deliver a delayed retained value, unless a different value has replaced it in the meantime."""
        known = self._retained.get(value.whole.topic)
        if known and known.content == value.content and self._wants(value.whole.topic):
            known.arrived_s = self._context.time()
            self._deliver(known.whole, known.sent_s, None, retain=True, published_s=known.published_s)

    def _deliver(
        self,
        whole: Whole,
        sent_s: float,
        position: Position | None,
        *,
        retain: bool,
        published_s: float | None = None,
    ) -> None:
        """Pass an unexpired message to the application. With a `position`, it stays unconfirmed until `settle`."""
        message = Message(whole.topic, whole.payload, whole.sender, whole.qos, retain)
        expires_s = None if whole.lifetime_s is None else sent_s + whole.lifetime_s
        if position is not None:
            self._subscriber.hold(position)
        self._link.backlogs.delivered_s = self._context.time()
        if delivery := self.apply_expiry(
            Delivery(message, whole.properties, expires_s, position, published_s)
        ):
            self._arrived(delivery)

    def apply_expiry(self, delivery: Delivery) -> Delivery | None:
        """Return the delivery if it is still valid. An expired message becomes None, or a deletion if it is retained."""
        if delivery.expires_s is None or self._context.time() < delivery.expires_s:
            return delivery
        message = delivery.message
        # Only messages with QoS 1 count as lost. A deletion (retained and empty) still takes effect, so it is no loss.
        if message.qos and (message.payload or not message.retain):
            self._context.lose(
                "expired", f"messages with QoS 1 from {message.sender} have expired on their way"
            )
        if message.retain:
            return Delivery(message._replace(payload=b""), position=delivery.position)
        self.settle(delivery)
        return None
