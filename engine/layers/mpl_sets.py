"""Stores the Seed Set and the Buffered Message Set of an MPL node (RFC 7731, section 7), and summarises them.

A *seed* is a publisher, which numbers its messages. A node has seen a message if the message is in its buffer, or if its
sequence number is below the seed's MinSequence. So a node raises MinSequence whenever it deletes a message.

A summary has three numbers for each seed: the seed, its MinSequence, and a bitmap of the 16 sequence numbers from there on.
Buffered messages beyond these 16 get further triples, which begin at the next buffered sequence number.
"""

from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import (
    LARGEST,
    NONE,
    Column,
    Cube,
    Env,
    Input,
    Int,
    Ints,
    NodeId,
    Overflows,
    Sparse,
    Stopwatch,
    Table,
)
from engine.core.search import where, where_not
from engine.layers import trickle
from engine.layers.overflows import is_real
from engine.layers.subscriptions import Subscriptions
from engine.layers.trickle import STEP

BITS = 16  # of a bitmap, because every number in a message is charged two bytes
LAST_SEQUENCE = LARGEST - 1
DELETED = Overflows("nodes deleted messages that they were still forwarding", parameter="buffer")
UNSENT = Overflows("nodes sent no CONTROL, so losses may not have been repaired", parameter="summary_room")


class Mpl(NamedTuple):
    """The Seed Set by seed, the Buffered Message Set by entry, and the Trickle timers."""

    next_sequence: Annotated[Column[int], Input("next own sequence number", 0, LAST_SEQUENCE)]
    min_sequence: Annotated[Sparse[int], "node", Int("MinSequence", NONE, LARGEST, NONE)]
    renewed_at: Annotated[Sparse[float], "node", Stopwatch("latest new message of the seed")]
    seed: Annotated[Table[int], "buffer", NodeId("seed")]
    sequence: Annotated[Table[int], "buffer", Int("sequence number", 0, LAST_SEQUENCE)]
    channel: Annotated[Table[int], "buffer", Int("channel", 0, "channel")]
    publication: Annotated[Table[int], "buffer", Int("buffered publication", NONE, LARGEST, NONE)]
    buffered_at: Annotated[Table[float], "buffer", Stopwatch("buffered since")]
    forwarding: Annotated[Table[int], "buffer", Int("publication whose timer runs", NONE, LARGEST, NONE)]
    data_timer: Annotated[Cube[int], "buffer", "4", Int("Trickle timer of a message", 0, trickle.LARGEST)]
    control_timer: Annotated[Table[int], "4", Int("Trickle timer of CONTROL", 0, trickle.LARGEST)]
    summary: Annotated[Table[int], "summary_room", Int("latest summary", 0, LARGEST)]
    buffer_overflows: Annotated[Column[int], DELETED]
    summary_overflows: Annotated[Column[int], UNSENT]


class MplState(Protocol):
    """The complete state, as rules see it."""

    @property
    def env(self) -> Env: ...
    @property
    def par(self) -> Any: ...
    @property
    def subscriptions(self) -> Subscriptions: ...
    @property
    def mpl(self) -> Mpl: ...


def lowest_entry(st: MplState, v: int, seed: int, at_least: int) -> int:
    """Return the buffer index of the seed's message with the lowest sequence number from `at_least` on, or NONE."""
    found, sequence = NONE, st.mpl.sequence[v]
    for k in where(st.mpl.seed[v], seed):
        if at_least <= sequence[k] and (found == NONE or sequence[k] < sequence[found]):
            found = k
    return found


def find_entry(st: MplState, v: int, seed: int, sequence: int) -> int:
    """Return the buffer index of the message with this seed and sequence number, or NONE."""
    for k in where(st.mpl.seed[v], seed):
        if st.mpl.sequence[v][k] == sequence:
            return k
    return NONE


def clear_entry(st: MplState, v: int, k: int) -> None:
    st.mpl.seed[v][k] = st.mpl.publication[v][k] = st.mpl.forwarding[v][k] = NONE
    st.mpl.data_timer[v][k][STEP] = 0


