"""Tests what the debugger, the inspector, the trace and Why? show of a protocol in ordinary Python.

The expected values are worked out from the scenario, independently of the code.
"""

import json
from collections import deque
from dataclasses import dataclass
from enum import Enum
from typing import NamedTuple

import pytest

from engine.core.trace import SEND, as_json
from engine.core.value_text import json_of, text_of
from engine.plugins import load
from engine.plugins.starting_point import copy_of, plain_template
from engine.registry import BUILT_IN, add, describe
from engine.run import views
from engine.run.code.files import Files
from engine.run.code.search import Position, Search, Target
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from engine.run.why.origin import facts, in_words, origin
from tests.engine.run.code.test_code import next_call, played, traced, values

pytestmark = pytest.mark.usefixtures("own_registry")

BATCHER = """from ringcast import NodeId, Protocol, Publication, message

class Trickle:
    def __init__(self): self.heard = 0

class Batcher(Protocol):
    def start(self):
        self.seen, self.queue, self.by = set(range(1000, 2000)), [], {}
        self.trickle, self.alarm = Trickle(), self.after(50, self.flush, "late")

    def subscribe(self, channel):
        self.channel = channel

    def publish(self, p):
        self.take(self.id, p)

    def take(self, sender, p):
        self.seen.add(p.id)
        self.by[p.id] = sender
        self.queue.append(p)
        if len(self.queue) == 1:
            self.after(1, self.flush, "due")

    def flush(self, reason):
        self.alarm.cancel()
        self.all.batch(self.queue, self.id)
        self.queue = []

    @message
    def batch(self, sender, publications: list[Publication], via: NodeId):
        self.trickle.heard += 1
        for p in publications:
            if p.id not in self.seen:
                self.deliver(p)
                self.take(sender, p)
"""
# A sends both publications at 3 s. B gets them at 3.5 s and sends them at 4.5 s, and C gets them at 5 s.
LINE = {
    "version": 1,
    "topology": {
        "kind": "explicit",
        "nodes": [{"id": name.lower(), "name": name, "x": 20 * k, "y": 0} for k, name in enumerate("ABC")],
        "range_m": 25,
    },
    "radio": {"kind": "ideal", "delay_s": 0.5},
    "protocol": {"name": "batcher"},
    "events": [
        {"t": 1, "do": "subscribe", "node": "c", "channel": "news"},
        {"t": 2, "do": "publish", "node": "a", "channel": "news"},
        {"t": 2.25, "do": "publish", "node": "a", "channel": "news"},
    ],
    "duration_s": 100,
}


def loaded(text=BATCHER):
    """Load and register a plug-in with this source, and return its protocol."""
    return add(load.from_source("mine.py", text, BUILT_IN.values()))[-1]


def line_of(words):
    """Return the number of the only line of BATCHER that contains these words."""
    (number,) = (k for k, line in enumerate(BATCHER.split("\n"), 1) if words in line)
    return number


def changes(call):
    """Return the old and the new value of each variable that a traced call has changed."""
    return {change["name"]: (change["old"], change["new"]) for change in call["changes"]}


def from_start(run):
    """Return a function that restarts this run from time 0, as the debugger's searches need."""
    return lambda _: Run(run.scenario, judged=False)


def test_the_code_view_shows_only_the_plug_in_file_and_the_built_in_layers():
    spec = loaded()
    first, *others = Files(spec).texts
    assert (first, [file for file in others if not file.startswith("engine/layers/")]) == ("mine.py", [])
    assert [m["fields"] for m in describe(spec)["messages"] if m["name"] == "BATCH"] == [
        ["publications", "via"]
    ]
    assert describe(spec)["corruptible"] is False
    assert describe(loaded(BATCHER.replace("Batcher", "Other") + "    def corrupt(self): pass"))[
        "corruptible"
    ]


def test_the_debugger_shows_start_and_subscribe_as_calls_of_their_methods():
    loaded()
    call = next_call(Run(played(LINE, 0).scenario, judged=False))
    assert (call["cause"], call["rule"]["function"]) == ("start", "start")
    assert changes(call)["self.trickle"] == ("not set", "Trickle(heard=0)")

    (call,) = traced(played(LINE, 1))["calls"]
    assert (call["cause"], call["rule"]["function"]) == ("command", "subscribe")
    assert changes(call) == {"self.channel": ("not set", "0"), "self.subscriptions": ("set()", "{news}")}


