"""Tests that graph files keep their one-way links, their losses and their declared defaults."""

import json

import networkx as nx
import numpy as np
import pandas as pd
import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.networks.formats.registry import write_network
from engine.networks.topology import load_topology
from engine.radios.measured import Measured
from engine.scenario.automatic_radio import kind_settings
from engine.scenario.read_file import open_file
from ringcast._graphs import as_topology
from ringcast._labels import Labels


def read(text):
    return open_file(text.encode(), "x").network


def arriving(topology):
    """Return the share of frames that the measured radio delivers in each working direction, such as {"ab": 0.9}."""
    network = topology.build()
    losses = Measured(kind="measured").link_losses(network)
    directions = [ends for link in network.links for ends in (link, link[::-1])]
    shares = {network.ids[a] + network.ids[b]: round(1 - losses.get((a, b), 0), 5) for a, b in directions}
    return {ends: share for ends, share in shares.items() if share}


def as_dot(graph):
    mark = "->" if graph.is_directed() else "--"
    edges = (
        f"{a} {mark} {b} [{' '.join(f'{key}={value}' for key, value in data.items())}]"
        for a, b, data in graph.edges(data=True)
    )
    return ["digraph {" if graph.is_directed() else "graph {", *edges, "}"]


def from_text(write):
    return lambda graph: read("\n".join(write(graph))).topology


READERS = {
    "graphml": from_text(nx.generate_graphml),
    "gml": from_text(nx.generate_gml),
    "gexf": from_text(nx.generate_gexf),
    "dot": from_text(as_dot),
    "node-link": from_text(lambda graph: [json.dumps(nx.node_link_data(graph, edges="links"))]),
    "cytoscape": from_text(lambda graph: [json.dumps(nx.cytoscape_data(graph))]),
    "python": lambda graph: load_topology(as_topology(graph, Labels(), "topology")),
}
GRAPHS = [
    (nx.DiGraph, {"ab": {"pdr": 0.9}, "bc": {}}, {"ab": 0.9, "bc": 1}),
    (nx.DiGraph, {"ab": {"tq": 0.9}, "ba": {"tq": 0.0}, "bc": {"tq": 0.0}}, {"ab": 0.9}),
    (nx.DiGraph, {"ab": {"loss": 1.0}, "ba": {}}, {"ba": 1}),
    (nx.DiGraph, {"ab": {}, "ba": {}, "cb": {}}, {"ab": 1, "ba": 1, "cb": 1}),
    (nx.DiGraph, {"ab": {"pdr": 0.9, "pdr_back": 0.2}}, {"ab": 0.9, "ba": 0.2}),
    (nx.Graph, {"ab": {"tq": 0.3}, "bc": {"tq": 0.0}}, {"ab": 0.3, "ba": 0.3}),
    (nx.Graph, {"ab": {"tq": 0.3, "tq_back": 0.0}}, {"ab": 0.3}),
    (nx.Graph, {"ab": {"loss_ab": 0.25, "loss_ba": 0.5}}, {"ab": 0.75, "ba": 0.5}),
    (nx.Graph, {"ab": {"pdr_percent": 90, "pdr_back_percent": 50}}, {"ab": 0.9, "ba": 0.5}),
]


@pytest.mark.parametrize("name", READERS)
def test_each_direction_delivers_what_the_graph_says(name):
    for kind, edges, expected in GRAPHS:
        topology = READERS[name](kind([(*ends, data) for ends, data in edges.items()]))
        assert (arriving(topology), kind_settings(topology)) == (expected, {"kind": "measured"}), edges


@pytest.mark.parametrize("write", [nx.generate_edgelist, nx.generate_multiline_adjlist])
def test_the_lists_of_networkx_keep_the_ratios_in_their_braces(write):
    edges = [("a", "b", {"pdr": np.float64(0.9), "kind": "wifi"}), ("b", "c", {"loss": 0.5}), ("c", "d", {})]
    both_ways = {"ab": 0.9, "ba": 0.9, "bc": 0.5, "cb": 0.5, "cd": 1, "dc": 1}
    assert arriving(from_text(write)(nx.Graph(edges))) == both_ways
    found = read("\n".join(write(nx.DiGraph([*edges, ("b", "a", {"pdr": 0.2})]))))
    assert arriving(found.topology) == {"ab": 0.9, "ba": 0.2, "bc": 0.5, "cd": 1}
    assert "attributes of links left out: kind" in found.notes


def test_gephis_types_give_the_directions_of_a_tables_ratios():
    found = read("Source,Target,Type,pdr\na,b,Undirected,0.9\nb,c,Directed,0.5\nc,d,Directed,0\n")
    assert arriving(found.topology) == {"ab": 0.9, "ba": 0.9, "bc": 0.5}


