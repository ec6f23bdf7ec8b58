"""Executes a plug-in's file, and gives it private copies of the modules in its folder.

A module of Python or of an installed package takes precedence over a module of the same name in that folder.
"""

import ast
import linecache
import sys
import warnings
from collections.abc import Mapping, Sequence
from contextlib import suppress
from hashlib import blake2b
from importlib.machinery import PathFinder
from importlib.util import decode_source
from pathlib import Path
from types import ModuleType
from typing import Any

from engine.core.errors import PluginError, ScenarioError
from engine.core.origin import Origin
from engine.plain.own_modules import NOT_PLUGINS, PRIVATE, Importer, is_installed, paths_of
from engine.plugins import loops, node_names
from engine.plugins.earlier.names import stand_in


def read_source(path: Path) -> str:
    """Read a plug-in's source from a file, with line endings as on Linux. Raises ScenarioError."""
    try:
        return decoded(path.read_bytes(), path.name)
    except OSError as error:
        problem = "there is no such file" if isinstance(error, FileNotFoundError) else str(error.strerror)
        raise ScenarioError(
            "plug-in", str(path), "a Python file; `ringcast new NAME` writes one", problem
        ) from None


def decoded(data: bytes, file: str) -> str:
    """The source in the bytes of a file, with line ends as on Linux. Raises PluginError."""
    try:
        return decode_source(data)
    except SyntaxError, ValueError, LookupError:
        # Python 3.15 refuses null bytes here, and 3.14 refuses them when it compiles the text.
        problem = "this is not text in UTF-8" + ": it contains null bytes" * (b"\0" in data)
        raise PluginError(file, 1, problem, "Save the file as UTF-8") from None


def remember_source(path: str, text: str) -> None:
    """Cache the source so that `inspect` finds it even if the file changes. Both engines read the source of rules."""
    # These are the lines that `linecache` reads from a file. With other lines, the file would seem to have been edited.
    lines = [line + "\n" for line in text.removesuffix("\n").split("\n")]
    linecache.cache[path] = (len(text), None, lines, path)


