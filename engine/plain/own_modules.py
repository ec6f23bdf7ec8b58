"""Tells the modules of a protocol's author from libraries, and finds what a function uses of these modules.

A plug-in file has private copies of the modules in its folder, whose names begin with `PRIVATE`. For a protocol from a
script or a notebook, every Python module counts that belongs neither to a library nor to Python or Ringcast. A
library is installed (but not as editable), comes from a zip file, or is PySpark. The code that a class uses from the
author's modules enters the protocol's hash, travels to Spark's workers, and is checked for determinism.
"""

import builtins
import os
import site
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any, cast

from engine.core.origin import RINGCAST, STANDARD_LIBRARY
from engine.core.source import Import, attribute_of, references

PRIVATE = "ringcast_plugin_"
# A Spark distribution brings PySpark and Py4J without installing them.
NOT_PLUGINS = {*RINGCAST, "numpy", "pyspark", "py4j", *STANDARD_LIBRARY}
Use = tuple[ModuleType, str]
"""A module of the author, and the name of one of its attributes."""


@cache
def is_installed(path: str) -> bool:
    """Return whether the file or folder of a module is in a zip file, or belongs to an installed distribution.

    An editable distribution does not list its modules, so they remain the author's. Debian and conda leave out the lists
    of some distributions, so all modules in Python's own folders for packages count as installed too.
    """
    place = Path(os.path.abspath(path))
    sites = [*site.getsitepackages(), site.getusersitepackages()]
    # On Windows, that list also has the root of the environment, which may be the author's folder.
    for_packages = {os.path.realpath(folder) for folder in sites if folder.endswith("-packages")}
    return any(
        os.path.realpath(folder) in for_packages or os.path.isfile(folder) or _is_listed(place, folder)
        for folder in place.parents
    )


def _is_listed(place: Path, folder: Path) -> bool:
    """Return whether a distribution that is installed in this folder lists the file `place`, or a file within it."""
    name = place.relative_to(folder).as_posix()
    lists = (record.read_text("utf-8", "replace") for record in folder.glob("*.dist-info/RECORD"))
    with suppress(OSError):  # the folder may belong to another user
        return any(line.startswith((f"{name},", f"{name}/")) for text in lists for line in text.splitlines())
    return False


def paths_of(spec: ModuleSpec | None) -> Sequence[str]:
    """Return the file of a module that an import has found, or the folders of a package without such a file."""
    return () if spec is None else [spec.origin] if spec.origin else spec.submodule_search_locations or ()


def is_own(module: ModuleType | str, *, is_file: bool = False) -> bool:
    """Return whether a module, or the module with this name, is the author's. `is_file` means a plug-in file."""
    name = module if isinstance(module, str) else module.__name__
    if is_file or name.startswith(PRIVATE):
        return name.startswith(PRIVATE)
    package = name.partition(".")[0]
    if package in NOT_PLUGINS:
        return False
    # A process that has received a pickled protocol does not have its modules.
    loaded = sys.modules.get(name, sys.modules.get(package)) if isinstance(module, str) else module
    namespace = getattr(loaded, "__dict__", {})
    return _are_own([namespace["__file__"]] if namespace.get("__file__") else namespace.get("__path__", ()))


def _are_own(paths: Sequence[str]) -> bool:
    """Return whether these files or folders of a module are neither installed nor machine code."""
    return not any(is_installed(path) or path.endswith((".so", ".pyd")) for path in paths)


class Importer:
    """Replaces `__import__` in a plug-in's code, so that it gets its own `modules` and no others of the same names."""

    def __init__(self) -> None:
        self.modules: dict[str, ModuleType] = {}
        self.builtins = {**vars(builtins), "__import__": self}

    def has(self, package: str) -> bool:
        """Return whether the plug-in has a module or package of this name at its top level."""
        return any(name.partition(".")[0] == package for name in self.modules)

    def provides(self, name: str, namespace: Mapping[str, Any], level: int) -> bool:
        """Return whether an import with `level` leading dots concerns one of the plug-in's modules."""
        return self.has(_absolute(name, namespace, level).partition(".")[0]) or (level > 0 and self.has(""))

    def module(self, name: str) -> ModuleType | None:
        """Return the plug-in's module with this full name, or None."""
        return self.modules.get(name)

    def __call__(
        self,
        name: str,
        globals: Mapping[str, Any] | None = None,
        locals: Mapping[str, Any] | None = None,
        fromlist: Sequence[str] | None = (),
        level: int = 0,
    ) -> ModuleType:
        """Import as `__import__` does."""
        full_name = _absolute(name, globals or {}, level)
        package = full_name.partition(".")[0]
        if not self.provides(name, globals or {}, level):
            return builtins.__import__(name, globals, locals, fromlist or (), level)
        if (module := self.module(full_name)) is None:
            # With a `name`, Python 3.15 would import the private package while it formats the error, and fail.
            raise ModuleNotFoundError(f"No module named {full_name!r}")
        for attribute in vars(module).get("__all__", ()) if fromlist == ("*",) else fromlist or ():
            if attribute not in vars(module):  # it may be a module of a package
                self.module(f"{full_name}.{attribute}".lstrip("."))
        return module if fromlist else self.modules[package]