def graphml(edges, keys="", default="directed"):
    return (
        f'<graphml xmlns:y="y">{keys}<graph edgedefault="{default}"><node id="a"/><node id="b"/>'
        f'<node id="c"><data key="r">client</data></node>{edges}</graph></graphml>'
    )


def yed_edge(a, b, source, target):
    arrows = f'<y:Arrows source="{source}" target="{target}"/>'
    return f'<edge source="{a}" target="{b}"><data key="g"><y:Line>{arrows}</y:Line></data></edge>'


def gexf(edges, attributes=""):
    own = '<attvalues><attvalue for="0" value="client"/></attvalues>'
    nodes = f'<nodes><node id="a"/><node id="b"/><node id="c">{own}</node></nodes>'
    return f'<gexf><graph defaultedgetype="directed">{attributes}{nodes}<edges>{edges}</edges></graph></gexf>'


def gml(first, second):
    nodes = " ".join(f'node [ id {k} label "{label}" ]' for k, label in enumerate("abc"))
    return (
        f"graph [ directed 1 {nodes} edge [ source 0 target 1 {first} ] edge [ source 1 target 2 {second} ] ]"
    )


@pytest.mark.parametrize(
    "text",
    [
        graphml('<edge source="a" target="b" directed="false"/><edge source="b" target="c"/>'),
        graphml(
            '<edge source="a" target="b"/><edge source="b" target="c" directed="true"/>', "", "undirected"
        ),
        graphml(yed_edge("a", "b", "none", "none") + yed_edge("c", "b", "standard", "none")),
        gexf('<edge source="a" target="b" type="mutual"/><edge source="b" target="c"/>'),
        gml("directed 0", ""),
        gml('graphics [ fill "#000" ]', 'graphics [ fill "#000" targetArrow "standard" ]'),
        "digraph { a -> b [dir=both]; c -> b [dir=back] }",
        "digraph { a -> b [arrowhead=none]; c -> b [dir=both, arrowhead=none] }",
        graphml(yed_edge("a", "b", "diamond", "none") + yed_edge("b", "c", "circle", "delta")),
        gml('graphics [ arrow "both" ]', 'graphics [ arrow "first" ]').replace("1 target 2", "2 target 1"),
        "graph { a -- b; edge [dir=forward]; b -- c }",
        '{"graph": {"directed": true, "edges": [{"source": "a", "target": "b", "directed": false}, ["b", "c"]]}}',
        '{"options": {"type": "mixed"}, "edges": [{"source": "a", "target": "b", "undirected": true}, ["b", "c"]]}',
        ",a,b,c\na,0,1,0\nb,1,0,1\nc,0,0,0\n",
        "a <-> b -> c\n",
        "a -- b\n# the weak radio\nc <- b\n",
        "a → b\nb → a\nb → c\nd\n",
        "Source,Target,Type\na,b,Undirected\nb,c,Directed\n",
        "a b {}\nb a {}\nb c {}\n",
        "src,dst,loss\na,b,0\nc,b,100%\nb,c,\n",
    ],
)
def test_a_one_way_link_beside_a_two_way_link_is_kept(text):
    assert arriving(read(text).topology) == {"ab": 1, "ba": 1, "bc": 1}


@pytest.mark.parametrize(
    ("text", "last"),
    [
        ("*Vertices 3\n*Edges\n1 2\n*Arcs\n2 3\n", 1),
        ("*Vertices 3\n*Edges\n1 2\n*Arcs\n2 3 1.0 pdr 0.4\n", 0.4),
        ("*Vertices 3\n*Matrix\n0 1 0\n1 0 1\n0 0 0\n", 1),
        ("gain 1 2 -60\ngain 2 1 -60\ngain 2 3 -70\ngain 3 2 -120\nnoise 2 -105.0 4.0\n", 1),
    ],
)
def test_pajek_and_tossim_keep_a_one_way_link(text, last):
    assert arriving(read(text).topology) == {"12": 1, "21": 1, "23": last}


@pytest.mark.parametrize(
    "text",
    [
        "digraph { a -> b -> c }",
        "a -> b -> c",
        "Source,Target,Type\na,b,Directed\nb,c,Directed\n",
        graphml(yed_edge("a", "b", "none", "standard") + yed_edge("b", "c", "none", "standard")),
        gexf('<edge source="a" target="b"/><edge source="b" target="c"/>'),
        ",a,b,c\na,0,1,0\nb,0,0,1\nc,0,0,0\n",
    ],
)
def test_a_graph_that_is_only_called_directed_has_two_way_links(text):
    found = read(text)
    assert arriving(found.topology) == {"ab": 1, "ba": 1, "bc": 1, "cb": 1}
    assert found.notes[0] == "directions left out: every link works both ways"


