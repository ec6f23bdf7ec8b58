"""Sorts nodes for judges, in the subset of Python that compiles."""

from typing import Any


def sort_nodes(order: Any, key: Any, n: int) -> None:
    """Fill `order` with the nodes 0 … n - 1, by rising `key[v]` (Shellsort)."""
    for v in range(n):
        order[v] = v
    gap = n
    while gap > 1:
        gap = gap // 3 + 1
        for i in range(gap, n):
            v, k = order[i], i
            while k >= gap and key[order[k - gap]] > key[v]:
                order[k] = order[k - gap]
                k -= gap
            order[k] = v
