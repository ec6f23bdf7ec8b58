"""Tests that compared runs and sweeps bar the same rivals from winning, whatever the order of the rivals."""

from functools import cache

import pytest

from engine.core.trace import DELIVER, SEND
from engine.registry import protocol, protocols
from engine.run.batch import columns, results
from engine.run.measure.live_metrics import compared_metrics
from engine.run.measure.metrics import METRICS
from engine.run.measure.reach import Reach, recovery_standings, standing_for, standings
from engine.sweeps import load_sweep
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.metrics import FAMILIES
from engine.sweeps.reach import Reaches
from tests.engine.support import play, publish, slow_unless, subscribe

NAMES = [metric.name for metric in METRICS]
OF_RECOVERY = {metric.name for metric in METRICS if metric.group == "Healing"}
FAULT_S, END_S = 30.0, 50.0


def ring(name, loss=0.0):
    """Return a scenario on a ring of six nodes, which stays connected although a node fails under traffic."""
    traffic = [subscribe("2"), subscribe("3"), *(publish("0", FAULT_S + k - 2.7) for k in range(12))]
    events = [{"t": FAULT_S, "do": "fail-node", "node": "1"}, *(traffic if protocol(name).services else [])]
    return {
        "version": 1,
        "topology": {"kind": "ring", "n": 6},
        "protocol": {"name": name},
        "radio": {"kind": "ideal", "loss": loss},
        "events": sorted(events, key=lambda event: event["t"]),
        "duration_s": END_S,
    }


@cache
def run_of(name, loss):
    return play(ring(name, loss), engine="interpreted")


def swept(runs, path, values):
    """Return the points, the incomparable metrics and the warning of a sweep that has one of these runs at each point."""
    axes = [{"path": path, "values": values}]
    document = {"version": 1, "base": ring("flooding"), "axes": axes, "compare": path, "metrics": NAMES}
    sweep = load_sweep(document, checked=True)
    reaches = Reaches(sweep)
    reaches.add({"point": range(len(runs)), **columns(map(results, runs))})
    points = reaches.added_to([{"point": k} for k in range(len(runs))])
    # A sweep replaces the name of such a family by the names of its members.
    column = {name: f"{name}.ring" if name in FAMILIES else name for name in NAMES}
    by_metric = [
        {name: x.get("metric_standings", {}).get(column[name], x["standings"])[path] for name in NAMES}
        for x in points
    ]
    return by_metric, incomparable_points(sweep, len(runs)), reaches.warning()


def standing_in(figures, name):
    return figures.get("metric_standings", {}).get(name, figures["standing"])


def starred(own, rival):
    """Return the metrics that the first of two values cannot win."""
    usual, of_recovery = standings([own, rival]), recovery_standings([own, rival]) or [None]
    return {x.name for x in METRICS if standing_for(x.barred_by, usual[0], of_recovery[0])["is_starred"]}


def test_each_shortfall_bars_exactly_the_metrics_that_it_improves():
    full, of_reach = Reach.of(100, 100, 100), {"delivery_of_published", "received", "subscribed"}
    assert starred(Reach.of(50, 100, 50), full) == {*NAMES} - of_reach
    assert starred(Reach.of(50, 100, 100), full) == {*NAMES} - of_reach - {"delivery_ratio"}
    for reach in (full, Reach.of(0, 0, 0)):
        assert starred(reach._replace(connected=0.5), reach._replace(connected=1)) == OF_RECOVERY
        assert starred(reach._replace(connected=0), reach._replace(connected=0)) == OF_RECOVERY
        assert starred(reach._replace(connected=0.5), reach._replace(connected=0.5)) == set()


def test_a_lack_of_links_is_the_reason_for_a_star_even_beside_a_low_reach():
    whole, nobody = Reach.of(100, 100, 100)._replace(connected=1), Reach.of(0, 100, 0)
    assert recovery_standings([nobody._replace(connected=0.5), whole]) is None
    lone, _ = recovery_standings([nobody._replace(connected=0), whole])
    assert (lone["is_starred"], lone["reachability"], lone["reach"]) == (True, "nodes", 0)


def test_postponing_concerns_only_the_metrics_that_end_with_the_run():
    late, _ = standings([Reach.of(100, 100, 100, 40), Reach.of(100, 100, 100, 100)])
    assert {x.name for x in METRICS if standing_for(x.barred_by, late)["caveats"] == ["postponed"]} == {
        x.name for x in METRICS if x.covers != "publications" and x.group != "Healing"
    }


