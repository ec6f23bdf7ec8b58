"""Stores the zones that one peer holds under CAN's takeover in one row of numbers.

A row has the number of zones, the number of heirs and whether the peer is leaving. The heirs follow, and then the four
edges of each zone. The zones of a row do not overlap. All functions accept a row with arbitrary values.
"""

from engine.core.declare import NONE, Ints
from engine.layers.rectangles import (
    SIDE,
    UP,
    Area,
    distance_to,
    fits,
    is_behind,
    is_near,
    overlap,
    overlaps,
    with_edge,
)

MOST_ZONES, MOST_HEIRS = 16, 16
COUNT, HEIRS, LEAVES, FIRST_HEIR = range(4)
FIRST_ZONE = FIRST_HEIR + MOST_HEIRS
ROW = str(FIRST_ZONE + 4 * MOST_ZONES)  # the axis of a row


def count(row: Ints) -> int:
    """Return the number of zones in a row."""
    # A count beyond the capacity can only come from corrupted memory.
    return row[COUNT] if row[COUNT] <= MOST_ZONES else 0


def heirs(row: Ints) -> int:
    """Return the number of heirs in a row. Heirs are the neighbours that take over the zones if their peer is lost."""
    return row[HEIRS] if row[HEIRS] <= MOST_HEIRS else 0


def zone_at(row: Ints, i: int) -> Area:
    """Return the i-th zone of a row, which stores each zone as four consecutive edge coordinates."""
    at = FIRST_ZONE + 4 * i
    return Area(row[at], row[at + 1], row[at + 2], row[at + 3])


def clear(row: list[int]) -> None:
    row[COUNT], row[HEIRS], row[LEAVES] = 0, 0, 0


def append(row: list[int], a: Area) -> None:
    """Add a zone unless it is empty. The caller makes sure that there is room."""
    i = count(row)
    if a.left < a.right and a.top < a.bottom and i < MOST_ZONES:
        for d in range(4):
            row[FIRST_ZONE + 4 * i + d] = a[d]
        row[COUNT] = i + 1


def remove(row: list[int], i: int) -> None:
    """Remove the i-th zone by moving the last zone to its index."""
    last = count(row) - 1
    for d in range(4):
        row[FIRST_ZONE + 4 * i + d] = row[FIRST_ZONE + 4 * last + d]
    row[COUNT] = last


def copy_zones(row: list[int], source: Ints) -> bool:
    """Copy the zones of `source` into `row`, and return whether that has changed the row."""
    differs = count(row) != count(source)
    for at in range(FIRST_ZONE, FIRST_ZONE + 4 * count(source)):
        differs = differs or row[at] != source[at]
        row[at] = source[at]
    row[COUNT] = count(source)
    return differs


def subtract(row: list[int], b: Area) -> bool:
    """Cut a rectangle out of the zones, if there is room for the pieces. Returns whether anything was cut."""
    is_cut = False
    for i in range(count(row) - 1, -1, -1):
        a = zone_at(row, i)
        o = overlap(a, b)
        # The zone is replaced by up to four pieces: left of, right of, above and below the intersection `o`.
        if overlaps(a, b) and (o == a or count(row) + 3 <= MOST_ZONES):
            remove(row, i)
            append(row, Area(a.left, o.left, a.top, a.bottom))
            append(row, Area(o.right, a.right, a.top, a.bottom))
            append(row, Area(o.left, o.right, a.top, o.top))
            append(row, Area(o.left, o.right, o.bottom, a.bottom))
            is_cut = True
    return is_cut


def subtract_all(row: list[int], other: Ints) -> bool:
    """Cut all zones of the row `other` out of `row`, and return whether anything was cut."""
    is_cut = False
    for i in range(count(other)):
        is_cut = subtract(row, zone_at(other, i)) or is_cut
    return is_cut


