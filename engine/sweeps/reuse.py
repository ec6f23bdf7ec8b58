"""Finds the runs of one sweep in another sweep, so that their rows can be used again.

Two runs are the same if they have the same scenario and the same state of their plug-ins. The scenario consists of what
the sweep writes, the seed, and the area and times that the run shares with its rivals. A row is reused if its run is the
same and it has the wanted metrics. How the two documents came to differ plays no part.

A sweep may have a billion points, so they are never listed. The values in a stored scenario tell where on the axes the
same scenario would be, and the two scenarios are then compared.
"""

import json
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import product
from typing import Any

import numpy as np
from numpy.typing import NDArray

from engine.core.errors import ScenarioError
from engine.registry import protocol
from engine.run.batch import WITHOUT_LOSS, varied
from engine.run.setup.pace import pacing_names
from engine.scenario.scenario import dump, load_scenario
from engine.sweeps.axes import MAX_VALUES, Axis, Column
from engine.sweeps.columns import axis_columns, result_columns
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import metrics_of, need_judges
from engine.sweeps.shared_times import TIMES, Digits

NEEDED = ("point", "seed", "error", "method", "automatic", "worst_s", "worst_why")
"""The columns of stored rows that `Reuse` reads."""
_OF_PROTOCOL = ("stabilised_s.", "count.", "mean.")
"""A new protocol may add such default metrics. They are null in the rows of protocols that lack them."""
_MOST_TRIED = 2_000

type Columns = Mapping[str, Sequence[Any]]
type KnownTimes = dict[tuple[Digits, int], dict[str, float]]
"""The times that rows have recorded, by their group of rivals and their repetition."""


def best_rows(runs: NDArray[Any], has_failed: NDArray[Any], settled: int = 0) -> NDArray[np.intp]:
    """Return the index of one row for each run, in the order of the runs.

    A run may have failed in one version and succeeded in another. Unless it is among the first `settled` rows, a failed
    row yields to a successful row. Otherwise the first row counts.
    """
    order = np.argsort(has_failed & (np.arange(len(runs)) >= settled), kind="stable")
    return order[np.unique(runs[order], return_index=True)[1]]


