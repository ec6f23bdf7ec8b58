"""Decides which links are good, so that the judge of the neighbourhood can expect the nodes to use them.

A direction of a link is good if it works and its delivery ratio is high enough. That ratio follows from the link's current
loss and mean power, and leaves out collisions: they delay the nodes, but do not change which links the nodes should find.
"""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

USABLE = 0.5
"""A link is weak if it delivers less than this share of frames in a direction."""


class GoodLinks:
    """Flags the directions that are not weak, and that also reach the protocol's threshold `quality_in`.

    `least_mw` gives the lowest mean power with a delivery ratio, and is None for a radio without powers.
    """

    def __init__(self, quality_in: float, least_mw: Callable[[float], float] | None) -> None:
        least_ratio = max(USABLE, quality_in)
        self._most_loss = 1.0 - least_ratio + 1e-9
        # The loss drops frames independently of the signal, so the signal must make up for it.
        self._least_mw = least_mw and cache(lambda loss: least_mw(least_ratio / (1.0 - loss)))

    def of_rows(
        self, works: Sequence[Sequence[int]], loss: Sequence[Sequence[float]] | None, mw: Sequence[float]
    ) -> Sequence[Sequence[int]]:
        """Return a flag for each node and slot. `loss` is None if no link loses frames, and `mw` lists all slots."""
        most_loss, least_mw, powers = self._most_loss, self._least_mw, iter(mw)
        if loss is not None:
            works = [
                [is_open and x <= most_loss for is_open, x in zip(*rows, strict=True)]
                for rows in zip(works, loss, strict=True)
            ]
        if least_mw is None:
            return works
        return [
            [
                is_open and power >= least_mw(loss[v][j] if loss else 0.0)
                for j, (is_open, power) in enumerate(zip(row, powers, strict=False))
            ]
            for v, row in enumerate(works)
        ]

    def of_arrays(self, works: Any, loss: Any, mw: Any) -> Any:
        """Return the flags of `of_rows` for NumPy arrays that have an entry for each slot."""
        good = works & (loss <= self._most_loss)
        if self._least_mw is not None:
            for x in set(loss[good == 1].tolist()):
                good &= (loss != x) | (mw >= self._least_mw(x))
        return good
