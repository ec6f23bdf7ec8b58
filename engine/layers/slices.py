"""Compares and moves ranges of entries in long rows. Rules and judges of both engines may call these functions.

Slices make them many times faster than loops in Python. Compiled code has no slices, so it runs the equivalent loops in
`engine.compiled.slices` instead. All indices must lie within their rows.
"""

from bisect import bisect_right
from itertools import pairwise, starmap
from operator import lt


def same_entries(row: list[int], begin: int, other: list[int], other_begin: int, count: int) -> bool:
    """Whether the `count` entries of `row` from index `begin` equal those of `other` from index `other_begin`."""
    return row[begin : begin + count] == other[other_begin : other_begin + count]


def is_ascending(row: list[int], begin: int, end: int) -> bool:
    """Whether the entries from index `begin` on and before `end` are strictly ascending."""
    return False not in starmap(lt, pairwise(row[begin:end]))


def end_of_run(row: list[int], begin: int, end: int) -> int:
    """Return the first index after `begin` whose value differs from `row[begin]`, or `end` if there is none before it."""
    value, k = row[begin], begin + 1
    if k < end and row[k] == value:
        guess = bisect_right(row, value, k, end)  # correct if the row is sorted
        if row[k:guess].count(value) == guess - k:
            return guess
        # The row is not sorted. Another value lies before `guess`, so this scan ends within the range.
        while row[k] == value:
            k += 1
    return k


def move_entries(row: list[int], begin: int, to: int, count: int) -> None:
    """Copy `count` entries from index `begin` to index `to`. The two parts may overlap."""
    row[to : to + count] = row[begin : begin + count]