def nine_nodes(range_m, name="single-tree", until=None):
    """Simulate nine nodes without traffic, which are 10 m apart."""
    nodes = [{"id": str(k), "x": 10 * (k % 3), "y": 10 * (k // 3)} for k in range(9)]
    topology = {"kind": "explicit", "nodes": nodes, "range_m": range_m}
    return play(
        ring(name) | {"topology": topology, "events": [], "duration_s": 12}, until, engine="interpreted"
    )


def test_nine_nodes_without_links_win_no_healing_time_in_a_comparison_or_in_a_sweep():
    runs = [nine_nodes(1), nine_nodes(11)]
    compared = compared_metrics(runs)
    lone, linked = (figures["healings"][0] for figures in compared)
    assert lone["seconds"] < linked["seconds"]
    points, _, warning = swept(runs, "topology.n", [1, 11])
    for apart, whole in ([standing_in(x, "healed_s") for x in compared], [x["healed_s"] for x in points]):
        assert (apart["is_starred"], whole["is_starred"]) == (True, False)
        assert (apart["reachability"], apart["reach"], apart["best_reach"]) == ("nodes", 0, 1)
    assert not standing_in(compared[0], "bytes")["is_starred"]
    assert {name for name, standing in points[0].items() if standing["is_starred"]} == OF_RECOVERY
    assert "connects 0 % of the pairs of nodes" in warning


def test_nobody_wins_a_healing_time_if_no_rival_has_a_link():
    runs = [nine_nodes(1), nine_nodes(1, "flooding")]
    assert all(standing_in(figures, "healed_s")["is_starred"] for figures in compared_metrics(runs))
    points, _, warning = swept(runs, "protocol.name", ["single-tree", "flooding"])
    assert all(point["healed_s"]["is_starred"] for point in points)
    assert warning.startswith(
        "Single tree (T_S) connects no nodes at the end. The reach is also low for Flooding;"
    )


def test_nodes_that_are_still_choosing_their_links_get_no_star():
    document = ring("single-tree") | {"radio": {"kind": "unit-disk"}, "events": []}
    document["topology"] = nine_nodes(11, until=0).scenario.topology.model_dump(
        mode="json", exclude_none=True
    )
    runs = [play(document, 0.001, engine="interpreted") for _ in range(2)]
    assert results(runs[0])["connected_share"] == 0
    assert not any(standing_in(figures, "healed_s")["is_starred"] for figures in compared_metrics(runs))


CASES = [slow_unless(name == "rb", (name, loss)) for name in protocols() for loss in (0.0, 0.2)]


@pytest.mark.parametrize("case", CASES, ids=str)
def test_swapping_two_rivals_mirrors_their_standings_and_keeps_the_obstacles(case):
    name, loss = case
    names = [name, "single-tree" if name == "flooding" else "flooding"]
    runs = [run_of(each, loss) for each in names]
    assert compared_metrics(runs) == compared_metrics(runs[::-1])[::-1]
    points, unranked, warning = swept(runs, "protocol.name", names)
    assert swept(runs[::-1], "protocol.name", names[::-1])[:2] == (points[::-1], unranked)
    assert not any(all(point[metric]["is_starred"] for point in points) for metric in NAMES)
    assert (warning is not None) == any(
        point["bytes"]["is_starred"] or point["healed_s"]["is_starred"] for point in points
    )


@pytest.mark.parametrize("case", CASES, ids=str)
def test_missed_deliveries_and_transmissions_agree_with_the_trace(case):
    document = ring(*case)
    run = play(document, engine="interpreted", trace="all")
    records = list(run.drain())
    row = results(run, ["missed_while_healing"])
    assert row["all_transmissions"] == sum(x[0] == SEND and x[4] != x[5] for x in records) > 0
    if not run.protocol.is_wholly_judged:
        assert row["missed_while_healing"] is None
        return
    run.advance(END_S + 30)  # the publications that are on their way still count
    arrived = {(x[5], run.network.ids[x[3]]) for x in (*records, *run.drain()) if x[0] == DELIVER}
    until_s = END_S if row["healed_s"] is None else FAULT_S + row["healed_s"]
    times = [event["t"] for event in document["events"] if event["do"] == "publish"]
    due = {(k, node) for k, t in enumerate(times, 1) for node in "23" if FAULT_S <= t < until_s}
    # A delivery that a node still stores counts as missed, although it may take place much later.
    assert 0 <= row["missed_while_healing"] - len(due - arrived) <= row["kept"]
