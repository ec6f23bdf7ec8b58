"""Records the *inputs* of a plug-in: what decides its behaviour although the hash of its source does not cover it.

These are the values that the plug-in holds, wherever they came from, and what lies *outside* it: the author's modules in
other folders, and the data files and environment variables that the code names. Installed libraries and Ringcast itself
do not count. The record is made when the plug-in is loaded. Reloading, the reuse of rows, resuming and the workers all
compare with it.
"""

import ast
import linecache
import os
import re
import sys
import weakref
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache
from hashlib import blake2b, file_digest
from importlib import invalidate_caches
from importlib.util import cache_from_source, resolve_name
from io import IOBase
from pathlib import Path
from types import FunctionType, ModuleType
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.origin import RINGCAST, Origin
from engine.core.source import nested_codes
from engine.plain import own_modules
from engine.plugins.class_hash import Description
from engine.plugins.loaded_source import source_of
from engine.plugins.parts import declaration_text, is_built_in_class, own_classes, own_functions

_PURE = {
    *RINGCAST, "__future__", "abc", "bisect", "collections", "copy", "dataclasses", "enum", "fractions", "functools",
    "heapq", "itertools", "math", "numpy", "operator", "statistics", "struct", "typing",
}  # fmt: skip
_READS = re.compile(
    r"(open|load|read)(_\w+|txt)?|eval|exec|input|__import__|fromfile|fromregex|genfromtxt|memmap"
)
"""The functions with which Python and the `_PURE` packages can bring something in."""
_WRITES = re.compile(r"basicConfig|\w*FileHandler|save(fig|txt|z)?|to_(csv|json|parquet)|write_(text|bytes)")
_DATA_FILE = re.compile(r"\.(?!py$)[A-Za-z]\w*$")
_SMALL = 1 << 20
"""A file of more bytes is read again only if its time or size has changed."""


@dataclass(frozen=True)
class Inputs:
    """The hash of a plug-in's `values`, the places that it may read, and what these places `held` when it was loaded.

    modules: their paths by name. files: each place where a named data file may be, also if it does not exist.
    """

    values: str = ""
    modules: dict[str, Path] = field(default_factory=dict)
    files: frozenset[Path] = frozenset()
    variables: frozenset[str] = frozenset()
    held: frozenset[tuple[str, str]] = frozenset()

    def outside(self) -> frozenset[tuple[str, str]]:
        """Return the name and the present content of each place. Neither depends on where the plug-in is."""
        places = [*self.modules.items(), *((path.name, path) for path in self.files)]
        found = [(name, _content(path)) for name, path in places]
        found += ((f"${x}", _hash(_portable(os.environ[x]))) for x in self.variables if x in os.environ)
        return frozenset(x for x in found if x[1])

    def changes(self) -> list[str]:
        """Return the names of the modules, files and variables that have changed since the record was made."""
        return sorted({name for name, _ in self.held ^ self.outside()})

    @property
    def digest(self) -> str:
        """The hashes of the values and of the outside, with a hyphen between them, or "" if there are no inputs."""
        return (
            f"{self.values}-{_hash(sorted(self.held))}" if self.values or self.held or self.variables else ""
        )

    def forget_modules(self) -> None:
        """Make the next load of the plug-in import its outside modules again."""
        for name, path in self.modules.items():
            sys.modules.pop(name, None)
            package, _, last = name.rpartition(".")
            getattr(sys.modules.get(package), "__dict__", {}).pop(last, None)
            linecache.checkcache(str(path))
            with suppress(OSError):  # Python misses an edit that keeps the size, within the same second
                os.unlink(cache_from_source(path))
        invalidate_caches()


_records: dict[int, Inputs] = {}
"""By the id of a protocol's declaration."""


def recorded(spec: ProtocolSpec) -> Inputs | None:
    """Return the record of exactly this declaration, if it has been made."""
    return _records.get(id(spec))


def inputs_of(spec: ProtocolSpec) -> Inputs:
    """Return the record of a protocol's inputs, and make it if there is none."""
    return recorded(spec) or record(spec)


def record(spec: ProtocolSpec) -> Inputs:
    """Record and return the present inputs of a protocol."""
    if id(spec) not in _records:
        weakref.finalize(spec, _records.pop, id(spec), None)
    _records[id(spec)] = inputs = present_inputs(spec)
    return inputs


def present_inputs(spec: ProtocolSpec) -> Inputs:
    """Return the inputs as they are now. They are empty if the source is all that the protocol can depend on."""
    origin = spec.origin
    if origin is None or (origin.text and _is_closed(origin)):
        return Inputs()
    functions = own_functions(spec)
    classes = [x for x in own_classes(spec) if not is_built_in_class(x)]
    values = _Values(spec.objects.functions if spec.objects else functions, classes, Path(origin.path).parent)
    parts = [declaration_text(spec), *values.of(classes if spec.objects else [functions, classes])]
    modules = {name: Path(path) for name, path in _outside_modules(origin).items()}
    trees = [*map(_parsed, origin.texts.values()), *map(_parsed_file, modules.values())]
    statements = [x for tree in trees for x in tree.body]
    definitions = [] if origin.text else [_definition(f) for f in values.functions]
    words = {_word(x) for tree in (*statements, *definitions) for x in _reading(tree)}
    used = [x for x in statements if not (name := _defined(x)) or name in words]
    nodes = (x for tree in (*used, *definitions) for x in _reading(tree))
    strings = {x.value for x in nodes if isinstance(x, ast.Constant) and isinstance(x.value, str)}
    strings |= values.strings | {text for name, text in values.variables if name in words}
    reads_environment = not words.isdisjoint({"environ", "getenv"})
    # A shell sets the variable _ for each process, and the string is common in code.
    variables = frozenset(x for x in strings - {"_"} if reads_environment and x.isidentifier())
    strings.update(os.environ[x] for x in variables if x in os.environ)
    code_files = [
        origin.path,
        *map(str, modules.values()),
        *(f.__code__.co_filename for f in values.functions),
    ]
    folders = {Path(), *(Path(x).parent for x in code_files)}
    files = frozenset(folder / name for name in filter(_DATA_FILE.search, strings) for folder in folders)
    # The hash of a class without a file covers its values already.
    inputs = Inputs("" if spec.objects and not origin.text else _hash(parts), modules, files, variables)
    return replace(inputs, held=inputs.outside())


