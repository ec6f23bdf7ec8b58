"""Whether a row of a table is a header, a caption, or data."""

import re
from collections import Counter
from itertools import pairwise, zip_longest

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import (
    MISSING,
    MOMENT,
    NO_ENTRY,
    NO_VALUE,
    TOTAL,
    degrees_in,
    metres_in,
    number_in,
)
from engine.networks.formats.parsed_table import NODE_ROLES, PAIRS, Row, Table, counts_rows
from engine.networks.formats.tables.rows import BLANK
from engine.networks.formats.titles import (
    are_paired,
    columns_of,
    is_neighbour,
    is_time,
    moves_ends,
    stem_of,
    word_and_unit,
)
from engine.networks.formats.unit_names import ANGLES, LENGTHS, SECONDS

MOST_CAPTIONS = 20
_MEASURES = (metres_in, degrees_in)
_TITLE = re.compile(r"\D+(\d{1,2}\D*)?")
_UNIT = re.compile(r"(?m)\n(?=[(\[][^\d\n]*[)\]]$)")
_INDEX = re.compile(r"index|level_0|Unnamed: 0")  # as pandas names the labels of its rows
_TYPE = re.compile(
    r"(?i)(u?int(eger)?|long|float|double|real|number|str(ing)?|text|(var)?char|bool)\d*|[fiu](32|64)|id|\[-\]|-?"
)
_UNITS = {*LENGTHS, *ANGLES, *SECONDS, "%", "db", "dbm"} - {"min"}  # more often a minimum
_SYNTAX = re.compile(r"[*=<>{}$]")


def first_header(rows: list[Row], divider: str, chosen: int | None) -> tuple[Row | None, int]:
    """The header, if the user has `chosen` its line or if it is evident, and the line where the table begins."""
    said = [row for row in rows if not row.is_comment]
    if chosen:
        if (header := next((row for row in rows if row.line == chosen), None)) is None:
            raise ScenarioError("header", chosen, "a line that has cells, or 0", "no such line")
        return _uncommented(header, said[-1]), chosen
    top = rows[: 10 * MOST_CAPTIONS]
    for k, row in enumerate(said[:MOST_CAPTIONS] if chosen is None else ()):
        below = [other for other in top if other.line > row.line] or said[k + 1 :]
        above = {cell for other in said[:k] if len(other.cells) == 2 for cell in other.cells}
        recurs = len(row.cells) == 2 and not above.isdisjoint(row.cells)
        is_link = recurs and tuple(map(str.lower, row.cells)) not in PAIRS
        if not is_link and are_known_titles(header_in(row, below, divider), below, divider, is_first=k == 0):
            return row, row.line
    for row in [row for row in rows if row.line < said[0].line and chosen is None][-1:]:
        header = _uncommented(row, said[0])  # NumPy and SNAP write the header as a comment
        is_named = are_known_titles(header.cells, said, divider, is_first=False)
        is_named |= moves_ends(header.cells, divider == BLANK)
        if is_named and len(header.cells) == len(said[0].cells):
            return header, header.line
    for k, row in enumerate(said[:8]):
        if k and all(number_in(other.at(1)) is not None for other in said[k:]):
            return None, row.line
        is_named = row.cells == ["0", "1"] or (are_paired(row.cells) and not row.cells[0].isdigit())
        is_indexed = is_named and bool(row.cells[0] and said[2:]) and not header_in(row, said[1:], divider)[0]
        is_indexed |= "0" in row.cells[1:] and _INDEX.fullmatch(row.cells[0]) is not None
        if chosen is None and (is_indexed or are_other_titles(row.cells, said[k + 1 :])):
            return row, row.line
        if not is_caption(row.cells, divider):
            break
    return None, 0


def header_in(header: Row, rows: list[Row], divider: str) -> list[str]:
    """The names of the columns. R and pandas may label the rows in a column without a name."""
    titles = with_units(header.cells, divider)
    labels, known = [row.cells[0] for row in rows if len(row.cells) == len(titles) + 1], columns_of(titles)
    are_names = {"x", "latitude"} & known.keys() and "id" not in known and None in map(number_in, labels)
    are_labels = len(set(labels)) == len(rows) > 0 and (are_names or divider == BLANK)
    return ["", *titles] if are_labels and (are_names or counts_rows(labels, len(rows))) else titles


