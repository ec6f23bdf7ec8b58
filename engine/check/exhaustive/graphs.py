"""Enumerates all connected graphs of a given size. This is plain Python, because the browser does not load NetworkX."""

from collections.abc import Iterable
from functools import cache
from itertools import chain, combinations, groupby, permutations, product
from typing import TypeAlias

Graph: TypeAlias = tuple[tuple[int, int], ...]
"""The sorted links of a graph whose nodes are numbered from 0. Each link names its smaller node first."""


@cache
def connected(n: int) -> tuple[Graph, ...]:
    """Return each connected graph of n nodes once, up to isomorphism, with the fewest links first.

    Every connected graph has a node without which it stays connected, so each graph extends a smaller connected graph.
    """
    if n == 1:
        return ((),)
    choices = [near for size in range(1, n) for near in combinations(range(n - 1), size)]
    grown = ((*graph, *((v, n - 1) for v in near)) for graph in connected(n - 1) for near in choices)
    return _in_order({_canonical(graph, n) for graph in grown})


def numbered(n: int) -> tuple[Graph, ...]:
    """Return all connected graphs of n nodes, including those that differ only in how their nodes are numbered."""
    return _in_order({renumbered(graph, order) for graph in connected(n) for order in permutations(range(n))})


def renumbered(graph: Graph, order: Iterable[int]) -> Graph:
    """Return the graph in which the k-th node of `order` has the number k."""
    new = {v: k for k, v in enumerate(order)}
    return tuple(sorted((new[a], new[b]) if new[a] < new[b] else (new[b], new[a]) for a, b in graph))


def _canonical(graph: Graph, n: int) -> Graph:
    """Return a form that is equal for isomorphic graphs: the smallest numbering that sorts the nodes by degree."""
    near = [[a + b - v for a, b in graph if v in (a, b)] for v in range(n)]
    degrees = [(len(row), sorted(len(near[w]) for w in row)) for row in near]
    alike = groupby(sorted(range(n), key=degrees.__getitem__), degrees.__getitem__)
    orders = product(*(permutations(list(nodes)) for _, nodes in alike))
    return min(renumbered(graph, chain(*order)) for order in orders)


def _in_order(graphs: Iterable[Graph]) -> tuple[Graph, ...]:
    """Sort graphs by their number of links, and then by the links themselves."""
    return tuple(sorted(graphs, key=lambda graph: (len(graph), graph)))
