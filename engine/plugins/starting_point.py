"""The text of a plug-in to start from: the short template, or a copy of a protocol under a name of its own."""

import ast
import json
from pathlib import Path
from typing import NamedTuple

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError

TEMPLATE = Path(__file__).with_name("template.txt")
PROTOCOLS = Path(__file__).parents[1] / "protocols"


class StartingPoint(NamedTuple):
    """A plug-in's file: its name and its text."""

    file: str
    text: str


def template(name: str = "my-flood") -> StartingPoint:
    """Flooding in a few lines, as the protocol `name`."""
    return StartingPoint(f"{name}.py", TEMPLATE.read_text("utf-8").replace('"my-flood"', f'"{name}"'))


def copy_of(spec: ProtocolSpec) -> StartingPoint:
    """The protocol's file, line for line, as the protocol "my-NAME". Raises ScenarioError if it has no such file."""
    if spec.origin is None:
        text = (PROTOCOLS / f"{spec.name.replace('-', '_')}.py").read_text("utf-8")
    else:
        text = spec.origin.text
    calls = [node for node in ast.walk(ast.parse(text)) if isinstance(node, ast.Call)]
    calls.sort(key=lambda call: call.lineno, reverse=True)  # a protocol is declared after its layers
    name = _argument(calls, 0, "name", spec.name)
    if name is None:
        allowed = "a built-in protocol, or a plug-in file that has the name of its protocol in quotes"
        raise ScenarioError("protocol", spec.name, allowed, "this protocol cannot be copied")
    own_name = f"my-{spec.name}"[:40]
    changes = [(name, own_name)]
    if title := _argument(calls, 1, "title", spec.title):
        changes.append((title, f"My {spec.title}"))
    lines = text.encode().split(b"\n")  # columns count bytes
    for node, value in sorted(changes, key=lambda change: -change[0].col_offset):
        line, quoted = lines[node.lineno - 1], json.dumps(value, ensure_ascii=False).encode()
        lines[node.lineno - 1] = line[: node.col_offset] + quoted + line[node.end_col_offset :]
    return StartingPoint(f"{own_name}.py", b"\n".join(lines).decode())


def _argument(calls: list[ast.Call], place: int, keyword: str, value: str) -> ast.Constant | None:
    """The first argument at this place or with this keyword that is `value`, in quotes on one line."""
    for call in calls:
        for node in (*call.args[place : place + 1], *(k.value for k in call.keywords if k.arg == keyword)):
            if isinstance(node, ast.Constant) and node.value == value and node.lineno == node.end_lineno:
                return node
    return None
