"""Tests that the table and ratios in docs/psvr2.md match the published results in docs/figures."""

import csv

import numpy as np
import pytest

from backend.settings import ROOT

PAGE = " ".join((ROOT / "docs" / "psvr2.md").read_text("utf-8").split())


def published(figure, *keys):
    """Return the rows of a figure's published CSV file, indexed by these columns."""
    with (ROOT / "docs" / "figures" / f"{figure}.csv").open(encoding="utf-8") as file:
        return {tuple(row[key] for key in keys): row for row in csv.DictReader(file)}


TUNING = published("tuning", "series", "seeds", "candidate", "metric")


def text(row, decimals, interval=True):
    """Format a row's mean, and optionally its confidence interval, as the manual does."""
    mean, high = (float(row[key]) for key in ("mean", "ci95_high"))
    return f"{mean:.{decimals}f}" + (f" ± {high - mean:.{decimals}f}" if interval else "")


def tuned(system, label):
    """Return a tuning candidate's expected cells for healing time, control overhead and delivery ratio."""
    row = {metric: x for (*point, metric), x in TUNING.items() if point == [system, "reported", label]}
    return [
        text(row["healing_s"], 1),
        text(row["upkeep"], 2, interval=False),
        text(row["upkeep_bytes"], 0, interval=False),
        text(row["delivered"], 1),
    ]


TUNED_ROWS = {
    "PSVR 2, default and tuned": ("psvr2", "published"),
    "PSVR, lease of 10 s": ("psvr", "published"),
    "PSVR, tuned": ("psvr", "below ×2, top ×0.5"),
    "PSVR, same tree, lease of 1.25 s": ("psvr", "below ×1, top ×0.125"),
    "Shen, tuned (same tree)": ("shen", "below ×1, top ×1"),
    "single tree, tuned": ("single-tree", "below ×1, top ×2"),
    "flooding": ("flooding", "published"),
    "MFT-PubSub": ("mft", "published"),
}


@pytest.mark.parametrize("name", TUNED_ROWS)
def test_the_manuals_table_of_tuned_protocols_matches_the_published_results(name):
    assert f"| {name} | {' | '.join(tuned(*TUNED_ROWS[name]))} |" in PAGE


def curve(system, metric):
    """Return a protocol's Pareto front as sorted pairs of healing time and the control overhead `metric`."""
    labels = {key[2] for key, row in TUNING.items() if key[0] == system and row["front"] == "1"}
    return sorted(
        tuple(float(TUNING[system, "reported", label, x]["mean"]) for x in ("healing_s", metric))
        for label in labels
    )


def ratios(system, metric):
    """Format the range of a protocol's overhead relative to PSVR 2's at the same healing time, interpolated linearly."""
    times, upkeep = zip(*curve("psvr2", metric), strict=True)
    found = [y / np.interp(x, times, upkeep) for x, y in curve(system, metric) if times[0] <= x <= times[-1]]
    return f"{min(found):.2f} to {max(found):.2f}"


@pytest.mark.parametrize("system", ["shen", "single-tree", "psvr"])
def test_the_manuals_overhead_ratios_at_equal_healing_time_match_the_published_results(system):
    name = {"shen": "Shen's protocol", "single-tree": "the single tree", "psvr": "PSVR needs"}[system]
    assert f"{name} {ratios(system, 'upkeep_bytes')} times" in PAGE
