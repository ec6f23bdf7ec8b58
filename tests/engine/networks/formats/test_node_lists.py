"""Tests the readers of Meshtastic's nodes, MeshCore's contacts and GeoJSON. All nodes are invented."""

import json

import pytest

from engine.core.errors import ScenarioError
from engine.scenario.read_file import open_file

MESHTASTIC = {
    "!0a": {
        "num": 10,
        "user": {"longName": "Mühle", "role": "ROUTER"},
        "position": {"latitudeI": 501000000, "longitudeI": 86000000, "altitude": 320, "precisionBits": 13},
    },
    "!0b": {"num": 11, "user": {"longName": "Mühle"}, "position": {"latitude": 50.11, "longitude": 8.6}},
    "!0c": {"num": 12, "position": {"latitudeI": 0, "longitudeI": 0, "precisionBits": 32}, "snr": 6.5},
    "!0d": {"num": 13},
}


def read(tree, **options):
    return open_file(json.dumps(tree).encode(), "nodes", **options).network


def described(file):
    """Return each node's id, name and role, and check that the second node is 0.01° north of the first."""
    south, north = file.topology.nodes
    assert (north.x - south.x, south.y - north.y, south.z) == (0, pytest.approx(1112, abs=1), None)
    return [(node.id, node.name, node.role) for node in (south, north)]


def points(*properties, first=(8.6, 50.1, 320)):
    shapes = ("Point", first), ("Point", (8.6, 50.11)), ("LineString", [])
    features = [
        {"type": "Feature", "properties": fields, "geometry": {"type": kind, "coordinates": at}}
        for fields, (kind, at) in zip(properties, shapes, strict=False)
    ]
    return {"features": features, "type": "FeatureCollection"}


def test_meshtastic():
    file = read(MESHTASTIC)
    assert described(file) == [("!0a", "Mühle", "router"), ("!0b", "Mühle", "client")]
    assert file.notes[:3] == (
        "nodes with a coarse position, rounded to cells of up to 5.8 km: 1",
        "altitudes left out, because they are above sea level and not above the ground: 1",
        "values of snr left out, because they describe no link of this network: 1",
    )
    assert file.notes[3].startswith("nodes without a position left out: 2")


def test_meshcore_as_a_list_or_an_object():
    rows = ("a", 1, 50, 8), ("a", 2, 50.1, 8.6), ("b", 3.0, 50.11, 8.6), ("c", [], 0, 0)
    contacts = [
        {"public_key": key * 64, "adv_name": "Hill", "type": kind, "adv_lat": lat, "adv_lon": lon}
        for key, kind, lat, lon in rows
    ]
    for file in map(read, (contacts, dict(enumerate(contacts)))):
        assert described(file) == [("a" * 12, "Hill", "repeater"), ("b" * 12, "Hill", "room")]
        assert file.notes[0].endswith("the same first 12 digits: 1")


def test_geojson_takes_the_first_ids_that_are_unique():
    file = read(points({"id": 1, "Name": "a", "role": "router"}, {"id": 1, "Name": "b", "tx_dbm": "9"}, None))
    assert described(file) == [("a", None, "router"), ("b", None, None)]
    assert (file.topology.nodes[1].tx_dbm, file.notes[0]) == (9, "features that are not points left out: 1")
    assert described(read(points({"id": 7, "name": "a"}, {"id": 8, "name": "b"})))[0] == ("7", "a", None)
    assert described(read(points({"name": "a"}, None))) == [("0", "a", None), ("1", None, None)]


def test_geojson_refuses_a_latitude_beyond_the_pole():
    with pytest.raises(ScenarioError, match="longitude first"):
        read(points({}, first=(37.5, -122.3)))


@pytest.mark.parametrize("name", ["meshtastic", "meshcore", "geojson"])
def test_other_json_is_refused(name):
    for tree in ({}, [], [1], 7, {"features": [3]}, {"!a": {"num": 1, "position": 2}}, points({}, first=4)):
        with pytest.raises(ScenarioError):
            read(tree, format=name)
