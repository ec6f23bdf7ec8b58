"""Implements the publisher's side of the streams: it sends parts, answers requests and tracks confirmations."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from backend.real.context import Context, printable, put_bounded
from backend.real.delivery import store
from backend.real.delivery.records import Ask, Part, Receipt, Record, Skip
from backend.real.delivery.store import KEEP_S, Outgoing, Store
from backend.real.link import Link

IDLE_PERIOD_S = 5.0
"""The time between the announcements of a stream that has had no message for `KEEP_S`."""
POLL_AFTER_S = 15.0
"""The age of an unconfirmed part at which the publisher asks all subscribers for their positions."""
DISCOVERY_S = 15.0
"""The time after its first neighbour by which a node has heard of the sessions that it can reach."""
FORGET_SESSION_S = 86_400.0
MOST_SUBSCRIBERS = 4096


class Ticket(NamedTuple):
    """Identifies a published message by its channel and the range of its part numbers."""

    channel: int
    first: int
    end: int


@dataclass(slots=True)
class Session:
    """What a publisher knows about a subscriber with a session. `positions` are the confirmed numbers by channel."""

    origin: int
    first_origin: int  # of the node that began the session at its broker, or that was heard first
    known_since_s: float
    heard_s: float = 0.0
    is_resumed: bool = False
    channels: set[int] = field(default_factory=set)
    positions: dict[int, int] = field(default_factory=dict)

    def advance(self, channel: int, number: int) -> None:
        """Record that the subscriber needs no part before `number` on this channel. The position never decreases."""
        self.positions[channel] = max(number, self.positions.get(channel, 0))


class Publisher:
    """Sends the streams of one node. `on_skip(channel, number)` learns that a subscriber lacks the earlier parts."""

    def __init__(
        self, context: Context, origin: int, link: Link, send: Callable[[int, Record], None]
    ) -> None:
        self._context, self._origin, self._link, self._send = context, origin, link, send
        self.store = Store(context)
        self._streams = self.store.streams
        self.sessions: dict[str, Session] = {}
        self._alone_s = context.time()  # when the node last had no neighbours
        self._is_closing = False
        self._closing: list[int] = []  # the channels that need a confirmation before the node stops
        self.on_skip: Callable[[int, int], None] = lambda channel, number: None

    def publish(self, channel: int, parts: list[bytes], *, is_repetition: bool) -> Ticket:
        """Send and store the parts of a message, and return the range of their numbers in the channel's stream.

        The caller waits until `store.make_room` succeeds. Subscribers have to confirm the message, unless it only repeats a
        retained message (`is_repetition`).
        """
        for data in parts:
            stream = self.store.append(channel, data)
            self._send_part(channel, stream.end - 1)
        if not is_repetition:
            # Move the confirmation goal to the end of this message, and forget who had reached the previous goal.
            stream.goal, stream.goal_s = stream.end, self._context.time()
            stream.reached.clear()
        return Ticket(channel, stream.end - len(parts), stream.end)

    def _header(self, out: Outgoing, number: int) -> Part:
        """Return the `Part` record for part `number` of a stream, with the stored range and the ages but no data."""
        now = self._context.time()
        # These are the ages of the stream, of the part before `first`, and of this part.
        ages_s = now - out.began_s, now - out.discarded_s, now - out.published_s(number)
        return Part(self._origin, out.first, number, None, ages_s, out.confirmed)

    def _send_part(self, channel: int, number: int) -> None:
        """Send a stored part of a channel's stream, and record when it was last sent."""
        out = self._streams[channel]
        part, kept = self._header(out, number), out.kept[number - out.first]
        part.data, kept.sent_s = kept.data, part.ages_s[0]
        self._send(channel, part)

    def announce(self) -> None:
        """Tell subscribers the latest part number of each stream, so that they notice a missing last part.

        Idle streams are announced less often. This periodic call also counts the parts that absent subscribers have lost.
        """
        now = self._context.time()
        if not self._link.neighbours:
            self._alone_s = now
        self._forget_silent_sessions()
        for channel, stream in self._streams.items():
            self._count_discarded(channel, stream)
            stream.confirmed = min(self._reachable_positions(channel), default=0)
            wants_answer = self._wants_answer(stream)
            is_active = now - stream.kept[-1].published_s < KEEP_S
            if wants_answer or is_active or now - stream.announced_s >= IDLE_PERIOD_S:
                part, stream.announced_s = self._header(stream, stream.end - 1), now
                part.sender, part.wants_answer, part.is_last = self._link.name, wants_answer, self._is_closing
                stream.polled_s = now if wants_answer else stream.polled_s
                self._send(channel, part)

    def _forget_silent_sessions(self) -> None:
        """Remove the sessions that have long been silent, and count the parts that they have not confirmed."""
        for name, session in list(self.sessions.items()):
            if self._context.time() - session.heard_s < FORGET_SESSION_S:
                continue
            del self.sessions[name]
            channels = session.channels & self._streams.keys()
            # On each channel, the session may lack the parts between its confirmed position and the stream's goal.
            if unconfirmed := sum(
                max(0, self._streams[channel].goal - session.positions.get(channel, 0))
                for channel in channels
            ):
                text = f"messages with QoS 1 for {name} may be lost, because it has been silent for a day"
                self._context.lose("session expired", text, unconfirmed)

    def _wants_answer(self, out: Outgoing) -> bool:
        """Return whether the stream's next announcement should ask all subscribers how far they have received it.

        It does so when the node stops or a subscriber keeps the store full, and periodically while a confirmation
        is overdue.
        """
        if self._is_closing or (self.store.bytes >= store.STORE_BYTES and self.store.is_awaited(out)):
            return True
        now = self._context.time()
        is_overdue = out.delivered < out.goal and now - out.published_s(out.delivered) > POLL_AFTER_S
        return is_overdue and now - out.polled_s >= IDLE_PERIOD_S

    def _count_discarded(self, channel: int, out: Outgoing) -> None:
        """Count as lost the parts that the store has discarded before a subscribed bridge (a session) confirmed them.

        The bridge may never return to count the loss itself. Its position advances, so that each part is counted once.
        """
        for name, session in self._subscribed(channel).items():
            position = session.positions.get(channel, 0)
            # A bridge that may have subscribed after the stream began is not known to have missed anything.
            was_subscribed = channel in session.positions or session.known_since_s <= out.began_s
            if was_subscribed and position < out.first:
                session.advance(channel, out.first)
                text = f"messages with QoS 1 for {name} are lost, because the store filled up before it confirmed them"
                self._context.lose("store full", text, out.first - position)

    # --- requests and receipts

    def answer(self, ask: Ask) -> None:
        """Answer a subscriber's retransmission request: tell it which old parts to skip, and resend the missing parts."""
        if ask.origin != self._origin or (stream := self._streams.get(ask.channel)) is None:
            return
        start = self._start_for(ask, stream)
        self._note_progress(ask, stream, start)
        skip_before = start if start > stream.first else 0  # discarded parts are lost, not skipped
        # The subscriber asks for parts from before its subscription, or reports a gap. `on_skip` then lets the retained
        # messages among those parts be repeated.
        if ask.first < skip_before or ask.gap_end:
            self._send(ask.channel, Skip(self._origin, ask.asker, skip_before, ask.gap_end))
            self.on_skip(ask.channel, start)
        for number, lacks in enumerate(ask.lacks, ask.first):
            # A part sent after the subscriber's latest received record may still be in transit, so it is not resent.
            if (
                lacks
                and start <= number < stream.end
                and stream.kept[number - stream.first].sent_s < ask.latest_s
            ):
                self._context.counters["parts sent again"] += 1
                self._send_part(ask.channel, number)
                if self._link.is_busy:  # the subscriber will ask again for the rest
                    return

    def _start_for(self, ask: Ask, out: Outgoing) -> int:
        """Return the number of the first stored part that the requesting subscriber should get.

        A restarted bridge continues at its confirmed position. Other subscribers start at the time of their subscription.
        """
        if not ask.session:
            return out.first_since(ask.since_s)
        session = self._session(ask.session, ask.asker, ask.is_resumed)
        session.channels.add(ask.channel)
        if session.is_resumed:
            return max(out.first, session.positions.setdefault(ask.channel, 0))
        start = out.first_since(ask.since_s)
        # Parts from before the subscription need no confirmation. But a known position must not pass over discarded
        # parts, which have yet to be counted as lost.
        if start > out.first or ask.channel not in session.positions:
            session.advance(ask.channel, start)
        return start

    def _note_progress(self, ask: Ask, out: Outgoing, start: int) -> None:
        """Record from a request how far the subscriber has received the stream. `start` is its first part.

        The store uses this to decide whether to keep old parts, and a stopping node to decide whether to wait.
        """
        if not ask.session:  # a session confirms only with receipts
            out.delivered = max(out.delivered, min(ask.taken, out.end))
        # The store keeps old parts while the fastest subscriber is still catching up.
        if ask.taken >= out.fastest:
            out.fastest = ask.taken
            if ask.is_progressing and ask.first < out.end:
                out.awaited_s = self._context.time()
        # Record a subscriber that has all parts up to the goal, and while the node stops also one that still needs some.
        if ask.taken >= out.goal or (self._closing and max(start, ask.first) < out.goal):
            put_bounded(
                out.reached, ask.asker, max(ask.taken, out.reached.get(ask.asker, 0)), MOST_SUBSCRIBERS
            )
        elif self._closing:  # it has subscribed too late
            out.reached.pop(ask.asker, None)

    def note_receipt(self, receipt: Receipt) -> None:
        """Record from a bridge's receipt which channels it subscribes to, and how far it has received this node's streams.

        Warn if the bridge has restarted with a broker that has lost its session.
        """
        session = self._session(receipt.session, receipt.origin, receipt.is_resumed)
        session.channels = set(receipt.channels)
        if receipt.is_fresh and receipt.origin != session.first_origin:
            session.first_origin = receipt.origin
            risk = "an unknown number of that broker's messages may be lost"
            text = f"node {receipt.session} has restarted, and its broker has lost its session, so {risk}"
            self._context.warn("sessions lost", printable(text))
        for publisher, channel, number in receipt.positions:
            # A receipt covers the streams of all publishers. Only progress within this node's own streams counts.
            stream = self._streams.get(channel)
            if (
                publisher == self._origin
                and stream
                and session.positions.get(channel, 0) < number <= stream.end
            ):
                session.advance(channel, number)
                stream.delivered = max(stream.delivered, number)

    def _session(self, name: str, origin: int, is_resumed: bool) -> Session:
        """Return the session with this name, which has just been heard. A new origin means that its node restarted."""
        now = self._context.time()
        session = self.sessions.get(name) or Session(origin, origin, now)
        session.is_resumed |= is_resumed or origin != session.origin
        session.origin, session.heard_s = origin, now
        put_bounded(self.sessions, name, session, MOST_SUBSCRIBERS)
        return session

    def _subscribed(self, channel: int) -> dict[str, Session]:
        return {name: session for name, session in self.sessions.items() if channel in session.channels}

    def _reachable_positions(self, channel: int) -> list[int]:
        """Return the confirmed part number of each subscribed bridge that was heard within the last `KEEP_S`."""
        recently = self._context.time() - KEEP_S
        return [
            x.positions.get(channel, 0) for x in self._subscribed(channel).values() if x.heard_s > recently
        ]

    # --- confirmations

    def is_settled(self, ticket: Ticket) -> bool:
        """Return whether a published message is safely delivered, so that the MQTT broker it came from may drop its copy.

        That is the case when all reachable sessions have confirmed the message. If one subscriber has confirmed it, the
        others can delay this by at most `KEEP_S`. A node that knows no session has no receipts to wait for.
        """
        stream, now = self._streams[ticket.channel], self._context.time()
        # The store has discarded the message, so waiting cannot help.
        if ticket.end <= stream.first:
            return True
        age_s = now - stream.published_s(ticket.end - 1)
        if ticket.end <= stream.delivered:
            return age_s > KEEP_S or all(
                position >= ticket.end for position in self._reachable_positions(ticket.channel)
            )
        # Nobody has confirmed the message. Stop waiting only if there was time to hear of sessions, and none subscribes.
        return now - self._alone_s > DISCOVERY_S and age_s > 1.0 and not self._subscribed(ticket.channel)

    def withdraw(self, ticket: Ticket) -> None:
        """Stop expecting a confirmation for this message and the later messages of its stream."""
        out = self._streams[ticket.channel]
        out.goal = min(out.goal, ticket.first)

    def close(self) -> bool:
        """Announce that the node stops, and ask the subscribers how far they have received each stream.

        Return whether a stream has had a message within the last `KEEP_S`, so that the node should wait for confirmations.
        """
        recently = self._context.time() - KEEP_S
        self._closing = [
            channel for channel, stream in self._streams.items() if stream.goal and stream.goal_s > recently
        ]
        self._is_closing = True
        self.announce()
        return bool(self._closing)

    @property
    def is_confirmed(self) -> bool:
        """Whether subscribers have confirmed each recent stream, and no reachable subscriber lacks a part."""
        return all(
            self._lowest_position(channel, self._reachable_positions(channel)) >= self._streams[channel].goal
            for channel in self._closing
        )

    def _lowest_position(self, channel: int, of_sessions: list[int]) -> int:
        """Return the part number up to which all known subscribers have confirmed a channel's stream.

        `of_sessions` are the confirmed numbers of the bridges that should count.
        """
        out = self._streams[channel]
        return min([out.delivered, *out.reached.values(), *of_sessions])

    def unconfirmed(self) -> tuple[int, list[str]]:
        """Return the number of parts that some subscriber may lack, and the names of the sessions that lack any."""
        count, names = 0, set()
        for channel, stream in self._streams.items():
            positions = {
                name: session.positions.get(channel, 0) for name, session in self._subscribed(channel).items()
            }
            count += max(0, stream.goal - self._lowest_position(channel, list(positions.values())))
            names |= {name for name, position in positions.items() if position < stream.goal}
        return count, sorted(names)
