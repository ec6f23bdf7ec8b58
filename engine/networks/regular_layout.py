"""Computes the positions of regular networks, such as rows, circles and lattices. Neighbours are about 100 apart."""

import math
from collections import Counter
from collections.abc import Sequence

Coordinates = tuple[tuple[float, ...], tuple[float, ...]]
STEP = 100.0
ASPECT = 1.3
"""Width over height of the picture, roughly."""
GOLDEN = math.pi * (3 - math.sqrt(5))


def _rounded(pairs: Sequence[tuple[float, float]]) -> Coordinates:
    # Two decimals: no picture shows more, and mathematical libraries may differ in the sixteenth.
    return tuple(round(x, 2) for x, _ in pairs), tuple(round(y, 2) for _, y in pairs)


def row(n: int) -> Coordinates:
    """Return positions in a straight row. A long row winds back and forth, so that it stays readable."""
    if n <= 24:
        return _rounded([(i * STEP, 0.0) for i in range(n)])
    cols = max(2, round(math.sqrt(n * ASPECT)))
    out = []
    for i in range(n):
        r, c = divmod(i, cols)
        out.append(((c if r % 2 == 0 else cols - 1 - c) * STEP, r * STEP))
    return _rounded(out)


def circle(n: int) -> Coordinates:
    """Return positions on a circle, clockwise from the top."""
    radius = STEP / (2 * math.sin(math.pi / n)) if n > 2 else STEP / 2
    return _rounded([_polar(radius, 2 * math.pi * i / n) for i in range(n)])


def around(n: int) -> Coordinates:
    """Return a centre and n positions around it: on a circle, or spread over a disc if there are many."""
    if n <= 40:
        radius = max(2 * STEP, 0.5 * STEP * n / math.pi)
        return _rounded([(0.0, 0.0), *(_polar(radius, 2 * math.pi * i / n) for i in range(n))])
    return _rounded(
        [(0.0, 0.0), *(_polar(STEP * (1 + math.sqrt(i + 1)) * 0.6, i * GOLDEN) for i in range(n))]
    )


def lattice(n: int, cols: int) -> Coordinates:
    """Return n positions in rows of `cols` positions."""
    return _rounded([(i % cols * STEP, i // cols * STEP) for i in range(n)])


def around_homes(x: Sequence[float], y: Sequence[float], homes: Sequence[int], step: float) -> Coordinates:
    """Return a position for each client near its router in `homes`. The routers are about `step` apart."""
    crowd, placed = Counter(homes), Counter[int]()
    out = []
    for home in homes:
        k, m = placed[home], crowd[home]
        placed[home] += 1
        radius = 26.0 if m <= 8 else 16 + 28 * math.sqrt((k + 0.5) / m)
        # Turned by an eighth, so that no client lies on a link between routers.
        angle = math.pi / 4 + (2 * math.pi * k / max(m, 4) if m <= 8 else k * GOLDEN)
        dx, dy = _polar(radius * step / STEP, angle)
        out.append((x[home] + dx, y[home] + dy))
    return _rounded(out)


def _polar(radius: float, angle: float) -> tuple[float, float]:
    """Return x and y for a radius and an angle that runs clockwise from the top."""
    return radius * math.sin(angle), -radius * math.cos(angle)
