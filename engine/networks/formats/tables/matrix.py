"""Reads adjacency matrices, with or without node names. Every entry other than 0 or a mark for "no link" is a link."""

import math
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field, replace
from itertools import chain

from engine.core.errors import ScenarioError
from engine.networks.formats.attempt import Fit
from engine.networks.formats.cells import NO_ENTRY, NO_VALUE, entry_in, is_name, names_total, number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.ratio_notes import corner_of
from engine.networks.formats.tables.matrix_ratios import add_ratios
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.titles import is_delivery_ratio

MATRICES = ("matrix", "marked-matrix")


@dataclass
class Matrix:
    """A square of numbers, with the evidence that it is an adjacency matrix. `names` is empty if the file has none.

    `totals` are the names of the rows and columns that were left out. If it `is_certain`, no other reading is tried.
    """

    names: list[str]
    entries: list[list[float]]
    cells: list[list[str]] = field(default_factory=list, repr=False)

    def __post_init__(self) -> None:
        entries = self.entries
        self.totals = list[str]()
        self.is_symmetric = entries == [list(column) for column in zip(*entries, strict=True)]
        self.is_binary = all(value in (0, 1) for row in entries for value in row)
        self.has_empty_diagonal = not any(row[k] for k, row in enumerate(entries))
        self.is_certain = self._has_certain_names() or self._has_certain_entries()
        self.fit = self._fit()

    def _has_certain_names(self) -> bool:
        """Return whether the node names prove that the table is an adjacency matrix.

        They do, unless it has three rows and different values on its diagonal, which may still be links or positions.
        """
        may_be_rows = len(self.entries) == 3 and len({row[k] for k, row in enumerate(self.entries)}) > 1
        return bool(self.names) and not may_be_rows

    def _has_certain_entries(self) -> bool:
        """Return whether the entries are only 0 and 1, or are symmetric in a way that is unlikely to be chance.

        >>> Matrix([], [[0, 2, 3], [2, 0, 4], [3, 4, 0]]).is_certain
        True
        """
        size = len(self.entries)
        return size > 2 and (self.is_binary or (self.is_symmetric and (size > 3 or self.has_empty_diagonal)))

    def _fit(self) -> Fit:
        """Return how strong the evidence for an adjacency matrix is: node names, a typical pattern of entries, or none."""
        if self.names:
            return Fit.BY_HEADER
        if len(self.entries) > 2 and (self.is_binary or self.is_symmetric or self.has_empty_diagonal):
            return Fit.BY_VALUES
        return Fit.POSSIBLE


def matrix_in(table: Table) -> Matrix | None:
    """Return the table as a square of numbers, or None. It may have names above it, at its left, or on both sides.

    >>> matrix_in(table(",a,b", "a,0,1", "b,1,0"))
    Matrix(names=['a', 'b'], entries=[[0.0, 1.0], [1.0, 0.0]])
    """
    rows = [row.cells for row in table.rows]
    if table.titles:
        rows.insert(0, table.titles)
    # A table with far more rows than columns cannot be a matrix.
    if not rows or len(rows) > 2 * len(rows[-1]) + 1:
        return None
    if matrix := _named_on_both_sides(rows):
        return None if _may_be_indexed_links(matrix, _names_above(rows)) else matrix
    if not table.titles and (matrix := _square([], rows)):
        return matrix
    return _named_on_one_side(rows)


def _names_above(rows: list[list[str]]) -> list[str]:
    """Return the cells of the first row without the corner, which some programs leave out."""
    return rows[0][1 - len(rows[-1]) :]


def _named_on_both_sides(rows: list[list[str]]) -> Matrix | None:
    """Return the matrix with names above it and at its left, unless its corner holds a number."""
    first_row, names = rows[0], _names_above(rows)
    rows_by_name = {row[0].casefold(): row for row in rows[1:]}
    # The first row has a corner cell. If that is only a mark such as `-`, it may be the diagonal of a matrix without
    # names, so the next cell is tested instead.
    if names != first_row:
        corner = first_row[1] if first_row[0].lower() in (*NO_ENTRY, *NO_VALUE) else first_row[0]
        if number_in(corner) is not None:
            return None
    # The names of the rows must all differ.
    return _labelled(names, rows_by_name) if len(rows_by_name) == len(rows) - 1 else None


def _may_be_indexed_links(matrix: Matrix, names: list[str]) -> bool:
    """Return whether a small square may be an edge list whose rows and columns pandas has numbered.

    >>> matrix_in(table(",0,1", "0,5,6", "1,6,7")) is None
    True
    """
    are_numbered = len(names) <= 3 and all(name.isdigit() for name in names)
    return are_numbered and not matrix.has_empty_diagonal and not matrix.is_binary


