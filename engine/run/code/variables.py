"""Finds the entries of a node's declared variables that a rule has changed."""

from collections.abc import Iterator
from copy import deepcopy
from typing import Any, NamedTuple

from engine.core.declare import Derived, Field
from engine.core.long_row import PLACE, LongRows
from engine.core.storage import columns
from engine.interpreted.simulator import Simulator


class Change(NamedTuple):
    """One changed entry of `st.<key>.<field>[v]`, at the further `indices`, with its old and new value."""

    key: str
    field: Field
    indices: tuple[int, ...]
    old: Any
    new: Any


class NodeState:
    """A snapshot of the declared variables of node v. `attributes.ObjectState` is the equivalent for a node's object."""

    def __init__(self, sim: Simulator, v: int) -> None:
        self._sim, self._v = sim, v
        keys = {layer.key for layer in sim.spec.layers if layer.nodes.declares_state}
        declared = [
            (key, field)
            for key, field in columns(sim.spec)
            if key in keys and not isinstance(field.kind, Derived)
        ]
        self._copies = [(key, field, _copy(self._read(key, field))) for key, field in declared]

    def _read(self, key: str, field: Field) -> Any:
        """Return this node's current value of a state variable of the layer `key`."""
        return getattr(getattr(self._sim.st, key), field.name)[self._v]

    def changes(self) -> Iterator[Change]:
        """Yield the entries that have changed since the snapshot, in the order of their declarations."""
        for key, field, old in self._copies:
            for difference in _differences(old, self._read(key, field), ()):
                yield Change(key, field, *difference)


def _copy(value: Any) -> Any:
    """Return a deep copy of a node's variable, so that later changes by a rule do not affect the copy."""
    if isinstance(value, LongRows):
        return LongRows.from_plain(value.as_plain())
    if isinstance(value, list):
        return [_copy(x) for x in value]
    return deepcopy(value) if isinstance(value, set | dict) else value  # a plug-in may store these


def _differences(old: Any, new: Any, indices: tuple[int, ...]) -> Iterator[tuple[tuple[int, ...], Any, Any]]:
    """Yield (indices, old value, new value) for each entry that differs between two nested lists."""
    if isinstance(old, LongRows) and isinstance(new, LongRows):  # only stored entries can differ
        # The key of a stored entry has its row in the high bits, and its index in the low PLACE bits.
        slots = {row.first >> PLACE: j for j, row in enumerate(new)}
        for j, i in sorted((slots[place >> PLACE], place % (1 << PLACE)) for place in new.stored):
            yield from _differences(old[j][i], new[j][i], (j, i))
    elif old != new:
        if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
            for k, pair in enumerate(zip(old, new, strict=True)):
                yield from _differences(*pair, (*indices, k))
        else:
            yield indices, old, new