def levels_of(header: Row, table: Table) -> list[Row]:
    """The header with the rows next to it that also name columns, or give their units or types."""
    levels, columns = [header], columns_of(header.cells)
    ids = [k for role, k in columns.items() if role in NODE_ROLES] or list({0} - {*columns.values()})
    above = table.above[:-5:-1]
    if table.divider == BLANK:  # the words of a caption are no cells
        above = [row for row in above if all(cell == "-" or _unit_in(cell) for cell in row.cells)]
    for row in (row for row in above if not row.is_comment and any(row.cells[1:])):
        filled = [k for k, cell in enumerate(row.cells) if cell]
        named = [k for k in filled if k and not header.at(k)]
        has_data = any(r.at(k) for k in named[:200] for r in table.rows[:50])
        is_naming = named and (set(filled).isdisjoint(ids) or (has_data and row.line == levels[0].line - 1))
        if is_naming or ("x" in columns and _unit_in(row.at(columns["x"])) in LENGTHS | ANGLES):
            levels.insert(0, row)
    for n, row in enumerate(table.rows[:3], 1):
        words = {k: c for k, c in enumerate(row.cells[:200]) if not _TYPE.fullmatch(c) and c != header.at(k)}
        below = table.rows[n : n + 50]
        heads = [k for k in words if any(number_in(r.at(k)) is not None for r in below)]
        are_units = any(_unit_in(words[k]) for k in heads if k in (columns.get("x"), columns.get("latitude")))
        are_names = any(words[k].lower() not in MISSING for k in heads) and words.keys().isdisjoint(ids)
        is_index = bool(levels[1:]) and not any(row.cells[1:]) and not header.cells[0]  # its name, in pandas
        has_value = any(re.match(r"\W?\d", cell) for cell in words.values())
        later = {r.at(k) for r in below if r.cells != row.cells for k in ids} - {""}
        is_data = not words and not later.isdisjoint(map(row.at, ids))
        if has_value or is_data or (words and not (are_units or are_names or is_index)):
            break
        levels.append(Row(row.line, ["" if k in ids else words.get(k, "") for k in range(len(row.cells))]))
    return levels


def joined(levels: list[Row]) -> list[str]:
    """A name for each column, such as `pdr mean` or `x (km)`. A name spans the empty cells at its right, as if merged."""
    titles, left = [], [""] * len(levels)
    for cells in zip_longest(*(row.cells for row in levels), fillvalue=""):
        first = next((k for k, cell in enumerate(cells) if cell), 0)
        is_end = not columns_of(cells[first : first + 1]).keys().isdisjoint(PAIRS[0])  # belongs to no group
        left = [*(cells if is_end else left)[:first], *cells[first:]]
        unit = next(filter(None, map(_unit_in, left)), "")
        names = [cell for cell in left if cell and not _unit_in(cell)]
        parts = [*names, f"({unit})"] if unit and names else filter(None, left)
        titles.append(BLANK.join(dict.fromkeys(parts)))
    return titles


def _unit_in(cell: str) -> str:
    """The unit that a cell such as `km`, `[%]` or `Position (km)` states for its column."""
    word, unit = word_and_unit(cell)
    unit = unit if word in ("", "position", "coordinates", "location") and unit else cell.lower()
    return unit if unit in _UNITS else ""


def _uncommented(row: Row, data: Row) -> Row:
    cells = [row.cells[0].lstrip("#%/ "), *row.cells[1:]] if row.is_comment else row.cells
    is_spaced = row.is_comment and (len(cells) == 1 or (not cells[0] and len(cells) > len(data.cells)))
    return Row(row.line, " ".join(cells).split() if is_spaced else cells)


def later_headers(rows: list[Row], is_placed: bool) -> list[Row]:
    """The rows that begin another table: after a gap, or where positions follow links or links follow positions."""
    counts, found = Counter(row.cells[0] for row in rows), []
    for above, row in pairwise(rows):
        if counts[row.cells[0]] == 1 and all(number_in(cell) is None for cell in row.cells):
            names, has_gap = set(columns_of(row.cells)), row.line > above.line + 1
            has_pair, has_id = any(map(names.issuperset, PAIRS)), "id" in names and len(names) > 1
            is_apart = is_placed or (has_gap and not stem_of(row.cells[0]))
            found += [row] * ((has_pair and (is_apart or has_id)) or (has_gap and has_id))
    return found


def may_be_header(table: Table) -> bool:
    """Whether the first row has two names that never recur, and that are not formed like the names below."""
    first, others = table.rows[0].cells, {*table.column(0)[1:], *table.column(1)[1:]}
    if len(first) < 2 or not others or table.divider == "->":
        return False
    if counts_columns(table):
        return _are_labels(table, others)
    names = first[:2] if first[2:] == ["0"] or all(map(str.isdigit, others)) else first
    if not others.isdisjoint(first[:2]) or any(number_in(cell) is not None for cell in names):
        return False
    if all(len(cell) == 1 for cell in (*first[:2], *others)):
        name, rest = "".join(first[:2]), "".join(others)
        is_other_case = (name.islower() and rest.isupper()) or (name.isupper() and rest.islower())
        return is_other_case or name.lower() in ("uv", "ij", "st", "vw")
    forms = {re.sub(r"\d+", "0", cell) for cell in others}
    return all(_TITLE.fullmatch(cell) and re.sub(r"\d+", "0", cell) not in forms for cell in first[:2])


