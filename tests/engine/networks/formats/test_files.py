"""Tests network files: round trips through every format, the quirks of real files, and broken or malicious input."""

import json
import math
from typing import Any

import networkx as nx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.core.errors import ScenarioError
from engine.networks.builtin import Builtin
from engine.networks.formats.registry import FORMATS, write_network
from engine.networks.network import Network, sorted_links
from engine.scenario.read_file import open_file
from tests.engine.support import document_of

WRITTEN = [form.name for form in FORMATS if form.write is not None]
WITH_LINKS = [name for name in WRITTEN if name != "csv"]

ids = st.text(
    st.characters(codec="utf-8", exclude_categories=["C", "Z"]) | st.just(" "), min_size=1, max_size=8
).filter(lambda s: s.isprintable() and s.strip() == s and s not in ("", "*"))
numbers = st.floats(-1000, 1000).map(lambda v: round(v, 3))


@st.composite
def networks(draw: st.DrawFn) -> Network:
    """Any small network with links of its own, ids as awkward as they may be."""
    names = draw(st.lists(ids, min_size=1, max_size=7, unique=True))
    n = len(names)
    pairs = [(i, j) for j in range(n) for i in range(j)]
    links = sorted_links(draw(st.lists(st.sampled_from(pairs), unique=True)) if pairs else [])
    share = st.floats(0, 1).map(lambda v: round(v, 3))
    known: bool = bool(links) and draw(st.booleans())
    quality = tuple((draw(share), draw(share)) for _ in links) if known else None
    return Network(
        tuple(names),
        tuple(draw(ids) if draw(st.booleans()) else name for name in names),
        tuple(draw(numbers) for _ in names),
        tuple(draw(numbers) for _ in names),
        links,
        quality,
    )


@pytest.mark.slow
@settings(max_examples=120, deadline=None)
@given(networks(), st.sampled_from(WITH_LINKS))
def test_a_random_network_round_trips_through_every_format(network: Network, form: str) -> None:
    text = write_network(network, form)
    found = open_file(text.encode(), "net." + form).network
    assert found.format == form
    back = found.topology.build()
    assert (back.ids, back.links) == (network.ids, network.links)
    if form == "edgelist":
        return
    assert back.names == network.names
    assert (back.x, back.y) == (network.x, network.y)
    assert back.quality == network.quality


@pytest.mark.slow
@pytest.mark.parametrize("form", WRITTEN)
def test_a_testbed_round_trips_through_every_format_and_json_keeps_its_range(form: str) -> None:
    network = Builtin(kind="builtin", name="iotlab-lille", range_m=2).build()
    found = open_file(write_network(network, form).encode()).network
    if form == "csv":
        assert found.needs_range
        found_again = found.topology.model_copy(update={"range_m": 2.0})
        assert found_again.build() == network
    elif form == "json":
        assert found.topology.build() == network
    else:
        assert found.topology.build().links == network.links


def test_writing_refuses_an_unknown_format_and_csv_without_a_range() -> None:
    network = Builtin(kind="builtin", name="mesh-17").build()
    with pytest.raises(ScenarioError, match="did you mean 'graphml'"):
        write_network(network, "grafml")
    with pytest.raises(ScenarioError, match="follow from no range"):
        write_network(network, "csv")


def test_networkx_and_ringcast_read_each_others_files(tmp_path: Any) -> None:
    network = Builtin(kind="builtin", name="mesh-17").build()
    graph: Any = nx.Graph((network.ids[a], network.ids[b]) for a, b in network.links)
    for v, node in enumerate(network.ids):
        graph.add_node(node, name=network.names[v], x=network.x[v], y=network.y[v])
    for form, read, write in (
        ("graphml", nx.read_graphml, nx.write_graphml),
        ("gml", nx.read_gml, nx.write_gml),
        ("edgelist", nx.read_edgelist, nx.write_edgelist),
    ):
        path = tmp_path / f"net.{form}"
        path.write_text(write_network(network, form), "utf-8")
        assert nx.utils.graphs_equal(nx.Graph(read(path).edges), nx.Graph(graph.edges)), form
        write(graph, path)
        theirs = open_file(path.read_bytes(), path.name).network
        assert theirs.format == form
        back = theirs.topology.build()
        assert set(back.ids) == set(network.ids)
        assert {frozenset((back.ids[i], back.ids[j])) for i, j in back.links} == {
            frozenset((network.ids[i], network.ids[j])) for i, j in network.links
        }


