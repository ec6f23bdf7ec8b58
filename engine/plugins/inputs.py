"""Hashes the *inputs* of a plug-in: what decides its behaviour although the hash of its source does not cover it.

These are the author's modules outside the plug-in's folder, the data files that the code names, and the values that the
plug-in holds, wherever they came from. The hash only decides whether stored rows are reused. So it may change without
need, which costs runs, but must not miss a change. Installed libraries and Ringcast itself do not count.
"""

import ast
import linecache
import os
import re
import sys
from collections.abc import Iterable, Iterator
from contextlib import suppress
from hashlib import blake2b, file_digest
from importlib import invalidate_caches
from importlib.util import resolve_name
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.origin import RINGCAST, Origin
from engine.core.source import nested_codes
from engine.plain import own_modules
from engine.plugins.class_hash import Description
from engine.plugins.parts import declaration_text, is_built_in_class, own_classes, own_functions

_PURE = {
    *RINGCAST, "__future__", "abc", "bisect", "collections", "copy", "dataclasses", "enum", "fractions", "functools",
    "heapq", "itertools", "math", "numpy", "operator", "statistics", "struct", "typing",
}  # fmt: skip
_READS = re.compile(
    r"(open|load|read)(_\w+|txt)?|eval|exec|input|__import__|fromfile|fromregex|genfromtxt|memmap"
)
"""The functions with which Python and the `_PURE` packages can bring something in."""


def inputs_of(spec: ProtocolSpec) -> str:
    """Return the hash of a protocol's inputs, or "" if its source is all that it can depend on."""
    origin = spec.origin
    if origin is None or (origin.text and _is_closed(origin)):
        return ""
    functions = own_functions(spec)
    classes = [x for x in own_classes(spec) if not is_built_in_class(x)]
    values = _Values(spec.objects.functions if spec.objects else functions, classes)
    parts = [declaration_text(spec), *values.of(classes if spec.objects else [functions, classes])]
    folders = {Path(x).parent for x in (origin.path, *values.code_files)}
    if origin.text:
        paths = {name: Path(path) for name, path in _outside_modules(origin).items()}
        trees = [*map(_parsed, origin.texts.values()), *map(_parsed_file, paths.values())]
        constants = (x.value for tree in trees for x in ast.walk(tree) if isinstance(x, ast.Constant))
        values.strings.update(x for x in constants if isinstance(x, str))
        folders.update(x.parent for x in paths.values())
        parts += (f"{name} {_content(path)}" for name, path in sorted(paths.items()))
    files = sorted(_named_files(values.strings, folders))
    if spec.objects and not origin.text and not files:  # the hash of such a class follows its values already
        return ""
    return blake2b(ascii([parts, files]).encode(), digest_size=8).hexdigest()


class _Values(Description):
    """A description that also collects the strings and paths that it meets, and the files of the functions."""

    def __init__(self, functions: Iterable[FunctionType], classes: list[type]) -> None:
        super().__init__(list(functions), classes)
        self.strings, self.code_files = set[str](), set[str]()

    def of(self, value: Any) -> Iterator[str]:
        if isinstance(value, str | Path):
            self.strings.add(str(value))
        return super().of(value)

    def _function(self, f: FunctionType) -> Iterator[str]:
        self.code_files.add(f.__code__.co_filename)
        constants = (x for code in nested_codes(f.__code__) for x in code.co_consts)
        self.strings.update(x for x in constants if isinstance(x, str))
        return super()._function(f)


def _named_files(strings: Iterable[str], folders: Iterable[Path]) -> set[str]:
    """Return the hashes of the data files that these strings name, from the working folder or from one of `folders`."""
    names = [x for x in strings if re.search(r"\.(?!py$)[A-Za-z]\w*$", x)]
    paths = {folder / name for folder in (Path(), *folders) for name in names}
    return {f"{path.name} {_content(path)}" for path in paths if os.path.isfile(path)}


def _content(path: Path) -> str:
    with suppress(OSError), path.open("rb") as file:
        return file_digest(file, "blake2b").hexdigest()
    return ""


def _parsed(source: str | bytes) -> ast.Module:
    """Parse a module, without the part that runs only in a script."""
    tree = ast.parse(source)
    tree.body = [
        x
        for x in tree.body
        if not (isinstance(x, ast.If) and ast.unparse(x.test) == "__name__ == '__main__'")
    ]
    return tree


def _parsed_file(path: Path) -> ast.Module:
    with suppress(OSError, SyntaxError, ValueError):  # it has been edited since its import
        return _parsed(path.read_bytes())
    return _parsed("")


def _imports(tree: ast.Module, package: str = "") -> Iterator[str]:
    """Yield the full names that a module of `package` imports. Some are attributes instead of modules."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (x.name for x in node.names)
        elif isinstance(node, ast.ImportFrom):
            with suppress(ImportError):  # a relative import within the plug-in's folder
                module = resolve_name("." * node.level + (node.module or ""), package)
                yield from (f"{module}.{x.name}" for x in node.names)


def _foreign_imports(origin: Origin) -> list[str]:
    """Return the names that a plug-in file and its modules import from outside their folder."""
    own = {Path(x).parts[0].removesuffix(".py") for x in (origin.file, *dict(origin.modules))}
    names = (name for text in origin.texts.values() for name in _imports(_parsed(text)))
    return [name for name in names if name.partition(".")[0] not in own]


def _is_closed(origin: Origin) -> bool:
    """Return whether the texts of a plug-in file have no means of reading anything else."""
    nodes = (x for text in origin.texts.values() for x in ast.walk(_parsed(text)))
    used = {getattr(x, "id", "") or getattr(x, "attr", "") for x in nodes}
    imported = _foreign_imports(origin)
    used.update(name.rpartition(".")[2] for name in imported)
    return all(name.partition(".")[0] in _PURE for name in imported) and not any(map(_READS.fullmatch, used))


def _outside_modules(origin: Origin) -> dict[str, str]:
    """Return the paths of the author's modules that a plug-in file imports from elsewhere, also indirectly, by name."""
    found, names, seen = dict[str, str](), _foreign_imports(origin), set[str]()
    for name in names:  # the list grows while the loop runs
        if name and name not in seen:
            seen.add(name)
            names.append(package := name.rpartition(".")[0])
            if path := _own_file(name):
                found[name] = path
                names += _imports(_parsed_file(Path(path)), name if path.endswith("__init__.py") else package)
    return found


def _own_file(name: str) -> str:
    """Return the file of the author's module with this name, or "". The module need not have been imported."""
    if name.partition(".")[0] in {*own_modules.NOT_PLUGINS, "__main__"}:
        return ""
    if isinstance(module := sys.modules.get(name), ModuleType):
        paths = [str(vars(module).get("__file__"))]
    else:
        places = (Path(entry, *name.split(".")) for entry in sys.path)
        paths = [str(x) for place in places for x in (place / "__init__.py", f"{place}.py")]
    path = next(filter(os.path.isfile, paths), "")
    return "" if not path or own_modules.is_installed(path) else path


def forget_outside_modules(origin: Origin) -> None:
    """Make the next load of a plug-in file import the author's other modules again."""
    for name, path in _outside_modules(origin).items():
        sys.modules.pop(name, None)
        linecache.checkcache(path)
    invalidate_caches()
