"""Tables of positions: id, x and y in metres and perhaps z, or latitude and longitude.

Without titles the numbers say what a column is: `12.5 3.1` is a place, as ns-3 writes it, and `7 12.5 3.1` a node and its
place. There are no links, so the reader offers a range.
"""

import re

from engine.core.errors import ScenarioError
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, UnclearFormat
from engine.networks.formats.geography import Place
from engine.networks.formats.tables.cells import METRES, as_cell, degrees_in, metres_in
from engine.networks.formats.tables.rows import Row
from engine.networks.formats.tables.table import Table, table_of
from engine.networks.formats.tables.titles import word_and_unit
from engine.networks.network import Network

_AXES = ("x", "y", "z")
_DEGREES = {"latitude": 90, "longitude": 180}
_UNKNOWN = ("", "-", "na", "n/a", "nan", "null", "none")
_THOUSANDS = re.compile(r"[+-]?[1-9]\d{0,2}[.,]\d{3}")


def untitled_columns(table: Table) -> tuple[str, ...] | None:
    """What the columns are if the rows are positions; None where they cannot be."""
    rows = [row.cells for row in table.rows]
    width = len(rows[0]) if rows else 0
    if width not in (2, 3, 4) or any(len(row) != width for row in rows):
        return None
    if any(degrees_in(cell) is None for row in rows for cell in row[1:]):
        return None
    first = [row[0] for row in rows]
    are_numbers = all(degrees_in(cell) is not None for cell in first)
    is_counted = [degrees_in(cell) for cell in first] in ([*range(len(rows))], [*range(1, len(rows) + 1)])
    are_ids = not are_numbers or all(cell.isdigit() for cell in first) or (width == 4 and is_counted)
    if width > 2 and are_ids and len(set(first)) == len(first):
        return ("id", *_AXES[: width - 1])
    return _AXES[:width] if are_numbers and width < 4 else None


def read_positions(content: Content) -> NetworkFile:
    """Nodes in metres, and the offer of a range."""
    table = table_of(content)
    draft = Draft(notes=list(table.notes))
    columns = _columns(content, table, draft.notes)
    rows = [(row, table.cells(row, columns)) for row in table.rows]
    ids = table.ids(cells["id"] for _, cells in rows if "id" in cells)
    scales = {axis: _scale(table, columns[axis]) for axis in _AXES if axis in columns}
    _check_decimal_marks(table, [(row, cells[axis]) for row, cells in rows for axis in scales])
    for number, (row, cells) in enumerate(rows):
        node = ids[cells["id"]] if "id" in cells else str(number)
        is_placed = bool(scales) and not all(cells[axis].lower() in _UNKNOWN for axis in "xy")
        axes = [axis for axis in scales if is_placed and (axis != "z" or cells["z"])]
        position = [_metres(table, row, columns[axis], scales[axis]) for axis in axes]
        place = None if scales else _place(table, row, columns)
        draft.node(node, table.where(row), cells.get("name"), position, place)
    draft.notes += table.left_out(columns.values())
    return draft.finish("csv", content.name, positions_only=True)


def _columns(content: Content, table: Table, notes: list[str]) -> dict[str, int]:
    """The columns that are read."""
    known = dict(table.columns)
    is_told = table.has("x", "y") or table.has(*_DEGREES)
    if not is_told:
        names = None if content.columns else untitled_columns(table)
        if names is None:
            found = ", ".join(content.columns or table.titles or (table.rows[0].cells if table.rows else ()))
            allowed = "columns called x and y, or latitude and longitude, by titles or by --columns"
            raise ScenarioError(content.name, found[:60], allowed, "not a table of positions")
        known = {name: k for k, name in enumerate(names)}
        notes.append(f"no titles: the columns were read as {', '.join(names)}")
    if "x" in known and "y" in known and not content.columns:
        known = _with_degrees(table, known, is_told, notes)
    place = _AXES if "x" in known and "y" in known else tuple(_DEGREES)
    columns = {name: column for name, column in known.items() if name in ("id", "name", *place)}
    if "id" not in columns and "name" in columns:
        columns["id"] = columns.pop("name")
    if is_told and "id" not in columns:
        first = {row.cells[0] for row in table.rows} - {""}
        if 0 not in known.values() and len(first) == len(table.rows) and not content.columns:
            columns["id"] = 0
            notes.append(f"the ids are those of {table.title(0)}")
        elif table.left_out(columns.values()):
            notes.append("no column of ids: the nodes count from 0")
    return columns


