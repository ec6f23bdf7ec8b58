"""Simulates the MAC of IEEE 802.15.4 without beacons, at 2.4 GHz. It replaces the simple CSMA of `medium`.

Both engines run this source. `net` is described there; it also brings `link_loss` (why a link loses a frame now, apart
from the medium) and `in_reach` (whether a broadcast is for the node behind a link).

Theory of operation. The first frame of a queue goes through these states. Each ends with an event.

    WAITING       a random number of backoff periods, then clear channel assessment (CCA); if busy, again and longer
    TURNING       the radio turns from receiving to sending, and hears nothing
    ON_AIR        after which a broadcast is done
    ACK_DUE       the receiver has the frame and turns around
    ACK_ON_AIR    if the sender receives this, the frame is done
    AWAITING_ACK  no ACK came; when the wait is over, the frame is sent again

A pause follows a frame that is done. A message that is too long goes in fragments, each through all these states.

The standard leaves the receiver open; these choices are ns-3's. A receiver follows (locks on to) the first frame that
begins while it is idle and that is at most 5 dB weaker than noise and interference. Until that frame ends, it misses
all others and its CCA says busy. Otherwise CCA compares the peak power of the signals with a threshold. Interference is
measured whenever another frame begins and at the end, so a signal that ends in between does less harm than it would in
the air.

Source: IEEE 802.15.4-2006: 7.5.1.4 (CSMA-CA), 7.5.1.3 (pauses), 7.5.6.4 (ACKs). A fragment's header is that of RFC 4944.
"""

from collections.abc import Sequence
from typing import Any

from engine.core.declare import NONE
from engine.core.medium.medium import (
    ACK_BITS,
    ACK_DUE,
    ACK_ON_AIR,
    ACK_S,
    ACKS,
    AWAITING_ACK,
    BACKOFFS,
    BIT_S,
    CANCELLED,
    CARRIER_SENSE,
    COHERENCE_S,
    CSMA,
    ENDED,
    L_BACK,
    L_NODE,
    M_BACKOFFS,
    M_BITS,
    M_NODE,
    M_REASON,
    M_RECEIVED,
    M_RETRIES,
    M_SLOT,
    M_STATE,
    MAX_HAZARD,
    NOISE,
    ON_AIR,
    OVERHEAD_BITS,
    RETRIES,
    SENSITIVITY,
    TURNAROUND_S,
    TURNING,
    WAITING,
    air_time_s,
    bit_hazard,
    draw_loss,
    fading,
    fading_period,
    join_queue,
    leave_queue,
    nearby_power,
    transmit,
    update_link,
)
from engine.core.medium.transmissions import BEGIN, find_nearby, others_send
from engine.core.trace import BUSY, COLLISION, DEAD_NODE, FADING

# Durations, in bits: a symbol has four.
BACKOFF_PERIOD, CCA, SHORT_PAUSE, LONG_PAUSE = 80, 32, 48, 160  # aUnitBackoffPeriod, 8 symbols, SIFS, LIFS
MIN_EXPONENT, MAX_EXPONENT = 3, 5  # macMinBE, macMaxBE
PREAMBLE_BITS = 8 * 6  # with the delimiter and the length
LONGEST_BITS = PREAMBLE_BITS + 8 * 127  # aMaxPHYPacketSize
SHORT_BITS = PREAMBLE_BITS + 8 * 18  # aMaxSIFSFrameSize
FRAGMENT_HEADER_BITS = 8 * 5
FOLLOW_RATIO = 0.31622776601683794  # -5 dB
SAME_MOMENT_S = 1e-6  # of frames that begin so close together, the nearest arrives first: the strongest

# Columns of `transceiver`, a row of floats a node. FOLLOWED: the sender of the latest frame that it followed, or NONE if it
# has sent since; SINCE, POWER: of that frame; IDLE_AT: when it can follow another; READY_AT: when its next backoff may
# begin; FRAGMENT: which one of its first message it sends; ANSWERER: who sends the ACK that it waits for;
# CCA_END: when its backoff and CCA are over, or NONE if it has sent since they began.
# POWER is NONE from a failure until the node follows a frame or sends.
(FOLLOWED, SINCE, POWER, IDLE_AT, READY_AT, FRAGMENT, ANSWERER, CCA_END) = range(8)
AT_POWER_ON = (float(NONE), 0.0, 0.0, 0.0, 0.0, 0.0, float(NONE), float(NONE))


# --- fragments


