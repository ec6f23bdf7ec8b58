"""Finds a column of a table whose cells hold two coordinates each, such as `47.371, 8.541`."""

import re
from collections.abc import Iterable
from dataclasses import replace

from engine.networks.formats.cells import MISSING, degrees_in
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.titles import are_paired, columns_of, is_neighbour, word_and_unit

_MOST_COLUMNS = 40
_COORDINATE = r"""[+-]?\d++(?:\.\d++(?: ?°)?| ?°[\d.'′"″ ]*?)(?: ?[NSEW])?"""
_PAIR = re.compile(rf"({_COORDINATE})(?: ?[,;/] ?| )({_COORDINATE})")
_LATITUDE_FIRST = re.compile(r"lat(itude)?(lon|lng|long|longitude)|gps(coord\w*|pos\w*|location)?")
_LONGITUDE_FIRST = re.compile(r"(lon|lng|long|longitude)lat(itude)?")
_ANY_ORDER = re.compile(r"(geo)?([ck]oord\w*|pos(ition)?|location)|standort")


def split_coordinates(table: Table) -> Table:
    """Return the table with a column of latitudes and longitudes divided in two, if its order is evident.

    The longitudes come last, so that the other columns keep their indices.
    """
    if table.is_placed:
        return table
    k = next((k for k in range(len(table.titles[:_MOST_COLUMNS])) if _order(table, k)), None)
    if (
        k is None
        or _may_have_links(table, k)
        or any(any(row.cells[len(table.titles) :]) for row in table.rows)
    ):
        return table
    step, rows = _order(table, k), []
    for row in table.rows:
        cells, pair = [row.at(i) for i in range(len(table.titles))], _PAIR.fullmatch(row.at(k))
        cells[k], longitude = pair.groups()[::step] if pair else ("", "")
        rows.append(row._replace(cells=[*cells, longitude]))
    titles = [*table.titles[:k], "latitude", *table.titles[k + 1 :], "longitude"]
    note = f"{table.title(k)} was read as {', '.join(('latitude', 'longitude')[::step])}"
    return replace(table, rows=rows, titles=titles, columns=columns_of(titles), notes=[*table.notes, note])


def _order(table: Table, k: int) -> int:
    """Return 1 if the column's cells are latitude and longitude, -1 for the reverse order, and otherwise 0."""
    word = word_and_unit(table.title(k))[0]
    if not any(name.fullmatch(word) for name in (_LATITUDE_FIRST, _LONGITUDE_FIRST, _ANY_ORDER)):
        return 0
    pairs = [_PAIR.fullmatch(cell) for cell in table.column(k) if cell.lower() not in MISSING]
    texts = [pair.groups() for pair in pairs if pair]
    if not texts or len(texts) < len(pairs):
        return 0
    if _LONGITUDE_FIRST.fullmatch(word) or all(first[-1] in "EW" for first, _ in texts):
        return -1
    if _LATITUDE_FIRST.fullmatch(word) or all(first[-1] in "NS" for first, _ in texts):
        return 1
    # Maps and ISO 6709 put the latitude first. As metres, such values would be a tiny spot far from the origin.
    north, east = ([degrees_in(cell) or 0.0 for cell in axis] for axis in zip(*texts, strict=True))
    extent = max(max(north) - min(north), max(east) - min(east))
    is_site = extent < 0.5 and max(map(abs, north + east)) > max(1.0, 20 * extent)
    return int(is_site and max(map(abs, north)) <= 90 and max(map(abs, east)) <= 180)


def _may_have_links(table: Table, k: int) -> bool:
    """Whether columns other than the coordinates in column k may link nodes, which the coordinates then only describe."""
    if table.has("source", "target") or any(map(is_neighbour, table.titles[:_MOST_COLUMNS])):
        return True
    share_ids = not set(table.column(0)).isdisjoint(table.column(1)) and not table.has("time")
    return k > 1 and (share_ids or are_paired(table.titles))


def column_of_pairs(table: Table) -> int | None:
    """Return the only column that holds pairs of coordinates, or None. Two such columns may be the ends of links."""
    columns = range(min(_MOST_COLUMNS, len(table.rows[0].cells)))
    found = [k for k in columns if are_pairs(table.column(k)) and not is_neighbour(table.title(k))]
    return found[0] if len(found) == 1 else None


def are_pairs(cells: Iterable[str]) -> bool:
    """Whether the cells that have a value, at least one, are pairs of coordinates, perhaps in brackets."""
    matches = (_PAIR.fullmatch(cell[:100].strip("()[] ")) for cell in cells if cell.lower() not in MISSING)
    return next(matches, None) is not None and all(matches)
