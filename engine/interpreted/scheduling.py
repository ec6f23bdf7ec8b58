"""Changes the schedule of a run: when a single message arrives, and when a single timer fires.

Theory of operation. The event loops rely on frames arriving in the order in which they were sent, so a rescheduled copy
leaves them and waits in `sim.held`, which lists its copies in `sim.delayed`. When it is due, the caller pauses the engine
and calls `release`, which makes the copy the first frame in flight. It then arrives like any other frame, with its
original sequence number, and is lost if its link or its receiver does not work at that moment.

To take one copy out of a broadcast, the broadcast is split into a frame for each receiver. `sim.split` remembers its
sequence number, because a lost copy of a broadcast is neither sent again nor returned to its sender.

These functions run between calls of `run`, when no event is left at the present time. The compiled engine uses them
through `engine.compiled.convert.reshape`.
"""

from collections.abc import Iterator
from math import inf

from engine.core.declare import NONE
from engine.core.medium.medium import DELAYED, FRAME_DUE, M_KIND, M_NODE, M_SEQ, M_SLOT, M_STATE
from engine.core.message_copy import IN_ORDER, MessageCopy, disorder
from engine.core.trace import BY_COMMAND, DEAD_LINK, RESCHEDULE
from engine.core.underlay import access_slot
from engine.interpreted.event_queue import Event
from engine.interpreted.simulator import TIMER, Simulator


def in_flight(sim: Simulator, v: int, w: int) -> list[MessageCopy]:
    """The messages that are in flight or delayed on the hop from v to w, the oldest first."""
    delayed = [copy for copy in sim.delayed if (copy.sender, copy.receiver) == (v, w)]
    return sorted([*delayed, *_not_delayed(sim, v, w)], key=lambda copy: copy.seq)


def nth_in_flight(sim: Simulator, v: int, w: int, name: str, nth: int) -> MessageCopy | None:
    """Return the nth oldest message called `name` that is in flight or delayed from node v to node w, or None.

    `nth` counts from 1. Only the delayed copies that can be the nth are fetched, because there may be very many.
    """
    # `carried` has the matching messages that are in flight normally, and `sim.held` has those that commands have delayed.
    carried = [copy for copy in _not_delayed(sim, v, w) if sim.spec.messages[copy.kind].name == name]
    skipped = max(0, nth - 1 - len(carried))  # so many delayed copies come before the nth in any case
    rest = sorted([*sim.held.oldest(v, w, name, slice(skipped, nth)), *carried], key=lambda copy: copy.seq)
    return rest[nth - 1 - skipped] if nth - skipped <= len(rest) else None


def all_copies(sim: Simulator) -> Iterator[MessageCopy]:
    """The messages that are in flight or delayed on any hop, in no particular order."""
    yield from sim.delayed
    # Each frame is (arrival time, sequence number, sender, slot, kind, message), and yields one copy per receiver.
    for k, (t, seq, v, j, kind, m) in enumerate([*sim.frames_in_flight, *_under_scheduler(sim).values()]):
        pending = (
            sim.pending_receivers if k == 0 else None
        )  # a single step has stopped within the first frame
        for w in _receivers(sim, v, j) if pending is None else [w for w, _ in pending]:
            yield MessageCopy(t, seq, v, w, kind, m, is_access=j < NONE)


def reschedule(sim: Simulator, copy: MessageCopy, due: float) -> None:
    """Let a copy from `in_flight` arrive at time `due`, which is not in the past. Infinity drops it."""
    _withdraw(sim, copy)
    # `was` is the original arrival time, v the sender, and w the receiver.
    was, seq, v, w, kind, m, *_ = copy
    if sim.traced[kind]:
        sim.trace.append((RESCHEDULE, sim.now, seq, sim.now if due == inf else due, v, w, kind, m, was))
    if due == inf:
        sim.record_drop(sim.now, seq, v, kind, w, BY_COMMAND)
    else:
        sim.held.add(copy._replace(due=due))


