"""Tests the rule that decides which values may win, and the reach that a sweep's rows of every format give."""

import pytest

from engine.run.batch import play_one, run_batch
from engine.run.measure.reach import Reach, standings
from engine.sweeps import load_sweep
from engine.sweeps.reach import Reaches, reach_of_row

BASE = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 1}
PROTOCOLS = {"path": "protocol.name", "values": ["psvr", "shen"]}
LOSS = {"path": "radio.loss", "values": [0, 0.1, 0.2]}


@pytest.mark.parametrize(
    ("own", "rival", "is_starred", "caveats"),
    [
        ((1000, 1000, 1000), (1000, 1000, 1000), False, []),
        ((991, 1000, 1000), (1000, 1000, 1000), False, []),
        ((990, 1000, 1000), (1000, 1000, 1000), False, ["behind"]),
        ((900, 1000, 1000), (1000, 1000, 1000), False, ["behind"]),
        ((899, 1000, 1000), (1000, 1000, 1000), True, ["behind"]),
        ((500, 1000, 500), (1000, 1000, 1000), True, ["behind"]),  # a delivery ratio of 100 % does not help
        ((900, 1000, 1000), (900, 1000, 1000), False, []),
        ((300, 1000, 1000), (300, 1000, 1000), False, ["low"]),
        ((0, 1000, 1000), (0, 1000, 1000), False, ["low"]),
        ((900, 900, 900), (1000, 1000, 1000), False, []),
        ((899, 899, 899), (1000, 1000, 1000), False, ["fewer-deliveries"]),
        ((0, 0, 0), (1000, 1000, 1000), True, ["fewer-deliveries"]),
        ((0, 0, 0), (0, 0, 0), False, []),
        ((1000, 1000, 1000, 971), (1000, 1000, 1000, 980), False, []),
        ((1000, 1000, 1000, 970), (1000, 1000, 1000, 980), False, ["postponed"]),
        (
            (1000, 1000, 1000, 0, 1500),
            (1000, 1000, 1000, 1000),
            False,
            ["postponed"],
        ),  # a backlog is no excuse
        (
            (1000, 1000, 1000, 1000),
            (1000, 1000, 1000, 1000, 500),
            False,
            ["postponed"],
        ),  # the rival has a backlog
        ((1000, 1000, 1000, 900), (500, 500, 500, 500), False, []),
    ],
)
def test_the_standing_follows_from_the_counts_of_a_value_and_its_rival(own, rival, is_starred, caveats):
    found, _ = standings([Reach.of(*own), Reach.of(*rival)])
    assert (found["is_starred"], found["caveats"]) == (is_starred, caveats)


@pytest.mark.parametrize(
    ("expected", "reachability"),
    [((100, 100), "complete"), ((80, 80), "equal"), ((99.5, 100), "equal"), ((99, 100), "different")],
)
def test_rivals_differ_in_reachability_from_one_point_on(expected, reachability):
    assert {x["reachability"] for x in standings([Reach.of(50, 100, x) for x in expected])} == {reachability}


@pytest.mark.parametrize(
    ("row", "reach"),
    [
        ({"received": 7, "subscribed": 10, "delivered": 6, "expected": 8, "out_of_reach": 2}, 0.7),
        ({"delivered": 6, "expected": 8, "out_of_reach": 2, "delivery_ratio": 0.75}, 0.6),
        ({"delivered": 6, "expected": 8, "out_of_reach": 2, "delivery_of_published": 0.7}, 0.7),
        ({"delivered": 0, "expected": 0, "out_of_reach": 2, "delivery_ratio": None}, 0),
        ({"delivery_ratio": 0.75, "delivery_of_published": 0.7}, 0.7),
        ({"delivery_ratio": 0.75, "delivered": float("nan")}, 0.75),
        ({"received": 0, "subscribed": 0, "expected": 0}, None),
        ({"bytes": 5}, None),
    ],
)
def test_a_row_gives_the_reach_as_far_as_its_columns_allow(row, reach):
    assert reach_of_row(row) == pytest.approx(reach)


def swept(axes, received, metrics=("bytes",), expected=None, **fields):
    """Return the reaches of a sweep with a run for each point, which makes `received` of 100 deliveries."""
    document = {"version": 1, "base": BASE, "axes": axes, "metrics": list(metrics), **fields}
    reaches, n = Reaches(load_sweep(document)), len(received)
    columns = {"received": received, "subscribed": [100] * n, "expected": expected or [100] * n}
    reaches.add({"point": range(n), **columns})
    return reaches


def test_rivals_differ_on_one_axis_only():
    points = swept([PROTOCOLS, LOSS], [100, 50, 20, 95, 80, 21]).added_to([{"point": k} for k in range(6)])
    best = {axis: [x["standings"][axis]["best_reach"] for x in points] for axis in points[0]["standings"]}
    assert best == {"protocol.name": [1, 0.8, 0.21] * 2, "radio.loss": [1] * 3 + [0.95] * 3}


