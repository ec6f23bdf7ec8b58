"""Tests what the introduction says about its example, whichever link or node the visitor chooses."""

import pytest

from backend import examples
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

DOCUMENT = examples.scenario("psvr-ring")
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
LONGEST_S = 40
"""The root's failure takes longest. At the speed of the introduction, this is a wait of eight seconds."""
START_S = examples.from_s("psvr-ring")


def test_the_first_screen_is_correct_from_its_start_and_its_publication_takes_a_shortcut() -> None:
    run = Run(load_scenario(DOCUMENT))
    run.advance(START_S)
    assert None not in run.since
    # The tree joins D and F only over B, A and E, so a delivery after one hop has taken the shortcut.
    run.advance(START_S + 0.4)
    (first,) = run.publications
    assert [NETWORK.ids[v] for v in first.delivered] == ["F"]
    run.advance(START_S + 2.2)
    assert {NETWORK.ids[v] for v in first.delivered} == set("CFI")


@pytest.mark.long
def test_psvr_heals_after_every_single_fault_and_then_reaches_all_working_subscribers() -> None:
    assert len(FAULTS) == 10 + 12
    for fault in FAULTS:
        run = Run(load_scenario(DOCUMENT))
        run.advance(START_S + 3)
        run.command(fault)
        run.advance(run.now + 0.5)
        while None in run.since:
            assert run.now < START_S + 3 + LONGEST_S, fault
            run.advance(run.now + 0.5)
        # The visitor publishes at the first correct moment. Node A takes over from a failed publisher.
        publisher, k = "A" if fault.get("node") == "D" else "D", len(run.publications)
        run.command({"do": "publish", "node": publisher, "channel": "c1"})
        run.advance(run.now + 5)
        reached = {NETWORK.ids[v] for v in run.publications[k].delivered}
        assert reached == set("CFI") - {fault.get("node"), publisher}, fault
