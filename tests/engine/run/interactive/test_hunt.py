"""Tests that a hidden fault has the same effect as a visible fault, and that the map shows it only once it is found."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.interactive.hunt import Hunt, hunt_of
from engine.run.run import Run
from tests.engine.support import play, scenario, subscribe

RING = {"kind": "ring", "n": 6}
FAULTS = [
    ("one-way-link", ["3", "2"], {"do": "fail-link", "link": ["3", "2"], "oneway": True}),
    ("silent-node", ["1"], {"do": "fail-node", "node": "1"}),
    ("wrong-table", ["2"], {"do": "corrupt", "node": "2", "layer": "pubsub"}),
]


def after(command: dict[str, Any]) -> Run:
    """Return a run on a ring right after this command, which is given at 30 s."""
    return play(scenario(RING, [subscribe("4"), {"t": 30, **command}]), 30.0)


def hunt(run: Run) -> Hunt:
    """Return the run's hunt for a hidden fault, which must exist."""
    found = hunt_of(run)
    assert found is not None
    return found


def picture(run: Run) -> tuple[list[int], list[int]]:
    """Return what the map shows: the flags of the nodes, and in which directions each link works."""
    flags, links = views.node_columns(run.simulation)["flags"], run.simulation.link_bytes()
    if (found := hunt_of(run)) is not None:
        flags, links = found.hide(run, flags, links)
    return flags, [byte & 3 for byte in links]


@pytest.mark.slow
@pytest.mark.parametrize(("fault", "where", "command"), FAULTS)
def test_the_fault_hunt_game_hides_a_fault_until_a_guess_locates_it(
    fault: str, where: list[str], command: dict[str, Any]
) -> None:
    hidden, shown = after({"do": "plant", "fault": fault, "where": where}), after(command)
    calm = picture(after({"do": "note", "text": "nothing"}))
    for guess, close in [(["5"], False), (["1", "2"], True)]:
        hidden.command({"do": "guess", "where": guess})
        assert (hunt(hidden).state, hunt(hidden).is_close, picture(hidden)) == ("open", close, calm)
    hidden.command({"do": "guess", "where": where[::-1]})
    assert (hunt(hidden).state, len(hunt(hidden).guesses)) == ("found", 3)
    assert picture(hidden) == picture(shown) != calm
    for run in (hidden, shown):
        run.advance(60.0)
    assert hidden.counts == shown.counts


def test_the_fault_hunt_game_ignores_a_correct_guess_after_giving_up() -> None:
    run = after({"do": "plant", "fault": "silent-node", "where": ["2"]})
    assert hunt_of(Run(run.scenario)) is None, "not before its time"
    for where in ([], ["2"]):
        run.command({"do": "guess", "where": where})
        assert hunt(run).state == "given up"


@pytest.mark.parametrize(
    ("fault", "where", "problem"),
    [
        ("silent-node", [], "does not fit"),
        ("one-way-link", ["1", "1"], "does not fit"),
        ("one-way-link", ["1", "3"], "no such link"),
        ("wrong-table", ["x"], "unknown node"),
    ],
)
def test_a_hidden_fault_at_an_invalid_node_or_link_is_rejected(
    fault: str, where: list[str], problem: str
) -> None:
    with pytest.raises(ScenarioError, match=problem):
        after({"do": "plant", "fault": fault, "where": where})
