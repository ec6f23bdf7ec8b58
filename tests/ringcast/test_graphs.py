"""Tests NetworkX graphs as input and output of a run. The expected values come from NetworkX."""

from typing import get_args

import networkx as nx
import numpy as np
import pytest

import ringcast
from engine.commands.registry import AnyCommand
from ringcast._plain import Converter


def play(graph, events=(), protocol="flooding", **more):
    """Simulate the protocol on the graph with these events, for 60 s by default."""
    return ringcast.run(graph, protocol=protocol, events=events, **{"duration_s": 60, **more})


def edges(graph):
    return set(map(frozenset, graph.edges()))


@pytest.mark.slow
@pytest.mark.parametrize(
    "graph",
    [
        nx.Graph(nx.karate_club_graph().edges),
        nx.grid_2d_graph(3, 4),
        nx.florentine_families_graph(),
        nx.path_graph([np.int64(7), "x", (np.int64(1), "a"), 2.5, frozenset({"b", "a"})]),
        nx.cycle_graph(5).to_directed(),
        nx.MultiGraph(nx.cycle_graph(5)),
        nx.MultiDiGraph(nx.cycle_graph(5)),
    ],
)
def test_flooding_takes_shortest_paths_and_results_keep_the_graphs_node_labels(graph):
    first, *others = graph
    events = [{"t": 0, "do": "subscribe", "node": v, "channel": "a"} for v in others]
    run = play(graph, [*events, {"t": 10, "do": "publish", "node": first, "channel": "a"}], duration_s=11)
    assert list(run.graph()) == list(graph)
    assert edges(run.graph()) == edges(graph)
    table = run.deliveries
    assert set(table["publisher"]) == {first}
    hops = dict(zip(table["subscriber"], table["hops"], strict=True))
    assert {first: 0, **hops} == nx.shortest_path_length(graph, first)
    used = run.radio_use
    assert used.index.tolist() == list(graph)
    assert used["bytes"].tolist() == run.report["radio_use"]["nodes"]["bytes"]
    assert used["air_time_share"].tolist() == pytest.approx(used["air_time_s"] / 11, abs=1e-9)
    assert used["battery_days"].isna().all()
    assert used["energy_j"].sum() == pytest.approx(run.report["radio_use"]["total"]["energy_j"], abs=1e-7)


def test_the_spanning_tree_has_shortest_paths_from_the_chosen_root_and_the_ring_follows_its_edges():
    graph = nx.grid_2d_graph(3, 4)
    run = play(graph, protocol={"name": "psvr", "params": {"root": (2, 3)}})
    tree, ring = run.graph("tree"), run.graph("ring")
    assert nx.is_arborescence(tree)
    assert edges(tree) <= edges(graph)
    assert nx.shortest_path_length(tree, (2, 3)) == nx.shortest_path_length(graph, (2, 3))
    assert set(ring.edges) == set(tree.edges) | set(tree.reverse().edges)
    at = {p: v for v, own in ring.nodes(data="positions") for p in own}
    assert sorted(at) == list(range(2 * 11))
    assert set(ring.edges) == {(at[p], at[(p + 1) % 22]) for p in at}


def test_each_partition_of_a_network_has_its_own_ring():
    graph = nx.disjoint_union(nx.path_graph(3), nx.path_graph(4))
    assert set(play(graph, protocol="psvr").graph("ring").edges) == set(graph.to_directed().edges)


@pytest.mark.filterwarnings("ignore:The fault at 5 s came before the network had recovered")
def test_events_name_nodes_by_their_labels():
    graph = nx.grid_2d_graph(3, 3)
    events = [
        {"t": 1, "do": "fail-link", "link": ((0, 0), (0, 1))},
        {"t": 1, "do": "fail-link", "link": np.array([[2, 0], [2, 1]]), "oneway": True},
        {"t": 2, "do": "fail-node", "nodes": (1, 1)},
        {"t": 3, "do": "fail-node", "nodes": [(2, 2)]},
        {"t": 4, "do": "add-node", "id": (9, 9), "x": 0, "y": 0, "links": [(0, 0)]},
        {"t": 5, "do": "add-link", "link": [(9, 9), (0, 2)]},
    ]
    links = play(graph, events, duration_s=6).graph()
    graph.remove_edges_from([((0, 0), (0, 1)), ((2, 0), (2, 1)), *graph.edges([(1, 1), (2, 2)])])
    graph.add_edges_from([((9, 9), (0, 0)), ((9, 9), (0, 2))])
    assert edges(links) == edges(graph)
    assert [v for v, alive in links.nodes(data="alive") if not alive] == [(1, 1), (2, 2)]


@pytest.mark.filterwarnings("ignore:The fault at 1 s came before the start-up had ended")
def test_an_integer_in_the_nodes_field_of_an_event_means_a_number_of_nodes_and_not_a_node_label():
    links = play(nx.path_graph(6), [{"t": 1, "do": "fail-node", "nodes": 4}], duration_s=2).graph()
    assert sum(not alive for _, alive in links.nodes(data="alive")) == 4


