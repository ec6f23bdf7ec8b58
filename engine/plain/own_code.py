"""Finds the author's functions and classes that a protocol's class can reach within the author's modules."""

import builtins
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from enum import Enum
from functools import cached_property, partial
from types import CodeType, FunctionType, ModuleType
from typing import Any

from engine.core.newer_types import DICTIONARIES, Sentinel
from engine.core.source import (
    Access,
    attribute_accesses,
    first_arguments,
    global_names,
    nested_codes,
    resolve_imports,
)
from engine.plain import own_modules
from engine.plain.protocol import Protocol

_MARKERS = (object, Sentinel)


class OwnCode:
    """The author's `functions` and `classes` that are reachable from a protocol's class, or from the classes in `more`.

    `markers` are sentinel constants that equal only themselves, such as `NOBODY = object()`. The order of all three lists
    is the same in every process. `uses` has the attributes that the code reads from the author's modules.

    `confined` is the part that Ringcast may recompile and refuse. For a class from a script, it lacks the modules that
    define neither the class nor a base, because released programs rely on these modules running as ordinary Python.
    It also lacks a built-in base class, which the whole process shares.
    """

    def __init__(self, cls: type[Protocol], more: Iterable[type] = (), *, _is_confined: bool = False) -> None:
        more = list(more)
        # The modules that define the protocol's class and its bases count as the author's even if they are installed.
        self._modules = {base.__module__ for base in cls.__mro__ if issubclass(base, Protocol)} - {
            Protocol.__module__
        }
        built_in = {name for name in self._modules if name.startswith("engine.")}
        self._modules -= built_in if _is_confined else set()
        self._bases = cls.__mro__
        self._is_file = cls.__module__.startswith(own_modules.PRIVATE) or _is_confined
        self.uses: list[own_modules.Use] = []
        self.functions: list[FunctionType] = []
        self.classes: list[type] = []
        self.markers: list[object] = []
        queue: list[Any] = [cls, *more]
        seen: set[int] = set()
        # This is a breadth-first search: the list grows while the loop runs over it.
        for thing in queue:
            if id(thing) not in seen:
                seen.add(id(thing))
                queue += self._enter(thing)
        is_confined = _is_confined or (self._is_file and not built_in)
        self.confined: OwnCode = self if is_confined else OwnCode(cls, more, _is_confined=True)

    def _is_own(self, module: str) -> bool:
        """Return whether the module with this name is the author's."""
        return module in self._modules or own_modules.is_own(str(module), is_file=self._is_file)

    def _used(self, uses: list[own_modules.Use]) -> list[Any]:
        """Record these attributes of modules, and return their values."""
        self.uses += uses
        return own_modules.values(uses)

    def _enter(self, thing: Any) -> list[Any]:
        """Record the value if it is a function, class or marker of the author, and return the values that it refers to."""
        if isinstance(thing, type):
            if not self._is_own(thing.__module__) or getattr(builtins, thing.__name__, None) is thing:
                return []
            self.classes.append(thing)
            return [*vars(thing).values(), *thing.__bases__]
        if isinstance(thing, FunctionType):
            return self._enter_function(thing)
        if isinstance(thing, ModuleType):
            return self._used(own_modules.contents(thing, is_file=self._is_file))
        if isinstance(thing, property):
            return [thing.fget, thing.fset, thing.fdel]
        if isinstance(thing, cached_property | partial):
            return [thing.func]
        if isinstance(thing, (*DICTIONARIES, list, tuple)):  # such as a table of handlers
            items: Any = thing.values() if isinstance(thing, DICTIONARIES) else thing
            return [x for x in items if callable(x) or type(x) in _MARKERS]
        kind: Any = type(thing)
        is_own = kind in _MARKERS or (kind.__module__ != "builtins" and self._is_own(kind.__module__))
        if is_own and not isinstance(thing, Protocol | Enum):
            # An instance that compares by identity, such as `object()`, is a marker: a copy would not be equal to it.
            self.markers += [thing] * (kind in _MARKERS or kind.__eq__ is object.__eq__)
            return [kind, getattr(thing, "__dict__", {}).get("__wrapped__")]
        return [thing.__wrapped__] if callable(thing) and hasattr(thing, "__wrapped__") else _method_of(thing)

    def _enter_function(self, f: FunctionType) -> list[Any]:
        """Record the function if it is the author's, and return the values that it refers to."""
        if f.__name__ == "__annotate__":  # Python 3.14 makes this of a class's annotations
            return []
        referenced = [*_held_by(f), getattr(f, "__wrapped__", None)]
        is_generated = "__create_fn__" in f.__code__.co_qualname  # by `dataclass`
        module = f.__globals__.get("__name__", "builtins")
        if not self._is_own(module) or module.startswith("namedtuple_") or is_generated:
            # Of a library's function, follow only the function that it wraps, which is the last item.
            return referenced if is_generated else referenced[-1:]
        self.functions.append(f)
        resolve_imports(f)
        variables = (f.__globals__.get(name) for name in sorted(global_names(f.__code__)))
        referenced += [x for x in variables if not isinstance(x, ModuleType)]
        return referenced + self._used(own_modules.uses(f, is_file=self._is_file))

    @property
    def codes(self) -> list[CodeType]:
        """The code of the functions, and of the lambdas, comprehensions and functions within them."""
        return [code for function in self.functions for code in nested_codes(function.__code__)]

    @property
    def _helpers(self) -> list[type]:
        """The classes other than the protocol and its bases."""
        return [cls for cls in self.classes if cls not in self._bases]

    def accesses(self, name: str) -> list[Access]:
        """Return each `x.name` in the code. The owner is "self" only in the methods of the protocol."""
        scopes = tuple(f"{base.__qualname__}." for base in self._bases)
        helper_scopes = tuple(f"{cls.__qualname__}." for cls in self._helpers)
        found = []
        for code in self.codes:
            is_method = code.co_qualname.startswith(scopes) and not code.co_qualname.startswith(helper_scopes)
            found += [
                x if is_method or x.owner != "self" else x._replace(owner="")
                for x in attribute_accesses(code, name)
            ]
        return found

    def reads_of_node(self, name: str, owners: Sequence[str]) -> list[Access]:
        """Return the reads of an attribute that surely concern a node.

        Any `x.name` counts, unless other objects have that attribute too, such as the entries of a table. Then x must
        be among `owners`.
        """
        accesses = self.accesses(name)
        is_taken = any(x.is_assigned for x in accesses) or any(
            hasattr(cls, name) or name in getattr(cls, "__dataclass_fields__", ()) for cls in self._helpers
        )
        return [x for x in accesses if not x.is_assigned and (x.owner in owners or not is_taken)]

    def reads(self, name: str) -> bool:
        """Whether any function reads an attribute with this name."""
        return any(not x.is_assigned for x in self.accesses(name))

    def needs_neighbours(self) -> bool:
        """Return whether the protocol uses a node's `neighbours`, so that it needs the neighbourhood layer."""
        reads = self.reads_of_node("neighbours", ["self"])
        # `graph.neighbours(v)` is the method of another object.
        is_read = any(x.owner == "self" or not x.is_called for x in reads)
        return is_read or (self.confined is not self and self.confined.needs_neighbours())

    def metric_names(self, method: str) -> list[str]:
        """Return the string literals in the first argument of calls such as `self.count(…)` and `node.count(…)`.

        `method` is "count" or "observe".
        """
        return sorted(
            {x for code in self.codes for x in first_arguments(code, ("self", "node"), method, "name")}
        )


def _held_by(function: FunctionType) -> Iterator[Any]:
    """Yield a function's default arguments and the values in its closure."""
    yield from function.__defaults__ or ()
    for cell in function.__closure__ or ():
        with suppress(ValueError):  # the variable has no value yet
            yield cell.cell_contents


def _method_of(thing: Any) -> list[Any]:
    """Return a list with the function inside a class method or static method; an empty list for anything else."""
    return [thing.__func__] if isinstance(thing, classmethod | staticmethod) else []
