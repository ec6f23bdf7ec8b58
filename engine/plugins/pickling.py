"""Pickles a protocol that Python code has registered, with all its own code, for another process.

The author's functions and classes are copied. So are the author's modules, but only with the attributes that the code
uses. The copies are private to the protocol, and pickling changes nothing in the originals. A built-in base
class is only named, so a stored subclass runs on the base of the process that loads it.

The data is a series of pickles that share their objects: the protocol, lists of the attributes of modules, and last the
`Importer` of the copied functions. `engine.plugins.pickles` reads it.
"""

import dataclasses
import io
import sys
from collections.abc import Iterator, Set
from enum import Enum
from functools import _lru_cache_wrapper, partial
from inspect import ismemberdescriptor
from types import FunctionType, ModuleType
from typing import Any

from engine.core.author_code.annotations import annotations_of
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.newer_types import LazyImport
from engine.core.source import global_names, resolve_imports
from engine.plain import own_modules
from engine.plain.own_modules import Use
from engine.plugins import loaded_source, loops, parts
from engine.plugins.class_hash import Annotations, is_dispatcher
from engine.plugins.pickles import make_cached, make_class, make_dispatcher, set_function
from engine.plugins.storable import Storage, WholeScript, refuse_unnamed
from engine.plugins.type_pickles import TypePickles


class Pickled:
    """The pickles of a protocol in `data`, and the author's `functions`, `classes` and `uses` of modules in them.

    With `storage`, the pickles are kept with results. Raises ScenarioError.

    without_source: if this is given, the receiver keeps the given hash instead of computing it, and these functions lack
    their source.
    """

    def __init__(
        self,
        spec: ProtocolSpec,
        cloudpickle: Any,
        storage: Storage | None = None,
        without_source: Set[FunctionType] | None = None,
    ) -> None:
        self._storage, self._without_source = storage, without_source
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
        except WholeScript as error:
            problem = f"it refers to all variables of {error}, which would be stored with the results"
            allowed = (
                "code that names the variables that it uses, as in `from settings import LIMIT`, without keeping "
                "globals(), passing a module around, or importing a whole module inside a function"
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
        hooks: dict[str, Any] = {"reducer_override": reducer_override}
        if self._storage:  # pickle shows every object to `persistent_id`, and only some to `reducer_override`
            hooks["persistent_id"] = staticmethod(partial(self._storage.inspect, self._builtins))
        pickler = type("Pickler", (base,), hooks)(data)
        # A protocol written as a class is sent as that class and its members, and any other as a copy of its declaration.
        if (objects := spec.objects) is None:
            pickler.dump(dataclasses.replace(spec))
        else:
            classes = [cls for cls in objects.classes if not parts.is_built_in_class(cls)]
            hashed = classes if self._without_source is None else None
            pickler.dump((objects.cls, list(_members(classes)), hashed, parts.digest_of_base(spec)))
        done = 0
        while used := list(self._used)[done:]:
            done += len(used)
            pickler.dump([(module, name, vars(module)[name]) for module, name in used])
        if self._storage:
            refuse_unnamed(self._used, self.functions)
        pickler.dump(self._builtins)
        return data.getvalue()

    def _is_own_module(self, name: object) -> bool:
        return str(name) in self._names or own_modules.is_own(str(name))

    def _is_own(self, thing: object) -> bool:
        return self._is_own_module(getattr(thing, "__module__", None))

    def is_authors(self, f: FunctionType) -> bool:
        """Return whether the author wrote a function's code. A library's wrapper only takes the author's `__module__`."""
        return self._is_own_module(f.__globals__.get("__name__"))

    def _reduce(self, pickler: Any, value: Any) -> Any:
        """Tell pickle how to rebuild a value, in the format of `__reduce__`."""
        if self._storage and (reduced := self._storage.reduce(pickler, value)):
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
        has_source = (is_authors or self._is_own(f)) and f not in (self._without_source or ())
        definition = loaded_source.source_of(f).definition if has_source else None
        state[1]["__annotations__"] = self._annotations.evaluated(f)
        arguments[1]["__builtins__"] = self._builtins  # these are the globals of the copy
        if self._storage:
            arguments[1].update(self._storage.paths.of_module(f.__globals__))
        return (
            FunctionType,
            arguments,
            state,
            None,
            None,
            partial(set_function, rest[-1], definition=definition),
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
        return make_class, (hooked, make, *arguments[:-2], None, arguments[-1]), state, *rest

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


def _special(value: Any, *, is_own: bool) -> Any:
    """Tell pickle how to rebuild the values that cloudpickle cannot copy. Return None for all others."""
    if isinstance(value, FunctionType) and value.__code__ is _COUNT:  # a loop counter refers to a stack frame
        return loops.counter, ()
    if value is dataclasses.MISSING:
        return getattr, (dataclasses, "MISSING")
    if isinstance(value, LazyImport):  # the import has failed, and this raises its error
        value.resolve()
    if is_own and isinstance(value, _lru_cache_wrapper):  # pickle would store only its name
        return make_cached, (value.__wrapped__, value.cache_parameters())
    if is_own and is_dispatcher(value):
        return make_dispatcher, (dict(value.registry),)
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
