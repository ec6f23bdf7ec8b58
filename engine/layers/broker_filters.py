"""Stores the filters that a broker knows of each subscriber: the pairs (s, f) of the routing table R_i (MFT §3.2).

The pairs are sorted, so the pairs of a subscriber are adjacent. A layer that uses this module declares these fields, and
adds `records.RECORDS` to its parameters:

    held: Annotated[Column[int], HELD]
    who: Annotated[Table[int], "records", WHO]
    filters: Annotated[Table[int], "records", FILTERS]
    full: Annotated[Column[int], FULL]

All functions take the layer's state, such as `st.routes`, as `table`.
"""

from typing import Any

from engine.core.declare import NONE, Int, NodeId, TooSmall
from engine.layers.by_content import MOST
from engine.layers.records import end_of_records
from engine.layers.slices import end_of_run, is_ascending, move_entries, same_entries

HELD = Int("Subscriptions known", 0, MOST)
WHO = NodeId("Subscriber")
FILTERS = Int("Its filter", 0, MOST)
FULL = TooSmall(parameter="records")


def place_of(table: Any, v: int, s: int, f: int) -> int:
    """Return the index at which (subscriber s, filter f) is or belongs in broker v's sorted table, by binary search."""
    who, low, high = table.who[v], 0, end_of_records(table, v)
    while low < high:
        k = (low + high) // 2
        if who[k] < s or (who[k] == s and table.filters[v][k] < f):
            low = k + 1
        else:
            high = k
    return low


def places_of(table: Any, v: int, s: int) -> range:
    """Return the indices of subscriber s's entries in broker v's sorted table of (subscriber, filter) pairs."""
    return range(place_of(table, v, s, 0), place_of(table, v, s + 1, 0))


def has_filter(table: Any, v: int, s: int, f: int) -> bool:
    """Whether v knows that s wants filter f."""
    k = place_of(table, v, s, f)
    return bool(k < end_of_records(table, v) and table.who[v][k] == s and table.filters[v][k] == f)


def has_same_records(table: Any, v: int, w: int) -> bool:
    """Whether brokers v and w have identical tables of (subscriber, filter) pairs."""
    end = end_of_records(table, v)
    return (
        end == end_of_records(table, w)
        and same_entries(table.filters[v], 0, table.filters[w], 0, end)
        and same_entries(table.who[v], 0, table.who[w], 0, end)
    )


def is_sorted(table: Any, v: int) -> bool:
    """Whether broker v's (subscriber, filter) pairs are in ascending order. Only memory corruption can disorder them."""
    who, k, end = table.who[v], 0, end_of_records(table, v)
    while k < end:
        # The entries from `first` up to k belong to one subscriber.
        first, k = k, end_of_run(who, k, end)
        if (k < end and who[k] < who[first]) or not is_ascending(table.filters[v], first, k):
            return False
    return True


def own_in_order(table: Any, v: int, s: int) -> int:
    """Return the length of the common prefix of subscriber s's own filters and the filters that broker v stores for s.

    The prefix also ends where the filters stop ascending. Filters are numbered at first use, so it often covers all of
    them, and callers then need no binary search for each filter.
    """
    who, filters, own, before = table.who[v], table.filters[v], table.own[s], NONE
    first = place_of(table, v, s, 0)
    count = min(int(table.owned[s]), end_of_records(table, v) - first)
    # This fast path compares whole slices, for the usual case that all `count` entries match.
    is_run = count > 1 and who[first] == s and end_of_run(who, first, first + count) == first + count
    if is_run and same_entries(filters, first, own, 0, count) and is_ascending(own, 0, count):
        return count
    for k in range(count):
        if who[first + k] != s or filters[first + k] != own[k] or own[k] <= before:
            return k
        before = own[k]
    return count


def set_filter(table: Any, v: int, s: int, f: int, on: int) -> bool:
    """Add (subscriber s, filter f) to broker v's sorted table if `on` is 1, or remove it if `on` is 0.

    Return whether the table has changed. If the table has no room for the pair, it is marked as full.
    """
    if has_filter(table, v, s, f) == (on == 1):
        return False
    who, filters, k, end = table.who[v], table.filters[v], place_of(table, v, s, f), end_of_records(table, v)
    if on == 0:
        remove_places(table, v, k, 1)
        return True
    if end == len(who):
        table.full[v] = 1
        return False
    move_entries(who, k, k + 1, end - k)
    move_entries(filters, k, k + 1, end - k)
    who[k], filters[k], table.held[v] = s, f, end + 1
    return True


def clear_filters(table: Any, v: int, s: int) -> None:
    """Remove all filters of subscriber s from v's table."""
    remove_places(table, v, place_of(table, v, s, 0), len(places_of(table, v, s)))


def remove_places(table: Any, v: int, first: int, count: int) -> None:
    """Remove `count` (subscriber, filter) pairs from broker v's table, from index `first` on, and close the gap."""
    who, filters, end = table.who[v], table.filters[v], end_of_records(table, v) - count
    move_entries(who, first + count, first, end - first)
    move_entries(filters, first + count, first, end - first)
    for k in range(end, end + count):
        who[k] = NONE
    table.held[v] = end
