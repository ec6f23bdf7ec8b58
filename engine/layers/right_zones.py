"""Computes the ground truth for the judge of the zones: each peer's correct zone and number of contacts.

Peers are sorted by position first, so that each peer is compared with only some of the others.
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Column, Int, Ints, NodeId
from engine.layers.holdings import FIRST_ZONE, are_near, count, do_overlap, outer_edge
from engine.layers.rectangles import LEFT, RIGHT, SIDE, Area, cut, is_near, overlaps
from engine.layers.sorting import sort_nodes
from engine.layers.truth import Truth
from engine.layers.zone_state import JOINED, PLACES, ZonesState, place_of, takes_over, zone_of

BITS = SIDE.bit_length()  # of one coordinate


class RightZones(NamedTuple):
    """The correct zones, which follow from the peers' positions. With `zones = joined`, they are the actual zones."""

    x: Annotated[Column[int], Int("position it was computed for", NONE, SIDE, NONE)]
    y: Annotated[Column[int], Int("position it was computed for", NONE, SIDE, NONE)]
    part: Annotated[Column[int], Int("component it was computed for", NONE, "n", NONE)]
    left: Annotated[Column[int], Int("left edge", 0, SIDE)]
    right: Annotated[Column[int], Int("right edge", 0, SIDE)]
    top: Annotated[Column[int], Int("upper edge", 0, SIDE)]
    bottom: Annotated[Column[int], Int("lower edge", 0, SIDE)]
    needed: Annotated[Column[int], Int("contacts that it should have", 0, "n")]
    clashes: Annotated[Column[int], Int("those of them whose zones do not fit its own", 0, "n")]
    key: Annotated[
        Column[int], Int("its index in Z-order, or a checksum of the zones that it holds", 0, 1 << 2 * BITS)
    ]
    order: Annotated[Column[int], NodeId("nodes, sorted")]


def part_of(st: ZonesState, truth: Truth, node: int) -> int:
    """Return the partition that a peer is in, or NONE if the node is not a peer, or it or its router has failed."""
    if st.zones.is_peer[node] == 1 and truth.alive[node] == 1:
        return truth.part[st.zones.home[node]]
    return NONE


def are_connected(st: ZonesState, truth: Truth, node: int, other: int) -> bool:
    """Whether node and other are peers whose messages reach each other."""
    part = part_of(st, truth, node)
    return node != other and part != NONE and part == part_of(st, truth, other)


def right_zone(truth: Any, v: int) -> Area:
    """The zone that node v should have."""
    right = truth.zones
    return Area(right.left[v], right.right[v], right.top[v], right.bottom[v])


def is_needed(truth: Any, v: int, w: int) -> bool:
    """Whether peers v and w must know each other: they share a partition, and their correct zones touch or overlap."""
    part = truth.zones.part
    if v == w or part[v] == NONE or part[v] != part[w]:
        return False
    return is_near(right_zone(truth, v), right_zone(truth, w))


def update(st: ZonesState, truth: Any) -> bool:
    """Recompute the correct zones and contact counts if anything that they depend on has changed. Return whether it has.

    They depend on each peer's position and partition, and with `zones = joined` on its actual zones.
    """
    right, n, changed = truth.zones, st.env.n, False
    for v in range(n):
        x, y = place_of(st, v)
        part = part_of(st, truth, v)
        changed = changed or right.x[v] != x or right.y[v] != y or right.part[v] != part
        right.x[v], right.y[v], right.part[v] = x, y, part
        # With `zones = joined`, the zones depend on the order of joining, so the actual zones serve as the reference.
        if st.par.zones == JOINED and st.zones.is_peer[v] == 1:
            if takes_over(st):
                key = checksum(st.zones.held[v])
                changed, right.key[v] = changed or right.key[v] != key, key
            else:
                changed = changed or right_zone(truth, v) != zone_of(st, v)
    if not changed:
        return False
    if takes_over(st):
        count_neighbours(st, truth)
        return True
    for v in range(n):
        right.key[v] = z_order(right.x[v], right.y[v]) if st.par.zones == PLACES else 0
    sort_nodes(right.order, right.key, n)
    # With `zones = places`, a peer's zone follows from the peers before and after it in Z-order.
    for i in range(n):
        v = right.order[i]
        zone = zone_of(st, v) if st.par.zones == JOINED else zone_by_places(right, i, n)
        right.left[v], right.right[v] = zone.left, zone.right
        right.top[v], right.bottom[v] = zone.top, zone.bottom
    count_contacts(truth, n)
    return True


