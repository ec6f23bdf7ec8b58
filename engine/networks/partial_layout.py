"""Computes positions for the remaining nodes of a network in which only some nodes have positions."""

import math
from collections.abc import Iterable, Sequence

from engine.core.rng import Stream
from engine.networks.layout import lay_out
from engine.networks.network import Pairs
from engine.networks.regular_layout import STEP, Coordinates

Point = tuple[float, float]


def lay_out_rest(given: Sequence[Point | None], links: Pairs) -> Coordinates:
    """Return the coordinates of all nodes. The given positions are kept exactly."""
    n = len(given)
    if all(p is None for p in given):
        return lay_out(n, links)
    points: list[Point | None] = list(given)
    if any(p is None for p in given):
        adjacency: list[list[int]] = [[] for _ in range(n)]
        for i, j in links:
            adjacency[i].append(j)
            adjacency[j].append(i)
        length = _link_length(given, links)
        _join(points, adjacency, length)
        _relax(points, given, adjacency, length)
        _set_aside(points, links, length)
    placed = [p for p in points if p is not None]
    return tuple(p[0] for p in placed), tuple(p[1] for p in placed)


def _link_length(given: Sequence[Point | None], links: Pairs) -> float:
    """The typical length of a link: the median where both ends have positions, or a part of the extent."""
    lengths = sorted(
        math.dist(a, b)
        for a, b in ((given[i], given[j]) for i, j in links)
        if a is not None and b is not None
    )
    if lengths and lengths[len(lengths) // 2] > 0:
        return lengths[len(lengths) // 2]
    xs = [p[0] for p in given if p is not None]
    ys = [p[1] for p in given if p is not None]
    extent = max(max(xs) - min(xs), max(ys) - min(ys))
    return extent / math.sqrt(len(xs)) if extent > 0 else STEP


def _join(points: list[Point | None], adjacency: list[list[int]], length: float) -> None:
    """Position each node beside the mean of its neighbours, working outwards from the nodes that have positions."""
    draw = Stream(len(points), "placing")
    wave = [v for v, p in enumerate(points) if p is not None]
    while wave:
        border = sorted({w for v in wave for w in adjacency[v] if points[w] is None})
        found = []
        for v in border:
            near = [p for w in adjacency[v] if (p := points[w]) is not None]
            dx, dy = draw.uniform() - 0.5, draw.uniform() - 0.5
            size = math.sqrt(dx * dx + dy * dy) or 1.0
            reach = length if len(near) == 1 else length / 3
            mx, my = sum(p[0] for p in near) / len(near), sum(p[1] for p in near) / len(near)
            found.append((v, (mx + dx / size * reach, my + dy / size * reach)))
        for v, point in found:
            points[v] = point
        wave = border


def _relax(
    points: list[Point | None], given: Sequence[Point | None], adjacency: list[list[int]], length: float
) -> None:
    """Move the nodes without a given position, by springs along links and repulsion between close nodes."""
    free = [v for v in range(len(points)) if given[v] is None and points[v] is not None]
    rounds = 80 if len(points) <= 2_000 else 8
    near = 1.5 * length
    for r in range(rounds):
        step = 0.3 * (1 - r / rounds)
        buckets: dict[tuple[int, int], list[Point]] = {}
        for p in filter(None, points):
            buckets.setdefault((int(p[0] // near), int(p[1] // near)), []).append(p)
        for v in free:
            here = points[v]
            assert here is not None
            pull = _springs(here, filter(None, map(points.__getitem__, adjacency[v])), length)
            fx, fy = _with_repulsion(pull, here, buckets, near)
            size = math.sqrt(fx * fx + fy * fy)
            most = min(step, length / size if size else step)
            points[v] = (here[0] + fx * most, here[1] + fy * most)


def _springs(here: Point, neighbours: Iterable[Point], length: float) -> Point:
    """Return the force of springs of this length between a node and its neighbours."""
    fx = fy = 0.0
    for other in neighbours:
        dx, dy = other[0] - here[0], other[1] - here[1]
        apart = math.sqrt(dx * dx + dy * dy) or 1e-9
        pull = (apart - length) / apart
        fx, fy = fx + dx * pull, fy + dy * pull
    return fx, fy


def _with_repulsion(
    force: Point, here: Point, buckets: dict[tuple[int, int], list[Point]], near: float
) -> Point:
    """Return the force plus the repulsion of the nodes within `near`, which is also the width of a bucket."""
    fx, fy = force
    cx, cy = int(here[0] // near), int(here[1] // near)
    for bx in (cx - 1, cx, cx + 1):
        for by in (cy - 1, cy, cy + 1):
            for px, py in buckets.get((bx, by), ())[:40]:
                dx, dy = here[0] - px, here[1] - py
                apart = math.sqrt(dx * dx + dy * dy)
                if 0 < apart < near:
                    push = 0.6 * (near - apart) / apart
                    fx, fy = fx + dx * push, fy + dy * push
    return fx, fy


def _set_aside(points: list[Point | None], links: Pairs, length: float) -> None:
    """Lay out components without any given position below the others."""
    rest = [v for v, p in enumerate(points) if p is None]
    if rest:
        index = {v: k for k, v in enumerate(rest)}
        inner = tuple((index[i], index[j]) for i, j in links if i in index and j in index)
        x, y = lay_out(len(rest), inner)
        scale = length / STEP
        left = min(p[0] for p in points if p is not None) - min(x) * scale
        below = max(p[1] for p in points if p is not None) + 1.5 * length - min(y) * scale
        for k, v in enumerate(rest):
            points[v] = (left + x[k] * scale, below + y[k] * scale)
