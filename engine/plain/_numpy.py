"""Converts NumPy's scalars to Python's. It does not import NumPy, which Python in the browser may lack."""

from functools import lru_cache
from typing import Any

_PYTHON_TYPES: dict[str, type | None] = {
    "timedelta64": None,  # NumPy derives it from its integers
    "complexfloating": None,
    "integer": int,
    "floating": float,
    "number": float,
    "bool": bool,
    "bool_": bool,  # before NumPy 2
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
