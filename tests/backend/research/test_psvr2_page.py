"""Tests that the tables and ratios in docs/psvr2.md match the published results in docs/figures."""

import csv

import numpy as np
import pytest

from backend.research.figures.psvr2 import PROTOCOLS, VARIANTS
from backend.settings import ROOT

PAGE = " ".join((ROOT / "docs" / "psvr2.md").read_text("utf-8").split())


def published(figure, *keys):
    """Return the rows of a figure's published CSV file, indexed by these columns."""
    with (ROOT / "docs" / "figures" / f"{figure}.csv").open(encoding="utf-8") as file:
        return {tuple(row[key] for key in keys): row for row in csv.DictReader(file)}


RESULTS = published("psvr2", "series", "side_m", "metric")
TUNING = published("tuning", "series", "seeds", "candidate", "metric")


def text(row, decimals, scale=1, interval=True):
    """Format a row's mean, and optionally its confidence interval, as the manual does."""
    mean, high = (scale * float(row[key]) for key in ("mean", "ci95_high"))
    return f"{mean:.{decimals}f}" + (f" ± {high - mean:.{decimals}f}" if interval else "")


def deliveries(title):
    """Return a protocol's expected cells for delivery ratio, messages and control overhead, on both radios."""
    both = [title, f"{title}, slow fading"]
    return [
        *(text(RESULTS[series, "200", "ratio"], 0, 100) for series in both),
        *(text(RESULTS[series, "200", "messages"], 1) for series in both),
        *(text(RESULTS[series, "200", "upkeep"], 2, interval=False) for series in both),
    ]


def healing(title):
    """Return a protocol's expected cells for the healing time after a failure and after corrupted state."""
    corrupted = RESULTS.get((title, "200", "healed_corruption"))
    return [
        *(text(RESULTS[title, side, "healed_failure"], 1) for side in ("200", "140", "100")),
        text(corrupted, 1) if corrupted else "–",
    ]


def tuned(system, label):
    """Return a tuning candidate's expected cells for healing time, control overhead and delivery ratio."""
    row = {metric: x for (*point, metric), x in TUNING.items() if point == [system, "reported", label]}
    return [
        text(row["healing_s"], 1),
        text(row["upkeep"], 2, interval=False),
        text(row["upkeep_bytes"], 0, interval=False),
        text(row["delivered"], 1),
    ]


@pytest.mark.parametrize("title", PROTOCOLS)
def test_the_manual_has_each_protocols_published_delivery_and_healing_results(title):
    for cells in (deliveries(title), healing(title)):
        assert f"| {' | '.join(cells)} |" in PAGE


@pytest.mark.parametrize("title", VARIANTS)
def test_the_manual_has_each_variants_published_results_on_the_lossy_radio(title):
    assert f"| {' | '.join(deliveries(title))} |" in PAGE


TUNED_ROWS = {
    "PSVR 2, default and tuned": ("psvr2", "published"),
    "PSVR 2, longer periods": ("psvr2", "below ×1.5, top ×2"),
    "PSVR": ("psvr", "published"),
    "PSVR, tuned": ("psvr", "below ×2, top ×0.5"),
    "PSVR, same tree, lease of 2.5 s": ("psvr", "below ×1, top ×0.25"),
    "PSVR, same tree, lease of 1.25 s": ("psvr", "below ×1, top ×0.125"),
    "Shen": ("shen", "published"),
    "Shen, tuned (same tree)": ("shen", "below ×1, top ×1"),
    "Shen, same tree, tables every 4 s": ("shen", "below ×1, top ×2"),
    "single tree, tuned": ("single-tree", "below ×1, top ×2"),
    "Hash, tuned": ("hash", "below ×1.5, top ×0.5"),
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
    assert f"| {ratios(system, 'upkeep')} | {ratios(system, 'upkeep_bytes')} |" in PAGE
