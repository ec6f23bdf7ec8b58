"""Finds the points of a sweep whose faults last until the end. Their runs have no healing time, and are not unhealed."""

from contextlib import suppress
from itertools import product
from math import prod

from engine.commands.lasting import LASTING, faults_last
from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TIME_S
from engine.scenario.scenario import load_event
from engine.sweeps.grid import Sweep

_PARTS = ("events", "duration_s")


def is_cut_off(sweep: Sweep, point: int) -> bool:
    """Return whether a point's scenario has a fault storm, a loss burst or another fault at its last instant."""
    with suppress(ScenarioError):  # the run's row reports the error
        document = sweep.as_written(point * sweep.repetitions)
        end_s, given = document.get("duration_s"), document.get("events")
        # An automatic duration outlasts every fault, except a fault storm that has no duration.
        end_s = end_s if isinstance(end_s, int | float) else MAX_TIME_S
        events = [
            load_event(x)
            for x in (given if isinstance(given, list) else ())
            if isinstance(x, dict) and (x.get("do") in LASTING or x.get("t") == end_s)
        ]
        return faults_last(events, end_s, (0.0, end_s))
    return False


def first_alike(sweep: Sweep, point: int) -> int:
    """Return the first point that has the same events and duration as this point."""
    return sum(point // stride % size * stride for stride, size in _axes(sweep))


def cut_off_points(sweep: Sweep) -> list[int]:
    """Return the points that are cut off and are their own `first_alike`."""
    points = map(sum, product(*(range(0, stride * size, stride) for stride, size in _axes(sweep))))
    return [point for point in points if is_cut_off(sweep, point)]


def _axes(sweep: Sweep) -> list[tuple[int, int]]:
    """Return the stride and size of each axis that changes the events or the duration."""
    return [
        (prod(later.size for later in sweep.axes[k + 1 :]), axis.size)
        for k, axis in enumerate(sweep.axes)
        if axis.changes(*_PARTS)
    ]
