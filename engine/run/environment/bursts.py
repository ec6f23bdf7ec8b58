"""Keeps the active loss bursts of a run, indexed so that the cost of a query does not grow with their number."""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator, Mapping
from typing import TypeAlias

from engine.commands.world import Burst, Pair

_Target: TypeAlias = Pair | int | None
"""A directed link, a node, or None for all links."""


class Bursts(Mapping[int, Burst]):
    """The active bursts, by the index of the event that began each burst."""

    def __init__(self) -> None:
        self._bursts: dict[int, Burst] = {}
        self._losses: dict[_Target, list[float]] = {}  # in ascending order
        self.random = 0  # the number of bursts whose loss is neither 0 nor 1

    def __getitem__(self, key: int) -> Burst:
        return self._bursts[key]

    def __iter__(self) -> Iterator[int]:
        return iter(self._bursts)

    def __len__(self) -> int:
        return len(self._bursts)

    def begin(self, key: int, burst: Burst) -> None:
        """Add a burst under a new key."""
        self._bursts[key] = burst
        self.random += 0.0 < burst.loss < 1.0
        for target in _targets(burst):
            insort(self._losses.setdefault(target, []), burst.loss)

    def end(self, key: int) -> None:
        """Remove the burst with this key."""
        burst = self._bursts.pop(key)
        self.random -= 0.0 < burst.loss < 1.0
        for target in _targets(burst):
            losses = self._losses[target]
            del losses[bisect_left(losses, burst.loss)]
            if not losses:
                del self._losses[target]

    def highest(self, target: _Target = None) -> float:
        """Return the highest loss of the bursts that name this link or node, or of those that affect all links."""
        losses = self._losses.get(target)
        return losses[-1] if losses else 0.0

    def of(self, v: int, w: int) -> float:
        """Return the highest loss of the bursts that affect frames from v to w, or 0."""
        return max(map(self.highest, (None, v, w, (v, w)))) if self._losses else 0.0

    def count_above(self, loss: float, target: _Target) -> int:
        """Return how many bursts with this target have a higher loss."""
        losses = self._losses.get(target, [])
        return len(losses) - bisect_right(losses, loss)

    @property
    def targets(self) -> list[_Target]:
        """The links and nodes that the bursts name, and None if a burst affects all links."""
        return list(self._losses)


def _targets(burst: Burst) -> list[_Target]:
    return [*burst.nodes, *burst.links] or [None]
