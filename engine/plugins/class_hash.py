"""Describes a protocol's class as text from which its hash is computed, if it has no source file, as in a notebook.

The description follows all that the class can reach: methods, constants, helper functions and other classes. It has no
addresses, paths or caches, so it is the same in every process.
"""

import inspect
import re
import sys
from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from contextlib import suppress
from copy import copy
from dataclasses import fields, is_dataclass
from enum import Enum
from functools import cached_property
from types import CodeType, FunctionType, ModuleType, SimpleNamespace
from typing import Any, NewType, TypeAliasType, get_args, get_origin

from engine.core.author_code.annotations import annotations_of, hints_from
from engine.core.source import global_names, nested_codes, resolve_imports
from engine.plain import own_modules
from engine.plain.protocol import Protocol
from engine.plain.readings import later_member
from engine.plain.sets import in_order
from engine.plugins.loaded_source import source_of

_WRAPPED = ("__wrapped__", "__func__", "fget", "fset", "func", "args", "keywords")


class Annotations:
    """Evaluates the annotations in quotes of a protocol's code. A process that gets a copy lacks the names in them."""

    def __init__(self, functions: Sequence[FunctionType], classes: Sequence[type]) -> None:
        self._globals = {f.__globals__.get("__name__", "builtins"): f.__globals__ for f in functions}
        self._classes = classes

    def _evaluate(self, thing: Any, annotations: dict[str, Any], *, include_extras: bool) -> dict[str, Any]:
        module = thing.__module__
        namespace = self._globals.get(module) or getattr(sys.modules.get(module), "__dict__", {})
        # A name means what it means in its module: `dataclass(slots=True)` leaves an earlier class of the same name.
        classes = {
            x.__name__: x for x in self._classes if x.__module__ == module and x.__name__ not in namespace
        }
        classes |= {thing.__name__: thing} if isinstance(thing, type) else {}
        return hints_from(annotations, namespace, classes, include_extras=include_extras)

    def hints(self, cls: type) -> dict[str, Any]:
        """Return the types of a class's annotations, or nothing if an annotation fails."""
        try:
            return self._evaluate(cls, annotations_of(cls), include_extras=False)
        except Exception:  # an annotation that nothing evaluates may be any text
            return {}

    def evaluated(self, thing: type | FunctionType) -> dict[str, Any]:
        """Return the annotations as values. An annotation that fails stays, since the protocol loaded without it."""
        annotations = annotations_of(thing)
        for name, hint in annotations.items():
            with suppress(Exception):
                annotations |= self._evaluate(thing, {name: hint}, include_extras=True)
        return annotations


def is_dispatcher(value: object) -> bool:
    """Return whether the value is a function with `functools.singledispatch`."""
    return isinstance(value, FunctionType) and {"dispatch", "registry"} <= vars(value).keys()


def _is_own_alias(value: object) -> bool:
    return isinstance(value, TypeAliasType) and own_modules.is_own(str(value.__module__))


def _own_aliases(hints: Iterable[Any]) -> Iterator[Any]:
    """Yield the results of the author's `type` statements that occur in these annotations."""
    for hint in hints:
        yield from filter(_is_own_alias, [get_origin(hint) or hint])
        yield from _own_aliases(get_args(hint))


def _is_plain(value: object) -> bool:
    """Return whether `in_order` sorts such values by their content. It cannot tell classes or functions apart."""
    if isinstance(value, tuple | frozenset):
        return all(map(_is_plain, value))
    return value is None or isinstance(value, int | float | str | bytes | Enum)


def _attributes(value: Any) -> dict[str, Any]:
    """Return an object's attributes, without the values of cached properties, which appear during a run."""
    if isinstance(value, Enum) or is_dataclass(value):
        names = ["name", "value"] if isinstance(value, Enum) else [x.name for x in fields(value)]
        return {name: getattr(value, name, None) for name in names}
    state: Any = object.__getstate__(value)  # with slots, it is a pair of dictionaries
    return {
        name: x
        for held in (state if isinstance(state, tuple) else [state])
        for name, x in (held or {}).items()
        if not isinstance(inspect.getattr_static(type(value), name, None), cached_property)
    }


