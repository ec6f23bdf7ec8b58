"""Measures the results of the prepared sweeps that repeat experiments of the PSVR paper, for their cards and the manual.

`python -m backend.research._paper_sweeps` simulates all runs, and writes their means. Names of sweeps as arguments
restrict it to these sweeps.
"""

import sys
from pathlib import Path
from typing import Any

from backend import examples
from backend.research.figures.result import Cell, cell, write_cells
from backend.research.figures.systems_runs import sweep
from backend.settings import ROOT
from engine.run.batch import play_one
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep
from engine.sweeps.metrics import with_ratios
from engine.sweeps.static_runs import play_routes

FIG_7, FIG_8, CHANGES = FILES = ("psvr-fig7", "psvr-fig8", "subscription-changes")
PER_PUBLISHER = "Tree per publisher"
"""The label of the protocol to which Fig. 7 relates the messages. The paper calls it T_D."""
GAIN = "gain_percent"


def data(file: str) -> Path:
    """Return the path of a sweep's stored results."""
    return ROOT / "docs" / "figures" / f"sweep-{file}.csv"


def labels(file: str) -> list[str]:
    """Return the labels of a sweep's protocols, which are its last axis."""
    return list(examples.document(file)["axes"][-1]["labels"])


def measured(file: str, setting: int, engine: str = "compiled") -> list[Cell]:
    """Run all protocols and seeds of a setting, which is a combination of the values of the other axes.

    Fig. 7 also gets the paper's gain, 100·B/A - 100, which is computed for each seed and then averaged.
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
        for label in protocols:
            pairs = zip(rows[PER_PUBLISHER], rows[label], strict=True)
            gains = [100 * b["transmissions"] / a["transmissions"] - 100 for a, b in pairs]
            cells.append(cell(label, axes, GAIN, gains))
    return cells


def _rows(grid: Sweep, point: int, engine: str) -> list[dict[str, Any]]:
    """Return the results of all seeds of a point."""
    documents = map(grid.document, range(point * grid.repetitions, (point + 1) * grid.repetitions))
    if grid.method == "routes":
        return [with_ratios(play_routes(load_scenario(document))) for document in documents]
    return [with_ratios(play_one(document, {}, engine, judged=False)) for document in documents]


if __name__ == "__main__":
    for name in sys.argv[1:] or FILES:
        settings = range(sweep(name).points // len(labels(name)))
        write_cells(data(name), [c for setting in settings for c in measured(name, setting)])