def test_freifunk_maps_are_read_with_names_and_qualities() -> None:
    data = {
        "nodes": [{"id": 0, "name": "roof", "x": 51.3, "y": 12.3}, {"id": 1, "name": " hall "}, {"id": 2}],
        "links": [
            {"source": 1, "source_tq": 0.5, "target": 0, "target_tq": 1, "type": "wifi"},
            {"source": 0, "target": 2, "type": "vpn"},
            {"source": "ic-0", "target": "1", "type": "vpn"},
        ],
    }
    found = open_file(json.dumps(data).encode(), "freifunk-x.json").network
    assert (found.format, len(found.notes)) == ("freifunk", 2)
    network = found.topology.build()
    assert (network.ids, network.names) == (("0", "1", "2"), ("roof", "hall", "2"))
    assert (network.links, network.quality) == (((0, 1), (0, 2)), ((1.0, 0.5), (0.0, 0.0)))
    assert max(network.x) - min(network.x) > 50
    bare = {"nodes": [1, 2], "links": [{"source": 1, "target": 2, "source_tq": 1}]}
    assert open_file(json.dumps(bare).encode()).network.format == "freifunk"


def test_freifunk_links_refer_to_nodes_by_node_id_or_by_index() -> None:
    """`meshviewer.json` has a node_id; in `graph.json` links count the nodes."""
    viewer = {
        "nodes": [{"node_id": "5cc2", "hostname": "roof"}, {"node_id": "34d5"}],
        "links": [{"type": "wifi", "source": "34d5", "target": "5cc2", "source_tq": 0.9, "target_tq": 1}],
    }
    found = open_file(json.dumps(viewer).encode()).network.topology
    assert [(node.id, node.name) for node in found.nodes] == [("5cc2", "roof"), ("34d5", None)]
    assert (found.links, found.quality) == ((("34d5", "5cc2"),), ((0.9, 1.0),))
    nodes = [{"id": "da:ff"}, {"id": "c0:4a"}, {"id": "60:e3"}]
    graph = {"version": 1, "batadv": {"nodes": nodes, "links": [{"source": 2, "target": 0, "tq": 1.3}]}}
    assert open_file(json.dumps(graph).encode()).network.topology.links == (("60:e3", "da:ff"),)


def test_self_loops_unlisted_nodes_and_long_labels_are_tolerated() -> None:
    found = open_file(b"a b\nb b\n").network
    assert (found.topology.links, found.notes) == (
        (("a", "b"),),
        ("links from a node to itself left out: 1",),
    )
    data = {"nodes": ["a"], "links": [{"source": "a", "target": "b"}]}
    found = open_file(json.dumps(data).encode()).network
    assert [node.id for node in found.topology.nodes] == ["a", "b"]
    assert found.notes == ("nodes added that only links name: 1",)
    long = "Martinique, Guadeloupe, Guyane, La Reunion, Nouvelle Caledonie, Tahiti"
    gml = f'graph [ node [ id 0 label "{long}" ] node [ id 1 label "Paris" ] edge [ source 0 target 1 ] ]'
    (island, _) = open_file(gml.encode()).network.topology.nodes
    assert (island.id, island.name) == ("0", long)


def test_pajek_vertices_arcs_and_edge_lists_are_read() -> None:
    text = b"""*Vertices 3
1 "Beak" 0.1 0.2 0.5
2 "Fish Hook"
3
*Arcs
1 2 1.0
2 1 1.0
*Edgeslist
3 1 2
"""
    found = open_file(text, "dolphins.net").network
    assert found.format == "pajek"
    assert [(node.id, node.name, node.x, node.y) for node in found.topology.nodes] == [
        ("1", "Beak", 0.1, 0.2),
        ("2", "Fish Hook", None, None),
        ("3", None, None, None),
    ]
    assert found.topology.links == (("1", "2"), ("3", "1"), ("3", "2"))


