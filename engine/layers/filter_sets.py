"""All filters of a subscriber, between the table of `broker_filters` and a message.

The first BITS filters of a run travel as the bits of one number, which keeps frames short. Further ones travel as a list,
or as a checksum above these bits.
"""

from typing import Any

from engine.core.declare import Int, Ints
from engine.layers.broker_filters import clear_filters, places_of, set_filter
from engine.layers.repetition import mixed

BITS = 32
PRIME = 2_097_143  # below 2^21: with the bits, a checksum is still exact in JSON
CHECKSUM = Int("checksum of filters", 0, (PRIME << BITS) - 1)


def checksum(table: Any, v: int, s: int) -> int:
    """The filters that v knows of subscriber s, as one number."""
    bits, further = 0, 0
    for k in places_of(table, v, s):
        f = table.filters[v][k]
        if f < BITS:
            bits |= 1 << f
        else:
            further = mixed(further, f)
    return (further % PRIME) << BITS | bits


def list_filters(table: Any, v: int, s: int, row: list[int]) -> int:
    """Write the filters of s that have no bit into `row`; returns how many."""
    size = 0
    for k in places_of(table, v, s):
        if table.filters[v][k] >= BITS:
            row[size] = table.filters[v][k]
            size += 1
    return size


def replace_filters(table: Any, v: int, s: int, bits: int, size: int, further: Ints) -> None:
    """Subscriber s wants these filters, and no others."""
    clear_filters(table, v, s)
    for f in range(BITS):
        if bits >> f & 1:
            set_filter(table, v, s, f, 1)
    for k in range(size):
        set_filter(table, v, s, further[k], 1)


def copy_own(table: Any, v: int) -> None:
    """Make v's records of itself equal to its own subscriptions."""
    clear_filters(table, v, v)
    for k in range(table.owned[v]):
        set_filter(table, v, v, table.own[v][k], 1)
