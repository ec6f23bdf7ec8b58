"""Sends a registered plug-in to another process, which needs neither the plug-in's file nor its package.

A plug-in file is sent as source code, with its other modules. A protocol that Python code has registered, as in a
notebook, is pickled by value (`engine.plugins.pickles`).
"""

import ast
import base64
import linecache
import reprlib
import sys
from collections.abc import Iterator, Mapping, Sequence, Set
from contextlib import suppress
from importlib import import_module
from pathlib import PurePath
from types import FunctionType
from typing import Any

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.source import global_names
from engine.plain.own_modules import Use
from engine.plugins import load, loops, pickles
from engine.plugins.folder import remember_source
from engine.plugins.loaded_source import source_of
from engine.plugins.parts import own_functions
from engine.plugins.relative_paths import RelativePaths


def packed(spec: ProtocolSpec, pickler: str, *, for_storage: bool = False) -> dict[str, Any]:
    """Return the plug-in as JSON data for `unpack`. Raises ScenarioError.

    pickler: the name of a copy of the module cloudpickle that both processes have.
    for_storage: the data is kept with results. It then has only the protocol's part of a script, whose other lines may hold
    passwords, and it has no absolute paths.
    """
    origin = spec.origin
    assert origin is not None
    identity = {"name": spec.name, "digest": origin.digest}
    # A plug-in from a file is sent as text. `is_answer` tells the receiver to load it with limits on its loops.
    if origin.text:
        is_answer = any(loops.FOR_CALLER in f.__globals__ for f in own_functions(spec))
        modules = {"modules": dict(origin.modules)} if origin.modules else {}
        path = origin.file if for_storage else origin.path
        return identity | {"path": path, "text": origin.text, "is_answer": is_answer} | modules
    # Any other plug-in is pickled, and is sent with the source files of its functions and classes.
    relative = RelativePaths() if for_storage else None
    pickled = pickles.Pickled(spec, import_module(pickler), relative)
    functions = [*filter(pickled.is_authors, own_functions(spec)), *pickled.functions]
    homes = [sys.modules.get(x.__module__) for x in pickled.classes]
    homes += [module for module, _ in pickled.uses if for_storage]
    files = {f.__code__.co_filename: "" for f in functions}
    files |= {file: x.__name__ for x in homes if x and (file := vars(x).get("__file__"))}
    if relative:
        sources = {relative.of(x, files[x]): _used_part(x, functions, pickled.uses) for x in files}
    else:
        sources = {path: _text(path, functions) for path in files}
    sources = {path: text for path, text in sorted(sources.items()) if text}
    return identity | {"pickle": base64.b64encode(pickled.data).decode(), "sources": sources}


def _text(path: str, functions: Sequence[FunctionType]) -> str:
    """Return the text of a file as its functions were imported, or only a comment if that text is lost."""
    texts = {source_of(f).file for f in functions if f.__code__.co_filename == path}
    current = "".join(linecache.getlines(path))
    if len(texts) == 1 and "" not in texts:
        return texts.pop()
    note = f"# {PurePath(path).name} had changed since it was imported, so its source is not stored.\n"
    return note if texts and current else current


def _used_part(path: str, functions: Sequence[FunctionType], uses: Sequence[Use]) -> str:
    """Blank all lines of a file, except its classes, these functions, and the assignments of the variables they use."""
    text, local = _text(path, functions), [f for f in functions if f.__code__.co_filename == path]
    try:
        statements = ast.parse(text).body
    except SyntaxError:
        return text
    used = {name: vars(module)[name] for module, name in uses if vars(module).get("__file__") == path}
    used |= {x: f.__globals__[x] for f in local for x in global_names(f.__code__) & f.__globals__.keys()}
    namespace = local[0].__globals__ if local else used
    lines, kept = text.split("\n"), set[int]()
    for statement in statements:
        first = min(x.lineno for x in (statement, *getattr(statement, "decorator_list", ())))
        numbers = range(first, (statement.end_lineno or first) + 1)
        is_used = _assigned(statement) & used.keys() or any(
            f.__code__.co_firstlineno in numbers for f in local
        )
        if is_used or isinstance(statement, ast.ClassDef):
            kept.update(numbers)
            for number, name, value in _other_values(statement, namespace):
                lines[number - 1] += (
                    f"  # but {name} was loaded as {' '.join(reprlib.repr(value).splitlines())}"
                )
    return "\n".join(line if k in kept else "" for k, line in enumerate(lines, 1)) if statements else text


def _assigned(statement: ast.stmt) -> set[str]:
    """Return the variables to which a statement assigns, if it is an assignment."""
    if not isinstance(statement, ast.Assign | ast.AnnAssign | ast.AugAssign):
        return set()
    return {x.id for x in ast.walk(statement) if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store)}


def _other_values(statement: ast.stmt, namespace: Mapping[str, Any]) -> Iterator[tuple[int, str, Any]]:
    """Yield (last line, name, value) for each plain value in `namespace` that differs from its assigned literal."""
    if isinstance(statement, ast.ClassDef) and isinstance(cls := namespace.get(statement.name), type):
        for inner in statement.body:
            yield from _other_values(inner, vars(cls))
    for name in sorted(_assigned(statement) & namespace.keys()):
        if isinstance(value := namespace[name], int | float | str | tuple | list | dict | Set):
            with suppress(ValueError, TypeError):  # it is not a literal
                if ast.literal_eval(getattr(statement, "value", None) or ast.Pass()) != value:
                    yield statement.end_lineno or statement.lineno, name, value


def unpack(plugin: Mapping[str, Any]) -> None:
    """Register a plug-in that another process has packed. Raises ScenarioError."""
    if "text" in plugin:
        loader = load.load_answer if plugin["is_answer"] else load.from_source
        specs = loader(
            plugin["path"], plugin["text"], registry.BUILT_IN.values(), modules=plugin.get("modules", {})
        )
        specs = [spec for spec in specs if spec.name == plugin["name"]][-1:]
    else:
        for path, text in plugin["sources"].items():
            remember_source(path, text)
        data, python = base64.b64decode(plugin["pickle"]), plugin.get("python", pickles.PYTHON)
        specs = [pickles.restored(data, plugin["digest"], python, plugin["sources"])]
    registry.add(specs)
    if registry.digest_of(plugin["name"]) != plugin["digest"]:
        allowed = "the same versions of the packages that it imports, on all workers"
        raise ScenarioError("protocol", plugin["name"], allowed, "a worker has other code for this plug-in")
