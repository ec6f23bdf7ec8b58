"""Reads the coordinates in a table of positions or movements, and converts them to metres or degrees."""

import re
from dataclasses import replace
from operator import add, itemgetter
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE
from engine.networks.formats.cells import MISSING, degrees_in, metres_in, number_in
from engine.networks.formats.geography import NOT_AS_DEGREES, check_not_degrees, extent_of, is_site
from engine.networks.formats.parsed_table import Row, Table, cells_of, once
from engine.networks.formats.scales import caption_of
from engine.networks.formats.unit_names import ANGLES, LENGTHS, unit_of_axis
from engine.networks.geo_origin import Place

AXES = ("x", "y", "z")
DEGREES = {"latitude": (-90, 90), "longitude": (-180, 360)}  # maps of the Pacific count to 360
_FINER = (  # a unit, alone or after the name of an axis
    re.compile(r"(?i)((lat|lo?n)[a-z]*)?[\W_]*(min(ute[sn]?)?|['′])\W*"),
    re.compile(r"(?i)((lat|lo?n)[a-z]*)?[\W_]*(se[ck](onds?|unden)?|[\"″])\W*"),
)
_WHOLE = re.compile(r"[+-]?\d+(\.0)?")
_THOUSANDS = re.compile(r"[+-]?[1-9]\d{0,2}[.,]\d{3}")
_STATED = re.compile(  # `coordinates are in cm`, `unit: km`, `x and y [ft]`, `# in mm`
    r"(?m)(?:\b(?:coord|koord|pos|locat|dist|dimension|measure|unit|einheit|values|angabe|werte|all\b|y\b)\w*+|^\W*+in)"
    r"[^\w\n]++(?:(?:are|is|given|in|of|the|nodes?)\W+)*+(?=(\w+))"
)


def positions_in(table: Table, columns: dict[str, int]) -> list[list[float]]:
    """Return x, y and perhaps z in metres for each row; an empty list if it has no position. Raises ScenarioError."""
    metres_per_unit = _scales(table, {axis: columns[axis] for axis in AXES if axis in columns}, LENGTHS)
    _check_decimal_marks(
        table, [(row, row.cells[columns[axis]]) for row in table.rows for axis in metres_per_unit]
    )
    positions = []
    for row in table.rows:
        has_position = not all(row.cells[columns[axis]].lower() in MISSING for axis in "xy")
        # A row without x and y gets no coordinates, and an empty z is left out.
        axes = [axis for axis in metres_per_unit if has_position and (axis != "z" or row.cells[columns["z"]])]
        positions.append([_metres(table, row, columns[axis], metres_per_unit[axis]) for axis in axes])
    return positions


def places_in(table: Table, columns: dict[str, int]) -> list[Place | None]:
    """Return the latitude and longitude of each row in degrees; None if it has no position. Raises ScenarioError."""
    scales = _scales(table, {name: columns[name] for name in DEGREES}, ANGLES)
    return [_place(table, row, columns, scales) for row in table.rows]


def with_row_of_units(table: Table) -> Table:
    """Return the table with `unit` set to the unit of x and y, if a column of units or the caption states it.

    Raises ScenarioError if such a column has different units in different rows.
    """
    if "latitude" in table.columns and "x" not in table.columns:
        return table
    used_columns = table.columns.values()
    # Look for an unused column in which every cell is a unit of length, such as `cm`.
    for k, unit in enumerate(table.rows[0].cells[:40] if table.titles and table.rows else ()):
        if unit not in LENGTHS or k in used_columns or not set(table.column(k)).issubset(LENGTHS):
            continue
        # A unit after an unrelated numeric column, as in `height,unit`, says nothing about x.
        if k == 0 or k - 1 in used_columns or not table.is_numeric(k - 1):
            if len(set(table.column(k))) > 1:
                raise table.error(None, "the same unit in all rows, or values such as 5 cm", "several units")
            notes = [*table.notes, f"positions were read in {unit}, as {table.title(k)} says"]
            return replace(table, unit=unit, columns=table.columns | {"unit": k}, notes=notes)
    # Otherwise the text above the table may state one unit. There, "in" is a preposition and does not mean inches.
    caption_units = set(_STATED.findall(caption_of(table))).intersection(LENGTHS) - {"in"}
    notes = [f"positions were read in {unit}, as the text above the table says" for unit in caption_units]
    return (
        replace(table, unit=caption_units.pop(), notes=table.notes + notes)
        if len(caption_units) == 1
        else table
    )


