"""Finds the runs of a smaller sweep in a larger sweep, which has more seeds or further values on its axes.

A run is identified by the values of its axes and by its seed, because the numbers of points and runs change.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property

from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps.axes import MAX_VALUES, Axis
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import metrics_of, need_judges
from engine.sweeps.shared_times import Digits


@dataclass(frozen=True)
class Growth:
    """How the runs of `earlier` lie in `sweep`. `indices[k][j]` is the new index of the old value j of axis k."""

    earlier: Sweep
    sweep: Sweep
    indices: tuple[Sequence[int], ...]

    @cached_property
    def keeps_axes(self) -> bool:
        """Whether the sweeps have the same points, so that rows keep all columns but `run`."""
        return self.earlier.plain.get("axes") == self.sweep.plain.get("axes")

    def point(self, old: int) -> int | None:
        """Return the new number of a point, or None if the larger sweep would give its runs other rows."""
        if self.keeps_axes:
            return old
        digits = zip(self.indices, self.earlier.digits(old), strict=True)
        new = self.sweep.point_of([indices[j] for indices, j in digits])
        is_same = self.earlier.area_radio(old) == self.sweep.area_radio(new) and self._has_all_metrics(new)
        return new if is_same and self._has_same_times(old, new) else None

    def _has_same_times(self, old: int, new: int) -> bool:
        """Return whether the old runs of a point keep their times, although a new rival may start later."""
        before, now = self.earlier.shared_times, self.sweep.shared_times
        groups = before.group(self.earlier.digits(old)), now.group(self.sweep.digits(new))
        if not (before.may_differ(groups[0]) or now.may_differ(groups[1])):
            return True
        if groups not in self._keeps_times:
            # The seeds need networks, so they are examined only if other rivals decide, and up to the first difference.
            self._keeps_times[groups] = before.deciding(groups[0]) == now.deciding(groups[1]) or all(
                before.of(groups[0], k) == now.of(groups[1], k) for k in range(self.earlier.repetitions)
            )
        return self._keeps_times[groups]

    @cached_property
    def _keeps_times(self) -> dict[tuple[Digits, Digits], bool]:
        return {}

    def _has_all_metrics(self, point: int) -> bool:
        """Return whether the old rows of a point are complete, although a new protocol may add default metrics."""
        if not (added := set(self.sweep.metrics) - set(self.earlier.metrics)):
            return True
        with suppress(ScenarioError):  # a reader may lack a plug-in, but a job never does
            stride, specs = self.sweep.protocol_axis
            if not added.isdisjoint(metrics_of([specs[point // stride % len(specs)]])):
                return False
        return need_judges(self.sweep.metrics) == need_judges(self.earlier.metrics)

    def new_run_like(self, run: int) -> int:
        """Return a run that the smaller sweep lacks, and that differs from this run only in its seed or in one value."""
        sweep = self.sweep
        point, repetition = divmod(run, sweep.repetitions)
        digits = list(sweep.digits(point))
        added = [(k, values) for k, values in enumerate(self._added) if values]
        if repetition >= self.earlier.repetitions or any(digits[k] in values for k, values in added):
            return run
        if sweep.repetitions > self.earlier.repetitions or not added:
            return (point + 1) * sweep.repetitions - 1
        k, values = added[0]
        digits[k] = values[digits[k] % len(values)]
        return sweep.point_of(digits) * sweep.repetitions + repetition

    @cached_property
    def _added(self) -> list[list[int]]:
        """For each axis, the indices of its new values."""
        return [
            sorted(set(range(axis.size)).difference(old)) if len(old) < axis.size else []
            for axis, old in zip(self.sweep.axes, self.indices, strict=True)
        ]


def growth(earlier: Sweep, sweep: Sweep) -> Growth | None:
    """Return how the runs of `earlier` lie in `sweep`, or None if `sweep` lacks some of them or differs otherwise."""
    free = {"axes", "repetitions", "plugins"}
    if sweep.protocol_names != earlier.protocol_names and set(earlier.metrics) <= set(sweep.metrics):
        free.add(
            "metrics"
        )  # a document with plug-ins or with the metrics of a goal lists its default metrics
    old, new = ({k: x for k, x in of.plain.items() if k not in free} for of in (earlier, sweep))
    if (
        dump(old) != dump(new)
        or sweep.repetitions < earlier.repetitions
        or any(earlier.plugins.get(name) != sweep.plugins.get(name) for name in earlier.protocol_names)
        or _paths(earlier) != _paths(sweep)
    ):
        return None
    found = [_indices(*axes) for axes in zip(earlier.axes, sweep.axes, strict=True)]
    indices = tuple(x for x in found if x is not None)
    return Growth(earlier, sweep, indices) if len(indices) == len(found) else None


def _paths(sweep: Sweep) -> list[list[str]]:
    return [[c.path for c in axis.columns] for axis in sweep.axes]


def _indices(old: Axis, new: Axis) -> Sequence[int] | None:
    """Return the index on the new axis of each old value, or None if a value is missing."""
    if old.size > new.size or new.size > MAX_VALUES:  # a longer range is never expanded, so it cannot grow
        return range(old.size) if old == new else None
    index_by_value = {value: j for j, value in enumerate(_values(new))}
    try:
        return [index_by_value[value] for value in _values(old)]
    except KeyError:
        return None


def _values(axis: Axis) -> Iterator[tuple[bytes, int]]:
    """Yield each value as canonical JSON, with its count so far, because a zip with labels may repeat a value."""
    seen = Counter[bytes]()
    for j in range(axis.size):
        value = dump([c.at(j) for c in axis.columns])
        seen[value] += 1
        yield value, seen[value]