def merge_pair(row: list[int]) -> bool:
    """Merge one pair of zones that together form a rectangle, and return whether there was such a pair."""
    for i in range(count(row)):
        for k in range(i):
            a, b = zone_at(row, i), zone_at(row, k)
            for d in range(4):
                # The zones share a whole edge: edge d of a is the opposite edge, d ^ 1, of b.
                if fits(a, b, d) and fits(b, a, d ^ 1):
                    remove(row, i)
                    remove(row, k)
                    append(row, with_edge(a, d, b[d]))
                    return True
    return False


def zone_with(row: Ints, x: int, y: int) -> int:
    """Return the index of the zone that contains the position (x, y), or NONE."""
    for i in range(count(row)):
        if distance_to(zone_at(row, i), x, y) == 0:
            return i
    return NONE


def distance(row: Ints, x: int, y: int) -> int:
    """Return the Manhattan distance from the position (x, y) to the closest zone of a row."""
    least = 4 * SIDE
    for i in range(count(row)):
        least = min(least, distance_to(zone_at(row, i), x, y))
    return least


def size(row: Ints) -> int:
    """Return the total area of the zones in a row."""
    total = 0
    for i in range(count(row)):
        a = zone_at(row, i)
        total += abs((a.right - a.left) * (a.bottom - a.top))
    return min(total, SIDE * SIDE)


def are_near(row: Ints, other: Ints) -> bool:
    """Whether any two zones of these rows overlap or share a piece of an edge."""
    for i in range(count(row)):
        for k in range(count(other)):
            if is_near(zone_at(row, i), zone_at(other, k)):
                return True
    return False


def do_overlap(row: Ints, other: Ints) -> bool:
    """Whether any two zones of these rows overlap."""
    for i in range(count(row)):
        for k in range(count(other)):
            if overlaps(zone_at(row, i), zone_at(other, k)):
                return True
    return False


def outer_edge(row: Ints, d: int) -> int:
    """Return the coordinate of the outermost edge of a row's zones in direction d: LEFT, RIGHT, UP or DOWN (0 to 3)."""
    # The odd directions, RIGHT and DOWN, point towards larger coordinates.
    edge = 0 if d & 1 else SIDE
    for i in range(count(row)):
        at = row[FIRST_ZONE + 4 * i + d]
        edge = max(edge, at) if d & 1 else min(edge, at)
    return edge


def lies_behind(row: Ints, other: Ints, d: int) -> bool:
    """Whether a zone of the row `other` borders on the outermost edge of `row`'s zones in direction d."""
    edge = outer_edge(row, d)
    for i in range(count(row)):
        a = zone_at(row, i)
        for k in range(count(other) if a[d] == edge else 0):
            if is_behind(a, zone_at(other, k), d):
                return True
    return False


def covered_until(row: Ints, a: Area, d: int, at: int) -> int:
    """Find the zone in `row` that borders on edge d of rectangle `a` at the coordinate `at` along that edge.

    Return the coordinate at which that zone ends along the edge, or `at` if there is no such zone.
    """
    # `b[begin]` and `b[begin + 1]` are the ends of b along the edge: top and bottom if it is vertical, else left and right.
    begin = UP if d < UP else 0
    for i in range(count(row)):
        b = zone_at(row, i)
        if b[begin] <= at < b[begin + 1] and is_behind(a, b, d):
            return b[begin + 1]
    return at


def detached(row: Ints, first: int) -> int:
    """Return the zones that no chain of adjacent zones connects to the zone `first`, as bits."""
    # Bit i of `left` is set while zone i has not been reached. Each pass clears the zones that touch a reached zone.
    left, before = ((1 << count(row)) - 1) & ~(1 << max(first, 0)), 0
    while left != before:
        before = left
        for i in range(count(row)):
            for k in range(count(row)):
                if left >> k & 1 == 0 and is_near(zone_at(row, i), zone_at(row, k)):
                    left &= ~(1 << i)
    return left
