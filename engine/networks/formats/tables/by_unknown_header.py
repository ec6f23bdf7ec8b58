"""Lists the readings of a table whose header names neither the ends of links nor the axes of positions."""

from itertools import pairwise

from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.parsed_table import Table, has_neighbours, notes_on_ends, roles_at
from engine.networks.formats.tables.adjacency import are_lists
from engine.networks.formats.tables.ends import Ends
from engine.networks.formats.tables.evidence import NAMES, first_end
from engine.networks.formats.tables.link_readings import (
    MOST_COLUMNS,
    as_links,
    lists_neighbours,
    offered_links,
    rival_links,
)
from engine.networks.formats.tables.positions import position_readings


def by_unknown_header(table: Table) -> list[Reading]:
    """Return the interpretations of a table with unknown column names: as an adjacency list, links or positions.

    The first two columns count as links if they form a graph. Most other interpretations need the user's choice.

    >>> show(by_unknown_header(table("here,there", "1,2", "2,3", "1,3")))
    edgelist BY_VALUES source,target
    csv POSSIBLE x,y
    """
    is_adjacency_list = are_lists(table)
    ends = _likeliest_ends(table, is_adjacency_list)
    if _has_a_row_per_node(ends) and _has_only_neighbours(ends, is_adjacency_list):
        return [Reading("adjlist")]
    readings = [Reading("adjlist", Fit.POSSIBLE)] if is_adjacency_list else []
    return readings + _link_readings(ends) + _offered_positions(table)


def _columns(table: Table) -> range:
    return range(min(MOST_COLUMNS, len(table.titles)))


def _likeliest_ends(table: Table, is_adjacency_list: bool) -> Ends:
    """Return the first two columns, or the two columns after an index or after the ids of the links.

    >>> _likeliest_ends(table("id,u,v", "7,a,b", "8,b,c"), is_adjacency_list=False).at
    (1, 2)
    """
    start = first_end(table)
    if table.titles[0].lower() == "id" and table.is_key(0) and not is_adjacency_list:
        # A unique `id` may number the links. It does if the next two columns have matching names and form a graph.
        next_two = Ends(table, 1, 2)
        start = 1 if next_two.are_paired and next_two.is_graph and next_two.is_tight else 0
    return Ends(table, start, start + 1)


def _has_a_row_per_node(ends: Ends) -> bool:
    """Return whether the first column is named as the id of a node, and no column as the target of a link."""
    return ends.table.columns.get("id") == ends.at[0] == 0 and not ends.table.has("target")


def _neighbour_columns(table: Table) -> list[int]:
    return [k for k in _columns(table) if has_neighbours(table, k)]


def _has_only_neighbours(ends: Ends, is_adjacency_list: bool) -> bool:
    """Return whether all columns after the id name neighbours, and a row may have several neighbours.

    >>> _has_only_neighbours(ends("node,neighbours", 'a,"b,c"', "b,c"), is_adjacency_list=False)
    True
    """
    table, neighbours = ends.table, _neighbour_columns(ends.table)
    if neighbours != list(_columns(table)[1:]):
        return False
    if is_adjacency_list:
        return True
    if len(neighbours) == 1:
        # A single column must have a plural name, and cells that list several ids.
        return table.title(1).lower().endswith(("s", "list")) and lists_neighbours(ends)
    # With several columns, the first two must have no cells that look like missing values, lists or comments.
    return len(neighbours) > 1 and not notes_on_ends(table, ends.pairs)


def _link_readings(ends: Ends) -> list[Reading]:
    """Return the interpretations as an edge list for a table with unknown column names.

    If the two columns of `ends` evidently hold links, they come first, followed by any other columns that form a graph.
    Otherwise the result has only suggestions, from which the user must choose.
    """
    has_row_per_node = _has_a_row_per_node(ends)
    holds_links = _links_nodes_to_parents(ends) if has_row_per_node else _is_evident_graph(ends)
    if not holds_links or ends.may_be_measures or ends.table.has_times(ends.at[0]):
        allowed = f"{NAMES} or id, latitude, longitude; or other --columns"
        return offered_links(ends, ends.table.error(None, allowed, _problem(ends)))
    # If the column names support this pair, no other pair needs to be offered.
    if ends.are_paired or has_row_per_node:
        return [as_links(ends, Fit.BY_VALUES)]
    return [as_links(ends, Fit.BY_VALUES), *rival_links(ends)]


