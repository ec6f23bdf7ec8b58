"""Tables of positions: id, x and y in metres and perhaps z, or latitude and longitude.

Without titles the numbers say what a column is: `12.5 3.1` is a place, as ns-3 writes it, and `7 12.5 3.1` a node and its
place. There are no links, so the reader offers a range.
"""

import re
from dataclasses import replace
from itertools import chain
from operator import add

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import (
    MISSING,
    as_cell,
    degrees_in,
    listed_in,
    metres_in,
    number_in,
)
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.geography import Place
from engine.networks.formats.parsed_table import Row, Table, cells_of, once
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.unit_names import ANGLES, LENGTHS, unit_of_axis
from engine.networks.formats.units import scales_of, stated_unit
from engine.networks.network import Network

NO_IDS = "no column of ids: the nodes count from 0"
_AXES = ("x", "y", "z")
_DEGREES = {"latitude": (-90, 90), "longitude": (-180, 360)}  # maps of the Pacific count to 360
_FINER = (  # a unit, alone or after the name of an axis
    re.compile(r"(?i)((lat|lo?n)[a-z]*)?[\W_]*(min(ute[sn]?)?|['′])\W*"),
    re.compile(r"(?i)((lat|lo?n)[a-z]*)?[\W_]*(se[ck](onds?|unden)?|[\"″])\W*"),
)
_WHOLE = re.compile(r"[+-]?\d+(\.0)?")
_THOUSANDS = re.compile(r"[+-]?[1-9]\d{0,2}[.,]\d{3}")


def untitled_columns(table: Table) -> tuple[str, ...] | None:
    """What the columns are if the rows are positions; None where they cannot be."""
    first, widths = table.column(0), {len(row.cells) for row in table.rows}
    width = widths.pop() if len(widths) == 1 else 0
    if width not in (2, 3, 4) or any(None in map(degrees_in, row.cells[1:]) for row in table.rows):
        return None
    are_numbers = None not in map(degrees_in, first)
    are_ids = not are_numbers or all(map(str.isdigit, first)) or (width == 4 and table.is_counted(0))
    if width > 2 and are_ids and len(set(first)) == len(first):
        return ("id", *_AXES[: width - 1])
    return _AXES[:width] if are_numbers and width < 4 else None


def position_readings(table: Table, columns: tuple[str, ...]) -> list[Reading]:
    """The readings of positions whose columns have no known names. Degrees may come in either order."""
    before, orders = columns[: columns.index("x")], (tuple(_DEGREES), ("longitude", "latitude"), ("x", "y"))
    try:
        known = with_degrees(table, {name: k for k, name in enumerate(columns)}, bool(table.titles), [])
    except ScenarioError as error:
        return [Reading("csv", Fit.DOUBTFUL, before + axes, doubt=error) for axes in orders]
    offered = [Reading("csv", Fit.POSSIBLE, before + axes) for axes in orders[2 * ("x" in known) :]]
    return offered if table.titles else [Reading("csv")]


def read_positions(content: Content) -> NetworkFile:
    """Nodes in metres, and the offer of a range."""
    table = with_row_of_units(table_of(content))
    draft = Draft(notes=list(table.notes))
    columns = _columns(content, table, draft.notes)
    rows = [(row, table.cells(row, columns)) for row in table.rows]
    ids = table.ids((cells["id"] for _, cells in rows if "id" in cells), draft.notes)
    positions = positions_in(table, columns) if "x" in columns else [[] for _ in rows]
    places = [None for _ in rows] if "x" in columns else places_in(table, columns)
    for number, (row, cells) in enumerate(rows):
        node = ids[cells["id"]] if "id" in cells else str(number)
        draft.node(node, table.where(row), cells.get("name"), positions[number], places[number])
    for node, (row, cells) in zip(draft.ids, rows, strict=True):
        for end in [cell] if (cell := cells.get("target", "")) in ids else listed_in(cell):
            if (other := ids.get(end, end.removesuffix(".0"))) in draft.nodes:
                draft.link(node, other, table.where(row))
            draft.without_end += other not in draft.nodes
    degrees = (columns[name] for name in _DEGREES if name in columns)
    finer = [*chain(*_finer_columns(table, *degrees).values())]
    draft.notes += [f"added to the degrees: {', '.join(map(table.title, finer))}"] * bool(finer)
    draft.notes += table.left_out([*columns.values(), *finer])
    found = draft.finish("csv", content.name, positions_only=not draft.links)
    return replace(found, read_as=table.read_as("positions", columns), lacks_ids="id" not in columns)


