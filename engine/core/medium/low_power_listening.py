"""Simulates radios that sleep, and wake briefly at a fixed interval T. It replaces the simple CSMA of `medium`.

Both engines run this source. `net` is described there; it also brings `link_loss` (why a link loses a frame now, apart
from the medium) and `link_works` (whether a link and the node behind it work).

Theory of operation. A sender repeats its frame until the receiver has woken. A *copy* is the frame and a short gap, and
the *train* of all copies is one transmission on the medium. A broadcast lasts until every neighbour has woken. A unicast
ends with its receiver's ACK, which tells the sender when that neighbour wakes (*phase lock*), so that later trains begin
just before. Each neighbour that wakes during a train stays on for two copies, and reception is judged on one frame in that
time. Handlers run at the train's end. A node that is switched on during a train receives it only if it then wakes before
the last frame begins.

Wake-ups and copies are calculated, and cost no events. The meter gets the times of a train when the train begins, and
`engine.run.simulation.energy` adds the idle wake-ups.

Source: A. Dunkels, The ContikiMAC Radio Duty Cycling Protocol, SICS T2011:13, with the backoff of Contiki's CSMA.
"""

from collections.abc import Sequence
from math import ceil
from typing import Any

from engine.core.declare import NONE
from engine.core.medium.medium import (
    ACK_BITS,
    AWAITING_ACK,
    BACKOFFS,
    BIT_S,
    CANCELLED,
    ENDED,
    L_BACK,
    L_NODE,
    M_BACKOFFS,
    M_BITS,
    M_HEARD,
    M_KIND,
    M_NODE,
    M_REASON,
    M_RECEIVED,
    M_RETRIES,
    M_SLOT,
    M_STATE,
    ON_AIR,
    PHASE_LOCK,
    RETRIES,
    WAITING,
    WAKE_CHECK_S,
    WAKE_INTERVAL_S,
    channel_busy,
    draw_loss,
    fading_period,
    join_queue,
    leave_queue,
    reception_loss,
    transmit,
    update_link,
)
from engine.core.medium.meter import HEARD_S, LISTENED_S, SENT_S, TRAINS_S
from engine.core.rng import stream_key
from engine.core.trace import BUSY, DEAD_NODE

GAP_S = 0.0004  # between two copies
MIN_PAUSE_S, MAX_PAUSE_S = 0.002, 0.004  # before every attempt
MIN_LEAD_S, MAX_LEAD_S = 0.0066, 0.011  # from a locked attempt to its receiver's wake-up
MAX_EXPONENT = 4  # of the backoff, which lasts up to 2^exponent - 1 intervals
CHECKS_PER_ATTEMPT = 3
EXPONENT_WITHOUT_ACK = 2  # with less, two hidden senders would aim at the same wake-up again and again

# Columns of `wake_ups`, a row of floats a node. PHASE: when it wakes, as a share of the interval; AWAKE_UNTIL: the end of
# its latest reception; FRAME_END, TRAIN_END: of the latest broadcast that it has received.
# `locks` has an entry for each signal, which is 1 if the sender knows the receiver's phase.
(PHASE, AWAKE_UNTIL, FRAME_END, TRAIN_END) = range(4)


# --- times


def phase(seed: int, v: int) -> float:
    """Return the share of the interval after which node v first wakes."""
    return (stream_key(seed, "wake-up", v) >> 11) / (1 << 53)


def next_wake_up(net: Any, w: int, t: float) -> float:
    """Return node w's first wake-up from time t on."""
    interval_s, share = net.radio[WAKE_INTERVAL_S], net.wake_ups[w][PHASE]
    return (ceil(t / interval_s - share) + share) * interval_s


def awake_s(frame_s: float) -> float:
    """Return how long a node stays on if it wakes during a train of frames with this air time."""
    return 2.0 * (frame_s + GAP_S)


def train_wake_up(net: Any, w: int, begin: float) -> float:
    """Return node w's first wake-up since a train began at `begin`, and since the node was last switched on."""
    return next_wake_up(net, w, max(begin, net.on_since[w]))


def judged_frame(net: Any, w: int, frame_s: float, begin: float, end: float) -> tuple[float, float]:
    """Return the start and the end of the frame that node w tries to receive, of a train from `begin` to `end`."""
    frame_end = min(train_wake_up(net, w, begin) + 0.5 * (frame_s + GAP_S) + frame_s, end)
    return frame_end - frame_s, frame_end


def backoff_s(net: Any, x: int) -> float:
    """Draw the backoff of frame x, which grows exponentially with M_BACKOFFS."""
    frame = net.frames[x]
    intervals = (1 << min(frame[M_BACKOFFS], MAX_EXPONENT)) - 1
    return intervals * net.radio[WAKE_INTERVAL_S] * net.chance(frame[M_NODE])


