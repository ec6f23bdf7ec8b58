"""Removes the rows of a table that are not data: comments, subtotals, totals and remarks. Each removal gets a note."""

import re

from engine.networks.formats.cells import COUNTED, TOTAL, names_total, number_in
from engine.networks.formats.parsed_table import NODE_ROLES, Row, Table
from engine.networks.formats.tables.delimiters import BLANK

_COUNT = re.compile(rf"\(?\d+ {COUNTED}\)?", re.IGNORECASE)
_SPREAD = re.compile(r"sd|std\.? ?(dev\.?)?|stdev|standard deviation|var(iance)?|sem")
MOST_FOOTERS = 8


def sort_out_comments(table: Table, comments: list[Row]) -> None:
    """Add the lines that only look like comments to the rows, and note the comments that look like rows.

    Below a header, a complete row that begins with `#` is commented out, unless the table's ids look like that.

    >>> table("source,target", "#1,a", "#b,a", "a,c").column(0)
    ['#1', 'a']
    """
    row_like_comments = _comments_like_rows(table, comments)
    candidates = [row for row in row_like_comments if _may_begin_with_id(table, row)]
    id_pattern = _pattern_of_ids(table, candidates)
    data_rows = {row.line: row for row in candidates if re.match(id_pattern, row.cells[0])}
    table.note(
        "comments that look like rows left out",
        [row for row in row_like_comments if row.line not in data_rows],
    )
    # In a text file, such a row may also have been commented out on purpose.
    if not table.sheet:
        rows_with_hash = [row for row in data_rows.values() if row.cells[0][0] == "#"]
        table.note("rows that begin with # read as data, not as comments", rows_with_hash)
    table.rows = sorted([*table.rows, *data_rows.values()], key=lambda row: row.line)


def _comments_like_rows(table: Table, comments: list[Row]) -> list[Row]:
    """Return the comments that are as wide as the table. Above the table, only those like `#1` count."""
    width, start = len(table.titles or table.rows[0].cells), table.header or table.rows[0].line
    alike = [row for row in comments if len(row.cells) == width and row.cells[0].strip("#%/")]
    return [row for row in alike if row.line > start or row.cells[0][1].isdigit()]


def _may_begin_with_id(table: Table, comment: Row) -> bool:
    """Return whether the comment is below a header and has no space after its `#` or `//`."""
    is_below_header = bool(table.titles) and comment.line > table.header
    return is_below_header and re.match(r"(#|//)\S", comment.cells[0]) is not None


def _pattern_of_ids(table: Table, candidates: list[Row]) -> str:
    """Return a pattern for the first cells that are ids, although they begin like comments.

    Any cell is an id in a workbook, in a table without other rows, and if a target also begins with `#`.
    Among numbered nodes, `#1` is a row that was commented out.

    >>> table("source,target", "#b,a", "a,#b").column(0), table("source,target", "#1,2", "2,3").column(0)
    (['#b', 'a'], ['2'])
    """
    # The pattern "." matches any first cell.
    if table.sheet or not table.rows:
        return "."
    target = table.columns.get("target", len(table.titles))
    if candidates and any(row.at(target).startswith("#") for row in (*table.rows, *candidates)):
        return "."
    return "//" if all(row.cells[0].isdigit() for row in table.rows) else r"//|#\d"


def cut_trailing_comments(table: Table) -> None:
    """In a table with a delimiter but no header, remove everything from ` # ` to the end of each row.

    >>> table("a,b # weak, check again", "b,c").rows[0].cells
    ['a', 'b']
    """
    if table.titles or table.divider == BLANK:
        return
    for row in table.rows:
        for k, cell in enumerate(row.cells):
            if " # " in cell:
                row.cells[k:] = [cell.partition(" # ")[0].strip()]
                break


def cut_subtotals(table: Table) -> None:
    """Remove the rows of numbers that lack an id and are labelled as a total, unless the label is also a node.

    >>> table("source,target,count", "gw,a,1", "gw Total,,1", "a,b,1").column(0)
    ['gw', 'a']
    """
    id_columns = [k for role, k in table.columns.items() if role in NODE_ROLES] or [0, 1]
    # `labels` gets the label of each possible subtotal by its line, and `other_cells` the cells of all other rows.
    labels, other_cells = {}, set(table.titles)
    for row in table.rows:
        if label := _subtotal_label(row, id_columns, other_cells):
            labels[row.line] = label
        else:
            other_cells.update(row.cells)
    cut_rows(
        table, {line for line, label in labels.items() if label not in other_cells}, "subtotals left out"
    )


def cut_rows(table: Table, lines: set[int], note: str) -> None:
    """Remove the rows in these lines, and add the note if there are any."""
    table.note(note, [row for row in table.rows if row.line in lines])
    table.rows = [row for row in table.rows if row.line not in lines]


