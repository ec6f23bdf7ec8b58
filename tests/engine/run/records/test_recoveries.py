"""Tests the measurement of recoveries: the seconds, rounds, messages and deliveries from each fault to legitimacy."""

import json
from math import inf
from typing import Any

import pytest

from engine.run.batch import results
from engine.run.measure.live_metrics import live_metrics
from engine.run.records.recoveries import KEPT, Recoveries, Recovery, rounds
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.run.measure.metric_cases import row_of
from tests.engine.support import THREE_BROKERS, long_unless, play, publish, scenario, subscribe, walkers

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
    found = [(r.t, r.caused_by, r.joined) for r in recoveries.all]
    assert found == [(0.0, {}, {"subscribe": 2}), (4.0, {"fail-node": 1, "corrupt": 1}, {})]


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
    start, cut, mended = faults(scenario(LINE, events))
    assert (start["caused_by"], start["joined"]) == ({}, {"subscribe": 1})
    assert 0 < start["layers"]["all"]["seconds"] < 20.0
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


def episodes(*steps):
    """Feed commands (t, name) and samples (t, wrong) of a tree and a layer above it into a log with rounds of 1 s."""
    recoveries = Recoveries(2, 1, round_s=1.0, independent=1)
    for t, step in steps:
        if isinstance(step, str):
            recoveries.fault(t, step, [0])
        else:
            recoveries.note(t, step, [0])
    return recoveries


FAULT = [(1, (0, 0)), (10, "fail-node"), (10, (1, 1)), (12, (0, 1))]
HEALED = [*FAULT, (15, (0, 0))]
SPREAD = [(30, "subscribe"), (30, (0, 1)), (31, (0, 0))]
HIDDEN = [(1, (0, 0)), (10, "inject"), (10, (0, 0))]


@pytest.mark.parametrize(
    ("steps", "seconds", "later"),
    [
        pytest.param([*FAULT, (13, "subscribe"), (13, (0, 1)), (16, (0, 0))], [2, 6], 0, id="while healing"),
        pytest.param([*FAULT, (13, "unsubscribe"), (13, (0, 0)), (14, (0, 0))], [2, 4], 0, id="extra sample"),
        pytest.param([*HEALED, *SPREAD], [2, 5], 1, id="long after"),
        pytest.param([*HEALED, (15.5, "subscribe"), (15.5, (0, 1))], [2, 5], 1, id="just after"),
        pytest.param(
            [*HIDDEN, (10.5, "subscribe"), (10.5, (0, 1)), (18, (0, 0))], [0, 8], 0, id="shows late"
        ),
        pytest.param([*HIDDEN, *SPREAD[:2], (30.5, (1, 1)), (40, (0, 0))], [30, 30], 0, id="tree goes wrong"),
        pytest.param([*HEALED, *SPREAD, (40, (0, 1)), (41, (0, 0))], [2, 31], 0, id="relapse"),
        pytest.param([(1, (0, 0)), *SPREAD], [1, 1], 1, id="no fault"),
    ],
)
def test_a_subscription_never_shortens_the_recovery_from_the_last_fault(steps, seconds, later):
    recoveries = episodes(*steps)
    assert recoveries.last_fault.seconds() == seconds
    assert [r.kind for r in recoveries.all].count("subscription") == later
    assert sum(recoveries.last_fault.joined.values()) == 1 - later


def test_errors_that_return_after_a_long_time_are_recorded_as_a_relapse():
    assert episodes(*HEALED, (16, (1, 0))).last.relapsed_s is None
    assert episodes(*HEALED, (40, (1, 0)), (41, (1, 0))).last.relapsed_s == 40


def test_a_fault_at_the_moment_of_a_subscription_makes_the_episode_a_fault():
    recoveries = episodes(*HEALED)
    for index, do in enumerate(("subscribe", "fail-link", "corrupt")):
        recoveries.fault(30, do, [0], index)
    assert (recoveries.last_fault.t, recoveries.last.command, recoveries.last.faults) == (30, 1, 2)


def test_the_last_fault_outlasts_any_number_of_subscriptions():
    churn = [(t, step) for t in range(20, 25 + KEPT) for step in ("subscribe", (0, 0))]
    recoveries = episodes(*HEALED, *churn)
    assert (len(recoveries.all), recoveries.left_out) == (KEPT, 7)
    assert recoveries.last_fault.seconds() == [2, 5]


