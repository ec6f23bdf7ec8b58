"""Tests fault storms, loss bursts and workloads in runs: live, replayed, resumed, undone, and on both engines."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.registry import protocol
from engine.run.batch import results
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import Scenario, as_document, load_event, load_scenario
from tests.engine.cases import seen
from tests.engine.support import legitimate, play, scenario, subscribe

WILD: dict[str, Any] = {
    "do": "storm",
    "duration_s": 12.0,
    "link_flaps_per_s": 0.6,
    "crashes_per_s": 0.3,
    "corruptions_per_s": 0.3,
    "joins_per_s": 0.3,
    "leaves_per_s": 0.1,
    "churn_per_s": 0.2,
    "repair_s": 2.0,
}
GNP = {"kind": "gnp", "n": 20, "mean_degree": 5}
WORKLOAD = {
    "publishers": {"share": 0.3},
    "subscribers": 5,
    "channels": 2,
    "zipf": 1.0,
    "start_s": 5.0,
    "churn_per_s": 0.1,
}


def stormy(duration: float = 50.0) -> dict[str, Any]:
    """Return a scenario with a workload, a fault storm and two overlapping loss bursts."""
    events = [
        {"t": 10.0, **WILD, "seed": 3},
        {"t": 12.0, "do": "loss-burst", "loss": 0.5, "duration_s": 6.0},
        {"t": 14.0, "do": "loss-burst", "loss": 0.9, "duration_s": 2.0, "nodes": ["3", "4"]},
    ]
    return scenario(GNP, events, duration, seed=4, workload=WORKLOAD)


@pytest.mark.slow
def test_both_engines_give_the_same_run_with_a_fault_storm_and_a_workload() -> None:
    document = stormy()
    compiled, interpreted = (
        Run(load_scenario(document), engine=name) for name in ("compiled", "interpreted")
    )
    for until in (16.0, 50.0):
        for run in (compiled, interpreted):
            run.advance(until)
        assert seen(compiled) == seen(interpreted)
    assert run_report(compiled)["digest"] == interpreted.digest


@pytest.mark.slow
def test_a_run_that_is_resumed_during_a_fault_storm_gives_the_same_report() -> None:
    whole = play(stormy())
    for t in (10.0, 15.0, 19.99):
        run = Run.resume(play(stormy(), t).snapshot())
        run.advance(50.0)
        assert run_report(run) == run_report(whole)


def test_a_snapshot_whose_commands_do_not_match_its_scenario_is_refused() -> None:
    saved = play(stormy(), 15.0).snapshot()
    saved["scenario"]["workload"]["rate_per_s"] = 0.5
    with pytest.raises(ValueError, match="not those of its document"):
        Run.resume(saved)


def live() -> Run:
    """Return a run with live commands: a fault storm, a loss burst, and the corruption of a node that the storm added."""
    run = play(scenario(GNP, [subscribe("3"), subscribe("9")], 60.0), 10.0)
    run.command(WILD)
    run.command({"do": "loss-burst", "loss": 0.6, "duration_s": 4.0, "link": _link(run)})
    run.advance(20.0)
    run.command({"do": "corrupt", "node": joined(run)[0], "layer": "*"})
    run.advance(40.0)
    return run


def _link(run: Run) -> list[str]:
    a, b = run.network.links[0]
    return [run.network.ids[a], run.network.ids[b]]


def joined(run: Run) -> list[str]:
    """The nodes that storms have added so far."""
    return [x["event"]["id"] for x in run_report(run)["written_out"] if x["event"]["do"] == "add-node"]


@pytest.mark.slow
def test_live_commands_during_a_fault_storm_replay_exactly_from_a_share_link() -> None:
    run = live()
    assert len(joined(run)) > 1
    link = share_link.encode(share_link.Shared(run.scenario, engine="1", digest=run.digest, end_s=run.now))
    shared = share_link.decode(link)
    again = Run(shared.scenario)
    again.advance(40.0)
    assert again.digest == run.digest == shared.digest
    assert run_report(again) == run_report(run)
    assert len(run.scenario.events) == 5, "a storm is one line of the document"


@pytest.mark.slow
def test_undoing_a_fault_storm_removes_all_its_generated_faults() -> None:
    run = play(scenario(GNP, [subscribe("3")], 60.0), 10.0)
    kept = run.snapshot()
    run.command(WILD)
    run.advance(15.0)
    without = run.scenario.model_copy(update={"events": run.scenario.events[:-1]})
    back = Run.resume({**kept, "scenario": as_document(without)})
    back.advance(30.0)
    assert back.digest == play(scenario(GNP, [subscribe("3")], 60.0), 30.0).digest
    assert run_report(back)["written_out"] == []


@pytest.mark.slow
def test_a_fault_storm_reserves_the_ids_of_nodes_that_it_will_add() -> None:
    run = play(scenario(GNP, [], 60.0), 10.0)
    run.command({**WILD, "joins_per_s": 1.0})
    future = play_on(run)
    with pytest.raises(ScenarioError, match="id already taken"):
        run.command({"do": "add-node", "id": future, "x": 0, "y": 0, "links": ["1"]})


def play_on(run: Run) -> str:
    """Simulate a copy of the run for 12 s more, and return the id of the first node that joins."""
    ahead = Run.resume(run.snapshot())
    ahead.advance(run.now + 12.0)
    return joined(ahead)[0]


def losses(run: Run) -> set[float]:
    """Return the distinct loss probabilities of all links."""
    return {loss for row in run.simulation.sim.loss for loss in row}


def test_the_highest_loss_applies_when_loss_bursts_overlap() -> None:
    events = [
        {"t": 5, "do": "set-loss", "loss": 0.2, "link": ["0", "1"]},
        {"t": 10, "do": "loss-burst", "loss": 0.5, "duration_s": 10},
        {"t": 15, "do": "loss-burst", "loss": 0.3, "duration_s": 10},
        {"t": 17, "do": "set-loss", "loss": 0.4, "link": ["1", "2"]},
    ]
    run = Run(load_scenario(scenario({"kind": "line", "n": 5}, events, 40.0)))
    for t, expected in ((9, {0.0, 0.2}), (12, {0.5}), (18, {0.5}), (21, {0.3, 0.4}), (26, {0.0, 0.2, 0.4})):
        run.advance(t)
        assert losses(run) == expected, f"at {t} s"


def test_a_loss_burst_at_a_node_also_affects_links_that_are_added_later() -> None:
    events = [
        {"t": 5, "do": "loss-burst", "loss": 1.0, "duration_s": 10, "nodes": ["2"]},
        {"t": 6, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["2", "4"]},
    ]
    run = play(scenario({"kind": "line", "n": 5}, events, 40.0), 7.0)
    assert run.simulation.sim.loss[5] == [1.0, 0.0]
    assert run.simulation.sim.loss[1] == [0.0, 1.0]
    run.advance(16.0)
    assert losses(run) == {0.0}


@pytest.mark.slow
def test_all_layers_become_legitimate_after_a_fault_storm_that_repairs_everything() -> None:
    storm = {"t": 20.0, **WILD, "leaves_per_s": 0.0}
    run = play(scenario(GNP, [subscribe("3"), subscribe("9"), storm], 90.0))
    assert legitimate(run)
    faults = run_report(run)["stabilisation"]["faults"]
    assert faults[-1]["t"] <= 32.0
    assert faults[-1]["layers"]["all"]["rounds"] > 0


def test_subscriber_churn_and_workloads_are_refused_for_a_protocol_without_subscriptions() -> None:
    with pytest.raises(ScenarioError, match="has no subscriptions"):
        load_event({"t": 1, **WILD}).check_protocol(protocol("token-ring"), "event")
    document = scenario(GNP, [], workload=WORKLOAD) | {"protocol": {"name": "token-ring"}}
    with pytest.raises(ScenarioError, match=r"workload: .*serves no applications"):
        Run(load_scenario(document))


def test_a_workload_with_more_channels_than_the_protocol_allows_is_refused() -> None:
    document = scenario(GNP, [], workload={"channels": 9}, params={"channels": 4})
    with pytest.raises(ScenarioError, match=r"workload.channels: .*at most 4"):
        Run(load_scenario(document))


def test_a_refused_fault_storm_leaves_the_run_unchanged() -> None:
    run = play(scenario(GNP, [], 60.0), 10.0)
    before = run.snapshot()
    with pytest.raises(ScenarioError, match="at least one rate"):
        run.command({"do": "storm", "duration_s": 5.0})
    assert run.snapshot() == before
    assert isinstance(run.scenario, Scenario)


def with_automatic_times(*events: dict[str, Any], **more: Any) -> Run:
    document = {"version": 1, "topology": {"kind": "ring", "n": 5}, "protocol": {"name": "psvr"}}
    return Run(load_scenario(document | {"events": list(events)} | more), engine="interpreted")


@pytest.mark.slow
@pytest.mark.parametrize("more", [{}, {"workload": {"subscribers": 2}}])
def test_a_storm_without_a_duration_follows_the_traffic_and_a_rate_of_0_changes_nothing(more: Any) -> None:
    storm = {"t": 0, "do": "storm", "link_flaps_per_s": 0}
    calm, zero = with_automatic_times(**more), with_automatic_times(storm, **more)
    unstable = with_automatic_times(storm | {"link_flaps_per_s": 0.5}, **more)
    assert calm.automatic == zero.automatic == unstable.automatic
    for run in (calm, zero):
        run.advance(60.0)
    # The digest includes the storm's own command.
    assert results(zero) | {"digest": ""} == results(calm) | {"digest": ""}
    unstable.advance(1.0)
    begin, end = calm.automatic.get("workload.start_s", 0), calm.automatic["duration_s"]
    flaps = [x.t for x in unstable.schedule.planned if x.do == "fail-link"]
    assert begin <= min(flaps) < begin + 15
    assert end - 15 < max(flaps) <= end
    # A later command must not lengthen the storm when the run is replayed.
    unstable.command({"do": "storm", "duration_s": 900.0, "crashes_per_s": 0.001})
    assert Run(load_scenario(as_document(unstable.scenario))).scenario.duration_s == end


@pytest.mark.parametrize(
    ("storms", "words"),
    [
        ([{"link_flaps_per_s": 1000}], "at most 10,000 faults"),
        ([{"joins_per_s": 1}], "joins_per_s only with a duration_s"),
        ([{"churn_per_s": 1}, {"crashes_per_s": 1}], "a second fault storm without a duration"),
    ],
)
def test_storms_without_a_duration_have_limits(storms: list[dict[str, Any]], words: str) -> None:
    with pytest.raises(ScenarioError, match=words):
        with_automatic_times(*({"t": 0, "do": "storm"} | rates for rates in storms))
