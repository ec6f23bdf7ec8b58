"""Parses YAML into plain data with PyYAML, within the limits of all documents.

A few lines of aliases can stand for billions of values, and PyYAML recurses into nested ones. So a first pass over the
parser's events measures the document, and only then is it built.
"""

import re
from dataclasses import dataclass
from functools import cache
from typing import Any

import yaml

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DEPTH

MOST_VALUES = 1_000_000
"""With every alias written out. A network of the most nodes has a quarter of that."""

_PLAIN_VALUES = {
    "null": r"~|null|Null|NULL|",
    "bool": r"true|True|TRUE|false|False|FALSE",
    "int": r"[-+]?(?:0|[1-9][0-9]{0,17})",
    "float": r"[-+]?(?:(?:[0-9]++\.[0-9]*+|\.[0-9]++)(?:[eE][-+]?[0-9]++)?|[0-9]++[eE][-+]?[0-9]++)",
    "merge": r"<<",
}
"""Anything else is text. PyYAML alone reads `no` as false, `010` as 8 and `1:30` as 90."""


@dataclass
class _Value:
    """The size of a value with everything in it. For a mapping, `keys` are the keys that have been read so far."""

    anchor: str | None = None
    keys: set[str] | None = None
    count: int = 1
    height: int = 0
    children: int = 0


def parse_yaml(text: str, what: str) -> Any:
    """Return the text as plain data. `what` is the file's name. Raises ScenarioError with the line."""
    try:
        _check(text, what)
        return yaml.load(text, _loader())
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = mark.line if mark else 0
        line_text = "".join(text.splitlines()[line : line + 1]).strip()[:40]
        allowed = f"valid YAML in one document ({(error.problem or '')[:80]})"
        raise ScenarioError(f"{what}, line {line + 1}", line_text, allowed, "not YAML") from None
    except (yaml.YAMLError, ValueError, OverflowError) as error:
        raise ScenarioError(what, str(error)[:60], "text without control characters", "not YAML") from None


@cache
def _loader() -> type[yaml.SafeLoader]:
    """Return PyYAML's safe loader, in C if available, restricted to the plain values above."""
    resolvers = [
        (f"tag:yaml.org,2002:{tag}", re.compile(rf"(?:{form})\Z")) for tag, form in _PLAIN_VALUES.items()
    ]
    base = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    # PyYAML tries the resolvers under the key None for every plain value, whatever its first character.
    return type("Loader", (base,), {"yaml_implicit_resolvers": {None: resolvers}})


def _check(text: str, what: str) -> None:
    """Raise ScenarioError for a document that is too deep or too big, or has tags or repeated keys."""
    anchors: dict[str, _Value] = {}
    # The stack has the size records of the lists and mappings that are still open, above a record for the document.
    stack = [_Value()]
    total = 0
    for event in yaml.parse(text, _loader()):
        where = f"{what}, line {event.start_mark.line + 1 if event.start_mark else 1}"
        if isinstance(event, yaml.CollectionEndEvent):
            _add(stack.pop(), stack[-1], anchors)
            continue
        if not isinstance(event, yaml.NodeEvent):
            continue
        value = _value_of(event, anchors, where)
        _check_key(event, stack[-1], where)
        # An alias counts with the full size and depth of the value that it refers to.
        total += value.count
        if total > MOST_VALUES:
            allowed = f"at most {MOST_VALUES:,} values, with every alias written out"
            raise ScenarioError(where, f"{total:,} values", allowed, "too big")
        if len(stack) - 1 + value.height > MAX_DEPTH:
            raise ScenarioError(where, "…", f"at most {MAX_DEPTH} levels of nesting", "nested too deeply")
        if isinstance(event, yaml.CollectionStartEvent):
            stack.append(value)
        else:
            _add(value, stack[-1], anchors)


def _value_of(event: yaml.NodeEvent, anchors: dict[str, _Value], where: str) -> _Value:
    """Return the size record for a new value, or for the value that an alias refers to. Raises ScenarioError."""
    if isinstance(event, yaml.AliasEvent):
        if event.anchor not in anchors:
            allowed = "an alias of a value that ends above it"
            raise ScenarioError(where, f"*{event.anchor}"[:40], allowed, "unknown alias")
        return anchors[event.anchor]
    if tag := getattr(event, "tag", None):
        raise ScenarioError(where, tag[:60], "plain values, lists and mappings", "tags are not read")
    keys: set[str] | None = set() if isinstance(event, yaml.MappingStartEvent) else None
    return _Value(event.anchor, keys, height=int(isinstance(event, yaml.CollectionStartEvent)))


def _check_key(event: yaml.NodeEvent, parent: _Value, where: str) -> None:
    """Record the event if it is a key of its parent mapping. Raises ScenarioError for a repeated key."""
    # The children of a mapping alternate between keys and values, so an odd count means that a value comes next.
    if parent.keys is None or parent.children % 2 or not isinstance(event, yaml.ScalarEvent):
        return
    # YAML's merge key `<<` may occur several times.
    if event.value in parent.keys and event.value != "<<":
        raise ScenarioError(where, event.value[:40], "each field at most once", "field given twice")
    parent.keys.add(event.value)


def _add(value: _Value, parent: _Value, anchors: dict[str, _Value]) -> None:
    """Add the size of a complete value to its parent, and remember the value if it has an anchor."""
    parent.children += 1
    parent.count += value.count
    parent.height = max(parent.height, value.height + 1)
    if value.anchor is not None:
        anchors[value.anchor] = value
