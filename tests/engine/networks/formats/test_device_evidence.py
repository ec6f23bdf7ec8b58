"""Tests what the readers keep about the device that made a node list, and what they doubt. All nodes are invented."""

import json
from contextlib import suppress

import pytest

from engine.core.errors import ScenarioError
from engine.networks.explicit import to_explicit
from engine.networks.formats.json_shapes import _WRAPPERS
from engine.networks.topology import load_topology
from engine.scenario.read_file import open_file

NOW, DAY = 1_790_000_000, 86_400


def node(number, **fields):
    position = {"latitudeI": 471_012_003 + 90_000 * number, "longitudeI": 93_121_000}
    return {
        "num": number,
        "user": {"longName": f"N{number}"},
        "position": position,
        "lastHeard": NOW,
    } | fields


def by_id(*nodes):
    return {f"!{entry['num']:02x}": entry for entry in nodes}


NODES = by_id(
    node(1, hopsAway=0, deviceMetrics={"channelUtilization": 9.5}),
    node(2, hopsAway=0, snr=6.25, viaMqtt=False, deviceMetrics={"channelUtilization": 40}),
    node(3, hopsAway=0),
    node(4, hopsAway=1, snr=6.0),
    node(5, snr=6.0),
    node(6, hopsAway=0, snr=6.0, viaMqtt=True),
    node(7, hopsAway=0, snr=-4.5, lastHeard=NOW - 180 * DAY),
    node(8, hopsAway=0, snr=1.0, position={}, viaMqtt=False, lastHeard=NOW - 180 * DAY),
)
LORA = {"usePreset": True, "modemPreset": "MEDIUM_FAST", "region": "EU_868", "hopLimit": 5, "txPower": 19}
LORA |= {"bandwidth": 0, "spreadFactor": 0, "codingRate": 0}
SECTIONS = {"My info": {"myNodeNum": 1}, "Nodes in mesh": NODES, "Preferences": {"lora": LORA}}
APP = {
    "schemaVersion": 1,
    "myNodeNum": 1,
    "nodes": [
        entry
        | {"id": key, "role": "CLIENT", "user": None, **entry["user"]}
        | {"position": {axis[:-1]: value * 1e-7 for axis, value in entry["position"].items()}}
        for key, entry in NODES.items()
    ],
}
MESHCORE_APP = {
    "name": "Home",
    "public_key": "a1" * 32,
    "radio_settings": {"bandwidth": 250_000, "spreading_factor": 11, "coding_rate": 5, "tx_power": 20},
    "position_settings": {"latitude": "47.1012", "longitude": "9.3121"},
    "contacts": [
        {"type": 2, "name": "Tower", "public_key": "b2" * 32, "latitude": "47.2", "longitude": "9.3"}
    ],
}


def printed(sections):
    return "Connected to radio\n\n" + "\n".join(
        f"{k}: {json.dumps(x, indent=2)}" for k, x in sections.items()
    )


def read(tree, write=json.dumps, **options):
    return open_file(write(tree).encode(), "nodes", **options).network


def device(file):
    return file.topology.model_dump(mode="json").get("device")


def notes(file, word):
    return [note for note in file.notes if word in note]


def ids(file):
    return [node.id for node in file.topology.nodes]


def test_the_device_has_its_direct_neighbours_and_settings_and_changes_nothing_else():
    measured = {"node": "!01", "heard": {"!02": 6.25, "!03": None, "!07": -4.5}, "channel_utilisation": 0.095}
    bare = read(NODES)
    for file in (read(SECTIONS, printed), read(SECTIONS)):
        assert device(file) == measured | {"radio": {"preset": "medium-fast", "tx_dbm": 19}, "hop_limit": 5}
        assert file.topology.model_copy(update={"device": bare.topology.device}) == bare.topology
        assert notes(file, "values of snr")[0].endswith(": 4")
        stored = load_topology(file.topology.model_dump(mode="json"))
        assert to_explicit(stored.build()).device == file.topology.device
    assert device(read(APP)) == measured


