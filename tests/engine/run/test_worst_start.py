"""Tests the search for the worst initial state: its quality, its determinism, its replay and its input checks."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.worst_start import worst
from engine.scenario.scenario import load_scenario
from tests.engine.support import scenario, subscribe

BASE: dict[str, Any] = scenario({"kind": "line", "n": 7}, [subscribe("2"), subscribe("6")], 60.0)


def rounds_of(document: dict[str, Any], layer: str = "all") -> int | None:
    """Simulate the scenario, and return the rounds that this layer needed to recover from the last fault."""
    run = Run(load_scenario(document), trace="none")
    run.advance(document["duration_s"])
    found: int | None = run_report(run)["stabilisation"]["faults"][-1]["layers"][layer]["rounds"]
    return found


@pytest.mark.long
def test_the_worst_start_search_finds_a_state_at_least_as_slow_to_recover_as_random_ones() -> None:
    found = worst(BASE, tries=36, layer="ring")
    assert found.tries == 36
    assert found.rounds is not None
    assert found.at_random is not None
    assert found.rounds >= found.at_random >= 5
    assert found.history[-1][1] == found.rounds
    # The same number of starts that are all drawn at random.
    assert found.rounds >= max(
        worst(BASE, tries=3, seed=seed, layer="ring").rounds or 0 for seed in range(2, 14)
    )


@pytest.mark.slow
def test_the_search_takes_a_scenario_without_events() -> None:
    found = worst({name: value for name, value in BASE.items() if name != "events"}, tries=2)
    assert rounds_of(found.document) == found.rounds


@pytest.mark.slow
def test_replaying_the_worst_initial_state_takes_the_reported_rounds_to_stabilise() -> None:
    found = worst(BASE, tries=6, seed=3)
    assert rounds_of(found.document) == found.rounds
    assert load_scenario(found.document).events[0] == load_scenario(BASE).events[0]


@pytest.mark.slow
def test_the_worst_start_search_depends_on_the_seed_but_not_on_the_number_of_threads() -> None:
    one, two = worst(BASE, tries=20, seed=5), worst(BASE, tries=20, seed=5, threads=2)
    assert one == two
    assert worst(BASE, tries=20, seed=6).document != one.document


@pytest.mark.slow
def test_the_worst_start_search_stops_at_a_state_that_does_not_stabilise_in_time() -> None:
    progress: list[tuple[int, int | None]] = []
    found = worst(
        {**BASE, "duration_s": 2.0},
        tries=100,
        on_progress=lambda done, rounds: progress.append((done, rounds)),
    )
    assert (found.rounds, found.seconds) == (None, None)
    assert found.tries < 100
    assert progress[-1] == (found.tries, None)


def test_the_worst_start_search_corrupts_the_working_nodes_at_the_time_of_the_last_fault() -> None:
    events = [
        *BASE["events"],
        {"t": 9.0, "do": "fail-node", "node": "3"},
        {"t": 30, "do": "publish", "node": "0", "channel": "c"},
    ]
    found = worst({**BASE, "events": events}, tries=1)
    corrupted = [event for event in found.document["events"] if event["do"] == "corrupt"]
    assert {event["t"] for event in corrupted} == {9.0}
    assert {event["node"] for event in corrupted} == {"0", "1", "2", "4", "5", "6"}


@pytest.mark.parametrize(
    ("change", "asked", "path"),
    [
        ({"events": [{"t": 60, "do": "fail-node", "node": "3"}]}, {}, "duration_s"),
        ({}, {"layer": "rings"}, "layer"),
        ({"topology": {"kind": "line", "n": 0}}, {}, "topology.n"),
    ],
)
def test_the_worst_start_search_rejects_an_invalid_scenario_or_layer_and_names_the_field(
    change: dict[str, Any], asked: dict[str, Any], path: str
) -> None:
    with pytest.raises(ScenarioError) as caught:
        worst(BASE | change, tries=1, **asked)
    assert caught.value.path == path
