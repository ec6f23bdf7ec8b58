"""Tests that a written network keeps each of its facts, or that a note names the fact."""

import networkx as nx
import pytest

from engine.core.errors import ScenarioError
from engine.networks.explicit import Explicit, NodeSpec, to_explicit
from engine.networks.formats.exports import COMPLETE, export_notes, facts_of, left_out
from engine.networks.formats.registry import FORMATS, write_network
from engine.networks.topology import load_topology
from engine.scenario.read_file import open_file

WRITTEN = [form.name for form in FORMATS if form.write is not None]
NODES = [
    {"id": "a", "name": 'Mühle "2" & <Co>', "x": 0, "y": 0, "z": 0, "role": "Router", "tx_dbm": 14},
    {"id": "b", "x": 1e-7, "y": 20, "z": 30, "gain_dbi": 0, "antenna_height_m": 2.5},
    {"id": "c", "x": 12.1, "y": 7, "z": 600, "role": "none"},
]
DEVICE = {"node": "a", "heard": {"b": 5.25, "c": None}, "radio": {"preset": "short-fast"}, "hop_limit": 0}
LINKED = {"links": [["c", "a"], ["a", "b"]], "unit": "m"}
NETWORKS = {
    "range": {"range_m": 50, "device": DEVICE, "origin": {"latitude": 47.1, "longitude": 9.3}},
    "utm": {"range_m": 50, "origin": {"x": 465_210, "y": 5_247_020}},
    "snr": LINKED | {"snr": [[None, -3.5], [6, 0]], "unusable": {"gain_dbi": "why"}, "to_scale": True},
    "rssi": LINKED | {"rssi": [[-80, None], [-70, -71]], "quality": [[0.5, 0], [1, 0.25]]},
    "km": LINKED | {"unit": "km", "origin": {"latitude": -33.9, "longitude": 151.2}},
    "trace": {"links": LINKED["links"], "trace": {"ratios": [[[0, 0.9, 0], [60, 1, 1]], []]}},
}


def topology_of(name):
    return load_topology({"kind": "explicit", "nodes": NODES} | NETWORKS[name])


def read(text):
    return open_file(text.encode()).network


@pytest.mark.parametrize(
    ("name", "form"),
    [(name, form) for name in NETWORKS for form in WRITTEN if form != "csv" or "range_m" in NETWORKS[name]],
)
def test_a_note_names_exactly_the_facts_that_do_not_come_back(name, form):
    network = topology_of(name).build()
    topology, file = to_explicit(network), read(write_network(network, form))
    back = file.topology.build()
    before, after = facts_of(topology), facts_of(to_explicit(back))
    if form == "edgelist":
        del after["positions"]  # those of a layout
    assert left_out(topology, form) == [fact for fact in before if after.get(fact) != before[fact]]
    assert all(fact in export_notes(topology, form)[0] for fact in left_out(topology, form))
    assert back.ids == network.ids
    if form == "csv":
        assert "--range 50 " in export_notes(topology, form)[-1]
    else:
        assert back.links == network.links
    if form in COMPLETE:
        assert to_explicit(back) == topology
        assert not [note for note in file.notes if "left out" in note]


def test_the_sample_networks_use_every_field_of_a_topology():
    """A new field then needs a sample, whose round trip fails until the writers keep it."""
    assert set().union(*NETWORKS.values(), ["kind", "nodes"]) == set(Explicit.model_fields)
    assert set().union(*NODES) == set(NodeSpec.model_fields)


@pytest.mark.parametrize(("form", "parse"), [("graphml", nx.parse_graphml), ("gml", nx.parse_gml)])
def test_other_programs_get_plain_attributes_and_true_coordinates(form, parse):
    graph = parse(write_network(topology_of("utm").build(), form))
    assert graph.nodes["c"] == {"name": "c", "x": 465_222.1, "y": 5_247_027, "z": 600, "role": "none"}
    assert (list(graph.edges), graph.graph["ringcast_range_m"]) == ([("a", "b")], 50)
    graph = parse(write_network(topology_of("rssi").build(), form))
    assert graph.edges["a", "c"] == {"tq": 0, "tq_back": 0.5, "rssi_back": -80}
    sites = read("id,latitude,longitude\na,47.371,8.541\nb,47.402,8.613\n").topology
    b = parse(write_network(sites.build(), form)).nodes["b"]
    assert (b["latitude"], b["longitude"]) == pytest.approx((47.402, 8.613), abs=1e-6)


def edited(change):
    graph = nx.parse_graphml(write_network(topology_of("range").build(), "graphml"))
    change(graph)
    return read("\n".join(nx.generate_graphml(graph)))


def test_links_that_another_program_has_changed_replace_the_range():
    file = edited(lambda graph: graph.add_edge("b", "c"))
    assert (file.topology.links, file.topology.range_m) == ((("a", "b"), ("b", "c")), None)
    assert "the range was left out" in file.notes[-1]
    assert edited(lambda graph: graph.add_edge("b", "new")).topology.build().n == 4


@pytest.mark.parametrize(
    "values", [{"ringcast_device": "{"}, {"ringcast_range_m": -1}, {"ringcast_origin": "7"}]
)
def test_a_damaged_attribute_is_refused(values):
    with pytest.raises(ScenarioError, match=r"device|range_m|origin"):
        edited(lambda graph: graph.graph.update(values))


def test_z_in_the_file_of_another_program_is_no_height():
    file = edited(lambda graph: graph.graph.clear())
    assert file.topology.build().z is None
    assert "attributes of nodes left out: z" in file.notes


def test_networkx_reads_the_ids_of_meshtastic_from_an_edge_list():
    topology = open_file(b"source,target\n!0000000a,!0000000b").network.topology
    text = write_network(topology.build(), "edgelist")
    assert list(nx.parse_edgelist(text.splitlines())) == ["!0000000a", "!0000000b"]
    assert open_file(text.encode()).network.topology.links == topology.links
