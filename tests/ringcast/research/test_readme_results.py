"""Tests that the results in the README are those of the published data."""

import csv

from backend.settings import ROOT
from ringcast.research.winner_maps import BYTES, IDEAL, RADIOS, UNSTABLE, wins

README = (ROOT / "README.md").read_text("utf-8")


def test_the_readme_states_how_many_bytes_psvr_saves_where_it_wins():
    maps = [*((BYTES, radio) for radio in RADIOS), (UNSTABLE, IDEAL)]
    saved = [-100 * float(row["margin"]) for at in maps for row in wins(*at, "psvr").values()]
    assert f"PSVR sends {min(saved):.0f} to {max(saved):.0f} % fewer bytes" in README


def test_the_readme_states_how_far_the_papers_yardstick_is_from_the_optimum():
    point = {"nodes": "100", "degree": "8", "subscribers": "10"}
    with (ROOT / "docs" / "figures" / "psvr-7.csv").open(encoding="utf-8") as table:
        rows = [row for row in csv.DictReader(table) if point.items() <= row.items()]
    means = [float(row["mean"]) for row in rows if row["series"].startswith("T_D over optimum")]
    assert f"needs {min(means):.0f} to {max(means):.0f} % more transmissions than the optimum" in README
