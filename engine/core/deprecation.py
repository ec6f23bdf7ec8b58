"""Forwards deprecated names to their new targets, which the compatibility tables define (see `engine.compat`).

Targets are given by name and imported on first use, because an old name of a low layer may lead to any other layer.
"""

import sys
import warnings
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial, wraps
from importlib import import_module
from importlib.machinery import ModuleSpec
from inspect import signature
from itertools import islice
from pkgutil import resolve_name
from traceback import walk_stack
from types import FrameType, ModuleType
from typing import Any, TypeVar, cast

T = TypeVar("T", bound=Callable[..., Any])
DECLARATIONS = "engine.compat.declarations"
_OLD_FORMS = "engine.compat._old_forms"


def deprecated(old: str, new: str, depth: int = 1) -> None:
    """Issue a DeprecationWarning that points `depth` calls above the function that calls this function.

    The warning recommends `new`, unless `new` is in a private module, which may change without a forward.
    """
    internal = "it keeps working, but has no public replacement (see docs/compatibility.md)"
    advice = internal if _is_private(new) else f"use {new}"
    callers = ((frame, line) for frame, line in walk_stack(sys._getframe(1)) if not _only_imports(frame))
    *_, (frame, line) = islice(callers, depth + 1)
    warnings.warn_explicit(
        f"{old} is deprecated; {advice}",
        DeprecationWarning,
        frame.f_code.co_filename,
        line,
        frame.f_globals.get("__name__", "<string>"),
        frame.f_globals.setdefault("__warningregistry__", {}),
    )


def _only_imports(frame: FrameType) -> bool:
    """Return whether a frame belongs to the import system, or to the function with which plug-ins import."""
    return str(frame.f_globals.get("__name__")).startswith(("importlib", "engine.plain._own_modules"))


def _is_private(name: str) -> bool:
    """Return whether a part of this dotted name, after the top-level package, begins with an underscore."""
    return "._" in name


class Moved:
    """An import loader for a module that has moved. It exposes the public names of `modules`, and the given `names`.

    Each value of `names` has the form "module:name". `keywords` maps old names of function arguments to their new names.
    With a single module and nothing renamed, the old name is an alias: importing it gives the new module itself.
    """

    def __init__(self, *modules: str, keywords: Mapping[str, str] | None = None, **names: str) -> None:
        self.modules, self.keywords, self.names = modules, keywords or {}, names
        self._is_alias = len(modules) == 1 and not keywords and not names

    def create_module(self, spec: ModuleSpec) -> None:
        """Return None, so that Python creates an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        """Warn of the deprecation, and copy the names into the old module. An alias is replaced with the new module."""
        if self.modules:
            deprecated(module.__name__, ", ".join(self.modules))
        if self._is_alias:
            # Python's import returns whatever `sys.modules` holds afterwards, and leaves that module's attributes alone.
            # A thread that has waited for this import still gets `module`, so the names are copied all the same.
            sys.modules[module.__name__] = import_module(self.modules[0])
        found: dict[str, Any] = {}
        # If several modules define a name, the first module wins. Modules that they merely import are not copied.
        for target in reversed(self.modules):
            found |= {name: x for name, x in vars(import_module(target)).items() if not name.startswith("_")}
        found = {name: x for name, x in found.items() if not isinstance(x, ModuleType)}
        found |= {name: resolve_name(target) for name, target in self.names.items()}
        vars(module).update({name: _with_keywords(x, self.keywords) for name, x in found.items()})

        def moved_again(name: str) -> Any:
            """Look up a missing name through each target module's own `__getattr__`, which forwards names that left it."""
            for target in () if name.startswith("_") else self.modules:
                if forward := vars(import_module(target)).get("__getattr__"):
                    with suppress(AttributeError):
                        return forward(name)
            raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

        vars(module)["__getattr__"] = moved_again

    def get_code(self, name: str) -> Any:
        """Return code that runs the new module, so that `python -m` works with the old name."""
        return compile(
            f"import runpy; runpy.run_module({self.modules[0]!r}, run_name='__main__')", name, "exec"
        )


class MovedModules:
    """An entry of `sys.meta_path` that finds old modules, and the packages that they were in."""

    def __init__(self, moved: Mapping[str, Moved]) -> None:
        self.moved = moved

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        """Return the import spec of a moved module or of its old package; None for any other module."""
        is_package = any(old.startswith(f"{name}.") for old in self.moved)
        # A subpackage that contained moved modules gets an empty stand-in. A top-level package never does.
        if name not in self.moved and not (is_package and "." in name):
            return None
        loader: Any = self.moved.get(name, Moved())
        return ModuleSpec(name, loader, is_package=is_package)


