"""Tests that a protocol with one layer and no judge, root, ring or publish/subscribe can be simulated like any other."""

import json
from typing import Any

import pytest

from engine import registry
from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.minimal import MINIMAL


@pytest.fixture
def run(monkeypatch: pytest.MonkeyPatch) -> Run:
    """A line of four nodes after five seconds."""
    monkeypatch.setitem(registry.PROTOCOLS, "minimal", MINIMAL)
    document = {
        "version": 1,
        "topology": {"kind": "line", "n": 4},
        "protocol": {"name": "minimal"},
        "events": [{"t": 2, "do": "fail-node", "node": "3"}, {"t": 3, "do": "restore-node", "node": "3"}],
        "duration_s": 10,
    }
    made = Run(load_scenario(document), trace="all")
    made.advance(5.0)
    return made


def test_a_minimal_protocol_runs_without_any_legitimacy_checks(run: Run) -> None:
    assert not run.layers
    assert not run.since
    assert {wrong for _, wrong in run.samples} == {()}
    assert run.simulation.sim.st.heard.degree == [1, 2, 2, 1]
    assert all(run.simulation.sim.st.heard.pings)
    assert run.root == -1


def test_views_and_the_report_work_for_a_minimal_protocol(run: Run) -> None:
    assert list(views.node_columns(run.simulation)) == ["flags", "part"]
    assert views.positions(run.simulation) == [[]] * 4
    assert list(run.simulation.link_bytes()) == [0b1111] * 3
    inspected = views.inspect(run.simulation, 1)
    assert inspected["table"] is None
    (layer,) = inspected["layers"]
    assert layer["wrong"] == 0
    assert [fact["label"] for fact in layer["facts"]] == ["Pings heard"]
    report = run_report(run)
    assert report["legitimacy"] == {}
    assert report["ring"] == {"length": 0, "positions": {}}
    assert report["parts"] == [{"nodes": 4, "root": "0", "wrong_nodes": {}}]


def test_a_round_lasts_as_long_as_the_slowest_timer_with_jitter(run: Run) -> None:
    run.advance(run.now + run.round_s)
    assert run.now == pytest.approx(5.0 + 1.1)


def test_commands_and_snapshots_work_for_a_minimal_protocol(run: Run) -> None:
    commands: list[dict[str, Any]] = [
        {"do": "corrupt", "node": "*", "layer": "*"},
        {"do": "corrupt-messages", "share": 1.0},
        {"do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["0"]},
        {"do": "fail-link", "link": ["1", "2"]},
    ]
    for command in commands:
        run.command(command)
    assert list(run.simulation.link_bytes())[1] == 0
    other = Run.resume(json.loads(json.dumps(run.snapshot())))
    for each in (run, other):
        each.advance(9.0)
        each.step_event()
    assert run.digest == other.digest
    assert run.simulation.sim.st.heard.pings[4] > 0


def test_a_publish_command_is_rejected_for_a_protocol_that_cannot_publish(run: Run) -> None:
    with pytest.raises(ScenarioError, match="Minimal has no publish"):
        run.command({"do": "publish", "node": "0", "channel": "c"})
