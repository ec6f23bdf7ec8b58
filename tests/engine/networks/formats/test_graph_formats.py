"""Tests the readers of Pajek, DOT, JSON and YAML, and the errors that name unsupported formats."""

import json
import math
import random
import sys

import pytest

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE, MAX_DEPTH
from engine.networks.formats.geography import flat, place_in
from engine.networks.formats.yaml_reader import parse_yaml
from engine.scenario.read_file import open_file


def read(text, name="x"):
    return open_file((text if isinstance(text, str) else json.dumps(text)).encode(), name).network


def shape(found):
    """The ids and the links, such as ("1 2 3", "1-2 2-3")."""
    links = sorted("-".join(sorted(link)) for link in found.topology.links)
    return " ".join(sorted(node.id for node in found.topology.nodes)), " ".join(links)


def refusal(text, name="x"):
    with pytest.raises(ScenarioError) as caught:
        read(text, name)
    return caught.value


PATH = ("1 2 3", "1-2 2-3")


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ('*Network farm\n*Vertices 3\n1 "barn"\n2 "gate"\n3 "well"\n*Edges\n1 2\n2 3\n', ""),
        ("% a\n# b\n*vertices 3 % c\n% d\n*edges\n1 2 % e\n\n# f\n2\t3 1\n\x1a", ""),
        ("*Description\nA farm,\n* with a well\n*Vertices 3\n*Edges\n1 2\n2 3\n", "the text in line 2"),
        ("*Vertices 3\r\n*Arcs\r\n*Edges\r\n 001 002\r\n2.0 3.0\r\n", ""),
        ("*Vertices 3\n*Arcs\n1 2\n3 2\n", "directions"),
        ("*Vertices 3\n*Edges\n1 2 0.5\n2 3 1\n", "weight"),
        ('*Vertices 3\n*Edges\n1 2 1 c Blue l "a b" [1-4]\n2 3\n', "colours"),
        ("*Vertices 3\n*Edgeslist\n2 1 -3\n1\n", ""),
        ("*Vertices 3\n*Arcslist\n1 2\n2 3\n", "directions"),
        ("*Vertices 3\n*Matrix\n0 1 0\n1 0 1.000\n0 1\n0\n", ""),
        ("*Vertices 3\n*Matrix\n0 1 0\n0 0 1\n0 0 0\n", "directions"),
        (
            '*Vertices 3\n*Edges :1 "radio"\n1 2\n*Edges :2 "cable"\n2 3\n',
            "relations joined into one network: 2",
        ),
        ("*Vertices 3\n*Edges\n1: 1 2\n2: 2 3\n", "relation"),
        ('*Vertices 3\n1 barn\n2 "the gate"\n3 well\n*Edges\nbarn "the gate"\n2 well\n', ""),
        ("*Partition p\n*Vertices 3\n1\n1\n2\n*Network n\n*Vertices 3\n*Edges\n1 2\n2 3\n", "*Partition p"),
        (
            "*Network a\n*Vertices 3\n*Edges\n1 2\n2 3\n*Network b\n*Vertices 9\n*Edges\n8 9\n",
            "first of 2 networks",
        ),
        ("*Vertices 2\n*Edges\n1 2\n2 3\n", "declares 2 nodes"),
    ],
)
def test_every_pajek_dialect_gives_the_same_network(text, note):
    found = read(text)
    assert (found.format, shape(found)) == ("pajek", PATH)
    assert note in " ".join(found.notes) if note else found.notes == ()


def test_pajek_adds_the_vertices_that_are_declared_but_not_listed():
    assert shape(read("*Vertices 5\n*Edges\n1 2\n2 3\n")) == ("1 2 3 4 5", "1-2 2-3")
    assert shape(read('*Vertices 4\n3 "c"\n*Edges\n1 2\n')) == ("1 2 3 4", "1-2")
    assert shape(read("*Vertices 4\n*Edges\n0 1\n")) == ("0 1 2 3", "0-1")
    assert shape(read("*Vertices 5 2\n*Matrix\n1 0 1\n0 1 0\n")) == ("1 2 3 4 5", "1-3 1-5 2-4")


