"""Detects when a plug-in's rule changes a value outside the declared state, which all nodes would share.

`engine.plugins.determinism` refuses the obvious cases by reading the source. This module finds the other cases while the
rule runs, such as a change through an alias or through a library function. It keeps a shallow copy of every list, set,
dictionary and object that the rule can reach by name. Most rules reach none, and then nothing has to be compared.

The methods of a protocol's class reach that class through `self`, so the attributes of its classes are compared too.

Changes to a shared iterator, or to a shared object with `__slots__`, are not detected.
"""

import sys
from collections import deque
from collections.abc import Callable, Iterator, Mapping, Set
from contextlib import contextmanager, suppress
from copy import copy
from enum import Enum
from functools import partial
from pathlib import PurePath
from types import FrameType, FunctionType, MethodType, SimpleNamespace
from typing import Any
from weakref import WeakKeyDictionary, WeakSet, WeakValueDictionary

from engine.core.declare import ProtocolSpec
from engine.core.source import names
from engine.plugins.parts import own_classes, own_functions

_WEAK = (WeakKeyDictionary, WeakValueDictionary, WeakSet)
CONTAINERS = (list, dict, set, deque, bytearray, *_WEAK)
_ABSENT = object()


class SharedValues:
    """Keeps copies of the mutable values that a rule can reach, to detect and undo changes.

    `place` is the name, file and source line of the rule.
    """

    def __init__(self, rule: Callable[..., None], spec: ProtocolSpec) -> None:
        """Find everything that the rule and the plug-in's classes can reach, breadth first, and copy each container."""
        code = getattr(rule, "__code__", None)
        self.place = (
            f"{code.co_name} ({PurePath(code.co_filename).name}:{code.co_firstlineno})" if code else "a rule"
        )
        modules = {x.__module__ for x in (*own_functions(spec), *own_classes(spec))}
        # Each entry is (name, container, copy of the container).
        self._copies: list[tuple[str, Any, Any]] = []
        queue: deque[tuple[str, Any]] = deque([("", rule), *((c.__name__, c) for c in own_classes(spec))])
        methods, classes = spec.nodes.functions, spec.nodes.classes
        queue += [("", f) for f in methods]
        self._files = {f.__code__.co_filename for f in methods}
        # Each entry is (class, live view of its attributes, copy of its attributes).
        self._classes = [(c, vars(c), dict(vars(c))) for c in classes]
        seen: dict[int, Any] = {}  # it keeps the values alive, so their ids stay unique
        while queue:
            name, value = queue.popleft()
            if id(value) not in seen:
                seen[id(value)] = value
                if isinstance(value, CONTAINERS):
                    # `copy` would share the storage of a WeakSet.
                    self._copies.append(
                        (name, value, value.copy() if isinstance(value, _WEAK) else copy(value))
                    )
                queue += _parts(name, value, modules)

    def undo_changes(self) -> str:
        """Restore every value that has changed. Returns the name of such a value; empty if there is none."""
        changed = ""
        for name, value, before in self._copies:
            if value != before:
                changed = changed or name
                # Refill the container in place, because the plug-in's code still refers to this object.
                value.clear()
                (value.extend if isinstance(value, list | deque | bytearray) else value.update)(before)
        # Reset the class attributes that were assigned or deleted, and remove those that were added.
        for cls, attributes, before in self._classes:
            for key in _assigned(attributes, before) if attributes != before else ():
                changed = changed or f"{cls.__name__}.{key}"
                if key in before:
                    setattr(cls, key, before[key])
                else:
                    delattr(cls, key)
        return changed

    @contextmanager
    def tracing(self) -> Iterator[None]:
        """Trace the class's code, and set `place` to the first source line that changes a shared value. This is slow."""
        is_found = False

        def note(frame: FrameType | None) -> None:
            """Set `place` to the frame's current source line, if the frame belongs to the class's code."""
            if frame is not None and (code := frame.f_code).co_filename in self._files:
                self.place = f"{code.co_name} ({PurePath(code.co_filename).name}:{frame.f_lineno})"

        def trace(frame: FrameType, event: str, _: object) -> Any:
            """Serve as the `sys.settrace` callback: record each source line until a shared value has changed."""
            nonlocal is_found
            if is_found or frame.f_code.co_filename not in self._files:
                return None
            is_found = any(value != before for _, value, before in self._copies) or any(
                _assigned(attributes, before) for _, attributes, before in self._classes
            )
            # The callback runs before each line, so the line noted last has made the change. After a return, the
            # caller's line continues.
            if not is_found:
                note(frame.f_back if event == "return" else frame)
            return trace

        earlier = sys.gettrace()
        sys.settrace(trace)
        try:
            yield
        finally:
            sys.settrace(earlier)


def _assigned(attributes: Mapping[str, Any], before: Mapping[str, Any]) -> list[str]:
    """Return the names of the changed class attributes, except those that Python adds itself, such as `__slotnames__`."""
    keys = sorted(key for key in {*attributes, *before} if not key.startswith("__"))
    return [key for key in keys if attributes.get(key, _ABSENT) is not before.get(key, _ABSENT)]


def _parts(name: str, value: Any, modules: Set[str]) -> Iterator[tuple[str, Any]]:
    """Yield the values that code can reach from a value in one step, each with the name by which the user knows it.

    Only the functions, classes and objects of the plug-in's `modules` are entered, because a library may keep caches.
    """
    if isinstance(value, Mapping):
        yield from ((name, entry) for entry in value.values())
    elif isinstance(value, list | tuple | set | frozenset | deque):
        yield from ((name, entry) for entry in value)
    elif isinstance(value, partial):
        yield from ((name or "an argument of partial", x) for x in (value.func, value.args, value.keywords))
    elif isinstance(value, MethodType | classmethod | staticmethod):
        yield from ((name, value.__func__), (name, getattr(value, "__self__", None)))
    elif isinstance(value, FunctionType):
        yield from _names_in(value) if value.__module__ in modules else ()
    elif isinstance(value, type) and value.__module__ in modules:
        internal = "_" if issubclass(value, Enum) else ("__", "_field")  # a Flag remembers its combinations
        own = ((key, x) for key, x in vars(value).items() if not key.startswith(internal))
        yield from ((f"{value.__name__}.{key}", x) for key, x in own)
        yield from ((name, base) for base in value.__bases__)
    elif type(value).__module__ in modules or isinstance(value, SimpleNamespace):
        yield name or type(value).__name__, getattr(value, "__dict__", None)
        yield name, type(value)


def _names_in(f: FunctionType) -> Iterator[tuple[str, Any]]:
    """Yield the globals, closure variables, default arguments and attributes of a function, each with its name."""
    yield from ((name, f.__globals__[name]) for name in sorted(names(f.__code__)) if name in f.__globals__)
    for name, cell in zip(f.__code__.co_freevars, f.__closure__ or (), strict=True):
        with suppress(ValueError):  # an empty cell
            yield name, cell.cell_contents
    yield f"a default argument of {f.__name__}", (f.__defaults__, *(f.__kwdefaults__ or {}).values())
    yield from ((f"{f.__name__}.{key}", x) for key, x in vars(f).items())
