"""Hops are counted from where a node first received the publication, also when it passes it on later."""

from typing import Any

import pytest

from engine import registry
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import publish, subscribe
from tests.store_and_forward import STORE_AND_FORWARD


@pytest.fixture(params=["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def run(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Run:
    """Node 1 of a ring of six publishes; it is on its way."""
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
    """Node: hops to it."""
    return {v: hops for v, (_, hops) in run.publications[0].delivered.items()}


def test_a_publication_that_timers_pass_on_makes_a_hop_at_every_node(run: Run) -> None:
    run.advance(20.0)
    assert hops(run) == {0: 1, 2: 1, 3: 2, 4: 3}


def test_hops_go_on_from_a_snapshot(run: Run) -> None:
    run = Run.resume(run.snapshot())
    run.advance(20.0)
    assert hops(run) == {0: 1, 2: 1, 3: 2, 4: 3}
