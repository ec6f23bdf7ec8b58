"""Routes over the routers in the compiled engine: the same as `engine.core.underlay`."""

from typing import Any

import numpy as np
from numba.extending import register_jitable

from engine.compiled.kernel import (
    F_FIELDS,
    L_BACK,
    L_NODE,
    L_SLOT,
    L_WORKS,
    SEQ,
    WORKS,
    Int,
    inlined,
    not_inlined,
    record_drop,
)
from engine.compiled.memory import prefetch, prefetch_row
from engine.core.declare import NONE
from engine.core.trace import DEAD_LINK
from engine.core.underlay import access_slot

FIELDS = ("home", "hops", "way", "known", "usable", "order", "best")
"""Fields of `net` besides those of `kernel`.

hops[goal][v] and way[goal][v], the slot that leads there, are valid for every router v if known[goal]. `usable` is valid if
the last entry of `known` is set. `order` and `best` are scratch.
"""
LAST_WAY = 127  # stands for this slot and all later slots
SLOT_BITS = 32
SLOT_MASK, UNSEEN = (1 << SLOT_BITS) - 1, (1 << 62)

register_jitable(_nrt=False)(access_slot)


@register_jitable(_nrt=False)
def works(net: Any, e: Int) -> bool:
    """Whether a link works both ways."""
    link = net.link[e]
    return link[L_WORKS] == WORKS and net.link[link[L_BACK]][L_WORKS] == WORKS


@not_inlined
def find_usable(net: Any) -> None:
    """Note for each link the neighbour and its slot for the link. A link that cannot be used leads to its own node."""
    for v in range(len(net.alive)):
        for e in range(net.offset[v], net.offset[v + 1]):
            w = net.link[e][L_NODE]
            net.usable[e] = (w if net.alive[w] and works(net, e) else v) << SLOT_BITS | net.link[e][L_SLOT]
    net.known[len(net.alive)] = 1


@not_inlined
def find_routes(net: Any, goal: Int) -> None:
    """Find the hops and the first slot from every router to this one, by a breadth-first search.

    best[w] holds both in one number, so that the minimum is the first slot with the fewest hops, and no branch is needed.
    """
    best, order, usable, n = net.best, net.order, net.usable, len(net.alive)
    if net.known[n] == 0:
        find_usable(net)
    for v in range(n):
        best[v] = UNSEEN
    found, i = 0, 0
    if net.alive[goal]:
        best[goal], order[0], found = 0, goal, 1
    while i < found:
        v = order[i]
        i += 1
        prefetch(usable, net.offset[order[min(i + 3, found - 1)]])
        farther = (best[v] | SLOT_MASK) + 1
        for e in range(net.offset[v], net.offset[v + 1]):
            w = usable[e] >> SLOT_BITS
            before = best[w]
            best[w], order[found] = min(before, farther | (usable[e] & SLOT_MASK)), w
            found += before == UNSEEN
    hops, way = net.hops[goal], net.way[goal]
    for v in range(n):
        hops[v] = NONE if best[v] == UNSEEN else best[v] >> SLOT_BITS
        way[v] = NONE if best[v] == UNSEEN else min(best[v] & SLOT_MASK, LAST_WAY)
    net.known[goal] = 1


@not_inlined
def distance(net: Any, v: Int, w: Int) -> Int:
    """Hops between the routers of two nodes; NONE: there is no route."""
    if w < 0 or w >= len(net.alive):
        return np.int64(NONE)
    goal = net.home[w]
    if net.known[goal] == 0:
        find_routes(net, goal)
    return np.int64(net.hops[goal][net.home[v]])


@register_jitable(_nrt=False)
def neighbour(net: Any, v: Int, j: Int) -> Int:
    """The node in slot j of node v; NONE if there is no such slot."""
    if v < 0 or v >= len(net.alive) or j < 0 or j >= net.offset[v + 1] - net.offset[v]:
        return np.int64(NONE)
    return np.int64(net.link[net.offset[v] + j][L_NODE])


@not_inlined
def next_slot(net: Any, v: Int, w: Int) -> Int:
    """The slot of v that leads to node w, or an access slot; NONE: there is no route."""
    home = net.home
    if w < 0 or w >= len(net.alive):
        return np.int64(NONE)
    if v == w or home[w] == v:
        return np.int64(access_slot(w))
    if home[v] != v:
        return np.int64(access_slot(home[v]))
    goal = home[w]
    if net.known[goal] == 0:
        find_routes(net, goal)
    j, first = net.way[goal][v], net.offset[v]
    if j == LAST_WAY:
        hops = net.hops[goal]
        while not (works(net, first + j) and hops[net.link[first + j][L_NODE]] == hops[v] - 1):
            j += 1
    return np.int64(j)


@inlined
def prefetch_route(net: Any, v: Int, frame: Any) -> None:
    """Prefetch what v needs to pass on a frame. As a rule `to` is its first field; if not, this is only useless."""
    w = frame[F_FIELDS]
    if 0 <= w < len(net.home):
        prefetch(net.way[net.home[w]], v)
        prefetch_row(net.link, net.offset[v])
        prefetch_row(net.link, net.offset[v] + 4)


@not_inlined
def report_no_route(net: Any, v: Int, kind: Int, w: Int) -> None:
    """Node v cannot send a message for node w on."""
    record_drop(net, (net.k[SEQ], v, kind), w, np.int64(DEAD_LINK))
