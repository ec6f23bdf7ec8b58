"""Lists the readings of a table whose header names the ends of links or the axes of positions."""

from itertools import chain

from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.cells import are_alike
from engine.networks.formats.parsed_table import Table, are_intervals, series_in
from engine.networks.formats.tables.ends import Ends
from engine.networks.formats.tables.link_readings import (
    MOST_COLUMNS,
    as_links,
    lists_neighbours,
    rival_links,
)
from engine.networks.formats.titles import pairs_of


def by_header(table: Table) -> list[Reading]:
    """Return the interpretations of a table with known column names: as links, and as positions.

    Each pair of columns named like `source, target` gives an edge list; pairs like `tx, rx` only if they hold ids.

    >>> show(by_header(table("source,target", "a,b")))
    edgelist BY_HEADER source,target
    """
    named_pairs = _named_ends(table)
    ids = set(table.column(table.columns["id"])) if table.has("id") else set()
    evident_pairs = _evident_ends(named_pairs, has_positions=bool(ids) and table.is_placed)
    fit = Fit.BY_HEADER if table.rows else Fit.BY_VALUES
    accepted_pairs = evident_pairs + [
        ends for ends in named_pairs if _are_ends_by_values(ends, evident_pairs, ids)
    ]
    # Each accepted pair of columns gives one edge list. The first evident pair may also have doubtful alternatives.
    readings = [as_links(ends, fit) for ends in accepted_pairs]
    if evident_pairs:
        readings += _rivals_of(evident_pairs[0])
    if _lists_positions(table, evident_pairs, ids):
        # Repeated ids weaken the evidence for a table with one position for each node.
        readings.append(_as_positions(table, Fit.BY_VALUES if 0 < len(ids) < len(table.rows) else fit))
    return readings


def _named_ends(table: Table) -> list[Ends]:
    """Return the pairs of columns that are named as ends. The same links by id and by name count once.

    >>> [found.at for found in _named_ends(table("source,target,from,to", "1,2,a,b", "2,3,b,c"))]
    [(0, 1)]
    """
    pairs = [Ends(table, *at) for at in pairs_of(table.titles)[:MOST_COLUMNS]]
    cells = [list(chain(*ends.pairs)) for ends in pairs]
    return [ends for k, ends in enumerate(pairs) if not any(are_alike(cells[k], c) for c in cells[:k])]


def _evident_ends(named: list[Ends], has_positions: bool) -> list[Ends]:
    """Return those `named` column pairs whose names can only mean the two nodes of a link, unlike `tx, rx`.

    If all of them hold measurements instead of ids, the first is returned anyway, unless the table `has_positions`.
    """
    unambiguous = [ends for ends in named if not ends.may_be_measures]
    if with_ids := [ends for ends in unambiguous if not ends.are_values]:
        return with_ids
    return [] if has_positions else unambiguous[:1]


def _are_ends_by_values(ends: Ends, evident: list[Ends], ids: set[str]) -> bool:
    """Return whether two columns with ambiguous names, such as `tx, rx`, hold node ids and not counters or times.

    `evident` are the column pairs that certainly hold nodes, and `ids` the cells of the table's id column, if any.

    >>> _are_ends_by_values(ends("tx,rx", "1,2", "2,3"), [], set())
    True
    >>> _are_ends_by_values(ends("tx,rx", "100,97", "120,88"), [], set())
    False
    """
    if not ends.may_be_measures or not ends.pairs or ends.are_values:
        return False
    known_ids = evident[0].nodes if evident else ids
    # Texts cannot be counters, and numbers that are all known node ids are taken as ids.
    if not ends.are_numbers or ends.nodes <= known_ids:
        return True
    # Unknown numbers are not ids if other columns hold the links, or if a row would link a node to itself.
    if evident or ends.has_loops:
        return False
    # Beside an id column, the numbers must count from 0 or 1. Otherwise it is enough that they could form a network.
    return ends.is_dense if ids else ends.is_tight


def _rivals_of(ends: Ends) -> list[Reading]:
    """Return doubtful alternatives to reading the two named columns as links, if their values look unlike node ids.

    The alternatives are links between other columns, and an adjacency list.
    """
    table, alternatives = ends.table, []
    are_times = _is_from_without_dense_ids(ends) and _are_periods(ends)
    if ends.are_values or are_times or _are_scattered_numbers(ends):
        alternatives += rival_links(ends, are_times)
    # Two columns with one row for each node, and cells such as `b;c` in the second, may be an adjacency list.
    if len(table.rows) > 1 and len(table.titles) == 2 and table.is_key(0) and lists_neighbours(ends):
        alternatives.append(Reading("adjlist", Fit.DOUBTFUL))
    return alternatives


def _is_from_without_dense_ids(ends: Ends) -> bool:
    """Return whether a column `from` may mean "since" instead of a node: its values are not numbers like 1, 2, 3, …."""
    return ends.table.title(ends.at[0]).lower() in ("from", "von") and not ends.is_dense


def _are_periods(ends: Ends) -> bool:
    """Return whether the columns may be the starts and ends of periods, while the nodes are in other columns.

    >>> _are_periods(ends("who,whom,from,to", "a,b,10,20", "b,c,15,40", at=(2, 3)))
    True
    """
    # Cells that look like ids are taken as times only if two columns before them could hold the nodes.
    if not ends.are_values and ends.at[0] <= 1:
        return False
    return are_intervals(series_in(ends.table, ends.at[0]), series_in(ends.table, ends.at[1]))


def _are_scattered_numbers(ends: Ends) -> bool:
    """Return whether `from` and `to` hold too many different numbers to be a connected network.

    >>> _are_scattered_numbers(ends("from,to", "10,20", "30,40"))
    True
    """
    return _is_from_without_dense_ids(ends) and ends.are_numbers and not ends.is_tight


def _lists_positions(table: Table, evident: list[Ends], ids: set[str]) -> bool:
    """Return whether the table may be read as node positions. `ids` are the cells of its id column.

    It needs coordinates, and either no link columns (`evident`), or unique ids and links to nodes that are not among
    them.
    """
    if not table.is_placed:
        return False
    return not evident or (len(ids) == len(table.rows) and not evident[0].nodes <= ids)


def _as_positions(table: Table, fit: Fit) -> Reading:
    """Return the reading as positions. It is only offered if rows with times and no ids may be one node's track.

    >>> show([_as_positions(table("time,x,y", "0,1,2", "1,3,4"), Fit.BY_HEADER)])
    csv POSSIBLE
    """
    # A first column of unique values serves as the id, unless it has another role or holds times.
    has_ids = table.has("id") or (table.is_key(0) and not (0 in table.columns.values() or table.has_times(0)))
    if has_ids or not any(map(table.is_clock, range(len(table.titles)))):
        return Reading("csv", fit)
    doubt = table.error(None, "--columns with time and id", "ambiguous: positions with a time")
    return Reading("csv", Fit.POSSIBLE, doubt=doubt)
