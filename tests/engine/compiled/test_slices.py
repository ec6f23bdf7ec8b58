"""Tests that the operations on parts of rows give the same results with slices as with the compiled engine's loops."""

from itertools import product

import pytest

from engine.compiled.slices import LOOPS
from engine.layers.slices import end_of_run, is_ascending, move_entries, same_entries

SIZE = 5
PARTS = [(a, b, count) for a, b, count in product(range(SIZE + 1), repeat=3) if max(a, b) + count <= SIZE]


def arguments(function, row):
    """Return every valid tuple of arguments with which this function can be applied to the row."""
    if function is same_entries:
        return [(a, row[::-1], b, count) for a, b, count in PARTS]
    if function in (is_ascending, end_of_run):
        return [(begin, end) for end in range(SIZE + 1) for begin in range(end)]
    assert function is move_entries
    return PARTS


@pytest.mark.parametrize("function", LOOPS, ids=lambda f: f.__name__)
def test_slice_and_loop_versions_of_the_table_row_helpers_give_the_same_results(function):
    for row in map(list, product(range(3), repeat=SIZE)):
        for given in arguments(function, row):
            sliced, looped = row.copy(), row.copy()
            assert (function(sliced, *given), sliced) == (LOOPS[function](looped, *given), looped)
