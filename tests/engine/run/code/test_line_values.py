"""Tests the variable values that the Code view shows at the ends of source lines, against precomputed values."""

from collections import defaultdict
from pathlib import Path

import numpy as np
import pytest
from pydantic import TypeAdapter

from backend import examples
from engine.run.code import values
from engine.run.code.peek import describe
from engine.run.code.types import RuleCall
from tests.engine.plain.test_tools import BATCHER, LINE, loaded
from tests.engine.run.code.test_code import FLOODING, PSVR, line_at, next_call, played, traced
from tests.engine.run.code.test_code import LINE as FLOODED_LINE

CASES = Path(__file__).with_name("line_value_cases.txt").read_text("utf-8")
"""A protocol in which each line is followed by its expected values, after `#:`."""
DEEP = """
import sys
import traceback

from ringcast import Protocol, message

def descend(levels):
    return descend(levels - 1) + 1 if levels else 0

class Deep(Protocol):
    def publish(self, p):
        first = 1 + 1
        levels = sys.getrecursionlimit() - sum(1 for _ in traceback.walk_stack(sys._getframe())) - 7
        if descend(levels) == levels:
            last = 2 + 2

    @message
    def unused(self, sender):
        pass
"""
"""A protocol whose rule leaves too few stack frames for describing a value."""


def by_line(call, file):
    """Return the values that a rule call shows for `file`, as one text for each line number."""
    found = defaultdict(list)
    for x in TypeAdapter(RuleCall).validate_python(call)["values"]:
        texts = [one["value"] + f" ×{one['times']}" * (one["times"] > 1) for one in x["values"]]
        texts[-1:-1] = [f"({x['omitted']} omitted)"] * (x["omitted"] > 0)
        if x["file"] == file:
            found[x["line"]].append(f"{x['name']} {', '.join(texts)}".strip())
    return {line: " | ".join(texts) for line, texts in found.items()}


def by_text(call, file):
    """Return the result of `by_line`, keyed by the source text of each line instead of its number."""
    return {line_at(file, line).partition("  #")[0]: text for line, text in by_line(call, file).items()}


def test_the_line_tracer_records_the_expected_values_for_each_kind_of_python_statement(own_registry, capsys):
    loaded(CASES)
    (call,) = traced(played(LINE | {"protocol": {"name": "cases"}}, 2))["calls"]
    lines = enumerate(CASES.split("\n"), 1)
    assert by_line(call, "mine.py") == {k: line.partition("#: ")[2] for k, line in lines if "#: " in line}
    assert capsys.readouterr().out == "", "no method of Nosy is called"


def test_the_line_tracer_shows_the_variable_values_of_psvr_routing_for_figure_5_of_the_paper():
    """The ring is r e c a c e d b d e. The publisher d has the positions 6 and 8, and a (3) and b (7) subscribe."""
    run = played(examples.scenario("psvr-fig5"), 23.9999)
    call = next_call(run)
    found, d = by_text(call, PSVR), run.network.ids.index("d")
    b, c = (call["neighbours"].index(name) for name in "bc")
    found = {text.partition("  #")[0]: values for text, values in found.items()}
    assert found["def handle_pub(st: PsvrState, net: Net, v: int, m: Pub) -> None:"].startswith(f"v {d} (d)")
    assert found["cur_pos, ep, c = m.goal, m.ep, m.channel"].startswith("cur_pos 6 | ep 6 | c 0")
    assert found["p = pos[k]"] == "p 6, 8"
    assert found["new_ep = calc_new_ep(pos, count, k, ep, length)"] == "new_ep 8, 6"
    assert found["next_s = st.pubsub.ns[v][c][k]"] == "next_s 7, 3"
    assert found["j, goal = closest(st, v, p, next_s, length)"] == f"j {b} (b), {c} (c) | goal 7, 2"
    assert found["if sends:"] == "True ×2"
    own = {x["name"] for table in call["tables"] if PSVR in table["files"] for x in table["columns"]}
    assert {"wants", "ns", "heard", "spare"} <= own
    assert own.isdisjoint({"pos", "parent", "theirs"})


