"""Presents the state of a compiled run as nested lists, for judges in plain Python.

Converting all columns takes much longer than simulating up to the next sample, in which little changes. So a column is
converted when it is first read, and later only the rows that have changed are copied.
"""

from typing import Any

import numpy as np

from engine.compiled.memory import Ragged
from engine.compiled.simulator import CompiledSimulator
from engine.compiled.storage import Column, SparseColumn


class StateView:
    """List copies of those state fields of a `CompiledSimulator` that have been read. Readers must not change the lists."""

    def __init__(self, sim: CompiledSimulator) -> None:
        self._sim = sim
        self._held: list[Column] = []
        self._kept: dict[tuple[str, str], _CopiedColumn | _CopiedRecords] = {}
        self._asked = False  # for a column that is new, since the last `changed`

    def state(self) -> Any:
        """The state as the interpreted engine holds it: `state.layer.field[v]`."""
        spec = self._sim.spec
        layers = {layer.key: _Layer(self, layer.key) for layer in spec.layers}
        given = {"content": self._sim.content} if spec.by_content else {}
        return spec.state(env=self._sim.env, par=self._sim.par, **given, **layers)

    def column(self, key: str, name: str) -> list[Any]:
        """Return the field `name` of the layer `key` as nested lists, which are converted at the first call."""
        if (kept := self._kept.get((key, name))) is None:
            column = next(c for c in self._sim.columns if (c.layer, c.field.name) == (key, name))
            kept = _CopiedRecords(column) if isinstance(column, SparseColumn) else _CopiedColumn(column)
            self._kept[key, name] = kept
            self._asked = True
        return kept.lists

    def changed(self) -> bool:
        """Update all copied fields, and return whether any has changed or was first read since the last call."""
        changed, self._asked = self._asked, False
        if self._held is not self._sim.columns:  # another network: nothing is where it was
            self._held, changed = self._sim.columns, True
            self._kept.clear()
        for kept in self._kept.values():
            changed |= kept.refresh()
        return changed


class _Layer:
    """A layer's state; fields are looked up when they are read."""

    def __init__(self, view: StateView, key: str) -> None:
        self._view, self._key = view, key

    def __getattr__(self, name: str) -> list[Any]:
        """Return the state field `name` as nested lists, and keep it as an attribute so that it is looked up only once."""
        if name.startswith("_"):
            raise AttributeError(name)
        found = self._view.column(self._key, name)
        setattr(self, name, found)
        return found


class _CopiedColumn:
    """A list copy of a column, with a snapshot of its array to detect changes. `_rows` has the innermost lists."""

    def __init__(self, column: Column) -> None:
        self._column, self._was = column, column.data.copy()
        self.lists = column.table().lists()
        self._rows = [row for rows in self.lists for row in rows] if len(column.offsets) == 2 else self.lists

    def refresh(self) -> bool:
        """Copy the rows that have changed, and return whether any has."""
        data = self._column.data
        differs = self._was != data
        if not differs.any():
            return False
        changed_entries = differs.nonzero()[0]
        self._was[changed_entries] = data[changed_entries]
        # A column without offsets has one value per node, and is copied whole.
        if not self._column.offsets:
            self.lists[:] = data.tolist()
            return True
        row_offsets = self._column.offsets[-1]
        table = Ragged(data, row_offsets)
        # A binary search in the offsets finds the row of each changed entry.
        for row in np.unique(np.searchsorted(row_offsets, changed_entries, side="right") - 1).tolist():
            self._rows[row][:] = table[row].tolist()
        return True


class _CopiedRecords:
    """A list copy of a sparse column, with a snapshot of its records to detect changes."""

    def __init__(self, column: SparseColumn) -> None:
        self._column, self._was = column, column.data[: column.pool.used].copy()
        self.lists = column.table().lists()

    def refresh(self) -> bool:
        """Copy the entries that have changed, and return whether any has."""
        pool = self._column.pool
        data = self._column.data[: pool.used].copy()
        # Records that were added since the snapshot are compared with the initial value, which record 0 holds.
        differs = np.append(self._was, np.full(len(data) - len(self._was), data[0])) != data
        self._was = data
        if not differs.any():
            return False
        nodes = np.arange(pool.n)
        sizes, places, records = pool.stored(nodes)
        # These are the nodes, the row positions and the values of the records that differ.
        changed = (x[differs[records]].tolist() for x in (np.repeat(nodes, sizes), places, data[records]))
        for v, i, value in zip(*changed, strict=True):
            self.lists[v][i] = value
        return True
