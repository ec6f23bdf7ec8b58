"""Keeps the functions with which version 2.3.0 searched MPL's buffer. They scan it, and need no index.

Edited copies of that version's MPL write the buffer themselves, so they cannot use `engine.layers.mpl_buffer`.
"""

from engine.core.declare import NONE
from engine.core.search import where, where_not
from engine.layers.mpl_sets import BITS, MplState, has_expired
from engine.layers.overflows import is_real
from engine.layers.trickle import STEP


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
