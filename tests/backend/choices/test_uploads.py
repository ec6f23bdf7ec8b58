"""Tests what the answer to an upload states for the set-up panel: the roles of a mesh, and the kinds of the notes."""

import json
from copy import deepcopy
from typing import get_args

import pytest

from backend.catalogue.file_formats import RefusedFile
from backend.catalogue.form_words import in_form_words
from backend.choices.proposal import propose
from backend.settings import Settings
from engine.networks.formats import range_offer
from engine.networks.formats.notes import FORMS, NoteKind, kind_of
from engine.scenario.read_file import open_file
from ringcast.inputs.inputs import without_offer
from tests.backend.choices.uploads import uploaded

# These are all values of Config.DeviceConfig.Role. The firmware's FloodingRouter says which roles never withdraw a
# repetition (`roleAllowsCancelingDupe`), and which role never repeats (`isRebroadcaster`).
MESHTASTIC = {
    "CLIENT": None, "CLIENT_MUTE": "mute", "ROUTER": "routers", "ROUTER_CLIENT": None, "REPEATER": "routers",
    "TRACKER": None, "SENSOR": None, "TAK": None, "CLIENT_HIDDEN": None, "LOST_AND_FOUND": None, "TAK_TRACKER": None,
    "ROUTER_LATE": "routers", "CLIENT_BASE": None,
}  # fmt: skip
# MeshCore's types 1 to 4 are companion, repeater, room server and sensor. Only a repeater forwards by default.
MESHCORE = {1: "mute", 2: "routers", 3: "mute", 4: "mute"}
# Other files may have the names of both firmwares. These disagree about sensors, which therefore keep repeating.
ANY = MESHTASTIC | {"companion": "mute", "room": "mute", "gateway": None}


def meshtastic(roles):
    nodes = {
        f"!{k:08x}": {
            "num": k,
            "user": {"role": role},
            "position": {"latitude": 50 + k / 1e3, "longitude": 8},
        }
        for k, role in enumerate(roles)
    }
    return uploaded(json.dumps(nodes), "nodes.json")


def meshcore(types):
    contacts = [
        {"public_key": f"{k}" * 64, "adv_name": "x", "type": k, "adv_lat": 50 + k / 1e3, "adv_lon": 8}
        for k in types
    ]
    return uploaded(json.dumps(contacts), "contacts.json")


def geojson(roles):
    points = [
        {"geometry": {"type": "Point", "coordinates": [8, 50 + k / 1e3]}, "properties": {"role": role}}
        for k, role in enumerate(roles)
    ]
    return uploaded(json.dumps({"type": "FeatureCollection", "features": points}), "nodes.geojson")


def table(roles):
    return uploaded("id,x,y,role\n" + "".join(f"n{k},{k},0,{role}\n" for k, role in enumerate(roles)))


@pytest.mark.parametrize(
    ("read", "expected", "radio"),
    [
        (meshtastic, MESHTASTIC, {"kind": "lora"}),
        (meshcore, MESHCORE, {"kind": "lora", "preset": "meshcore"}),
        (geojson, ANY, None),
        (table, ANY, None),
    ],
)
def test_each_role_of_each_reader_acts_as_in_its_firmware(read, expected, radio):
    file = read(expected)
    assert file["mesh"] == (radio and {"radio": radio, "protocol": "managed-flooding"})
    params = automatic_of(file)
    parameter_of = {
        role: name for name in ("routers", "mute") for role in params.get(f"protocol.params.{name}", ())
    }
    found = [parameter_of.get(f"role:{node['role']}") for node in file["topology"]["nodes"]]
    assert found == list(expected.values())


def automatic_of(file):
    document = {"version": 1, "topology": file["topology"], "protocol": {"name": "managed-flooding"}}
    return propose(document, "other", Settings()).automatic


def graph(node, **more):
    nodes = [{"id": "a", "x": 0, "y": 0, **node}, {"id": "b", "x": 9, "y": 0}]
    return json.dumps({"kind": "explicit", "nodes": nodes, "links": [["a", "b"]], **more})