def fragment_room(net: Any) -> int:
    """Return how many bits of a message fit into one fragment."""
    return max(8, LONGEST_BITS - net.mac[OVERHEAD_BITS] - FRAGMENT_HEADER_BITS)


def bits_left(net: Any, x: int) -> int:
    """Return how many bits of frame x's message remain to be sent, including the current fragment but no headers."""
    frame = net.frames[x]
    sent = int(net.transceiver[frame[M_NODE]][FRAGMENT]) * fragment_room(net)
    return frame[M_BITS] - net.mac[OVERHEAD_BITS] - sent


def is_last_fragment(net: Any, x: int) -> bool:
    """Whether frame x is sent whole, or its last fragment is being sent."""
    return net.frames[x][M_BITS] <= LONGEST_BITS or bits_left(net, x) <= fragment_room(net)


def bits_on_air(net: Any, x: int) -> int:
    """Return the size in bits of frame x's current transmission: the whole frame, or its current fragment."""
    if net.frames[x][M_BITS] <= LONGEST_BITS:
        return net.frames[x][M_BITS]
    return net.mac[OVERHEAD_BITS] + FRAGMENT_HEADER_BITS + min(bits_left(net, x), fragment_room(net))


# --- sending


def enqueue(net: Any, x: int, t: float) -> None:
    """Append frame x to its node's queue, and start sending if it is the first. A full queue drops the frame."""
    if join_queue(net, x):
        start_fragment(net, x, t, 0.0)


def dequeue(net: Any, x: int, t: float) -> None:
    """Remove frame x, the first of its queue, and start with the next one."""
    following = leave_queue(net, x)
    if following != NONE:
        start_fragment(net, following, t, 0.0)


def start_fragment(net: Any, x: int, t: float, fragment: float) -> None:
    """Start CSMA for this fragment of frame x. A short frame has only fragment 0."""
    frame = net.frames[x]
    net.transceiver[frame[M_NODE]][FRAGMENT] = fragment
    frame[M_RETRIES], frame[M_BACKOFFS] = 0, 0
    back_off(net, x, t)


def back_off(net: Any, x: int, t: float) -> None:
    """Start a random CSMA backoff for frame x, which is followed by a clear channel assessment (CCA).

    The backoff lasts up to 2^BE - 1 periods. The exponent BE grows each time that the channel was busy.
    """
    frame, bit_s = net.frames[x], net.radio[BIT_S]
    v = frame[M_NODE]
    periods = int((1 << min(MIN_EXPONENT + frame[M_BACKOFFS], MAX_EXPONENT)) * net.chance(v))
    frame[M_STATE] = WAITING
    radio = net.transceiver[v]
    radio[CCA_END] = max(t, radio[READY_AT]) + (periods * BACKOFF_PERIOD + CCA) * bit_s
    sleep(net, x, t)


def sleep(net: Any, x: int, t: float) -> None:
    """Schedule frame x's next step for the end of its channel assessment (CCA), or earlier if its node may send an ACK.

    Sending an ACK cancels the backoff. The event queue cannot cancel an entry, so the frame wakes early to check.
    """
    radio = net.transceiver[net.frames[x][M_NODE]]
    if net.mac[ACKS] == 0:
        net.call_at(x, radio[CCA_END])
        return
    # `received` is the earliest time at which a reception can end: that of the current frame, or of an empty frame.
    received = radio[IDLE_AT] if radio[IDLE_AT] >= t else t + net.mac[OVERHEAD_BITS] * net.radio[BIT_S]
    if radio[SINCE] > t - SAME_MOMENT_S:  # a stronger and shorter frame may still replace it
        received = t
    # `answered` is when the node would have switched to sending, sent the ACK, and switched back.
    answered = received + 2.0 * net.radio[TURNAROUND_S] + net.radio[ACK_S]
    net.call_at(x, min(radio[CCA_END], answered))


def continue_frame(net: Any, x: int, t: float) -> int:
    """Perform the next step of frame x's state machine. Return ENDED if its last fragment has been transmitted, else 0.

    After ENDED, the caller determines the receivers, and then calls `finish_transmission`.
    """
    state = net.frames[x][M_STATE]
    if state == WAITING:
        assess_channel(net, x, t)
    elif state == TURNING:
        net.frames[x][M_STATE], net.start_s[x] = ON_AIR, t
        bits = bits_on_air(net, x)
        send(net, x, net.frames[x][M_NODE], bits, t, t + air_time_s(net.air_s, net.radio[BIT_S], bits))
    elif state == ACK_DUE:
        send_ack(net, x, t)
    elif state == ACK_ON_AIR:
        check_ack(net, x, t)
    elif state == AWAITING_ACK:
        retry(net, x, t)
    elif state == CANCELLED:
        net.free_frame(x)
    # Only the state ON_AIR remains, so a transmission of the frame or of a fragment has just ended.
    elif is_last_fragment(net, x):
        return ENDED
    else:
        end_fragment(net, x, t)
    return 0


