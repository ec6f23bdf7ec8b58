"""Keeps NumPy's numbers out of a run whose rules compute with them, because snapshots and traces cannot hold them."""

from collections.abc import Callable, Iterable
from functools import wraps
from typing import Any

from engine.core._numbers import python_number
from engine.core.declare import ProtocolSpec, fields
from engine.core.long_row import LongRows

Rule = Callable[..., None]
_PYTHON_NUMBERS = {int, float, bool}


def with_python_numbers(spec: ProtocolSpec, rule: Rule) -> Rule:
    """Wrap a rule of `Origin.numpy_layers`, so that it passes only Python's numbers to `net` and to the state.

    The wrapper reads all of its layer's variables at the node, so the rules of other layers are returned unchanged.
    """
    keys = spec.origin.numpy_layers if spec.origin else ()
    layers = [layer for layer in spec.layers if layer.key in keys and rule in layer.rules]
    if not layers:
        return rule
    variables = [(layer.key, field.name) for layer in layers for field in fields(layer.state)]

    @wraps(rule)
    def converting(st: Any, net: Any, v: int, *received: Any) -> None:
        try:
            rule(st, _ConvertingNet(net), v, *received)
        finally:
            for key, name in variables:
                _convert(getattr(getattr(st, key), name), (v,))

    return converting


class _ConvertingNet:
    """A proxy for `net` that converts the arguments of each call."""

    def __init__(self, net: Any) -> None:
        self._net = net

    def __getattr__(self, name: str) -> Callable[..., Any]:
        method = getattr(self._net, name)
        return lambda *args, **named: method(
            *map(_converted, args), **{key: _converted(x) for key, x in named.items()}
        )


def _converted(value: Any) -> Any:
    """Return a number, a message or a message's list with Python's numbers. Any other value is left for `net` to refuse."""
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        return tuple.__new__(type(value), map(_converted, value))
    if isinstance(value, tuple | list) or getattr(value, "ndim", 0) == 1:
        return tuple(map(python_number, value))
    return python_number(value)


def _convert(entries: Any, indices: Iterable[int]) -> None:
    """Convert these entries in place. Each entry is a number, a row or a table."""
    for i in indices:
        entry = entries[i]
        if isinstance(entry, LongRows):
            _convert(entry.stored, entry.stored)
        elif not isinstance(entry, list):
            entries[i] = python_number(entry)
        elif not _PYTHON_NUMBERS.issuperset(map(type, entry)):
            _convert(entry, range(len(entry)))
