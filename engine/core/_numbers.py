"""Converts the numbers of libraries such as NumPy to Python's own, which digests and snapshots can hold."""

from datetime import timedelta
from numbers import Integral, Real
from typing import Any


def python_number(value: Any) -> Any:
    """Return a number as a bool, an int or a float, and any other value unchanged."""
    if type(value) is int or type(value) is float or _is_numpy_duration(value):
        return value
    if getattr(value, "ndim", None) == 0 and hasattr(value, "item"):  # a scalar, or an array without axes
        value = value.item()
    if isinstance(value, bool) or not isinstance(value, Real):
        return value
    return int(value) if isinstance(value, Integral) else float(value)


def in_seconds(value: Any) -> Any:
    """Return a number or a duration as Python's own number of seconds, and any other value unchanged."""
    if isinstance(value, timedelta):
        return value.total_seconds()
    return python_number(value / type(value)(1, "s") if _is_numpy_duration(value) else value)


def _is_numpy_duration(value: Any) -> bool:
    """Whether the value is a `numpy.timedelta64`, which passes for an integer whatever its unit is."""
    return type(value).__name__ == "timedelta64"
