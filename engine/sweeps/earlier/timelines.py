"""Lists the commands and times of a stored sweep's runs from its document, without building any network."""

import re
from collections.abc import Iterator
from itertools import product
from math import prod
from typing import Any

from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.documents.field_types import Part
from engine.documents.validation import load_part
from engine.scenario.workload import Workload
from engine.sweeps.grid import Sweep

MAX_TIMELINES = 1_000
"""The largest number of timelines that are examined. A sweep with more timelines counts as affected."""


class Timeline(Part):
    """The fields of a scenario that determine the times of its commands."""

    duration_s: float
    warmup_s: float = 0.0
    events: tuple[AnyCommand, ...] = ()
    workload: Workload | None = None


def documents(sweep: Sweep, paths: re.Pattern[str]) -> Iterator[dict[str, Any] | None]:
    """Yield a scenario for each combination of the axes that match `paths`, and None for scenarios that are unknown."""
    sizes = [axis.size if any(paths.fullmatch(c.path) for c in axis.columns) else 1 for axis in sweep.axes]
    if prod(sizes) > MAX_TIMELINES:
        yield None
        return
    for digits in product(*map(range, sizes)):
        try:
            yield sweep.as_written(sweep.point_of(digits) * sweep.repetitions)
        except ScenarioError:  # the scenario may be valid with other values of the remaining axes
            yield None


def timelines(sweep: Sweep, paths: re.Pattern[str]) -> Iterator[Timeline | None]:
    """Yield a timeline for each combination of the axes that match `paths`, and None for timelines that are unknown."""
    return (None if document is None else _timeline(document) for document in documents(sweep, paths))


def _timeline(document: dict[str, Any]) -> Timeline | None:
    """Return the timeline of a scenario, or None if it is invalid. It may be valid with other values of the axes."""
    fields = {name: x for name, x in document.items() if name in Timeline.model_fields}
    try:
        timeline: Timeline = load_part(Timeline, fields, "base")
    except ScenarioError:
        return None
    return timeline