def make_room(st: MplState, v: int, publication: int, now: float) -> int:
    """Return a free index in v's message buffer for `publication`. The numbers are sections of RFC 7731.

    First delete messages older than `keep_s` that are no longer being forwarded (9.2). If the buffer is still full, delete
    the oldest message (9.3), and count an overflow if it was still being forwarded.
    """
    s = st.mpl
    # Each iteration returns or deletes one message. An entry is free if it has no publisher (`seed`).
    while True:
        free, oldest = NONE, NONE
        for k in where(s.seed[v], NONE):
            free = k
            break
        for k in where_not(s.seed[v], NONE):
            if oldest == NONE or s.buffered_at[v][k] < s.buffered_at[v][oldest]:
                oldest = k
        if oldest == NONE:
            return free
        seed = s.seed[v][oldest]
        k = lowest_entry(st, v, seed, 0)  # 7.4: no message may stay below MinSequence
        if free != NONE and (s.forwarding[v][k] != NONE or now - s.buffered_at[v][k] <= st.par.keep_s):
            return free
        if s.forwarding[v][k] != NONE and is_real(s.publication[v][oldest], publication):
            s.buffer_overflows[v] += 1
        # Raising the lowest accepted sequence number keeps v from taking the deleted message for a new message.
        s.min_sequence[v][seed] = max(s.min_sequence[v][seed], s.sequence[v][k] + 1)
        clear_entry(st, v, k)


def has_expired(st: MplState, v: int, seed: int, now: float) -> bool:
    """Whether the lifetime of an entry of the Seed Set is over (7.3)."""
    return bool(now - st.mpl.renewed_at[v][seed] > st.par.seed_lifetime_s)


def forget_if_expired(st: MplState, v: int, seed: int, now: float) -> None:
    """Delete an expired entry of the Seed Set with its messages (9.3)."""
    if has_expired(st, v, seed, now):
        st.mpl.min_sequence[v][seed] = NONE
        for k in where(st.mpl.seed[v], seed):
            clear_entry(st, v, k)


def bitmap(st: MplState, v: int, seed: int, first: int) -> int:
    """Return a bitmap in which bit i is set if the seed's message `first` + i is in v's buffer (6.3)."""
    bits, sequence = 0, st.mpl.sequence[v]
    for k in where(st.mpl.seed[v], seed):
        if 0 <= sequence[k] - first < BITS:
            bits |= 1 << (sequence[k] - first)
    return bits


def summarise(st: MplState, v: int, now: float) -> int:
    """Write a summary of v's buffered messages for its next CONTROL, and forget expired publishers (RFC 7731, 10.1).

    The summary has triples: publisher (seed), first sequence number, bitmap. Return its length, or NONE if it is too long.
    """
    s, size = st.mpl, 0
    for seed in where_not(s.min_sequence[v], NONE):
        forget_if_expired(st, v, seed, now)
        first = s.min_sequence[v][seed]
        while first != NONE:
            if size + 3 > st.par.summary_room:
                s.summary_overflows[v] += 1
                return NONE
            s.summary[v][size], s.summary[v][size + 1] = seed, first
            s.summary[v][size + 2] = bitmap(st, v, seed, first)
            size += 3
            # Messages beyond the range of this bitmap get another triple.
            k = lowest_entry(st, v, seed, first + BITS)
            first = NONE if k == NONE else s.sequence[v][k]
    return size


def offers_news(st: MplState, v: int, seed: int, first: int, bits: int) -> bool:
    """Whether a neighbour has a message of the publisher `seed` that v lacks and would accept (RFC 7731, 10.3).

    Bit i of `bits` is set if the neighbour has the sequence number `first` + i. v refuses numbers below its MinSequence.
    """
    # The lowest `too_old` bits stand for sequence numbers that v refuses, and are shifted out.
    too_old = min(max(st.mpl.min_sequence[v][seed] - first, 0), BITS)
    return (bits & ~bitmap(st, v, seed, first) & ((1 << BITS) - 1)) >> too_old != 0


def lacks(summary: Ints, size: int, seed: int, sequence: int) -> bool:
    """Whether the neighbour that sent this summary lacks a message and would accept it (RFC 7731, 10.3).

    The first `size` numbers of the summary are triples: publisher (seed), first sequence number, bitmap of messages held.
    The neighbour accepts the message unless it lists the seed only with higher sequence numbers.
    """
    is_listed, is_wanted = False, False
    for i in range(0, size - 2, 3):
        if summary[i] == seed:
            bit = sequence - summary[i + 1]
            if 0 <= bit < BITS and summary[i + 2] >> bit & 1:
                return False
            is_listed, is_wanted = True, is_wanted or bit >= 0
    return is_wanted or not is_listed