def _with_degrees(table: Table, known: dict[str, int], is_titled: bool, notes: list[str]) -> dict[str, int]:
    """The columns, with longitude and latitude for x and y where those are degrees, as maps export them."""
    x, y = known["x"], known["y"]
    unit = word_and_unit(table.title(x))[1] if is_titled else ""
    rows = [row.cells for row in table.rows if len(row.cells) > max(x, y)]
    xs, ys = ([v for row in rows if (v := degrees_in(row[column])) is not None] for column in (x, y))
    if unit in METRES or not xs or not ys:
        return known
    far_x, far_y = max(map(abs, xs)), max(map(abs, ys))
    if max(far_x, far_y) > 180 or min(far_x, far_y) > 90:
        return known
    extent = max(max(xs) - min(xs), max(ys) - min(ys))
    is_marked = unit == "deg" or any("°" in row[x] for row in rows)
    # All nodes within a hand's breadth, yet metres from the origin: that is a site on a map.
    if not is_marked and not (0 < extent < 0.5 and max(far_x, far_y) > max(1.0, 20 * extent)):
        if is_titled and max(far_x, far_y) > 1 and any(re.search(r"[.,]\d{4}", row[x]) for row in rows):
            notes.append("x and y were read as metres; call them longitude and latitude if they are degrees")
        return known
    if not is_titled and max(far_x, far_y) <= 90:
        allowed = (
            "titles, or --columns, that say which is latitude and which longitude, or x and y for metres"
        )
        row = table.rows[0]
        raise UnclearFormat(
            table.where(row), " ".join(row.cells)[:60], allowed, "degrees without titles", ["csv"]
        )
    east, north = (y, x) if far_y > 90 else (x, y)
    notes.append(f"degrees: {table.title(east)} was read as longitude, {table.title(north)} as latitude")
    others = {name: column for name, column in known.items() if name not in _AXES}
    return {"longitude": east, "latitude": north} | others


def _scale(table: Table, column: int) -> float:
    """The metres in the unit that the title names."""
    unit = word_and_unit(table.title(column))[1]
    return METRES.get(unit, 1.0)


def _check_decimal_marks(table: Table, cells: list[tuple[Row, str]]) -> None:
    """Raises ScenarioError for `1,234` or `1.234` where the mark may divide thousands."""
    for mark, other in (",.", ".,"):
        marked = [(row, cell) for row, cell in cells if mark in cell and other not in cell]
        is_rival = table.divider == mark or any(other in cell for _, cell in cells)
        if marked and is_rival and all(_THOUSANDS.fullmatch(cell) for _, cell in marked):
            row, cell = marked[0]
            allowed = f"{cell.replace(mark, '')} or {cell.replace(mark, '.')}0"
            raise ScenarioError(table.where(row), cell, allowed, "thousands or a fraction")


def _metres(table: Table, row: Row, column: int, scale: float) -> float:
    metres = metres_in(row.cells[column], scale)
    if metres is None:
        where = f"{table.where(row)}, {table.title(column)}"
        raise ScenarioError(where, row.cells[column][:60], "metres, such as 12.5", "not a number")
    return metres


def _place(table: Table, row: Row, columns: dict[str, int]) -> Place | None:
    """None where the row gives none. Many programs write 0, 0 for unknown."""
    angles = []
    for name, most in _DEGREES.items():
        cell = row.cells[columns[name]]
        if cell.lower() in _UNKNOWN:
            return None
        angle = degrees_in(cell)
        if angle is None or abs(angle) > most:
            where = f"{table.where(row)}, {table.title(columns[name])}"
            raise ScenarioError(where, cell[:60], f"degrees within ±{most}, such as 48.1", f"not a {name}")
        angles.append(angle)
    return (angles[0], angles[1]) if any(angles) else None


def write_positions(network: Network) -> str:
    """A row a node. Raises ScenarioError where the links follow from no range."""
    if network.range_m is None:
        allowed = "another format; CSV keeps positions only"
        raise ScenarioError("format", "csv", allowed, "these links follow from no range")
    rows = ["id,x_m,y_m,z_m" if network.z is not None else "id,x_m,y_m"]
    for i, node in enumerate(network.ids):
        z = f",{network.z[i]!r}" if network.z is not None else ""
        rows.append(f"{as_cell(node)},{network.x[i]!r},{network.y[i]!r}{z}")
    return "\n".join([*rows, ""])
