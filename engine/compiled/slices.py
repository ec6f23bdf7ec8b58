"""The loops that compiled code runs in place of the functions of `engine.layers._slices`."""

from collections.abc import Callable
from typing import Any

from engine.layers import _slices


def _same_entries(row: Any, begin: int, other: Any, other_begin: int, count: int) -> bool:
    for k in range(count):
        if row[begin + k] != other[other_begin + k]:
            return False
    return True


def _is_ascending(row: Any, begin: int, end: int) -> bool:
    for k in range(begin + 1, end):
        if row[k] <= row[k - 1]:
            return False
    return True


def _end_of_run(row: Any, begin: int, end: int) -> int:
    k = begin + 1
    while k < end and row[k] == row[begin]:
        k += 1
    return k


def _move_entries(row: Any, begin: int, to: int, count: int) -> None:
    for i in range(count):
        k = i if to < begin else count - 1 - i
        row[to + k] = row[begin + k]


LOOPS: dict[Callable[..., Any], Callable[..., Any]] = {
    _slices.same_entries: _same_entries,
    _slices.is_ascending: _is_ascending,
    _slices.end_of_run: _end_of_run,
    _slices.move_entries: _move_entries,
}