def test_no_owner_is_guessed():
    assert device(read(NODES)) == {}
    assert "does not say which node is the device" in notes(read(NODES), "heard directly: 4")[0]
    assert "node" not in device(read(SECTIONS | {"My info": {"myNodeNum": 99}}))
    unplaced = read(SECTIONS | {"My info": {"myNodeNum": 8}})
    assert device(unplaced).keys() == {"radio", "hop_limit"}
    assert notes(unplaced, "own node has no position")


def test_a_stored_device_is_validated_but_may_name_removed_nodes():
    def load(**fields):
        return load_topology({"kind": "explicit", "nodes": [{"id": "a"}], "device": fields}).device

    kept = load(node="a", heard={"b": 1, "c": None})
    assert [kept.heard_among(x) for x in ({"a", "c"}, {"b", "c"})] == [{"c": None}, {}]
    wrong = [{"heard": {"b": 1}}, {"node": "a", "heard": {"a": 1}}, {"node": "a", "heard": {"b": 42}}]
    wrong += [{"channel_utilisation": 9.5}, {"hop_limit": 8}, {"radio": {"preset": "x"}}, {"psk": "x"}]
    for fields in wrong:
        with pytest.raises(ScenarioError, match="device"):
            load(**fields)


CUSTOM = {"bandwidth": 62, "spreadFactor": 7, "codingRate": 6}


@pytest.mark.parametrize(
    ("lora", "radio", "note"),
    [
        ({"usePreset": True}, {"preset": "long-fast"}, None),
        ({"usePreset": True, "txPower": 0} | CUSTOM, {"preset": "long-fast", "coding_rate": 6}, None),
        ({"usePreset": True, "modemPreset": "LONG_SLOW"} | CUSTOM, {"preset": "long-slow"}, None),
        (CUSTOM, {"spreading_factor": 7, "bandwidth_hz": 62_500, "coding_rate": 6}, None),
        ({"usePreset": True, "txPower": 30}, {"preset": "long-fast"}, "30 dBm was left out"),
        (CUSTOM | {"spreadFactor": 5, "txPower": 22}, {"tx_dbm": 22}, "modulation was left out"),
        ({"usePreset": True, "modemPreset": "VERY_LONG_SLOW"}, None, "modulation was left out"),
        ({"usePreset": True, "modemPreset": 17}, None, "modulation was left out"),
        ({"usePreset": True, "region": "LORA_24"}, None, "modulation was left out"),
    ],
)
def test_the_settings_are_those_that_the_firmware_applies(lora, radio, note):
    file = read(SECTIONS | {"Preferences": {"lora": lora | {"hopLimit": 0}}}, printed)
    assert (device(file).get("radio"), device(file)["hop_limit"]) == (radio, 0)
    assert [note in found for found in notes(file, "the device's")] == [True] * bool(note)


def test_meshcores_export_gives_its_radio_and_names_its_position():
    file = read(MESHCORE_APP)
    modulation = {"preset": "meshcore", "spreading_factor": 11, "bandwidth_hz": 250_000, "coding_rate": 5}
    assert (device(file), ids(file)) == ({"radio": modulation | {"tx_dbm": 20}}, ["b2" * 6])
    texts = {key: str(value) for key, value in MESHCORE_APP["radio_settings"].items()}
    assert device(read(MESHCORE_APP | {"radio_settings": texts, "private_key": "k"})) == device(file)
    assert notes(file, "47.10120, 9.31210 was left out")
    own = {"public_key": "a1" * 32, "name": "Home", "latitude": 47.1, "longitude": 9.3, "type": 1}
    file = read(MESHCORE_APP | {"contacts": [*MESHCORE_APP["contacts"], own]})
    assert (device(file)["node"], notes(file, "exporting")) == ("a1" * 6, [])


