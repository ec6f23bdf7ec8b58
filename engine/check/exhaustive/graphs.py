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
    # Link the additional node n - 1 to each non-empty set of nodes, in each connected graph of n - 1 nodes.
    neighbour_sets = [neighbours for size in range(1, n) for neighbours in combinations(range(n - 1), size)]
    grown = (
        (*graph, *((v, n - 1) for v in neighbours))
        for graph in connected(n - 1)
        for neighbours in neighbour_sets
    )
    return _in_order({_canonical(graph, n) for graph in grown})


def numbered(n: int) -> tuple[Graph, ...]:
    """Return all connected graphs of n nodes, including those that differ only in how their nodes are numbered."""
    return _in_order({renumbered(graph, order) for graph in connected(n) for order in permutations(range(n))})


def renumbered(graph: Graph, order: Iterable[int]) -> Graph:
    """Return the graph in which the k-th node of `order` has the number k."""
    number_of = {v: k for k, v in enumerate(order)}
    return tuple(
        sorted(
            (number_of[a], number_of[b]) if number_of[a] < number_of[b] else (number_of[b], number_of[a])
            for a, b in graph
        )
    )


def _canonical(graph: Graph, n: int) -> Graph:
    """Return a form that is equal for isomorphic graphs: the smallest numbering that sorts the nodes by degree."""
    # If v is one end of the link (a, b), then a + b - v is the other end.
    neighbours = [[a + b - v for a, b in graph if v in (a, b)] for v in range(n)]
    # Nodes are sorted by their degree, and then by their neighbours' degrees. Only the ties have to be permuted.
    degrees = [(len(row), sorted(len(neighbours[w]) for w in row)) for row in neighbours]
    equal_degrees = groupby(sorted(range(n), key=degrees.__getitem__), degrees.__getitem__)
    orders = product(*(permutations(list(nodes)) for _, nodes in equal_degrees))
    return min(renumbered(graph, chain(*order)) for order in orders)


def _in_order(graphs: Iterable[Graph]) -> tuple[Graph, ...]:
    """Sort graphs by their number of links, and then by the links themselves."""
    return tuple(sorted(graphs, key=lambda graph: (len(graph), graph)))
