"""Documents are data. One that brings code is refused, with the way in which code does get in."""

import re

from engine.core.errors import ScenarioError
from engine.documents.wording import Loc

REMEDY = "a document without code; to run a protocol that you trust, start Ringcast with --plugin FILE.py"
NEVER_RUN = "code in a document is never run"
_PYTHON = re.compile(r"(?m)^(?:from [\w.]+ import |import [\w.]+|def \w+\(|class \w+[(:])")


def refuse_python(text: str, name: str) -> None:
    """Raises ScenarioError for the text of a Python file. `name` is the file's, or says where the text is from."""
    if (name.lower().endswith(".py") or "ProtocolSpec" in text) and _PYTHON.search(text):
        raise ScenarioError(name, "Python", REMEDY, "this is code, not a document")


def holds_code(place: Loc, value: object) -> bool:
    """Whether an unknown field is meant for code. Within a network or an event, `source` is more likely a node."""
    *above, name = place
    if name not in ("source", "plugin", "script", "python"):
        return name == "code"
    is_text = isinstance(value, str) and ("\n" in value or value.endswith(".py"))
    return is_text or not {"topology", "events", "event", "workload", "mobility"}.intersection(above)