def is_in_metres(title: str) -> bool:
    """Return whether the name of an axis states metres or no unit."""
    return LENGTHS.get(unit_of_axis(title) or "m") == 1


def with_degrees(table: Table, known: dict[str, int], is_titled: bool, notes: list[str]) -> dict[str, int]:
    """Return `known` (column index by role), with x and y renamed to longitude and latitude if they hold degrees.

    `is_titled` says that the table has a header. An explanation for the user is appended to `notes`.

    Raises ScenarioError if a table without a header has degrees in an unknown order, or if the unit is unclear.

    >>> sites = table("x,y", "11.502,48.101", "11.504,48.103")
    >>> with_degrees(sites, sites.columns, True, [])
    {'longitude': 0, 'latitude': 1}
    """
    x, y = known["x"], known["y"]
    unit = (unit_of_axis(table.title(x)) if is_titled else "") or table.unit
    area = _area_in_degrees(table, x, y) if unit in ("", *ANGLES) else None
    if area is None:
        return known
    # The values are within the range of degrees, but without further evidence they are taken as metres.
    if not (unit or area.has_degree_sign or is_site(area.extent, area.distance)):
        allowed = "columns called longitude and latitude for degrees, or x_m and y_m for metres"
        check_not_degrees(area.points, table.name, allowed)
        if is_titled and area.resembles_degrees:
            notes.append(NOT_AS_DEGREES)
        return known
    return _as_degrees(table, known, area, is_titled, notes)


class _Area(NamedTuple):
    """The area that two columns cover: their largest absolute values, the longer side, the cells of x, and the points."""

    far_x: float
    far_y: float
    extent: float
    cells: list[str]
    points: list[tuple[float, float]]

    @property
    def distance(self) -> float:
        """How far the area reaches from the origin along either axis."""
        return max(self.far_x, self.far_y)

    @property
    def has_degree_sign(self) -> bool:
        return any("°" in cell for cell in self.cells)

    @property
    def resembles_degrees(self) -> bool:
        """Whether many decimals or a small, distant area justify a note that the metres may be degrees.

        >>> _area_in_degrees(table("x,y", "11.5021,48.1", "13.4049,52.5"), 0, 1).resembles_degrees
        True
        """
        decimals = 3 if 0 < 3 * self.extent < self.distance else 4  # towns lie far from the origin
        is_precise = any(re.search(rf"[.,]\d{{{decimals}}}", cell) for cell in self.cells)
        return self.distance > 1 and (is_precise or 0 < 20 * self.extent < self.distance)


def _area_in_degrees(table: Table, x: int, y: int) -> _Area | None:
    """Return the area of the two columns, or None if their values cannot be a longitude and a latitude."""
    rows = [row.cells for row in table.rows if len(row.cells) > max(x, y)]
    pairs = ((degrees_in(row[x]), degrees_in(row[y])) for row in rows)
    points = [(east, north) for east, north in pairs if east is not None and north is not None]
    if not points:
        return None
    xs, ys = zip(*points, strict=True)
    far_x, far_y = max(map(abs, xs)), max(map(abs, ys))
    # Either column may be the longitude, which reaches 180; the other is then the latitude, which reaches 90.
    if max(far_x, far_y) > 180 or min(far_x, far_y) > 90:
        return None
    return _Area(far_x, far_y, extent_of(points), list(map(itemgetter(x), rows)), points)


