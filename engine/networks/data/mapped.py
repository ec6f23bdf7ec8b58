"""Draws a real mesh network by spreading its geography out until the city centre and the hubs are readable.

On a true map, a city mesh is one dense blot with a few distant outliers. Each component is therefore drawn by itself.
Every node gets an anchor from the ranks of its latitude and longitude, mixed with its compressed distance from the
centre, so north stays at the top. Springs along links, repulsion among close nodes and a weak pull towards the anchors
then settle the drawing. Hubs get the room that their leaves need.

This takes minutes for the largest network, so it runs only when the built-in data is generated.
"""

import math
from collections.abc import Sequence

import networkx as nx

from engine.core.ordered_sum import ordered_sum
from engine.core.rng import Stream
from engine.networks.packing import BESIDE, push_apart
from engine.networks.regular_layout import ASPECT

Point = tuple[float, float]


def draw_mapped(
    adjacency: Sequence[Sequence[int]], where: Sequence[Point | None], rounds: int = 300
) -> list[Point]:
    """Return drawing positions for one connected component, by a force-directed layout that follows its geography.

    `where` has each node's map coordinates, or None. The result gives each node about 1 × 1 of room.
    """
    n = len(adjacency)
    if n == 1:
        return [(0.0, 0.0)]
    # The anchors lie wider than the picture, because repulsion alone would make a disc.
    width = math.sqrt(n * ASPECT * 1.6)
    height = n / width
    anchors = _anchors(adjacency, where, width, height)
    x, y = [p[0] for p in anchors], [p[1] for p in anchors]
    has_coordinates = [p is not None for p in where]
    degree = [len(a) for a in adjacency]
    for r in range(rounds):
        # The longest move of a node, which shrinks with each iteration.
        longest_move = 1.2 * (1 - r / rounds) ** 1.5 + 0.02
        fx, fy = _repulsion(x, y, degree)
        for v in range(n):
            for w in adjacency[v]:
                dx, dy = x[w] - x[v], y[w] - y[v]
                distance = math.sqrt(dx * dx + dy * dy)
                # A hub's link may be long: its leaves need a disc, not a point.
                length = 1.0 + 0.35 * math.sqrt(max(degree[v], degree[w]))
                pull = 0.5 * distance / length / math.sqrt(min(degree[v], degree[w]))
                fx[v], fy[v] = fx[v] + dx * pull, fy[v] + dy * pull
            # Nodes with real coordinates are pulled harder towards their point on the map.
            anchor_pull = 0.2 if has_coordinates[v] else 0.02
            fx[v] += (anchors[v][0] - x[v]) * anchor_pull
            fy[v] += (anchors[v][1] - y[v]) * anchor_pull
        for v in range(n):
            # Move the node along its net force, but no farther than the longest move.
            force = math.sqrt(fx[v] ** 2 + fy[v] ** 2)
            step = min(0.12 * force, longest_move) / force if force > 0 else 0.0
            x[v] += fx[v] * step
            y[v] += fy[v] * step
    # Finally separate nodes that are closer than 0.62, in at most 60 iterations.
    return push_apart(x, y, 60, 0.62)


def _repulsion(x: list[float], y: list[float], degree: Sequence[int]) -> tuple[list[float], list[float]]:
    """Return the forces by which nodes up to five units apart repel each other. Hubs push harder."""
    reach = 5.0
    n = len(x)
    fx, fy = [0.0] * n, [0.0] * n
    mass = [1 + 0.12 * min(d, 40) for d in degree]
    # Sort the nodes into a grid of cells as wide as the reach, so that only nearby pairs are compared.
    buckets: dict[tuple[int, int], list[int]] = {}
    for v in range(n):
        buckets.setdefault((int(x[v] // reach), int(y[v] // reach)), []).append(v)
    for (cx, cy), cell_nodes in buckets.items():
        # BESIDE has half of the eight adjacent cells, so that each pair of cells is visited once.
        adjacent_nodes = [j for o in BESIDE for j in buckets.get((cx + o[0], cy + o[1]), ())]
        for k, i in enumerate(cell_nodes):
            xi, yi, mi = x[i], y[i], mass[i]
            for j in cell_nodes[k + 1 :] + adjacent_nodes:
                dx, dy = x[j] - xi, y[j] - yi
                squared_distance = dx * dx + dy * dy + 1e-4
                if squared_distance < reach * reach:
                    # The force fades to 0 at the reach.
                    push = mi * mass[j] * (1 / squared_distance - 1 / (reach * reach))
                    dx, dy = dx * push, dy * push
                    fx[i], fy[i] = fx[i] - dx, fy[i] - dy
                    fx[j], fy[j] = fx[j] + dx, fy[j] + dy
    return fx, fy


def _anchors(
    adjacency: Sequence[Sequence[int]], where: Sequence[Point | None], width: float, height: float
) -> list[Point]:
    """Return the point towards which each node is pulled, within width × height around the origin, y downwards.

    Nodes with map coordinates in `where` are spread over that area. The others follow in breadth-first order, each near
    the mean of its neighbours that already have a point.
    """
    located = [v for v, p in enumerate(where) if p is not None]
    points: list[Point | None] = [None] * len(where)
    if located:
        xs = _spread([where[v][0] for v in located], width)  # type: ignore[index]
        ys = _spread([-where[v][1] for v in located], height)  # type: ignore[index]
        for v, px, py in zip(located, xs, ys, strict=True):
            points[v] = (px, py)
    stream = Stream(len(where), "mapped")
    # If no node has map coordinates, start with node 0 at the origin.
    starts = located or [0]
    points[starts[0]] = points[starts[0]] or (0.0, 0.0)
    _, *layers = nx.bfs_layers(nx.from_dict_of_lists(dict(enumerate(adjacency))), starts)
    for layer in layers:
        neighbour_points = {
            v: [p for w in adjacency[v] if (p := points[w]) is not None] for v in sorted(layer)
        }
        for v, around in neighbour_points.items():
            mx, my = (ordered_sum(p[a] for p in around) / len(around) for a in (0, 1))
            points[v] = (mx + stream.uniform() - 0.5, my + stream.uniform() - 0.5)
    return [p for p in points if p is not None]


def _spread(values: list[float], length: float) -> list[float]:
    """Spread the values over about `length`, partly by rank and partly by compressed distance from the median."""
    n = len(values)
    order = sorted(range(n), key=lambda i: (values[i], i))
    rank = [0.0] * n
    # Ranks are scaled to lie between -0.5 and 0.5.
    for k, i in enumerate(order):
        rank[i] = (k + 0.5) / n - 0.5
    median = values[order[n // 2]]
    # Measure distances from the median in units of their 70th percentile. asinh then compresses the large distances,
    # and the 97th percentile of the results sets the scale.
    typical_distance = sorted(abs(v - median) for v in values)[int(n * 0.7)] or 1.0
    compressed = [math.asinh((v - median) / typical_distance) for v in values]
    near_maximum = sorted(abs(s) for s in compressed)[int(n * 0.97)] or 1.0
    # Mix 60 % of the rank with 40 % of the compressed distance, which is clamped for outliers.
    return [
        length * (0.6 * r + 0.4 * max(-0.6, min(0.6, 0.5 * s / near_maximum)))
        for r, s in zip(rank, compressed, strict=True)
    ]
