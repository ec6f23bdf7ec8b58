"""Adjacency matrices: a row and a column a node, perhaps with names. Every entry other than 0 is a link."""

import math
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import NO_ENTRY, is_name, number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.tables.table import Table, table_of

_MARKS = dict.fromkeys(("", "0", "false", *NO_ENTRY), 0.0) | dict.fromkeys(("1", "true", "x"), 1.0)


class Matrix(NamedTuple):
    """`names`: empty where the file has none."""

    names: list[str]
    entries: list[list[float]]

    @property
    def is_symmetric(self) -> bool:
        """Whether both directions of each link have the same entry."""
        return all(
            value == self.entries[j][i] for i, row in enumerate(self.entries) for j, value in enumerate(row)
        )

    @property
    def is_binary(self) -> bool:
        """Whether all entries are 0 or 1."""
        return all(value in (0, 1) for row in self.entries for value in row)

    @property
    def has_empty_diagonal(self) -> bool:
        """Whether no node has a link to itself."""
        return not any(row[k] for k, row in enumerate(self.entries))


def matrix_in(table: Table) -> Matrix | None:
    """The table as a square of numbers, with names above it, at its left, both or none; None where it is none."""
    rows = [*([table.titles] if table.titles else []), *(row.cells for row in table.rows)]
    if not rows:
        return None
    top, body = rows[0], rows[1:]
    left, above = [row[0].casefold() for row in body], [cell.casefold() for cell in top]
    if len(set(left)) == len(left) > 1 and sorted(left) in (sorted(above[1:]), sorted(above)):
        names = top[-len(left) :]
        by_name = {row[0].casefold(): row[1:] for row in body}
        has_corner = len(top) == len(left) or number_in(top[0]) is None
        if has_corner and (found := _square(names, [by_name[name.casefold()] for name in names])):
            may_be_links = len(names) <= 3 and all(name.isdigit() for name in names)  # pandas counts columns
            return found if found.has_empty_diagonal or found.is_binary or not may_be_links else None
    if not table.titles and (found := _square([], rows)):
        return found
    if len(set(top)) == len(top) > 2 and (found := _square(top, body)):
        return found if found.is_symmetric or (found.is_binary and found.has_empty_diagonal) else None
    names = [row[0] for row in rows]
    if len(set(names)) == len(names) > 2 and (found := _square(names, [row[1:] for row in rows])):
        return found if found.is_symmetric and found.has_empty_diagonal else None
    return None


def _square(names: list[str], rows: list[list[str]]) -> Matrix | None:
    if not rows or len(names) not in (0, len(rows)) or any(len(row) != len(rows) for row in rows):
        return None
    entries = []
    for row in rows:
        values = [_MARKS[cell.lower()] if cell.lower() in _MARKS else number_in(cell) for cell in row]
        entries.append([value for value in values if value is not None and math.isfinite(value)])
        if len(entries[-1]) < len(row):
            return None
    is_marked = any(cell.lower() == "x" for row in rows for cell in row)
    return Matrix(names, entries) if all(map(is_name, names)) and (names or not is_marked) else None


def read_matrix(content: Content) -> NetworkFile:
    """Nodes without names count from 0."""
    table = table_of(content)
    matrix = matrix_in(table)
    if matrix is None:
        size = (
            f"{len(table.rows):,} rows of {max((len(row.cells) for row in table.rows), default=0):,} fields"
        )
        allowed = "as many rows as columns of numbers, perhaps with the same names above and at the left"
        raise ScenarioError(content.name, size, allowed, "not an adjacency matrix")
    draft = Draft(notes=list(table.notes))
    names = matrix.names or [str(k) for k in range(len(matrix.entries))]
    ids = table.ids(names)
    nodes = [draft.node(ids[name], content.name) for name in names]
    for i, row in enumerate(matrix.entries):
        for j, value in enumerate(row):
            if value and (j >= i or not matrix.entries[j][i]):
                draft.link(nodes[i], nodes[j], content.name)
    if not matrix.names:
        draft.notes.append("an adjacency matrix without names: its nodes count from 0")
    if not matrix.is_binary:
        draft.notes.append("weights were left out: every entry other than 0 is a link")
    if not matrix.is_symmetric:
        draft.notes.append("the matrix is not symmetric: an entry in either direction is a link")
    return draft.finish("matrix", content.name)