def assess_channel(net: Any, x: int, t: float) -> None:
    """Handle a wake-up of frame x during CSMA: start sending if the channel is clear, else back off again or give up.

    If the node has sent an ACK meanwhile (CCA_END is NONE), CSMA restarts. If the wake-up is early, the frame sleeps on.
    """
    frame = net.frames[x]
    v = frame[M_NODE]
    if net.transceiver[v][CCA_END] == NONE:
        frame[M_BACKOFFS] = 0
        back_off(net, x, t)
    elif t < net.transceiver[v][CCA_END]:
        sleep(net, x, t)
    elif net.mac[CSMA] == 0 or not channel_busy(net, v, t):
        frame[M_STATE] = TURNING
        turn_around(net, x, v, t, air_time_s(net.air_s, net.radio[BIT_S], bits_on_air(net, x)))
    elif frame[M_BACKOFFS] < net.mac[BACKOFFS]:
        frame[M_BACKOFFS] += 1
        back_off(net, x, t)
    else:
        frame[M_REASON] = BUSY
        give_up(net, x, t)


def channel_busy(net: Any, v: int, t: float) -> bool:
    """Whether v's CCA, which ends at t, finds the channel busy: v is receiving a frame, or the power is too high.

    The power is measured at t, and whenever a transmission began during CCA.
    Signals take a moment to arrive, so CCA misses a frame that begins just as it ends.
    """
    radio, start = net.transceiver[v], t - CCA * net.radio[BIT_S]
    end = t - SAME_MOMENT_S
    # The radio is occupied from SINCE until IDLE_AT by the frame that it has locked on to.
    if radio[SINCE] <= end < radio[IDLE_AT]:
        return True
    # `net.nearby` gets the transmissions of other nodes, the latest first, so the loop can stop at the first old one.
    count = find_nearby(net, v, v, start)
    for k in range(count):
        begin = net.tx_time[net.nearby[k]][BEGIN]
        if begin <= start - SAME_MOMENT_S:
            break
        if begin <= end and nearby_power(net, v, count, begin, begin) >= net.radio[CARRIER_SENSE]:
            return True
    return nearby_power(net, v, count, end, end) >= net.radio[CARRIER_SENSE]


def turn_around(net: Any, x: int, v: int, t: float, sending_s: float) -> None:
    """Switch node v's radio from receiving to sending, and schedule the transmission of frame x or its ACK.

    The transmission lasts `sending_s` seconds. Switching back takes as long as switching to sending.
    """
    radio, begin = net.transceiver[v], t + net.radio[TURNAROUND_S]
    # Sending aborts the frame that the node is receiving, and its own channel assessment.
    radio[FOLLOWED], radio[POWER], radio[CCA_END] = float(NONE), 0.0, float(NONE)
    radio[IDLE_AT] = begin + sending_s + net.radio[TURNAROUND_S]
    radio[READY_AT] = max(radio[READY_AT], radio[IDLE_AT])
    net.call_at(x, begin)


def send(net: Any, x: int, v: int, bits: int, t: float, end: float) -> None:
    """Start v's transmission of frame x or its ACK. Idle receivers lock on to it if its signal is strong enough."""
    transmit(net, x, v, bits, t, t, end)
    net.call_at(x, end)
    # `alone` means that no other node is sending, so that interference need not be computed.
    period, alone = fading_period(net, t), not others_send(net, v, t, t)
    weakest = FOLLOW_RATIO * net.radio[NOISE]
    # `find_listeners` fills `net.reached` with the indices of v's signals. `mw` is the faded power at receiver w.
    for k in range(find_listeners(net, v, t, weakest)):
        w = net.signal_to[net.reached[k]]
        mw = net.signal_mw[net.reached[k]] * fading(net, v, w, period)
        if mw <= weakest or mw < net.radio[SENSITIVITY]:
            continue
        radio = net.transceiver[w]
        # A busy receiver switches only to a stronger frame that begins at the same moment.
        if radio[IDLE_AT] > t:
            follows = radio[FOLLOWED] != NONE and radio[SINCE] > t - SAME_MOMENT_S and mw > radio[POWER]
        elif alone:
            follows = True
        else:
            # The signal must exceed FOLLOW_RATIO times the sum of noise and interference.
            others = nearby_power(net, w, find_nearby(net, w, v, t), t - SAME_MOMENT_S, t)
            follows = mw > weakest + FOLLOW_RATIO * others
        if follows and net.alive[w]:
            radio[FOLLOWED], radio[SINCE], radio[POWER], radio[IDLE_AT] = float(v), t, mw, end


