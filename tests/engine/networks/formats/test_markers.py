"""Tests that the markers of Meshtastic's traceroutes become neither signals nor nodes, in each reader of signals."""

import json
import re
import runpy
from pathlib import Path

import networkx as nx
import pytest

import ringcast
from engine.networks.topology import load_topology
from engine.scenario.read_file import open_file
from ringcast._graphs import as_topology, ignored_link_properties
from ringcast._labels import Labels

WRITERS = {
    "table": lambda graph: ["source,target,snr", *(f"{a},{b},{x}" for a, b, x in graph.edges(data="snr"))],
    "json": lambda graph: [json.dumps(nx.node_link_data(graph, edges="links"))],
    "graphml": nx.generate_graphml,
    "gml": nx.generate_gml,
    "gexf": nx.generate_gexf,
}


def read(text):
    file = open_file(text.encode(), "mesh").network
    return file.topology, "\n".join(file.notes)


def table(*values, column="snr"):
    """Read a star with these signals."""
    return read(f"source,target,{column}\n" + "".join(f"hub,n{k},{x}\n" for k, x in enumerate(values)))


@pytest.mark.parametrize("reader", [*WRITERS, "networkx"])
def test_each_reader_leaves_out_both_kinds_of_marker(reader):
    graph = nx.DiGraph()
    rows = [("a", "b", -9.0), ("b", "a", -32.0), ("b", "c", -128.0), ("c", "!ffffffff", -128.0)]
    graph.add_weighted_edges_from([*rows, ("!ffffffff", "d", 2.0)], "snr")
    if reader == "networkx":
        topology = load_topology(as_topology(graph, Labels(), "topology"))
        notes, ids = "\n".join(ignored_link_properties(graph)), list(graph)
    else:
        (topology, notes), ids = read("\n".join(WRITERS[reader](graph))), list("abcd")
    assert [node.id for node in topology.nodes] == ids
    assert (topology.links, topology.snr) == ((("a", "b"), ("b", "c")), ((-9, None), (None, None)))
    assert 'mean "unknown" in Meshtastic: 2' in notes
    assert "all unknown hops in Meshtastic: 2" in notes
    assert "rename" not in notes


def test_a_marker_is_not_averaged_and_an_rssi_of_the_same_value_stays():
    assert read("source,target,snr\na,b,-9\na,b,-32\n")[0].snr == ((-9, None),)
    assert table(-128, -32, column="rssi")[0].rssi == ((-128, None), (-32, None))
    assert read("source,target,snr,rssi\na,b,-128,-128\n")[0].rssi == ((-128, None),)


@pytest.mark.parametrize(
    "hop", ["!ffffffff", "!FFFFFFFF", "4294967295", "ffffffff", "0xffffffff", "^all", "Unknown"]
)
@pytest.mark.parametrize("column", ["snr", "rssi", "colour"])
@pytest.mark.parametrize("first", ["a", "!1a2b3c4d"])
def test_other_spellings_of_the_unknown_hop_need_snr_and_meshtastics_ids(hop, column, first):
    topology, _ = read(f"source,target,{column}\n{first},b,-5\nb,{hop},-5\n{hop},c,-5\n")
    is_marker = hop.startswith("!") or (column == "snr" and (hop == "4294967295" or first != "a"))
    assert len(topology.links) == (1 if is_marker else 3)


def test_a_trace_keeps_a_history_for_each_link():
    topology, _ = read("source,target,start,end\na,b,0,5\nb,!ffffffff,3,9\n")
    assert len(topology.links) == len(topology.trace.ratios) == 2


@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize(
    "rows", ["a,b,-32", "a,b,-128", "a,!ffffffff,5", "!1a2b3c4d,b,\nb,Unknown,5", "!1a2b3c4d,b,-32\nb,^all,5"]
)
def test_a_file_with_nothing_but_markers_still_runs(tmp_path, rows):
    (file := tmp_path / "links.csv").write_text(f"source,target,snr\n{rows}\n", "utf-8")
    with pytest.warns(UserWarning, match="in Meshtastic"):
        ringcast.run(topology=file, radio={"kind": "lora"}, protocol="managed-flooding", duration_s=1)


@pytest.mark.parametrize(
    ("values", "quarters", "dbm"),
    [
        ((25, 42, -26, -29), True, False),
        ((20, -60, -128), True, False),
        ((-12, -60), True, True),
        ((-95, -70), False, True),
        ((12, -20, -32), False, False),
        ((42.5, 22), True, False),
        ((25, 90), True, False),
        ((30, 22), False, False),
        ((31.75, -31.75), False, False),
    ],
)
def test_another_unit_is_noted_and_not_converted(values, quarters, dbm):
    topology, notes = table(*values)
    assert ("quarters of a dB" in notes, "rename snr to rssi" in notes) == (quarters, dbm)
    assert topology.snr[0] == (values[0], None)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_the_manuals_program_makes_a_table_of_traceroutes(tmp_path, monkeypatch, encoding):
    page = (Path(__file__).parents[4] / "docs" / "data.md").read_text("utf-8")
    monkeypatch.chdir(tmp_path)
    program = re.search(r"### Links from Meshtastic.*?```python\n(.*?)```", page, re.DOTALL)[1]
    Path("table.py").write_text(program, "utf-8")
    # The client omits the ! of a node that is not in its list.
    Path("routes.txt").write_text(
        "Connected to radio\nSending traceroute request to !0000000c on channelIndex:0 (this could take a while)\n"
        "Route traced towards destination:\n!0000000a --> 0000000b (6.0dB) --> !0000000c (-3.5dB)\n"
        "Route traced back to us:\n!0000000c --> Unknown (?dB) --> !0000000d (1.0dB) --> !0000000b (?dB) --> "
        "!0000000a (5.25dB)\n",
        encoding,
    )
    runpy.run_path("table.py")
    topology, _ = read(Path("links.csv").read_text("utf-8"))
    signals = {a[-1] + b[-1]: snr for (a, b), snr in zip(topology.links, topology.snr, strict=True)}
    assert signals == {"ab": (6, 5.25), "bc": (-3.5, None), "db": (None, None)}
    assert len(topology.nodes) == 4
