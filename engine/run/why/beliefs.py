"""Puts a corrected value into words, from the label, kind and axes that its layer declares."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from engine.core.contents import Given, given_as
from engine.core.declare import NONE, Field, fields
from engine.core.value_text import text_of
from engine.documents.wording import enumerated
from engine.layers import neighbourhood
from engine.run import views
from engine.run.simulation.simulation import Simulation
from engine.run.why.replays import Restored
from engine.run.why.variables import ABSENT, Place, value_at

_TELLING_KINDS = ("position", "node", "slot", "flag", "hops", "int", "seconds")
"""The kinds of variable, from the kind that says most to a reader."""
_LEARNS = "learns the right value"


@dataclass(frozen=True)
class Belief:
    """A wrong value in words. `clause` follows "because".

    `holds` follows the node's name when the value goes wrong, and `lesson` follows it when the node learns better.
    """

    place: Place
    label: str
    about: int
    believed: str
    truth: str
    clause: str
    holds: str
    lesson: str
    believed_positions: Sequence[int] = ()
    true_positions: Sequence[int] = ()
    tiles: Sequence[
        str
    ] = ()  # the variable and its two values, if `believed` and `truth` repeat the variable
    lacks_neighbour: bool = False  # whether the node does not use its link to `about`


def beliefs(real: Simulation, correction: Restored, names: Sequence[str], subscriber: int) -> list[Belief]:
    """Describe the values that a correction replaces in `real`, the most telling value first."""
    words = _Words(real, correction, names, subscriber)
    places = sorted(correction.places, key=words.rank)
    found: dict[str, Belief] = {}
    for belief in map(words.belief, places):
        found.setdefault(belief.clause, belief)
    return list(found.values())


class _Words:
    """Describes the values of one node."""

    def __init__(self, real: Simulation, correction: Restored, names: Sequence[str], subscriber: int) -> None:
        self.real, self.source, self.names, self.subscriber = real, correction.source, names, subscriber
        self.v, self.name, self.corrected = correction.node, names[correction.node], correction.places

    def rank(self, place: Place) -> int:
        """Return a number that is the smaller, the more the value says to a reader."""
        if place.field is None or self._position_fields(place) or self._is_record(place):
            return -1
        name = "flag" if place.field.kind.hi == "channels" else place.field.kind.name
        return _TELLING_KINDS.index(name) if name in _TELLING_KINDS else len(_TELLING_KINDS)

    def belief(self, place: Place) -> Belief:
        """Describe one value."""
        if place.field is None:
            return self._attribute(place)
        if pair := self._position_fields(place):
            return self._positions(place, *pair)
        return self._declared(place, place.field)

    def _about(self, place: Place) -> int:
        """Return the node that an entry is about, according to its axes, or NONE."""
        indices = dict(zip(place.field.axes if place.field else (), place.path, strict=False))
        if "slot" in indices:
            return int(self.real.sim.peers[self.v][indices["slot"]])
        if "node" in indices or place.field is None or len(place.path) != 1 or "pos" in indices:
            return int(indices.get("node", NONE))
        # In a table of records, the first column of nodes says whom a record is about.
        columns = (f for f in self._fields(place) if f.axes == place.field.axes and f.kind.name == "node")
        first = next(columns, place.field)
        if first is place.field or first.name == place.name:
            return NONE
        key = Place(place.layer, first.name, first, place.path)
        w = self.source.value(self.v, key) if key in self.corrected else value_at(self.real, self.v, key)
        return int(w) if 0 <= w < len(self.names) else NONE

    def _fields(self, place: Place) -> Sequence[Field]:
        """Return the declared variables of the place's layer."""
        return fields(next(x for x in self.real.spec.layers if x.key == place.layer).state)

    def _is_record(self, place: Place) -> bool:
        """Whether the value is an entry of a list of nodes, and should name the subscriber."""
        is_listed = place.field is not None and place.field.kind.name == "node" and bool(place.path)
        return (
            is_listed and self._about(place) == NONE and self.source.value(self.v, place) == self.subscriber
        )

    # --- the positions of a node on the ring

    def _position_fields(self, place: Place) -> tuple[str, str] | None:
        """Return the names of a list of a node's positions and of its length, if the place belongs to either."""
        ring = self.real.spec.overlays.get("ring", {})
        pairs = [(ring.get("positions", ""), ring.get("size", ""))]
        declared = {f.name: f.axes for f in self._fields(place)}
        # The positions of a neighbour have the axis `near`.
        pairs += [
            (f"{place.layer}.{name}", f"{place.layer}.{name}_size")
            for name, axes in declared.items()
            if axes == ("slot", "near") and f"{name}_size" in declared
        ]
        return next((pair for pair in pairs if f"{place.layer}.{place.name}" in pair and all(pair)), None)

    def _positions(self, place: Place, positions: str, size: str) -> Belief:
        """Describe where the node believed itself or a neighbour to be on the ring."""
        about = self._about(place)

        def stored(simulation: Simulation) -> list[int]:
            """Return the positions that the node has stored in this simulation."""
            layer = getattr(simulation.state(), place.layer)
            row, count = (getattr(layer, name.partition(".")[2])[self.v] for name in (positions, size))
            if about != NONE:
                row, count = row[place.path[0]], count[place.path[0]]
            return list(row)[:count]

        believed, true = stored(self.real), stored(self.source.simulation)
        if believed == true and place.field is not None:
            return self._declared(place, place.field)
        who = self.v if about == NONE else about
        name, whom = self.names[who], "itself" if about == NONE else self.names[about]
        if not believed:
            had = "had no position on the ring" if about == NONE else f"knew no position of {whom}"
            clause = f"{self.name} {had}, instead of {_at(true)}"
        else:
            instead = _at(true) if true else "having no position"
            clause = f"{self.name} believed {whom} to be at {_at(believed)} instead of {instead}"
        where = f"is at {_at(believed)}" if believed else "has no position"
        return Belief(
            place,
            "positions on the ring",
            who,
            f"{name} {where}",
            f"{name} belongs at {_at(true)}" if true else f"{name} has no position",
            clause,
            f"believes {'it' if who == self.v else name} {where}",
            f"learns of {_at(true)}" if true else f"learns that {name} has no position",
            believed,
            true,
        )

    # --- other declared variables

    def _declared(self, place: Place, field: Field) -> Belief:
        """Describe an entry of a declared variable."""
        kind, about = field.kind, self._about(place)
        label = kind.label or field.name
        label = label[0].lower() + label[1:] if label.split()[0].istitle() else label
        values = value_at(self.real, self.v, place), self.source.value(self.v, place)
        is_position = kind.name == "position" and not re.search("length|steps", label)
        believed, true = (self._shown(field, x, is_position=is_position) for x in values)
        subject, count = label, 0
        if about != NONE:
            subject, count = re.subn(
                r"\b(this (neighbour|child|broker|node)|it|there)$", self._of(about), label
            )
        whose = f" for {self.names[about]}" if about != NONE and not count else ""
        clause = f"{self.name}'s value of “{subject}”{whose} was {believed} instead of {true}"
        is_neighbour = (place.layer, place.name) == (neighbourhood.NEIGHBOURHOOD.key, "up")
        if self._is_record(place):
            clause = f"{self.name} had no record of {true} as “{label}”"
        elif is_neighbour:
            counted = "wrongly counted" if values[0] else "did not count"
            clause = f"{self.name} {counted} {self.names[about]} as a neighbour"
        elif kind.name == "flag":
            whom = "itself" if about == NONE else self.names[about]
            clause = f"{self.name} had {'wrongly' if values[0] else 'not'} marked {whom} as “{label}”"
        elif is_position and NONE not in values:
            clause = f"{self.name} believed the {subject}{whose} to be at {believed} instead of {true}"
        elif is_position and values[0] == NONE:
            clause = f"{self.name} knew of no {subject}{whose}, instead of the {subject} at {true}"
        elif is_position or kind.name in ("node", "slot", "hops") or kind.hi == "channels":
            clause = f"{self.name} believed the {subject}{whose} to be {believed} instead of {true}"
        positions = [[x] if is_position and x != NONE else [] for x in values]
        shown = [f"{subject}{whose}: {x}" for x in (believed, true)]
        # A position that is stored for a node is not the position of that node.
        about = NONE if is_position else about
        holds = "stores a wrong value"
        belief = Belief(
            place, label, about, shown[0], shown[1], clause, holds, _LEARNS, positions[0], positions[1]
        )
        tiles = (f"{subject}{whose}", believed, true)
        return replace(belief, tiles=tiles, lacks_neighbour=is_neighbour and not values[0])

    def _of(self, w: int) -> Any:
        """Return the replacement for the words by which a label refers to node w."""
        return lambda words: f"behind {self.names[w]}" if words[0] == "there" else self.names[w]

    def _shown(self, field: Field, value: Any, *, is_position: bool) -> str:
        """Return a value as the inspector shows it, with the names of channels and positions."""
        if field.kind.hi == "channels":
            return views.cell(self.real, "channels", value, {}).replace("–", "none")
        if value == NONE and field.kind.lo == NONE:
            return "none"
        if field.kind.name in ("node", "slot"):
            nodes = self.real.sim.peers[self.v] if field.kind.name == "slot" else range(len(self.names))
            return self.names[nodes[value]] if 0 <= value < len(nodes) else "none"
        return _at([value]) if is_position else views.shown_value(self.real, field.kind, self.v, value)

    # --- attributes of a class

    def _attribute(self, place: Place) -> Belief:
        """Describe an attribute of a node's object, or one of its entries."""
        label, values = (
            f"self.{place.name}",
            (value_at(self.real, self.v, place), self.source.value(self.v, place)),
        )
        about = next((int(x) for x in place.path if given_as(x) is Given.NODE), NONE)
        key = "".join(text_of(x, 40) for x in place.path)
        if place.path and not isinstance(value_at(self.real, self.v, place._replace(path=())), dict):
            believed, true = (f"{key} is {'' if x else 'not '}in {label}" for x in values)
            clause = f"{self.name} {'had' if values[0] else 'did not have'} {key} in {label}"
        else:
            entry, (was, right) = f"{label}[{key}]" if key else label, (text_of(x, 40) for x in values)
            believed, true = f"{entry} is {was}", f"{entry} is {right}"
            clause = f"{self.name}'s {entry} was {was} instead of {right}"
            if key and values[0] is ABSENT:
                believed, clause = f"{entry} is missing", f"{self.name} had no entry for {key} in {label}"
        return Belief(place, label, about, believed, true, clause, f"believes {believed}", _LEARNS)


def _at(positions: Sequence[int]) -> str:
    """Return "p7" or "p2 and p6", as the ring is labelled, because bare numbers would read as nodes."""
    return enumerated([f"p{position}" for position in positions])