def test_graph_labels_identify_nodes_in_protocol_parameters_client_locations_and_mobility_paths():
    graph = nx.path_graph(4)
    brokers = play(graph, protocol={"name": "mft", "params": {"brokers": [1, 2]}}, duration_s=1)
    assert brokers.report["scenario"]["protocol"]["params"] == {"brokers": ["1", "2"]}
    assert play(graph, clients={"at": [3]}, duration_s=1).graph().has_edge(3, "c0")
    mobility = Converter().scenario({"topology": graph, "mobility": {"paths": {2: np.zeros((1, 3))}}})[
        "mobility"
    ]
    assert mobility == {"paths": {"2": [[0, 0, 0]]}}


def test_every_command_field_that_names_nodes_converts_labels_to_ids():
    """A new field with text fails here until ringcast/_plain.py, or the list below, has it."""
    no_nodes = {"layer", "field", "channel", "content", "data", "message", "fields", "text", "timer"}
    for command in get_args(get_args(AnyCommand)[0]):
        for name, field in command.model_fields.items():
            if "str" in str(field.annotation).replace("strict", "") and name not in no_nodes:
                path = f"events.0.{field.alias or name}"
                assert Converter().value(5, path) == "5" or Converter().value([5], path) == ["5"], path


def test_a_graphs_node_positions_are_preserved_in_the_result():
    graph = nx.random_geometric_graph(12, 0.6, seed=1)
    graph.nodes[3]["pos"] = np.array([0.25, 0.5], dtype=np.float32)
    graph.nodes[4]["pos"] = (np.int64(1), np.float64(0.5))
    found = dict(play(graph, duration_s=1).graph().nodes(data="pos"))
    assert found == {v: tuple(position) for v, position in graph.nodes(data="pos")}


def test_nodes_without_positions_get_distinct_positions():
    assert len({pos for _, pos in play(nx.path_graph(5), duration_s=1).graph().nodes(data="pos")}) == 5


def placed(position):
    """Return a graph of two nodes in which node 1 has this value as its `pos`."""
    graph = nx.path_graph(2)
    graph.nodes[1]["pos"] = position
    return graph


@pytest.mark.parametrize(
    ("graph", "says"),
    [
        (nx.Graph(), "no nodes"),
        (nx.DiGraph([(0, 1), (1, 2)]), "one direction only.*0 to 1.*to_undirected"),
        (nx.MultiGraph([(0, 1), (1, 0)]), "parallel edges"),
        (nx.MultiDiGraph([(0, 1), (1, 0), (1, 0)]), "parallel edges"),
        (nx.Graph([(0, 1), (1, 1)]), "self-loop.*1 to 1"),
        (nx.Graph([(1, "1")]), "two nodes have one id.*1 and '1'"),
        (nx.Graph([((0, 1), "(0, 1)")]), "two nodes have one id"),
        (nx.Graph([("x" * 65, "y")]), "cannot be the id"),
        (nx.Graph([("*", "y")]), "cannot be the id"),
        (placed("1,2"), r"nodes\[1\].pos: not a position"),
        (placed((1, 2, 3, 4)), "not a position"),
        (placed((np.nan, 2)), "not a position"),
    ],
)
def test_a_graph_with_unsupported_edges_labels_or_positions_is_refused(graph, says):
    with pytest.raises(ringcast.ScenarioError, match=says):
        play(graph)


def test_asking_for_the_tree_of_a_protocol_without_a_tree_is_an_error():
    with pytest.raises(ringcast.ScenarioError, match=r"no such graph.*allowed: links$"):
        play(nx.path_graph(2), duration_s=1).graph("tree")


@pytest.mark.parametrize(
    ("attributes", "advice"),
    [
        ({"quality": 0.8}, "quality will not be simulated: .*an attribute pdr or loss"),
        ({"delay_s": 0.5, "colour": "red"}, "links' delay_s will not be simulated: .*radio.delay_s"),
        ({"weight": np.float64(2)}, "links' weight will not be simulated: each link counts as one hop"),
    ],
)
def test_ignored_edge_attributes_that_look_like_link_properties_give_a_warning(attributes, advice):
    graph = nx.path_graph(3)
    graph.edges[1, 2].update(attributes)
    with pytest.warns(UserWarning, match=advice) as caught:
        run = play(graph, duration_s=1)
    assert [warning.filename for warning in caught] == [__file__]
    assert run.digest == play(nx.path_graph(3), duration_s=1).digest


def test_other_edge_attributes_and_weights_of_1_give_no_warning():
    graph = nx.Graph([(0, 1, {"weight": 1, "colour": "red", 7: object()})])
    assert edges(play(graph, duration_s=1).graph()) == edges(graph)


def test_edge_losses_become_link_qualities_of_the_measured_radio():
    graph = nx.Graph([(0, 1, {"loss": 0.25}), (1, 2, {"loss": 0.125})])
    for network in (graph, nx.to_pandas_edgelist(graph)):
        scenario = play(network, duration_s=1).report["scenario"]
        assert scenario["topology"]["quality"] == [[0.75, 0.75], [0.875, 0.875]]
        assert scenario["radio"]["kind"] == "measured"


def test_a_link_without_a_loss_value_is_reported_in_a_warning():
    graph = nx.Graph([(0, 1, {"loss": 0.25}), (1, 2, {})])
    with pytest.warns(UserWarning, match="^DataFrame: ") as caught:
        run = play(nx.to_pandas_edgelist(graph), radio={"kind": "measured"}, duration_s=1)
    assert sum(str(x.message).endswith('"not reported"): 1') for x in caught) == 1
    assert run.report["scenario"]["topology"]["quality"] == [[0.75, 0.75], [0, 0]]
