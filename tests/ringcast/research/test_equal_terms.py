"""Tests that the manual quotes the stored results with equal timers and fallbacks, and that these results are current."""

import csv
from itertools import product

import pytest

from backend.settings import ROOT
from docs_site import comparison_variants
from engine.registry import PROTOCOLS
from ringcast.research import equal_terms as equal
from ringcast.research import system_sweeps as sweeps
from ringcast.research.equal_terms import NO_FALLBACK, SAME_TREE

PAGE = (ROOT / "docs" / "comparison.md").read_text("utf-8")
DELIVERED = {
    (row["sweep"], row["series"], row.get("parameters", "")): row
    for path in (equal.DATA, ROOT / "docs" / "figures" / "systems.csv")
    for row in csv.DictReader(path.read_text("utf-8").splitlines())
    if row["metric"] == "delivered"
}


def mean(setting, series, parameters=""):
    return float(DELIVERED[setting, series, parameters]["mean"])


def test_both_variants_have_equal_parameters_in_the_layers_that_they_share():
    psvr, psvr2 = (
        {p.name: p.default for p in PROTOCOLS[variant["name"]].all_params()} | variant["params"]
        for variant in equal.VARIANTS.values()
    )
    shared = psvr.keys() & psvr2.keys()
    assert {"hello_s", "hello_timeout_s", "parent", "beacon_s", "number_s", "repeat"} <= shared
    assert {name: psvr[name] for name in shared} == {name: psvr2[name] for name in shared}
    assert psvr["lease_s"] == 2.5


@pytest.mark.parametrize("setting", equal.SETTINGS)
def test_the_manuals_table_has_the_stored_results(setting):
    columns = [("psvr", "default"), (SAME_TREE, ""), (NO_FALLBACK, ""), ("psvr2", "default")]
    cells = [sweeps.SETTINGS[setting].heading]
    for column in [*columns, ("shen", "tuned"), ("single-tree", "tuned")]:
        value, high = (float(DELIVERED[setting, *column][name]) for name in ("mean", "ci95_high"))
        cells.append(f"{value:.1f} ± {high - value:.1f}")
    assert f"| {' | '.join(cells)} |" in comparison_variants.equal_terms()


def test_the_manuals_text_agrees_with_the_stored_results():
    assert f"or {mean(sweeps.ROOT, NO_FALLBACK):.0f} % [without its fallback flooding]" in PAGE
    behind = {x for x in equal.SETTINGS if mean(x, NO_FALLBACK) - mean(x, SAME_TREE) > 2.5}
    assert behind == {sweeps.LOSSY, sweeps.CLIENTS_WALK, sweeps.ALL_WALK}
    trees = product(equal.SETTINGS, ("shen", "single-tree"))
    assert round(max(mean(x, NO_FALLBACK) - mean(x, tree, "tuned") for x, tree in trees)) == 4


@pytest.mark.long
@pytest.mark.parametrize(("setting", "label"), list(product(equal.SETTINGS, equal.VARIANTS)))
def test_the_stored_results_can_be_reproduced(setting, label):
    assert equal.measured(setting, label).mean == pytest.approx(mean(setting, label), rel=1e-5)
