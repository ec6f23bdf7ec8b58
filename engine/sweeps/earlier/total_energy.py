"""Adds the total energy to the metrics of a sweep that was stored before that metric existed."""

from dataclasses import replace

from engine.sweeps.grid import Sweep

TOTAL, PARTS = "total_energy_j", ("energy_j", "listening_j")


def with_total_energy(sweep: Sweep) -> Sweep:
    """Return the sweep with the total as its last metric if it has both parts. Readers of its rows add these parts up."""
    is_derived = TOTAL not in sweep.metrics and all(part in sweep.metrics for part in PARTS)
    return replace(sweep, metrics=(*sweep.metrics, TOTAL)) if is_derived else sweep
