"""Tests that the experiment on PSVR's losses simulates the same failures as the sweep of the documented map."""

import re

import pytest

from backend.settings import ROOT
from engine.run.batch import play_one
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from ringcast.cli import main
from ringcast.research import failure_map as failures
from ringcast.research.equal_terms import SAME_TREE
from tests.engine.support import long_unless
from tests.ringcast.research.published_figures import rows_of


def test_the_sweep_fails_every_node():
    sweep, network = load_sweep(failures.document(), checked=True), load_scenario(failures.BASE).network()
    assert [x.get("node") for x in sweep.plain["axes"][1]["values"]] == [None, *network.ids]
    assert sweep.labels["events.0"][1:] == tuple(network.names)


@pytest.fixture
def engine(request, monkeypatch):
    """The engine for the mesh of Leipzig, or for a small grid that replaces it, where only the node 0 fails."""
    if request.param == "leipzig":
        return "compiled"
    subscribers = [str(v) for v in range(1, 14) if v != 10]
    workload = failures.BASE["workload"] | {"publishers": ["6"], "subscribers": subscribers}
    small = failures.BASE | {"topology": {"kind": "grid", "rows": 4, "cols": 4}, "workload": workload}
    monkeypatch.setattr(failures, "BASE", small)
    monkeypatch.setattr(failures, "NODES", ["0"])
    monkeypatch.setattr(failures, "SUBSCRIBERS", subscribers)
    monkeypatch.setattr(failures, "Run", lambda x, **options: Run(x, **options | {"engine": "interpreted"}))
    return "interpreted"


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["grid", long_unless(False, "leipzig")], indirect=True)
def test_the_experiment_finds_the_loss_of_the_sweeps_run(engine):
    sweep = load_sweep(failures.document(), checked=True)
    row = play_one(sweep.base, sweep.run(sweep.repetitions), engine, judged=False)
    outcome = next(failures.outcomes({}, row["seed"]))
    assert 0 < outcome.loss == pytest.approx(1 - row["delivered"] / (row["expected"] + row["cut_off"]))
    assert outcome.renumbered > 0
    assert next(failures.losses({"name": "psvr"}, row["seed"])) == outcome.loss


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["grid"], indirect=True)
def test_the_study_of_the_causes_divides_the_same_deliveries_by_renumbering_and_by_time(
    engine, monkeypatch, capsys
):
    monkeypatch.setattr(failures, "NODES", ["14", "11", "4", "0"])
    monkeypatch.setattr(failures, "SEEDS", (1,))
    monkeypatch.setattr(failures, "SETTINGS", ({},))
    assert main(["study", "failure-causes"]) == 0
    printed = capsys.readouterr().out
    assert re.findall(r"In the (\d+) runs", printed) == ["1"] * 4
    shares = re.findall(r"([\d.]+)% of (\d+) deliveries", printed)
    *groups, before, after = [(round(float(x) * int(n) / 100), int(n)) for x, n in shares]
    # 13 publications are for 11 other subscribers, or for 10 if the failed node is a subscriber.
    assert [n for _, n in groups] == [13 * 11, 13 * 10, 13 * 10, 13 * 11]
    assert list(map(sum, zip(*groups, strict=True))) == list(map(sum, zip(before, after, strict=True)))
    assert groups[0][0] == 0 < after[0] < before[0]


def stored_counts():
    return {
        x["series"]: int(x["mean"]) for x in rows_of("failure-counts") if x["metric"] == "notable_failures"
    }


def test_the_manual_quotes_the_stored_results_of_every_variant():
    manual, counts = (ROOT / "docs" / "comparison.md").read_text("utf-8"), stored_counts()
    lost = {x["series"]: float(x["mean"]) for x in rows_of("failure-counts") if x["metric"] == "lost_percent"}
    assert counts.keys() == failures.VARIANTS.keys()
    for label, count in counts.items():
        assert f"| {label} | {lost[label]:.1f} | {count} |" in manual
    assert lost[SAME_TREE] / lost["PSVR"] == pytest.approx(1 / 3, abs=0.02)


@pytest.mark.long
@pytest.mark.parametrize("label", failures.VARIANTS)
def test_the_stored_counts_can_be_reproduced(label):
    assert failures.counted(label)[0].mean == stored_counts()[label]
