"""Tests the generator of the built-in networks on small, made-up sources."""

import json
from math import dist

import pytest

from engine.networks.data import bake

CITY = {
    "nodes": [
        {"id": 7, "name": "Example Street 1", "x": 51.25, "y": 12.25},
        {"id": 3, "name": "Example Street 2", "x": 51.75, "y": 12.75},
        {"id": 5},
        {"id": 9, "x": 51.25, "y": 12.25},
    ],
    "links": [
        {"source": 3, "target": 5, "source_tq": None},
        {"source": 3, "target": 7, "source_tq": 0.12345, "target_tq": 0.9},
        {"source": 7, "target": 5, "source_tq": 0.5, "target_tq": 1},
        {"source": "ic-0", "target": 7},
        {"source": 9, "target": "ic-0"},
    ],
}
MESH = {
    "nodes": [{"name": name} for name in "ABCDEFGHIJKLMNOPQ"],
    "links": [
        {"source": source, "target": target}
        for source, target in [("0011", "000a"), ("0001", "0002"), ("0002", "0001")]
    ],
}
MOTES = "id,x_m,y_m,z_m\na,1,2,0.5\nb,1,2,1.5\nc,1,6.5,0\nd,1,2,2.5\n"


@pytest.fixture(scope="module")
def baked(tmp_path_factory):
    """The text of each generated file, by the network's name."""
    sources, results = tmp_path_factory.mktemp("sources"), tmp_path_factory.mktemp("results")
    for city in "leipzig", "bremen", "munich":
        (sources / f"freifunk-{city}.json").write_text(json.dumps(CITY))
    (sources / "meshnet-17.json").write_text(json.dumps(MESH))
    (sources / "iotlab-grenoble-m3.csv").write_text(MOTES)
    (sources / "iotlab-lille-m3.csv").write_text("id,x_m,y_m,z_m\né,1,2,3\n", "utf-8")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(bake, "HERE", results)
        bake.main(sources)
    return {path.stem: path.read_text("utf-8") for path in results.iterdir()}


def test_all_built_in_networks_but_the_psvr_examples_are_generated_with_their_committed_fields(baked):
    committed = {x.stem: x.read_text("utf-8") for x in bake.HERE.glob("*.json") if "psvr" not in x.stem}
    assert baked.keys() == committed.keys()
    for name, text in baked.items():
        assert list(json.loads(text)) == list(json.loads(committed[name]))


def test_a_generated_file_has_one_field_on_each_line(baked):
    assert baked["iotlab-lille"] == '{\n"nodes":["é"],\n"x":[1.0],\n"y":[0.0],\n"z":[3.0]\n}\n'


def test_a_city_has_each_links_qualities_in_the_order_of_its_ends_and_no_artificial_links(baked):
    city = json.loads(baked["leipzig"])
    assert city["nodes"] == ["7", "3", "5", "9"]
    assert city["links"] == [[0, 1], [0, 2], [1, 2]]
    assert city["quality"] == [[0.9, 0.123], [0.5, 1], [0, 0]]


def test_a_city_omits_the_real_names_and_coordinates_of_its_routers(baked):
    assert json.loads(baked["leipzig"])["names"] == ["R7", "R3", "R5", "R9"]
    assert not any(private in baked["leipzig"] for private in ("Street", "51.25", "12.25"))


def test_the_components_of_a_city_are_drawn_apart_although_they_share_coordinates(baked):
    city = json.loads(baked["leipzig"])
    *connected, alone = zip(city["x"], city["y"], strict=True)
    assert min(dist(alone, point) for point in connected) > 59.8  # a gap of 1.5 × 40, less the rounding


def test_a_citys_source_has_the_latitude_in_x(tmp_path):
    """The second router is north-west of the first. With the coordinates exchanged, it would be south-east."""
    nodes = [{"id": 0, "x": 51, "y": 13}, {"id": 1, "x": 52, "y": 12}]
    source = tmp_path / "city.json"
    source.write_text(json.dumps({"nodes": nodes, "links": [{"source": 0, "target": 1}]}))
    city = bake.freifunk(source)
    assert city["x"][1] < city["x"][0]
    assert city["y"][1] < city["y"][0]


def test_the_links_of_the_mesh_count_in_hexadecimal_from_one(baked):
    mesh = json.loads(baked["mesh-17"])
    assert [mesh["nodes"][a] + mesh["nodes"][b] for a, b in mesh["links"]] == ["AB", "JQ"]
    assert len(set(zip(mesh["x"], mesh["y"], strict=True))) == 17


def test_stacked_motes_are_drawn_side_by_side_and_the_y_axis_is_reversed(baked):
    assert json.loads(baked["iotlab-grenoble"]) == {
        "nodes": ["a", "b", "c", "d"],
        "x": [1, 1.3, 1, 1.6],
        "y": [4.5, 4.5, 0, 4.5],
        "z": [0.5, 1.5, 0, 2.5],
    }
