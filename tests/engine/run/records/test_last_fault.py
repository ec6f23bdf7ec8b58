"""Tests which commands make up the last fault, and counts its missed deliveries by hand."""

import json

import pytest

from engine.run.batch import results
from engine.run.measure.live_metrics import live_metrics
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.support import document_of, play, publish, slow_unless, subscribe

LINE, LINK = {"kind": "line", "n": 3}, ["0", "1"]


def at(t, do, **fields):
    return {"t": t, "do": do, **fields}


def flood(*faults, times=None, duration_s=32, **more):
    """Node 0 floods to node 2 at 5.5, 6.5, … 29.5 s."""
    published = [publish("0", t) for t in times or (k + 0.5 for k in range(5, 30))]
    return document_of("flooding", LINE, [subscribe("2"), *published, *faults], duration_s, **more)


def measured(run):
    row = results(run, ["healed_s", "missed_while_healing"])
    assert run_report(run)["stabilisation"]["healing"]["missed"] == row["missed_while_healing"]
    return row["healed_s"], row["missed_while_healing"]


JAMMED = {
    "burst": [at(10, "loss-burst", loss=1, duration_s=2)],
    "everywhere": [at(10, "set-loss", loss=1), at(12, "set-loss", loss=0)],
    "link": [at(10, "set-loss", loss=1, link=LINK), at(12, "set-loss", loss=0, link=LINK[::-1])],
    "link and everywhere": [at(10, "set-loss", loss=1, link=LINK), at(12, "set-loss", loss=0)],
}


@pytest.mark.parametrize("faults", JAMMED.values(), ids=JAMMED)
def test_a_loss_that_is_too_short_to_make_a_variable_wrong_has_misses(faults):
    """The publications at 10.5 and 11.5 s are lost."""
    run = play(flood(*faults))
    assert measured(run)[1] == 2
    assert [(x["t"], x["missed"]) for x in live_metrics(run)["healings"][1:]] == [(10, 2), (12, 0)]


RING = {"kind": "ring", "n": 6}
OUTAGES = {
    "link": [at(20, "fail-link", link=LINK), at(30, "restore-link", link=LINK)],
    "all links": [at(20, "fail-link", link=LINK), at(30, "restore-all")],
    "node": [at(20, "fail-node", node="1"), at(30, "restore-node", node="1")],
    "partition": [at(20, "partition", nodes=["1"]), at(30, "restore-all")],
    "removed": [at(20, "remove-link", link=LINK), at(30, "add-link", link=LINK[::-1])],
    "nested": [
        at(20, "fail-link", link=LINK),
        at(26, "fail-node", node="4"),
        at(28, "restore-link", link=LINK),
        at(30, "restore-node", node="4"),
    ],
}


@pytest.mark.slow
@pytest.mark.parametrize("faults", OUTAGES.values(), ids=OUTAGES)
def test_the_misses_of_a_fault_and_its_repair_are_summed_also_after_a_snapshot(faults):
    """Nothing else goes wrong, so they are all misses of the run."""
    events = [subscribe("2", t=10), *(publish("0", k + 0.5) for k in range(15, 45)), *faults]
    document = document_of("single-tree", RING, events, 50)
    run = play(document)
    outage = [p for p in run.publications if p.t < 30]
    assert measured(run)[1] == sum(len(p.missing()) for p in run.publications)
    assert any(p.missing() for p in outage)
    resumed = Run.resume(json.loads(json.dumps(play(document, 27).snapshot())))
    resumed.advance(50)
    assert measured(resumed) == measured(run)


@pytest.mark.slow
@pytest.mark.parametrize(("protocol", "missed"), [("simple-routing", 40), ("psvr", 30), ("single-tree", 14)])
def test_the_protocol_that_loses_most_in_an_outage_has_the_most_misses(protocol, missed):
    """Simple Routing loses 20 publications for 2 subscribers. No delivery is missed at another time."""
    load = {
        "publishers": ["0"],
        "subscribers": ["1", "2"],
        "rate_per_s": 1,
        "publications": "periodic",
        "start_s": 50,
    }
    events = [at(60, "fail-link", link=LINK), at(80, "restore-link", link=LINK)]
    document = document_of(protocol, RING, events, 120, workload=load, protocol_defaults="declared")
    row = results(play(document), ["missed_while_healing"])
    assert row["missed_while_healing"] == row["missed"] == missed


@pytest.mark.parametrize("engine", ["interpreted", slow_unless(False, "compiled")])
def test_only_the_copies_in_flight_at_the_fault_count_among_earlier_publications(engine):
    """A hop takes 0.2 s. The first publication is jammed, the second arrives, and the third dies with node 1."""
    faults = at(5, "loss-burst", loss=1, duration_s=1), at(20, "fail-node", node="1")
    run = play(flood(*faults, times=[5.5, 19.5, 19.9], radio={"delay_s": 0.2}), engine=engine)
    assert [bool(p.missing()) for p in run.publications] == [True, False, True]
    assert measured(run)[1] == 1


HARMLESS = [
    at(22, "set-loss", loss=1e-5),
    at(22, "loss-burst", loss=1e-5, duration_s=2),
    at(22, "set-timer", node="0", timer="hello", in_s=0.5),
]


@pytest.mark.parametrize("command", HARMLESS, ids=lambda command: command["do"])
def test_a_harmless_command_replaces_neither_the_time_nor_the_misses(command):
    """The burst lasts for five publications, and the nodes then find their neighbours again."""
    burst = at(10, "loss-burst", loss=1, duration_s=5)
    healed_s, missed = measured(play(flood(burst)))
    assert healed_s > 0
    assert missed >= 5
    run = play(flood(burst, command))
    assert measured(run) == (healed_s, missed)
    assert run_report(run)["warnings"] == []


def test_a_later_fault_that_does_harm_replaces_both():
    first, second = at(6, "loss-burst", loss=1, duration_s=5), at(20, "loss-burst", loss=1, duration_s=4)
    run = play(flood(first, second))
    assert run.healing.recovery.t == 24
    assert measured(run)[1] == sum(len(p.missing()) for p in run.publications if p.t > 20) >= 4