@pytest.mark.parametrize(
    ("text", "is_mesh"),
    [
        ("source,target,snr\na,b,0\n", True),
        ("source,target,rssi\na,b,-90\n", True),
        ("id,x,y,antenna_height_m\na,0,0,9\nb,5,0,\n", False),
        (graph({"tx_dbm": 20}, unit="m"), False),
        (graph({"tx_dbm": 20}), False),
        (graph({"role": "router"}, unit="m"), False),
        ("id,x,y\na,0,0\nb,5,0\n", False),
        ("source,target\na,b\n", False),
        ("time,id,x,y\n0,a,0,0\n0,b,5,0\n9,a,3,3\n", False),
    ],
)
def test_another_format_describes_a_mesh_only_with_signals(text, is_mesh):
    assert (uploaded(text, "file")["mesh"] is not None) == is_mesh


POSITIONS = "id,x,y,colour\na,0,0,red\nb,5,0,blue\n"
K7 = "datetime,src,dst,channel,mean_rssi,pdr,tx_count\n" + "".join(
    f"2020-01-01 00:00:00,1,2,{channel},-70,0.9,100\n" for channel in (11, 12)
)
FROM_MQTT = '{"!1": {"num": 1, "viaMqtt": true, "position": {"latitude": 47, "longitude": 9}}}'
NOTES = [
    (FROM_MQTT, "“Only active nodes” leaves them out", "inactive-nodes", "file"),
    (POSITIONS, "colour", "remark", None),
    (POSITIONS, "to begin with", "offered-range", "network"),
    (K7, "the list of channels chooses another", "other-channel", "file"),
    ("source,target,share\na,b,0.5\nb,c,0.6\n", "columns “source, target, pdr”", "other-reading", "file"),
    ("source,target,weight\na,b,0\nb,c,7\n", "columns “source, target, state”", "other-reading", "file"),
    ("time,source,target,snr\n0,a,b,3\n5,a,b,4\n", "the format “", "other-reading", "file"),
]


@pytest.mark.parametrize(("text", "words", "kind", "form"), NOTES)
def test_a_note_has_its_kind_and_form_and_names_no_option(text, words, kind, form):
    file = uploaded(text)
    [note] = [note for note in file["file_notes"] if words in note["text"]]
    assert (note["kind"], note["form"]) == (kind, form)
    assert "--" not in note["text"]
    assert file["notes"] == list(open_file(text.encode(), "nodes.csv").network.notes)


def test_every_kind_of_note_has_a_form_and_an_example():
    assert set(get_args(NoteKind)) == FORMS.keys() == {kind for _, _, kind, _ in NOTES}


def test_a_reworded_note_keeps_its_kind_also_in_a_copy(monkeypatch):
    monkeypatch.setattr(range_offer, "OFFER", "the file lists no links")
    remark, offer = notes = deepcopy(open_file(POSITIONS.encode()).network.notes)
    assert offer.startswith("the file lists no links")
    assert (kind_of(offer), without_offer(notes)) == ("offered-range", (remark,))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("JSON; --format list names all", "JSON; the list of formats names all"),
        ("a header; or --format gml", "a header; or the format “GML”"),
        ("--format or --columns", "the choice of the format or the choice of columns"),
        ("x, y; or other --columns", "x, y; or another choice of columns"),
        ("--columns with time and id", "the choice of columns with time and id"),
        ("--columns=-,… after row names", "the choice of columns “-, …” after row names"),
        ("add --header 3", "add 3 as the line of the header"),
        ("the output of meshtastic --info", "the output of meshtastic --info"),
    ],
)
def test_options_become_the_choices_of_a_form(text, expected):
    assert in_form_words(text) == expected


@pytest.mark.parametrize(
    ("text", "words"),
    [("1,2,3\n4,5,6\n7,8,9\n", "one of the readings below"), ("hello", "the list of formats")],
)
def test_a_refusal_has_a_remedy_for_the_command_line_and_for_a_form(text, words):
    with pytest.raises(RefusedFile) as refused:
        uploaded(text, "file")
    body = refused.value.body
    assert "--format" in body.error.allowed
    assert words in body.preview.allowed


def test_a_table_with_only_meshcores_roles_has_mute_sensors():
    file = uploaded("id,x,y,role\na,0,0,companion\nb,5,0,sensor\n", "file")
    assert "role:sensor" in automatic_of(file)["protocol.params.mute"]
