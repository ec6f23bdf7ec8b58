"""Tables with a row for each place of a node: time, id, and x and y or latitude and longitude.

Nodes wait at their first place, and then go straight from one to the next. The rows may come in any order.
"""

import re
from collections import Counter
from itertools import pairwise, product

from engine.core.errors import ScenarioError
from engine.mobility.formats.cooja import COOJA
from engine.mobility.formats.draft import Draft, Stop
from engine.mobility.formats.format import Format
from engine.networks.formats.cells import are_alike, is_name, number_in
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.coordinates import places_in, positions_in, with_degrees, with_row_of_units
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table, roles_at
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.times import date_column, seconds_in, time_column
from engine.networks.formats.titles import is_id, is_time, meaning_of

_STEP = re.compile(
    r"(?i)(sim.?|time.?)?(step|frame|tick|epoch|round|iter(ation)?|sample(?!s)|snapshot|cycle|sec(ond)?|milli(second)?|ms"
    r"|elapsed|clock|time)s?"
)
_OF_A_SITE = re.compile(
    r"(?i)(room|rack|cluster|role|kind|zone|level|ring|building|layer|sector)([\W_]?(id|no|nr|number))?"
)
UNTITLED = {"time": 0, "id": 1, "x": 2, "y": 3}
MOST_COLUMNS = 16
"""Times and ids are looked for in this many columns, if the header does not name them."""


def _columns(content: Content, table: Table) -> dict[str, int] | None:
    """Where time, id and the place are; None if the table does not say."""
    if not table.titles and not content.columns:
        return UNTITLED if content.is_chosen or _are_snapshots(table) else None
    time = table.columns.get("time") if content.columns else time_column(table.titles)
    if time is None or not table.is_placed:
        return None
    place = ("x", "y") if table.has("x", "y") else ("latitude", "longitude")
    columns = {"time": time} | {name: table.columns[name] for name in (*place, "unit") if table.has(name)}
    date = date_column(table.titles)
    if date is not None and date != time and date not in table.columns.values():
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


def _recognises(content: Content) -> bool:
    try:
        return _columns(content, table_of(content)) is not None
    except ScenarioError:
        return False


def _is_certain(content: Content) -> bool:
    return any(reading.fit >= Fit.BY_VALUES for reading in table_readings(content))


def table_readings(content: Content) -> list[Reading]:
    """A reading for each pair of a time column and an id column by which some node has several positions."""
    try:
        table = with_row_of_units(table_of(content))
    except ScenarioError:
        return []
    usual = _columns(content, table)
    if content.columns:
        return [Reading(TABLE.name)] if usual else []
    # Cooja's files often name their columns in a comment, and remain Cooja's.
    if usual and (usual["id"], usual["time"]) == (0, 1) and COOJA.is_certain(content.sample):
        return []
    if not table.is_placed or any(len(row.cells) <= max(table.columns.values()) for row in table.rows):
        return [Reading(TABLE.name)] if usual else []
    tracks = _tracks(table, usual)
    if usual and tracks == {(usual["time"], usual["id"]): Fit.BY_HEADER}:
        return [Reading(TABLE.name, Fit.BY_HEADER)]
    place = with_degrees(table, table.columns, True, []) if table.has("x", "y") else table.columns
    axes = {
        name: place[name]
        for name in (("x", "y") if "x" in place and "y" in place else ("latitude", "longitude"))
    }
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


