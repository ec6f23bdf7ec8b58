"""Tests that positions keep their meaning: the tolerance of distances, the unit, and the geographic origin."""

import io
import json
import math
import zipfile
from decimal import Decimal
from fractions import Fraction
from itertools import combinations

import networkx as nx
import openpyxl
import pytest

from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.networks.builtin import DATA, Builtin
from engine.networks.explicit import to_explicit
from engine.networks.formats.registry import write_network
from engine.networks.topology import load_topology
from engine.run.run import Run
from engine.scenario.read_file import open_file
from engine.scenario.scenario import as_document, canonical, load_scenario

TRAFFIC = [
    {"t": 0, "do": "subscribe", "node": "0", "channel": "a"},
    {"t": 10, "do": "publish", "node": "10", "channel": "a"},
]


def line(spacing="1.2", start="0", axis="x", n=11):
    """Return a topology of n nodes along one axis, whose radio range is exactly their decimal spacing."""
    along = [float(Decimal(start) + k * Decimal(spacing)) for k in range(n)]
    nodes = [{"id": str(k), "x": 0, "y": 0, axis: value} for k, value in enumerate(along)]
    return {"kind": "explicit", "range_m": float(spacing), "nodes": nodes}


def scenario(topology, **fields):
    document = {"version": 1, "topology": topology, "protocol": {"name": "flooding"}, "duration_s": 12}
    return load_scenario(document | fields)


def simulated(topology, engine="interpreted", **fields):
    run = Run(scenario(topology, **fields), engine=engine)
    run.advance(12)
    return run


def hops(run):
    """Return the hop count of every delivery in the run."""
    return [hops for publication in run.publications for _, hops in publication.delivered.values()]


@pytest.mark.slow
@pytest.mark.parametrize("axis", "xyz")
@pytest.mark.parametrize("start", ["0", "-7.3", "691234.7", "5334567.1"])
@pytest.mark.parametrize("spacing", ["0.001", "0.1", "0.3", "1.2", "33.3", "1234.567"])
def test_nodes_exactly_in_range_are_linked_and_nodes_beyond_it_are_not(spacing, start, axis):
    topology = line(spacing, start, axis)
    assert load_topology(topology).build().links == tuple((k, k + 1) for k in range(10))
    assert load_topology(topology | {"range_m": float(spacing) - 1e-5}).build().links == ()


@pytest.mark.slow
@pytest.mark.parametrize(("name", "range_m", "count"), [("lille", "1.2", 393), ("grenoble", "3", 2148)])
def test_the_links_of_built_in_testbeds_equal_those_computed_with_exact_arithmetic(name, range_m, count):
    data = json.loads((DATA / f"iotlab-{name}.json").read_text(), parse_float=Fraction)
    points = [[int(1000 * value) for value in point] for point in zip(*map(data.get, "xyz"), strict=True)]
    exact = tuple(
        (i, j)
        for (i, a), (j, b) in combinations(enumerate(points), 2)
        if sum((p - q) ** 2 for p, q in zip(a, b, strict=True)) <= int(1000 * Fraction(range_m)) ** 2
    )
    assert Builtin(kind="builtin", name=f"iotlab-{name}", range_m=float(range_m)).build().links == exact
    assert len(exact) == count


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
@pytest.mark.parametrize("start", ["0", "5334567.1"])
def test_commands_and_mobility_also_link_nodes_that_are_exactly_in_range(start, engine):
    topology = line(start=start)
    nodes = topology["nodes"]
    moves = [{"t": 1, "do": "move-node", "node": v["id"], "x": v["x"], "y": 0} for v in nodes]
    cuts = [{"t": 11, "do": "fail-link", "link": [str(k), str(k + 1)]} for k in range(10)]
    assert hops(simulated(topology, engine, events=[*TRAFFIC, *moves, *cuts])) == [10]
    joins = [{"t": 1, "do": "add-node", **v} for v in nodes[1:]]
    assert hops(simulated(topology | {"nodes": nodes[:1]}, engine, events=[*TRAFFIC, *joins])) == [10]
    paths = {v["id"]: [[0, v["x"], 0]] for v in nodes}
    assert hops(simulated(topology, engine, events=TRAFFIC, mobility={"kind": "trace", "paths": paths})) == [
        10
    ]


