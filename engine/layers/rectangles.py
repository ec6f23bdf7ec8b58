"""Provides the geometry of the rectangles that tile an area, and two rules for cutting a rectangle between positions."""

from typing import NamedTuple

SIDE = 1 << 20
LEFT, RIGHT, UP, DOWN = range(4)  # the opposite of d is d ^ 1


class Area(NamedTuple):
    """A rectangle: from left and top up to, but without, right and bottom. `area[d]` is its edge in direction d."""

    left: int
    right: int
    top: int
    bottom: int


def shared(a: int, b: int, c: int, d: int) -> int:
    """Return the length of the overlap of the intervals a … b and c … d. A negative result is the gap between them."""
    return min(b, d) - max(a, c)


def is_behind(a: Area, b: Area, d: int) -> bool:
    """Whether b borders on edge d (LEFT, RIGHT, UP or DOWN) of a. Touching at a corner is not enough."""
    # d ^ 1 is the opposite edge. If d < UP, the edge is vertical, so the rectangles must overlap along y.
    if b[d ^ 1] != a[d]:
        return False
    return (
        shared(a.top, a.bottom, b.top, b.bottom) > 0
        if d < UP
        else shared(a.left, a.right, b.left, b.right) > 0
    )


def is_near(a: Area, b: Area) -> bool:
    """Whether two rectangles overlap or share a piece of an edge: their peers have to know each other."""
    across, along = shared(a.left, a.right, b.left, b.right), shared(a.top, a.bottom, b.top, b.bottom)
    return across >= 0 and along >= 0 and across + along > 0


def overlap(a: Area, b: Area) -> Area:
    """Return the intersection of two rectangles."""
    return Area(max(a.left, b.left), min(a.right, b.right), max(a.top, b.top), min(a.bottom, b.bottom))


def overlaps(a: Area, b: Area) -> bool:
    """Whether two rectangles have more in common than an edge."""
    return shared(a.left, a.right, b.left, b.right) > 0 and shared(a.top, a.bottom, b.top, b.bottom) > 0


def fits(a: Area, b: Area, d: int) -> bool:
    """Whether b borders on the whole length of edge d of a."""
    # Indices `begin` and `begin + 1` are the ends of the edge: top and bottom if it is vertical, else left and right.
    begin = UP if d < UP else LEFT
    return is_behind(a, b, d) and b[begin] <= a[begin] and a[begin + 1] <= b[begin + 1]


def with_edge(a: Area, d: int, at: int) -> Area:
    """Return the rectangle with its edge d moved to the coordinate `at`."""
    return Area(
        at if d == LEFT else a.left,
        at if d == RIGHT else a.right,
        at if d == UP else a.top,
        at if d == DOWN else a.bottom,
    )


def distance_to(a: Area, x: int, y: int) -> int:
    """Return the Manhattan distance from the position (x, y) to a rectangle, which is 0 inside it."""
    return max(a.left - x, x - a.right + 1, 0) + max(a.top - y, y - a.bottom + 1, 0)


def line(a: int, b: int) -> int:
    """Return the coordinate of the first cut that separates a and b when an axis is halved repeatedly.

    That is the larger coordinate with all bits cleared that are below the highest bit in which the two differ.
    """
    # The shifts copy the highest differing bit into all lower bits.
    differing = a ^ b
    differing |= differing >> 1
    differing |= differing >> 2
    differing |= differing >> 4
    differing |= differing >> 8
    differing |= differing >> 16
    return max(a, b) & ~(differing >> 1)


def cut(area: Area, x: int, y: int, other_x: int, other_y: int) -> Area:
    """Shrink the zone `area` of a peer at (x, y) so that it ends at the dividing line to a peer at (other_x, other_y).

    That line is the first to separate the two positions when the whole area is halved repeatedly, along x and y in turn.
    """
    left, right, top, bottom = area.left, area.right, area.top, area.bottom
    dx, dy = x ^ other_x, y ^ other_y
    if dx < dy and dx < dx ^ dy:  # the highest differing bit is one of y; if both have it, x is cut first
        at = line(y, other_y)
        if y > other_y:
            top = max(top, at)
        else:
            bottom = min(bottom, at)
    elif dx != 0:
        at = line(x, other_x)
        if x > other_x:
            left = max(left, at)
        else:
            right = min(right, at)
    return Area(left, right, top, bottom)


def halve(area: Area, x: int, y: int, other_x: int, other_y: int) -> Area:
    """Cut a rectangle half-way between two positions, across its longer side, and return the part that contains (x, y).

    If the positions differ only along the other axis, the cut crosses that axis. If they are equal, nothing is cut.
    """
    left, right, top, bottom = area
    is_wide = right - left >= bottom - top
    if x != other_x and (is_wide or y == other_y):
        at = (x + other_x + 1) // 2
        return Area(left, at, top, bottom) if x < other_x else Area(at, right, top, bottom)
    if y != other_y:
        at = (y + other_y + 1) // 2
        return Area(left, right, top, at) if y < other_y else Area(left, right, at, bottom)
    return area
