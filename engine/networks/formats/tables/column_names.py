"""Decides whether one row of a table holds column names, a caption, or data."""

import re
from collections.abc import Iterable

from engine.networks.formats.cells import MOMENT, NO_ENTRY, NO_VALUE, TOTAL, degrees_in, metres_in, number_in
from engine.networks.formats.coordinate_pairs import are_pairs
from engine.networks.formats.parsed_table import PAIRS, Row
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.titles import columns_of, is_neighbour, is_time, stem_of

_MEASURES = (metres_in, degrees_in)
_SYNTAX = re.compile(r"[*=<>{}$]")


def are_known_titles(cells: list[str], below: list[Row], divider: str, is_first: bool) -> bool:
    """Return whether a row is a header that names a source and a target, or two coordinates.

    The rows `below` must agree. `divider` is the delimiter, and `is_first` says that no other data row precedes the
    row.

    >>> are_known_titles(["source", "target"], rows("a,b"), ",", is_first=True)
    True
    """
    columns = columns_of(cells)
    pair = next((pair for pair in PAIRS if set(pair) <= set(columns)), None)
    if pair is None or any(map(_is_code, cells)):
        return False
    pair_columns = [columns[name] for name in pair]
    rows = _data_rows(below, cells)
    # PAIRS are (source, target), (x, y) and (latitude, longitude), in this order.
    if pair == PAIRS[0]:
        return _name_ends(cells, pair_columns, rows, divider, is_first)
    if _has_coordinates(rows, pair_columns):
        return True
    # Without coordinates below it, only the first row can be a header.
    return is_first and (pair != PAIRS[1] or "id" in columns)  # nodes may be called x and y


def _is_code(cell: str) -> bool:
    """Return whether the cell has the syntax of a program. An arrow between two words does not count.

    >>> _is_code("to=3"), _is_code("PDR A->B")
    (True, False)
    """
    plain = re.sub(r"(?<=\w) ?-> ?(?=\w)", "", cell)
    return _SYNTAX.search(plain) is not None or plain.count("(") != plain.count(")")


def _data_rows(below: list[Row], header: list[str]) -> list[list[str]]:
    """Return the cells of the next rows, without repetitions of the header and rows that begin with punctuation."""
    return [r.cells for r in below[:50] if r.cells != header and not re.fullmatch(r"\W+", r.cells[0][:2])]


def _has_coordinates(rows: list[list[str]], at: list[int]) -> bool:
    """Return whether some row has lengths or angles in both columns.

    >>> _has_coordinates([["barn", "3 km", "1.5"]], [1, 2])
    True
    """
    complete = [row for row in rows if len(row) > max(at)]
    return any(None not in (read(row[k]) for k in at) for row in complete for read in _MEASURES)


def _name_ends(cells: list[str], at: list[int], rows: list[list[str]], divider: str, is_first: bool) -> bool:
    """Return whether words such as `from` and `to`, in the columns `at`, are column names and not ids or prose.

    >>> _name_ends(["links", "from", "A", "to", "B"], [1, 3], [["1", "2"], ["2", "3", "4", "5"]], " ", True)
    False
    """
    complete_rows = [row for row in rows if len(row) > max(at)]
    # Without data to compare with, only a first row of exactly these two words is a header.
    if not complete_rows:
        return is_first and len(cells) == 2
    # Numbered names, such as `node1, node2`, may just as well be the ids of a link.
    if stem_of(cells[at[0]]):
        return (is_first or len(cells) > 2) and _name_numbered_ends(cells, at, complete_rows)
    if divider == BLANK and min(map(len, rows[:2])) < len(cells):  # a sentence with "from" and "to"
        return False
    return _are_not_ids([cells[at[0]], cells[at[1]]], complete_rows)


def _are_not_ids(names: list[str], rows: list[list[str]]) -> bool:
    """Return whether the two names never recur as cells. `source` and `target` are column names even if they recur.

    >>> _are_not_ids(["parent", "child"], [["child", "grandchild"]])
    False
    """
    if [name.lower() for name in names] == ["source", "target"]:
        return True
    return not any(name in row for row in rows for name in names)


