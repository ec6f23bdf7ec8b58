"""Tests routing by link quality (ETX), and the routing tables that routers broadcast."""

from dataclasses import replace
from fractions import Fraction
from random import Random
from typing import Any

import networkx as nx
import pytest

from engine.core.declare import NONE, Param
from engine.core.errors import ScenarioError
from engine.core.medium.meter import UPKEEP
from engine.interpreted.simulator import Simulator
from engine.plugins import load
from engine.protocols.hash import BROKER, HASH, NEIGHBOURHOOD
from engine.protocols.rb import RB, Note
from engine.registry import BUILT_IN, as_tuple, parameters
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

ETX = {"route_metric": "etx"}
TRIANGLE = {
    "kind": "explicit",
    "nodes": [{"id": "a"}, {"id": "b"}, {"id": "c"}],
    "links": [["a", "b"], ["b", "c"], ["a", "c"]],
}


def simulator(graph: Any, params: dict[str, Any], **more: Any) -> Simulator:
    values = parameters(RB, {"records": 4, **params}, [])
    return Simulator(RB, [sorted(graph[v]) for v in sorted(graph)], as_tuple(RB, values), **more)


def started(topology: dict[str, Any], params: dict[str, Any], protocol: str = "hash", **more: Any) -> Run:
    """Return a new run of this topology and these parameters, at time 0."""
    document = {"version": 1, "topology": topology, "protocol": {"name": protocol, "params": params}}
    return Run(load_scenario(document | {"duration_s": 100} | more))


def route(sim: Simulator, v: int, goal: int) -> list[int]:
    """Return the nodes on the route from v to `goal`, including both."""
    found = [v]
    while found[-1] != goal and len(found) <= sim.n:
        found.append(sim.peers[found[-1]][sim.underlay.next_slot(found[-1], goal)])
    return found


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_etx_routes_equal_the_cheapest_paths_of_networkx_with_ties_in_node_order(seed: int) -> None:
    """These ratios give exact costs, and many ties."""
    r, graph = Random(seed), nx.gnp_random_graph(16, 0.2, seed)
    sim = simulator(graph, ETX)
    ratios = {way: Fraction(1, r.choice([1, 1, 1, 2, 4])) for way in graph.to_directed().edges}
    sim.set_link_losses({way: float(1 - ratio) for way, ratio in ratios.items()})
    sim.set_alive(3, False)
    graph.remove_node(3)
    for a, b in graph.edges:
        graph[a][b]["weight"] = 1 / (ratios[a, b] * ratios[b, a])
    for v in range(16):
        for goal in set(range(16)) - {v}:
            if 3 in (v, goal) or not nx.has_path(graph, v, goal):
                assert (sim.underlay.next_slot(v, goal), sim.underlay.distance(v, goal)) == (NONE, NONE)
                continue
            expected = min(nx.all_shortest_paths(graph, v, goal, "weight", "dijkstra"))
            assert (route(sim, v, goal), sim.underlay.distance(v, goal)) == (expected, len(expected) - 1)


@pytest.mark.parametrize("loss", [0.0, 0.3, 1.0])
def test_etx_routes_equal_hop_count_routes_if_all_links_have_equal_quality(loss: float) -> None:
    graph = nx.gnp_random_graph(25, 0.12, 1)
    by_hops, by_etx = (simulator(graph, params, loss=loss).underlay for params in ({}, ETX))
    for v in graph:
        for w in graph:
            assert by_etx.next_slot(v, w) == by_hops.next_slot(v, w)
            assert by_etx.distance(v, w) == by_hops.distance(v, w)


@pytest.mark.parametrize(("metric", "share", "margin"), [("hops", 1 - 0.8**4, 0.05), ("etx", 1.0, 0.0)])
def test_etx_avoids_a_weak_link_on_which_hop_count_routing_loses_messages(
    metric: str, share: float, margin: float
) -> None:
    sim = simulator(nx.complete_graph(3), {"route_metric": metric}, tries=4)
    sim.set_link_losses({(0, 2): 0.8, (2, 0): 0.8})
    arrived = []
    kind = sim.kinds[Note]
    forward = sim.handlers[kind]
    sim.handlers[kind] = lambda st, net, v, j, m: arrived.append(m) if v == 2 else forward(st, net, v, j, m)
    for _ in range(1000):
        sim.net.send(0, Note(2, 0, 0, 0, 0, ()))
    sim.run(0.05)
    assert len(arrived) / 1000 == pytest.approx(share, abs=margin)


WEAK_FOR_A_WHILE = {
    "command": {
        "topology": TRIANGLE,
        "events": [
            {"t": 1, "do": "set-loss", "loss": 0.6, "link": ["c", "a"], "oneway": True},
            {"t": 2, "do": "set-loss", "loss": 0.0},
        ],
    },
    "trace": {
        "topology": TRIANGLE | {"trace": {"ratios": [[], [], [[1, 1.0, 0.4], [2, 1.0, 1.0]]]}},
    },
}
LINE = {
    "kind": "explicit",
    "unit": "m",
    "nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 20, "y": 0}, {"id": "c", "x": 25, "y": 0}],
}
FAR = {"kind": "log-distance", "mac": "simple", "shadowing_db": 0, "fading_db": 2}
WEAK_FOR_A_WHILE["move"] = {
    "topology": LINE,
    "radio": FAR,
    "events": [{"t": t, "do": "move-node", "node": "c", "x": x, "y": 0} for t, x in ((1, 39), (2, 25))],
}
WEAK_FOR_A_WHILE["mobility"] = {
    "topology": LINE,
    "radio": FAR,
    "mobility": {"kind": "trace", "paths": {"c": [[0.5, 25, 0], [1.5, 39, 0], [2.5, 25, 0]]}},
}


