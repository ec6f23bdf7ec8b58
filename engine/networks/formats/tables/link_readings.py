"""Builds the readings of a table as an edge list, and finds other pairs of columns that could be its ends."""

from itertools import combinations

from engine.core.errors import ScenarioError
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.cells import SEPARATOR, is_bracketed, listed_in
from engine.networks.formats.parsed_table import Table, roles_at
from engine.networks.formats.ratios import may_be_directed
from engine.networks.formats.tables.ends import Ends
from engine.networks.formats.tables.evidence import first_end, odd_end
from engine.networks.formats.titles import sender_first

MOST_COLUMNS = 8  # in which the ends of links are looked for


def as_links(ends: Ends, fit: Fit, doubt: ScenarioError | None = None) -> Reading:
    """Return the interpretation of a table as an edge list between the two columns of `ends`.

    `fit` is the strength of the evidence. A `doubt`, or a last row that looks like a remark, lowers it to DOUBTFUL.
    """
    if fit > Fit.DOUBTFUL and (doubt := doubt or odd_end(ends.table, ends)):
        fit = Fit.DOUBTFUL
    # The order of the ends also numbers the nodes, so it changes only where a direction can matter.
    directed = sender_first(ends.table.titles, ends.at)
    source, target = directed if directed != ends.at and may_be_directed(ends.table) else ends.at
    # A table without a header that begins with its two nodes needs no explicit roles.
    columns = roles_at(source=source, target=target) if ends.table.titles or ends.at != (0, 1) else ()
    return Reading("edgelist", fit, columns, doubt=doubt)


def possible_ends(table: Table) -> list[Ends]:
    """Return the pairs of columns that could hold the ends of links, the likeliest first.

    >>> [found.at for found in possible_ends(table("0.5 a b", "0.7 b c"))]
    [(1, 2)]
    """
    start, filled_columns = first_end(table), filter(table.column, range(MOST_COLUMNS))
    # The candidates are adjacent columns, and the first id column together with any later column.
    candidates = (Ends(table, a, b) for a, b in combinations(filled_columns, 2) if a in (b - 1, start))
    with_rows = (e for e in candidates if e.pairs)
    usable = [e for e in with_rows if e.are_paired or not (e.are_values or table.has_times(e.at[0]))]
    # Matching names count most, then shared ids, then values that could form a network, and finally closeness.
    return sorted(usable, key=lambda e: (not e.are_paired, not e.is_graph, not e.is_tight, e.at[1] - e.at[0]))


def rival_links(ends: Ends, are_times: bool = False) -> list[Reading]:
    """Return a doubtful edge-list interpretation for each column pair, other than `ends`, that may form a graph.

    If the columns of `ends` may be times (`are_times`), any two other columns of ids qualify.

    >>> show(rival_links(ends("node,depth,father", "2,1,1", "3,2,2", "4,3,3", at=(1, 2))))
    edgelist DOUBTFUL source,target
    edgelist DOUBTFUL source,-,target
    """
    others = [e for e in possible_ends(ends.table) if e.at != ends.at and e.are_ids and not e.may_be_measures]
    separate = [e for e in others if are_times and {*e.at}.isdisjoint(ends.at)]
    return [as_links(e, Fit.DOUBTFUL) for e in separate or filter(_may_be_connected, others)]


def _may_be_connected(ends: Ends) -> bool:
    """Return whether the links could connect all nodes, and the columns share ids or have matching names."""
    return ends.is_tight and (ends.overlap or ends.are_paired)


def offered_links(ends: Ends, doubt: ScenarioError, fit: Fit = Fit.POSSIBLE) -> list[Reading]:
    """Return edge-list interpretations of the three likeliest column pairs, or else of `ends`, to suggest to the user.

    `doubt` is the error that explains why the user has to choose.
    """
    return [as_links(other, fit, doubt) for other in possible_ends(ends.table)[:3] or [ends]]


def lists_neighbours(ends: Ends) -> bool:
    """Return whether the second column has cells such as `['b', 'c']`, `{b,c}` or `b;c`, and the first has none.

    >>> lists_neighbours(ends("source,target", 'a,"b;c"', "b,c"))
    True
    """
    list_cells = [cell for cell in ends.nodes if is_bracketed(cell) or SEPARATOR.search(cell)]
    has_nodes = any(cell[0] in "[{" or not ends.nodes.isdisjoint(listed_in(cell)) for cell in list_cells)
    return has_nodes and set(ends.table.column(0)).isdisjoint(list_cells)
