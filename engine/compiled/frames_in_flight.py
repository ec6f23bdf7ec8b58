"""Simulates frames on a shared medium (`engine.core.medium.medium`) in the compiled engine, as entries of the event queue.

A frame is a local entry with slot `FRAME_DUE`. Its index among the local entries is also its row in `frames`. Sending first
writes it into a row behind the frames in flight. `queue_frame` then makes an entry of it, or one for each receiver if the
scheduler is unfair. The source below the marker comment is copied into the generated module of a protocol whose frames
share a medium.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np

from engine.compiled.cache import let_compile
from engine.compiled.event_loop import loss_reason
from engine.compiled.kernel import (
    AWAY,
    D_SEQ,
    D_TIME,
    E_KIND,
    E_NODE,
    E_SIZE,
    E_SLOT,
    EVENTS,
    F_FIELDS,
    F_HOPS,
    F_KIND,
    F_LIST,
    F_NODE,
    F_PUBLICATION,
    F_SEQ,
    F_SIZE,
    F_SLOT,
    FREE,
    L_BACK,
    L_NODE,
    L_SLOT,
    L_WORKS,
    NO_SLOT,
    NOW,
    OBSERVE,
    OFF,
    SEQ,
    TIMERS,
    TOO_MANY_LOCAL,
    TRACING,
    WORKS,
    Int,
    add_word,
    begin_frame,
    begin_handling,
    bits_of_time,
    count_frame,
    count_on_air,
    fault,
    inlined,
    mix,
    not_inlined,
    publication_in,
    push,
    record_drop,
    return_message,
    trace_message,
    traffic_row,
    uniform,
)
from engine.compiled.memory import prefetch, prefetch_row, view
from engine.core.declare import NONE
from engine.core.medium import ieee802154, medium
from engine.core.medium.medium import (
    ACKS,
    DELAYED,
    FIFO,
    FRAME_DUE,
    M_BITS,
    M_KIND,
    M_NEXT,
    M_NODE,
    M_REASON,
    M_RECEIVED,
    M_SEQ,
    M_SLOT,
    M_STATE,
    ON_AIR,
    ORDER,
    STANDARD,
    UNUSED,
    scheduler_delay_s,
)
from engine.core.medium.meter import BYTE, HEARD_S, KIND_BYTES, SENT_S, note_too_long, occupy, time_access
from engine.core.medium.transmissions import lacks_room, latest_end
from engine.core.rng import GOLD, P_LOSS
from engine.core.source import reachable
from engine.core.trace import AIRBORNE, FILTERED

FIELDS = (
    *("radio", "mac", "ratios", "ratio_guide", "bit_hazards", "decay", "fades", "fade_base", "air_s"),
    *("frames", "start_s", "queue", "transceiver", "reassembly"),
    *("tx_counters", "tx_since", "tx_node", "tx_time"),
    *("heard", "heard_count", "nearby", "nearby_mw", "reached"),
    *("signals_at", "signal_to", "signal_mw", "mean_mw", "link_mw", "link_hazard", "link_period"),
)
"""Fields of `net` besides those of `kernel`; see engine.interpreted.frames_in_flight."""
SLEEP_FIELDS = ("wake_ups", "locks")
M_PUBLICATION, M_HOPS, FRAME_WIDTH = 12, 13, 14  # of `frames`, besides those of the medium; and its width
SENDING_ROW = 1  # behind the frames in flight and the row of a local message
GUIDE_SHIFT = 44  # leaves the exponent of a float and eight bits of its mantissa
_GOLD = np.uint64(GOLD)

inlined(occupy)
not_inlined(note_too_long)
not_inlined(time_access)

RULES = ("enqueue", "continue_frame", "frame_loss", "finish_transmission")
_MACS = (medium, ieee802154)
let_compile(reachable([getattr(rules, name) for rules in _MACS for name in RULES]))
let_compile((scheduler_delay_s, lacks_room, latest_end))


# --- the rules that the nodes follow. Every further MAC gets code of its own, so other radios do not compile its rules.


@inlined
def enqueue(net: Any, x: int, t: float) -> None:
    """Add frame x to its sender's transmit queue at time t, with the configured MAC."""
    if net.mac[STANDARD] == 1:
        ieee802154.enqueue(net, x, t)
    else:
        medium.enqueue(net, x, t)