SHORT = {"kind": "line", "n": 3}
CRASH = [subscribe("0"), {"t": 12, "do": "fail-node", "node": "2"}]


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
@pytest.mark.parametrize("t", [12.05, 13, 35])
def test_all_views_give_the_healing_time_that_the_samples_show(engine, t):
    document = scenario(SHORT, [*CRASH, subscribe("1", t=t)], 40)
    paused = play(document, t, engine=engine)
    resumed = Run.resume(json.loads(json.dumps(paused.snapshot())))
    for run in (paused, resumed):
        run.advance(40)
        last_wrong = max(k for k, (when, wrong) in enumerate(run.samples) if any(wrong) and when < 35)
        expected = pytest.approx(run.samples[last_wrong + 1][0] - 12)
        assert results(run)["healed_s"] == expected
        assert live_metrics(run)["healings"][-1]["seconds"] == expected
        assert run_report(run)["stabilisation"]["faults"][1]["layers"]["all"]["seconds"] == expected
    assert resumed.recoveries.all == paused.recoveries.all


IDLE = [
    {"do": "subscribe", "node": "2", "channel": "c"},
    {"do": "unsubscribe", "node": "2", "channel": "c"},
    {"do": "unsubscribe", "node": "1", "channel": "unused"},
    {"do": "publish", "node": "2", "channel": "c"},
    {"do": "leave", "node": "2"},
    {"do": "fail-node", "node": "2"},
    {"do": "restore-node", "node": "1"},
    {"do": "corrupt", "node": "2", "layer": "*"},
    {"do": "set-timer", "node": "2", "timer": "hello", "in_s": 1},
    {"do": "inject", "from": "1", "to": "2", "message": "HELLO"},
    {"do": "plant", "fault": "silent-node", "where": ["2"]},
    {"do": "move-node", "node": "2", "x": 5, "y": 5},
    {"do": "move-node", "node": "0", "x": 0, "y": 0},
    {"do": "fail-link", "link": ["1", "2"]},
    {"do": "restore-link", "link": ["0", "1"]},
    {"do": "partition", "nodes": ["2"]},
    {"do": "restore-all"},
    {"do": "set-loss", "loss": 0},
    {"do": "set-loss", "loss": 0.5, "link": ["1", "2"]},
    {"do": "loss-burst", "loss": 0, "duration_s": 1},
    {"do": "loss-burst", "loss": 1, "duration_s": 1, "nodes": ["2"]},
    {"do": "corrupt-messages", "share": 0},
    {"do": "drop-message", "from": "2", "to": "1", "message": "HELLO"},
    {"do": "deliver-message", "from": "2", "to": "1", "message": "HELLO"},
    {"do": "delay-message", "from": "2", "to": "1", "message": "HELLO", "by_s": 1},
]


@pytest.mark.slow
@pytest.mark.parametrize("idle", IDLE, ids=lambda command: command["do"])
def test_a_command_without_effect_begins_no_episode(idle):
    events = [*CRASH, {"t": 13.03, **idle}, {"t": 28, **idle}]
    assert faults(scenario(SHORT, events, 30)) == faults(scenario(SHORT, CRASH, 30))


@pytest.mark.slow
@pytest.mark.parametrize(
    "edit",
    [
        {"do": "remove-node", "node": "2"},
        {"do": "remove-link", "link": ["1", "2"]},
        {"do": "add-link", "link": ["0", "2"]},
    ],
    ids=lambda command: command["do"],
)
def test_editing_a_failed_node_begins_no_episode(edit):
    assert faults(scenario(SHORT, [*CRASH, {"t": 28, **edit}], 30)) == faults(scenario(SHORT, CRASH, 30))


@pytest.mark.slow
@pytest.mark.parametrize(
    "loss", [{"t": 0, "loss": 1e-9}, {"t": 20, "loss": 0.5, "link": ["1", "2"]}], ids=["everywhere", "unused"]
)
def test_a_lasting_loss_does_not_let_a_late_subscription_prolong_a_finished_healing(loss):
    events = sorted([*CRASH, {"do": "set-loss", **loss}], key=lambda event: event["t"])
    alone, late = (play(scenario(SHORT, [*events, *more], 50)) for more in ([], [subscribe("0", "late", 45)]))
    assert results(late)["healed_s"] == results(alone)["healed_s"] > 0


@pytest.mark.parametrize("idle", [{"do": "partition"}, {"do": "loss-burst", "loss": 1, "duration_s": 1}])
def test_a_command_to_a_failed_node_begins_no_episode_among_mobile_nodes(idle):
    events = [{"t": 1, "do": "fail-node", "node": "p"}, {"t": 2, "nodes": ["p"], **idle}]
    run = play(walkers(THREE_BROKERS, {"s": [[20, -5, 0]]}, "mft", events=events), 4)
    assert [r.t for r in run.recoveries.all] == [0, 1]


