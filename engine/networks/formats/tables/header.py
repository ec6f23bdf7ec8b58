"""Finds the header of a table, and the headers of any further tables in the same file."""

import re
from collections import Counter
from itertools import pairwise

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import (
    number_in,
)
from engine.networks.formats.parsed_table import PAIRS, Row, counts_rows
from engine.networks.formats.tables.column_names import (
    are_known_titles,
    are_other_titles,
    has_number,
    is_caption,
)
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.titles import (
    are_paired,
    columns_of,
    moves_ends,
    stem_of,
)

MOST_CAPTIONS = 20
_UNIT = re.compile(r"(?m)\n(?=[(\[][^\d\n]*[)\]]$)")
_INDEX = re.compile(r"index|level_0|Unnamed: 0")  # as pandas names the labels of its rows


def first_header(rows: list[Row], divider: str, chosen: int | None) -> tuple[Row | None, int]:
    """Return the header, if there is an evident one, and the line where the table begins (0 for its first row).

    `chosen` is the line that the user gave with `--header`; 0 means that there is no header.
    """
    data = [row for row in rows if not row.is_comment]
    if chosen:
        if (header := next((row for row in rows if row.line == chosen), None)) is None:
            raise ScenarioError("header", chosen, "a line that has cells, or 0", "no such line")
        return _uncommented(header, data[-1]), chosen
    # A header with known column names is sought first, in the data rows and then in the comment above them.
    if chosen is None:
        header = _known_header(rows, data, divider) or _commented_header(rows, data, divider)
        if header:
            return header, header.line
    return _start_after_captions(data, divider, may_have_header=chosen is None)


def _known_header(rows: list[Row], data: list[Row], divider: str) -> Row | None:
    """Return the first row near the top that names the two nodes of links or two coordinates, or None.

    `rows` are all rows, and `data` are those that are not comments.

    >>> table("Survey of March", "source,target", "a,b").header
    2
    """
    top = rows[: 10 * MOST_CAPTIONS]
    for k, row in enumerate(data[:MOST_CAPTIONS]):
        if _continues_links(row, data[:k]):
            continue
        below = [other for other in top if other.line > row.line] or data[k + 1 :]
        if are_known_titles(header_in(row, below, divider), below, divider, is_first=k == 0):
            return row
    return None


def _continues_links(row: Row, above: list[Row]) -> bool:
    """Return whether the row shares a node with a link above it, so that its two words are ids.

    >>> *above, row = rows("grandparent,parent", "parent,child")
    >>> _continues_links(row, above)
    True
    """
    if len(row.cells) != 2 or tuple(map(str.lower, row.cells)) in PAIRS:
        return False
    return any(cell in row.cells for other in above if len(other.cells) == 2 for cell in other.cells)


def _commented_header(rows: list[Row], data: list[Row], divider: str) -> Row | None:
    """Return the comment directly above the data if it names the columns, as in the files of NumPy and SNAP.

    >>> table("# id x y", "a 1 2").titles
    ['id', 'x', 'y']
    """
    comments = [row for row in rows if row.line < data[0].line]
    if not comments:
        return None
    header = _uncommented(comments[-1], data[0])
    if len(header.cells) != len(data[0].cells):
        return None
    is_known = are_known_titles(header.cells, data, divider, is_first=False)
    # Unknown names count only if they show that the nodes may not be in the first two columns.
    return header if is_known or moves_ends(header.cells, divider == BLANK) else None


def _start_after_captions(data: list[Row], divider: str, may_have_header: bool) -> tuple[Row | None, int]:
    """Skip the captions at the top of a table, and return (header row or None, line at which the table begins).

    The table begins at a header with unknown column names, or at rows whose second cells are all numbers. The line is 0
    if neither is found.

    >>> _start_after_captions(rows("Links of the farm", "1 2", "2 3"), " ", may_have_header=True)
    (None, 2)
    """
    for k, row in enumerate(data[:8]):
        if k and all(number_in(other.at(1)) is not None for other in data[k:]):
            return None, row.line
        if may_have_header and (
            _names_indexed_columns(row, data, divider) or are_other_titles(row.cells, data[k + 1 :])
        ):
            return row, row.line
        if not is_caption(row.cells, divider):
            break
    return None, 0


