"""Sends a registered plug-in to another process, which needs neither the plug-in's file nor its package.

A plug-in file is sent as source code. A protocol that Python code has registered, as in a notebook, is pickled by value.
For a protocol in ordinary Python, only the class is sent, and the other process rebuilds the layers from it.
"""

import ast
import base64
import io
import linecache
import pickle
import sys
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from enum import Enum
from functools import _lru_cache_wrapper, cached_property, lru_cache
from importlib import import_module
from inspect import ismemberdescriptor
from types import CodeType, FunctionType
from typing import Any, get_type_hints

from engine import registry
from engine.core.contents import NodeObjects
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.plain.protocol import Protocol
from engine.plugins import load, loops
from engine.plugins.parts import own_classes, own_functions


def packed(spec: ProtocolSpec, pickler: str, *, for_storage: bool = False) -> dict[str, Any]:
    """Return the plug-in as JSON data for `unpack`. Raises ScenarioError.

    pickler: the name of a copy of the module cloudpickle that both processes have.
    for_storage: the data is kept with results. It then has only the protocol's part of a script, whose other lines may hold
    passwords, and unpacking it in this process leaves the original classes alone.
    """
    origin = spec.origin
    assert origin is not None
    identity = {"name": spec.name, "digest": origin.digest}
    # A plug-in from a file is sent as text. `is_answer` tells the receiver to load it with limits on its loops.
    if origin.text:
        is_answer = any(loops.FOR_CALLER in f.__globals__ for f in own_functions(spec))
        return identity | {"path": origin.path, "text": origin.text, "is_answer": is_answer}
    # Any other plug-in is pickled, and is sent with the source files of its functions.
    codes = [f.__code__ for f in own_functions(spec)]
    paths = sorted({code.co_filename for code in codes})
    sources = {path: text for path in paths if (text := "".join(linecache.getlines(path)))}
    data = _pickled(spec, import_module(pickler), codes if for_storage else None)
    if for_storage:
        sources = {
            path: _statements_at(text, {code.co_firstlineno for code in codes if code.co_filename == path})
            for path, text in sources.items()
        }
    return identity | {"pickle": base64.b64encode(data).decode(), "sources": sources}


def _statements_at(text: str, numbers: Collection[int]) -> str:
    """Blank all lines of a source, except the classes and the top-level statements that contain one of these lines."""
    try:
        statements = ast.parse(text).body
    except SyntaxError:
        return text
    kept = set[int]()
    for statement in statements:
        first = min(x.lineno for x in (statement, *getattr(statement, "decorator_list", ())))
        lines = range(first, (statement.end_lineno or first) + 1)
        if isinstance(statement, ast.ClassDef) or any(number in lines for number in numbers):
            kept.update(lines)
    return "\n".join(line if k in kept else "" for k, line in enumerate(text.split("\n"), 1))


def _pickled(spec: ProtocolSpec, cloudpickle: Any, stored: list[CodeType] | None) -> bytes:
    """Pickle the protocol together with its own functions and classes. Raises ScenarioError.

    If the pickle is for storage, `stored` collects the code of the pickled functions.
    """
    if spec.objects is not None:  # annotations in quotes need their module, which is not sent
        _evaluate_annotations(spec.objects)
    else:
        for declared in own_classes(spec):
            declared.__annotations__ = get_type_hints(declared, include_extras=True)
    names = {thing.__module__ for thing in (*own_functions(spec), *own_classes(spec))}
    # cloudpickle refers to importable modules by name, so register the plug-in's modules to be copied, for this call only.
    modules = [
        sys.modules[n] for n in names - cloudpickle.list_registry_pickle_by_value() if n in sys.modules
    ]
    for module in modules:
        cloudpickle.register_pickle_by_value(module)
    try:
        return _dumps(spec, cloudpickle, stored)
    except (pickle.PicklingError, TypeError) as error:
        allowed = "rules that use only functions, numbers and declared state; or a plug-in file"
        raise ScenarioError(
            "protocol", spec.name, allowed, f"it cannot be sent to workers: {error}"
        ) from None
    finally:
        for module in modules:
            cloudpickle.unregister_pickle_by_value(module)


