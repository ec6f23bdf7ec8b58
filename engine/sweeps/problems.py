"""Builds the warnings about a sweep's results: failed runs, and runs with warnings."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from engine.sweeps.grid import Sweep
from engine.sweeps.incomparable import incomparable_warnings
from engine.sweeps.metrics import replacement_notes
from engine.sweeps.warnings import Affected, in_rows, merged

COLUMNS = ("run", "point", "error", "warnings", "warnings_by_kind", "titled_warnings", "approximate_optima")
"""The columns from which `Problems` are counted."""
_IN_SUMMARY = ("runs_failed", "first_error", "runs_warned", "first_warning")
"""The fields of `Problems` that summary.json has under the same name."""
_AT_MOST = "Where approximate_optima is above 0, the true optimum is at most the given value."


@dataclass(frozen=True)
class Problems:
    """The numbers of failed runs and of runs with warnings, and the first message of each kind, as in summary.json."""

    runs_failed: int = 0
    first_error: str | None = None
    runs_warned: int = 0
    first_warning: str | None = None
    kinds: Mapping[str, Affected] = field(default_factory=dict)  # what each kind of warning affects
    has_approximate_optima: bool = False

    @staticmethod
    def of_rows(columns: Mapping[str, Sequence[Any]]) -> Problems:
        """Count the problems in the `COLUMNS` of rows that are sorted by run. The columns after `error` are optional."""

        def count(name: str) -> tuple[int, str | None]:
            """Return the number of runs with a text in column `name`, and the first such text with its run number."""
            texts = columns.get(name, ())
            indices = [k for k, text in enumerate(texts) if text is not None]
            return len(indices), f"Run {columns['run'][indices[0]]}: {texts[indices[0]]}" if indices else None

        is_approximate = any(columns.get("approximate_optima", ()))
        return Problems(*count("error"), *count("warnings"), in_rows(columns), is_approximate)

    @staticmethod
    def of_summary(summary: Mapping[str, Any]) -> Problems:
        """Read the problems from summary.json. A field that it lacks keeps its default."""
        return Problems(**{name: summary[name] for name in _IN_SUMMARY if name in summary})

    def __add__(self, later: Problems) -> Problems:
        """Add up the counts of two groups of runs, and keep the earliest error and the earliest warning."""
        return Problems(
            self.runs_failed + later.runs_failed,
            self.first_error or later.first_error,
            self.runs_warned + later.runs_warned,
            self.first_warning or later.first_warning,
            merged([*self.kinds.items(), *later.kinds.items()]),
            self.has_approximate_optima or later.has_approximate_optima,
        )

    def as_summary(self, sweep: Sweep | None, runs: int) -> dict[str, Any]:
        """Return the fields of summary.json about the problems of `runs` finished runs. Only kinds need `sweep`."""
        warnings: list[dict[str, Any]] = [
            {"kind": kind, **x.as_summary(sweep, runs)} for kind, x in self.kinds.items() if sweep is not None
        ]
        if self.runs_warned and not warnings:  # the rows name no kinds
            warnings = [
                {"kind": None, "runs": self.runs_warned, "points": None, "message": self.warnings(runs)[-1]}
            ]
        counts = {name: getattr(self, name) for name in _IN_SUMMARY}
        approximate = {"has_approximate_optima": True} if self.has_approximate_optima else {}
        return {"runs_done": runs, **counts, "warnings": warnings, **approximate}

    def warnings(self, runs: int) -> list[str]:
        """A message about the failed runs and a message about the runs with warnings, if there are such runs."""
        messages = []
        if self.runs_failed:
            messages.append(
                f"{self.runs_failed:,} of {runs:,} runs failed and have no results, so statistics cover only the "
                f"other runs. The column error gives the reasons. {self.first_error or ''}".rstrip()
            )
        if self.runs_warned:
            messages.append(
                f"The results of {self.runs_warned:,} of {runs:,} runs come with a warning, which is in the column "
                f"warnings. {self.first_warning}"
            )
        return messages


def unfinished(sweep: Sweep, finished: int) -> str:
    """Return the warning for an export with this number of runs, or "" if it has all runs of the sweep."""
    text = f"These results are partial: the sweep is unfinished, and they cover {finished:,} of its {sweep.runs:,} runs."
    return text if finished < sweep.runs else ""


def flaws(sweep: Sweep, problems: Problems, runs: int, outdated: str | None) -> list[str]:
    """Return the warnings about results that are missing, or that do not mean what the manual says."""
    failures = Problems(problems.runs_failed, problems.first_error).warnings(runs)
    return list(filter(None, [outdated, *replacement_notes(sweep), *failures]))


def sweep_warnings(sweep: Sweep, summary: Mapping[str, Any], outdated: str | None = None) -> list[str]:
    """Return what the command line, `ringcast.sweep` and `SweepResults.warnings` say about the results of a sweep.

    `summary` is summary.json of any format, or the result of `Problems.as_summary`. `outdated` warns about old metrics.
    """
    problems, runs = Problems.of_summary(summary), summary.get("runs_done", sweep.runs)
    of_runs = summary.get("warnings") or problems.as_summary(sweep, runs)["warnings"]
    messages = [
        *flaws(sweep, problems, runs, outdated),
        *(warning["message"] for warning in of_runs),
        summary.get("reach_warning"),
        _AT_MOST if summary.get("has_approximate_optima") else None,
        *incomparable_warnings(sweep, summary.get("incomparable", ())),
    ]
    return list(filter(None, messages))
