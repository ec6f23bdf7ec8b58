"""Tests that the simulator processes events in the same order, however a run is paused, stepped or resumed."""

import json
import subprocess
import sys
from typing import Any

import pytest

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import canonical, load_scenario
from tests.engine.support import play, publish, scenario, subscribe

EVENTS: list[dict[str, Any]] = [
    subscribe("3"),
    subscribe("7"),
    publish("1", 8),
    {"t": 9, "do": "fail-node", "node": "3"},
    {"t": 10, "do": "corrupt", "node": "*", "layer": "*"},
    {"t": 12, "do": "restore-node", "node": "3"},
    {"t": 12, "do": "set-loss", "loss": 0.1},
    {"t": 13, "do": "add-node", "id": "new", "x": 0.5, "y": 0.5, "links": ["1", "2"]},
    subscribe("new", t=14),
    publish("9", 16),
]
DOCUMENT = scenario({"kind": "gnp", "n": 12, "mean_degree": 4}, EVENTS, 18.0)


@pytest.fixture(scope="module")
def whole() -> Run:
    """The reference run, simulated without interruption."""
    return play(DOCUMENT)


def test_simulating_a_few_events_at_a_time_equals_the_uninterrupted_run(whole: Run) -> None:
    run = Run(load_scenario(DOCUMENT))
    while not run.advance(18.0, budget=13):
        pass
    assert (run.digest, run.events, run.samples) == (whole.digest, whole.events, whole.samples)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_an_event_budget_never_pauses_a_run_between_simultaneous_events(engine: str) -> None:
    """Share links and undo identify a point in a run by its time alone."""
    live = Run(load_scenario(DOCUMENT))
    live.advance(18.0, budget=700)
    live.command({"do": "fail-node", "node": "5"})  # at the very time of an event
    run, straight = (Run(live.scenario, engine=engine) for _ in range(2))
    while not run.advance(18.0, budget=1):
        straight.advance(run.now)
        assert (run.digest, run.applied, run.samples) == (straight.digest, straight.applied, straight.samples)


def test_integer_and_float_end_times_give_the_same_digest() -> None:
    """The last command falls on the end, where the time is what `advance` was given."""
    digests = []
    for end in (2, 2.0):
        run = Run(load_scenario({**DOCUMENT, "events": [{"t": 2, "do": "fail-node", "node": "3"}]}))
        run.advance(end)
        digests.append(run.digest)
    assert digests[0] == digests[1]


def test_single_stepping_gives_the_same_digest_as_running(whole: Run) -> None:
    run = Run(load_scenario(DOCUMENT))
    while run.now < 6:
        assert run.step_event()
    run.advance(18.0)
    assert (run.digest, run.events) == (whole.digest, whole.events)


def test_each_step_processes_exactly_one_event() -> None:
    run = play({**DOCUMENT, "events": []}, 8.0)  # by now nothing is filtered: every receiver is an event
    before = run.events
    for done in range(1, 400):
        run.step_event()
        assert run.events == before + done


def test_a_snapshot_resumes_with_its_scenario_as_json_text():
    run = Run(load_scenario(DOCUMENT))
    saved = run.snapshot() | {"scenario": json.dumps(DOCUMENT)}
    assert Run.resume(saved).scenario == run.scenario


def test_a_snapshot_of_another_engine_version_is_rejected_with_both_versions():
    saved = Run(load_scenario(DOCUMENT)).snapshot() | {"engine": "2.3.0"}
    assert not Run.can_resume(saved)
    with pytest.raises(ScenarioError, match=rf"2\.3\.0.*{ENGINE_VERSION}.*`scenario` again"):
        Run.resume(saved)