def _tracks(table: Table, usual: dict[str, int] | None) -> dict[tuple[int, int], Fit]:
    """The evidence for each pair of a time column and an id column."""
    taken = {k for name, k in table.columns.items() if name not in ("id", "name", "time")}
    columns = {
        k: table.column(k)
        for k in range(len(table.titles))
        if k < MOST_COLUMNS or k in table.columns.values()
    }
    columns = {k: cells for k, cells in columns.items() if k not in taken and len(cells) == len(table.rows)}
    named = time_column(table.titles)
    times = [named] if named is not None else [k for k in columns if table.has_times(k)]
    counters = [k for k in columns if k not in times and not is_id(table.title(k)) and table.is_numeric(k)]
    repeated = [k for k, cells in columns.items() if k not in times and len(set(cells)) < len(cells)]
    own = [k for k in repeated if k in (table.columns.get("id"), table.columns.get("name"))]
    has_own_ids = table.has("id") and table.columns["id"] not in repeated
    found: dict[tuple[int, int], Fit] = {}
    clocks = times + counters if named is None else times
    for time, node in product(clocks, own if table.has("id") and not has_own_ids else repeated):
        moments, ids = table.column(time), columns[node]
        if time == node or any(t == time and are_alike(ids, columns[other]) for t, other in found):
            continue
        visits, is_named = len(set(zip(moments, ids, strict=True))), is_id(table.title(node))
        steps, nodes = len(set(moments)), len(set(ids))
        is_grid = visits == len(ids) == steps * nodes and nodes > 1
        is_usual = usual is not None and node == usual["id"]
        if node == table.columns.get("id") and time == named:
            found[time, node] = Fit.BY_HEADER
        elif visits < 0.9 * len(ids) or any("." in cell and number_in(cell) is not None for cell in ids[:20]):
            continue
        elif time in times and (is_named or is_grid or (is_usual and None in map(number_in, ids))):
            # Dates in no order, as in a column `last_seen`, usually describe static nodes.
            is_log = time == named or is_time(table.title(time)) or is_grid or _are_in_order(moments, ids)
            is_certain = is_log and (is_named or is_usual or not has_own_ids)
            if is_log or not has_own_ids:
                found[time, node] = Fit.BY_HEADER if is_certain else Fit.DOUBTFUL
        elif _STEP.fullmatch(table.title(time)) and nodes > 1 and _are_in_order(moments, ids, 1.5):
            found[time, node] = Fit.BY_VALUES if node == table.columns.get("id") else Fit.DOUBTFUL
        elif has_own_ids and time not in times and _are_attributes(table, time, node, is_grid):
            continue
        elif (
            nodes > 1
            and visits == len(ids) >= max(4, 0.75 * steps * nodes)
            and _are_in_order(moments, ids, 1.5)
        ):
            found[time, node] = Fit.DOUBTFUL  # snapshots, in which a few nodes may be missing
        elif has_own_ids and named is None:
            found |= {(time, node): Fit.DOUBTFUL} if is_grid and is_named else {}
        elif (is_named or nodes > 1) and (time in times if times else is_named or steps < len(moments)):
            found |= {(time, node): Fit.DOUBTFUL} if _are_in_order(moments, ids) else {}
    return found


def _are_attributes(table: Table, time: int, node: int, is_grid: bool) -> bool:
    """Whether two columns beside distinct ids describe static nodes, as `floor` and `room` do, and are not a log.

    In a log, either the column of nodes is named as an id, or the ids only number the rows and neither column has the
    name of an attribute. After the position, the two columns must also have a row for each pair of their values.
    """
    has_names = table.has("name") and table.is_key(table.columns["name"])
    if has_names or meaning_of(table.title(time)) == "attribute":
        return True
    if is_id(table.title(node)):
        return False
    is_after = max(time, node) > table.columns["x" if table.has("x", "y") else "latitude"]
    is_named = meaning_of(table.title(node)) == "attribute" or any(
        _OF_A_SITE.fullmatch(table.title(k)) for k in (time, node)
    )
    return is_named or (is_after and not is_grid) or not table.is_counted(table.columns["id"])


def _are_in_order(moments: list[str], ids: list[str], least: float = 2) -> bool:
    """Whether the rows are a log: the nodes have `least` rows or more on average, and time runs one way for each node."""
    latest: dict[str, tuple[float, str]] = {}
    directions = set()
    for cell, node in zip(moments, ids, strict=True):
        moment = number_in(cell) or 0.0, cell
        if node in latest:
            directions.add(moment >= latest[node])
        if len(directions) > 1:
            return False
        latest[node] = moment
    return least * len(latest) <= len(ids)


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
    ids = table.ids(cells, draft.notes)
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
    draft.read_as = table.read_as("movements", columns)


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
