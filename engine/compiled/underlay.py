"""Routes over the routers in the compiled engine: the same as `engine.core.underlay`."""

from typing import Any

import numpy as np
from numba.extending import register_jitable

from engine.compiled.kernel import L_BACK, L_NODE, L_WORKS, SEQ, WORKS, Int, not_inlined, record_drop
from engine.core.declare import NONE
from engine.core.trace import DEAD_LINK
from engine.core.underlay import access_slot

FIELDS = ("home", "hops", "known", "order")
"""Fields of `net` besides those of `kernel`: hops[goal][v] of every router, valid if known[goal]; `order` is scratch."""

register_jitable(_nrt=False)(access_slot)


@register_jitable(_nrt=False)
def works(net: Any, e: Int) -> bool:
    """Whether a link works both ways."""
    link = net.link[e]
    return link[L_WORKS] == WORKS and net.link[link[L_BACK]][L_WORKS] == WORKS


@not_inlined
def find_routes(net: Any, goal: Int) -> None:
    """Find the hops from every router to this one."""
    hops, order, found, i = net.hops[goal], net.order, 0, 0
    for v in range(len(net.alive)):
        hops[v] = NONE
    if net.alive[goal]:
        hops[goal], order[0], found = 0, goal, 1
    while i < found:
        v = order[i]
        i += 1
        for e in range(net.offset[v], net.offset[v + 1]):
            link = net.link[e]
            w = link[L_NODE]
            if hops[w] == NONE and net.alive[w] and works(net, e):
                hops[w], order[found] = hops[v] + 1, w
                found += 1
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
    left = distance(net, v, w) - 1
    if left >= 0:
        hops = net.hops[home[w]]
        for e in range(net.offset[v], net.offset[v + 1]):
            if works(net, e) and hops[net.link[e][L_NODE]] == left:
                return np.int64(e - net.offset[v])
    return np.int64(NONE)


@not_inlined
def report_no_route(net: Any, v: Int, kind: Int, w: Int) -> None:
    """Node v cannot send a message for node w on."""
    record_drop(net, (net.k[SEQ], v, kind), w, np.int64(DEAD_LINK))
