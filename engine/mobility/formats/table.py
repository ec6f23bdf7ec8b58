"""Tables with a row for each place of a node: time, id, and x and y or latitude and longitude.

Nodes wait at their first place, and then go straight from one to the next. The rows may come in any order.
"""

from collections import Counter
from itertools import pairwise

from engine.core.errors import ScenarioError
from engine.mobility.formats.cooja import COOJA
from engine.mobility.formats.draft import Draft, Stop
from engine.mobility.formats.format import Format
from engine.mobility.formats.times import date_column, seconds_in, time_column
from engine.networks.formats.cells import is_name, number_in
from engine.networks.formats.format import SAMPLE, Content
from engine.networks.formats.tables.positions import places_in, positions_in, with_degrees, with_row_of_units
from engine.networks.formats.tables.table import Table, table_of

UNTITLED = {"time": 0, "id": 1, "x": 2, "y": 3}


def _columns(content: Content, table: Table) -> dict[str, int] | None:
    """Where time, id and the place are; None if the table does not say."""
    if not table.titles and not content.columns:
        return UNTITLED if content.is_chosen or _are_snapshots(table) else None
    time = table.columns.get("time") if content.columns else time_column(table.titles)
    if time is None or not (table.has("x", "y") or table.has("latitude", "longitude")):
        return None
    place = ("x", "y") if table.has("x", "y") else ("latitude", "longitude")
    columns = {"time": time} | {name: table.columns[name] for name in place}
    date = date_column(table.titles)
    if date is not None and date not in table.columns.values():
        columns["date"] = date
    ids = [table.columns[name] for name in ("id", "name") if table.has(name)]
    if not ids and not content.columns:  # such as `vehicle` or `bus_id`
        taken = {*table.columns.values(), *columns.values()}
        others = [k for k, title in enumerate(table.titles) if title and k not in taken]
        ids = others if len(others) == 1 else [k for k in others if table.titles[k].lower().endswith("id")]
    return columns | {"id": ids[0]} if ids else None


def _are_snapshots(table: Table) -> bool:
    """Without titles: time goes on in the first column, and the nodes of the first moment all come again."""
    rows = [row.cells for row in table.rows]
    if not rows or any(len(row) != 4 or not is_name(row[1]) or "." in row[1] for row in rows):
        return False
    if any(number_in(row[k]) is None for row in rows for k in (0, 2, 3)):
        return False
    counts = Counter(row[1] for row in rows)
    return (
        all(a <= b for a, b in pairwise(number_in(row[0]) or 0.0 for row in rows))
        and len({(row[0], row[1]) for row in rows}) == len(rows)
        and {row[1] for row in rows if row[0] == rows[0][0]} == set(counts)
        and min(counts.values()) > 1
        and (len(counts) > 1 or not rows[0][1].isdigit())
    )


def _found(content: Content) -> tuple[Table, dict[str, int]] | None:
    """The table and its columns, if the file is such a table."""
    try:
        table = table_of(content)
    except ScenarioError:
        return None
    columns = _columns(content, table)
    return None if columns is None or table.has("source", "target") else (table, columns)


def _recognises(content: Content) -> bool:
    return _found(content) is not None


def _is_certain(content: Content) -> bool:
    """Some node has several rows. Cooja's files often name their columns in a comment, and remain Cooja's."""
    if (found := _found(content)) is None:
        return False
    table, columns = found
    if not content.columns and (columns["id"], columns["time"]) == (0, 1) and COOJA.is_certain(content):
        return False
    ids = [row.cells[columns["id"]] for row in table.rows if len(row.cells) > columns["id"]]
    may_come_later = content.text.count("\n") >= SAMPLE
    return bool(content.columns) or may_come_later or len(set(ids)) < len(ids)


def _read(content: Content, draft: Draft) -> None:
    table = with_row_of_units(table_of(content))
    columns = _columns(content, table)
    if columns is None or not table.rows:
        found = ", ".join(content.columns or table.titles or (table.rows[0].cells if table.rows else ()))
        allowed = "rows of time, id, x and y (or latitude and longitude), named by a header or by --columns"
        raise ScenarioError(content.name, found[:60], allowed, "not a table of movements")
    draft.notes += table.notes
    if columns is UNTITLED:
        draft.notes.append("no header: the columns were read as time, id, x, y")
    cells = [table.cells(row, columns)["id"] for row in table.rows]
    ids = table.ids(cells)
    wheres = [table.where(row) for row in table.rows]
    nodes = draft.named([ids[cell] for cell in cells], wheres)
    times = seconds_in(table, columns, nodes, draft.notes)
    places = _places(content, table, columns, draft)
    for k in sorted(places, key=times.__getitem__):
        if nodes[k] not in draft.stops and times[k] > 0:
            draft.stop(nodes[k], Stop(0.0, *places[k]), wheres[k])
        draft.stop(nodes[k], Stop(times[k], *places[k]), wheres[k])
    if len(places) < len(table.rows):
        draft.notes.append(f"rows without a position left out: {len(table.rows) - len(places):,}")
    draft.notes += table.left_out(columns.values())


def _places(
    content: Content, table: Table, columns: dict[str, int], draft: Draft
) -> dict[int, tuple[float, float]]:
    """x and y in metres by the index of the row, for all rows that have a place."""
    if "x" in columns and not content.columns:
        columns = with_degrees(table, columns, bool(table.titles), draft.notes)
    if "x" in columns:
        return {k: (at[0], at[1]) for k, at in enumerate(positions_in(table, columns)) if at}
    places = {k: place for k, place in enumerate(places_in(table, columns)) if place}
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