def find_listeners(net: Any, v: int, t: float, weakest: float) -> int:
    """Find the nodes that may lock on to a frame that node v starts at time t, and return their number.

    `net.reached` gets the index of v's signal at each such node. `weakest` is the power in mW that a signal must exceed.
    """
    reached, signal_mw, count, left = net.reached, net.signal_mw, 0, 0
    least = weakest if net.radio[COHERENCE_S] == 0.0 else -1.0  # fading may strengthen any signal
    # First pass: keep the strong signals. Each signal is written, but `count` advances only if the signal is kept.
    for signal in range(net.signals_at[v], net.signals_at[v + 1]):
        reached[count] = signal
        count += signal_mw[signal] > least  # without a branch, which the processor could not predict
    # Second pass, in place: keep the receivers that are idle, or that locked on to another frame at this very moment.
    for k in range(count):
        radio = net.transceiver[net.signal_to[reached[k]]]
        reached[left] = reached[k]
        left += (radio[IDLE_AT] <= t) | (radio[SINCE] > t - SAME_MOMENT_S)
    return left


def finish_transmission(net: Any, x: int, e: int, t: float, heard: int) -> None:
    """Handle the end of frame x's transmission over link e: complete the frame, or start the ACK exchange of a unicast.

    `heard` is 1 if the receiver got the frame, which then turns around to send the ACK. Otherwise it is 0, and the sender
    waits for its timeout.
    """
    frame = net.frames[x]
    if frame[M_SLOT] == NONE or net.mac[ACKS] == 0:
        complete(net, x, t)
    elif heard == 1:
        w = net.link[e][L_NODE]
        frame[M_STATE], frame[M_RECEIVED] = ACK_DUE, 1 if is_last_fragment(net, x) else 0
        net.transceiver[frame[M_NODE]][ANSWERER] = float(w)
        turn_around(net, x, w, t, net.radio[ACK_S])
    else:
        await_ack(net, x, t + net.radio[TURNAROUND_S] + net.radio[ACK_S])


def complete(net: Any, x: int, t: float) -> None:
    """Finish frame x or its fragment. Start the next fragment or the next frame after the interframe pause."""
    radio = net.transceiver[net.frames[x][M_NODE]]
    pause = SHORT_PAUSE if bits_on_air(net, x) <= SHORT_BITS else LONG_PAUSE
    radio[READY_AT] = max(radio[READY_AT], t + pause * net.radio[BIT_S])
    if is_last_fragment(net, x):
        dequeue(net, x, t)
    else:
        start_fragment(net, x, t, radio[FRAGMENT] + 1.0)


def give_up(net: Any, x: int, t: float) -> None:
    """Stop retrying frame x. Report it as lost, unless the receiver has the whole message and only ACKs were lost."""
    if net.frames[x][M_RECEIVED] == 0:
        net.report_loss(x)
    dequeue(net, x, t)


# --- ACKs


def send_ack(net: Any, x: int, t: float) -> None:
    """Let the receiver of frame x transmit its ACK, without CCA. A receiver that has failed sends nothing."""
    w = int(net.transceiver[net.frames[x][M_NODE]][ANSWERER])
    net.frames[x][M_STATE] = ACK_ON_AIR
    # POWER is NONE if the receiver has failed since it got the frame.
    if net.transceiver[w][POWER] != NONE:
        send(net, x, w, net.mac[ACK_BITS], t, t + net.radio[ACK_S])
    else:
        net.call_at(x, t + net.radio[ACK_S])


