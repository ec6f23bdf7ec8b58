"""Sums up the warnings of a sweep's runs, so that each kind is said once, with the runs and the points that it affects."""

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from engine.sweeps.grid import Sweep
from engine.sweeps.names import Names

MOST_NAMED = 3
"""A message names this many points, and counts the others."""


class Affected(NamedTuple):
    """The runs that have one kind of warning.

    `example` is the first run's number and text. It names settings as a document does, and `titled_example` as a form does.
    """

    runs: int
    points: int
    first_points: tuple[int, ...]
    last_point: int
    example: str
    titled_example: str

    def joined(self, later: Affected) -> Affected:
        """Add runs with higher numbers. The first of them may belong to the last point so far."""
        shared = self.last_point == later.first_points[0]
        first_points = (self.first_points + later.first_points[shared:])[:MOST_NAMED]
        points = self.points + later.points - shared
        return Affected(
            self.runs + later.runs, points, first_points, later.last_point, self.example, self.titled_example
        )

    def as_summary(self, sweep: Sweep, runs: int) -> dict[str, Any]:
        """Return the entry of summary.json about these runs among `runs` finished runs, without its kind."""
        lead = f"{self.runs:,} of {runs:,} runs {'has' if self.runs == 1 else 'have'} a warning{self._where(sweep)}."
        texts = {"message": f"{lead} {self.example}", "text": f"{lead} {self.titled_example}"}
        return {"runs": self.runs, "points": self.points, **texts}

    def _where(self, sweep: Sweep) -> str:
        if self.points == sweep.points:
            return ", at every point" if sweep.points > 1 else ""
        named = "; ".join(map(Names(sweep).point, self.first_points))
        more = f"; and {self.points - MOST_NAMED:,} more" if self.points > MOST_NAMED else ""
        return f", at {self.points:,} of {sweep.points:,} points ({named}{more})"


def in_rows(columns: Mapping[str, Sequence[Any]]) -> dict[str, Affected]:
    """Return the affected runs by kind, from rows in the order of their runs. The columns of warnings are optional."""
    groups, all_titled = [], columns.get("titled_warnings")
    for k, by_kind in enumerate(columns.get("warnings_by_kind", ())):
        if by_kind is not None:
            point, run = columns["point"][k], f"Run {columns['run'][k]}"
            titled = json.loads((all_titled and all_titled[k]) or by_kind)
            groups += [
                (kind, Affected(1, 1, (point,), point, f"{run}: {text}", f"{run}: {titled[kind]}"))
                for kind, text in json.loads(by_kind).items()
            ]
    return merged(groups)


def titled_text(row: Mapping[str, Any]) -> str | None:
    """Return all warnings of a row with the titles of the forms, or as they are stored if the row is too old for that."""
    return " ".join(json.loads(row["titled_warnings"] or "{}").values()) or row["warnings"] or None


def merged(groups: Iterable[tuple[str, Affected]]) -> dict[str, Affected]:
    """Join the groups of each kind. They must come in the order of their runs."""
    by_kind: dict[str, Affected] = {}
    for kind, group in groups:
        by_kind[kind] = by_kind[kind].joined(group) if kind in by_kind else group
    return by_kind
