"""Tests that every graph format reads the delivery ratios of its edges, and refuses invalid ratios."""

import json

import networkx as nx
import pytest

from engine.core.errors import ScenarioError
from engine.networks.topology import load_topology
from engine.networks.weak_links import NEVER
from engine.scenario.read_file import open_file
from ringcast._graphs import as_topology
from ringcast._labels import Labels


def from_text(write):
    return lambda graph: open_file("\n".join(write(graph)).encode(), "x").network.topology


READERS = {
    "graphml": from_text(nx.generate_graphml),
    "gml": from_text(nx.generate_gml),
    "gexf": from_text(nx.generate_gexf),
    "json": from_text(lambda graph: [json.dumps(nx.node_link_data(graph, edges="links"))]),
    "python": lambda graph: load_topology(as_topology(graph, Labels(), "topology")),
}
each_reader = pytest.mark.parametrize("read", READERS.values(), ids=READERS)


def qualities(topology):
    return dict(zip(map("".join, topology.links), topology.quality, strict=True))


@each_reader
@pytest.mark.parametrize(
    "attributes",
    [{"pdr": 0.2}, {"PRR": "20 %"}, {"loss": 0.8}, {"loss_percent": 80}, {"loss": 70, "pdr": 0.2}],
)
def test_an_edge_has_its_ratio_in_both_directions(read, attributes):
    assert qualities(read(nx.Graph([("a", "b", attributes), ("b", "c", {})]))) == {
        "ab": (0.2, 0.2),
        "bc": (0, 0),
    }


@each_reader
def test_directions_differ_and_a_dead_link_is_left_out(read):
    graph = nx.DiGraph()
    ratios = {"ab": 0.9, "ba": 0.1, "bc": 0.5, "cb": 0.0, "cd": 0.0, "dc": 0.0}
    graph.add_edges_from((*ends, {"pdr": ratio}) for ends, ratio in ratios.items())
    assert qualities(read(graph)) == {"ab": (0.9, 0.1), "bc": (0.5, NEVER)}


@each_reader
@pytest.mark.parametrize(
    "attributes", [{"pdr": "timeout"}, {"pdr": "n/a"}, {"pdr": -1}, {"pdr": "120%"}, {"loss": 5}]
)
def test_an_invalid_ratio_is_refused(read, attributes):
    with pytest.raises(ScenarioError, match=f"{next(iter(attributes))}: not a delivery ratio"):
        read(nx.Graph([("a", "b", attributes)]))


@pytest.mark.parametrize("name", ["graphml", "gml", "json"])
@pytest.mark.parametrize("value", ["timeout", -1])
def test_an_invalid_transmit_quality_is_refused(name, value):
    with pytest.raises(ScenarioError, match=r"not a (quality|number)"):
        READERS[name](nx.Graph([("a", "b", {"tq": value})]))


@pytest.mark.parametrize(
    "text",
    [
        "src,dst,pdr\na,b,0.2\nb,c,timeout\nc,d,0.9\n",
        "src,dst,pdr\na,b,timeout\nb,c,timeout\nc,d,0.9\n",
        "tx,rx,pdr\na,b,0.2\nb,c,-1\nc,d,0.9\n",
        "src,dst,quality\na,b,0.2\nb,c,timeout\nc,d,0.9\n",
        "src,dst,loss\na,b,5\nb,c,20\nc,d,0\n",
        "src,dst,pdr_ab,pdr_ba\na,b,0.2,0.3\nb,c,0.5,timeout\nc,d,1,1\n",
        "src,dst,sent,received\na,b,10,4\nb,c,10,12\nc,d,10,9\n",
    ],
)
def test_a_table_with_an_invalid_ratio_is_refused_until_its_column_is_ignored(text):
    with pytest.raises(ScenarioError, match="to ignore the column") as caught:
        open_file(text.encode(), "links.csv")
    columns = caught.value.allowed.partition("--columns=")[2].split()[0].split(",")
    topology = open_file(text.encode(), "links.csv", columns=columns).network.topology
    assert (len(topology.links), topology.quality is None) == (3, "pdr" not in columns)


@pytest.mark.parametrize("role", ["pdr", "loss"])
def test_an_invalid_ratio_is_refused_in_a_chosen_column_and_in_a_trace(role):
    with pytest.raises(ScenarioError, match="line 2: not a delivery ratio"):
        open_file(b"a,b,0\nb,c,timeout\nc,d,0.5\n", "links.csv", columns=["source", "target", role])
    with pytest.raises(ScenarioError, match="line 3: not a delivery ratio"):
        open_file(f"time,src,dst,{role}\n0,a,b,0\n5,a,b,timeout\n9,a,b,0.5\n".encode(), "links.csv")
