"""Tests that an error in a declared plug-in is reported with its file, its line and a remedy."""

import pickle

import pytest

from engine.check.failure import Kind
from engine.check.search import Checker
from engine.core.errors import PluginError, ScenarioError
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import DELIVER, GRID, written

pytestmark = pytest.mark.usefixtures("own_registry")
SEND, SEEN, RULES = (
    "net.broadcast(v, m)",
    'Annotated[Table[int], "256"]',
    "on={Publish: on_publish, Pub: on_pub}",
)
MISTAKES = [
    # What is changed, into what, a part of the line that is to be named, and words of the message.
    ("v, j, m):  # node v gets", "v, j, m)  # node v gets", "def on_pub(", "SyntaxError"),
    ("    k = m.pub", "  k = m.pub", "if st.flood", "IndentationError"),
    ("NONE, SUBS", "NOTHING, SUBS", "from ringcast", "cannot import name 'NOTHING'"),
    (
        "class Flood",
        "import helper\nclass Flood",
        "import helper",
        "put the module into the plug-in's folder",
    ),
    ("class Flood", "raise SystemExit(3)\nclass Flood", "raise SystemExit", "only declares"),
    ("Pub: on_pub}", "Pub: onpub}", "FLOOD =", "NameError"),
    ("state=Flood", "states=Flood", "FLOOD =", "states"),
    ("(SUBSCRIPTIONS, FLOOD)", "(FLOOD)", "PROTOCOL =", "with a comma"),
    ("(SUBSCRIPTIONS, FLOOD)", "(FLOOD,)", "PROTOCOL =", "Put SUBSCRIPTIONS first"),
    ("(SUBSCRIPTIONS, FLOOD)", "(SUBSCRIPTIONS, FLOOD, FLOOD)", "FLOOD =", "'flood' is taken"),
    ("PROTOCOL = ProtocolSpec", "ProtocolSpec", "ProtocolSpec(", "it defines no protocol"),
    ('"my-flood"', '"psvr"', "PROTOCOL =", 'such as "my-psvr"'),
    ('"my-flood"', '"my flood"', "PROTOCOL =", "cannot be the name"),
    ('"my-flood"', "7", "PROTOCOL =", "cannot be the name"),
    ("Publish: on_publish, ", "", "PROTOCOL =", "Publish has no rules"),
    (RULES, RULES[:-1] + ", **SUBSCRIPTIONS.on}", "PROTOCOL =", "in the layers 'subscriptions' and 'flood'"),
    (RULES, "on=[on_publish, on_pub]", "FLOOD =", "not a dictionary"),
    (RULES, "on={on_pub: Pub}", "FLOOD =", "not a NamedTuple"),
    (RULES, RULES + ', every={on_pub: "tick_s"}', "def on_pub(", "(st, net, v)"),
    (RULES, RULES + ", every={(lambda st, net, v: None): 1.0}", "FLOOD =", "Period("),
    (
        "def on_publish(st, net, v, j, m)",
        "def on_publish(st, net, v, m)",
        "def on_publish",
        "(st, net, v, j, m)",
    ),
    ("class Pub(NamedTuple)", "class Pub", "class Pub", "not a NamedTuple"),
    ("channel: int", "channel: str", "class Pub", "neither int nor float"),
    ("channel: int", "channel: float", "channel: float", "not a whole number"),
    (SEEN, "set", "class Flood", "neither int nor float"),
    (SEEN, "list[bool]", "seen:", "seen: Annotated[Column[int], Flag()]"),
    (SEEN, "Table[int]", "seen:", "does not fit its axes"),
    (SEEN, "Annotated[Table[int], 256]", "seen:", 'a number such as "16"'),
    ("Stopwatch()]", "Stopwatch()] = None", "since:", "or remove the default"),
    ("% 256", "% 256 + 300", "if st.flood", "IndexError"),
    ("if st.flood.seen", "if st.flood.sen", "if st.flood", "AttributeError"),
    (DELIVER, "net.deliver(v, m)", "net.deliver(", "TypeError"),
    (DELIVER, "net.deliver(v, m.channel, m)", "net.deliver(", "whole numbers"),
    (DELIVER, "net.deliver(v, m.publication + 50, m.channel)", "net.deliver(", "no channel 51"),
    (SEND, "net.broadcast(v, 'hello')", "net.broadcast(", "is not a message"),
    (SEND, "net.broadcast(v, Pub(m.channel, net.now()))", "net.broadcast(", "publication of Pub is 1.0"),
    (SEND, "net.broadcast(v + 99, m)", "net.broadcast(", "there is no node 99"),
    (SEND, "net.unicast(v, 7, m)", "net.unicast(", "slot 7"),
    (SEND, "net.unicast(v, -2, m)", "net.unicast(", "no slot -2"),
    (SEND, "net.send(v, m)", "net.send(", "Give it a field `to`"),
    ("if st.flood.seen[v][k] != m.publication", "if True", "net.broadcast(", "messages multiply"),
    ("if st.flood.seen", "if st.my_flood.seen", "if st.my_flood", "env, par, subscriptions, flood"),
    (SEND, "m.channel = 3", "m.channel = 3", "To change a message, send a copy"),
]


