"""Takes a registered plug-in to another process, which needs neither its file nor its package.

A plug-in file travels as its source. A protocol that Python code has registered, as in a notebook, is pickled by value.
"""

import base64
import linecache
import pickle
import sys
from collections.abc import Mapping
from dataclasses import replace
from importlib import import_module
from typing import Any, get_type_hints

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.plugins import load, loops
from engine.plugins.parts import own_classes, own_functions


def packed(spec: ProtocolSpec, pickler: str) -> dict[str, Any]:
    """The plug-in as JSON data. Raises ScenarioError.

    pickler: the name of a copy of the module cloudpickle that both processes have.
    """
    origin = spec.origin
    assert origin is not None
    about = {"name": spec.name, "digest": origin.digest}
    if origin.text:
        is_answer = any(loops.COUNTER in f.__globals__ for f in own_functions(spec))
        return about | {"path": origin.path, "text": origin.text, "is_answer": is_answer}
    paths = {f.__code__.co_filename for f in own_functions(spec)}
    sources = {path: "".join(linecache.getlines(path)) for path in paths}
    data = _pickled(spec, import_module(pickler))
    return about | {"pickle": base64.b64encode(data).decode(), "sources": sources}


def _pickled(spec: ProtocolSpec, cloudpickle: Any) -> bytes:
    for declared in own_classes(spec):  # annotations in quotes need their module, which stays here
        declared.__annotations__ = get_type_hints(declared, include_extras=True)
    names = {thing.__module__ for thing in (*own_functions(spec), *own_classes(spec))}
    modules = [
        sys.modules[n] for n in names - cloudpickle.list_registry_pickle_by_value() if n in sys.modules
    ]
    for module in modules:
        cloudpickle.register_pickle_by_value(module)
    try:
        return bytes(cloudpickle.dumps(replace(spec)))
    except (pickle.PicklingError, TypeError) as error:
        allowed = "rules that use only functions, numbers and declared state; or a plug-in file"
        raise ScenarioError(
            "protocol", spec.name, allowed, f"it cannot be sent to workers: {error}"
        ) from None
    finally:
        for module in modules:
            cloudpickle.unregister_pickle_by_value(module)


def unpack(plugin: Mapping[str, Any]) -> None:
    """Register a plug-in that another process has packed. Raises ScenarioError."""
    if "text" in plugin:
        loader = load.load_answer if plugin["is_answer"] else load.from_source
        specs = loader(plugin["path"], plugin["text"], registry.BUILT_IN.values())
        specs = [spec for spec in specs if spec.name == plugin["name"]][-1:]
    else:
        for path, text in plugin["sources"].items():
            load.remember_source(path, text)
        specs = [pickle.loads(base64.b64decode(plugin["pickle"]))]  # noqa: S301 (from the process that started the work)
    registry.add(specs)
    if registry.digest_of(plugin["name"]) != plugin["digest"]:
        allowed = "the same versions of the packages that it imports, on all workers"
        raise ScenarioError("protocol", plugin["name"], allowed, "a worker has other code for this plug-in")
