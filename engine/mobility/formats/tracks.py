"""Finds the pairs of a time column and an id column by which a table of positions may be a log of mobile nodes."""

import re
from itertools import product

from engine.networks.formats.attempt import Fit
from engine.networks.formats.cells import are_alike, number_in
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.times import time_column
from engine.networks.formats.titles import is_id, is_time, meaning_of

_STEP = re.compile(
    r"(?i)(sim.?|time.?)?(step|frame|tick|epoch|round|iter(ation)?|sample(?!s)|snapshot|cycle|sec(ond)?|milli(second)?|ms"
    r"|elapsed|clock|time)s?"
)
_OF_A_SITE = re.compile(
    r"(?i)(room|rack|cluster|role|kind|zone|level|ring|building|layer|sector)([\W_]?(id|no|nr|number))?"
)
MOST_COLUMNS = 16
"""Times and ids are looked for in this many columns, if the header does not name them."""


def tracks_in(table: Table, usual: dict[str, int] | None) -> dict[tuple[int, int], Fit]:
    """Return how well each (time column, id column) pair fits the idea that the table logs mobile nodes.

    `usual` has the index of each role according to the header, or is None if the header does not name them all.

    >>> tracks_in(table("time,id,x,y", "0,a,1,2", "5,a,3,4"), None)
    {(0, 1): <Fit.BY_HEADER: 3>}
    """
    columns, fits = _Columns(table, usual), dict[tuple[int, int], Fit]()
    for time, node in product(columns.possible_times(), columns.possible_ids()):
        ids = table.column(node)
        # Skip a column that only repeats the ids of a column that was already accepted with this time column.
        if time == node or any(t == time and are_alike(ids, table.column(other)) for t, other in fits):
            continue  # the same nodes may have both ids and names
        if (fit := _evidence(_Log(columns, time, node))) is not None:
            fits[time, node] = fit
    return fits


class _Columns:
    """The columns of a table of positions that may hold times or ids.

    `times` are the column that is named as the time, or else the columns of dates. `repeated` are the other columns in
    which a value recurs. `has_own_ids` says that the column named as the id has no such repetition.
    """

    def __init__(self, table: Table, usual: dict[str, int] | None) -> None:
        self.table, self.usual_id = table, usual["id"] if usual else None
        self.free, self.named_time = _free_columns(table), time_column(table.titles)
        self.times = (
            list(filter(table.has_times, self.free)) if self.named_time is None else [self.named_time]
        )
        self.repeated = [k for k in self.free if k not in self.times and not table.is_key(k)]
        self.has_own_ids = table.has("id") and table.columns["id"] not in self.repeated

    def possible_times(self) -> list[int]:
        """Return the times and, if no column is named as the time, the numeric columns that may count steps."""
        if self.named_time is not None:
            return self.times
        others = (k for k in self.free if k not in self.times and not is_id(self.table.title(k)))
        return self.times + list(filter(self.table.is_numeric, others))

    def possible_ids(self) -> list[int]:
        """Return the columns that may identify the nodes of a log, which are those in which a value recurs.

        If the column that is named as the id has such repetitions, only that column and the column of names count.
        """
        if self.table.has("id") and not self.has_own_ids:
            return [
                k for k in self.repeated if k in (self.table.columns["id"], self.table.columns.get("name"))
            ]
        return self.repeated


def _free_columns(table: Table) -> list[int]:
    """Return the columns that every row has, and that have no role other than id, name or time."""
    taken = {k for role, k in table.columns.items() if role not in ("id", "name", "time")}
    candidates = (k for k in range(len(table.titles)) if k < MOST_COLUMNS or k in table.columns.values())
    return [k for k in candidates if k not in taken and len(table.column(k)) == len(table.rows)]


