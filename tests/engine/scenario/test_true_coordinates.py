"""Tests that coordinates such as UTM, and degrees in a graph's `pos`, do not reach a link."""

import json
import math
import re

import networkx as nx
import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.networks.formats.registry import write_network
from engine.networks.geo_origin import ProjectedOrigin
from engine.networks.topology import load_topology
from engine.run.run import Run
from engine.scenario.read_file import open_file
from engine.scenario.scenario import as_document, load_scenario
from engine.scenario.share_link import decode
from engine.scenario.true_coordinates import link_warnings
from engine.sweeps.document import load_sweep
from engine.sweeps.public import public_sweep
from ringcast._graphs import as_topology, ignored_link_properties
from ringcast._labels import Labels
from ringcast.cli import main

UTM = {"a": (465210.1, 5247130.0), "b": (465330.0, 5247190.7), "c": (465400.0, 5247020.0)}
RELATIVE = [(0.1, 110), (120, 170.7), (190, 0)]
ORIGIN = {"x": 465210, "y": 5247020}
TABLE = "id,easting,northing\n" + "".join(f"{node},{x},{y}\n" for node, (x, y) in UTM.items())
TRACK = "time,id,x,y\n0,a,465210.1,5247130\n9,a,465250,5247020\n"


def graph_with(positions):
    graph = nx.path_graph(list(positions))
    nx.set_node_attributes(graph, positions, "pos")
    return graph


def run(topology, **settings):
    return ringcast.run(
        topology=topology, protocol="flooding", duration_s=1, engine="interpreted", **settings
    )


def points(topology):
    return [(node.x, node.y) for node in topology.nodes]


@pytest.mark.parametrize(
    "text",
    [
        TABLE,
        json.dumps(nx.node_link_data(graph_with(UTM))),
        "\n".join(nx.generate_gml(graph_with(UTM))),
        "time,id,x,y\n" + "".join(f"{t},{v},{x},{y}\n" for t in (0, 5) for v, (x, y) in UTM.items()),
    ],
    ids=["table", "node-link", "gml", "movements"],
)
def test_projected_coordinates_count_from_an_origin_and_exports_give_them_back(text):
    topology = open_file(text.encode()).network.topology
    assert (points(topology), topology.origin.model_dump()) == (RELATIVE, ORIGIN)
    nodes = json.loads(write_network(topology.build(), "netjson"))["nodes"]
    assert {node["id"]: tuple(node["properties"].values()) for node in nodes} == UTM


def test_a_graph_with_an_unplaced_node_hides_its_coordinates_too():
    graph = graph_with(UTM)
    graph.add_edge("c", "d")
    topology = open_file(json.dumps(nx.node_link_data(graph)).encode()).network.topology
    assert points(topology) == [*RELATIVE, (None, None)]
    assert topology.build().true_points()[:3] == list(UTM.values())


@pytest.mark.parametrize("rows", ["a,5000,7000\nb,5100,7000", "a,-90000,0\nb,90000,80000"])
def test_local_coordinates_stay_as_they_are(rows):
    topology = open_file(f"id,x,y\n{rows}".encode()).network.topology
    assert topology.origin is None
    assert points(topology) == [tuple(map(float, row.split(",")[1:])) for row in rows.split()]


@pytest.mark.parametrize("mark", ",.")
def test_an_easting_with_a_thousands_separator_is_not_taken_as_a_decimal(mark):
    text = "id;x;y\na;465_210;5_247_130\nb;465_330;5_247_190\n".replace("_", mark)
    with pytest.raises(ScenarioError, match="a thousands separator or a decimal separator"):
        open_file(text.encode())


def test_nodes_at_exactly_the_range_stay_linked():
    rows = "".join(f"n{k},465210,{5247130 + 1.2 * k}\n" for k in range(30))
    topology = open_file(f"id,x,y\n{rows}".encode()).network.topology
    assert len(topology.model_copy(update={"range_m": 1.2}).build().links) == 29


