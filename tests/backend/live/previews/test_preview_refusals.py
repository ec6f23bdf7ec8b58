"""Tests that every kind of impossible preview names the field of the request, and what that field allows."""

import re

import pytest

from tests.backend.live.previews.test_previews import FLOOD, paused_at, preview
from tests.backend.support import scenario
from tests.engine.support import publish, subscribe

MOVE = {"node": "1", "x": 0, "y": 0}
FAILED = {"t": 1, "do": "fail-node", "node": "3"}
REMOVED = {"t": 1, "do": "remove-node", "node": "2"}
JOINS = {"t": 50, "do": "add-node", "id": "late", "x": 0, "y": 5, "links": ["0"]}
PAIR = {
    "kind": "explicit",
    "nodes": [{"id": "0", "x": 0, "y": 0}, {"id": "1", "x": 8, "y": 0}],
    "range_m": 10,
}
ABSENT = {"x": "one of: 0, 1", "2": "a node that was not removed", "late": ""}
CLIENTS = {"kind": "zones", "Z": 2, "clients": 2}

# For each run: its changes to a line of five nodes, and the requests with their field and a part of what is allowed.
CASES = {
    "form": (
        {},
        [
            ({"node": ""}, "node", "characters"),
            ({"node": "0", "channel": ""}, "channel", "characters"),
            ({"node": "0", "channel": "c", "content": {"p": 1}}, "content", "either a channel or a content"),
            ({"node": "0", "content": {}}, "content", "attribute"),
            ({"node": "0", "content": {"a": None}}, "content", "number"),
            ({"node": "0", "content": {"a": {}}}, "content", "number"),
            ({"fail": [""]}, "fail[0]", "characters"),
            ({"fail": ["0", ""]}, "fail[1]", "characters"),
            ({"move": MOVE | {"node": ""}}, "move.node", "characters"),
            ({"move": MOVE | {"x": 1e9}}, "move.x", "a number from -1e7 to 1e7"),
            ({"move": MOVE | {"y": -1e9}, "publishes": False}, "move.y", "a number from -1e7 to 1e7"),
        ],
    ),
    "network": (
        {"events": [subscribe("4"), FAILED, REMOVED, JOINS]},
        [
            *(({"node": node}, "node", allowed) for node, allowed in ABSENT.items()),
            *(({"fail": [node]}, "fail[0]", allowed) for node, allowed in ABSENT.items()),
            *(({"move": MOVE | {"node": node}}, "move.node", allowed) for node, allowed in ABSENT.items()),
            ({"node": "3"}, "node", "a node that works"),
            ({"node": "0", "fail": ["0"]}, "node", "a node that works"),
            ({"fail": ["0", "x"]}, "fail", "one of"),
            ({"fail": ["0", "4"]}, "fail", "link"),
            ({"fail": ["0", "0"]}, "fail", ""),
            ({"move": MOVE, "fail": ["x"]}, "fail[0]", "one of"),
            ({"move": MOVE, "fail": ["4"], "node": "x"}, "node", "one of"),
        ],
    ),
    "channels": (
        {"protocol": {"name": "psvr", "params": {"channels": 1}}},
        [
            ({"node": "0", "content": {"p": 1}}, "content", "a channel with protocol psvr"),
            ({"node": "0", "channel": "other"}, "channel", "at most 1 channels"),
        ],
    ),
    "no service": (
        {"protocol": {"name": "token-ring"}, "events": []},
        [({"node": "0"}, "publishes", "another protocol")],
    ),
    "no publisher": (
        {"topology": PAIR, "events": [FAILED | {"node": "1"}, publish("0", 50)]},
        [({"fail": ["0"]}, "node", "a node that works after the failure")],
    ),
    "later event": (
        {"topology": PAIR, "events": [{"t": 50, "do": "remove-link", "link": ["0", "1"]}]},
        [({"move": MOVE | {"x": 100}}, "move", "after 50 s")],
    ),
    "mobile": (
        {
            "topology": PAIR,
            "events": [],
            "mobility": {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 9, "height_m": 9},
        },
        [({"move": MOVE}, "move.node", "a static node")],
    ),
    "clients": (
        {"topology": CLIENTS, "events": [], "protocol": {"name": "spine"}},
        [({"node": "r0-0"}, "node", "a client")],
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("changes", "requests"), CASES.values(), ids=CASES)
def test_a_refused_preview_names_its_field_and_what_is_allowed(server, changes, requests):
    with server.viewer(paused_at(server, 2, scenario(**FLOOD | changes))) as owner:
        for ref, (fields, field, allowed) in enumerate(requests):
            none = preview(owner, ref, **fields)["none"]
            found = re.fullmatch(
                r"There is no preview: (\S+): (.+) \(found .+\); allowed: (.+)\.", none["message"]
            )
            assert found, (fields, none)
            assert (none["reason"], found[1].removesuffix(".a")) == ("refused", field), (fields, none)
            assert allowed in found[3], (fields, none)
            assert none["brief"] == f"There is no preview: {found[2]}."


def test_a_malformed_preview_gets_an_error_with_its_field(server):
    with server.viewer(paused_at(server, 2)) as owner:
        for ref, (fields, field) in enumerate(
            [
                ({"node": 0}, "node"),
                ({"node": "0", "channel": 1}, "channel"),
                ({"node": "0", "content": "c"}, "content"),
                ({"fail": ["0", "1", "2"]}, "fail"),
                ({"move": {"node": "0", "x": 0}}, "move.y"),
                ({"move": MOVE, "publishes": "no"}, "publishes"),
                ({"node": "0", "holds": "yes"}, "holds"),
            ]
        ):
            error = preview(owner, ref, **fields)
            assert (error["type"], error["path"], bool(error["allowed"])) == ("error", field, True), error
