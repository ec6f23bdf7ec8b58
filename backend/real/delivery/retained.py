"""Decides which retained message of a topic is the latest, and keeps that message available in the network.

1. A publication or deletion states its age, which each node converts to a time on its own monotonic clock. The later
   message wins. Versions, which come from wall clocks, decide only between close times.
2. A message that was only found in a broker's store has no known age, and loses against every publication or deletion.
   Of two such messages, an established message wins, and otherwise the higher version.
3. Each message has a keeper, at first its publisher. The keeper sends the message again when a subscriber has skipped
   or lost that part of its stream, so an idle network carries no repetitions.
4. A node repeats a message that it knows, and so becomes a keeper, if it hears a conflicting message or if the keeper
   is silent. It leaves this to any node that is quicker. Of two keepers, the node with the higher origin remains.

A stored value is established once the network has had it for 30 s. A message that waited at a broker for an absent node
counts as published when the node left, or when its machine started. It can still win against a change in the first 2 s of
the absence, and a node then warns. If an ACL forbids `$ringcast/node`, it loses against every known publication. A
restarted node remembers the times of up to 256 unconfirmed retained messages, and gives any further messages the oldest
of these times. A message with QoS 0 waits for an absent node only with Mosquitto's `queue_qos0_messages true`, and
otherwise has no known age. If the broker drops a waiting deletion, or a waiting update expires, the previous value
returns.
"""

import time
from collections.abc import Callable
from dataclasses import dataclass

from msgspec.structs import replace

from backend.real.context import ENTRY_BYTES, ByteTable, Context, printable, put_bounded
from backend.real.delivery.records import LAST_TIME, ORIGIN_BITS, Whole
from backend.real.delivery.store import NEVER

RETAINED_BYTES = 16 << 20
"""The limit for the messages that a node keeps, and also the limit for the messages that other nodes keep."""
MOST_ORIGINS = 4096
REPEATED_BYTES_PER_S, RETRY_S = 131_072, 0.02
DELAY_S = 5.0
"""The period in which repetitions that are not urgent are collected."""
CORRECT_S = 1.0
"""The longest random delay before a node answers a conflicting message."""
ESTABLISHED_S = 30.0
"""The time in the network after which a message of unknown age wins against a message that has just been found."""
SILENT_S = 25.0
"""The time without an announcement or repetition after which a keeper is taken to be gone."""
CLOSE_S = 1.0
"""Times that differ by less may be in the wrong order, because the transit times are unknown."""
STORED = 1
"""The time in the version of a message of unknown age."""


@dataclass(slots=True)
class Value:
    """A retained message, whose keeper is `origin`. The durations in `whole` refer to `sent_s` on this node's clock."""

    whole: Whole
    origin: int
    channel: int
    sent_s: float
    number: int = -1  # of the first part of its latest copy in this node's stream
    arrived_s: float = NEVER  # when the application got it
    is_backdated: bool = False  # this node has published it with the earliest possible time

    @property
    def is_stored(self) -> bool:
        """Whether the message was only found in a broker's store, so that its time of publication is unknown."""
        return self.whole.version >> ORIGIN_BITS == STORED

    @property
    def size(self) -> int:
        """The approximate memory of the message in bytes."""
        return 2 * ENTRY_BYTES + len(self.whole.topic) + len(self.whole.payload) + len(self.whole.properties)

    @property
    def content(self) -> tuple[bytes, bytes]:
        return self.whole.payload, self.whole.properties

    @property
    def publisher(self) -> tuple[str, int]:
        """The publisher's name and the low bits of its random start-up id, which distinguish its restarts."""
        return self.whole.sender, self.whole.version % (1 << ORIGIN_BITS)

    @property
    def published_s(self) -> float:
        """The time of the publication, or the time at which a node found the message in a broker's store."""
        return self.sent_s - self.whole.age_s

    def has_expired(self, now: float) -> bool:
        return self.whole.lifetime_s is not None and self.sent_s + self.whole.lifetime_s <= now

    def repetition(self, now: float) -> Whole:
        """Return the message as it is sent again at this time. An expired message loses its payload."""
        whole, passed_s = replace(self.whole, is_repetition=True), now - self.sent_s
        # The age and the remaining lifetime refer to the time of sending, so both move by the time that has passed.
        whole.age_s += passed_s
        if whole.lifetime_s is not None:
            whole.lifetime_s = max(0.0, whole.lifetime_s - passed_s)
        return replace(whole, payload=b"", properties=b"") if self.has_expired(now) else whole