class _Log:
    """The table, read as a log with the times in one column and the nodes in another.

    `visits` counts the distinct pairs of a time and a node. In a grid, every node has exactly one row at every time.
    """

    def __init__(self, columns: _Columns, time: int, node: int) -> None:
        """Compute the statistics of `columns.table` with the column index `time` as the time and `node` as the node id."""
        self.columns, self.table, self.time, self.node = columns, columns.table, time, node
        self.moments, self.ids = self.table.column(time), self.table.column(node)
        self.visits = len(set(zip(self.moments, self.ids, strict=True)))
        self.steps, self.nodes = len(set(self.moments)), len(set(self.ids))
        self.is_grid = self.visits == len(self.ids) == self.steps * self.nodes and self.nodes > 1
        self.has_real_times = time in columns.times
        self.has_id_name = is_id(self.table.title(node))
        self.is_main_id = node == self.table.columns.get("id")
        self.is_usual_id = node == columns.usual_id

    def is_in_order(self, least: float = 2) -> bool:
        """Return whether all nodes' times ascend, or all descend, and a node has at least `least` rows on average."""
        latest: dict[str, tuple[float, str]] = {}
        directions = set()
        for cell, node in zip(self.moments, self.ids, strict=True):
            # Times are compared as numbers, and as text if they are not numbers, such as dates.
            moment = number_in(cell) or 0.0, cell
            if node in latest:
                # True stands for a step forwards in time, and False for a step backwards.
                directions.add(moment >= latest[node])
            if len(directions) > 1:
                return False
            latest[node] = moment
        return least * len(latest) <= len(self.ids)


def _evidence(log: _Log) -> Fit | None:
    """Return how well the two columns of `log` fit a log of mobile nodes, or None if they do not fit.

    The first rule that applies decides.
    """
    # The header names both columns.
    if log.is_main_id and log.time == log.columns.named_time:
        return Fit.BY_HEADER
    if _cannot_be_ids(log):
        return None
    # The time column is named as such or holds dates, and the other column clearly identifies nodes.
    if log.has_real_times and _has_evident_ids(log):
        return _evidence_of_times(log)
    # The time column has a name such as `step` or `frame`.
    if _counts_steps(log):
        return Fit.BY_VALUES if log.is_main_id else Fit.DOUBTFUL
    return Fit.DOUBTFUL if _may_be_log(log) else None


def _cannot_be_ids(log: _Log) -> bool:
    """Return whether nodes would often be in two positions at once, or the ids would be decimal numbers.

    >>> tracks_in(table("time,battery,x,y", "0,3.1,1,2", "5,3.1,3,4"), None)
    {}
    """
    are_decimals = any("." in cell and number_in(cell) is not None for cell in log.ids[:20])
    # `visits` counts the distinct (time, node) pairs, so a low count means that over a tenth of the rows repeat a pair.
    return log.visits < 0.9 * len(log.ids) or are_decimals


def _has_evident_ids(log: _Log) -> bool:
    """Return whether the column is named as an id, forms a grid with the times, or is the only other column of names."""
    return log.has_id_name or log.is_grid or (log.is_usual_id and None in map(number_in, log.ids))


def _evidence_of_times(log: _Log) -> Fit | None:
    """Return how well a table with a column of times and a column of node ids fits a log of mobile nodes.

    Dates in no order, as in `last_seen`, may describe static nodes, so their fit is doubtful or None.

    >>> tracks_in(table("recorded,bus,x,y", "2024-03-01,a,1,2", "2024-03-02,a,3,4"), None)
    {(0, 1): <Fit.BY_HEADER: 3>}
    """
    is_named = log.time == log.columns.named_time or is_time(log.table.title(log.time))
    # `is_grid` means one row for every node at every time. `has_own_ids` means that the table's id column is unique,
    # which suggests that each row is a static node.
    if not (is_named or log.is_grid or log.is_in_order()):
        return None if log.columns.has_own_ids else Fit.DOUBTFUL
    is_certain = log.has_id_name or log.is_usual_id or not log.columns.has_own_ids
    return Fit.BY_HEADER if is_certain else Fit.DOUBTFUL


