"""Describes a protocol's class as text from which its hash is computed, if it has no source file, as in a notebook.

The description follows all that the class can reach: methods, constants, helper functions and other classes. It has no
addresses, paths or names of modules, so it is the same in every process.
"""

import inspect
import re
import sys
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Set
from contextlib import suppress
from dataclasses import fields, is_dataclass
from enum import Enum
from types import CodeType, FunctionType, ModuleType
from typing import Any, get_args, get_origin, get_type_hints

from engine.core.contents import NodeObjects
from engine.core.source import global_names, names
from engine.plain.own_code import nested_codes
from engine.plain.protocol import Protocol
from engine.plain.sets import in_order

_WRAPPED = ("__wrapped__", "__func__", "fget", "fset", "func", "args", "keywords")


def describe_classes(objects: NodeObjects, is_foreign: Callable[[Any], bool]) -> list[str]:
    """Return lines of text that change whenever the behaviour of the protocol's classes can change."""
    return list(_Description(objects, is_foreign).of(objects.classes))


class _Description:
    """Walks through a protocol's classes and all that they refer to, and describes each value as lines of text."""

    def __init__(self, objects: NodeObjects, is_foreign: Callable[[Any], bool]) -> None:
        self._modules, self._is_foreign = {cls.__module__ for cls in objects.classes}, is_foreign
        self._globals = {f.__globals__.get("__name__", "builtins"): f.__globals__ for f in objects.functions}
        self._classes = {cls.__name__: cls for cls in objects.classes}
        self._seen: dict[int, tuple[int, Any]] = {}  # it keeps the values alive, so their ids stay unique

    def _is_own(self, thing: Any) -> bool:
        """Return whether this class, function or module is the protocol author's, and not Ringcast's or a library's."""
        module = thing.__name__ if isinstance(thing, ModuleType) else getattr(thing, "__module__", None)
        file = getattr(sys.modules.get(str(module)), "__file__", None) or ""
        # `_is_foreign` reads only `__module__`, which a module lacks, so it is given a stand-in class.
        stand_in = type("Named", (), {"__module__": module})
        # Installed libraries are in the folders site-packages or dist-packages.
        return module in self._modules or (self._is_foreign(stand_in) and "-packages" not in file)

    def of(self, value: Any) -> Iterator[str]:
        """Yield the lines that describe any value. An object that was already described is referred to by its number."""
        if value is None or isinstance(value, int | float | str | bytes):
            yield repr(value)
            yield from self.of(type(value)) if self._is_own(type(value)) else ()
        elif isinstance(value, list | tuple | deque | Set | Mapping):
            yield f"{len(value)} in {type(value).__name__}"
            items = value.items() if isinstance(value, Mapping) else value
            for item in in_order(items) if isinstance(value, Set) else items:
                yield from self.of(item)
            yield from self.of(type(value)) if self._is_own(type(value)) else ()
        elif get_origin(value) is not None:  # an annotation such as list[Entry]
            yield from self.of((get_origin(value), *get_args(value)))
        elif id(value) in self._seen:
            yield f"number {self._seen[id(value)][0]}"
        else:
            self._seen[id(value)] = len(self._seen), value
            yield from self._object(value)

    def _object(self, value: Any) -> Iterator[str]:
        """Describe a class, module, function or other object that is neither a scalar nor a container."""
        if isinstance(value, type | ModuleType):
            yield value.__name__
            yield from self._class(value) if isinstance(value, type) and self._is_own(value) else ()
        elif isinstance(value, FunctionType) and self._is_own(value):
            yield from self._function(value)
        elif self._is_own(type(value)) or is_dataclass(value):
            attribute_names = (
                [x.name for x in fields(value)] if is_dataclass(value) else getattr(value, "__dict__", ())
            )
            attribute_names = ["name", "value"] if isinstance(value, Enum) else attribute_names
            yield from self.of((type(value), {name: getattr(value, name, None) for name in attribute_names}))
        # A wrapper, such as a property, a bound method or a `partial`, is described by what it wraps.
        elif parts := [getattr(value, name) for name in _WRAPPED if hasattr(value, name)]:
            yield from self.of(parts)
        else:
            shown = value.tolist() if hasattr(value, "tolist") else value  # numpy shortens a long array
            # Memory addresses differ between processes, so they are removed.
            yield re.sub(r" at 0x\w+", "", repr(shown))

    def _class(self, cls: type) -> Iterator[str]:
        """Describe one of the author's classes: its bases, fields, annotations and members."""
        yield from self.of(cls.__bases__)
        if issubclass(cls, Enum):
            yield from self.of({name: member.value for name, member in cls.__members__.items()})
        if is_dataclass(cls):
            yield repr(getattr(cls, "__dataclass_params__", ""))
            yield from self.of([(x.name, x.default, x.default_factory, x.compare) for x in fields(cls)])
        if not issubclass(cls, Protocol):  # the annotations of a protocol are among its parameters
            yield from self.of(self._hints(cls))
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
            if is_authors_function or not is_internal:
                yield from self.of((name, member))

    def _hints(self, cls: type) -> dict[str, Any]:
        """Return a class's annotations. Strings are evaluated, as they are when the class is sent to another process."""
        namespace = self._globals.get(cls.__module__) or getattr(
            sys.modules.get(cls.__module__), "__dict__", {}
        )
        try:
            holder = type("Holder", (), {"__annotations__": inspect.get_annotations(cls)})
            return get_type_hints(holder, namespace, self._classes)
        except Exception:  # an annotation that nothing evaluates may be any text
            return {}

    def _function(self, f: FunctionType) -> Iterator[str]:
        """Describe one of the author's functions: its source, defaults, closure and the globals that it reads."""
        codes = list(nested_codes(f.__code__))
        try:
            yield inspect.getsource(f.__code__)
        except OSError:  # typed at a prompt that keeps no source
            for code in codes:
                constants = [x for x in code.co_consts if not isinstance(x, CodeType)]
                yield from self.of((code.co_code, code.co_names, constants))
        yield from self.of((f.__defaults__, f.__kwdefaults__, vars(f)))
        for cell in f.__closure__ or ():
            with suppress(ValueError):  # an empty cell
                yield from self.of(cell.cell_contents)
        for name in sorted(filter(str.isidentifier, global_names(f.__code__) & f.__globals__.keys())):
            value = f.__globals__[name]
            yield from self.of((name, value))
            if isinstance(value, ModuleType) and self._is_own(value):
                yield from self.of([vars(value).get(attribute) for attribute in sorted(names(f.__code__))])
