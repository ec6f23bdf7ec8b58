"""Counts the messages that a publication takes in a legitimate network with PSVR, RingPS or a tree, hop by hop.

The event engine gives the same counts once a run is legitimate; tests compare the two.

Sources: PSVR Alg. 2 with errata 2a and 2b (PSVR), §5 (T_D, T_S); slides (RingPS).
"""

from typing import Any

import numpy as np

from engine.compiled.kernel import not_inlined
from engine.core.declare import NONE
from engine.kernels.bits import ALL_BITS, NO_BITS, ONE, count, has, highest, lowest, put
from engine.kernels.structure import Graph, first_common
from engine.layers.shortcuts import ALL_LINKS, NON_TREE


@not_inlined
def in_open(x: int, left: int, right: int, length: int) -> bool:
    """Return whether ring position x lies strictly between left and right. If left = right, every other position does."""
    if x == left:
        return False
    if left == right:
        return True
    to_x, to_right = x - left, right - left
    return (to_x if to_x >= 0 else to_x + length) < (to_right if to_right >= 0 else to_right + length)


@not_inlined
def farthest(row: Any, goal: int) -> int:
    """Return the last ring position in the bit set `row` that is at or before `goal`, wrapping around the ring."""
    k = goal >> 6
    # In the 64-bit word that contains `goal`, mask out the bits above it. Then search the words backwards.
    rest = row[k] & (ALL_BITS >> np.uint64(63 - (goal & 63)))
    while rest == NO_BITS:
        k = k - 1 if k > 0 else len(row) - 1
        rest = row[k]
    return 64 * k + highest(rest)


@not_inlined
def _allowed(g: Graph, length: int, row: Any, p: int, goal: int, subscriber: int, rule: int) -> int:
    """Step back from `goal` through the bit set `row`, to the farthest position that `rule` allows from position p.

    `rule` is NON_TREE or ON_PATH, as in `st.par.shortcuts`. Position p + 1 is always allowed.
    """
    v, parent = g.owner[p], g.parent
    while goal != (p + 1) % length:
        w = g.owner[goal]
        if rule == NON_TREE:
            if parent[v] != w and parent[w] != v:
                break
        elif parent[v] == w or g.pos[g.first[w]] <= subscriber <= g.pos[g.first[w + 1] - 1]:
            break
        goal = farthest(row, (goal - 1) % length)
    return goal


@not_inlined
def psvr(g: Graph, length: int, publisher: int, rows: Any, rule: int = ALL_LINKS) -> tuple[int, int]:
    """Route one publication with PSVR on a ring of `length` positions, and return its numbers of messages and duplicates.

    `rows` has the ring positions to which each node can send, and `rule`, a value of `st.par.shortcuts`, restricts
    them further. Sets `g.hops[v]` to the fewest hops to subscriber v, or NONE.
    Each pending message on the stack is (ring position `cur`, end `ep` of the ring section that it serves, hops). A node
    splits that section among its own positions, and sends towards the next subscriber `ns` in each part.
    """
    first, pos, owner, hops, subscribed, stack = g.first, g.pos, g.owner, g.hops, g.subscribed, g.stack
    for v in range(len(hops)):
        hops[v] = NONE
    messages, duplicates, stack_size = 0, 0, 1
    # The first message begins and ends at the publisher's first position, and so serves the whole ring.
    stack[0] = stack[1] = pos[first[publisher]]
    stack[2] = 0
    while stack_size > 0:
        stack_size -= 1
        cur, ep, h = stack[3 * stack_size], stack[3 * stack_size + 1], stack[3 * stack_size + 2]
        v = owner[cur]
        if h > 0 and subscribed[v] == 1:
            duplicates += hops[v] != NONE
            hops[v] = h if hops[v] == NONE else min(hops[v], h)
        for k in range(first[v], first[v + 1]):
            p, next_own_position = pos[k], pos[k + 1 if k + 1 < first[v + 1] else first[v]]
            # If position p is in the section, its part ends at v's next position or at `ep`, whichever comes first.
            if cur == ep or p == cur or in_open(p, cur, ep, length):
                new_ep = next_own_position if p == ep or in_open(next_own_position, p, ep, length) else ep
                ns = g.next[p]
                if ns != NONE and in_open(ns, p, new_ep, length):
                    top, goal = 3 * stack_size, farthest(rows[v], ns)
                    if rule != ALL_LINKS:
                        goal = _allowed(g, length, rows[v], p, goal, ns, rule)
                    stack[top], stack[top + 1], stack[top + 2] = goal, new_ep, h + 1
                    messages += 1
                    stack_size += 1
    return messages, duplicates


@not_inlined
def ring_walk(g: Graph, length: int, publisher: int, rule: int = ALL_LINKS) -> int:
    """Return the number of messages that RingPS needs for one publication, with the choice `rule` of `shortcuts`.

    The publication goes around the ring from subscriber to subscriber, until the next hop would reach or pass its start
    (PSVR §4.2, Fig. 6). Where no other subscriber is known, the next hop is the next position.
    """
    p, travelled, messages = g.pos[g.first[publisher]], 0, 0
    while length > 0:
        next_subscriber = g.next[p] if g.next[p] != NONE else (p + 1) % length
        # Take the longest shortcut that does not pass the next subscriber.
        goal = farthest(g.jumps[g.owner[p]], next_subscriber)
        if rule != ALL_LINKS:
            goal = _allowed(g, length, g.jumps[g.owner[p]], p, goal, next_subscriber, rule)
        travelled += goal - p if goal > p else goal - p + length
        if travelled >= length:
            break
        p = goal
        messages += 1
    return messages


@not_inlined
def pruned(g: Graph, level: Any, depth: int, publisher: int) -> int:
    """Return the number of links in the smallest subtree that connects the publisher and all subscribers.

    `level` has the nodes of the breadth-first tree by their depth.
    """
    # `marked` is a bit set of the subtree's nodes. Each end point starts a branch, which grows towards the root.
    marked, word_count, branches, links = g.seen, len(g.seen), 0, 0
    for k in range(word_count):
        marked[k] = NO_BITS
    put(marked, publisher)
    for i in range(len(g.subscribers)):
        put(marked, g.subscribers[i])
    for k in range(word_count):
        branches += count(marked[k])
    while branches > 1:  # replace the deepest nodes by their parents until all have met
        for k in range(word_count):
            remaining = marked[k] & level[depth][k]
            while remaining != NO_BITS and branches > 1:
                parent = first_common(g.near[64 * k + lowest(remaining)], level[depth - 1])
                # Clear the lowest bit, which is the node that was just taken.
                remaining &= remaining - ONE
                links += 1
                # A branch that reaches a marked node merges with that node's branch.
                branches -= has(marked, parent)
                put(marked, parent)
        depth -= 1
    return links
