"""Tests that trees heal when the network gets deeper than at first (PSVR §4.4), and that an explicit limit stays."""

import json
from itertools import pairwise
from pathlib import Path
from unittest.mock import patch

import pytest

from engine.core.declare import Role
from engine.core.warning_kinds import texts
from engine.registry import protocol, protocols
from engine.run.run import Run
from engine.scenario.scenario import as_document, load_scenario
from tests.engine.support import legitimate, long_unless, play, publish, scenario, subscribe

ON_TREE = [spec.name for spec in protocols().values() if spec.stabilises and spec.name_of(Role.MAX_DEPTH)]
ROW = [f"n{k}" for k in range(14)]
SPOKES = [["hub", node] for node in ROW]
# A row of nodes that all have a link to the hub: one hop deep, so the first limit is 10.
FAN = {
    "kind": "explicit",
    "nodes": [{"id": node} for node in ("hub", *ROW)],
    "links": SPOKES + [list(pair) for pair in pairwise(ROW)],
}
HEAP = {
    "kind": "explicit",
    "nodes": [{"id": node, "x": k / 2, "y": 0} for k, node in enumerate(ROW)],
    "range_m": 10,
}
HUB_FAILS = {"do": "fail-node", "node": "hub"}


def document(faults, topology=FAN, **more):
    """Return a scenario with these faults at 5 s, in which the ends of the row publish to each other at 68 s."""
    requests = [event for node in (ROW[0], ROW[-1]) for event in (subscribe(node), publish(node, 68))]
    return scenario(topology, requests + [{"t": 5, **fault} for fault in faults], 70, **more)


def on_spokes(do, **more):
    """Return the command `do` for each link of the hub except the first."""
    return [{"do": do, "link": link, **more} for link in SPOKES[1:]]


def deliveries(run):
    """Return the number of receivers of each publication, without its publisher."""
    return [len(p.delivered.keys() - {p.node}) for p in run.publications]


DEEPER = {
    "root fails": document([HUB_FAILS]),
    "other node fails": document([HUB_FAILS], params={"root": "n0"}),
    "smallest node fails": document([HUB_FAILS], params={"leader": "smallest", "parent": "sticky"}),
    "node is removed": document([{"do": "remove-node", "node": "hub"}]),
    "partition": document([{"do": "partition", "nodes": ["hub"]}]),
    "links fail": document(on_spokes("fail-link")),
    "links fail one way": document(on_spokes("fail-link", oneway=True)),
    "links are removed": document(on_spokes("remove-link")),
    "links lose everything": document(on_spokes("set-loss", loss=1.0)),
    "links never work": document(
        [],
        FAN | {"quality": [[1, 1]] + [[1e-6, 1e-6]] * 13 + [[1, 1]] * 13},
        radio={"kind": "measured"},
        link_selection="off",
    ),
    "links are added": document(
        [{"do": "add-link", "link": list(pair)} for pair in pairwise(ROW)], FAN | {"links": []}
    ),
    "shortcuts have no room": document(
        [{"do": "add-link", "link": list(pair)} for pair in pairwise(ROW)]
        + [{"t": 8, "do": "add-link", "link": [ROW[k], ROW[k + 2]]} for k in range(1, 10, 2)],
        FAN | {"links": []},
        params={"max_neighbours": 2, "root": "n0"},
    ),
    "nodes move": document(
        [{"do": "move-node", "node": node, "x": 9 * k, "y": 0} for k, node in enumerate(ROW)],
        HEAP,
        params={"root": "n0"},
    ),
    "storm": document(
        [
            {
                "do": "storm",
                "duration_s": 5,
                "nodes": ["hub"],
                "crashes_per_s": 2,
                "repair_s": 1000,
                "repair_all": False,
            }
        ]
    ),
    "corruption too": document([HUB_FAILS, {"t": 15, "do": "corrupt", "node": "*", "layer": "*"}]),
    "shared medium": document([HUB_FAILS], radio={"kind": "unit-disk"}),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(x in ("psvr", "token-ring"), x) for x in ON_TREE])
