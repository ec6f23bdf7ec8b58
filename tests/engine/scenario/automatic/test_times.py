"""Checks that the automatic start, warm-up and duration cover what the author wrote, and follow nothing else."""

from itertools import pairwise

import pytest

from engine.core.errors import ScenarioError
from engine.run.batch import results
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.automatic.record import written_into
from engine.scenario.automatic.shared_times import Times
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import as_document, load_scenario
from tests.engine.scenario.automatic.test_automatic_values import (
    GRID,
    PAIR,
    TRAFFIC,
    document,
    finished,
    started,
)

ASLEEP = {"kind": "unit-disk", "mac": "low-power-listening", "battery_mah": 2500}
BUSY = {"publishers": 2, "subscribers": 5, "rate_per_s": 1, "publications": "periodic"}
A_TO_B = {"publishers": ["a"], "subscribers": ["b"], "rate_per_s": 1, "publications": "periodic"}
PLACED = {
    "kind": "explicit",
    "nodes": [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 10, "y": 0}],
    "range_m": 30,
}
TRIP = [[0, 10, 0], [5, 10, 0], [6, 50, 0], [25, 50, 0], [26, 10, 0]]
OUTAGES = {
    "links": {"topology": PAIR | {"trace": {"ratios": [[[5.5, 0, 0], [25.5, 1, 1]]]}}},
    "moves": {"topology": PLACED, "mobility": {"kind": "trace", "paths": {"b": TRIP}}},
    "jumps": {"topology": PLACED, "mobility": {"kind": "trace", "paths": {"b": TRIP[2::2]}, "jumps": True}},
}
"""In each of these traces, a and b are apart for 20 s of the first 26 s."""


def timed(given):
    return settled(load_scenario(given))[0]


def row_of(given):
    run = started(given)
    run.advance(run.scenario.duration_s)
    return results(run)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "params"),
    [
        ("psvr", {"lease_s": 120}),
        ("psvr", {"lease_per_position_s": 2}),
        ("psvr", {"hello_s": 10, "beacon_s": 10, "number_s": 10}),
        ("psvr", {"quality_in": 0.95}),
        ("shen", {"exchange_s": 30}),
        ("single-tree", {"hello_s": 20, "beacon_s": 20}),
        ("source-trees", {"grow_s": 20, "prune_s": 20}),
        ("rb", {"stabilise_s": 10}),
        ("phoenix", {"heartbeat_s": 20}),
        ("flooding", {"hello_s": 60}),
    ],
    ids=str,
)
def test_the_first_publications_arrive_whatever_timers_are_written(protocol, params):
    run = started(document({"kind": "grid", "rows": 4, "cols": 4}, protocol, params, workload=BUSY))
    run.advance(run.scenario.workload.start_s + 10)
    report = run_report(run)
    assert report["delivery"]["missed"] == 0 < report["delivery"]["delivered"]
    assert report["warnings"] == []


@pytest.mark.parametrize(
    ("protocol", "params", "latest_s"),
    [
        ("flooding", {"hello_s": 60}, 240),
        ("flooding", {"remember_s": 60}, 40),
        ("psvr", {"hello_s": 0.2, "lease_s": 10}, 40),
        ("psvr", {"hello_timeout_s": 60}, 40),
        ("psvr", {"lease_s": 600}, 2400),
    ],
    ids=str,
)
def test_the_start_waits_only_a_few_rounds_and_only_for_timers_that_delay_it(protocol, params, latest_s):
    assert 40 <= timed(document(GRID, protocol, params, workload=TRAFFIC)).workload.start_s <= latest_s


@pytest.mark.parametrize("params", [{"lease_s": "long"}, {"lease_s": -1}, {"quality_in": 7}], ids=str)
def test_an_invalid_timer_is_refused_under_its_own_name(params):
    with pytest.raises(ScenarioError) as refusal:
        started(document(GRID, "psvr", params, workload=TRAFFIC))
    assert refusal.value.path == f"protocol.params.{next(iter(params))}"


@pytest.mark.parametrize("radio", [{"kind": "ideal"}, ASLEEP], ids=["ideal", "asleep"])
@pytest.mark.parametrize("t", [0, 20, 339, 50_000])
def test_a_note_changes_no_result(radio, t):
    given = document(radio=radio, workload=TRAFFIC)
    plain, noted = finished(given), finished(given | {"events": [{"t": t, "do": "note", "text": "hi"}]})
    for report in (plain, noted):
        del report["scenario"], report["digest"]
    assert noted == plain