def replaces(new: Value, known: Value, now: float) -> bool:
    """Return whether the retained message `new` supersedes `known`, which has the same topic.

    The later publication wins. Version numbers decide instead if a time is unknown, the times are too close to trust,
    or one message was published with knowledge of the other. Of two messages that were only found in brokers' stores,
    a message that has been in the network for `ESTABLISHED_S` wins first.
    """
    new_message, known_message = new.whole, known.whole
    if new.is_stored and known.is_stored:
        # The tuples compare by being established, then by version, and then by content to break a tie.
        ranks = [
            (now - value.published_s > ESTABLISHED_S, value.whole.version, value.content)
            for value in (new, known)
        ]
        return ranks[0] > ranks[1]
    is_undated = new.is_stored or known.is_stored
    is_sequence = (
        new.publisher == known.publisher
        or new_message.replaces == known_message.version
        or known_message.replaces == new_message.version
    )
    later_by_s = new.published_s - known.published_s
    if is_undated or is_sequence or abs(later_by_s) <= CLOSE_S:
        return new_message.version > known_message.version
    return later_by_s > 0


def warn_of_conflict(context: Context, topic: str) -> None:
    """Report that a value whose time of publication is unknown gives way to a different value."""
    reason = "it conflicts with the network's value or deletion"
    text = f"a retained value of unknown age on {topic[:80]} is replaced on any broker that has it, because {reason}"
    context.warn("retained conflicts", printable(text))


