"""Tests that only the first argument of `count` and `observe` names a metric, for each form of expression."""

import subprocess
import sys

import pytest

from engine.plain.own_code import OwnCode
from ringcast import Protocol

CALLS = {
    'self.count("a")': "a",
    'node.count("a", 2)': "a",
    'text.count("a")': "",
    'self.count("a", table.get("z", 0))': "a",
    'self.count("a", getattr(self, "z", None) is not None)': "a",
    'self.count("a", len("y" if x else "z"))': "a",
    'self.count("a", x or "z")': "a",
    'self.count("a", 1 if 0 < x < f("z") else 2)': "a",
    'self.count("a", len([y for y in x if y != "z"]))': "a",
    'self.count("a", len(f"z{x}"))': "a",
    'self.count("a", not x)': "a",
    'self.count("a", x[1:2].y)': "a",
    'self.count("a", (y := f("z")))': "a",
    'self.count("a", *x)': "a",
    'self.count("a", amount=f("z"))': "a",
    'self.count(name="a")': "a",
    'self.count(amount=f("z"), name="a")': "a",
    'self.count("a" if x else "b" if y else "c", f("z"))': "abc",
    'self.count("a" if x == "z" or "y" in x else "b")': "ab",
    'self.count(x or "a")': "a",
    'self.count(NAMES.get(x, "a"))': "a",
    'self.count({x: "a", y: "b"}[x])': "ab",
    'self.count(NAMES["z"])': "",
    'self.count(x, f("z"))': "",
    'self.count(f"z{x}")': "",
    'self.count("z" + x)': "",
    'f("z", self.count("a"), "y")': "a",
    'self.after(1, self.count, "a")': "a",
    "f(n=self.count + 1)": "",
    'f(n=self.count, name="z")': "",
    'x = self.count; f("z")': "",
    'return self.count("a") if x else self.count("b")': "ab",
    'self.count("a" if x else "b", [' + "x, " * 300 + '] if y else "z")': "ab",
}


def names_in(call):
    namespace = {"Protocol": Protocol, "__name__": "cell"}
    exec(f"class Counting(Protocol):\n def publish(self, node, x, y):\n  {call}", namespace)
    return "".join(OwnCode(namespace["Counting"]).metric_names("count"))


@pytest.mark.parametrize("call", CALLS, ids=lambda call: call[:60])
def test_only_the_first_argument_names_a_metric(call):
    assert names_in(call) == CALLS[call]


@pytest.mark.slow
def test_the_names_are_found_without_the_columns_of_the_source():
    program = f"from {__name__} import *; assert {{x: names_in(x) for x in CALLS}} == CALLS"
    subprocess.run([sys.executable, "-B", "-X", "no_debug_ranges", "-c", program], check=True)