class Description:
    """Walks through a protocol's classes and all that they refer to, and describes each value as lines of text."""

    def __init__(self, functions: Sequence[FunctionType], classes: Sequence[type]) -> None:
        self._modules, self._annotations = (
            {cls.__module__ for cls in classes},
            Annotations(functions, classes),
        )
        self._seen: dict[int, tuple[int, Any]] = {}  # it keeps the values alive, so their ids stay unique
        self._enclosing: list[int] = []  # the containers that directly enclose the current value

    def _is_own(self, thing: Any) -> bool:
        """Return whether this class or function is the protocol author's, and not Ringcast's or a library's."""
        module = getattr(thing, "__module__", None)
        return module in self._modules or own_modules.is_own(str(module))

    def of(self, value: Any) -> Iterator[str]:
        """Yield the lines that describe any value. An object that was already described is referred to by its number."""
        if value is None or isinstance(value, int | float | str | bytes):
            yield repr(value)
            yield from self.of(type(value)) if self._is_own(type(value)) else ()
        elif isinstance(value, list | tuple | deque | Set | Mapping):
            yield f"{len(value)} in {type(value).__name__}"
            if id(value) not in self._enclosing:  # a container may hold itself
                self._enclosing.append(id(value))
                for item in self._items(value):
                    yield from self.of(item)
                self._enclosing.pop()
            yield from self.of(type(value)) if self._is_own(type(value)) else ()
        # This is an annotation such as list[Entry]. `Generic` is its own origin.
        elif (origin := get_origin(value)) is not None and origin is not value:
            yield from self.of((origin, *get_args(value)))
        elif id(value) in self._seen:
            yield f"number {self._seen[id(value)][0]}"
        else:
            self._seen[id(value)] = len(self._seen), value
            enclosing, self._enclosing = self._enclosing, []
            yield from self._object(value)
            self._enclosing = enclosing

    def _items(self, container: Any) -> list[Any]:
        """Return the items of a container, and those of a set in an order that does not depend on their addresses."""
        if not isinstance(container, Set):
            return list(container.items() if isinstance(container, Mapping) else container)
        if all(map(_is_plain, container)):
            return in_order(container)

        def description(item: object) -> list[str]:
            trial = copy(self)
            trial._seen = dict(self._seen)
            return list(trial.of(item))

        return sorted(container, key=description)

    def _used(self, uses: Sequence[own_modules.Use]) -> Iterator[str]:
        """Describe attributes of the author's modules."""
        for module, name in uses:
            yield from self._variable(name, vars(module)[name])

    def _variable(self, name: str, value: Any) -> Iterator[str]:
        """Describe a variable. If it holds a module of the author, the used attributes are described separately."""
        is_own_module = isinstance(value, ModuleType) and own_modules.is_own(value)
        return self.of((name, value.__name__ if is_own_module else value))

    def _object(self, value: Any) -> Iterator[str]:
        """Describe a class, module, function or other object that is neither a scalar nor a container."""
        if isinstance(value, ModuleType):
            yield value.__name__
            yield from self._used(own_modules.contents(value))
        elif isinstance(value, type):
            yield value.__name__
            yield from self._class(value) if self._is_own(value) else ()
        elif isinstance(value, NewType):
            yield from self.of((repr(value), value.__supertype__))
        elif _is_own_alias(value):
            yield value.__name__
            with suppress(NameError):  # it has a name that only a type checker imports
                yield from self.of(hints_from({"": value.__value__}, {}))
        elif is_dispatcher(value):  # its closure has a cache
            yield from self.of(value.registry)
        elif isinstance(value, FunctionType) and self._is_own(value):
            yield from self._function(value)
        elif self._is_own(type(value)) or is_dataclass(value) or isinstance(value, SimpleNamespace):
            yield from self.of((type(value), _attributes(value)))
        # A wrapper, such as a property, a bound method or a `partial`, is described by what it wraps.
        elif parts := [getattr(value, name) for name in _WRAPPED if hasattr(value, name)]:
            yield from self.of(parts)
        else:
            shown = value.tolist() if hasattr(value, "tolist") else value  # numpy shortens a long array
            # Memory addresses and the levels of loggers differ between processes.
            text = re.sub(r" at 0x\w+", "", repr(shown))
            yield re.sub(r"^(<\w*Logger .*) \([\w ]+\)>$", r"\1 (WARNING)>", text)

    def _class(self, cls: type) -> Iterator[str]:
        """Describe one of the author's classes: its bases, fields, annotations and members."""
        yield from self.of(cls.__bases__)
        if issubclass(cls, Enum):
            yield from self.of({name: member.value for name, member in cls.__members__.items()})
        if is_dataclass(cls):
            yield repr(getattr(cls, "__dataclass_params__", ""))
            yield from self.of([(x.name, x.default, x.default_factory, x.compare) for x in fields(cls)])
        if not issubclass(cls, Protocol):  # the annotations of a protocol are among its parameters
            yield from self.of(self._annotations.hints(cls))
        for name, member in sorted(vars(cls).items()):
            code = getattr(
                inspect.unwrap(member) if isinstance(member, FunctionType) else member, "__code__", None
            )
            # Python generates the methods of a dataclass and the function `__annotate__`; the author did not write them.
            is_authors_function = code is not None and not re.search(
                "__create_fn__|__annotate__", code.co_qualname
            )
            # Python keeps its own notes under such names, and some of them change while a class is used.
            is_internal = (
                name == "_abc_impl" or name[0] == name[-1] == "_" or inspect.ismemberdescriptor(member)
            )
            is_repeated = member is not None and member is later_member(cls, name)  # by `prefer_later_bases`
            if (is_authors_function or not is_internal) and not is_repeated:
                yield from self.of((name, member))

    def _function(self, f: FunctionType) -> Iterator[str]:
        """Describe one of the author's functions: its source, defaults, closure and the globals that it reads."""
        resolve_imports(f)
        codes = list(nested_codes(f.__code__))
        if definition := source_of(f).definition:
            yield definition
        else:
            for code in codes:
                constants = [x for x in code.co_consts if not isinstance(x, CodeType)]
                yield from self.of((code.co_code, code.co_names, constants))
        yield from self.of((f.__defaults__, f.__kwdefaults__, vars(f)))
        # The source shows only the name of an alias, but its value decides how an argument is sent.
        hints = self._annotations.evaluated(f) if hasattr(f, "is_message") else {}
        for alias in _own_aliases(hints.values()):
            yield from self.of(alias)
        for cell in f.__closure__ or ():
            with suppress(ValueError):  # an empty cell
                yield from self.of(cell.cell_contents)
        for name in sorted(filter(str.isidentifier, global_names(f.__code__) & f.__globals__.keys())):
            yield from self._variable(name, f.__globals__[name])
        yield from self._used(own_modules.uses(f))
