"""Routes messages to distant nodes in the compiled engine, on the same routes as `engine.core.underlay`."""

from typing import Any

import numpy as np

from engine.compiled.kernel import (
    F_FIELDS,
    F_NODE,
    F_SLOT,
    HEAD,
    L_BACK,
    L_NODE,
    L_SLOT,
    L_WORKS,
    NOTING,
    PUBLICATIONS,
    SEQ,
    TAIL,
    WORKS,
    Int,
    inlined,
    not_inlined,
    note,
    record_drop,
)
from engine.compiled.memory import prefetch, prefetch_row
from engine.compiled.snapshot import compilable
from engine.core.declare import NONE
from engine.core.medium.medium import Medium
from engine.core.medium.meter import UPKEEP
from engine.core.trace import DEAD_LINK
from engine.core.underlay import ACCESS, HOPS, LEAST_RATIO, PERFECT_COST, access_slot

FIELDS = (
    "home",
    "hops",
    "way",
    "known",
    "usable",
    "order",
    "best",
    "ahead",
    "cost",
    "wide_way",
    "least",
    "waiting",
)
"""Fields of `net` besides those of `kernel`.

hops[goal][v] and way[goal][v], the slot that leads there, are valid for every router v if known[goal]. With n nodes,
`usable` is valid if known[n], and `cost` if known[n + 1]. `cost` has an entry for each link if the metric is ETX, and is
empty otherwise. With ETX, `wide_way` has the slots that are too large for `way`. The other fields are scratch.
"""
SLOT_BITS = 7
LAST_WAY = (1 << SLOT_BITS) - 1  # stands for this slot and all later slots
UNSEEN = 1 << 30
UNREACHED = 1 << 62
BATCH = 16  # frames whose hops are prefetched together

compilable()(access_slot)


def update_costs(net: Any, medium: Medium | None) -> None:
    """Compute the ETX cost of all links exactly as `link_cost` does. This runs between calls of the compiled code."""
    # `cost` is empty unless routes use ETX. The last flag of `known` says that the costs are up to date.
    if len(net.cost) == 0 or net.known[-1]:
        return
    ratios = 1.0 - net.loss
    if medium is not None and medium.qualities is not None:
        working = net.link[:, L_WORKS] == WORKS
        ratios[working] *= medium.qualities(net.mean_mw[working])
    # ETX is 1 / (delivery ratio · delivery ratio of the reverse link). Adding 0.5 rounds to the nearest integer.
    net.cost[:] = PERFECT_COST / np.maximum(ratios * ratios[net.link[:, L_BACK]], LEAST_RATIO) + 0.5
    net.known[-1] = 1


@compilable()
def works(net: Any, e: Int) -> bool:
    """Return whether link e works in both directions."""
    link = net.link[e]
    return link[L_WORKS] == WORKS and net.link[link[L_BACK]][L_WORKS] == WORKS


@not_inlined
def find_usable(net: Any) -> None:
    """Fill `net.usable` for the route searches: for each link, the neighbour and its slot for the link, packed in one int.

    A link that cannot be used leads to its own node instead, so that the searches need no test for it.
    """
    for v in range(len(net.alive)):
        for e in range(net.offset[v], net.offset[v + 1]):
            w, slot = net.link[e][L_NODE], min(net.link[e][L_SLOT], LAST_WAY)
            net.usable[e] = (w if net.alive[w] and works(net, e) else v) << SLOT_BITS | slot
    # The flag behind those of the n nodes says that `usable` is up to date.
    net.known[len(net.alive)] = 1