@inlined
def continue_frame(net: Any, x: int, t: float) -> int:
    """Take the next MAC step of frame x, which is due at time t. Returns ENDED if its transmission is over, or else 0."""
    if net.mac[STANDARD] == 1:
        return ieee802154.continue_frame(net, x, t)
    return medium.continue_frame(net, x, t)


@inlined
def frame_loss(net: Any, x: int, w: int, e: int, t: float) -> int:
    """Return the reason why the medium loses frame x on link e to node w, or NONE if it arrives."""
    if net.mac[STANDARD] == 1:
        return ieee802154.frame_loss(net, x, w, e, t)
    return medium.frame_loss(net, x, w, e, t)


@inlined
def finish_transmission(net: Any, x: int, e: int, t: float, heard: int) -> None:
    """End the transmission of frame x. `heard` is 1 if the receiver of an acknowledged unicast has got it."""
    if net.mac[STANDARD] == 1:
        ieee802154.finish_transmission(net, x, e, t, heard)
    else:
        medium.finish_transmission(net, x, e, t, heard)


# --- what the medium calls on `net`


@inlined
def chance(net: Any, v: int) -> float:
    """Return the next random number in [0, 1) from node v's stream for the radio."""
    return uniform(net, P_LOSS, v)


@inlined
def fade_index(net: Any, pair: int, period: int) -> int:
    """Return a random index from 0 to 255 into the fading table, which is fixed for a pair of nodes and a period."""
    # Hash the pair and then the period, as the random streams do, and keep the top eight bits.
    key = mix(net.fade_base[0] + np.uint64(pair) * _GOLD)
    factor: Int = np.int64(mix(key + np.uint64(period + 1) * _GOLD) >> np.uint64(56))
    return factor


def ratio_guide(ratios: Sequence[float]) -> Any:
    """Return a lookup table that gives, for the leading bits of a float, the index at which `ratio_index` starts.

    `ratios` is sorted. Positive floats have the same order as their bits, so each value of the leading bits stands for a
    range of floats. The table has the number of ratios below each range, from the first ratio's range to the last's.
    """
    first, last = (
        np.array([ratios[0], ratios[-1]] if len(ratios) else [0.0, 0.0]).view(np.int64) >> GUIDE_SHIFT
    )
    lowest = (np.arange(first, last + 1) << GUIDE_SHIFT).view(np.float64)
    return np.searchsorted(ratios, lowest).astype(np.int32)


@inlined
def ratio_index(net: Any, ratio: float) -> int:
    """Return the number of entries of the sorted table `net.ratios` that are at most this ratio.

    This replaces a binary search: the leading bits of the float select a starting index from `net.ratio_guide`.
    """
    ratios, guide = net.ratios, net.ratio_guide
    cell = (bits_of_time(ratio) >> GUIDE_SHIFT) - (bits_of_time(ratios[0]) >> GUIDE_SHIFT)
    i: Int = guide[min(max(cell, 0), len(guide) - 1)]
    i += ratios[i] <= ratio  # as a rule this is the only step, and it needs no branch
    while i < len(ratios) and ratios[i] <= ratio:
        i += 1
    return i


@not_inlined
def signal_index(net: Any, v: int, w: int) -> int:
    """Return the index of the signal from v to w in the signal arrays, or NONE if there is no such signal."""
    low, high = net.signals_at[v], net.signals_at[v + 1]
    end = high
    while low < high:
        middle = (low + high) // 2
        if net.signal_to[middle] < w:
            low = middle + 1
        else:
            high = middle
    place: Int = low if low < end and net.signal_to[low] == w else NONE
    return place


@not_inlined
def call_at(net: Any, x: int, t: float) -> None:
    """Schedule the next step of frame x for time t."""
    k = net.k
    entry = x + k[TIMERS]
    net.due[entry][D_TIME], net.due[entry][D_SEQ] = t, k[SEQ]
    k[SEQ] += 1
    push(net, entry)


