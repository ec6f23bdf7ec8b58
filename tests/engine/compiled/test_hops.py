"""Tests that hop counts are correct if a node stores a publication and forwards it later."""

from typing import Any

import pytest

from engine import registry
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import publish, subscribe
from tests.store_and_forward import STORE_AND_FORWARD


@pytest.fixture(params=["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def run(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Run:
    """Return a run on a ring of six nodes in which a publication of node 1 has reached only some subscribers."""
    monkeypatch.setitem(registry.PROTOCOLS, "store-and-forward", STORE_AND_FORWARD)
    document: dict[str, Any] = {
        "version": 1,
        "topology": {"kind": "ring", "n": 6},
        "protocol": {"name": "store-and-forward"},
        "events": [*(subscribe(v) for v in "0234"), publish("1", 3)],
        "duration_s": 20,
    }
    made = Run(load_scenario(document), engine=request.param)
    made.advance(3.0)
    while not hops(made):
        made.advance(made.now + 0.1)
    assert len(hops(made)) < 4
    return made


def hops(run: Run) -> dict[int, int]:
    """Return the hop count of the first publication at each node that has delivered it."""
    return {v: hops for v, (_, hops) in run.publications[0].delivered.items()}


def test_hop_counts_are_correct_when_timers_forward_a_publication(run: Run) -> None:
    run.advance(20.0)
    assert hops(run) == {0: 1, 2: 1, 3: 2, 4: 3}


def test_hop_counts_are_correct_after_resuming_from_a_snapshot(run: Run) -> None:
    run = Run.resume(run.snapshot())
    run.advance(20.0)
    assert hops(run) == {0: 1, 2: 1, 3: 2, 4: 3}