def _names_indexed_columns(row: Row, data: list[Row], divider: str) -> bool:
    """Return whether the row is a header that pandas or R made up for a table with row labels.

    >>> data = rows("V1 V2", "1 a b", "2 b c")
    >>> _names_indexed_columns(data[0], data, " ")
    True
    """
    if "0" in row.cells[1:] and _INDEX.fullmatch(row.cells[0]):
        return True
    is_made_up = row.cells == ["0", "1"] or (are_paired(row.cells) and not row.cells[0].isdigit())
    if not is_made_up or not row.cells[0] or len(data) < 3:
        return False
    # `header_in` prepends an empty name if each data row has a label in addition to the named columns.
    return not header_in(row, data[1:], divider)[0]


def header_in(header: Row, rows: list[Row], divider: str) -> list[str]:
    """Return the column names, with an empty name first if R or pandas has put a label before each row.

    >>> header, *data = rows("x y", "barn 1 2", "mill 3 4")
    >>> header_in(header, data, " ")
    ['', 'x', 'y']
    """
    names = with_units(header.cells, divider)
    # Every row must have one cell more than the header, and these extra first cells must all differ.
    labels = [row.cells[0] for row in rows if len(row.cells) == len(names) + 1]
    if not rows or len(set(labels)) != len(rows):
        return names
    are_row_numbers = divider == BLANK and counts_rows(labels, len(rows))
    return ["", *names] if are_row_numbers or _label_positions(labels, names) else names


def _label_positions(labels: list[str], names: list[str]) -> bool:
    """Return whether the labels are the ids of positions: some are words, and no column is named as the id."""
    known = columns_of(names)
    return ("x" in known or "latitude" in known) and "id" not in known and None in map(number_in, labels)


def _uncommented(row: Row, data: Row) -> Row:
    """Return a header row without its comment mark. `data` is a data row, which shows how wide the table is.

    A comment that has only one cell, or more cells than the data after its mark, is split into words instead.
    """
    cells = [row.cells[0].lstrip("#%/ "), *row.cells[1:]] if row.is_comment else row.cells
    is_spaced = row.is_comment and (len(cells) == 1 or (not cells[0] and len(cells) > len(data.cells)))
    return Row(row.line, " ".join(cells).split() if is_spaced else cells)


def later_headers(rows: list[Row], is_placed: bool) -> list[Row]:
    """Return the rows that are the headers of further tables. `is_placed` says that the first table has positions.

    >>> [row.line for row in later_headers(rows("a,1,2", "source,target", "a,b"), is_placed=True)]
    [2]
    """
    first_cell_counts, headers = Counter(row.cells[0] for row in rows), []
    for above, row in pairwise(rows):
        # A header has no numbers, and its first cell does not recur as a node's id would.
        if first_cell_counts[row.cells[0]] > 1 or has_number(row.cells):
            continue
        if _begins_a_table(row.cells, row.line > above.line + 1, is_placed):
            headers.append(row)
    return headers


def _begins_a_table(cells: list[str], has_gap: bool, follows_positions: bool) -> bool:
    """Return whether a row of words is a new header: after an empty line, or where links and positions alternate.

    >>> _begins_a_table(["source", "target"], has_gap=True, follows_positions=False)
    True
    >>> _begins_a_table(["node1", "node2"], has_gap=True, follows_positions=False)
    False
    """
    roles = set(columns_of(cells))
    has_pair = any(map(roles.issuperset, PAIRS))
    if "id" in roles and len(roles) > 1:
        return has_pair or has_gap
    # Numbered names such as `node1, node2` may be a link, even after an empty line.
    return has_pair and (follows_positions or (has_gap and not stem_of(cells[0])))


def with_units(cells: list[str], divider: str) -> list[str]:
    """Rejoin a column name and its unit, such as `x` and `(m)`, if spaces divide the cells."""
    return _UNIT.sub(BLANK, "\n".join(cells)).split("\n") if divider == BLANK else cells
