"""Whether a row at the top of a table is its titles, a caption, or already data."""

import re

from engine.networks.formats.cells import NO_ENTRY, TOTAL, degrees_in, is_number, metres_in, number_in
from engine.networks.formats.tables.rows import BLANK, Row
from engine.networks.formats.titles import columns_of, stem_of

_PAIRS = (("source", "target"), ("x", "y"), ("latitude", "longitude"))
_SYNTAX = re.compile(r"[*=<>{}$]")


def with_units(cells: list[str], divider: str) -> list[str]:
    """Blanks do not part `x` from `(m)`."""
    titles: list[str] = []
    for cell in cells:
        if divider == BLANK and titles and re.fullmatch(r"[(\[][^\d]*[)\]]", cell):
            titles[-1] += BLANK + cell
        else:
            titles.append(cell)
    return titles


def are_known_titles(cells: list[str], below: list[Row], divider: str, is_first: bool) -> bool:
    """Whether these words name the two ends of links or the two axes, and the next rows agree."""
    columns = columns_of(cells)
    pair = next((pair for pair in _PAIRS if set(pair) <= set(columns)), None)
    if pair is None or any(_SYNTAX.search(cell) or cell.count("(") != cell.count(")") for cell in cells):
        return False
    at = [columns[name] for name in pair]
    rows = [
        row.cells for row in below[:50] if row.cells != cells and not re.fullmatch(r"\W+", row.cells[0][:2])
    ]
    complete = [row for row in rows if len(row) > max(at)]
    if pair != _PAIRS[0]:  # nodes may be called x and y
        is_placed = any(all(_is_measure(row[column]) for column in at) for row in complete)
        return is_placed or (is_first and (pair != _PAIRS[1] or "id" in columns))
    if not complete:
        return is_first and len(cells) == 2
    if stem := stem_of(cells[at[0]]):  # and node1 and node2
        is_data = any(row[column].lower().startswith(stem) for row in complete for column in at)
        return (
            is_first
            and not is_data
            and len(complete[0]) == len(cells)
            and bool(cells[0] or len(complete) > 2)
        )
    if divider == BLANK and any(len(row) < len(cells) for row in rows[:2]):  # a sentence with "from" and "to"
        return False
    is_usual = [cells[column].lower() for column in at] == ["source", "target"]
    return is_usual or not any(cells[column] in row for row in complete for column in at)


def _is_measure(cell: str) -> bool:
    return metres_in(cell) is not None or degrees_in(cell) is not None


def are_other_titles(cells: list[str], below: list[Row]) -> bool:
    """Words above a column of numbers, or anything beside the empty title of pandas' index."""
    rows = [row.cells for row in below if not TOTAL.fullmatch(row.cells[0])]
    if not rows or len(cells) < 2 or len(rows[0]) != len(cells) or any(map(_SYNTAX.search, cells)):
        return False
    if not cells[0]:
        return all(cells[1:]) and all(row[0] for row in rows)
    if any(number_in(cell) is not None for cell in cells) or any(set(cells) & set(row) for row in rows):
        return False
    return any(
        all(len(row) > column and number_in(row[column]) is not None for row in rows)
        for column in range(min(len(cells), 3))
    )


def is_caption(cells: list[str], divider: str) -> bool:
    if any(map(_SYNTAX.search, cells)) or all(is_number(cell) or cell.lower() in NO_ENTRY for cell in cells):
        return False
    return len(cells) > 2 and not is_number(cells[2]) if divider == BLANK else not any(cells[1:])
