"""Stores the events that a node keeps for subscribers that it cannot reach.

A layer that uses this declares these fields, and adds STORE to its parameters:

    latest: Annotated[Column[int], LATEST]
    kept: Annotated[Sparse[int], "store", KEPT]
    topic: Annotated[Sparse[int], "store", TOPIC]
    owed: Annotated[Sparse[int], "store", OWED]      NONE: the entry is free
    store_overflows: Annotated[Column[int], OVERWRITTEN]

All functions take the layer's state, such as `st.routes`, as `table`.

Storing does not save an event whose publisher cannot reach a broker, whose route has a broker that fails or has just
restarted, or that the radio loses unnoticed.
"""

from typing import Any

from engine.core.declare import NONE, Int, NodeId, Overflows, Param
from engine.core.search import where
from engine.layers.overflows import is_real

LARGEST = (1 << 31) - 1  # publication number
LATEST = Int("Index of the latest event kept", 0, LARGEST)
KEPT = Int("Event kept", NONE, LARGEST, NONE)
TOPIC = Int("Its channel", 0, "channel")
OWED = NodeId("Kept for")
OVERWRITTEN = Overflows("nodes dropped events that they had stored for a subscriber", parameter="store")
STORE = Param(
    "store",
    1024,
    "Room for events",
    "How many events a node stores for unreachable subscribers. When the store is full, the oldest event is dropped. "
    "An event that is stored again after a failed attempt counts as new.",
    1,
    65536,
)


def keep(table: Any, v: int, channel: int, publication: int, s: int) -> None:
    """Store a publication at node v for later delivery to subscriber s, unless it is already stored for s.

    The store is a ring buffer. If it is full, the oldest event is overwritten, and that counts as an overflow.
    """
    for k in where(table.kept[v], publication):
        if table.owed[v][k] == s:
            return
    k = (table.latest[v] + 1) % len(table.owed[v])
    if not make_room(table, v, k) and is_real(table.kept[v][k], publication):
        table.store_overflows[v] += 1
    table.latest[v], table.kept[v][k], table.topic[v][k], table.owed[v][k] = k, publication, channel, s


def make_room(table: Any, v: int, k: int) -> bool:
    """Free entry k of the store by shifting events towards the next free entry. Return False if no entry is free."""
    kept, topic, owed = table.kept[v], table.topic[v], table.owed[v]
    # The store is a ring buffer, in which an entry is free if it is owed to no subscriber (NONE).
    size, distance = len(owed), 0
    while distance < size and owed[(k + distance) % size] != NONE:
        distance += 1
    # If no entry is free, `distance % size` is 0, and nothing moves.
    for i in range(k + distance % size, k, -1):
        to, at = i % size, (i - 1) % size
        kept[to], topic[to], owed[to] = kept[at], topic[at], owed[at]
    return distance < size


def oldest_for(table: Any, v: int, s: int) -> int:
    """Return the index of the oldest event that v keeps for subscriber s, or NONE."""
    owed = table.owed[v]
    # In the ring buffer, the oldest entries follow the latest entry. The second loop wraps around to the start.
    for k in where(owed, s, (table.latest[v] + 1) % len(owed)):
        return k
    for k in where(owed, s):
        return k
    return NONE