def _links_nodes_to_parents(ends: Ends) -> bool:
    """Return whether the second column, and no other column, names a parent or a neighbour of each node.

    >>> _links_nodes_to_parents(ends("node,parent", "b,a", "c,b"))
    True
    >>> _links_nodes_to_parents(ends("node,parent,backup_parent", "b,a,c", "c,b,a"))
    False
    """
    table = ends.table
    if _neighbour_columns(table) != [1] or ends.are_values or notes_on_ends(table, ends.pairs):
        return False
    # A later column such as `backup_parent` may hold further links.
    if any(name.endswith(table.title(1)) for name in table.titles[2:MOST_COLUMNS]):
        return False
    # The columns must share ids, or some node must have several rows, or every parent must be a listed node.
    return ends.overlap or not table.is_key(0) or set() < ends.right <= set(table.column(0))


def _is_evident_graph(ends: Ends) -> bool:
    """Return whether the two columns form a graph, and nothing suggests that each row describes something else.

    >>> _is_evident_graph(ends("part,count,price", "bolt,1,2", "nut,2,3", at=(1, 2)))
    False
    """
    table = ends.table
    other_text_columns = [
        k for k in _columns(table) if not (k in ends.at or table.is_numeric(k) or table.has_times(k))
    ]
    # Text in the first column, before the two columns, suggests that each row is a record about that text.
    if not ends.is_graph or 0 in other_text_columns or _is_labelled_matrix(ends):
        return False
    return ends.are_paired or (_is_simple_graph(ends) and not _has_record_key(ends, other_text_columns))


def _is_labelled_matrix(ends: Ends) -> bool:
    """Return whether the labels before the two columns are also column names, as in a matrix."""
    table = ends.table
    return ends.at[0] > 0 and len(table.titles) > 3 and set(table.column(0)) <= set(table.titles)


def _is_simple_graph(ends: Ends) -> bool:
    """Return whether no link is repeated, and the links are at least 20 or enough to connect all nodes."""
    return len(set(ends.pairs)) == len(ends.pairs) and (ends.is_tight or len(ends.pairs) >= 20)


def _has_record_key(ends: Ends, texts: list[int]) -> bool:
    """Return whether two numeric columns seem to be attributes of records, because another column is a unique key.

    The key is one of the text columns `texts` or, in a wide table, the first of the two columns itself.

    >>> _has_record_key(ends("count,price,part", "1,2,bolt", "2,3,nut"), texts=[2])
    True
    """
    start = ends.at[0]
    keys = [*texts, start] if len(_columns(ends.table)) > start + 3 else texts
    return ends.are_numbers and any(map(ends.table.is_key, keys))


def _problem(ends: Ends) -> str:
    """Return the reason why the user has to choose the columns."""
    table = ends.table
    if _has_a_row_per_node(ends):
        if 1 in _neighbour_columns(table):
            return f"ambiguous: {table.title(1)} may name neighbours"
        if not ends.overlap and not any(map(table.is_numeric, _columns(table)[1:])):
            return "a table of nodes without links or positions"
    return "unknown column names"


def _offered_positions(table: Table) -> list[Reading]:
    """Offer the first two pairs of numeric columns as positions. The first of three such columns is the id.

    >>> show(_offered_positions(table("mast,east,north", "1,500,700", "2,600,900")))
    csv POSSIBLE id,x,y
    """
    numeric_columns, readings = list(filter(table.is_numeric, _columns(table))), []
    if numeric_columns[:3] == [0, 1, 2]:
        del numeric_columns[0]
    for x, y in pairwise(numeric_columns[:3]):
        readings += position_readings(table, roles_at(id=0, x=x, y=y) if x else roles_at(x=x, y=y))
    return readings
