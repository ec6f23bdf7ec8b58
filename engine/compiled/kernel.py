"""Provides the runtime of compiled rules: the clock, frames in flight, event queue, digest and log of publications.

Theory of operation. All state is in the arrays of one named tuple, `net` (see `FIELDS`). Its single numbers are in `k`.

- Frames in flight are rows of a ring buffer. All frames take the same time, so they arrive in the order they were sent:
  sending writes a row and its list at the tail, arrival reads the row at the head. A broadcast is one row.
- The event queue holds *entries*: timers (entry v · timers + k is timer k of node v) and messages of a node to itself. It
  is a calendar queue: buckets of time, each a short linked list. The rate of the timers determines how wide a bucket is.
  If times are so uneven that lists or gaps grow long, the queue turns into a binary heap and remains one.
- Compiled code cannot allocate. The loop returns to Python for more room when two more rules might fill an array
  (`nearly_full`; two, because one may end a frame and the next begin without another check). A rule that needs more than
  that raises `Fault`, with the reason in `k`.

Order and random numbers are equal to those of `engine.interpreted.simulator`.
"""

from typing import Any, TypeAlias

import numpy as np

from engine.compiled.memory import view
from engine.compiled.snapshot import compilable
from engine.core.medium.meter import KIND_BYTES, PUBLISHED, UPKEEP, count_access
from engine.core.rng import GOLD, UNIT
from engine.core.steps import AHEAD, APPLIED, LOOK
from engine.core.survey import ROWS as SURVEY_ROWS
from engine.core.trace import COMMAND, DELIVER, DROP, FILTERED, RECV, ROUTE, SEND, UNTRACED
from engine.core.underlay import access_works
from engine.core.witness import LOST_ON_THE_WAY, noted_sends

FIELDS = (
    *("k", "clock", "periods", "streams", "drawn"),  # numbers and clock
    *("offset", "link", "alive", "loss", "gates"),  # the radio: slots, what works
    "on_since",  # by node: when it was last switched on
    "out_of_range",  # by node: see engine.core.underlay
    "crash_seq",  # by node: the sequence number at its latest crash, which discards its earlier entries
    "returned",  # by kind of message: the kind under which it comes back if nobody acknowledged it, or NONE
    *("frame_t", "frame", "lists", "receivers"),  # frames in flight
    *("delayed", "split"),  # see engine.interpreted.scheduling
    *("due", "local", "next_entry", "heap", "bucket", "free", "local_list"),  # the queue
    "steps",  # a row for each `engine.core.steps.Step`
    *("counts", "messages_by", "sent_by", "dropped", "travel"),  # counters
    *("traffic", "radio_s", "by_kind", "sizes"),  # see engine.core.medium.meter
    "words",  # of the digest, not yet hashed
    *("trace", "traced", "watched"),  # see engine.compiled.trace
    *("notes", "scopes"),  # see engine.compiled.notes
    "surveyed",  # see engine.core.survey
    "addresses",  # see engine.compiled.units
    *("publication_counts", "publication_t", "delivered", "routed", "received"),  # a row a publication
    *("copies", "last_copy"),  # see `note_copy`
    # Logs: a row a first delivery, a frame with a publication.
    *("deliveries", "deliveries_t", "sends", "sends_t"),
    *("bits", "wrong", "never_right", "sample_t", "sample"),  # what sampling writes
)

(SEQ, CAUSE, EVENTS, OBSERVE, LOSSY, STOP_AT) = range(6)
(HEAD, TAIL, LIST_TAIL, HANDLING, NEXT_RECEIVER, RECEIVERS) = range(6, 12)
(FIRST_BUCKET, FIRST_ENTRY, QUEUED, FREE, SEARCH_STEPS, REMOVED, IS_HEAP) = range(12, 19)
(WORDS, DELIVERIES, SENDS, PUBLICATIONS, PUBLICATION, HOPS) = range(19, 25)
(NEED_FRAMES, NEED_LIST, NEED_LOCAL, NEED_WORDS, TIMERS, LIST_ROOM) = range(25, 31)
(SAMPLES, TICKS, SAMPLING, SAMPLE_NOW, FAULT, FAULT_KIND, FAULT_VALUE, FAULT_BOUND) = range(31, 39)
PREFETCHED = 39  # the last bucket whose memory has been prefetched
TRIES = 40  # how often a frame to a single receiver is sent until it is lost
TRACING, TRACE_END = range(41, 43)
EVENTS_BEFORE = 43  # the value of EVENTS before the latest frame or entry
CHANNELS = 44  # how many channels the state has room for
STEPS, STEPS_BEGUN, STEP_EVENTS = range(45, 48)  # the rows of `steps` in use, and the fields of `Played`
IN_STEP = 48  # whether the latest step that has begun is not over; the budget does not apply then
# Whether notes are written, their number, and the number beyond which the loop returns to Python. A limit of NONE asks
# for the moment before the publication MOMENT_OF, or with 0, before a reception.
NOTING, NOTED, NOTE_LIMIT, MOMENT_OF = range(49, 53)
SURVEY = 53  # unless it is 0, the next call of the loop only fills `surveyed`, which it can do in the middle of an event
PAUSE_SURVEY, SURVEYED = (
    54,
    55,
)  # the survey that the loop takes before it pauses for a moment, and has taken; or 0
NUMBERS = 56

