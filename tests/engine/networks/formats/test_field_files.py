"""Tests the readers with small files that have the same shape as real files of other programs."""

import gzip
import json
from collections.abc import Callable

import pytest

from engine.core.errors import ScenarioError
from engine.networks.explicit import NodeSpec
from engine.networks.formats.draft import NetworkFile
from engine.scenario.read_file import open_file


def read(text: str, name: str = "x") -> NetworkFile:
    return open_file(text.encode(), name).network


def placed(found: NetworkFile) -> list[tuple[str, float | None, float | None]]:
    """Return the id, x and y of each node of a network that was read."""
    return [(node.id, node.x, node.y) for node in found.topology.nodes]


GEXF = """<?xml version='1.0'?><!-- <graphml> --><gexf xmlns="http://www.gexf.net/1.2draft" xmlns:viz="http://www.gexf.net/1.2draft/viz">
<graph><attributes class="node"><attribute id="0" title="Latitude"/><attribute id="1" title="lng"/></attributes>
<nodes><node id="a" label="Anna"><viz:position x="1" y="2" z="0"/></node><node id="b"/><node id="c"/></nodes>
<edges><edge source="a" target="b" weight="2"/><edge source="b" target="a"/><edge source="b" target="d"/></edges>
</graph></gexf>"""


def test_gexf_labels_positions_and_degrees_are_read() -> None:
    found = read(GEXF)
    assert (found.format, found.topology.links) == ("gexf", (("a", "b"), ("b", "d")))
    assert found.topology.nodes[0] == NodeSpec(id="a", name="Anna", x=1, y=-2)
    assert found.notes == (
        "attributes of links left out: weight",
        "the links' weight will not be simulated: each link counts as one hop; to make some links worse, "
        "give each link an attribute pdr or loss, from 0 to 1",
        "nodes added that only links name: 1",
        "repeated links merged: 1",
    )
    values = '<attvalues><attvalue for="0" value="50"/><attvalue for="1" value="{}"/></attvalues>'
    nodes = "".join(f'<node id="{node}">{values.format(k)}</node>' for k, node in enumerate("abcd"))
    start, end = GEXF.index("<nodes>"), GEXF.index("</nodes>")
    x = [node.x or 0 for node in read(GEXF[:start] + "<nodes>" + nodes + GEXF[end:]).topology.nodes]
    assert x == sorted(x)
    assert x[1] - x[0] == pytest.approx(71.5, abs=0.1)  # km a degree, at 50° north


def test_yed_labels_positions_and_groups_are_read() -> None:
    def node(key: str, x: int, label: str, inner: str = "") -> str:
        return f"""<node id="{key}"><data key="d6"><y:ShapeNode><y:Geometry height="40" width="20" x="{x}" y="5"/>
            <y:NodeLabel>{label}<y:LabelModel/></y:NodeLabel><y:NodeLabel>second</y:NodeLabel></y:ShapeNode></data>{inner}</node>"""

    group = node("n0", 0, "a frame", f"<graph>{node('n0::n0', 10, 'in two&#10;lines')}</graph>")
    text = f"""<graphml xmlns="http://graphml.graphdrawing.org/xmlns" xmlns:y="http://www.yworks.com/xml/graphml">
        <key for="node" id="d6" yfiles.type="nodegraphics"/>
        <graph>{group.replace("<node", '<node yfiles.foldertype="group"', 1)}
        {node("n1", 100, "gateway")}<edge source="n0::n0" target="n1"/></graph></graphml>"""
    found = read(text)
    assert found.topology.nodes == (
        NodeSpec(id="n0::n0", name="in two lines", x=20, y=25),
        NodeSpec(id="n1", name="gateway", x=110, y=25),
    )
    linked = read(text.replace('source="n0::n0"', 'source="n0"'))
    assert [node.id for node in linked.topology.nodes] == ["n0::n0", "n1", "n0"]


def test_latitude_and_longitude_make_a_map_with_north_at_the_top() -> None:
    cities = [("Bordeaux", 44.8, -0.6), ("Lille", 50.6, 3.1), ("Nice", 43.7, 7.3), ("Paris", 48.9, 2.4)]
    gml = "graph [" + "".join(
        f'node [ id {k} label "{name}" Longitude {lon} Latitude {lat} ]'
        for k, (name, lat, lon) in enumerate(cities)
    )
    found = read(
        gml
        + "node [ id 4 ] edge [ source 0 target 3 ] edge [ source 3 target 1 ] edge [ source 3 target 4 ] ]"
    )
    at = {node.name: (node.x or 0, node.y or 0) for node in found.topology.nodes}
    assert at["Lille"][1] < at["Paris"][1] < at["Bordeaux"][1] < at["Nice"][1]
    assert at["Bordeaux"][0] < at["Paris"][0] < at["Lille"][0] < at["Nice"][0]
    assert found.topology.nodes[4].x is None
    assert found.notes == ()


