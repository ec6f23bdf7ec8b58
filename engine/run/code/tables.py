"""Formats a node's declared variables as tables, and marks the entries that a rule has changed.

Variables of one layer that have the same axes share a table: a column for each variable, and a row for each index.
Rows that are not in use are left out: ring positions that a node does not have, and the untouched rows of a store.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from engine.core.declare import Derived, Field, Layer, fields
from engine.layers.virtual_ring import Ring
from engine.plugins.parts import is_foreign
from engine.run.code import words
from engine.run.code.files import Files
from engine.run.code.types import StateCell, StateTable
from engine.run.code.variables import Change
from engine.run.simulation.simulation import Simulation

MOST_ROWS = 12
Indices = tuple[int, ...]
HEADINGS = {"pos": "own position k", "near": "position of the neighbour"}
MEANINGFUL = {"slot", "channel", "pos", "near"}
"""Along these axes, each row is about something that exists, so its initial values are information too."""


def tables(
    simulation: Simulation, v: int, changes: Sequence[Change], files: Files | None = None
) -> list[StateTable]:
    """Return node v's declared tables as JSON data: the changed tables first, then the layers from the top down."""
    all_tables = []
    for layer in reversed(simulation.spec.layers):
        # Variables with the same axes share a table. An axis of length 1 does not count.
        groups: defaultdict[tuple[str, ...], list[Field]] = defaultdict(list)
        for field in fields(layer.state) if layer.nodes.declares_state else ():
            if not (field.kind.is_dormant(simulation.sim.st.env) or isinstance(field.kind, Derived)):
                groups[tuple(axis for axis in field.axes if axis != "1")].append(field)
        layer_changes = [change for change in changes if change.key == layer.key]
        for axes, group in groups.items():
            table = _table(simulation, v, layer, axes, group, layer_changes)
            # A table whose rows are all unused is shown only for the top layer or a plug-in's layer.
            is_studied = layer is simulation.spec.layers[-1] or is_foreign(layer.state)
            if table["rows"] or (table["has_unused"] and is_studied):
                table["files"] = files.of_layer(layer) if files else []
                all_tables.append(table)
    return changed_first(all_tables)


def changed_first(found: list[StateTable]) -> list[StateTable]:
    """Sort the tables so that those with a changed entry come first."""
    return sorted(found, key=lambda t: all(cell["old"] is None for row in t["rows"] for cell in row["cells"]))


def _table(
    simulation: Simulation,
    v: int,
    layer: Layer,
    axes: tuple[str, ...],
    group: list[Field],
    changes: list[Change],
) -> StateTable:
    """Return one table as JSON data, for node v's variables in `group`, which belong to `layer` and share `axes`.

    Each variable is a column, and each tuple of indices is a row. A cell that is among `changes` also has its old value.
    """
    state = getattr(simulation.sim.st, layer.key)
    values = {field.name: getattr(state, field.name)[v] for field in group}
    group = [field for field in group if not field.axes or values[field.name] != []]
    old_values = {
        (change.field.name, _row_of(change.field, change.indices)): change.old
        for change in changes
        if change.field in group
    }
    initial_values = {field.name: field.kind.initial(simulation.sim.st.env, v) for field in group}
    # A store, such as a message buffer, shows only the rows that differ from their initial values.
    is_store, has_unused = not MEANINGFUL.issuperset(axes), False
    rows_in_use: list[Indices] = []
    for at in _indices(simulation, v, group[0].axes, values[group[0].name]) if group else ():
        row = _row_of(group[0], at)
        if is_store and all(
            _read(field, values[field.name], row) == initial_values[field.name] for field in group
        ):
            has_unused = True
        # One row more than MOST_ROWS is collected, which shows that the table has further rows.
        elif len(rows_in_use) <= MOST_ROWS:
            rows_in_use.append(row)
        else:
            break
    # Changed rows take priority when the table is cut to MOST_ROWS.
    changed_rows = (at for _, at in old_values if len(at) == len(axes))
    rows = list(dict.fromkeys([*islice(changed_rows, MOST_ROWS), *rows_in_use]))

    def cell(field: Field, at: Indices) -> StateCell:
        """Return the text of a variable's entry in the row `at`, and its old text if the rule has changed the entry."""
        old_text = (
            words.entry(simulation, v, field, old_values[field.name, at])
            if (field.name, at) in old_values
            else None
        )
        return {
            "value": words.entry(simulation, v, field, _read(field, values[field.name], at)),
            "old": old_text,
        }

    return {
        "title": layer.title,
        "files": [],
        "index": ", ".join(
            HEADINGS.get(axis, axis if axis in ("slot", "channel", "node") else "entry") for axis in axes
        ),
        "columns": [{"name": field.name, "label": field.kind.label} for field in group],
        "rows": [
            {
                "label": ", ".join(
                    words.index(simulation, v, axis, k) for axis, k in zip(axes, at, strict=True)
                ),
                "cells": [cell(field, at) for field in group],
            }
            for at in sorted(rows[:MOST_ROWS])
        ],
        "has_more": len(rows) > MOST_ROWS,
        "has_unused": has_unused,
    }


def _row_of(field: Field, indices: Indices) -> Indices:
    """Return the indices that identify an entry's row, which omit the axes of length 1."""
    return tuple(k for axis, k in zip(field.axes, indices, strict=False) if axis != "1")


def _indices(
    simulation: Simulation, v: int, axes: tuple[str, ...], value: Any, outer: Indices = ()
) -> Iterator[Indices]:
    """Yield the index tuple of each entry in use in `value`, the nested lists of one variable of node v.

    `axes` names the remaining dimensions, and `outer` holds the indices that the recursion has already fixed.
    """
    if not axes:
        yield outer
        return
    size = len(value) if hasattr(value, "__len__") else 0
    in_use = _in_use(simulation, v, axes[0], outer)
    for k in range(min(size, in_use) if isinstance(in_use, int) else size):
        yield from _indices(simulation, v, axes[1:], _entry(value, k), (*outer, k))


def _in_use(simulation: Simulation, v: int, axis: str, outer: Indices) -> Any:
    """Return how many leading entries of a table dimension node v uses, or None if it uses all of them.

    The axis "pos" has the node's own ring positions, and "near" has those of the neighbour in slot `outer[-1]`.
    """
    if axis == "channel" and not simulation.spec.by_content:
        return max(1, len(simulation.topics.names))
    keys = [layer.key for layer in simulation.spec.layers if layer.state is Ring]
    if not keys or axis not in ("pos", "near"):
        return None
    ring = getattr(simulation.sim.st, keys[0])
    return ring.size[v] if axis == "pos" else _entry(ring.near_size[v], outer[-1])


def _read(field: Field, value: Any, row: Indices) -> Any:
    """Return the entry of a variable's `value` that belongs in this row."""
    indices = iter(row)
    for axis in field.axes:
        value = _entry(value, 0 if axis == "1" else next(indices))
    return value


def _entry(value: Any, k: int) -> Any:
    """Return `value[k]`, or None if that fails, because a plug-in may have replaced a row with any value."""
    try:
        return value[k]
    except LookupError, TypeError:
        return None
