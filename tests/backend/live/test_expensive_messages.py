"""Tests that no WebSocket message makes the server's work or memory grow without a limit."""

import json
import tracemalloc
from contextlib import ExitStack
from typing import get_args

import pytest

from backend.live.wire.unions import CLIENT
from tests.backend.support import kind, scenario

LONG, HUGE = "x" * 200, 10**300
KEYS = {f"k{k}": k for k in range(4_000)}
LINES = {"engine/protocols/psvr.py": [HUGE, *range(1_999)]}
ASK = {"type": "ask", "question": LONG, "about": "option", "options": [LONG[k:] for k in range(8)]}
LARGE_CONTENT = {"a": list(range(9_000))}
EXPENSIVE = {
    "hello": [KEYS],
    "ping": [{"ref": 1} | KEYS],
    "more": [{}],
    "speed": [{"value": 100}],
    "until": [{"what": "time", "t": 1e308}],
    "play": [{}],
    "pause": [{}],
    "link": [{}],
    "find": [{"ref": 1, "lines": LINES, "back": True, "from_s": 1e308, "from_events": HUGE}],
    "breakpoints": [{"lines": LINES}],
    "command": [
        {"ref": 1, "event": {"do": "storm", "duration_s": 1e5, "link_flaps_per_s": 100}},
        {"ref": 1, "event": {"do": "storm", "duration_s": 1e3, "joins_per_s": 100}},
        {"ref": 1, "event": {"do": "fail-node", "nodes": ["1"] * 12_000}},
        {"ref": 1, "event": {"do": "publish", "node": "1", "content": LARGE_CONTENT}},
        {"ref": 1, "event": {"do": "fail-node"} | KEYS},
    ],
    "seek": [{"t": 1e308}, {"t": 0.5}],
    "step": [{"what": "event", "back": True}],
    "fork": [{"ref": 1}],
    "undo": [{"ref": 1}],
    "redo": [{"ref": 1}],
    "switch": [{"ref": 1, "branch": HUGE}],
    "rename": [{"branch": HUGE, "name": LONG[:60]}],
    "delete": [{"branch": HUGE}],
    "compare": [
        {"ref": 1, "runs": [{"protocol": {"name": "psvr", "params": KEYS}}]},
        {"ref": 1, "runs": [{"protocol": {"name": "flooding", "params": {"hello_s": 1e-300}}}] * 3},
    ],
    "select": [{"node": "1", "channel": LONG}],
    "show": [
        {"messages": [LONG] * 64},
        {"messages": [], "losses": True, "totals": True, "towards": LONG, "entries": LONG},
    ],
    "preview": [
        {"ref": 1, "node": "1", "content": LARGE_CONTENT},
        {"ref": 1, "fail": ["2"], "move": {"node": "1", "x": 1e308, "y": 1e308}},
    ],
    "point": [{"x": 1e308, "y": 1e308, "node": LONG}],
    "look": [{"box": [1e308] * 4, "selected": [LONG] * 2}],
    "follow": [{"value": False}],
    "lead": [{"session": LONG[:64]}],
    "reopen-poll": [{"poll": LONG, "asked": ASK}],
    "vote": [{"poll": LONG, "voter": LONG, "answer": [LONG], "serial": 2**53 - 1, "ref": 1}],
    "ask": [ASK],
    "close-poll": [{}],
}
"""The fields of each kind of message that ask for the most work or memory."""


def test_each_kind_of_message_has_an_expensive_example():
    assert set(EXPENSIVE) == {get_args(model.model_fields["type"].annotation)[0] for model in CLIENT}


@pytest.mark.slow
@pytest.mark.parametrize("is_owner", [False, True], ids=["watcher", "owner"])
def test_an_expensive_message_needs_little_memory_and_gets_a_short_answer(own_server, is_owner):
    server = own_server(command_burst=10_000)
    session = server.create({"scenario": scenario(), "from_s": 2, "play": False})
    with (
        server.viewer(session) as owner,
        server.viewer(session, owner=is_owner) as sender,
        ExitStack() as stack,
    ):
        assert kind(owner.command(1, do="fail-node", node="3")) == "done"
        before = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
        tracemalloc.start()
        stack.callback(tracemalloc.stop)
        for name, examples in EXPENSIVE.items():
            for fields in examples:
                sender.send(**{"type": name} | fields)
                if name == "preview":
                    sender.until("previewed")
                # The session answers a viewer's requests in order.
                sender.send(type="vote", ref=2, poll="", voter="", answer=[])
                sender.until(lambda m: kind(m) == "voted" and m["ref"] == 2)
                assert tracemalloc.get_traced_memory()[1] < 30e6, name
        assert max(len(json.dumps(error)) for error in sender.all("error")) < 2_000
        if not is_owner:
            assert server.http.get(f"/api/sessions/{session['id']}/scenario").json() == before
        assert kind(owner.command(3, do="fail-node", node="2")) == "done"
