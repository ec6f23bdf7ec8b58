"""Generates random networks and workloads in compiled code, from the same random numbers as the interpreted generators."""

import math
from typing import Any, NamedTuple

import numpy as np

from engine.compiled.kernel import mix, not_inlined, unit
from engine.core.declare import NONE
from engine.core.rng import GOLD
from engine.kernels.bits import NO_BITS, count, has, lowest, put
from engine.kernels.structure import Graph, search

CANDIDATES = 32


class Draw(NamedTuple):
    """A stream of random numbers. `drawn[0]` counts the numbers that have been taken from it."""

    key: Any
    drawn: Any


@not_inlined
def word(draw: Draw) -> Any:
    """Return the next 64 random bits of the stream."""
    draw.drawn[0] += np.uint64(1)
    return mix(draw.key + draw.drawn[0] * np.uint64(GOLD))


@not_inlined
def below(draw: Draw, n: int) -> Any:
    """Return a random integer below n, as the upper 64 bits of word · n. n must be below 2^32."""
    # There is no 128-bit product, so the two 32-bit halves of the word are multiplied separately.
    drawn, times, half = word(draw), np.uint64(n), np.uint64(32)
    low = (drawn & np.uint64(0xFFFFFFFF)) * times
    return np.int64(((drawn >> half) * times + (low >> half)) >> half)


@not_inlined
def gnp(g: Graph, p: float, draw: Draw) -> int:
    """Fill `g.near` with the same random graph G(n, p) as `engine.networks.random_networks`, and return its link count.

    Instead of one draw for each pair of nodes, it draws the geometrically distributed number of pairs to skip.
    """
    near, n, links = g.near, len(g.near), 0
    for v in range(n):
        for k in range(len(g.seen)):
            near[v][k] = NO_BITS
    per_skip = 0.0 if p >= 1.0 else 1.0 / math.log1p(-p)
    # The pairs (v, w) with w < v are visited row by row. A skip past the end of a row continues in the next rows.
    v, w = 1, -1
    while v < n:
        w += 1 if p >= 1.0 else 1 + int(math.log(1.0 - unit(word(draw))) * per_skip)
        while w >= v and v < n:
            w -= v
            v += 1
        if v < n:
            put(near[v], w)
            put(near[w], v)
            links += 1
    return links


@not_inlined
def workload(g: Graph, draw: Draw) -> None:
    """Choose the subscribers and publishers of `g` like `engine.kernels.studies.workload`, but leave them unsorted."""
    n, shuffled, subscriber_count = len(g.near), g.people, len(g.subscribers)
    for v in range(n):
        shuffled[v], g.subscribed[v] = v, 0
    # A partial Fisher-Yates shuffle moves the subscribers to the front. Publishers come from the rest, if there is any.
    for i in range(subscriber_count):
        j = i + below(draw, n - i)
        shuffled[i], shuffled[j] = shuffled[j], shuffled[i]
        g.subscribers[i] = shuffled[i]
        g.subscribed[shuffled[i]] = 1
    for i in range(len(g.publishers)):
        g.publishers[i] = (
            shuffled[subscriber_count + below(draw, n - subscriber_count)]
            if subscriber_count < n
            else below(draw, n)
        )


@not_inlined
def centre(g: Graph) -> int:
    """Return the same central node of a connected network as `engine.networks.network.central_node`.

    Breadth-first searches find two nodes that are far apart. Of up to `CANDIDATES` nodes halfway between them, the node
    whose farthest node is nearest is chosen.
    """
    # `search` returns the greatest distance, and fills row d of its last argument with the bit set of nodes d hops away.
    length = search(g, 0, g.from_b)
    a = _first(g.from_b[length])
    length = search(g, a, g.from_a)
    search(g, _first(g.from_a[length]), g.from_b)
    middle, halves = g.level[0], (length // 2, (length + 1) // 2)
    middle_count = 0
    for k in range(len(middle)):
        middle[k] = NO_BITS
        for half in halves:
            middle[k] |= g.from_a[half][k] & g.from_b[length - half][k]
        middle_count += count(middle[k])
    # Only every step-th node of `middle` is tried.
    step, i = (middle_count + CANDIDATES - 1) // CANDIDATES, 0
    best, least_eccentricity = NONE, len(g.near)
    for v in range(len(g.near)):
        if has(middle, v):
            if i % step == 0 and least_eccentricity > halves[1]:  # no node reaches all others in fewer hops
                farthest = search(g, v, g.from_a)
                if farthest < least_eccentricity:
                    best, least_eccentricity = v, farthest
            i += 1
    return best


@not_inlined
def _first(row: Any) -> int:
    """Return the smallest member of a bit set that is not empty."""
    k = 0
    while row[k] == NO_BITS:
        k += 1
    return 64 * k + lowest(row[k])
