"""Tests that nothing outside the node list of `meshtastic --info` is shown or stored, however the file is used."""

import base64
import gzip
import json

import pytest

import ringcast
from backend.cli import main
from engine.core.errors import ScenarioError
from engine.scenario.read_file import all_formats, open_file
from tests.engine.networks.test_node_lists import MESHTASTIC

SECRET = "Zq9Z"
NODES = json.dumps(MESHTASTIC, indent=2)
HEAD = f'Owner: {SECRET} (é)\nMy info: {{ "deviceId": "{SECRET}" }}\n\nNodes in mesh: '
TAIL = f"""

Preferences: {{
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
    for name, data in READABLE.items():
        file = open_file(data, "info.txt").network
        assert (file.topology, file.notes[1:]) == (expected.topology, expected.notes), name
    for data in REFUSED.values():
        with pytest.raises(ScenarioError, match="of Meshtastic nodes"):
            open_file(data, "info.txt")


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
