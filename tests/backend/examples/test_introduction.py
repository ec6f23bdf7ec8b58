"""Tests what the introduction says about its PSVR example, whichever link or node the visitor chooses."""

import pytest

from backend import examples
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

DOCUMENT = examples.scenario("psvr-mesh")
NETWORK = load_scenario(DOCUMENT).network()
FAULTS = [
    *({"do": "fail-node", "node": node} for node in NETWORK.ids),
    *(
        {"do": "fail-link", "link": [NETWORK.ids[v], NETWORK.ids[w]]}
        for v in range(NETWORK.n)
        for w in NETWORK.neighbours(v)
        if v < w
    ),
]
LONGEST_S = 50
"""The root's failure takes longest. At the speed of the introduction, this is a wait of ten seconds."""


@pytest.mark.long
def test_psvr_heals_after_every_single_fault_and_then_reaches_all_working_subscribers() -> None:
    assert len(FAULTS) == 17 + 25
    for fault in FAULTS:
        run = Run(load_scenario(DOCUMENT))
        run.advance(41.5)
        assert (len(run.publications[0].delivered), run.publications[0].duplicates) == (4, 0)
        run.command(fault)
        run.advance(run.now + 0.5)
        while None in run.since:
            assert run.now < 41.5 + LONGEST_S, fault
            run.advance(run.now + 0.5)
        # The visitor publishes at the first correct moment. Node A takes over from a failed publisher.
        publisher, k = "A" if fault.get("node") == "F" else "F", len(run.publications)
        run.command({"do": "publish", "node": publisher, "channel": "news"})
        run.advance(run.now + 4)
        reached = {NETWORK.ids[v] for v in run.publications[k].delivered}
        assert reached == set("AELP") - {fault.get("node"), publisher}, fault
