"""Tests that the experiment on PSVR's losses simulates the same failures as the sweep of the documented map."""

import pytest

from backend.research import _failure_map as failures
from engine.run.batch import play_one
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep


@pytest.mark.slow
def test_the_sweep_fails_every_node_and_the_experiment_finds_the_loss_of_its_run():
    sweep, network = load_sweep(failures.document(), checked=True), load_scenario(failures.BASE).network()
    assert [x.get("node") for x in sweep.plain["axes"][1]["values"]] == [None, *network.ids]
    assert sweep.labels["events.0"][1:] == tuple(network.names)

    row = play_one(sweep.base, sweep.run(sweep.repetitions), "compiled", judged=False)
    outcome = next(failures.outcomes({}, row["seed"]))
    assert 0 < outcome.loss == pytest.approx(1 - row["delivered"] / (row["expected"] + row["cut_off"]))
    assert outcome.renumbered > 0
