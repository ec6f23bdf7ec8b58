"""Tests how the signals of links and the values of nodes are read, and that copies of a network keep them."""

import json
import random

import networkx as nx
import pytest

from backend.catalogue.file_formats import preview
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.networks.clients import attach
from engine.networks.explicit import to_explicit
from engine.networks.formats.registry import write_network
from engine.networks.topology import load_topology
from engine.scenario import share_link
from engine.scenario.read_file import open_file
from engine.scenario.scenario import load_scenario
from ringcast._graphs import as_topology, ignored_link_properties
from ringcast._labels import Labels
from ringcast.cli import main
from ringcast.inputs.inputs import Input, load_network

MASTS = "id,x,y,TX_dBm,gain_dbi,antenna_height_m,Role\nhill,0,0,27 dBm,6,30,Router\ndesk,900,0,,0,n/a,\n"


def read(text, **options):
    return open_file(text.encode(), "mesh", **options).network


def scenario_on(topology, radio):
    document = {"topology": topology.model_dump(mode="json"), "radio": {"kind": radio}}
    return load_scenario(document | {"version": 1, "duration_s": 1, "protocol": {"name": "flooding"}})


def shared(scenario):
    return share_link.decode(share_link.encode(share_link.Shared(scenario, "2.5.0"))).scenario.topology


def graph():
    mesh = nx.DiGraph()
    mesh.add_node("a", tx_dbm=27, role="Router")
    mesh.add_edges_from([("a", "b", {"SNR": 0.0}), ("b", "a", {"SNR": -3.5}), ("c", "a", {"SNR": 2.0})])
    return mesh


def test_each_direction_has_its_mean_snr_and_zero_is_a_value():
    file = read("rssi,source,SNR,target\n-90,a,4,b\n-91,b,0,a\n-92,a,1,b\nweak,b,-7,c\n-99,c,,d\n")
    assert file.topology.snr == ((2.5, 0), (-7, None), (None, None))
    assert (file.topology.rssi, file.topology.unusable) == (None, None)
    assert file.notes[1:] == (
        "rssi was left out, because the links also have snr",
        "directions with several values of snr, averaged: 1",
        "directions without snr, which get the path loss of the opposite direction: 1",
        "links without snr in either direction: 1",
    )


def test_other_names_need_a_role_and_a_hyphen_leaves_a_column_out():
    text = "source,target,snr,rssi_dbm\na,b,4,-90\nb,c,5,-95\n"
    assert "columns left out: rssi_dbm" in read(text).notes
    topology = read(text, columns=["target", "source", "-", "rssi"]).topology
    assert (topology.snr, topology.signals()) == (None, {("b", "a"): -90, ("c", "b"): -95})
    assert preview(text.encode(), "mesh", 1000, []).columns == ["source", "target", "snr", "-"]


def test_a_log_with_times_says_how_to_use_its_signals():
    text = "time,from,to,snr\n0,a,b,4\n60,a,b,6\n120,b,c,-1\n"
    assert any("snr" in note and "--format edgelist" in note for note in read(text).notes)
    assert read(text, format="edgelist").topology.snr == ((5, None), (-1, None))


def test_a_table_gives_each_node_its_values():
    values = [(x.tx_dbm, x.gain_dbi, x.antenna_height_m, x.role, x.z) for x in read(MASTS).topology.nodes]
    assert values == [(27, 6, 30, "router", None), (None, 0, None, None, None)]


def test_graphs_and_their_files_give_the_same_values():
    texts = ["\n".join(write(graph())) for write in (nx.generate_graphml, nx.generate_gml, nx.generate_gexf)]
    files = [read(text) for text in (*texts, json.dumps(nx.adjacency_data(graph())))]
    for topology in (*(file.topology for file in files), load_topology(as_topology(graph(), Labels(), "t"))):
        assert topology.signals() == {("a", "b"): 0, ("b", "a"): -3.5, ("c", "a"): 2}
        assert (topology.nodes[0].tx_dbm, topology.nodes[0].role) == (27, "router")
    for notes in (*(file.notes for file in files), ignored_link_properties(graph())):
        assert [*notes] == ["directions without snr, which get the path loss of the opposite direction: 1"]


