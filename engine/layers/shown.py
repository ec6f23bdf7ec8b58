"""Defines texts for the inspector that also carry what they say, so that the web UI need not read them.

They are strings, because that is what `Layer.facts` and `Layer.table` return.
"""

from typing import Any, Self


class Shown(str):
    """A text with `details`, which are further fields of its fact or cell in the message `inspect`."""

    details: dict[str, Any]

    @classmethod
    def of(cls, text: str, **details: object) -> Self:
        """Return the text with these details."""
        shown = cls(text)
        shown.details = details
        return shown


def with_neighbours(neighbours: list[tuple[int, str]], more: str = "") -> Shown:
    """Return the names of these neighbours, each given as (node, name), followed by `more`."""
    named = [{"node": node, "name": name} for node, name in neighbours]
    return Shown.of(", ".join(name for _, name in neighbours) + more, neighbours=named, more=more)