def test_the_android_export_gives_the_general_readers_nodes_with_their_names():
    export = APP | {"nodes": [APP["nodes"][0] | {"antenna_height_m": 12}, *APP["nodes"][1:]]}
    nodes, general = read(export).topology.nodes, read(export, format="netjson").topology.nodes
    assert nodes == tuple(x.model_copy(update={"name": f"N{k}"}) for k, x in enumerate(general, 1))
    assert read(export | {"links": [["!01", "!02"]]}).topology.links == (("!01", "!02"),)


def rounded(value, bits):
    """The firmware's `truncateCoordinate`."""
    unsigned = (value & 0xFFFFFFFF << 32 - bits & 0xFFFFFFFF) + (1 << 31 - bits)
    return unsigned - (unsigned >> 31 << 32)


@pytest.mark.parametrize("sign", [1, -1])
def test_rounded_positions_are_recognised_in_integers_and_in_degrees(sign):
    def coarse(north, east):
        positions = (
            {"latitudeI": north, "longitudeI": east},
            {"latitude": north * 1e-7, "longitude": east * 1e-7},
        )
        found, in_degrees = (notes(read(by_id(node(1, position=x))), "coarse") for x in positions)
        assert found == in_degrees
        return "".join(found)

    north, east = sign * 471_012_003, sign * 1_223_121_000
    for bits, size in ((10, "46.6"), (13, "5.8"), (14, "2.9"), (16, "0.7")):
        assert coarse(rounded(north, bits), rounded(east, bits)).endswith(f"up to {size} km: 1")
    exact = [(rounded(north, 17), rounded(east, 17)), (rounded(north, 13), east), (0, rounded(east, 13))]
    exact += [(rounded(north, 13), rounded(east, 14)), (sign * 640_000_000, sign * 640_000_000)]
    assert not any(coarse(*position) for position in exact)


def test_one_option_leaves_out_the_nodes_that_the_notes_name():
    everything = read(SECTIONS)
    assert [note.partition(": ")[2] for note in notes(everything, "may not be on the air")] == [
        f"1 ({name}); --active-only leaves them out" for name in ("N6", "N7")
    ]
    for tree, write in ((SECTIONS, printed), (APP, json.dumps), (APP, lambda x: f"// a\n{json.dumps(x)}")):
        file = read(tree, write, active_only=True)
        assert ids(file) == ["!01", "!02", "!03", "!04", "!05"]
        assert (list(device(file)["heard"]), len(notes(file, "nodes left out, because"))) == (
            ["!02", "!03"],
            2,
        )
    with pytest.raises(ScenarioError, match="no active node has a position"):
        read(by_id(node(1, viaMqtt=True)), active_only=True)
    with pytest.raises(ScenarioError, match="only with a Meshtastic node list"):
        read(MESHCORE_APP, active_only=True)


@pytest.mark.parametrize(
    ("days", "silent"),
    [
        ([0, -7, -7.001], ["!03"]),
        ([0, -30, -30], ["!02", "!03"]),
        ([-30, 0, -1], []),  # the device itself stays
        ([None, 0, None, -8], ["!04"]),
        ([0, -NOW / DAY + 1, -NOW / DAY], []),  # a clock that was not set
        ([0, 3000, 3000, -1, -8], ["!05"]),
        ([None, 3000, 0, -1, -8], ["!05"]),
        ([3000, 0, -1, -8], ["!04"]),
        ([0, 10**9, -1], []),
    ],
)
def test_silence_counts_from_the_latest_plausible_time(days, silent):
    nodes = by_id(*(node(k, lastHeard=None if x is None else NOW + x * DAY) for k, x in enumerate(days, 1)))
    kept = ids(read(SECTIONS | {"Nodes in mesh": nodes}, active_only=True))
    assert sorted(nodes.keys() - kept) == silent


def with_value(tree, value):
    """Yield the tree with this value instead of each of its numbers and texts in turn."""
    if not isinstance(tree, dict | list):
        yield value
    for key in tree if isinstance(tree, dict) else range(len(tree)) if isinstance(tree, list) else ():
        for changed in with_value(tree[key], value):
            copy = tree.copy()
            copy[key] = changed
            yield copy