def test_the_debugger_shows_the_call_of_a_timer_and_what_it_sends_and_cancels():
    loaded()
    call = next_call(played(LINE, 2.9))
    assert (call["cause"], *values(call["message"])) == ("timer", "self.flush", "reason='due'")
    assert call["rule"] == {"file": "mine.py", "function": "flush", "line": line_of("def flush")}
    assert call["lines"] == [{"file": "mine.py", "lines": [line_of("def flush") + k for k in (1, 2, 3)]}]
    (sent,) = call["outputs"]
    assert (sent["how"], sent["place"]["line"]) == ("broadcast", line_of("self.all.batch"))
    assert values(sent["message"]) == ("BATCH", "publications=[p1, p2]", "via=A")
    assert changes(call).keys() == {"self.queue", "self.alarm", "timer 1"}
    assert (changes(call)["self.queue"], changes(call)["timer 1"]) == (
        ("[p1, p2]", "[]"),
        ("pending", "cancelled"),
    )


def test_the_debugger_lists_each_attribute_that_a_handler_changes_even_if_shown_truncated():
    loaded()
    call = next_call(played(LINE, 3.4))
    assert (call["node"], call["sender"], call["rule"]["function"], call["neighbours"]) == (
        "b",
        "a",
        "batch",
        [],
    )
    found = changes(call)
    assert found.pop("self.seen")[1].endswith(" more}")
    assert found == {
        "self.queue": ("[]", "[p1, p2]"),
        "self.by[1]": ("not set", "A"),
        "self.by[2]": ("not set", "A"),
        "self.trickle.heard": ("0", "1"),
    }
    assert call["changes"][0]["label"] == "added 1, 2"
    (timer,) = call["outputs"]
    assert (timer["how"], timer["place"]["line"]) == ("timer", line_of("self.after(1"))
    attributes, timers = call["tables"]
    assert {"label": "self.by", "cells": [{"value": "{1: A, 2: A}", "old": "{}"}]} in attributes["rows"]
    assert [[cell["value"] for cell in row["cells"]] for row in timers["rows"]] == [
        ["at 4.500 s", "self.flush('due')"],
        ["at 50.000 s", "self.flush('late')"],
    ]


def test_the_debugger_shows_no_call_when_a_cancelled_timer_comes_due():
    loaded()
    run = played(LINE, 49)
    assert run.step_event()
    assert (run.now, traced(run)["calls"]) == (50, [])


@pytest.mark.parametrize(
    ("words", "t"), [("self.deliver(p)", 3.5), ("self.alarm.cancel", 3), ("self.channel =", 1)]
)
def test_a_breakpoint_in_a_method_of_a_protocol_class_stops_the_run_when_it_is_reached(words, t):
    spec, run = loaded(), played(LINE, 0)
    search = Search(from_start(run), Files(spec), Target({"mine.py": [line_of(words)]}), lambda: False)
    assert search.forwards(Position(0, run.events), 10).hit.t == t


def test_the_inspector_lists_attributes_and_timers_and_a_crash_ends_the_timers():
    def shown(document):
        (layer,) = views.inspect(played(document, 2.5).simulation, 0)["layers"]
        return {fact["label"]: fact["value"] for fact in layer["facts"]}

    loaded()
    found = shown(LINE)
    seen = found.pop("self.seen").strip("{}").split(", ")
    assert (seen[:3], seen[-1]) == (["1", "2", "1000"], f"… {1002 - len(seen) + 1} more")
    assert found == {
        "self.queue": "[p1, p2]",
        "self.by": "{1: A, 2: A}",
        "self.trickle": "Trickle(heard=0)",
        "self.alarm": "<timer for flush>",
        "Timer 2": "self.flush('due') at 3.000 s",
        "Timer 1": "self.flush('late') at 50.000 s",
    }
    failed = shown(LINE | {"events": [*LINE["events"], {"t": 2.4, "do": "fail-node", "node": "a"}]})
    assert [label for label in failed if "Timer" in label] == []


def test_the_trace_lists_the_arguments_of_a_message_by_name():
    loaded()
    run = Run(played(LINE, 0).scenario, trace="all")
    run.advance(3.1)
    names = [m.name for m in run.protocol.messages]
    (sent,) = (as_json(record, run.network.ids, names) for record in run.drain() if record[0] == SEND)
    publications = [{"id": k, "channel": 0, "publisher": "a"} for k in (1, 2)]
    assert json.loads(json.dumps(sent))["fields"] == {"publications": publications, "via": "a"}


