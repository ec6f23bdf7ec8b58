"""Simulates a shared radio medium: when each node sends, which nodes receive a frame, and why the others miss it.

Both engines run this source. `net` holds nested lists in one and arrays in the other, and brings its own functions:
`chance` (the next random number of a node), `fade_index`, `ratio_index` and `signal_index` (where to find something
in `fades`, `bit_hazards`, `signal_mw`), `call_at`, `count_transmission`, `note_too_long`, `free_frame` and `report_loss`.
In arguments v and w are nodes, e is a link as its sender sees it, x a frame in `frames`, t the time.

Theory of operation. The frames of a node wait in a queue. The first one waits a random moment, then listens (CSMA):
if the channel is busy, it waits again, longer each time. Then it is transmitted for its `air_time_s`.
`engine.core.medium.transmissions` knows who sends when, and who hears it. When a frame ends, each
receiver's signal to interference and noise ratio is worked out for every stretch of time in which the same nodes
send. A bit is wrong with probability ½·erfc √(ratio · bandwidth / bit rate). The hazard of a bit is -ln(1 - that
probability); the hazards of a frame's bits add up to h, and the frame survives with probability e^-h. A unicast frame
is answered by an ACK, which can be lost like any frame. Without an ACK the frame is sent again. A node that sends
receives nothing, and neither does a node that was switched on after the frame began (`on_since`).

`ieee802154` and `low_power_listening` have other rules for the same queues and signals. An unfair scheduler on an ideal
radio needs none of this: each receiver gets a frame of its own, delayed by itself.

Powers are in milliwatts, times in seconds. Only + − × / decide, so a run is the same on every machine.
Source: the radio of Castalia, which the papers' authors used: additive interference, one ratio for each stretch of time.
"""

from bisect import bisect_right
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from engine.core.declare import NONE
from engine.core.medium.gains import GainRows
from engine.core.medium.transmissions import (
    BEGIN,
    END,
    add_transmission,
    find_nearby,
    others_send,
    search_all,
)
from engine.core.portable_math import exp
from engine.core.trace import BUSY, COLLISION, DEAD_NODE, FADING, TOO_LONG

FRAME_DUE = -3  # a pseudo-slot in the event queue, which means that `continue_frame` is due

# Columns of `frames`. M_BACKOFFS: how often the channel was busy; M_RETRIES: how often the frame was sent again;
# M_RECEIVED: 1 once the receiver has it; M_HEARD: 1 if the receiver heard the latest copy; M_REASON: why it did not;
# M_NEXT: the frame behind this one in the queue.
(M_NODE, M_SLOT, M_KIND, M_BITS, M_SEQ, M_STATE, M_BACKOFFS, M_RETRIES) = range(8)
(M_RECEIVED, M_HEARD, M_REASON, M_NEXT) = range(8, 12)
(UNUSED, IN_QUEUE, WAITING, ON_AIR, AWAITING_ACK, DELAYED, CANCELLED) = range(7)  # values of M_STATE
(TURNING, ACK_DUE, ACK_ON_AIR) = range(7, 10)  # further ones of IEEE 802.15.4
(Q_FIRST, Q_LAST, Q_COUNT) = range(3)  # columns of `queue`, a row a node
(FIFO, RANDOM, NEWEST_FIRST, SLOW_LINKS, STALE) = range(5)  # values of ORDER
L_NODE, L_BACK = 0, 1  # columns of `link`: the neighbour, and the link back

NEGLIGIBLE_HAZARD = 1e-9  # below this a frame survives without a random number being drawn
MAX_HAZARD = 40.0  # from this on nothing survives: e^-40
DECAY_STEPS = 64  # entries of DECAY for a hazard of 1
DECAY = tuple(exp(-k / DECAY_STEPS) for k in range(int(MAX_HAZARD * DECAY_STEPS) + 1))
PAIR_BITS = 20  # a pair of nodes is one number: the smaller node, then this many bits for the other
ENDED = 1  # what `continue_frame` returns for a frame whose transmission is over


class Physical(NamedTuple):
    """Powers and times of a radio."""

    noise_mw: float = 0.0
    sensitivity_mw: float = 0.0
    carrier_sense_mw: float = 0.0
    bit_s: float = 0.0
    jitter_s: float = 0.0
    backoff_s: float = 0.0
    coherence_s: float = 0.0
    turnaround_s: float = 0.0
    ack_s: float = 0.0
    min_delay_s: float = 0.0
    max_delay_s: float = 0.0
    detection_s: float = 0.0  # carrier sense notices only the signals that began at least this long ago
    wake_interval_s: float = 0.0
    wake_check_s: float = 0.0


