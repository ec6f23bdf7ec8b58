"""Describes two columns of a table as if they were the two ends of links."""

from functools import cached_property

from engine.networks.formats.cells import FLAGS, MOMENT, NO_VALUE, number_in
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.titles import are_paired, may_be_measures


class Ends:
    """Two columns, read as the ends of links, with the evidence for and against that reading.

    `at` holds the indices of the columns, and `pairs` the two ids of each row that has both.
    `left` and `right` are the ids in each column, and `nodes` the ids in either column.
    """

    def __init__(self, table: Table, a: int, b: int) -> None:
        """Collect the ids in the columns with the indices a and b. Rows that lack either id give no pair."""
        rows = [(row.cells[a], row.cells[b]) for row in table.rows if len(row.cells) > max(a, b)]
        self._row_count, self._numbers = len(rows), _numbers_by_cell(rows)
        self._ids = ids = {cell: _as_id(cell, number) for cell, number in self._numbers.items()}
        self.table, self.at = table, (a, b)
        self.pairs = [(ids[u], ids[v]) for u, v in rows if u in ids and v in ids]
        self.left = {u for u, _ in self.pairs}
        self.right = {v for _, v in self.pairs}
        self.nodes = self.left | self.right
        self.are_numbers = None not in self._numbers.values()

    @cached_property
    def are_values(self) -> bool:
        """Whether the cells are measurements, times, or yes and no, instead of ids.

        >>> ends("1 0.5", "2 0.7").are_values
        True
        """
        # A negative or fractional number is not an id.
        if any(self._numbers[cell] is not None and not node.isdigit() for cell, node in self._ids.items()):
            return True
        if any(map(MOMENT.fullmatch, self.nodes)):
            return True
        return self._row_count > 2 and {node.lower() for node in self.nodes} <= {"0", "1", *FLAGS}

    @cached_property
    def are_paired(self) -> bool:
        """Whether the columns are adjacent and their names belong together, as `V1` and `V2` do."""
        a, b = self.at
        return b == a + 1 and are_paired(self.table.titles[a : a + 2])

    @cached_property
    def may_be_measures(self) -> bool:
        """Whether either column has the name of a counter or a time, such as `tx` or `end`."""
        return may_be_measures(self.table.titles, self.at)

    @cached_property
    def has_loops(self) -> bool:
        """Whether a row would link a node to itself."""
        return any(u == v for u, v in self.pairs)

    @cached_property
    def overlap(self) -> bool:
        """Whether at least a third of the ids in the column with fewer ids also occur in the other column.

        >>> ends("a b", "b c").overlap, ends("a b", "c d").overlap
        (True, False)
        """
        return 3 * len(self.left & self.right) >= max(1, min(len(self.left), len(self.right)))

    @cached_property
    def is_dense(self) -> bool:
        """Whether all cells are numbers no larger than the node count plus one, as in ids numbered from 0 or 1.

        >>> ends("1 2", "2 3").is_dense, ends("10 20", "20 30").is_dense
        (True, False)
        """
        return all(n is not None and n <= len(self.nodes) + 1 for n in self._numbers.values())

    @cached_property
    def is_tight(self) -> bool:
        """Whether the two columns repeat or number their values as the node ids of a real network would.

        Either sign is enough: the values are numbered almost without a gap, or n values occur in at least n − 1
        distinct pairs, as a connected graph needs. Coordinates and counters usually show neither sign.

        >>> ends("10 20", "20 30").is_tight, ends("10 20", "30 40").is_tight
        (True, False)
        """
        return self.is_dense or len(self.nodes) <= len(set(self.pairs)) + 1

    @cached_property
    def are_ids(self) -> bool:
        """Whether the cells may be ids: they are not measurements, and they differ within each row."""
        return not (self.has_loops or self.are_values)

    @cached_property
    def is_graph(self) -> bool:
        """Whether the cells may be ids, and the same ids occur in both columns."""
        return self.overlap and self.are_ids


def _numbers_by_cell(rows: list[tuple[str, str]]) -> dict[str, float | None]:
    """Return the number in each cell, or None for a text. Empty cells and marks such as `n/a` are left out."""
    cells = {cell for row in rows for cell in row}
    return {cell: number_in(cell) for cell in cells if cell and cell.lower() not in NO_VALUE}


def _as_id(cell: str, number: float | None) -> str:
    """Return the id that a cell stands for, so that `2.0` and `2` are the same node."""
    return f"{number:.0f}" if number is not None and number.is_integer() else cell
