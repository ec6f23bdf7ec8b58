"""Tests the losses of the failure map with small constructed sweeps."""

import pytest

from engine import ENGINE_VERSION
from engine.sweeps import load_sweep
from engine.sweeps.failure_losses import can_lose_frames
from tests.backend.jobs.failure_sweeps import maps_of

NOTE = {"t": 5, "do": "note", "text": "No node fails."}
BASE = {"version": 1, "topology": {"kind": "line", "n": 12}, "protocol": {"name": "psvr"}, "events": [NOTE]}
FAILED, UNFINISHED = (None, None, None), None


def maps(points, loss=0, nodes=1, axes=()):
    """`points` has the expected, delivered and cut-off deliveries by point and seed."""
    events = [NOTE, *({"t": 5, "do": "fail-node", "node": str(k)} for k in range(nodes))]
    document = {
        "version": 1,
        "base": BASE | {"radio": {"kind": "ideal", "loss": loss}},
        "axes": [{"path": "events.0", "values": events}, *axes],
        "repetitions": len(points[0]),
    }
    return maps_of(load_sweep(document, checked=True), [row for rows in points for row in rows])


def first(baseline, own, loss=0, nodes=1):
    return maps([baseline, own], loss, nodes)[0]["nodes"][0]


def delivering(*delivered):
    return [(100, x, 0) for x in delivered]


def picked(node, *names):
    return tuple(node[name] for name in names)


ALL = delivering(100, 100)


def test_the_counts_of_the_baseline_are_subtracted_seed_by_seed():
    node = first(delivering(50, 100), [(60, 0, 20), (60, 36, 20)])
    assert picked(node, "state", "gap", "cut_off", "seeds", "run") == ("painted", None, 0.25, 2, 3)
    assert picked(node, "lost", "total") == pytest.approx((((60 - 50) / 80 + 24 / 80) / 2, 0.4625))


def test_a_failed_subscriber_is_not_blamed_for_the_pairs_that_the_baseline_lacks_too():
    # Of six subscribers, one is cut off and one misses everything. Then a third fails.
    assert picked(first([(50, 40, 10)], [(40, 30, 10)]), "state", "total") == ("harmless", 0)


def test_a_well_placed_publisher_is_not_blamed_for_the_loss_of_the_other_publishers():
    # The near publisher loses 10 of its 30 deliveries, and the far publisher 20 of 30. So the share rises by 17 points.
    node = first([(60, 30, 0)] * 10, [(30, 10, 0)] * 10, 0.2)
    assert picked(node, "state", "total", "measured") == ("harmless", 0, pytest.approx((20 - 30) / 30))


def test_a_lossless_radio_paints_any_loss_but_no_gain():
    assert first(ALL, delivering(99, 100))["lost"] == pytest.approx(0.005)
    assert picked(first(delivering(90, 90), ALL), "state", "total") == ("harmless", 0)


@pytest.mark.parametrize(
    ("gap", "baseline", "own", "loss"),
    [
        ("pending", ALL, [UNFINISHED] * 2, 0),
        ("pending", ALL, [*delivering(100), UNFINISHED], 0),
        ("pending", [UNFINISHED] * 2, delivering(0, 0), 0),
        ("pending", delivering(90) * 11, [*delivering(10) * 10, UNFINISHED], 0.1),
        ("failed", ALL, [*delivering(100), FAILED], 0),
        ("failed", [FAILED] * 2, ALL, 0),
        ("nothing expected", ALL, [(0, 0, 0)] * 2, 0),
        ("nothing expected", [(0, 0, 0)] * 2, ALL, 0),
        ("too few seeds", delivering(90), delivering(10), 0.1),
        ("too few seeds", delivering(80, 70), delivering(75, 65), 0.1),
        ("too few seeds", delivering(90) * 9, delivering(10) * 9, 0.1),
    ],
)
def test_a_node_with_a_gap_is_not_harmless(gap, baseline, own, loss):
    assert picked(first(baseline, own, loss), "state", "gap", "total") == ("unmeasured", gap, 0)


def test_the_part_that_is_cut_off_is_painted_from_the_first_seed_on():
    node = first(delivering(90, 90), [(99, 50, 1), UNFINISHED], 0.1)
    assert picked(node, "state", "gap", "cut_off", "lost") == ("painted", "pending", 0.01, 0)


def test_the_interval_is_corrected_for_the_number_of_nodes():
    # Five differences of 1 point and five of 19 points have the standard error 3, so t is 3.33. With 9 degrees of
    # freedom, the table has 3.250 for 0.05 / 5, and 3.690 for 0.05 / 10.
    five, ten = (first(delivering(90, 50) * 5, delivering(89, 31) * 5, 0.1, nodes) for nodes in (5, 10))
    assert (five["state"], ten["state"], ten["total"], ten["measured"]) == (
        "painted",
        "harmless",
        0,
        pytest.approx(0.1),
    )
    assert (five["margin"], ten["margin"]) == pytest.approx((0.03 * 3.25, 0.03 * 3.69), abs=5e-5)


def test_further_loss_needs_5_points_if_frames_can_be_lost():
    states = [first(delivering(90) * 10, delivering(x) * 10, 0.1)["state"] for x in (86, 85)]
    assert states == ["harmless", "painted"]


def test_each_value_of_another_axis_has_its_own_baseline_and_rule():
    points = [ALL, delivering(80, 70), delivering(98, 98), delivering(78, 68)]
    found = maps(points, axes=[{"path": "radio.loss", "values": [0, 0.2]}])
    assert [(x["point"], x["is_lossy"], x["baseline"], x["nodes"][0]["gap"]) for x in found] == [
        (0, False, 0, None),
        (1, True, 0.25, "too few seeds"),
    ]


def traced(ratio):
    links = {
        "nodes": [{"id": "a"}, {"id": "b"}],
        "links": [["a", "b"]],
        "trace": {"ratios": [[[0, ratio, 1]]]},
    }
    return {"topology": {"kind": "explicit", **links}, "radio": {"kind": "ideal"}}


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, False),
        ({"radio": {"loss": 0.1}}, True),
        ({"radio": {"kind": "unit-disk"}}, True),
        ({"events": [{"t": 1, "do": "set-loss", "loss": 0.1}]}, True),
        ({"events": [{"t": 1, "do": "set-loss", "loss": 0}]}, False),
        (traced(0.5), True),
        (traced(0), False),
    ],
)
def test_the_radio_an_event_or_a_trace_can_lose_frames(fields, expected):
    sweep = load_sweep({"version": 1, "base": BASE | fields, "axes": []}, checked=True)
    assert can_lose_frames(sweep, 0, ENGINE_VERSION) is expected