def _as_degrees(
    table: Table, known: dict[str, int], area: _Area, is_titled: bool, notes: list[str]
) -> dict[str, int]:
    """Return `known` (column index by role) with x and y renamed to longitude and latitude, and note that in `notes`.

    x becomes the longitude, unless y exceeds 90 degrees and so cannot be a latitude. Raises ScenarioError if the table
    has no header (`is_titled`) and either column could be the latitude.
    """
    if not is_titled and area.distance <= 90:
        allowed = "a header or --columns with latitude and longitude, or with x and y for metres"
        raise table.error(table.rows[0], allowed, "degrees without a header")
    east, north = (known["y"], known["x"]) if area.far_y > 90 else (known["x"], known["y"])
    notes.append(f"degrees: {table.title(east)} was read as longitude, {table.title(north)} as latitude")
    others = {name: column for name, column in known.items() if name not in AXES}
    return {"longitude": east, "latitude": north} | others


@once
def finer_columns(table: Table, *degrees: int) -> dict[int, range]:
    """Return, for each column index in `degrees`, the following columns that hold its arc minutes and seconds.

    The ranges are empty unless all degrees are whole, and both latitude and longitude have such columns.
    """
    are_whole = (_WHOLE.fullmatch(c) or c in MISSING for k in degrees for c in cells_of(table, k))
    count = 0
    # The first pattern matches the name of a column of minutes, and the second that of a column of seconds.
    for pattern in _FINER if all(are_whole) else ():
        if not all(pattern.fullmatch(table.title(k + count + 1)) for k in degrees):
            break
        count += 1
    return {k: range(k + 1, k + 1 + count) for k in degrees}


def _scales(table: Table, axes: dict[str, int], units: dict[str, float]) -> dict[str, float]:
    """Return, for each axis, the factor that converts its cells to metres or degrees.

    `axes` has the column index by axis, and `units` (LENGTHS or ANGLES) has the factor of each unit. Raises
    ScenarioError if a unit is unknown, or if one axis is in a unit such as km while another states none.
    """
    header_units = {
        k: unit_of_axis(table.title(k)) or (table.unit if units is LENGTHS else "") for k in axes.values()
    }
    stated_units = {k: unit or _unit_in_cells(table.column(k)) for k, unit in header_units.items()}
    # This is a unit other than metres or degrees on one of the two horizontal axes, if there is such a unit.
    scaled_unit = next((unit for unit in [*stated_units.values()][:2] if units.get(unit, 1) != 1), "")
    for k, unit in header_units.items():
        if scaled_unit and not stated_units[k] and any(map(number_in, table.column(k))):
            allowed = f"a unit in each column name, such as {table.title(k)} ({scaled_unit})"
            raise ScenarioError(table.name, table.title(k), allowed, "ambiguous: only some axes have a unit")
        if unit and unit not in units:
            supported_units = (
                "m, km, cm, mm, in, ft, yd or mi"
                if units is LENGTHS
                else "deg or rad (negative for west and south)"
            )
            raise ScenarioError(
                table.name,
                table.title(k),
                f"a column name with {supported_units}, or with no unit",
                "unknown unit",
            )
    return {axis: units.get(header_units[k], 1.0) for axis, k in axes.items()}


def _unit_in_cells(cells: list[str]) -> str:
    """Return the unit after the number in a column's first cell, such as `cm` for `5 cm`, or ""."""
    found = re.search(r"(?<=[\d ])[a-z]+$", cells[0][:60]) if cells else None
    return found[0] if found else ""


