"""Installs a compatibility table, and defines the entries that keep old names in modules that still exist.

An entry is a function that takes a module's name. An import hook calls it as soon as that module has been executed, so
the module's own source needs no trace of its old names. The entries are not applied to a module that another import hook
finds first.
"""

import sys
from collections.abc import Callable, Mapping, Sequence
from functools import partial, reduce
from importlib import import_module
from importlib.machinery import ModuleSpec
from pkgutil import resolve_name
from threading import Thread
from types import ModuleType
from typing import Any, cast

from engine.core.deprecation import Moved, MovedModules, _keep, keep_constants, keep_names

Entry = Callable[[str], None]


def names(source: str, same: str = "", /, *, instead: str = "", **renamed: str) -> Entry:
    """Return an entry for names that are now in the module `source`. The warning recommends `instead` or the new place.

    `same` lists the unchanged names, separated by spaces. `renamed` maps the other old names to their new names.
    """

    def entry(module: str) -> None:
        keep_names(module, source, *same.split(), instead=instead)
        for old, new in renamed.items():
            _keep(module, old, instead or f"{source}.{new}", partial(resolve_name, f"{source}:{new}"))

    return entry


def constants(instead: str, /, **values: Any) -> Entry:
    """Return an entry for removed constants with literal values. The warning recommends `instead`."""
    return lambda module: keep_constants(module, instead, **values)


def class_constant(path: str, value: object) -> Entry:
    """Return an entry for a class attribute that Ringcast no longer reads. `path` has the form `Class.attribute`."""
    owner, name = path.split(".")
    return lambda module: setattr(getattr(sys.modules[module], owner), name, value)


def exported(module: str) -> None:
    """The entry that lets `import *` get the names of the preceding entries.

    It is meant for names that the module still defined in 2.3.0 or later. Any older name has not been exported since
    2.3.0, and could replace a name of the importing program.
    """
    vars(sys.modules[module])["__getattr__"].export()


def decorated(decorator: Callable[[Any], Any], paths: str) -> Entry:
    """Return an entry that applies a decorator for old arguments to functions, classes or methods.

    `paths` lists their names, such as `Run.resume`, separated by spaces.
    """

    def entry(module: str) -> None:
        for path in paths.split():
            *classes, name = path.split(".")
            owner = reduce(getattr, classes, sys.modules[module])
            found = vars(owner)[name]
            if isinstance(found, staticmethod | classmethod):
                setattr(owner, name, type(found)(decorator(found.__func__)))
            else:
                setattr(owner, name, decorator(found))

    return entry


def new_fields(name: str) -> Entry:
    """Return an entry for a dataclass or a Pydantic model that has gained fields, which its older pickles lack."""

    def set_state(self: object, state: dict[str, Any]) -> None:
        import_module("engine.compat._old_pickles").set_state(self, state)

    return lambda module: setattr(getattr(sys.modules[module], name), "__setstate__", set_state)


def install(moved: Mapping[str, Moved], changed: Mapping[str, Sequence[Entry]]) -> None:
    """Make the `moved` modules importable, and apply the entries of each `changed` module when it is imported."""
    entries = {module: list(its_entries) for module, its_entries in changed.items()}
    # Programs reach a module as an attribute of its package without importing it, if Ringcast has imported it.
    for old, new in moved.items():
        if new._is_alias:
            package, _, name = old.rpartition(".")
            load = partial(import_module, new.modules[0])
            entries.setdefault(package, []).append(
                partial(_keep, name=name, instead=new.modules[0], value=load)
            )
    # A real package takes precedence over a stand-in, so the finder of moved modules comes last.
    sys.meta_path[:] = [_Finder(entries), *sys.meta_path, MovedModules(moved)]
    for module in entries.keys() & sys.modules.keys():
        for entry in entries[module]:
            try:
                entry(module)
            except (AttributeError, KeyError):
                # Another thread is still executing the module. Waiting here could deadlock, so a new thread waits.
                Thread(target=_apply_after_import, args=(entry, module), name=f"forwards of {module}").start()


def _apply_after_import(entry: Entry, module: str) -> None:
    import_module(module)
    entry(module)


class _Finder:
    """An entry of `sys.meta_path` that lets the following finders find a listed module, and wraps its loader."""

    def __init__(self, entries: Mapping[str, Sequence[Entry]]) -> None:
        self._entries = entries

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name not in self._entries:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            # Python 3.11 still accepts finders that have only `find_module`.
            if hasattr(finder, "find_spec") and (spec := finder.find_spec(name, path, target)):
                if spec.loader:  # a folder without `__init__.py` has no loader
                    spec.loader = cast(Any, _Loader(spec, self._entries[name]))
                return spec
        return None


class _Loader:
    """Stands in for a module's loader until the module is executed, and then applies the module's entries."""

    def __init__(self, spec: ModuleSpec, entries: Sequence[Entry]) -> None:
        self._spec, self._entries = spec, entries
        self._loader: Any = spec.loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        module.__loader__ = self._spec.loader = self._loader
        self._loader.exec_module(module)
        for entry in self._entries:
            entry(self._spec.name)
