"""Decides whether a limit on the number of a node's links is certain to partition a network."""

from collections.abc import Sequence

from engine.core.declare import NONE


def must_cut(near: Sequence[Sequence[int]], most: int) -> bool:
    """Return whether every choice of at most `most` links per node is certain to partition the adjacency lists `near`.

    That is so if a node is the only connection between more than `most` pieces, which a depth-first search finds, or if
    three connected nodes may have only one link each.
    """
    if most == 1:
        return any(len(row) > 1 for row in near)
    # Tarjan's search for articulation points. `pieces[v]` counts the components that remain if v is removed.
    depth, low, pieces = [NONE] * len(near), [0] * len(near), [1] * len(near)
    # `low[v]` is the smallest depth that v's subtree has a link to. `path` is the stack of the search.
    for root in range(len(near)):
        if depth[root] != NONE:
            continue
        depth[root], pieces[root], path = 0, 0, [(root, iter(near[root]))]
        while path:
            v, unvisited = path[-1]
            if (w := next(unvisited, NONE)) == NONE:
                path.pop()
                if path:
                    parent = path[-1][0]
                    low[parent] = min(low[parent], low[v])
                    # Without a link to above the parent, v's subtree is a piece of its own once the parent is removed.
                    pieces[parent] += low[v] >= depth[parent]
            elif depth[w] == NONE:
                depth[w] = low[w] = depth[v] + 1
                path.append((w, iter(near[w])))
            else:
                low[v] = min(low[v], depth[w])
    return max(pieces, default=0) > most