def test_the_line_tracer_shows_the_state_variables_that_a_rule_writes():
    call = next_call(played(FLOODED_LINE, 10.0005))
    found = by_text(call, FLOODING)
    assert found["def on_pub(st: FloodState, net: Net, v: int, j: int, m: Pub) -> None:"] == (
        "v 1 | j 0 | m.channel 0 (news) | m.publication 1 | m.hops 1"
    )
    assert found["for k in range(st.par.memory):"] == "k 0, 1, 2, (12 omitted), 15"
    assert found["st.flood.seen_at[v][k] = now"] == "seen_at[v][k] 10.001"
    assert found["if st.flood.wants[v] >> m.channel & 1:"] == "False"


def test_the_line_tracer_shows_node_names_and_changed_containers_in_a_protocol_class_method(own_registry):
    loaded()
    call = next_call(played(LINE, 3.4))
    found = {BATCHER.split("\n")[k - 1].strip(): text for k, text in by_line(call, "mine.py").items()}
    assert found["def take(self, sender, p):"] == "sender A ×2 | p p1, p2"
    assert found["self.queue.append(p)"] == "self.queue [p1], [p1, p2]"
    assert found["self.deliver(p)"] == "not delivered B does not subscribe ×2"
    assert [table["files"] for table in call["tables"]] == [["mine.py"]] * 2


def test_the_line_tracer_counts_but_shows_no_values_for_lines_beyond_its_statement_limit(monkeypatch):
    monkeypatch.setattr(values, "MOST_STATEMENTS", 2)
    call = next_call(
        played(FLOODED_LINE, 10.0015)
    )  # the echo: `if`, `seen =`, `for`, `if`, and `return` twice
    assert call["lines_without_values"] == 4
    assert "for k in range(st.par.memory):" not in by_text(call, FLOODING)


def test_a_rule_close_to_the_recursion_limit_runs_to_its_end_without_further_values(own_registry):
    loaded(DEEP)
    (call,) = traced(played(LINE | {"protocol": {"name": "deep"}}, 2))["calls"]
    first, last = (
        DEEP.split("\n").index(x) + 1 for x in ("        first = 1 + 1", "            last = 2 + 2")
    )
    found = by_line(call, "mine.py")
    assert found[first] == "first 2"
    assert last in call["lines"][0]["lines"]
    assert last not in found
    assert call["lines_without_values"] > 0


def test_the_value_formatter_handles_numpy_values_and_abbreviates_large_containers():
    table = np.arange(6).reshape(2, 3)
    shown = [describe(x) for x in (table[1, 2], np.float32(0.5), table[:, 1], table, set(range(5000)))]
    assert shown == ["5", "0.5", "[1, 4]", "[[0, 1, 2], [3, 4, 5]]", "a set of 5,000 items"]
    assert describe([0] * 10**5) == f"[{'0, ' * 20}… 99,980 more]"


@pytest.mark.parametrize("base", [list, dict, set, tuple, int, float, str, object, Exception])
def test_the_value_formatter_calls_no_method_of_a_user_defined_subclass(base):
    called = []
    names = ("__repr__", "__str__", "__iter__", "__len__", "__getitem__", "__getattribute__", "items")
    value = type("Own", (base,), {name: lambda *_, name=name: called.append(name) for name in names})()
    assert describe([value]).startswith("[")
    assert called == []


def test_the_attribute_table_lists_the_neighbours_if_the_protocol_class_reads_them(own_registry):
    loaded(BATCHER.replace("self.channel = channel", "self.channel = self.neighbours"))
    events = [{"t": 20, "do": "subscribe", "node": "b", "channel": "news"}]
    call = traced(played(LINE | {"events": events}, 20))["calls"][-1]
    own = [table for table in call["tables"] if "mine.py" in table["files"]]
    assert [table["index"] for table in own] == ["attribute", "timer"]
    assert {"label": "self.neighbours", "cells": [{"value": "{A, C}", "old": None}]} in own[0]["rows"]