@pytest.mark.parametrize("t", [0, 30])
def test_an_early_fault_keeps_the_warm_up(t):
    fault = {"t": t, "do": "fail-node", "node": "3"}
    report = finished(document(workload=TRAFFIC, events=[fault]))
    assert report["warmup"]["until_s"] == report["automatic"]["workload.start_s"] == 40


def test_a_node_that_is_off_from_the_beginning_changes_no_time_on_a_slow_radio():
    given = document(radio=ASLEEP, workload=TRAFFIC)
    without = given | {"events": [{"t": 0, "do": "fail-node", "node": "3"}]}
    assert started(without).automatic == started(given).automatic


def test_a_fault_in_the_warm_up_has_its_recovery_time():
    given = document(
        GRID, "single-tree", workload=TRAFFIC, events=[{"t": 30, "do": "fail-node", "node": "1"}]
    )
    recovery = []
    for fields in ({}, {"warmup_s": 0}):
        run = Run(load_scenario(given | fields))
        run.advance(80)
        recovery.append(run_report(run)["stabilisation"]["healing"])
    assert recovery[0] == recovery[1]
    assert recovery[0]["t"] == 30


def test_an_early_publication_is_measured():
    events = [{"t": 30, "do": "publish", "node": "a", "channel": "c1"}]
    report = finished(document(PAIR, workload=A_TO_B, events=events))
    assert report["delivery"]["delivered"] == 300 + 1


@pytest.mark.slow
def test_a_longer_duration_changes_neither_the_delivery_nor_the_costs_per_second():
    given = document(GRID, "psvr", workload=BUSY)
    rows = {end_s: row_of(given | {"duration_s": end_s}) for end_s in (60, 100, 400)}
    assert all(row["delivered"] == row["expected"] > 0 for row in rows.values())
    costs = [row["bytes"] / (end_s - 40) for end_s, row in rows.items()]
    assert max(costs) < 1.03 * min(costs)


@pytest.mark.parametrize("path", ["duration_s", "workload.end_s"])
def test_a_short_run_starts_its_traffic_early_and_warns_of_its_end(path):
    report = finished(written_into(document(PAIR, workload=A_TO_B), {path: 20}))
    assert report["delivery"]["delivered"] == 10
    (warning,) = report["warnings"]
    assert f"Raise {path}" in warning


def test_the_start_grows_steadily_with_a_written_duration_and_leaves_time_to_measure():
    runs = {end_s: started(document(workload=TRAFFIC, duration_s=end_s)) for end_s in range(1, 70)}
    starts = [run.scenario.workload.start_s for run in runs.values()]
    assert all(0 <= b - a <= 1 for a, b in pairwise(starts))
    for (end_s, run), start_s in zip(runs.items(), starts, strict=True):
        assert end_s - start_s >= min(10, end_s / 2)
        assert bool(run.warnings()) == (start_s < 40)


@pytest.mark.parametrize("name", OUTAGES)
def test_the_metrics_cover_a_trace_that_would_end_in_the_start_up(name):
    given = document(protocol="managed-flooding", workload=A_TO_B) | OUTAGES[name]
    report = finished(given)
    counts = report["delivery"]
    assert counts["publications"] - counts["delivered"] == 20
    assert report["automatic"]["trace_delay_s"] == report["warmup"]["until_s"] == 40
    assert finished(report["scenario"])["digest"] == report["digest"]


@pytest.mark.parametrize("workload", [{}, None])
def test_a_trace_waits_for_the_warm_up_of_a_slow_radio(workload):
    scenario = timed(document(radio=ASLEEP, workload=workload) | OUTAGES["moves"])
    assert scenario.trace_delay_s == scenario.warmup_s >= 2000


@pytest.mark.parametrize(
    "fields",
    [
        {"workload": {"start_s": 40}},
        {"workload": None},
        {"trace_delay_s": 0},
        {"events": [{"t": 15, "do": "publish", "node": "a", "channel": "c1"}]},
    ],
    ids=str,
)
def test_written_times_keep_a_trace_on_the_clock_of_the_run(fields):
    assert timed(document(workload={}) | OUTAGES["links"] | fields).trace_delay_s == 0


