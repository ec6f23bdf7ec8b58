"""Finds a Steiner tree: the fewest links that join some nodes of a graph, which are called its terminals.

The problem is NP-hard, but Dreyfus and Wagner's algorithm is exponential only in the number of terminals. Its table has,
for each subset S of the terminals and each node v, the size of the smallest tree that joins S and v. Such a tree is a
shortest path from v to some node u, at which it forks into the trees of two parts of S. The first terminal takes the role
of v, so one table serves all publishers of the same subscribers. Larger problems get Mehlhorn's approximation from
NetworkX, which has less than twice the fewest links.

NumPy and NetworkX are imported on demand, because a browser is slow to load the first and lacks the second.
"""

from array import array
from collections.abc import Collection, Iterable, Iterator
from functools import cache, lru_cache
from importlib.util import find_spec
from itertools import chain, combinations
from typing import Any, NamedTuple

from engine.core.pause_points import CHECK

MOST_SUBSCRIBERS, MOST_NODES = 10, 500
"""The limits of the exact algorithm, which takes about 3^k n + 2^k n² + n³ steps for k subscribers and n nodes."""
LINK_BYTES = 8
"""The size of a link in a `packed` graph."""
_PRUNING_STEPS = 10_000
"""Limits the time for shortening an approximation. Removing one node takes a step for each node of the tree."""

type Link = tuple[int, int]


class Optimum(NamedTuple):
    """A tree that joins the terminals. Unless it `is_exact`, the optimum is at most its size."""

    links: tuple[Link, ...]
    is_exact: bool

    @property
    def size(self) -> int:
        """The number of links."""
        return len(self.links)


def packed(links: Iterable[Link]) -> bytes:
    """Return a graph in a form that is small and quick to compare: its sorted (smaller, larger) pairs in 32 bits."""
    return array("I", chain.from_iterable(sorted({(min(link), max(link)) for link in links}))).tobytes()


def steiner_tree(links: Iterable[Link] | bytes, terminals: Collection[int]) -> Optimum | None:
    """Return the smallest tree that joins the terminals, or an approximation. Pass the publisher first.

    `links` may be `packed`. The result is None if it needs NetworkX, and that is not installed.
    Raises: ValueError if the links do not join the terminals.
    """
    if (check := CHECK.get()) is not None:  # the trees of a run can take far longer than its simulation
        check()
    if len(distinct := list(dict.fromkeys(terminals))) < 2:
        return Optimum((), is_exact=True)
    return _tree(
        links if isinstance(links, bytes) else packed(links), distinct[0], tuple(sorted(distinct[1:]))
    )


@lru_cache(maxsize=256)
def _tree(graph: bytes, root: int, others: tuple[int, ...]) -> Optimum | None:
    if not _numbers(graph).keys() >= {root, *others}:
        raise ValueError("a terminal has no link")
    if len(others) <= MOST_SUBSCRIBERS and len(_numbers(graph)) <= MOST_NODES:
        return Optimum(_in_order(_exact(graph, root, others)), is_exact=True)
    if find_spec("networkx") is None:
        return None
    links = _in_order(_approximation(graph, root, others))
    # For two terminals it is a shortest path, and no tree has fewer links than one without further nodes.
    return Optimum(links, is_exact=len(others) in (1, len(links)))


def _in_order(links: Iterable[Link]) -> tuple[Link, ...]:
    return tuple(sorted((min(link), max(link)) for link in links))


def _links(graph: bytes) -> Iterator[Link]:
    ends = array("I", graph)
    return zip(ends[::2], ends[1::2], strict=True)


@lru_cache(maxsize=2)
def _numbers(graph: bytes) -> dict[int, int]:
    """Number the nodes that have a link from 0 on. The tables use these numbers."""
    return {v: k for k, v in enumerate(sorted(set(array("I", graph))))}


