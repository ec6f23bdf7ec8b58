"""Searches, changes and summarises the message buffer of an MPL node through an index, without scanning the buffer.

Theory of operation. The index links each buffered message into three lists: the list of its seed by sequence number, the
list of its hash bucket, and the list of all messages by age. Messages mostly arrive in order, so they are inserted near
the end of a list. `window` holds the bitmap that begins at each message, so a triple of a summary takes one look-up. A
DATA message thus costs the same in any buffer, and a CONTROL costs in proportion to its length and to the gaps it reveals.

The index only repeats what `seed`, `sequence` and `buffered_at` say. A fault resets `indexed`, and the next rule rebuilds
the index from whatever these fields then hold, even one message in several entries. Ties go to the lowest entry.
A rule that writes these fields without `store_message` must also set `indexed` to 0.
"""

from engine.core.declare import LARGEST, NONE, Ints
from engine.core.search import where, where_not
from engine.layers.index_lists import link, pop, push, unlink
from engine.layers.mpl_sets import BITS, MplState, has_expired, lacks
from engine.layers.overflows import is_real
from engine.layers.trickle import STEP

_ALL_BITS = (1 << BITS) - 1
_SPREAD = 2654435761  # Knuth's multiplier, which gives different seeds distant buckets


def _ensure_index(st: MplState, v: int) -> None:
    """Build the index of v's buffer, unless it is up to date."""
    s = st.mpl
    if s.indexed[v] > 0:
        return
    s.indexed[v] += 1  # see `_with_mpl_index` in engine.plugins.earlier.added_state
    for seed in where_not(s.first_of_seed[v], NONE):
        s.first_of_seed[v][seed] = NONE
    for bucket in where_not(s.first_in_bucket[v], NONE):
        s.first_in_bucket[v][bucket] = NONE
    s.oldest[v] = NONE
    s.seed_count[v] = s.hole_count[v] = s.unused_from[v] = s.lacking_count[v] = 0
    for k in where_not(s.seed[v], NONE):
        _add_to_index(st, v, k)
        s.unused_from[v] = k + 1
    for k in where(s.seed[v], NONE, 0, s.unused_from[v]):
        s.hole_count[v] = push(s.holes[v], s.hole_count[v], k)


def _bucket(st: MplState, seed: int, sequence: int) -> int:
    return int((seed * _SPREAD + sequence) % st.par.buffer)


def _add_to_index(st: MplState, v: int, k: int) -> None:
    """Link the message in entry k into the three lists, and set its bit in the windows that cover it."""
    s = st.mpl
    seed, sequence, window, before = s.seed[v][k], s.sequence[v], s.window[v], s.before_of_seed[v]
    bucket, buckets = _bucket(st, seed, sequence[k]), s.first_in_bucket[v]
    buckets[bucket] = link(sequence, s.after_in_bucket[v], s.before_in_bucket[v], buckets[bucket], k)
    s.oldest[v] = link(s.buffered_at[v], s.younger[v], s.older[v], s.oldest[v], k)
    if s.first_of_seed[v][seed] == NONE:
        s.seed_count[v] += 1
    first = link(sequence, s.after_of_seed[v], before, s.first_of_seed[v][seed], k)
    s.first_of_seed[v][seed] = first
    number, following = sequence[k], s.after_of_seed[v][k]
    window[k] = 1 | _bitmap(st, v, NONE if following == first else following, number)
    while k != first and number - sequence[before[k]] < BITS:
        k = before[k]
        window[k] |= 1 << (number - sequence[k])


def _delete_lowest(st: MplState, v: int, seed: int) -> None:
    """Delete the seed's message with the lowest sequence number, which the window of no higher number covers."""
    s = st.mpl
    k = s.first_of_seed[v][seed]
    bucket, buckets = _bucket(st, seed, s.sequence[v][k]), s.first_in_bucket[v]
    buckets[bucket] = unlink(s.after_in_bucket[v], s.before_in_bucket[v], buckets[bucket], k)
    s.oldest[v] = unlink(s.younger[v], s.older[v], s.oldest[v], k)
    s.first_of_seed[v][seed] = unlink(s.after_of_seed[v], s.before_of_seed[v], k, k)
    if s.first_of_seed[v][seed] == NONE:
        s.seed_count[v] -= 1
    s.hole_count[v] = push(s.holes[v], s.hole_count[v], k)
    s.seed[v][k] = s.publication[v][k] = s.forwarding[v][k] = NONE
    s.data_timer[v][k][STEP] = 0


