"""Tests the commands `add-link`, `remove-link` and `remove-node`, also where links are derived from a range."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import differences, seen
from tests.engine.support import scenario

MOTES = {
    "kind": "explicit",
    "range_m": 5,
    "nodes": [{"id": str(k), "x": 4 * k, "y": 0} for k in range(5)],
}
WALK = {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 20, "height_m": 20}
LINE = {"kind": "line", "n": 5}


def working(run: Run) -> set[str]:
    """The links that work both ways and are drawn, such as "01"."""
    ids = run.network.ids
    links = zip(run.network.links, run.simulation.link_bytes(), strict=True)
    return {ids[a] + ids[b] for (a, b), byte in links if byte & 3 == 3 and not byte & 16}


@pytest.mark.parametrize("topology", [MOTES, LINE], ids=["range", "given"])
def test_links_can_be_added_and_removed_before_and_after_resuming_a_snapshot(
    topology: dict[str, Any],
) -> None:
    run = Run(load_scenario(scenario(topology, [])))
    run.command({"do": "add-link", "link": ["4", "0"]})
    assert working(run) == {"01", "12", "23", "34", "04"}
    run.command({"do": "remove-link", "link": ["1", "2"]})
    run.command({"do": "fail-link", "link": ["0", "4"]})
    run.command({"do": "restore-all"})
    assert working(run) == {"01", "23", "34", "04"}
    resumed = Run(run.scenario, saved=run.snapshot())
    assert working(resumed) == working(run)
    for again in (run, resumed):
        again.command({"do": "add-link", "link": ["1", "2"]})
        assert working(again) == {"01", "12", "23", "34", "04"}
        again.command({"do": "remove-link", "link": ["0", "4"]})
        assert working(again) == {"01", "12", "23", "34"}


def test_add_link_and_remove_link_override_the_radio_range_when_a_node_moves() -> None:
    run = Run(load_scenario(scenario(MOTES, [])))
    run.command({"do": "add-link", "link": ["0", "4"]})
    run.command({"do": "remove-link", "link": ["0", "1"]})
    run.command({"do": "move-node", "node": "0", "x": 4, "y": 4})
    assert working(run) == {"12", "23", "34", "04"}


@pytest.mark.slow
def test_both_engines_give_the_same_run_when_links_are_added_and_removed() -> None:
    events = [
        {"t": 4, "do": "subscribe", "node": "4", "channel": "c"},
        {"t": 12, "do": "add-link", "link": ["0", "4"]},
        {"t": 20, "do": "remove-link", "link": ["2", "3"]},
        {"t": 21, "do": "move-node", "node": "2", "x": 12, "y": 3},
        {"t": 30, "do": "add-link", "link": ["3", "2"]},
        {"t": 40, "do": "remove-node", "node": "1"},
        *({"t": 8 + 2 * k, "do": "publish", "node": "0", "channel": "c"} for k in range(20)),
    ]
    runs = [Run(load_scenario(scenario(MOTES, events)), engine=name) for name in ("interpreted", "compiled")]
    for until in (15.0, 25.0, 60.0):
        for run in runs:
            run.advance(until)
        assert not differences(seen(runs[0]), seen(runs[1]))
        assert working(runs[0]) == working(runs[1])
    hops = [p.delivered[4][1] for p in runs[0].publications if 4 in p.delivered]
    assert (max(hops), min(hops), hops[-1]) == (4, 1, 1)


@pytest.mark.parametrize(
    ("event", "more", "says"),
    [
        ({"do": "add-link", "link": ["0", "1"]}, {}, "already linked"),
        ({"do": "remove-link", "link": ["0", "2"]}, {}, "no such link"),
        ({"do": "add-link", "link": ["0", "2"]}, {"radio": {"kind": "log-distance"}}, "signal strength"),
        (
            {"do": "add-link", "link": ["0", "2"]},
            {"mobility": WALK},
            "depend on their positions",
        ),
    ],
)
def test_an_impossible_add_link_or_remove_link_is_refused(
    event: dict[str, Any], more: dict[str, Any], says: str
) -> None:
    with pytest.raises(ScenarioError, match=says) as caught:
        Run(load_scenario(scenario(MOTES, [{"t": 1, **event}], **more)))
    assert caught.value.path == "events[0].link"


def test_add_link_is_accepted_for_a_removed_link_but_fail_link_is_refused() -> None:
    remove = {"t": 1, "do": "remove-link", "link": ["0", "1"]}
    with pytest.raises(ScenarioError, match="no such link"):
        Run(load_scenario(scenario(MOTES, [remove, {"t": 2, "do": "fail-link", "link": ["0", "1"]}])))
    Run(load_scenario(scenario(MOTES, [remove, {"t": 2, "do": "add-link", "link": ["0", "1"]}])))


def test_remove_node_permanently_removes_the_node_and_its_links() -> None:
    run = Run(load_scenario(scenario(MOTES, [])))
    run.command({"do": "remove-node", "node": "2"})
    assert working(run) == {"01", "34"}
    for again in (run, Run(run.scenario, saved=run.snapshot())):
        with pytest.raises(ScenarioError, match="this node has been removed"):
            again.command({"do": "restore-node", "node": "2"})
        with pytest.raises(ScenarioError, match="already taken"):
            again.command({"do": "add-node", "id": "2", "x": 0, "y": 0})
        again.command({"do": "restore-all"})
        assert working(again) == {"01", "34"}
        again.command({"do": "add-link", "link": ["1", "3"]})
        assert working(again) == {"01", "34", "13"}


@pytest.mark.parametrize(
    "command",
    [
        {"do": "remove-node", "node": "2"},
        {"do": "remove-link", "link": ["1", "2"]},
        {"do": "move-node", "node": "2", "x": 50, "y": 50},
    ],
)
def test_a_live_command_cannot_remove_a_link_that_a_later_event_needs(command: dict[str, Any]) -> None:
    run = Run(load_scenario(scenario(MOTES, [{"t": 5, "do": "fail-link", "link": ["1", "2"]}])))
    with pytest.raises(ScenarioError, match=r"a later event.*after 5 s.*events\[0\]"):
        run.command(command)
    run.command({"do": "remove-node", "node": "4"})
    run.advance(6.0)
    run.command(command)
    assert Run.resume(run.snapshot()).digest == run.digest


def test_the_last_node_cannot_be_removed() -> None:
    events = [{"t": k, "do": "remove-node", "node": str(k)} for k in range(5)]
    Run(load_scenario(scenario(MOTES, events[:4])))
    with pytest.raises(ScenarioError, match="the last node"):
        Run(load_scenario(scenario(MOTES, events)))
