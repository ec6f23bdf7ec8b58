"""Finishes a layout: separates close nodes, rotates each component, and puts the components side by side."""

import math
from collections.abc import Sequence

from engine.core.ordered_sum import ordered_sum
from engine.networks.regular_layout import ASPECT

BESIDE = ((1, 0), (-1, 1), (0, 1), (1, 1))
"""Half of a bucket's eight neighbours: visiting these from every bucket sees each pair of buckets once."""

Point = tuple[float, float]


def push_apart(x: list[float], y: list[float], rounds: int, most: float = 0.42) -> list[Point]:
    """Return the positions after pushing close nodes apart, by a part of their overlap in each iteration.

    Nodes are too close below the distance `most`, or below a smaller distance if there is not enough room for all nodes.
    """
    min_distance = min(most, 0.6 * math.sqrt(_extent(x) * _extent(y) / len(x)))
    for _ in range(rounds):
        # Sort the nodes into a grid, so that only nodes in the same or adjacent cells are compared.
        buckets: dict[tuple[int, int], list[int]] = {}
        for i in range(len(x)):
            buckets.setdefault((int(x[i] // min_distance), int(y[i] // min_distance)), []).append(i)
        is_settled = True
        for (cx, cy), cell_nodes in buckets.items():
            # Taking four of the eight adjacent cells visits each pair of cells once.
            adjacent_nodes = [
                j for o in ((1, 0), (-1, 1), (0, 1), (1, 1)) for j in buckets.get((cx + o[0], cy + o[1]), ())
            ]
            for k, i in enumerate(cell_nodes):
                for j in cell_nodes[k + 1 :] + adjacent_nodes:
                    dx, dy = x[j] - x[i], y[j] - y[i]
                    distance = math.sqrt(dx * dx + dy * dy)
                    if distance >= min_distance:
                        continue
                    # Nodes at the same position have no direction between them, so choose one deterministically.
                    if distance < 1e-6:
                        dx, dy, distance = 1e-3, 1e-3 * (1 + (i + j) % 3), 2e-3
                    push = 0.25 * (min_distance - distance) / distance
                    x[i] -= dx * push
                    y[i] -= dy * push
                    x[j] += dx * push
                    y[j] += dy * push
                    is_settled = False
        if is_settled:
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
    mean_x, mean_y = ordered_sum(p[0] for p in points) / n, ordered_sum(p[1] for p in points) / n
    centred = [(px - mean_x, py - mean_y) for px, py in points]
    # The second moments of the points determine their principal axis.
    xx = ordered_sum(px * px for px, _ in centred)
    yy = ordered_sum(py * py for _, py in centred)
    xy = ordered_sum(px * py for px, py in centred)
    anisotropy = math.sqrt((xx - yy) ** 2 / 4 + xy * xy)
    # The points extend equally in all directions, so no rotation is better than another.
    if anisotropy < 1e-9:
        return centred
    # Get the cosine and sine of the principal axis from the half-angle formulas, without trigonometry.
    cos2 = (xx - yy) / 2 / anisotropy
    cosine = math.sqrt(max(0.0, (1 + cos2) / 2))
    sine = math.sqrt(max(0.0, (1 - cos2) / 2)) * (1 if xy >= 0 else -1)
    return [(px * cosine + py * sine, py * cosine - px * sine) for px, py in centred]


def pack(parts: Sequence[Sequence[Point]]) -> list[Point]:
    """Return an offset for each component's points (largest first), so that none overlap and all fit a wide screen."""
    gap = 1.5 if len(parts) <= 20 else 0.6
    # Each bounding box is (left, top, width, height), and includes a gap to the next box.
    boxes = []
    for points in parts:
        left, top = min(p[0] for p in points), min(p[1] for p in points)
        boxes.append(
            (left, top, max(p[0] for p in points) - left + gap, max(p[1] for p in points) - top + gap)
        )
    widest = max(w for _, _, w, _ in boxes)
    ideal_width = math.sqrt(ordered_sum(w * h for _, _, w, h in boxes) * ASPECT)
    # Try row widths from 0.8 to 1.5 times the ideal width. Each result is (offsets, total width, total height).
    arrangements = [_rows(boxes, max(widest, ideal_width * (0.8 + 0.1 * k))) for k in range(8)]
    # Take the arrangement that fits the smallest picture of the desired aspect ratio.
    return min(arrangements, key=lambda t: max(t[1], t[2] * ASPECT))[0]


def _rows(
    boxes: Sequence[tuple[float, float, float, float]], wished: float
) -> tuple[list[Point], float, float]:
    """Arrange boxes (left, top, width, height) in rows about `wished` wide. Return their offsets, and the total size."""
    offsets: list[Point] = []
    top_of_row = row_height = column_left = column_width = y = total_width = 0.0
    for left, top, w, h in boxes:
        # Stack the box below the previous box if it fits there. Otherwise start a new column, or a new row.
        if not (column_width > 0 and y + h <= top_of_row + row_height + 1e-9 and w <= column_width + 1e-9):
            column_left += column_width
            y, column_width = top_of_row, w
            if column_left > 0 and column_left + w > wished + 1e-9:
                top_of_row += row_height
                y, column_left, row_height = top_of_row, 0.0, 0.0
        offsets.append((column_left - left, y - top))
        y += h
        row_height = max(row_height, y - top_of_row)
        total_width = max(total_width, column_left + w)
    return offsets, total_width, top_of_row + row_height
