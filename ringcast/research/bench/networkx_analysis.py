"""Implements the analysis behind PSVR Fig. 7 simply with networkx, as a reference for `engine.kernels`."""

from collections.abc import Iterable, Sequence
from collections.abc import Set as AbstractSet
from typing import Any

import networkx as nx

Graph = Any  # networkx's graphs of whole numbers
Positions = dict[int, list[int]]


def analysis(graph: Graph, subscribers: AbstractSet[int], publishers: Sequence[int]) -> dict[str, int]:
    """Return the messages of all publications by routing scheme, as in the columns of `engine.kernels.studies.gains`."""
    root = centre(graph)
    tree = breadth_first(graph, root)
    walk = ring(tree, root)
    ring_positions: Positions = {v: [p for p, w in enumerate(walk) if w == v] for v in graph}
    next_subscriber = next_subscribers(walk, subscribers)
    publisher_trees = {v: breadth_first(graph, v) for v in set(publishers)}
    return {
        "psvr_all_links": sum(psvr(graph, walk, ring_positions, next_subscriber, v) for v in publishers),
        "tree_of_publisher": sum(pruned(publisher_trees[v], {v, *subscribers}) for v in publishers),
        "tree_of_root": sum(pruned(tree, {v, *subscribers}) for v in publishers),
    }


def centre(graph: Graph) -> int:
    """Return a central node: the least eccentric of up to 32 nodes that lie halfway between two far-apart nodes."""

    def farthest(hops: dict[int, int]) -> int:
        """Return the node with the most hops, and the lowest-numbered node in a tie."""
        return max(hops, key=lambda v: (hops[v], -v))

    # Two breadth-first searches find a and b, which are far apart.
    a = farthest(nx.single_source_shortest_path_length(graph, 0))
    from_a = nx.single_source_shortest_path_length(graph, a)
    b = farthest(from_a)
    from_b = nx.single_source_shortest_path_length(graph, b)
    length = from_a[b]
    halves = (length // 2, (length + 1) // 2)
    # These nodes lie halfway along a shortest path from a to b.
    middle = [v for v in sorted(graph) if from_a[v] + from_b[v] == length and from_a[v] in halves]
    # The division rounds up, so that taking every step-th node leaves at most 32.
    step = -(-len(middle) // 32)
    best: int = min(middle[::step], key=lambda v: (nx.eccentricity(graph, v), v))
    return best


def breadth_first(graph: Graph, root: int) -> Graph:
    """Return the breadth-first tree in which a node's parent is its lowest-numbered neighbour that is nearer the root."""
    hops = nx.single_source_shortest_path_length(graph, root)
    tree: Graph = nx.Graph()
    tree.add_node(root)
    tree.add_edges_from((v, min(u for u in graph[v] if hops[u] == hops[v] - 1)) for v in hops if v != root)
    return tree


def ring(tree: Graph, root: int) -> list[int]:
    """Return the virtual ring: the 2(n - 1) nodes on a depth-first walk around the tree, with children in node order."""
    walk = []
    # The walk visits v when the search descends to v, and u again when the search returns from its child v.
    for u, v, direction in nx.dfs_labeled_edges(tree, root, sort_neighbors=sorted):
        if direction == "forward":
            walk.append(v)
        elif direction == "reverse" and u != v:
            walk.append(u)
    # The last entry is the root again, where the ring closes.
    return walk[:-1]


def next_subscribers(walk: Sequence[int], subscribers: AbstractSet[int]) -> list[int | None]:
    """Return, for each ring position, the next position of a subscriber other than its own node, or None."""
    length = len(walk)
    return [
        next(
            (q % length for q in range(p + 1, p + length) if walk[q % length] in subscribers - {v}),
            None,
        )
        for p, v in enumerate(walk)
    ]


def in_open(x: int, left: int, right: int, length: int) -> bool:
    """Return whether x lies in the open interval (left, right) of the ring. If left = right, every x but left does."""
    return x != left and (left == right or (x - left) % length < (right - left) % length)


def psvr(
    graph: Graph, walk: Sequence[int], pos: Positions, following: Sequence[int | None], publisher: int
) -> int:
    """Count the messages of one publication in PSVR, with every link as a shortcut (PSVR Alg. 2 with errata 2a and 2b).

    `walk` gives the node at each ring position, `pos` the positions of each node, and `following` the next subscriber's
    position after each position.
    """
    length, messages = len(walk), 0
    start = pos[publisher][0]
    # Each pending copy is (its ring position, the end of the ring segment that it must serve).
    pending = [(start, start)]
    while pending:
        position, segment_end = pending.pop()
        v = walk[position]
        # Each position p of the node is responsible for the ring up to the node's next position.
        for p, next_own in zip(pos[v], pos[v][1:] + pos[v][:1], strict=True):
            # Only positions within the copy's segment count. A segment that ends where it begins is the whole ring.
            if position == segment_end or p == position or in_open(p, position, segment_end, length):
                # The copy sent from p serves the ring up to the node's next position, but not beyond the segment's end.
                copy_end = (
                    next_own if p == segment_end or in_open(next_own, p, segment_end, length) else segment_end
                )
                subscriber_position = following[p]
                if subscriber_position is not None and in_open(subscriber_position, p, copy_end, length):
                    # Forward to the neighbours' position that gets farthest without passing the subscriber.
                    neighbour_positions: Iterable[int] = (q for w in graph[v] for q in pos[w])
                    subscriber_distance = (subscriber_position - p) % length
                    goal = p + max(
                        d for q in neighbour_positions if 0 < (d := (q - p) % length) <= subscriber_distance
                    )
                    pending.append((goal % length, copy_end))
                    messages += 1
    return messages


def pruned(tree: Graph, members: AbstractSet[int]) -> int:
    """Count the tree's links after repeatedly removing leaves that are not `members` (PSVR §5)."""
    tree = tree.copy()
    while leaves := [v for v in tree if tree.degree(v) <= 1 and v not in members]:
        tree.remove_nodes_from(leaves)
    links: int = tree.number_of_edges()
    return links