# Columns of `radio`, in the order of Physical.
(NOISE, SENSITIVITY, CARRIER_SENSE, BIT_S, JITTER_S, BACKOFF_S) = range(6)
(COHERENCE_S, TURNAROUND_S, ACK_S, MIN_DELAY_S, MAX_DELAY_S, DETECTION_S) = range(6, 12)
(WAKE_INTERVAL_S, WAKE_CHECK_S) = range(12, 14)


class Mac(NamedTuple):
    """The MAC settings of a radio. The sizes are those of a frame's overhead, one field, a payload and an ACK."""

    carrier_sense: int = 0
    backoffs: int = 0
    acks: int = 0
    retries: int = 0
    queue_size: int = 0
    order: int = 0
    overhead_bits: int = 0
    field_bits: int = 0
    payload_bits: int = 0
    ack_bits: int = 0
    standard: int = 0  # 1: the rules of IEEE 802.15.4
    sleeps: int = 0  # 1: the rules of low-power listening
    phase_lock: int = 0


# Columns of `mac`, in the order of Mac.
(CSMA, BACKOFFS, ACKS, RETRIES, QUEUE_SIZE, ORDER) = range(6)
(OVERHEAD_BITS, _, _, ACK_BITS, STANDARD, SLEEPS, PHASE_LOCK) = range(6, 13)


class Medium(NamedTuple):
    """The radio model of a run: physical constants, MAC settings, bit error rates, fading and signal powers.

    `bit_hazards[k]` belongs to signal to noise ratios from `ratios[k-1]` up to `ratios[k]`. `fades` has 256 equally likely
    factors of power, or only one. `gain[v]` lists (receiver, mW) for every node that v's frames may reach, however weakly.
    `qualities` maps mean powers to the shares of frames that arrive without interference. If it is None, all frames arrive.
    `noise_floor_mw` is the noise against which a node measures a signal, or None if the powers are only placeholders.
    `air_s` has the air time for each possible size of a frame in bytes. It is empty if every bit takes `radio.bit_s`.
    `phase_seed` decides when sleeping radios wake. `mac_rules` names the module with the rules of a MAC that gets
    compiled code of its own, which is every MAC but the simple CSMA and IEEE 802.15.4.
    """

    radio: Physical
    mac: Mac
    ratios: Sequence[float] = ()
    bit_hazards: Sequence[float] = (0.0,)
    fades: Sequence[float] = (1.0,)
    gain: GainRows = ()
    qualities: Callable[[Sequence[float]], list[float]] | None = None
    noise_floor_mw: float | None = None
    air_s: Sequence[float] = ()
    phase_seed: int = 0
    mac_rules: str = ""

    def ratio_index(self, ratio: float) -> int:
        """Return the index in `bit_hazards` for this signal to noise ratio."""
        return bisect_right(self.ratios, ratio)


def air_time_s(air_s: Any, bit_s: float, bits: int) -> float:
    """Return the time for which a frame of `bits` bits is on the air. `air_s` and `bit_s` are those of a `Medium`."""
    seconds: float = air_s[bits >> 3] if len(air_s) > 0 else bits * bit_s
    return seconds


# --- queues


def join_queue(net: Any, x: int) -> bool:
    """Append frame x to its node's queue, or drop it if the queue is full. Return whether it is now first in the queue."""
    frame = net.frames[x]
    # A queue is a linked list: it has its first and last frame, and each frame points to the next with M_NEXT.
    queue = net.queue[frame[M_NODE]]
    frame[M_NEXT] = NONE
    if queue[Q_COUNT] >= net.mac[QUEUE_SIZE]:
        frame[M_REASON] = BUSY
        net.report_loss(x)
        net.free_frame(x)
    elif queue[Q_COUNT] == 0:
        queue[Q_FIRST], queue[Q_LAST], queue[Q_COUNT] = x, x, 1
        return True
    else:
        net.frames[queue[Q_LAST]][M_NEXT] = x
        queue[Q_LAST] = x
        queue[Q_COUNT] += 1
        frame[M_STATE] = IN_QUEUE
    return False


def leave_queue(net: Any, x: int) -> int:
    """Remove frame x, the first of its queue; returns the next one, or NONE."""
    frame = net.frames[x]
    queue = net.queue[frame[M_NODE]]
    queue[Q_FIRST] = frame[M_NEXT]
    queue[Q_COUNT] -= 1
    net.free_frame(x)
    return queue[Q_FIRST] if queue[Q_COUNT] > 0 else NONE


