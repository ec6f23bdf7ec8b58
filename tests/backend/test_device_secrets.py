"""Tests that nothing outside the node list of `meshtastic --info` is shown or stored, however the file is used."""

import base64
import gzip
import json
from dataclasses import replace

import pytest

import ringcast
from backend.catalogue import networks
from backend.catalogue.file_formats import RefusedFile
from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.networks.device import Device
from engine.networks.formats.format import Content
from engine.scenario.read_file import all_formats, open_file
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.engine.networks.formats.test_device_evidence import APP, MESHCORE_APP, SECTIONS, printed
from tests.engine.networks.formats.test_node_lists import MESHTASTIC

SECRET = "Zq9Z"
NODES = json.dumps(MESHTASTIC, indent=2)
HEAD = f'Owner: {SECRET} (é)\nMy info: {{ "deviceId": "{SECRET}" }}\n\nNodes in mesh: '
TAIL = f"""

Preferences: {{
  "lora": {{ "usePreset": true, "hopLimit": 5, "overrideFrequency": "{SECRET}" }},
  "security": {{
    "privateKey": "{SECRET}"
  }}
}}

Module preferences: {{ "mqtt": {{ "password": "{SECRET}" }} }}

Channels:
  Index 0: PRIMARY psk=secret {{ "psk": "{SECRET}" }}

Primary channel URL: https://meshtastic.org/e/#{SECRET}
"""
INFO = HEAD + NODES + TAIL
READABLE = {
    "plain": f"$ meshtastic --info\nConnected to radio\n\n{INFO}".encode(),
    **{
        name: INFO.replace("\n", "\r\n").encode(name)
        for name in ("utf-8-sig", "utf-16", "utf-16-be", "cp437")
    },
    "half a character": INFO.encode("utf-16")[:-1],
    "damaged bytes": INFO.encode() + b"\x81\0\xff",
    "coloured": INFO.replace("\n", "\x1b[0m\n\x1b[1;32m").replace(": ", ":\x1b[0m ").encode(),
    "one line": " ".join(INFO.split()).encode(),
    "Markdown": f"```\n{INFO}```".encode(),
    "HTML": f"<pre>{INFO}</pre>".encode(),
    "packed": gzip.compress(INFO.encode()),
    "without the head": (NODES + TAIL).encode(),
    "a heading as a name": INFO.replace('"num": 10', '"shortName": "Nodes in mesh: {", "num": 10').encode(),
    "a key in a node": INFO.replace('"num": 10', f'"psk": "{SECRET}", "num": 10').encode(),
}
REFUSED = {
    "empty list": (HEAD + "{}" + TAIL).encode(),
    "half a list": (HEAD + NODES[:60] + TAIL).encode(),
    "version 1": (HEAD + " {'num': 1}" + TAIL).encode(),
    "twice": (INFO + INFO).encode(),
    "only settings": TAIL.encode("utf-16"),
    "--export-config": f"# start of Meshtastic configure yaml\nchannel_url: {SECRET}\n".encode(),
}
FILES = READABLE | REFUSED


def outcome(function, *args, **options):
    try:
        return repr(function(*args, **options))
    except ScenarioError as error:
        return f"{error!r} {vars(error)} {error.__context__!r}"


def test_the_list_is_read_however_it_was_saved():
    expected = open_file(NODES.encode()).network
    device = Device(radio={"preset": "long-fast"}, hop_limit=5)
    expected = replace(expected, topology=expected.topology.model_copy(update={"device": device}))
    for name, data in READABLE.items():
        file = open_file(data, "info.txt").network
        assert (file.topology, file.notes[1:]) == (expected.topology, expected.notes), name
    for data in REFUSED.values():
        with pytest.raises(ScenarioError, match="of Meshtastic nodes"):
            open_file(data, "info.txt")


def with_secrets(tree):
    """Yield the tree with a secret in one place: in a further field of an object, or instead of a field's value."""
    secrets = SECRET, [SECRET], {SECRET: SECRET}
    yield from (tree | {"psk": secret, "name": tree.get("name", secret)} for secret in secrets)
    for key, value in tree.items():
        is_public = key in ("longName", "role", "name")
        yield from (tree | {key: secret} for secret in secrets[is_public:] if key != "contacts")
        if isinstance(value, dict):
            yield from (tree | {key: changed} for changed in with_secrets(value))


def uploaded(text, *choices):
    """Return everything in the server's reply, which includes the first lines of the file."""
    try:
        return networks.read(text.encode(), "x", 100, 10**6, *choices).model_dump_json()
    except RefusedFile as refusal:
        return f"{refusal!r} {vars(refusal)}"


@pytest.mark.slow
def test_a_secret_in_any_other_field_stays_out_of_the_excerpt_and_the_reply():
    own, *others = SECTIONS["Nodes in mesh"].items()
    sections = SECTIONS | {"Nodes in mesh": dict([own, others[0]])}
    texts = [write(tree) for tree in with_secrets(sections) for write in (printed, json.dumps)]
    for section in ({"private_key": SECRET}, {"channels": [{"name": SECRET, "secret": SECRET}]}):
        texts += [json.dumps(tree | section) for tree in with_secrets(MESHCORE_APP)]
    assert len(texts) > 300
    for text in texts:
        assert SECRET not in outcome(lambda text=text: Content(text.encode(), "x").text) + uploaded(text), (
            text
        )
    private = APP | {"nodes": [node | {"notes": SECRET} for node in APP["nodes"]]}
    assert SECRET not in outcome(open_file, json.dumps(private).encode())


