"""Tests that the checker detects a rule that acts for another node or shares memory with other nodes."""

import inspect
from dataclasses import replace

import pytest

from engine.check.case import Case
from engine.check.failure import Kind
from engine.check.search import Checker
from engine.interpreted.port import Port
from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, add
from tests.engine.plugins.support import DELIVER, SOURCE

EVENTS = (
    {"t": 0, "do": "subscribe", "node": "B", "channel": "x"},
    {"t": 90, "do": "publish", "node": "A", "channel": "x"},
)
PAIR = Case(1, ("A", "B"), (("A", "B"),), events=EVENTS)
ARGUMENTS = {"v": "1 - v", "w": "v", "j": "0", "m": "m", "delay": "1.0", "channel": "0", "publication": "1"}
ARGUMENTS |= {"period_s": "1.0", "hops": "1", "reason": "'old'"}
METHODS = {
    name: list(inspect.signature(method).parameters)[1:]
    for name, method in inspect.getmembers(Port, inspect.isfunction)
    if not name.startswith("_")
}
FREE = {"now", "node_name", "channel_names", "air_time_s", "radio_slot_s", "count_routed", "add_to_counter"}
"""`now` takes no node, and names and radio times are no secret. The last two keep statistics, and tell nothing."""


def failure_of(statement, definitions="", guarded=False):
    """Return the failure of flooding with this statement added after the delivery, which is in line 30."""
    text = SOURCE.replace(DELIVER, f"{DELIVER}; {statement}") + definitions + "\n"
    checker = Checker(add(load_answer("mine.py", text, BUILT_IN.values()))[-1].name)
    first, again = (checker.examine(replace(PAIR, guarded=guarded))[0] for _ in range(2))
    assert first == again  # one case leaves nothing behind for the next
    return first


@pytest.mark.slow
@pytest.mark.parametrize("guarded", [False, True])
@pytest.mark.parametrize("name", sorted(METHODS.keys() - FREE))
def test_checker_fails_a_rule_that_calls_any_network_method_on_behalf_of_another_node(name, guarded):
    failure = failure_of(f"net.{name}({', '.join(ARGUMENTS[x] for x in METHODS[name])})", guarded=guarded)
    assert failure.kind is Kind.NOT_LOCAL
    assert failure.text == f"at 90.01 s on_pub (mine.py:30) uses net.{name} of another node"


def test_checker_allows_a_rule_to_read_the_clock_and_to_count_a_routed_message_for_another_node():
    assert (METHODS["now"], inspect.signature(Port.count_routed).return_annotation) == ([], None)
    assert failure_of("net.count_routed(1 - v, 1); net.now()") is None


def test_checker_fails_a_timer_that_broadcasts_on_behalf_of_another_node():
    text = """
from dataclasses import replace
from ringcast.declare import Period
def tick(st, net, v):
    net.broadcast(0, Pub(0, 0))
TIMED = replace(FLOOD, every={tick: "tick_s"}, params=(Period("tick_s", 1.0),))
PROTOCOL = replace(PROTOCOL, layers=(SUBSCRIPTIONS, TIMED))"""
    assert "tick (mine.py:40) uses net.broadcast of another node" in failure_of("pass", text).text


def test_checker_fails_a_built_in_protocol_that_uses_the_random_generator_of_another_node(mutate):
    mutate("flooding", DELIVER, "net.uniform(1 - v)")
    assert Checker("flooding").examine(PAIR)[0].kind is Kind.NOT_LOCAL


@pytest.mark.parametrize(("action", "guarded"), [("net.broadcast(0, m)", False), ("st.flood.seen[0]", True)])
def test_access_to_another_node_fails_even_if_the_rule_catches_the_exception(action, guarded):
    helper = f"def attempt(st, net, m):\n    try:\n        {action}\n    except Exception:\n        pass"
    assert failure_of("attempt(st, net, m)", helper, guarded).kind is Kind.NOT_LOCAL


@pytest.mark.slow
@pytest.mark.parametrize("guarded", [False, True])
@pytest.mark.parametrize(
    ("statement", "definitions", "name"),
    [
        ("st.flood.seen = st.flood.seen", "", "st.flood.seen"),
        ("st.flood = st.flood", "", "st.flood"),
        ("st.env.root = v", "", "st.env.root"),
        ("mine = SEEN[v]; mine.add(k)", "from collections import defaultdict\nSEEN = defaultdict(set)", "SEEN"),
        ("SEEN.get(0).append(k)", "SEEN = {0: []}", "SEEN"),
        ("[row.append(k) for row in ROWS]", "ROWS = ([], [])", "ROWS"),
        ("heapq.heappush(QUEUE, k)", "import heapq\nQUEUE = []", "QUEUE"),
        ("memory().add(k)", "SEEN = set()\ndef memory():\n    return SEEN", "SEEN"),
        ("memory().add(k)", "def memory(seen=set()):\n    return seen", "a default argument of memory"),
        ("m.path.append(v)", "Pub.path = []", "Pub.path"),
        ("Box().note(k)", "class Box:\n    seen = []\n    def note(self, k):\n        self.seen.append(k)", "Box.seen"),
        ("box().last = k", "class Box: pass\nBOX = Box()\ndef box():\n    return BOX", "BOX"),
    ],
)  # fmt: skip
def test_a_write_to_memory_that_all_nodes_share_fails_and_names_the_variable(
    statement, definitions, name, guarded
):
    failure = failure_of(statement, definitions, guarded)
    assert failure.kind is Kind.NOT_LOCAL
    assert "on_pub (mine.py:" in failure.text
    assert failure.text.endswith(f" changes {name}, which all nodes share")


@pytest.mark.slow
@pytest.mark.parametrize("guarded", [False, True])
@pytest.mark.parametrize("statement", ["net.seen = k", "st.seen = k", "st.flood.last = k"])
def test_assigning_an_undeclared_state_variable_is_reported_as_an_attribute_error(statement, guarded):
    failure = failure_of(statement, guarded=guarded)
    assert (failure.kind, "mine.py:30: AttributeError" in failure.text) == (Kind.RAISES, True)


@pytest.mark.parametrize(
    ("statement", "definitions"),
    [
        ("sorted(SIZES).pop()", "SIZES = [2, 1]"),
        ("square(k)", "from functools import cache\n@cache\ndef square(x):\n    return x * x"),
        ("Box().rows.append(k)", "class Box:\n    def __init__(self):\n        self.rows = []"),
        ("Mode(1)", "from enum import Enum\nclass Mode(Enum):\n    ON = 1"),
    ],
)
def test_constants_and_temporary_values_do_not_count_as_shared_memory(statement, definitions):
    assert failure_of(statement, definitions, guarded=True) is None