def _look_up(st: MplState, v: int, seed: int, sequence: int) -> int:
    s = st.mpl
    k = first = s.first_in_bucket[v][_bucket(st, seed, sequence)]
    while k != NONE and (s.sequence[v][k] != sequence or s.seed[v][k] != seed):
        k = s.after_in_bucket[v][k]
        if k == first:
            return NONE
    return k


def _lowest_entry(st: MplState, v: int, seed: int, at_least: int) -> int:
    """Return the buffer index of the seed's message with the lowest sequence number from `at_least` on, or NONE."""
    s = st.mpl
    first, sequence = s.first_of_seed[v][seed], s.sequence[v]
    if first == NONE or sequence[first] >= at_least:
        return first
    before = s.before_of_seed[v]
    k = before[first]
    if sequence[k] < at_least:
        return NONE
    for number in range(at_least, at_least + BITS):
        found = _look_up(st, v, seed, number)
        if found != NONE:
            return found
    # Only a gap that is longer than a bitmap needs a search.
    while sequence[before[k]] >= at_least:
        k = before[k]
    return k


def _bitmap(st: MplState, v: int, k: int, first: int) -> int:
    """Return a seed's bitmap from the sequence number `first` on (6.3), where k is its lowest entry from there on."""
    if k == NONE or st.mpl.sequence[v][k] - first >= BITS:
        return 0
    return st.mpl.window[v][k] << (st.mpl.sequence[v][k] - first) & _ALL_BITS


def find_entry(st: MplState, v: int, seed: int, sequence: int) -> int:
    """Return the buffer index of the message with this seed and sequence number, or NONE."""
    _ensure_index(st, v)
    return _look_up(st, v, seed, sequence)


def make_room(st: MplState, v: int, publication: int, now: float) -> int:
    """Return the lowest free index in v's message buffer for `publication`. The numbers are sections of RFC 7731.

    First delete messages older than `keep_s` that are no longer being forwarded (9.2). If the buffer is still full, delete
    the oldest message (9.3), and count an overflow if it was still being forwarded.
    """
    _ensure_index(st, v)
    s = st.mpl
    while s.oldest[v] != NONE:
        oldest = s.oldest[v]
        seed = s.seed[v][oldest]
        k = s.first_of_seed[v][seed]  # 7.4: no message may stay below MinSequence
        has_room = s.hole_count[v] > 0 or s.unused_from[v] < st.par.buffer
        if has_room and (s.forwarding[v][k] != NONE or now - s.buffered_at[v][k] <= st.par.keep_s):
            break
        if s.forwarding[v][k] != NONE and is_real(s.publication[v][oldest], publication):
            s.buffer_overflows[v] += 1
        # Raising the lowest accepted sequence number keeps v from taking the deleted message for a new message.
        s.min_sequence[v][seed] = max(s.min_sequence[v][seed], s.sequence[v][k] + 1)
        _delete_lowest(st, v, seed)
    return s.holes[v][0] if s.hole_count[v] > 0 else s.unused_from[v]


def store_message(st: MplState, v: int, k: int, seed: int, sequence: int, now: float) -> None:
    """Put a message into the entry k, which `make_room` has just returned."""
    s = st.mpl
    if s.hole_count[v] > 0:
        s.hole_count[v] = pop(s.holes[v], s.hole_count[v])
    else:
        s.unused_from[v] += 1
    s.seed[v][k], s.sequence[v][k], s.buffered_at[v][k] = seed, sequence, now
    _add_to_index(st, v, k)


def forget_if_expired(st: MplState, v: int, seed: int, now: float) -> None:
    """Delete an expired entry of the Seed Set with its messages (9.3)."""
    if has_expired(st, v, seed, now):
        _ensure_index(st, v)
        st.mpl.min_sequence[v][seed] = NONE
        while st.mpl.first_of_seed[v][seed] != NONE:
            _delete_lowest(st, v, seed)


