"""Rebuilds a protocol from the pickles that `engine.plugins.pickling` has written.

Stored sweeps refer to the functions at the end of this module by name.
"""

import dataclasses
import io
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import lru_cache, singledispatch
from types import FunctionType
from typing import Any, cast

from engine.core.declare import ProtocolSpec
from engine.plain.own_modules import Importer
from engine.plugins import load, loaded_source, parts
from engine.plugins.earlier.other_python import OtherPythonUnpickler, is_stub
from engine.plugins.earlier.pickles import PickledClass, Unpickler, present_form

PYTHON = f"{sys.version_info.major}.{sys.version_info.minor}"
"""The version of Python whose bytecode the pickles of this process contain."""


def restored(data: bytes, digest: str, python: str, sources: Mapping[str, str]) -> ProtocolSpec:
    """Rebuild a protocol from `Pickled.data`. Raises PluginError or ScenarioError.

    digest: the hash of the original. python: the version that has pickled it. sources: the texts of its files.
    """
    if python == PYTHON:
        return _registrable(_read(Unpickler(io.BytesIO(data))), digest)
    unpickler = OtherPythonUnpickler(io.BytesIO(data), python, sources)
    sent = _read(unpickler)
    unpickler.check_sources()
    if isinstance(sent, PickledClass):
        # The hash describes what Python generates, such as the type of `int | None`, so no other version can compute it.
        sent = sent._replace(members=[x for x in sent.members if not is_stub(x[2])], classes=None)
    spec = _registrable(sent, digest)
    unpickler.check_rewriting()
    return spec


def _read(unpickler: Unpickler | OtherPythonUnpickler) -> ProtocolSpec | PickledClass:
    """Read all pickles of a protocol, and complete the copies of its modules."""
    first, following, importer = unpickler.load(), None, Importer()
    with suppress(EOFError):
        while isinstance(following := unpickler.load(), list):
            for module, name, value in following:
                importer.modules[module.__name__] = module
                setattr(module, name, value)
        following |= importer.builtins
    return present_form(first)


def _registrable(sent: ProtocolSpec | PickledClass, digest: str) -> ProtocolSpec:
    """Return the declaration of an unpickled protocol. It keeps the hash `digest` unless its hash can be computed."""
    if isinstance(sent, ProtocolSpec):
        return sent
    for holder, name, member in sent.members:
        if name in vars(holder):
            delattr(holder, name)
        setattr(holder, name, member)
    spec = load.from_object(sent.cls)
    assert spec.origin is not None
    # The copy has evaluated annotations, so its classes are found in another order. The hash needs the original order.
    if sent.classes:
        digest = parts.digest_of(spec, "", classes=sent.classes, base_digest=sent.base_digest)
    return dataclasses.replace(spec, origin=dataclasses.replace(spec.origin, digest=digest))


def make_class(hooked: list[type], make: Callable[..., type], *arguments: Any) -> type:
    """Create a class without the `__init_subclass__` of the copied bases `hooked`, whose effects are copied too."""
    hooks = {base: hook for base in hooked if (hook := vars(base).get("__init_subclass__"))}
    for base in hooks:
        delattr(base, "__init_subclass__")
    try:
        return make(*arguments)
    finally:
        for base, hook in hooks.items():
            type.__setattr__(base, "__init_subclass__", hook)


def set_function(
    set_state: Callable[[Any, Any], None], function: FunctionType, state: Any, definition: str | None = None
) -> None:
    """Complete an unpickled function, and undo cloudpickle's replacement of the built-in names in its globals.

    `definition` is the source with which the original was hashed.
    """
    set_state(function, state)
    if definition is not None:
        loaded_source.remember(function, definition)
    function.__globals__["__builtins__"] = cast("Any", function).__builtins__


def make_cached(function: FunctionType, parameters: dict[str, Any]) -> Any:
    """Wrap a function in a new `lru_cache` with these parameters, when it is unpickled."""
    return lru_cache(**parameters)(function)


def make_dispatcher(functions: dict[type, FunctionType]) -> Any:
    """Rebuild a function with `singledispatch` from its variants, when it is unpickled."""
    dispatcher = singledispatch(functions[object])
    for kind, function in functions.items():
        dispatcher.register(kind, function)
    return dispatcher