def test_a_client_attaches_to_a_router_that_is_exactly_one_radio_range_away():
    routers = line() | {"nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 0, "y": 2.4}]}
    mobility = {"kind": "trace", "paths": {"c0": [[0, 0, 0], [1, 0, 3.6]]}, "jumps": True}
    run = simulated(routers, clients={"at": ["a"]}, mobility=mobility, protocol={"name": "hash"})
    assert run.network.home == [0, 1, 1]


def haversine(a, b):
    (north_a, east_a), (north_b, east_b) = map(math.radians, a), map(math.radians, b)
    across = math.cos(north_a) * math.cos(north_b) * math.sin((east_b - east_a) / 2) ** 2
    return 2 * 6_371_009 * math.asin(math.sqrt(math.sin((north_b - north_a) / 2) ** 2 + across))


def sites_file(places, form):
    """Return the text of a network file in the format `form`. `places` has the latitude and longitude of each node."""
    if form == "csv":
        return "id,lat,lon\n" + "".join(f"{node},{lat},{lon}\n" for node, (lat, lon) in places.items())
    graph = nx.path_graph(places) if form.startswith("linked") else nx.empty_graph(places)
    nx.set_node_attributes(graph, {node: {"lat": lat, "lon": lon} for node, (lat, lon) in places.items()})
    if form.endswith("json"):
        return json.dumps(nx.node_link_data(graph, edges="edges"))
    return "\n".join(nx.generate_gml(graph) if form.endswith("gml") else nx.generate_graphml(graph))


@pytest.mark.slow
@pytest.mark.parametrize("form", ["csv", "graphml", "gml", "json", "linked graphml", "linked json"])
@pytest.mark.parametrize(("north", "east"), [(48.1, 11.5), (-33.9, -70.6), (-16.8, 179.999), (78.2, 15.6)])
def test_a_network_and_movements_in_degrees_are_projected_onto_the_same_map(north, east, form):
    def place(up, right):
        return round(north + up, 6), round(math.remainder(east + right, 360), 6)

    sites = {"west": place(0, 0), "mid": place(0.001, 0.002), "east": place(0, 0.004), "van": place(0.002, 0)}
    track = [place(0, 0.0001), place(-0.003, 0.005)]
    topology = open_file(sites_file(sites, form).encode()).network.topology
    topology = load_topology(json.loads(write_network(topology.build(), "json")))
    text = "time,id,lat,lon\n" + "".join(f"{t},van,{lat},{lon}\n" for t, (lat, lon) in enumerate(track))
    path = read_movements(text.encode(), "t.csv", list(sites), origin=topology.origin).mobility.paths["van"]
    network = topology.build().in_metres()
    for (_, *point), fix in zip(path, track, strict=True):
        for (x, y, _), site in zip(network.positions, sites.values(), strict=True):
            assert math.dist(point, (x, y)) == pytest.approx(haversine(fix, site), abs=0.2)


def test_movements_that_cannot_share_the_networks_map_give_a_note_or_an_error():
    track = b"time,id,lat,lon\n0,a,48.1,11.5\n9,a,48.101,11.5\n"
    with pytest.raises(ScenarioError, match=r"the network has no geographic origin.*both in metres"):
        read_movements(track, "", ["a"])
    origin = open_file(track, "track.csv").network.topology.origin
    assert (origin.latitude, origin.longitude) == pytest.approx((48.1005, 11.5))
    in_metres = read_movements(b"time,id,x,y\n0,a,0,0\n9,a,5,5\n", "", ["a"], origin=origin)
    assert any("east and south of latitude 48.100500" in note for note in in_metres.notes)
    world = open_file(b"id,lat,lon\na,48.1,11.5\nb,40.7,-74\n").network.topology
    with pytest.raises(ScenarioError, match="on a globe"):
        read_movements(track, "", ["a", "b"], origin=world.origin)


def linked(unit, spacing, **more):
    """Return a topology of three linked nodes in a row, `spacing` apart in the given unit."""
    nodes = [{"id": str(k), "x": k * spacing, "y": 0} for k in range(3)]
    return {"kind": "explicit", "nodes": nodes, "links": [["0", "1"], ["1", "2"]], "unit": unit, **more}


@pytest.mark.parametrize("mac", ["simple", "ieee802.15.4"])
def test_a_radio_model_derives_the_same_links_whatever_the_unit_of_the_positions(mac):
    radio = {"kind": "log-distance", "mac": mac}
    ranged = simulated(line("62.5", n=3), radio=radio)
    for topology in (linked("m", 62.5), linked("km", 0.0625)):
        run = simulated(topology, radio=radio)
        assert (run.network.x, run.network.links) == ([0, 62.5, 125], ranged.network.links)
        assert run.digest == ranged.digest
    with pytest.raises(ScenarioError, match=r'no positions in metres.*"unit"'):
        simulated(linked(None, 62.5), radio=radio)


def test_unit_and_origin_are_serialised_only_if_they_are_set():
    plain = scenario(linked(None, 1))
    assert list(as_document(plain)["topology"]) == ["kind", "nodes", "links"]
    assert not {"unit", "origin"} & plain.topology.model_dump().keys()
    assert to_explicit(load_topology(line()).build()).unit is None
    placed = scenario(linked("km", 1, origin={"latitude": 48, "longitude": 11}))
    assert load_scenario(canonical(placed)) == placed
    assert to_explicit(placed.topology.build()) == placed.topology


@pytest.mark.parametrize(
    ("topology", "says"),
    [
        (linked("mi", 1), '"m" or "km"'),
        (line() | {"unit": "km"}, "positions in metres"),
        ({"kind": "explicit", "nodes": [{"id": "a"}], "unit": "m"}, "x and y for every node"),
        (linked(None, 1, origin={"latitude": 48, "longitude": 11}), "an origin without a unit"),
        (linked("m", 1, origin={"latitude": 91, "longitude": 11}), r"origin\.latitude"),
    ],
)
def test_an_invalid_or_inapplicable_position_unit_or_geographic_origin_is_refused(topology, says):
    with pytest.raises(ScenarioError, match=says):
        load_topology(topology)


@pytest.mark.parametrize("form", ["graphml", "gml", "netjson", "json"])
@pytest.mark.parametrize("unit", [None, "m", "km"])
def test_an_exported_network_keeps_the_unit_of_its_positions(form, unit):
    text = write_network(load_topology(linked(unit, 3)).build(), form)
    found = open_file(text.encode()).network
    assert (found.topology.unit, found.notes) == (unit, ())


@pytest.mark.parametrize(
    "write",
    [
        nx.generate_graphml,
        nx.generate_gml,
        nx.generate_gexf,
        nx.generate_pajek,
        lambda graph: [json.dumps(nx.node_link_data(graph, edges="edges"))],
        lambda graph: ["graph {", *(f'{v} [pos="{x},0"]' for v, x in graph.nodes(data="x")), "}"],
    ],
)
def test_a_graph_file_with_positions_but_no_links_gets_links_from_a_suggested_range(write):
    graph = nx.Graph()
    graph.add_nodes_from((node, {"x": 20.0 * k, "y": 0.0}) for k, node in enumerate("abc"))
    text = "\n".join(write(graph))
    found, is_drawing = open_file(text.encode()).network, text.startswith(("*vertices", "graph {"))
    assert (found.needs_range, found.topology.range_m) == ((False, None) if is_drawing else (True, 24))
    assert found.topology.build().links == ((0, 1), (1, 2))


def test_the_graphviz_reader_flips_the_y_axis_and_decodes_labels_and_assumes_no_unit():
    text = 'digraph { r [pos="27,90", label="A &amp; B &#228;&copy"]; "x&lt;y" [pos="27,0"]; r -> "x&lt;y" }'
    topology = open_file(text.encode()).network.topology
    assert [(v.id, v.name, v.y) for v in topology.nodes] == [("r", "A & B ä&copy", -90), ("x&lt;y", "x<y", 0)]
    assert topology.unit is None


@pytest.mark.parametrize("domain", ['for="all"', "", 'for="{}"'])
def test_graphml_default_values_apply_to_nodes_and_edges_that_omit_the_attribute(domain):
    keys = "".join(
        f'<key id="{name}" {domain.format(tag)} attr.name="{name}"><default>{value}</default></key>'
        for name, tag, value in (("tq", "edge", 0.5), ("tq_back", "edge", 0.25), ("y", "node", 7))
    )
    nodes = "".join(f'<node id="{k}"><data key="x">{k}</data></node>' for k in range(2))
    found = open_file(
        f'<graphml>{keys}<graph>{nodes}<edge source="0" target="1"/></graph></graphml>'.encode()
    ).network
    network = found.topology.build()
    assert (network.quality, network.y, found.notes) == (((0.5, 0.25),), (7, 7), ())


@pytest.mark.parametrize("value", [math.nan, math.inf, -math.inf])
def test_nan_and_infinity_in_a_network_file_matter_only_in_fields_that_are_used(value):
    graph = nx.Graph([(1, 2, {"weight": value})], scale=value)
    graph.nodes[1]["battery"] = value
    as_json = json.dumps(nx.node_link_data(graph, edges="edges"))
    gml = "\n".join(nx.generate_gml(graph))
    for text in (as_json, f"// comment\n{as_json}", gml, gml.replace("INF", "Inf")):
        assert open_file(text.encode()).network.topology.links == (("1", "2"),)
    for wrong in (
        {"nodes": [{"id": value}], "links": []},
        {"nodes": [{"id": 1, "x": math.inf, "y": value}, {"id": 2, "x": -math.inf, "y": 0}], "links": []},
        {"kind": "explicit", "nodes": [{"id": "a", "x": value, "y": value}]},
    ):
        with pytest.raises(ScenarioError):
            open_file(json.dumps(wrong).encode())


def test_a_strict_open_xml_workbook_is_read_like_an_ordinary_one():
    book, ordinary, strict = openpyxl.Workbook(), io.BytesIO(), io.BytesIO()
    for row in (("source", "target"), ("a", "b"), ("b", 3)):
        book.active.append(row)
    book.save(ordinary)
    with zipfile.ZipFile(ordinary) as parts, zipfile.ZipFile(strict, "w") as out:
        for name in parts.namelist():
            xml = parts.read(name)
            for space in (b"spreadsheetml", b"officeDocument", b"drawingml"):  # ISO 29500-1, annex A
                xml = xml.replace(
                    b"schemas.openxmlformats.org/%s/2006" % space, b"purl.oclc.org/ooxml/" + space
                )
            out.writestr(name, xml.replace(b"<workbook ", b'<workbook conformance="strict" '))
    assert b"purl.oclc.org/ooxml/spreadsheetml/main" in strict.getvalue()
    assert open_file(strict.getvalue(), "links.xlsx").network.topology.links == (("a", "b"), ("b", "3"))


def two_nodes(node, first, second):
    return "".join(node.format(k, *point) for k, point in enumerate((first, second), 1))


GML_NODE = "node [ id {} graphics [ x {} y {} ] ] "
YED_NODE = '<node id="{}"><data key="g"><Geometry x="{}" y="{}" width="0" height="0"/></data></node>'
GEXF_NODE = '<node id="{}"><position x="{}" y="{}"/></node>'
XML_EDGE = '<edge source="1" target="2"/>'


@pytest.mark.parametrize(
    ("start", "node", "end"),
    [
        ("graph [ ", GML_NODE, "edge [ source 1 target 2 ] ]"),
        ("<graphml><graph>", YED_NODE, f"{XML_EDGE}</graph></graphml>"),
        ("<gexf><graph>", GEXF_NODE, f"{XML_EDGE}</graph></gexf>"),
        ("*Vertices 2\n", '{} "n" {} {}\n', "*Edges\n1 2\n"),
        ("graph { ", "{} [x={}, y={}]; ", "1 -- 2 }"),
        ("graph { ", '{} [pos="{},{}"]; ', "1 -- 2 }"),
        ("graph { ", "{0} [x={2}, y={1}, lat={2}01, lon={1}01]; ", "1 -- 2 }"),
    ],
)
def test_degrees_in_a_drawing_stay_in_their_hemisphere(start, node, end):
    topology = open_file(
        (start + two_nodes(node, (8.54, 47.37), (8.54, 47.39)) + end).encode()
    ).network.topology
    assert (topology.origin.latitude, topology.origin.longitude) == pytest.approx((47.38, 8.54), abs=1e-3)
    assert topology.nodes[0].y - topology.nodes[1].y == pytest.approx(2.22, abs=0.01)


def test_a_drawing_that_repeats_the_degrees_of_distant_nodes_is_projected():
    nodes = two_nodes('{0} [pos="{1},{2}", lon={1}, lat={2}]; ', (8.5, 47.5), (13.5, 52.5))
    topology = open_file(f"graph {{ {nodes} 1 -- 2 }}".encode()).network.topology
    assert (topology.origin.latitude, topology.origin.longitude, topology.unit) == (50, 11, "km")


@pytest.mark.parametrize(
    "text",
    [
        "<simconf><radiomedium>UDGM</radiomedium>"
        + two_nodes("<mote><id>{}</id><x>{}</x><y>{}</y></mote>", (30, 30), (30.25, 30))
        + "</simconf>",
        "nodes:\n" + two_nodes("- {{id: {}, pos: [{}, {}, 0]}}\n", (300, 300), (302.5, 300)),
    ],
)
def test_the_close_nodes_of_a_simulator_stay_in_metres(text):
    topology = open_file(text.encode()).network.topology
    assert ([(node.x, node.y) for node in topology.nodes], topology.origin) == ([(30, 30), (30.25, 30)], None)
