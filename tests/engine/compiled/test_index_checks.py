"""Tests that both engines report a plug-in's invalid index or slot."""

import pytest

from engine.core.errors import PluginError
from engine.registry import register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

PLUGIN = """
from typing import Annotated, NamedTuple

import numpy as np

from ringcast.declare import Column, Layer, Param, Period, ProtocolSpec, Sparse

ARRAY, TUPLE = np.array([1, 2, 3]), (1, 2, 3)

class State(NamedTuple):
    dense: Column[int]
    sparse: Annotated[Sparse[int], "node"]

class Beat(NamedTuple):
    value: int

def beat(st, net, v):
    target, i = st.par.target, st.par.index
    if target == 0:
        st.s.dense[v] = ARRAY[i]
    elif target == 1:
        st.s.dense[v] = TUPLE[i]
    elif target == 2:
        st.s.dense[i] = 1
    elif target == 3:
        st.s.sparse[v][i] = 1
    else:
        net.unicast(v, i, Beat(1))

def on_beat(st, net, v, j, m):
    st.s.dense[v] = m.value

PARAMS = (Period("beat_s", 1.0), Param("target", 0, lo=0, hi=4), Param("index", 0, lo=-9, hi=9))
LAYER = Layer("s", state=State, every={beat: "beat_s"}, on={Beat: on_beat}, params=PARAMS)
PROTOCOL = ProtocolSpec("indexing", layers=(LAYER,))
"""
TARGETS = ["array", "tuple", "column", "sparse row", "slot"]


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_an_index_beyond_either_end_is_reported_as_the_plugins_error(engine, tmp_path):
    (tmp_path / "indexing.py").write_text(PLUGIN, "utf-8")
    register(tmp_path / "indexing.py")

    def simulate(target, index):
        protocol = {"name": "indexing", "params": {"target": target, "index": index}}
        document = {"version": 1, "topology": {"kind": "ring", "n": 3}, "protocol": protocol}
        Run(load_scenario(document | {"duration_s": 2}), engine=engine).advance(2.0)

    for target, name in enumerate(TARGETS):
        simulate(target, 1)
        for index in (3, -4):
            with pytest.raises(
                PluginError, match=f"slot {index}" if name == "slot" else "index .*out of (bounds|range)"
            ):
                simulate(target, index)
