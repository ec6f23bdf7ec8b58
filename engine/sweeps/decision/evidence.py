"""Collects what a goal needs from the rows of a sweep, by point."""

import json
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import repeat
from math import isfinite
from typing import Any

from engine import ENGINE_VERSION
from engine.core.warning_kinds import WarningKind
from engine.sweeps.automatic import AUTOMATIC_COLUMNS, AutomaticValues
from engine.sweeps.goal import SweepGoal
from engine.sweeps.grid import Sweep
from engine.sweeps.reach import REACH_COLUMNS, Reaches


@dataclass
class Sample:
    """The finished runs of one point. `values` has each metric by repetition, without the runs that lack a value."""

    runs: int = 0
    failed: int = 0
    has_unsound_settings: bool = False
    """Whether a run has a warning of the protocol's own check of its parameters."""
    values: defaultdict[str, dict[int, float]] = field(default_factory=lambda: defaultdict(dict))


class Evidence:
    """The rows of a sweep, reduced to the metrics of a goal."""

    def __init__(self, sweep: Sweep, goal: SweepGoal) -> None:
        self.sweep, self.goal, self.engine = sweep, goal, ENGINE_VERSION
        self.samples = defaultdict[int, Sample](Sample)
        self.reaches, self.automatic = Reaches(sweep), AutomaticValues(sweep)
        self._metrics = list(dict.fromkeys(goal.metrics.values()))

    @property
    def columns(self) -> list[str]:
        """The columns to add. Rows may lack all but `point`, `seed` and the goal's metrics."""
        names = (*AUTOMATIC_COLUMNS, "error", "engine", "warnings_by_kind", *REACH_COLUMNS, *self._metrics)
        return list(dict.fromkeys(names))

    def add(self, columns: Mapping[str, Sequence[Any]]) -> None:
        """Add rows that have not been added before, in any order. None stands for a missing value."""
        self.reaches.add(columns)
        self.automatic.add(columns)
        self.engine = next(iter(columns.get("engine", ())), None) or self.engine
        samples = [self.samples[point] for point in columns["point"]]
        errors, warnings = (columns.get(name, repeat(None)) for name in ("error", "warnings_by_kind"))
        for sample, error, by_kind in zip(samples, errors, warnings, strict=False):
            sample.runs += 1
            sample.failed += error is not None
            if by_kind is not None and not sample.has_unsound_settings:
                kinds = (name.partition(".")[0] for name in json.loads(by_kind))
                sample.has_unsound_settings = WarningKind.PROTOCOL_CHECK in kinds
        first_seed = self.sweep.first_seed
        for metric in self._metrics:
            for sample, seed, value in zip(samples, columns["seed"], columns[metric], strict=True):
                if value is not None and isfinite(value):
                    sample.values[metric][seed - first_seed] = value