@pytest.mark.slow
@pytest.mark.parametrize("cause", WEAK_FOR_A_WHILE)
def test_etx_routes_adapt_when_a_link_weakens_and_recovers(cause: str) -> None:
    for params, detour in (({"route_metric": "hops"}, [0, 2]), (ETX, [0, 1, 2])):
        run, found = started(params=params, **WEAK_FOR_A_WHILE[cause]), []
        for t in (0.5, 1.55, 2.6):
            run.advance(t)
            found.append(route(run.simulation.sim, 0, 2))
            assert route(Run.resume(run.snapshot()).simulation.sim, 0, 2) == found[-1]
        assert found == [[0, 2], detour, [0, 2]]


@pytest.mark.parametrize(("back", "expected"), [(0.8, [0, 2]), (0.6, [0, 1, 2])])
def test_a_measured_link_is_avoided_if_its_etx_exceeds_that_of_a_two_hop_detour(
    back: float, expected: list[int]
) -> None:
    topology = TRIANGLE | {"quality": [[1, 1], [1, 1], [0.7, back]]}
    assert route(started(topology, ETX, radio={"kind": "measured"}).simulation.sim, 0, 2) == expected


# --- tables


@pytest.mark.parametrize(
    ("radio", "frames", "size"),
    [
        ({"kind": "ideal"}, 1, 233),
        ({"kind": "unit-disk"}, 1, 233),
        # A frame has at most 133 bytes, so the 216 bytes take two fragments with 5 more bytes of header each.
        ({"kind": "log-distance", "mac": "ieee802.15.4"}, 2, 216 + 2 * (17 + 5)),
    ],
)
def test_the_bytes_of_a_routing_table_count_as_control_overhead(
    radio: dict[str, Any], frames: int, size: int
) -> None:
    quiet = {"route_table_s": 1.0, "hello_s": 60, "hello_timeout_s": 300}
    topology = {"kind": "geometric", "n": 36, "side_m": 400, "range_m": 150}
    sim = started(topology, quiet, radio=radio, clients={"count": 3}).simulation.sim
    sim.timers[:] = [lambda st, net, v: None] * len(sim.timers)
    sim.run(1.5)
    sent, upkeep = sim.sent_by, sim.meter().traffic[UPKEEP]
    assert {*sent[:36]} == {frames, 2 * frames}
    assert sent[36:] == [0] * 3
    assert [upkeep[v] for v in range(36) if sent[v] == frames] == [size] * sent.count(frames)


def test_each_live_router_sends_one_routing_table_per_period_also_after_a_restart() -> None:
    events = [
        {"t": 10, "do": "fail-node", "node": "a"},
        {"t": 10, "do": "restore-node", "node": "a"},
        {"t": 20, "do": "fail-node", "node": "b"},
        {"t": 40, "do": "restore-node", "node": "b"},
        {"t": 50, "do": "add-node", "id": "d", "x": 0, "y": 0, "links": ["a"]},
    ]
    run = started(TRIANGLE, {"route_table_s": 2.0, "hello_s": 20, "hello_timeout_s": 70}, events=events)
    run.advance(55)
    again = Run.resume(run.snapshot())
    for each in (run, again):
        each.advance(80)
    assert again.digest == run.digest
    assert run.travel["ROUTES"]["overlay"] == pytest.approx((80 + 60 + 80 + 30) / 2, abs=3)
    sim = run.simulation.sim
    assert sim.sizes[[m.name for m in HASH.messages].index("ROUTES")][1] == 17 + 4 * 6


def test_the_broadcast_period_of_routing_tables_does_not_lengthen_a_timer_round() -> None:
    assert started(TRIANGLE, {"route_table_s": 15.0}).round_s == pytest.approx(1.1)


def test_a_too_short_period_for_routing_tables_is_refused() -> None:
    with pytest.raises(ScenarioError, match="0 for no tables, or at least"):
        started(TRIANGLE, {"route_table_s": 0.001})


# --- which protocols have the routing parameters


def test_a_protocol_has_the_routing_parameters_exactly_if_it_sends_multi_hop_messages() -> None:
    for spec in BUILT_IN.values():
        names = {p.name for p in spec.all_params()}
        assert (names >= {"route_metric", "route_table_s"}) == spec.has_far_messages == spec.has_routing


def test_loading_a_plugin_adds_the_routing_parameters_once_and_keeps_the_order_of_its_messages() -> None:
    own = replace(HASH, name="mine", layers=(NEIGHBOURHOOD, BROKER))
    for spec in (load.from_object(own), load.from_object(replace(HASH, name="mine"))):
        assert spec.has_routing
        assert spec.all_params() == HASH.all_params()
        assert spec.messages[:-2] == own.messages


def test_a_plugin_keeps_its_own_parameter_named_route_metric() -> None:
    mine = Param("route_metric", 1, lo=0, hi=3)
    spec = load.from_object(replace(HASH, name="mine", layers=(NEIGHBOURHOOD, BROKER), params=(mine,)))
    sim = Simulator(spec, [[1], [0]], as_tuple(spec, parameters(spec, {"records": 4}, [])))
    assert not spec.has_routing
    assert sim.underlay.ratios is None
