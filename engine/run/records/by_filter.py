"""Judges only the filters whose subscriptions or records have changed (`Judge.by_filter`).

A sample follows every `subscribe`, so a judge that reads all records each time needs work in the square of their number.
The result of such a judge is a sum of one term for each filter, and of a rest that depends on no record. The judge is
therefore called twice, on tables that contain only the changed filters: as they were, and as they are now. All other terms
are equal in both calls, so the difference between the two results is the change of the whole sum.

The term of a filter may also depend on the filters that cover it, so the small tables include these too.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from copy import copy
from itertools import compress, count
from operator import ne
from typing import Any

from engine.core.declare import Layer, fields
from engine.core.source import names_read

FEW_FILTERS = 8
"""With at most this many filters, it is faster to judge all of them."""

Entry = tuple[Any, ...]
Change = tuple[tuple[int, int], Entry | None, Entry | None]  # (node, index), the old entry, the new entry


def has_records(layer: Layer) -> bool:
    """Return whether a layer's state has the subscription tables that `engine.layers.records` defines."""
    return {"owned", "own", "held", "filter"} <= {f.name for f in fields(layer.state)}


class ByFilter:
    """Remembers a layer's subscription tables from the last sample, so that only changed filters are judged again.

    `fields` has the names of the remembered fields.
    """

    def __init__(self, layer: Layer, judge: Callable[..., None]) -> None:
        """Set up copies of two tables: a node's own subscriptions, and the subscription records that it holds.

        Of the records, only the filter and the fields that the function `judge` reads are copied.
        """
        names_judged = names_read(judge) - {"own", "filter"}
        record_fields = [
            f.name for f in fields(layer.state) if f.axes == ("records",) and f.name in names_judged
        ]
        self._key = layer.key
        self._tables = _Table("owned", ["own"]), _Table("held", ["filter", *record_fields])
        self.fields = {(layer.key, name) for table in self._tables for name in (table.size, *table.names)}
        self._narrower: dict[int, list[int]] = defaultdict(list)  # by filter: the filters that it covers
        self._filters = 0

    def remember(self, st: Any, nodes: Collection[int]) -> None:
        """Store the current tables of these nodes."""
        for table in self._tables:
            table.apply(table.changes(getattr(st, self._key), nodes))

    def difference(
        self, st: Any, nodes: Collection[int], judge: Callable[[Any], list[int]]
    ) -> list[int] | None:
        """Store the current subscription tables of these nodes, and return the change in each node's wrong variables.

        `judge` counts the wrong variables by node in a state. It is called before and after the update, on a state with
        only the affected filters. Return None if so many filters are affected that it is faster to judge everything.
        """
        changes = [table.changes(getattr(st, self._key), nodes) for table in self._tables]
        # A change is (position, old entry, new entry), and the first value of an entry is its filter.
        changed_filters = {
            entry[0]
            for table_changes in changes
            for _, *entries in table_changes
            for entry in entries
            if entry
        }
        filters = self._with_related(changed_filters, st.content.covered_by)
        # Judging twice pays only if the affected filters are fewer than a third of the subscribed filters.
        before = judge(self._only(st, filters)) if 3 * len(filters) < len(self._tables[0].by_filter) else None
        for table, table_changes in zip(self._tables, changes, strict=True):
            table.apply(table_changes)
        if before is None:
            return None
        return [new - old for new, old in zip(judge(self._only(st, filters)), before, strict=True)]

    def _with_related(self, changed: set[int], covered_by: list[list[int]]) -> set[int]:
        """Return the changed filters, the narrower filters that they cover, and the wider filters that cover any of these.

        Filters are numbers, and `covered_by[f]` lists the filters that match every event that filter f matches.
        """
        # Rebuild the inverse of `covered_by` whenever filters have been added.
        if self._filters != len(covered_by):
            self._filters = len(covered_by)
            self._narrower.clear()
            for f, row in enumerate(covered_by):
                for wider in row:
                    self._narrower[wider].append(f)
        affected = changed.union(*(self._narrower.get(f, ()) for f in changed))
        return affected.union(*(covered_by[f] for f in affected if 0 <= f < len(covered_by)))

    def _only(self, st: Any, filters: set[int]) -> Any:
        """Return a copy of the state whose tables hold only the remembered entries of these filters."""
        columns = {name: x for table in self._tables for name, x in table.only(filters, st.env.n).items()}
        return _replaced(st, {self._key: _replaced(getattr(st, self._key), columns)})


class _Table:
    """A copy of the fields `names`, of which the first holds filters. The field `size` says how many entries are in use."""

    def __init__(self, size: str, names: list[str]) -> None:
        self.size, self.names = size, names
        self.by_filter: dict[int, dict[tuple[int, int], Entry]] = defaultdict(dict)
        self._rows: dict[int, list[list[Any]]] = defaultdict(lambda: [[] for _ in names])

    def changes(self, layer: Any, nodes: Collection[int]) -> list[Change]:
        """Return the table entries of these nodes that have changed since the last call. Pass the result to `apply`.

        `layer` is the layer's state. A change is ((node, index), old entry, new entry), with None for an absent entry.
        """
        changed_entries: list[Change] = []
        sizes, columns = getattr(layer, self.size), [getattr(layer, name) for name in self.names]
        for v in nodes:
            old, new = self._rows[v], [column[v][: max(0, sizes[v])] for column in columns]
            if old != new:
                self._rows[v] = new
                indices = {k for rows in zip(old, new, strict=True) for k in _differences(*rows)}
                changed_entries += [((v, k), _entry(old, k), _entry(new, k)) for k in indices]
        return changed_entries

    def apply(self, changes: Iterable[Change]) -> None:
        """Update the index `by_filter` with these changes."""
        for place, old, new in changes:
            # The first value of an entry is its filter. A missing entry is None.
            if old:
                del self.by_filter[old[0]][place]
            if new:
                self.by_filter[new[0]][place] = new

    def only(self, filters: set[int], n: int) -> dict[str, list[Any]]:
        """Return the table's fields for `n` nodes, reduced to the entries of these filters in their original order."""
        sizes, columns = [0] * n, [[list[Any]() for _ in range(n)] for _ in self.names]
        # The entries are keyed by (node, index), so sorting restores their order in the table.
        for (v, _), entry in sorted(x for f in filters for x in self.by_filter.get(f, {}).items()):
            sizes[v] += 1
            for column, value in zip(columns, entry, strict=True):
                column[v].append(value)
        return {self.size: sizes, **dict(zip(self.names, columns, strict=True))}


def _differences(a: list[Any], b: list[Any]) -> Iterator[int]:
    """The indices at which two rows differ, or which only one of them has."""
    shorter, longer = (a, b) if len(a) < len(b) else (b, a)
    if longer[: len(shorter)] != shorter:
        yield from compress(count(), map(ne, a, b))
    yield from range(len(shorter), len(longer))


def _entry(rows: list[list[Any]], k: int) -> Entry | None:
    """Return entry `k` of these parallel rows as a tuple, or None if the rows are shorter."""
    return tuple([row[k] for row in rows]) if k < len(rows[0]) else None


def _replaced(record: Any, values: dict[str, Any]) -> Any:
    """A shallow copy of a state, which is a named tuple or an object with slots, with these fields replaced."""
    if isinstance(record, tuple):
        return record._replace(**values)  # type: ignore[attr-defined]
    record = copy(record)
    for name, value in values.items():
        setattr(record, name, value)
    return record