def test_directed_netjson_graphml_and_gml_files_are_read_with_their_labels() -> None:
    netjson = {
        "type": "NetworkGraph",
        "protocol": "OLSR",
        "nodes": [{"id": "10.0.0.1", "label": "gw", "properties": {"x": 1, "y": 2}}, {"id": "10.0.0.2"}],
        "links": [
            {"source": "10.0.0.1", "target": "10.0.0.2", "cost": 1.0},
            {"source": "10.0.0.2", "target": "10.0.0.1", "cost": 1.2},
        ],
    }
    found = open_file(json.dumps(netjson).encode()).network
    assert (found.format, found.notes) == (
        "netjson",
        (
            "attributes of links left out: cost",
            "the links' cost will not be simulated: each link counts as one hop; "
            "to make some links worse, give each link an attribute pdr or loss, from 0 to 1",
            "repeated links merged: 1",
        ),
    )
    assert (found.topology.nodes[0].name, found.topology.nodes[0].x) == ("gw", 1)
    graphml = b"""<?xml version="1.0" encoding="ISO-8859-1"?>
        <graphml xmlns="http://graphml.graphdrawing.org/xmlns"><key attr.name="Label" id="d0" for="node"/>
        <graph edgedefault="directed"><edge source="n0" target="n1"/><node id="n0"><data key="d0">Caf\xe9</data></node>
        <node id="n1"/></graph></graphml>"""
    topology = open_file(graphml, "x.graphml").network.topology
    assert [(node.id, node.name) for node in topology.nodes] == [("n0", "Café"), ("n1", None)]
    assert topology.links == (("n0", "n1"),)
    gml = b"""Creator "x"
        graph [ directed 1
          node [ id 5 label "M&#252;hle" graphics [ x 1.5 y -2 ] ] node [ id 6 label "b" ]
          edge [ source 5 target 6 value 3.0e0 ] ]"""
    topology = open_file(gml).network.topology
    assert [(node.id, node.x, node.y) for node in topology.nodes] == [("Mühle", 1.5, -2), ("b", None, None)]


def test_edge_lists_may_have_comments_weights_quotes_and_isolated_nodes() -> None:
    text = b"# a comment\na b 0.5\n\"b x\";c # another\n\nlonely\nd\te {'weight': 2}\n"
    found = open_file(text).network
    assert [node.id for node in found.topology.nodes] == ["a", "b", "b x", "c", "lonely", "d", "e"]
    assert found.topology.links == (("a", "b"), ("b x", "c"), ("d", "e"))
    assert found.notes[:2] == ("columns left out: column 3", "attributes of links left out: weight")
    assert len(found.notes) == 3
    assert "weight will not be simulated" in found.notes[2]
    headed = open_file(b"source,target\n1,2\n2,3\n", "edges.csv").network.topology
    assert [node.id for node in headed.nodes] == ["1", "2", "3"]


@pytest.mark.parametrize("encoding", ["latin-1", "utf-16", "utf-8-sig"])
def test_an_edge_list_is_read_in_the_encodings_of_windows(encoding: str) -> None:
    found = open_file("a ä\r\nä ö\r\n".encode(encoding)).network
    assert found.topology.links == (("a", "ä"), ("ä", "ö"))


def test_a_table_of_positions_gets_a_suggested_range_that_connects_all_nodes() -> None:
    rows = [f"m{k};{k * 4.0};{(k % 2) * 3.0}" for k in range(9)]
    found = open_file("\n".join(["id;x_m;y_m", *rows]).encode(), "motes.csv").network
    assert (found.format, found.needs_range) == ("csv", True)
    assert found.topology.range_m is not None
    assert 5 * 1.2 <= found.topology.range_m <= 5 * 1.2 * 1.1
    network = found.topology.build()
    assert network.metric
    assert len(network.components()) == 1
    assert "a fifth more" in found.notes[0]