@pytest.mark.slow
@pytest.mark.parametrize("at", [0.0, 8.01, 11.3, 15.5])
def test_a_run_resumed_from_a_snapshot_equals_the_uninterrupted_run(whole: Run, at: float) -> None:
    run = Run(load_scenario(DOCUMENT))
    run.advance(at)
    again = Run.resume(json.loads(json.dumps(run.snapshot())))
    again.advance(18.0)
    assert (again.digest, again.events, again.samples) == (whole.digest, whole.events, whole.samples)
    assert run_report(again) == run_report(whole)


@pytest.mark.slow
def test_a_resumed_run_marks_the_same_nodes_as_incorrect_as_the_original() -> None:
    run, seen = Run(load_scenario(DOCUMENT)), set()
    for tick in range(10, 30):
        run.advance((tick + 0.99) * run.sample_s)
        again = Run.resume(run.snapshot())
        for _ in range(2):  # before and after the next sample
            assert views.wrong_bits(again.simulation) == views.wrong_bits(run.simulation)
            seen.add(tuple(views.wrong_bits(run.simulation)))
            for each in (run, again):
                each.advance((tick + 1.01) * run.sample_s)
    assert len(seen) > 3


def test_a_snapshot_in_the_middle_of_a_broadcast_resumes_to_the_same_digest(whole: Run) -> None:
    run = Run(load_scenario(DOCUMENT))
    while run.simulation.sim.pending_receivers is None:
        run.step_event()
    again = Run.resume(json.loads(json.dumps(run.snapshot())))
    again.advance(18.0)
    assert again.digest == whole.digest


@pytest.mark.slow
def test_the_same_scenario_gives_the_same_digest_in_another_process(whole: Run) -> None:
    code = (
        "import sys; from engine.run.run import Run; from engine.scenario.scenario import load_scenario;"
        "run = Run(load_scenario(sys.stdin.buffer.read())); run.advance(18.0); print(run.digest)"
    )
    document = canonical(load_scenario(DOCUMENT))
    done = subprocess.run([sys.executable, "-c", code], input=document, capture_output=True, check=True)
    assert done.stdout.decode().strip() == whole.digest


def test_another_seed_gives_another_digest(whole: Run) -> None:
    assert play({**DOCUMENT, "seed": 2}).digest != whole.digest


def test_tracing_all_messages_does_not_change_the_digest(whole: Run) -> None:
    run = Run(load_scenario(DOCUMENT), trace="all")
    run.advance(18.0)
    assert run.digest == whole.digest
    sends = [r for r in run.drain() if r[0] == 0]
    assert len(sends) == sum(run.counts.values())


def test_replaying_a_scenario_with_recorded_live_commands_gives_the_same_digest() -> None:
    live = Run(load_scenario({**DOCUMENT, "events": []}))
    live.advance(4.23)
    live.command({"do": "subscribe", "node": "3", "channel": "c"})
    live.command({"do": "fail-node", "node": "3"})
    for _ in range(25):
        live.step_event()
    live.command({"do": "corrupt", "node": "5", "layer": "tree"})
    live.advance(7.0)
    again = Run(load_scenario(canonical(live.scenario)))
    again.advance(7.0)
    assert again.digest == live.digest
    assert again.samples == live.samples


@pytest.mark.slow
def test_the_share_of_lost_frames_matches_the_configured_loss() -> None:
    radio = {"kind": "ideal", "loss": 0.3}
    run = play(scenario({"kind": "gnp", "n": 30, "mean_degree": 6}, [], 20.0, radio=radio), trace="all")
    codes = [(r[0], r[-1]) for r in run.drain() if r[0] in (1, 2)]
    lost = codes.count((2, 0))
    assert lost == views.dropped(run.simulation)["loss"]
    assert 0.27 < lost / len(codes) < 0.33


def test_simultaneous_commands_run_in_the_order_of_the_scenario() -> None:
    events = [publish("0", 10), subscribe("4", t=10)]
    topology = {"kind": "line", "n": 5}
    assert play(scenario(topology, events, 11)).publications[0].expected == set()
    assert play(scenario(topology, events[::-1], 11)).publications[0].expected == {4}
