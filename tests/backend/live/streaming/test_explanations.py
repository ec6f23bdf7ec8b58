"""Tests the outlook, which says whether a protocol promises to recover, and the notice about flooding."""

from dataclasses import replace

import pytest

from backend.live.streaming.run_status import flooded, outlook_of
from engine.core.promises import Promise, Promises
from engine.registry import BUILT_IN, PROTOCOLS
from engine.run.measure.outlook import outlook
from engine.run.run import Run
from engine.scenario.scenario import as_document, load_scenario
from tests.backend.live.faults_played_on import play_on, start

CUT = {"do": "fail-link", "link": ["a", "b"]}
BRIDGE = {"do": "fail-link", "link": ["d", "f"]}


def declaring(monkeypatch, promises):
    """Return a legitimate PSVR run whose protocol is declared as not stabilising, and with these promises."""
    monkeypatch.setitem(PROTOCOLS, "psvr", replace(BUILT_IN["psvr"], stabilises=False, promises=promises))
    return start("psvr", {}, 1)


def test_no_recovery_is_predicted_for_a_protocol_that_declares_no_guarantees(monkeypatch):
    run = declaring(monkeypatch, None)
    assert outlook(run).state == "promised"
    run.command(CUT)
    assert outlook(run) == ("unpromised", "The protocol does not stabilise.")


def test_a_link_fault_counts_as_a_partition_or_merge_only_if_it_splits_or_rejoins_the_network(monkeypatch):
    run = declaring(monkeypatch, Promises({Promise.PARTITION: "apart", Promise.MERGE: "together"}))
    reasons = []
    for command in CUT, BRIDGE, {**CUT, "do": "restore-link"}, {**BRIDGE, "do": "restore-link"}:
        run.command(command)
        reasons.append(outlook(run).reason)
        assert play_on(run)
    assert reasons == ["", "apart", "", "together"]


def test_an_earlier_fault_affects_the_recovery_forecast_until_the_run_has_recovered():
    run = start("shen", {}, 1)
    run.command({"do": "corrupt", "node": "a", "layer": "tree"})
    corrupted = run.now
    run.advance(run.now + 0.01)
    run.command(CUT)
    assert outlook(run).state == "unpromised"
    assert play_on(run)
    run.command(BRIDGE)
    assert (outlook(run).state, outlook(run, at=corrupted).state) == ("promised", "unpromised")


def test_a_guaranteed_recovery_that_takes_too_long_is_reported_as_overdue():
    run = start("psvr", {}, 1)
    run.protocol = replace(run.protocol, promises=Promises(settle_s=0.5))
    run.command(CUT)
    assert outlook(run).state == "promised"
    run.advance(run.now + 1)
    assert outlook(run).state == "overdue"


@pytest.mark.parametrize(("protocol", "state"), [("psvr", "promised"), ("simple-routing", "unpromised")])
def test_recovery_from_a_fault_storm_of_link_flaps_is_predicted_for_psvr_but_not_simple_routing(
    protocol, state
):
    run = start(protocol, {}, 1)
    run.command({"do": "storm", "duration_s": 10, "link_flaps_per_s": 2})
    run.advance(run.now + 5)
    assert outlook(run).state == state


def test_the_recovery_forecast_does_not_reveal_the_kind_of_a_hidden_fault():
    run = start("simple-routing", {}, 1)
    run.command({"do": "plant", "fault": "silent-node", "where": ["b"]})
    assert outlook_of(run, run).model_dump() == {"state": "unpromised", "reason": "", "damage": []}
    run.command({"do": "guess", "where": []})
    assert "failed broker" in outlook_of(run, run).reason
    assert outlook_of(run, run).damage == ["links"]


def test_a_run_with_correctness_checks_turned_off_gets_no_recovery_forecast():
    run = Run(load_scenario(as_document(start("flooding", {}, 1).scenario)), judged=False)
    assert outlook_of(run, run) is None


def test_a_publication_is_explained_as_flooded_exactly_when_flood_messages_were_sent_for_it():
    run, told = start("psvr2", {}, 1), set()
    run.command({"do": "fail-node", "node": "e"})
    for _ in range(40):
        before = run.counts["FLOOD"]
        run.command({"do": "publish", "node": "a", "channel": "x"})
        run.advance(run.now + 0.5)
        assert (flooded(run) is not None) == (run.counts["FLOOD"] > before)
        told.add(flooded(run) is not None)
    assert told == {True, False}
