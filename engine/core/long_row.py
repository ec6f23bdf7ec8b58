"""Stores the ring positions of all neighbours sparsely, because this table is large and little used in a dense network."""

from collections.abc import Iterable, Iterator
from typing import Any

from engine.core.declare import NONE
from engine.core.rng import GOLD, MASK, Stream, mix

LONG = 64
"""`LongRows` is used from this many rows on, if one of them has this many entries. Plain lists are faster otherwise."""
PLACE = 20  # bits for the index of an entry within its row


class LongRows(list["LongRow"]):
    """A node's table with one row per neighbour. `stored` has the written entries; others are computed when first read.

    `drawn` describes the latest corruption as (key of the random stream, smallest value, number of values). `read` caches
    the random entries that have been read since then.
    """

    def __init__(self, sizes: Iterable[int], start: Any) -> None:
        super().__init__(LongRow(self, number, size, start) for number, size in enumerate(sizes))
        self.stored: dict[int, Any] = {}
        self.read: dict[int, Any] = {}
        self.drawn = (0, 0, 0)
        self.changes = 0  # counts the changes of whole rows

    def add(self, j: int, size: int, start: Any) -> None:
        """Insert a row of `size` entries with the value `start` before row j. The row gets the next unused row number."""
        # `first` is a row's number, shifted left by PLACE bits. Existing rows keep their numbers, and thus their entries.
        self.insert(
            j, LongRow(self, 1 + max((row.first >> PLACE for row in self), default=NONE), size, start)
        )

    def reset(self, j: int, start: Any) -> None:
        """Give every entry of row j this value."""
        row = self[j]
        for place in range(row.first, row.first + row.size):
            self.stored.pop(place, None)
            self.read.pop(place, None)
        self.changes += 1
        row.start, row.before = start, NONE

    def fill(self, value: Any) -> None:
        """Give every entry this value."""
        self.stored.clear()
        self.read.clear()
        self.changes += 1
        for row in self:
            row.start, row.before = value, NONE

    def corrupt(self, stream: Stream, low: int, count: int) -> None:
        """Give every entry a random value from `low` to `low + count - 1`, the same value that `Kind.draw` would draw."""
        self.stored.clear()
        self.read.clear()
        self.changes += 1
        # No value is drawn here. Each row notes its offset in the random stream, from which a read computes the value.
        self.drawn, before = (stream.key, low, count), stream.drawn
        for row in self:
            row.before = before
            before += row.size
        stream.drawn = before

    def contents(self) -> tuple[dict[int, Any], int]:
        """Return a value that differs from an earlier result whenever an entry has changed in between."""
        return self.stored.copy(), self.changes

    def as_plain(self) -> list[Any]:
        """Return the rows as plain data for a snapshot. It begins with None, to tell it from an ordinary list of rows."""
        rows = [x for row in self for x in (row.first, row.size, row.start, row.before)]
        return [None, list(self.drawn), rows, list(self.stored), list(self.stored.values())]

    @classmethod
    def from_plain(cls, saved: list[Any]) -> LongRows:
        """The rows that `as_plain` saved."""
        _, drawn, rows, places, values = saved
        made = cls((), NONE)
        # `rows` is a flat list with four numbers for each row.
        for first, size, start, before in zip(*(rows[k::4] for k in range(4)), strict=True):
            row = LongRow(made, first >> PLACE, size, start)
            row.before = before
            made.append(row)
        made.drawn = (drawn[0], drawn[1], drawn[2])
        made.stored.update(zip(places, values, strict=True))
        return made


class LongRow:
    """One row of `LongRows`, which behaves like a list of `size` entries.

    `before` is how many numbers the random stream had drawn before it corrupted this row. If it is NONE, the row is not
    corrupted, and unwritten entries have the value `start`.
    """

    __slots__ = ("before", "first", "rows", "size", "start")

    def __init__(self, rows: LongRows, number: int, size: int, start: Any) -> None:
        self.rows, self.first, self.size, self.start, self.before = rows, number << PLACE, size, start, NONE

    def __len__(self) -> int:
        return self.size

    def __getitem__(self, i: int) -> Any:
        """Return entry i: the value written to it, else a random value if the row is corrupted, else `start`."""
        # `place` is the entry's key in the dictionaries `stored` (written values) and `read` (cached random values).
        rows, place = self.rows, self.first + i
        found = rows.stored.get(place)
        if found is None:
            found = rows.read.get(place)
        if found is not None:
            return found
        if not 0 <= i < self.size:
            raise IndexError(i)
        if self.before == NONE:
            return self.start
        # Compute the value that `Stream.below` would have drawn for this entry during the corruption, and cache it.
        key, low, count = rows.drawn
        found = rows.read[place] = low + (mix((key + (self.before + i + 1) * GOLD) & MASK) * count >> 64)
        return found

    def __setitem__(self, i: int, value: Any) -> None:
        self.rows.stored[self.first + i] = value

    def __iter__(self) -> Iterator[Any]:
        return map(self.__getitem__, range(self.size))

    def lengthen(self, size: int, start: Any) -> None:
        """Append the value `start` until the row has `size` entries."""
        # The added entries must be stored only if an unwritten entry would not read as `start` anyway.
        if self.before != NONE or start != self.start:
            self.rows.stored.update((self.first + i, start) for i in range(self.size, size))
        self.size = max(self.size, size)