def test_pajek_labels_and_positions_are_read():
    text = """*Vertices 4
        1 "No. 5, the #barn" 0.1 0.2 0.5 box ic Red
        2 'old gate' 0,3 0,4
        3 New York
        4 well 1e-1 .5
    """
    assert [(node.name, node.x, node.y) for node in read(text).topology.nodes] == [
        ("No. 5, the #barn", 0.1, 0.2),
        ("old gate", 0.3, 0.4),
        ("New York", None, None),
        ("well", 0.1, 0.5),
    ]


@pytest.mark.parametrize(
    "text",
    [
        "// farm\ngraph G {\n  1 -- 2;\n  2 -- 3;\n}\n",
        '/* a\n b */\n# 1 "x"\nSTRICT Graph "a {farm" { 1--2--3 }',
        "digraph{1->2 3->2}",
        "graph { 2 -- {1 3} }",
        "graph { 1, 3 -- 2 }",
        "graph { subgraph s { 1; { 3 } } subgraph s {} -- 2 }",
        'graph { rankdir=LR; graph [a="b -- c"]; node [shape=box]; 1:p:n -- "2" [w=1e-05][x]; "" + "2" -- 3 }',
        'graph { 1 [label=<<b>a -- b</b>>]; 1 -- 2 // -- 4\n /* 5 */ 2 -- 3 [label="\\"}"] }',
        "graph { 1 -- 2 -- 3 } graph { 4 }",
    ],
)
def test_every_dot_syntax_gives_the_same_network(text):
    found = read(text)
    assert (found.format, shape(found)) == ("dot", PATH)


def test_dot_labels_and_positions_are_read_and_ignored_attributes_are_reported():
    found = read('digraph { a [label="the\\nbarn", pos="1.5,2!", color=red]; Küche; a -> b [weight=2] }')
    assert [(node.id, node.name, node.x, node.y) for node in found.topology.nodes] == [
        ("a", "the barn", 1.5, -2),
        ("Küche", None, None, None),
        ("b", None, None, None),
    ]
    assert found.notes == (
        "directions left out: every link works both ways",
        "attributes of nodes left out: color",
        "attributes of links left out: weight",
        "the links' weight will not be simulated: each link counts as one hop; to make some links worse, give each link "
        "an attribute pdr or loss, from 0 to 1",
    )


BARN = ("barn gate well", "barn-gate gate-well")
NAMED = [{"name": name} for name in ("barn", "gate", "well")]


def links(*pairs):
    return [{"source": a, "target": b} for a, b in pairs]


@pytest.mark.parametrize(
    ("data", "expected"),
    [
        ({"nodes": NAMED, "links": links((0, 1), (1, 2))}, BARN),
        ({"nodes": NAMED, "links": links(("barn", "gate"), ("gate", "well"))}, BARN),
        ({"nodes": NAMED, "links": links("01", "12")}, BARN),
        ({"nodes": [{"name": " barn "}, *NAMED[1:]], "links": links((" barn ", "gate"), (1, 2))}, BARN),
        ({"nodes": NAMED, "links": links(NAMED[:2], NAMED[1:])}, BARN),
        ({"nodes": [{"name": "a"}] * 3, "links": links((0, 1), (1, 2))}, ("0 1 2", "0-1 1-2")),
        ({"nodes": [{}, {}], "links": links((0, 1))}, ("0 1", "0-1")),
        ({"nodes": [{"id": k} for k in (1, 2, 3)], "links": links((0, 1), (1, 2))}, PATH),
        ({"nodes": [{"id": k} for k in (3, 1, 2)], "links": links((1, 2.0), (2, 3))}, PATH),
        (links((1, 2), (2, 3)), PATH),
        ({"edges": links((1, 2), (2, 3))}, PATH),
        ({"graph": {"nodes": {"1": {}, "2": {}, "3": {}}, "edges": links(("1", "2"), ("2", "3"))}}, PATH),
        ([{"data": entry} for entry in ({"id": "1"}, *links(("1", "2"), ("2", "3")))], PATH),
        ({"name": "gate", "children": [{"name": "barn"}, {"name": "well"}]}, BARN),
        ("// farm\n/* 2024 */\n# v2\n" + json.dumps({"nodes": NAMED, "links": links((0, 1), (1, 2))}), BARN),
    ],
)
def test_graphs_are_read_from_every_supported_json_shape(data, expected):
    assert shape(read(data)) == expected


