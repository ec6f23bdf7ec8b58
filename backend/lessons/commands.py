"""Parses the commands in a lesson's lines `Do:` and `Fails:`."""

import json
import re
from typing import Any

from backend.lessons.document import LessonFile, Text
from backend.lessons.limits import MOST_S
from engine.documents.json_reader import check_tree

_PART = re.compile(r"""[^\s=]+=(?:"[^"]*"|'[^']*'|“[^”]*”)(?!\S)|\S+""")


def timed_command(file: LessonFile, text: Text) -> tuple[Text, float, dict[str, Any]]:
    """Parse a line such as `publish t=2 node=a channel=news`. Return the line, the seconds since the start of the
    step, and the command.
    """
    command_name, *assignments = _PART.findall(text.text) or [""]
    fields: dict[str, Any] = {"do": command_name}
    for part in assignments:
        name, sign, value = part.partition("=")
        if not sign:
            raise file.error(text.line, f"no value in {part}", 'NAME=VALUE, or NAME="VALUE with blanks"')
        fields[name] = _value(name, value)
    if "link" in fields and len(fields["link"]) != 2:
        raise file.error(text.line, "link: not a link", "two node ids with a comma, such as link=a,b")
    file.at_line(text, lambda: check_tree(fields), fields=True)
    t = fields.pop("t", 0.0)
    if not isinstance(t, int | float):
        raise file.error(text.line, "not a time", "seconds since the step began, such as t=2")
    if not 0 <= t <= MOST_S:
        raise file.error(text.line, "this time is outside the step", f"t=0 to t={MOST_S:g}")
    return text, float(t), fields


def _value(field: str, value: str) -> Any:
    """Parse the value of `field=value` in a line `Do:`: as a list of ids, as text, or else as JSON if it is valid JSON."""
    if len(value) > 1 and value[0] + value[-1] in ('""', "''", "“”"):
        value = value[1:-1]
    if field in ("link", "nodes"):
        return value.split(",")
    if field in ("node", "from", "to", "id", "channel", "data"):  # ids may look like numbers
        return value
    try:
        return json.loads(value)
    except ValueError, RecursionError:
        return value