def test_geographic_coordinates_are_ignored_if_most_nodes_would_overlap_on_the_map() -> None:
    nodes = [{"id": k, "location": {"lat": 51 + k % 7 / 1e4, "lng": 12 + k / 1e4}} for k in range(40)]
    nodes.append({"id": 40, "location": {"lat": 59, "lng": 18}})
    links = [{"source": k, "target": k + 1} for k in range(40)]
    found = read(json.dumps({"nodes": nodes, "links": links}))
    assert placed(found)[0] == ("0", None, None)
    assert "would lie on one another" in found.notes[0]


def test_freifunk_nodes_without_links_get_positions_in_metres() -> None:
    def node(key: str, latitude: float) -> dict[str, object]:
        return {
            "nodeinfo": {
                "node_id": key,
                "hostname": f"roof {key}",
                "location": {"latitude": latitude, "longitude": 9},
            }
        }

    unplaced = {"nodeinfo": {"node_id": "c"}}
    for nodes in (
        [node("a", 50), node("b", 50.001), unplaced],
        {"a": node("a", 50), "b": node("b", 50.001), "c": unplaced},
    ):
        found = read(json.dumps({"version": 2, "nodes": nodes}))
        assert (found.format, found.needs_range) == ("freifunk", True)
        assert [node.name for node in found.topology.nodes] == ["roof a", "roof b"]
        assert placed(found)[0][2] == pytest.approx(55.6, abs=0.1)
        assert found.notes[0] == "nodes without a position left out: 1 (c)"


def test_freifunk_tq_values_are_inverted_to_give_link_qualities() -> None:
    links = [{"source": 0, "target": 1, "tq": 1.25, "bidirect": True}, {"source": 1, "target": 2, "tq": 2}]
    found = read(json.dumps({"batadv": {"nodes": [{"id": "a"}, {"id": "b"}, {"id": "c"}], "links": links}}))
    assert (found.format, found.topology.quality) == ("freifunk", ((0.8, 0.8), (0.5, 0.0)))


def test_netjson_links_may_name_any_address_of_a_node_and_incomplete_links_are_left_out() -> None:
    nodes = [{"id": "10.0.0.1", "local_addresses": ["10.0.0.1", "10.1.0.1"]}, {"id": "10.0.0.2"}]
    links = [{"source": "10.1.0.1", "target": "10.0.0.2"}, {"source": "10.0.0.2", "cost": 1.2}]
    found = read(json.dumps({"type": "NetworkGraph", "nodes": nodes, "links": links}))
    assert found.topology.links == (("10.0.0.1", "10.0.0.2"),)
    assert found.notes == ("links without two ends left out: 1",)


MOTE = """<mote><interface_config>org.contikios.cooja.interfaces.Position{}</interface_config>
    <interface_config>org.contikios.cooja.contikimote.interfaces.ContikiMoteID<id>{}</id></interface_config></mote>"""


def test_cooja_motes_and_edges_are_read_and_plugin_motes_are_ignored() -> None:
    motes = (
        MOTE.format("<x>1.5</x><y>2</y><z>0</z>", 1)
        + MOTE.format("<x>9</x><y>2</y><z>0</z>", 2)
        + MOTE.format("<x/>", 3)
    )
    window = "<plugin>TimeLine<plugin_config><mote>0</mote><mote>1</mote></plugin_config></plugin>"
    disk = "<radiomedium>UDGM<transmitting_range>50.0</transmitting_range></radiomedium>"
    found = read(f"<simconf><simulation>{disk}{motes}</simulation>{window}</simconf>")
    assert placed(found) == [("1", 1.5, 2), ("2", 9, 2)]
    assert (found.topology.range_m, found.notes) == (50, ("nodes without a position left out: 1 (3)",))
    edge = (
        "<edge><source>{}</source><dest>DGRMDestinationRadio<radio>{}</radio><ratio>{}</ratio></dest></edge>"
    )
    graph = f"<radiomedium>DirectedGraphMedium{edge.format(1, 2, 0.9)}{edge.format(2, 1, 0.4)}</radiomedium>"
    found = read(f"<simconf><simulation>{graph}{motes}</simulation></simconf>")
    assert (found.topology.links, found.topology.quality) == ((("1", "2"),), ((0.9, 0.4),))


OTNS = """# an office
network:
    pos-shift: [0, 0, 0]
    radio-range: 80
nodes:
    - id: 1
      type: br
      pos: [412, 85, 0]   # the door
    - {id: 2, type: router, pos: [446, 85]}
    -
      id: 3
      pos:
      - 500
      - 90
      - 27
"""


def test_otns_positions_and_ranges_are_read_as_tenths_of_a_metre() -> None:
    found = read(OTNS, "office.yaml")
    assert placed(found) == [("1", 41.2, 8.5), ("2", 44.6, 8.5), ("3", 50, 9)]
    assert (found.format, found.topology.range_m, found.topology.nodes[2].z) == ("otns", 8, 2.7)
    assert read(OTNS.replace("    radio-range: 80\n", "")).needs_range
    with pytest.raises(ScenarioError, match="not a position") as caught:
        read(OTNS.replace("[446, 85]", "[446, here]"))
    assert caught.value.path == "x, nodes[1].pos"


