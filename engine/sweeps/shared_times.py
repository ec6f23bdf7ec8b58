"""Gives the points of a sweep that differ only in protocol or radio the same automatic times for each seed.

Such points are *rivals*, and share the latest of their starts. A sweep may have thousands of rivals, and a run cannot
afford to examine them all. So the sweep first finds its few slowest rivals, and then examines only these for each seed.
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
from engine.run.setup.settled import with_own_times
from engine.scenario.automatic.shared_times import Times, latest_times, omits_times
from engine.scenario.scenario import Scenario, Settled, load_scenario
from engine.sweeps.axes import Axis

TIMES = ("workload.start_s", "warmup_s", "duration_s")
OF_RIVALS = ("protocol", "protocol_defaults", "link_selection", "radio")
MOST_EXAMINED = 4
"""The number of rivals whose times are found for each seed."""
MOST_OF_RANGE = 16
"""The slowest rivals are sought among this many values of a range, including both ends, and among all listed values."""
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
        self._of_rivals = [
            k for k, axis in enumerate(axes) if all(c.path.split(".")[0] in OF_RIVALS for c in axis.columns)
        ]
        self._known: dict[tuple[Digits, int], _Shared] = {}

    @cached_property
    def may_differ(self) -> bool:
        """Whether rivals might get different times alone. No network is built to find out."""
        return any(len(indices) > 1 for indices in self._values.values())

    def group(self, digits: Digits) -> Digits:
        """Return the first of a point's rivals."""
        return self._digits(digits, {})

    def of(self, digits: Digits, repetition: int) -> dict[str, float]:
        """Return the times that a run shares with its rivals and that the sweep omits, by their paths."""
        return self._shared(digits, repetition).times

    def to_write(self, digits: Digits, repetition: int) -> dict[str, float]:
        """Return the times to write into a run. The slowest run needs none, and so can warn of a short duration."""
        shared = self._shared(digits, repetition) if self.may_differ else None
        return {} if shared is None or digits in shared.slowest else shared.times

    def _shared(self, digits: Digits, repetition: int) -> _Shared:
        key = self.group(digits), repetition
        if (shared := self._known.get(key)) is None:
            if len(self._known) >= _MOST_KEPT:
                self._known.clear()
            shared = _Shared({}, [])
            if runs := {
                self._digits(digits, x): run for x, run in self._alone(digits, self._slowest, repetition)
            }:
                times = latest_times(alone := list(runs.values()))
                slowest = [point for point, run in runs.items() if Times.of(run) == times and not run.compare]
                shared = _Shared(times.omitted_by(alone[0]), slowest)
            self._known[key] = shared
        return shared

    def _digits(self, digits: Digits, rival: Rival) -> Digits:
        return tuple(rival.get(k, 0) if k in self._of_rivals else j for k, j in enumerate(digits))

    def _alone(
        self, digits: Digits, rivals: Sequence[Rival], repetition: int
    ) -> Iterator[tuple[Rival, Settled]]:
        """Yield the valid rivals of a point that omit a time, each with the times that it would get alone."""
        networks: dict[str, Callable[[], Network]] = {}
        for rival in rivals:
            with suppress(ScenarioError):  # the rival's row reports the error
                scenario = load_scenario(self._with_area(self._digits(digits, rival), repetition))
                if omits_times(scenario):
                    build = cache(partial(scenario.network, drawn=False))
                    yield rival, with_own_times(scenario, networks.setdefault(_links(scenario), build))

    @cached_property
    def _values(self) -> dict[int, list[int]]:
        """By axis, one index for each pace of its values, beginning with the ends."""
        found = {}
        for k in self._of_rivals:
            size = self._axes[k].size
            count = size if self._axes[k].columns[0].steps.values else min(size, MOST_OF_RANGE)
            inner = (i * (size - 1) // (count - 1) for i in range(count - 2, 0, -1))
            by_pace: dict[str, int] = {}
            for j in dict.fromkeys((size - 1, 0, *inner)):
                if any(paces := [self._pace(k, j, end) for end in (0, -1)]):
                    by_pace.setdefault(repr(paces), j)
            if by_pace:
                found[k] = list(by_pace.values())
        return found

    def _pace(self, k: int, j: int, end: int) -> object:
        """Return the pace of value j of axis k with the first (0) or last (-1) other values, if it omits a time."""
        digits = tuple(j if i == k else end % axis.size for i, axis in enumerate(self._axes))
        with suppress(ScenarioError):
            if omits_times(scenario := load_scenario(self._as_written(digits, 0))):
                return pace(scenario)
        return None

    @cached_property
    def _slowest(self) -> list[Rival]:
        """The rivals that start latest at the first point and seed, or all rivals if they are few."""
        values = self._values
        if prod(map(len, values.values())) <= MOST_EXAMINED:
            return [dict(zip(values, indices, strict=True)) for indices in product(*values.values())]
        # A slower value on one axis is slower whatever the other axes have, so the axes are searched one by one.
        first = (0,) * len(self._axes)
        ranked: list[Rival] = [{k: indices[0] for k, indices in values.items()}]
        known: dict[Digits, tuple[float, float]] = {}
        for k, indices in values.items():
            ranked += [{**ranked[0], k: j} for j in indices[1:]]
            new = [rival for rival in ranked if self._digits(first, rival) not in known]
            for rival, run in self._alone(first, new, 0):
                known[self._digits(first, rival)] = Times.of(run).begin_s, run.duration_s
            ranked.sort(key=lambda rival: known.get(self._digits(first, rival), (0.0, 0.0)), reverse=True)
        return ranked[:MOST_EXAMINED]


def _links(scenario: Scenario) -> str:
    """Return a key that is equal for rivals with the same network."""
    return scenario.radio.model_dump_json() if scenario.radio.needs_metres else ""
