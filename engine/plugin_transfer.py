"""Sends a registered plug-in to another process, which needs neither the plug-in's file nor its package.

A plug-in file is sent as source code, with its other modules. A protocol that Python code has registered, as in a
notebook, is pickled by value (`engine.plugins.pickling`).
"""

import base64
import linecache
import sys
from collections.abc import Mapping, Sequence
from importlib import import_module
from pathlib import PurePath
from types import FunctionType
from typing import Any

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.source import global_names
from engine.plugins import load, loops, pickles
from engine.plugins.folder import remember_source
from engine.plugins.loaded_source import source_of
from engine.plugins.parts import own_functions
from engine.plugins.pickling import Pickled
from engine.plugins.storable import Storage
from engine.plugins.used_source import Used, used_part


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
    storage = Storage() if for_storage else None
    pickled = Pickled(spec, import_module(pickler), storage)
    # `own_functions` also has a function of the script that only shares its name with an attribute, such as `publish`.
    functions = [*filter(pickled.is_authors, () if storage else own_functions(spec)), *pickled.functions]
    homes = [sys.modules.get(x.__module__) for x in pickled.classes]
    homes += [module for module, _ in pickled.uses if for_storage]
    files = {f.__code__.co_filename: "" for f in functions}
    files |= {file: x.__name__ for x in homes if x and (file := vars(x).get("__file__"))}
    sources = {path: _text(path, functions) for path in files}
    if storage:
        sources = {path: _used_part(path, text, pickled, storage) for path, text in sources.items()}
        # The hash covers the environment if the protocol keeps it, and a lambda's whole line, which may have lost a part.
        lambdas = (f for f in functions if f.__code__.co_name == "<lambda>")
        cut = {f for f in lambdas if source_of(f).definition.strip() not in sources[f.__code__.co_filename]}
        if cut or storage.omits_environment:
            pickled = Pickled(spec, import_module(pickler), storage, without_source=cut)
        sources = {storage.paths.of(path, files[path]): text for path, text in sources.items()}
    sources = {path: text for path, text in sorted(sources.items()) if text}
    return identity | {"pickle": base64.b64encode(pickled.data).decode(), "sources": sources}


def _text(path: str, functions: Sequence[FunctionType]) -> str:
    """Return the text of a file as its functions were imported, or only a comment if that text is lost."""
    texts = {source_of(f).file for f in functions if f.__code__.co_filename == path}
    current = "".join(linecache.getlines(path))
    if len(texts) == 1 and "" not in texts:
        return texts.pop()
    return _lost(path) if texts and current else current


def _lost(path: str) -> str:
    return f"# {PurePath(path).name} had changed since it was imported, so its source is not stored.\n"


def _used_part(path: str, text: str, pickled: Pickled, storage: Storage) -> str:
    """Return the part of a file's text that the protocol uses."""
    if text == _lost(path):
        return text
    local = [f for f in pickled.functions if f.__code__.co_filename == path]
    variables = {
        name: vars(module)[name] for module, name in pickled.uses if vars(module).get("__file__") == path
    }
    variables |= {x: f.__globals__[x] for f in local for x in global_names(f.__code__) & f.__globals__.keys()}
    return used_part(text, Used([f.__code__ for f in local], pickled.classes, variables, storage.constants))


def unpack(plugin: Mapping[str, Any], file: str = "") -> None:
    """Register a plug-in that another process has packed. `file` replaces its `__file__`. Raises ScenarioError."""
    if "text" in plugin:
        loader = load.load_answer if plugin["is_answer"] else load.from_source
        specs = loader(
            plugin["path"],
            plugin["text"],
            registry.BUILT_IN.values(),
            given={"__file__": file} if file else None,
            modules=plugin.get("modules", {}),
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
