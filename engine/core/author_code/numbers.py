"""Converts the values of libraries such as NumPy to Python's own, which digests and snapshots can hold.

It does not import NumPy, which Python in the browser may lack.

A declared rule may read a global array as a constant table. If a layer's rules use NumPy, or import from outside Ringcast
and the standard library, the interpreted engine converts the node's variables after each rule, which can make the layer
several times slower. Until then NumPy's arithmetic applies: `uint8` overflows, `float32` rounds, and a division by zero
does not raise. That engine stores rows as lists, so a rule must never replace a row with an array.
"""

from datetime import timedelta
from functools import lru_cache
from numbers import Integral, Real
from typing import Any

_PYTHON_TYPES: dict[str, type | None] = {
    "timedelta64": None,  # NumPy derives it from its integers
    "complexfloating": None,
    "integer": int,
    "floating": float,
    "number": float,
    "bool": bool,
    "str_": str,
    "bytes_": bytes,
}
"""By the name of a class in NumPy: Python's type for that class and its subclasses, or None if there is none."""


def numpy_bases(kind: type) -> list[str]:
    """Return the names of NumPy's classes among this class and its bases, the most specific first."""
    return [base.__name__ for base in kind.__mro__ if base.__module__ == "numpy"]


@lru_cache(maxsize=256)
def python_type(kind: Any) -> type | None:
    """Return Python's type for a scalar type of NumPy, such as `float` for `float32`; None for any other class."""
    return next((_PYTHON_TYPES[name] for name in numpy_bases(kind) if name in _PYTHON_TYPES), None)


def python_value(value: Any) -> Any:
    """Return a scalar of NumPy as Python's number, bool, string or bytes, and any other value unchanged."""
    kind = python_type(value.__class__)
    return value if kind is None else kind(value)


def python_number(value: Any) -> Any:
    """Return a number, or an array of NumPy without axes, as a bool, an int or a float. Other values are unchanged."""
    if type(value) is int or type(value) is float or _is_numpy_duration(value):
        return value
    value = python_value(value[()] if "ndarray" in numpy_bases(type(value)) and value.ndim == 0 else value)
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
