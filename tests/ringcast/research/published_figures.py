"""Reads the data points of a published figure from its CSV file, and judges the figure's claims on them.

After a change of a criterion, `python -m tests.ringcast.research.published_figures` rewrites the verdict files without
simulating. It also redraws the plots of `psvr-7` and `psvr-8`.
"""

import csv
import json
from functools import partial
from importlib import import_module

from backend.settings import ROOT
from ringcast.research.figures import FIGURES, psvr_7, psvr_8_claims, psvr_8_plot, tuning_plot
from ringcast.research.figures.curves import Points
from ringcast.research.figures.result import Cell
from ringcast.research.figures.walking_lines import Lines
from ringcast.research.plots import save

FOLDER = ROOT / "docs" / "figures"
JUDGED = [name for name in FIGURES if name != "systems"]
PLOTS = {"psvr-7": (psvr_7._SIZE, psvr_7._draw), "psvr-8": (psvr_8_plot.SIZE, psvr_8_plot.draw)}


def coordinate(text):
    """Return a coordinate as an integer, a float or a text, whichever fits first."""
    try:
        number = float(text)
    except ValueError:
        return text
    return int(number) if number.is_integer() else number


def rows_of(name):
    with (FOLDER / f"{name}.csv").open(encoding="utf-8") as file:
        return list(csv.DictReader(file))


def cells_of(name):
    """Return the published data points of a figure."""
    rows = rows_of(name)
    header = list(rows[0])
    axes = header[1 : header.index("metric")]
    quantiles = header[header.index("ci95_high") + 1 : header.index("engine")]
    return [
        Cell(
            row["series"],
            {axis: coordinate(row[axis]) for axis in axes if row[axis]},
            row["metric"],
            int(row["n"]),
            float(row["mean"]),
            float(row["sd"]),
            tuple(float(row[q]) for q in quantiles if row[q]),
        )
        for row in rows
    ]


def judge(name, cells):
    """Return a figure's verdicts on these data points. The figure `systems` needs its single runs instead."""
    module = import_module(f"ringcast.research.figures.{FIGURES[name]}")
    if name.startswith(("hash-", "spine-")):
        curves = module.measure.__self__
        return curves.verdicts(Points(curves.axis, cells))
    if name.startswith("mft-"):
        return module.verdicts(Lines(cells))
    if name == "tuning":
        return module.verdicts(tuning_plot.curves(cells))
    return psvr_8_claims.verdicts(cells) if name == "psvr-8" else module._verdicts(cells)


def entries_of(name):
    """Return the content of a figure's verdict file. It names the engine version that measured the data."""
    engine = rows_of(name)[0]["engine"]
    return [verdict._entry() | {"engine": engine} for verdict in judge(name, cells_of(name))]


def main():
    for name in JUDGED:
        text = json.dumps(entries_of(name), indent=2, ensure_ascii=False) + "\n"
        (FOLDER / f"{name}.verdict.json").write_text(text, encoding="utf-8")
    for name, (size, draw) in PLOTS.items():
        description = f"engine {rows_of(name)[0]['engine']}"
        save(FOLDER / f"{name}.svg", size, partial(draw, cells=cells_of(name)), description)


if __name__ == "__main__":
    main()
