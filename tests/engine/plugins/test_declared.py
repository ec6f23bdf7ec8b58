"""Tests that a declared layer can react to subscriptions, and that errors in declarations get a line and a remedy."""

import pytest

import ringcast
from engine.compiled.codegen import _explain
from engine.core.errors import PluginError
from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, register
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, written

pytestmark = pytest.mark.usefixtures("own_registry")
MEMBERS = """
from ringcast.declare import *

class Members(NamedTuple):
    joins: Annotated[Table[int], "channel"]

class Pub(NamedTuple):
    channel: int
    publication: int

def on_subscribe(st, net, v, j, m):
    if is_subscribed(st, v, m.channel):  # the lower layer has had its turn
        st.members.joins[v][m.channel] += 1

def on_unsubscribe(st, net, v, j, m):
    if not is_subscribed(st, v, m.channel):
        st.members.joins[v][m.channel] -= 1

def on_publish(st, net, v, j, m):
    net.broadcast(v, Pub(m.channel, m.publication))

def on_pub(st, net, v, j, m):
    if st.members.joins[v][m.channel] == 1:
        net.deliver(v, m.channel, m.publication)

RULES = {Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Publish: on_publish, Pub: on_pub}
PROTOCOL = ProtocolSpec("members", layers=(SUBSCRIPTIONS, Layer("members", state=Members, on=RULES)))
"""
STEPS = ["subscribe", "publish", "fail-node", "restore-node", "publish", "unsubscribe", "publish"]
PAIR = {
    **GRID,
    "topology": {"kind": "grid", "rows": 1, "cols": 2},
    "protocol": {"name": "members"},
    "events": [
        {"t": t, "do": do, "node": "0" if do == "publish" else "1"}
        | ({} if "node" in do else {"channel": "a"})
        for t, do in enumerate(STEPS)
    ],
    "duration_s": 8,
}


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.long)])
def test_an_upper_layer_of_a_plug_in_receives_subscribe_requests_again_after_a_node_restarts(
    tmp_path, engine
):
    (tmp_path / "members.py").write_text(MEMBERS)
    (spec,) = register(tmp_path / "members.py")
    run, joins = Run(load_scenario(PAIR), engine=engine), []
    for t in range(len(STEPS)):
        run.advance(t + 0.5)
        joins.append(run.simulation.state().members.joins[1][0])
    assert joins == [1, 1, 1, 1, 1, 0, 0]
    assert [len(p.delivered) for p in run.publications] == [1, 1, 0]
    assert register(spec)[0].message_types == spec.message_types


def test_a_parameter_without_a_range_is_reported_at_the_line_that_declares_it(tmp_path):
    text = SOURCE.replace("import (NONE,", "import (Param, NONE,").replace(
        "state=Flood", 'state=Flood, params=(Param("buffer", 16),)'
    )
    (tmp_path / "mine.py").write_text(text.replace("class Flood", 'AXIS = "buffer"\nclass Flood'))
    with pytest.raises(PluginError, match=r'no range.*Param\("buffer", 16, lo=0, hi=160\)') as caught:
        register(tmp_path / "mine.py")
    assert "Param(" in (tmp_path / "mine.py").read_text().splitlines()[caught.value.line - 1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("value", "problem"), [("{1}", "is given a set"), ("net.after(v, 9.0, m)", "net.after returns nothing")]
)
def test_storing_a_non_number_in_the_state_fails_the_check_but_only_warns_in_a_run(tmp_path, value, problem):
    file = written(tmp_path, DELIVER, f"st.flood.seen[v][0] = {value}")
    with pytest.raises(PluginError, match=rf"mine\.py:30: .*{problem}"):
        load_answer(str(file), file.read_text(), BUILT_IN.values())
    register(file)
    with pytest.warns(UserWarning, match=rf"mine\.py:30: .*{problem}"):
        ringcast.run(GRID)


@pytest.mark.parametrize(
    ("problem", "advice"),
    [
        (">>> setitem(Row(int64, 32), int64, float64)", "a float in a field of whole numbers"),
        (
            "Cannot unify IHave(int64 x 1) and Gossip(int64 x 2) for '$phi674.5.2', defined at mine.py (7)",
            "IHave in one case and Gossip in another",
        ),
    ],
)
def test_the_commonest_numba_errors_are_explained_with_a_remedy(problem, advice):
    assert advice in _explain(f'Failed in nopython mode\n{problem}\nFile "mine.py", line 7:')