@not_inlined
def find_routes(net: Any, goal: Int) -> None:
    """Find the hop count and the first slot from every router to `goal`, by a breadth-first search.

    best[w] holds both in one number, so that the minimum is the first slot with the fewest hops, and no branch is needed.
    """
    best, order, usable, n = net.best, net.order, net.usable, len(net.alive)
    if net.known[n] == 0:
        find_usable(net)
    # Links have costs only if routes minimise ETX instead of hops.
    if len(net.cost) > 0:
        find_cheapest(net, goal)
        return
    for v in range(n):
        best[v] = UNSEEN
    queued, i = 0, 0
    if net.alive[goal]:
        best[goal], order[0], queued = 0, goal, 1
    while i < queued:
        v = order[i]
        i += 1
        prefetch(usable, net.offset[order[min(i + 3, queued - 1)]])
        # Add one to the hop count in the upper bits, and clear the slot in the lower bits (mask LAST_WAY).
        one_hop_more = (best[v] | LAST_WAY) + 1
        for e in range(net.offset[v], net.offset[v + 1]):
            w = usable[e] >> SLOT_BITS
            previous_best = best[w]
            # w is always written to the end of the queue `order`, but stays there only if it was unseen.
            best[w], order[queued] = min(previous_best, one_hop_more | (usable[e] & LAST_WAY)), w
            queued += previous_best == UNSEEN
    hops, way = net.hops[goal], net.way[goal]
    for v in range(n):
        hops[v] = NONE if best[v] == UNSEEN else best[v] >> SLOT_BITS
        way[v] = NONE if best[v] == UNSEEN else best[v] & LAST_WAY
    net.known[goal] = 1


@not_inlined
def find_cheapest(net: Any, goal: Int) -> None:
    """Find the routes from every router to `goal` with the least ETX cost, by Dijkstra's algorithm.

    The hop counts go into `net.hops[goal]`, and the first neighbour slots into `net.way[goal]`. Among equal costs, the
    lowest slot wins. `waiting` is a binary heap of cost · n + router.
    """
    least_cost, slot, waiting, n = net.least, net.best, net.waiting, len(net.alive)
    hops, way = net.hops[goal], net.way[goal]
    for v in range(n):
        least_cost[v], hops[v], way[v] = UNREACHED, NONE, NONE
    least_cost[goal], waiting[0], heap_size = 0, goal, np.int64(net.alive[goal])
    while heap_size > 0:
        total, v = waiting[0] // n, waiting[0] % n
        heap_size -= 1
        remove_least(waiting, heap_size)
        # This heap entry is outdated, because a cheaper route to v was found after it was added.
        if total > least_cost[v]:
            continue
        hops[v] = 0
        if v != goal:
            hops[v] = hops[net.link[net.offset[v] + slot[v]][L_NODE]] + 1
            way[v] = min(slot[v], LAST_WAY)
            # `way` has only eight bits, so large slots are stored in a second table.
            if slot[v] >= LAST_WAY:
                net.wide_way[goal][v] = slot[v]
        for e in range(net.offset[v], net.offset[v + 1]):
            w, cost = net.usable[e] >> SLOT_BITS, total + net.cost[e]
            if cost == least_cost[w]:
                slot[w] = min(slot[w], net.link[e][L_SLOT])
            elif cost < least_cost[w]:
                least_cost[w], slot[w] = cost, net.link[e][L_SLOT]
                # Insert w into the heap.
                position = heap_size
                while position > 0 and waiting[(position - 1) >> 1] > cost * n + w:
                    waiting[position] = waiting[(position - 1) >> 1]
                    position = (position - 1) >> 1
                waiting[position] = cost * n + w
                heap_size += 1
    net.known[goal] = 1


@not_inlined
def remove_least(heap: Any, size: Int) -> None:
    """Replace the root of a heap of `size` numbers by its former last number, heap[size], and restore the heap order."""
    last, at = heap[size], 0
    while 2 * at + 1 < size:
        child = 2 * at + 1
        child += heap[child + 1] < heap[child]  # at most `last`, which ends the loop
        if heap[child] >= last:
            break
        heap[at] = heap[child]
        at = child
    heap[at] = last


@not_inlined
def distance(net: Any, v: Int, w: Int) -> Int:
    """Return the number of hops between the routers of two nodes, or NONE if there is no route."""
    if w < 0 or w >= len(net.alive):
        return np.int64(NONE)
    goal = net.home[w]
    if net.known[goal] == 0:
        find_routes(net, goal)
    return np.int64(net.hops[goal][net.home[v]])


