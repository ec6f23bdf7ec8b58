"""Tests that the numbers in docs/psvr2.md match the published results in docs/figures."""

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


def test_the_manual_quotes_the_published_results_of_a_short_lease():
    healing_s, delivered, overhead = (
        float(TUNING["psvr", "reported", "below ×1, top ×0.125", metric]["mean"])
        for metric in ("healing_s", "delivered", "upkeep_bytes")
    )
    assert f"in {healing_s:.1f} s and delivers {delivered:.1f} %, for {overhead:.0f} control bytes" in PAGE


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
