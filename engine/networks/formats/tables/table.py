"""Parses a table for all formats: separates captions, the header, data and totals, and notes what it leaves out."""

import re
from dataclasses import replace
from itertools import pairwise

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import number_in
from engine.networks.formats.choice import SeveralTables
from engine.networks.formats.coordinate_pairs import split_coordinates
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Row, Table, alone, filled_down
from engine.networks.formats.tables.extra_rows import (
    cut_footers,
    cut_rows,
    cut_subtotals,
    cut_trailing_comments,
    sort_out_comments,
)
from engine.networks.formats.tables.header import first_header, header_in, later_headers
from engine.networks.formats.tables.header_levels import joined, levels_of
from engine.networks.formats.tables.rows import OUR_EDGE_LIST, rows_in
from engine.networks.formats.titles import columns_of


def table_of(content: Content) -> Table:
    """Return the table in a file, which is parsed once for all formats. Raises ScenarioError."""
    if content.header not in content.tables:
        content.tables[content.header] = _read(content)
    table: Table = content.tables[content.header]
    return _with_given_roles(table, content) if content.columns else alone(table)


def _with_given_roles(table: Table, content: Content) -> Table:
    """Return the table with the roles from `--columns`. A `group` is an end whose empty cells repeat the cell above.

    >>> table("a,b", ",c", "b,c", columns=["group", "target"], header=0).column(0)
    ['a', 'a', 'b']
    """
    widths = {len(row.cells) for row in table.rows}
    width = max([len(table.titles), *widths])
    if len(content.columns) > width:
        allowed = f"at most {width}, one for each column of {content.name}"
        raise ScenarioError("columns", ",".join(content.columns), allowed, "too many columns")
    if content.columns[0] == "-" and table.titles and widths == {len(table.titles) + 1}:
        table = replace(table, titles=["", *table.titles])  # R gives its row names no header
    columns = {name: k for k, name in enumerate(content.columns) if name != "-"}
    if "group" in columns:
        grouped_role = "target" if "source" in columns else "source"
        columns[grouped_role] = columns.pop("group")
        table = filled_down(table, columns[grouped_role])
    return replace(table, columns=columns, settled=len(content.columns))


def _read(content: Content) -> Table:
    """Parse the text into a header and rows of data, and note the other lines. Raises ScenarioError."""
    rows, divider = rows_in(content)
    data = [row for row in rows if not row.is_comment]
    name = f"{content.name}, sheet {content.sheet}" if len(content.sheets) > 1 else content.name
    table = Table(name, divider, data, is_ours=content.text.startswith(OUR_EDGE_LIST), sheet=content.sheet)
    if table.is_ours or not data:
        return table
    _cut_top(table, rows, content.header)
    sort_out_comments(table, [row for row in rows if row.is_comment and row.line != table.header])
    cut_trailing_comments(table)
    cut_footers(table)
    cut_subtotals(table)
    _refuse_summary(table)
    return split_coordinates(table)


def _cut_top(table: Table, rows: list[Row], chosen: int | None) -> None:
    """Remove the captions and the header from the table's rows. `rows` also has the comments; `chosen` is `--header`."""
    header, start_line = first_header(rows, table.divider, chosen)
    captions = [row for row in table.rows if row.line < start_line]
    first_line = start_line or table.rows[0].line
    table.above = [row for row in rows if row.line < first_line]
    table.rows = table.rows[len(captions) :]
    # A header may span several rows. Those above its main row are not reported as captions.
    header_rows = _take_header(table, header, is_chosen=bool(chosen)) if header else []
    table.note("lines above the table left out", [row for row in captions if row not in header_rows])


def _refuse_summary(table: Table) -> None:
    """Raise ScenarioError if the rows are the statistics that `DataFrame.describe()` returns."""
    if {"count", "mean", "std"} <= {row.cells[0] for row in table.rows[:11]}:
        raise table.error(table.rows[0], "a row for each node or link", "statistics of a table, not its rows")


def _take_header(table: Table, header: Row, is_chosen: bool) -> list[Row]:
    """Set the table's column names and roles, and return the rows that form the header. Raises SeveralTables."""
    table.rows = [row for row in table.rows if row.line != header.line]
    header_rows = levels_of(header, table)
    further_rows = {row.line: row for row in header_rows if row is not header}
    table.note("further lines of the header", list(further_rows.values()))
    table.rows = [row for row in table.rows if row.line not in further_rows]
    table.header, table.titles = (
        header.line,
        header_in(Row(0, joined(header_rows)), table.rows, table.divider),
    )
    table.columns = columns_of(table.titles)
    if None in map(number_in, header.cells):  # a header of numbers may recur as data
        _cut_repeated_headers(table, [row.cells for row in header_rows])
    _cut_further_tables(table, is_chosen)
    return header_rows


def _cut_repeated_headers(table: Table, header: list[list[str]]) -> None:
    """Remove repetitions of the header, and the captions above them that differ from the first caption only in digits.

    >>> table("Run 1", "source,target", "a,b", "Run 2", "source,target", "b,c").column(0)
    ['a', 'b']
    """
    # A repeated caption is a row with a single cell directly above a repeated header.
    rows_above_headers = (a for a, b in pairwise(table.rows) if b.cells in header and not any(a.cells[1:]))
    first_captions = {re.sub(r"\d", "", row.cells[0]) for row in table.above}
    caption_lines = {
        row.line for row in rows_above_headers if re.sub(r"\d", "", row.cells[0]) in first_captions
    }
    note = "repeated headers and captions left out" if caption_lines else "repeated headers left out"
    cut_rows(table, caption_lines | {row.line for row in table.rows if row.cells in header}, note)


def _cut_further_tables(table: Table, is_chosen: bool) -> None:
    """Remove everything from a second header on. Raises SeveralTables unless the user has chosen the header.

    >>> table("id,x,y", "a,1,2", "source,target", "a,b", header=1).notes
    ['further tables left out: line 3 ("source target")']
    """
    later = later_headers(table.rows, table.is_placed)
    if not later:
        return
    if not is_chosen:
        raise SeveralTables(
            table.where(later[0]), later[0].cells, [table.header, *(row.line for row in later)]
        )
    table.note("further tables left out", later)
    table.rows = [row for row in table.rows if row < later[0]]