def test_the_reach_of_a_point_pools_its_successful_runs_over_all_chunks():
    reaches = swept([], [100])
    reaches.add({"point": [0, 0], "received": [None, 0], "subscribed": [None, 300], "expected": [None, 300]})
    [point] = reaches.added_to([{"point": 0}])
    assert (point["reach"], point["standings"][""]["deliveries"]) == (0.25, 200)


def test_an_unknown_reach_is_a_caveat_and_no_star():
    reaches = Reaches(load_sweep({"version": 1, "base": BASE, "axes": [PROTOCOLS]}))
    reaches.add({"point": [0, 1]})
    for point in reaches.added_to([{"point": 0}, {"point": 1}]):
        standing = point["standings"]["protocol.name"]
        assert (point["reach"], standing["is_starred"], standing["caveats"]) == (None, False, ["unknown"])


def test_the_warning_names_the_value_on_the_ranked_axis():
    assert swept([PROTOCOLS], [100, 50]).warning() == (
        "Shen reaches 50 % of all subscribers, against a rival's 100 %; its costs and times look better than they are."
    )
    assert swept([LOSS], [100, 95, 50], compare="radio.loss").warning().startswith("loss 20 % reaches")
    assert (
        "reaches 89.8 % of all subscribers, against a rival's 99.9 %"
        in swept([PROTOCOLS], [99.95, 89.85]).warning()
    )
    two_axes = swept([PROTOCOLS, LOSS], [100, 50, 20, 95, 80, 21], compare="protocol.name")
    assert two_axes.warning().startswith(
        "PSVR (loss 10 %) reaches 50 % of all subscribers, against a rival's 80 %;"
    )


def test_the_warning_counts_the_values_that_it_does_not_name():
    warning = swept([PROTOCOLS, LOSS], [100, 50, 20, 100, 40, 30], compare="radio.loss").warning()
    assert warning.startswith("loss 20 % (PSVR) reaches 20 % of all subscribers, against a rival's 100 %. ")
    assert "also low for loss 20 % (Shen), loss 10 % (Shen) and 1 further point; their" in warning


def test_trends_equal_rivals_and_plain_delivery_ratios_get_no_warning():
    assert swept([LOSS], [100, 50, 20]).warning() is None
    assert swept([PROTOCOLS], [30, 30]).warning() is None
    assert swept([PROTOCOLS], [100, 50], ["delivery_ratio", "received"]).warning() is None
    assert "delivery results" in swept([PROTOCOLS], [100, 50], ["delivery_ratio"], [100, 50]).warning()


@pytest.mark.parametrize(
    ("own", "rival", "is_starred", "caveats"),
    [
        (1, 1, False, []),
        (0.9, 1, False, []),
        (0.89, 1, True, ["behind"]),
        (0.4, 0.4, False, []),
        (0, 0, False, ["low"]),
    ],
)
def test_without_deliveries_the_connected_pairs_of_nodes_decide(own, rival, is_starred, caveats):
    found, _ = standings([Reach.of(0, 0, 0)._replace(connected=share) for share in (own, rival)])
    assert (found["reach"], found["is_starred"], found["caveats"]) == (own, is_starred, caveats)


def test_a_failure_in_the_middle_of_five_nodes_leaves_two_of_six_pairs_connected():
    base = {
        **BASE,
        "topology": {"kind": "line", "n": 5},
        "events": [{"t": 0.5, "do": "fail-node", "node": "2"}],
    }
    assert play_one(base, {}, "interpreted")["connected_share"] == pytest.approx(2 / 6)


def test_a_network_without_links_cannot_heal_fastest():
    base = {**BASE, "protocol": {"name": "single-tree"}, "radio": {"kind": "unit-disk"}, "duration_s": 15}
    axes = [{"path": "radio.loss", "values": [0, 1]}]
    columns = run_batch(base, [{"radio.loss": 0}, {"radio.loss": 1}], engine="interpreted")

    def warning(metric):
        document = {"version": 1, "base": base, "axes": axes, "compare": "radio.loss", "metrics": [metric]}
        reaches = Reaches(load_sweep(document))
        reaches.add({"point": [0, 1], **columns})
        assert reaches.of(1).share is None
        return reaches.warning()

    assert warning("healed_s") == (
        "loss 100 % connects 0 % of the pairs of nodes at the end, against a rival's 100 %; "
        "its results of recovery look better than they are."
    )
    assert warning("all_transmissions") is None


@pytest.mark.parametrize(("metric", "warns"), [("healed_s", True), ("bytes", False)])
def test_one_link_that_carries_the_whole_workload_cannot_heal_fastest(metric, warns):
    reaches = Reaches(load_sweep({"version": 1, "base": BASE, "axes": [PROTOCOLS], "metrics": [metric]}))
    counts = dict.fromkeys(("received", "subscribed", "expected"), (100, 100))
    reaches.add({"point": [0, 1], "connected_share": [1, 0.1], **counts})
    points = reaches.added_to([{"point": 0}, {"point": 1}])
    for key, stars in (("standings", [False, False]), ("recovery_standings", [False, True])):
        assert [point[key]["protocol.name"]["is_starred"] for point in points] == stars
    assert ("connects 10 % of the pairs of nodes" in (reaches.warning() or "")) == warns
