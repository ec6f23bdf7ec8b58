"""Pickles a protocol that Python code has registered, with all its own code, and rebuilds it in another process.

The author's functions and classes are copied. So are the author's modules, but only with the attributes that the code
uses. The copies are private to the protocol, and pickling changes nothing in the originals. A built-in base
class is only named, so a stored subclass runs on the base of the process that loads it.

The data is a series of pickles that share their objects: the protocol, lists of the attributes of modules, and last the
`Importer` of the copied functions. Stored sweeps refer to the functions at the end of this module by name.
"""

import dataclasses
import io
import os
import pickle
import sys
from collections.abc import Callable, Iterator, Mapping, MappingView, Set
from contextlib import suppress
from enum import Enum
from functools import _lru_cache_wrapper, lru_cache, partial, singledispatch
from inspect import ismemberdescriptor
from types import CodeType, FunctionType, ModuleType
from typing import Any, cast

from engine.core.author_code.annotations import annotations_of
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.newer_types import DICTIONARIES, LazyImport
from engine.core.origin import Origin
from engine.core.source import global_names, resolve_imports
from engine.plain import own_modules
from engine.plain.own_modules import Importer, Use
from engine.plugins import load, loaded_source, loops, parts
from engine.plugins.class_hash import Annotations, is_dispatcher
from engine.plugins.earlier.other_python import OtherPythonUnpickler, is_stub
from engine.plugins.earlier.pickles import PickledClass, Unpickler, present_form
from engine.plugins.relative_paths import RelativePaths
from engine.plugins.type_pickles import TypePickles

PYTHON = f"{sys.version_info.major}.{sys.version_info.minor}"
"""The version of Python whose bytecode the pickles of this process contain."""