def locked_receiver(net: Any, x: int) -> int:
    """Return the receiver of frame x if the frame is a unicast and its sender knows when that node wakes, or else NONE."""
    v, j = net.frames[x][M_NODE], net.frames[x][M_SLOT]
    if j == NONE:
        return NONE
    w = net.link[net.offset[v] + j][L_NODE]
    signal = net.signal_index(v, w)
    return w if signal != NONE and net.locks[signal] == 1 else NONE


# --- sending


def enqueue(net: Any, x: int, t: float) -> None:
    """Append frame x to its node's queue, and start sending if it is the first. A full queue drops the frame.

    A real node answers a broadcast as soon as it has one frame, and then backs off while the train lasts. Handlers run only
    at the train's end, so these backoffs are made up for here. Otherwise all relays would start together.
    """
    if join_queue(net, x):
        frame = net.frames[x]
        times = net.wake_ups[frame[M_NODE]]
        ready = times[FRAME_END] if times[TRAIN_END] == t else t
        while ready < t:
            frame[M_BACKOFFS] += 1
            ready += backoff_s(net, x)
        schedule_attempt(net, x, ready)


def dequeue(net: Any, x: int, t: float) -> None:
    """Remove frame x, the first of its queue, and start with the next frame."""
    following = leave_queue(net, x)
    if following != NONE:
        schedule_attempt(net, following, t)


def schedule_attempt(net: Any, x: int, ready: float) -> None:
    """Schedule carrier sense for frame x, whose backoff ends at `ready`: after a pause, or just before a known wake-up."""
    v, w = net.frames[x][M_NODE], locked_receiver(net, x)
    due = ready + MIN_PAUSE_S + (MAX_PAUSE_S - MIN_PAUSE_S) * net.chance(v)
    if w != NONE:
        due = next_wake_up(net, w, due + MAX_LEAD_S) - MIN_LEAD_S - (MAX_LEAD_S - MIN_LEAD_S) * net.chance(v)
    net.frames[x][M_STATE] = WAITING
    net.call_at(x, due)


def continue_frame(net: Any, x: int, t: float) -> int:
    """Perform the next step of frame x's state machine. Return ENDED if its train is over, else 0.

    After ENDED, the caller determines the receivers, and then calls `finish_transmission`.
    """
    state = net.frames[x][M_STATE]
    if state == WAITING:
        attempt(net, x, t)
    elif state == AWAITING_ACK:
        check_ack(net, x, t)
    elif state == CANCELLED:
        net.free_frame(x)
    else:
        return ENDED
    return 0


def attempt(net: Any, x: int, t: float) -> None:
    """Begin the train of frame x if the channel is free, and otherwise back off. Too many backoffs cost a retry."""
    frame = net.frames[x]
    v = frame[M_NODE]
    net.radio_s[LISTENED_S][v] += CHECKS_PER_ATTEMPT * net.radio[WAKE_CHECK_S]
    if not channel_busy(net, v, t):
        end = train_end(net, x, t)
        frame[M_STATE], net.start_s[x] = ON_AIR, t
        transmit(net, x, v, frame[M_BITS], t, t, end)
        count_train(net, x, t, end)
        net.call_at(x, end)
    elif frame[M_BACKOFFS] < net.mac[BACKOFFS]:
        frame[M_BACKOFFS] += 1
        schedule_attempt(net, x, t + backoff_s(net, x))
    else:
        frame[M_REASON], frame[M_BACKOFFS] = BUSY, 0
        retry(net, x, t)


def retry(net: Any, x: int, t: float) -> None:
    """Use one retry of frame x. If none is left, report the frame as lost, unless only its ACKs were lost."""
    frame = net.frames[x]
    if frame[M_RETRIES] < net.mac[RETRIES]:
        frame[M_RETRIES] += 1
        schedule_attempt(net, x, t + backoff_s(net, x))
        return
    if frame[M_RECEIVED] == 0:
        net.report_loss(x)
    dequeue(net, x, t)


def train_end(net: Any, x: int, t: float) -> float:
    """Return the end of frame x's train, which begins now.

    A sender without a lock continues for a whole interval unless an ACK stops it.
    """
    frame = net.frames[x]
    v, last_wake_up = frame[M_NODE], t + net.radio[WAKE_INTERVAL_S]
    if frame[M_SLOT] != NONE:
        e = net.offset[v] + frame[M_SLOT]
        w = net.link[e][L_NODE]
        wake_up = next_wake_up(net, w, t)
        if locked_receiver(net, x) != NONE or (net.link_works(e, v) and not channel_busy(net, w, wake_up)):
            last_wake_up = wake_up
    return last_wake_up + awake_s(frame[M_BITS] * net.radio[BIT_S])


