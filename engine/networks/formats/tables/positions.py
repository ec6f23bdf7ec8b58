"""Tables of positions: id, x and y in metres and perhaps z, or latitude and longitude.

Without titles the numbers say what a column is: `12.5 3.1` is a place, as ns-3 writes it, and `7 12.5 3.1` a node and its
place. There are no links, so the reader offers a range.
"""

from dataclasses import replace
from itertools import chain

from engine.core.deprecation import keep_names
from engine.core.errors import ScenarioError
from engine.networks.formats.cells import as_cell, degrees_in, listed_in
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.coordinates import (
    AXES,
    DEGREES,
    finer_columns,
    places_in,
    positions_in,
    with_degrees,
    with_row_of_units,
)
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.tables.table import table_of
from engine.networks.network import Network

NO_IDS = "no column of ids: the nodes count from 0"
keep_names(__name__, "engine.networks.formats.coordinates", "is_in_metres")


def untitled_columns(table: Table) -> tuple[str, ...] | None:
    """What the columns are if the rows are positions; None where they cannot be."""
    first, widths = table.column(0), {len(row.cells) for row in table.rows}
    width = widths.pop() if len(widths) == 1 else 0
    if width not in (2, 3, 4) or any(None in map(degrees_in, row.cells[1:]) for row in table.rows):
        return None
    are_numbers = None not in map(degrees_in, first)
    are_ids = not are_numbers or all(map(str.isdigit, first)) or (width == 4 and table.is_counted(0))
    if width > 2 and are_ids and len(set(first)) == len(first):
        return ("id", *AXES[: width - 1])
    return AXES[:width] if are_numbers and width < 4 else None


def position_readings(table: Table, columns: tuple[str, ...]) -> list[Reading]:
    """The readings of positions whose columns have no known names. Degrees may come in either order."""
    before, orders = columns[: columns.index("x")], (tuple(DEGREES), ("longitude", "latitude"), ("x", "y"))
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
    degrees = (columns[name] for name in DEGREES if name in columns)
    finer = [*chain(*finer_columns(table, *degrees).values())]
    draft.notes += [f"added to the degrees: {', '.join(map(table.title, finer))}"] * bool(finer)
    draft.notes += table.left_out([*columns.values(), *finer])
    found = draft.finish("csv", content.name, positions_only=not draft.links)
    return replace(found, read_as=table.read_as("positions", columns), lacks_ids="id" not in columns)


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
    place = AXES if "x" in known and "y" in known else tuple(DEGREES)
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
