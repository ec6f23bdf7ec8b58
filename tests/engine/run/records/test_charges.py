"""Compares the misses of each command with a count from the report's deliveries."""

from math import inf

import pytest

from engine.run.batch import results
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.misses import misses_of
from engine.run.report import run_report
from tests.engine.support import document_of, play, publish, subscribe

RING, LINE, LINK = {"kind": "ring", "n": 6}, {"kind": "line", "n": 3}, ["0", "1"]


def at(t, do, **fields):
    return {"t": t, "do": do, **fields}


def missed_between(report, begin_s, end_s):
    published = (p for p in report["publications"] if begin_s <= p["t"] < end_s)
    return sum(len(set(p["expected"]) - p["delivered"].keys()) for p in published)


def charged(run):
    return {x["t"]: x["missed"] for x in run_report(run)["stabilisation"]["faults"]}


def test_a_fault_and_its_repair_are_not_charged_with_the_losses_of_the_recovered_network():
    """No publication is in flight at a command, so its time alone decides."""
    events = [subscribe("2", t=5), *(publish("0", k + 0.5) for k in range(15, 100))]
    events += [at(20, "fail-link", link=LINK), at(80, "restore-link", link=LINK)]
    run = play(document_of("single-tree", RING, events, 101, radio={"loss": 0.03}), 79)
    before_repair = misses_of(run)["total"]["missed"]
    run.advance(101)
    report = run_report(run)
    _, fault, repair = (
        missed_between(report, x["t"], x["t"] + x["layers"]["all"]["seconds"])
        for x in report["stabilisation"]["faults"]
        if x["kind"] != "subscription"
    )
    assert 0 < fault < missed_between(report, 20, 80)
    assert 0 < repair < missed_between(report, 80, inf)
    assert (before_repair, misses_of(run)["total"]["missed"]) == (fault, repair)
    assert [x["missed"] for x in live_metrics(run)["healings"][1:]] == [fault, repair]
    assert (charged(run)[20], charged(run)[80]) == (fault, repair)
    assert results(run, ["missed_while_healing"])["missed_while_healing"] == fault + repair


@pytest.mark.parametrize("protocol", ["flooding", "managed-flooding"], ids=["judged", "unjudged"])
def test_a_delivery_in_flight_belongs_to_the_latest_command(protocol):
    """A hop takes 0.2 s, and node 0 reaches node 2 through node 1."""
    events = [subscribe("2"), publish("0", 19.9), publish("0", 20.5)]
    events += [at(20, "set-loss", loss=1e-9), at(20.05, "loss-burst", loss=1, duration_s=3)]
    run = play(document_of(protocol, LINE, events, 40, radio={"delay_s": 0.2}))
    assert [len(p.missing()) for p in run.publications] == [1, 1]
    assert {t: missed for t, missed in charged(run).items() if missed} == {20.05: 2}


def test_a_loss_rate_is_charged_until_its_end_although_a_subscription_comes_between():
    events = [subscribe("2"), *(publish("0", k + 0.5) for k in range(10, 120))]
    events += [at(10, "set-loss", loss=0.1), subscribe("1", t=90), at(110, "set-loss", loss=0)]
    run = play(document_of("flooding", LINE, events, 121))
    report = run_report(run)
    assert missed_between(report, 90, 110) > 0
    assert charged(run) == {0: 0, 10: missed_between(report, 10, 110), 90: 0, 110: 0}


@pytest.mark.parametrize("restored_s", [21.1, 40], ids=["a flap", "restored as the burst ends"])
def test_a_burst_is_charged_again_after_the_recovery_from_another_fault(restored_s):
    events = [subscribe("1"), *(publish("0", k + 0.25) for k in range(15, 80))]
    events += [at(19, "fail-link", link=["3", "4"]), at(20, "loss-burst", loss=0.3, duration_s=20)]
    events += [at(restored_s, "restore-link", link=["3", "4"]), at(22, "set-loss", loss=0.1)]
    run = play(document_of("flooding", RING, events, 81, params={"hello_timeout_s": 8}, link_selection="off"))
    report = run_report(run)
    assert missed_between(report, 30, 40) > 0
    assert missed_between(report, 50, inf) > 0
    assert sum(charged(run).values()) == missed_between(report, 20, 40)