def test_json_positions_are_metres_unless_they_look_like_nearby_degrees():
    nodes = [{"id": "a", "position": [10, 20]}, {"id": "b", "position": {"x": 30, "y": 20}}]
    for data in ({"nodes": nodes, "links": links("ab")}, {"nodes": nodes}):
        assert [(node.x, node.y) for node in read(data).topology.nodes] == [(10, 20), (30, 20)]
    found = read({"nodes": [{"id": "a", "position": [50, 9]}, {"id": "b", "position": [50.001, 9]}]})
    assert [node.y for node in found.topology.nodes] == [55.6, -55.6]
    assert "latitude and longitude" in found.notes[0]


def test_a_raw_zigbee2mqtt_map_is_read_alone_or_inside_a_response():
    a, b, unknown = "0x00124b0000000001", "0x00158d0000000002", "0x0000000000000000"
    raw = {
        "nodes": [{"ieeeAddr": a, "friendlyName": "Coordinator"}, {"ieeeAddr": b, "failed": ["lqi"]}],
        "links": [
            {"source": {"ieeeAddr": b}, "target": {"ieeeAddr": a}, "lqi": 60},
            {"sourceIeeeAddr": unknown, "targetIeeeAddr": a},
        ],
    }
    for data in (raw, {"data": {"type": "raw", "value": raw}, "status": "ok"}):
        found = read(data)
        assert (found.format, shape(found)) == ("zigbee2mqtt", (f"{a} {b}", f"{a}-{b}"))
        assert found.topology.nodes[0].name == "Coordinator"
        assert [note[-3:] for note in found.notes[1:]] == [": 1", ": 1"]


def otns(*nodes, common="100"):
    """Return an OTNS topology in YAML. Each node is (x, radio range), and `common` is the network's range."""
    rows = (f"  - {{id: {k}, pos: [{x}, 0, 0], radio-range: {own}}}\n" for k, (x, own) in enumerate(nodes, 1))
    return f"network:\n  radio-range: {common}\nnodes:\n" + "".join(rows)


def test_otns_nodes_with_different_ranges_reach_the_nodes_within_their_own_range():
    assert read(otns((0, 400), (300, 400))).topology.range_m == 40
    found = read(otns((0, 400), (300, 400), (390, "null"), (600, 900)))
    assert shape(found) == ("1 2 3 4", "1-2 1-3 1-4 2-3 2-4 3-4")
    pairs = zip(found.topology.links, found.topology.quality, strict=True)
    # Node 3 reaches 10 m, so only node 2. Node 1 reaches 40 m, and node 4 is 60 m away.
    dead = {ends for link, q in pairs for ends, x in zip((link, link[::-1]), q, strict=True) if 0 < x < 1e-5}
    assert dead == {("3", "1"), ("3", "4"), ("1", "4")}


def test_yaml_aliases_are_resolved_and_ambiguous_scalars_stay_text():
    text = (
        "a: &r {type: router}\nb: {<<: *r, id: 010}\nname: no\nplace: barn, north\nat: [1:30, -2, 1e3, ~]\n"
    )
    assert parse_yaml(text, "x") == {
        "a": {"type": "router"},
        "b": {"type": "router", "id": "010"},
        "name": "no",
        "place": "barn, north",
        "at": ["1:30", -2, 1000.0, None],
    }


def aliases(levels, width):
    """Return YAML whose aliases expand exponentially: each level refers `width` times to the level before."""
    rows = (f"k{k}: &k{k} [{', '.join([f'*k{k - 1}'] * width)}]\n" for k in range(1, levels))
    return "k0: &k0 [1]\n" + "".join(rows)


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (aliases(12, 9), "too big"),
        (aliases(MAX_DEPTH + 1, 1), "nested too deeply"),
        ("a: " + "[" * 99, "nested too deeply"),
        ("a:\n" + "- " * 99 + "1", "nested too deeply"),
        ("a: &a [*a]", "unknown alias"),
        ("a: !!python/name:len", "tags are not read"),
        ("a: 1\na: 2", "field given twice"),
        ("a: [1", "not YAML"),
        ("a: 1\n  b: 2", "not YAML"),
        ("a: 1 ]\n- b", "not YAML"),
        ("a: 1\n---\nb: 2", "not YAML"),
    ],
    ids=lambda value: value[:20],
)
def test_oversized_or_invalid_yaml_is_refused_with_its_line(text, problem):
    error = refusal(otns((0, 1)) + text)
    assert (error.problem, error.path[:8]) == (problem, "x, line ")