def test_movements_count_from_the_origin_of_their_own_network_or_of_the_given_network():
    own = read_movements(TRACK.encode(), "t.csv")
    assert own.network.topology.origin.model_dump() == ORIGIN
    origin = open_file(TABLE.encode()).network.topology.origin
    for text in (TRACK, "time,id,x,y\n0,a,0.1,110\n9,a,40,0\n"):
        given = read_movements(text.encode(), "t.csv", list(UTM), origin=origin)
        assert given.mobility.paths == own.mobility.paths == {"a": ((0, 0.1, 110), (9, 40, 0))}
    with pytest.raises(ScenarioError, match="no geographic origin"):
        read_movements(b"time,id,lat,lon\n0,a,47.1,9.3\n9,a,47.2,9.3\n", "t.csv", list(UTM), origin=origin)


def test_a_link_has_relative_nodes_commands_and_paths_and_gives_the_same_run():
    joins = {"t": 0.5, "do": "add-node", "id": "d", "x": 465220, "y": 5247030}
    mobility = {"kind": "trace", "paths": {"b": [[0, *UTM["b"]], [0.5, 465310, 5247120]]}}
    with pytest.warns(UserWarning, match="before the start-up had ended"):
        result = run(graph_with(UTM), range_m=150, events=[joins], mobility=mobility)
    assert result.graph().nodes["a"]["pos"] == UTM["a"]
    assert result.graph().nodes["d"]["pos"] == (465220, 5247030)
    shared = decode(result.link).scenario
    assert (points(shared.topology), shared.topology.origin) == (RELATIVE, None)
    assert (shared.events[0].x, shared.events[0].y) == (10, 10)
    assert shared.mobility.paths["b"] == ((0, 120, 170.7), (0.5, 100, 100))
    with pytest.warns(UserWarning, match="before the start-up had ended"):
        assert ringcast.run(as_document(shared), engine="interpreted").digest == result.digest


def test_a_servers_sweep_has_no_true_coordinates():
    base = {"topology": {"origin": ORIGIN}, "events": [{"do": "move-node", "x": 465220, "y": 5247030}]}
    assert public_sweep({"base": base})["base"] == {
        "topology": {},
        "events": [{"do": "move-node", "x": 10, "y": 10}],
    }


MOVE = {"t": 0.5, "do": "move-node", "node": "a", "x": 465220, "y": 5247030}


def site(**fields):
    topology = open_file(TABLE.encode()).network.topology.model_dump(mode="json", exclude_defaults=True)
    return {"version": 1, "topology": topology, "protocol": {"name": "flooding"}, **fields}


@pytest.mark.parametrize(
    ("axis", "point"),
    [
        ({"path": "events.0.x", "from": 465300, "to": 465400, "step": 50}, (90, 10)),
        ({"path": "events.0.y", "values": [5247120.5]}, (10, 100.5)),
        ({"path": "events.0", "values": [MOVE | {"x": 465300}]}, (90, 10)),
        ({"path": "events", "values": [[MOVE | {"x": 465300}]]}, (90, 10)),
    ],
)
def test_the_axes_of_a_sweep_may_have_true_coordinates_which_a_server_omits(axis, point):
    document = {"version": 1, "base": site(events=[MOVE]), "axes": [axis]}
    public = public_sweep(document)
    assert not re.search(r"465\d{3}|5247\d{3}", json.dumps(public))
    for sweep in map(load_sweep, (document, public)):
        (move,) = load_scenario(sweep.document(0)).events
        assert (move.x, move.y) == point


def test_a_live_command_may_have_true_or_relative_coordinates():
    live = Run(load_scenario(site()), engine="interpreted")
    live.command({"do": "move-node", "node": "a", "x": 465220, "y": 5247030})
    live.command({"do": "add-node", "id": "d", "x": 465230, "y": 5247040})
    live.command({"do": "move-node", "node": "b", "x": 30, "y": 30})
    live.command({"do": "fail-node", "nodes": ["c"]})
    assert [(event.x, event.y) for event in live.scenario.events[:3]] == [(10, 10), (20, 20), (30, 30)]


