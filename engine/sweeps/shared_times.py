"""Gives the points of a sweep that differ only in protocol or radio the same automatic times for each seed.

Such points are *rivals*, and share the latest of their starts. A sweep may have thousands of rivals, and a run cannot
afford to examine them all. So the first seed finds the few slowest rivals, and only these are examined for each seed.
Rivals that cannot differ in their times cost nothing, and keep their automatic values.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache, cached_property, partial
from itertools import product
from math import prod
from typing import Any, NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.network import Network
from engine.run.setup.pace import pace
from engine.run.setup.settled import timed
from engine.scenario.automatic.shared_times import Timed, Times, latest_times, omits_times
from engine.scenario.scenario import Scenario, dump, load_scenario
from engine.sweeps.axes import Axis, Column

TIMES = ("workload.start_s", "warmup_s", "duration_s")
OF_RIVALS = ("protocol", "protocol_defaults", "link_selection", "radio")
MOST_EXAMINED = 4
"""The number of rivals whose times are found for each seed."""
MOST_OF_RANGE = 16
"""The slowest rivals are sought among this many values of a range, including both ends, and among all listed values."""
MOST_COMBINED = 100
"""Up to this number of rivals, all are tried. Beyond it, the axes are searched one by one."""
_MOST_KEPT = 20_000

type Digits = tuple[int, ...]
type Rival = Mapping[int, int]
"""The index of a value by the index of its axis. An axis of rivals that is not listed has its first value."""
type Documents = Callable[[Digits, int], dict[str, Any]]
"""Returns the scenario document for a point's indices on the axes and a repetition."""


class _Shared(NamedTuple):
    """The times of some rivals for one seed, and the examined rivals that would get these times alone too."""

    times: dict[str, float]
    slowest: list[Digits]


