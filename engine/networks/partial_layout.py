"""Computes positions for the remaining nodes of a network in which only some nodes have positions."""

import math
from collections.abc import Iterable, Sequence

from engine.core.ordered_sum import ordered_sum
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
        # Put nodes beside their positioned neighbours, and improve the result with springs. Components without any
        # given position go below the others.
        link_length = _link_length(given, links)
        _join(points, adjacency, link_length)
        _relax(points, given, adjacency, link_length)
        _set_aside(points, links, link_length)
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
    # If no link has a usable length, estimate the spacing as if the positioned nodes were spread evenly over a square.
    xs = [p[0] for p in given if p is not None]
    ys = [p[1] for p in given if p is not None]
    extent = max(max(xs) - min(xs), max(ys) - min(ys))
    return extent / math.sqrt(len(xs)) if extent > 0 else STEP


def _join(points: list[Point | None], adjacency: list[list[int]], length: float) -> None:
    """Position each node beside the mean of its neighbours, working outwards from the nodes that have positions."""
    stream = Stream(len(points), "placing")
    frontier = [v for v, p in enumerate(points) if p is not None]
    while frontier:
        next_frontier = sorted({w for v in frontier for w in adjacency[v] if points[w] is None})
        placements = []
        for v in next_frontier:
            neighbour_points = [p for w in adjacency[v] if (p := points[w]) is not None]
            # Move away from the mean in a random direction: by a whole link `length` from a single neighbour, or else less.
            dx, dy = stream.uniform() - 0.5, stream.uniform() - 0.5
            norm = math.sqrt(dx * dx + dy * dy) or 1.0
            offset = length if len(neighbour_points) == 1 else length / 3
            mx, my = (
                ordered_sum(p[0] for p in neighbour_points) / len(neighbour_points),
                ordered_sum(p[1] for p in neighbour_points) / len(neighbour_points),
            )
            placements.append((v, (mx + dx / norm * offset, my + dy / norm * offset)))
        # The positions are stored only here, so that the nodes of one frontier do not influence each other.
        for v, point in placements:
            points[v] = point
        frontier = next_frontier


def _relax(
    points: list[Point | None], given: Sequence[Point | None], adjacency: list[list[int]], length: float
) -> None:
    """Move the nodes without a given position, by springs along links and repulsion between close nodes."""
    movable = [v for v in range(len(points)) if given[v] is None and points[v] is not None]
    rounds = 80 if len(points) <= 2_000 else 8
    repulsion_range = 1.5 * length
    for r in range(rounds):
        step = 0.3 * (1 - r / rounds)
        # Sort the positions into a grid, so that repulsion needs to look only at adjacent cells.
        buckets: dict[tuple[int, int], list[Point]] = {}
        for p in filter(None, points):
            buckets.setdefault((int(p[0] // repulsion_range), int(p[1] // repulsion_range)), []).append(p)
        for v in movable:
            position = points[v]
            assert position is not None
            pull = _springs(position, filter(None, map(points.__getitem__, adjacency[v])), length)
            fx, fy = _with_repulsion(pull, position, buckets, repulsion_range)
            force = math.sqrt(fx * fx + fy * fy)
            # Move by the shrinking share `step` of the force, but by at most one link length.
            factor = min(step, length / force if force else step)
            points[v] = (position[0] + fx * factor, position[1] + fy * factor)


def _springs(here: Point, neighbours: Iterable[Point], length: float) -> Point:
    """Return the force of springs of this length between a node and its neighbours."""
    fx = fy = 0.0
    for other in neighbours:
        dx, dy = other[0] - here[0], other[1] - here[1]
        distance = math.sqrt(dx * dx + dy * dy) or 1e-9
        pull = (distance - length) / distance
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
            # At most 40 nodes of a bucket count, which bounds the work in crowded areas.
            for px, py in buckets.get((bx, by), ())[:40]:
                dx, dy = here[0] - px, here[1] - py
                distance = math.sqrt(dx * dx + dy * dy)
                # The distance 0 excludes the node itself, which is also in its bucket.
                if 0 < distance < near:
                    push = 0.6 * (near - distance) / distance
                    fx, fy = fx + dx * push, fy + dy * push
    return fx, fy


def _set_aside(points: list[Point | None], links: Pairs, length: float) -> None:
    """Lay out components without any given position below the others."""
    unplaced = [v for v, p in enumerate(points) if p is None]
    if unplaced:
        local_index = {v: k for k, v in enumerate(unplaced)}
        local_links = tuple(
            (local_index[i], local_index[j]) for i, j in links if i in local_index and j in local_index
        )
        x, y = lay_out(len(unplaced), local_links)
        # Scale their drawing to the link `length`, align its left edge with the others, and leave a gap of 1.5 links.
        scale = length / STEP
        offset_x = min(p[0] for p in points if p is not None) - min(x) * scale
        offset_y = max(p[1] for p in points if p is not None) + 1.5 * length - min(y) * scale
        for k, v in enumerate(unplaced):
            points[v] = (offset_x + x[k] * scale, offset_y + y[k] * scale)
