"""Provides the source from which a user starts a new plug-in: a template in either style, or a copy of a protocol."""

import ast
import json
import re
from pathlib import Path
from typing import NamedTuple

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError

TEMPLATE = Path(__file__).with_name("template.txt")
PLAIN_TEMPLATE = Path(__file__).with_name("plain_template.txt")
PROTOCOLS = Path(__file__).parents[1] / "protocols"


class StartingPoint(NamedTuple):
    """A plug-in's file: its name and its text."""

    file: str
    text: str


def template(name: str = "my-flood") -> StartingPoint:
    """Return the template of a declared protocol, which floods, under the name `name`."""
    return StartingPoint(f"{name}.py", TEMPLATE.read_text("utf-8").replace('"my-flood"', f'"{name}"'))


def plain_template(name: str = "my-flood") -> StartingPoint:
    """Return the template of a protocol in ordinary Python. It sets `name` if the class name does not imply it."""
    camel_case = "".join(word[:1].upper() + word[1:] for word in re.split("[-_]", name))
    # The class name must not be a keyword or hide a name that the template imports.
    class_name = (
        f"My{camel_case}"
        if camel_case in ("Protocol", "Publication", "None", "True", "False")
        else camel_case
    )
    text = PLAIN_TEMPLATE.read_text("utf-8").replace("MyFlood", class_name)
    if class_name != camel_case or not re.fullmatch(r"[a-z][a-z0-9]+(-[a-z][a-z0-9]+)*", name):
        text = text.replace("    def start(", f'    name = "{name}"\n\n    def start(')
    return StartingPoint(f"{name}.py", text)


TEMPLATES = {"template": template, "template:plain": plain_template}
"""The templates, by the name that the editor and share links use for them."""


def copy_of(spec: ProtocolSpec) -> StartingPoint:
    """Return a copy of the protocol's file, renamed to "my-NAME". Raises ScenarioError if it cannot be copied."""
    if spec.origin is None:
        text = (PROTOCOLS / f"{spec.name.replace('-', '_')}.py").read_text("utf-8")
    else:
        text = spec.origin.text
    own_name = f"my-{spec.name}"[:40]
    find_edits = _in_declaration if spec.objects is None else _in_class
    if not (changes := find_edits(text, spec, own_name)):
        allowed = "a built-in protocol, or a plug-in file that has the name of its protocol in quotes"
        raise ScenarioError("protocol", spec.name, allowed, "this protocol cannot be copied")
    lines = text.encode().split(b"\n")  # columns count bytes
    # Apply the edits from the end, so that the columns of the remaining edits stay valid.
    for line, begin, end, code in sorted(changes, reverse=True):
        lines[line - 1] = lines[line - 1][:begin] + code.encode() + lines[line - 1][end:]
    return StartingPoint(f"{own_name}.py", b"\n".join(lines).decode())


class _Change(NamedTuple):
    """An edit that replaces the bytes from `begin` to `end` of a source line by `code`."""

    line: int
    begin: int
    end: int
    code: str


def _quoted(node: ast.expr, value: str) -> _Change:
    """Return the edit that replaces a syntax node by the string literal `value`."""
    return _Change(
        node.lineno, node.col_offset, node.end_col_offset or 0, json.dumps(value, ensure_ascii=False)
    )


def _in_declaration(text: str, spec: ProtocolSpec, own_name: str) -> list[_Change]:
    """Return the edits that rename a declared protocol and its title; empty if its name is not a string literal."""
    calls = [node for node in ast.walk(ast.parse(text)) if isinstance(node, ast.Call)]
    calls.sort(key=lambda call: call.lineno, reverse=True)  # a protocol is declared after its layers
    name, title = _argument(calls, 0, "name", spec.name), _argument(calls, 1, "title", spec.title)
    if name is None:
        return []
    return [_quoted(name, own_name), *([_quoted(title, f"My {spec.title}")] if title else [])]


def _in_class(text: str, spec: ProtocolSpec, own_name: str) -> list[_Change]:
    """Return the edits that rename a protocol's class: its `name` if it sets one, or else each use of the class name."""
    assert spec.objects is not None
    tree, cls = ast.parse(text), spec.objects.cls
    definition = next(
        (x for x in tree.body[::-1] if isinstance(x, ast.ClassDef) and x.name == cls.__name__), None
    )
    if definition is None:
        return []
    # Replace the string literals that the class assigns to `name` and `title`.
    replacements, literal_edits = {"name": own_name, "title": f"My {spec.title}"}, {}
    for statement in definition.body:
        match statement:
            case ast.Assign([ast.Name(key)], ast.Constant() as x) | ast.AnnAssign(
                ast.Name(key), _, ast.Constant() as x
            ):
                if key in replacements and x.lineno == x.end_lineno:
                    literal_edits[key] = _quoted(x, replacements[key])
    if "name" in vars(cls):
        return list(literal_edits.values()) if "name" in literal_edits else []
    # The protocol's name follows from the class name, so insert a prefix in the definition and at each use of the class.
    class_name = cls.__name__.encode()
    class_line = text.encode().split(b"\n")[definition.lineno - 1]
    name_positions = [(definition.lineno, class_line.find(class_name, definition.col_offset + len("class")))]
    name_positions += [
        (x.lineno, x.col_offset) for x in ast.walk(tree) if isinstance(x, ast.Name) and x.id == cls.__name__
    ]
    prefix = "My" if class_name[:1].isupper() else "My_"
    return [
        *literal_edits.values(),
        *(_Change(line, column, column, prefix) for line, column in name_positions),
    ]


def _argument(calls: list[ast.Call], place: int, keyword: str, value: str) -> ast.Constant | None:
    """Return the first one-line string literal `value` that a call passes at the index `place` or as `keyword`."""
    for call in calls:
        for node in (*call.args[place : place + 1], *(k.value for k in call.keywords if k.arg == keyword)):
            if isinstance(node, ast.Constant) and node.value == value and node.lineno == node.end_lineno:
                return node
    return None
