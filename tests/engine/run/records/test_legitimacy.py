"""Tests that the judges, which run only after a change, count the same as if they ran every time."""

import pytest

from engine.registry import PROTOCOLS
from engine.run.records.legitimacy import Legitimacy
from tests.engine.support import long_unless, play, subscribe


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        long_unless(name in ("psvr", "hash", "spine", "mft", "token-ring"), name)
        for name, spec in PROTOCOLS.items()
        if spec.judged
    ],
)
def test_cached_counts_of_wrong_variables_always_equal_a_fresh_count(name: str) -> None:
    spec = PROTOCOLS[name]
    requests = [subscribe("1"), {**subscribe("5"), "t": 8, "channel": "late"}] if spec.services else []
    faults = [
        {"t": 12, "do": "corrupt", "node": "*", "layer": "*"},
        {"t": 18, "do": "fail-node", "node": "2"},
    ]
    document = {
        "version": 1,
        "topology": {"kind": "ring", "n": 6},
        "protocol": {"name": name},
        "events": [*requests, *faults],
        "duration_s": 25,
    }
    run = play(document, 0.1)
    sim, afresh = run.simulation.sim, Legitimacy(spec)
    for tenth in range(2, 250):
        run.advance(tenth / 10)
        afresh.network_changed()
        assert list(run.simulation.judged()) == afresh.judge(sim.st, sim.peers, sim.works, sim.alive)