def _named_on_one_side(rows: list[list[str]]) -> Matrix | None:
    """Return the adjacency matrix that has node names only above it or only at its left, or None.

    Names on one side are weak evidence, so the entries must confirm it by their symmetry or an empty diagonal.

    >>> _named_on_one_side([["a", "0", "1", "0"], ["b", "1", "0", "1"], ["c", "0", "1", "0"]]).names
    ['a', 'b', 'c']
    """
    if matrix := _square_with_distinct_names(rows[0], rows[1:]):
        return matrix if matrix.is_symmetric or (matrix.is_binary and matrix.has_empty_diagonal) else None
    if matrix := _square_with_distinct_names([row[0] for row in rows], [row[1:] for row in rows]):
        return matrix if matrix.is_symmetric and matrix.has_empty_diagonal else None
    return None


def _square_with_distinct_names(names: list[str], rows: list[list[str]]) -> Matrix | None:
    return _square(names, rows) if len(set(names)) == len(names) > 2 else None


def _labelled(names: list[str], left: dict[str, list[str]]) -> Matrix | None:
    """Return the matrix with these column names. `left` holds its rows by their names, in lower case.

    If the rows and the columns have different names, the matrix is only a possible reading.

    >>> matrix_in(table(",a,b,c", "a,0,1,0", "b,1,0,1")).fit.name
    'POSSIBLE'
    """
    is_exact = sorted(left) == sorted(map(str.casefold, names))
    if not is_exact:
        names = [_without_r_prefix(name, left) for name in names]
    column_by_name = {name.casefold(): k for k, name in enumerate(names, 1)}
    shares_most_names = 2 * len(left.keys() & column_by_name) >= max(3, len(left), len(names))
    # At least half of the names must be on both sides, and each row must have its name and one entry for each column.
    if not shares_most_names or set(map(len, left.values())) != {len(column_by_name) + 1}:
        return None
    # Nodes that have a row but no column come last.
    names = names + [row[0] for key, row in left.items() if key not in column_by_name]
    matrix = _square_without_totals(names, column_by_name, left, is_exact)
    if matrix and not is_exact:
        matrix.fit, matrix.is_certain = Fit.POSSIBLE, False
    return matrix


def _without_r_prefix(name: str, rows: Collection[str]) -> str:
    """Return `1` for the column `V1` or `X1` of R, if a row is called `1`."""
    return name[1:] if name[:1] in "VX" and name[1:] in rows else name


def _square_without_totals(
    names: list[str], above: dict[str, int], left: dict[str, list[str]], is_exact: bool
) -> Matrix | None:
    """Return the adjacency matrix of the nodes `names` without any row and column of totals, or None if it is invalid.

    `above` has the column index and `left` the row of each lower-case name; `is_exact` says that both have the same
    names. A missing row or column has no entries.
    """

    def entry(a: str, b: str) -> str:
        return left[a][above[b]] if a in left and b in above else "-"

    # A name such as `Total` on both sides may be a node, so its values decide below.
    nodes = {name.casefold(): name for name in names if is_exact or not names_total(name)}
    matrix = _square(list(nodes.values()), [[entry(a, b) for b in nodes] for a in nodes])
    if matrix is None:
        return None
    if len(nodes) > 2 and _ends_with_totals(matrix):
        matrix = Matrix(matrix.names[:-1], [row[:-1] for row in matrix.entries[:-1]], matrix.cells)
    matrix.totals = sorted({*names} - {*matrix.names})
    return matrix


def _ends_with_totals(matrix: Matrix) -> bool:
    """Return whether the last row and column are sums, or are named as totals and break the pattern of the diagonal.

    >>> _ends_with_totals(Matrix(["a", "b", "All"], [[0, 1, 1], [1, 0, 1], [1, 1, 2]]))
    True
    """
    rows, is_named = matrix.entries, names_total(matrix.names[-1])
    rows_and_columns = chain(rows, zip(*rows, strict=True))
    are_sums = all(math.isclose(line[-1], sum(line[:-1]), rel_tol=0.01) for line in rows_and_columns)
    # The bottom right entry would be the grand total, whereas a node usually has 0 there.
    if rows[-1][-1] == 0:
        return False
    if is_named:
        return are_sums or rows[-1][-1] != rows[0][0]
    return are_sums and len(rows) > 3  # the entries of three nodes may add up by chance


def _square(names: list[str], rows: list[list[str]]) -> Matrix | None:
    """Return the matrix of these cells, or None if they are not a square of valid entries with valid names."""
    if len(names) not in (0, len(rows)) or set(map(len, rows)) != {len(rows)}:
        return None
    cells = set(chain(*rows))
    values = _finite_entries(cells)
    if len(values) < len(cells) or not all(map(is_name, names)):
        return None
    if not names and not cells.isdisjoint("xynXYN"):  # without names, these letters may be ids
        return None
    return Matrix(names, [[values[cell] for cell in row] for row in rows], rows)


def _finite_entries(cells: set[str]) -> dict[str, float]:
    found = {cell: entry_in(cell) for cell in cells}
    return {cell: value for cell, value in found.items() if value is not None and math.isfinite(value)}


