"""Refuses an axis whose values cannot affect the runs, because a chart of equal results would look like a finding."""

from collections.abc import Iterable
from contextlib import suppress
from functools import cache, partial

from engine.core.errors import ScenarioError
from engine.run.environment.inputs import knows_places
from engine.scenario.scenario import load_scenario
from engine.scenario.unused_settings import unused_settings
from engine.sweeps.checks import MAX_BUILT, MAX_CHECKED, checked_indices
from engine.sweeps.grid import Sweep

_DECIDING = ("topology", "clients", "radio", "mobility", "workload", "events")


def check_axes_are_used(sweep: Sweep) -> None:
    """Raise ScenarioError if no examined point uses any field of an axis that has several values."""
    unused_at, points = cache(partial(_unused_at, sweep)), _points(sweep, MAX_CHECKED)
    for k, axis in enumerate(sweep.axes):
        causes = _common(map(unused_at, points), [c.path for c in axis.columns])
        if axis.size > 1 and len(causes) == len(axis.columns):
            path = axis.columns[0].path
            at = f"axes[{k}].zip[0]" if axis.columns[1:] else f"axes[{k}]"
            allowed = "another setting, or a scenario that uses this setting"
            raise ScenarioError(
                f"{at}.path", path, allowed, f"the setting has no effect, because {causes[path]}"
            )


def unused_in(sweep: Sweep) -> dict[str, str]:
    """Return the settings that none of a few points uses, by path, each with its cause."""
    return _common(_unused_at(sweep, point) for point in _points(sweep, MAX_BUILT))


def _common(of_points: Iterable[dict[str, str] | None], among: list[str] | None = None) -> dict[str, str]:
    """Return the entries that all valid points have. Stop at the first point that settles this, as loading is slow."""
    common: dict[str, str] | None = None
    for unused in of_points:
        if unused is not None:
            paths = common or among or unused
            if not (common := {path: unused[path] for path in paths if path in unused}):
                break
    return common or {}


def _unused_at(sweep: Sweep, point: int) -> dict[str, str] | None:
    with suppress(ScenarioError):  # Such a point becomes rows with the error.
        scenario = load_scenario(sweep.as_written(point * sweep.repetitions))
        return unused_settings(scenario, knows_places=any(map(knows_places, sweep.protocols)))
    return None


def _points(sweep: Sweep, most: int) -> list[int]:
    """Return up to `most` evenly spaced points, and as many along each axis, without equivalent points."""
    deciding = [k for k, axis in enumerate(sweep.axes) if axis.changes(*_DECIDING)]
    points = list(checked_indices(sweep.points, most))
    for digits in (sweep.digits(0), sweep.digits(sweep.points - 1)):
        for k in deciding:
            points += (
                sweep.point_of([*digits[:k], j, *digits[k + 1 :]])
                for j in checked_indices(sweep.axes[k].size, most)
            )
    return list(dict.fromkeys(sweep.first_with_same(point, *_DECIDING) for point in points))
