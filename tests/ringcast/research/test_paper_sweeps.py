"""Tests that the prepared sweeps from the PSVR paper repeat its experiments, and that their stored results are current."""

import csv
from itertools import product

import numpy as np
import pytest

from backend import examples
from backend.settings import ROOT
from docs_site import comparison_variants
from engine.protocols import ringps
from engine.run.batch import play_one, varied
from engine.scenario.scenario import load_scenario
from engine.sweeps.static_runs import play_routes
from ringcast.research import paper_sweeps as papers
from ringcast.research.figures import psvr_7, psvr_8, psvr_8_claims
from ringcast.research.figures.systems_runs import sweep

REGENERATE = "ringcast study sweep-NAME --out docs/figures"


def rows_of(path):
    return list(csv.DictReader(path.read_text("utf-8").splitlines()))


def only(rows, columns):
    (row,) = (row for row in rows if all(row[name] == str(value) for name, value in columns.items()))
    return row


def assert_stored(file, cells):
    stored = rows_of(papers.data(file))
    for found in cells:
        row = only(stored, {"series": found.series, "metric": found.metric, **found.axes})
        assert found.mean == pytest.approx(float(row["mean"]), rel=1e-5), REGENERATE


def test_every_gain_of_the_prepared_fig_7_overlaps_the_interval_of_the_published_figure():
    ours, figure = rows_of(papers.data(papers.FIG_7)), rows_of(ROOT / "docs" / "figures" / "psvr-7.csv")
    estimators = (papers.GAIN, papers.RELATIVE)
    for degree, subscribers, metric in product(psvr_7.DEGREES, psvr_7.SUBSCRIBERS, estimators):
        axes = {"topology.mean_degree": degree, "workload.subscribers": subscribers}
        a = only(ours, {"series": "PSVR", "metric": metric, **axes})
        b = only(
            figure,
            {"series": "over T_D, all-links", "nodes": 100, "degree": degree, "subscribers": subscribers},
        )
        assert float(a["ci95_low"]) <= float(b["ci95_high"]), axes
        assert float(b["ci95_low"]) <= float(a["ci95_high"]), axes


@pytest.mark.slow
def test_the_stored_gain_of_fig_7_is_the_mean_of_the_papers_formula_over_the_networks_of_the_sweep():
    document = examples.document(papers.FIG_7)

    def messages(name, seed):
        changes = {"protocol": {"name": name}, "workload.subscribers": 2, "seed": seed}
        row = play_routes(load_scenario(varied(document["base"], changes)))
        assert row["publications"] == psvr_7.PUBLICATIONS
        return row["transmissions"]

    seeds = range(1, document["repetitions"] + 1)
    a, b = (np.array([messages(name, seed) for seed in seeds]) for name in ("source-trees", "psvr"))
    expected = {papers.GAIN: np.mean(100 * b / a - 100), papers.RELATIVE: 100 * b.sum() / a.sum() - 100}
    for metric, mean in expected.items():
        columns = {"series": "PSVR", "metric": metric, "topology.mean_degree": 8, "workload.subscribers": 2}
        stored = float(only(rows_of(papers.data(papers.FIG_7)), columns)["mean"])
        assert mean == pytest.approx(stored, rel=1e-5), REGENERATE


def test_the_prepared_fig_8_has_the_first_runs_of_two_settings_of_the_published_figure():
    plan, grid = psvr_8.PLANS["full"], sweep(papers.FIG_8)
    settings = product(plan.sides, (psvr_8_claims.FAST, psvr_8_claims.SLOW), ("PSVR", "Shen"))
    for point, (side, setting, name) in zip(range(grid.points), settings, strict=True):
        changes = psvr_8.SETTINGS[setting][name] | {"topology.side_m": side, "seed": psvr_8.FIRST_SEED}
        published = load_scenario(varied(psvr_8.document(plan), changes))
        assert load_scenario(grid.document(point * grid.repetitions)) == published


def test_the_densities_of_fig_8_are_labelled_with_the_published_mean_degrees():
    axis = examples.document(papers.FIG_8)["axes"][0]
    figure = rows_of(ROOT / "docs" / "figures" / "psvr-8.csv")
    for side, label in zip(axis["values"], axis["labels"], strict=True):
        degree = float(only(figure, {"series": "network", "metric": "degree", "side_m": side})["mean"])
        assert int(label.split()[0]) == pytest.approx(degree, abs=1)


@pytest.mark.long
@pytest.mark.parametrize(("file", "setting"), [(papers.FIG_7, 11), (papers.FIG_8, 0), (papers.CHANGES, 3)])
def test_the_stored_results_are_results_that_the_sweep_still_gives(file, setting):
    assert_stored(file, papers.measured(file, setting))


@pytest.mark.long
@pytest.mark.parametrize("seed", range(1, 11))
def test_most_of_ringps_losses_under_churn_come_from_how_we_refill_an_expired_entry(seed, monkeypatch):
    def lost():
        changes = {"protocol": {"name": "ringps"}, "workload.churn_per_s": 1, "seed": seed}
        row = play_one(examples.document(papers.CHANGES)["base"], changes, "interpreted", judged=False)
        return 1 - row["delivered"] / row["expected"]

    as_built = lost()
    assert as_built > 0.1

    # Within one lease, every subscriber renews, so a refilled entry then names the closest subscriber.
    # Until then, publications go to the next position, as they do while the entry is missing (PSVR §2).
    update_next, walk, refilled = ringps.update_next, ringps.walk, {}

    def note_refills(st, net, v, c, sp):
        missing = [k for k in ringps.own(st, v) if st.pubsub.ns[v][c][k] == ringps.NONE]
        update_next(st, net, v, c, sp)
        refilled.update({(v, k): net.now() for k in missing})

    def walk_without_fresh_entries(st, net, v, p, start, c, *rest):
        entries, k = st.pubsub.ns[v][c], ringps.index(st, v, p)
        entry = entries[k]
        if net.now() - refilled.get((v, k), 0) <= st.par.lease_s:
            entries[k] = ringps.NONE
        walk(st, net, v, p, start, c, *rest)
        entries[k] = entry

    monkeypatch.setattr(ringps, "update_next", note_refills)
    monkeypatch.setattr(ringps, "walk", walk_without_fresh_entries)
    assert lost() < as_built / 2


def test_the_manual_shows_the_stored_results_of_subscription_changes():
    manual, stored = (
        comparison_variants.subscription_changes(),
        rows_of(papers.data(papers.CHANGES)),
    )

    def text(label, metric, rate=1, factor=1, decimals=1):
        row = only(stored, {"series": label, "metric": metric, "workload.churn_per_s": rate})
        mean, high = (factor * float(row[name]) for name in ("mean", "ci95_high"))
        return f"{mean:.{decimals}f} ± {high - mean:.{decimals}f}"

    for label in papers.labels(papers.CHANGES):
        cells = [
            label,
            text(label, "delivery_ratio", factor=100),
            text(label, "transmissions_per_publication", rate=0),
            text(label, "transmissions_per_publication"),
            text(label, "subscription_upkeep_per_s", decimals=0),
        ]
        assert f"| {' | '.join(cells)} |" in manual