@pytest.mark.slow
def test_no_value_in_any_field_causes_an_internal_error():
    small = SECTIONS | {"Nodes in mesh": dict(list(NODES.items())[:2])}
    point = {"properties": {"tx_dbm": 1}, "geometry": {"type": "Point", "coordinates": [9, 47, 1]}}
    trees = [
        small,
        small | {"Preferences": {"lora": CUSTOM}},
        APP | {"nodes": APP["nodes"][:2]},
        MESHCORE_APP,
    ]
    trees += [small["Nodes in mesh"], {"type": "FeatureCollection", "features": [point]}]
    trees += [{"nodes": [{"id": 1, "position": [47.1, 9.1]}, {"id": 2, "lat": 47.1, "lon": 9.2}]}]
    opened = []
    for value in (10**400, -(10**400), 1e308, float("nan"), -1, 2.5, True, None, [], {}, "1e999"):
        for tree in (changed for whole in trees for changed in with_value(whole, value)):
            with suppress(ScenarioError):
                opened.append(read(tree).topology)
    assert len(opened) > 1000
    assert all(load_topology(x.model_dump(mode="json")).device == x.device for x in opened)


@pytest.mark.parametrize(
    "write",
    [
        lambda north, east: {"lat": north, "lon": east},
        lambda north, east: {"location": {"latitude": north, "longitude": east}},
        lambda north, east: {"geo": [north, east]},
        lambda north, east: {"x": north or None, "y": east or None},
        lambda north, east: {"pos": [north, east] if north else None},
    ],
)
def test_attributes_that_place_other_nodes_are_not_called_left_out(write):
    places = (47.1, 9.31), (47.11, 9.32), (0, 0)
    file = read({"nodes": [{"id": k, "colour": 1} | write(*place) for k, place in enumerate(places)]})
    assert (ids(file), notes(file, "attributes")) == (["0", "1"], ["attributes of nodes left out: colour"])


@pytest.mark.parametrize(
    "placed",
    [
        lambda k: {"position": {"lat": 47 + k / 100, "lon": 9}},
        lambda k: {"position": {"Latitude": 47 + k / 100, "Longitude": 9}},
        lambda k: {"position": [100 * k, 0]},
        lambda k: {"position": f"{100 * k},0"},
        lambda k: {"coordinates": [100 * k, 0]},
        lambda k: {"geo": {"lat": 47 + k / 100, "lon": 9}},
    ],
)
def test_an_export_of_the_app_with_other_coordinates_is_a_graph(placed):
    file = read({"schemaVersion": 1, "nodes": [{"num": k, "id": f"!{k}"} | placed(k) for k in (1, 2)]})
    assert (file.format, len(file.topology.nodes)) == ("node-link", 2)


@pytest.mark.parametrize(
    "more",
    [{"Nodes in mesh": 2}, SECTIONS, {"contacts": [], "private_key": "x"}],
    ids=["count", "info", "key"],
)
def test_another_format_may_have_the_keys_of_a_devices_export(more):
    graph = {"nodes": ["a", "b"], "links": [{"source": "a", "target": "b"}]}
    points = [{"geometry": {"type": "Point", "coordinates": [9, 47 + k / 100]}} for k in (1, 2)]
    trees = [graph, *({key: graph} for key in _WRAPPERS), {"type": "FeatureCollection", "features": points}]
    for tree in trees:
        assert read(more | tree).topology == read(tree).topology


@pytest.mark.parametrize(
    "comment",
    ['{"Nodes in mesh": 3}', '"contacts"', "Route traced", "│ N │ User │", "Sending traceroute request to b"],
)
def test_a_comment_in_a_table_may_look_like_a_mark(comment):
    assert len(read(f"# {comment}\nsource,target\na,b\nb,c\n", str).topology.links) == 2
