"""Tests that the iteration limit stops endless loops in plug-ins, and allows long but finite loops."""

import pytest

import ringcast
from engine.core.errors import PluginError
from engine.plugins import loops
from engine.plugins.load import load_answer
from engine.plugins.starting_point import copy_of
from engine.registry import BUILT_IN, add, protocol
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, written
from tests.engine.support import long_unless

pytestmark = pytest.mark.slow

FAKE = "class FakeNet:\n    def unicast(*arguments): pass\n"


def simulate(text, **changes):
    """Load a plug-in's source with the iteration limit, and simulate it on the grid with these changes to the scenario."""
    (spec,) = add(load_answer("mine.py", text, BUILT_IN.values()))
    document = {**GRID, **changes, "protocol": {**changes.get("protocol", {}), "name": spec.name}}
    Run(load_scenario(document), drawn=False).advance(document["duration_s"])


def test_the_loop_iteration_limit_of_a_message_handler_grows_with_the_network_size():
    large = {"kind": "grid", "rows": 12, "cols": 12}
    text = SOURCE.replace(DELIVER, "for _ in range(300_000): pass")
    with pytest.raises(PluginError, match=r"mine\.py:30: this loop exceeded 200,000 iterations"):
        simulate(text)
    simulate(text, topology=large)
    with pytest.raises(PluginError, match=rf"mine\.py:30: this loop exceeded {20 * 144**2:,} iterations"):
        simulate(SOURCE.replace(DELIVER, "while True: pass"), topology=large)


def test_a_function_copied_unchanged_from_a_built_in_protocol_has_no_iteration_limit(monkeypatch):
    monkeypatch.setattr(loops, "limit", lambda n, is_rule: 1)
    monkeypatch.setattr(loops, "STRIDE", 1)
    text, advertised = copy_of(BUILT_IN["brokers"]).text, {"params": {"advertisements": 1}}
    simulate(text, protocol=advertised)
    with pytest.raises(PluginError, match="exceeded 1 iterations"):
        simulate(
            text.replace("for who in range(st.env.n):", "for who in range(0, st.env.n):"), protocol=advertised
        )


def test_an_endless_loop_that_calls_a_copied_built_in_function_is_reported_at_its_line():
    text = copy_of(BUILT_IN["brokers"]).text
    head = "def renew(st: FiltersState, net: Net, v: int) -> None:\n"
    line = text[: text.index(head)].count("\n") + 2
    with pytest.raises(PluginError, match=rf"mine\.py:{line}: this loop exceeded"):
        simulate(
            text.replace(head, f"{head}    while True: flood(st, FakeNet, v, NONE, None)\n") + FAKE,
            duration_s=30,
        )


def test_the_loop_iteration_limit_of_a_state_check_grows_with_the_network_size():
    judge = "from ringcast.declare import Judge\ndef judge(st, truth, wrong):\n    for _ in range(2_100_000): pass\n"
    text = SOURCE.replace("FLOOD = ", f"{judge}FLOOD = ").replace(
        "state=", "judge=Judge(everywhere=judge), state="
    )
    with pytest.raises(PluginError, match="this loop exceeded 2,000,000 iterations"):
        simulate(text, events=[], duration_s=0.1)
    simulate(text, events=[], duration_s=0.1, topology={"kind": "grid", "rows": 7, "cols": 7})


@pytest.mark.parametrize(
    "given",
    [
        lambda file: file,
        long_unless(False, str),
        long_unless(False, lambda file: ringcast.register(file)[0]),
        lambda file: ringcast.register(file)[0].name,
    ],
)
def test_the_check_function_of_the_python_api_stops_an_endless_loop(tmp_path, given):
    result = ringcast.check(given(written(tmp_path, DELIVER, "while v >= 0: pass")), cases=1)
    assert "mine.py:30: this loop exceeded 200,000 iterations" in result.summary
    assert all(loops.COUNTER not in rule.__globals__ for rule in protocol("my-flood").rules)