def clear_queue(net: Any, v: int) -> None:
    """Drop everything that node v had to send, because it failed."""
    queue = net.queue[v]
    x, first = queue[Q_FIRST], True
    for _ in range(queue[Q_COUNT]):
        after = net.frames[x][M_NEXT]
        if first:
            net.frames[x][M_STATE] = CANCELLED  # the event queue still has an entry for it
        else:
            net.free_frame(x)
        x, first = after, False
    queue[Q_COUNT] = 0


# --- the simple CSMA


def enqueue(net: Any, x: int, t: float) -> None:
    """Append frame x to its node's queue, and start sending if it is the first. A full queue drops the frame."""
    if join_queue(net, x):
        schedule_attempt(net, x, t)


def schedule_attempt(net: Any, x: int, t: float) -> None:
    """Schedule carrier sense for frame x, the first of its queue, after a random delay."""
    frame = net.frames[x]
    frame[M_STATE], frame[M_BACKOFFS] = WAITING, 0
    net.call_at(x, t + net.radio[JITTER_S] * net.chance(frame[M_NODE]))


def continue_frame(net: Any, x: int, t: float) -> int:
    """Perform the next step of frame x's state machine. Return ENDED if its transmission is over, else 0.

    After ENDED, the caller determines the receivers, and then calls `finish_transmission`.
    """
    state = net.frames[x][M_STATE]
    if state == WAITING:
        try_to_send(net, x, t)
    elif state == AWAITING_ACK:
        check_ack(net, x, t)
    elif state == CANCELLED:
        net.free_frame(x)
    else:
        return ENDED
    return 0


def try_to_send(net: Any, x: int, t: float) -> None:
    """Transmit frame x if the channel is free, else back off. Drop a frame that is too long for the radio."""
    frame = net.frames[x]
    v, bits = frame[M_NODE], frame[M_BITS]
    if 0 < len(net.air_s) <= bits >> 3:
        frame[M_REASON] = TOO_LONG
        net.note_too_long(x)
        give_up(net, x, t)
    elif channel_busy(net, v, t):
        frame[M_BACKOFFS] += 1
        if frame[M_BACKOFFS] > net.mac[BACKOFFS]:
            frame[M_REASON] = BUSY
            give_up(net, x, t)
        else:
            # The random backoff grows linearly with the number of times that the channel was busy.
            net.call_at(x, t + net.radio[BACKOFF_S] * frame[M_BACKOFFS] * net.chance(v))
    else:
        end = t + air_time_s(net.air_s, net.radio[BIT_S], bits)
        frame[M_STATE] = ON_AIR
        net.start_s[x] = t
        transmit(net, x, v, bits, t, t, end)
        net.call_at(x, end)


def finish_transmission(net: Any, x: int, e: int, t: float, heard: int) -> None:
    """Handle the end of frame x's transmission over link e: finish the frame, or wait for its ACK if it is a unicast.

    `heard` is 1 if the receiver got the frame, and then the ACK is transmitted; otherwise it is 0.
    """
    frame = net.frames[x]
    # A frame that an unfair scheduler has delayed is in no queue.
    if frame[M_STATE] == DELAYED:
        net.free_frame(x)
    elif frame[M_SLOT] == NONE or net.mac[ACKS] == 0:
        dequeue(net, x, t)
    else:
        begin = t + net.radio[TURNAROUND_S]
        end = begin + net.radio[ACK_S]
        frame[M_STATE], frame[M_HEARD] = AWAITING_ACK, heard
        if heard == 1:
            frame[M_RECEIVED] = 1
            transmit(net, x, net.link[e][L_NODE], net.mac[ACK_BITS], t, begin, end)
        net.call_at(x, end)


def check_ack(net: Any, x: int, t: float) -> None:
    """Handle the end of the wait for frame x's ACK: complete the frame if the ACK arrived, else retry or give up."""
    frame = net.frames[x]
    v = frame[M_NODE]
    # The receiver has sent an ACK only if it heard the frame, and the ACK may itself be lost on the reverse link.
    if frame[M_HEARD] == 1:
        e = net.offset[v] + frame[M_SLOT]
        w, back = net.link[e][L_NODE], net.link[e][L_BACK]
        frame[M_REASON] = reception_loss(net, w, v, back, t - net.radio[ACK_S], t, net.mac[ACK_BITS])
        if frame[M_REASON] == NONE:
            dequeue(net, x, t)
            return
    if frame[M_RETRIES] < net.mac[RETRIES]:
        frame[M_RETRIES] += 1
        schedule_attempt(net, x, t)
    else:
        give_up(net, x, t)


