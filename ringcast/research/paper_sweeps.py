"""Measures the results of the prepared sweeps that repeat experiments of the PSVR paper, for their cards and the manual.

`ringcast study sweep-NAME` simulates all runs of the sweep NAME, and writes their means.

The figure `psvr-7` averages each network's percentage, 100·B/A − 100, whereas the chart of `psvr-fig7` compares the means.
With one subscriber and mean degree 8, this sweep gives PSVR +56.8 % and +56.0 %, respectively. The confidence intervals of
the sweep and of that figure overlap at every point.

The papers do not say how RingPS refills an expired entry. Ringcast takes the next SUB, which can come from a distant
subscriber, so closer subscribers are skipped until they renew; that causes more than half of its losses. Nor do they say
how Shen's subscriptions end, so Ringcast removes them with the regular exchange of tables. The total of all messages
favours PSVR 2, whose lower layers repeat their state less often by default.
"""

from pathlib import Path
from statistics import fmean
from typing import Any

from backend import examples
from backend.settings import ROOT
from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep
from engine.sweeps.static_runs import play_routes
from ringcast.research.figures.result import Cell, cell
from ringcast.research.figures.systems_runs import sweep
from ringcast.research.progress import OnProgress, tracked

FIG_7, FIG_8, CHANGES = "psvr-fig7", "psvr-fig8", "subscription-changes"
PER_PUBLISHER = "Tree per publisher"
"""The label of the protocol to which Fig. 7 relates the messages. The paper calls it T_D."""
GAIN = "gain_percent"
"""The paper's estimator, which the figure psvr-7 uses too: the mean of 100·B/A - 100 over the networks."""
RELATIVE = "relative_percent"
"""The estimator of the chart option *Relative to*: the paired differences B - A, in percent of the mean of A."""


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


def measure(name: str, on_progress: OnProgress) -> list[Cell]:
    """Return all results of a sweep."""
    settings = range(sweep(name).points // len(labels(name)))
    return [c for setting in tracked(settings, on_progress) for c in measured(name, setting)]


def _rows(grid: Sweep, point: int, engine: str) -> list[dict[str, Any]]:
    """Return the results of all seeds of a point."""
    documents = map(grid.document, range(point * grid.repetitions, (point + 1) * grid.repetitions))
    if grid.method == "routes":
        return [with_ratios(play_routes(load_scenario(document))) for document in documents]
    return [with_ratios(play_one(document, {}, engine, judged=False)) for document in documents]