def failure(file, engine="interpreted"):
    """Register and simulate a plug-in file, and return the PluginError that this must raise."""

    def play():
        register(file)
        run = Run(load_scenario(GRID), engine=engine)
        run.advance(3)
        return run.digest

    with pytest.raises(PluginError) as caught:
        play()
    return caught.value


@pytest.mark.slow
@pytest.mark.parametrize(("right", "wrong", "line", "words"), MISTAKES, ids=[m[1] or m[0] for m in MISTAKES])
def test_an_error_in_a_plug_in_with_declared_layers_names_the_file_the_line_and_a_remedy(
    tmp_path, right, wrong, line, words
):
    file = written(tmp_path, right, wrong)
    error = failure(file)
    name, number = error.path.split(":")
    assert name == "mine.py"
    assert line in file.read_text("utf-8").splitlines()[int(number) - 1], error
    assert words in str(error)
    assert error.allowed
    assert str(tmp_path) not in str(error)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "statement", "remedy"),
    [
        ("import random", "random.random()", "net.uniform(v)"),
        ("from random import random as dice", "dice()", "net.uniform(v)"),
        ("import random; dice = random.Random(1)", "dice.random()", "net.uniform(v)"),
        ("import numpy as np", "np.random.rand()", "net.uniform(v)"),
        ("", "import random", "net.uniform(v)"),
        ("from time import time", "time()", "net.now()"),
        ("SEEN = set()", "SEEN.add(k)", "layer's state"),
        ("SEEN = [[0]]", "SEEN[0][0] += 1", "layer's state"),
        ("COUNT = 0", "global COUNT", "layer's state"),
        ("class Box: seen = set()", "Box.seen.add(k)", "layer's state"),
        ("class Box: seen = {}", "Box.seen[v, k] = 1", "layer's state"),
        ("class Box: count = 0", "Box.count += 1", "layer's state"),
        ("class Box: count = 0", "setattr(Box, 'count', k)", "layer's state"),
        ("class Box: seen = []\nBOX = Box()", "BOX.seen.append(k)", "layer's state"),
        ("on_pub.seen = set()", "on_pub.seen.add(k)", "layer's state"),
        ("", "on_pub.last = k", "layer's state"),
        ("SEEN = set()", "mine = SEEN; mine |= {k}", "layer's state"),
        ("SEEN = ([], [])", "SEEN[0].append(k)", "layer's state"),
        ("from itertools import count; COUNT = count()", "next(COUNT)", "layer's state"),
    ],
)
def test_a_rule_with_unseeded_randomness_a_real_clock_or_shared_state_is_refused(
    tmp_path, first, statement, remedy
):
    file = written(tmp_path, DELIVER, statement)
    file.write_text(f"{file.read_text()}{first}\n")
    error = failure(file)
    assert (error.path, remedy in error.allowed) == ("mine.py:30", True)


@pytest.mark.parametrize(
    "helper",
    [
        "def note(k, seen=set()):\n    seen.add(k)  # here",
        "def note(k, *, seen={}):\n    seen[k] = 1  # here",
        "def make():\n    seen = []\n    def note(k):\n        seen.append(k)  # here\n    return note\nnote = make()",
        "def make(n):\n    def note(k):\n        nonlocal n  # here\n        n += k\n    return note\nnote = make(0)",
        "class Box:\n    seen = []\n    def note(self, k):\n        self.seen.append(k)  # here\nnote = Box().note",
        "SEEN = []\ndef put(row, k):\n    row.append(k)  # here\ndef note(k):\n    put(SEEN, k)",
    ],
)
def test_a_helper_function_that_changes_state_shared_by_all_nodes_is_refused(tmp_path, helper):
    file = written(tmp_path, DELIVER, "note(k)")
    file.write_text(f"{file.read_text()}{helper}\n")
    error = failure(file)
    assert "is shared by all nodes" in error.problem
    assert file.read_text().splitlines()[int(error.path.split(":")[1]) - 1].endswith("# here")


@pytest.mark.parametrize(
    "helper",
    [
        "class Box:\n    sizes = [1]\ndef note(k, more=[2]):\n    k = Box.sizes[0]\n    k += more[0]",
        "ROW = [0]\ndef note(k, row=ROW):\n    row = list(row)\n    row[0] = k\n    copy = ROW[:]\n    copy.pop()",
        "def note(k):\n    n, seen = 0, []\n    def add():\n        nonlocal n\n        seen.append(n)\n    add()",
    ],
)
def test_constants_and_local_variables_are_not_reported_as_shared_state(tmp_path, helper):
    file = written(tmp_path, DELIVER, "note(k)")
    file.write_text(f"{file.read_text()}{helper}\n")
    assert [spec.name for spec in register(file)] == ["my-flood"]