def counts_columns(table: Table) -> bool:
    """Whether the first row is `0, 1, …`, as pandas names columns, and no other row links 0 and 1 anyway."""
    first, *rows = (row.cells for row in table.rows)
    return first == [*map(str, range(max(2, len(first))))] and {"0", "1"} not in ({*row[:2]} for row in rows)


def _are_labels(table: Table, ids: set[str]) -> bool:
    """Whether such a row stands out from the rows below. Among ids that count from 0 or 1, it looks like any link."""
    width, is_apart = len(table.rows[0].cells), ids.isdisjoint("01")
    columns = range(0 if is_apart else 2, width)[:20]
    if not all(any(map(str.isdigit, table.column(k)[1:] or "0")) for k in columns):
        return True
    has_gaps = max(number_in(node) or 0 for node in ids) > 1.5 * len(ids) + 0.5
    is_stray = width > 2 or (2 < len(ids) <= len(table.rows) and (is_apart or has_gaps))
    return is_stray and "0" not in ids and table.divider != BLANK


def with_units(cells: list[str], divider: str) -> list[str]:
    """Blanks do not part `x` from `(m)`."""
    return _UNIT.sub(BLANK, "\n".join(cells)).split("\n") if divider == BLANK else cells


def are_known_titles(cells: list[str], below: list[Row], divider: str, is_first: bool) -> bool:
    """Whether these words name the two ends of links or the two axes, and the next rows agree."""
    columns = columns_of(cells)
    pair = next((pair for pair in PAIRS if set(pair) <= set(columns)), None)
    plain = [re.sub(r"(?<=\w) ?-> ?(?=\w)", "", cell) for cell in cells]  # as in `PDR A->B`
    if pair is None or any(_SYNTAX.search(cell) or cell.count("(") != cell.count(")") for cell in plain):
        return False
    at = [columns[name] for name in pair]
    rows = [r.cells for r in below[:50] if r.cells != cells and not re.fullmatch(r"\W+", r.cells[0][:2])]
    complete = [row for row in rows if len(row) > max(at)]
    if pair != PAIRS[0]:  # nodes may be called x and y
        is_placed = any(None not in (read(row[k]) for k in at) for row in complete for read in _MEASURES)
        return is_placed or (is_first and (pair != PAIRS[1] or "id" in columns))
    if not complete:
        return is_first and len(cells) == 2
    if stem := stem_of(cells[at[0]]):  # and node1 and node2
        is_data = any(row[k].lower()[:-1].startswith(stem) for row in complete for k in at)
        is_data &= all(number_in(cell) is None for cell in complete[0])
        is_row = _is_as_wide(complete[0], cells) and all(number_in(cell) is None for cell in cells)
        return (is_first or len(cells) > 2) and is_row and not is_data and bool(cells[0] or complete[2:])
    if divider == BLANK and any(len(row) < len(cells) for row in rows[:2]):  # a sentence with "from" and "to"
        return False
    is_usual = [cells[column].lower() for column in at] == ["source", "target"]
    return is_usual or not any(cells[column] in row for row in complete for column in at)


def _is_as_wide(row: list[str], header: list[str]) -> bool:
    """A row of a workbook stops after its first empty cell at the end."""
    return len(row) == len(header) or (len(row) < len(header) and not row[-1])


def are_other_titles(cells: list[str], below: list[Row]) -> bool:
    """Words above a column of numbers or times, or anything beside the empty title of pandas' index."""
    rows = [row.cells for row in below if not TOTAL.fullmatch(row.cells[0])]
    if not rows or len(cells) < 2 or not _is_as_wide(rows[0], cells) or any(map(_SYNTAX.search, cells)):
        return False
    if not cells[0]:
        return all(cells[1 + (not cells[1]) :] or [""]) and all(row[0] for row in rows)
    words = {cell for cell in cells if any(map(str.isalnum, cell))}
    own = set(filter(is_time, words)) or words  # beside a time, nodes may have the names of their columns
    if any(number_in(cell) is not None for cell in cells) or not all(map(own.isdisjoint, rows)):
        return False
    named = [k for k, cell in enumerate(cells[:20]) if cell in words and cell.lower() not in NO_VALUE]
    has_numbers = any(all(len(row) > k and number_in(row[k]) is not None for row in rows) for k in named)
    has_numbers |= any(is_time(a) and MOMENT.fullmatch(b) for a, b in zip(cells, rows[0], strict=False))
    return has_numbers or {"id", "name"} <= columns_of(cells).keys() or is_neighbour(cells[1])


def is_caption(cells: list[str], divider: str) -> bool:
    has_words = any(number_in(cell) is None and cell.lower() not in NO_ENTRY for cell in cells)
    is_sparse = not any(cells[1:]) or not any(cells[:2])
    is_sentence = len(cells) > 2 and number_in(cells[2]) is None if divider == BLANK else is_sparse
    return has_words and is_sentence and not any(map(_SYNTAX.search, cells))