def check_ack(net: Any, x: int, t: float) -> None:
    """Handle the end of frame x's ACK: complete the frame if the ACK arrived, and otherwise wait for the timeout."""
    frame = net.frames[x]
    v = frame[M_NODE]
    # e is the link over which the frame was sent, and w is the node that owes the ACK.
    e, w = net.offset[v] + frame[M_SLOT], int(net.transceiver[v][ANSWERER])
    if net.link[e][L_NODE] != w:  # it has moved away
        reason = net.link_loss(e, v)
    # POWER is NONE if w has failed since it got the frame.
    elif net.transceiver[w][POWER] == NONE:
        reason = DEAD_NODE
    else:
        # The ACK must survive both the faults of the reverse link, and noise and interference.
        reason = net.link_loss(net.link[e][L_BACK], w)
        if reason == NONE:
            reason = reception_loss(net, w, v, net.link[e][L_BACK], t, net.mac[ACK_BITS])
    if reason == NONE:
        complete(net, x, t)
    else:
        frame[M_REASON] = reason
        await_ack(net, x, t)


def await_ack(net: Any, x: int, end: float) -> None:
    """Schedule the ACK timeout of frame x. macAckWaitDuration lasts one backoff period beyond the `end` of an ACK."""
    net.frames[x][M_STATE] = AWAITING_ACK
    net.call_at(x, end + BACKOFF_PERIOD * net.radio[BIT_S])


def retry(net: Any, x: int, t: float) -> None:
    """No ACK came for frame x: send it again, or give up."""
    frame = net.frames[x]
    if frame[M_RETRIES] < net.mac[RETRIES]:
        frame[M_RETRIES] += 1
        frame[M_BACKOFFS] = 0
        back_off(net, x, t)
    else:
        give_up(net, x, t)


# --- receiving


def reception_loss(net: Any, v: int, w: int, e: int, end: float, bits: int) -> int:
    """Return why node w missed a transmission of `bits` bits from node v over link e, or NONE if w received it.

    The transmission ends now, at time `end`. The reason is FADING, COLLISION or DEAD_NODE.
    """
    period, radio = fading_period(net, end), net.transceiver[w]
    if net.link_period[e] != period:
        update_link(net, v, w, e, period)
    signal, hazard = net.link_mw[e], net.link_hazard[e] * bits
    if signal <= FOLLOW_RATIO * net.radio[NOISE]:
        return FADING
    # If w did not stay locked on to this frame, it is lost for certain, and `draw_loss` only classifies the loss.
    if radio[FOLLOWED] != v or radio[IDLE_AT] != end:
        reason = draw_loss(net, v, e, bits, MAX_HAZARD)
        # POWER is NONE if w missed the frame because it had failed.
        return DEAD_NODE if reason == COLLISION and radio[POWER] == NONE else reason
    # `hazard`, -ln(probability of no bit error), is recomputed if other transmissions overlapped the frame.
    count = find_nearby(net, w, v, radio[SINCE])
    if count > 0:
        hazard = hazard_among_others(net, w, count, signal, radio[SINCE], end)
    return draw_loss(net, v, e, bits, hazard)


def hazard_among_others(net: Any, w: int, count: int, signal: float, begin: float, end: float) -> float:
    """Return the hazard, -ln(probability of no bit error), of a frame that node w receives from `begin` to `end`.

    `signal` is the frame's power at w, and the first `count` transmissions in `net.nearby` interfere.
    As in ns-3, a stretch of time ends only where another frame begins, and has the interference of its last moment.
    """
    t, total = begin, 0.0
    # Visit the interferers that began during the frame, the earliest first. The final k = -1 covers the rest of the frame.
    for k in range(find_later(net, count, begin + SAME_MOMENT_S) - 1, -2, -1):
        until = end if k < 0 else net.tx_time[net.nearby[k]][BEGIN]
        if until > t + SAME_MOMENT_S:
            noise = net.radio[NOISE] + nearby_power(net, w, count, t + SAME_MOMENT_S, until - SAME_MOMENT_S)
            total += (until - t) / net.radio[BIT_S] * bit_hazard(net, signal / noise)
            t = until
    return total


def find_later(net: Any, count: int, t: float) -> int:
    """Return how many of the first `count` transmissions in `net.nearby` begin after t. These come first in that list."""
    later = 0
    for k in range(count):
        later += net.tx_time[net.nearby[k]][BEGIN] > t
    return later


