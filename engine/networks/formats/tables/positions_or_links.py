"""Decides whether a table without a header may hold positions, links, or both.

Each rule returns two answers: whether the rows may be positions, and whether they may be links.
`columns` are the roles that the columns would have as positions; they are empty if the rows cannot be positions.
"""

from engine.networks.formats.cells import number_in
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.tables.ends import Ends


def places_or_links(table: Table, ends: Ends, columns: tuple[str, ...]) -> tuple[bool, bool]:
    """Return (may be positions, may be links) for a table without a header.

    `ends` are the two columns that would hold the links' nodes. `columns` are the roles of the columns if they are
    positions, such as (id, x, y), and are empty if they cannot be.
    """
    row_count = len(table.column(1))
    if not ends.are_numbers:
        return _of_names(ends, columns)
    if ends.nodes <= {"0", "1"} and row_count > 2:  # a matrix that is not square
        return False, not table.column(2)
    if not all(map(str.isdigit, table.column(0) + table.column(1))):
        return _of_signed_or_decimal_numbers(ends, columns)
    # For each id in the first column, this takes the second cell of its first row.
    first_partners = set(dict(reversed(ends.pairs)).values())
    # All rows have at least four columns, and some first cell repeats, as in `node time x y`.
    if len(table.column(3)) == row_count > len(ends.left) and len(first_partners) == 1:
        # Several nodes that all begin with the same number are movements that begin at the same time.
        return False, first_partners != {"0"} and len(ends.left) == 1
    # The first column has a different number in each row.
    if "id" in columns:
        return _of_distinct_first_numbers(ends)
    return _of_whole_numbers(ends, columns)


def _of_names(ends: Ends, columns: tuple[str, ...]) -> tuple[bool, bool]:
    """Return (may be positions, may be links) for a table without a header whose first two columns include text.

    Names beside numbers are positions. They may also be links if every row leads to the same node, such as a sink.

    >>> _of_names(ends("barn 10 20", "mill 30 40"), ("id", "x", "y"))
    (True, False)
    >>> _of_names(ends("barn 1 20", "mill 1 40"), ("id", "x", "y"))
    (True, True)
    """
    are_names = not any(map(number_in, ends.left))
    are_positions = bool(columns) and (are_names or not ends.is_graph)
    # A second column of measurements cannot hold nodes.
    if ends.are_values and ends.table.is_numeric(1):
        return are_positions, False
    is_star = len(ends.right) == 1 < len(ends.table.column(1))
    return are_positions, is_star or not (columns and are_names)


def _of_signed_or_decimal_numbers(ends: Ends, columns: tuple[str, ...]) -> tuple[bool, bool]:
    """Return (may be positions, may be links) for a table without a header that has signed or decimal numbers.

    Such numbers are positions, unless they are ids after all: `2.0` may be node 2, and `-1` the parent of a root.

    >>> _of_signed_or_decimal_numbers(ends("1.5 20.5", "7.5 3.5"), ("x", "y"))
    (True, False)
    >>> _of_signed_or_decimal_numbers(ends("1 2.0", "2 3.0"), ("x", "y"))
    (False, True)
    """
    are_links = _are_ids_in_other_spellings(ends)
    if not columns or "id" in columns:
        return bool(columns), are_links
    first_column = ends.table.column(0)
    # Two patterns rule out bare coordinates: three columns that begin with plain integers, as weighted links do, and
    # links that spell their ids both as `1` and as `2.0`.
    is_weighted = len(columns) == 3 and all(map(str.isdigit, first_column))
    mixes_spellings = are_links and any(map(str.isdigit, first_column)) and not ends.are_values
    return not (is_weighted or mixes_spellings), are_links


def _are_ids_in_other_spellings(ends: Ends) -> bool:
    """Return whether all numbers but `-1` are whole, and form a graph without loops.

    >>> _are_ids_in_other_spellings(ends("1.0 -1", "2.0 1"))
    True
    """
    if ends.has_loops or not "".join(ends.nodes - {"-1"}).isdigit():
        return False
    return ends.is_dense or (ends.is_tight and ends.overlap)


def _of_whole_numbers(ends: Ends, columns: tuple[str, ...]) -> tuple[bool, bool]:
    """Return (may be positions, may be links) for a table without a header that begins with two whole numbers a row.

    Whole numbers may always be links. They may also be positions if they rarely recur or lie on a grid.

    >>> _of_whole_numbers(ends("10 20", "30 40"), ("x", "y"))
    (True, True)
    """
    row_count = len(ends.table.column(1))
    if not columns or row_count <= 1 or ends.is_dense:
        return False, True
    # A grid has round coordinates, and points at which x equals y.
    is_grid = ends.has_loops and all(node.endswith(("0", "5")) for node in ends.nodes)
    # If no number recurred, there would be two different numbers for each row.
    return is_grid or len(ends.nodes) > 1.7 * row_count, True


def _of_distinct_first_numbers(ends: Ends) -> tuple[bool, bool]:
    """Return (may be positions, may be links) for rows with distinct first numbers: `id x y`, or weighted links.

    Three signs speak for positions: few second numbers are also first numbers, the first column counts the rows, and
    the numbers are too large to number the nodes.

    Two signs make positions possible, and all three rule out links.

    >>> _of_distinct_first_numbers(ends("1 50 20", "2 70 40"))
    (True, False)
    """
    row_count = len(ends.table.column(1))
    seconds_are_no_ids = len(ends.right) > 1 and 2 * sum(b in ends.left for _, b in ends.pairs) < row_count
    signs = [seconds_are_no_ids, ends.table.is_counted(0), not ends.is_dense].count(True)
    # A row that would link a node to itself also makes positions possible.
    return row_count > 1 and (ends.has_loops or signs > 1), signs < 3