def test_a_servers_sweep_keeps_relative_coordinates_on_its_axes():
    axes = [{"path": "events.0.x", "values": [-50, 90]}]
    assert public_sweep({"base": site(events=[MOVE | {"x": 0, "y": 0}]), "axes": axes})["axes"] == axes


def test_degrees_in_pos_become_metres_around_an_origin():
    graph = graph_with({"a": (8.541, 47.371), "b": (8.641, 47.371), "c": (8.741, 47.371)})
    with pytest.warns(UserWarning, match="pos was read as longitude and latitude"):
        result = run(graph, range_m=1000)
    assert result.graph().number_of_edges() == 0
    shared = decode(result.link).scenario.topology
    step_m = 111_195 * 0.1 * math.cos(math.radians(47.371))
    assert shared.origin is None
    assert points(shared) == [(pytest.approx(k * step_m, abs=1), 0) for k in (-1, 0, 1)]


def test_a_scenario_that_states_true_coordinates_keeps_them_and_its_link_warns():
    nodes = [{"id": node, "x": x, "y": y} for node, (x, y) in UTM.items()]
    result = run({"kind": "explicit", "nodes": nodes, "range_m": 200})
    with pytest.warns(UserWarning, match="may reveal where the nodes are"):
        assert points(decode(result.link).scenario.topology) == list(UTM.values())


@pytest.mark.parametrize(
    ("origin", "path"),
    [({"x": 1}, "y"), ({"x": "a", "y": 1}, "x"), ({"latitude": 91, "longitude": 0}, "latitude")],
)
def test_an_error_names_the_field_of_either_kind_of_origin(origin, path):
    with pytest.raises(ScenarioError) as caught:
        load_topology(
            {"kind": "explicit", "nodes": [{"id": "a", "x": 0, "y": 0}], "range_m": 1, "origin": origin}
        )
    assert caught.value.path == f"topology.origin.{path}"


@pytest.mark.parametrize("odd", [(0, 0), (-1, -1), (-9999, -9999), (465210, 0), (9999999, 9999999)])
def test_a_node_without_a_fix_has_no_position_on_a_map(odd):
    file = open_file(f"{TABLE}d,{odd[0]},{odd[1]}\n".encode()).network
    assert (points(file.topology), file.topology.origin.model_dump()) == (RELATIVE, ORIGIN)
    assert "nodes without a position left out: 1 (d)" in file.notes
    topology = load_topology(as_topology(graph_with(UTM | {"d": odd}), Labels(), "topology"))
    assert points(topology) == [*RELATIVE, (None, None)]


@pytest.mark.parametrize(
    ("unit", "metres", "x", "y"), [("m", 1, 30000, 40000), ("m", 1, 600000, 700000), ("km", 1000, 1500, 1200)]
)
def test_a_gateway_at_zero_stays_beside_a_distant_site(unit, metres, x, y):
    text = f"id,x ({unit}),y ({unit})\ngateway,0,0\na,{x},{y}\nb,{x + 10},{y}"
    expected = [(0, 0), (x * metres, y * metres), ((x + 10) * metres, y * metres)]
    assert points(open_file(text.encode()).network.topology) == expected


def test_an_outlier_does_not_hide_true_coordinates_from_the_warning():
    nodes = [{"x": x, "y": y} for x, y in [*UTM.values(), (-1, -1)]]
    assert link_warnings({"topology": {"nodes": nodes}})
    wide = [{"x": -3e5, "y": 0}, {"x": 3e5, "y": 0}]
    assert not link_warnings({"topology": {"nodes": wide, "origin": {"latitude": 47, "longitude": 8}}})


