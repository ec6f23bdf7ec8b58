"""Computes the breadth-first tree, the virtual ring and the shortcuts of a legitimate network, in compiled code.

Theory of operation. Sets of nodes and of ring positions are rows of bits, with one row per node (`Graph`). A breadth-first
search then takes a few word operations per node. A node's parent is the lowest bit of its row among the nodes one level up,
and the farthest shortcut that does not pass the next subscriber is the highest bit at or before that subscriber, wrapping
around. A network of 100 nodes therefore fits into the first-level cache, and few branches are mispredicted.

Sources: PSVR Def. 1 and 2 (ring, shortcuts), Alg. 1 (next subscribers).
"""

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from engine.compiled.kernel import not_inlined
from engine.core.declare import NONE
from engine.kernels.bits import NO_BITS, ONE, count, lowest, put, words

Ints = NDArray[np.int64]
Bits = NDArray[np.uint64]


class Graph(NamedTuple):
    """The arrays for a connected network of n nodes, its tree, its ring of 2(n - 1) positions and a workload."""

    near: Bits  # for each node, its neighbours
    level: Bits  # for each distance from the root, the nodes at that distance
    parent: Ints
    below: Ints  # for each node, the size of its subtree
    first: Ints  # where the positions of a node begin in `pos`; it has first[v + 1] - first[v]
    pos: Ints
    owner: Ints  # for each ring position, its node
    next: Ints  # for each ring position, the position of the next other subscriber, or NONE
    jumps: Bits  # for each node, the ring positions of its neighbours
    leaps: Bits  # like `jumps`, but tree links lead only to the next position
    subscribers: Ints
    publishers: Ints
    subscribed: Ints  # 1 or 0 for each node
    hops: Ints  # for each node, the hops of the current publication
    people: Ints  # this and the following fields are scratch space; one entry per node
    spare: Ints  # one entry per ring position
    stack: Ints  # rows of 3
    seen: Bits  # a set of nodes
    from_a: Bits  # like `level`
    from_b: Bits
    drawn: Bits  # one number


def blank(n: int, subscribers: int, publications: int) -> Graph:
    """Allocate a zeroed `Graph` for n nodes and these numbers of subscribers and publications."""
    length = 2 * n

    def ints(size: int) -> Ints:
        return np.zeros(size, np.int64)

    def bits(rows: int, size: int) -> Bits:
        """Return `rows` empty bit sets, each for the integers below `size`."""
        return np.zeros((rows, words(size)), np.uint64)

    return Graph(
        near=bits(n, n),
        level=bits(n + 1, n),
        parent=ints(n),
        below=ints(n),
        first=ints(n + 1),
        pos=ints(length),
        owner=ints(length),
        next=ints(length),
        jumps=bits(n, length),
        leaps=bits(n, length),
        subscribers=ints(subscribers),
        publishers=ints(publications),
        subscribed=ints(n),
        hops=ints(n),
        people=ints(n),
        spare=ints(length),
        stack=ints(12 * n + 12),
        seen=bits(1, n)[0],
        from_a=bits(n + 1, n),
        from_b=bits(n + 1, n),
        drawn=np.zeros(1, np.uint64),
    )


@not_inlined
def search(g: Graph, start: int, level: Any) -> int:
    """Search breadth first from `start`, and put the nodes that are d hops away into row d of `level`.

    Returns the greatest distance, or NONE if some node is not reached.
    """
    near, seen, word_count = g.near, g.seen, len(g.seen)
    for k in range(word_count):
        seen[k] = level[0][k] = NO_BITS
    put(seen, start)
    put(level[0], start)
    d, reached = 0, 1
    while True:
        for k in range(word_count):
            level[d + 1][k] = NO_BITS
        for k in range(word_count):
            # The next level is the union of the neighbours of all nodes in this level, without the nodes already seen.
            rest = level[d][k]
            while rest != NO_BITS:
                row = near[64 * k + lowest(rest)]
                # Clear the lowest bit, which is the node that was just taken.
                rest &= rest - ONE
                for i in range(word_count):
                    level[d + 1][i] |= row[i]
        level_size = 0
        for k in range(word_count):
            level[d + 1][k] &= ~seen[k]
            seen[k] |= level[d + 1][k]
            level_size += count(level[d + 1][k])
        if level_size == 0:
            return d if reached == len(near) else NONE
        reached += level_size
        d += 1


