"""Measures the results of the prepared sweeps that repeat experiments of the PSVR paper, for their cards and the manual.

`python -m backend.research.paper_sweeps` simulates all runs, and writes their means. Names of sweeps as arguments
restrict it to these sweeps. The name `equal-timers` repeats the highest rate of subscription changes with other timers.
"""

import sys
from pathlib import Path
from statistics import fmean
from typing import Any

from backend import examples
from backend.research.figures.result import Cell, cell, write_cells
from backend.research.figures.systems_runs import sweep
from backend.research.tuning import QUIET_TREE, quiet_tree
from backend.settings import ROOT
from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep
from engine.sweeps.static_runs import play_routes

FIG_7, FIG_8, CHANGES = FILES = ("psvr-fig7", "psvr-fig8", "subscription-changes")
PER_PUBLISHER = "Tree per publisher"
"""The label of the protocol to which Fig. 7 relates the messages. The paper calls it T_D."""
GAIN = "gain_percent"
"""The paper's estimator, which the figure psvr-7 uses too: the mean of 100·B/A - 100 over the networks."""
RELATIVE = "relative_percent"
"""The estimator of the chart option *Relative to*: the paired differences B - A, in percent of the mean of A."""
EQUAL_TIMERS = "equal-timers"
LOWER_LAYERS: dict[str, dict[str, Any]] = {
    "every 16 s": {"parent": "first", "beacon_s": 1, "number_s": 1, "repeat": 16},
    "every 4 s": QUIET_TREE,
}
"""By how often unchanged state is repeated: PSVR's default tree and ring with PSVR 2's `repeat`, and those of PSVR 2."""
TOP_LAYERS: dict[str, tuple[str, dict[str, float]]] = {
    "PSVR, lease 10 s": ("psvr", {}),
    "PSVR, lease 5 s": ("psvr", {"lease_s": 5, "forget_s": 12.5}),
    "PSVR, lease 2 s": ("psvr", {"lease_s": 2, "forget_s": 5}),
    "Shen": ("shen", {}),
    "Shen, tables every 4 s": ("shen", {"exchange_s": 4}),
    "PSVR 2": ("psvr2", {}),
}


def data(file: str) -> Path:
    """Return the path of a sweep's stored results."""
    return ROOT / "docs" / "figures" / f"sweep-{file}.csv"


def labels(file: str) -> list[str]:
    """Return the labels of a sweep's protocols, which are its last axis."""
    return list(examples.document(file)["axes"][-1]["labels"])


def measured(file: str, setting: int, engine: str = "compiled") -> list[Cell]:
    """Run all protocols and seeds of a setting, which is a combination of the values of the other axes.

    Fig. 7 also gets the transmissions relative to a tree for each publisher, as GAIN and as RELATIVE.
    """
    grid, protocols = sweep(file), labels(file)
    first = setting * len(protocols)
    axes = {path: value for path, value in grid.point(first).items() if path != "protocol"}
    rows = {label: _rows(grid, first + k, engine) for k, label in enumerate(protocols)}
    cells = [
        cell(label, axes, metric, [row[metric] for row in rows[label]])
        for label in protocols
        for metric in grid.metrics
    ]
    if file == FIG_7:
        sent = {label: [row["transmissions"] for row in rows[label]] for label in protocols}
        mean_a = fmean(sent[PER_PUBLISHER])
        for label in protocols:
            pairs = list(zip(sent[PER_PUBLISHER], sent[label], strict=True))
            cells.append(cell(label, axes, GAIN, [100 * b / a - 100 for a, b in pairs]))
            cells.append(cell(label, axes, RELATIVE, [100 * (b - a) / mean_a for a, b in pairs]))
    return cells


def with_equal_timers(label: str, lower_layers: str) -> list[Cell]:
    """Run all seeds of the highest rate of subscription changes for an entry of TOP_LAYERS and of LOWER_LAYERS."""
    grid, (name, params) = sweep(CHANGES), TOP_LAYERS[label]
    below = {key: LOWER_LAYERS[lower_layers][key] for key in quiet_tree(name)}
    changes = {"protocol": {"name": name, "params": params | below}}
    documents = map(grid.document, range(grid.runs - grid.repetitions, grid.runs))
    rows = [with_ratios(play_one(document, changes, "compiled", judged=False)) for document in documents]
    return [cell(label, {"lower_layers": lower_layers}, x, [row[x] for row in rows]) for x in grid.metrics]


def _cells(name: str) -> list[Cell]:
    """Return all results of a sweep, or of EQUAL_TIMERS."""
    if name == EQUAL_TIMERS:
        return [c for label in TOP_LAYERS for below in LOWER_LAYERS for c in with_equal_timers(label, below)]
    return [c for setting in range(sweep(name).points // len(labels(name))) for c in measured(name, setting)]


def _rows(grid: Sweep, point: int, engine: str) -> list[dict[str, Any]]:
    """Return the results of all seeds of a point."""
    documents = map(grid.document, range(point * grid.repetitions, (point + 1) * grid.repetitions))
    if grid.method == "routes":
        return [with_ratios(play_routes(load_scenario(document))) for document in documents]
    return [with_ratios(play_one(document, {}, engine, judged=False)) for document in documents]


if __name__ == "__main__":
    for name in sys.argv[1:] or (*FILES, EQUAL_TIMERS):
        write_cells(data(name), _cells(name))