def checksum(row: Ints) -> int:
    """Return a checksum of the zones in a row."""
    key = 0
    for at in range(FIRST_ZONE, FIRST_ZONE + 4 * count(row)):
        key = (key * 1_048_583 + row[at] + 1) % ((1 << 40) - 87)
    return key


def count_neighbours(st: ZonesState, truth: Any) -> None:
    """Count for each peer the peers with adjacent zones (`needed`), and those with conflicting zones (`clashes`).

    This is the left-to-right sweep of `count_contacts`, for peers that may hold several zones. Zones conflict if they
    overlap, or if peers at the same position hold different zones.
    """
    right, held, n = truth.zones, st.zones.held, st.env.n
    for v in range(n):
        right.needed[v], right.clashes[v] = 0, 0
        right.left[v], right.right[v] = outer_edge(held[v], LEFT), outer_edge(held[v], RIGHT)
    sort_nodes(right.order, right.left, n)
    for i in range(n):
        v = right.order[i]
        for k in range(i + 1, n if right.part[v] != NONE else 0):
            w = right.order[k]
            # The peers are sorted by their left edges, so no later peer can touch v either.
            if right.left[w] > right.right[v]:
                break
            if right.part[w] == right.part[v] and are_near(held[v], held[w]):
                is_mate = right.x[w] == right.x[v] and right.y[w] == right.y[v]
                clash = right.key[v] != right.key[w] if is_mate else do_overlap(held[v], held[w])
                right.needed[v] += 1
                right.needed[w] += 1
                right.clashes[v] += clash
                right.clashes[w] += clash


def z_order(x: int, y: int) -> int:
    """Return the Z-order index of a position: its bits interleaved, x before y, in the order of the halving cuts."""
    key = 0
    for bit in range(BITS - 1, -1, -1):
        key = key << 2 | (x >> bit & 1) << 1 | y >> bit & 1
    return key


def zone_by_places(right: Any, i: int, n: int) -> Area:
    """Return the zone of the i-th node in Z-order, as it follows from the peers' positions.

    Peers before it cut on the left and at the top, those after it on the other two sides. The first cut on a side is the
    closest.
    """
    v, zone = right.order[i], Area(0, SIDE, 0, SIDE)
    for step in (-1, 1):
        k = i + step
        while right.part[v] != NONE and 0 <= k < n:
            w = right.order[k]
            if right.part[w] == right.part[v]:
                zone = cut(zone, right.x[v], right.y[v], right.x[w], right.y[w])
            # Stop when both sides that this direction can cut have moved in from the border of the area.
            if min(zone.left, zone.top) > 0 if step < 0 else max(zone.right, zone.bottom) < SIDE:
                break
            k += step
    return zone


def count_contacts(truth: Any, n: int) -> None:
    """Count the contacts that each peer must have, and how many of them clash with it, in a sweep from left to right.

    Zones clash if they overlap. The zones of peers at the same position clash if they differ.
    """
    right = truth.zones
    for v in range(n):
        right.needed[v], right.clashes[v] = 0, 0
    sort_nodes(right.order, right.left, n)
    for i in range(n):
        v = right.order[i]
        for k in range(i + 1, n if right.part[v] != NONE else 0):
            w = right.order[k]
            # The peers are sorted by their left edges, so no later peer can touch v either.
            if right.left[w] > right.right[v]:
                break
            if right.top[w] <= right.bottom[v] and right.top[v] <= right.bottom[w] and is_needed(truth, v, w):
                mine, theirs = right_zone(truth, v), right_zone(truth, w)
                is_mate = right.x[w] == right.x[v] and right.y[w] == right.y[v]
                clash = mine != theirs if is_mate else overlaps(mine, theirs)
                right.needed[v] += 1
                right.needed[w] += 1
                right.clashes[v] += clash
                right.clashes[w] += clash
