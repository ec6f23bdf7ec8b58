"""Keeps NumPy's numbers out of a run whose rules compute with them, because snapshots and traces cannot hold them."""

import dis
import gc
import sys
from collections.abc import Callable, Iterable
from functools import wraps
from types import CodeType, FunctionType, ModuleType
from typing import Any

from engine.core._numbers import python_number
from engine.core.declare import Layer, ProtocolSpec, fields
from engine.core.long_row import LongRows
from engine.core.source import names

Rule = Callable[..., None]
_PYTHON_NUMBERS = {int, float, bool}
_STANDARD_LIBRARY = sys.stdlib_module_names - {"__main__"}


def converting_rules(spec: ProtocolSpec) -> dict[Rule, Rule]:
    """Map a plug-in's rules to wrappers that pass only Python's numbers to `net` and to the state.

    A wrapper reads all variables of its layer at the node, so only the layers that can reach NumPy get wrappers.
    """
    wrappers: dict[Rule, Rule] = {}
    for layer in spec.layers if spec.origin else ():
        if _reaches_numpy(layer.rules):
            wrappers |= {rule: _converting(wrappers.get(rule, rule), layer) for rule in layer.rules}
    return wrappers


def _reaches_numpy(rules: list[Rule]) -> bool:
    """Whether the rules may use NumPy, directly or through any function, module or object that they can read."""
    seen: set[int] = set()
    unvisited: list[Any] = [*rules]
    while unvisited:
        if id(value := unvisited.pop()) in seen:
            continue
        seen.add(id(value))
        package = _package_of(value)
        is_definition = isinstance(value, FunctionType | ModuleType | type)
        if package in ("engine", "ringcast") or (is_definition and package in _STANDARD_LIBRARY):
            continue
        # An import inside a function may give anything.
        if package == "numpy" or (isinstance(value, FunctionType) and _imports(value.__code__)):
            return True
        unvisited += _held_by(value)
    return False


def _package_of(value: Any) -> str:
    """Return the top-level package of a module, a function or a class, or else that of the value's type."""
    if isinstance(value, ModuleType):
        return value.__name__.partition(".")[0]
    definition = value if isinstance(value, FunctionType | type) else type(value)
    return str(definition.__module__).partition(".")[0]


def _imports(code: CodeType) -> bool:
    """Whether the code, or code that is nested in it, has an import statement."""
    inner = (x for x in code.co_consts if isinstance(x, CodeType))
    return dis.opmap["IMPORT_NAME"] in code.co_code[::2] or any(map(_imports, inner))


def _held_by(value: Any) -> list[Any]:
    """Return the objects that a value refers to. Of a function's globals, only the names in its code count."""
    if isinstance(value, ModuleType):
        return [x for name, x in vars(value).items() if not name.startswith("__")]
    if isinstance(value, FunctionType):
        read = map(value.__globals__.get, names(value.__code__))
        return [*read, value.__defaults__, value.__kwdefaults__, value.__closure__]
    return gc.get_referents(value)


def _converting(rule: Rule, layer: Layer) -> Rule:
    """Wrap a rule so that it gets a `ConvertingNet`, and so that the layer's variables are converted after it."""
    variables = [field.name for field in fields(layer.state)]

    @wraps(rule)
    def converting(st: Any, net: Any, v: int, *received: Any) -> None:
        try:
            rule(st, ConvertingNet(net), v, *received)
        finally:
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
        return lambda *args, **named: method(
            *map(_argument, args), **{key: _argument(x) for key, x in named.items()}
        )


def _argument(value: Any) -> Any:
    """Return a number or a message with Python's numbers. Any other value is left for `net` to refuse."""
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        return tuple.__new__(type(value), map(_converted, value))
    return python_number(value)


def _converted(value: Any) -> Any:
    """Return a number or a sequence of numbers with Python's numbers. An array becomes a list."""
    if type(value) in (tuple, list):
        return type(value)(map(_converted, value))
    return value.tolist() if getattr(value, "ndim", 0) else python_number(value)


def _convert(entries: Any, indices: Iterable[int]) -> None:
    """Convert these entries in place. Each entry is a number, a row or a table."""
    for i in indices:
        entry = entries[i]
        if isinstance(entry, LongRows):
            _convert(entry.stored, entry.stored)
        elif not isinstance(entry, list):
            entries[i] = _converted(entry)
        elif not _PYTHON_NUMBERS.issuperset(map(type, entry)):
            _convert(entry, range(len(entry)))
