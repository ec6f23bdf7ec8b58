"""Lists the commands and times of a stored sweep's runs from its document, without building any network."""

import re
from collections.abc import Iterator
from itertools import product
from math import prod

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


def timelines(sweep: Sweep, paths: re.Pattern[str]) -> Iterator[Timeline | None]:
    """Yield a timeline for each combination of the axes that match `paths`, and None for timelines that are unknown."""
    sizes = [axis.size if any(paths.fullmatch(c.path) for c in axis.columns) else 1 for axis in sweep.axes]
    if prod(sizes) > MAX_TIMELINES:
        yield None
        return
    for digits in product(*map(range, sizes)):
        try:
            document = sweep.document(sweep.point_of(digits) * sweep.repetitions)
            fields = {name: x for name, x in document.items() if name in Timeline.model_fields}
            yield load_part(Timeline, fields, "base")
        except ScenarioError:  # the timeline may be valid with other values of the remaining axes
            yield None
