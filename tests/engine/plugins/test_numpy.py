"""Tests that a declared plug-in gives the same run whether it computes with NumPy's numbers or with Python's."""

import json

import numpy as np
import pytest

from backend.workbench.answers import Code
from backend.workbench.edited import Edited
from engine.core.errors import PluginError
from engine.core.own_metrics import observe
from engine.interpreted.numpy_rules import converting_rules
from engine.registry import register
from engine.run import views
from engine.run.code.files import Files
from engine.run.code.step import Step, trace_step
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import GRID

pytestmark = pytest.mark.usefixtures("own_registry")

# Every number that the rules store or pass to `net` is a product with ONE[0] or HALF[0].
PLUGIN = """
from typing import Annotated, NamedTuple

import numpy as np

from ringcast.declare import *

ONE, HALF = {constants}

class State(NamedTuple):
    seen: Annotated[Table[int], "8"]
    waited_s: Column[float]
    heard: Annotated[Cube[int], "slot", "channel"]
    positions: Annotated[Cube[int], "slot", "near"]
    wait: Annotated[Table[float], Mean("Wait")]
    marks: Annotated[Table[int], "2", Int("Marks", 0 * ONE[0], 9 * ONE[0], 2 * ONE[0])]

class Pub(NamedTuple):
    channel: int
    publication: int
    size: int
    route: Ints

class Wake(NamedTuple):
    channel: int
    number: int

def tick(st, net, v):
    k = ONE[0]
    st.mine.marks[v][k] = 1
    observe(st.mine.wait[v], 2.0**30)
    observe(st.mine.wait[v], HALF[0])  # a sum in float32 would lose it

def wrong(st, truth, v):
    return (st.mine.marks[v][1] != 1) * ONE[0]

def on_publish(st, net, v, j, m):
    st.mine.waited_s[v] += HALF[0]
    net.count_routed(8 * ONE[0], m.publication * ONE[0])
    net.after(v * ONE[0], HALF[0], Wake(m.channel * ONE[0], m.publication * ONE[0]))

def on_wake(st, net, v, j, m):
    st.mine.seen[v][m.number % 8] = m.number * ONE[0]
    net.unicast(v * ONE[0], ONE[0], Pub(m.channel, m.number * ONE[0], 8, st.mine.seen[v]))

def on_pub(st, net, v, j, m):
    st.mine.heard[v][j][m.channel] += ONE[0]
    st.mine.positions[v][j][0] = ONE[0]
    if st.mine.seen[v][m.publication % 8] != m.publication:
        st.mine.seen[v][m.publication % 8] = m.publication * ONE[0]
        if is_subscribed(st, v, m.channel):
            net.deliver(v * ONE[0], m.channel * ONE[0], m.publication * ONE[0])
        net.broadcast(v * ONE[0], Pub(m.channel * ONE[0], m.publication, ONE[0], ONE))

MINE = Layer(
    "mine",
    state=State,
    every={{tick: "tick_s"}},
    params=(Period("tick_s", 1.0),),
    on={{Publish: on_publish, Wake: on_wake, Pub: on_pub}},
    judge=Judge(at_node=wrong),
    facts=lambda st, v, name_of: [("One", ONE[0], "")],
    counts_routed=True,
)
PROTOCOL = ProtocolSpec("{name}", layers=(SUBSCRIPTIONS, MINE))
"""
CONSTANTS = {
    "python": "[1], [0.5]",
    "arrays": "np.array([1]), np.array([0.5])",
    "narrow": "np.array([1], np.int16), np.array([0.5], np.float32)",
    "lists": "[np.int64(1)], [np.float64(0.5)]",
}
DENSE = {"kind": "gnp", "n": 66, "mean_degree": 65}  # its nodes store `positions` as `LongRows`


def source_of(name):
    return PLUGIN.format(name=name, constants=CONSTANTS[name])


def started(folder, name, text=None, changes=None, **options):
    file = folder / f"{name}.py"
    file.write_text(text or source_of(name), "utf-8")
    register(file)
    return Run(load_scenario(GRID | {"protocol": {"name": name}} | (changes or {})), **options)


def stages(run):
    """Return the engine's state, the trace and a node's inspector as JSON, also with a timer or frames pending."""
    for t in (0.0, 1.2, 1.505, 1.515, 3.0):
        run.advance(t)
        saved = run.snapshot()
        yield json.dumps(
            [saved["simulation"], saved["samples"], run.drain(), views.inspect(run.simulation, 0)]
        )