WITHOUT_JUDGES, WITH_JUDGES = 1, 2  # values of SURVEY
WRONG, KEPT_BITS = SURVEY_ROWS, SURVEY_ROWS + 1  # further rows of `surveyed`: the judges' bits, and scratch
N_TIME, NOTE = 3, 8  # the column of the time in `notes`, and the number of columns
OUTCOME, TARGET = -1, -2  # in place of the kind of message in a note
# Of `scopes`, one row a kind of message: its role, the places of two `scope_fields`, and whether its list has targets.
SCOPE_ROLE, SCOPE_FIELDS, SCOPE_LIST = 0, 1, 3
CARRIES, SUBSCRIBES = range(2)  # roles: it carries a publication, or it is about subscriptions

OFF, BRIEF, COMPLETE = range(3)  # values of TRACING
RECORD = 8  # numbers of a record in `trace`, without its message

NOW, DELAY, INVERSE, SAMPLE_S = range(4)  # of clock; INVERSE: buckets a second
NEXT_MOMENT_S, LOST_SUBSCRIPTION_S = range(4, 6)  # of clock, for notes
F_SEQ, F_NODE, F_SLOT, F_KIND, F_PUBLICATION, F_HOPS, F_LIST, F_SIZE, F_FIELDS = range(9)  # of a frame's row
D_TIME, D_SEQ = range(2)  # of `due`, one row an entry: when, and its sequence number (exact up to 2^53)
H_ENTRY = (
    2  # of `heap`, whose rows begin with a copy of the entry's `due`: comparing them needs no other memory
)
E_NODE, E_SLOT, E_KIND, E_SIZE = range(4)  # of the row of a local message
S_TIME, S_ACTION, S_COMMAND, S_SAMPLED, S_NODE, S_KIND, S_TOPIC, S_PUBLICATION, S_DEPTH_LIMIT = range(
    9
)  # of `steps`
C_SEQ, C_SENDER, C_RECEIVER, C_OVERTAKEN = range(4)  # of `delayed`, one row a copy, sorted by sender
C_DISORDER = 4  # the first of its further columns, which hold its `disorder` with each kind of message
# Of `link`: neighbour, its slot for this link (of all, its own), whether it works.
L_NODE, L_BACK, L_SLOT, L_WORKS = range(4)
FAILED, WORKS, AWAY = range(3)  # values of L_WORKS; AWAY: out of reach, where nodes move
MESSAGES, TRANSMISSIONS, DUPLICATES = range(3)  # of `publication_counts`
# `received`, per publication and node: 1 + the hops over which it first arrived; 0: it has not.
COPY_FOR, COPY_HOPS, COPY_BEFORE = range(2, 5)  # of `copies`, whose rows begin with publication and node
# A frame for one subscriber s (`Message.only_for`) has (s + 1) · FOR_ONE added to its F_HOPS, which saves a column.
FOR_ONE = 1 << 32

(TOO_MANY_FRAMES, TOO_LONG_LISTS, TOO_MANY_WORDS, TOO_MANY_LOCAL, LIST_SIZE, NO_SLOT) = range(1, 7)
(TOO_MANY_DELIVERIES, NEGATIVE_DELAY, NO_NODE, NO_CHANNEL) = range(7, 11)

Int: TypeAlias = Any  # an int, or a 64-bit integer of numpy

TIMER = -2
NONE = -1
KEPT_SENDS = 10_000

CACHED_LINKS = (
    2_000  # directed links, up to which a network fits the processor's cache and prefetching only costs time
)

HEAP_WORK = 64  # search steps per event, beyond which a heap is faster
HEAP_AFTER = 4096  # events over which that is measured

_GOLD, _A, _B = np.uint64(GOLD), np.uint64(0xBF58476D1CE4E5B9), np.uint64(0x94D049BB133111EB)
_30, _27, _31, _11 = np.uint64(30), np.uint64(27), np.uint64(31), np.uint64(11)

inlined = compilable(forceinline=True)
not_inlined = compilable(forceinline=False)
"""For long functions that are seldom called: inlined, they would only make the code larger."""

inlined(access_works)
inlined(noted_sends)
not_inlined(count_access)


class Fault(Exception):
    """A rule exceeded a limit; `k` says which."""


@inlined
def mix(z: Any) -> Any:
    """Scramble a 64-bit word in the same way as `engine.core.rng.mix`."""
    z = (z ^ (z >> _30)) * _A
    z = (z ^ (z >> _27)) * _B
    return z ^ (z >> _31)


@inlined
def unit(word: Any) -> float:
    """Convert the upper 53 bits of a random word to a float in [0, 1)."""
    return np.float64(word >> _11) * UNIT


@inlined
def uniform(net: Any, purpose: int, v: int) -> float:
    """Return the next number in [0, 1) from node v's random stream for this purpose."""
    net.drawn[purpose][v] += np.uint64(1)
    return unit(mix(net.streams[purpose][v] + net.drawn[purpose][v] * _GOLD))


@inlined
def add_word(net: Any, x: Int) -> None:
    """Append the integer x to the buffer `net.words`, which is later hashed into the digest of the run."""
    net.words[net.k[WORDS]] = x
    net.k[WORDS] += 1


@inlined
def fault(net: Any, what: int, kind: int, value: int, bound: int) -> None:
    """Store the details of an exceeded limit in `net.k`, and raise Fault to stop the run.

    `what` is a code such as TOO_MANY_FRAMES, `kind` is the kind of message, and `value` has exceeded `bound`.
    """
    net.k[FAULT], net.k[FAULT_KIND], net.k[FAULT_VALUE], net.k[FAULT_BOUND] = what, kind, value, bound
    raise Fault