@pytest.mark.parametrize("case", ["deep-after-failure", "deep-after-joins"])
def test_every_tree_protocol_recovers_when_failures_or_joins_deepen_the_spanning_tree(case, name):
    given = json.loads((Path(__file__).parents[1] / "scenarios" / f"{case}.json").read_text("utf-8"))
    serves = bool(protocol(name).services)
    events = [event for event in given["events"] if serves or "channel" not in event]
    run = play(given | {"protocol": {"name": name}, "events": events})
    assert legitimate(run)
    assert deliveries(run) == ([1, 1] if serves else [])


@pytest.mark.slow
@pytest.mark.parametrize("cause", DEEPER)
def test_publications_arrive_after_a_fault_makes_the_tree_deeper_than_its_initial_depth_limit(cause):
    run = play(DEEPER[cause], 0.0, judged=False)
    first = run.params["max_depth"]
    run.advance(70)
    assert max(run.simulation.overlay("tree", "depth")) > first
    assert deliveries(run) == [1, 1]


@pytest.mark.slow
def test_mobile_nodes_that_form_a_long_winding_line_build_one_tree():
    """Six rows of eleven nodes, joined at their ends in turns: far more hops than straight across the area."""
    places = [(x, y) for y in range(11) for x in range(11) if y % 2 == 0 or x == (10 if y % 4 == 1 else 0)]
    nodes = [{"id": f"{x}-{y}", "x": 9 * x, "y": 9 * y} for x, y in places]
    bridges = [{"id": f"bridge{y}", "x": 45, "y": 9 * y} for y in range(1, 11, 2)]
    paths = {node["id"]: [[0, 45, node["y"]], [4, 45, node["y"] - 9]] for node in bridges}
    topology = {"kind": "explicit", "nodes": nodes + bridges, "range_m": 10}
    mobility = {"kind": "trace", "paths": paths, "step_s": 1.0}
    run = play(scenario(topology, [], mobility=mobility, params={"root": "0-0"}), 0.0, judged=False)
    assert run.params["max_depth"] < len(places) - 1
    run.advance(100)
    assert max(run.simulation.overlay("tree", "depth")) == len(places) - 1


@pytest.mark.slow
def test_an_explicit_max_depth_is_not_raised_and_causes_a_warning():
    run = play(document([HUB_FAILS], params={"max_depth": 10}))
    assert deliveries(run) == [0, 0]
    assert "max_depth = 10 is less than the depth of the tree: 3 of the nodes" in texts(run.warnings())[0]


def test_a_tree_that_outgrows_its_automatic_depth_limit_causes_no_warning():
    assert texts(play(DEEPER["root fails"], 5.5).warnings()) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "then",
    [
        {"t": 6.5, "do": "restore-node", "node": "hub"},  # before anybody has noticed
        {"do": "add-link", "link": ["n0", "n4"]},  # exactly ten hops deep
        {"do": "add-link", "link": ["n0", "n13"]},  # a cycle, in which nodes count up to the limit
    ],
)
def test_the_trees_depth_limit_is_not_raised_while_all_nodes_are_within_it(then):
    run = play(document([HUB_FAILS, then]), judged=False)
    assert run.params["max_depth"] == 10
    assert deliveries(run) == [1, 1]


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_a_run_whose_depth_limit_rose_replays_from_its_scenario_and_from_snapshots(engine):
    live, saved = play(document([]), 5.0, engine=engine), []
    live.command(HUB_FAILS)
    for t in (10.5, 15.0, 40.0):
        live.advance(t)
        with patch("engine.run.setup.setup.LARGE_NODES", 0):  # keeps the engine
            saved += [live.snapshot(), live.kept()]
    live.command({"do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["n13"]})
    live.advance(70)
    assert live.params["max_depth"] == 2 * 13 + 8
    assert deliveries(live) == [1, 1]
    assert play(as_document(live.scenario), judged=False).digest == live.digest
    for state in saved:
        resumed = Run(live.scenario, saved=state, judged=False)
        while not resumed.advance(70, 37):
            pass
        assert resumed.digest == live.digest


@pytest.mark.slow
def test_single_stepping_gives_the_same_digest_when_the_trees_depth_limit_rises():
    stepped = Run(load_scenario(DEEPER["root fails"]), judged=False)
    while stepped.now < 40:
        stepped.step_event()
    stepped.advance(70)
    assert stepped.digest == play(DEEPER["root fails"]).digest
