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


def read(  # noqa: C901
    records: Iterable[Record], kinds: Collection[int], number: int | None, log: DeliveryLog | None = None
) -> Story:
    """Collect from trace records the hops of publication `number`, or of all messages of `kinds` if `number` is None.

    For a publication, `kinds` are the kinds of message that carry publications. The trace must have all their records.
    `log` is the delivery log of the traced run, which names the publisher and has the hops of the deliveries.
    """
    story, sent = Story(), dict[int, Record]()
    received = story.received
    routes = Routes(kinds, number or 0, log)
    in_flight: dict[int, Record] = {}  # frames that nobody has received or missed yet
    delayed: dict[tuple[int, int], float] = {}  # by sequence number and receiver: when the copy is due

    def add(record: Record, to: int, end: float | None, outcome: str) -> int:
        """Append a hop for this send record, and return its index."""
        _, t, seq, cause, v, _, _, m = record
        story.hops.append(Hop(seq, cause, parents[seq], t, v, to, m, end, outcome))
        return len(story.hops) - 1

    # A send is remembered; each reception or drop of it then becomes one hop.
    parents: dict[int, int] = {}
    for record in records:
        code = record[0]
        # A send is (SEND, t, seq, cause, sender, to, kind, message).
        if code == SEND and record[6] in kinds and (number is None or number in publications_in(record[7])):
            seq, cause, v = record[2], record[3], record[4]
            sent[seq] = in_flight[seq] = record
            parents[seq] = parent_hop = received.get((routes.follow(record) if number else cause, v), NONE)
            if routes.is_tied:
                story.tied_frames.add(seq)
            # The hop that brought the publication to this sender was not ignored after all.
            if parent_hop != NONE and story.hops[parent_hop].outcome == IGNORED:
                story.hops[parent_hop].outcome = PASSED_ON
        elif code == RECV and record[2] in sent:
            _, t, seq, w, _, _ = record
            in_flight.pop(seq, None)
            delayed.pop((seq, w), None)
            received[seq, w] = add(sent[seq], w, t, IGNORED)
            if number:
                routes.follow(record)
        elif code == DROP and record[2] in sent:
            _, t, seq, w, _, _, reason = record
            in_flight.pop(seq, None)
            delayed.pop((seq, w), None)
            add(sent[seq], w, t, REASONS[reason])
        # A command has changed the arrival time of the copy for receiver w.
        elif code == RESCHEDULE and record[2] in sent:
            _, _, seq, until, _, w = record[:6]
            in_flight.pop(seq, None)
            delayed[seq, w] = until
        # A delivery is (DELIVER, t, cause, node, channel, publication).
        elif code == DELIVER and record[5] == number:
            _, t, cause, v, _, _ = record
            if v in story.delivered:
                hop, outcome = received.get((cause, v), NONE), DUPLICATE
            else:
                hop, outcome = received.get((routes.follow(record), v), NONE), DELIVERED
                story.delivered[v], story.arrivals[v] = t, hop
                if routes.is_tied:
                    story.tied_arrivals.add(v)
            if hop != NONE and story.hops[hop].outcome != DELIVERED:
                story.hops[hop].outcome = outcome
    # Frames without an outcome are still in flight.
    for record in in_flight.values():
        add(record, record[5], None, ON_ITS_WAY)
    for (seq, w), due in delayed.items():
        story.hops[add(sent[seq], w, None, ON_ITS_WAY)].due = due
    return story
