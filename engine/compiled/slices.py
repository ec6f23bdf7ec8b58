"""Contains the loops that compiled code runs instead of the functions of the same names in `engine.layers.slices`."""

from collections.abc import Callable
from typing import Any

from engine.layers import slices


def _same_entries(row: Any, begin: int, other: Any, other_begin: int, count: int) -> bool:
    """Return whether `count` entries of two rows are equal, starting at `begin` and `other_begin`."""
    for k in range(count):
        if row[begin + k] != other[other_begin + k]:
            return False
    return True


def _is_ascending(row: Any, begin: int, end: int) -> bool:
    """Return whether `row[begin:end]` is strictly ascending."""
    for k in range(begin + 1, end):
        if row[k] <= row[k - 1]:
            return False
    return True


def _end_of_run(row: Any, begin: int, end: int) -> int:
    """Return the index of the first entry after `begin` that differs from row[begin], or `end` if none does."""
    k = begin + 1
    while k < end and row[k] == row[begin]:
        k += 1
    return k


def _move_entries(row: Any, begin: int, to: int, count: int) -> None:
    """Move `count` entries within a row from index `begin` to index `to`. The two ranges may overlap."""
    for i in range(count):
        # When moving to the right, copy from the end, so that no entry is overwritten before it is read.
        k = i if to < begin else count - 1 - i
        row[to + k] = row[begin + k]


LOOPS: dict[Callable[..., Any], Callable[..., Any]] = {
    slices.same_entries: _same_entries,
    slices.is_ascending: _is_ascending,
    slices.end_of_run: _end_of_run,
    slices.move_entries: _move_entries,
}
