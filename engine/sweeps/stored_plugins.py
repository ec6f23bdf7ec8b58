"""Reads the entries of plugins.json (`engine.sweeps.sources`) without executing them."""

import json
from dataclasses import replace
from typing import Any

from engine.documents.field_types import as_printable
from engine.sweeps.grid import Sweep


def parse_sources(data: bytes, sweep: Sweep) -> dict[str, dict[str, Any]]:
    """Parse the content of plugins.json, and return its entries by protocol name.

    Entries that are damaged, or whose source hash differs from the hash in `sweep`, are left out.
    """
    try:
        entries = json.loads(data)
    except ValueError, RecursionError:
        return {}
    if not isinstance(entries, list):
        return {}
    return {x["name"]: x for x in filter(_is_entry, entries) if sweep.plugins.get(x["name"]) == x["digest"]}


def _is_entry(entry: Any) -> bool:
    """Return whether JSON data has the structure of a stored plug-in."""
    # A plug-in from a file is stored as text. A plug-in from a script or a notebook is a pickle with its sources.
    match entry:
        case {"name": str(), "digest": str(), "path": str(), "text": str(), "is_answer": bool()}:
            modules = entry.get("modules", {})
            return isinstance(modules, dict) and all(isinstance(text, str) for text in modules.values())
        case {"name": str(), "digest": str(), "pickle": str(), "sources": dict(sources), "python": str()}:
            return "text" not in entry and all(isinstance(text, str) for text in sources.values())
    return False


def with_titles(sweep: Sweep, data: bytes) -> Sweep:
    """Return the sweep with the stored titles, so that its results have the same names with and without the plug-ins."""
    titles = {name: entry.get("title") for name, entry in parse_sources(data, sweep).items()}
    return replace(
        sweep, titles={name: as_printable(x) for name, x in titles.items() if x and isinstance(x, str)}
    )