class Folder(Importer):
    """The modules of a plug-in, whose own file is `main`. The arguments are those of `load.from_source`.

    A module is read from the disk when it is first imported. After `close`, the plug-in consists of what has been read.
    """

    def __init__(
        self,
        path: str,
        text: str,
        modules: Mapping[str, str] | None,
        given: Mapping[str, object],
        *,
        stop_loops: bool,
    ) -> None:
        super().__init__()
        self._path, self._text, self._texts = path, text, dict(modules or {})
        self._folder, self._is_open = Path(path).parent, modules is None and Path(path).is_absolute()
        self._stop_loops = stop_loops
        self._globals = {"__builtins__": self.builtins, node_names.NAMED: node_names.name_in_print, **given}
        if stop_loops:
            self._globals |= dict.fromkeys((loops.COUNTER, loops.FOR_CALLER), loops.counter())
        # numba's cache finds classes by their module, so equal sources get equal names on every machine.
        self.main = ModuleType(f"{PRIVATE}{blake2b(text.encode(), digest_size=8).hexdigest()}")
        self.modules[""] = ModuleType(self.main.__name__)  # for `from . import common`
        self.builtins["__lazy_import__"] = self._import_lazily
        self._postponed: list[tuple[Any, ...]] = []

    @property
    def origin(self) -> Origin:
        """The files that have been read so far, without a line and a hash."""
        return Origin(self._path, 1, "", self._text, modules=tuple(sorted(self._texts.items())))

    def run(self) -> None:
        """Execute the plug-in's own file."""
        self.execute(self.main, self._path, self._text)
        for arguments in self._postponed:  # the list may grow while the loop runs
            with suppress(ImportError):  # it is raised again if the name is used
                self(*arguments)

    def _import_lazily(
        self,
        name: str,
        globals: dict[str, Any],
        locals: Any,
        fromlist: Sequence[str] | None,
        level: int,
        *_: Any,
    ) -> Any:
        """Replace `__lazy_import__`. A library is imported lazily, but the plug-in's modules must be read before `close`.

        They are imported at once, because Python's proxy would look in `sys.modules`. Only an import that fails, as in a
        cycle, is postponed.
        """
        arguments = name, globals, locals, fromlist, level
        if self.provides(name, globals, level):
            with suppress(Exception):
                module = self(*arguments)
                if all(hasattr(module, x) for x in fromlist or ()):
                    return module
            self._postponed.append(arguments)
        # Python's own function refuses to be called from within a function.
        namespace = {"arguments": (name, globals, locals, fromlist or (), level)}
        return eval("__lazy_import__(*arguments)", namespace)  # noqa: S307

    def close(self) -> None:
        """Read no further files, because they would be neither hashed nor sent."""
        self._is_open = False

    def __call__(
        self,
        name: str,
        globals: Mapping[str, Any] | None = None,
        locals: Mapping[str, Any] | None = None,
        fromlist: Sequence[str] | None = (),
        level: int = 0,
    ) -> ModuleType:
        """Import as `__import__` does. A stored text also finds the names that have moved since it was written."""
        moved = None if level else stand_in(name, fromlist or ())
        return moved or super().__call__(name, globals, locals, fromlist, level)

    def has(self, package: str) -> bool:
        return package in self.modules or self._file_of(package) is not None

    def module(self, name: str) -> ModuleType | None:
        """Return the module with this full name, which is executed at its first use, or None."""
        package, _, last = name.rpartition(".")
        if name not in self.modules and self.module(package) is None:
            return None
        if name in self.modules:  # its package may just have imported it
            return self.modules[name]
        if (file := self._file_of(name)) is None:
            return None
        if file == Path(self._path).name:
            return self.modules.setdefault(name, self.main)
        module = self.modules[name] = ModuleType(f"{self.main.__name__}.{name}")
        module.__package__ = name if file.endswith("/__init__.py") else package
        try:
            self.execute(module, str(self._folder / file), self._texts[file])
        except BaseException:
            del self.modules[name]
            raise
        setattr(self.modules[package], last, module)
        return module

    def execute(self, module: ModuleType, path: str, text: str) -> None:
        """Run a source so that `print` shows nodes by name and, if requested, so that loops count their iterations."""
        # A given `__file__` says where the plug-in looks for its data files.
        home = Path(str(self._globals.get("__file__", self._path))).parent
        vars(module).update(
            self._globals,
            __file__=str(home / Path(path).relative_to(self._folder)) if home != self._folder else path,
        )
        sys.modules[module.__name__] = module
        remember_source(path, text)
        source = node_names.naming(ast.parse(text, path))
        if self._stop_loops:
            source = loops.counted(source, text)
        exec(compile(source, path, "exec", dont_inherit=True), vars(module))

    def _file_of(self, name: str) -> str | None:
        """Return the file of the plug-in's module with this name, relative to the folder, or None. Reads a new file."""
        stem = name.replace(".", "/")
        files = f"{stem}/__init__.py", f"{stem}.py"
        if known := next((file for file in files if file in self._texts), None):
            return known
        # Another module may import the plug-in's own file.
        if files[1] == Path(self._path).name:
            return None if _library(name) else files[1]
        if not self._is_open:
            return None
        file = next((file for file in files if (self._folder / file).is_file()), None)
        if file is None:
            # As in Python, a folder without __init__.py is a package only if no other module has its name.
            if not (self._folder / stem).is_dir() or ("." not in name and _is_elsewhere(name)):
                return None
            self._texts[files[0]] = ""
            return files[0]
        if "." not in name and (library := _library(name)):
            self._warn_of(file, name, library)
            return None
        self._texts[file] = read_source(self._folder / file)
        return file

    def _warn_of(self, file: str, name: str, library: str) -> None:
        """Warn that a library hides a file, unless the file is that library."""
        path = self._folder / file
        if not is_installed(str(path)) and getattr(sys.modules.get(name), "__file__", None) != str(path):
            problem = f"`import {name}` in the plug-in {Path(self._path).name} gives {library}, not {path}"
            warnings.warn(f"{problem}. To use that file, rename it", stacklevel=1)


def _is_elsewhere(name: str) -> bool:
    """Return whether Python can import a module or a regular package of this name."""
    return bool(_library(name) or getattr(PathFinder.find_spec(name), "origin", None))


def _library(name: str) -> str:
    """Return which kind of library has this name, for a message, or "" if none has."""
    if name in sys.stdlib_module_names:
        return "the module of Python's standard library"
    paths = (path for entry in sys.path for path in paths_of(PathFinder.find_spec(name, [entry])))
    return "the installed package" if name in NOT_PLUGINS or any(map(is_installed, paths)) else ""
