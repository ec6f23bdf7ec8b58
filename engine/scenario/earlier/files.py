"""Finds the scenario in a file that a user opens: a scenario document or a run report."""

from typing import Any, NamedTuple

from engine.documents.limits import MAX_TIME_S
from engine.radios.ieee802154 import FIXED
from engine.scenario.earlier.counterexamples import with_checked_timers
from engine.scenario.earlier.defaults import with_simple_mac
from engine.scenario.earlier.pinned import Document, from_runs, part_of, runs_of
from engine.scenario.earlier.stored_runs import as_simulated_by


class Opened(NamedTuple):
    """A scenario document that has not been validated, and the time at which its run has ended if that is known."""

    document: Any
    end_s: float | None = None


def _is_report(tree: Any) -> bool:
    """Return whether JSON data is a run report."""
    return isinstance(tree, dict) and isinstance(tree.get("engine"), str) and bool(part_of(tree, "scenario"))


def scenario_in(tree: Any) -> Opened:
    """Return the scenario in a file's JSON data. That of a report repeats its run."""
    if _is_report(tree):
        # A report's scenario already has the automatic values, so none is left to write.
        document, end_s = as_simulated_by(tree["engine"], tree["scenario"], {}), tree.get("end_s")
        return Opened(document, end_s if type(end_s) in (int, float) and 0 < end_s <= MAX_TIME_S else None)
    if not isinstance(tree, dict):
        return Opened(tree)
    tree = with_checked_timers(tree)
    return Opened(from_runs([with_simple_mac(run) if _has_old_mac(run) else run for run in runs_of(tree)]))


def _has_old_mac(run: Document) -> bool:
    """Return whether the radio spells out every setting that IEEE 802.15.4 fixes, and contradicts that standard.

    Versions before 3.0 wrote the simple MAC like that, but without its name, into reports and downloaded scenarios. Such a
    radio is invalid with the automatic MAC, so no valid document changes its meaning.
    """
    radio = part_of(run, "radio")
    return FIXED.keys() <= radio.keys() and any(radio[name] != x for name, x in FIXED.items())