@pytest.mark.parametrize(
    ("text", "nodes"),
    [
        ("57.65\t47.6\n58.7\t38.59\n", [("0", 57.65, 47.6), ("1", 58.7, 38.59)]),  # ns-3
        ("moteid x_location y_location\n1 21.5 23\n2 24.5 20\n", [("1", 21.5, 23), ("2", 24.5, 20)]),
        ("1 21.5 23\n2 24.5 20\n", [("1", 21.5, 23), ("2", 24.5, 20)]),
        ("1 100 200\n2 300 250\n3 310 240\n", [("1", 100, 200), ("2", 300, 250), ("3", 310, 240)]),
        ("Node ID,Label,Pos X,Pos Y\n7,Main hall,1,2\n8,Door,3,4\n", [("7", 1, 2), ("8", 3, 4)]),
        ("x;y;z\n1;2;0\n3;4;1\n", [("0", 1, 2), ("1", 3, 4)]),
        ("name,lat,lon\na,50,9\nb,50.001,9\n", [("a", 0, 55.6), ("b", 0, -55.6)]),
    ],
)
def test_tables_of_positions_are_read_with_and_without_a_header(
    text: str, nodes: list[tuple[str, float, float]]
) -> None:
    found = read(text)
    assert placed(found) == nodes
    assert found.needs_range
    assert found.topology.links == ()


@pytest.mark.parametrize(
    ("text", "links"),
    [
        ("1 2 0.5\n2 3 0.7\n3 4 0.7\n", (("1", "2"), ("2", "3"), ("3", "4"))),
        ("1 0 5\n2 0 5\n3 0 5\n", (("1", "0"), ("2", "0"), ("3", "0"))),
        ("0 1 1 1082040961\n0 2 1 1082155839\n", (("0", "1"), ("0", "2"))),
        (
            "Source,Target,Type,Id,Label,Weight\n1,2,Undirected,0,,1.0\n2,3,Undirected,1,,1.0\n",
            (("1", "2"), ("2", "3")),
        ),
        ("x y\ny z\n", (("x", "y"), ("y", "z"))),
    ],
)
def test_edge_lists_that_resemble_positions_are_read_as_links(
    text: str, links: tuple[tuple[str, str], ...]
) -> None:
    found = read(text)
    assert (found.format, found.topology.links) == ("edgelist", links)


def test_movement_files_are_recognised_where_a_network_is_expected() -> None:
    ns2 = '$node_(0) set X_ 1\n$node_(0) set Y_ 2\n$ns_ at 2.0 "$node_(0) setdest 30.0 0.0 2.0"\n'
    for text, form in (
        (ns2, "ns2"),
        ("0.0 1 2 10.5 3 4\n0.0 5 6\n", "bonnmotion"),
        ("0 0.0 1 2\n1 0.0 2 0\n0 0.25 1.5 0\n", "cooja"),
    ):
        found = open_file(text.encode())
        assert (found.network.format, found.network.needs_range) == (form, True)
        assert "movement file" in found.network.notes[0]
        assert found.mobility is not None
        assert found.mobility.paths["0"][0] == (0, 1, 2)


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("nodedef>name VARCHAR\na\n", "GDF"),
        ("dl n = 3\n", "UCINET"),
        ("%%MatrixMarket matrix coordinate\n1 2\n", "Matrix Market"),
        ("[General]\nsim-time-limit = 100s\n", "OMNeT"),
        ("package x;\n\nnetwork Hall\n{\n}\n", "NED"),
        ("# lab\nset ns_ [new Simulator]\n", "ns-2"),
        ('<?xml version="1.0"?><kml xmlns="x"><Document/></kml>', "KML"),
        ('{"type": "FeatureCollection", "features": []}', "GeoJSON"),
        ("Id,Label\n1,Anna\n2,Ben\n", "without links or positions"),
    ],
)
def test_the_error_for_an_unsupported_network_file_names_its_format(text: str, name: str) -> None:
    with pytest.raises(ScenarioError) as caught:
        read(text)
    assert name in caught.value.problem


@pytest.mark.slow
def test_gzip_is_unpacked_unless_it_is_too_big_or_damaged() -> None:
    pack: Callable[[bytes], bytes] = gzip.compress
    assert open_file(pack(b"a b\n"), "net.txt.gz").network.topology.links == (("a", "b"),)
    for data, problem in (
        (pack(b"a b\n" * 10_000_000), "too big"),
        (pack(b"a b\n")[:-6], "cut off"),
        (pack(b"a b\n") * 2, "more than one"),
        (pack(pack(b"a b\n")), "packed"),
        (pack(b"a b\n")[:10] + b"\xff" * 20, "damaged"),
    ):
        with pytest.raises(ScenarioError, match=problem):
            open_file(data, "net.gz")