def frame_loss(net: Any, x: int, w: int, e: int, t: float) -> int:
    """Return why w, at the other end of link e, missed frame x or an earlier fragment of it, or NONE if it has them all."""
    frame = net.frames[x]
    v = frame[M_NODE]
    fragment = int(net.transceiver[v][FRAGMENT])
    if fragment > 0:
        signal = net.signal_index(v, w)
        # `reassembly` has the number of fragments that w has received, or ~reason (negative) once it has missed one.
        received = 0 if signal == NONE else net.reassembly[signal]
        if received < 0:
            return ~received
        # Fragments are counted only without ACKs, because with ACKs the sender continues only after each has arrived.
        if received != fragment and (frame[M_SLOT] == NONE or net.mac[ACKS] == 0):
            return FADING  # it was out of reach
    return reception_loss(net, v, w, e, t, bits_on_air(net, x))


def end_fragment(net: Any, x: int, t: float) -> None:
    """Handle the end of a fragment of frame x that is not the last: record which receivers got it, and continue.

    `reassembly` has an entry for each signal: how many fragments its receiver has, or ~reason once it has missed one.
    With ACKs nothing is counted: the sender only goes on when a fragment has arrived.
    """
    frame = net.frames[x]
    v, j = frame[M_NODE], frame[M_SLOT]
    # The addressed links are all links of v for a broadcast (j is NONE), and otherwise only the link in slot j.
    first, last = net.offset[v] + max(0, j), net.offset[v + 1] if j == NONE else net.offset[v] + j + 1
    # `awaited` means that the sender waits for an ACK.
    awaited, heard = j != NONE and net.mac[ACKS] == 1, 0
    # The first fragment of a message resets the counts of all receivers.
    if net.transceiver[v][FRAGMENT] == 0.0:
        for signal in range(net.signals_at[v], net.signals_at[v + 1]):
            net.reassembly[signal] = 0
    for e in range(first, last):
        if j == NONE and not net.in_reach(e, v):
            continue
        w, reason = net.link[e][L_NODE], net.link_loss(e, v)
        if reason == NONE:
            reason = frame_loss(net, x, w, e, t)
        if awaited:
            frame[M_REASON], heard = reason, 1 if reason == NONE else 0
            continue
        signal = net.signal_index(v, w)
        if signal != NONE and net.reassembly[signal] >= 0:
            net.reassembly[signal] = net.reassembly[signal] + 1 if reason == NONE else ~reason
    finish_transmission(net, x, first, t, heard)


# --- between calls of the engine's `run`


def switch_off(net: Any, w: int) -> None:
    """Handle the failure of node w. It loses the frame and the fragments that it is receiving, and does not ACK them."""
    radio = net.transceiver[w]
    if radio[FOLLOWED] != NONE:
        radio[IDLE_AT] = 0.0
    # A POWER of NONE marks the radio as failed.
    radio[FOLLOWED], radio[POWER] = float(NONE), float(NONE)
    # Mark w's reassembly as failed for each neighbour that is partway through a fragmented message.
    for e in range(net.offset[w], net.offset[w + 1]):
        v = net.link[e][L_NODE]
        if net.transceiver[v][FRAGMENT] > 0.0:
            for signal in range(net.signals_at[v], net.signals_at[v + 1]):
                if net.signal_to[signal] == w and net.reassembly[signal] >= 0:
                    net.reassembly[signal] = ~DEAD_NODE


def plain(net: Any) -> dict[str, Any]:
    """Return the transceivers, and (sender, receiver, entry) of `reassembly` for unfinished messages, as plain data."""
    radios = [[float(x) for x in row] for row in net.transceiver]
    return {
        "transceiver": radios,
        "reassembly": [
            [v, int(net.signal_to[signal]), int(net.reassembly[signal])]
            for v, radio in enumerate(radios)
            if radio[FRAGMENT] > 0.0
            for signal in range(net.signals_at[v], net.signals_at[v + 1])
            if net.reassembly[signal] != 0
        ],
    }


def tables(
    saved: dict[str, Any], signals_at: Sequence[int], signal_to: Sequence[int]
) -> dict[str, list[Any]]:
    """Rebuild the tables `transceiver` and `reassembly` of `net` from `saved`, the result of `plain`.

    The network may have changed since. Node v's signals have the indices from `signals_at[v]` to before
    `signals_at[v + 1]`, and `signal_to` has the receiver of each. Added nodes get a transceiver in its state at power-on.
    """
    radios, reassembly = saved.get("transceiver", []), [0] * len(signal_to)
    for v, w, entry in saved.get("reassembly", []):
        for signal in range(signals_at[v], signals_at[v + 1]):
            if signal_to[signal] == w:
                reassembly[signal] = entry
    new = [list(AT_POWER_ON) for _ in range(len(radios), len(signals_at) - 1)]
    return {"transceiver": [*radios, *new], "reassembly": reassembly}
