"""Reads tables of movements: each row has a time, an id, and either x and y or a latitude and a longitude.

A node waits at its first position, and then moves straight from each position to the next. The rows may be in any order.
"""

from collections import Counter
from collections.abc import Sequence

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TIME_S
from engine.mobility.formats.cooja import COOJA
from engine.mobility.formats.draft import Draft, Stop
from engine.mobility.formats.format import Format
from engine.mobility.formats.tracks import tracks_in
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.cells import is_name, number_in
from engine.networks.formats.coordinates import places_in, positions_in, with_degrees, with_row_of_units
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table, roles_at
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.times import date_column, moments_in, time_column

UNTITLED = {"time": 0, "id": 1, "x": 2, "y": 3}


def _columns(content: Content, table: Table) -> dict[str, int] | None:
    """Return the columns of the time, the id and the position, or None if the table does not say where they are."""
    # Without column names, assume time, id, x, y if the user chose this format or the values have that pattern.
    if not table.titles and not content.columns:
        return UNTITLED if content.is_chosen or _are_snapshots(table) else None
    # `content.columns` are the roles that the user gave to the columns. They take precedence over the header.
    time_index = table.columns.get("time") if content.columns else time_column(table.titles)
    if time_index is None or not table.is_placed:
        return None
    columns = _time_and_position(table, time_index)
    id_index = _id_column(table, columns, may_guess=not content.columns)
    return None if id_index is None else columns | {"id": id_index}


def _axes(columns: dict[str, int]) -> dict[str, int]:
    """Return the columns x and y, or else latitude and longitude."""
    names = ("x", "y") if "x" in columns and "y" in columns else ("latitude", "longitude")
    return {name: columns[name] for name in names}


def _time_and_position(table: Table, time: int) -> dict[str, int]:
    """Return the columns of the time and the axes, with those of the unit and the date if there are any."""
    columns = {"time": time} | _axes(table.columns)
    if table.has("unit"):
        columns["unit"] = table.columns["unit"]
    date = date_column(table.titles)
    if date is not None and date != time and date not in table.columns.values():
        columns["date"] = date
    return columns


def _id_column(table: Table, used: dict[str, int], may_guess: bool) -> int | None:
    """Return the column named as the id, or else the only remaining column, or the first whose name ends in `id`.

    >>> _id_column(table("time,speed,bus_id,x,y", "0,5,a,1,2"), {}, may_guess=True)
    2
    """
    named = table.columns.get("id", table.columns.get("name"))
    if named is not None or not may_guess:
        return named
    taken = {*table.columns.values(), *used.values()}
    others = [k for k, name in enumerate(table.titles) if name and k not in taken]
    if len(others) == 1:
        return others[0]
    return next((k for k in others if table.titles[k].lower().endswith("id")), None)


def _are_snapshots(table: Table) -> bool:
    """Return whether a table without a header is `time id x y`: time advances, and the first nodes all come again.

    >>> _are_snapshots(table("0 a 1 2", "0 b 3 4", "5 a 2 2", "5 b 4 4"))
    True
    """
    if not table.rows or not all(_is_waypoint(row.cells) for row in table.rows):
        return False
    time_cells, ids = table.column(0), table.column(1)
    times = [number_in(cell) or 0.0 for cell in time_cells]
    # The rows must be in time order, and no node may have two rows with the same time.
    if times != sorted(times) or len(set(zip(time_cells, ids, strict=True))) < len(ids):
        return False
    return _nodes_recur(time_cells, ids)


def _is_waypoint(cells: list[str]) -> bool:
    """Return whether the cells are a number, a name without a dot, and two numbers."""
    if len(cells) != 4:
        return False
    time, node, x, y = cells
    return is_name(node) and "." not in node and None not in map(number_in, (time, x, y))


def _nodes_recur(moments: list[str], ids: list[str]) -> bool:
    """Return whether every node is there at the first time and comes again. A single number may be no id at all."""
    counts = Counter(ids)
    initial_nodes = {node for moment, node in zip(moments, ids, strict=True) if moment == moments[0]}
    return (
        initial_nodes == set(counts)
        and min(counts.values()) > 1
        and (len(counts) > 1 or not ids[0].isdigit())
    )


def _recognises(content: Content) -> bool:
    """Return whether the file is a table in which the columns of time, id and position can be identified."""
    try:
        return _columns(content, table_of(content)) is not None
    except ScenarioError:
        return False


def _is_certain(content: Content) -> bool:
    """Return whether the header or the values show that the table holds movements, without asking the user."""
    return any(reading.fit >= Fit.BY_VALUES for reading in table_readings(content))


