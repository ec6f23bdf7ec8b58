"""Holds the received powers between static nodes in flat arrays, which the compiled engine takes without converting."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Any, TypeAlias

Row: TypeAlias = list[tuple[int, float]]


@dataclass(frozen=True, eq=False)
class Gains:
    """For each sender, the row of (receiver, power in mW), sorted by receiver.

    The fields are NumPy arrays. Row v has the indices from `starts[v]` up to `starts[v + 1]` in `receivers` and `mw`.
    """

    starts: Any
    receivers: Any
    mw: Any

    @classmethod
    def of(cls, rows: Gains | Sequence[Row]) -> Gains:
        """Return these rows as arrays."""
        if isinstance(rows, Gains):
            return rows
        import numpy as np  # a radio with plain rows also works without NumPy

        pairs = np.fromiter(chain.from_iterable(chain.from_iterable(rows)), np.float64).reshape(-1, 2)
        return cls(np.cumsum([0, *map(len, rows)]), pairs[:, 0].astype(np.int32), pairs[:, 1])

    def __len__(self) -> int:
        return len(self.starts) - 1

    def __getitem__(self, v: int) -> Row:
        row = slice(self.starts[v], self.starts[v + 1])
        return list(zip(self.receivers[row].tolist(), self.mw[row].tolist(), strict=True))

    def __iter__(self) -> Iterator[Row]:
        return map(self.__getitem__, range(len(self)))


GainRows: TypeAlias = Gains | Sequence[Row]