def give_up(net: Any, x: int, t: float) -> None:
    """Stop retrying frame x. Report it as lost, unless the receiver has it and only ACKs were lost."""
    if net.frames[x][M_RECEIVED] == 0:
        net.report_loss(x)
    dequeue(net, x, t)


def dequeue(net: Any, x: int, t: float) -> None:
    """Remove frame x, the first of its queue, and start with the next one."""
    following = leave_queue(net, x)
    if following != NONE:
        schedule_attempt(net, following, t)


def channel_busy(net: Any, v: int, t: float) -> bool:
    """Whether node v sends, or receives more power than its carrier sense tolerates."""
    # `net.nearby` gets the ongoing transmissions that v sends or hears.
    count = find_nearby(net, v, NONE, t)
    if count == 0:
        return False
    for k in range(count):
        if net.tx_node[net.nearby[k]] == v:
            return True
    begun = t - net.radio[DETECTION_S]
    return net.mac[CSMA] == 1 and nearby_power(net, v, count, begun, t) >= net.radio[CARRIER_SENSE]


def frame_loss(net: Any, x: int, w: int, e: int, t: float) -> int:
    """Return why w, at the other end of link e, missed frame x, which ends now, or NONE if it was received."""
    frame = net.frames[x]
    reason = reception_loss(net, frame[M_NODE], w, e, net.start_s[x], t, frame[M_BITS])
    return DEAD_NODE if reason == NONE and net.on_since[w] > net.start_s[x] else reason


def reception_loss(net: Any, v: int, w: int, e: int, begin: float, end: float, bits: int) -> int:
    """Return why w, at the other end of link e, missed v's transmission from `begin` to `end`; NONE if it arrived."""
    # The link's power and bit error rate are cached for one fading interval.
    period = fading_period(net, end)
    if net.link_period[e] != period:
        update_link(net, v, w, e, period)
    if not others_send(net, v, begin, end):
        return draw_loss(net, v, e, bits, net.link_hazard[e] * bits)
    # `net.nearby` gets the other transmissions that w sends or hears. A node that sends cannot receive.
    count = find_nearby(net, w, v, begin)
    for k in range(count):
        if net.tx_node[net.nearby[k]] == w and net.tx_time[net.nearby[k]][BEGIN] < end:
            return COLLISION
    if count > 0 and fading_period(net, begin) != period:
        # The interference fades anew with the next stretch of time, and any transmission begins one.
        count = search_all(net, w, v, begin, 1)
    return draw_loss(net, v, e, bits, hazard_among_others(net, w, count, net.link_mw[e], begin, end))


# --- the channel


def transmit(net: Any, x: int, v: int, bits: int, now: float, begin: float, end: float) -> None:
    """Put a transmission by node v on the air, and count it. This applies to frame x, its fragments and its ACKs alike."""
    add_transmission(net, v, now, begin, end)
    net.count_transmission(net.frames[x][M_KIND], v, bits, now, begin, end, x)


def draw_loss(net: Any, v: int, e: int, bits: int, hazard: float) -> int:
    """Decide at random whether a frame of `bits` bits is lost on node v's link e. Return FADING, COLLISION, or NONE if not.

    The frame survives with probability e^-hazard. A loss is a COLLISION if it would not have happened without interference.

    The power of the link must be up to date (see `update_link`).
    """
    # `quiet_hazard` is the hazard that the frame would have without interference.
    quiet_hazard = net.link_hazard[e] * bits
    if net.link_mw[e] < net.radio[SENSITIVITY] or quiet_hazard >= MAX_HAZARD:
        return FADING
    if hazard < NEGLIGIBLE_HAZARD:
        return NONE
    if hazard >= MAX_HAZARD:
        return COLLISION
    u = net.chance(v)
    if u < survival(net.decay, hazard):
        return NONE
    return COLLISION if u < survival(net.decay, quiet_hazard) else FADING


def nearby_power(net: Any, w: int, count: int, begun: float, t: float) -> float:
    """Return the total power at w at time t of the first `count` transmissions in `net.nearby` that began by `begun`."""
    total, nearby, nearby_mw, tx_time = 0.0, net.nearby, net.nearby_mw, net.tx_time
    # Without fading, the mean powers are summed. Multiplying by the condition avoids an unpredictable branch.
    if net.radio[COHERENCE_S] == 0.0:
        for k in range(count - 1, -1, -1):
            times = tx_time[nearby[k]]
            total += nearby_mw[k] * ((times[BEGIN] <= begun) & (times[END] > t))
        return total
    period = fading_period(net, t)
    for k in range(count - 1, -1, -1):
        times = tx_time[nearby[k]]
        if times[BEGIN] <= begun and times[END] > t:
            total += nearby_mw[k] * fading(net, net.tx_node[nearby[k]], w, period)
    return total