@pytest.mark.parametrize(
    ("text", "path", "problem"),
    [
        ("*Vertices 99999999\n", "x, line 1", "too many nodes"),
        ("*Vertices 2\n*Edges\n1\n", "x, line 3", "not a link"),
        ("*Vertices 2\n*Edges\nfrom to\n", "x, line 3", "not a vertex"),
        ("*Vertices 2\n*Matrix\n0 1\n1\n", "x, line 2", "wrong size"),
        ("graph {\n a -- \n}", "x, line 3", "not DOT"),
        ("graph {\n mote-1 -- b }", "x, line 2", "not DOT"),
        ("graph { a -- b", "x, line 1", "not DOT"),
        ("graph " + "{" * 99, "x, line 1", "nested too deeply"),
        (
            "graph { subgraph s {" + " ".join(map(str, range(999))) + "} -- subgraph s }",
            "x, line 1",
            "too many",
        ),
        (">>sparse6<<:~~~~~~~~\n", "x, line 1", "too many nodes"),
        (">>graph6<<D?\n", "x, line 1", "not graph6"),
        ({"nodes": NAMED, "links": links((1, 2), (2, 3))}, "x, links[1].target", "no such node"),
        ('// a\n// b\n{"nodes": [,]}', "x, line 3, column 11", "not JSON"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_a_broken_graph_file_is_refused_with_its_location(text, path, problem):
    error = refusal(text)
    assert error.path == path
    assert problem in error.problem


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("1 barn\n2 gate\n#\n1 2\n", "TGF"),
        ("c a farm\np edge 3 2\ne 1 2\ne 2 3\n", "DIMACS"),
        ("graph TD\n  A --> B\n", "Mermaid"),
        ("%% farm\nflowchart LR\n  A{gate} --- B\n", "Mermaid"),
        ("@startuml\na -> b\n@enduml\n", "PlantUML"),
        ('```json\n{"nodes": []}\n```\n', "Markdown"),
        ("LEDA.GRAPH\nstring\nint\n", "LEDA"),
        ("NAME : a\nTYPE : TSP\nNODE_COORD_SECTION\n1 2 3\n", "TSPLIB"),
        ("version: 1\ntopology:\n  kind: builtin\n", "YAML"),
        ("nodes:\n  - {id: 1, pos: [0, 0]}\nlinks:\n  - [1, 2]\n", "YAML"),
        ("<gxl><graph/></gxl>", "GXL"),
    ],
)
def test_the_error_for_an_unsupported_graph_file_names_its_format(text, name):
    assert name in refusal(text).problem


def test_graph6_without_networkx_gives_an_error_that_suggests_graphml(monkeypatch):
    monkeypatch.setitem(sys.modules, "networkx", None)
    error = refusal(">>graph6<<Bw\n")
    assert "graph6" in error.problem
    assert "GraphML" in error.allowed


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_xml_is_read_even_if_its_encoding_differs_from_its_declaration(encoding):
    text = '<?xml version="1.0" encoding="UTF-8"?><graphml><graph><node id="Küche"/></graph></graphml>'
    assert shape(open_file(text.encode(encoding)).network) == ("Küche", "")


def test_the_projection_keeps_distances_across_the_date_line_and_a_pole():
    assert math.dist(*flat([(-16.8, 179.999), (-16.8, -179.999)])) == pytest.approx(213, abs=0.5)
    assert math.dist(*flat([(89.999, 0), (89.999, 180)])) == pytest.approx(222.4, abs=0.5)
    assert place_in({"lat": "16,8° S", "lon": 180.5}) == (-16.8, -179.5)


def test_projected_coordinates_anywhere_on_earth_stay_within_the_limit():
    for seed in range(50):
        rng = random.Random(seed)
        places = [(rng.uniform(-90, 90), rng.uniform(-180, 180)) for _ in range(rng.randint(1, 20))]
        assert max(abs(value) for point in flat(places) for value in point) <= MAX_COORDINATE


def test_neighbours_keep_their_distance_in_a_network_that_spans_continents():
    found = read("id,lat,lon\na,60,10\nb,60,10.002\nc,-33,151\nd,40,-74\ne,-34,-58\n")
    a, b, *_ = ((node.x, node.y, node.z) for node in found.topology.nodes)
    assert math.dist(a, b) == pytest.approx(111.2, abs=0.3)
    assert type(found.topology).model_validate(found.topology.model_dump()) == found.topology
