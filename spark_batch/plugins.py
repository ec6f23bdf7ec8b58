"""Takes plug-ins to Spark's workers, which need neither their files nor their packages.

A plug-in file travels as its source. A protocol that Python code has registered, as in a notebook, is pickled by value.
"""

import base64
import json
import linecache
import pickle
import sys
from dataclasses import replace
from typing import Any, get_type_hints

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.plugins import load
from engine.plugins.parts import own_classes, own_functions


def pack(document: str) -> str:
    """The plug-ins of a canonical sweep document, as JSON; empty if there are none. Raises ScenarioError."""
    names = json.loads(document).get("plugins") if document else None
    return json.dumps([_packed(registry.protocol(name)) for name in names]) if names else ""


def _packed(spec: ProtocolSpec) -> dict[str, Any]:
    origin = spec.origin
    assert origin is not None
    about = {"name": spec.name, "digest": origin.digest}
    if origin.text:
        return about | {"path": origin.path, "text": origin.text}
    paths = {f.__code__.co_filename for f in own_functions(spec)}
    sources = {path: "".join(linecache.getlines(path)) for path in paths}
    return about | {"pickle": base64.b64encode(_pickled(spec)).decode(), "sources": sources}


def _pickled(spec: ProtocolSpec) -> bytes:
    from pyspark import cloudpickle as untyped

    cloudpickle: Any = untyped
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


def adopt(packed: str) -> None:
    """Register what the driver has packed, unless this process has the same already. Raises ScenarioError."""
    for plugin in json.loads(packed or "[]"):
        name, digest = plugin["name"], plugin["digest"]
        if registry.digest_of(name) == digest:
            continue
        if "text" in plugin:
            specs = load.from_source(plugin["path"], plugin["text"], registry.BUILT_IN.values())
        else:
            for path, text in plugin["sources"].items():
                load.remember_source(path, text)
            specs = [pickle.loads(base64.b64decode(plugin["pickle"]))]  # noqa: S301 (from the driver, like the task)
        registry.add(specs)
        if registry.digest_of(name) != digest:
            allowed = "the same versions of the packages that it imports, on all workers"
            raise ScenarioError("protocol", name, allowed, "a worker has other code for this plug-in")
