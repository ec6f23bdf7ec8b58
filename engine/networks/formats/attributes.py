"""Reads the attributes of nodes and links in graph files: finds positions, and notes the attributes that are not used."""

import math
import re
import sys
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from engine.documents.wording import listed
from engine.networks.explicit import SIGNALS
from engine.networks.formats.edge_ratios import ratio_keys
from engine.networks.formats.geography import LATITUDE, LONGITUDE
from engine.networks.formats.titles import is_delivery_ratio, is_loss, may_be_ratio

POSITIONS = ("pos", "position", "coords", "coordinates", "xy")
"""Attributes that hold all coordinates of a node."""
PLACES = ("location", "position", "geo")
"""Attributes that hold a node's latitude and longitude."""
PLACING = frozenset(("x", "y", *POSITIONS, *PLACES, *LATITUDE, *LONGITUDE))

BY_ATTRIBUTE = "give each link an attribute pdr or loss, from 0 to 1"
_BY_TABLE = "give the links as a table with the columns source, target, and pdr or loss"

_NUMBER = re.compile(r"[+-]?(?:\d++\.?\d*+|\.\d++)(?:[eE][+-]?\d{1,3})?", re.ASCII)
_WRAPPING = re.compile(r"np\.(?:float|int)\d\d|array|[\[\](),;!]", re.IGNORECASE)
_WEIGHTS = ("weight", "cost", "value")
_DELAY = re.compile(r"delay|latency|(?<![a-z])rtt", re.IGNORECASE)
_SIGNAL = re.compile(r"(?<![a-z])(rssi|snr)", re.IGNORECASE)
_COST = re.compile(
    r"weight|cost|distance|length|bandwidth|capacity|bitrate|(?<![a-z])(etx|rssi|snr|lqi)", re.IGNORECASE
)


def number_in(value: object) -> float | None:
    """Return the number that a value is or spells, or None. A number that no float can hold is infinite."""
    if isinstance(value, str):
        return float(value) if _NUMBER.fullmatch(value.strip()) else None
    if isinstance(value, int) and abs(value) > sys.float_info.max:
        return math.inf if value > 0 else -math.inf
    return value if isinstance(value, int | float) and not isinstance(value, bool) else None


def point_in(value: object) -> list[float]:
    """Return [x, y] or [x, y, z] from an attribute value, or an empty list if the value is not a point.

    The value may be `[1, 2]`, `{"x": 1, "y": 2}`, or text such as `"(1, 2)"` and Graphviz's `"1,2!"`.
    """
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
    _is_measured: bool = field(default=False, init=False)
    _placing: set[str] = field(
        default_factory=set, init=False
    )  # the attributes that gave some node its position

    def node(self, fields: Mapping[str, Any], used: Collection[str], *, has_place: bool = False) -> None:
        """Record the names of a node's attributes that are not among `used`.

        With `has_place`, the attributes for latitude and longitude count as used too.
        """
        known = (*used, *LATITUDE, *LONGITUDE) if has_place else used
        self.of_nodes.update((key, None) for key in fields if key.lower() not in known)
        self._placing.update(key for key in fields if key.lower() in known and key.lower() in PLACING)

    def link(
        self, fields: Mapping[str, Any], used: Collection[str] = (), *, is_measured: bool = False
    ) -> None:
        """Record a link's unused attributes. A weight of 1 does not count, because programs write it by default.

        With `is_measured`, the reader takes the link's signal and delivery ratio from the attributes.
        """
        self._is_measured |= is_measured
        of_ratio = ratio_keys(fields) if is_measured else ()
        for key, value in fields.items():
            is_used = key in used or key in of_ratio or (is_measured and key.lower() in SIGNALS)
            if not is_used and not (key in _WEIGHTS and number_in(value) == 1):
                self.of_links[key] = None

    def part(self, name: str) -> None:
        """Record a section or an element of the file that is not read."""
        self.parts[name] = None

    def notes(self) -> list[str]:
        """Return one note each on node attributes, link attributes and sections, if any were left out."""
        kinds: dict[str, Collection[str]] = {
            "attributes of nodes": [key for key in self.of_nodes if key not in self._placing],
            "attributes of links": self.of_links,
            "parts of the file": self.parts,
        }
        notes = [
            f"{kind} left out: {listed([_printable(name) for name in names], limit=20)}"
            for kind, names in kinds.items()
            if names
        ]
        return notes + link_advice(self.of_links, BY_ATTRIBUTE if self._is_measured else _BY_TABLE)


def link_advice(names: Collection[str], how_to_add_losses: str) -> list[str]:
    """Return notes that say what to do instead of ignored link attributes that look like losses, delays or costs.

    `how_to_add_losses` says how the user can give the links delivery ratios.
    """
    losses = [
        attribute
        for attribute in names
        if is_loss(attribute) or is_delivery_ratio(attribute) or may_be_ratio(attribute)
    ]
    delays = [attribute for attribute in names if _DELAY.search(attribute) and attribute not in losses]
    costs = [
        attribute for attribute in names if _COST.search(attribute) and attribute not in (*losses, *delays)
    ]
    how_to_worsen = f"each link counts as one hop; to make some links worse, {how_to_add_losses}"
    if any(_SIGNAL.search(attribute) and attribute.lower() not in SIGNALS for attribute in costs):
        how_to_worsen += "; or name the signal exactly snr (dB) or rssi (dBm)"
    advice = (
        (losses, f"to simulate the losses, {how_to_add_losses}"),
        (delays, "a link cannot have its own delay, but radio.delay_s sets the delay of all links"),
        (costs, how_to_worsen),
    )
    return [
        f"the links' {listed([_printable(name) for name in attributes], limit=20)} will not be simulated: {remedy}"
        for attributes, remedy in advice
        if attributes
    ]


def _printable(name: str) -> str:
    return "".join(c if c.isprintable() else "?" for c in name[:40])