def _with_keywords(function: Any, keywords: Mapping[str, str]) -> Any:
    """Wrap a function so that it accepts the old names of its arguments. Any other value is returned unchanged."""
    if not keywords or not hasattr(function, "__code__"):
        return function
    now = signature(function)
    old_names = {new: old for old, new in keywords.items() if new in now.parameters}
    if not old_names:
        return function

    @wraps(function)
    def forward(*args: Any, **given: Any) -> Any:
        return function(*args, **{keywords.get(name, name): value for name, value in given.items()})

    # Make `inspect.signature` report the old argument names for the wrapper.
    parameters = [p.replace(name=old_names.get(p.name, p.name)) for p in now.parameters.values()]
    vars(forward)["__signature__"] = now.replace(parameters=parameters)
    return forward


def renamed_argument(old: str, new: str) -> Callable[[T], T]:
    """Return a decorator that makes a function accept the argument `new` under the name `old` too, with a warning."""

    def decorate(function: T) -> T:
        @wraps(function)
        def either(*args: Any, **given: Any) -> Any:
            """Call the function, after renaming the old argument if the caller has used it."""
            if old in given and new not in given:
                deprecated(f"{function.__qualname__}({old}=…)", f"{new}=…")
                given[new] = given.pop(old)
            return function(*args, **given)

        # The signature shows only the new name, so the comparison with released arguments reads this attribute.
        vars(either)["renamed_arguments"] = {**getattr(function, "renamed_arguments", {}), old: new}
        return cast(T, either)

    return decorate


def takes_old_arguments(declare: T) -> T:
    """Decorate a declaring class or function, such as `Layer`, so that it also accepts the arguments of version 1.0.0."""
    # `own` is the number of leading arguments that are passed on unconverted: 1 for a class, and 0 for a function.
    name, own = declare.__name__, int(isinstance(declare, type))  # `self` or `cls` comes first
    # A named tuple takes its arguments in `__new__`, and other classes in `__init__`.
    method = "__new__" if hasattr(declare, "_fields") else "__init__"
    current = getattr(declare, method) if own else declare

    @wraps(current)
    def either(*args: Any, **given: Any) -> Any:
        """Call the decorated function. If the arguments have the form of version 1.0.0, warn and convert them first."""
        if not import_module(_OLD_FORMS).IS_OLD[name](args[own:], given):
            return current(*args, **given)
        deprecated(
            f"{name} with the arguments of 1.0.0", "the arguments described in docs/declared-protocols.md"
        )
        _, convert = import_module(DECLARATIONS).CALLS[name]
        return current(*args[:own], **convert(*args[own:], **given))

    # A class is patched in place, whereas a function is replaced by the wrapper.
    if own:
        setattr(declare, method, either)
    return declare if own else cast(T, either)


class _OldNames:
    """A module's `__getattr__`, which serves its deprecated names. Other names go to the module's own `__getattr__`."""

    def __init__(self, module: str, own: Callable[[str], Any] | None) -> None:
        self._module, self._own = module, own
        self.kept: dict[str, tuple[str, Callable[[], Any]]] = {}
        self._exported: tuple[str, ...] = ()

    def export(self) -> None:
        """Let `import *` get the names that are kept so far. A reload of the module adds no further names."""
        self._exported = self._exported or tuple(self.kept)

    def __call__(self, name: str) -> Any:
        if name in self.kept:
            instead, value = self.kept[name]
            # The program has reached a private module by its old name, so the module's name would mean nothing to it.
            deprecated(name if _is_private(self._module) else f"{self._module}.{name}", instead)
            return value()
        if name == "__all__":
            # `import *` asks for this name, and then copies the globals. The exported names no longer warn from then on.
            vars(sys.modules[self._module]).update({old: self.kept[old][1]() for old in self._exported})
        if self._own is None:
            raise AttributeError(f"module {self._module!r} has no attribute {name!r}")
        return self._own(name)


def _keep(module: str, name: str, instead: str, value: Callable[[], Any]) -> None:
    """Keep a name readable in a module. Reading it calls `value`, and gives a warning that recommends `instead`."""
    scope = vars(sys.modules[module])
    if not isinstance(own := scope.get("__getattr__"), _OldNames):
        scope["__getattr__"] = _OldNames(module, own)
    scope["__getattr__"].kept[name] = instead, value


def keep_constants(module: str, instead: str, **values: Any) -> None:
    """Keep removed constants readable in a module. Reading one gives a warning that recommends `instead`."""
    for name in values:
        _keep(module, name, instead, partial(values.get, name))


def keep_names(module: str, source: str, *names: str, instead: str = "") -> None:
    """Keep names that have moved to `source` readable in `module`, with a warning that recommends `instead` or `source`."""
    for name in names:
        _keep(module, name, instead or source, partial(resolve_name, f"{source}:{name}"))


def keep_old_constants(module: str) -> None:
    """Keep the constants MESSAGES and OVERLAYS of version 1.0.0 readable in a layer's module, with a warning."""

    def constant(name: str) -> Any:
        return import_module(DECLARATIONS).constants(vars(sys.modules[module]))[name]

    instead = "Layer.messages, Layer.overlays and ProtocolSpec.requests"
    for name in ("MESSAGES", "OVERLAYS"):
        _keep(module, name, instead, partial(constant, name))
