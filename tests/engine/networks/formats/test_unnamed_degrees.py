"""Tests that x and y in degrees are never kept as metres, which a share link would carry, and that metres stay."""

import networkx as nx
import pytest

from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.networks.geo_origin import GeoOrigin
from engine.scenario.read_file import open_file

TOWN = [(11.4187, 48.7312), (11.4187, 48.7412), (11.4398, 48.7254), (11.4098, 48.7187)]
FIJI = [(179.9987, -16.8312), (-179.9971, -16.8301), (179.9952, -16.8354)]


def table(points):
    return ("id,x,y\n" + "".join(f"n{k},{x},{y}\n" for k, (x, y) in enumerate(points))).encode()


def graphml(points):
    graph = nx.Graph()
    graph.add_nodes_from((f"n{k}", {"x": float(x), "y": float(y)}) for k, (x, y) in enumerate(points))
    return "\n".join(nx.generate_graphml(graph)).encode()


def positions(file):
    return [(node.x, node.y) for node in open_file(file).network.topology.nodes]


@pytest.mark.parametrize("write", [table, graphml])
@pytest.mark.parametrize("points", [[*TOWN, (12.0543, 48.7365)], [*TOWN, (0, 0)], [*TOWN[:2], (0, 0)], FIJI])
def test_degrees_with_a_distant_or_unplaced_node_are_refused(write, points):
    with pytest.raises(ScenarioError, match="look like degrees"):
        open_file(write(points))


def test_the_names_that_the_refusal_suggests_are_read():
    points = [*TOWN, (12.0543, 48.7365)]
    assert positions(table(points).replace(b"x,y", b"x_m,y_m")) == points
    named = graphml(points).replace(b'name="x"', b'name="longitude"').replace(b'name="y"', b'name="latitude"')
    for file in (table(points).replace(b"x,y", b"longitude,latitude"), named):
        assert open_file(file).network.topology.origin.longitude == pytest.approx((11.4098 + 12.0543) / 2)


@pytest.mark.parametrize("write", [table, graphml])
@pytest.mark.parametrize(
    "points",
    [
        [(0, 0), (49.9, 0), (50, 0), (50.1, 0)],
        [(12.1, 10.2), (12.25, 10.1), (12.2, 10.3), (20, 15)],
        [(11.4187, 48.7312), (31.4187, 8.7412), (61.4398, 28.7254), (0, 0)],
    ],
)
def test_metres_stay_metres(write, points):
    assert positions(write(points)) == points


WALKS = {
    "bonnmotion": "0 11.4187 48.7312 60 11.4187 48.7412\n",
    "cooja": "0 0.0 11.4187 48.7312\n0 60.0 11.4187 48.7412\n",
    "ns2": "$node_(0) set X_ 11.4187\n$node_(0) set Y_ 48.7312\n"
    '$ns_ at 0.0 "$node_(0) setdest 11.4187 48.7412 0.001"\n',
}


@pytest.mark.parametrize("name", WALKS)
def test_degrees_are_refused_in_movement_formats_of_metres(name):
    with pytest.raises(ScenarioError, match="look like degrees"):
        read_movements(WALKS[name].encode(), format=name)


@pytest.mark.parametrize("text", ["0 11.4187 48.7312 60 11.4187 48.7312", "time,id,x,y\n0,a,11.4187,48.7312"])
def test_a_resting_node_near_the_degrees_of_the_origin_is_refused(text):
    with pytest.raises(ScenarioError, match="look like degrees"):
        read_movements(text.encode(), nodes=["a"], origin=GeoOrigin(latitude=48.73, longitude=11.42))


def test_a_slow_node_in_metres_keeps_its_path():
    file = read_movements(b"0 12.5 8.0 100 12.7 8.1", nodes=["a", "b"])
    assert file.mobility.paths == {"a": ((0, 12.5, 8), (100, 12.7, 8.1))}
