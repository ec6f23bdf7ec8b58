"""Tests that every reader gives the positions of a drawing no unit, so that radios do not read them as metres."""

import json

import pytest

from engine.core.errors import ScenarioError
from engine.networks.formats.registry import write_network
from engine.scenario.read_file import open_file
from engine.scenario.scenario import load_scenario
from ringcast.inputs.inputs import Input, load_network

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


def is_in_metres(file):
    return file.topology.build().metric


def on_radio(topology, kind="lora"):
    document = {"version": 1, "topology": topology, "radio": {"kind": kind}, "protocol": {"name": "flooding"}}
    return load_scenario(document).network()


@pytest.mark.parametrize("linked", [True, False])
@pytest.mark.parametrize("write", [graphml, gexf, gml, node_link])
def test_the_attributes_of_a_drawing_program_take_away_the_unit(write, linked):
    plain = read(write({"battery": 1}, linked))
    assert is_in_metres(plain)
    for names in (["size", "r", "g", "b"], ["vx", "vy"], ["Color"]):
        drawn = read(write(dict.fromkeys(names, 1), linked))
        assert (drawn.topology.nodes, len(drawn.topology.links)) == (plain.topology.nodes, 1)
        with pytest.raises(ScenarioError, match="no positions in metres"):
            on_radio(drawn.topology.model_dump(mode="json", exclude_none=True))


@pytest.mark.parametrize("shape", ["desktop", "list"])
def test_only_the_screen_positions_of_cytoscape_have_no_unit(shape):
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
    assert (drawn.topology.nodes, drawn.topology.unit, own.topology.unit) == (own.topology.nodes, None, "m")


@pytest.mark.parametrize("linked", [True, False])
@pytest.mark.parametrize("name", DRAWINGS)
def test_only_a_given_range_turns_a_drawing_into_metres(name, linked):
    text = DRAWINGS[name](linked)
    assert (is_in_metres(read(text)), len(read(text).topology.links)) == (False, 1)
    ranged = load_network(Input("x", {"range_m": 900}, text.encode()))
    assert (is_in_metres(ranged), [note for note in ranged.notes if "drawing" in note]) == (True, [])


def test_true_positions_keep_their_unit():
    places = [{"id": id, "lat": 51 + k / 100, "lon": 12, "color": "red"} for k, id in enumerate("ab")]
    for links in ({}, {"links": [["a", "b"]]}):
        assert is_in_metres(read(json.dumps({"nodes": places, **links})))
    stated = json.loads(write_network(read(node_link({}, True)).topology.build(), "netjson"))
    stated["nodes"][0]["color"] = "red"
    assert is_in_metres(read(json.dumps(stated)))
    assert is_in_metres(read("id,x,y,size,r,g,b\na,0,0,1,1,1,1\nb,5,0,1,1,1,1\n"))


def pair(far=None, **fields):
    nodes = [{"id": "a", "x": -1, "y": -1}, {"id": "b", "x": 1, "y": 1, **(far or {})}]
    return {"kind": "explicit", "unit": "m", "nodes": nodes, "links": [["a", "b"]], **fields}


@pytest.mark.parametrize("kind", ["lora", "log-distance"])
def test_a_layout_within_two_metres_is_refused_unless_something_says_that_it_is_real(kind):
    with pytest.raises(ScenarioError, match=r"at most 2 m.*topology\.to_scale"):
        on_radio(pair(), kind)
    real = (
        *(
            pair({"x": 1.1}),
            pair({"z": 3}),
            pair(to_scale=True),
            pair(links=[], range_m=3),
            pair(snr=[[20, 20]]),
        ),
        {"kind": "geometric", "n": 2, "side_m": 1, "range_m": 2},
    )
    assert [len(on_radio(topology, kind).links) for topology in real] == [1] * len(real)
    assert len(on_radio(pair(), "unit-disk").links) == 1