def test_repeating_halt_or_go_begins_no_episode():
    moves = [{"t": t, "do": do} for t, do in enumerate(["go", "halt", "halt", "go"], 1)]
    run = play(walkers(THREE_BROKERS, {"s": [[20, -5, 0]]}, "mft", events=moves), 5)
    assert [r.t for r in run.recoveries.all] == [0, 2, 4]


def test_attaching_a_client_to_its_own_router_begins_no_episode():
    run = play(scenario({"kind": "zones", "Z": 2, "clients": 1}, [], 2))
    ids, home = run.network.ids, run.network.home
    v = next(v for v, router in enumerate(home) if router != v)
    run.command({"do": "attach", "node": ids[v], "to": ids[home[v]]})
    assert run.recoveries.last.t == 0
    run.command({"do": "attach", "node": ids[v], "to": ids[home[v] - 1 if home[v] else 1]})
    assert run.recoveries.last.t == 2


SQUARE = {"kind": "grid", "rows": 2, "cols": 2}
LATE = {
    "timer": [{"t": 10, "do": "set-timer", "node": "3", "timer": "renew_when_due", "in_s": 20}],
    # The subscription arrives long after it has ended.
    "message": [
        subscribe("3", "late", 10),
        {"t": 10, "do": "delay-message", "from": "3", "to": "1", "message": "SUB", "by_s": 25},
        subscribe("3", "late", 10.5) | {"do": "unsubscribe"},
    ],
    "burst": [{"t": 10, "do": "loss-burst", "loss": 0.1, "duration_s": 100}],
    "loss": [{"t": 10, "do": "set-loss", "loss": 0.1}],
}


@pytest.mark.slow
@pytest.mark.parametrize("fault", [long_unless(x in ("timer", "loss"), x) for x in LATE])
def test_a_subscription_never_shortens_the_healing_after_a_fault_that_shows_late(fault):
    def run_with(*changes):
        events = [subscribe("3", "a"), subscribe("2", "b"), *LATE[fault], *changes]
        return play(scenario(SQUARE, sorted(events, key=lambda event: event["t"]), 55))

    def healed_s(run):
        return inf if (seconds := results(run)["healed_s"]) is None else seconds

    alone_s = healed_s(run_with())
    assert alone_s > (8 if fault == "loss" else 10)  # later errors under that loss are relapses
    for t in range(12, 37, 3):
        for change in (subscribe("0", "b", t), subscribe("2", "b", t) | {"do": "unsubscribe"}):
            run = run_with(change)
            if "loss" in LATE[fault][0]:
                # Other messages get lost in this run, so only its own samples can tell how long it took.
                # The subscription explains no error before its own time, and no error below the top layer.
                errors = [when for when, wrong in run.samples if any(wrong if when < t else wrong[:-1])]
                relapse_s = min((x.t for x in run.recoveries.relapses.all), default=inf)
                assert healed_s(run) > max(when for when in errors if when < relapse_s) - 10, change
            else:
                assert healed_s(run) >= alone_s - run.sample_s, change


@pytest.mark.slow
def test_a_snapshot_remembers_that_an_effect_is_pending():
    document = scenario(SQUARE, [*LATE["timer"], subscribe("0", t=20)], 22)
    run = Run.resume(json.loads(json.dumps(play(document, 15).snapshot())))
    run.advance(22)
    assert (run.recoveries.last.t, run.recoveries.last.joined) == (10, {"subscribe": 1})


def test_the_next_episode_ends_the_publications_of_a_fault_that_is_not_judged(monkeypatch):
    # The fault has no known end, as in a protocol whose top layer has no judge.
    monkeypatch.setattr(Recovery, "is_judged", lambda self, spec: "corrupt" not in self.caused_by)
    corrupt = {"t": 8, "do": "corrupt", "node": "0", "layer": "tree", "field": "dist", "value": 0}
    run = play(scenario(SHORT, [corrupt, publish("0", 10), subscribe("1", t=12), publish("0", 14)], 15))
    _, fault, subscription = run_report(run)["stabilisation"]["faults"]
    assert (subscription["kind"], fault["publications"]) == ("subscription", 1)
    assert (fault["expected"], row_of(run)["missed_while_healing"]) == (0, None)
