"""Tests that a run without judges has a report, but no stabilisation times."""

import pytest

from engine.run.batch import results
from engine.run.measure.live_metrics import live_metrics
from engine.run.report import run_report
from tests.engine.support import play, publish, subscribe


@pytest.mark.parametrize(("protocol", "judged"), [("aodv", True), ("aodv", False), ("psvr", False)])
def test_a_run_without_judges_reports_no_stabilisation_times(protocol, judged):
    document = {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "protocol": {"name": protocol},
        "events": [subscribe("2", t=15), publish("0", 30)],
        "duration_s": 35,
    }
    run = play(document, judged=judged)
    report = run_report(run)
    faults = report["stabilisation"]["faults"]
    assert [fault["layers"] for fault in faults] == [{"all": {"seconds": None, "rounds": None}}]
    assert [fault["delivered"] for fault in faults] == [1]
    assert sum(sum(fault["messages"].values()) for fault in faults) == sum(run.counts.values())
    assert report["legitimacy"] == report["parts"][0]["wrong_nodes"] == {}
    assert results(run)["healed_s"] is None
    assert [healing["healed"] for healing in live_metrics(run)["healings"]] == [None]
