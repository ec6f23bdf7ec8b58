"""Adds floats from left to right, for positions, distances and all other values that influence a run.

The built-in `sum` compensates rounding errors. Its last bit then differs from that of array code and of stored runs.
"""

from collections.abc import Iterable
from functools import reduce
from operator import add


def ordered_sum(values: Iterable[float]) -> float:
    """Return the sum of the values, rounded after each addition."""
    return reduce(add, values, 0.0)
