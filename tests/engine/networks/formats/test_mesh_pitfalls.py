"""Tests the distances, notes and errors for common flaws in the files of real meshes. All nodes are invented."""

import json
import math
from dataclasses import replace

import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.scenario.read_file import open_file

NODES = "id,lat,lon,role\ntower,53.463,9.984,router\nforest,53.463,9.926,router\nfarm,53.452,9.945,\n"


def read(text):
    return open_file(text.encode(), "mesh").network


def notes(text):
    return "\n".join(read(text).notes)


def run(folder, **params):
    (file := folder / "nodes.csv").write_text(NODES, "utf-8")
    protocol = {"name": "managed-flooding", "params": params}
    ringcast.run(topology=file, radio={"kind": "lora"}, protocol=protocol, duration_s=1)


@pytest.mark.parametrize("place", ["40.4,-3.7", "9.95,53.46", "56,10", "53.46,-9.95", "-33,151", "90,10"])
def test_a_distant_node_is_named_and_changes_no_local_distance(place):
    file = read(f"{NODES}z,{place},\n")
    tower, forest, *_ = ((node.x, node.y, node.z or 0) for node in file.topology.nodes)
    assert math.dist(tower, forest) == pytest.approx(3840, abs=2)  # by the haversine formula
    assert "nodes over 100 km from most others, whose positions may be wrong: 1 (z)" in file.notes


def test_a_map_with_little_distortion_keeps_its_origin_in_the_middle():
    text = NODES + "z,54,10,\n"
    assert read(text).topology.origin.latitude == (53.452 + 54) / 2
    assert "(z)" not in notes(text)


def test_the_distortion_within_a_distant_group_is_noted():
    assert "distort distances by over 5%: 2 (y" in notes(NODES + "y,40.4,-3.6,\nz,40.4,-3.7,\n")


def test_routers_without_a_position_are_counted():
    assert "routers or repeaters among them: 2" in notes(
        NODES + "a,0,0,ROUTER_LATE\nb,0,0,repeater\nc,0,0,\n"
    )


def test_an_edited_latitude_that_has_no_effect_is_noted():
    position = {"latitudeI": 501000001, "longitudeI": 86000000}
    nodes = {v: {"num": 1, "position": position | {"latitude": x}} for v, x in (("!a", 50.1), ("!b", 50.2))}
    assert "latitudeI or longitudeI differs: 1 (!b)" in notes(json.dumps(nodes))


def test_misnamed_signals_are_noted():
    graph = {"nodes": [{"id": "a"}, {"id": "b"}], "links": [{"source": "a", "target": "b", "snr_db": 3}]}
    assert "exactly snr (dB) or rssi (dBm)" in notes(json.dumps(graph))
    assert "rename snr to rssi): 1" in notes("source,target,snr\na,b,-95\nb,a,-32\n")
    assert "rename" not in notes("source,target,rssi\na,b,-95\n")


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_the_first_remedy_for_partitions_is_the_height(tmp_path):
    with pytest.warns(UserWarning, match="of 3 nodes. Set antenna_height_m"):
        run(tmp_path)


@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize("unknown", ["role:repeter", "x*", "hill"])
def test_an_error_has_the_index_in_the_users_list(tmp_path, unknown):
    with pytest.raises(ScenarioError, match=r"routers\[1\]"):
        run(tmp_path, routers=["role:router", unknown])


def test_the_export_of_meshcores_app_gives_its_contacts_and_none_of_its_secrets():
    places = {"ab": (2, 42.5, -71.1), "cd": (1, 42.6, -71.2), "ef": (3, 0.0, 0.0)}
    library, app = [], []
    for name, (kind, north, east) in places.items():
        both = {"public_key": 32 * name, "type": kind}
        library.append(both | {"adv_name": name, "adv_lat": north, "adv_lon": east})
        app.append(both | {"name": name, "latitude": str(north), "longitude": str(east)})
    found = read(json.dumps({"private_key": "hush", "channels": [{"secret": "hush"}], "contacts": app}))
    expected = read(json.dumps(library))
    assert found == replace(expected, notes=(found.notes[0], *expected.notes))
    assert [(x.id, x.role) for x in found.topology.nodes] == [(6 * "ab", "repeater"), (6 * "cd", "companion")]
    assert "hush" not in repr(found)


@pytest.mark.parametrize("indent", [None, 1])
def test_no_truncated_export_of_meshcores_app_is_quoted(indent):
    export = {"channels": [{"secret": "9f8e" * 2}], "private_key": "9f8e" * 2, "contacts": []}
    text = json.dumps(export, indent=indent)
    for end in range(text.index("9f8e"), len(text) + 1):
        with pytest.raises(ScenarioError) as refused:
            read(text[:end])
        assert "9f" not in str(refused.value)
