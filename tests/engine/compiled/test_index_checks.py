"""Tests that both engines report a plug-in's invalid index, node, slot or channel."""

import pytest

from engine.core.errors import PluginError
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import long_unless, subscribe

INDEX = "index .*out of (bounds|range)"
NODE, SLOT = "there is no node", "slot -?99"
STATEMENTS = {
    "st.s.dense[v] = ARRAY[i]": INDEX,
    "st.s.dense[v] = TUPLE[i]": INDEX,
    "st.s.dense[i] = 1": INDEX,
    "st.s.sparse[v][i] = 1": INDEX,
    "net.unicast(v, i, Beat(1))": SLOT,
    "net.deliver(v, i, 0)": "there is no channel",
    "net.unicast(i, 0, Beat(1))": NODE,
    "net.broadcast(i, Beat(1))": NODE,
    "net.after(i, 1.0, Beat(1))": NODE,
    "net.deliver(i, 0, 0)": NODE,
    "net.count_routed(i, 0)": NODE,
    "net.sender(i, 0)": NODE,
    "net.uniform(i)": NODE,
}
FAR_STATEMENTS = {"net.distance(i, v)": NODE, "net.send(i, Beat(v))": NODE}
PLUGIN = """
from typing import Annotated, NamedTuple

import numpy as np

from ringcast.declare import SUBSCRIPTIONS, Column, Layer, Param, Period, ProtocolSpec, Publish, Sparse

ARRAY, TUPLE = np.array([1, 2, 3]), (1, 2, 3)

class State(NamedTuple):
    dense: Column[int]
    sparse: Annotated[Sparse[int], "node"]

class Beat(NamedTuple):
    {field}: int

def beat(st, net, v):
    i = st.par.index
{branches}
def receive(st, net, v, j, m):
    st.s.dense[v] = 1

PARAMS = (Period("beat_s", 1.0), Param("statement", 0, lo=0, hi=99), Param("index", 0, lo=-99, hi=99))
LAYER = Layer("s", state=State, every={{beat: "beat_s"}}, on={{Beat: receive, Publish: receive}}, params=PARAMS)
PROTOCOL = ProtocolSpec("indexing", layers=(SUBSCRIPTIONS, LAYER))
"""


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize(
    ("engine", "field", "statements"),
    [
        ("interpreted", "value", STATEMENTS),
        ("compiled", "value", STATEMENTS),
        ("interpreted", "to", FAR_STATEMENTS),
        long_unless(False, "compiled", "to", FAR_STATEMENTS),
    ],
    ids=["near-interpreted", "near-compiled", "far-interpreted", "far-compiled"],
)
def test_an_index_beyond_either_end_is_reported_as_the_plugins_error(engine, field, statements, tmp_path):
    branches = "".join(f"    if st.par.statement == {k}:\n        {x}\n" for k, x in enumerate(statements))
    (tmp_path / "indexing.py").write_text(PLUGIN.format(field=field, branches=branches), "utf-8")
    register(tmp_path / "indexing.py")

    def simulate(statement, index):
        protocol = {"name": "indexing", "params": {"statement": statement, "index": index}}
        document = {"version": 1, "topology": {"kind": "ring", "n": 3}, "protocol": protocol}
        Run(
            load_scenario(document | {"events": [subscribe("0", "a", 0)], "duration_s": 2}), engine=engine
        ).advance(2.0)

    for statement, problem in enumerate(statements.values()):
        simulate(statement, 0)
        for index in (3, -1) if problem == NODE else (99, -99):
            with pytest.raises(PluginError, match=problem):
                simulate(statement, index)
