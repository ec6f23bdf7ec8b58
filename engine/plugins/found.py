"""Finds the plug-ins that a process loads automatically: from installed packages, and from its parent process."""

import atexit
import json
import os
import tempfile
import warnings
import zlib
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path
from types import ModuleType

from engine.core.declare import ProtocolSpec
from engine.plugins import classes, load

GROUP = "ringcast.protocols"
VARIABLE = "RINGCAST_PLUGINS"


def installed(built_in: Collection[ProtocolSpec]) -> Iterator[ProtocolSpec]:
    """Yield the protocols of installed entry points, which name a protocol or a module. A broken one only warns."""
    from importlib.metadata import entry_points  # takes a while

    for entry in entry_points(group=GROUP):
        try:
            loaded = entry.load()
            loaded = classes.spec_of(loaded) if classes.is_protocol_class(loaded) else loaded
            specs = (
                load.protocols_in(loaded, built_in).values() if isinstance(loaded, ModuleType) else [loaded]
            )
            if not specs or not all(isinstance(spec, ProtocolSpec) for spec in specs):
                raise TypeError("it names neither a ProtocolSpec nor a module with one")
            if taken := {spec.name for spec in specs} & load.reserved_names(built_in):
                raise ValueError(f"the name {min(taken)} is that of a built-in protocol")
            yield from [load.from_object(spec) for spec in specs]
        except Exception as error:
            warnings.warn(f"the plug-in {entry.name} = {entry.value} is left out: {error}", stacklevel=1)


def hand_down(specs: Iterable[ProtocolSpec]) -> None:
    """Pass the sources of these plug-ins to child processes in a temporary file, so later edits do not affect them."""
    origins = (spec.origin for spec in specs if spec.origin and spec.origin.text)
    sources = {origin.path: (origin.text, dict(origin.modules)) for origin in origins}
    if sources:
        handle, name = tempfile.mkstemp(prefix="ringcast-plugins-", suffix=".json.z")
        atexit.register(Path(name).unlink, missing_ok=True)
        with open(handle, "wb") as file:
            file.write(zlib.compress(json.dumps(sources).encode()))  # for its checksum
        os.environ[VARIABLE] = name


def inherited(built_in: Collection[ProtocolSpec]) -> Iterator[ProtocolSpec]:
    """Yield the protocols that the parent process has passed on with `hand_down`."""
    if name := os.environ.get(VARIABLE):
        try:
            sources = json.loads(zlib.decompress(Path(name).read_bytes()))
        except OSError, zlib.error:
            problem = f"the plug-ins are left out, because their temporary copy {name} is missing or damaged"
            warnings.warn(f"{problem}. Start Ringcast again", stacklevel=1)
            return
        for path, (text, modules) in sources.items():
            yield from load.from_source(path, text, built_in, modules=modules)