def test_a_move_with_swapped_axes_is_refused():
    swapped = {"do": "add-node", "id": "d", "x": 5247030, "y": 465220}
    mobility = {"kind": "trace", "paths": {"a": [[0, 5247030, 465220]]}}
    for move in ({"events": [swapped | {"t": 1}]}, {"mobility": mobility}):
        with pytest.raises(ScenarioError, match="1,000 km or more from the network"):
            load_scenario(site(**move))
    with pytest.raises(ScenarioError, match="1,000 km or more from the network"):
        Run(load_scenario(site()), engine="interpreted").command(swapped)


def test_x_and_y_of_a_graph_count_only_in_an_export_of_ringcast():
    graph = nx.parse_graphml(write_network(open_file(TABLE.encode()).network.topology.build(), "graphml"))
    assert points(load_topology(as_topology(graph, Labels(), "topology"))) == RELATIVE
    graph.graph.clear()
    assert points(load_topology(as_topology(graph, Labels(), "topology"))) == [(None, None)] * 3
    assert "x and y were ignored" in ignored_link_properties(graph)[0]


@pytest.mark.parametrize("network", [{}, {"nodes": list(UTM), "origin": ProjectedOrigin(**ORIGIN)}])
def test_waypoints_without_a_fix_are_left_out(network):
    text = b"time,id,x,y\n0,a,0,0\n2,a,465210.1,5247130\n5,a,0,0\n9,a,465250,5247020\n0,b,0,0\n"
    paths = read_movements(text, "t.csv", **network).mobility.paths
    assert paths == {"a": ((0, 0.1, 110), (2, 0.1, 110), (9, 40, 0))}


def test_a_waypoint_near_zero_never_becomes_the_negated_origin():
    with pytest.raises(ScenarioError, match="a position near 0, 0"):
        read_movements(f"{TRACK}12,a,-1,-1".encode(), "t.csv", list(UTM), origin=ProjectedOrigin(**ORIGIN))
    mobility = {"kind": "trace", "paths": {"a": [[0, 0, 0], [1, 465220, 5247030], [2, 5, 5]]}}
    assert load_scenario(site(mobility=mobility)).mobility.paths["a"] == ((0, 0, 0), (1, 10, 10), (2, 5, 5))


def test_the_command_link_warns_of_true_coordinates(tmp_path, capsys):
    nodes = [{"id": node, "x": x, "y": y} for node, (x, y) in UTM.items()]
    document = site(duration_s=0.1) | {"topology": {"kind": "explicit", "nodes": nodes, "range_m": 200}}
    (path := tmp_path / "site.json").write_text(json.dumps(document))
    assert main(["link", str(path)]) == 0
    assert "may reveal where the nodes are" in capsys.readouterr().err


TOWNS = {"a": (11.5755, 48.1372), "b": (11.5755, 50.1372)}


def test_a_wide_graph_gets_a_note_unless_its_attributes_name_the_degrees():
    graph = graph_with(TOWNS)
    assert "pos was read as metres" in ignored_link_properties(graph)[0]
    assert "read as metres" in "".join(open_file(json.dumps(nx.node_link_data(graph)).encode()).network.notes)
    for each in (graph, nx.path_graph(list(TOWNS))):
        nx.set_node_attributes(each, {v: {"longitude": x, "latitude": y} for v, (x, y) in TOWNS.items()})
        topology = load_topology(as_topology(each, Labels(), "topology"))
        assert points(topology) == [(0, pytest.approx(k * 111_195, abs=1)) for k in (1, -1)]
        assert not ignored_link_properties(each)


@pytest.mark.filterwarnings("ignore:.*pos was read as longitude")
@pytest.mark.parametrize(
    "move",
    [
        {"events": [MOVE | {"x": 8.542, "y": 47.372}]},
        {"mobility": {"kind": "trace", "paths": {"a": [[0, 8.542, 47.372]]}}},
    ],
)
def test_a_move_in_the_degrees_of_a_graph_is_refused_with_its_metres(move):
    with pytest.raises(ScenarioError, match=r"look like degrees.* here 0.0, -111.2"):
        run(graph_with({"a": (8.541, 47.371), "b": (8.543, 47.371)}), **move)