def _absolute(name: str, namespace: Mapping[str, Any], level: int) -> str:
    """Return the full name of a module that is imported with `level` leading dots. The plug-in's folder has the name ""."""
    if not level:
        return name
    packages = (namespace.get("__package__") or "").split(".")
    if level - 1 > len(list(filter(None, packages))):
        raise ImportError("attempted relative import beyond the folder of the plug-in")
    return ".".join(filter(None, [*packages[: len(packages) - level + 1], name]))


def uses(function: FunctionType, *, is_file: bool = False) -> list[Use]:
    """Return what a function reads from the author's modules, as in `common.LIMIT`, or imports from them in its body.

    These imports are executed now. A module counts whole if the bytecode does not show which attributes are read.
    """
    found = _Uses(is_file=is_file)
    for x in references(function.__code__):
        if isinstance(x, Import):
            with suppress(ImportError):  # the function may expect this, and otherwise fails when it runs
                found.imported(function, *x)
        else:
            found.read(function.__globals__.get(x.name), x.attributes)
    return list(found.uses)


def contents(module: ModuleType, *, is_file: bool = False) -> list[Use]:
    """Return all that a module offers, if it is the author's. This is for a module that is passed around as a value."""
    found = _Uses(is_file=is_file)
    found.read(module, ())
    return list(found.uses)


def values(used: Sequence[Use]) -> list[Any]:
    """Return the values of these attributes, without modules, whose used attributes are listed themselves."""
    return [value for module, name in used if not isinstance(value := vars(module)[name], ModuleType)]


class _Uses:
    """Collects attributes of the author's modules in `uses`, in a fixed order. Each module has at least `__name__`."""

    def __init__(self, *, is_file: bool) -> None:
        self.uses: dict[Use, None] = {}
        self._is_file, self._whole = is_file, set[ModuleType]()

    def is_own(self, value: object) -> bool:
        return isinstance(value, ModuleType) and is_own(value, is_file=self._is_file)

    def _attribute(self, module: ModuleType, name: str) -> Any:
        """Record and return an attribute of a module, or return None if there is no such attribute."""
        value = attribute_of(module, name)
        self.uses |= {(module, x): None for x in ("__name__", name) if x in vars(module)}
        return value

    def read(self, value: Any, attributes: Sequence[str]) -> None:
        """If the value is a module of the author, record this chain of attributes as far as it leads through modules."""
        for attribute in attributes:
            if self.is_own(value):
                value = self._attribute(value, attribute)
        if self.is_own(value) and value not in self._whole:
            self._whole.add(value)
            self._attribute(value, "__name__")
            for name, member in sorted(vars(value).items()):
                # Which modules a package holds depends on what else the process has imported.
                is_submodule = (
                    isinstance(member, ModuleType) and member.__name__ == f"{value.__name__}.{name}"
                )
                if name.isidentifier() and not name.startswith("__") and not is_submodule:
                    self.read(self._attribute(value, name), ())

    def imported(self, function: FunctionType, name: str, names: Sequence[str] | None, level: int) -> None:
        """Execute an import statement of a function if it concerns the author's modules, and record what it gives."""
        load = cast("Any", function).__builtins__["__import__"]
        package, *parts = _absolute(name, function.__globals__, level).split(".")
        if not (isinstance(load, Importer) and load.has(package)) and (
            self._is_file or not _can_import_own(package)
        ):
            return
        module = load(name, function.__globals__, None, names, level)
        if names:
            for attribute in names:
                self.read(self._attribute(module, attribute), ())
            return
        for part in parts:  # `import a.b` gives a
            self.read(module, ())
            module = self._attribute(module, part)
        self.read(module, ())


def _can_import_own(package: str) -> bool:
    """Return whether `import package` would give a module of the author, without importing it."""
    if package in sys.modules:
        return is_own(package)
    spec = find_spec(package) if package and package not in NOT_PLUGINS else None
    return spec is not None and _are_own(paths_of(spec))