@pytest.mark.parametrize("keys", [("lq", "nlq"), ("link_quality", "neighbor_link_quality")])
def test_olsr_qualities_give_both_directions(keys):
    """In OLSR, a router's link quality is the share of its neighbour's frames that it receives."""
    link = {"source": "a", "target": "b", "properties": dict(zip(keys, (0.9, 0.4), strict=True))}
    found = read(json.dumps({"type": "NetworkGraph", "nodes": [{"id": "a"}, {"id": "b"}], "links": [link]}))
    assert (arriving(found.topology), found.notes) == ({"ab": 0.4, "ba": 0.9}, ())


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("pdr,a,b,c\na,0,0.9,0\nb,0.2,0,0.5\nc,0,0,0\n", {"ab": 0.9, "ba": 0.2, "bc": 0.5}),
        ("PRR,a,b,c\na,,90,\nb,1,,50\nc,,,\n", {"ab": 0.9, "ba": 0.01, "bc": 0.5, "cb": 0.5}),
        ("pdr,a,b,c\na,,0.9,0\nb,0,,0.5\nc,0,0,\n", {"ab": 0.9, "bc": 0.5}),
        ("pdr,a,b,c\na,,0.9,0\nb,-,,0.5\nc,-,0.0,\n", {"ab": 0.9, "ba": 0.9, "bc": 0.5}),
        ("pdr,a,b,c\na,0%,1%,0%\nb,0%,0%,1%\nc,0%,0%,0%\n", {"ab": 0.01, "bc": 0.01}),
        ("pdr,a,b,c\na,,0.9,0\nb,,,0.5\nc,,,\n", {"ab": 0.9, "ba": 0.9, "bc": 0.5, "cb": 0.5}),
    ],
)
def test_a_matrix_of_delivery_ratios_keeps_them(text, expected):
    assert arriving(read(text).topology) == expected


def test_a_matrix_that_mixes_shares_and_percentages_is_refused():
    with pytest.raises(ScenarioError, match="a share among percentages"):
        read("pdr,a,b,c\na,0,0.9,0\nb,50%,0,80%\nc,0,70%,0\n")


def test_a_data_frame_whose_axis_is_named_pdr_keeps_its_ratios():
    frame = pd.DataFrame([[0, 0.9, 0], [0.7, 0, 0.5], [0, 0.6, 0]], [*"abc"], [*"abc"]).rename_axis("pdr")
    run = ringcast.run(topology=frame, protocol="flooding", duration_s=60)
    topology = load_topology(run.report["scenario"]["topology"])
    assert arriving(topology) == {"ab": 0.9, "ba": 0.7, "bc": 0.5, "cb": 0.6}


def test_a_zero_or_a_missing_direction_in_a_freifunk_map_is_only_unreported():
    links = [
        {"source": "a", "target": "b", "source_tq": 0.5, "target_tq": 0},
        {"source": "b", "target": "c", "source_tq": 0, "target_tq": 0},
    ]
    found = read(json.dumps({"directed": True, "nodes": list("abc"), "links": links}))
    assert arriving(found.topology) == {"ab": 0.5, "ba": 0.5, "bc": 1, "cb": 1}


@pytest.mark.parametrize("form", ["json", "graphml", "gml", "netjson"])
def test_written_files_keep_dead_and_unreported_directions_apart(form):
    links, quality = [list(ends) for ends in ("ab", "bc", "cd")], [[0.9, 1e-6], [0.5, 0], [0, 0]]
    nodes = [{"id": node} for node in "abcd"]
    topology = load_topology({"kind": "explicit", "nodes": nodes, "links": links, "quality": quality})
    text = write_network(topology.build(), form)
    assert read(text).topology.quality == topology.quality


EARLY_GML = """graph [
  node [ id 0 label "a" x 0.0 y 0.0 ]
  node [ id 1 label "b" x 5.0 y 0.0 ]
  edge [ source 0 target 1 tq 0.5 tqback 0.0 ]
]"""
EARLY_GRAPHML = """<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
<key id="name" for="node" attr.name="name" attr.type="string"/>
<key id="x" for="node" attr.name="x" attr.type="double"/>
<key id="y" for="node" attr.name="y" attr.type="double"/>
<key id="tq" for="edge" attr.name="tq" attr.type="double"/>
<key id="tq_back" for="edge" attr.name="tq_back" attr.type="double"/>
<graph edgedefault="undirected"><node id="a"/><node id="b"/>
<edge source="a" target="b"><data key="tq">0.5</data><data key="tq_back">0.0</data></edge>
</graph></graphml>"""
EARLY_NETJSON = """{"type": "NetworkGraph", "nodes": [{"id": "a"}, {"id": "b"}],
"links": [{"source": "a", "target": "b", "cost": 1.0, "properties": {"source_tq": 0.5, "target_tq": 0.0}}]}"""