class Reuse:
    """Tells which rows of the sweep `earlier` are rows of `sweep`.

    `known` is for a `sweep` whose plug-ins may not be loaded, although they can decide the shared times. It collects the
    times of the rows that were accepted, and these replace the computed times.
    """

    def __init__(self, earlier: Sweep, sweep: Sweep, known: KnownTimes | None = None) -> None:
        self.earlier, self.sweep, self._known = earlier, sweep, known
        self._points: dict[int, list[int]] = {}
        self._same_fields: dict[str, bool] = {}
        self._same_times: dict[tuple[Digits, Digits], bool | None] = {}
        self._last: tuple[int, int, bool | None] = -1, -1, None
        self.has_other_values = False
        """Whether a row has been refused only because its run now shares another area or other times."""

    def places(self, columns: Columns) -> tuple[list[int], list[int]]:
        """Return the indices of the rows that `sweep` can use, and their run numbers there. A row may occur twice."""
        sweep, indices, runs = self.sweep, list[int](), list[int]()
        first_seed, repetitions = sweep.first_seed, sweep.repetitions
        # A run may have failed because of its engine or its timeout, which change no other row.
        keeps_errors = (self.earlier.method, self.earlier.timeout_s) == (sweep.method, sweep.timeout_s)
        rows = zip(columns["point"], columns["seed"], columns["error"], columns["automatic"], strict=True)
        # A sweep that names its engine wants that engine's rows, for example to check the other engine.
        takes_any_engine = sweep.method in ("auto", self.earlier.method)
        for index, (old, seed, error, automatic) in enumerate(rows):
            if not takes_any_engine and columns["method"][index] != sweep.method:
                continue
            if 0 <= (repetition := seed - first_seed) < repetitions and (error is None or keeps_errors):
                for new in self.points(old):
                    if self._has_times(old, new, repetition, automatic):
                        indices.append(index)
                        runs.append(new * repetitions + repetition)
        return indices, runs

    def renewed(self, columns: Columns) -> tuple[list[int], dict[str, list[Any]]]:
        """Return the indices of `places`, and the columns that have other values for these rows in `sweep`."""
        sweep, (indices, runs) = self.sweep, self.places(columns)
        points = [run // sweep.repetitions for run in runs]
        cells = {point: [c.cell(j) for c, j in sweep.indices(point)] for point in set(points)}
        new: dict[str, list[Any]] = {"run": runs, "point": points}
        new |= {name: [cells[x][k] for x in points] for k, name in enumerate(axis_columns(sweep).values())}
        if need_judges(self.earlier.metrics) and not need_judges(sweep.metrics):
            new["connected_share"] = [None] * len(runs)
            for name in ("worst_s", "worst_why"):
                new[name] = [
                    None if columns["worst_why"][k] in WITHOUT_LOSS else columns[name][k] for k in indices
                ]
        return indices, new

    def points(self, old: int) -> list[int]:
        """Return the points that can use the rows of an earlier point, if these have the right seeds and times."""
        if (found := self._points.get(old)) is None:
            same = self.same_scenarios(old)
            found = self._points[old] = [new for new in same if self._fits(old, new)]
        return found

    def same_scenarios(self, old: int) -> list[int]:
        """Return the points with the written scenario of an earlier point. A zip with labels may repeat a scenario."""
        if self._has_same_grid:
            return [old]
        with suppress(
            ScenarioError, KeyError, IndexError, TypeError, ValueError
        ):  # it lacks a field of an axis
            before = _written(self.earlier, old)
            points = map(self.sweep.point_of, product(*(axis.indices(before) for axis in self._axes)))
            return [new for new in points if self._is_same(before, _written(self.sweep, new))]
        return []

    @property
    def is_related(self) -> bool:
        """Whether the sweeps have the same base, or a scenario in common apart from its seed."""
        reuse = self if self.earlier.points <= self.sweep.points else Reuse(self.sweep, self.earlier)
        tried = range(0, reuse.earlier.points, -(-reuse.earlier.points // _MOST_TRIED))
        return self.earlier.base == self.sweep.base or any(map(reuse.same_scenarios, tried))

    @property
    def is_growth(self) -> bool:
        """Whether `sweep` has all seeds and values of the earlier sweep, and no metric that its rows all lack."""
        earlier, sweep = self.earlier, self.sweep
        points = list(_along_each_axis(earlier))
        return (
            0 <= earlier.first_seed - sweep.first_seed <= sweep.repetitions - earlier.repetitions
            and all(map(self.same_scenarios, points))
            and any(map(self.points, points))
        )

    # --- the written scenario

    @cached_property
    def _has_same_grid(self) -> bool:
        before, now = ([x.plain.get(name) for name in ("base", "axes")] for x in (self.earlier, self.sweep))
        return dump(before) == dump(now)

    @cached_property
    def _axes(self) -> list[_Index]:
        return [_Index(axis, list(self.sweep.types)) for axis in self.sweep.axes]

    def _is_same(self, before: Mapping[str, Any], now: Mapping[str, Any]) -> bool:
        """Compare two scenario documents. A field of both bases, such as a large network, is compared only once."""

        def has_same(name: str) -> bool:
            if before[name] is not self.earlier.base.get(name) or now[name] is not self.sweep.base.get(name):
                return dump({name: before[name]}) == dump({name: now[name]})
            if name not in self._same_fields:
                self._same_fields[name] = dump({name: before[name]}) == dump({name: now[name]})
            return self._same_fields[name]

        return before.keys() == now.keys() and all(map(has_same, before))

    # --- the plug-in, the metrics and the area

    def _fits(self, old: int, new: int) -> bool:
        """Return whether two points with the same written scenario have the same code and area, and the rows suffice."""
        earlier, sweep = self.earlier, self.sweep
        if (earlier.method == "routes") != (sweep.method == "routes"):
            return False
        if earlier.plugin_states != sweep.plugin_states or self._added_metrics:
            name = sweep.protocol_name(new)
            if earlier.plugin_states.get(name) != sweep.plugin_states.get(
                name
            ) or not self._lacks_added_metrics(name):
                return False
        if self._changed_compared and self._may_start_differently(new):
            return False
        pairs = earlier.sharing(old), sweep.sharing(new)
        if pairs[0][0].area_radio(pairs[0][1]) == pairs[1][0].area_radio(pairs[1][1]):
            return True
        # The radio that decides the area in one sweep may be the point's own.
        is_own = all(x.with_area(k * x.repetitions) == x.as_written(k * x.repetitions) for x, k in pairs)
        self.has_other_values |= not is_own
        return is_own

    @cached_property
    def _changed_compared(self) -> set[str]:
        """The protocols in the scenarios' `compare` whose source has changed."""
        before, now = self.earlier.plugin_states, self.sweep.plugin_states
        return {name for name in self.sweep.compared_names if before.get(name) != now.get(name)}

    def _may_start_differently(self, point: int) -> bool:
        """Return whether a changed protocol in a point's `compare` may decide its times."""
        with suppress(ScenarioError):
            scenario = load_scenario(_written(self.sweep, point)).with_radio()
            return not self._changed_compared.isdisjoint(pacing_names(scenario))
        return True

    @cached_property
    def _added_metrics(self) -> set[str]:
        return result_columns(self.sweep).keys() - result_columns(self.earlier).keys()

    def _lacks_added_metrics(self, name: str) -> bool:
        """Return whether a new run of the protocol `name` would have no value that its earlier row lacks."""
        if not (added := self._added_metrics):
            return True
        if need_judges(added) and not need_judges(self.earlier.metrics):
            return False
        with suppress(ScenarioError):  # a reader may lack a plug-in, but a job never does
            if not added.isdisjoint(metrics_of([protocol(name)])):
                return False
        return all(metric.startswith(_OF_PROTOCOL) for metric in added)

    # --- the shared times

    def _has_times(self, old: int, new: int, repetition: int, automatic: str | None) -> bool:
        """Return whether a row has the times that its run gets in `sweep`, where other rivals may decide them."""
        if (last := self._last)[:2] != (old, new):  # consecutive rows mostly share their point
            last = self._last = old, new, self._keeps_times(old, new, repetition, automatic)
        if not (self._agrees(automatic, new, repetition) if last[2] is None else last[2]):
            self.has_other_values |= automatic is not None
            return False
        if self._known is not None and (recorded := _times(automatic)):
            self._known.setdefault((_group(self.sweep, new)[1], repetition), recorded)
        return True

    def _agrees(self, automatic: str | None, point: int, repetition: int) -> bool:
        """Return whether the recorded times are those that the point's rivals share for this repetition."""
        (sharing, group), recorded = _group(self.sweep, point), _times(automatic)
        wanted = (self._known or {}).get((group, repetition)) or sharing.shared_times.of(group, repetition)
        return all(recorded.get(path) == x for path, x in wanted.items() if path in TIMES)

    @cached_property
    def _has_same_code(self) -> bool:
        return all(
            self.earlier.plugin_states.get(x) == self.sweep.plugin_states.get(x)
            for x in self.earlier.protocol_names
        )

    def _keeps_times(self, old: int, new: int, repetition: int, automatic: str | None) -> bool | None:
        """Return whether the rows of a point keep their times. None: that depends on the seed, and needs its network."""
        (earlier, before), (sweep, now) = _group(self.earlier, old), _group(self.sweep, new)
        if (before, now) in self._same_times:
            return self._same_times[before, now]
        then, times = earlier.shared_times, sweep.shared_times
        found: bool | None = None
        if not (then.may_differ(before) or times.may_differ(now)):
            if self._has_same_code:
                return True
            # Only a row can tell whether a plug-in's earlier source has delayed its rivals.
            if not self._may_delay_some_seeds(new):
                if automatic is None:
                    return True
                found = self._agrees(automatic, new, repetition) or None
        elif self._has_same_code and then.deciding(before) == times.deciding(now):
            found = True
        elif self._has_same_code and earlier.first_seed == sweep.first_seed and self._known is None:
            # A rival that changes the times of the first seed rarely leaves those of other seeds alone.
            found = None if then.of(before, 0) == times.of(now, 0) else False
        self._same_times[before, now] = found
        return found

    def _may_delay_some_seeds(self, point: int) -> bool:
        """Return whether a point's rivals may share a medium, where an overlay delays them on some networks only."""
        with suppress(ScenarioError):
            radio = load_scenario(_written(self.sweep, point)).with_radio().radio
            return radio.shares_medium or any(axis.changes("radio") for axis in self.earlier.axes)
        return True


class _Index:
    """Finds the values of a scenario on one axis. `paths` are those of all axes, which may set parts of its values."""

    def __init__(self, axis: Axis, paths: Sequence[str]) -> None:
        self._axis = axis
        self._inner = [
            {"value" + x.removeprefix(c.path): None for x in paths if x.startswith(f"{c.path}.")}
            for c in axis.columns
        ]
        self._by_value = defaultdict[bytes, list[int]](list)
        for j in range(axis.size if axis.size <= MAX_VALUES else 0):
            with suppress(ScenarioError):  # the run's row reports the error
                self._by_value[self._key([c.at(j) for c in axis.columns])].append(j)

    def _key(self, values: Sequence[Any]) -> bytes:
        return dump([varied({"value": x}, inner) for x, inner in zip(values, self._inner, strict=True)])

    def indices(self, document: Mapping[str, Any]) -> list[int]:
        """Return the indices at which the axis may have the document's values."""
        values = [_value(document, c) for c in self._axis.columns]
        if self._axis.size <= MAX_VALUES:
            return self._by_value.get(self._key(values), [])
        # Only a range is so long, and it is sorted.
        first = self._axis.columns[0]
        sign = 1 if first.at(0) < first.at(first.size - 1) else -1
        j = bisect_left(range(first.size), sign * values[0], key=lambda j: sign * first.at(j))
        return [j] if j < first.size else []


def _value(document: Any, column: Column) -> Any:
    for name in column.path.split("."):
        document = document[int(name) if isinstance(document, list) else name]
    return document


def _written(sweep: Sweep, point: int) -> dict[str, Any]:
    return sweep.as_written(point * sweep.repetitions) | {"seed": 0}


def _group(sweep: Sweep, point: int) -> tuple[Sweep, Digits]:
    """Return the sweep that decides a point's shared times, and the first of the point's rivals there."""
    sweep, point = sweep.sharing(point)
    return sweep, sweep.shared_times.group(sweep.digits(point))


def _times(automatic: str | None) -> dict[str, float]:
    return {path: x for path, x in json.loads(automatic or "{}").items() if path in TIMES}


def _along_each_axis(sweep: Sweep) -> Iterator[int]:
    """Yield the first point, and those that differ from it on one axis. Of a long axis, only some values are taken."""
    yield 0
    for k, axis in enumerate(sweep.axes):
        for j in range(axis.size - 1, 0, -axis.size // _MOST_TRIED):
            yield sweep.point_of([j * (i == k) for i in range(len(sweep.axes))])
