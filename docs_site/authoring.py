"""Generates the references for authors of protocols from docstrings: a class's interface, and a rule's kinds and calls."""

import re
from collections.abc import Iterable
from typing import Any

from docs_site.markup import parameters, plain, table
from engine.core import declare
from engine.plain.protocol import GIVEN, HOOKS, Protocol
from engine.plain.readings import HOOK, READINGS

_KINDS = (
    "Int", "Flag", "Hops", "Position", "NodeId", "Slot", "Seconds", "Stopwatch", "Input", "Derived", "Overflows",
    "TooSmall",
)  # fmt: skip


def protocol_class(part: str) -> str:
    """Return the table of the `hooks` that Ringcast calls, or of the `members` that a node can use."""
    # `Protocol` lacks `corrupt`, because a class without that method refuses memory faults.
    hooks = [name for name in (*HOOKS, HOOK) if hasattr(Protocol, name)]
    names, prefix = {"hooks": (hooks, ""), "members": ([*GIVEN, *READINGS], "self.")}[part]
    return _table("name", ((prefix + name, getattr(Protocol, name)) for name in names))


def declared(part: str) -> str:
    """Return the table of the `kinds` of fields, or of the `calls` that a rule can make."""
    if part == "kinds":
        return table(
            ("kind", "meaning"), ((f"`{name}`", _summary(getattr(declare, name))) for name in _KINDS)
        )
    members = vars(declare.Net) | vars(declare.RoutedNet)
    return _table("call", ((f"net.{name}", x) for name, x in members.items() if not name.startswith("_")))


def _table(header: str, members: Iterable[tuple[str, Any]]) -> str:
    rows = ((f"`{name}{parameters(x) if callable(x) else ''}`", _summary(x)) for name, x in members)
    return table((header, "meaning"), rows)


def _summary(member: Any) -> str:
    """Return the first paragraph of a docstring as a table cell."""
    text = (member.__doc__ or "").partition("\n\n")[0]
    return plain(re.sub(r"^(Return the|The) kind of a field", "A field", text).replace("*Why?*", "“Why?”"))