@not_inlined
def count_transmission(
    net: Any, kind: int, v: int, bits: int, now: float, begin: float, end: float, x: int = NONE
) -> None:
    """Count a transmission by v, its bytes, and the time for which it occupies the radios of v and its neighbours."""
    radio_s = net.radio_s
    # The message in frame x selects the row of `traffic`: control overhead or publications.
    publication = 1 if x == NONE else publication_in(net, kind, net.local[x], E_SIZE + 1)
    row, size = traffic_row(net, kind, publication), bits // BYTE
    net.traffic[row][v] += size
    if x != NONE and v == net.frames[x][M_NODE]:
        count_on_air(net, v, kind, publication, row, size)
    else:  # an ACK
        net.by_kind[kind][KIND_BYTES + row] += size
    occupy(radio_s, v, now, begin, end)
    for e in range(net.offset[v], net.offset[v + 1]):
        if net.link[e][L_WORKS] == WORKS:
            occupy(radio_s, net.link[e][L_NODE], now, begin, end)
    if len(net.air_s) > 0:
        seconds = net.air_s[bits // BYTE]
        radio_s[SENT_S][v] += seconds
        for e in range(net.offset[v], net.offset[v + 1]):
            if net.link[e][L_WORKS] == WORKS:
                radio_s[HEARD_S][net.link[e][L_NODE]] += seconds


@inlined
def free_frame(net: Any, x: int) -> None:
    """Release the queue entry of frame x for reuse."""
    net.frames[x][M_STATE] = UNUSED
    net.free[net.k[FREE]] = x + net.k[TIMERS]
    net.k[FREE] += 1


@inlined
def link_loss(net: Any, e: int, v: int) -> int:
    """Return the reason why link e loses a frame from v, apart from the medium, or NONE if it does not."""
    return loss_reason(net, e, v, 1)


@inlined
def link_works(net: Any, e: int, v: int) -> bool:
    """Return whether link e works, and the node at its end is switched on."""
    return bool(net.link[e][L_WORKS] == WORKS)


@inlined
def in_reach(net: Any, e: int, v: int) -> bool:
    """Return whether the node at the end of link e is in range, which can change if nodes are mobile."""
    return bool(net.link[e][L_WORKS] != AWAY)


@inlined
def is_addressed(net: Any, e: int, v: int, j: int) -> bool:
    """Return whether a frame that v sends to its neighbour slot j is meant for the node at the end of v's link e.

    A broadcast, for which j is NONE, is meant for every node in range.
    """
    if j == NONE:
        return in_reach(net, e, v)
    return e == net.offset[v] + j


@not_inlined
def report_loss(net: Any, x: int) -> None:
    """Record frame x as dropped at each addressed receiver, and return a lost unicast to its sender."""
    row = net.frames[x]
    v, j = row[M_NODE], row[M_SLOT]
    if net.k[OBSERVE] == 1:
        add_word(net, row[M_SEQ])
    for e in range(net.offset[v], net.offset[v + 1]):
        if is_addressed(net, e, v, j):
            record_drop(
                net, (row[M_SEQ], v, row[M_KIND], row[M_PUBLICATION]), net.link[e][L_NODE], row[M_REASON]
            )
    if j != NONE:
        return_frame(net, x, j)


@not_inlined
def return_frame(net: Any, x: int, j: int) -> None:
    """Give the message of the unacknowledged frame x for slot j back to its sender, if its layer has a rule for that."""
    row = net.local[x]
    if net.returned[row[E_KIND]] != NONE:
        fields = view(row, E_SIZE + 1, len(row))
        return_message(net, row[E_NODE], j, row[E_KIND], fields, view(net.local_list[x], 0, row[E_SIZE]))


# --- sending


@not_inlined
def start_flight(net: Any, v: int, j: int, kind: int, size: int, publication: Int) -> int:
    """Begin a frame for the shared medium, like `kernel.start_frame`, and return the scratch row that holds it."""
    k, degree = net.k, net.offset[v + 1] - net.offset[v]
    if j >= degree:
        fault(net, NO_SLOT, kind, j, degree)
    # The frame needs one free queue entry. Without FIFO order, it may need one for each neighbour's copy.
    if k[FREE] < 1 or (net.mac[ORDER] != FIFO and k[FREE] < degree):
        fault(net, TOO_MANY_LOCAL, kind, 1, 0)
    f = len(net.frame_t) + SENDING_ROW
    begin_frame(net, f, v, j, kind, size)
    # Separately delayed copies bypass the MAC, which otherwise counts each transmission.
    if net.mac[ORDER] != FIFO:
        count_frame(net, v, j, kind, size, publication)
    return f


@not_inlined
def _time_access_frame(net: Any, v: int, j: int, kind: int, size: int) -> None:
    """Count the air time of a frame with `size` list entries, if slot j is the link between a client and its router."""
    if j < NONE:
        time_access(net, v, NONE - 1 - j, net.sizes[kind][1] + net.sizes[kind][2] * size)


@not_inlined
def queue_frame(net: Any, f: int, numbers: int) -> None:
    """Put the frame in row f into its sender's transmit queue, or schedule a separately delayed copy for each receiver.

    The copies are made if the radio sets an order of messages other than FIFO. `numbers` is the number of the message's
    integer fields.
    """
    row, t = net.frame[f], net.clock[NOW]
    v, j = row[F_NODE], row[F_SLOT]
    if net.mac[ORDER] == FIFO:
        prefetch_signals(net, v)
        net.enqueue(new_flight(net, row, j, numbers), t)
        return
    for e in range(net.offset[v], net.offset[v + 1]):
        if is_addressed(net, e, v, j):
            x = new_flight(net, row, e - net.offset[v], numbers)
            net.frames[x][M_STATE] = DELAYED
            arrival = t + scheduler_delay_s(net, v, e, t)
            trace_airborne(net, x, arrival)
            call_at(net, x, arrival)


@inlined
def prefetch_signals(net: Any, v: int) -> None:
    """Prefetch the signals and links of a node that is about to send: those of a large network exceed the cache."""
    # The loops take steps of 8 signals and 4 links, because that many fit into a cache line.
    for signal in range(net.signals_at[v], net.signals_at[v + 1], 8):
        prefetch(net.signal_to, signal)
        prefetch(net.signal_mw, signal)
    for e in range(net.offset[v], net.offset[v + 1], 4):
        prefetch_row(net.link, e)
        prefetch(net.link_mw, e)
        prefetch(net.link_hazard, e)
        prefetch(net.link_period, e)


@not_inlined
def trace_airborne(net: Any, x: int, until: float) -> None:
    """Add a trace record that frame x is on the air from now until the time `until`."""
    if net.k[TRACING] != OFF:
        frame, row = net.frames[x], net.local[x]
        header = (AIRBORNE, frame[M_SEQ], bits_of_time(until), frame[M_NODE], frame[M_SLOT], frame[M_KIND])
        trace_message(net, header, view(row, E_SIZE + 1, len(row)), view(net.local_list[x], 0, row[E_SIZE]))


@not_inlined
def new_flight(net: Any, row: Any, j: int, numbers: int) -> Any:
    """Allocate a frame for neighbour slot j on the shared medium, copy the message in `row` into it, and return its number.

    `numbers` is the number of the message's integer fields.
    """
    k = net.k
    # Take a free entry of the event queue. `local` gets the message, and `frame` gets the state of the MAC.
    k[FREE] -= 1
    entry = np.int64(net.free[k[FREE]])
    x = entry - k[TIMERS]
    local, frame, size = net.local[x], net.frames[x], row[F_SIZE]
    local[E_NODE], local[E_SLOT], local[E_KIND], local[E_SIZE] = row[F_NODE], FRAME_DUE, row[F_KIND], size
    for a in range(numbers):
        local[E_SIZE + 1 + a] = row[F_FIELDS + a]
    for i in range(size):
        net.local_list[x][i] = net.lists[row[F_LIST] + i]
    for a in range(len(frame)):
        frame[a] = 0
    frame[M_NODE], frame[M_SLOT], frame[M_KIND], frame[M_SEQ] = row[F_NODE], j, row[F_KIND], row[F_SEQ]
    # The columns 1 and 2 of `sizes` are the bytes of the frame and the bytes per list entry.
    sizes = net.sizes[row[F_KIND]]
    frame[M_BITS] = BYTE * (sizes[1] + sizes[2] * size)
    frame[M_REASON], frame[M_NEXT] = NONE, NONE
    frame[M_PUBLICATION], frame[M_HOPS] = row[F_PUBLICATION], row[F_HOPS]
    return x


def record_outcome(net: Any, frame: Any, w: Int, slot: Int, reason: Int, count: Int) -> Int:
    """Stub for the function of this name in `engine.compiled.event_loop`, which the generated module contains."""
    raise NotImplementedError


def arrays_nearly_full(net: Any) -> bool:
    """Stub for `engine.compiled.kernel.nearly_full`, which the generated module imports under this name."""
    raise NotImplementedError


def gate_opens(st: Any, gate: int, place: int) -> bool:
    """Stub for the function of this name in `engine.compiled.event_loop`, which the generated module contains."""
    raise NotImplementedError


def load_local(net: Any, x: int) -> None:
    """Stub for the function of this name in `engine.compiled.event_loop`, which the generated module contains."""
    raise NotImplementedError


# --- copied from here


@inlined
def nearly_full(net: Any) -> bool:
    """Return whether two more rules, or the frames on the air, might fill an array, so that Python must enlarge it."""
    return arrays_nearly_full(net) or lacks_room(net)


@not_inlined
def end_flight(st: Any, net: Any, x: int) -> None:
    """Take the next MAC step of the frame in queue entry x, which is due now.

    If its transmission ends, list the nodes that receive it for `handle_frame`, and record the drops. A retransmission
    that has already been received once is not handled again.
    """
    k, t = net.k, net.clock[NOW]
    place = x - k[TIMERS]
    frame = net.frames[place]
    # The result 0 means that no transmission has ended, so nothing is received in this step.
    if continue_frame(net, place, t) == 0:
        if frame[M_STATE] == ON_AIR:
            trace_airborne(net, place, latest_end(net))
        return
    v, j, kind, seq = frame[M_NODE], frame[M_SLOT], frame[M_KIND], frame[M_SEQ]
    # A delayed frame is a copy for one receiver that bypasses the MAC, and so has no collisions or acknowledgements.
    delayed, already_received = frame[M_STATE] == DELAYED, frame[M_RECEIVED] == 1
    needs_ack = not delayed and j != NONE and net.mac[ACKS] == 1
    first, last = net.offset[v], net.offset[v + 1]
    # A unicast uses only the link in slot j. A broadcast, for which j is NONE, uses all links of v.
    if j >= 0:
        first += j
        last = first + 1
    k[EVENTS] += last - first
    gate, observe = net.gates[kind], k[OBSERVE] == 1
    if observe and not needs_ack:
        add_word(net, seq)
    load_local(net, x)
    count, heard = np.int64(0), 0
    for e in range(first, last):
        link = net.link[e]
        # A mobile neighbour that is out of range counts neither as a receiver nor as a drop.
        if j == NONE and link[L_WORKS] == AWAY:
            k[EVENTS] -= 1
            continue
        w, back = link[L_NODE], link[L_BACK]
        reason = loss_reason(net, e, v, 1)
        if reason == NONE and not delayed:
            reason = frame_loss(net, place, np.int64(w), e, t)
        if needs_ack:
            heard = 1 if reason == NONE else 0
            # A lost attempt is not a drop yet, because the MAC may repeat it. Only its reason is stored.
            if already_received or heard == 0:
                frame[M_REASON] = reason
                break
            if observe:
                add_word(net, seq)
        if reason == NONE and gate >= 0 and not gate_opens(st, gate, back):
            reason = FILTERED
        count = record_outcome(net, (seq, v, kind, frame[M_PUBLICATION]), w, link[L_SLOT], reason, count)
        if delayed and reason != NONE and reason != FILTERED:
            return_frame(net, place, j)
    begin_handling(net, count, (seq, v, kind, frame[M_PUBLICATION]), frame[M_HOPS])
    finish_transmission(net, place, first, t, heard)
