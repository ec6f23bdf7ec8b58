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
    positions = []
    for i in range(n):
        row_index, column = divmod(i, cols)
        positions.append(((column if row_index % 2 == 0 else cols - 1 - column) * STEP, row_index * STEP))
    return _rounded(positions)


def circle(n: int) -> Coordinates:
    """Return positions on a circle, clockwise from the top."""
    radius = STEP / (2 * math.sin(math.pi / n)) if n > 2 else STEP / 2
    return _rounded([_polar(radius, 2 * math.pi * i / n) for i in range(n)])


def around(n: int) -> Coordinates:
    """Return a centre and n positions around it: on a circle, or on a golden-angle spiral if there are more than 40."""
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
    client_counts, placed = Counter(homes), Counter[int]()
    positions = []
    for home in homes:
        rank, client_count = placed[home], client_counts[home]
        placed[home] += 1
        # Up to 8 clients sit on a circle around their router. More clients fill a disc along a golden-angle spiral.
        radius = 26.0 if client_count <= 8 else 16 + 28 * math.sqrt((rank + 0.5) / client_count)
        # Turned by an eighth, so that no client lies on a link between routers.
        angle = math.pi / 4 + (
            2 * math.pi * rank / max(client_count, 4) if client_count <= 8 else rank * GOLDEN
        )
        dx, dy = _polar(radius * step / STEP, angle)
        positions.append((x[home] + dx, y[home] + dy))
    return _rounded(positions)


def _polar(radius: float, angle: float) -> tuple[float, float]:
    """Return x and y for a radius and an angle that runs clockwise from the top."""
    return radius * math.sin(angle), -radius * math.cos(angle)
