"""The one reader for tables: it tells captions, the header, rows and totals apart, and notes what it leaves out."""

import re
from dataclasses import replace
from itertools import pairwise

from engine.core.deprecation import keep_names
from engine.core.errors import ScenarioError
from engine.networks.formats.cells import COUNTED, TOTAL, names_total, number_in
from engine.networks.formats.choice import SeveralTables
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import NODE_ROLES, Row, Table, alone, filled_down
from engine.networks.formats.tables.header import first_header, header_in, joined, later_headers, levels_of
from engine.networks.formats.tables.rows import BLANK, OUR_EDGE_LIST, rows_in
from engine.networks.formats.titles import columns_of

_COUNT = re.compile(rf"\(?\d+ {COUNTED}\)?", re.IGNORECASE)
_SPREAD = re.compile(r"sd|std\.? ?(dev\.?)?|stdev|standard deviation|var(iance)?|sem")
MOST_FOOTERS = 8
keep_names(__name__, "engine.networks.formats.tables.header", "MOST_CAPTIONS")


def table_of(content: Content) -> Table:
    """The table in a file, read once for all formats. Raises ScenarioError."""
    if content.header not in content.tables:
        content.tables[content.header] = _read(content)
    table: Table = content.tables[content.header]
    if not content.columns:
        return alone(table)
    width = max([len(table.titles), *(len(row.cells) for row in table.rows)])
    if len(content.columns) > width:
        allowed = f"at most {width}, one for each column of {content.name}"
        raise ScenarioError("columns", ",".join(content.columns), allowed, "too many columns")
    if content.columns[0] == "-" and {len(row.cells) for row in table.rows} == {len(table.titles) + 1} != {1}:
        table = replace(table, titles=["", *table.titles])  # R gives its row names no header
    columns = {name: k for k, name in enumerate(content.columns) if name != "-"}
    if "group" in columns:
        k = columns["target" if "source" in columns else "source"] = columns.pop("group")
        table = filled_down(table, k)
    return replace(table, columns=columns, settled=len(content.columns))


def _read(content: Content) -> Table:
    rows, divider = rows_in(content)
    said = [row for row in rows if not row.is_comment]
    name = f"{content.name}, sheet {content.sheet}" if len(content.sheets) > 1 else content.name
    table = Table(name, divider, said, is_ours=content.text.startswith(OUR_EDGE_LIST), sheet=content.sheet)
    if table.is_ours or not said:
        return table
    header, start = first_header(rows, divider, content.header)
    table.rows = [row for row in said if row.line >= start + bool(header)]
    table.above = [row for row in rows if row.line < (start or said[0].line)]
    levels = _take_header(table, header, is_chosen=bool(content.header)) if header else []
    table.note("lines above the table left out", [r for r in said if r.line < start and r not in levels])
    _sort_out_comments(table, [row for row in rows if row.is_comment and row.line != table.header])
    _cut_end(table)
    _cut_subtotals(table)
    if {"count", "mean", "std"} <= {row.cells[0] for row in table.rows[:11]}:  # DataFrame.describe()
        raise table.error(table.rows[0], "a row for each node or link", "statistics of a table, not its rows")
    return table


def _take_header(table: Table, header: Row, is_chosen: bool) -> list[Row]:
    """The rows that form the header. Leaves out their repetitions and further tables. Raises SeveralTables."""
    levels, is_worded = levels_of(header, table), None in map(number_in, header.cells)
    extra = {row.line: row for row in levels if row is not header}
    table.note("further lines of the header", list(extra.values()))
    table.rows = [row for row in table.rows if row.line not in extra]
    table.header, table.titles = header.line, header_in(Row(0, joined(levels)), table.rows, table.divider)
    table.columns, repeats = columns_of(table.titles), [row.cells for row in levels] * is_worded
    above = (a for a, b in pairwise(table.rows) if b.cells in repeats and not any(a.cells[1:]))
    first = {re.sub(r"\d", "", row.cells[0]) for row in table.above}  # after `Run 1`, `Run 2` is no node
    captions = {row.line for row in above if re.sub(r"\d", "", row.cells[0]) in first}
    repeated = {row.line: row for row in table.rows if row.cells in repeats or row.line in captions}
    table.note(f"repeated headers{' and captions' * bool(captions)} left out", [*repeated.values()])
    table.rows = [row for row in table.rows if row.line not in repeated]
    later = later_headers(table.rows, table.is_placed)
    if later and not is_chosen:
        raise SeveralTables(table.where(later[0]), later[0].cells, [row.line for row in (header, *later)])
    table.note("further tables left out", later)
    table.rows = [row for row in table.rows if not (later and row >= later[0])]
    return levels