def _subtotal_label(row: Row, ids: list[int], names: set[str]) -> str:
    """Return the label of the row if it is a subtotal, and otherwise "". `names` are the cells of the rows above."""
    # A subtotal has an empty cell in at least one of the id columns `ids`.
    if not any(row.cells[k : k + 1] == [""] for k in ids):
        return ""
    label, *others = list(filter(None, row.cells)) or [""]
    is_total = names_total(label) or _names_total_of_group(label, names)
    return label if is_total and others and _are_sums(others) else ""


def _names_total_of_group(label: str, groups: set[str]) -> bool:
    """Return whether the label is a word for a total before or after the name of a group.

    >>> _names_total_of_group("gw Total", {"gw"}), _names_total_of_group("Total gw", {"gw"})
    (True, True)
    """
    if BLANK not in label:
        return False
    # The word for a total is tried as the first word and as the last word.
    splits = label.partition(BLANK), label.rpartition(BLANK)[::-1]
    return any(group in groups and TOTAL.fullmatch(word) for word, _, group in splits)


def _are_sums(cells: list[str]) -> bool:
    """Return whether each cell is a formula or begins with a number."""
    return all(number_in(cell.partition(BLANK)[0]) is not None or cell.startswith("=") for cell in cells)


def cut_footers(table: Table) -> None:
    """Remove the totals, counts and remarks below the table.

    >>> table("source,target,count", "a,b,1", "Total,,1", "Exported on Monday").column(0)
    ['a']
    """
    footers: list[Row] = []
    statistics = _statistics(table)
    while len(table.rows) > 1 and len(footers) < MOST_FOOTERS and _ends_with_footer(table, statistics):
        footers.insert(0, table.rows.pop())
    table.note("totals or remarks below the table left out", footers)


def _ends_with_footer(table: Table, statistics: list[list[str]]) -> bool:
    """Return whether the last row is a remark, or a total or count whose label is not a cell of another row."""
    cells = table.rows[-1].cells
    first, *others = list(filter(str.strip, cells)) or [""]
    least_spaces = 1 if len(cells) == 1 else 3  # beside empty cells, a few words may be a node without links
    if table.titles and not others and first.count(BLANK) >= least_spaces:
        return True
    label = _footer_label(cells, [first, *others], statistics)
    return label is not None and not any(label in row.cells for row in table.rows[:-1])


def _footer_label(cells: list[str], filled: list[str], statistics: list[list[str]]) -> str | None:
    """Return the cell that marks a table's last row as a count, such as `12 links`, or as a total; otherwise None.

    `filled` are the row's non-empty `cells`, and `statistics` the rows known to hold values such as a minimum.

    >>> _footer_label(["12", "links"], ["12", "links"], [])
    'links'
    """
    if _COUNT.fullmatch(BLANK.join(filled)):
        return cells[-1]
    is_total = TOTAL.fullmatch(filled[0]) or cells in statistics
    return filled[0] if is_total and _are_sums(filled[1:]) else None


def _statistics(table: Table) -> list[list[str]]:
    """Return the last rows whose labels may also be names: `SD` beside a mean, and `Min` and `Max` if their values fit.

    >>> table("id,x,y", "a,1,2", "b,3,4", "Min,1,2", "Max,3,4").column(0)
    ['a', 'b']
    >>> table("id,x,y", "a,1,2", "b,3,4", "Min,7,2", "Max,3,4").column(0)
    ['a', 'b', 'Min', 'Max']
    """
    # The last rows are indexed by their normalised label, so that `Minimum:` becomes `min`.
    rows_by_label = {
        re.sub(r"(imum)?:?$", "", row.cells[0].lower()): row.cells for row in table.rows[-MOST_FOOTERS:]
    }
    has_mean = not rows_by_label.keys().isdisjoint(("mean", "average", "avg", "median"))
    spread_rows = [cells for label, cells in rows_by_label.items() if has_mean and _SPREAD.fullmatch(label)]
    if not {"min", "max"} <= rows_by_label.keys():
        return spread_rows
    statistic_rows = [*spread_rows, rows_by_label["min"], rows_by_label["max"]]
    data = [row for row in table.rows if row.cells not in statistic_rows and not names_total(row.at(0))]
    return statistic_rows if _are_extremes(rows_by_label["min"], rows_by_label["max"], data) else spread_rows


def _are_extremes(minima: list[str], maxima: list[str], data: list[Row]) -> bool:
    """Return whether no number in the two rows contradicts the smallest and the largest value of its column."""
    for k, (low, high) in enumerate(zip(minima[:20], maxima, strict=False)):
        values = [n for row in data if (n := number_in(row.at(k))) is not None]
        if values and (_contradicts(low, min(values)) or _contradicts(high, max(values))):
            return False
    return True


def _contradicts(cell: str, value: float) -> bool:
    """Return whether the cell is a number that differs from the value by more than its rounding explains."""
    stated, decimals = number_in(cell), len(cell.replace(",", ".").partition(".")[2][:9])
    return stated is not None and abs(stated - value) > 0.51 * 0.1**decimals