def positions_in(table: Table, columns: dict[str, int]) -> list[list[float]]:
    """For each row x, y and perhaps z in metres; nothing where it has no place. Raises ScenarioError."""
    scales = scales_of(table, {axis: columns[axis] for axis in _AXES if axis in columns}, LENGTHS)
    _check_decimal_marks(table, [(row, row.cells[columns[axis]]) for row in table.rows for axis in scales])
    positions = []
    for row in table.rows:
        is_placed = not all(row.cells[columns[axis]].lower() in MISSING for axis in "xy")
        axes = [axis for axis in scales if is_placed and (axis != "z" or row.cells[columns["z"]])]
        positions.append([_metres(table, row, columns[axis], scales[axis]) for axis in axes])
    return positions


def places_in(table: Table, columns: dict[str, int]) -> list[Place | None]:
    """For each row latitude and longitude in degrees; None where it has no place. Raises ScenarioError."""
    scales = scales_of(table, {name: columns[name] for name in _DEGREES}, ANGLES)
    return [_place(table, row, columns, scales) for row in table.rows]


def with_row_of_units(table: Table) -> Table:
    """The table with the unit that a column or the caption states."""
    return replace(table, **stated_unit(table))


def is_in_metres(title: str) -> bool:
    """Whether the title of an axis names no other unit."""
    return LENGTHS.get(unit_of_axis(title) or "m") == 1


def _columns(content: Content, table: Table, notes: list[str]) -> dict[str, int]:
    """The columns that are read."""
    known = dict(table.columns)
    if not table.is_placed:
        names = () if content.columns or table.has("source", "target") else untitled_columns(table)
        if not names:
            found = ", ".join(content.columns or table.titles or (table.rows[0].cells if table.rows else ()))
            allowed = "x and y, or latitude and longitude, by a header or by --columns; or --format edgelist"
            raise ScenarioError(content.name, found[:60], allowed, "not a table of positions")
        known = {name: k for k, name in enumerate(names)}
    if "x" in known and "y" in known and not content.columns:
        known = with_degrees(table, known, table.is_placed, notes)
    place = _AXES if "x" in known and "y" in known else tuple(_DEGREES)
    roles = ("id", "name", "unit", *place, "target" if content.columns else "")
    columns = {name: column for name, column in known.items() if name in roles}
    if "id" not in columns and "name" in columns:
        columns["id"] = columns.pop("name")
    if table.is_placed and "id" not in columns:
        first = set() if table.has_times(0) else set(table.column(0)) - {""}
        if 0 not in known.values() and len(first) == len(table.rows) and not content.columns:
            columns["id"] = 0
        elif table.left_out(columns.values()):
            notes.append(NO_IDS)
    return columns


def with_degrees(table: Table, known: dict[str, int], is_titled: bool, notes: list[str]) -> dict[str, int]:
    """The columns, with longitude and latitude for x and y where those are degrees, as maps export them."""
    x, y = known["x"], known["y"]
    unit = (unit_of_axis(table.title(x)) if is_titled else "") or table.unit
    rows = [row.cells for row in table.rows if len(row.cells) > max(x, y)]
    xs, ys = ([v for row in rows if (v := degrees_in(row[column])) is not None] for column in (x, y))
    if (unit and unit not in ANGLES) or not xs or not ys:
        return known
    far_x, far_y = max(map(abs, xs)), max(map(abs, ys))
    if max(far_x, far_y) > 180 or min(far_x, far_y) > 90:
        return known
    extent = max(max(xs) - min(xs), max(ys) - min(ys))
    is_marked = unit in ANGLES or any("°" in row[x] for row in rows)
    # All nodes within a hand's breadth, yet metres from the origin: that is a site on a map.
    if not is_marked and not (0 < extent < 0.5 and max(far_x, far_y) > max(1.0, 20 * extent)):
        is_fine = any(re.search(r"[.,]\d{4}", row[x]) for row in rows)
        if is_titled and max(far_x, far_y) > 1 and (is_fine or 0 < 20 * extent < max(far_x, far_y)):
            notes.append("x and y were read as metres; call them longitude and latitude if they are degrees")
        return known
    if not is_titled and max(far_x, far_y) <= 90:
        allowed = "a header or --columns with latitude and longitude, or with x and y for metres"
        raise table.error(table.rows[0], allowed, "degrees without a header")
    east, north = (y, x) if far_y > 90 else (x, y)
    notes.append(f"degrees: {table.title(east)} was read as longitude, {table.title(north)} as latitude")
    others = {name: column for name, column in known.items() if name not in _AXES}
    return {"longitude": east, "latitude": north} | others


