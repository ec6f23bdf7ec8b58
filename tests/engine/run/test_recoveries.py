"""Tests the measurement of recoveries: the seconds, rounds, messages and deliveries from each fault to legitimacy."""

from typing import Any

import pytest

from engine.run.recoveries import KEPT, Recoveries, rounds
from engine.run.report import run_report
from tests.engine.support import play, publish, scenario, subscribe

LINE = {"kind": "line", "n": 8}


def test_a_layers_recovery_time_ends_when_it_last_became_legitimate() -> None:
    recoveries = Recoveries(2, 1)
    recoveries.fault(10.0, "corrupt", [5])
    for t, wrong, sent in ((10.0, (0, 3), 5), (11.0, (2, 0), 9), (12.0, (0, 0), 14), (13.0, (0, 0), 20)):
        recoveries.note(t, wrong, [sent])
    assert recoveries.last.seconds() == [2.0, 1.0]
    assert (recoveries.last.end, recoveries.last.before, recoveries.last.after) == (12.0, [5], [14])


def test_a_layer_that_becomes_wrong_again_has_no_recovery_time() -> None:
    recoveries = Recoveries(1, 1)
    recoveries.fault(1.0, "fail-link", [0])
    recoveries.note(2.0, (0,), [1])
    recoveries.note(3.0, (1,), [2])
    assert (recoveries.last.seconds(), recoveries.last.end, recoveries.last.after) == ([None], None, None)


def test_simultaneous_faults_share_one_recovery_record_and_start_up_has_a_separate_record() -> None:
    recoveries = Recoveries(1, 1)
    recoveries.fault(0.0, "subscribe", [0])
    recoveries.fault(0.0, "subscribe", [0])
    recoveries.fault(4.0, "fail-node", [7])
    recoveries.fault(4.0, "corrupt", [7])
    found = [(r.t, r.caused_by) for r in recoveries.all]
    assert found == [(0.0, {}), (0.0, {"subscribe": 2}), (4.0, {"fail-node": 1, "corrupt": 1})]


def test_the_recovery_log_drops_its_oldest_entries_beyond_its_limit() -> None:
    recoveries = Recoveries(1, 1)
    for t in range(KEPT + 5):
        recoveries.fault(float(t + 1), "corrupt", [0])
    assert len(recoveries.all) == KEPT
    assert recoveries.last.t == KEPT + 5


def test_recovery_times_are_rounded_up_to_whole_timer_rounds() -> None:
    assert [rounds(s, 1.1) for s in (None, 0.0, 0.5, 1.1, 2.2, 3.3000000000000003, 3.4)] == [
        None,
        0,
        1,
        1,
        2,
        3,
        4,
    ]


def faults(document: dict[str, Any]) -> list[dict[str, Any]]:
    """Simulate the scenario, and return the report's entry for each fault."""
    found: list[dict[str, Any]] = run_report(play(document))["stabilisation"]["faults"]
    return found


def test_the_report_lists_recovery_time_messages_and_deliveries_for_each_fault() -> None:
    events = [
        subscribe("7"),
        {"t": 20.0, "do": "fail-link", "link": ["3", "4"]},
        publish("0", 21.0),
        {"t": 40.0, "do": "restore-link", "link": ["3", "4"]},
        publish("0", 40.05),
        publish("0", 59.0),
    ]
    start, subscribed, cut, mended = faults(scenario(LINE, events))
    assert (start["caused_by"], subscribed["caused_by"]) == ({}, {"subscribe": 1})
    assert (cut["t"], cut["caused_by"], mended["caused_by"]) == (20.0, {"fail-link": 1}, {"restore-link": 1})
    assert 0 < cut["layers"]["neighbourhood"]["seconds"] <= cut["layers"]["all"]["seconds"] < 20.0
    assert mended["layers"]["all"]["rounds"] == rounds(mended["layers"]["all"]["seconds"], 1.1)
    # Node 7 cannot be reached while the link is down, and is not yet when it has just come back.
    assert (cut["publications"], cut["expected"]) == (1, 0)
    assert (mended["publications"], mended["expected"], mended["delivered"]) == (1, 1, 0)
    took = mended["layers"]["all"]["seconds"]
    assert 8 * (took - 1) / 1.1 <= mended["messages"]["HELLO"] <= 8 * (took + 1) / 0.9


def test_a_layer_that_has_not_recovered_before_the_next_fault_has_no_recovery_time() -> None:
    events = [{"t": 20.0 + k, "do": "corrupt", "node": "*", "layer": "*"} for k in range(2)]
    _, first, last = faults(scenario(LINE, events))
    assert first["layers"]["ring"] == {"seconds": None, "rounds": None}
    assert first["messages"]["HELLO"] in range(6, 11)
    assert last["layers"]["all"]["rounds"] > 0


@pytest.mark.slow
def test_live_faults_and_their_replay_have_the_same_recovery_measurements() -> None:
    run = play(scenario(LINE, [subscribe("5")]), 10.0)
    run.command({"do": "fail-node", "node": "3"})
    run.command({"do": "corrupt", "node": "*", "layer": "tree"})
    run.advance(60.0)
    again = play(scenario(LINE, [subscribe("5"), *run_report(run)["scenario"]["events"][1:]]))
    assert run_report(again)["stabilisation"] == run_report(run)["stabilisation"]