@inlined
def nearly_full(net: Any) -> bool:
    """Return whether two more rules might fill an array, so that the event loop must return to Python for more room.

    `net.k` has the fill level of each buffer, and as NEED_… the room that two rules may need in it.
    """
    k = net.k
    if k[TAIL] - k[HEAD] + k[NEED_FRAMES] > len(net.frame_t) or k[WORDS] + k[NEED_WORDS] > len(net.words):
        return True
    if k[FREE] < k[NEED_LOCAL] or k[DELIVERIES] + k[NEED_FRAMES] > len(net.deliveries_t):
        return True
    if k[SENDS] + k[NEED_FRAMES] > len(net.sends_t) or 2 * k[TRACE_END] > len(net.trace):
        return True
    if k[NOTED] > k[NOTE_LIMIT]:
        return True
    # `lists` is a ring buffer, and needs one contiguous free block.
    if k[TAIL] == k[HEAD]:
        return k[NEED_LIST] > k[LIST_ROOM]
    oldest_list, tail = net.frame[k[HEAD] & (len(net.frame_t) - 1)][F_LIST], k[LIST_TAIL]
    # If the used part has not wrapped around, there is a free block after it and another before it.
    if tail >= oldest_list:
        return max(k[LIST_ROOM] - tail, oldest_list) <= k[NEED_LIST]
    return oldest_list - tail <= k[NEED_LIST]


# --- the trace


@inlined
def bits_of_time(t: float) -> Int:
    """Return the 64 bits of a float as an integer, so that a time can be stored in an integer array without loss."""
    return np.float64(t).view(np.int64)


@not_inlined
def add_record(net: Any, numbers: Any, more: Int) -> Int:
    """Append a trace record with the current time and `numbers`, which are a record code and five values.

    Room for `more` further numbers is reserved behind the record. Returns the index of that room in `net.trace`.
    """
    start = net.k[TRACE_END]
    if start + RECORD + more > len(net.trace):
        fault(net, TOO_MANY_WORDS, 0, start, len(net.trace))
    net.trace[start], net.trace[start + 1] = more, bits_of_time(net.clock[NOW])
    for i in range(len(numbers)):
        net.trace[start + 2 + i] = numbers[i]
    net.k[TRACE_END] = start + RECORD + more
    return start + RECORD


@not_inlined
def trace_message(net: Any, header: Any, fields: Any, entries: Any) -> None:
    """Append a SEND or AIRBORNE record with a message to the trace, if its kind or its sender is being traced.

    `header` is (record code, sequence number, cause or end time, sender, neighbour slot, kind). `fields` are the message's
    integers, and `entries` is its list.
    """
    code, seq, detail, v, j, kind = header
    if net.traced[kind] or net.watched[v]:
        at = add_record(net, (code, seq, detail, v, receiver(net, v, j), kind), len(fields) + len(entries))
        for i in range(len(fields)):
            net.trace[at + i] = fields[i]
        for i in range(len(entries)):
            net.trace[at + len(fields) + i] = entries[i]


@not_inlined
def trace_send(net: Any, f: int) -> None:
    """Trace that the frame in row f is sent."""
    row = net.frame[f]
    header = (SEND, row[F_SEQ], net.k[CAUSE], row[F_NODE], row[F_SLOT], row[F_KIND])
    entries = view(net.lists, row[F_LIST], row[F_LIST] + row[F_SIZE])
    trace_message(net, header, view(row, F_FIELDS, len(row)), entries)


@not_inlined
def trace_outcome(net: Any, frame: Any, w: Int, reason: Int) -> None:
    """Trace that node w receives a frame, or drops it if `reason` is not NONE, provided that the trace settings ask for it.

    `frame` is (sequence number, sender, kind of message, publication or 0).
    """
    seq, v, kind, _ = frame
    is_lost_in_transit = reason != NONE and reason != FILTERED
    is_watched = 0 <= w < len(net.watched) and net.watched[w] == 1  # a corrupt message may be for anybody
    # A watched node gets every record. Elsewhere, a brief trace has only the losses of the traced kinds of message.
    if is_watched or (net.traced[kind] and (is_lost_in_transit or net.k[TRACING] == COMPLETE)):
        add_record(net, (RECV if reason == NONE else DROP, seq, w, v, kind, reason), np.int64(0))


@not_inlined
def note(net: Any, publication: Int, numbers: Any) -> None:
    """Append a row to `net.notes`, whose other columns are the time and these six numbers; see `notes.Note`."""
    if net.k[NOTED] < len(net.notes):
        row = net.notes[net.k[NOTED]]
        row[0], row[1], row[2], row[N_TIME] = (
            publication,
            numbers[0],
            numbers[1],
            bits_of_time(net.clock[NOW]),
        )
        for i in range(2, len(numbers)):
            row[i + 2] = numbers[i]
        net.k[NOTED] += 1


@not_inlined
def note_frame(net: Any, f: int, to: Int) -> None:
    """Note that the frame in row f, which carries a publication, is sent to a node, and whom it is for."""
    row = net.frame[f]
    scope, publication, seq = net.scopes[row[F_KIND]], row[F_PUBLICATION], row[F_SEQ]
    a, b = row[F_FIELDS + scope[SCOPE_FIELDS]], row[F_FIELDS + scope[SCOPE_FIELDS + 1]]
    note(net, publication, (row[F_KIND], seq, row[F_NODE], to, a, b))
    for i in range(row[F_SIZE] * scope[SCOPE_LIST]):
        note(net, publication, (np.int64(TARGET), seq, seq, seq, net.lists[row[F_LIST] + i], seq))


