"""Tests the rules and the weaknesses of flooding, T_S and T_D."""

from typing import Any

import pytest

from engine.core.declare import NONE, ProtocolSpec
from engine.interpreted.simulator import Simulator
from engine.protocols import flooding, single_tree, source_trees
from engine.protocols.flooding import FLOODING
from engine.protocols.single_tree import SINGLE_TREE
from engine.protocols.source_trees import SOURCE_TREES
from engine.registry import as_tuple, parameters
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import FakeNet, document_of, play, publish, subscribe

ALL = (FLOODING, SINGLE_TREE, SOURCE_TREES)
by_name = pytest.mark.parametrize("spec", ALL, ids=lambda spec: spec.name)


def a_run(spec: ProtocolSpec, topology: dict[str, Any], events: list[dict[str, Any]], **more: Any) -> Run:
    """Return a new run of the protocol, at time 0."""
    return Run(load_scenario(document_of(spec.name, topology, events, 90, **more)))


# --- weaknesses


def test_flooding_recovers_from_a_duplicate_cache_corrupted_with_future_numbers() -> None:
    run = a_run(FLOODING, {"kind": "line", "n": 3}, [subscribe("2")], params={"memory": 4})
    run.advance(5.0)
    for number in range(1, 5):
        place = {"node": "1", "layer": "flooding", "field": "seen", "value": number}
        run.command({"do": "corrupt", **place})
        run.command({"do": "corrupt", **place, "field": "seen_at", "value": run.now})
        run.command({"do": "publish", "node": "0", "channel": "c"})
        run.advance(run.now + 1.0)
        assert not run.publications[-1].delivered  # node 1 takes it for an old one
        if number == 1:
            run.command({"do": "corrupt", **place, "value": NONE})
    for _ in range(3):
        run.command({"do": "publish", "node": "0", "channel": "c"})
        run.advance(run.now + 1.0)
    assert len(run.publications[-1].delivered) == 1


def test_flooding_delivers_duplicates_if_its_duplicate_cache_is_too_small() -> None:
    together = [publish(str(v), 20.0) for v in range(8)]
    for memory, twice in ((1, True), (8, False)):
        events = [subscribe("4"), *together]
        run = a_run(FLOODING, {"kind": "ring", "n": 9}, events, params={"memory": memory})
        run.advance(40.0)
        assert all(p.expected <= p.delivered.keys() for p in run.publications)
        assert (sum(p.duplicates for p in run.publications) > 0) == twice
        assert run.publications[0].last < 30.0, "copies die out, at the latest after n hops"


def test_a_shared_tree_takes_eight_hops_on_a_ring_where_per_source_trees_take_one() -> None:
    events = [subscribe("5"), publish("4", 40.0)]
    for spec, hops in ((SINGLE_TREE, 8), (SOURCE_TREES, 1)):
        params = {"root": "0"} if spec is SINGLE_TREE else {}
        run = a_run(spec, {"kind": "ring", "n": 9}, events, params=params)
        run.advance(45.0)
        assert [h for _, h in run.publications[0].delivered.values()] == [hops]


# --- single rules


def stack(spec: ProtocolSpec) -> Any:
    """Return the state of a star with the root 0 in the middle and the leaves 1, 2 and 3, with all links in use."""
    values = {**parameters(spec, {}, []), "max_depth": 4}
    sim = Simulator(spec, [[1, 2, 3], [0], [0], [0]], as_tuple(spec, values), root=0, channels=3)
    st = sim.st
    for v, row in enumerate(sim.peers):
        st.hood.degree[v], st.hood.peer[v][:], st.hood.up[v][:] = len(row), row, [1] * len(row)
    return st


def test_single_tree_tells_each_neighbour_the_channels_subscribed_outside_its_branch(net: FakeNet) -> None:
    st = stack(SINGLE_TREE)
    st.tree.child[0][:] = [1, 1, 1]
    st.pubsub.wants[0], st.pubsub.behind[0][:] = 0b001, [0b011, 0b100, 0]
    single_tree.tell(st, net, 0)
    assert [(j, m.channels) for _, j, m in net.sent] == [(0, 0b101), (1, 0b011), (2, 0b111)]


def test_source_trees_choose_the_first_of_the_closest_neighbours_as_the_parent(net: FakeNet) -> None:
    st = stack(SOURCE_TREES)
    message = source_trees.Dist(4, (NONE, NONE, 0, 2))
    source_trees.on_dist(st, net, 0, 2, message)
    source_trees.on_dist(st, net, 0, 1, message)
    assert (st.pubsub.dist[0], st.pubsub.parent[0]) == ([NONE, NONE, 1, 3], [NONE, NONE, 1, 1])
    source_trees.on_dist(st, net, 0, 1, source_trees.Dist(4, (NONE, 3, NONE, 3)))
    assert (st.pubsub.dist[0], st.pubsub.parent[0]) == ([NONE] * 4, [NONE] * 4)
    source_trees.grow(st, net, 0)
    assert net.sent == [(0, source_trees.Dist(4, [0, NONE, NONE, NONE]))]


def test_flooding_forwards_a_publication_once_and_not_beyond_the_hop_limit(net: FakeNet) -> None:
    st = stack(FLOODING)
    st.flood.wants[1] = 1
    for publication in (7, 7, 8):
        flooding.on_pub(st, net, 1, 0, flooding.Pub(0, publication, 1))
    flooding.on_pub(st, net, 1, 0, flooding.Pub(0, 9, 4))  # has made n hops
    again = [flooding.Pub(0, number, 2) for number in (7, 8)]
    assert net.sent == [(1, 0, 7), (1, again[0]), (1, 0, 8), (1, again[1]), (1, 0, 9)]


@by_name
def test_the_report_and_the_inspector_show_the_layers_of_each_baseline(spec: ProtocolSpec) -> None:
    run = a_run(spec, {"kind": "line", "n": 4}, [subscribe("3"), publish("0", 30)])
    run.advance(32.0)
    report = run_report(run)
    assert list(report["legitimacy"]) == run.layers
    assert report["publications"][0]["delivered"]["3"]["hops"] == 3
    shown = spec.messages[0].shown
    assert all(set(shown) == send["fields"].keys() for send in report["publications"][0]["sends"])
    seen = views.inspect(run.simulation, 1, "c")
    if spec is not FLOODING:
        rows = seen["table"]["rows"]
        assert [row["in_use"] for row in rows] == [False, True]
        assert rows[1]["cells"][1] == ("yes" if spec is SINGLE_TREE else "2")  # of the sources 0 and 1
    layers = seen["layers"]
    assert [layer["name"] for layer in layers] == [layer.name for layer in spec.layers]
    assert all(fact["label"] and fact["value"] for layer in layers for fact in layer["facts"])


def test_the_run_report_lists_a_broadcast_with_no_receiver():
    line = {"kind": "line", "n": 3}
    events = [{"t": 9, "do": "publish", "node": "0", "channel": "c"}]
    run = play(document_of("flooding", line, events, 10))
    sends = run_report(run)["publications"][0]["sends"]
    assert [(send["from"], send["to"]) for send in sends] == [("0", None), ("1", None), ("2", None)]
