"""Answers a form's questions about a sweep: which values of an axis can be simulated, and which values are automatic."""

import time
from collections.abc import Mapping
from typing import Any

from backend.jobs.limits import check_nodes
from backend.jobs.schemas import SweepAutomatic, SweepValues
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.run.setup.checks import checked
from engine.scenario.automatic.rivals import RATE
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep, load_sweep
from engine.sweeps.checks import sampled_points, sampled_rates
from engine.sweeps.forecast import foreseen_values
from engine.sweeps.unused_axes import unused_in

TIME_S = 3.0
"""The CPU time allowed for trying values. The values that remain after it are not tried."""
MOST_VALUES = 1_000


def automatic_of(document: Mapping[str, Any], settings: Settings) -> SweepAutomatic:
    """Return the automatic values of a few runs, and the settings that the runs ignore. Raises ScenarioError."""
    sweep = load_sweep(document, checked=True)
    for point in sampled_points(sweep):
        scenario = sweep.as_written(point * sweep.repetitions)
        try:
            load_scenario(scenario)
        except ScenarioError:  # the estimate reports it
            continue
        check_nodes(scenario, settings)
    values = foreseen_values(sweep)
    # Such a sweep must write one rate for all its runs, and the lowest suits them all.
    if len(rates := sampled_rates(sweep)) > 1:
        values[RATE] = [min(rates)]
    return SweepAutomatic(values=values, ignored=unused_in(sweep))


def try_values(document: Mapping[str, Any], path: str, settings: Settings) -> SweepValues:
    """Return, for each value of the axis at `path`, why no run can start with it, or None. Raises ScenarioError."""
    deadline = time.process_time() + TIME_S
    sweep = load_sweep(document, checked=True)
    axis_index = next(
        (k for k, axis in enumerate(sweep.axes) if any(c.path == path for c in axis.columns)), None
    )
    if axis_index is None:
        raise ScenarioError("path", path, "the path of an axis", "no such axis")
    if (size := sweep.axes[axis_index].size) > MOST_VALUES:
        allowed = f"at most {MOST_VALUES:,} values to try at once"
        raise ScenarioError(f"axes[{axis_index}]", f"{size:,} values", allowed, "too many values")
    problems = [
        _problem(sweep, axis_index, value_index, settings) if time.process_time() < deadline else None
        for value_index in range(size)
    ]
    return SweepValues(problems=problems)


def _problem(sweep: Sweep, at: int, j: int, settings: Settings) -> str | None:
    """Return why value `j` of axis `at` is invalid, or None. It is tried with the other axes' first and last values."""
    for corner_point in dict.fromkeys((0, sweep.points - 1)):
        # Take the first or last parameter combination, replace its value on this axis, and build its first run.
        value_indices = list(sweep.digits(corner_point))
        value_indices[at] = j
        run = sweep.point_of(value_indices) * sweep.repetitions
        document = sweep.as_written(run)
        try:
            check_nodes(document, settings)
            checked(load_scenario(sweep.document(run)), drawn=False)
        except ScenarioError as error:
            return _in_words(error, document)
    return None


def _in_words(error: ScenarioError, document: object) -> str:
    """Shorten an error to a phrase such as `unknown node: 7`."""
    if not error.problem:
        return f"{error.path} must be {error.allowed}"
    # Append the wrong value only if it is a short text that the message does not contain already.
    is_new = isinstance(error.value, str) and len(error.value) <= 20 and error.value not in error.problem
    return f"{error.problem}: {error.value}" if is_new and _holds(document, error.value) else error.problem


def _holds(part: object, value: object) -> bool:
    """Return whether a document has this value. Some errors have only a description, such as "a workload"."""
    if isinstance(part, Mapping):
        part = list(part.values())
    return any(_holds(x, value) for x in part) if isinstance(part, list | tuple) else str(part) == value