def _check_decimal_marks(table: Table, cells: list[tuple[Row, str]]) -> None:
    """Raise ScenarioError if coordinates such as `1,234` or `1.234` may have a thousands separator.

    That is so if all cells with the mark have this form, and the table suggests that it is not the decimal mark.
    """
    for mark, other_mark in (",.", ".,"):
        marked = [(row, cell) for row, cell in cells if mark in cell and other_mark not in cell]
        # The mark is suspect if it is also the delimiter, or if other cells use the other mark.
        is_suspect = table.divider == mark or any(other_mark in cell for _, cell in cells)
        # Spreadsheets export with semicolons and paste with tabs, and keep their thousands separators. There, the mark
        # is also suspect if the longest plain integer has three digits.
        is_pasted = table.divider == "\t" and all(cell.lstrip("+-")[1:2] == mark for _, cell in marked)
        if (table.divider, mark) == (";", ".") or is_pasted:  # 950 beside 1.050, as from a spreadsheet
            is_suspect |= max((len(cell) for _, cell in cells if cell.isdigit()), default=0) == 3
        # A northing such as 5,247,130 shows that the mark separates thousands, perhaps also in the easting 465,210.
        is_suspect |= any(cell.count(mark) > 1 for _, cell in marked)
        marked = [(row, cell) for row, cell in marked if cell.count(mark) == 1]
        if marked and is_suspect and all(_THOUSANDS.fullmatch(cell) for _, cell in marked):
            row, cell = marked[0]
            allowed = f"{cell.replace(mark, '')} or {cell.replace(mark, '.')}0"
            problem = "ambiguous: a thousands separator or a decimal separator"
            raise ScenarioError(table.where(row), cell, allowed, problem)


def _metres(table: Table, row: Row, column: int, scale: float) -> float:
    """Return the length in a cell in metres. Raises ScenarioError."""
    metres = metres_in(row.cells[column], scale)
    if metres is None:
        where = f"{table.where(row)}, {table.title(column)}"
        raise ScenarioError(where, row.cells[column][:60], "metres, such as 12.5", "not a number")
    # The later checks of this limit could quote only the converted value.
    if abs(metres) > MAX_COORDINATE and metres != number_in(row.cells[column]):
        where, allowed = f"{table.where(row)}, {table.title(column)}", f"at most ±{MAX_COORDINATE:,.0f} m"
        raise ScenarioError(where, row.cells[column][:60], allowed, "not a coordinate")
    return metres


def _place(table: Table, row: Row, columns: dict[str, int], scales: dict[str, float]) -> Place | None:
    """Return the row's latitude and longitude in degrees, or None if they are missing or 0, 0. Raises ScenarioError.

    `columns` has the column index and `scales` the degrees per unit, both by "latitude" and "longitude".
    """
    angles = []
    for name, (least, most) in DEGREES.items():
        cell = row.cells[columns[name]]
        if cell.lower() in MISSING:
            return None
        angle = degrees_in(cell) if scales[name] == 1 else number_in(cell)
        # Further columns may hold arc minutes and seconds. They are joined with the degrees, as in 48°6'4".
        arc_columns = finer_columns(table, columns["latitude"], columns["longitude"])[columns[name]]
        if arc_columns and angle is not None:
            parts = [cell, *(row.at(k) or "0" for k in arc_columns)]
            angle = degrees_in(cell := "".join(map(add, parts, "°'\"")))
        if angle is None or not least <= angle * scales[name] <= most:
            where = f"{table.where(row)}, {table.title(columns[name])}"
            allowed = f"degrees from {least} to {most}, such as 48.1"
            raise ScenarioError(where, cell[:60], allowed, f"not a {name}")
        # The next column may name the hemisphere.
        next_cell = row.at(columns[name] + 1 + len(arc_columns))
        is_south_or_west = next_cell == ("S" if name == "latitude" else "W")  # as in NMEA
        angles.append((-abs(angle) if is_south_or_west else angle) * scales[name])
    north, east = angles
    # Longitudes that count to 360 are brought into the range from -180 to 180.
    return (north, east - 360 if east > 180 else east) if any(angles) else None
