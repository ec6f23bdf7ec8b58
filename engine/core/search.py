"""Iterates over the indices at which a row holds, or does not hold, a value. Rules may use this in both engines.

    for s in where_not(st.routes.next[v], NONE):    # every node to which v has a route, in order

They do the same as a loop over `range(len(row))` with a condition, also if the loop changes the row. But they are
much faster, and in the compiled engine they skip the unused entries of a `Sparse` row (see engine.compiled.sparse).
"""

from collections.abc import Iterator
from itertools import compress, count, islice, repeat
from operator import ne
from sys import maxsize
from typing import Any


class where:  # noqa: N801 (it is used as `range` is)
    """Iterates over the indices of a row, from `begin` on and before `end`, whose entry equals `value`."""

    __slots__ = ("begin", "end", "row", "value")

    def __init__(self, row: list[Any], value: float, begin: int = 0, end: int = maxsize) -> None:
        self.row, self.value, self.begin, self.end = row, value, max(0, begin), max(0, end)

    def __iter__(self) -> Iterator[int]:
        """Yield each matching index. `list.index` does the search, and raises ValueError when no match is left."""
        find, value, i = self.row.index, self.value, self.begin - 1
        while True:
            try:
                i = find(value, i + 1, self.end)
            except ValueError:
                return
            yield i


class where_not(where):  # noqa: N801
    """Iterates over the indices of a row, from `begin` on and before `end`, whose entry differs from `value`."""

    __slots__ = ()

    def __iter__(self) -> Iterator[int]:
        """Return a lazy iterator over the indices whose entry differs from `value`. It uses itertools for speed."""
        row = islice(self.row, self.begin, self.end)
        return compress(count(self.begin), map(ne, row, repeat(self.value)))