@not_inlined
def note_outcome(net: Any, frame: Any, w: Int, reason: Int) -> None:
    """Note that node w receives a frame, or drops it if `reason` is not NONE. For `frame`, see `trace_outcome`."""
    seq, _, kind, publication = frame
    role = net.scopes[kind][SCOPE_ROLE]
    if publication > 0 and net.publication_counts[publication][MESSAGES] < noted_sends(len(net.offset) - 1):
        note(net, publication, (np.int64(OUTCOME), seq, w, reason, seq, seq))
    if role == SUBSCRIBES and reason in LOST_ON_THE_WAY:
        net.clock[LOST_SUBSCRIPTION_S] = net.clock[NOW]
    elif role == CARRIES and reason == NONE and net.clock[NOW] > net.clock[NEXT_MOMENT_S]:
        net.k[NOTE_LIMIT], net.k[MOMENT_OF] = NONE, 0


@inlined
def record_drop(net: Any, frame: Any, w: Int, reason: Int) -> None:
    """Record in the counters, the digest and the trace that node w does not receive a frame, for this reason.

    For `frame`, see `trace_outcome`. The reasons are those of `engine.core.trace`.
    """
    net.dropped[reason] += 1
    if net.k[OBSERVE] == 1:
        add_word(net, w)
        # The complement is negative, so the digest cannot confuse a reason with a receiver.
        add_word(net, ~reason)
    if net.k[TRACING] != OFF:
        trace_outcome(net, frame, w, np.int64(reason))
    if net.k[NOTING] == 1:
        note_outcome(net, frame, np.int64(w), np.int64(reason))


# --- frames in flight


@inlined
def receiver(net: Any, v: Int, j: Int) -> Int:
    """Return the node that v addresses with slot j, or NONE for a broadcast (j = -1).

    j ≥ 0 is a neighbour slot. j ≤ -2 encodes the node -2 - j directly, as on the link between a client and its router.
    """
    return net.link[net.offset[v] + j][L_NODE] if j >= 0 else NONE - 1 - j


@not_inlined
def allocate_list(net: Any, kind: int, size: int) -> int:
    """Reserve `size` consecutive entries in the ring buffer `lists` for a message's list, and return the first index.

    The list of the oldest frame in flight marks the end of the free room. Raises Fault, naming `kind`, if it is too small.
    """
    k = net.k
    start = k[LIST_TAIL]
    # With no frame in flight, the whole buffer is free.
    if k[TAIL] == k[HEAD]:
        start = 0
        if size > k[LIST_ROOM]:
            fault(net, TOO_LONG_LISTS, kind, size, k[LIST_ROOM])
    else:
        oldest_list = net.frame[k[HEAD] & (len(net.frame_t) - 1)][F_LIST]
        if start >= oldest_list:
            # A list is never split. If it does not fit before the end of the buffer, it goes to the beginning.
            if k[LIST_ROOM] - start < size:
                start = 0
                if oldest_list <= size:
                    fault(net, TOO_LONG_LISTS, kind, size, oldest_list)
        elif oldest_list - start <= size:
            fault(net, TOO_LONG_LISTS, kind, size, oldest_list - start)
    k[LIST_TAIL] = start + size
    return start


@not_inlined
def start_frame(net: Any, v: int, j: int, kind: int, size: int, publication: Int) -> int:
    """Append a frame in flight from v to slot j, without the fields of its message, and return its row."""
    k = net.k
    if j >= net.offset[v + 1] - net.offset[v]:
        fault(net, NO_SLOT, kind, j, net.offset[v + 1] - net.offset[v])
    if k[TAIL] - k[HEAD] >= len(net.frame_t):
        fault(net, TOO_MANY_FRAMES, kind, k[TAIL] - k[HEAD] + 1, len(net.frame_t))
    # The frames in flight are the rows from HEAD to TAIL of a ring buffer, whose size is a power of two.
    f = k[TAIL] & (len(net.frame_t) - 1)
    begin_frame(net, f, v, j, kind, size)
    count_frame(net, v, j, kind, size, publication)
    net.frame_t[f] = net.clock[NOW] + net.clock[DELAY]
    k[TAIL] += 1
    return f


@inlined
def begin_frame(net: Any, f: int, v: int, j: int, kind: int, size: int) -> None:
    """Write the header of a frame from v to slot j into row f, and count the message and add its header to the digest.

    `kind` is the kind of message, and room is reserved for `size` list entries. The caller writes the message's fields.
    """
    k, row = net.k, net.frame[f]
    # If the digest is being computed (OBSERVE), the whole message must fit into its buffer `words`.
    if k[OBSERVE] == 1 and k[WORDS] + size + len(row) > len(net.words):
        fault(net, TOO_MANY_WORDS, kind, k[WORDS] + size, len(net.words))
    list_start = allocate_list(net, kind, size)
    net.counts[kind] += 1
    net.messages_by[v] += 1
    row[F_SEQ], row[F_NODE], row[F_SLOT], row[F_KIND], row[F_PUBLICATION] = k[SEQ], v, j, kind, 0
    row[F_LIST], row[F_SIZE] = list_start, size
    k[SEQ] += 1
    if k[OBSERVE] == 1:
        add_word(net, np.int64(net.clock[NOW] * 1e9))
        add_word(net, v)
        add_word(net, j)
        add_word(net, kind)


@inlined
def add_words(net: Any, row: Any, first: Int, count: Int) -> None:
    """Append `row[first : first + count]` to the buffer `net.words`, which is later hashed into the digest of the run."""
    words, at = net.words, net.k[WORDS]
    for i in range(count):
        words[at + i] = row[first + i]
    net.k[WORDS] = at + count