def _dumps(spec: ProtocolSpec, cloudpickle: Any, stored: list[CodeType] | None) -> bytes:
    """Serialise the protocol. Its loop counter refers to a stack frame, so the other process gets a new counter."""
    counters = {
        id(f.__globals__[loops.COUNTER]) for f in own_functions(spec) if loops.COUNTER in f.__globals__
    }

    modules = {f.__module__ for f in own_functions(spec)}

    def reduce(pickler: Any, value: object) -> Any:
        """Tell pickle how to rebuild the values that cloudpickle cannot send by value."""
        if id(value) in counters:
            return loops.counter, ()
        if (
            isinstance(value, _lru_cache_wrapper) and value.__module__ in modules
        ):  # pickle would store only its name
            return _cached, (value.__wrapped__, value.cache_parameters())
        if isinstance(value, cached_property):  # it has a lock before Python 3.12
            return cached_property, (value.func,), {"attrname": value.attrname}
        reduced = cloudpickle.CloudPickler.reducer_override(pickler, value)
        # Only a pickle for storage records the code of its functions, and drops the tracking ids of its classes.
        if stored is None or reduced is NotImplemented:
            return reduced
        if isinstance(value, FunctionType):
            stored.append(value.__code__)
        return _untracked(reduced)

    data, pickler = io.BytesIO(), type("Pickler", (cloudpickle.CloudPickler,), {"reducer_override": reduce})
    # A protocol written as a class is sent as that class and its members, and any other as a copy of its declaration.
    pickler(data).dump(replace(spec) if spec.objects is None else (spec.objects.cls, _members(spec.objects)))
    return data.getvalue()


def _untracked(reduced: tuple[Any, ...]) -> tuple[Any, ...]:
    """Remove cloudpickle's tracking id from the `__reduce__` tuple of a class. Other tuples are returned unchanged.

    With the id, unpickling in the same process would overwrite the original class.
    """
    make, arguments, *rest = reduced
    if make.__name__ not in ("_make_skeleton_class", "_make_skeleton_enum"):
        return reduced
    # The tracking id is the last argument but one.
    return make, (*arguments[:-2], None, arguments[-1]), *rest


def _cached(function: FunctionType, parameters: dict[str, Any]) -> Any:
    """Wrap a function in a new `lru_cache` with these parameters, when it is unpickled."""
    return lru_cache(**parameters)(function)


def _members(objects: NodeObjects) -> list[tuple[type, str, Any]]:
    """Return (class, name, member) for the members of the protocol's classes, in order of definition.

    cloudpickle sorts the attributes of a class, but the order of the methods decides the numbers of the messages.
    """
    # Keep all methods, and the other attributes except those that Python or Enum creates itself.
    return [
        (cls, name, member)
        for cls in objects.classes
        for name, member in vars(cls).items()
        if isinstance(member, FunctionType)
        or not (
            name.endswith("_") or name == "_abc_impl" or ismemberdescriptor(member) or issubclass(cls, Enum)
        )
    ]


def _restored(cls: type[Protocol], members: list[tuple[type, str, Any]]) -> ProtocolSpec:
    """Put the members of an unpickled class back into their original order, and load the class as a protocol."""
    for holder, name, member in members:
        if name in vars(holder):
            delattr(holder, name)
        setattr(holder, name, member)
    return load.from_object(cls)


def _evaluate_annotations(objects: NodeObjects) -> None:
    """Replace string annotations by their values. An annotation that fails stays, since the protocol loaded without it."""
    globals_by_module = {f.__globals__.get("__name__", "builtins"): f.__globals__ for f in objects.functions}
    classes = {cls.__name__: cls for cls in objects.classes}
    for thing in (*objects.classes, *objects.functions):
        module_globals = globals_by_module.get(thing.__module__) or getattr(
            sys.modules.get(thing.__module__), "__dict__", {}
        )
        for name, hint in thing.__annotations__.items():
            with suppress(Exception):
                # A throwaway class lets `get_type_hints` evaluate one annotation at a time.
                holder = type("Holder", (), {"__annotations__": {name: hint}})
                thing.__annotations__.update(
                    get_type_hints(holder, module_globals, classes, include_extras=True)
                )


def unpack(plugin: Mapping[str, Any]) -> None:
    """Register a plug-in that another process has packed. Raises ScenarioError."""
    if "text" in plugin:
        loader = load.load_answer if plugin["is_answer"] else load.from_source
        specs = loader(plugin["path"], plugin["text"], registry.BUILT_IN.values())
        specs = [spec for spec in specs if spec.name == plugin["name"]][-1:]
    else:
        for path, text in plugin["sources"].items():
            load.remember_source(path, text)
        sent = pickle.loads(base64.b64decode(plugin["pickle"]))  # noqa: S301 (from the process that started the work)
        specs = [sent if isinstance(sent, ProtocolSpec) else _restored(*sent)]
    registry.add(specs)
    if registry.digest_of(plugin["name"]) != plugin["digest"]:
        allowed = "the same versions of the packages that it imports, on all workers"
        raise ScenarioError("protocol", plugin["name"], allowed, "a worker has other code for this plug-in")
