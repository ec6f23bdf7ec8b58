"""Reads the data points of a published figure from its CSV file, and judges the figure's claims on them."""

import csv
from importlib import import_module

from backend.research.figures import FIGURES, psvr_8_claims, tuning_plot
from backend.research.figures.curves import Points
from backend.research.figures.result import Cell
from backend.research.figures.walking_lines import Lines
from backend.settings import ROOT

FOLDER = ROOT / "docs" / "figures"


def coordinate(text):
    """Return a coordinate as an integer, a float or a text, whichever fits first."""
    try:
        number = float(text)
    except ValueError:
        return text
    return int(number) if number.is_integer() else number


def cells_of(name):
    """Return the published data points of a figure."""
    with (FOLDER / f"{name}.csv").open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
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
    module = import_module(f"backend.research.figures.{FIGURES[name]}")
    if name.startswith(("hash-", "spine-")):
        curves = module.measure.__self__
        return curves.verdicts(Points(curves.axis, cells))
    if name.startswith("mft-"):
        return module.verdicts(Lines(cells))
    if name == "tuning":
        return module.verdicts(tuning_plot.curves(cells))
    return psvr_8_claims.verdicts(cells) if name == "psvr-8" else module._verdicts(cells)
