"""Computes readable positions for the nodes of a network that has none. The result is deterministic.

Theory of operation. A good drawing of a mesh shows hop distances as distances (stress). Per component:

1. *Pivots.* A few nodes spread over the graph; hop distances from them to everything give a first drawing by
   classical scaling (PivotMDS).
2. *Stress by gradient steps.* Each term is a pair of nodes with a target distance; visiting the terms with a
   shrinking step width settles the drawing in some twenty iterations. Small graphs use all pairs; larger ones
   links, pivot pairs and some two-hop pairs, so that the work stays below a million steps at any size.
3. *Distance.* Nodes closer than a fraction of a link push each other away, so that siblings do not
   coincide.

Then each component is turned to lie flat, components are packed side by side, and everything is scaled to
links of about 100. Only + - * / and square roots are used, which are exact everywhere: same graph, same
drawing.

Sources: Brandes, Pich: Eigensolver methods for progressive multidimensional scaling of large data (2006);
Zheng, Pawar, Goodman: Graph drawing by stochastic gradient descent (2018); Ortmann, Klimenta, Brandes: A
sparse stress model (2017).
"""

import math
from collections.abc import Sequence

from engine.core.ordered_sum import ordered_sum
from engine.core.rng import Stream
from engine.networks.network import Pairs, components, hops_from
from engine.networks.packing import pack, push_apart, turn_flat
from engine.networks.regular_layout import STEP, Coordinates

ALL_PAIRS = 70_000
"""All pairs of nodes are terms while the size of the component × the size of the network is below this."""
BIG = 2_000
"""Beyond this size fewer pivots, fewer pairs and fewer iterations, so that ten thousand nodes take seconds."""
STEPS = 600_000
"""Gradient steps in all, less than half a second."""

Point = tuple[float, float]
Term = tuple[int, int, float, float]
"""(i, j, target distance in links, weight)."""


def lay_out(n: int, links: Pairs) -> Coordinates:
    """Drawing coordinates for a complete network; linked nodes are about 100 apart."""
    adjacency: list[list[int]] = [[] for _ in range(n)]
    for i, j in links:
        adjacency[i].append(j)
        adjacency[j].append(i)
    # Draw each connected component by itself, and rotate it so that its longest direction is horizontal.
    drawings = []
    for part in components(n, adjacency):
        local_index = {v: k for k, v in enumerate(part)}
        local_adjacency = [[local_index[w] for w in adjacency[v]] for v in part]
        points = turn_flat(_draw(local_adjacency, n))
        drawings.append((part, points))
    x, y = [0.0] * n, [0.0] * n
    # Put the components side by side, and scale links from a length of 1 to STEP.
    offsets = pack([points for _, points in drawings])
    for (part, points), (ox, oy) in zip(drawings, offsets, strict=True):
        for v, (px, py) in zip(part, points, strict=True):
            x[v] = round((px + ox) * STEP, 2)
            y[v] = round((py + oy) * STEP, 2)
    return tuple(x), tuple(y)


