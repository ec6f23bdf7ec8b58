"""A request for a removed metric gets its successor with a note, and stored sweeps keep the removed metric."""

import json

import pytest

import ringcast
from engine.run.measure.metrics import METRICS
from engine.sweeps import Folder, load_sweep
from engine.sweeps.earlier.removed_metrics import REMOVED
from engine.sweeps.metrics import ROUTE_METRICS, declaration
from engine.sweeps.problems import sweep_warnings

BASE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 5}


def document(metrics, **more):
    return {"version": 1, "base": BASE, "metrics": metrics, **more}


def test_each_removed_metric_has_a_present_successor():
    present = {metric.name for metric in METRICS}
    assert not present & REMOVED.keys()
    assert {removed.successor for removed in REMOVED.values()} <= present
    assert {removed.of_routes for removed in REMOVED.values()} <= {"", *ROUTE_METRICS}


@pytest.mark.parametrize("name", REMOVED)
def test_a_document_gets_the_successor_and_a_note(name):
    sweep, successor = load_sweep(document(["bytes", name])), REMOVED[name].successor
    assert sweep.metrics == ("bytes", successor)
    assert sweep.plain["metrics"] == ["bytes", name]  # so its id stays
    note = f"The metric {name} was removed, so the results have its successor {successor} instead."
    assert sweep_warnings(sweep, {}) == [note]


def test_a_successor_that_is_named_too_is_measured_once():
    sweep = load_sweep(document(["messages", "bytes", "all_transmissions"]))
    assert sweep.metrics == ("bytes", "all_transmissions")


def test_static_routes_have_their_own_successors():
    sweep = load_sweep(document(["messages", "messages_per_publication"], method="routes"), checked=True)
    assert sweep.metrics == ("transmissions", "transmissions_per_publication")


@pytest.mark.parametrize(
    ("number", "engine", "listed", "last"),
    [
        (8, "2.7.0", ["bytes", "messages"], ("bytes", "messages")),
        (8, "2.7.0", [], ("all_transmissions", "messages")),
        (7, "2.6.0", [], ("stabilised_s.pubsub", "messages")),
    ],
)
def test_a_stored_sweep_keeps_its_metrics(tmp_path, number, engine, listed, last):
    folder = Folder(tmp_path)
    folder.write("sweep.json", json.dumps(document(listed)).encode())
    folder.write("versions.json", json.dumps({"format": number, "engine": engine}).encode())
    folder.write("plan.json", b"{}")
    sweep = folder.sweep()
    assert sweep.metrics[-2:] == last
    assert sweep_warnings(sweep, {}) == []
    assert declaration("messages").better == "less"


def test_a_time_series_gets_the_successor_and_a_note():
    run = ringcast.run(BASE)
    with pytest.warns(UserWarning, match="messages was removed.*all_transmissions"):
        series = run.over_time(5, ["messages"])
    assert series.equals(run.over_time(5, ["all_transmissions"]))
