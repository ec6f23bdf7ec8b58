"""Tests that Simple Routing and Phoenix repeat a lost SUB or MIG, and that the repeats do not multiply."""

import pytest

from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, publish, subscribe

LEAVES = "BCDEFGHIJKL"
STAR = {
    "kind": "explicit",
    "nodes": [{"id": node} for node in "A" + LEAVES],
    "links": [["A", leaf] for leaf in LEAVES],
}
MOVE = {"t": 20, "do": "attach", "node": "c0", "to": "C"}


@pytest.mark.slow
@pytest.mark.parametrize(("name", "moves"), [("simple-routing", []), ("phoenix", []), ("phoenix", [MOVE])])
def test_retransmissions_of_lost_subscriptions_stay_bounded_on_a_lossy_radio(name, moves):
    """The hub loses 2.5 of 10 copies on average, so each round of repeats could be 2.5 times as large as the last."""
    losses = [{"t": 10, "do": "set-loss", "loss": 0.25}, {"t": 60, "do": "set-loss", "loss": 0}]
    events = [losses[0], subscribe("c0", t=10), *moves, losses[1], publish("L", 70)]
    clients, params = {"count": 1, "at": ["B"]}, {"silence_s": 8.0}
    run = Run(load_scenario(document_of(name, STAR, events, 71, clients=clients, params=params)))
    assert run.advance(71, 30_000)
    assert run.counts["SUB"] + run.counts.get("MIG", 0) < 5_000
    assert list(run.publications[0].delivered) == [run.network.index("c0")]