def count_train(net: Any, x: int, begin: float, end: float) -> None:
    """Add the times of frame x's train to the meters of its sender and of the neighbours."""
    frame, radio_s, seconds = net.frames[x], net.radio_s, end - begin
    v, frame_s = frame[M_NODE], frame[M_BITS] * net.radio[BIT_S]
    gaps_s = seconds * GAP_S / (frame_s + GAP_S)
    radio_s[SENT_S][v] += seconds - gaps_s
    radio_s[TRAINS_S][v] += seconds
    if frame[M_SLOT] != NONE:  # the sender listens for the ACK
        radio_s[LISTENED_S][v] += gaps_s
    for e in range(net.offset[v], net.offset[v + 1]):
        if net.link_works(e, v):
            w = net.link[e][L_NODE]
            radio_s[TRAINS_S][w] += seconds
            times, wake_up = net.wake_ups[w], next_wake_up(net, w, begin)
            until = wake_up + awake_s(frame_s)
            # A wake-up during several trains counts only once.
            if wake_up < end and until > times[AWAKE_UNTIL]:
                radio_s[HEARD_S][w] += until - max(wake_up, times[AWAKE_UNTIL])
                times[AWAKE_UNTIL] = until


# --- receiving


def frame_loss(net: Any, x: int, w: int, e: int, t: float) -> int:
    """Return why w, at the other end of link e, missed frame x, whose train ends now, or NONE if it was received."""
    frame = net.frames[x]
    begin, end = judged_frame(net, w, frame[M_BITS] * net.radio[BIT_S], net.start_s[x], t)
    reason = reception_loss(net, frame[M_NODE], w, e, begin, end, frame[M_BITS])
    if reason == NONE and train_wake_up(net, w, net.start_s[x]) > begin:
        return DEAD_NODE
    if reason == NONE and frame[M_SLOT] == NONE:
        net.wake_ups[w][FRAME_END], net.wake_ups[w][TRAIN_END] = end, t
    return reason


def finish_transmission(net: Any, x: int, e: int, t: float, heard: int) -> None:
    """Handle the end of frame x's train over link e. `heard` is 1 if the receiver of a unicast got the frame.

    An ACK fits into a gap of the train, so it has bytes, but takes no time and disturbs no other frame.
    """
    frame = net.frames[x]
    if frame[M_SLOT] == NONE:
        dequeue(net, x, t)
        return
    frame[M_STATE], frame[M_HEARD] = AWAITING_ACK, heard
    if heard == 1:
        frame[M_RECEIVED] = 1
        net.count_transmission(frame[M_KIND], net.link[e][L_NODE], net.mac[ACK_BITS], t, t, t, x)
    net.call_at(x, t)


def check_ack(net: Any, x: int, t: float) -> None:
    """Complete frame x and learn its receiver's phase if the ACK has arrived, and otherwise retry."""
    frame = net.frames[x]
    v = frame[M_NODE]
    e = net.offset[v] + frame[M_SLOT]
    w = net.link[e][L_NODE]
    if frame[M_HEARD] == 1:
        frame[M_REASON] = ack_loss(net, w, v, net.link[e][L_BACK], t)
    if frame[M_REASON] != NONE:
        frame[M_BACKOFFS] = EXPONENT_WITHOUT_ACK
        retry(net, x, t)
        return
    signal = net.signal_index(v, w)
    if signal != NONE:
        net.locks[signal] = net.mac[PHASE_LOCK]
    dequeue(net, x, t)


def ack_loss(net: Any, w: int, v: int, e: int, t: float) -> int:
    """Return why the ACK from w to v over link e is lost to a fault or to noise, or NONE if it arrives."""
    reason, bits = net.link_loss(e, w), net.mac[ACK_BITS]
    if reason != NONE:
        return reason
    update_link(net, w, v, e, fading_period(net, t))
    return draw_loss(net, w, e, bits, net.link_hazard[e] * bits)


# --- between calls of the engine's `run`


def switch_off(net: Any, v: int) -> None:
    """Handle the failure of node v, which forgets the phases of its neighbours."""
    for signal in range(net.signals_at[v], net.signals_at[v + 1]):
        net.locks[signal] = 0


def plain(net: Any) -> dict[str, Any]:
    """Return the rows of `wake_ups`, and for each node the neighbours whose phase it knows, as plain data."""
    at = net.signals_at
    return {
        "wake_ups": [[float(x) for x in row] for row in net.wake_ups],
        "locks": [
            [int(net.signal_to[signal]) for signal in range(at[v], at[v + 1]) if net.locks[signal]]
            for v in range(len(net.wake_ups))
        ],
    }


def tables(
    saved: dict[str, Any], signals_at: Sequence[int], signal_to: Sequence[int], seed: int
) -> dict[str, list[Any]]:
    """Rebuild the tables `wake_ups` and `locks` of `net` from the result of `plain`. The network may have changed since."""
    rows, locks = saved.get("wake_ups", []), [0] * len(signal_to)
    for v, known in enumerate(saved.get("locks", [])):
        for signal in range(signals_at[v], signals_at[v + 1]):
            locks[signal] = int(signal_to[signal] in known)
    new = [[phase(seed, v), 0.0, 0.0, 0.0] for v in range(len(rows), len(signals_at) - 1)]
    return {"wake_ups": [*rows, *new], "locks": locks}
