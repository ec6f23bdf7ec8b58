"""Tests that the state of a delivery at any time agrees with the report of the completed run."""

import os
from collections import Counter
from functools import cache
from itertools import pairwise

import pytest

from engine.registry import PROTOCOLS
from engine.run.measure import delivery_states
from engine.run.measure.delivery_states import DeliveryState, is_final, states
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.deliveries_under_faults import END_S, PUBLISHING, document, moments
from tests.engine.support import long_unless
from tests.store_and_forward import STORE_AND_FORWARD

SEEDS = range(int(os.environ.get("DELIVERY_SEEDS", "4")))
USUAL = ("psvr", "flooding", "hash", "mft", "aodv", "managed-flooding")
PUBLISHERS = [long_unless(name in USUAL, name) for name in PUBLISHING]


def five_seconds(run, p):
    """Return deliberately wrong delivery states, which count a delivery as missed after five seconds."""
    late = DeliveryState.MISSED if run.now - p.t >= 5 else DeliveryState.ON_ITS_WAY
    return {v: DeliveryState.ARRIVED if v in p.delivered else late for v in p.expected | p.out_of_reach}


@cache
def played(protocol, seed):
    """Simulate a random scenario, and return a tuple for each publication at each sampled time.

    A tuple has the final report entry, the time, the delivery states by rule, and the counts if the publication was final.
    """
    made = document(protocol, seed)
    run, said = Run(load_scenario(made), judged=False), []
    ids = run.network.ids
    for t in moments(made):
        run.advance(t)
        for p in run.publications:
            by_rule = {rule: {ids[v]: s for v, s in rule(run, p).items()} for rule in (states, five_seconds)}
            said.append((p.number, t, by_rule, is_final(run, p) and (p.transmissions, p.duplicates)))
    report = run_report(run)["publications"]
    return [(report[number - 1], *rest) for number, *rest in said]


def contradictions(protocol, seed, rule):
    """Yield a message for each delivery state from `rule` that the final report contradicts."""
    for end, t, by_rule, _ in played(protocol, seed):
        for node, state in by_rule[rule].items():
            got = end["delivered"].get(node)
            has_it = got is not None and got["t"] <= round(t, 9)
            if (state is DeliveryState.ARRIVED) != has_it or (state is DeliveryState.MISSED and got):
                yield f"seed {seed}, {end['id']} at {t:.3f} s: {node} {state}, but the report has {got}"


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PUBLISHERS)
def test_no_intermediate_delivery_state_contradicts_the_final_report(protocol):
    for seed in SEEDS:
        assert list(contradictions(protocol, seed, states)) == []
        for end, t, _, final in played(protocol, seed):
            assert final in (False, (end["messages"], end["duplicates"])), (seed, end["id"], t)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PUBLISHERS)
def test_delivery_states_become_final_by_the_end_of_the_run(protocol):
    """After a minute, only the deliveries that a broker stores are not final."""
    for seed in SEEDS:
        for end, t, by_rule, final in played(protocol, seed):
            if t == END_S and not final and end["sends"] and end["sends"][-1]["t"] > END_S - 15:
                continue  # the report shows that it still goes round, or is tried again
            if t == END_S and "store" in PROTOCOLS[protocol].overlays:
                assert DeliveryState.ON_ITS_WAY not in by_rule[states].values(), (seed, end["id"])
            elif t == END_S:
                assert final or is_final_after_slow_search(protocol, seed, end), (seed, end["id"])


def is_final_after_slow_search(protocol, seed, entry):
    """Return whether the publication is final after AODV's route search, which on slow links takes a multiple of 22 s.

    Managed flooding gets the time for three repetitions of five publications, each after at most 80 slots.
    """
    run = Run(load_scenario(document(protocol, seed)), judged=False)
    waits_s = 3 * 5 * 80 * run.scenario.radio.slot_s if protocol == "managed-flooding" else 0
    run.advance(END_S + 22 * (run.params.get("timeout_factor", 1) - 1) + waits_s)
    return is_final(run, next(p for p in run.publications if p.id == entry["id"]))


@pytest.mark.slow
def test_the_random_scenarios_cover_every_delivery_state():
    said = (entry[2][states] for name in USUAL for seed in SEEDS for entry in played(name, seed))
    seen = Counter(state for found in said for state in found.values())
    assert all(seen[state] >= 20 for state in DeliveryState), seen


@pytest.mark.slow
def test_the_random_scenarios_expose_a_faulty_rule_that_declares_deliveries_missed_after_a_timeout():
    caught = {name for name in USUAL for seed in SEEDS if any(contradictions(name, seed, five_seconds))}
    assert {"aodv", "mft"} < caught


def line(protocol, nodes, *events):
    """Return a run on a line in which the last node subscribes at 10 s, and the first node publishes at 30 s."""
    ids = [f"n{k}" for k in range(nodes)]
    links = list(map(list, pairwise(ids)))
    topology = {"kind": "explicit", "nodes": [{"id": v} for v in ids], "links": links}
    first = (
        {"t": 10, "do": "subscribe", "node": ids[-1], "channel": "x"},
        {"t": 30, "do": "publish", "node": "n0", "channel": "x"},
    )
    made = {"version": 1, "topology": topology, "protocol": {"name": protocol}, "duration_s": 100}
    return Run(load_scenario({**made, "events": [*first, *events]}))


def states_until(run, end):
    """The states of the only subscriber from 30 s on, without repetitions."""
    found = []
    for tick in range(301, 10 * end):
        run.advance(tick / 10)
        (state,) = states(run, run.publications[0]).values()
        found += [] if found[-1:] == [state] else [state]
    return found


def test_a_publication_waiting_for_a_route_is_in_transit_until_the_search_ends():
    run = line("aodv", 3, {"t": 30, "do": "fail-node", "node": "n1"})
    assert states_until(run, 36) == ["on-its-way"]
    run.advance(70)
    assert delivery_states.missed(run, run.publications[0]) == {2}


@pytest.mark.parametrize(("fault", "then"), [("restore-link", "arrived"), ("fail-node", "missed")])
def test_a_delivery_stays_stored_until_the_link_returns_or_the_broker_fails(fault, then):
    where = {"link": ["n1", "n2"]} if fault == "restore-link" else {"node": "n1"}
    run = line("mft", 3, {"t": 30, "do": "fail-link", "link": ["n1", "n2"]}, {"t": 40, "do": fault, **where})
    found = states_until(run, 70)
    assert (found[0], found[-1]) == ("kept", then)
    assert "missed" not in found[:-1]


def test_a_publication_in_a_plug_ins_undeclared_store_is_not_reported_as_missed(monkeypatch):
    monkeypatch.setitem(PROTOCOLS, STORE_AND_FORWARD.name, STORE_AND_FORWARD)
    run = line(STORE_AND_FORWARD.name, 20)
    assert states_until(run, 60) == ["on-its-way", "arrived"]
    assert run.publications[0].delivered[19][0] > 35
    assert is_final(run, run.publications[0])