@pytest.mark.parametrize(
    ("name", "changes"),
    [
        *((name, {}) for name in ("arrays", "narrow", "lists")),
        ("arrays", {"events": [*GRID["events"], {"t": 2, "do": "corrupt", "node": "0", "layer": "mine"}]}),
        pytest.param("arrays", {"topology": DENSE}, marks=pytest.mark.slow),
    ],
)
def test_numpys_numbers_reach_neither_snapshots_nor_traces(name, changes, tmp_path):
    expected, run = (started(tmp_path, x, changes=changes, trace="all") for x in ("python", name))
    assert list(stages(run)) == list(stages(expected))
    (publication,) = run.publications
    assert publication.delivered.keys() == {8}
    assert views.facts(run.simulation, run.protocol.layers[-1], 0) == [("One", "1", "")]


def test_the_debugger_shows_a_timer_with_its_rule_and_without_the_proxy_for_net(tmp_path):
    run = started(tmp_path, "arrays", changes={"events": []})
    run.step_event()
    (call,) = trace_step(lambda t: Run(run.scenario), Step.latest(run), Files(run.protocol))["calls"]
    assert call["rule"]["function"] == "tick"
    values = {x["name"]: x["values"][-1]["value"] for x in call["values"]}
    assert "net" not in values
    assert values["marks[v][k]"] == "1"


@pytest.mark.slow
def test_both_engines_observe_every_type_of_number_in_double_precision():
    import numba

    for function, row in ((observe, list), (numba.njit(observe), np.array)):
        for value in (True, 1, 1.0, np.True_, np.uint8(1), np.float32(1)):
            entry = row([2.0**30, 1.0])
            function(entry, value)
            assert list(map(float, entry)) == [2.0**30 + 1, 2.0]


NP = "import numpy as np\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "value", "is_found"),
    [
        (NP, "np.sqrt(4)", True),
        *(
            (f"from numpy import {name}", f"{name}(4).sum()", True)
            for name in ("sqrt", "int32", "ones", "array")
        ),
        (NP + "TABLE = {'a': [np.int64(4)]}", "TABLE['a'][0]", True),
        (NP + "class Data:\n    A = np.ones(1)", "Data.A[0]", True),
        (NP + "class Data:\n    @staticmethod\n    def f():\n        return np.sqrt(4)", "Data.f()", True),
        (NP + "def f(a=np.ones(1)):\n    return a[0]", "f()", True),
        (NP + "def f(*, a=np.ones(1)):\n    return a[0]", "f()", True),
        (NP + "import functools\n@functools.cache\ndef f():\n    return np.sqrt(4)", "f()", True),
        (NP + "F = ((lambda a: lambda: a[0])(np.ones(1)),)", "F[0]()", True),
        ("import package.tables", "package.tables.A[0]", True),
        ("def f():\n    from package.tables import A\n    return A[0]", "f()", True),
        (NP + "channel = np.ones(1)", "m.channel", False),
        ("def f():\n    import math\n    return math.e", "f()", False),
        ("import weakref; TABLE = {'a': 1, 'gone': weakref.proxy(lambda: 0)}", "TABLE['a']", False),
        (NP + "FOUR = int(np.sqrt(16))", "FOUR", False),
        ("import math, ringcast; CYCLE = [ringcast]; CYCLE.append(CYCLE)", "math.sqrt(len(CYCLE))", False),
    ],
)
def test_only_a_layer_that_can_reach_numpy_is_converted(source, value, is_found, tmp_path):
    (tmp_path / "package").mkdir()
    (tmp_path / "package/__init__.py").touch()
    (tmp_path / "package/tables.py").write_text(NP + "A = np.ones(1)", "utf-8")
    text = source_of("python").replace("+= HALF[0]", f"+= {value}").replace("import numpy as np", source)
    run = started(tmp_path, "python", text)
    run.advance(1.2)
    assert type(run.simulation.state().mine.waited_s[0]) is float
    assert list(converting_rules(run.protocol)) == (run.protocol.layers[-1].rules if is_found else [])


def test_print_in_the_editor_is_no_use_of_numpy():
    text = source_of("python").replace("    k = ONE[0]", "    k = ONE[0]\n    print(k)")
    assert converting_rules(Edited(Code(file="mine.py", text=text)).spec) == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    "mistake",
    [
        "st.mine.waited_s = 1; st.mine.waited_s[v] = 2",
        "st.mine.waited_s = {}; st.mine.waited_s[v + 1] += 2",
        "net.unicast(v + 1, 7, Wake(0, 0))",
        "net.broadcast(Wake(0, 0))",
        "net.brodcast(v, Wake(0, 0))",
        "net.broadcast(v, [1])",
        "net.broadcast(v, Wake(0.5, 0))",
        "net.limit = 1",
    ],
)
def test_a_mistake_has_the_same_explanation_with_and_without_numpy(mistake, tmp_path):
    explanations = []
    for name in ("python", "arrays"):
        run = started(tmp_path, name, source_of(name).replace("st.mine.marks[v][k] = 1", mistake))
        with pytest.raises(PluginError) as raised:
            run.advance(1.0)
        explanations.append(str(raised.value).replace(name, "mine"))
    assert explanations[0] == explanations[1]
