"""Keeps NumPy's numbers out of a run whose rules compute with them, because snapshots and traces cannot hold them."""

from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import wraps
from typing import Any

from engine.core.author_code.numbers import python_number
from engine.core.author_code.numpy_use import may_use_numpy
from engine.core.declare import Layer, ProtocolSpec, fields
from engine.core.long_row import LongRows

Rule = Callable[..., None]
_PYTHON_NUMBERS = {int, float, bool}


def converting_rules(spec: ProtocolSpec) -> dict[Rule, Rule]:
    """Map a plug-in's rules to wrappers that pass only Python's numbers to `net` and to the state.

    A wrapper reads all variables of its layer at the node, so only the layers that may use NumPy get wrappers.
    """
    wrappers: dict[Rule, Rule] = {}
    for layer in spec.layers if spec.origin else ():
        if may_use_numpy(layer.rules):
            wrappers |= {rule: _converting(wrappers.get(rule, rule), layer) for rule in layer.rules}
    return wrappers


def _converting(rule: Rule, layer: Layer) -> Rule:
    """Wrap a rule so that it gets a `ConvertingNet`, and so that the layer's variables are converted after it."""
    variables = [field.name for field in fields(layer.state)]

    @wraps(rule)
    def converting(st: Any, net: Any, v: int, *received: Any) -> None:
        try:
            rule(st, ConvertingNet(net), v, *received)
        finally:
            # A rule may have replaced a whole variable by mistake. The error is reported where a rule next indexes it.
            with suppress(TypeError, LookupError):
                for name in variables:
                    _convert(getattr(getattr(st, layer.key), name), (v,))

    return converting


class ConvertingNet:
    """A proxy for `net` that converts the arguments of each call."""

    __slots__ = ("_net",)

    def __init__(self, net: Any) -> None:
        self._net = net

    def __getattr__(self, name: str) -> Callable[..., Any]:
        method = getattr(self._net, name)

        def call(*args: Any, **named: Any) -> Any:
            try:
                return method(*map(_argument, args), **{key: _argument(x) for key, x in named.items()})
            except Exception as error:
                # Error messages inspect the stack frame below the rule, so remove this proxy's frame.
                error.__traceback__ = error.__traceback__ and error.__traceback__.tb_next
                raise

        return call


def _argument(value: Any) -> Any:
    """Return a number or a message with Python's numbers. Any other value is left for `net` to refuse."""
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        return tuple.__new__(type(value), map(_field, value))
    return python_number(value)


def _field(value: Any) -> Any:
    """Return a message's number or list with Python's numbers."""
    if type(value) in (tuple, list):
        return type(value)(map(python_number, value))
    return value.tolist() if getattr(value, "ndim", 0) else python_number(value)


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