@pytest.mark.parametrize("text", [EARLY_GML, EARLY_GRAPHML, EARLY_NETJSON], ids=["gml", "graphml", "netjson"])
def test_zero_means_unreported_in_the_files_of_early_versions_which_wrote_no_unit(text):
    assert read(text).topology.quality == ((0.5, 0),)


KEYS = (
    '<key id="r" for="node" attr.name="role"><default>router</default></key>'
    '<key id="p" attr.name="tx_dbm"><default>14</default></key>'
    '<key id="q" for="edge" attr.name="pdr"><default>0.5</default></key>'
    '<key id="s" for="edge" attr.name="snr"><default>-3</default></key>'
    '<key id="l" for="edge" attr.name="loss"/>'
)
ATTRIBUTES = (
    '<attributes class="node"><attribute id="0" title="role"><default>router</default></attribute>'
    '<attribute id="1" title="tx_dbm"><default>14</default></attribute></attributes>'
    '<attributes class="edge"><attribute id="0" title="pdr"><default>0.5</default></attribute>'
    '<attribute id="1" title="snr"><default>-3</default></attribute><attribute id="2" title="loss"/></attributes>'
)
EDGES = '<edge source="a" target="b"/><edge source="b" target="c">{}</edge>'


def assert_defaults(topology):
    assert [(v.role, v.tx_dbm) for v in topology.nodes] == [("router", 14), ("router", 14), ("client", 14)]
    assert topology.signals() == {("a", "b"): -3, ("b", "c"): -3}
    assert arriving(topology) == {"ab": 0.5, "bc": 0.75}


@pytest.mark.parametrize(
    "text",
    [
        graphml(EDGES.format('<data key="l">0.25</data>'), KEYS),
        gexf(EDGES.format('<attvalues><attvalue for="2" value="0.25"/></attvalues>'), ATTRIBUTES),
        "digraph { node [role=router, tx_dbm=14]; edge [pdr=0.5, snr=-3]; a -> b; b -> c [loss=0.25]; c [role=client] }",
    ],
)
def test_declared_defaults_apply_where_no_value_is_given(text):
    assert_defaults(read(text).topology)


@pytest.mark.parametrize("name", ["python", "node-link", "gml"])
def test_defaults_that_networkx_has_read_apply_too(name):
    graph = nx.DiGraph([("a", "b", {}), ("b", "c", {"loss": 0.25})])
    graph.graph.update(node_default={"role": "router", "tx_dbm": 14}, edge_default={"pdr": 0.5, "snr": -3})
    graph.nodes["c"]["role"] = "client"
    assert_defaults(READERS[name](graph))


def test_dot_defaults_apply_to_what_their_subgraph_creates_after_them():
    """Source: "Lexical and Semantic Notes" and "Subgraphs and Clusters" in Graphviz's description of DOT."""
    topology = read(
        "strict digraph { a -> b; edge [pdr=0.5]; subgraph s { node [role=router]; edge [pdr=0.2]; b -> c } "
        'c -> d; subgraph s { d -> e } e -> a [pdr=""]; c -> d [pdr=0.9]; d -> e }'
    ).topology
    assert [v.id for v in topology.nodes if v.role] == ["c", "e"]
    assert arriving(topology) == {"ab": 1, "bc": 0.2, "cd": 0.9, "de": 0.2, "ea": 1}


@pytest.mark.parametrize(("sender", "receiver", "share"), [("a", "b", 0.3), ("b", "a", 0)])
def test_a_run_delivers_each_direction_its_share(tmp_path, sender, receiver, share):
    class Shout(ringcast.Protocol):
        def publish(self, p: ringcast.Publication):
            self.all.hear(p)

        @ringcast.message
        def hear(self, sender, p: ringcast.Publication):
            self.deliver(p)

    path, count = tmp_path / "link.dot", 400
    path.write_text("digraph { a -> b [pdr=0.3] }")
    events = [{"t": 0, "do": "subscribe", "node": receiver, "channel": "c"}]
    events += [{"t": 1 + k / 100, "do": "publish", "node": sender, "channel": "c"} for k in range(count)]
    with pytest.warns(UserWarning, match="links that work in one direction only: 1|practically unreachable"):
        run = ringcast.run(topology=path, protocol=Shout, events=events, duration_s=6)
    assert abs(len(run.deliveries) - count * share) <= 4 * (count * share * (1 - share)) ** 0.5


@pytest.mark.parametrize(
    "rows", ["pdr\na,b,0.9\nb,c,0\nc,b,", "pdr\na,b,0.9\nc,b,\nb,c,0", "loss\na,b,0.1\nb,c,1\nc,b,"]
)
def test_a_row_without_a_ratio_follows_its_dead_reverse_direction(rows):
    assert arriving(read(f"source,target,{rows}").topology) == {"ab": 0.9, "ba": 0.9}
