"""Recognises what may precede the links in a table without a header: counts, or a list of the nodes."""

import re

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import number_in
from engine.networks.formats.parsed_table import Row, Table
from engine.networks.formats.tables.ends import Ends


def begins_with_counts(table: Table) -> int:
    """Return how many rows at the top may count the nodes and links instead of being links: 0, 1 or 2.

    >>> begins_with_counts(table("3", "2", "1 2", "2 3"))
    2
    """
    # The counts stand either in the first row, or alone in each of the first two rows.
    count_rows = 2 if [len(row.cells) for row in table.rows[:3]] == [1, 1, 2] else 1
    counts = [cell for row in table.rows[:count_rows] for cell in row.cells]
    rows = [row.cells for row in table.rows[count_rows:]]
    if not _may_be_counts(counts) or len(rows) < 2:
        return 0
    if len(counts) == 1:
        return int(_counts_nodes_or_rows(int(counts[0]), rows))
    return count_rows if _count_nodes_and_links(counts, rows) else 0


def _may_be_counts(cells: list[str]) -> bool:
    """Return whether the cells are at most three whole numbers."""
    return len(cells) <= 3 and all(re.fullmatch(r"[0-9]{1,9}", cell) for cell in cells)


def _nodes_in(rows: list[list[str]]) -> set[str]:
    return {cell for row in rows for cell in row[:2]}


def _counts_nodes_or_rows(count: int, rows: list[list[str]]) -> bool:
    """Return whether a single number above the links is the number of their nodes or of their rows.

    >>> _counts_nodes_or_rows(3, [["a", "b"], ["b", "c"]])
    True
    """
    return count in (len(_nodes_in(rows)), len(rows)) and min(map(len, rows)) > 1


def _count_nodes_and_links(counts: list[str], rows: list[list[str]]) -> bool:
    """Return whether the numbers count the nodes and links of the rows, as in METIS, Inet or Matrix Market files.

    >>> _count_nodes_and_links(["3", "2"], [["2"], ["1", "3"], ["2"]])
    True
    """
    node_count, link_count, widths = int(counts[0]), int(counts[-1]), list(map(len, rows))
    # METIS has a row of neighbours for each node, so every link appears twice.
    is_metis = node_count == len(rows) and 2 * int(counts[1]) == sum(widths) and len(set(widths)) > 1
    # Inet has a row for each node, followed by a row for each link.
    is_inet = node_count + link_count == len(rows) and len(counts) < min(widths)
    # Matrix Market states the numbers of rows, columns and entries, and then has a row for each entry.
    is_matrix_market = (
        link_count == len(rows) and counts[0] == counts[-2] and _is_node_count(node_count, _nodes_in(rows))
    )
    return is_metis or is_inet or is_matrix_market


def _is_node_count(count: int, nodes: set[str]) -> bool:
    """Return whether the count fits these ids, allowing for numbered nodes that have no links."""
    return count == len(nodes) or count >= max(len(nodes), *(number_in(node) or 0 for node in nodes))


def two_tables(table: Table, ends: Ends) -> ScenarioError | None:
    """Return an error for the row where a list of nodes meets the links between these nodes, in either order.

    >>> two = ends("a 10 20", "b 30 40", "c 50 60", "a b", "b c")
    >>> two_tables(two.table, two).path
    'example, line 4'
    """
    # Columns that hold only ids numbered from 0 or 1 have no coordinates or names of a node list.
    if ends.is_dense:
        return None
    rows = [row for row in table.rows[begins_with_counts(table) :] if row.cells[1:]]
    # Reversing the rows finds a list of nodes that follows the links.
    for ordered_rows in (rows, rows[::-1]):
        nodes = _leading_nodes(ordered_rows)
        links = ordered_rows[len(nodes) :]
        if links and _is_node_list(nodes) and all(nodes.keys() >= set(row.cells[:2]) for row in links):
            return table.error(links[0], "one table per file", "ambiguous: nodes and links in one table")
    return None


def _leading_nodes(rows: list[Row]) -> dict[str, list[str]]:
    """Return the cells of the first rows by their first cell, up to the first row whose first cell is a repetition."""
    nodes: dict[str, list[str]] = {}
    for row in rows:
        if row.cells[0] in nodes:
            break
        nodes[row.cells[0]] = row.cells
    return nodes


def _is_node_list(nodes: dict[str, list[str]]) -> bool:
    """Return whether each row has a position, or a number and a name, and few second cells are ids of the list.

    >>> _is_node_list(_leading_nodes(rows("1 barn", "2 mill", "3 well")))
    True
    """
    if len(nodes) <= 2 or 4 * sum(row[1] in nodes for row in nodes.values()) >= len(nodes):
        return False
    unplaced = (row for row in nodes.values() if not row[2:] or number_in(row[1]) is None)
    # A row without a position must have one number and one name, in either order.
    return all(row[0].isdigit() != row[1].isdigit() for row in unplaced)
