"""Tests that every reader says when the positions of a drawing count as metres, and reads them all the same."""

import json

import pytest

from backend.inputs.inputs import Input, load_network
from engine.networks.formats.registry import write_network
from engine.scenario.read_file import open_file

POINTS = {"a": (-412.5, 88), "b": (35, -301.5)}


def each(template):
    return " ".join(template.format(id=id, n=n, x=x, y=y) for n, (id, (x, y)) in enumerate(POINTS.items(), 1))


def graphml(more, linked):
    data = "".join(f'<data key="{key}">{value}</data>' for key, value in more.items())
    nodes = each('<node id="{id}"><data key="x">{x}</data><data key="y">{y}</data>' + data + "</node>")
    return f"<graphml><graph>{nodes}{linked * '''<edge source='a' target='b'/>'''}</graph></graphml>"


def gexf(more, linked, position='<attvalue for="x" value="{x}"/><attvalue for="y" value="{y}"/>'):
    data = "".join(f'<attvalue for="{key}" value="{value}"/>' for key, value in more.items())
    nodes = each('<node id="{id}">' + position + data + "</node>")
    return f"<gexf><graph>{nodes}{linked * '''<edge source='a' target='b'/>'''}</graph></gexf>"


def gml(more, linked, position="x {x} y {y}"):
    data = " ".join(f"{key} {value}" for key, value in more.items())
    return f"graph [ {each('node [ id {n} ' + position + ' ' + data + ' ]')} {linked * 'edge [ source 1 target 2 ]'} ]"


def node_link(more, linked):
    nodes = [{"id": id, "x": x, "y": y, **more} for id, (x, y) in POINTS.items()]
    return json.dumps({"nodes": nodes} | ({"links": [{"source": "a", "target": "b"}]} if linked else {}))


def yed(linked):
    nodes = each(
        '<node id="{id}"><data key="g"><Geometry x="{x}" y="{y}" width="1" height="1"/></data></node>'
    )
    return f"<graphml><graph>{nodes}{linked * '''<edge source='a' target='b'/>'''}</graph></graphml>"


DRAWINGS = {
    "gexf": lambda linked: gexf({}, linked, '<position x="{x}" y="{y}"/>'),
    "gml": lambda linked: gml({}, linked, "graphics [ x {x} y {y} ]"),
    "dot": lambda linked: "graph { " + each('{id} [pos="{x},{y}"];') + linked * "a -- b" + " }",
    "pajek": lambda linked: "*Vertices 2\n1 a 0.1 0.2\n2 b 0.7 0.9\n" + linked * "*Edges\n1 2\n",
    "yed": yed,
}


def read(text):
    return open_file(text.encode(), "x").network


def remarks(file):
    return [note.partition(";")[0] for note in file.notes if "read as metres" in note]


@pytest.mark.parametrize("linked", [True, False])
@pytest.mark.parametrize("write", [graphml, gexf, gml, node_link])
def test_the_attributes_of_a_drawing_program_add_a_note_and_change_nothing(write, linked):
    plain = read(write({"battery": 1}, linked))
    assert (plain.topology.unit == "m" or plain.needs_range, remarks(plain)) == (True, [])
    for names in (["size", "r", "g", "b"], ["vx", "vy"], ["Color"]):
        drawn = read(write(dict.fromkeys(names, 1), linked))
        assert drawn.topology == plain.topology
        signs = ", ".join(names).lower()
        assert remarks(drawn) == [f"the positions look like a drawing ({signs}), but were read as metres"]


@pytest.mark.parametrize("shape", ["desktop", "list"])
def test_only_the_screen_positions_of_cytoscape_add_a_note(shape):
    def cytoscape(node):
        nodes, edges = (
            [node(id, x, y) for id, (x, y) in POINTS.items()],
            [{"data": {"source": "a", "target": "b"}}],
        )
        return read(
            json.dumps(nodes + edges if shape == "list" else {"elements": {"nodes": nodes, "edges": edges}})
        )

    drawn = cytoscape(lambda id, x, y: {"data": {"id": id}, "position": {"x": x, "y": y}})
    own = cytoscape(lambda id, x, y: {"data": {"id": id, "x": x, "y": y}, "position": {"x": 0, "y": 0}})
    assert (drawn.topology, drawn.topology.unit, remarks(own)) == (own.topology, "m", [])
    assert remarks(drawn) == [
        "the positions look like a drawing (elements of Cytoscape), but were read as metres"
    ]


@pytest.mark.parametrize("name", DRAWINGS)
def test_a_drawing_without_a_unit_gets_a_note_when_a_range_links_its_nodes(name):
    note = ["the positions have no unit, but were read as metres"]
    linked, unlinked = DRAWINGS[name](True), DRAWINGS[name](False)
    assert (read(linked).topology.unit, remarks(read(linked))) == (None, [])
    assert remarks(read(unlinked)) == note
    for text in (linked, unlinked):
        assert remarks(load_network(Input("x", {"range_m": 900}, text.encode()))) == note


def test_true_positions_get_no_note():
    places = [{"id": id, "lat": 51 + k / 100, "lon": 12, "color": "red"} for k, id in enumerate("ab")]
    for links in ({}, {"links": [["a", "b"]]}):
        assert remarks(read(json.dumps({"nodes": places, **links}))) == []
    stated = json.loads(write_network(read(node_link({}, True)).topology.build(), "netjson"))
    stated["nodes"][0]["color"] = "red"
    assert remarks(read(json.dumps(stated))) == []
    assert remarks(read("id,x,y,size,r,g,b\na,0,0,1,1,1,1\nb,5,0,1,1,1,1\n")) == []
