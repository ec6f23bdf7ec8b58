"""Reads the entries of a matrix as delivery ratios, from the node of each row to the node of each column.

A matrix of losses raises a question instead. To keep the losses, convert it to a table of links, in pandas with
`matrix.stack().rename_axis(["source", "target"]).reset_index(name="loss")`.
"""

from itertools import chain

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import number_in
from engine.networks.formats.draft import Draft
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.ratio_notes import corner_of
from engine.networks.formats.titles import is_percent


def add_ratios(
    draft: Draft,
    table: Table,
    nodes: list[str],
    entries: list[list[float]],
    texts: list[list[str]],
    pairs: list[tuple[int, int]],
    gaps: tuple[float, float],
) -> None:
    """Link the `pairs` of indices. `texts` has the cell of each entry. Raises ScenarioError.

    An entry among the `gaps` is a dead direction, but an empty cell follows the reverse direction.
    """
    cells = set(chain.from_iterable(row.cells[1:] for row in table.rows))
    says_percent = _says_percent(table, len(nodes), cells)
    is_in_percent = says_percent or any(max(entries[i][j], entries[j][i]) >= 2 for i, j in pairs)
    is_half = "" in cells and _is_one_half(entries, pairs, gaps)
    for i, j in pairs:
        for row, column in dict.fromkeys(((i, j), (j, i))):
            text = texts[row][column]
            is_unreported = not text or (is_half and entries[row][column] in gaps and not _is_zero(text))
            a, b = (column, row) if is_unreported else (row, column)
            if (entry := entries[a][b]) not in gaps:
                where = f"{table.name}, row {nodes[a]}, column {nodes[b]}"
                ratio = {"pdr": f"{entry}%" if is_in_percent else entry}
                draft.edge(nodes[row], nodes[column], ratio, where, is_directed=True)


def _says_percent(table: Table, size: int, cells: set[str]) -> bool:
    """Return whether the corner or a cell marks percentages. Raises ScenarioError for a share among percentages."""
    if is_percent(corner_of(table, size)):
        return True
    if not any("%" in cell for cell in cells):
        return False
    fractions = (cell for cell in cells if "%" not in cell and 0 < (number_in(cell) or 0) < 1)
    if fraction := min(fractions, default=""):
        allowed = "shares from 0 to 1 in all cells, or percentages in all cells"
        raise ScenarioError(table.name, fraction[:60], allowed, "ambiguous: a share among percentages")
    return True


def _is_one_half(entries: list[list[float]], pairs: list[tuple[int, int]], gaps: tuple[float, float]) -> bool:
    """Return whether all links are on one side of the diagonal.

    People fill in only one half of a symmetric matrix, and may have marks such as `-` in the other half.
    """
    is_one_sided = all(i >= j for i, j in pairs) or all(i <= j for i, j in pairs)
    return is_one_sided and all(entries[j][i] in gaps for i, j in pairs if i != j)


def _is_zero(cell: str) -> bool:
    return number_in(cell.rstrip(" %")) == 0
