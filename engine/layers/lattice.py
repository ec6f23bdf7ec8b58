"""Computes neighbours and routes in Hash's lattice of zones, and finds the router that is the broker of a key.

The layer has the key `broker`, and the inputs `routers` and `columns`.
"""

from typing import Any

from engine.core.declare import NONE, RoutedNet
from engine.layers.neighbourhood import slots, up

SIDES = 4


def beside(st: Any, v: int, zone: int, k: int) -> int:
    """Return the zone to the left of, right of, above or below a zone, for k = 0 to 3, or NONE if there is none."""
    # There is one zone for each router, numbered row by row.
    routers, columns = st.broker.routers[v], st.broker.columns[v]
    if zone >= routers:
        return NONE
    # A network that is not a lattice counts as a single row.
    if columns == 0:
        columns = routers
    if k < 2:
        near = zone - 1 if k == 0 else zone + 1
        return near if 0 <= near < routers and near // columns == zone // columns else NONE
    near = zone - columns if k == 2 else zone + columns
    return near if 0 <= near < routers else NONE


def next_slot(st: Any, v: int, goal: int) -> int:
    """Return the slot of the next zone on the route to router `goal`, which runs along x first.

    The result is NONE if the link to that zone is not in use, or if the network is not a lattice.
    """
    columns, routers = st.broker.columns[v], st.broker.routers[v]
    if columns == 0 or v >= routers or not 0 <= goal < routers:
        return NONE
    # These are the offsets to the goal in columns and in rows. `near` is the router one step closer.
    ahead, across = goal % columns - v % columns, goal // columns - v // columns
    near = v + (ahead > 0) - (ahead < 0) if ahead != 0 else v + columns * ((across > 0) - (across < 0))
    for j in slots(st, v):
        if st.hood.peer[v][j] == near and up(st, v, j):
            return j
    return NONE


def candidate(st: Any, v: int, key: int, k: int) -> int:
    """Return the k-th choice of router for storing the subscriptions with the hash `key`, for k ≤ SIDES + n, or NONE.

    First comes the router of the key's zone, then its four neighbours, which have copies, then the following zones. Last
    come routers that joined later and have no zone. They have the highest indices, so counting down meets them first.
    """
    routers: int = st.broker.routers[v]
    zone, rest = key % routers, k - SIDES - 1
    if rest < 0:
        return zone if k == 0 else beside(st, v, zone, k - 1)
    return (zone + rest) % routers if rest < routers else int(st.env.n - 1 - (rest - routers))


def broker_of(st: Any, net: RoutedNet, v: int, key: int) -> int:
    """Return the broker of a key, which is the first reachable candidate, or NONE if v's router has failed."""
    for k in range(1 + SIDES + st.env.n):
        w = candidate(st, v, key, k)
        if net.distance(v, w) != NONE:
            return w
    return NONE