def _sort_out_comments(table: Table, comments: list[Row]) -> None:
    """Below a header, a complete row that begins with `#` is commented out, unless the ids of the table look like that."""
    width, start = len(table.titles or table.rows[0].cells), table.header or table.rows[0].line
    alike = [row for row in comments if len(row.cells) == width and row.cells[0].strip("#%/")]
    alike = [row for row in alike if row.line > start or row.cells[0][1].isdigit()]
    rows = [row for row in alike if table.titles and row.line > start and re.match(r"(#|//)\S", row.cells[0])]
    targets = (row.at(table.columns.get("target", width)) for row in (*table.rows, *rows))
    are_ids = table.sheet or not table.rows or (rows and any(end.startswith("#") for end in targets))
    mark = "." if are_ids else "//" if all(row.cells[0].isdigit() for row in table.rows) else r"//|#\d"
    nodes = {row.line: row for row in rows if re.match(mark, row.cells[0])}
    table.note("comments that look like rows left out", [row for row in alike if row.line not in nodes])
    if hashed := [row for row in rows if row.cells[0][0] == "#" and not table.sheet]:
        table.note("Ringcast 2.0.1 skipped all rows that begin with #, and 2.1.0 read them all", hashed)
    table.rows = sorted([*table.rows, *nodes.values()], key=lambda row: row.line)
    for cells in (row.cells for row in table.rows if not table.titles and table.divider != BLANK):
        for k in [k for k, cell in enumerate(cells) if " # " in cell][:1]:
            cells[k:] = [cells[k].partition(" # ")[0].strip()]


def _cut_subtotals(table: Table) -> None:
    """Leaves out rows of numbers that lack an id, if their label is a total, perhaps of a group as in `gw Total`."""
    ids = [k for role, k in table.columns.items() if role in NODE_ROLES] or [0, 1]
    found, names = {}, set(table.titles)
    for row in table.rows:
        label, *others = [cell for cell in row.cells if cell] or [""]
        splits = (label.partition(BLANK), label.rpartition(BLANK)[::-1]) if BLANK in label else ()
        is_total = any(group in names and TOTAL.fullmatch(word) for word, _, group in splits)
        lacks_id = any(row.cells[k : k + 1] == [""] for k in ids)
        if lacks_id and (is_total or names_total(label)) and others and _are_sums(others):
            found[row.line] = label
        else:
            names.update(row.cells)
    cut = {line for line, label in found.items() if label not in names}
    table.note("subtotals left out", [row for row in table.rows if row.line in cut])
    table.rows = [row for row in table.rows if row.line not in cut]


def _are_sums(cells: list[str]) -> bool:
    return all(number_in(cell.partition(BLANK)[0]) is not None or cell.startswith("=") for cell in cells)


def _statistics(table: Table) -> list[list[str]]:
    """The last rows with labels that may also be names: `SD` beside a mean, and `Min` and `Max` if their values fit."""
    last = {re.sub(r"(imum)?:?$", "", row.cells[0].lower()): row.cells for row in table.rows[-MOST_FOOTERS:]}
    has_mean = not last.keys().isdisjoint(("mean", "average", "avg", "median"))
    found = [cells for label, cells in last.items() if has_mean and _SPREAD.fullmatch(label)]
    extremes = [last["min"], last["max"]] if {"min", "max"} <= last.keys() else []
    data = [r for r in table.rows if extremes and not (r.cells in found + extremes or names_total(r.at(0)))]
    for k, cells in enumerate([*zip(*extremes, strict=False)][:20]):
        values = [n for row in data if (n := number_in(row.at(k))) is not None]
        for cell, real in zip(cells, (min(values), max(values)), strict=True) if values else ():
            rounding = 0.51 * 0.1 ** len(cell.replace(",", ".").partition(".")[2][:9])
            if (stated := number_in(cell)) is not None and abs(stated - real) > rounding:
                return found
    return found + extremes


def _cut_end(table: Table) -> None:
    """Leaves out totals and remarks below the table."""
    cut: list[Row] = []
    statistics = _statistics(table)
    while len(table.rows) > 1 and len(cut) < MOST_FOOTERS:
        cells = table.rows[-1].cells
        first, *others = [cell for cell in cells if cell.strip()] or [""]
        is_count = _COUNT.fullmatch(BLANK.join([first, *others]))
        is_total = TOTAL.fullmatch(first) or cells in statistics
        word = cells[-1] if is_count else first if is_total and _are_sums(others) else None
        is_remark = table.titles and not others and first.count(BLANK) >= (1 if len(cells) == 1 else 3)
        if not is_remark and (word is None or any(word in row.cells for row in table.rows[:-1])):
            break
        cut.insert(0, table.rows.pop())
    table.note("totals or remarks below the table left out", cut)