def summarise(st: MplState, v: int, now: float) -> int:
    """Write a summary of v's buffered messages for its next CONTROL, and forget expired publishers (RFC 7731, 10.1).

    The summary has triples: publisher (seed), first sequence number, bitmap. Return its length, or NONE if it is too long.
    """
    _ensure_index(st, v)
    s, size = st.mpl, 0
    for seed in where_not(s.min_sequence[v], NONE):
        forget_if_expired(st, v, seed, now)
        first = s.min_sequence[v][seed]
        k = _lowest_entry(st, v, seed, first)
        while first != NONE:
            if size + 3 > st.par.summary_room:
                s.summary_overflows[v] += 1
                return NONE
            s.summary[v][size], s.summary[v][size + 1] = seed, first
            s.summary[v][size + 2] = _bitmap(st, v, k, first)
            size += 3
            # Messages beyond the range of this bitmap get another triple.
            k = _lowest_entry(st, v, seed, first + BITS)
            first = NONE if k == NONE else s.sequence[v][k]
    return size


def compare(st: MplState, v: int, summary: Ints, size: int) -> bool:
    """Return whether a neighbour's summary lists a message that v lacks and would accept (RFC 7731, 10.3).

    It also collects the messages that the neighbour lacks and would accept, for `next_lacking`.
    """
    _ensure_index(st, v)
    s, has_news, shared_seeds = st.mpl, False, 0
    s.lacking_count[v] = 0
    is_in_order = _is_in_order(summary, size)
    for i in range(0, size - 2, 3):
        seed, first, bits = summary[i], summary[i + 1], summary[i + 2] & _ALL_BITS
        if not 0 <= seed < st.env.n:
            continue
        k = _lowest_entry(st, v, seed, first)
        own_bits = _bitmap(st, v, k, first)
        if bits & ~own_bits:
            # The lowest `too_old` bits stand for sequence numbers that v refuses, and are shifted out.
            too_old = min(max(s.min_sequence[v][seed] - first, 0), BITS)
            has_news = has_news or (bits & ~own_bits) >> too_old != 0
        # A triple speaks for all sequence numbers up to the seed's next triple.
        end = LARGEST
        if i + 5 < size and summary[i + 3] == seed:
            end = summary[i + 4]
        elif s.first_of_seed[v][seed] != NONE:
            shared_seeds += 1
        if is_in_order and own_bits & ~bits:
            _collect(st, v, k, first, bits, end)
        elif is_in_order and k != NONE and end > first + BITS:
            _collect(st, v, _lowest_entry(st, v, seed, first + BITS), first, 0, end)
    if not is_in_order:
        for k in where_not(s.seed[v], NONE):
            if lacks(summary, size, s.seed[v][k], s.sequence[v][k]):
                s.lacking_count[v] = push(s.lacking[v], s.lacking_count[v], k)
    elif shared_seeds < s.seed_count[v]:
        _collect_unlisted(st, v, summary, size)
    return has_news


def _is_in_order(summary: Ints, size: int) -> bool:
    """Whether the triples are sorted and do not overlap, as they are in every summary that no fault has changed."""
    for i in range(3, size - 2, 3):
        if summary[i] < summary[i - 3] or (
            summary[i] == summary[i - 3] and summary[i + 1] < summary[i - 2] + BITS
        ):
            return False
    return True


def _collect(st: MplState, v: int, k: int, first: int, bits: int, end: int) -> None:
    """Collect a seed's messages from entry k on and below the number `end`, except those in the bitmap from `first` on."""
    s = st.mpl
    while k != NONE and s.sequence[v][k] < end:
        bit = s.sequence[v][k] - first
        if bit >= BITS or not bits >> bit & 1:
            s.lacking_count[v] = push(s.lacking[v], s.lacking_count[v], k)
        k = s.after_of_seed[v][k]
        if k == s.first_of_seed[v][s.seed[v][k]]:
            return


def _collect_unlisted(st: MplState, v: int, summary: Ints, size: int) -> None:
    """Collect all messages of the seeds that a sorted summary does not list."""
    i = 0
    for seed in where_not(st.mpl.first_of_seed[v], NONE):
        while i + 2 < size and summary[i] < seed:
            i += 3
        if i + 2 >= size or summary[i] != seed:
            _collect(st, v, st.mpl.first_of_seed[v][seed], 0, 0, LARGEST)


def next_lacking(st: MplState, v: int) -> int:
    """Take the lowest of the buffer indices that `compare` has collected, or return NONE if no index is left."""
    s = st.mpl
    if s.lacking_count[v] == 0:
        return NONE
    k = s.lacking[v][0]
    s.lacking_count[v] = pop(s.lacking[v], s.lacking_count[v])
    return k
