"""Reconstructs from the trace every hop of one publication, with its cause, and the routes to the subscribers."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from typing import Any

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.trace import DELIVER, DROP, REASONS, RECV, RESCHEDULE, SEND, Record
from engine.run.records.deliveries import DeliveryLog
from engine.run.why.routes import Routes

DELIVERED, DUPLICATE, PASSED_ON, IGNORED = "delivered", "duplicate", "passed-on", "ignored"
ON_ITS_WAY = "on-its-way"


@dataclass(slots=True)
class Hop:
    """One transmission of a message from `node` to one receiver.

    `outcome`: delivered to the receiver's application, duplicate (delivered there before), passed-on, ignored, on-its-way,
    or why it was lost (`engine.core.trace.REASONS`). `parent`: the hop that brought the sender this copy, by its index in
    `Story.hops`; NONE at the publisher, or if it is unknown. `cause`: the event in which the sender sent it. `to`: NONE for
    a broadcast that is on its way. `due`: when a message that a command has delayed will arrive.
    """

    seq: int
    cause: int
    parent: int
    sent: float
    node: int
    to: int
    message: Any
    end: float | None = None
    outcome: str = ON_ITS_WAY
    due: float | None = None

    @property
    def lost(self) -> bool:
        """Whether the receiver did not get it."""
        return self.outcome in REASONS

    @property
    def is_routed(self) -> bool:
        """Whether the message is for a far node or a list of subscribers, so that its receiver may only relay it."""
        return hasattr(self.message, "to") or hasattr(self.message, "targets")


@dataclass
class Story:
    """All hops in order of arrival or loss. For a publication, it also has the first hop that reached each subscriber."""

    hops: list[Hop] = field(default_factory=list)
    arrivals: dict[int, int] = field(default_factory=dict)  # by subscriber: the hop that it delivered
    delivered: dict[int, float] = field(default_factory=dict)  # by subscriber: the time of the delivery
    received: dict[tuple[int, int], int] = field(default_factory=dict)  # by sequence number and receiver
    # The frames, and the subscribers, whose copy is any of several received copies with equal hop counts.
    tied_frames: set[int] = field(default_factory=set)
    tied_arrivals: set[int] = field(default_factory=set)

    def way(self, hop: int) -> list[int]:
        """Return the route from the publisher up to and including this hop, as indices into `hops`."""
        route = []
        while hop != NONE:
            route.append(hop)
            hop = self.hops[hop].parent
        return route[::-1]

    def under_way(self) -> bool:
        """Return whether any message is still in flight."""
        return any(hop.end is None for hop in self.hops)


def read(
    records: Iterable[Record], kinds: Collection[int], number: int | None, log: DeliveryLog | None = None
) -> Story:
    """Collect from trace records the hops of publication `number`, or of all messages of `kinds` if `number` is None.

    For a publication, `kinds` are the kinds of message that carry publications. The trace must have all their records.
    `log` is the delivery log of the traced run, which names the publisher and has the hops of the deliveries.
    """
    reader = _Reader(Routes(kinds, number or 0, log), number)
    sent = reader.sent
    # A send is remembered; each reception or drop of it then becomes one hop.
    for record in records:
        code = record[0]
        # A send is (SEND, t, seq, cause, sender, to, kind, message).
        if code == SEND and record[6] in kinds and (number is None or number in publications_in(record[7])):
            reader.on_send(record)
        elif code == RECV and record[2] in sent:
            reader.on_reception(record)
        elif code == DROP and record[2] in sent:
            reader.on_drop(record)
        elif code == RESCHEDULE and record[2] in sent:
            reader.on_reschedule(record)
        # A delivery is (DELIVER, t, cause, node, channel, publication).
        elif code == DELIVER and record[5] == number:
            reader.on_delivery(record)
    return reader.finish()


class _Reader:
    """Builds a story from the trace records that concern it, in their order."""

    def __init__(self, routes: Routes, number: int | None) -> None:
        self.story, self.routes, self.number = Story(), routes, number
        self.sent: dict[int, Record] = {}  # by sequence number
        self.parents: dict[int, int] = {}  # by sequence number: the `parent` of the frame's hops
        self.in_flight: dict[int, Record] = {}  # frames that nobody has received or missed yet
        # When each delayed copy is due, by its sequence number and receiver.
        self.delayed: dict[tuple[int, int], float] = {}

    def on_send(self, record: Record) -> None:
        story, seq, cause, v = self.story, record[2], record[3], record[4]
        self.sent[seq] = self.in_flight[seq] = record
        copy = self.routes.follow(record) if self.number else cause
        self.parents[seq] = parent_hop = story.received.get((copy, v), NONE)
        if self.routes.is_tied:
            story.tied_frames.add(seq)
        # The hop that brought the publication to this sender was not ignored after all.
        if parent_hop != NONE and story.hops[parent_hop].outcome == IGNORED:
            story.hops[parent_hop].outcome = PASSED_ON

    def on_reception(self, record: Record) -> None:
        _, t, seq, w, _, _ = record
        self.story.received[seq, w] = self._end(seq, w, t, IGNORED)
        if self.number:
            self.routes.follow(record)

    def on_drop(self, record: Record) -> None:
        _, t, seq, w, _, _, reason = record
        self._end(seq, w, t, REASONS[reason])

    def on_reschedule(self, record: Record) -> None:
        """Note that a command has changed the arrival time of the copy for one receiver."""
        _, _, seq, until, _, w = record[:6]
        self.in_flight.pop(seq, None)
        self.delayed[seq, w] = until

    def on_delivery(self, record: Record) -> None:
        story, (_, t, cause, v, _, _) = self.story, record
        if v in story.delivered:
            hop, outcome = story.received.get((cause, v), NONE), DUPLICATE
        else:
            hop, outcome = story.received.get((self.routes.follow(record), v), NONE), DELIVERED
            story.delivered[v], story.arrivals[v] = t, hop
            if self.routes.is_tied:
                story.tied_arrivals.add(v)
        if hop != NONE and story.hops[hop].outcome != DELIVERED:
            story.hops[hop].outcome = outcome

    def finish(self) -> Story:
        """Add the hops that have no outcome because they are still in flight, and return the story."""
        for seq, record in self.in_flight.items():
            self._add(seq, record[5], None, ON_ITS_WAY)
        for (seq, w), due in self.delayed.items():
            self.story.hops[self._add(seq, w, None, ON_ITS_WAY)].due = due
        return self.story

    def _end(self, seq: int, to: int, end: float, outcome: str) -> int:
        """Append the hop of a copy that has arrived or was lost, and return its index."""
        self.in_flight.pop(seq, None)
        self.delayed.pop((seq, to), None)
        return self._add(seq, to, end, outcome)

    def _add(self, seq: int, to: int, end: float | None, outcome: str) -> int:
        """Append a hop of the frame with this sequence number, and return its index."""
        _, t, _, cause, v, _, _, m = self.sent[seq]
        self.story.hops.append(Hop(seq, cause, self.parents[seq], t, v, to, m, end, outcome))
        return len(self.story.hops) - 1
