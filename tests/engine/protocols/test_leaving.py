"""Tests two claims of PSVR §4.3 about subscribers that leave. They do not hold for PSVR, but both hold for PSVR 2.

The claims are that no subscriber is skipped, and that the tables are consistent again within T_wb.
"""

from itertools import product

import pytest

from engine.core.promises import Promise
from engine.registry import protocol
from tests.engine.support import converge, document_of, legitimate, play, reached, schedule, subscribe

T_WB = 25.0


def test_psvr_misses_a_subscriber_after_two_others_unsubscribe_and_declares_this_weakness():
    assert reached(play(schedule("psvr-skips-a-subscriber"))) == [[]]
    assert "§4.3" in protocol("psvr").promised.weaknesses[Promise.CHURN]


@pytest.mark.slow
def test_psvr2_delivers_to_the_remaining_subscriber_after_two_others_unsubscribe():
    assert reached(play(schedule("psvr-skips-a-subscriber", protocol={"name": "psvr2"}))) == [["D"]]
    assert Promise.CHURN in protocol("psvr2").promised.made


def time_to_consistency(name, **params):
    """Return how long the tables stay wrong after the last unsubscription of the stored scenario, in seconds."""
    document = schedule("psvr-outlasts-t-wb", protocol={"name": name, "params": params})
    left = document["events"][-1]["t"]
    run = play(document)
    assert legitimate(run)
    return max((t for t, wrong in run.samples if any(wrong) and t >= left), default=left) - left


def test_psvrs_tables_stay_wrong_after_unsubscriptions_for_longer_than_its_paper_claims():
    """A takes C as its candidate, and gives it a full T_wb although C has left by then."""
    assert time_to_consistency("psvr") > T_WB + 5


def test_both_counterexamples_also_work_with_algorithm_3_as_printed():
    printed = {"name": "psvr", "params": {"update": "old-candidates"}}
    assert reached(play(schedule("psvr-skips-a-subscriber", protocol=printed))) == [[]]
    assert time_to_consistency("psvr", **printed["params"]) > T_WB + 5


@pytest.mark.slow
def test_psvr2s_routing_tables_are_correct_within_a_second_after_unsubscriptions():
    assert time_to_consistency("psvr2") <= 1


def leave(run, nodes, leavers, gap_s, phases):
    """Let two subscribers unsubscribe `gap_s` apart while nodes publish, and check that all others get everything once.

    All nodes but A subscribe. `phases` sets when each node's timer fires next.
    """
    for node in leavers:
        run.command({"do": "subscribe", "node": node, "channel": "c"})
    run.advance(run.now + 1.5)
    for node, in_s in phases:
        run.command({"do": "set-timer", "node": node, "timer": "tell_and_check", "in_s": in_s})
    first = len(run.publications)
    for node, wait_s in zip(leavers, (gap_s, 1.2), strict=True):
        run.command({"do": "unsubscribe", "node": node, "channel": "c"})
        end, turn = run.now + wait_s, 0
        while run.now < end:
            publisher = "A" if turn % 2 == 0 else nodes[turn // 2 % len(nodes)]
            run.command({"do": "publish", "node": publisher, "channel": "c"})
            run.advance(min(end, run.now + (0.05 if turn < 24 else 0.5)))
            turn += 1
    run.advance(run.now + 0.6)
    assert legitimate(run), (leavers, gap_s, phases)
    staying = {run.network.index(node) for node in nodes[1:] if node not in leavers}
    for p in run.publications[first:]:
        assert staying - {p.node} <= p.delivered.keys(), (leavers, gap_s, phases)
        assert p.duplicates == 0


def check_leavers(links, leavers):
    """Check that PSVR 2 skips no subscriber when two subscribers leave, for several gaps and timer phases.

    The gaps between the two leavers cover a hop, a period, a CHECK and the gap at which PSVR fails.
    """
    nodes = sorted(set("".join(links)))
    topology = {"kind": "explicit", "nodes": [{"id": x} for x in nodes], "links": [list(x) for x in links]}
    run = play(document_of("psvr2", topology, [subscribe(x) for x in nodes[1:]], 10_000), 1.0)
    converge(run, 30)
    for gap_s, early in product((0.0, 0.005, 0.015, 0.13, 0.26, 0.6, 4.1, 8.0), product((0, 1), repeat=2)):
        # The timers of the two leavers fire at once or a period later, and the timers of the others in between.
        in_s = dict(zip(leavers, (0.0 if is_early else 0.25 for is_early in early), strict=True))
        leave(run, nodes, leavers, gap_s, [(node, in_s.get(node, 0.12)) for node in nodes])


@pytest.mark.slow
def test_psvr2_misses_no_subscriber_for_various_timings_of_two_unsubscriptions():
    """tests/long/test_leaving_pairs.py has more networks, and every pair of leavers."""
    check_leavers(["AB", "BC", "CD"], "BC")
