"""Finds out whether a plug-in's rules may use NumPy."""

import gc
from collections.abc import Iterable
from types import CodeType, FunctionType, ModuleType
from typing import Any

from engine.core.origin import RINGCAST, STANDARD_LIBRARY
from engine.core.source import Import, global_names, references


def may_use_numpy(rules: Iterable[Any]) -> bool:
    """Whether the rules may use NumPy, directly or through any function, module or object that they can read."""
    seen: set[int] = set()
    unvisited = list(rules)
    while unvisited:
        if id(value := unvisited.pop()) in seen:
            continue
        seen.add(id(value))
        package, kind = _package_of(value), type(value)  # `isinstance` fails for a dead weak proxy
        is_definition = issubclass(kind, FunctionType | ModuleType | type)
        if package in RINGCAST or (is_definition and package in STANDARD_LIBRARY):
            continue
        if package == "numpy" or (kind is FunctionType and _imports_library(value.__code__)):
            return True
        unvisited += [x for x in _held_by(value) if type(x) is not int and type(x) is not float]
    return False


def _package_of(value: Any) -> str:
    """Return the top-level package of a module, a function or a class, or else that of the value's type."""
    if issubclass(kind := type(value), ModuleType):
        name = vars(value).get("__name__")
    else:
        name = getattr(value if issubclass(kind, FunctionType | type) else kind, "__module__", "")
    return str(name).partition(".")[0]


def _imports_library(code: CodeType) -> bool:
    """Whether the code or nested code imports a module that is neither Python's nor Ringcast's."""
    packages = {x.module.partition(".")[0] for x in references(code) if isinstance(x, Import)}
    return bool(packages - RINGCAST - STANDARD_LIBRARY)


def _held_by(value: Any) -> list[Any]:
    """Return the objects that a value refers to. Of a function's globals, only those that its code reads count."""
    if issubclass(type(value), ModuleType):
        return [x for name, x in vars(value).items() if not name.startswith("__")]
    if type(value) is FunctionType:
        read = map(value.__globals__.get, global_names(value.__code__))
        return [*read, value.__defaults__, value.__kwdefaults__, value.__closure__]
    return gc.get_referents(value)
