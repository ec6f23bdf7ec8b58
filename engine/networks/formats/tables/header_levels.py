"""Reads a header of several rows, such as names above units, or the merged cells of a spreadsheet."""

import re
from itertools import zip_longest

from engine.networks.formats.cells import MISSING
from engine.networks.formats.parsed_table import NODE_ROLES, PAIRS, Row, Table
from engine.networks.formats.tables.column_names import has_number
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.titles import columns_of, word_and_unit
from engine.networks.formats.unit_names import ANGLES, LENGTHS, SECONDS

_TYPE = re.compile(
    r"(?i)(u?int(eger)?|long|float|double|real|number|str(ing)?|text|(var)?char|bool)\d*|[fiu](32|64)|id|\[-\]|-?"
)
_UNITS = {*LENGTHS, *ANGLES, *SECONDS, "%", "db", "dbm"} - {"min"}  # more often a minimum


def levels_of(header: Row, table: Table) -> list[Row]:
    """Return the header together with the adjacent rows that also name columns, or give their units or types.

    >>> table("id,x,y", ",km,km", "a,1,2").titles
    ['id', 'x (km)', 'y (km)']
    """
    header_rows = [header]
    for row in _rows_above(table):
        is_adjacent = row.line == header_rows[0].line - 1
        if _names_more_columns(row, header, table.rows, is_adjacent) or _gives_unit_of_x(row, header):
            header_rows.insert(0, row)
    id_columns = _id_columns(header)
    # Up to three rows below the header may continue it. Their type names and their cells in id columns are dropped.
    for n, row in enumerate(table.rows[:3], 1):
        if not _continues_header(row, header, table.rows[n : n + 50], has_levels=len(header_rows) > 1):
            break
        words = _words_in(row, header)
        header_rows.append(
            Row(row.line, ["" if k in id_columns else words.get(k, "") for k in range(len(row.cells))])
        )
    return header_rows


def _id_columns(header: Row) -> list[int]:
    """Return the columns that hold ids: those that are named so, or else the first column if it has no other role."""
    columns = columns_of(header.cells)
    return [k for role, k in columns.items() if role in NODE_ROLES] or list({0} - {*columns.values()})


def _rows_above(table: Table) -> list[Row]:
    """Return those of the four rows above the header that may belong to it, the nearest first."""
    above = [row for row in table.above[:-5:-1] if not row.is_comment and any(row.cells[1:])]
    if table.divider == BLANK:  # the words of a caption are not cells, so only units count
        return [row for row in above if all(cell == "-" or _unit_in(cell) for cell in row.cells)]
    return above


def _names_more_columns(row: Row, header: Row, data: list[Row], is_adjacent: bool) -> bool:
    """Return whether a row above the header names a column for which the header has an empty cell.

    >>> above, header, *data = rows(",,pdr", "source,target,", "a,b,0.9")
    >>> _names_more_columns(above, header, data, is_adjacent=True)
    True
    """
    extra_columns = [k for k, cell in enumerate(row.cells) if k and cell and not header.at(k)]
    if not extra_columns:
        return False
    # A row that is empty above the id columns is not a caption. Any other row must be directly above the header,
    # and the columns that it names must have data.
    if not any(map(row.at, _id_columns(header))):
        return True
    return is_adjacent and any(other.at(k) for k in extra_columns[:200] for other in data[:50])


def _gives_unit_of_x(row: Row, header: Row) -> bool:
    """Return whether the row has a unit of length or angle above the column x.

    >>> _gives_unit_of_x(*rows(",Position (km),", "id,x,y"))
    True
    """
    columns = columns_of(header.cells)
    return "x" in columns and _unit_in(row.at(columns["x"])) in LENGTHS | ANGLES


def _words_in(row: Row, header: Row) -> dict[int, str]:
    """Return the cells of the row by column, except for type names such as `float` and repeated column names."""
    return {k: c for k, c in enumerate(row.cells[:200]) if not _TYPE.fullmatch(c) and c != header.at(k)}


def _continues_header(row: Row, header: Row, below: list[Row], has_levels: bool) -> bool:
    """Return whether a row below the header gives types, units or further names instead of data.

    `below` are the rows after it, and `has_levels` says that the header already has several rows.

    >>> header, row, *below = rows("source,target,pdr", "string,string,float", "a,b,0.9")
    >>> _continues_header(row, header, below, has_levels=False)
    True
    """
    words = _words_in(row, header)
    # The row has only type names or repeated column names. It is data only if these are also the ids of nodes.
    if not words:
        return not _shares_an_id(row, below, _id_columns(header))
    if any(re.match(r"\W?\d", cell) for cell in words.values()):
        return False
    # Below a header of several rows, pandas writes the name of its index alone in a row.
    names_pandas_index = has_levels and not any(row.cells[1:]) and not header.cells[0]
    return names_pandas_index or _label_numbers(words, header, below)


def _shares_an_id(row: Row, below: list[Row], ids: list[int]) -> bool:
    """Return whether an id of the row recurs in a different row, as it does if nodes are called `long` or `text`."""
    later = {other.at(k) for other in below if other.cells != row.cells for k in ids} - {""}
    return not later.isdisjoint(map(row.at, ids))


def _label_numbers(words: dict[int, str], header: Row, below: list[Row]) -> bool:
    """Return whether the `words` (by column) of a row below the header label numeric columns, and so are not data.

    They do if they give the unit of a coordinate, or if they are names such as `mean` in a row without a node id.

    >>> header, *below = rows("source,target,pdr", "a,b,0.9")
    >>> _label_numbers({2: "mean"}, header, below), _label_numbers({2: "n/a"}, header, below)
    (True, False)
    """
    labels = {k: word for k, word in words.items() if has_number(row.at(k) for row in below)}
    columns = columns_of(header.cells)
    if any(_unit_in(word) for k, word in labels.items() if k in (columns.get("x"), columns.get("latitude"))):
        return True
    are_names = any(word.lower() not in MISSING for word in labels.values())
    return are_names and words.keys().isdisjoint(_id_columns(header))


def joined(levels: list[Row]) -> list[str]:
    """Return one name for each column. A name also covers the empty cells at its right, as if they were merged.

    >>> joined(rows(",,pdr,", "source,target,mean,max"))
    ['source', 'target', 'pdr mean', 'pdr max']
    """
    names, parts = [], [""] * len(levels)
    for cells in zip_longest(*(row.cells for row in levels), fillvalue=""):
        first_filled = next((k for k, cell in enumerate(cells) if cell), 0)
        # A column of sources or targets belongs to no group of merged cells.
        is_source_or_target = (
            not columns_of(cells[first_filled : first_filled + 1]).keys().isdisjoint(PAIRS[0])
        )
        # Empty cells above the column's first text inherit the texts of the column to the left.
        parts = [*(cells if is_source_or_target else parts)[:first_filled], *cells[first_filled:]]
        names.append(_joined_name(parts))
    return names


def _joined_name(parts: list[str]) -> str:
    """Join the cells of one column, with the unit last.

    >>> _joined_name(["Position (km)", "x"])
    'x (km)'
    """
    unit = next(filter(None, map(_unit_in, parts)), "")
    names = [cell for cell in parts if cell and not _unit_in(cell)]
    words = [*names, f"({unit})"] if unit and names else filter(None, parts)
    return BLANK.join(dict.fromkeys(words))


def _unit_in(cell: str) -> str:
    """The unit that a cell such as `km`, `[%]` or `Position (km)` states for its column."""
    word, unit = word_and_unit(cell)
    unit = unit if word in ("", "position", "coordinates", "location") and unit else cell.lower()
    return unit if unit in _UNITS else ""
