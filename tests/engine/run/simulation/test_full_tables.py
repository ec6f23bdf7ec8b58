"""Tests that a table that is too small stops a run at the same point, however the run is advanced."""

import json
from pathlib import Path

import pytest

from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

CASES = ("full-table-ring", "full-table-gnp")
CORRUPT = {"do": "corrupt", "node": "*", "layer": "*"}


def start(case, changes=None, **options):
    """Create a run of the stored scenario `case`, with these top-level fields replaced."""
    document = json.loads((Path(__file__).parents[2] / "scenarios" / f"{case}.json").read_text("utf-8"))
    return Run(load_scenario(document | (changes or {})), **{"judged": False, **options})


def at_once(run):
    """Advance the run to its end in a single call."""
    run.advance(run.scenario.duration_s)


WAYS = (
    at_once,
    lambda run: run.advance(run.scenario.duration_s, 1000),
    lambda run: run.advance(run.scenario.duration_s, 50),
    lambda run: run.advance(run.now + 0.037),
    Run.step_event,
)


def stop(run, way):
    """Call `way` on the run until it raises ScenarioError, and return the time, events, digest and error message."""
    try:
        while run.now < run.scenario.duration_s:
            way(run)
        way(run)
    except ScenarioError as error:
        return run.now, run.events, run.digest, str(error)
    pytest.fail("no table was too small")


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_a_table_overflow_stops_the_run_at_the_same_event_regardless_of_step_size_and_state_checks(case):
    expected = stop(start(case, judged=True), at_once)
    assert "too small" in expected[-1]
    assert {stop(start(case), way) for way in WAYS} == {expected}


@pytest.mark.slow
def test_a_full_table_stops_the_run_at_the_same_event_on_both_engines():
    ideal = {"radio": {"kind": "ideal"}}  # their own radio needs another compilation: see tests/long
    for case in CASES:
        found = {stop(start(case, ideal, engine="compiled", judged=True), way) for way in WAYS}
        assert found == {stop(start(case, ideal), at_once)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "stop_s"),
    [({}, 1.0), ({"events": [], "duration_s": 0.95}, 0.95), ({"events": [{"t": 0.9, **CORRUPT}]}, 0.9)],
)
def test_a_table_overflow_stops_the_run_at_the_next_whole_second_or_command_or_at_the_end(changes, stop_s):
    for way in WAYS:
        run = start("full-table-gnp", changes)
        found = stop(run, way)
        assert found[0] == stop_s
        assert stop(run, way) == stop(Run(run.scenario, saved=run.snapshot(), judged=False), way) == found


def test_a_corrupt_command_does_not_suppress_the_error_for_a_table_that_was_already_full():
    run = start("full-table-gnp")
    run.advance(0.9)
    with pytest.raises(ScenarioError, match="too small"):
        run.command(CORRUPT)
