"""Warns when a class uses the order of its own subclass of `set`, and that order differs between processes.

Ringcast sorts only the sets that a protocol's methods create. Sorting a subclass too would change the digests of released
classes, so its operations are only watched. The watchers have special names, and are no functions, so the hash of a class
ignores them.
"""

import ast
import linecache
import sys
from collections.abc import Callable, Iterable
from dataclasses import fields, is_dataclass
from enum import Enum
from functools import lru_cache, partial
from itertools import islice
from types import CodeType, FrameType
from typing import Any

from engine.core.author_code.code_warnings import warn_at
from engine.plain import node_random
from engine.plugins.loops import COUNTER

REMEDY = "Iterate over sorted(…) of it, or keep a plain set in an attribute, which Ringcast sorts"
_OPERATORS = ("__and__", "__or__", "__sub__", "__xor__", "__rand__", "__ror__", "__rsub__", "__rxor__")
_METHODS = ("copy", "difference", "intersection", "symmetric_difference", "union")
_IGNORE_ORDER = {
    "sorted", "min", "max", "sum", "fsum", "len", "any", "all", "set", "frozenset", "print", "isdisjoint", "issubset",
    "issuperset", "update", "difference_update", "intersection_update", "symmetric_difference_update", *_METHODS[1:],
}  # fmt: skip
_USE_ORDER = {
    "list",
    "tuple",
    "iter",
    "enumerate",
    "zip",
    "map",
    "join",
    "extend",
    "deque",
    "choice",
    "sample",
}
_VARYING_HASHES: set[object] = {kind.__hash__ for kind in (str, bytes, Enum, object, type(None))}


def watch_sets(classes: Iterable[type]) -> None:
    """Watch the operations that these classes inherit from `set` or `frozenset`."""
    spies: dict[str, Callable[..., Any]] = dict.fromkeys(_OPERATORS, _derive)
    spies.update(__iter__=_iterate, __getattribute__=_look_up)
    for cls in classes:
        if issubclass(cls, set | frozenset):
            base = set if issubclass(cls, set) else frozenset
            for name, spy in spies.items():
                if getattr(cls, name) is getattr(base, name):
                    setattr(cls, name, _Watcher(base, name, spy))


class _Watcher:
    """Stands for an inherited method, and lets `spy(items, method, *arguments)` call it."""

    def __init__(self, base: type, name: str, spy: Callable[..., Any]) -> None:
        self._place, self._method, self._spy = (base, name), getattr(base, name), spy

    def __get__(self, items: Any, owner: type | None = None) -> Any:
        return self._method if items is None else partial(self._spy, items, self._method)

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the inherited method instead. The process that loads the class watches it again."""
        return getattr, self._place


def _iterate(items: Any, method: Callable[..., Any]) -> Any:
    """Call a method that reveals the order of the items."""
    _examine(items, type(items), sys._getframe(1), is_derived=False)
    return method(items)


def _derive(items: Any, method: Callable[..., Any], *others: Any) -> Any:
    """Call a method whose result is a plain set, which is neither sorted nor watched."""
    result = method(items, *others)
    if result is not NotImplemented:
        _examine(result, type(items), sys._getframe(1), is_derived=True)
    return result


def _look_up(items: Any, getattribute: Callable[..., Any], name: str) -> Any:
    """Return an attribute of a set, or a spy for an inherited method with an ordinary name."""
    found = getattribute(items, name)
    if (name == "pop" or name in _METHODS) and type(found) is type(len):
        return partial(_iterate if name == "pop" else _derive, items, getattr(type(items), name))
    return found


def _examine(items: Any, cls: type, frame: FrameType, *, is_derived: bool) -> None:
    """Warn if the order of the items varies, and the author's code in this frame uses that order."""
    while frame.f_back is not None and frame.f_globals is vars(node_random):
        frame = frame.f_back
    # Only the author's modules have the counter. Ringcast's own code sorts the items, or ignores their order.
    if COUNTER not in frame.f_globals or not _uses_order(frame.f_code, frame.f_lasti, is_derived):
        return
    if len(values := _items(items)) > 1 and any(map(_hash_varies, values)):
        problem = f"the order of the items of {cls.__name__}, a subclass of set, differs from run to run"
        warn_at(frame.f_code.co_filename, frame.f_lineno, problem, REMEDY)


def _items(items: Any) -> list[Any]:
    """Return the items of a set without being watched."""
    return list(set.__iter__(items) if isinstance(items, set) else frozenset.__iter__(items))


def _hash_varies(value: Any) -> bool:
    """Whether the hash of a value is known to depend on the process, as the hash of a string or an address does."""
    if isinstance(value, tuple | frozenset):
        return any(map(_hash_varies, value if isinstance(value, tuple) else _items(value)))
    if type(value).__hash__ in _VARYING_HASHES:
        return True
    hashed = (
        [x for x in fields(value) if (x.compare if x.hash is None else x.hash)] if is_dataclass(value) else []
    )
    return any(_hash_varies(getattr(value, x.name)) for x in hashed)


@lru_cache(maxsize=1024)
def _uses_order(code: CodeType, offset: int, is_derived: bool) -> bool:
    """Whether the order matters at an instruction that iterates over a set, or else derives a new set."""
    line, end_line, column, end_column = next(islice(code.co_positions(), offset // 2, None))
    try:
        tree = ast.parse("".join(linecache.getlines(code.co_filename)))
    except SyntaxError:  # a notebook's cell may hold more than Python
        return False

    def encloses(x: Any) -> bool:
        begin, end = (line or 0, column or 0), (end_line or 0, end_column or 0)
        return bool((x.lineno, x.col_offset) <= begin and end <= (x.end_lineno, x.end_col_offset))

    function = next((x for x in ast.walk(tree) if isinstance(x, ast.FunctionDef) and encloses(x)), tree)
    nodes = list(ast.walk(function))
    orderless = {
        y for x in nodes if isinstance(x, ast.SetComp) or _called(x) in _IGNORE_ORDER for y in ast.walk(x)
    }
    # A call such as `a.union(b)` ignores the order of b, but its result has an order.
    around = [x for x in orderless if isinstance(x, ast.Call | ast.SetComp) and encloses(x)]
    if any(not is_derived or _called(x) not in _METHODS for x in around):
        return False
    if not is_derived:
        return True
    iterated = [x.iter for x in nodes if isinstance(x, ast.For | ast.comprehension) and x not in orderless]
    iterated += [
        y
        for x in nodes
        if isinstance(x, ast.Call) and _called(x) in _USE_ORDER
        for y in x.args
        if x not in orderless
    ]
    names = set(map(ast.unparse, iterated))
    iterated += [x.value for x in nodes if isinstance(x, ast.Assign) and ast.unparse(x.targets[0]) in names]
    return any(map(encloses, iterated))


def _called(x: ast.AST) -> str:
    """Return the name of the function or method that a syntax node calls, or ""."""
    return str(getattr(x.func, "id", getattr(x.func, "attr", ""))) if isinstance(x, ast.Call) else ""
