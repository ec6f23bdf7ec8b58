"""Decides whether two positions are within range of each other. Every such comparison is defined here.

Floating-point numbers hold most decimal fractions only approximately, so 3.6 - 2.4 is slightly more than 1.2. This error
grows with the coordinates, and so does the tolerance: it is 0.1 nm at 1 km from the origin, and 1 µm at the limit of
10,000 km. `frontend/src/setup/network/reach.ts` applies the same rule to the preview of a network.
"""

from collections.abc import Iterable, Sequence

TOLERANCE = 1e-13
"""A share of the range plus the largest coordinate. It covers coordinates that were written with 15 digits."""


def widened(range_m: float, coordinates: Iterable[float]) -> float:
    """Return the range plus the tolerance for rounding errors in positions with these coordinates."""
    return range_m + TOLERANCE * (range_m + max(map(abs, coordinates), default=0.0))


def is_within(a: Sequence[float], b: Sequence[float], range_m: float) -> bool:
    """Whether two positions, each x, y and z, are at most `range_m` apart."""
    dx, dy, dz = a[0] - b[0], a[1] - b[1], a[2] - b[2]
    reach = widened(range_m, (*a, *b))
    return dx * dx + dy * dy + dz * dz <= reach * reach
