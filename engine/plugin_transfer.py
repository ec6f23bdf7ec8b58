"""Sends a registered plug-in to another process, which needs neither the plug-in's file nor its package.

A plug-in file is sent as source code, with its other modules. A protocol that Python code has registered, as in a
notebook, is pickled by value (`engine.plugins._pickles`).
"""

import ast
import base64
import linecache
import sys
from collections.abc import Collection, Mapping
from importlib import import_module
from typing import Any

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.plugins import _pickles, load, loops
from engine.plugins.parts import own_functions

_cached = _pickles._cached  # the pickles of 2.3.0 refer to this name


def packed(spec: ProtocolSpec, pickler: str, *, for_storage: bool = False) -> dict[str, Any]:
    """Return the plug-in as JSON data for `unpack`. Raises ScenarioError.

    pickler: the name of a copy of the module cloudpickle that both processes have.
    for_storage: the data is kept with results. It then has only the protocol's part of a script, whose other lines may hold
    passwords.
    """
    origin = spec.origin
    assert origin is not None
    identity = {"name": spec.name, "digest": origin.digest}
    # A plug-in from a file is sent as text. `is_answer` tells the receiver to load it with limits on its loops.
    if origin.text:
        is_answer = any(loops.FOR_CALLER in f.__globals__ for f in own_functions(spec))
        modules = {"modules": dict(origin.modules)} if origin.modules else {}
        return identity | {"path": origin.path, "text": origin.text, "is_answer": is_answer} | modules
    # Any other plug-in is pickled, and is sent with the source files of its functions and classes.
    pickled = _pickles.Pickled(spec, import_module(pickler))
    codes = [f.__code__ for f in (*own_functions(spec), *pickled.functions)]
    paths = {code.co_filename for code in codes}
    paths |= {getattr(sys.modules.get(x.__module__), "__file__", None) or "" for x in pickled.classes}
    sources = {path: text for path in sorted(paths) if (text := "".join(linecache.getlines(path)))}
    if for_storage:
        sources = {
            path: _statements_at(text, {code.co_firstlineno for code in codes if code.co_filename == path})
            for path, text in sources.items()
        }
    return identity | {"pickle": base64.b64encode(pickled.data).decode(), "sources": sources}


def _statements_at(text: str, numbers: Collection[int]) -> str:
    """Blank all lines of a source, except the classes and the top-level statements that contain one of these lines."""
    try:
        statements = ast.parse(text).body
    except SyntaxError:
        return text
    kept = set[int]()
    for statement in statements:
        first = min(x.lineno for x in (statement, *getattr(statement, "decorator_list", ())))
        lines = range(first, (statement.end_lineno or first) + 1)
        if isinstance(statement, ast.ClassDef) or any(number in lines for number in numbers):
            kept.update(lines)
    return "\n".join(line if k in kept else "" for k, line in enumerate(text.split("\n"), 1))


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
            load.remember_source(path, text)
        specs = [_pickles.restored(base64.b64decode(plugin["pickle"]), plugin["digest"])]
    registry.add(specs)
    if registry.digest_of(plugin["name"]) != plugin["digest"]:
        allowed = "the same versions of the packages that it imports, on all workers"
        raise ScenarioError("protocol", plugin["name"], allowed, "a worker has other code for this plug-in")
