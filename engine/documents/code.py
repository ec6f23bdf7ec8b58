"""Detects code in a document, which is never run, so that the error can explain how to load a plug-in instead."""

import re

from engine.core.errors import ScenarioError
from engine.documents.wording import Loc

LOADERS = "--plugin FILE.py or ringcast.register"
"""How the command line and Python load a plug-in."""
REMEDY = f"a document without code; to run a protocol that you trust, load it with {LOADERS}"
NEVER_RUN = "code in a document is never run"
_PYTHON = re.compile(r"(?m)^(?:from [\w.]+ import |import [\w.]+|def \w+\(|class \w+[(:])")


def refuse_python(text: str, name: str) -> None:
    """Raise ScenarioError if the text is a Python file. `name` is the file name, or describes the text's source."""
    if (name.lower().endswith(".py") or "ProtocolSpec" in text) and _PYTHON.search(text):
        raise ScenarioError(name, "Python", REMEDY, "this is code, not a document")


def holds_code(place: Loc, value: object) -> bool:
    """Return whether an unknown field of a document, at the path `place`, looks like an attempt to embed Python code.

    A field `code` always does. `source`, `plugin`, `script` and `python` do too, but in a network, event, workload or
    mobility model only if the value has several lines or ends in ".py", because `source` may name a node there.
    """
    *parent_keys, name = place
    if name not in ("source", "plugin", "script", "python"):
        return name == "code"
    looks_like_code = isinstance(value, str) and ("\n" in value or value.endswith(".py"))
    return looks_like_code or not {"topology", "events", "event", "workload", "mobility"}.intersection(
        parent_keys
    )