@pytest.mark.parametrize("t", [3, 50, 200])
def test_a_live_publication_during_a_delayed_trace_replays(t):
    run = started(document(workload=A_TO_B) | OUTAGES["moves"])
    run.advance(t)
    run.command({"do": "publish", "node": "a", "channel": "c1"})
    run.advance(220)
    replay = started(as_document(run.scenario))
    replay.advance(220)
    assert (replay.digest, run_report(replay)["delivery"]) == (run.digest, run_report(run)["delivery"])


def test_a_stored_run_of_3_0_keeps_its_trace_undelayed():
    record = {"radio.kind": "ideal", "workload.start_s": 40, "warmup_s": 40, "duration_s": 340}
    stored = as_simulated_by("3.0.0", document(workload=A_TO_B) | OUTAGES["moves"], record)
    assert finished(stored)["digest"] == "5a1d11c897ab59f4"


def test_a_trace_of_days_is_covered_with_a_lower_rate_and_a_longer_one_is_refused():
    def lasting(days):
        trace = {"ratios": [[[60, 0, 0], [days * 86_400, 1, 1]]]}
        return document(PAIR | {"trace": trace}, workload={"publishers": 2})

    week = timed(lasting(7))
    assert week.duration_s > 7 * 86_400
    assert 20_000 < 2 * week.workload.rate_per_s * week.duration_s <= 50_000
    with pytest.raises(ScenarioError, match="speed") as refusal:
        timed(lasting(30))
    assert refusal.value.path == "duration_s"
    assert timed(lasting(30) | {"duration_s": 1000}).workload.rate_per_s == 0.1


@pytest.mark.parametrize(("t", "delay_s"), [(0, 40), (20, 0), (30, 40)])
def test_a_fault_among_the_changes_of_a_trace_keeps_it_on_the_clock_of_the_run(t, delay_s):
    given = document(workload=A_TO_B, events=[{"t": t, "do": "fail-node", "node": "a"}]) | OUTAGES["moves"]
    assert timed(given).trace_delay_s == delay_s


def test_a_live_fault_during_the_delay_of_a_trace_replays():
    run = started(document(workload=A_TO_B) | OUTAGES["moves"])
    run.advance(20)
    run.command({"do": "fail-node", "node": "a"})
    assert timed(as_document(run.scenario)).trace_delay_s == 40


@pytest.mark.parametrize(("x", "delay_s"), [(10, 0), (20, 40)])
def test_the_way_to_a_first_waypoint_is_a_move_only_if_the_node_is_elsewhere(x, delay_s):
    mobility = {"kind": "trace", "paths": {"b": [[100, x, 0], [110, 50, 0]]}}
    assert timed(document(PLACED, workload=A_TO_B, mobility=mobility)).trace_delay_s == delay_s


def test_a_tiny_lease_with_a_long_lease_per_position_is_refused():
    with pytest.raises(ScenarioError) as refusal:
        started(document(GRID, "psvr", {"lease_s": 1e-320, "lease_per_position_s": 1e6}, workload=TRAFFIC))
    assert refusal.value.path.startswith("protocol.params.lease")


@pytest.mark.slow
@pytest.mark.parametrize("params", [{"hello_s": 60}, {"hello_timeout_s": 200}, {"lease_s": 60}], ids=str)
def test_the_run_lasts_until_it_has_healed_whatever_timers_are_written(params):
    fault = {"t": 600, "do": "fail-node", "node": "5"}
    given = document({"kind": "grid", "n": 16}, "psvr", params, workload=TRAFFIC, events=[fault])
    run = Run(load_scenario(given))
    run.advance(run.scenario.duration_s)
    assert results(run)["healed_s"] > 0
    assert run_report(run)["warnings"] == []


@pytest.mark.parametrize("workload", [TRAFFIC, TRAFFIC | {"start_s": 50}], ids=["automatic", "written"])
def test_the_measured_span_holds_two_written_leases_also_of_a_rival(workload):
    slow = document(GRID, "psvr", {"lease_s": 600}, workload=workload)
    alone = timed(slow)
    assert alone.duration_s - alone.workload.start_s >= 2 * 600
    compared = timed(document(GRID, workload=workload, compare=[{"protocol": slow["protocol"]}]))
    assert compared.duration_s == alone.duration_s


