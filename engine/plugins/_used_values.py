"""Finds the functions and the values that a plug-in's rules may use."""

import gc
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from types import FunctionType, ModuleType
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.source import names, reachable
from engine.plugins.parts import is_built_in

_NUMPY_PACKAGES = {"numpy", "scipy"}
"""The packages whose compiled functions return NumPy's numbers."""


def functions_of(rules: Iterable[Any]) -> set[FunctionType]:
    """Return the rules and all functions that they call, also through a module attribute or a closure."""
    functions: set[FunctionType] = set()
    unvisited = list(rules)
    while unvisited:
        discovered = set(reachable(f.func if isinstance(f, partial) else f for f in unvisited)) - functions
        functions |= discovered
        unvisited = [thing for f in discovered if not is_built_in(f) for thing in _held_by(f)]
    return functions


def _held_by(f: FunctionType) -> Iterator[object]:
    """Yield the values that a function may use: its globals, defaults, closure, and attributes of modules among these."""
    names_used = names(f.__code__)
    values = [*(f.__globals__.get(name) for name in names_used), *(f.__defaults__ or ())]
    for cell in f.__closure__ or ():
        with suppress(ValueError):  # the variable has no value yet
            values.append(cell.cell_contents)
    for thing in values:
        yield thing
        if isinstance(thing, ModuleType):
            yield from map(vars(thing).get, names_used)


def numpy_layers(spec: ProtocolSpec) -> tuple[str, ...]:
    """Return the keys of the layers whose rules may compute with NumPy's numbers."""
    return tuple(
        layer.key
        for layer in spec.layers
        if any(_uses_numpy(f) for f in functions_of(layer.rules) if not is_built_in(f))
    )


def _uses_numpy(f: FunctionType) -> bool:
    """Whether a function imports NumPy, or holds something of NumPy, also inside a container or another object."""
    packages, seen, unvisited = set(names(f.__code__)), set(), list(_held_by(f))
    while unvisited:
        if id(value := unvisited.pop()) not in seen:
            seen.add(id(value))
            if isinstance(value, ModuleType):
                packages.add(value.__name__)
            else:
                packages |= {type(value).__module__, str(getattr(value, "__module__", ""))}
                unvisited += () if isinstance(value, FunctionType) else gc.get_referents(value)
    return any(name.partition(".")[0] in _NUMPY_PACKAGES for name in packages)
