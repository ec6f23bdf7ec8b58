"""Gives a stored sweep the titles of its plug-ins, so that its results have the same names with and without their code."""

import json
from contextlib import suppress
from dataclasses import replace

from engine.documents.field_types import as_printable
from engine.sweeps.grid import Sweep


def with_titles(sweep: Sweep, sources: bytes) -> Sweep:
    """Return the sweep with the titles in the content of its plugins.json, as far as that file has them."""
    titles = {}
    with suppress(ValueError, TypeError, RecursionError):  # the rows stay readable beside a damaged file
        for entry in json.loads(sources):
            match entry:
                case {"name": str(name), "digest": str(digest), "title": str(title)}:
                    if title and sweep.plugins.get(name) == digest:
                        titles[name] = as_printable(title)
    return replace(sweep, titles=titles)
