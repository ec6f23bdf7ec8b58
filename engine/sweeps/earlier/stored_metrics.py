"""Gives a stored sweep the metrics with which its rows were written, where its document now selects others."""

from dataclasses import replace

from engine.scenario.earlier.defaults import with_old_defaults
from engine.sweeps.earlier.formats import Format
from engine.sweeps.grid import Sweep


def with_stored_metrics(sweep: Sweep, stored: Format) -> Sweep:
    """Return the sweep with the removed metrics that it lists, or with the default metrics of the format `stored`."""
    if not stored.has_removed_metrics:
        return sweep
    if listed := sweep.plain.get("metrics"):
        return sweep if {*listed} <= {*sweep.metrics} else replace(sweep, metrics=tuple(listed))
    sweep = _with_metric_of_mesh(sweep)
    if "messages" in sweep.metrics or "all_transmissions" not in sweep.metrics:
        return sweep
    k = sweep.metrics.index("all_transmissions")
    totals = ("messages",) if stored.lacks_all_transmissions else ("all_transmissions", "messages")
    return replace(sweep, metrics=(*sweep.metrics[:k], *totals, *sweep.metrics[k + 1 :]))


def _with_metric_of_mesh(sweep: Sweep) -> Sweep:
    """Return the sweep with `delivery_of_published` only if its runs had their own mesh under the defaults before 3.0."""
    had_mesh = sweep.has_own_mesh(with_old_defaults)
    if "delivery_ratio" not in sweep.metrics or had_mesh == sweep.has_own_mesh():
        return sweep
    others = tuple(name for name in sweep.metrics if name != "delivery_of_published")
    return replace(sweep, metrics=("delivery_of_published", *others) if had_mesh else others)
