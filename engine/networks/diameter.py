"""Finds the diameter of a network, with as few breadth-first searches as possible.

A search from v bounds the eccentricity of every node w: it is at least max(d, e - d) and at most e + d, where e is the
eccentricity of v and d the distance between the two. Only nodes whose upper bound exceeds the longest known distance need
a search of their own.

Source: Takes and Kosters, "Determining the diameter of small world networks", CIKM 2011.
"""

from collections.abc import Sequence
from typing import NamedTuple

from engine.networks.network import hops_from

MOST_STEPS = 3_000_000
"""The nodes and link directions that all searches may visit. A ring needs a search from every node."""
FEWEST_SEARCHES = 4


class Diameter(NamedTuple):
    """The longest distance in hops. If it is not exact, the diameter may be greater."""

    hops: int
    is_exact: bool


def diameter_of(component: Sequence[int], adjacency: Sequence[Sequence[int]]) -> Diameter:
    """Return the diameter of a connected component, or a lower bound if the exact value would take too long."""
    steps = sum(1 + len(adjacency[v]) for v in component)
    bounds = dict.fromkeys(component, (0, len(component)))
    longest = 0
    for search in range(max(FEWEST_SEARCHES, MOST_STEPS // steps)):
        # Nodes at the edge raise the longest distance, and central nodes lower the upper bounds.
        start = min(bounds, key=lambda v: bounds[v][0] if search % 3 == 2 else -bounds[v][1])
        hops = hops_from(start, adjacency)
        farthest = max(hops.values())
        longest = max(longest, farthest)
        bounds = {
            v: (max(low, hops[v], farthest - hops[v]), min(high, farthest + hops[v]))
            for v, (low, high) in bounds.items()
            if min(high, farthest + hops[v]) > longest
        }
        if not bounds:
            break
    return Diameter(longest, is_exact=not bounds)
