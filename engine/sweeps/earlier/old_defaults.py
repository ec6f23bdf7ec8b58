"""Gives a stored sweep that lists no metrics the default metrics with which its rows were written."""

from dataclasses import replace

from engine.sweeps.grid import Sweep


def with_old_defaults(sweep: Sweep) -> Sweep:
    """Return the sweep without the default metric `all_transmissions`, which folder formats 1 to 7 lack."""
    if sweep.plain.get("metrics"):
        return sweep
    return replace(sweep, metrics=tuple(name for name in sweep.metrics if name != "all_transmissions"))