def test_an_overlay_with_longer_periods_gets_more_time_to_recover():
    fault = {"t": 100_000, "do": "fail-node", "node": "1"}
    radio = {"kind": "lora", "preset": "short-fast"}
    plain, overlay = (
        timed(document(GRID, name, radio=radio, workload=TRAFFIC, events=[fault])) for name in ("psvr", "rb")
    )
    assert overlay.duration_s - fault["t"] >= overlay.workload.start_s > plain.duration_s - fault["t"]


SLOW_PSVR = {"protocol": {"name": "psvr", "params": {"lease_s": 60}}}
PSVR_LINE = document({"kind": "line", "n": 4}, "psvr", workload={"publishers": 1, "subscribers": 2})


@pytest.mark.parametrize("fields", [SLOW_PSVR, {"compare": [SLOW_PSVR]}], ids=["own", "rival"])
@pytest.mark.parametrize("t", [100, 390])
def test_a_live_fault_replays_with_long_timers(fields, t):
    run = started(PSVR_LINE | fields)
    run.advance(t)
    run.command({"do": "fail-node", "node": "1"})
    assert Times.of(timed(as_document(run.scenario))) == Times.of(run.scenario)


def test_a_later_start_of_a_rival_adds_no_time_after_a_late_command():
    given = PSVR_LINE | {"events": [{"t": 1000, "do": "publish", "node": "1", "channel": "c1"}]}
    assert timed(given | {"compare": [SLOW_PSVR]}).duration_s == timed(given).duration_s == 1100


def test_a_publication_before_the_latest_warm_up_is_measured_in_all_compared_runs():
    given = document(protocol="psvr", radio=ASLEEP)
    rival = {"protocol": {"name": "psvr", "params": {"lease_s": 2000}}}
    publish = {"t": timed(given).warmup_s + 1, "do": "publish", "node": "1", "channel": "c1"}
    assert timed(given | {"compare": [rival]}).warmup_s > publish["t"]
    assert timed(given | {"compare": [rival], "events": [publish]}).warmup_s == 0


def test_a_short_duration_warns_of_the_start_up_of_a_rival():
    given = PSVR_LINE | {"duration_s": 100}
    assert started(given).warnings() == []
    (warning,) = started(given | {"compare": [SLOW_PSVR]}).warnings()
    assert "start-up of a compared run" in str(warning)


def test_a_live_fault_replays_in_an_overlay_with_clients():
    run = started(document(protocol="rb", clients={"count": 30}, radio={"kind": "unit-disk"}, workload={}))
    run.advance(100)
    run.command({"do": "fail-node", "node": "1"})
    assert Times.of(timed(as_document(run.scenario))) == Times.of(run.scenario)


def link_outage(begin_s, end_s):
    return {"topology": PAIR | {"trace": {"ratios": [[[begin_s, 0, 0], [end_s, 1, 1]]]}}}


@pytest.mark.parametrize("fields", [{"radio": ASLEEP}, {"protocol": SLOW_PSVR["protocol"]}])
def test_the_last_change_of_a_trace_gets_the_time_of_a_repair(fields):
    given = document(PAIR, "psvr", workload=A_TO_B | {"rate_per_s": 0.01}) | fields
    outage = [
        {"t": t, "do": do, "link": ["a", "b"]} for t, do in ((3000, "fail-link"), (4000, "restore-link"))
    ]
    assert timed(given | link_outage(3000, 4000)).duration_s == timed(given | {"events": outage}).duration_s


@pytest.mark.parametrize(
    ("last_s", "duration_s", "delay_s"), [(20, 30, 5), (90, 100, 5), (90, 60, 0), (90, 200, 40)]
)
def test_the_delay_pushes_no_change_of_a_trace_beyond_a_written_end(last_s, duration_s, delay_s):
    given = document(workload={}, duration_s=duration_s) | link_outage(10, last_s)
    assert timed(given).trace_delay_s == delay_s


def test_a_run_with_a_long_lease_heals_from_a_corruption_in_time():
    corruption = {"t": 600, "do": "corrupt", "nodes": "*", "layer": "*"}
    given = document(GRID, "psvr", {"lease_s": 60}, workload={"subscribers": 3}, events=[corruption])
    run = Run(load_scenario(given), trace="none", drawn=False)
    run.advance(run.scenario.duration_s)
    # Wrong entries last for about two expiries of 150 s.
    assert run_report(run)["stabilisation"]["healing"]["layers"]["all"]["seconds"] > 275