@not_inlined
def record_send(net: Any, f: int, numbers: int, publication: int, subscriber: int = NONE) -> None:
    """Record the message in row f, which has `numbers` fields, in the digest, the trace and its publication's log."""
    row = net.frame[f]
    if net.k[OBSERVE] == 1:
        add_words(net, row, F_FIELDS, numbers)
        add_words(net, net.lists, row[F_LIST], row[F_SIZE])
    if net.k[TRACING] != OFF:
        trace_send(net, f)
    if 1 <= publication <= net.k[PUBLICATIONS]:  # a corrupt message may have a number that no one published
        log_send(net, f, row[F_NODE], row[F_SLOT], publication, subscriber)


@inlined
def copy_list(net: Any, row: Any, entries: Any) -> None:
    """Copy the list field of a message into the room that was reserved for the frame with this row."""
    lists, at = net.lists, row[F_LIST]
    for i in range(row[F_SIZE]):
        lists[at + i] = entries[i]


@inlined
def check_size(net: Any, kind: int, size: Int, entries: int) -> None:
    """Stop the run unless the `size` of a message fits the number of entries in its list."""
    if size < 0 or size > entries:
        fault(net, LIST_SIZE, kind, size, entries)


@inlined
def publication_in(net: Any, kind: Int, row: Any, first: Int) -> Int:
    """Return the field `publication` of the message whose fields begin at `row[first]`, or 0 if it has no such field."""
    field = net.sizes[kind][3]
    return np.int64(0) if field == NONE else row[first + field]


@inlined
def traffic_row(net: Any, kind: Int, publication: Int) -> Int:
    """Return the row of `traffic` for a frame of this kind whose field `publication` has this value."""
    return net.sizes[kind][0] if publication > 0 else np.int64(UPKEEP)


@inlined
def count_on_air(net: Any, v: Int, kind: Int, publication: Int, row: Int, size: Int) -> None:
    """Count a transmission of `size` bytes by v, of a message of this kind whose field `publication` has this value."""
    net.sent_by[v] += 1
    net.by_kind[kind][row] += 1
    net.by_kind[kind][KIND_BYTES + row] += size
    if row == PUBLISHED and publication <= net.k[PUBLICATIONS]:
        net.publication_counts[publication][TRANSMISSIONS] += 1


@inlined
def count_frame(net: Any, v: Int, j: Int, kind: Int, entries: Int, publication: Int) -> None:
    """Count a frame that v transmits to slot j outside a shared medium, and its size in bytes.

    The size is the fixed size of this `kind` of message plus that of its `entries` list entries. A slot below NONE stands
    for the link between a client and its router.
    """
    sizes = net.sizes[kind]
    row, size = traffic_row(net, kind, publication), sizes[1] + sizes[2] * entries
    if j < NONE:
        count_access(net, v, NONE - 1 - j, row, size)
    else:
        net.traffic[row][v] += size
    if j >= NONE or v != NONE - 1 - j:
        count_on_air(net, v, kind, publication, row, size)


@not_inlined
def note_copy(net: Any, v: Int, subscriber: Int) -> None:
    """Log that v receives the frame that is being handled, which is only for this subscriber.

    copies[0][0] counts the further rows. The rows of one publication and node form a list, which begins with the latest
    row, last_copy[publication][v], and ends with 0. `last_copy` has no columns unless the protocol has such messages.
    """
    publication = net.k[PUBLICATION]
    net.copies[0][0] += 1
    row = net.copies[net.copies[0][0]]
    row[0], row[1], row[COPY_FOR], row[COPY_HOPS] = publication, v, subscriber, net.k[HOPS]
    row[COPY_BEFORE] = net.last_copy[publication][v]
    net.last_copy[publication][v] = net.copies[0][0]


@inlined
def hops_made(net: Any, v: int, publication: int, subscriber: int = NONE) -> Int:
    """Return the number of hops over which a publication has reached node v, or UNTRACED if it has not.

    The frame that is being handled counts first, then v's latest copy for `subscriber`, and then v's first reception.
    This mirrors `engine.run.records.deliveries.DeliveryLog.hops_to`.
    """
    if net.k[PUBLICATION] == publication:
        return net.k[HOPS]
    # The copies that v has received form a linked list, latest first, which ends with 0 (see `note_copy`).
    copy_index = np.int64(net.last_copy[publication][v] if net.copies[0][0] > 0 else 0)
    while copy_index > 0:
        if net.copies[copy_index][COPY_FOR] == subscriber:
            return net.copies[copy_index][COPY_HOPS]
        copy_index = net.copies[copy_index][COPY_BEFORE]
    # `received` stores 1 + the hops of the first reception, or 0 if there was none.
    return net.received[publication][v] - 1 if net.received[publication][v] > 0 else UNTRACED


@not_inlined
def is_split(net: Any, seq: Int) -> bool:
    """Return whether the frames with this sequence number are copies of a broadcast that a command has split by receiver.

    This is a binary search in the sorted array `net.split`.
    """
    low, high = 0, len(net.split)
    while low < high:
        middle = (low + high) // 2
        if net.split[middle] < seq:
            low = middle + 1
        else:
            high = middle
    return bool(low < len(net.split) and net.split[low] == seq)