@pytest.mark.parametrize("value", ["high" * 200, True, [1], {"a": 1}, float("inf"), 10**100, object])
def test_a_graph_with_unusable_values_is_accepted(value):
    mesh = nx.Graph([(0, 1, {"snr": value, 7: 7})])
    mesh.add_node(0, tx_dbm=value, role=value)
    topology = load_topology(as_topology(mesh, Labels(), "topology"))
    assert (topology.radio_fields(), [*topology.unusable]) == ([], ["snr", "tx_dbm"])


@pytest.mark.parametrize(
    ("text", "accepting", "reason"),
    [
        ("source,target,snr\na,b,good\nb,c,bad\n", "ideal", "snr.*line 2 has .*good"),
        ("source,target,rssi\na,b,-90\nb,c,87\n", "ideal", "rssi.*line 3 has .*87"),
    ],
)
def test_a_radio_that_needs_an_unusable_signal_refuses(text, accepting, reason):
    file = read(text)
    assert any(note.startswith("unusable values") for note in file.notes)
    assert scenario_on(file.topology, accepting).network().n > 1
    with pytest.raises(ScenarioError, match=reason):
        scenario_on(file.topology, "lora").network()


@pytest.mark.parametrize(
    ("text", "silent", "reason"),
    [
        (MASTS.replace("27 dBm", "500 mW"), "unit-disk", "needs tx_dbm.*line 2 has .*500 mW"),
        (MASTS.replace("n/a", "0"), "log-distance", "needs antenna_height_m.*line 3 has .* from 1 to 200"),
    ],
)
def test_only_a_radio_that_needs_an_unusable_value_of_a_node_refuses(text, silent, reason):
    file = read(text)
    assert any(note.startswith("unusable values") for note in file.notes)
    assert scenario_on(file.topology, silent).network().n > 1
    with pytest.raises(ScenarioError, match=reason):
        scenario_on(file.topology, "lora").network()


def test_copies_keep_all_values():
    topology = load_topology(as_topology(graph(), Labels(), "topology") | {"unusable": {"gain_dbi": "why"}})
    with_client = attach(topology.build(), [0])
    assert with_client.roles == ("router", None, None, None)
    for copy in (
        to_explicit(with_client),
        read(write_network(topology.build(), "json")).topology,
        shared(scenario_on(topology, "ideal")),
    ):
        assert copy.signals() == {("a", "b"): 0, ("b", "a"): -3.5, ("c", "a"): 2}
        assert (copy.nodes[0].tx_dbm, copy.nodes[0].role, copy.unusable) == (
            27,
            "router",
            {"gain_dbi": "why"},
        )


def test_other_formats_and_a_range_say_what_they_leave_out(tmp_path, capsys):
    (tmp_path / "masts.csv").write_text(MASTS)
    assert main(["topology", str(tmp_path / "masts.csv"), "--to", "netjson"]) == 0
    assert "tx_dbm, gain_dbi, antenna_height_m, role" in capsys.readouterr().err
    nodes = [{"id": "a", "x": 0, "y": 0, "tx_dbm": "max"}, {"id": "b", "x": 5, "y": 0}]
    data = json.dumps({"nodes": nodes, "links": [["a", "b", {"snr": 1}], ["b", "a", {"snr": "low"}]]})
    loaded = load_network(Input("mesh.json", {"range_m": 9}, data.encode()))
    assert "snr was left out, because the range replaces the links" in loaded.notes
    assert [*loaded.topology.unusable] == ["tx_dbm"]


@pytest.mark.parametrize("fields", [{"snr": []}, {"snr": [[1, "2"]]}, {"snr": [[1, 2]], "rssi": [[-1, -2]]}])
def test_a_document_has_one_pair_of_signals_for_each_link(fields):
    with pytest.raises(ScenarioError, match="snr"):
        load_topology({"kind": "explicit", "nodes": [{"id": 1}, {"id": 2}], "links": [[1, 2]], **fields})


@pytest.mark.slow
def test_a_mesh_of_9000_links_fits_into_a_share_link():
    draw, edges = random.Random(1), nx.gnm_random_graph(500, 9000, 1).to_directed().edges
    ids = [f"!{draw.getrandbits(32):08x}" for _ in range(500)]
    heard = {(ids[a], ids[b]): round(draw.uniform(-20, 10), 2) for a, b in edges}
    file = read("source,target,snr\n" + "".join(f"{a},{b},{snr}\n" for (a, b), snr in heard.items()))
    scenario = scenario_on(file.topology, "lora")
    assert len(scenario.model_dump_json()) < Settings().max_body
    assert shared(scenario).signals() == heard
