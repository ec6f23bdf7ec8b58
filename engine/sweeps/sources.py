"""Stores the source of a sweep's plug-ins beside its results, and loads that source if the user asks for it.

plugins.json in a result folder, and the key `plugins` in the metadata of an exported file, hold a JSON list with an entry
of `engine.plugin_transfer` for each plug-in. Only `loaded` executes anything of it.

Files are named by relative paths. Results of Ringcast 2.3.0 and 2.4.0 have absolute paths, which publishing them reveals.
"""

import json
import linecache
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any

from engine import plugin_transfer, registry
from engine.core.errors import ScenarioError
from engine.plugins.pickles import PYTHON
from engine.sweeps.folder import SOURCES_FILE, Folder
from engine.sweeps.grid import Sweep


def pack(sweep: Sweep) -> bytes:
    """Return the content of plugins.json. The sweep's plug-ins must be registered. Raises: ScenarioError"""
    entries = []
    for name in sweep.plugins:
        spec = registry.protocol(name)
        entry = plugin_transfer.packed(spec, "pyspark.cloudpickle", for_storage=True)
        entries.append(entry | {"python": PYTHON, "title": spec.title})
    return json.dumps(entries, indent=1).encode()


def read(folder: Folder) -> bytes:
    """Return the content of the folder's plugins.json, or nothing if there is no such file."""
    with suppress(FileNotFoundError):
        return folder.read(SOURCES_FILE)
    return b""


def text_of(entry: Mapping[str, Any]) -> str:
    """Return the source of a stored plug-in for a person to read."""
    if "text" in entry:
        modules = (f"\n\n# --- {file}\n{text}" for file, text in entry.get("modules", {}).items())
        return str(entry["text"]) + "".join(modules)
    return "\n".join(text.strip("\n") + "\n" for text in entry["sources"].values())


@contextmanager
def loaded(entry: Mapping[str, Any]) -> Iterator[None]:
    """Execute a stored plug-in, and register it while the `with` block runs. Raises: ScenarioError

    Afterwards, a protocol of the same name is registered again, and `inspect` finds its source as before.
    Data files are not stored, so the stored code looks for them beside the file of that protocol.
    """
    name, replaced_protocol = entry["name"], registry.protocols().get(entry["name"])
    if "text" in entry:  # a path that no real file has, so that `inspect` keeps finding the stored text
        entry = {**entry, "path": f"stored-{entry['digest']}/{entry['path']}"}
    # Unpacking a pickle puts its sources into `linecache`, so set aside what is cached under the same paths.
    saved_lines = {path: linecache.cache.pop(path, None) for path in entry.get("sources", ())}
    try:
        origin = replaced_protocol.origin if replaced_protocol else None
        _unpack(entry, origin.path if origin and origin.text and "__file__" in text_of(entry) else "")
        yield
    finally:
        if replaced_protocol is None:
            registry.PROTOCOLS.pop(name, None)
        else:
            registry.PROTOCOLS[name] = replaced_protocol
        for path, cached in saved_lines.items():
            linecache.cache.pop(path, None)
            if cached is not None:
                linecache.cache[path] = cached


def _unpack(entry: Mapping[str, Any], file: str) -> None:
    """Register a stored plug-in. Raises: ScenarioError if it fails, or if its hash is not the hash in the sweep."""
    try:
        plugin_transfer.unpack(entry, file)
    except Exception as error:  # a pickle can raise any error
        if isinstance(error, ScenarioError) and error.path == "plugins":  # it has its own remedy
            raise
        is_other_code = isinstance(error, ScenarioError) and error.path == "protocol"
        why = "its hash differs from the hash in the sweep" if is_other_code else str(error)
        allowed = (
            f"an unedited {SOURCES_FILE}, and the same modules and data files as in the sweep. These are not stored: "
            "register a file of this protocol that has the data files beside it"
        )
        raise ScenarioError(
            "plugins", entry["name"], allowed, f"the stored plug-in cannot be loaded: {why}"
        ) from error
