"""Implements the subscriber's side of the streams: it orders parts, requests missing parts and counts losses."""

from collections.abc import Callable
from typing import TypeAlias

from backend.real.context import Context, printable, put_bounded
from backend.real.delivery.inbox import Position
from backend.real.delivery.records import EVERYBODY, Ask, Part, Receipt, Record, Skip
from backend.real.delivery.store import KEEP_S, NEVER
from backend.real.delivery.stream_state import GIVE_UP_RESTARTED_S, GIVE_UP_S, Incoming

ASK_EVERY_S = 0.25
ASKED_AT_ONCE = 512
MOST_STREAMS = 4096
MOST_EARLY = 32_768
"""The number of parts, of at most 1 kB each, that may wait for earlier parts or for room in the inbox."""
HEARTBEAT_S, POSITIONS_PER_RECEIPT = 10.0, 48
Take: TypeAlias = Callable[[Position, bytes, float], bool]
"""Receives the position, the data and the publication time of a part, and returns whether the part ends a message."""


class Subscriber:
    """Receives the streams of other nodes, and passes their parts to `take` in order while `has_room` is true."""

    def __init__(
        self,
        context: Context,
        origin: int,
        send: Callable[[int, Record], None],
        take: Take,
        has_room: Callable[[], bool],
    ) -> None:
        self._context, self._origin = context, origin
        self._send, self._take, self._has_room = send, take, has_room
        self._streams: dict[tuple[int, int], Incoming] = {}
        self._subscribed_at: dict[int, float] = {}
        self._early_parts = 0  # an upper bound, which is corrected periodically
        self._taken_s = NEVER  # of any stream, because the streams compete for one inbox
        self._receipt_s = NEVER
        self.session, self.is_resumed, self.is_fresh = "", False, False

    def subscribe(self, channel: int, on: bool) -> None:
        """Start or stop receiving the streams of a channel."""
        # Make the next receipt due at once, because it tells the publishers this node's channels.
        self._receipt_s = NEVER
        if on:
            self._subscribed_at[channel] = self._context.time()
            return
        del self._subscribed_at[channel]
        # Reset the channel's streams, but keep the position in each.
        for key, stream in self._streams.items():
            if stream.channel == channel:
                # A later subscription needs the retained messages, but not the same parts.
                self._streams[key] = Incoming(
                    *key, stream.next, taken=stream.taken, gap_end=stream.next, heard_s=stream.heard_s
                )

    def receive_part(self, channel: int, part: Part) -> None:
        """Buffer a received message part, pass on the parts that are now in order, and request the missing parts.

        A part without data only announces the stream's latest number. Parts that the publisher has discarded are skipped.
        """
        if channel not in self._subscribed_at or part.origin == self._origin:
            return
        key = part.origin, channel
        stream = self._streams.get(key) or Incoming(*key)
        put_bounded(self._streams, key, stream, MOST_STREAMS)
        stream.note_times(part, self._context.time(), self._subscribed_at[channel])
        # Only an announcement names its sender.
        if part.sender:
            self._note_announcement(stream, part)
        if part.data is not None and self._has_room_for(stream, part.number - max(part.first, stream.next)):
            # The part's time of publication on the stream's clock is the stream's age less the part's age.
            stream.early[part.number] = part.data, part.ages_s[0] - part.ages_s[2]
            self._early_parts += 1
        if stream.next < part.first:
            stream.gap_end = part.first
            self._skip_to(stream, part.first, *self._reason_for_gap())
        self._take_in_order(stream)
        self._ask(stream, always=part.wants_answer)

    def _note_announcement(self, stream: Incoming, part: Part) -> None:
        """Record the publisher's name and whether it is stopping, and whether it needs a new receipt from this node."""
        if not stream.sender:
            self._note_restart(part.sender, part.origin)
            stream.needs_receipt = True
        stream.sender, stream.patience_s = part.sender, KEEP_S if part.is_last else GIVE_UP_S
        stream.needs_receipt |= part.confirmed < stream.settled

    def _note_restart(self, sender: str, origin: int) -> None:
        """Give up soon on the streams from before a publisher's restart, and warn if it did not stop cleanly.

        `origin` is the random id that the node named `sender` has drawn at its latest start.
        """
        earlier = [x for x in self._streams.values() if x.sender == sender and x.origin != origin]
        # A publisher that stops cleanly announces it, which shortens `patience_s`.
        if any(x.patience_s == GIVE_UP_S for x in earlier):
            risk = "its last messages with QoS 1 may be lost, unless its broker sends them again"
            text = f"node {sender} has restarted after it was killed or out of reach; {risk}"
            self._context.warn("publisher restarted", printable(text))
        for stream in earlier:
            stream.patience_s = GIVE_UP_RESTARTED_S

    def _has_room_for(self, stream: Incoming, distance: int) -> bool:
        """Return whether to store a part that is this far ahead of the next part."""
        if distance <= 0:
            return distance == 0
        return self._early_parts < MOST_EARLY and (distance < ASKED_AT_ONCE or self._has_room())

    def _reason_for_gap(self) -> tuple[str, str]:
        """Return the counter's name and the explanation for parts that the publisher discarded before they arrived."""
        if self._has_room():
            return "store full", "that node was out of reach for too long, or the route is too slow"
        return "slow reader", "the application left them unread for too long"

    def skip(self, channel: int, skip: Skip) -> None:
        """Handle the publisher's notice that the parts before `skip.number` are not meant for this node."""
        stream = self._streams.get((skip.origin, channel))
        if stream is None or skip.asker != self._origin or channel not in self._subscribed_at:
            return
        # Parts before this number do not count as lost.
        stream.owed = skip.number
        self._skip_to(stream, skip.number, *self._reason_for_gap())
        stream.complete = max(stream.complete, skip.number, skip.gap_end)
        # The publisher has answered the report of this gap, so later requests need not mention it.
        if skip.gap_end == stream.gap_end:
            stream.gap_end = 0
        self._take_in_order(stream)

    def _skip_to(self, stream: Incoming, start: int, reason: str, why: str) -> None:
        """Stop waiting for the parts before `start`, and count the missing parts that were meant for this node.

        `reason` names the counter for the loss, and `why` explains it in the warning.
        """
        if start <= stream.next:
            return
        # Parts before `stream.owed` may be older than the subscription, so they do not count as missing.
        first_expected = max(stream.next, stream.owed)
        missing, skipped, stream.next = start - first_expected, range(stream.next, start), start
        # Buffered parts in the skipped range are still passed on. The loop runs over the shorter collection.
        for number in skipped if len(skipped) < len(stream.early) else sorted(stream.early):
            if number < start and (part := stream.early.pop(number, None)) and self._has_room():
                missing -= number >= first_expected
                self._take_part(stream, number, *part)
        if missing > 0:
            self._context.counters["parts lost"] += missing
            text = f"messages with QoS 1 from {stream.sender or 'another node'} are lost, because {why}"
            self._context.lose(reason, text, missing)

    def _take_in_order(self, stream: Incoming) -> None:
        """Pass on the stream's buffered parts in order, until a part is missing or the inbox is full."""
        while stream.next in stream.early and self._has_room():
            stream.next += 1
            self._taken_s = self._context.time()
            self._take_part(stream, stream.next - 1, *stream.early.pop(stream.next - 1))

    def _take_part(self, stream: Incoming, number: int, data: bytes, clock_s: float) -> None:
        """Pass one part to the layer above, with its time of publication converted from the stream's clock."""
        stream.taken = number + 1
        if self._take((stream.origin, stream.channel, number), data, stream.began_s + clock_s):
            stream.complete = number + 1

    def request_missing_parts(self) -> None:
        """Pass on the buffered parts of each stream that the inbox has room for, and deal with the missing parts.

        They are requested while the publisher is heard. Its silence causes a warning, and after `patience_s` their loss.
        """
        now = self._context.time()
        for stream in list(self._streams.values()):
            self._take_in_order(stream)
            silent_s = now - stream.heard_s
            if silent_s > stream.patience_s:
                self._give_up(stream)
            elif silent_s < KEEP_S:
                self._ask(stream)
            elif stream.next + len(stream.early) < stream.end:
                text = f"messages with QoS 1 from {stream.sender or 'another node'} are missing, and that node is silent"
                self._context.warn("backlog", printable(text))
        self._early_parts = sum(len(stream.early) for stream in self._streams.values())

    def _give_up(self, stream: Incoming) -> None:
        """Pass on the buffered parts of a silent publisher's stream, and count the gaps between them as lost."""
        for number in (*sorted(stream.early), stream.end):
            if not self._has_room():
                return
            self._skip_to(stream, number, "publisher gone", "that node has stopped or has long been silent")
            self._take_in_order(stream)

    def _ask(self, stream: Incoming, *, always: bool = False) -> None:
        """Request the stream's missing parts, at most every `ASK_EVERY_S`.

        With `always`, the request is sent even if nothing is missing, because it also reports this node's progress.
        """
        now = self._context.time()
        # A gap that the publisher has not answered yet needs a request too, for the retained messages in that gap.
        is_lacking = stream.next < stream.end or (stream.gap_end and stream.end)
        if not (always or (is_lacking and now - stream.asked_s >= ASK_EVERY_S)):
            return
        stream.asked_s, is_progressing = now, now - self._taken_s < KEEP_S
        # If the application has stopped reading and its inbox is full, no parts are requested.
        window = ASKED_AT_ONCE if is_progressing or self._has_room() else 0
        numbers = range(stream.next, min(stream.end, stream.next + window))
        ask = Ask(
            stream.origin,
            stream.channel,
            self._origin,
            stream.since_s,
            stream.next,
            # Each part in the window has one byte, which is 1 if the part is missing.
            bytes(number not in stream.early for number in numbers),
            stream.latest_s,
            is_progressing,
            stream.taken,
            stream.gap_end,
            self.session,
            self.is_resumed,
        )
        self._send(EVERYBODY, ask)

    # --- the session

    def hold(self, position: Position) -> None:
        """Do not confirm the message at this position to its publisher until `settle` is called for it."""
        self._streams[position[:2]].unsettled[position[2]] = None

    def settle(self, position: Position) -> None:
        """Allow the message at this position to be confirmed to its publisher, which undoes `hold`."""
        if stream := self._streams.get(position[:2]):
            stream.unsettled.pop(position[2], None)

    def send_receipts(self) -> None:
        """Send the positions that publishers do not know yet, or else an occasional sign of life."""
        due = [stream for stream in self._streams.values() if stream.needs_receipt]
        if due or self._context.time() - self._receipt_s >= HEARTBEAT_S:
            self._send_receipts(due, list(self._subscribed_at))

    def _send_receipts(self, streams: list[Incoming], channels: list[int]) -> None:
        """Tell all publishers how far this bridge has received `streams`, and that it subscribes to `channels`."""
        if not self.session:
            return
        self._receipt_s = self._context.time()
        for stream in streams:
            stream.needs_receipt = False
        positions = [(x.origin, x.channel, x.settled) for x in streams]
        # At least one receipt is sent, even without positions, because it also lists the channels.
        for start in range(0, max(1, len(positions)), POSITIONS_PER_RECEIPT):
            batch = positions[start : start + POSITIONS_PER_RECEIPT]
            receipt = Receipt(self._origin, self.session, self.is_resumed, channels, batch, self.is_fresh)
            self._send(EVERYBODY, receipt)

    def close(self, ends_session: bool) -> None:
        """Report this node's final progress to all reachable publishers, and count the messages that it will never get.

        With `ends_session`, the node will not return under its name, so publishers stop waiting for its confirmations.
        """
        reachable = [
            incoming
            for incoming in self._streams.values()
            if self._context.time() - incoming.heard_s < KEEP_S
        ]
        for stream in reachable:
            self._ask(stream, always=True)
        self._send_receipts(reachable, [] if ends_session else list(self._subscribed_at))
        if not self.session:
            return
        if ends_session:
            self.session = ""
            self._count_unsettled(list(self._streams.values()), "with a fixed --name it would get them again")
        else:
            # The node can fetch messages again after a restart, except from publishers that have stopped or restarted.
            ended = [incoming for incoming in self._streams.values() if incoming.patience_s < GIVE_UP_S]
            self._count_unsettled(ended, "their publisher has stopped too")

    def _count_unsettled(self, streams: list[Incoming], remark: str) -> None:
        """Count the unfinished messages and missing parts of these streams as lost. `remark` ends the warning."""
        if count := sum(len(x.unsettled) + max(0, x.end - x.next) for x in streams):
            text = f"messages with QoS 1 are lost, because the node stops; {remark}"
            self._context.lose("shutdown", text, count)
