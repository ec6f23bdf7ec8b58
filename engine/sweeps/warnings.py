"""Sums up the warnings of a sweep's runs, so that each kind is said once, with the runs and the points that it affects."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from engine.sweeps.grid import Sweep

MOST_NAMED = 5
"""A message names this many points, and counts the others."""


class Affected(NamedTuple):
    """The runs that have one kind of warning. `example` is the first run's number and text."""

    runs: int
    points: int
    first_points: tuple[int, ...]
    last_point: int
    example: str

    def joined(self, later: Affected) -> Affected:
        """Add runs with higher numbers. The first of them may belong to the last point so far."""
        shared = self.last_point == later.first_points[0]
        first_points = (self.first_points + later.first_points[shared:])[:MOST_NAMED]
        points = self.points + later.points - shared
        return Affected(self.runs + later.runs, points, first_points, later.last_point, self.example)

    def message(self, kind: str, sweep: Sweep, runs: int) -> str:
        """Return the message about these runs among `runs` finished runs."""
        verb = "has" if self.runs == 1 else "have"
        return f"{self.runs:,} of {runs:,} runs {verb} the warning {kind}{self._where(sweep)}. {self.example}"

    def _where(self, sweep: Sweep) -> str:
        """Name the points by their values. Of the fields that one axis sets together, the first stands for all."""
        if self.points == sweep.points:
            return ", at every point" if sweep.points > 1 else ""
        paths = [axis.columns[0].path for axis in sweep.axes]
        shown = map(sweep.shown, self.first_points)
        named = ", ".join(_as_tuple([values[path] for path in paths]) for values in shown)
        more = f" and {self.points - MOST_NAMED:,} more" if self.points > MOST_NAMED else ""
        return f", at {self.points:,} of {sweep.points:,} points: {_as_tuple(paths)} = {named}{more}"


def _as_tuple(values: Sequence[Any]) -> str:
    """Format a single value as it is, and several values in parentheses."""
    text = ", ".join(
        x if isinstance(x, str) else f"{x:.10g}" if isinstance(x, float) else json.dumps(x) for x in values
    )
    return f"({text})" if len(values) > 1 else text


def in_rows(columns: Mapping[str, Sequence[Any]]) -> dict[str, Affected]:
    """Return the affected runs by kind, from rows in the order of their runs. The column of kinds is optional."""
    return merged(
        (
            kind,
            Affected(1, 1, (columns["point"][k],), columns["point"][k], f"Run {columns['run'][k]}: {text}"),
        )
        for k, by_kind in enumerate(columns.get("warnings_by_kind", ()))
        if by_kind is not None
        for kind, text in json.loads(by_kind).items()
    )


def merged(groups: Iterable[tuple[str, Affected]]) -> dict[str, Affected]:
    """Join the groups of each kind. They must come in the order of their runs."""
    by_kind: dict[str, Affected] = {}
    for kind, group in groups:
        by_kind[kind] = by_kind[kind].joined(group) if kind in by_kind else group
    return by_kind
