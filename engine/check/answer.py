"""Loads a protocol for a check from the Python API, in the same way as the editor and `ringcast check` load it."""

from collections.abc import Iterator
from contextlib import contextmanager
from os import PathLike
from pathlib import Path
from typing import Any, cast

from engine import registry
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.plugins import load
from engine.plugins.classes import is_protocol_class
from engine.plugins.folder import read_source


@contextmanager
def under_check(protocol: object) -> Iterator[str]:
    """Register a protocol, or the last protocol of a file, for a check, and yield its name. Raises ScenarioError.

    Within the block, a protocol from a file has its loops limited. Afterwards it is registered without the limit, so that
    its counterexample can be simulated on both engines. A protocol without a file has no source in which to limit loops.
    """
    built_in, untyped = registry.BUILT_IN.values(), cast(Any, protocol)
    # A class is registered first, and is then handled like a name.
    if is_protocol_class(untyped):
        protocol = registry.register(untyped)[0].name
    if isinstance(protocol, PathLike) or (isinstance(protocol, str) and protocol.endswith(".py")):
        file = Path(protocol)
        path, text = str(file.resolve()), read_source(file)
        loop_limited = load.load_answer(path, text, built_in)[-1]
        (spec,) = registry.add(load.from_source(path, text, built_in)[-1:])
    elif isinstance(protocol, str | ProtocolSpec):
        loop_limited = spec = registry.protocol(protocol) if isinstance(protocol, str) else protocol
        # A registered plug-in with source code is loaded a second time, with a limit on the iterations of its loops.
        if spec.origin and spec.origin.text and registry.PROTOCOLS.get(spec.name) is spec:
            loaded = load.load_answer(
                spec.origin.path, spec.origin.text, built_in, modules=dict(spec.origin.modules)
            )
            loop_limited = next((x for x in loaded if x.name == spec.name), spec)
        elif isinstance(protocol, ProtocolSpec):
            loop_limited = spec = registry.register(protocol)[0]
    else:
        allowed = "a name, a subclass of Protocol, a ProtocolSpec, or the path of a Python file"
        raise ScenarioError("protocol", protocol, allowed, "not a protocol")
    registry.PROTOCOLS[spec.name] = loop_limited
    try:
        yield spec.name
    finally:
        registry.PROTOCOLS[spec.name] = spec