def test_a_global_list_that_rules_only_read_is_accepted(tmp_path):
    file = written(tmp_path, "% 256", "% SIZES[0]")
    file.write_text(f"{file.read_text()}import random\nSIZES = [256]\n")
    assert [spec.name for spec in register(file)] == ["my-flood"]


def test_plug_in_and_scenario_errors_survive_pickling(tmp_path):
    for error in (failure(written(tmp_path, DELIVER, "1 // 0")), ScenarioError("loss", 1.5, "0 to 1")):
        copy = pickle.loads(pickle.dumps(error))  # noqa: S301
        assert (type(copy), str(copy), copy.as_dict()) == (type(error), str(error), error.as_dict())


@pytest.mark.slow
def test_an_index_out_of_range_in_a_compiled_plug_in_is_reported_with_its_handler(tmp_path):
    error = failure(written(tmp_path, "% 256", "% 256 + 255 * v"), "compiled")
    assert (error.path, "index out of range, in `on_pub` of node 1" in error.problem) == ("mine.py:25", True)


def test_the_checker_shrinks_the_counterexample_for_a_rule_that_raises(tmp_path):
    register(written(tmp_path, DELIVER, "1 // 0"))
    checker = Checker("my-flood")
    found = checker.shrink(checker.search(range(5)))
    assert (found.failure.kind, len(found.case.nodes)) == (Kind.RAISES, 2)
    assert "mine.py:30: ZeroDivisionError" in found.sentence()


def test_the_checker_reports_a_rule_that_reads_the_state_of_another_node_as_not_local(tmp_path):
    register(written(tmp_path, "if st.flood.seen[v]", "if st.flood.seen[0]"))
    assert Checker("my-flood").search(range(5)).failure.kind is Kind.NOT_LOCAL


@pytest.mark.parametrize(
    ("data", "words"), [(None, "no such file"), (b"x = '\xe9'\n", "UTF-8"), (b"x = 1\0", "null bytes")]
)
def test_a_missing_binary_or_non_utf8_plug_in_file_is_refused(tmp_path, data, words):
    if data:
        (tmp_path / "mine.py").write_bytes(data)
    with pytest.raises(ScenarioError, match=words):
        register(tmp_path / "mine.py")


def with_promises(tmp_path, arguments):
    """Write the template with these arguments of `Promises` in line 37, and return the file's path."""
    promises = f"promises=Promises(\n    {{Promise.BURST: 'No.'}},\n    {arguments})"
    file = written(tmp_path, "stabilises=True", promises)
    file.write_text(file.read_text().replace("import (NONE,", "import (Assumption, Promise, Promises, NONE,"))
    return file


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "problem", "remedy"),
    [
        ("assumptions=Assumption.FIFO", "not a dictionary", "{Assumption.FIFO: "),
        ("assumptions={Assumption.FIFO}", "not a dictionary", "{Assumption.FIFO: "),
        ("assumptions=None", "not a dictionary", "{Assumption.FIFO: "),
        ("assumptions={'FIFO': 'Why.'}", "'FIFO' is not an assumption", "{Assumption.FIFO: "),
        ("assumptions={Assumption.FIFO: True}", "fifo has no reason", "the reason"),
        ("assumptions={Assumption.FIFO: ''}", "fifo has no reason", "the reason"),
        *((f"subscribe_s={x}", "not a number of seconds", "subscribe_s=2.0")
          for x in ("'2'", -1, True, "1e999", "float('nan')")),
        *((f"stores={x}", "not a whole number", "stores=16") for x in ("'16'", -1, True, 1.5, None)),
        ("reconstructed=(Promise.BURST)", "not a tuple", "with a comma"),
        ("reconstructed=(Promise.CHURN,)", "'churn', which is not one of the weaknesses", "first argument"),
    ],
)  # fmt: skip
def test_an_invalid_argument_of_the_promises_constructor_is_reported_with_line_and_remedy(
    tmp_path, arguments, problem, remedy
):
    error = failure(with_promises(tmp_path, arguments))
    assert (error.path, problem in error.problem, remedy in error.allowed) == ("mine.py:37", True, True), (
        error
    )


def test_a_plug_in_can_declare_assumptions_and_deadlines_in_its_promises(tmp_path):
    arguments = (
        "assumptions={Assumption.FIFO: 'Why.'}, subscribe_s=0, stores=4, reconstructed=(Promise.BURST,)"
    )
    assert register(with_promises(tmp_path, arguments))[0].promised.stores == 4
