"""The one reader for tables: it tells captions, the header, rows and totals apart, and notes what it leaves out."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from operator import itemgetter

from engine.core.deprecation import keep_names
from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.networks.formats.cells import COUNTED, FAILED, MOMENT, TOTAL, from_cell, number_in, spelling_of
from engine.networks.formats.choice import SeveralTables
from engine.networks.formats.format import Content, UnclearFormat
from engine.networks.formats.tables.header import counts_rows, first_header, header_in, later_headers
from engine.networks.formats.tables.rows import BLANK, DATA, OUR_EDGE_LIST, Row, rows_in
from engine.networks.formats.titles import columns_of, is_time

_COUNT = re.compile(rf"\(?\d+ {COUNTED}\)?", re.IGNORECASE)
_TYPE = re.compile(r"(?i)(u?int(eger)?|long|float|double|real|number|str(ing)?|text|(var)?char|bool)\d*|")
keep_names(__name__, "engine.networks.formats.tables.header", "MOST_CAPTIONS")


@dataclass
class Table:
    """Rows below their header, if there is one: `titles` are its cells, and `header` is its line.

    `columns`: where id, name, x, y, z, latitude, longitude, source, target and time are, by the header or by the user's
    word. `notes`: what was left out. `is_ours`: an edge list that Ringcast wrote.
    """

    name: str
    divider: str
    rows: list[Row]
    titles: list[str] = field(default_factory=list)
    columns: dict[str, int] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    is_ours: bool = False
    header: int = 0
    sheet: str = ""
    above: list[Row] = field(default_factory=list)  # captions and comments
    unit: str = ""  # of the axes whose names have no unit

    def has(self, *names: str) -> bool:
        """Whether it has all these columns."""
        return all(name in self.columns for name in names)

    @property
    def is_placed(self) -> bool:
        """Whether it has the columns of a position."""
        return self.has("x", "y") or self.has("latitude", "longitude")

    def column(self, k: int) -> list[str]:
        """The cells of a column, in the rows that are long enough."""
        return [row.cells[k] for row in self.rows if len(row.cells) > k]

    def is_key(self, k: int) -> bool:
        """Whether each row has a value of its own in the column."""
        return len(set(self.column(k))) == len(self.rows)

    def is_numeric(self, k: int) -> bool:
        """Whether the column has only numbers."""
        return None not in map(number_in, self.column(k))

    def is_counted(self, k: int) -> bool:
        """Whether the column counts the rows, from 0 or from 1."""
        return counts_rows(self.column(k), len(self.rows))

    def has_times(self, k: int) -> bool:
        """Whether the name of the column is that of a time, or, in the first 40 columns, its values are times."""
        return is_time(self.title(k)) or (k < 40 and all(map(MOMENT.fullmatch, self.column(k) or [""])))

    def where(self, row: Row) -> str:
        """The place of a row, for errors."""
        return f"{self.name}, line {row.line}"

    def error(self, row: Row | None, allowed: str, problem: str) -> ScenarioError:
        """An error in this row, or in the header."""
        where, cells = (self.where(row), row.cells) if row else (self.name, self.titles)
        return UnclearFormat(where, ", ".join(cells)[:60], allowed, problem)

    def title(self, column: int) -> str:
        """What messages call a column."""
        return (self.titles[column][:40] if column < len(self.titles) else "") or f"column {column + 1}"

    def read_as(self, what: str, columns: dict[str, int]) -> str:
        """The line that says how the table was read."""
        parts = [f"sheet {self.sheet}"] if self.sheet else []
        parts.append(f"header in line {self.header}" if self.header else "no header")
        parts += [f"{name} = {self.title(k)}" for name, k in sorted(columns.items(), key=itemgetter(1))]
        return f"read as {what}: {', '.join(parts)}, {plural(len(self.rows), 'row')}"

    def cells(self, row: Row, columns: dict[str, int] | None = None) -> dict[str, str]:
        """What a row says in each known column. Raises ScenarioError for too few or too many fields."""
        columns = self.columns if columns is None else columns
        needed = max(columns.values(), default=0) + 1
        count = max(needed, len(self.titles))
        is_long = self.titles and not self.sheet and any(cell not in ("", DATA) for cell in row.cells[count:])
        if len(row.cells) < needed or is_long:
            allowed = f"{count} fields: {', '.join(map(self.title, range(count)))[:200]}"
            allowed += "; quotes around a field with a comma or a blank" if is_long else ""
            raise self.error(row, allowed, "too many fields" if is_long else "too few fields")
        return {name: row.cells[column] for name, column in columns.items()}

    def left_out(self, used: Iterable[int]) -> list[str]:
        """The note that names all columns but these, if there are any."""
        others = sorted({k for row in self.rows for k, cell in enumerate(row.cells) if cell} - set(used))
        more = f" and {len(others) - 20:,} more" if len(others) > 20 else ""
        return [f"columns left out: {', '.join(map(self.title, others[:20]))}{more}"] if others else []

    def ids(self, cells: Iterable[str], notes: list[str] | None = None) -> dict[str, str]:
        """The id for each cell. `2.0` is 2, unless other ids have fractions. Raises ScenarioError for an error value."""
        ids, notes = {cell: cell for cell in cells}, [] if notes is None else notes
        if self.is_ours:
            return ids
        if failed := next(filter(FAILED.__contains__, ids), None):
            row = next((row for row in self.rows if failed in row.cells), None)
            raise self.error(row, "the id of a node; correct the cell", f"a cell shows the error {failed}")
        floats = {c: n for c in ids if ("." in c or "," in c) and (n := number_in(c)) is not None}
        ids = {cell: from_cell(cell) for cell in ids}
        if (cell := min(floats, default="")) and all(abs(n) < 1e15 and n % 1 == 0 for n in floats.values()):
            ids |= {cell: str(int(n)) for cell, n in floats.items()}
            notes.append(f"ids such as {cell} were read as {ids[cell]}, unlike in Ringcast 2.0.1")
        seen: dict[str, str] = {}
        if alike := [node for node in ids.values() if seen.setdefault(spelling_of(node), node) != node]:
            first = seen[spelling_of(alike[0])]
            notes.append(f"ids that look alike are different nodes, such as {first!a} and {alike[0]!a}")
        return ids

    def note(self, what: str, rows: Sequence[Row]) -> None:
        """Adds a note about these rows, if there are any."""
        if rows:
            text = "".join(c for c in " ".join(filter(None, rows[0].cells))[:40] if c.isprintable())
            more = f" and {len(rows) - 1:,} more" if len(rows) > 1 else ""
            self.notes.append(f'{what}: line {rows[0].line} ("{text}"){more}')


def roles_at(**columns: int) -> tuple[str, ...]:
    """The value of `--columns` that gives these columns their roles."""
    roles = {k: name for name, k in columns.items()}
    return tuple(roles.get(k, "-") for k in range(max(roles) + 1))


def table_of(content: Content) -> Table:
    """The table in a file, read once for all formats. Raises ScenarioError."""
    if content.header not in content.tables:
        content.tables[content.header] = _read(content)
    table: Table = content.tables[content.header]
    if not content.columns:
        return table
    width = max([len(table.titles), *(len(row.cells) for row in table.rows)])
    if len(content.columns) > width:
        allowed = f"at most {width}, one for each column of {content.name}"
        raise ScenarioError("columns", ",".join(content.columns), allowed, "too many columns")
    return replace(table, columns={name: k for k, name in enumerate(content.columns) if name != "-"})


def _read(content: Content) -> Table:
    rows, divider = rows_in(content)
    said = [row for row in rows if not row.is_comment]
    name = f"{content.name}, sheet {content.sheet}" if len(content.sheets) > 1 else content.name
    table = Table(name, divider, said, is_ours=content.text.startswith(OUR_EDGE_LIST), sheet=content.sheet)
    if table.is_ours or not said:
        return table
    header, start = first_header(rows, divider, content.header)
    table.note("lines above the table left out", [row for row in said if row.line < start])
    table.rows = [row for row in said if row.line >= start + bool(header)]
    table.above = [row for row in rows if row.line < (start or said[0].line)]
    if header:
        _take_header(table, header, is_chosen=bool(content.header))
    _sort_out_comments(table, [row for row in rows if row.is_comment and row.line != table.header])
    _cut_end(table)
    return table


def _take_header(table: Table, header: Row, is_chosen: bool) -> None:
    """Also leaves out repeated headers, a row of types, and further tables. Raises SeveralTables."""
    table.header, table.titles = header.line, header_in(header, table.rows, table.divider)
    table.columns, is_worded = columns_of(table.titles), None in map(number_in, header.cells)
    extra = {row.line: row for row in table.rows[:1] if all(map(_TYPE.fullmatch, row.cells))}
    extra |= {row.line: row for row in table.rows if is_worded and row.cells == header.cells}
    table.note("repeated headers left out", list(extra.values()))
    later = later_headers([row for row in table.rows if row.line not in extra], table.is_placed)
    if later and not is_chosen:
        raise SeveralTables(table.where(later[0]), later[0].cells, [row.line for row in (header, *later)])
    table.note("further tables left out", later)
    table.rows = [row for row in table.rows if row.line not in extra and not (later and row >= later[0])]


def _sort_out_comments(table: Table, comments: list[Row]) -> None:
    """Below a header, a complete row that begins with `#` is commented out, unless the ids of the table look like that."""
    width, start = len(table.titles or table.rows[0].cells), table.header or table.rows[0].line
    alike = [row for row in comments if len(row.cells) == width and row.cells[0].strip("#%/")]
    alike = [row for row in alike if row.line > start or row.cells[0][1].isdigit()]
    rows = [row for row in alike if table.titles and row.line > start and re.match(r"(#|//)\S", row.cells[0])]
    targets = (row.cells[table.columns.get("target", width) :][:1] for row in (*table.rows, *rows))
    are_ids = table.sheet or not table.rows or (rows and any("".join(end)[:1] == "#" for end in targets))
    mark = "." if are_ids else "//" if all(map(str.isdigit, table.column(0))) else r"//|#\d"
    nodes = {row.line: row for row in rows if re.match(mark, row.cells[0])}
    table.note("comments that look like rows left out", [row for row in alike if row.line not in nodes])
    if hashed := [row for row in rows if row.cells[0][0] == "#" and not table.sheet]:
        table.note("Ringcast 2.0.1 skipped all rows that begin with #, and 2.1.0 read them all", hashed)
    table.rows = sorted([*table.rows, *nodes.values()], key=lambda row: row.line)
    for cells in (row.cells for row in table.rows if not table.titles and table.divider != BLANK):
        for k in [k for k, cell in enumerate(cells) if " # " in cell][:1]:
            cells[k:] = [cells[k].partition(" # ")[0].strip()]


def _cut_end(table: Table) -> None:
    """Leaves out totals and remarks below the table."""
    cut: list[Row] = []
    while len(table.rows) > 1 and len(cut) < 5:
        cells = table.rows[-1].cells
        first, *others = [cell for cell in cells if cell.strip()] or [""]
        are_sums = all(number_in(cell.split()[0]) is not None or cell.startswith("=") for cell in others)
        is_total = TOTAL.fullmatch(first) and are_sums and not any(first in r.cells for r in table.rows[:-1])
        is_remark = table.titles and not others and first.count(BLANK) >= (1 if len(cells) == 1 else 3)
        is_count = _COUNT.fullmatch(BLANK.join([first, *others]))
        is_count = is_count if is_count and not any(cells[-1] in r.cells for r in table.rows[:-1]) else None
        if not (is_total or is_remark or is_count):
            break
        cut.insert(0, table.rows.pop())
    table.note("totals or remarks below the table left out", cut)
