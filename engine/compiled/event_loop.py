"""Contains the event loop of the compiled engine.

The functions above the marker comment are stubs, which `engine.compiled.codegen` generates for each protocol. It copies the
source below the marker after them, so that everything is compiled into one function.
"""

from typing import Any

import numpy as np

from engine.compiled.kernel import (
    AWAY,
    CACHED_LINKS,
    CAUSE,
    D_SEQ,
    D_TIME,
    E_KIND,
    E_NODE,
    E_SIZE,
    E_SLOT,
    EVENTS,
    EVENTS_BEFORE,
    F_FIELDS,
    F_HOPS,
    F_KIND,
    F_LIST,
    F_NODE,
    F_PUBLICATION,
    F_SEQ,
    F_SIZE,
    F_SLOT,
    FIRST_BUCKET,
    FREE,
    HANDLING,
    HEAD,
    IN_STEP,
    IS_HEAP,
    KEPT_BITS,
    L_BACK,
    L_NODE,
    L_SLOT,
    L_WORKS,
    LIST_ROOM,
    LOSSY,
    NEXT_RECEIVER,
    NONE,
    NOTE_LIMIT,
    NOW,
    OBSERVE,
    PAUSE_SURVEY,
    PREFETCHED,
    PUBLICATION,
    RECEIVERS,
    S_DEPTH_LIMIT,
    S_SAMPLED,
    SAMPLE_NOW,
    SAMPLE_S,
    SAMPLES,
    SAMPLING,
    SEQ,
    STEP_EVENTS,
    STEPS,
    STEPS_BEGUN,
    STOP_AT,
    SURVEY,
    SURVEYED,
    TAIL,
    TICKS,
    TIMERS,
    TRIES,
    WITH_JUDGES,
    WORKS,
    WRONG,
    Int,
    add_word,
    begin_handling,
    begin_step,
    bucket_at,
    count_frame,
    first_entry,
    inlined,
    is_split,
    is_step_due,
    nearly_full,
    not_inlined,
    pause_time,
    publication_in,
    push,
    record_drop,
    remove_first,
    return_message,
    uniform,
)
from engine.compiled.memory import prefetch, prefetch_row, reference, view
from engine.core.engine import JITTER
from engine.core.medium.medium import FRAME_DUE
from engine.core.rng import P_LOSS, P_TIMER
from engine.core.trace import DEAD_LINK, DEAD_NODE, FILTERED, LOSS
from engine.core.underlay import access_slot, access_works

FAR = False  # whether the protocol has messages to far nodes
ONLY_FOR = False  # whether it has messages for one subscriber
LOCAL_ROW = 2  # of HANDLING: the message is in the row behind the frames in flight, not in the first of them
LOW, SPAN = 1 - JITTER, 2 * JITTER
DONE, FULL, STOPPED = range(3)
"""Why `advance` returned: all events are simulated, an array is nearly full, or the event budget is spent."""


def run_timer(st: Any, net: Any, kind: int, v: int) -> None:
    """Run the rule of timer number `kind` at node v. This is a stub for a generated function."""
    raise NotImplementedError


def handle_frame(st: Any, net: Any, f: int) -> bool:
    """Let the remaining receivers handle the frame in row f. This is a stub for a generated function.

    Returns False if it has to stop before the last receiver, because an array is nearly full.
    """
    raise NotImplementedError


def pools_nearly_full(st: Any) -> bool:
    """Return whether two more rules might fill the storage of a sparse table. This is a stub for a generated function."""
    raise NotImplementedError


def gate_opens(st: Any, gate: int, place: int) -> bool:
    """Return whether a layer's flag for a neighbour admits its messages. This is a stub for a generated function.

    `gate` is the number of the flag, and `place` is the index of the neighbour's slot among all links.
    """
    raise NotImplementedError


def prefetch_slot(st: Any, kind: int, place: int) -> None:
    """Load the state kept for one neighbour into the CPU cache. This is a stub for a generated function.

    `place` is the slot's index among all links. The offsets of its rows are loaded too if messages of `kind` use them.
    """
    raise NotImplementedError


