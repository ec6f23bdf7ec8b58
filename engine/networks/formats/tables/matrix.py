"""Adjacency matrices: a row and a column a node, perhaps with names. Every entry other than 0 or a mark is a link."""

import math
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import NO_ENTRY, NO_VALUE, entry_in, is_name, names_total, number_in
from engine.networks.formats.choice import Fit
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.tables.table import table_of

MATRICES = ("matrix", "marked-matrix")


class _Square(NamedTuple):
    names: list[str]
    entries: list[list[float]]


class Matrix(_Square):
    """A square of numbers. `names` is empty where the file has none."""

    def __init__(self, names: list[str], entries: list[list[float]]) -> None:
        size, self.totals = len(entries), list[str]()
        self.is_symmetric = entries == [list(column) for column in zip(*entries, strict=True)]
        self.is_binary = all(value in (0, 1) for row in entries for value in row)
        self.has_empty_diagonal = not any(row[k] for k, row in enumerate(entries))
        is_regular = self.is_binary or (self.is_symmetric and (size > 3 or self.has_empty_diagonal))
        may_be_rows = size == 3 and len({row[k] for k, row in enumerate(entries)}) > 1  # symmetric by chance
        self.is_certain = (bool(names) and not may_be_rows) or (size > 2 and is_regular)
        is_plausible = size > 2 and (self.is_binary or self.is_symmetric or self.has_empty_diagonal)
        self.fit = Fit.BY_HEADER if names else Fit.BY_VALUES if is_plausible else Fit.POSSIBLE


def matrix_in(table: Table) -> Matrix | None:
    """The table as a square of numbers, with names above it, at its left, both or none; None where it is none."""
    rows = [*([table.titles] if table.titles else []), *(row.cells for row in table.rows)]
    if not rows or len(rows) > 2 * len(rows[-1]) + 1:
        return None
    top, body = rows[0], rows[1:]
    left, names = {row[0].casefold(): row for row in body}, top[1 - len(rows[-1]) :]
    is_entry = names != top and number_in(top[top[0].lower() in (*NO_ENTRY, *NO_VALUE)]) is not None
    if len(left) == len(body) and not is_entry and (found := _labelled(names, left)):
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


def _labelled(names: list[str], left: dict[str, list[str]]) -> Matrix | None:
    """The entries by the names of their column and row. If these names differ, the matrix is only a possible reading."""
    is_exact = sorted(left) == sorted(map(str.casefold, names))
    names = [n[1:] if n[:1] in "VX" and n[1:] in left and not is_exact else n for n in names]  # as R has them
    above, widths = {name.casefold(): k for k, name in enumerate(names, 1)}, set(map(len, left.values()))
    if 2 * len(left.keys() & above) < max(3, len(left), len(names)) or widths != {len(above) + 1}:
        return None
    names += [row[0] for key, row in left.items() if key not in above]
    nodes = {name.casefold(): name for name in names if is_exact or not names_total(name)}
    entries = [[left[a][above[b]] if a in left and b in above else "0" for b in nodes] for a in nodes]
    found = _square(list(nodes.values()), entries)
    if found and len(entries) > 2 and _ends_with_totals(found):
        found = Matrix(found.names[:-1], [row[:-1] for row in found.entries[:-1]])
    if found:
        found.totals = sorted({*names} - {*found.names})
        found.fit, found.is_certain = (found.fit, found.is_certain) if is_exact else (Fit.POSSIBLE, False)
    return found


def _ends_with_totals(matrix: Matrix) -> bool:
    """Whether the last row and column hold sums, or are named as totals and end the diagonal unlike its first entry."""
    rows, is_named = matrix.entries, names_total(matrix.names[-1])
    lines = chain(rows, zip(*rows, strict=True))
    are_sums = all(math.isclose(line[-1], sum(line[:-1]), rel_tol=0.01) for line in lines)
    are_sums &= is_named or len(rows) > 3  # the entries of three nodes may add up by chance
    return rows[-1][-1] != 0 and (are_sums or (is_named and rows[-1][-1] != rows[0][0]))


def _square(names: list[str], rows: list[list[str]]) -> Matrix | None:
    if not rows or len(names) not in (0, len(rows)) or any(len(row) != len(rows) for row in rows):
        return None
    found = {cell: entry_in(cell) for cell in set(chain(*rows))}
    values = {cell: value for cell, value in found.items() if value is not None and math.isfinite(value)}
    is_named = all(map(is_name, names)) if names else set("xynXYN").isdisjoint(found)
    return Matrix(names, [[values[c] for c in row] for row in rows]) if is_named and values == found else None


def mark_in(entries: list[list[float]]) -> float:
    """The extreme entry that may mean "no link": -1, or a typical or frequent value if no pair has 0. Otherwise 0."""
    values = [value for i, row in enumerate(entries) for j, value in enumerate(row) if i != j] or [0]
    low, high = min(values), max(values)
    if low == -1 or 0 in values:
        return low if low == -1 else 0
    if (low <= -99 and low % 1 == 0) or (low < 0 and [*chain(*entries)].count(low) > len(entries)):
        return low
    return high if high in (999, 9_999, 65_535, 99_999, 999_999) else 0


def read_matrix(content: Content, kind: str = "matrix") -> NetworkFile:
    """Nodes without names count from 0. In a `marked-matrix`, the mark is no link either."""
    table = table_of(content)
    matrix = matrix_in(table)
    if matrix is None:
        table.ids(cell for row in table.rows for cell in row.cells if cell != "#N/A")  # names an error value
        size = f"{len(table.rows):,} rows of {max((len(r.cells) for r in table.rows), default=0):,} fields"
        allowed = "as many rows as columns of numbers, perhaps with the same names above and at the left"
        raise ScenarioError(content.name, size, allowed, "not an adjacency matrix")
    draft = Draft(notes=list(table.notes))
    names = matrix.names or [str(k) for k in range(len(matrix.entries))]
    ids = table.ids(names, draft.notes)
    nodes = [draft.node(ids[name], content.name) for name in names]
    mark = mark_in(matrix.entries)
    gaps = (0, 0 if kind == "matrix" else mark)
    for i, row in enumerate(matrix.entries):
        for j, value in enumerate(row):
            if value not in gaps and (j >= i or matrix.entries[j][i] in gaps):
                draft.link(nodes[i], nodes[j], content.name)
    if matrix.totals:
        draft.notes.append(f"totals left out: {', '.join(matrix.totals)[:100]}")
    if matrix.names and not table.titles and matrix.names != table.column(0):
        table = replace(table, header=table.rows[0].line, rows=table.rows[1:])
    table = replace(table, rows=[row for row in table.rows if row.cells[0] not in matrix.totals])
    if not matrix.names:
        draft.notes.append("an adjacency matrix without names: its nodes count from 0")
    if not matrix.is_binary:
        others = f"0 and {mark:g}" if any(gaps) else f"0, even {mark:g}," if mark else "0"
        draft.notes.append(f"weights were left out: every entry other than {others} is a link")
    if not matrix.is_symmetric:
        draft.notes.append("the matrix is not symmetric: an entry in either direction is a link")
    return replace(draft.finish(kind, content.name), read_as=table.read_as("an adjacency matrix", {}))