class _Values(Description):
    """A description that is the same on each machine. It collects the strings, paths and functions that it meets.

    `variables` has the strings that are directly in a variable, each after the variable's name.
    """

    def __init__(self, functions: Iterable[FunctionType], classes: list[type], folder: Path) -> None:
        super().__init__(list(functions), classes)
        self.strings, self.variables = set[str](), set[tuple[str, str]]()
        self.functions, self._folder = list[FunctionType](), folder

    def of(self, value: Any) -> Iterator[str]:
        try:
            return iter(list(self._lines(value)))
        except (
            Exception
        ):  # a plug-in may hold an object that fails when it is looked at, such as a dead proxy
            return iter([type(value).__name__])

    def _lines(self, value: Any) -> Iterator[str]:
        if value is os.environ or isinstance(value, IOBase):
            return iter(["of this process"])
        if hasattr(type(value), "to_csv"):  # the `repr` of a DataFrame depends on the display
            return iter([value.to_csv()])
        if type(value) is str or isinstance(value, Path):
            self.strings.add(str(value))
            return self._text(value)
        return super().of(value)

    def _text(self, value: str | Path) -> Iterator[str]:
        if os.path.isabs(value) and Path(value).is_relative_to(self._folder):
            value = Path(value).relative_to(self._folder)
        yield repr(_portable(str(value)))

    def _variable(self, name: str, value: Any) -> Iterator[str]:
        if type(value) is str or isinstance(value, Path):
            self.variables.add((name, str(value)))
            return iter([name, *self._text(value)])
        return super()._variable(name, value)

    def _function(self, f: FunctionType) -> Iterator[str]:
        self.functions.append(f)
        return super()._function(f)


def _portable(text: str) -> str:
    """Return only the name of a data file, whose content is hashed anyway. Any other text stays as it is."""
    is_data_file = os.path.isabs(text) and _DATA_FILE.search(text) and os.path.isfile(text)
    return os.path.basename(text) if is_data_file else text


def _hash(value: object) -> str:
    return blake2b(ascii(value).encode(), digest_size=8).hexdigest()


def _content(path: Path) -> str:
    """Return the hash of a file, or "" if there is none."""
    with suppress(OSError):
        if os.path.isfile(path):
            status = path.stat()
            read = _file_hash if status.st_size > _SMALL else _file_hash.__wrapped__
            return read(path.absolute(), status.st_size, status.st_mtime_ns, status.st_ctime_ns)
    return ""


@lru_cache
def _file_hash(path: Path, *_status: int) -> str:
    with path.open("rb") as file:
        return file_digest(file, "blake2b").hexdigest()


def _word(node: ast.AST) -> str:
    """Return the name of the variable, attribute or imported thing that a node reads, or ""."""
    match node:
        case ast.Name(id=name, ctx=ast.Load()) | ast.Attribute(attr=name) | ast.alias(name=name):
            return name
    return ""


def _defined(statement: ast.stmt) -> str:
    """Return the name of the plain function or the variable that a statement defines, or ""."""
    match statement:
        case ast.FunctionDef(name=name, decorator_list=[]) | ast.Assign(targets=[ast.Name(id=name)]):
            return name
    return ""


def _reading(node: ast.AST) -> Iterator[ast.AST]:
    """Yield a node and its descendants, except for those that name a file to write."""
    yield node
    targets: list[ast.AST] = []
    if isinstance(node, ast.Call):
        name = _word(node.func)
        options = (
            x.value for x in (*node.args, *(k.value for k in node.keywords)) if isinstance(x, ast.Constant)
        )
        has_mode = name == "open" and any(x in ("w", "a", "x", "wb", "ab", "xb", "wt", "at") for x in options)
        if has_mode or _WRITES.fullmatch(name):
            is_method_of_path = name.startswith("write_") or (
                has_mode and isinstance(node.func, ast.Attribute)
            )
            targets = [node.func] if is_method_of_path else [*node.args[:1]]
            targets += (k for k in node.keywords if k.arg in ("file", "filename", "handlers"))
    for child in ast.iter_child_nodes(node):
        if child not in targets:
            yield from _reading(child)


def _definition(f: FunctionType) -> ast.AST:
    """Parse a function. If its lines are not Python on their own, return only its constants and names."""
    text = source_of(f).definition
    with suppress(SyntaxError):
        if text:
            return ast.parse(f"if 1:\n{text}" if text[0].isspace() else text)
    codes = list(nested_codes(f.__code__))
    nodes: list[ast.expr] = [ast.Constant(x) for code in codes for x in code.co_consts if isinstance(x, str)]
    return ast.Tuple([*nodes, *(ast.Name(x, ast.Load()) for code in codes for x in code.co_names)])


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


@lru_cache(maxsize=16)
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