def _counts_steps(log: _Log) -> bool:
    """Return whether the time has a name such as `step` or `frame`, and runs one way for each of several nodes.

    >>> tracks_in(table("step,id,x,y", "0,a,1,2", "0,b,3,4", "1,a,5,6"), None)
    {(0, 1): <Fit.BY_VALUES: 2>}
    """
    return _STEP.fullmatch(log.table.title(log.time)) is not None and log.nodes > 1 and log.is_in_order(1.5)


def _may_be_log(log: _Log) -> bool:
    """Return whether the values alone suggest a log of mobile nodes strongly enough to ask the user."""
    # `has_own_ids` means that the table's id column is unique, so each row may be a static node with attributes.
    if log.columns.has_own_ids and not log.has_real_times and _are_attributes(log):
        return False
    if _are_snapshots(log):
        return True
    # With unique ids and no named time, require a row for every node at every time, and a node column named as an id.
    if log.columns.has_own_ids and log.columns.named_time is None:
        return log.is_grid and log.has_id_name
    return _may_be_sparse_log(log)


def _are_snapshots(log: _Log) -> bool:
    """Return whether each time has a row for most nodes, and the rows are in order.

    >>> tracks_in(table("k,who,x,y", "0,a,1,2", "0,b,3,4", "1,a,5,6", "1,b,7,8"), None)
    {(0, 1): <Fit.DOUBTFUL: 1>}
    """
    # No (time, node) pair repeats, and there are at least 4 rows, which cover three quarters of all possible pairs.
    is_almost_grid = log.visits == len(log.ids) >= max(4, 0.75 * log.steps * log.nodes)
    # The times of all nodes must run in one direction, and a node must have at least 1.5 rows on average.
    return log.nodes > 1 and is_almost_grid and log.is_in_order(1.5)


def _may_be_sparse_log(log: _Log) -> bool:
    """Return whether the rows may be a log in which each node reports at its own times, in time order.

    If the supposed time is only a column of numbers, the ids must be named as ids, or some numbers must recur.

    >>> tracks_in(table("k,uid,x,y", "3,a,1,2", "8,a,5,6"), None)
    {(0, 1): <Fit.DOUBTFUL: 1>}
    """
    if not log.has_id_name and log.nodes <= 1:
        return False
    # If the table has a column that is named as the time or holds dates, no other column can be the time.
    if log.columns.times:
        return log.has_real_times and log.is_in_order()
    return (log.has_id_name or log.steps < len(log.moments)) and log.is_in_order()


def _are_attributes(log: _Log) -> bool:
    """Return whether the supposed time and node columns are attributes of static nodes, such as a floor and a room.

    The table also has an id column with unique values. It can still be a log of mobile nodes if the node column is named
    as an id, or if the unique ids only number the rows and neither column has the name of an attribute. In the second
    case, columns to the right of the position must also have one row for every node at every time.

    >>> tracks_in(table("id,floor,room,x,y", "1,1,a,1,2", "2,1,b,3,4", "3,2,a,5,6", "4,2,b,7,8"), None)
    {}
    """
    table = log.table
    has_unique_names = table.has("name") and table.is_key(table.columns["name"])
    if has_unique_names or meaning_of(table.title(log.time)) == "attribute":
        return True
    if log.has_id_name:
        return False
    if _names_an_attribute(log) or not table.is_counted(table.columns["id"]):
        return True
    is_after_position = max(log.time, log.node) > table.columns["x" if table.has("x", "y") else "latitude"]
    return is_after_position and not log.is_grid


def _names_an_attribute(log: _Log) -> bool:
    """Return whether the nodes' column is named like a `type`, or either column like a `room` or a `zone`."""
    names = log.table.title(log.time), log.table.title(log.node)
    return meaning_of(names[1]) == "attribute" or any(map(_OF_A_SITE.fullmatch, names))