class Pickled:
    """The pickles of a protocol in `data`, and the author's `functions`, `classes` and `uses` of modules in them.

    With `paths`, the pickles are for storage. They name source files by these relative paths, they never contain a script's
    namespace, and `constants` has their strings and numbers. Raises ScenarioError.

    without_source: functions whose source is left out. The receiver then cannot compute the hash, and keeps the given hash.
    """

    def __init__(
        self,
        spec: ProtocolSpec,
        cloudpickle: Any,
        paths: RelativePaths | None = None,
        without_source: Set[FunctionType] = frozenset(),
    ) -> None:
        self._paths, self._without_source = paths, without_source
        self.constants: set[tuple[type, Any]] = set()
        self._types = TypePickles(self._is_own)
        self.functions: list[FunctionType] = []
        self.classes: list[type] = []
        functions, classes = parts.own_functions(spec), parts.own_classes(spec)
        self._cloudpickle, self._annotations = cloudpickle, Annotations(functions, classes)
        self._names = {thing.__module__ for thing in (*functions, *classes)}  # they may be installed
        self._registered: list[ModuleType] = []
        self._used: dict[Use, None] = {}
        self._builtins: dict[str, Any] = {}  # the receiver fills it
        try:
            self.data = self._dumps(spec)
            self.uses = list(self._used)
        except _WholeScript as error:
            problem = f"it refers to all variables of {error}, which would be stored with the results"
            allowed = (
                "code that names the variables that it uses, without keeping globals() or its own module"
            )
            raise ScenarioError("protocol", spec.name, allowed, problem) from None
        except Exception as error:  # an object can raise any error when it is pickled
            problem = f"it cannot be sent to workers{self._culprit()}: {error}"
            allowed = "global variables and class attributes that pickle can save; or a plug-in file"
            raise ScenarioError("protocol", spec.name, allowed, problem) from None
        finally:
            for module in self._registered:
                cloudpickle.unregister_pickle_by_value(module)

    def _dumps(self, spec: ProtocolSpec) -> bytes:
        """Pickle the protocol, and then the attributes of modules, which may in turn use further attributes."""

        def reducer_override(pickler: Any, value: object) -> Any:
            return self._reduce(pickler, value)

        data, base = io.BytesIO(), self._cloudpickle.CloudPickler
        # Pickle shows every object to `persistent_id`, and only some to `reducer_override`.
        hooks = {"reducer_override": reducer_override} | (
            {"persistent_id": self._inspect} if self._paths else {}
        )
        pickler = type("Pickler", (base,), hooks)(data)
        # A protocol written as a class is sent as that class and its members, and any other as a copy of its declaration.
        if (objects := spec.objects) is None:
            pickler.dump(dataclasses.replace(spec))
        else:
            classes = [cls for cls in objects.classes if not parts.is_built_in_class(cls)]
            hashed = None if self._without_source else classes
            pickler.dump((objects.cls, list(_members(classes)), hashed, parts.digest_of_base(spec)))
        done = 0
        while used := list(self._used)[done:]:
            done += len(used)
            for module in {module for module, _ in used if self._paths and _is_script(module, spec)}:
                if self._used.keys() >= set(own_modules.contents(module)):
                    raise _WholeScript(module.__name__)
            pickler.dump([(module, name, vars(module)[name]) for module, name in used])
        pickler.dump(self._builtins)
        return data.getvalue()

    def _inspect(self, value: Any) -> None:
        """Record a constant that is written. Refuse the namespace of a module, or a copy of it, whatever refers to it."""
        if type(value) in (str, bytes, int, float):  # the minus of a literal is an operator
            self.constants.add((type(value), value if isinstance(value, str | bytes) else abs(value)))
        elif isinstance(value, MappingView):  # such as `globals().values()`
            self._inspect(dict(getattr(value, "mapping", {})))
        # The globals of a copied function have the receiver's built-in names.
        elif (
            isinstance(value, DICTIONARIES)
            and value.get("__builtins__", self._builtins) is not self._builtins
        ):
            raise _WholeScript(value.get("__name__", "a module"))

    def _is_own_module(self, name: object) -> bool:
        return str(name) in self._names or own_modules.is_own(str(name))

    def _is_own(self, thing: object) -> bool:
        return self._is_own_module(getattr(thing, "__module__", None))

    def is_authors(self, f: FunctionType) -> bool:
        """Return whether the author wrote a function's code. A library's wrapper only takes the author's `__module__`."""
        return self._is_own_module(f.__globals__.get("__name__"))

    def _reduce(self, pickler: Any, value: Any) -> Any:
        """Tell pickle how to rebuild a value, in the format of `__reduce__`."""
        if self._paths and (reduced := _with_relative_path(pickler, value, self._paths)):
            return reduced
        if isinstance(value, ModuleType) and own_modules.is_own(value):
            if (value, "__name__") not in self._used:
                self._used |= dict.fromkeys(own_modules.contents(value))
            return ModuleType, (value.__name__,)
        is_own = isinstance(value, type | FunctionType | _lru_cache_wrapper) and self._is_own(value)
        if reduced := _special(value, is_own=is_own) or self._types.reduce(value):
            return reduced
        # cloudpickle refers to importable modules by name, unless they are registered.
        module = sys.modules.get(value.__module__) if is_own else None
        if module is not None and module.__name__ not in self._cloudpickle.list_registry_pickle_by_value():
            self._cloudpickle.register_pickle_by_value(module)
            self._registered.append(module)
        reduce = partial(self._cloudpickle.CloudPickler.reducer_override, pickler)
        if isinstance(value, FunctionType) and self.is_authors(value):
            resolve_imports(value)
        try:
            reduced = reduce(value)
        except Exception:  # cloudpickle evaluates the annotations of a function that it copies
            if not isinstance(value, FunctionType):
                raise
            reduced = reduce(_without_annotations(value))
        if reduced is not NotImplemented and isinstance(value, FunctionType):
            return self._function(value, *reduced)
        # cloudpickle gives a state only for a class that it copies.
        return self._class(value, *reduced) if reduced is not NotImplemented and reduced[2:] else reduced

    def _function(self, f: FunctionType, _make: Any, arguments: Any, state: Any, *rest: Any) -> Any:
        """Change how cloudpickle rebuilds a function: with evaluated annotations, and with the copied modules."""
        if is_authors := self.is_authors(f):
            self.functions.append(f)
            self._used |= dict.fromkeys(own_modules.uses(f))
        # The hash also has the source of a library's wrapper, whose file is not sent.
        has_source = (is_authors or self._is_own(f)) and f not in self._without_source
        definition = loaded_source.source_of(f).definition if has_source else None
        state[1]["__annotations__"] = self._annotations.evaluated(f)
        arguments[1]["__builtins__"] = self._builtins  # these are the globals of the copy
        if self._paths:
            arguments[1].update(self._paths.of_module(f.__globals__))
        return (
            FunctionType,
            arguments,
            state,
            None,
            None,
            partial(_set_function, rest[-1], definition=definition),
        )

    def _class(self, cls: type, make: Any, arguments: Any, state: Any, *rest: Any) -> Any:
        """Change how cloudpickle rebuilds a class: with evaluated annotations, its slots and its qualified name."""
        self.classes += [cls] if self._is_own(cls) else []
        if annotations_of(cls):
            state[0]["__annotations__"] = self._annotations.evaluated(cls)
        # From Python 3.14 on, a function computes the annotations. Its closure holds the namespace of the class, with a
        # descriptor `__weakref__` that Python 3.15 cannot unpickle.
        state[0].pop("__annotate_func__", None)
        if not issubclass(cls, Enum):
            body = arguments[3]
            body["__qualname__"] = cls.__qualname__
            if "__slots__" in vars(cls) and not issubclass(cls, tuple):  # NamedTuple sets them itself
                body["__slots__"] = vars(cls)["__slots__"]
        # With its tracking id, the last argument but one, unpickling would overwrite an earlier copy or the original.
        hooked = [x for x in cls.__mro__[1:] if "__init_subclass__" in vars(x) and self._is_own(x)]
        return _make_class, (hooked, make, *arguments[:-2], None, arguments[-1]), state, *rest

    def _culprit(self) -> str:
        """Name the variable that cannot be pickled, for an error message. Return "" if none is found."""
        variables = [
            (f"{name} in {f.__qualname__}", f.__globals__.get(name))
            for f in self.functions
            for name in sorted(filter(str.isidentifier, global_names(f.__code__)))
        ]
        variables += [(f"{module.__name__}.{name}", vars(module)[name]) for module, name in self._used]
        variables += [(f"{cls.__name__}.{name}", x) for cls, name, x in _members(self.classes)]
        for name, value in variables:
            try:
                if not callable(value) and not hasattr(value, "__get__"):
                    self._cloudpickle.dumps(value)
            except Exception:
                return f" because of {name}"
        return ""


