"""Reads the attributes of nodes and links in graph files: finds positions, and notes the attributes that are not used."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from engine.documents.wording import listed
from engine.networks.formats.geography import LATITUDE, LONGITUDE

POSITIONS = ("pos", "position", "coords", "coordinates", "xy")
"""Attributes that hold all coordinates of a node."""

_NUMBER = re.compile(r"[+-]?(?:\d++\.?\d*+|\.\d++)(?:[eE][+-]?\d{1,3})?", re.ASCII)
_WRAPPING = re.compile(r"np\.(?:float|int)\d\d|array|[\[\](),;!]", re.IGNORECASE)
_WEIGHTS = ("weight", "cost", "value")


def number_in(value: object) -> float | None:
    """Return the number that a value is or spells, or None."""
    if isinstance(value, str):
        return float(value) if _NUMBER.fullmatch(value.strip()) else None
    return value if isinstance(value, int | float) and not isinstance(value, bool) else None


def point_in(value: object) -> list[float]:
    """x, y and perhaps z from `[1, 2]`, `{"x": 1, "y": 2}` or text such as `"(1, 2)"` and `"1,2!"`; else empty."""
    if isinstance(value, str):
        value = _WRAPPING.sub(" ", value).split()
    elif isinstance(value, dict):
        value = [value.get("x"), value.get("y")]
    if not isinstance(value, list) or len(value) not in (2, 3):
        return []
    numbers = [number for part in value if (number := number_in(part)) is not None]
    return numbers if len(numbers) == len(value) else []


def position_in(fields: Mapping[str, Any]) -> tuple[list[float], tuple[str, ...]]:
    """The position of a node, and the attributes that gave it; both are empty where it has none."""
    if point := point_in([fields.get("x"), fields.get("y")]):
        return point, ("x", "y")
    for key in POSITIONS:
        if point := point_in(fields.get(key)):
            return point, (key,)
    return [], ()


@dataclass
class Unused:
    """Collects the attributes and sections of a file that a network cannot hold. A reader adds `notes()` to its notes."""

    of_nodes: dict[str, None] = field(default_factory=dict)
    of_links: dict[str, None] = field(default_factory=dict)
    parts: dict[str, None] = field(default_factory=dict)
    is_directed: bool = False

    def node(self, fields: Mapping[str, Any], used: Collection[str], *, has_place: bool = False) -> None:
        """Record the names of a node's attributes that are not among `used`."""
        known = (*used, *LATITUDE, *LONGITUDE) if has_place else used
        self.of_nodes.update((key, None) for key in fields if key.lower() not in known)

    def link(self, fields: Mapping[str, Any], used: Collection[str] = ()) -> None:
        """Record a link's unused attributes. A weight of 1 does not count, because programs write it by default."""
        for key, value in fields.items():
            if key not in used and not (key in _WEIGHTS and number_in(value) == 1):
                self.of_links[key] = None

    def part(self, name: str) -> None:
        """Record a section or an element of the file that is not read."""
        self.parts[name] = None

    def notes(self) -> list[str]:
        """Return one note each on directions, node attributes, link attributes and sections, if any were left out."""
        kinds = {
            "attributes of nodes": self.of_nodes,
            "attributes of links": self.of_links,
            "parts of the file": self.parts,
        }
        notes = [
            f"{kind} left out: {listed([_printable(name) for name in names], limit=20)}"
            for kind, names in kinds.items()
            if names
        ]
        return ["directions left out: every link works both ways", *notes] if self.is_directed else notes


def _printable(name: str) -> str:
    return "".join(c if c.isprintable() else "?" for c in name[:40])
