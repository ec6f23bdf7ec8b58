"""Tests that docs/comparison.md agrees with the published results for battery-powered nodes."""

import pytest

from backend.settings import ROOT
from ringcast.research import battery_comparison as battery

PUBLISHED = battery.published()
ROUTING = ("psvr", "psvr2", "single-tree")


def values(rate, metric, column="mean"):
    return {x.protocol: float(rows[metric][column]) for x, rows in PUBLISHED.items() if x.rate_per_s == rate}


def test_the_manual_quotes_the_published_results():
    page, bare = (ROOT / "docs" / "comparison.md").read_text("utf-8"), battery.BARE_FLOODING
    rare, frequent = values(0.02, "days"), values(0.2, "days")
    routed = sorted(frequent[name] for name in ROUTING)
    assert f"lasts {rare[bare]:.0f} days, and {rare['psvr2']:.0f} with PSVR 2" in page
    assert f"lasts {routed[0]:.0f} to {routed[-1]:.0f} days, and {frequent[bare]:.0f} with flooding" in page
    assert (max(rare, key=rare.get), min(rare, key=rare.get)) == (bare, "flooding")
    assert sorted(frequent.values())[-3:] == routed
    low, high = (values(0.2, "days", column) for column in ("ci95_low", "ci95_high"))
    assert max(low[name] for name in ROUTING) < min(high[name] for name in ROUTING)
    assert [name for name, x in values(0.2, "delivered").items() if x < 95] == ["mpl"]
    assert not any(float(rows["overloaded"]["mean"]) for rows in PUBLISHED.values())
    assert {len(candidates) for candidates in battery.CANDIDATES.values()} == {4}


@pytest.mark.long
@pytest.mark.parametrize("setting", PUBLISHED, ids=lambda x: f"{x.protocol}-{x.rate_per_s}")
def test_the_published_results_can_be_reproduced(setting):
    expected = {metric: float(row["mean"]) for metric, row in PUBLISHED[setting].items()}
    assert {c.metric: c.mean for c in battery.cells(setting)} == pytest.approx(expected, rel=1e-5)