class _WholeScript(Exception):
    """Raised if a pickle would contain all variables of the module with this name."""


def _is_script(module: ModuleType, spec: ProtocolSpec) -> bool:
    """Return whether a module is the main program, or defines the protocol."""
    return module.__name__ == "__main__" or vars(module).get("__file__", "") == (
        spec.origin and spec.origin.path
    )


def _without_annotations(f: FunctionType) -> FunctionType:
    """Return a function that differs from this function only in having no annotations."""
    twin = FunctionType(
        f.__code__, f.__globals__, f.__name__, f.__defaults__, f.__closure__, f.__kwdefaults__
    )
    twin.__module__, twin.__qualname__, twin.__doc__, twin.__dict__ = (
        f.__module__,
        f.__qualname__,
        f.__doc__,
        vars(f),
    )
    return twin


def _with_relative_path(pickler: Any, value: Any, paths: RelativePaths) -> Any:
    """Tell pickle how to rebuild a value that names a source file, with the relative path. Return None for all others."""
    if isinstance(value, CodeType):
        return pickler.dispatch_table[CodeType](value.replace(co_filename=paths.of(value.co_filename)))
    if isinstance(value, Origin):
        return dataclasses.replace(value, path=paths.of(value.path)).__reduce_ex__(pickle.DEFAULT_PROTOCOL)
    # Numba wraps the state of a compiled function, so that its own pickler saves the function.
    if (type(value).__module__, type(value).__name__) == ("numba.core.serialize", "_CustomPickled"):
        return type(value), (value.ctor, value.states)
    return None


def _special(value: Any, *, is_own: bool) -> Any:
    """Tell pickle how to rebuild the values that cloudpickle cannot copy. Return None for all others."""
    if isinstance(value, FunctionType) and value.__code__ is _COUNT:  # a loop counter refers to a stack frame
        return loops.counter, ()
    if value is dataclasses.MISSING:
        return getattr, (dataclasses, "MISSING")
    if value is os.environ:  # a copy would have all environment variables
        return getattr, (os, "environ")
    if isinstance(value, LazyImport):  # the import has failed, and this raises its error
        value.resolve()
    if is_own and isinstance(value, _lru_cache_wrapper):  # pickle would store only its name
        return _cached, (value.__wrapped__, value.cache_parameters())
    if is_own and is_dispatcher(value):
        return _dispatcher, (dict(value.registry),)
    return None


_COUNT = loops.counter().__code__


def _members(classes: Any) -> Iterator[tuple[type, str, Any]]:
    """Yield (class, name, member) for the members of these classes, in order of definition.

    cloudpickle sorts the attributes of a class, but the order of the methods decides the numbers of the messages.
    """
    # Keep all methods, and the other attributes except those that Python or Enum creates itself.
    for cls in classes:
        for name, member in list(vars(cls).items()):
            is_method = isinstance(member, FunctionType) and member.__code__.co_name != "__annotate__"
            if is_method or not (
                name.endswith("_")
                or name == "_abc_impl"
                or ismemberdescriptor(member)
                or issubclass(cls, Enum)
            ):
                yield cls, name, member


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


def _make_class(hooked: list[type], make: Callable[..., type], *arguments: Any) -> type:
    """Create a class without the `__init_subclass__` of the copied bases `hooked`, whose effects are copied too."""
    hooks = {base: hook for base in hooked if (hook := vars(base).get("__init_subclass__"))}
    for base in hooks:
        delattr(base, "__init_subclass__")
    try:
        return make(*arguments)
    finally:
        for base, hook in hooks.items():
            type.__setattr__(base, "__init_subclass__", hook)


def _set_function(
    set_state: Callable[[Any, Any], None], function: FunctionType, state: Any, definition: str | None = None
) -> None:
    """Complete an unpickled function, and undo cloudpickle's replacement of the built-in names in its globals.

    `definition` is the source with which the original was hashed.
    """
    set_state(function, state)
    if definition is not None:
        loaded_source.remember(function, definition)
    function.__globals__["__builtins__"] = cast("Any", function).__builtins__


def _cached(function: FunctionType, parameters: dict[str, Any]) -> Any:
    """Wrap a function in a new `lru_cache` with these parameters, when it is unpickled."""
    return lru_cache(**parameters)(function)


def _dispatcher(functions: dict[type, FunctionType]) -> Any:
    """Rebuild a function with `singledispatch` from its variants, when it is unpickled."""
    dispatcher = singledispatch(functions[object])
    for kind, function in functions.items():
        dispatcher.register(kind, function)
    return dispatcher
