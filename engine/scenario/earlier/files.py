"""Finds the scenario in a file that a user opens: a scenario document, a run report or a counterexample."""

from typing import Any, NamedTuple

from engine.documents.limits import MAX_TIME_S
from engine.scenario.earlier.pinned import part_of, pinned
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.expectation import NAME


class Opened(NamedTuple):
    """A scenario document that has not been validated, and the time at which its run has ended if that is known."""

    document: Any
    end_s: float | None = None


def is_report(tree: Any) -> bool:
    """Return whether JSON data is a run report."""
    return isinstance(tree, dict) and isinstance(tree.get("engine"), str) and bool(part_of(tree, "scenario"))


def scenario_in(tree: Any) -> Opened:
    """Return the scenario that repeats the run of a report or a counterexample. Other JSON data is returned as it is."""
    if is_report(tree):
        # A report's scenario already has the automatic values, so none is left to write.
        document, end_s = as_simulated_by(tree["engine"], tree["scenario"], {}), tree.get("end_s")
        return Opened(document, end_s if type(end_s) in (int, float) and 0 < end_s <= MAX_TIME_S else None)
    return Opened(pinned(tree) if _is_counterexample(tree) else tree)


def _is_counterexample(tree: Any) -> bool:
    """Return whether the checker has written this document. It records no version, but has all its automatic values."""
    if not isinstance(tree, dict) or part_of(tree, "radio").get("kind", "ideal") != "ideal":
        return False
    return str(tree.get("name")).startswith(NAME)