@not_inlined
def first_common(row: Any, other: Any) -> int:
    """Return the smallest common member of two bit sets, which must intersect."""
    k = 0
    while row[k] & other[k] == NO_BITS:
        k += 1
    return 64 * k + lowest(row[k] & other[k])


@not_inlined
def ring(g: Graph, root: int, depth: int) -> int:
    """Build the breadth-first tree from `g.level` and its virtual ring, and return the length of the ring.

    Ties between parents are broken by node order. A node whose subtrees have c1, c2, … nodes gets the ring positions
    p, p+2c1, p+2(c1+c2), …
    """
    level, parent, subtree_size, first, pos, owner = g.level, g.parent, g.below, g.first, g.pos, g.owner
    n, word_count, next_position, next_index = len(parent), len(g.seen), g.spare, g.people
    for v in range(n):
        subtree_size[v], first[v + 1] = 1, 1
    first[0], first[root + 1], parent[root] = 0, 0, NONE
    # From the leaves up: choose the parents, and count the subtree sizes and, in `first[v + 1]`, the positions of v.
    # Each level is a bit set, whose nodes are taken by reading and clearing the lowest bit.
    for d in range(depth, 0, -1):
        for k in range(word_count):
            rest = level[d][k]
            while rest != NO_BITS:
                v = 64 * k + lowest(rest)
                rest &= rest - ONE
                u = first_common(g.near[v], level[d - 1])
                parent[v] = u
                subtree_size[u] += subtree_size[v]
                first[u + 1] += 1
    for v in range(n):
        next_index[v] = first[v]
        first[v + 1] += first[v]
    # From the root down: a node gets one position before each child's subtree.
    next_position[root] = 0
    for d in range(1, depth + 1):
        for k in range(word_count):
            rest = level[d][k]
            while rest != NO_BITS:
                v = 64 * k + lowest(rest)
                rest &= rest - ONE
                u = parent[v]
                pos[next_index[u]], owner[next_position[u]] = next_position[u], u
                next_index[u] += 1
                next_position[v] = next_position[u] + 1
                next_position[u] += 2 * subtree_size[v]
    for v in range(n):
        if v != root:  # its last position, before the ring returns to its parent
            pos[next_index[v]], owner[next_position[v]] = next_position[v], v
    return 2 * (n - 1)


@not_inlined
def shortcuts(g: Graph, length: int, rows: Any, non_tree: bool) -> None:
    """Fill the bit set `rows[v]` with the ring positions to which node v can send, which are all those of its neighbours.

    `length` is the length of the ring. With `non_tree`, a tree link leads only from a position p to p + 1. The set then has
    p + 1 for every position p of v. That does no harm, because PSVR never sends from p beyond v's next position.
    """
    near, parent, first, pos = g.near, g.parent, g.first, g.pos
    for v in range(len(near)):
        row = rows[v]
        for k in range(len(row)):
            row[k] = NO_BITS
        if non_tree:
            for i in range(first[v], first[v + 1]):
                put(row, pos[i] + 1 if pos[i] + 1 < length else 0)
    # Add the positions of each node w to the set of each neighbour v. `near[w]` is the bit set of these neighbours.
    for w in range(len(near)):
        for k in range(len(g.seen)):
            rest = near[w][k]
            while rest != NO_BITS:
                v = 64 * k + lowest(rest)
                rest &= rest - ONE
                if not non_tree or (parent[v] != w and parent[w] != v):
                    row = rows[v]
                    for i in range(first[w], first[w + 1]):
                        put(row, pos[i])