def _check_decimal_marks(table: Table, cells: list[tuple[Row, str]]) -> None:
    """Raises ScenarioError for `1,234` or `1.234` where the mark may divide thousands."""
    for mark, other in (",.", ".,"):
        marked = [(row, cell) for row, cell in cells if mark in cell and other not in cell]
        is_rival = table.divider == mark or any(other in cell for _, cell in cells)
        is_pasted = table.divider == "\t" and all(cell.lstrip("+-")[1:2] == mark for _, cell in marked)
        if (table.divider, mark) == (";", ".") or is_pasted:  # 950 beside 1.050, as from a spreadsheet
            is_rival |= max((len(cell) for _, cell in cells if cell.isdigit()), default=0) == 3
        if marked and is_rival and all(_THOUSANDS.fullmatch(cell) for _, cell in marked):
            row, cell = marked[0]
            allowed = f"{cell.replace(mark, '')} or {cell.replace(mark, '.')}0"
            problem = "ambiguous: a thousands separator or a decimal separator"
            raise ScenarioError(table.where(row), cell, allowed, problem)


def _metres(table: Table, row: Row, column: int, scale: float) -> float:
    metres = metres_in(row.cells[column], scale)
    if metres is None:
        where = f"{table.where(row)}, {table.title(column)}"
        raise ScenarioError(where, row.cells[column][:60], "metres, such as 12.5", "not a number")
    return metres


@once
def _finer_columns(table: Table, *degrees: int) -> dict[int, range]:
    """For the columns of whole degrees, the columns of minutes and perhaps of seconds that follow on both axes."""
    are_whole = (_WHOLE.fullmatch(c) or c in MISSING for k in degrees for c in cells_of(table, k))
    count = 0
    for name in _FINER if all(are_whole) else ():
        if not all(name.fullmatch(table.title(k + count + 1)) for k in degrees):
            break
        count += 1
    return {k: range(k + 1, k + 1 + count) for k in degrees}


def _place(table: Table, row: Row, columns: dict[str, int], scales: dict[str, float]) -> Place | None:
    """None where the row gives none. Many programs write 0, 0 for unknown."""
    angles = []
    for name, (least, most) in _DEGREES.items():
        cell = row.cells[columns[name]]
        if cell.lower() in MISSING:
            return None
        angle = degrees_in(cell) if scales[name] == 1 else number_in(cell)
        finer = _finer_columns(table, columns["latitude"], columns["longitude"])[columns[name]]
        if finer and angle is not None:
            parts = [cell, *("".join(row.cells[k : k + 1]) or "0" for k in finer)]
            angle = degrees_in(cell := "".join(map(add, parts, "°'\"")))
        if angle is None or not least <= angle * scales[name] <= most:
            where = f"{table.where(row)}, {table.title(columns[name])}"
            allowed = f"degrees from {least} to {most}, such as 48.1"
            raise ScenarioError(where, cell[:60], allowed, f"not a {name}")
        after = row.cells[columns[name] + 1 + len(finer) :][:1]
        is_opposite = after == ["S" if name == "latitude" else "W"]  # as in NMEA
        angles.append((-abs(angle) if is_opposite else angle) * scales[name])
    north, east = angles
    return (north, east - 360 if east > 180 else east) if any(angles) else None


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