def hazard_among_others(net: Any, w: int, count: int, signal: float, begin: float, end: float) -> float:
    """Return the hazard, -ln(probability of no bit error), of a frame that node w receives from `begin` to `end`.

    `signal` is the frame's power at w, and the first `count` transmissions in `net.nearby` interfere. The hazard is
    summed over the intervals in which the set of interferers is constant.
    """
    t, total, radio = begin, 0.0, net.radio
    has_fading = radio[COHERENCE_S] > 0.0
    while t < end:
        # The interval lasts `until` the next interferer begins or ends. `noise` includes the power of those on the air.
        until, noise, period = end, radio[NOISE], fading_period(net, t) if has_fading else 0
        for k in range(count - 1, -1, -1):
            times = net.tx_time[net.nearby[k]]
            if times[BEGIN] <= t < times[END]:
                factor = fading(net, net.tx_node[net.nearby[k]], w, period) if has_fading else 1.0
                noise += net.nearby_mw[k] * factor
            change = times[BEGIN] if times[BEGIN] > t else times[END]
            if t < change < until:
                until = change
        total += (until - t) / radio[BIT_S] * bit_hazard(net, signal / noise)
        t = until
    return total


def fading_period(net: Any, t: float) -> int:
    """Return the index of the coherence interval that contains time t. Fading is constant within an interval."""
    return int(t / net.radio[COHERENCE_S]) if net.radio[COHERENCE_S] > 0.0 else 0


def update_link(net: Any, v: int, w: int, e: int, period: int) -> None:
    """Cache the faded signal power of link e from node v to node w for the fading interval `period`.

    Also cache the link's hazard per bit without interference, which is -ln(1 - bit error rate).
    """
    net.link_period[e] = period
    net.link_mw[e] = net.mean_mw[e] * fading(net, v, w, period)
    net.link_hazard[e] = bit_hazard(net, net.link_mw[e] / net.radio[NOISE])


def fading(net: Any, v: int, w: int, period: int) -> float:
    """Return the factor by which fading scales the power between nodes v and w during the interval `period`."""
    if net.radio[COHERENCE_S] == 0.0:
        return 1.0
    # The two nodes are packed into one number, the smaller first, so both directions fade alike.
    return net.fades[net.fade_index(min(v, w) << PAIR_BITS | max(v, w), period)]


def bit_hazard(net: Any, ratio: float) -> float:
    """-ln(1 - bit error rate) at this signal to interference and noise ratio."""
    return net.bit_hazards[net.ratio_index(ratio)]


def survival(decay: Any, hazard: float) -> float:
    """Return e^-hazard, the probability that a frame arrives intact, for hazards below MAX_HAZARD.

    It uses an entry of DECAY and four terms of the Taylor series, and is exact to 10⁻¹¹.
    """
    k = int(hazard * DECAY_STEPS)
    r = hazard - k / DECAY_STEPS
    return decay[k] * (1.0 - r * (1.0 - r * (0.5 - r * (1.0 / 6.0 - r / 24.0))))


def scheduler_delay_s(net: Any, v: int, e: int, t: float) -> float:
    """How long the unfair scheduler delays a frame sent now over v's link e, from MIN_DELAY_S to MAX_DELAY_S.

    RANDOM: anything between. NEWEST_FIRST: what is sent later in a window arrives earlier. SLOW_LINKS: half of the links
    are always late. STALE: of the frames over a link every other one is late, so that old news overtakes new.
    """
    shortest, longest, order = net.radio[MIN_DELAY_S], net.radio[MAX_DELAY_S], net.mac[ORDER]
    if order == RANDOM:
        return shortest + (longest - shortest) * net.chance(v)
    if order == NEWEST_FIRST:
        window = (longest - shortest) / 2.0
        if window == 0.0:
            return shortest
        # The delay is twice the time left in the current window, which reverses the order of the frames within it.
        return shortest + 2.0 * ((int(t / window) + 1) * window - t)
    if order == SLOW_LINKS:
        w = net.link[e][L_NODE]
        # One bit of a hash of the two nodes decides whether their link is slow.
        return longest if net.fade_index(min(v, w) << PAIR_BITS | max(v, w), 0) & 1 else shortest
    # STALE: there is no fading, so `link_period` is reused as a flag that alternates between 1 and 0 with each frame.
    net.link_period[e] = 1 - max(0, net.link_period[e])
    return longest if net.link_period[e] == 1 else shortest