def _name_numbered_ends(cells: list[str], at: list[int], rows: list[list[str]]) -> bool:
    """Return whether `node1, node2` are column names. They are a link if the rows below have similar ids.

    >>> _name_numbered_ends(["node1", "node2"], [0, 1], [["a", "b"]])
    True
    >>> _name_numbered_ends(["node1", "node2"], [0, 1], [["node2", "node3"]])
    False
    """
    if not _is_as_wide(rows[0], cells) or has_number(cells):
        return False
    stem = stem_of(cells[at[0]])
    has_similar_ids = any(row[k].lower()[:-1].startswith(stem) for row in rows for k in at)
    if has_similar_ids and not has_number(rows[0]):
        return False
    # A header that begins with an empty cell needs at least three rows below it.
    return bool(cells[0] or rows[2:])


def has_number(cells: Iterable[str]) -> bool:
    """Return whether any of the cells is a number."""
    return any(number_in(cell) is not None for cell in cells)


def _is_as_wide(row: list[str], header: list[str]) -> bool:
    """Return whether the row fits the header. A row of a workbook stops after its first empty cell at the end."""
    return len(row) == len(header) or (len(row) < len(header) and not row[-1])


def are_other_titles(cells: list[str], below: list[Row]) -> bool:
    """Return whether the cells are column names, although they name neither the ends of links nor two axes.

    >>> are_other_titles(["here", "there"], rows("1,2", "2,3"))
    True
    """
    rows = [row.cells for row in below if not TOTAL.fullmatch(row.cells[0])]
    if not rows or len(cells) < 2 or not _is_as_wide(rows[0], cells) or any(map(_SYNTAX.search, cells)):
        return False
    # pandas leaves the first name empty, above its row index.
    if not cells[0]:
        return _follow_an_index(cells, rows)
    return _are_unique_words(cells, rows) and _describe_columns(cells, rows)


def _follow_an_index(cells: list[str], rows: list[list[str]]) -> bool:
    """Return whether names follow one or two empty cells above row labels, as pandas writes its index.

    >>> _follow_an_index(["", "0", "1"], [["0", "a", "b"]])
    True
    """
    names = cells[1:] if cells[1] else cells[2:]
    return bool(names) and all(names) and all(row[0] for row in rows)


def _is_word(cell: str) -> bool:
    return any(map(str.isalnum, cell))


def _are_unique_words(cells: list[str], rows: list[list[str]]) -> bool:
    """Return whether no cell is a number or recurs below. Beside a time, nodes may have the names of their columns.

    >>> _are_unique_words(["a", "b"], [["b", "c"]]), _are_unique_words(["time", "a", "b"], [["1", "b", "c"]])
    (False, True)
    """
    words = set(filter(_is_word, cells))
    unique = set(filter(is_time, words)) or words
    return not has_number(cells) and all(map(unique.isdisjoint, rows))


def _describe_columns(cells: list[str], rows: list[list[str]]) -> bool:
    """Return whether a word stands above numbers or times, or the words are usual for a table of nodes.

    >>> _describe_columns(["node", "parent"], [["b", "a"]])
    True
    """
    named_columns = [
        k for k, cell in enumerate(cells[:20]) if _is_word(cell) and cell.lower() not in NO_VALUE
    ]
    if any(_has_only_numbers(rows, k) or _names_pairs(cells[k], rows, k) for k in named_columns):
        return True
    if any(is_time(name) and MOMENT.fullmatch(cell) for name, cell in zip(cells, rows[0], strict=False)):
        return True
    return {"id", "name"} <= columns_of(cells).keys() or is_neighbour(cells[1])


def _names_pairs(name: str, rows: list[list[str]], k: int) -> bool:
    """Whether a word stands above two coordinates in each cell."""
    return not are_pairs([name]) and are_pairs(row[k] for row in rows if len(row) > k)


def _has_only_numbers(rows: list[list[str]], k: int) -> bool:
    return all(len(row) > k and number_in(row[k]) is not None for row in rows)


def is_caption(cells: list[str], divider: str) -> bool:
    """Return whether the row is text above a table: a sentence, or words beside empty cells.

    >>> is_caption(["Survey of March", "", ""], ",")
    True
    """
    has_words = any(number_in(cell) is None and cell.lower() not in NO_ENTRY for cell in cells)
    if not has_words or any(map(_SYNTAX.search, cells)):
        return False
    if divider == BLANK:
        # Where spaces divide the cells, a sentence has a third word, whereas a link would have a weight there.
        return len(cells) > 2 and number_in(cells[2]) is None
    return not any(cells[1:]) or not any(cells[:2])