def mark_in(entries: list[list[float]]) -> float:
    """Return the entry of an adjacency matrix that may be a placeholder for "no link", or 0 if there is none.

    A lowest entry of -1 always counts. A very weak signal or a number such as 9999 counts only if no entry outside the
    diagonal is 0.

    >>> mark_in([[0, 9999], [5, 0]]), mark_in([[0, 7], [5, 0]])
    (9999, 0)
    """
    off_diagonal = [value for i, row in enumerate(entries) for j, value in enumerate(row) if i != j] or [0]
    low, high = min(off_diagonal), max(off_diagonal)
    if low == -1:
        return low
    if 0 in off_diagonal:
        return 0
    if _may_mean_no_signal(low, entries):
        return low
    return high if high in (999, 9_999, 65_535, 99_999, 999_999) else 0


def _may_mean_no_signal(low: float, entries: list[list[float]]) -> bool:
    """Return whether the lowest entry is a whole number of -99 or less, or is negative and frequent.

    >>> _may_mean_no_signal(-100, [[0, -100], [-60, 0]])
    True
    """
    return (low <= -99 and low % 1 == 0) or (low < 0 and [*chain(*entries)].count(low) > len(entries))


def read_matrix(content: Content, kind: str = "matrix") -> NetworkFile:
    """Return the network in an adjacency matrix. Nodes without names count from 0. Raises ScenarioError.

    An entry of 0 means "no link". If `kind` is `marked-matrix`, so does a placeholder such as -1 or 9999.
    """
    table = table_of(content)
    matrix = matrix_in(table)
    if matrix is None:
        raise _not_a_matrix(table, content.name)
    draft = Draft(notes=list(table.notes))
    names = matrix.names or [str(k) for k in range(len(matrix.entries))]
    ids = table.ids(names, draft.notes)
    nodes = [draft.node(ids[name], content.name) for name in names]
    placeholder = mark_in(matrix.entries)
    no_link_values = (0, 0 if kind == "matrix" else placeholder)
    pairs = list(_linked_pairs(matrix.entries, no_link_values))
    corner = corner_of(table, len(matrix.entries))
    if has_ratios := is_delivery_ratio(corner):
        add_ratios(draft, table, nodes, matrix.entries, matrix.cells, pairs, no_link_values)
    else:
        for i, j in pairs:
            draft.edge(nodes[i], nodes[j], {}, content.name, matrix.entries[j][i] in no_link_values)
    draft.notes += _notes_on(matrix, placeholder, any(no_link_values), has_ratios)
    read_as = _rows_of_nodes(table, matrix).read_as("an adjacency matrix", {})
    return replace(draft.finish(kind, content.name), read_as=read_as)


def _not_a_matrix(table: Table, name: str) -> ScenarioError:
    """Return the error for a table that is not a matrix. Raises a more precise error if a formula has failed."""
    # This call is made only for the error that it raises at a cell such as `#REF!`.
    table.ids(cell for row in table.rows for cell in row.cells if cell != "#N/A")
    size = f"{len(table.rows):,} rows of {max((len(r.cells) for r in table.rows), default=0):,} fields"
    allowed = "as many rows as columns of numbers, perhaps with the same names above and at the left"
    return ScenarioError(name, size, allowed, "not an adjacency matrix")


def _linked_pairs(entries: list[list[float]], gaps: tuple[float, float]) -> Iterator[tuple[int, int]]:
    """Yield each pair of nodes once that has an entry other than the `gaps` in either direction."""
    for i, row in enumerate(entries):
        for j, value in enumerate(row):
            if value not in gaps and (j >= i or entries[j][i] in gaps):
                yield i, j


def _notes_on(matrix: Matrix, mark: float, skips_mark: bool, has_ratios: bool) -> Iterator[str]:
    """Yield a note on everything in the matrix that the network does not keep.

    `mark` is an entry such as -1 that may mean "no link", or 0 if there is none; `skips_mark` says that it was read so.
    """
    if matrix.totals:
        yield f"totals left out: {', '.join(matrix.totals)[:100]}"
    if not matrix.names:
        yield "an adjacency matrix without names: its nodes count from 0"
    if not (matrix.is_binary or has_ratios):
        excluded = "0"
        if mark:
            excluded = f"0 and {mark:g}" if skips_mark else f"0, even {mark:g},"
        yield f"weights were left out: every entry other than {excluded} is a link"
        if all(0 <= value <= 1 for value in chain(*matrix.entries)):
            yield "if the entries are delivery ratios, name the rows and columns, and write pdr in the top left cell"
    if not (matrix.is_symmetric or has_ratios):
        yield "the matrix is not symmetric: each entry leads from its row to its column"


def _rows_of_nodes(table: Table, matrix: Matrix) -> Table:
    """Return the table without the matrix's row of names and its totals, so that `read_as` counts the right rows."""
    if matrix.names and not table.titles and matrix.names != table.column(0):
        table = replace(table, header=table.rows[0].line, rows=table.rows[1:])
    return replace(table, rows=[row for row in table.rows if row.cells[0] not in matrix.totals])
