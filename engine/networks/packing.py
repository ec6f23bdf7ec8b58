"""Finishes a layout: separates close nodes, rotates each component, and puts the components side by side."""

import math
from collections.abc import Sequence

from engine.networks.regular_layout import ASPECT

BESIDE = ((1, 0), (-1, 1), (0, 1), (1, 1))
"""Half of a bucket's eight neighbours: visiting these from every bucket sees each pair of buckets once."""

Point = tuple[float, float]


def push_apart(x: list[float], y: list[float], rounds: int, most: float = 0.42) -> list[Point]:
    """Return the positions after pushing close nodes apart, by a part of their overlap in each iteration.

    Nodes are too close below the distance `most`, or below a smaller distance if there is not enough room for all nodes.
    """
    room = min(most, 0.6 * math.sqrt(_extent(x) * _extent(y) / len(x)))
    for _ in range(rounds):
        buckets: dict[tuple[int, int], list[int]] = {}
        for i in range(len(x)):
            buckets.setdefault((int(x[i] // room), int(y[i] // room)), []).append(i)
        calm = True
        for (cx, cy), here in buckets.items():
            around = [
                j for o in ((1, 0), (-1, 1), (0, 1), (1, 1)) for j in buckets.get((cx + o[0], cy + o[1]), ())
            ]
            for k, i in enumerate(here):
                for j in here[k + 1 :] + around:
                    dx, dy = x[j] - x[i], y[j] - y[i]
                    apart = math.sqrt(dx * dx + dy * dy)
                    if apart >= room:
                        continue
                    if apart < 1e-6:
                        dx, dy, apart = 1e-3, 1e-3 * (1 + (i + j) % 3), 2e-3
                    push = 0.25 * (room - apart) / apart
                    x[i] -= dx * push
                    y[i] -= dy * push
                    x[j] += dx * push
                    y[j] += dy * push
                    calm = False
        if calm:
            break
    return list(zip(x, y, strict=True))


def _extent(values: list[float]) -> float:
    """The range of the values without outliers."""
    ordered = sorted(values)
    tail = len(ordered) // 20
    return max(ordered[-1 - tail] - ordered[tail], 1.0)


def turn_flat(points: Sequence[Point]) -> list[Point]:
    """Return the points centred, and rotated so that their longest direction is horizontal."""
    n = len(points)
    mx, my = sum(p[0] for p in points) / n, sum(p[1] for p in points) / n
    moved = [(px - mx, py - my) for px, py in points]
    xx = sum(px * px for px, _ in moved)
    yy = sum(py * py for _, py in moved)
    xy = sum(px * py for px, py in moved)
    spread = math.sqrt((xx - yy) ** 2 / 4 + xy * xy)
    if spread < 1e-9:
        return moved
    # Get the cosine and sine of the principal axis from the half-angle formulas, without trigonometry.
    cos2 = (xx - yy) / 2 / spread
    c = math.sqrt(max(0.0, (1 + cos2) / 2))
    s = math.sqrt(max(0.0, (1 - cos2) / 2)) * (1 if xy >= 0 else -1)
    return [(px * c + py * s, py * c - px * s) for px, py in moved]


def pack(parts: Sequence[Sequence[Point]]) -> list[Point]:
    """An offset for each component (largest first) so that none overlap and all fit a wide screen."""
    gap = 1.5 if len(parts) <= 20 else 0.6
    boxes = []
    for points in parts:
        left, top = min(p[0] for p in points), min(p[1] for p in points)
        boxes.append(
            (left, top, max(p[0] for p in points) - left + gap, max(p[1] for p in points) - top + gap)
        )
    widest = max(w for _, _, w, _ in boxes)
    usual = math.sqrt(sum(w * h for _, _, w, h in boxes) * ASPECT)
    tries = [_rows(boxes, max(widest, usual * (0.8 + 0.1 * k))) for k in range(8)]
    # Take the arrangement that fits the smallest picture of the desired aspect ratio.
    return min(tries, key=lambda t: max(t[1], t[2] * ASPECT))[0]


def _rows(
    boxes: Sequence[tuple[float, float, float, float]], wished: float
) -> tuple[list[Point], float, float]:
    """Arrange boxes (left, top, width, height) in rows about `wished` wide. Return their offsets, and the total size."""
    out: list[Point] = []
    top_of_row = height = column = width = y = farthest = 0.0
    for left, top, w, h in boxes:
        # Stack the box below the previous box if it fits there. Otherwise start a new column, or a new row.
        if not (width > 0 and y + h <= top_of_row + height + 1e-9 and w <= width + 1e-9):
            column += width
            y, width = top_of_row, w
            if column > 0 and column + w > wished + 1e-9:
                top_of_row += height
                y, column, height = top_of_row, 0.0, 0.0
        out.append((column - left, y - top))
        y += h
        height = max(height, y - top_of_row)
        farthest = max(farthest, column + w)
    return out, farthest, top_of_row + height