@pytest.mark.parametrize("number", [1, 2])
def test_the_delivery_explanation_shows_the_route_of_each_publication_in_a_shared_message(number):
    def answer(document):
        run = played(document, 99)
        return as_json_data(why(from_start(run), run.publications[number - 1], run.now))

    loaded()
    found = answer(LINE)
    hops = [found["hops"][k] for k in found["rows"][0]["way"]]
    assert [(hop["sender"], hop["receiver"], hop["outcome"], hop["rule"]["line"]) for hop in hops] == [
        ("a", "b", "passed-on", line_of("self.all.batch")),
        ("b", "c", "delivered", line_of("self.all.batch")),
    ]
    (row,) = answer(LINE | {"events": [*LINE["events"], {"t": 3.25, "do": "fail-link", "link": ["a", "b"]}]})[
        "rows"
    ]
    assert (row["kind"], row["text"]) == ("lost", "A sent it to B. The link had failed.")


def test_the_origin_of_a_node_attribute_is_traced_to_the_node_itself_if_a_hook_set_it():
    hooks = "    def neighbour_down(self, node):\n        self.gone = node\n        self.count('gone')\n"
    spec = loaded(BATCHER + hooks)
    run = played(LINE | {"events": [{"t": 10, "do": "fail-node", "node": "a"}]}, 0)

    def start(t):
        return played(run.scenario.model_dump(mode="json", by_alias=True, exclude_none=True), t)

    found = origin(start, facts(spec.layers[-1]), 1, "self.gone", 25)
    assert 10 < found.t < 25
    assert in_words(found, "ABC").startswith("B set this itself")


class Colour(Enum):
    RED = 1


class Pair(NamedTuple):
    a: int
    b: bytes


@dataclass
class Entry:
    seq: int
    parts: tuple


class Broken:
    def __repr__(self):
        raise KeyError


@pytest.mark.parametrize(
    ("value", "text", "plain"),
    [
        (Entry(1, (Colour.RED,)), "Entry(seq=1, parts=(Colour.RED,))", {"seq": 1, "parts": ["RED"]}),
        (
            {(1, "a"): Pair(2, b"\xff")},
            "{(1, 'a'): Pair(a=2, b=b'\\xff')}",
            {"(1, 'a')": {"a": 2, "b": "ff"}},
        ),
        (
            deque([0.1 + 0.2, float("inf"), None, True]),
            "[0.3, inf, None, True]",
            [0.1 + 0.2, "inf", None, True],
        ),
        (deque(maxlen=50), "[]", []),
        ("x" * 300, f"'{'x' * 199}… 102 more letters", "x" * 300),
    ],
    ids=["record", "dictionary", "numbers", "empty deque", "long"],
)
def test_the_debugger_formats_python_values_as_short_text_and_as_json(value, text, plain):
    assert (text_of(value), json_of(value)) == (text, plain)


def test_cyclic_huge_and_unprintable_values_are_formatted_as_short_text():
    cycle = []
    cycle.append(cycle)
    assert [text_of(x) for x in (cycle, Broken(), object(), 10**5000, loaded)] == [
        "[[[[[[… 1 more]]]]]]",
        "<Broken, whose repr raises KeyError>",
        "<object>",
        "a number of 16,610 bits",
        "<function loaded>",
    ]


@pytest.mark.parametrize(
    "name", ["my-flood", "gossip", "MPL", "a-b", "my_flood", "v2-x9", "protocol", "none", "a-"]
)
def test_the_class_template_defines_a_protocol_with_the_requested_name(name):
    file, text = plain_template(name)
    assert (file, loaded(text).name) == (f"{name}.py", name)
    assert ("name =" in text) is (name not in ("my-flood", "gossip", "v2-x9"))


@pytest.mark.parametrize(
    ("old", "new", "name", "title"),
    [
        ("self.channel = channel", "self.channel = Batcher.__name__", "my-batcher", "MyBatcher"),
        ("Batcher", "batcher", "my-batcher", "My_batcher"),
        ("    def start(", "    name: str = 'b'; title = 'Bä'\n    def start(", "my-b", "My Bä"),
    ],
)
def test_a_copy_of_a_protocol_class_has_a_new_name_and_gives_the_same_digest(old, new, name, title):
    original = loaded(BATCHER.replace(old, new))
    copy = loaded(copy_of(original).text)
    assert (copy.name, copy.title) == (name, title)
    assert len({played(LINE | {"protocol": {"name": x.name}}, 9).digest for x in (original, copy)}) == 1