def prefetch_slot_rows(st: Any, kind: int, place: int) -> None:
    """Load the table rows kept for one neighbour into the CPU cache, if messages of this kind use them.

    `place` is the slot's index among all links. This is a stub for a generated function.
    """
    raise NotImplementedError


def prefetch_node_offsets(st: Any, v: Int) -> None:
    """Load the offsets of node v's tables into the CPU cache. This is a stub for a generated function."""
    raise NotImplementedError


def prefetch_node(st: Any, timer: Int, v: Int) -> None:
    """Load the state of node v that this timer uses into the CPU cache. This is a stub for a generated function."""
    raise NotImplementedError


def prefetch_hops(net: Any) -> None:
    """Load the routes of the next multi-hop messages into the CPU cache. This is a stub for a generated function."""
    raise NotImplementedError


def take_sample(st: Any, net: Any, truth: Any, t: float) -> None:
    """Record how many variables of each layer differ from `truth` at time t. This is a stub for a generated function."""
    raise NotImplementedError


def take_survey(st: Any, net: Any) -> None:
    """Run the steps of `engine.core.survey` that the protocol's overlays allow. This is a stub for a generated function."""
    raise NotImplementedError


def needs_attention(st: Any, depth_limit: float) -> bool:
    """Return whether a table is too small, or a node is at this depth. This is a stub for a generated function."""
    raise NotImplementedError


def end_flight(st: Any, net: Any, x: int) -> None:
    """Continue frame x, which is due (see engine.compiled.frames_in_flight); does nothing without a shared medium."""
    raise NotImplementedError


# --- copied from here


@inlined
def prefetch_frames(st: Any, net: Any) -> None:
    """Prefetch the next frames, their links, the slots of their receivers, and the rows of these slots.

    In large networks, most time is spent waiting for memory.
    """
    k, mask = net.k, len(net.frame_t) - 1
    waiting = k[TAIL] - k[HEAD]
    # Each stage reads what the stage before it has prefetched: the row of the frame four places ahead, the links of the
    # frame three ahead, the receivers' slots two ahead, and the receivers' state and table rows one ahead.
    if waiting > 4:
        prefetch_row(net.frame, (k[HEAD] + 4) & mask)
    if waiting > 3:
        first = net.offset[net.frame[(k[HEAD] + 3) & mask][F_NODE]]
        prefetch_row(net.link, first)
        prefetch_row(net.link, first + 4)
    for ahead in range(1, min(3, waiting)):
        row = net.frame[(k[HEAD] + ahead) & mask]
        v, j = row[F_NODE], row[F_SLOT]
        first, last = net.offset[v], net.offset[v + 1]
        # A unicast uses only the link in slot j, and a broadcast uses all links of v.
        if j >= 0:
            first += j
            last = first + 1
        for e in range(first, last):
            if ahead == 1:
                prefetch_node(st, NONE, net.link[e][L_NODE])
                prefetch_slot_rows(st, row[F_KIND], net.link[e][L_BACK])
            else:
                prefetch_slot(st, row[F_KIND], net.link[e][L_BACK])