@lru_cache(maxsize=2)
def _distances(graph: bytes) -> Any:
    """Return the hops between all nodes by Floyd and Warshall's algorithm. Without a path, they are the number of nodes."""
    import numpy as np

    number = _numbers(graph)
    n, ends = len(number), [number[v] for v in array("I", graph)]
    hops = np.full((n, n), n, np.int16)
    hops[ends[::2], ends[1::2]] = hops[ends[1::2], ends[::2]] = 1
    hops[range(n), range(n)] = 0
    for u in range(n):
        np.minimum(hops, hops[:, u, None] + hops[u], out=hops)
    return hops


@cache
def _parts(subset: int) -> list[int]:
    """Return one part of each split of a subset into two non-empty parts. Subsets are bit masks."""
    rest = subset & (subset - 1)  # the other part keeps the lowest member
    return [part for part in range(1, rest + 1) if part & rest == part]


@cache
def _levels(count: int) -> list[tuple[Any, Any]]:
    """Return for each size from 2 on the subsets of `count` terminals, and their `_parts`, as arrays."""
    import numpy as np

    bits = [1 << k for k in range(count)]
    by_size = (list(map(sum, combinations(bits, size))) for size in range(2, count + 1))
    return [(np.array(subsets), np.array(list(map(_parts, subsets)))) for subsets in by_size]


@lru_cache(maxsize=16)
def _sizes(graph: bytes, terminals: tuple[int, ...]) -> Any:
    """Return Dreyfus and Wagner's table, with a row for each subset of the terminals and a column for each node."""
    import numpy as np

    hops, number = _distances(graph), _numbers(graph)
    sizes = np.zeros((1 << len(terminals), len(hops)), np.int16)
    for k, v in enumerate(terminals):
        sizes[1 << k] = hops[number[v]]
    for subsets, parts in _levels(len(terminals)):
        forks = (sizes[parts] + sizes[subsets[:, None] ^ parts]).min(axis=1)
        for subset, fork in zip(subsets, forks, strict=True):
            sizes[subset] = (fork[:, None] + hops).min(axis=0)
    return sizes


def _exact(graph: bytes, root: int, others: tuple[int, ...]) -> Iterator[Link]:
    """Yield the links of a smallest tree, by retracing the choices that led to its entry in the table."""
    hops, sizes, number = _distances(graph), _sizes(graph, others), _numbers(graph)
    nodes, todo = list(number), [(len(sizes) - 1, number[root])]
    if sizes[todo[0]] >= len(nodes):
        raise ValueError("the terminals are in different partitions")
    while todo:
        subset, v = todo.pop()
        if parts := _parts(subset):
            forks = sizes[parts] + sizes[[subset ^ part for part in parts]] + hops[v]
            k, u = divmod(int(forks.argmin()), len(nodes))
            todo += (parts[k], u), (subset ^ parts[k], u)
        else:
            u = number[others[subset.bit_length() - 1]]
        while v != u:
            closer = int(((hops[v] == 1) & (hops[u] < hops[u, v])).argmax())
            yield nodes[v], nodes[closer]
            v = closer


@lru_cache(maxsize=1)
def _component(graph: bytes, v: int) -> Any:
    """Return the partition of node v as a graph of NetworkX."""
    import networkx as nx

    whole = nx.Graph(_links(graph))
    whole.remove_nodes_from(whole.nodes - nx.node_connected_component(whole, v))
    return whole


def _approximation(graph: bytes, root: int, others: tuple[int, ...]) -> Iterable[Link]:
    import networkx as nx

    component, terminals = _component(graph, others[0]), sorted((root, *others))
    if not all(v in component for v in terminals):
        raise ValueError("the terminals are in different partitions")
    joined: Any = nx.Graph(
        component.subgraph(nx.approximation.steiner_tree(component, terminals, method="mehlhorn"))
    )
    # The tree's nodes have further links among them, which can make some of these nodes unnecessary.
    for _ in range(_PRUNING_STEPS // len(joined)):
        if not (spare := joined.nodes - {*terminals, *nx.articulation_points(joined)}):
            break
        joined.remove_node(min(spare, key=lambda v: (joined.degree[v], v)))
    links: Iterable[Link] = nx.bfs_edges(joined, terminals[0], sort_neighbors=sorted)
    return links