@pytest.mark.parametrize(
    "line",
    [
        "psk: {}",
        "channel_url: {}",
        "security:\n  privateKey: base64:{}",
        "- psk: {}",
        "{{'psk' : {}}}",
        "\tpsk: {}",
    ],
)
def test_a_part_of_the_exported_settings_is_not_quoted(line):
    text = line.format(SECRET) + "\n"
    assert SECRET not in outcome(load_scenario, text) + outcome(open_file, text.encode()) + uploaded(text)


def test_a_graph_may_mention_the_output():
    graph = {"nodes": [{"id": "Nodes in mesh: {", "privateKey": "丢"}], "links": []}
    text = json.dumps(graph, ensure_ascii=False)
    for data in (text.encode("utf-16"), f"// a comment\n{text}".encode()):
        assert open_file(data).network.topology.nodes[0].id == "Nodes in mesh: {"


def test_a_table_may_mention_the_greeting():
    table = b"id,x,y,note\n1,0,0,Connected to radio\n2,1,1,no\n"
    assert len(open_file(table, "nodes.csv").network.topology.nodes) == 2


@pytest.mark.slow
def test_no_option_name_or_truncation_reveals_a_secret():
    options = [{"format": form.name} for form in all_formats()]
    options += [{"filename": f"x{end}"} for end in {end for form in all_formats() for end in form.extensions}]
    options += [
        {"columns": ["source", "target"]},
        {"columns": ["id", "x", "y"]},
        {"header": 1},
        {"channel": 1},
    ]
    for given in options:
        assert SECRET not in outcome(open_file, INFO.encode(), **given), given
    lines = INFO.splitlines()
    for k in range(2, len(lines)):
        for part in (lines[:k], lines[k:], lines[:k] + lines[k + 9 :]):
            assert SECRET not in outcome(open_file, "\n".join(part).encode(), format="adjlist"), part


@pytest.mark.slow
def test_no_command_function_or_route_reveals_a_secret(own_server, tmp_path, tmp_path_factory, capfd, caplog):
    path, http = tmp_path_factory.mktemp("input") / "info.json", own_server().http
    commands = ("topology --to json", "run", "link", "run --topology mesh-17 --mobility")
    for name, data in FILES.items():
        path.write_bytes(data)
        for command in commands:
            main([*command.split(), str(path)])
        shown = [outcome(ringcast.run, path), outcome(ringcast.sweep, path)]
        routes = ("networks", "networks?format=edgelist", "networks?columns=source,target", "sessions")
        shown += [http.post(f"/api/{route}", content=data).text for route in routes]
        shown.append(http.post("/api/mobility", json={"base64": base64.b64encode(data).decode()}).text)
        assert SECRET not in str([shown, capfd.readouterr(), caplog.text]), name
    stored = [file.read_bytes() for file in tmp_path.rglob("*") if file.is_file()]
    assert stored
    assert not any(SECRET.encode() in content for content in stored)


CHANNELS = {"channels": [{"name": SECRET, "secret": SECRET}]}
SETTINGS = {"Preferences": {"security": {"privateKey": SECRET}}}
WITHOUT_EXCERPT = [
    {"private_key": SECRET},
    CHANNELS,
    CHANNELS | {"contacts": []},
    SETTINGS,
    SETTINGS | {"Nodes in mesh:": MESHTASTIC},
    SETTINGS | {"Nodes in mesh": MESHTASTIC, "nodes": 2},
    [SETTINGS | {"Nodes in mesh": MESHTASTIC}],
    [{"private_key": SECRET}],
    {"Module preferences": {"mqtt": {"password": SECRET}}},
    {"Primary channel URL": f"https://meshtastic.org/e/#{SECRET}"},
]


@pytest.mark.parametrize(
    "tree", [*WITHOUT_EXCERPT, CHANNELS | MESHCORE_APP, {"private_key": SECRET} | MESHCORE_APP]
)
def test_a_file_with_secrets_and_without_an_excerpt_is_not_quoted(tree):
    for whole in (json.dumps(tree, indent=1), json.dumps(tree, separators=(",", ":"))):
        for text in (whole, whole[:-1], whole[: whole.index(SECRET) + len(SECRET)]):
            assert SECRET not in uploaded(text), text
            assert SECRET not in outcome(load_scenario, text), text
            assert SECRET not in outcome(read_movements, text.encode(), "x", None), text


def test_a_graph_with_a_secret_is_read_without_a_preview():
    text = json.dumps({"password": SECRET, "nodes": ["a", "b"], "links": [{"source": "a", "target": "b"}]})
    reply = networks.read(text.encode(), "x", 100, 10**6)
    assert (reply.facts.nodes, reply.preview.first_lines) == (2, [])