@inlined
def prefetch_timers(st: Any, net: Any) -> None:
    """Load the next entries of the calendar queue, and the node state that their timers use, into the CPU cache.

    This only saves time. `k[PREFETCHED]` remembers the last bucket that has been loaded.
    """
    k, mask, timers = net.k, len(net.bucket) - 1, len(net.periods)
    ahead = max(k[PREFETCHED], k[FIRST_BUCKET])
    while ahead < k[FIRST_BUCKET] + 4:
        ahead += 1
        # Two buckets further on, prefetch only the first entry. An entry x below k[TIMERS] is a timer of node x // timers.
        x = np.int64(net.bucket[(ahead + 2) & mask])
        if x >= 0:
            prefetch_row(net.due, x)
            prefetch(net.next_entry, x)
            if x < k[TIMERS]:
                prefetch_node_offsets(st, x // timers)
        # In this bucket, follow the linked list and prefetch what each timer will read.
        x = np.int64(net.bucket[ahead & mask])
        while x >= 0:
            prefetch_row(net.due, x)
            if x < k[TIMERS]:
                v = x // timers
                prefetch(net.drawn[P_TIMER], v)
                prefetch(net.streams[P_TIMER], v)
                prefetch_node(st, x - v * timers, v)
                for e in range(net.offset[v], net.offset[v + 1]):
                    prefetch_slot(st, NONE, e)
            x = np.int64(net.next_entry[x])
    k[PREFETCHED] = ahead


@inlined
def loss_reason(net: Any, e: int, v: int, tries: int) -> int:
    """Return the reason why link e loses all `tries` attempts of a frame from v, or NONE if one attempt arrives."""
    link = net.link[e]
    if link[L_WORKS] != WORKS:
        return DEAD_LINK if net.alive[link[L_NODE]] else DEAD_NODE
    if net.k[LOSSY] == 0 or net.loss[e] == 0.0:
        return NONE
    for _ in range(tries):
        if uniform(net, P_LOSS, v) >= net.loss[e]:
            return NONE
    return LOSS


@inlined
def record_outcome(net: Any, frame: Any, w: Int, slot: Int, reason: Int, count: Int) -> Int:
    """Add node w to the receivers of a frame, or record a drop if `reason` is not NONE. Returns the number of receivers.

    `frame` is as for `record_drop`, `slot` is w's slot for the sender, and `count` is the number so far.
    """
    if reason != NONE:
        record_drop(net, frame, w, reason)
        return count
    if net.k[OBSERVE] == 1:
        add_word(net, w)
    net.receivers[count][0], net.receivers[count][1] = w, slot
    return count + 1


@inlined
def receive_frame(st: Any, net: Any, f: int) -> None:
    """Move the clock to the arrival of the frame in row f, list its receivers in `net.receivers`, and record the drops.

    A lost unicast is retried up to `k[TRIES]` attempts in all, and then returned to its sender if the protocol asks for
    that. The handlers run afterwards, in `handle_frame`.
    """
    k, row = net.k, net.frame[f]
    net.clock[NOW] = net.frame_t[f]
    v, j, kind = row[F_NODE], row[F_SLOT], row[F_KIND]
    first, last = net.offset[v], net.offset[v + 1]
    # A unicast uses only the link in slot j. A broadcast, for which j is NONE, uses all links of v.
    if j >= 0:
        first += j
        last = first + 1
    k[EVENTS] += last - first
    gate = net.gates[kind]
    # OBSERVE says whether events are added to the digest of the run.
    if k[OBSERVE] == 1:
        add_word(net, row[F_SEQ])
    count, frame = np.int64(0), (row[F_SEQ], v, kind, row[F_PUBLICATION])
    if FAR and j < NONE:  # a frame between a client and its router uses no radio link
        # Count one event instead of one for each link, and skip the loop over the links.
        k[EVENTS] += 1 - last + first
        last = first
        w = access_slot(j)
        lost = DEAD_LINK if net.alive[w] else DEAD_NODE
        count = record_outcome(
            net, frame, w, np.int64(NONE), NONE if access_works(net, v, w) else lost, count
        )
    for e in range(first, last):
        # A mobile neighbour that is out of range counts neither as a receiver nor as a drop.
        if j == NONE and net.link[e][L_WORKS] == AWAY:
            k[EVENTS] -= 1
            continue
        reason = loss_reason(net, e, v, 1)
        tries = 1
        # The copies of a broadcast that a command has split look like unicasts, but are neither retried nor returned.
        while reason != NONE and j != NONE and tries < k[TRIES] and not is_split(net, row[F_SEQ]):
            tries += 1
            if net.alive[v]:
                count_frame(net, v, j, kind, row[F_SIZE], publication_in(net, kind, row, F_FIELDS))
            reason = loss_reason(net, e, v, 1)
        # A gate is a lower layer's flag that tells whether the receiver accepts messages from this neighbour.
        if reason == NONE and gate >= 0 and not gate_opens(st, gate, net.link[e][L_BACK]):
            reason = FILTERED
        count = record_outcome(net, frame, net.link[e][L_NODE], net.link[e][L_SLOT], reason, count)
        comes_back = j >= 0 and reason != NONE and reason != FILTERED and net.returned[kind] != NONE
        if comes_back and not is_split(net, row[F_SEQ]):
            fields = view(row, F_FIELDS, len(row))
            return_message(net, v, j, kind, fields, view(net.lists, row[F_LIST], row[F_LIST] + row[F_SIZE]))
    prefetch_hops(net)
    if len(net.link) > CACHED_LINKS and (not FAR or j == NONE):
        prefetch_frames(st, net)
    k[HANDLING] = 1
    begin_handling(net, count, frame, row[F_HOPS])


@not_inlined
def load_local(net: Any, x: int) -> None:
    """Make the message of queue entry x the next message that `handle_frame` handles, with its own node as the receiver.

    It is copied to the spare row behind the frames in flight, and its list to the spare room behind their lists.
    """
    k, entry, row = net.k, net.local[x - net.k[TIMERS]], net.frame[len(net.frame_t)]
    row[F_KIND], row[F_LIST], row[F_SIZE] = entry[E_KIND], k[LIST_ROOM], entry[E_SIZE]
    for a in range(len(net.frame[0]) - F_FIELDS):
        row[F_FIELDS + a] = entry[E_SIZE + 1 + a]
    for i in range(entry[E_SIZE]):
        net.lists[k[LIST_ROOM] + i] = net.local_list[x - k[TIMERS]][i]
    net.receivers[0][0], net.receivers[0][1] = entry[E_NODE], entry[E_SLOT]
    k[NEXT_RECEIVER], k[RECEIVERS], k[HANDLING] = 0, 1, LOCAL_ROW


@inlined
def play_entry(st: Any, net: Any, x: int) -> None:
    """Process queue entry x: fire and restart a timer, continue a radio frame, or load a local or injected message."""
    k, due = net.k, net.due[x]
    t = due[D_TIME]
    net.clock[NOW] = t
    k[CAUSE], k[PUBLICATION] = np.int64(due[D_SEQ]), 0
    k[EVENTS] += 1
    # The first entries are the timers, ordered by node. Each restarts with random jitter, even at a failed node.
    if x < k[TIMERS]:
        timers = len(net.periods)
        v = x // timers
        kind = x - v * timers
        next_t = t + net.periods[kind] * (LOW + SPAN * uniform(net, P_TIMER, v))
        prefetch(net.bucket, bucket_at(net, next_t) & (len(net.bucket) - 1))
        if net.alive[v]:
            run_timer(st, net, kind, v)
        due[D_TIME], due[D_SEQ] = next_t, k[SEQ]
        k[SEQ] += 1
        push(net, x)
    else:
        row = net.local[x - k[TIMERS]]
        v, j = row[E_NODE], row[E_SLOT]
        if j == FRAME_DUE:
            end_flight(st, net, x)
            return
        # A message that was queued before the node's latest crash is discarded.
        if net.alive[v] and k[CAUSE] >= net.crash_seq[v]:
            gate = net.gates[row[E_KIND]]
            degree = net.offset[v + 1] - net.offset[v]
            # A message from neighbour slot j is dropped if that slot does not exist, or a lower layer blocks it.
            if j >= 0 and (j >= degree or (gate >= 0 and not gate_opens(st, gate, net.offset[v] + j))):
                net.dropped[FILTERED] += 1
            else:
                load_local(net, x)
        # Return the entry to the stack of free entries.
        net.free[k[FREE]] = x
        k[FREE] += 1


@not_inlined
def survey_and_judge(st: Any, net: Any, truth: Any, how: int) -> None:
    """Fill `net.surveyed`. If the judges run too, their sample is undone, apart from the row WRONG."""
    net.k[SURVEY], net.k[SURVEYED] = 0, how
    take_survey(st, net)
    if how == WITH_JUDGES:
        wrong, kept = net.surveyed[WRONG], net.surveyed[KEPT_BITS]
        for v in range(len(net.bits)):
            kept[v] = 2 * net.bits[v] + net.never_right[v]
        take_sample(st, net, truth, net.clock[NOW])
        net.k[SAMPLES] -= 1
        for v in range(len(net.bits)):
            wrong[v], net.bits[v], net.never_right[v] = net.bits[v], kept[v] >> 1, kept[v] & 1


def advance(state: Any, arrays: Any, known: Any, until: float, sample_until: float) -> int:
    """Simulate all events up to and including `until`, and take the samples that are due up to `sample_until`.

    `state` has the variables of the nodes, `arrays` is `net`, and `known` is the ground truth for the samples.
    The steps in `net.steps` are taken on the way, as `Engine.play` describes.

    Returns DONE, FULL or STOPPED. Raises Fault.
    """
    st, net, truth = reference(state), reference(arrays), reference(known)
    k = net.k
    if k[SURVEY] != 0:
        survey_and_judge(st, net, truth, k[SURVEY])
        return DONE
    if is_step_due(net):
        if nearly_full(net):
            return FULL
        begin_step(net)
    pause = pause_time(net, until)
    while True:
        if nearly_full(net) or pools_nearly_full(st):
            if k[NOTE_LIMIT] == NONE and k[PAUSE_SURVEY] != 0 and k[SAMPLES] < len(net.sample_t):
                survey_and_judge(st, net, truth, k[PAUSE_SURVEY])  # which saves a further call
            return FULL
        # The log of copies for single subscribers needs a free row for each possible receiver.
        if ONLY_FOR and net.copies[0][0] + len(net.receivers) >= len(net.copies):
            return FULL
        if k[HANDLING] != 0:  # run the handlers of the message that has arrived
            local_row = len(net.frame_t)
            # A message from the event queue is in the row behind the ring buffer, and a frame in flight is at its head.
            # If the handlers pause because an array is nearly full, the next iteration returns FULL.
            if not handle_frame(
                st, net, local_row if k[HANDLING] == LOCAL_ROW else k[HEAD] & (local_row - 1)
            ):
                continue
            if k[HANDLING] != LOCAL_ROW:
                k[HEAD] += 1
            k[HANDLING] = 0
        # The next event, at time t, is the oldest frame in flight if f ≥ 0, and otherwise the queue entry x.
        x, f, t = first_entry(net), -1, np.inf
        if x >= 0:
            t = net.due[x][D_TIME]
        if k[TAIL] > k[HEAD]:
            f = k[HEAD] & (len(net.frame_t) - 1)
            arrival = net.frame_t[f]
            # Events at the same time are ordered by their sequence numbers.
            if arrival < t or (arrival == t and net.frame[f][F_SEQ] < net.due[x][D_SEQ]):
                t = arrival
            else:
                f = -1
        if k[EVENTS] >= k[STOP_AT] and k[IN_STEP] == 0:
            return STOPPED  # before the samples of later moments
        # Take the periodic samples that are due before the next event.
        if k[SAMPLING] == 1:
            sample_time = (k[TICKS] + 1) * net.clock[SAMPLE_S]
            while sample_time < t and sample_time <= sample_until and sample_time <= pause:
                if k[SAMPLES] == len(net.sample_t):
                    return FULL
                take_sample(st, net, truth, sample_time)
                k[TICKS] += 1
                sample_time = (k[TICKS] + 1) * net.clock[SAMPLE_S]
        if t > pause or (x < 0 and f < 0):
            # All events up to the pause are simulated. A step ends or begins now, or else the call ends.
            is_sampled = k[SAMPLE_NOW] == 1
            if k[IN_STEP] == 1:
                is_sampled = net.steps[k[STEPS_BEGUN] - 1][S_SAMPLED] == 1 and pause <= sample_until
            if is_sampled:
                if k[SAMPLES] == len(net.sample_t):
                    return FULL
                take_sample(st, net, truth, pause)
            net.clock[NOW] = max(net.clock[NOW], pause)
            if k[IN_STEP] == 1:
                k[IN_STEP] = 0
                k[STEP_EVENTS] += k[EVENTS]
            elif k[STEPS_BEGUN] == k[STEPS] or needs_attention(st, net.steps[k[STEPS_BEGUN]][S_DEPTH_LIMIT]):
                return DONE
            else:
                begin_step(net)
            pause = pause_time(net, until)
            continue
        k[EVENTS_BEFORE] = k[EVENTS]
        if f >= 0:
            receive_frame(st, net, f)
        else:
            remove_first(net, x)
            if k[IS_HEAP] == 0 and len(net.link) > CACHED_LINKS:
                prefetch_timers(st, net)
            play_entry(st, net, x)
