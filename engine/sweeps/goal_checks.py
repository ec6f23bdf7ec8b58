"""Checks that a sweep can answer a goal."""

from dataclasses import replace
from math import inf

from engine.core.errors import ScenarioError
from engine.documents.wording import one_of, plural
from engine.run.measure.columns import alternatives
from engine.sweeps.automatic import AutomaticTimes
from engine.sweeps.goal import ONE_SIDED_Z, GoalBound, SweepGoal
from engine.sweeps.grid import Sweep
from engine.sweeps.incomparable import EXAMINED_POINTS, incomparable_points
from engine.sweeps.metrics import declaration
from engine.sweeps.names import Names


def check_recorded(sweep: Sweep, metrics: dict[str, str]) -> None:
    """Raise ScenarioError unless the sweep's rows have these metrics, which are given by their paths."""
    for path, name in metrics.items():
        if name not in sweep.metrics:
            allowed = f"{alternatives(name, sweep.metrics)}; any other metric needs a new sweep"
            raise ScenarioError(path, name, allowed, "not recorded in this sweep")


def check_goal(sweep: Sweep, goal: SweepGoal) -> None:
    """Raise ScenarioError unless the sweep has the goal's axes and metrics, and can judge its bounds."""
    paths = [axis.columns[0].path for axis in sweep.axes]
    for k, path in enumerate(goal.choose):
        if path not in paths:
            problem = "a zip is named by its first path" if path in sweep.types else "not an axis"
            raise ScenarioError(f"goal.choose[{k}]", path, one_of(path, paths), problem)
        if path in goal.choose[:k]:
            raise ScenarioError(f"goal.choose[{k}]", path, "each axis once", "axis given twice")
    check_recorded(sweep, goal.metrics)
    for k, bound in enumerate(goal.bounds):
        _check_limit(sweep, bound, f"goal.bounds[{k}].at_{'least' if bound.at_most is None else 'most'}")
        _check_share(sweep.repetitions, bound, f"goal.bounds[{k}].share")


def _check_limit(sweep: Sweep, bound: GoalBound, path: str) -> None:
    """Refuse a limit outside the range of its metric, because every run would keep it or none."""
    metric = declaration(bound.metric)
    is_percent = metric.unit == "%"
    # A protocol's own metric may be negative.
    lowest = -inf if metric.family in ("counter", "observed") else 0
    highest = 1 if is_percent else inf
    if lowest <= bound.limit <= highest:
        return
    limit = f"{100 * bound.limit if is_percent else bound.limit:,.10g} {metric.unit}".rstrip()
    allowed = "0 to 100 % (in a document, 0 to 1)" if is_percent else "0 or more"
    problem = f"a limit of {limit} is outside the range of “{Names(sweep).metric(bound.metric)}”"
    raise ScenarioError(path, limit, allowed, problem)


def _check_share(seeds: int, bound: GoalBound, path: str) -> None:
    """Refuse a share that the seeds cannot show, even if all runs keep the limit."""
    if bound.share is None or (bound.seeds and bound.seeds <= seeds):
        return
    highest = seeds / (seeds + ONE_SIDED_Z**2)
    allowed, percent = f"a share of at most {int(100 * highest)} %", f"{100 * bound.share:g} %"
    if bound.seeds:
        allowed += f", or {bound.seeds:,} seeds"
    problem = f"{plural(seeds, 'seed')} cannot show that a bound holds in {percent} of the runs"
    raise ScenarioError(path, percent, allowed, problem)


def check_comparable(sweep: Sweep, goal: SweepGoal, times: AutomaticTimes | None = None) -> None:
    """Raise ScenarioError if a metric of the goal cannot compare its choices. `times` are those of the finished runs."""
    paths = {name: path for path, name in reversed(goal.metrics.items()) if declaration(name).obstacles}
    if not paths:
        return
    for found in incomparable_points(
        replace(sweep, metrics=tuple(paths)), EXAMINED_POINTS, times, goal.choose
    ):
        names, metric, instead = Names(sweep), found["metric"], found["instead"]
        problem = f"the choices cannot be compared by “{names.metric(metric)}”, because {found['reason']}"
        allowed = (
            f"another metric, such as “{names.metric(instead)}” ({instead})" if instead else "another metric"
        )
        raise ScenarioError(paths[metric], metric, allowed, problem)