class Retained:
    """The retained messages that one node knows. The node is the keeper of the messages in `own`.

    `repeat(whole)` sends a repetition and returns the number of its first part, or None if the network is busy.
    `wants(topic)` returns whether the node's application gets the messages of a topic.
    """

    def __init__(
        self,
        context: Context,
        origin: int,
        repeat: Callable[[Whole], int | None],
        wants: Callable[[str], bool],
    ) -> None:
        self._context, self._origin, self._repeat, self._wants = context, origin, repeat, wants
        self.own, self.foreign = ByteTable[str, Value](RETAINED_BYTES), ByteTable[str, Value](RETAINED_BYTES)
        self._heard_s: dict[int, float] = {}  # by origin
        self._due: dict[str, None] = {}
        self._delayed: dict[str, None] = {}
        self._moment = 0
        self._is_repeating = False
        context.every(DELAY_S, self._tend)

    def get(self, topic: str) -> Value | None:
        return self.own.get(topic) or self.foreign.get(topic)

    # --- this node's messages

    def publish(self, whole: Whole, channel: int, age_s: float | None) -> Value | None:
        """Give this node's retained message a version, store it as its topic's latest value, and return that value.

        Return None if the topic's known message wins. `age_s` is the time since the publication, or None for a message that
        was only found in a broker's store.
        """
        known, now = self.get(whole.topic), self._context.time()
        # The known message wins if this message has no age, or if the known message was clearly published later.
        if known and (age_s is None or (not known.is_stored and known.published_s > now - age_s + CLOSE_S)):
            return None
        whole.is_repetition, whole.age_s, version_ms = age_s is None, age_s or 0.0, STORED
        if age_s is not None:
            whole.replaces = known.whole.version if known else 0
            # The version's time never goes back with the wall clock, and exceeds that of the replaced message.
            self._moment = max(self._moment, time.time_ns() // 1_000_000)
            version_ms = min(LAST_TIME, max(self._moment, (whole.replaces >> ORIGIN_BITS) + 1))
        # The version is a time in milliseconds, with bits of the origin below it to break ties.
        whole.version = version_ms << ORIGIN_BITS | self._origin % (1 << ORIGIN_BITS)
        value = Value(whole, self._origin, channel, now, is_backdated=whole.age_s > CLOSE_S)
        self._remember(self.own, value)
        if known and value.is_backdated:
            self._warn_if_close(value, known)
        return value

    def _warn_if_close(self, new: Value, old: Value) -> None:
        """Report that a backdated message has replaced another node's message that may be the later of the two."""
        is_rival = new.whole.sender != old.whole.sender and new.content != old.content and not old.is_stored
        if is_rival and abs(new.published_s - old.published_s) <= CLOSE_S:
            topic, sender = new.whole.topic[:80], new.whole.sender
            text = f"a retained value on {topic} is replaced by a value that has waited for {sender} and may be older"
            self._context.warn("retained conflicts", printable(text))

    def _remember(self, table: ByteTable[str, Value], value: Value) -> None:
        """Store a message as the only entry for its topic in `own` or `foreign`, and warn if that evicts others."""
        for other in self.own, self.foreign:
            other.discard(value.whole.topic)
        if forgotten := table.put(value.whole.topic, value, value.size):
            text = f"retained messages exceed {RETAINED_BYTES >> 20} MB, so later subscribers miss the oldest"
            self._context.warn("retained forgotten", text, forgotten)

    def repeat_before(self, channel: int, number: int) -> None:
        """Resend this node's retained messages that were last sent before part `number` of the channel's stream."""
        for value in self.own.values():
            if value.channel == channel and value.number < number:
                self.repeat_soon(value.whole.topic)

    def repeat_soon(self, topic: str, delay_s: float = 0.0) -> None:
        """Queue the topic's retained message for resending. `delay_s` applies only if no resending is scheduled yet."""
        self._due[topic] = None
        if not self._is_repeating:
            self._is_repeating = True
            self._context.later(delay_s, self._repeat_due)

    def repeat_later(self, topic: str) -> None:
        """Queue the topic's retained message for the next periodic resending, within `DELAY_S`."""
        self._delayed[topic] = None

    def _repeat_due(self) -> None:
        """Resend the next few queued retained messages, and schedule the rest within `REPEATED_BYTES_PER_S`."""
        sent_bytes = 0
        while self._due and sent_bytes < RETRY_S * REPEATED_BYTES_PER_S:
            topic = next(iter(self._due))
            if value := self.get(topic):
                # None means that the network is busy, so the topic stays queued for the next attempt.
                if (part_number := self._repeat(value.repetition(self._context.time()))) is None:
                    break
                value.number, sent_bytes = part_number, sent_bytes + value.size - ENTRY_BYTES
                # By resending another node's message, this node becomes responsible for keeping it available.
                if value.origin != self._origin:
                    value.origin = self._origin
                    self._remember(self.own, value)
            del self._due[topic]
        self._is_repeating = bool(self._due)
        if self._due:
            self._context.later(max(RETRY_S, sent_bytes / REPEATED_BYTES_PER_S), self._repeat_due)

    def _tend(self) -> None:
        """Start the delayed resends, and offer to resend the retained messages of nodes that have fallen silent."""
        for topic in self._delayed:
            self.repeat_soon(topic)
        self._delayed.clear()
        for value in self.foreign.values():
            if self._is_silent(value.origin):
                self._volunteer(value.whole.topic)

    def _volunteer(self, topic: str) -> None:
        """Resend the topic's retained message after a random delay, so that usually only one node does so."""
        self.repeat_soon(topic, self._context.random.uniform(0.0, CORRECT_S))

    def _is_silent(self, origin: int) -> bool:
        return self._context.time() - self._heard_s.get(origin, NEVER) > SILENT_S

    # --- other nodes' messages

    def note_alive(self, origin: int) -> None:
        put_bounded(self._heard_s, origin, self._context.time(), MOST_ORIGINS)

    def receive(self, value: Value) -> tuple[bool, bool]:
        """Store another node's retained message if it supersedes the known message of its topic.

        Return whether it does, and whether its content is news, which includes the renewal of an expired value.
        """
        topic, known, now = value.whole.topic, self.get(value.whole.topic), self._context.time()
        self.note_alive(value.origin)
        value.arrived_s = now
        if known is None:
            self._remember(self.foreign, value)
            return True, True
        has_same_content = value.content == known.content
        # This is the known message again. Messages from brokers' stores can share a version, so their content decides.
        if value.whole.version == known.whole.version and (has_same_content or not known.is_stored):
            self._note_keeper(known, value.origin)
            return False, False
        # The message is outdated, so this node offers to correct its sender by resending the known message.
        if not replaces(value, known, now):
            if value.origin != known.origin:  # otherwise, the keeper's own later message has overtaken it
                self._volunteer(topic)
            return False, False
        self._remember(self.foreign, value)
        self._due.pop(topic, None)
        if not has_same_content:
            self._note_replacement(value, known)
        return True, not has_same_content or known.has_expired(now)

    def _note_keeper(self, known: Value, origin: int) -> None:
        """Decide which node is responsible for resending a retained message, after node `origin` has resent it.

        The higher origin wins, as does any node against a silent node. If this node is not responsible, it cancels its
        own pending resend.
        """
        is_own = known.origin == self._origin
        if origin > known.origin or (not is_own and self._is_silent(known.origin)):
            known.origin, is_own = origin, False
            self._remember(self.foreign, known)
        if not is_own:
            self._due.pop(known.whole.topic, None)

    def _note_replacement(self, new: Value, old: Value) -> None:
        """Warn if a retained message has replaced another publisher's message that may really be the later one.

        If this node was responsible for the old message, it resends the winner, so that all nodes agree on the result.
        """
        # The order is certain if the new message's publisher knew the old message, or has published both.
        if new.whole.replaces == old.whole.version or new.publisher == old.publisher:
            return
        if self._wants(new.whole.topic):  # otherwise, the broker keeps its value
            if old.is_stored or old.is_backdated:
                warn_of_conflict(self._context, new.whole.topic)
            elif not new.whole.is_repetition and new.whole.age_s > CLOSE_S:
                self._warn_if_close(new, old)
        if old.origin == self._origin and new.is_stored == old.is_stored:
            self._volunteer(new.whole.topic)
