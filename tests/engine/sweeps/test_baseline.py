"""Tests that the baseline of a sweep over failures is simulated before the other runs."""

import pytest

from engine.sweeps import Plan, load_sweep
from engine.sweeps.baseline import baseline_first
from tests.engine.support import document_of

NOTE = {"t": 1, "do": "note", "text": "No node fails."}
BASE = document_of("flooding", {"kind": "line", "n": 12}, [NOTE], 2)
FAILURES = [{"t": 1, "do": "fail-node", "node": str(v)} for v in range(12)]
PROTOCOLS = {"path": "protocol.name", "values": ["flooding", "psvr", "psvr2"]}


def sweep_of(*axes):
    return load_sweep({"version": 1, "base": BASE, "axes": list(axes), "repetitions": 5}, checked=True)


@pytest.mark.parametrize("size", [1, 3, 7, 500])
@pytest.mark.parametrize("step", [1, -1], ids=["protocols first", "failures first"])
def test_the_chunks_with_baseline_runs_come_first_and_every_chunk_comes_once(size, step):
    sweep = sweep_of(*[PROTOCOLS, {"path": "events.0", "values": [NOTE, *FAILURES]}][::step])
    plan = Plan.of(sweep.runs, size, 2, 4)
    order = list(baseline_first(sweep, plan))
    has_baseline = [
        any(sweep.document(run)["events"] == [NOTE] for run in range(*plan.chunk(k))) for k in order
    ]
    assert sorted(order) == list(range(plan.chunks))
    assert has_baseline == sorted(has_baseline, reverse=True)


def test_a_sweep_without_a_baseline_keeps_the_order_of_its_plan():
    sweep = sweep_of(
        PROTOCOLS, {"path": "events.0", "values": FAILURES}, {"path": "events.0.t", "values": [0, 1]}
    )
    plan = Plan.of(sweep.runs, 7, 2, 4)
    assert list(baseline_first(sweep, plan)) == list(plan.order())