class SharedTimes:
    """Finds the shared times of a sweep's runs. `with_area` differs from `as_written` by the shared area."""

    def __init__(self, axes: Sequence[Axis], as_written: Documents, with_area: Documents) -> None:
        self._axes, self._as_written, self._with_area = axes, as_written, with_area
        self._of_rivals = [k for k, axis in enumerate(axes) if is_of_rivals(axis)]
        self._known: dict[tuple[Digits, int], _Shared] = {}
        self._known_paces: dict[Digits, dict[str, Rival]] = {}
        self._known_slowest: dict[Digits, list[Rival]] = {}

    def may_differ(self, digits: Digits) -> bool:
        """Return whether a point's rivals might get different times alone. No network is built to find out."""
        return bool(self._of_rivals) and len(self._paces(digits)) > 1

    def effort(self, digits: Digits) -> int:
        """Return about how many times as long as for a few rivals it takes to find a point's first times."""
        return max(1, len(self._paces(digits)) // MOST_EXAMINED)

    def deciding(self, digits: Digits) -> set[str]:
        """Return the paces that decide a point's times. Points that differ only in their other rivals get equal times."""
        return {self._pace(digits, rival) for rival in self._slowest(digits)}

    def group(self, digits: Digits) -> Digits:
        """Return the first of a point's rivals."""
        return self._digits(digits, {})

    def of(self, digits: Digits, repetition: int) -> dict[str, float]:
        """Return the times that a run shares with its rivals and that the sweep omits, by their paths."""
        return self._shared(digits, repetition).times

    def to_write(self, digits: Digits, repetition: int) -> dict[str, float]:
        """Return the times to write into a run. The slowest run needs none, and so can warn of a short duration."""
        shared = self._shared(digits, repetition) if self.may_differ(digits) else None
        return {} if shared is None or digits in shared.slowest else shared.times

    def _shared(self, digits: Digits, repetition: int) -> _Shared:
        key = self.group(digits), repetition
        if (shared := self._known.get(key)) is None:
            shared = _Shared({}, [])
            if runs := {
                self._digits(digits, x): run
                for x, run in self._alone(digits, self._slowest(digits), repetition)
            }:
                times = latest_times(timed_runs := list(runs.values()))
                slowest = [
                    point
                    for point, run in runs.items()
                    if Times.of(run.alone) == times and not run.alone.compare
                ]
                shared = _Shared(times.omitted_by(timed_runs[0].alone), slowest)
            _keep(self._known, key, shared)
        return shared

    def _digits(self, digits: Digits, rival: Rival) -> Digits:
        return tuple(rival.get(k, 0) if k in self._of_rivals else j for k, j in enumerate(digits))

    def _alone(
        self, digits: Digits, rivals: Sequence[Rival], repetition: int
    ) -> Iterator[tuple[Rival, Timed]]:
        """Yield the valid rivals of a point that omit a time, each with the times that it would get alone."""
        networks: dict[str, Callable[[], Network]] = {}
        for rival in rivals:
            with suppress(ScenarioError):  # the rival's row reports the error
                scenario = load_scenario(self._with_area(self._digits(digits, rival), repetition))
                if omits_times(scenario):
                    build = cache(partial(scenario.network, drawn=False))
                    yield rival, timed(scenario, networks.setdefault(_links(scenario), build))

    @cached_property
    def _values(self) -> dict[int, list[int]]:
        """By axis of rivals, the indices to try. They are sorted by value, so that the written order plays no part."""
        found = {}
        for k in self._of_rivals:
            size, columns = self._axes[k].size, self._axes[k].columns
            count = size if columns[0].steps.values else min(size, MOST_OF_RANGE)
            indices = (i * (size - 1) // max(1, count - 1) for i in range(count))
            found[k] = [j for _, j in sorted((dump([c.at(j) for c in columns]), j) for j in indices)]
        return found

    @cached_property
    def _is_small(self) -> bool:
        return prod(map(len, self._values.values())) <= MOST_COMBINED

    @cached_property
    def _of_kinds(self) -> list[int]:
        """The other axes that may change a pace. One number instead of another does not."""
        return [
            k
            for k, axis in enumerate(self._axes)
            if k not in self._of_rivals and not all(map(_has_only_numbers, axis.columns))
        ]

    def _paces(self, digits: Digits) -> dict[str, Rival]:
        """Return one of a point's rivals for each pace. Of many rivals, each value is tried with the other axes' ends."""
        key = tuple(digits[k] for k in self._of_kinds)
        if (found := self._known_paces.get(key)) is None:
            values, found = self._values, {}
            rivals: list[Rival]
            if self._is_small:
                rivals = [dict(zip(values, x, strict=True)) for x in product(*values.values())]
            else:
                ends = ({k: indices[end] for k, indices in values.items()} for end in (0, -1))
                rivals = [end | {k: j} for end in ends for k, indices in values.items() for j in indices]
            for rival in rivals:
                if its_pace := self._pace(digits, rival):
                    found.setdefault(its_pace, rival)
            if found or self._writes_times(digits, rivals[0]):  # another number may make the point valid
                _keep(self._known_paces, key, found)
        return found

    def _writes_times(self, digits: Digits, rival: Rival) -> bool:
        return (scenario := self._scenario(digits, rival)) is not None and not omits_times(scenario)

    def _pace(self, digits: Digits, rival: Rival) -> str:
        """Return a rival's pace as text, or "" if it is invalid or writes its times."""
        scenario = self._scenario(digits, rival)
        return repr(pace(scenario)) if scenario is not None and omits_times(scenario) else ""

    def _scenario(self, digits: Digits, rival: Rival) -> Scenario | None:
        with suppress(ScenarioError):  # the rival's row reports the error
            return load_scenario(self._as_written(self._digits(digits, rival), 0))
        return None

    def _slowest(self, digits: Digits) -> list[Rival]:
        """Return the rivals of a point that start latest on the first seed, or all that differ if they are few."""
        paces = self._paces(digits)
        if len(paces) <= (MOST_EXAMINED if self._is_small else 1):
            return list(paces.values())
        if (found := self._known_slowest.get(group := self.group(digits))) is None:
            _keep(self._known_slowest, group, found := self._ranked(group)[:MOST_EXAMINED])
        return found

    def _ranked(self, digits: Digits) -> list[Rival]:
        """Return rivals of different paces, beginning with the one that starts latest on the first seed."""
        untried, found = dict(self._paces(digits)), list[tuple[tuple[float, float], Rival]]()
        tried: set[str] = set()
        while untried:
            tried.update(untried)
            for rival, run in self._alone(digits, list(untried.values()), 0):
                found.append(((Times.of(run.alone).begin_s, run.alone.duration_s), rival))
            found.sort(key=lambda x: x[0], reverse=True)
            if self._is_small or not found:
                break
            # A value may be slow only with another, such as an overlay on LoRa. So vary the slowest rival until it stays.
            near = ({**found[0][1], k: j} for k, indices in self._values.items() for j in indices)
            untried = {x: rival for rival in near if (x := self._pace(digits, rival)) and x not in tried}
        # A rival with a long timeout starts early, but needs the most time after a fault.
        if found and (longest := max(found, key=lambda x: x[0][1])) is not found[0]:
            found.remove(longest)
            found.insert(1, longest)
        return [rival for _, rival in found]


def is_of_rivals(axis: Axis) -> bool:
    """Return whether the points that differ only on this axis are rivals."""
    return all(c.path.split(".")[0] in OF_RIVALS for c in axis.columns)


def _has_only_numbers(column: Column) -> bool:
    return all(type(x) in (int, float) for x in column.steps.values or ())


def _keep[K, V](known: dict[K, V], key: K, value: V) -> None:
    if len(known) >= _MOST_KEPT:
        known.clear()
    known[key] = value


def _links(scenario: Scenario) -> str:
    """Return a key that is equal for rivals with the same network."""
    return scenario.radio.model_dump_json() if scenario.radio.needs_metres else ""
