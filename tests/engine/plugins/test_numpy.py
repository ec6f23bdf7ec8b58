"""Tests that a declared plug-in gives the same run whether it computes with NumPy's numbers or with Python's."""

import json

import pytest

from engine.registry import protocol, register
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

class Pub(NamedTuple):
    channel: int
    publication: int
    size: int
    route: Ints

class Wake(NamedTuple):
    channel: int
    number: int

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

MINE = Layer("mine", state=State, on={{Publish: on_publish, Wake: on_wake, Pub: on_pub}}, counts_routed=True)
PROTOCOL = ProtocolSpec("{name}", layers=(SUBSCRIPTIONS, MINE))
"""
CONSTANTS = {
    "python": "(1,), (0.5,)",
    "arrays": "np.array([1]), np.array([0.5])",
    "narrow": "np.array([1], np.int16), np.array([0.5], np.float32)",
    "tuples": "(np.int64(1),), (np.float64(0.5),)",
}
DENSE = {"kind": "gnp", "n": 66, "mean_degree": 65}  # its nodes store `positions` as `LongRows`


def started(folder, name, topology=GRID["topology"], **options):
    file = folder / f"{name}.py"
    file.write_text(PLUGIN.format(name=name, constants=CONSTANTS[name]), "utf-8")
    register(file)
    return Run(load_scenario(GRID | {"protocol": {"name": name}, "topology": topology}), **options)


def stages(run):
    """Return the engine's state and the trace as JSON: while the timer waits, with frames in flight, and at the end."""
    for t in (1.2, 1.505, 1.515, 3.0):
        run.advance(t)
        yield json.dumps([run.snapshot()["simulation"], run.drain()])


@pytest.mark.parametrize(
    ("name", "topology"),
    [
        *((name, GRID["topology"]) for name in ("arrays", "narrow", "tuples")),
        pytest.param("arrays", DENSE, marks=pytest.mark.slow),
    ],
)
def test_numpys_numbers_reach_neither_snapshots_nor_traces(name, topology, tmp_path):
    expected, run = (started(tmp_path, x, topology, trace="all") for x in ("python", name))
    assert list(stages(run)) == list(stages(expected))
    (publication,) = run.publications
    assert publication.delivered.keys() == {8}


@pytest.mark.parametrize(
    ("source", "value", "is_found"),
    [
        ("import numpy as np", "np.sqrt(4)", True),
        ("from numpy import sqrt", "sqrt(4)", True),
        ("from numpy import int32", "int32(4)", True),
        ("from numpy import ones", "ones(1)[0]", True),
        ("import numpy as np; TABLE = {'a': [np.int64(4)]}", "TABLE['a'][0]", True),
        ("import numpy as np\nclass Data:\n    A = np.ones(1)", "Data.A[0]", True),
        ("import numpy as np\ndef helper(a=np.ones(1)):\n    return a[0]", "helper()", True),
        ("def helper():\n    import numpy.linalg as la\n    return la.norm([4])", "helper()", True),
        ("import numpy as np; FOUR = int(np.sqrt(16))", "FOUR", False),
        ("import math; CYCLE = []; CYCLE.append(CYCLE)", "math.sqrt(len(CYCLE))", False),
    ],
)
def test_only_a_layer_that_can_reach_numpy_is_converted(source, value, is_found, tmp_path):
    text = PLUGIN.format(name="mine", constants=CONSTANTS["python"] + "\n" + source)
    (tmp_path / "mine.py").write_text(text.replace("+= HALF[0]", f"+= {value}"), "utf-8")
    register(tmp_path / "mine.py")
    assert protocol("mine").origin.numpy_layers == (("mine",) if is_found else ())
