"""Converts arrays of the compiled engine to lists on demand, for Python code that reads or changes only a few nodes."""

from collections.abc import Iterator
from typing import Any

import numpy as np

from engine.compiled.memory import Flat


class LazyRows:
    """A state field in the interpreted engine's form. A node's row is copied to `rows` when it is first used."""

    def __init__(self, table: Any) -> None:
        self._table, self._length = table, len(table)
        self.rows: dict[int, Any] = {}

    def __len__(self) -> int:
        return self._length

    def __iter__(self) -> Iterator[Any]:
        return map(self.__getitem__, range(self._length))

    def __getitem__(self, v: int) -> Any:
        if v not in self.rows:
            row = self._table[v]
            self.rows[v] = row.lists() if isinstance(row, Flat) else row.tolist()
        return self.rows[v]

    def __setitem__(self, v: int, row: Any) -> None:
        self.rows[v] = row

    def append(self, row: Any) -> None:
        """Add the row of a new node."""
        self.rows[self._length] = row
        self._length += 1


def lazy(value: Any) -> Any:
    """Return a named tuple, such as the state, with `LazyRows` for all its arrays. It is valid until the run continues."""
    if isinstance(value, Flat | np.ndarray):
        return LazyRows(value)
    return type(value)(*map(lazy, value)) if isinstance(value, tuple) else value