def release(sim: Simulator) -> int:
    """Turn the first delayed message, which is due now, into the next frame to arrive, or drop it if its link is gone.

    Return how far it arrives out of order: IN_ORDER, ACROSS_LAYERS or WITHIN_LAYER.
    """
    copy = sim.delayed[0]
    sim.held.remove(copy)
    _, seq, v, w, kind, m, is_access, overtaken = copy
    if (
        not is_access and w not in sim.peers[v]
    ):  # mobile nodes have been apart for so long that the slot is gone
        sim.events += 1
        sim.record_drop(sim.now, seq, v, kind, w, DEAD_LINK)
        # A lost unicast returns to its sender, under the last slot, which stands for a neighbour that has gone.
        # A copy that was split from a broadcast does not return.
        if seq not in sim.split:
            sim.return_message(v, len(sim.peers[v]) - 1, kind, m, seq)
        return IN_ORDER
    # The copy is out of order if it overtakes older frames on its hop, or was itself overtaken while it was delayed.
    overtakes = [disorder(sim.spec, kind, other.kind) for other in _not_delayed(sim, v, w) if other.seq < seq]
    slot = access_slot(w) if is_access else sim.peers[v].index(w)
    sim.frames_in_flight.appendleft((sim.now, seq, v, slot, kind, m))
    return max([overtaken, *overtakes])


def set_timer(sim: Simulator, v: int, timer: int, due: float) -> None:
    """Move the next firing of a periodic timer of node v to time `due`, behind the events that are already due then."""
    # An event is (time, sequence number, node, slot, kind, message). A periodic timer has the pseudo-slot TIMER.
    others = [event for event in sim.event_queue if event[2:5] != (v, TIMER, timer)]
    sim.event_queue.replace([*others, (due, sim.seq, v, TIMER, timer, None)])
    sim.seq += 1


def _not_delayed(sim: Simulator, v: int, w: int) -> list[MessageCopy]:
    """Return the messages in flight from v to w, without those that a command has delayed."""
    return [
        MessageCopy(t, seq, v, w, kind, m, is_access=j < NONE)
        for t, seq, sender, j, kind, m in (*sim.frames_in_flight, *_under_scheduler(sim).values())
        if sender == v and w in _receivers(sim, v, j)
    ]


def _receivers(sim: Simulator, v: int, j: int) -> list[int]:
    """Return the nodes that a frame from node v to slot j addresses.

    The slot NONE means a broadcast, and lower slots mean the link between a client and its router.
    """
    if j < NONE:
        return [access_slot(j)]
    return [sim.peers[v][slot] for slot in (sim.in_reach[v] if j == NONE else (j,))]


def _under_scheduler(sim: Simulator) -> dict[int, Event]:
    """Return the frames that an unfair scheduler is delaying, as events, keyed by their index in `sim.radio.frames`."""
    found: dict[int, Event] = {}
    if sim.radio is not None:
        # In an event with the pseudo-slot FRAME_DUE, the field for the message kind holds the index x of a radio frame.
        for t, _, _, slot, x, _ in sim.event_queue:
            if slot == FRAME_DUE and (frame := sim.radio.frames[x])[M_STATE] == DELAYED:
                header = frame[M_SEQ], frame[M_NODE], frame[M_SLOT], frame[M_KIND]
                found[x] = (t, *header, sim.radio.messages[x])
    return found


def _withdraw(sim: Simulator, copy: MessageCopy) -> None:
    """Remove a copy from the delayed copies or the frames in flight. Other receivers of a broadcast keep theirs."""
    v, w, frames = copy.sender, copy.receiver, sim.frames_in_flight

    def carries(frame: Event) -> bool:
        """Whether this frame contains the copy."""
        # A frame is (time, sequence number, sender, slot, kind, message).
        return frame[1] == copy.seq and w in _receivers(sim, v, frame[3])

    if sim.held.remove(copy):
        return
    if (place := next((k for k, frame in enumerate(frames) if carries(frame)), None)) is not None:
        t, seq, _, j, kind, m = frames[place]
        del frames[place]
        # Replace a broadcast by a unicast frame for each other receiver. `sim.split` records such broadcasts.
        if j == NONE:
            if len(sim.split) > 2 * (len(frames) + len(sim.delayed)):  # most of them have arrived
                sim.split &= {waiting[1] for waiting in (*frames, *sim.delayed)}
            sim.split.add(seq)
            for slot in reversed(sim.in_reach[v]):
                if sim.peers[v][slot] != w:
                    frames.insert(place, (t, seq, v, slot, kind, m))
    else:
        # The copy must be a radio frame that an unfair scheduler is delaying. Cancel its event, and free the frame.
        assert sim.radio is not None
        x = next(x for x, frame in _under_scheduler(sim).items() if carries(frame))
        sim.event_queue.replace([event for event in sim.event_queue if event[3:5] != (FRAME_DUE, x)])
        sim.radio.free_frame(x)