def _draw(adjacency: list[list[int]], network_size: int) -> list[Point]:
    """Return drawing positions for one connected component, in which distances approximate hop counts.

    Links get a length of about 1. A larger `network_size` (the nodes of all components) reduces the effort.
    """
    n = len(adjacency)
    if n <= 2:
        return [(float(i), 0.0) for i in range(n)]
    stream = Stream(n, "layout")
    # The hop distances to a few landmark nodes (pivots) give a first drawing.
    pivots = _pivots(adjacency, min(n, 50 if network_size <= BIG else 8))
    points = _first_drawing(n, pivots, stream)
    # Gradient steps refine the drawing. Each term gives two nodes a target distance.
    pair_terms, pivot_terms = _terms(adjacency, pivots, network_size, stream)
    _shuffle(pair_terms, stream)
    _shuffle(pivot_terms, stream)
    # The component gets a share of the STEPS gradient steps in proportion to its size, within 5 to 24 passes.
    rounds = max(5, min(24, STEPS * n // network_size // (len(pair_terms) + len(pivot_terms))))
    x, y = [p[0] for p in points], [p[1] for p in points]
    _settle(x, y, pair_terms, pivot_terms, rounds)
    return push_apart(x, y, 24 if network_size <= BIG else 3)


def _pivots(adjacency: list[list[int]], count: int) -> list[tuple[int, dict[int, int]]]:
    """Return nodes that are far apart, with their hop distances to all nodes. Each is the farthest from those before."""
    n = len(adjacency)
    hops_to_nearest_pivot = [n] * n
    # Start with the node that has the most links.
    pivot = max(range(n), key=lambda v: (len(adjacency[v]), -v))
    chosen = []
    for _ in range(count):
        hops = hops_from(pivot, adjacency)
        chosen.append((pivot, hops))
        for v, d in hops.items():
            hops_to_nearest_pivot[v] = min(hops_to_nearest_pivot[v], d)
        # Among equally far nodes the better linked: a hub says more about the graph than a leaf.
        pivot = max(range(n), key=lambda v: (hops_to_nearest_pivot[v], len(adjacency[v]), -v))
        # Every node is already a pivot.
        if hops_to_nearest_pivot[pivot] == 0:
            break
    return chosen


def _first_drawing(n: int, pivots: list[tuple[int, dict[int, int]]], draw: Stream) -> list[Point]:
    """Return initial positions for n nodes by PivotMDS: multidimensional scaling of hop distances to landmark nodes.

    `pivots` has each landmark with its hop distances to all nodes, and `draw` is a random stream.
    """
    k = min(len(pivots), 24)
    squared_hops = [[float(hops[v]) ** 2 for _, hops in pivots[:k]] for v in range(n)]
    # Double-centre the matrix, which has a row for each node and a column for each pivot.
    row_means = [ordered_sum(r) / k for r in squared_hops]
    column_means = [ordered_sum(squared_hops[v][c] for v in range(n)) / n for c in range(k)]
    mean = ordered_sum(row_means) / n
    centred = [
        [-(d - row_means[v] - column_means[c] + mean) / 2 for c, d in enumerate(r)]
        for v, r in enumerate(squared_hops)
    ]
    # Compute centredᵀ · centred. It is symmetric, so the upper triangle is summed and then mirrored.
    gram = [[0.0] * k for _ in range(k)]
    for r in centred:
        for a in range(k):
            ra, row = r[a], gram[a]
            for b in range(a, k):
                row[b] += ra * r[b]
    for a in range(k):
        for b in range(a):
            gram[a][b] = gram[b][a]
    # Project each node's row onto the two dominant eigenvectors of that product.
    axes: list[list[float]] = []
    for _ in range(2):
        axes.append(_main_direction(gram, axes, draw))
    points = []
    for r in centred:
        px, py = (ordered_sum(c * u for c, u in zip(r, axis, strict=True)) for axis in axes)
        points.append((px, py))
    return _scaled(points, squared_hops, draw)


def _scaled(points: list[Point], square: list[list[float]], draw: Stream) -> list[Point]:
    """Return the points scaled to fit the hop distances, with a little noise from the random stream `draw`.

    `square` has each node's squared hop distances to the pivot nodes.
    """
    n = len(points)
    rms_radius = math.sqrt(ordered_sum(px * px + py * py for px, py in points) / n) or 1.0
    # The mean squared distance between points is twice their mean squared distance from the centre.
    target_radius = math.sqrt(ordered_sum(ordered_sum(r) for r in square) / (2 * n * len(square[0]))) or 1.0
    scale = target_radius / rms_radius
    return [
        (px * scale + draw.uniform() * 0.4 - 0.2, py * scale + draw.uniform() * 0.4 - 0.2)
        for px, py in points
    ]


def _main_direction(matrix: list[list[float]], found: list[list[float]], draw: Stream) -> list[float]:
    """Return the dominant eigenvector that is orthogonal to those `found`, by power iteration."""
    k = len(matrix)
    v = [draw.uniform() - 0.5 for _ in range(k)]
    for _ in range(60):
        # Remove the components along the known eigenvectors, then multiply by the matrix and normalise.
        for u in found:
            projection = ordered_sum(a * b for a, b in zip(u, v, strict=True))
            v = [b - projection * a for a, b in zip(u, v, strict=True)]
        v = [ordered_sum(a * b for a, b in zip(r, v, strict=True)) for r in matrix]
        norm = math.sqrt(ordered_sum(a * a for a in v))
        # The matrix has no further direction, for example because all nodes lie on a line.
        if norm < 1e-12:
            return [0.0] * k
        v = [a / norm for a in v]
    return v


def _terms(
    adjacency: list[list[int]], pivots: list[tuple[int, dict[int, int]]], network_size: int, draw: Stream
) -> tuple[list[Term], list[Term]]:
    """Return the layout's constraints, each (node i, node j, target distance, weight), as two lists.

    Those in the first list move both nodes: all pairs in a small graph, or else links and random two-hop pairs. Those
    in the second list move only i, relative to a pivot (a landmark node).
    """
    n = len(adjacency)
    # The weight of a pair is 1 / distance², so that near pairs matter most.
    if n <= 60 or n * network_size <= ALL_PAIRS:
        return [
            (i, j, float(d), 1.0 / (d * d))
            for i in range(n)
            for j, d in hops_from(i, adjacency).items()
            if i < j
        ], []
    pair_terms = [(i, j, 1.0, 1.0) for i in range(n) for j in adjacency[i] if i < j]
    neighbour_sets = [set(a) for a in adjacency]
    for i in range(n):
        # Sample two-hop pairs by random walks of two steps.
        for _ in range(min(6, len(adjacency[i]) * 2) if n <= BIG else 1):
            via = adjacency[i][draw.below(len(adjacency[i]))]
            j = adjacency[via][draw.below(len(adjacency[via]))]
            if j != i and j not in neighbour_sets[i]:
                pair_terms.append((i, j, 2.0, 0.25))
    return pair_terms, _pivot_terms(n, pivots)


def _pivot_terms(n: int, pivots: list[tuple[int, dict[int, int]]]) -> list[Term]:
    """Return a layout constraint (node, pivot, hop distance, weight) for each node that is 2 or more hops from a pivot.

    Pivots are landmark nodes. A weight is the number of nodes that have this nearest pivot and lie within half the
    distance of it, divided by the squared distance.
    """
    nearest_pivot = [min(range(len(pivots)), key=lambda k: (pivots[k][1][v], k)) for v in range(n)]
    terms = []
    for k, (pivot, hops) in enumerate(pivots):
        # Count the nodes that belong to this pivot at each hop distance, then accumulate: entry d covers up to d hops.
        count_within = [0] * (max(hops.values()) + 1)
        for v, d in hops.items():
            if nearest_pivot[v] == k:
                count_within[d] += 1
        for d in range(1, len(count_within)):
            count_within[d] += count_within[d - 1]
        terms += [(v, pivot, float(d), count_within[d // 2] / (d * d)) for v, d in hops.items() if d > 1]
    return terms


def _shuffle(terms: list[Term], draw: Stream) -> None:
    """Shuffle the terms in place (Fisher–Yates), with the random stream `draw`."""
    for i in range(len(terms) - 1, 0, -1):
        j = draw.below(i + 1)
        terms[i], terms[j] = terms[j], terms[i]


def _settle(
    x: list[float], y: list[float], mutual: Sequence[Term], drawn: Sequence[Term], rounds: int
) -> None:
    """Move the nodes in x and y towards their target distances, by `rounds` passes of shrinking gradient steps.

    Each term is (i, j, target distance, weight). A `mutual` term moves both nodes, and a `drawn` term moves only i.
    """
    # The step size decays exponentially. It starts large enough to correct even the weakest term completely.
    least_weight = min(w for terms in (mutual, drawn) for _, _, _, w in terms)
    first_step, last_step = 1.0 / least_weight, 0.1
    decay = (last_step / first_step) ** (1.0 / max(rounds - 1, 1))
    step_size = first_step
    root = math.sqrt
    for r in range(rounds):
        # Alternating directions through a list shuffled once: as good as shuffling again, and free.
        for i, j, d, w in drawn if r % 2 == 0 else reversed(drawn):
            dx = x[i] - x[j]
            dy = y[i] - y[j]
            distance = root(dx * dx + dy * dy) + 1e-9
            push = min(w * step_size, 1.0) * (distance - d) / distance
            x[i] -= dx * push
            y[i] -= dy * push
        for i, j, d, w in mutual if r % 2 == 0 else reversed(mutual):
            dx = x[i] - x[j]
            dy = y[i] - y[j]
            distance = root(dx * dx + dy * dy)
            # Nodes at the same position have no direction between them, so give them a small deterministic offset.
            if distance < 1e-6:
                dx, dy, distance = 1e-3 * (i - j), 1e-3, 1e-3 * abs(i - j)
            # This is the share of the distance error that is corrected. Each of the two nodes moves by half of it.
            correction = w * step_size
            if correction > 1.0:
                correction = 1.0
            push = correction * (distance - d) / (2.0 * distance)
            dx *= push
            dy *= push
            x[i] -= dx
            y[i] -= dy
            x[j] += dx
            y[j] += dy
        step_size *= decay