@pytest.mark.slow
def test_a_note_warns_if_the_radio_range_needed_to_connect_all_nodes_would_give_too_many_links() -> None:
    heap = [(k % 5, k // 500 * 10**6) for k in range(1000)]
    for spots in (heap, [(k // 100 * 0.001, k // 500 * 10**6) for k in range(1000)]):
        text = b"id,x,y\n" + b"".join(b"%d,%g,%g\n" % (k, *spot) for k, spot in enumerate(spots))
        found = open_file(text).network
        assert "too many links" in found.notes[0]
        assert found.topology.range_m is not None
        assert 0 < found.topology.range_m < 10**6
        assert len(found.topology.build().components()) >= 2


def test_a_scenario_opened_as_a_network_file_gives_its_initial_network() -> None:
    scenario = document_of("psvr", {"kind": "ring", "n": 5}, [], 9)
    data = json.dumps(scenario).encode()
    found = open_file(data).network
    assert (found.format, len(found.topology.links)) == ("scenario", 5)
    assert len(open_file(b'{"kind": "grid", "n": 9}').network.topology.links) == 12


XML = b'<?xml version="1.0"?>'
BOMB = b'<!DOCTYPE l [<!ENTITY a "lol"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;&a;&a;">]>'
HOSTILE: list[tuple[bytes, str, str]] = [
    (b"", "x", "content"),
    (b"\n \n", "x", "content"),
    (b"\x00\x01\x02", "x", "text"),
    (b"\x89PNG\r\n\x1a\n\x00", "x", "UTF-8"),
    (b"\x1f\x8b\x08\x00abc", "x", "unpacked"),
    (b"PK\x03\x04abc", "x", "unpacked"),
    (b"a b\n\x81 \x8d\n", "x, byte 4", "UTF-8"),
    ("a b\n".encode("utf-16")[:-1], "x, byte 8", "UTF-8"),
    (b"x" * 50_000_000, "x", "5,000,000"),
    (XML + BOMB + b'<graphml><graph><node id="&b;"/></graph></graphml>', "x", "without entities"),
    (XML + b'<!DOCTYPE l [<!ENTITY a SYSTEM "file:///etc/hostname">]><graphml>&a;</graphml>', "x", "without entities"),
    (XML + b"<gexf/>", "x", "one node"),
    (XML + b"<netlist/>", "x", "<graphml>"),
    (b"<svg", "x", "GraphML"),
    (b"<graphml", "x, line 1, column 1", "well-formed"),
    (b"<graphml>\n<graph>\n</graphml>", "x, line 3, column 3", "well-formed"),
    (b"<graphml>" * 100_000, "x", "32 levels"),
    (b'<?xml version="1.0" encoding="klingon"?><graphml/>', "x", "UTF-8"),
    (b"<graphml><graph/></graphml>", "x", "one node"),
    (b'<graphml><node id="a"/><node id="a"/></graphml>', "x, node 2", "differ"),
    (b"<graphml><node/></graphml>", "x, node 1", "an id"),
    (b'<graphml><node id="a"><data key="x">1</data><data key="y">n/a</data></node></graphml>', "x, node 1, y", "number"),
    (b'<graphml><node id="a"><data key="x">1</data><data key="y">nan</data></node></graphml>', "x, node 1", "within"),
    (b"graph [", "x, line 1", "closed"),
    (b"graph [\n@", "x, line 2", "a key"),
    (b"graph [ ] ]", "x, line 1", "a key"),
    (b"graph [ node ]", "x, line 1", "a value for node"),
    (b"graph [ node 7 ]", "x, line 1", "block"),
    (b"graph " + b"[ a " * 100_000, "x, line 1", "32 levels"),
    (b"graph [ node [ id 1 ]\n node [ id 1 ] ]", "x, line 2", "differ"),
    (b"graph [ node [ id " + b"1" * 5000 + b" ] ]", "x, line 1", "40 characters"),
    (b"0.0 12.5 3.5 8.0 14.2\n", "x, line 1", "two ids"),
    (b"*Vertices 2\n*Events\nTI 1\n", "x, line 2", "*Edges"),
    (b"a b\nThis is prose, is it not\n", "x, line 2", "two ids"),
    (b"nothing\nhere\n", "x, line 1", "GraphML"),
    (b'a "b\n', "x, line 1", "double quotes"),
    (b'"' * 9_999, "x, line 1", "double quotes"),
    (b'"\\' * 4_999, "x, line 1", "double quotes"),
    (b"a " * 9_999, "x, line 1", "10,000 characters"),
    (b"a " + b"b" * 65, "x, line 1", "1 to 64"),
    (b"id,x_m,y_m\na,1\n", "x, line 2", "3 fields"),
    (b"id,x_m,y_m\na,1,two\n", "x, line 2, y_m", "metres"),
    (b"id,x_m,y_m\na,1,inf\n", "x, line 2, y_m", "metres"),
    (b"id,x_m,y_m\na,1,1e300\n", "x, line 2", "within"),
    (b"id,x_m,y_m\na,1,2\na,2,3\n", "x, line 3", "differ"),
    (b"id,x_m,y_m\n,1,2\n", "x, line 2", "1 to 64"),
    (b"id,x_m,y_m\n", "x", "one node"),
    (b"{", "x, line 1, column 2", "JSON"),
    (b"[" * 200_000, "x", "nesting"),
    (b"[]", "x", '"nodes" and "links"'),
    (b'{"nodes": 1, "links": []}', "x", '"nodes" and "links"'),
    (b'{"nodes": [], "links": []}', "x", "one node"),
    (b'{"nodes": [null], "links": []}', "x, nodes[0]", '"id"'),
    (b'{"nodes": [{}], "links": []}', "x, nodes[0].id", "an id"),
    (b'{"nodes": [{"id": true}], "links": []}', "x, nodes[0].id", "1 to 64"),
    (b'{"nodes": [{"id": 1}, {"id": "1"}], "links": []}', "x, nodes[1].id", "differ"),
    (b'{"nodes": [{"id": 1, "x": "a", "y": 0}], "links": []}', "x, nodes[0]", "within"),
    (b'{"nodes": [{"id": 1}], "links": [3]}', "x, links[0]", '"source"'),
    (b'{"nodes": [{"id": 1}], "links": [{"source": 1}]}', "x", '"target"'),
    (b'{"nodes": [1, 2], "links": [{"source": 1, "target": 2, "source_tq": 2}]}', "x, links[0].source_tq", "0 to 1"),
    (b'{"nodes": [1, 2], "nodes": [1], "links": []}', "nodes", "once"),
    (b'{"kind": "explicit", "nodes": [{"id": "a"}, {"id": "a"}]}', "topology.nodes[1].id", "nodes[0]"),
    (b'{"nodes": ' + json.dumps(list(range(20_001))).encode() + b', "links": []}', "x, nodes[20000]", "20,000"),
]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(("data", "place", "remedy"), HOSTILE, ids=[f"{h[0][:24]!r}" for h in HOSTILE])
def test_a_hostile_or_broken_file_gives_an_error_with_location_and_remedy(
    data: bytes, place: str, remedy: str
) -> None:
    with pytest.raises(ScenarioError) as caught:
        open_file(data, "/some/where/x")
    assert caught.value.path == place
    assert remedy in caught.value.allowed
    assert caught.value.problem
    assert len(str(caught.value)) < 500
    assert "\n" not in str(caught.value)


def told(answer: dict[str, Any]) -> None:
    """Assert that an error names its location and a remedy."""
    assert answer["path"]
    assert answer["allowed"]


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(st.data())
def test_a_damaged_network_file_is_read_or_refused_but_never_crashes_the_reader(data: st.DataObject) -> None:
    network = Builtin(kind="builtin", name="psvr-fig4").build()
    raw = bytearray(write_network(network, data.draw(st.sampled_from(WITH_LINKS))).encode())
    for _ in range(data.draw(st.integers(1, 4))):
        start = data.draw(st.integers(0, len(raw) - 1))
        raw[start : start + data.draw(st.integers(0, 30))] = data.draw(
            st.binary(max_size=4) | st.just(b'"[{<,]>}')
        )
    try:
        back = open_file(bytes(raw)).network.topology.build()
    except ScenarioError as refused:
        told(refused.as_dict())
        return
    assert back.n >= 1
    assert all(math.isfinite(v) for v in (*back.x, *back.y))