@not_inlined
def note_overtaking(net: Any, seq: Int, v: Int, kind: Int, count: Int) -> None:
    """Record which delayed messages are overtaken by a frame that has just arrived.

    The frame has the sequence number `seq`, the sender v and this `kind`, and has reached the first `count` nodes of
    `net.receivers`. It overtakes each older message of v to one of them. `net.delayed` is sorted by sender.
    """
    # A binary search finds the first delayed message of v.
    low, high = 0, len(net.delayed)
    while low < high:
        middle = (low + high) // 2
        if net.delayed[middle][C_SENDER] < v:
            low = middle + 1
        else:
            high = middle
    for c in range(low, len(net.delayed)):
        copy = net.delayed[c]
        if copy[C_SENDER] != v:
            break
        if copy[C_SEQ] < seq:
            for i in range(count):
                if net.receivers[i][0] == copy[C_RECEIVER]:
                    # Keep the worst reordering so far. The row has its grade for each kind of overtaking message.
                    copy[C_OVERTAKEN] = max(copy[C_OVERTAKEN], copy[C_DISORDER + kind])


@inlined
def begin_handling(net: Any, count: Int, frame: Any, depth: int) -> None:
    """Make an arrived frame the current frame, and record its reception at the first `count` nodes of `net.receivers`.

    For `frame`, see `trace_outcome`. `depth` is its hop count, plus (s + 1) · FOR_ONE if it is meant only for the
    subscriber s.
    """
    k, hops, publication = net.k, depth & (FOR_ONE - 1), frame[3]
    k[NEXT_RECEIVER], k[RECEIVERS], k[CAUSE], k[PUBLICATION], k[HOPS] = 0, count, frame[0], publication, hops
    if k[TRACING] != OFF:
        for i in range(count):
            trace_outcome(net, frame, net.receivers[i][0], np.int64(NONE))
    if k[NOTING] == 1 and net.scopes[frame[2]][SCOPE_ROLE] == CARRIES:
        for i in range(count):
            note_outcome(net, frame, np.int64(net.receivers[i][0]), np.int64(NONE))
    if len(net.delayed) > 0:
        note_overtaking(net, frame[0], frame[1], frame[2], count)
    if publication > 0:
        for i in range(count):
            v = net.receivers[i][0]
            # `received` stores 1 + the hops of the first reception, so that 0 means none.
            if net.received[publication][v] == 0:
                net.received[publication][v] = hops + 1
            if depth >= FOR_ONE:
                note_copy(net, v, depth // FOR_ONE - 1)


@inlined
def next_receiver(net: Any, i: Int) -> tuple[Int, Int]:
    """The i-th receiver of the frame that is being handled, and its slot for the sender."""
    return net.receivers[i][0], net.receivers[i][1]


@not_inlined
def log_send(net: Any, f: int, v: int, j: int, publication: int, subscriber: int = NONE) -> None:
    """Record that the frame in row f carries a publication from v to slot j: count it, and store its hop count in the row.

    The first `KEPT_SENDS` messages of each publication are also copied to the log `net.sends`. `subscriber` is the only
    subscriber that the message is meant for, or NONE.
    """
    k = net.k
    # To save a column, the upper bits of the hop count hold subscriber + 1, or 0 if there is no single subscriber.
    hops = hops_made(net, v, publication, subscriber) + 1 + max(subscriber + 1, 0) * FOR_ONE
    net.frame[f][F_PUBLICATION], net.frame[f][F_HOPS] = publication, hops
    net.publication_counts[publication][MESSAGES] += 1
    net.publication_t[publication] = net.clock[NOW]
    if net.publication_counts[publication][MESSAGES] <= KEPT_SENDS:
        if k[SENDS] == len(net.sends_t):
            fault(net, TOO_MANY_FRAMES, net.frame[f][F_KIND], k[SENDS] + 1, k[SENDS])
        # A row of the log is (publication, sender, receiver, kind of message), followed by the message's fields.
        row = net.sends[k[SENDS]]
        row[0], row[1], row[2], row[3] = publication, v, receiver(net, v, j), net.frame[f][F_KIND]
        for a in range(len(net.frame[0]) - F_FIELDS):
            row[4 + a] = net.frame[f][F_FIELDS + a]
        net.sends_t[k[SENDS]] = net.clock[NOW]
        k[SENDS] += 1
    if k[NOTING] == 1 and net.publication_counts[publication][MESSAGES] <= noted_sends(len(net.offset) - 1):
        note_frame(net, f, receiver(net, v, j))


@not_inlined
def deliver(net: Any, v: int, channel: int, publication: int) -> None:
    """Record that node v delivers a publication to its application, in the digest, the trace and the log of deliveries.

    A repeated delivery counts as a duplicate. `net.delivered` has one bit for each publication and node.
    """
    k = net.k
    # A delivery needs one row in the log and six words in the digest's buffer.
    if k[DELIVERIES] == len(net.deliveries_t) or k[WORDS] + 6 > len(net.words):
        fault(net, TOO_MANY_DELIVERIES, 0, publication, k[NEED_FRAMES])
    if k[OBSERVE] == 1:
        add_word(net, DELIVER)
        add_word(net, np.int64(net.clock[NOW] * 1e9))
        add_word(net, k[CAUSE])
        add_word(net, v)
        add_word(net, channel)
        add_word(net, publication)
    if k[TRACING] != OFF:
        add_record(net, (DELIVER, k[CAUSE], v, np.int64(channel), np.int64(publication), 0), np.int64(0))
    # A corrupt message may have a number that was never published.
    if publication < 1 or publication > k[PUBLICATIONS]:
        return
    net.publication_t[publication] = net.clock[NOW]
    bit = 1 << (v & 7)
    if net.delivered[publication][v >> 3] & bit:
        net.publication_counts[publication][DUPLICATES] += 1
        return
    net.delivered[publication][v >> 3] |= bit
    # A row of the log is (publication, node, hops).
    row = net.deliveries[k[DELIVERIES]]
    row[0], row[1] = publication, v
    row[2] = hops_made(net, v, publication, v)
    net.deliveries_t[k[DELIVERIES]] = net.clock[NOW]
    k[DELIVERIES] += 1


@not_inlined
def count_routed(net: Any, v: int, publication: int) -> None:
    """Record that the protocol has a route to subscriber v for this publication, in the trace and the bit set `routed`."""
    if net.k[TRACING] != OFF:
        add_record(net, (ROUTE, net.k[CAUSE], v, np.int64(publication), 0, 0), np.int64(0))
    if 1 <= publication <= net.k[PUBLICATIONS]:
        net.routed[publication][v >> 3] |= 1 << (v & 7)


@not_inlined
def return_message(net: Any, v: int, j: int, kind: int, fields: Any, entries: Any) -> None:
    """Queue an unacknowledged message for its sender v, which had sent it to slot j with these fields and list entries."""
    # The message comes back without delay, under the kind that `net.returned` assigns to it.
    x = new_entry(net, v, net.returned[kind], 0.0, len(entries))
    place = x - net.k[TIMERS]
    net.local[place][E_SLOT] = j
    for a in range(len(fields)):
        net.local[place][E_SIZE + 1 + a] = fields[a]
    for i in range(len(entries)):
        net.local_list[place][i] = entries[i]
    push(net, x)


# --- the event queue


@inlined
def is_before(a: Any, b: Any) -> bool:
    """Return whether row a of `due` or `heap` is due before row b. It avoids branches, which would be mispredicted."""
    return (a[D_TIME] < b[D_TIME]) | ((a[D_TIME] == b[D_TIME]) & (a[D_SEQ] < b[D_SEQ]))


@inlined
def earlier(net: Any, x: Int, y: Int) -> bool:
    """Return whether queue entry x is due before entry y."""
    return is_before(net.due[x], net.due[y])


@inlined
def copy_row(to: Any, row: Any) -> None:
    """Copy the time, sequence number and entry number from one row of the event queue's heap to another."""
    to[D_TIME], to[D_SEQ], to[H_ENTRY] = row[D_TIME], row[D_SEQ], row[H_ENTRY]


@inlined
def bucket_at(net: Any, t: float) -> Int:
    """The number of the bucket that time t falls into, counted from time 0."""
    # INVERSE is the number of buckets per second. The limit keeps very late times within a 64-bit integer.
    return np.int64(min(t * net.clock[INVERSE], 4e18))


@inlined
def bucket_of(net: Any, x: Int) -> Int:
    """The number of the bucket that entry x falls into."""
    return bucket_at(net, net.due[x][D_TIME])


@not_inlined
def push(net: Any, x: int) -> None:
    """Add the event with the entry number x to the event queue, which is either a binary heap or a calendar queue."""
    k = net.k
    if k[IS_HEAP] == 1:
        heap, due, position = net.heap, net.due[x], k[QUEUED]
        # Move parents down until the entry's position in the heap is found.
        while position > 0 and is_before(due, heap[(position - 1) >> 1]):
            copy_row(heap[position], heap[(position - 1) >> 1])
            position = (position - 1) >> 1
        heap[position][D_TIME], heap[position][D_SEQ], heap[position][H_ENTRY] = due[D_TIME], due[D_SEQ], x
    else:
        # Prepend x to the linked list of its time bucket, and update the cached earliest bucket and entry.
        bucket_number = bucket_of(net, x)
        list_index = bucket_number & (len(net.bucket) - 1)
        net.next_entry[x] = net.bucket[list_index]
        net.bucket[list_index] = x
        k[FIRST_BUCKET] = min(k[FIRST_BUCKET], bucket_number)
        if k[FIRST_ENTRY] >= 0 and earlier(net, x, k[FIRST_ENTRY]):
            k[FIRST_ENTRY] = x
    k[QUEUED] += 1


@inlined
def first_entry(net: Any) -> int:
    """Return the earliest entry of the event queue, or NONE if the queue is empty."""
    k = net.k
    if k[QUEUED] == 0:
        return NONE
    if k[IS_HEAP] == 1:
        return int(net.heap[0][H_ENTRY])
    if k[FIRST_ENTRY] < 0:
        find_first_entry(net)
    return k[FIRST_ENTRY]


@not_inlined
def find_first_entry(net: Any) -> None:
    """Search the calendar queue for its earliest entry, and store it in `k[FIRST_ENTRY]`.

    Buckets whose numbers are equal modulo the size of the calendar share one linked list.
    """
    k, mask = net.k, len(net.bucket) - 1
    earliest: Int = NONE
    bucket_number, empty_buckets = k[FIRST_BUCKET], 0
    # Try one bucket after another. SEARCH_STEPS counts the work, from which `remove_first` decides to use a heap.
    while earliest < 0:
        x = np.int64(net.bucket[bucket_number & mask])
        while x >= 0:
            k[SEARCH_STEPS] += 1
            if bucket_of(net, x) == bucket_number and (earliest < 0 or earlier(net, x, earliest)):
                earliest = x
            x = np.int64(net.next_entry[x])
        if earliest < 0:
            bucket_number += 1
            empty_buckets += 1
            if empty_buckets > mask:  # all lists searched: look for the smallest bucket number
                k[SEARCH_STEPS] += 2 * empty_buckets
                empty_buckets = 0
                bucket_number = np.int64(0x7FFFFFFFFFFFFFFF)
                for b in range(mask + 1):
                    x = np.int64(net.bucket[b])
                    while x >= 0:
                        bucket_number = min(bucket_number, bucket_of(net, x))
                        x = np.int64(net.next_entry[x])
    k[SEARCH_STEPS] += empty_buckets
    k[FIRST_BUCKET], k[FIRST_ENTRY] = bucket_number, earliest


@inlined
def remove_first(net: Any, x: int) -> None:
    """Remove entry x, which must be the earliest, from the event queue.

    A calendar queue is converted to a heap if the recent searches for the earliest entry have taken too many steps.
    """
    k = net.k
    k[QUEUED] -= 1
    if k[IS_HEAP] == 1:
        sift_down(net)
        return
    # Unlink x from the linked list of the earliest bucket.
    list_index = k[FIRST_BUCKET] & (len(net.bucket) - 1)
    if net.bucket[list_index] == x:
        net.bucket[list_index] = net.next_entry[x]
    else:
        previous = np.int64(net.bucket[list_index])
        while net.next_entry[previous] != x:
            previous = np.int64(net.next_entry[previous])
        net.next_entry[previous] = net.next_entry[x]
    k[FIRST_ENTRY] = NONE
    k[REMOVED] += 1
    # The search steps are counted over windows of HEAP_AFTER removals, with a limit of HEAP_WORK steps per removal.
    if k[SEARCH_STEPS] > HEAP_WORK * HEAP_AFTER:
        to_heap(net)
    elif k[REMOVED] == HEAP_AFTER:
        k[REMOVED] = 0
        k[SEARCH_STEPS] = 0


@not_inlined
def sift_down(net: Any) -> None:
    """Replace the root of the heap by its former last row, which has the index QUEUED, and restore the heap order."""
    heap, size, at = net.heap, net.k[QUEUED], 0
    last = heap[size]
    while 2 * at + 1 < size:
        child = 2 * at + 1
        child += is_before(heap[child + 1], heap[child])  # at most `last`, which ends the loop
        if not is_before(heap[child], last):
            break
        copy_row(heap[at], heap[child])
        at = child
    copy_row(heap[at], last)


@not_inlined
def to_heap(net: Any) -> None:
    """Turn the calendar queue into a binary heap."""
    k = net.k
    k[IS_HEAP] = 1
    k[QUEUED] = 0
    for b in range(len(net.bucket)):
        x = np.int64(net.bucket[b])
        while x >= 0:
            after = np.int64(net.next_entry[x])
            push(net, x)
            x = after
        net.bucket[b] = NONE


@not_inlined
def new_entry(net: Any, v: int, kind: int, delay: float, size: int) -> Int:
    """Allocate and return a queue entry for a message of v to itself. The caller fills in its fields and queues it."""
    k = net.k
    # This form of the test also rejects NaN.
    if not delay >= 0.0:
        fault(net, NEGATIVE_DELAY, kind, 0, 0)
    if k[FREE] == 0:
        fault(net, TOO_MANY_LOCAL, kind, 1, 0)
    if size > len(net.local_list[0]):
        fault(net, TOO_LONG_LISTS, kind, size, len(net.local_list[0]))
    # Take an entry from the stack of free entries. `local` has no rows for the timers, which are the first entries.
    k[FREE] -= 1
    x = np.int64(net.free[k[FREE]])
    net.due[x][D_TIME], net.due[x][D_SEQ] = net.clock[NOW] + delay, k[SEQ]
    row = net.local[x - k[TIMERS]]
    row[E_NODE], row[E_SLOT], row[E_KIND], row[E_SIZE] = v, NONE, kind, size
    k[SEQ] += 1
    return x


# --- steps


@inlined
def pause_time(net: Any, until: float) -> float:
    """Return up to which time events are simulated before a step begins or ends, or `until` if no step is left."""
    i = net.k[STEPS_BEGUN] - net.k[IN_STEP]
    return net.steps[i][S_TIME] if i < net.k[STEPS] else until


@inlined
def is_step_due(net: Any) -> bool:
    """Return whether the first step must begin before any event is simulated."""
    return net.k[STEPS_BEGUN] == 0 and net.k[STEPS] > 0 and net.steps[0][S_ACTION] > AHEAD


@not_inlined
def begin_step(net: Any) -> None:
    """Begin the next step: record its command, and queue its request at its node."""
    k = net.k
    step = net.steps[k[STEPS_BEGUN]]
    k[STEPS_BEGUN] += 1
    if step[S_ACTION] == LOOK:
        return
    k[IN_STEP] = 1
    k[STEP_EVENTS] -= k[EVENTS]
    if step[S_ACTION] == APPLIED:
        return
    command, v, publication = np.int64(step[S_COMMAND]), np.int64(step[S_NODE]), np.int64(step[S_PUBLICATION])
    add_word(net, np.int64(COMMAND))
    add_word(net, np.int64(net.clock[NOW] * 1e9))
    add_word(net, command)
    if k[TRACING] != OFF:
        add_record(net, (COMMAND, command, NONE, NONE, NONE, NONE), np.int64(0))
    if v == NONE:
        return
    x = new_entry(net, v, np.int64(step[S_KIND]), 0.0, np.int64(0))
    row = net.local[x - k[TIMERS]]
    row[E_SIZE + 1] = np.int64(step[S_TOPIC])
    if publication:
        row[E_SIZE + 2] = k[PUBLICATIONS] = publication
        net.received[publication][v] = 1  # the publisher has it after 0 hops
        if k[NOTING] == 1:
            k[NOTE_LIMIT], k[MOMENT_OF] = NONE, publication
    push(net, x)
