"""Defines sweeps, which are many runs of one scenario with varied parameters and seeds, and their result folders.

The package is pure Python. For example:

sweep = load_sweep(text)
sweep.runs                   # points × repetitions
sweep.run(17)                # the fields that run 17 sets: a value for each axis path, and a seed
sweep.document(17)           # its scenario document, which can be opened and simulated
"""

from engine.sweeps.document import load_sweep, schema, sweep_id
from engine.sweeps.folder import Folder
from engine.sweeps.grid import Sweep
from engine.sweeps.plan import Plan

__all__ = ["Folder", "Plan", "Sweep", "load_sweep", "schema", "sweep_id"]
