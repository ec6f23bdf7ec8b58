"""Sorted lists and heaps of row indices, stored in declared rows so that both engines can run them.

A list is circular and doubly linked by the rows `after` and `before`, and is known by its first index, or NONE if it is
empty. Several lists may share these rows. A heap is a binary min-heap in the first `size` entries of a row.
"""

from typing import Any

from engine.core.declare import NONE, Column


def link(key: Column[Any], after: Column[int], before: Column[int], first: int, k: int) -> int:
    """Insert k into a list that is sorted by (`key[k]`, k), and return its first index. The search begins at the end."""
    if first == NONE:
        after[k] = before[k] = k
        return k
    previous = before[first]
    if key[k] < key[first] or (key[k] == key[first] and k < first):
        first = k
    else:
        while key[k] < key[previous] or (key[k] == key[previous] and k < previous):
            previous = before[previous]
    following = after[previous]
    before[k], after[k] = previous, following
    after[previous] = before[following] = k
    return first


def unlink(after: Column[int], before: Column[int], first: int, k: int) -> int:
    """Remove k from a list, and return its first index."""
    previous, following = before[k], after[k]
    after[previous], before[following] = following, previous
    if k != first:
        return first
    return NONE if following == k else following


def push(heap: Column[int], size: int, k: int) -> int:
    """Add k to a heap, and return its new size."""
    i = size
    while i > 0 and heap[(i - 1) >> 1] > k:
        heap[i] = heap[(i - 1) >> 1]
        i = (i - 1) >> 1
    heap[i] = k
    return size + 1


def pop(heap: Column[int], size: int) -> int:
    """Remove the lowest index, `heap[0]`, from a heap, and return its new size."""
    size -= 1
    i, child, last = 0, 1, heap[size]
    while child < size:
        if child + 1 < size and heap[child + 1] < heap[child]:
            child += 1
        if last <= heap[child]:
            break
        heap[i] = heap[child]
        i, child = child, 2 * child + 1
    heap[i] = last
    return size
