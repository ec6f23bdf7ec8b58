"""Converts the filters of a subscriber between the table of `broker_filters` and the fields of a message.

The first BITS filters of a run travel as the bits of one number, which keeps frames short. Further ones travel as a list,
or as a checksum above these bits.
"""

from typing import Any

from engine.core.declare import NONE, Int, Ints
from engine.layers.broker_filters import (
    clear_filters,
    is_sorted,
    own_in_order,
    place_of,
    places_of,
    remove_places,
    set_filter,
)
from engine.layers.records import find_own
from engine.layers.repetition import mixed

BITS = 32
PRIME = 2_097_143  # below 2^21: with the bits, a checksum is still exact in JSON
CHECKSUM = Int("checksum of filters", 0, (PRIME << BITS) - 1)


def checksum(table: Any, v: int, s: int) -> int:
    """Encode the filters that v knows of subscriber s as one number: a bit for each of the first BITS, and a hash above."""
    bits, further = 0, 0
    for k in places_of(table, v, s):
        f = table.filters[v][k]
        if f < BITS:
            bits |= 1 << f
        else:
            further = mixed(further, f)
    return (further % PRIME) << BITS | bits


def list_filters(table: Any, v: int, s: int, row: list[int]) -> int:
    """Write the filters of subscriber s that are numbered BITS or higher into `row`, and return their count."""
    size = 0
    for k in places_of(table, v, s):
        if table.filters[v][k] >= BITS:
            row[size] = table.filters[v][k]
            size += 1
    return size


def replace_filters(table: Any, v: int, s: int, bits: int, size: int, further: Ints) -> None:
    """Replace v's filters of subscriber s with the filters in `bits` and the first `size` filters of `further`."""
    clear_filters(table, v, s)
    for f in range(BITS):
        if bits >> f & 1:
            set_filter(table, v, s, f, 1)
    for k in range(size):
        set_filter(table, v, s, further[k], 1)


def copy_own(table: Any, v: int) -> None:
    """Update the entries that broker v has for itself in its (subscriber, filter) table to match its own subscriptions.

    Each insertion shifts the rest of the table, so entries that are already correct are kept. If the table may be corrupt
    or would overflow, or if it has several entries too many, all of v's entries are removed and inserted again.
    """
    # The table has `count` entries for v from index `first` on. The first `correct` of them need no change.
    first, count, correct = place_of(table, v, v, 0), len(places_of(table, v, v)), 0
    added = table.owned[v] - count
    if added >= -1 and table.held[v] + added <= len(table.who[v]) and is_sorted(table, v):
        correct = own_in_order(table, v, v)
        # Remove the filters that v has unsubscribed from. Going backwards keeps the remaining indices valid.
        for k in range(first + count - 1, first + correct - 1, -1):
            if find_own(table, v, table.filters[v][k]) == NONE:
                remove_places(table, v, k, 1)
    else:
        clear_filters(table, v, v)
    for k in range(correct, table.owned[v]):
        set_filter(table, v, v, table.own[v][k], 1)
