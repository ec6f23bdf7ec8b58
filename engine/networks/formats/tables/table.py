"""The one reader for tables: it tells captions, titles, rows and totals apart, and notes what it leaves out."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from weakref import WeakKeyDictionary

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import COUNTED, TOTAL, from_cell, number_in
from engine.networks.formats.format import Content
from engine.networks.formats.tables.header import are_known_titles, are_other_titles, is_caption, with_units
from engine.networks.formats.tables.rows import BLANK, DATA, OUR_EDGE_LIST, Row, rows_in
from engine.networks.formats.titles import columns_of

MOST_CAPTIONS = 20

_COUNT = re.compile(rf"\(?\d+ {COUNTED}\)?", re.IGNORECASE)


@dataclass
class Table:
    """Rows below their titles, if there are any.

    `columns`: where id, name, x, y, z, latitude, longitude, source, target and time are, by the titles or by the user's
    word. `notes`: what was left out. `is_ours`: an edge list that Ringcast wrote.
    """

    name: str
    divider: str
    rows: list[Row]
    titles: list[str] = field(default_factory=list)
    columns: dict[str, int] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    is_ours: bool = False

    def has(self, *names: str) -> bool:
        """Whether it has all these columns."""
        return all(name in self.columns for name in names)

    def where(self, row: Row) -> str:
        """The place of a row, for errors."""
        return f"{self.name}, line {row.line}"

    def title(self, column: int) -> str:
        """What messages call a column."""
        return (self.titles[column][:40] if column < len(self.titles) else "") or f"column {column + 1}"

    def cells(self, row: Row, columns: dict[str, int] | None = None) -> dict[str, str]:
        """What a row says in each known column. Raises ScenarioError for too few or too many fields."""
        columns = self.columns if columns is None else columns
        needed = max(columns.values(), default=0) + 1
        is_long = bool(self.titles) and any(cell not in ("", DATA) for cell in row.cells[len(self.titles) :])
        if len(row.cells) < needed or is_long:
            count = max(needed, len(self.titles))
            allowed = f"{count} fields: {', '.join(map(self.title, range(count)))[:200]}"
            allowed += "; quotes around a field with a comma or a blank" if is_long else ""
            problem = "too many fields" if is_long else "too few fields"
            raise ScenarioError(self.where(row), ", ".join(row.cells)[:60], allowed, problem)
        return {name: row.cells[column] for name, column in columns.items()}

    def left_out(self, used: Iterable[int]) -> list[str]:
        """The note that names all columns but these, if there are any."""
        filled = {k for row in self.rows for k, cell in enumerate(row.cells) if cell}
        others = sorted(filled - set(used))
        more = f" and {len(others) - 20:,} more" if len(others) > 20 else ""
        return [f"columns left out: {', '.join(map(self.title, others[:20]))}{more}"] if others else []

    def ids(self, cells: Iterable[str]) -> dict[str, str]:
        """The id for each of these cells. `2.0` is 2, unless other ids have fractions."""
        distinct = set(cells)
        if self.is_ours:
            return {cell: cell for cell in distinct}
        floats = {cell: number_in(cell) for cell in distinct if "." in cell or "," in cell}
        numbers = {cell: value for cell, value in floats.items() if value is not None}
        is_whole = all(abs(value) < 1e15 and value.is_integer() for value in numbers.values())
        whole = {cell: str(int(value)) for cell, value in numbers.items()} if is_whole else {}
        return {cell: whole.get(cell) or from_cell(cell) for cell in distinct}


_tables: WeakKeyDictionary[Content, Table] = WeakKeyDictionary()


def table_of(content: Content) -> Table:
    """The table in a file, read once for all formats. Raises ScenarioError."""
    if content not in _tables:
        _tables[content] = _read(content)
    return _tables[content]


def _read(content: Content) -> Table:
    rows, divider = rows_in(content)
    rows = _without_margins(rows)
    said = [row for row in rows if not row.is_comment]
    table = Table(content.name, divider, said, is_ours=content.text.startswith(OUR_EDGE_LIST))
    if not table.is_ours and said:
        _find_titles(table, rows)
        _sort_out_comments(table, rows)
        _cut_end(table)
        _refuse_second_table(table)
    if content.columns:
        width = max((len(row.cells) for row in table.rows), default=0)
        if len(content.columns) > width:
            allowed = f"at most {width}, one for each column of {content.name}"
            raise ScenarioError("columns", ",".join(content.columns), allowed, "too many columns")
        table.columns = {name: k for k, name in enumerate(content.columns) if name != "-"}
    return table


def _without_margins(rows: list[Row]) -> list[Row]:
    """Without the columns at the left and the right that are empty in all rows."""
    filled = {k for row in rows if not row.is_comment for k, cell in enumerate(row.cells) if cell} or {0}
    left, right = min(filled), max(filled) + 1
    return [
        Row(row.line, row.cells[:right] + [cell for cell in row.cells[right:] if cell], True)
        if row.is_comment
        else Row(row.line, row.cells[left:right])
        for row in rows
        if any(row.cells)
    ]


def _find_titles(table: Table, rows: list[Row]) -> None:
    """Sets titles and columns, and leaves the rows below them."""
    said = table.rows
    for k, row in enumerate(said[:MOST_CAPTIONS]):
        below = [other for other in rows[: 10 * MOST_CAPTIONS] if other.line > row.line] or said[k + 1 :]
        if are_known_titles(with_units(row.cells, table.divider), below, table.divider, is_first=k == 0):
            _take_titles(table, row.cells, said[:k], said[k + 1 :])
            return
    above = [row for row in rows if row.line < said[0].line]
    if above:  # NumPy and SNAP write titles as a comment
        first, *others = above[-1].cells
        cells = [first.lstrip("#%/ "), *others]
        if len(cells) == 1 or (not cells[0] and len(cells) > len(said[0].cells)):
            cells = " ".join(cells).split()
        if len(cells) == len(said[0].cells) and are_known_titles(cells, said, table.divider, is_first=False):
            _take_titles(table, cells, [], said)
            return
    if (
        said[0].cells == ["0", "1"] and len(said) > 2 and _has_index(table, 2, said[1:])
    ):  # pandas, with blanks
        _take_titles(table, said[0].cells, [], said[1:])
        return
    for k, row in enumerate(said[:4]):
        if k and all(number_in(cell) is not None for other in said[k:] for cell in other.cells[1:2] or [""]):
            _take_titles(table, [], said[:k], said[k:])
            return
        if are_other_titles(row.cells, said[k + 1 :]):
            _take_titles(table, row.cells, said[:k], said[k + 1 :])
            return
        if not is_caption(row.cells, table.divider):
            return


def _has_index(table: Table, width: int, rows: list[Row]) -> bool:
    """R and pandas count the rows in a column without a title."""
    counts = [row.cells[0] for row in rows if len(row.cells) == width + 1]
    are_counted = any(counts == [str(k + start) for k in range(len(rows))] for start in (0, 1))
    return table.divider == BLANK and bool(rows) and are_counted


def _take_titles(table: Table, cells: list[str], captions: Sequence[Row], rows: list[Row]) -> None:
    titles = with_units(cells, table.divider)
    if titles and _has_index(table, len(titles), rows):
        titles = ["", *titles]
    table.titles, table.columns = titles, columns_of(titles)
    table.rows = [row for row in rows if row.cells != cells]
    _note(table, "lines above the table left out", captions)
    _note(table, "repeated headers left out", [row for row in rows if row.cells == cells])


def _sort_out_comments(table: Table, rows: list[Row]) -> None:
    """Below titles a complete row such as `#1,10,5` or `//a,b` is no comment. Other comments like rows get a note."""
    width = len(table.titles or table.rows[0].cells)
    kept = {row.line for row in table.rows}
    start = next((row.line for row in rows if with_units(row.cells, table.divider) == table.titles), None)
    start = min(kept, default=0) if start is None else start
    alike = [row for row in rows if row.is_comment and len(row.cells) == width and row.cells[0].strip("#%/")]
    nodes = [
        row for row in alike if table.titles and row.line > start and re.match(r"(#|//)\S", row.cells[0])
    ]
    table.rows = sorted([*table.rows, *nodes], key=lambda row: row.line)
    taken = {row.line for row in nodes}
    others = [
        row for row in alike if row.line not in taken and (row.line > start or row.cells[0][1].isdigit())
    ]
    _note(table, "comments that look like rows left out", others)
    if not table.titles and table.divider != BLANK:
        table.rows = [_without_comment(row) for row in table.rows]


def _without_comment(row: Row) -> Row:
    for k, cell in enumerate(row.cells):
        if " # " in cell:
            return Row(row.line, [*row.cells[:k], cell.partition(" # ")[0].strip()])
    return row


def _cut_end(table: Table) -> None:
    """Leaves out totals and remarks below the table."""
    cut: list[Row] = []
    while len(table.rows) > 1 and len(cut) < 5:
        cells = table.rows[-1].cells
        first, *others = [cell for cell in cells if cell.strip()] or [""]
        is_total = (
            TOTAL.fullmatch(first) is not None
            and all(number_in(cell.split()[0]) is not None or cell.startswith("=") for cell in others)
            and not any(first in row.cells for row in table.rows[:-1])
        )
        is_remark = bool(table.titles) and not others and first.count(BLANK) >= (1 if len(cells) == 1 else 3)
        is_count = _COUNT.fullmatch(BLANK.join([first, *others])) is not None and not any(
            cells[-1] in row.cells for row in table.rows[:-1]
        )
        if not (is_total or is_remark or is_count):
            break
        cut.insert(0, table.rows.pop())
    _note(table, "totals or remarks below the table left out", cut)


def _refuse_second_table(table: Table) -> None:
    """Raises ScenarioError for other titles after an empty line."""
    for above, row in pairwise(table.rows if table.columns else ()):
        if row.line > above.line + 1 and "id" in (found := columns_of(row.cells)) and len(found) > 1:
            raise ScenarioError(
                table.where(row), ", ".join(row.cells)[:60], "one table per file", "a second table"
            )


def _note(table: Table, what: str, rows: Sequence[Row]) -> None:
    if rows:
        text = "".join(c for c in " ".join(filter(None, rows[0].cells))[:40] if c.isprintable())
        more = f" and {len(rows) - 1:,} more" if len(rows) > 1 else ""
        table.notes.append(f'{what}: line {rows[0].line} ("{text}"){more}')