def table_readings(content: Content) -> list[Reading]:
    """Return a reading for each pair of a time column and an id column by which some node has several positions.

    >>> show(table_readings(content("k,who,x,y", "0,a,1,2", "0,b,3,4", "1,a,5,6", "1,b,7,8")))
    movement-table DOUBTFUL time,id,x,y
    """
    try:
        table = with_row_of_units(table_of(content))
    except ScenarioError:
        return []
    default_columns = _columns(content, table)
    if default_columns and _belongs_to_cooja(content, default_columns):
        return []
    # Other pairs of columns are tried only if the user has named no columns and the header names the coordinates.
    if content.columns or not _has_named_positions(table):
        return [Reading(TABLE.name)] if default_columns else []
    fits = tracks_in(table, default_columns)
    # If only the pair that the header names fits, the reading needs no explicit column roles.
    if default_columns and fits == {(default_columns["time"], default_columns["id"]): Fit.BY_HEADER}:
        return [Reading(TABLE.name, Fit.BY_HEADER)]
    return _as_readings(table, fits)


def _belongs_to_cooja(content: Content, columns: dict[str, int]) -> bool:
    """Return whether the file is Cooja's. Such files often name their columns in a comment."""
    # A Cooja file has the node in its first column and the time in its second.
    return (
        not content.columns
        and (columns["id"], columns["time"]) == (0, 1)
        and COOJA.is_certain(content.sample)
    )


def _has_named_positions(table: Table) -> bool:
    """Return whether the header names the axes, and every row has all named columns."""
    return table.is_placed and all(len(row.cells) > max(table.columns.values()) for row in table.rows)


def _as_readings(table: Table, tracks: dict[tuple[int, int], Fit]) -> list[Reading]:
    """Return an interpretation as movements for each (time column, id column) in `tracks`, which gives its fit."""
    # Columns called x and y may in fact hold longitudes and latitudes.
    axes = _axes(with_degrees(table, table.columns, True, []) if table.has("x", "y") else table.columns)
    # A doubtful reading carries the error that explains the ambiguity to the user.
    doubt = table.error(None, "", "ambiguous: the rows may be positions of mobile nodes")
    return [
        Reading(
            TABLE.name,
            fit,
            roles_at(time=time, id=node, **axes),
            doubt=doubt if fit == Fit.DOUBTFUL else None,
        )
        for (time, node), fit in tracks.items()
    ]


def _read(content: Content, draft: Draft) -> None:
    """Add a waypoint to the draft for each row of a table of times, ids and positions. Raises ScenarioError."""
    table = with_row_of_units(table_of(content))
    columns = _columns(content, table)
    if columns is None or not table.rows:
        raise _not_movements(content, table)
    draft.notes += table.notes
    if columns is UNTITLED:
        draft.notes.append("no header: the columns were read as time, id, x, y")
    id_cells = [table.cells(row, columns)["id"] for row in table.rows]
    id_by_cell = table.ids(id_cells, draft.notes)
    node_indices = draft.named([id_by_cell[cell] for cell in id_cells], list(map(table.where, table.rows)))
    moments = moments_in(table, columns, node_indices, draft.notes)
    positions = _positions(content, table, columns, draft)
    moments.check_range(MAX_TIME_S, positions)
    _add_waypoints(table, node_indices, moments.seconds, positions, draft)
    draft.notes += table.left_out(columns.values())
    draft.read_as = table.read_as("movements", columns)


def _not_movements(content: Content, table: Table) -> ScenarioError:
    column_names = ", ".join(content.columns or table.titles or (table.rows[0].cells if table.rows else ()))
    allowed = "rows of time, id, x and y (or latitude and longitude), named by a header or by --columns"
    return ScenarioError(content.name, column_names[:60], allowed, "not a table of movements")


def _add_waypoints(
    table: Table,
    nodes: list[int],
    times: Sequence[float],
    positions: dict[int, tuple[float, float]],
    draft: Draft,
) -> None:
    """Add the rows that have a position, in time order. Each node waits at its first position from second 0 on."""
    # `nodes`, `times` and `positions` are all indexed by the row.
    for row_index in sorted(positions, key=times.__getitem__):
        where = table.where(table.rows[row_index])
        if nodes[row_index] not in draft.stops and times[row_index] > 0:
            draft.stop(nodes[row_index], Stop(0.0, *positions[row_index]), where)
        draft.stop(nodes[row_index], Stop(times[row_index], *positions[row_index]), where)
    if len(positions) < len(table.rows):
        draft.notes.append(f"rows without a position left out: {len(table.rows) - len(positions):,}")


def _positions(
    content: Content, table: Table, columns: dict[str, int], draft: Draft
) -> dict[int, tuple[float, float]]:
    """Return x and y in metres by the index of the row, for all rows that have a position."""
    # Columns called x and y may in fact hold degrees, unless the user has named the columns.
    if "x" in columns and not content.columns:
        columns = with_degrees(table, columns, bool(table.titles), draft.notes)
    if "x" in columns:
        return {
            row_index: (position[0], position[1])
            for row_index, position in enumerate(positions_in(table, columns))
            if position
        }
    # Project latitudes and longitudes onto a flat map.
    places = {row_index: place for row_index, place in enumerate(places_in(table, columns)) if place}
    return dict(zip(places, draft.on_map(list(places.values()), content.name), strict=True)) if places else {}


TABLE = Format(
    "movement-table",
    "table of movements (time, id, x, y)",
    _recognises,
    _is_certain,
    _read,
    (".csv", ".tsv", ".xlsx"),
    has_columns=True,
)
