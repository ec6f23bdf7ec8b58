"""Transmissions are the frames that went on the air. The expected values are calculated by hand."""

import pytest

from engine.run.batch import results
from engine.run.measure.columns import with_ratios
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

ENGINES = ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)]
PUBLISH = {"t": 20, "do": "publish", "node": "0", "channel": "a"}


def simulated(protocol, radio, *events, engine="interpreted", n=2):
    """Return a run on a line whose last node subscribes."""
    subscribe = {"t": 1, "do": "subscribe", "node": str(n - 1), "channel": "a"}
    nodes = [{"id": str(v), "x": 5.0 * v, "y": 0.0} for v in range(n)]
    links = [[str(v), str(v + 1)] for v in range(n - 1)]
    line = {"kind": "explicit", "unit": "m", "nodes": nodes, "links": links}
    document = {"version": 1, "topology": line, "protocol": protocol, "radio": radio}
    run = Run(load_scenario(document | {"events": [subscribe, *events], "duration_s": 21}), engine=engine)
    run.advance(21)
    return run


def checked_row(run):
    """Return the run's metrics, after checking that all ways to count its transmissions agree."""
    row, report = with_ratios(results(run)), run_report(run)
    by_name = {name.removeprefix("sent."): x for name, x in row.items() if name.startswith("sent.")}
    assert by_name == report["transmissions"]
    assert row["all_transmissions"] == sum(by_name.values())
    assert row["all_transmissions"] == pytest.approx(row["transmissions"] + 21 * row["upkeep_per_s"])
    assert row["all_messages_per_publication"] == row["all_transmissions"] / row["publications"]
    assert row["transmissions"] == sum(p["messages"] for p in report["publications"])
    return row


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    "radio",
    [
        {"kind": "measured"},
        {"kind": "unit-disk", "mac": "simple"},
        {"kind": "log-distance", "mac": "ieee802.15.4"},
    ],
    ids=str,
)
def test_a_unicast_to_a_failed_node_counts_with_each_retry(radio, engine):
    fail = {"t": 19.99, "do": "fail-node", "node": "1"}
    run = simulated({"name": "psvr"}, radio | {"retries": 3}, fail, PUBLISH, engine=engine)
    assert checked_row(run)["transmissions"] == 1 + 3


@pytest.mark.parametrize("engine", ENGINES)
def test_an_acknowledged_unicast_counts_once(engine):
    row = checked_row(simulated({"name": "psvr"}, {"kind": "unit-disk"}, PUBLISH, engine=engine))
    assert (row["delivered"], row["transmissions"]) == (1, 1)


@pytest.mark.parametrize("engine", ENGINES)
def test_frames_that_a_full_queue_drops_do_not_count(engine):
    radio = {"kind": "unit-disk", "queue": 4}
    row = checked_row(simulated({"name": "psvr"}, radio, *[PUBLISH] * 10, engine=engine))
    assert (row["delivered"], row["dropped.busy"], row["transmissions"]) == (4, 6, 4)


def test_each_fragment_counts():
    # A frame of IEEE 802.15.4 has at most 127 bytes, so a payload of 150 bytes needs two.
    radio = {"kind": "log-distance", "mac": "ieee802.15.4", "payload_bytes": 150}
    assert checked_row(simulated({"name": "single-tree"}, radio, PUBLISH))["transmissions"] == 2


def test_a_message_to_a_distant_node_counts_at_each_hop():
    run = simulated({"name": "rb"}, {"kind": "ideal"}, PUBLISH, n=6)
    hops = sum(cost["underlay"] + cost["access"] for cost in run.travel.values())
    assert checked_row(run)["all_transmissions"] == hops > sum(run.counts.values())


def test_a_snapshot_keeps_the_counts():
    fail = {"t": 19.99, "do": "fail-node", "node": "1"}
    run = simulated({"name": "single-tree"}, {"kind": "measured", "retries": 3}, fail, PUBLISH)
    assert checked_row(Run.resume(run.snapshot())) == checked_row(run)
