"""Allocates and enlarges the arrays of sparse tables from Python. `engine.compiled.sparse` describes their layout."""

from collections.abc import Iterator
from typing import Any

import numpy as np
from numba.np.numpy_support import from_dtype
from numpy.typing import NDArray

from engine.compiled import sparse
from engine.compiled.memory import Flat, SparseTable
from engine.compiled.sparse import END, HEADS, LENGTH, PLACE_SHIFT, RECORD_MASK, RECORD_ROOM, RECORDS, WIDTH

Ints = NDArray[np.int64]


def runs(begins: Ints, sizes: Ints) -> Ints:
    """Return the concatenation of `range(begin, begin + size)` for each begin and size."""
    return np.arange(int(sizes.sum())) + np.repeat(begins - (np.cumsum(sizes) - sizes), sizes)


def _cells_for(sizes: Ints) -> Ints:
    """Return the capacity that is reserved for each of these numbers of cells: a power of two, or 0 for no cells."""
    # The exponent that `frexp` returns for size - 1 is its bit length, so the shift rounds up to a power of two.
    room: Ints = np.maximum(sparse.LEAST_CELLS, 1 << np.frexp(sizes - 1)[1].astype(np.int64)) * (sizes > 0)
    return room


class Pool:
    """The index and the records of n sparse rows of this width. `blank` is an array of one record with initial values."""

    def __init__(self, n: int, width: int, blank: NDArray[Any]) -> None:
        self.n, self.width, self.records = n, width, blank
        self.index = np.zeros(HEADS + 2 * n, np.int64)
        self.index[[END, RECORDS, WIDTH]] = len(self.index), 1, width
        self.make_room()

    @property
    def used(self) -> int:
        """The number of records in use, including record 0."""
        return int(self.index[RECORDS])

    def make_room(self, records: int = 0, cells: int = 0) -> None:
        """Enlarge the arrays if needed, for this many more records and index cells, and for what two rules may write."""
        # An array that is too small grows to 1.5 times the size that is needed.
        end = int(self.index[END])
        cells += end + sparse.SPARE_CELLS * (self.width + sparse.LEAST_CELLS)
        if cells > len(self.index):
            self.index = np.concatenate((self.index[:end], np.zeros(cells + cells // 2 - end, np.int64)))
        records += self.used + sparse.SPARE_ROWS * self.width
        if records > len(self.records):
            as_bytes = self.records.view(f"V{self.records.itemsize}")  # much faster than field by field
            # Unused records must hold the initial values, so they are copies of record 0.
            larger = np.repeat(as_bytes[:1], records + records // 2)
            larger[: len(as_bytes)] = as_bytes
            self.records = larger.view(self.records.dtype)
        self.index[[LENGTH, RECORD_ROOM, sparse.NEARLY_FULL]] = len(self.index), len(self.records), 0
        # Every call of compiled code needs these addresses, and `ctypes` is slow.
        self.addresses = self.records.ctypes.data, self.index.ctypes.data

    def restore(self, index: bytes) -> None:
        """Restore the index from the saved bytes of its used part. The caller fills the records."""
        self.index, self.records = np.frombuffer(index, np.int64).copy(), self.records[:1]
        self.make_room()

    def stored(self, nodes: Ints) -> tuple[Ints, Ints, Ints]:
        """Return how many records each of these nodes has, and the row positions and numbers of these records, in order."""
        # The index has two numbers for each node: where its cells begin, and how many there are. A cell packs a row
        # position (upper bits) and a record number (lower bits).
        sizes = self.index[HEADS + 2 * nodes + 1]
        cells = self.index[runs(self.index[HEADS + 2 * nodes], sizes)]
        return sizes, cells >> PLACE_SHIFT, cells & RECORD_MASK

    def records_for(self, nodes: Ints, places: Ints) -> Ints:
        """Return the record number for each pair of a node and a row position. Missing records are added."""
        # Each pair is encoded as node · width + position. `codes` becomes the sorted union of existing and wanted pairs.
        distinct_nodes, wanted = np.unique(nodes), nodes * self.width + places
        sizes, existing, records = self.stored(distinct_nodes)
        existing += np.repeat(distinct_nodes * self.width, sizes)
        codes = np.sort(np.concatenate((existing, wanted)), kind="stable")
        codes = codes[np.diff(codes, prepend=-1) != 0]
        if len(codes) > len(existing):
            # Existing pairs keep their records, and the other pairs get the next unused record numbers.
            existing_records, records = records, np.zeros(len(codes), np.int64)
            records[np.searchsorted(codes, existing)] = existing_records
            records[records == 0] = self.used + np.arange(len(codes) - len(existing))
            self._replace_cells(distinct_nodes, sizes, codes, records)
        return records[np.searchsorted(codes, wanted)]

    def _replace_cells(self, nodes: Ints, before: Ints, codes: Ints, records: Ints) -> None:
        """Rewrite the index entries (cells) of these nodes, which had `before` cells each.

        `codes` has `node · width + position` for each new cell, sorted, and `records` has its record number. The cells of a
        node that outgrows its capacity move to the end of the index.
        """
        sizes = np.diff(np.searchsorted(codes, nodes * self.width), append=len(codes))
        room, added = _cells_for(sizes), int((sizes - before).sum())
        room[room == _cells_for(before)] = 0  # these stay where they are
        self.make_room(added, int(room.sum()))
        # `index[heads]` is where each node's cells begin, and `index[heads + 1]` is their number.
        index, heads = self.index, HEADS + 2 * nodes
        index[heads] = np.where(room > 0, index[END] + np.cumsum(room) - room, index[heads])
        index[heads + 1] = sizes
        index[runs(index[heads], sizes)] = codes % self.width << PLACE_SHIFT | records
        index[[END, RECORDS]] += int(room.sum()), added


class Pooled(Flat):
    """A sparse field: the member `name` of the records of a pool."""

    def __init__(self, pool: Pool, name: str) -> None:
        self.pool, self.name, self.offsets = pool, name, ()
        self._first_byte = self.data.ctypes.data - pool.addresses[0]
        self._numba_type_ = SparseTable(from_dtype(self.data.dtype), pool.records.itemsize)

    @property
    def data(self) -> NDArray[Any]:  # type: ignore[override]
        """The field's value in each record. The array is valid until the pool grows."""
        return self.pool.records[self.name]

    @property
    def addresses(self) -> tuple[int, ...]:  # type: ignore[override]
        """The addresses and sizes from which compiled code builds its `SparseTable`."""
        pool = self.pool
        records, index = pool.addresses
        return records + self._first_byte, pool.n, index, pool.width

    def __len__(self) -> int:
        return self.pool.n

    def __getitem__(self, v: int) -> PooledRow:
        if not 0 <= v < self.pool.n:
            raise IndexError(v)
        return PooledRow(self, v)

    def __setitem__(self, v: int, row: Any) -> None:
        self[v][:] = row

    def written(self, nodes: Ints) -> tuple[Ints, Ints, NDArray[Any]]:
        """Return the node, row position and value of each entry of these nodes that differs from its initial value."""
        sizes, places, records = self.pool.stored(nodes)
        values = self.data[records]
        differs = values != self.data[0]
        return np.repeat(nodes, sizes)[differs], places[differs], values[differs]

    def write(self, nodes: Ints, places: Ints, values: Any) -> None:
        """Set the entry at each pair of a node and a row position to its value."""
        records = self.pool.records_for(nodes, places)
        self.data[records] = values

    def lists(self) -> list[Any]:
        rows = [[self.data[0].item()] * self.pool.width for _ in range(self.pool.n)]
        for v, i, value in zip(*(x.tolist() for x in self.written(np.arange(self.pool.n))), strict=True):
            rows[v][i] = value
        return rows


class PooledRow:
    """The sparse row of node v, which Python reads and writes like an array."""

    def __init__(self, table: Pooled, v: int) -> None:
        self._table, self._v = table, v

    def __len__(self) -> int:
        return self._table.pool.width

    def __iter__(self) -> Iterator[Any]:
        return iter(self.tolist())

    def __getitem__(self, i: int | slice) -> Any:
        return self.tolist()[i]

    def __setitem__(self, i: int | slice, value: Any) -> None:
        """Set an entry or a slice. A position gets a record only for a value other than the initial value."""
        table, pool = self._table, self._table.pool
        # This gives a range for a slice, and a checked, non-negative position for an integer.
        places = range(len(self))[i]
        if isinstance(places, range):
            for place, x in zip(places, np.broadcast_to(value, len(places)).tolist(), strict=True):
                self[place] = x
        elif record := sparse.record_of(pool.index, self._v, places):
            table.data[record] = value
        # Record 0 holds the initial value.
        elif value != table.data[0]:
            table.data[sparse.add_record(pool.index, self._v, places)] = value
            if pool.index[sparse.NEARLY_FULL]:
                pool.make_room()

    def tolist(self) -> list[Any]:
        """Return all entries of the row, including those that still have their initial value."""
        row = [self._table.data[0].item()] * len(self)
        _, places, values = self._table.written(np.array([self._v]))
        for i, value in zip(places.tolist(), values.tolist(), strict=True):
            row[i] = value
        return row
