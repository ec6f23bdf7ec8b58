"""Compares a node's variables in two runs, and copies single values from one run to the other.

A declared variable is a number or nested lists. An attribute of a class may be anything; its entries are the keys of a
dictionary or the members of a set.
"""

from collections.abc import Iterable, Iterator, Mapping, MutableSet
from dataclasses import dataclass
from typing import Any, NamedTuple

from engine.core import storage
from engine.core.contents import Given, given_as
from engine.core.declare import Field, Input, Seconds
from engine.core.value_text import text_of
from engine.run.simulation.simulation import Simulation

ABSENT = None
"""The value of an attribute or a dictionary's entry that does not exist."""
_COMPARED_CHARACTERS = 10_000


class Place(NamedTuple):
    """An entry of a variable. `layer` is the layer's key, and `field` is None for an attribute of a class."""

    layer: str
    name: str
    field: Field | None
    path: tuple[Any, ...]


@dataclass(frozen=True, eq=False)
class Source:
    """A simulation that supplies the right values. Its clock is `ahead_s` ahead of the publication's time."""

    simulation: Simulation
    ahead_s: float

    def value(self, v: int, place: Place) -> Any:
        """Return node v's value, with a time stamp moved back to the time of the publication."""
        value = value_at(self.simulation, v, place, copied=True)
        if place.field and isinstance(place.field.kind, Seconds) and value > 0.0:
            return max(value - self.ahead_s, 0.0)
        return value

    def differences(self, simulation: Simulation, v: int) -> list[Place]:
        """Return the entries in which node v differs in `simulation`, from the lowest layer up."""
        ours, theirs = self.simulation.interpreted().sim, simulation.interpreted().sim
        if v >= min(ours.n, theirs.n) or ours.peers[v] != theirs.peers[v]:
            return []  # the slots stand for other neighbours
        places = []
        for key, field in storage.columns(simulation.spec):
            if not isinstance(field.kind, Input):
                rows = (getattr(getattr(sim.st, key), field.name)[v] for sim in (ours, theirs))
                places += [Place(key, field.name, field, path) for path in _differing(len(field.axes), *rows)]
        right, found = (simulation.spec.nodes.variables(sim.st, v) for sim in (ours, theirs))
        key = simulation.spec.layers[-1].key
        for name in right:
            paths = _differing_keys(right[name], found.get(name))
            places += [Place(key, name, None, path) for path in paths if not _is_timer(right[name], path)]
        return places

    def copy_to(self, simulation: Simulation, v: int, places: Iterable[Place]) -> None:
        """Give node v of `simulation` these values."""
        sim = simulation.interpreted().sim
        right = simulation.spec.nodes.variables(self.simulation.state(), v, copied=True)
        for place in places:
            if place.field is None:
                _set_attribute(simulation.spec.nodes.object_of(sim.st, v), place, right[place.name])
                continue
            row, index = getattr(getattr(sim.st, place.layer), place.name), v
            for k in place.path:
                row, index = row[index], k
            row[index] = self.value(v, place)
        # As after a memory fault, the rules compute their indices again.
        for key, field in storage.columns(simulation.spec):
            if field.is_reset_by_faults:
                getattr(getattr(sim.st, key), field.name)[v] = field.kind.initial(sim.st.env, v)


def value_at(simulation: Simulation, v: int, place: Place, *, copied: bool = False) -> Any:
    """Return node v's value at this place. The value of a set's entry is whether it is a member."""
    if place.field is None:
        value = simulation.spec.nodes.variables(simulation.state(), v, copied=copied).get(place.name, ABSENT)
        if not place.path:
            return value
        if isinstance(value, MutableSet):
            return place.path[0] in value
        return value.get(place.path[0], ABSENT) if isinstance(value, dict) else ABSENT
    value = getattr(getattr(simulation.state(), place.layer), place.name)[v]
    for k in place.path:
        value = value[k] if k < len(value) else place.field.kind.initial(simulation.state().env, v)
    return value


def as_text(value: Any) -> str:
    """Return a text by which values are compared, because a class's objects need not define equality."""
    return text_of(value, _COMPARED_CHARACTERS)


def _differing(axes: int, right: Any, found: Any) -> Iterator[tuple[int, ...]]:
    """Yield the indices at which two rows with this many axes differ."""
    if right == found:
        return
    if not axes:
        yield ()
        return
    for k in range(min(len(right), len(found))):
        yield from ((k, *path) for path in _differing(axes - 1, right[k], found[k]))


def _differing_keys(right: Any, found: Any) -> list[tuple[Any, ...]]:
    """Return the paths of the entries in which two values of an attribute differ."""
    if isinstance(right, MutableSet) and isinstance(found, MutableSet):
        return [(x,) for x in sorted([*right, *found], key=as_text) if (x in right) != (x in found)]
    if isinstance(right, dict) and isinstance(found, dict):
        keys = {**right, **found}
        return [
            (x,) for x in keys if (x in right, as_text(right.get(x))) != (x in found, as_text(found.get(x)))
        ]
    return [] if as_text(right) == as_text(found) else [()]


def _is_timer(value: Any, path: tuple[Any, ...]) -> bool:
    """Whether an attribute or its entry is a timer. Its copy would belong to the other run, and cancel nothing here."""
    if path:
        value = value.get(path[0]) if isinstance(value, dict) else path[0]
    return given_as(value) is Given.TIMER


def _set_attribute(node: Any, place: Place, right: Any) -> None:
    """Make an attribute of a node's object, or one of its entries, as it is in `right`."""
    if not place.path:
        setattr(node, place.name, right)
        return
    (key,), found = place.path, getattr(node, place.name, None)
    if isinstance(found, MutableSet):
        (found.add if key in right else found.discard)(key)
    elif isinstance(found, dict) and isinstance(right, Mapping):
        if key in right:
            found[key] = right[key]
        else:
            found.pop(key, None)