@compilable()
def neighbour(net: Any, v: Int, j: Int) -> Int:
    """The node in slot j of node v; NONE if there is no such slot."""
    if v < 0 or v >= len(net.alive) or j < 0 or j >= net.offset[v + 1] - net.offset[v]:
        return np.int64(NONE)
    return np.int64(net.link[net.offset[v] + j][L_NODE])


@not_inlined
def next_slot(net: Any, v: Int, w: Int) -> Int:
    """Return the neighbour slot or access slot of v that leads towards node w, or NONE if there is no route."""
    home = net.home
    if w < 0 or w >= len(net.alive):
        return np.int64(NONE)
    # `home` has each node's router. A router reaches its clients directly, and a client sends everything to its router.
    if v == w or home[w] == v:
        return np.int64(access_slot(w))
    if home[v] != v:
        return np.int64(access_slot(home[v]))
    goal = home[w]
    if net.known[goal] == 0:
        find_routes(net, goal)
    j, first = net.way[goal][v], net.offset[v]
    # `way` stores this value for all slots from LAST_WAY on. With ETX, `wide_way` has the real slot. Otherwise it is the
    # first such slot whose neighbour is one hop closer to the goal.
    if j == LAST_WAY:
        if len(net.cost) > 0:
            return np.int64(net.wide_way[goal][v])
        hops = net.hops[goal]
        while not (works(net, first + j) and hops[net.link[first + j][L_NODE]] == hops[v] - 1):
            j += 1
    return np.int64(j)


@inlined
def prefetch_hops(net: Any) -> None:
    """Prefetch what the receivers of the next frames need to pass them on.

    A prefetch waits for the translation of its address; in a batch these waits overlap. Usually `to` is the first
    field of a message; if not, this is only useless.
    """
    head, mask = net.k[HEAD], len(net.frame_t) - 1
    # Run once for each batch of frames, and only if more than two batches are in flight.
    if head % BATCH != 0 or net.k[TAIL] - head <= 2 * BATCH:
        return
    for i in range(BATCH):
        row = net.frame[(head + BATCH + 1 + i) & mask]
        prefetch_row(net.link, net.offset[row[F_NODE]] + max(row[F_SLOT], 0))
    # The loop above prefetched the links of the batch after next. For the next batch, prefetch each receiver's state,
    # and collect in `ahead` the index of its route in the flattened table `way`.
    count = 0
    for i in range(BATCH):
        row = net.frame[(head + 1 + i) & mask]
        if row[F_SLOT] >= 0 and 0 <= row[F_FIELDS] < len(net.home):
            v = net.link[net.offset[row[F_NODE]] + row[F_SLOT]][L_NODE]
            net.ahead[count] = net.home[row[F_FIELDS]] * len(net.home) + v
            count += 1
            prefetch(net.home, v)
            prefetch(net.offset, v)
            prefetch(net.messages_by, v)
            prefetch(net.sent_by, v)
            prefetch(net.traffic[UPKEEP], v)
    for i in range(count):
        prefetch(net.way, net.ahead[i])


@not_inlined
def start_hop(net: Any, v: Int, kind: Int, w: Int, publication: Int) -> Int:
    """Return the slot through which v passes a multi-hop message of this kind on towards node w, and count the hop.

    If there is no route, record the message, with its `publication` or 0, as lost and return NONE.
    """
    j = next_slot(net, v, w)
    if j == NONE:
        record_drop(net, (net.k[SEQ], v, kind, np.int64(0)), w, np.int64(DEAD_LINK))
        if net.k[NOTING] == 1 and 1 <= publication <= net.k[PUBLICATIONS]:
            note(net, publication, (np.int64(kind), np.int64(NONE), np.int64(v), w, w, w))
    else:
        net.counts[kind] -= 1  # it is still the same message
        net.travel[kind][HOPS if j >= 0 else ACCESS] += 1
    return j
