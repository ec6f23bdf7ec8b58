"""Tests that averages and extremes count a node only while it is switched on."""

import pytest

import ringcast
from engine.run.batch import results
from engine.run.interactive.moments import moment_of
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.metrics import Results
from engine.run.measure.subscription_time import subscription_seconds
from engine.run.report import run_report
from tests.engine.support import document_of, play, subscribe

LINE = {"kind": "explicit", "nodes": [{"id": str(k), "x": 500 * k, "y": 0} for k in range(3)], "range_m": 600}
LORA = {"kind": "lora", "shadowing_db": 0, "battery_mah": 3000, "duty_cycle": 0.01}
SHARE = 0.313344 / 60  # one frame a minute on Long Fast
EXTREMES = ("most_air_time_share", "least_battery_days")


class Beacons(ringcast.Protocol):
    """Each node sends a frame in its first second, and then periodically. Node k stores k + 1 numbers."""

    period_s: float = 60.0

    def start(self):
        self.stored = [0] * (int(self.id) + 1)
        self.after(0.3 + 0.37 * (int(self.id) % 2), self.send)

    def send(self):
        self.all.beacon()
        self.after(self.period_s, self.send)

    @ringcast.message
    def beacon(self, sender):
        pass

    def publish(self, p):
        pass


def at(t, do, node="1"):
    return {"t": t, "do": f"{do}-node" if do != "leave" else do, "node": node}


def beacons(events, period_s=60, **fields):
    ringcast.register(Beacons)
    protocol = {"name": "beacons", "params": {"period_s": period_s}}
    return {"version": 1, "topology": LINE, "protocol": protocol, "events": events} | fields


def on_lora(events, **fields):
    return play(beacons(events, **{"radio": LORA, "duration_s": 600} | fields))


@pytest.mark.parametrize(
    ("events", "warmup_s"),
    [
        ([at(2, "fail")], 0),
        ([at(0, "fail"), at(598, "restore")], 0),
        ([at(62, "fail")], 60),
        ([at(0.9, "fail")], 0),
    ],
)
def test_a_node_that_is_on_for_a_moment_sets_no_extreme_and_is_reported(events, warmup_s):
    run = on_lora(events, warmup_s=warmup_s)
    row, report = results(run), run_report(run)
    days = 3000 / (118 * SHARE + 4.6 * (1 - SHARE)) / 24
    assert [row[name] for name in EXTREMES] == pytest.approx([SHARE, days])
    assert report["radio_budget"]["nodes"]["air_time_share"][1] > 0.1
    assert (row["briefly_on"], report["radio_budget"]["briefly_on"]) == (1, ["1"])
    (warning,) = report["warnings"]
    assert warning.endswith(f"1 node with less than {(600 - warmup_s) / 10:g} s of time switched on: node 1.")
    assert {moment_of(Results(run), name)["node"] for name in EXTREMES} <= {"0", "2"}


@pytest.mark.slow
@pytest.mark.parametrize(("on_s", "duration_s"), [(62, 620), (3602, 40_000)])
def test_a_tenth_of_the_time_or_an_hour_is_enough(on_s, duration_s):
    run = on_lora([at(on_s, "fail")], duration_s=duration_s, warmup_s=0, period_s=60 if on_s < 100 else 3600)
    assert results(run)["most_air_time_share"] == pytest.approx(2 * 60 * SHARE / on_s)
    assert "briefly_on" not in run_report(run)["radio_budget"]


def test_there_are_no_extremes_if_all_nodes_are_on_only_briefly():
    row = results(on_lora([{"t": 2, "do": "fail-node", "nodes": "*"}]))
    assert [row[name] for name in (*EXTREMES, "briefly_on")] == [None, None, 3]
    assert "leave out 3 nodes" in row["warnings"]


def test_a_node_that_is_on_briefly_still_exceeds_the_duty_cycle_with_the_air_time_of_the_whole_period():
    events = [at(0, "fail", "0"), at(0, "fail", "2"), at(50.5, "fail")]
    duty_cycle, _ = run_report(on_lora(events, period_s=1))["warnings"]
    assert duty_cycle.startswith(f"Node 1 sent for {100 * 50 * 60 * SHARE / 600:.3g} % of the time")
    assert "covers only 600 s" in duty_cycle


def test_nodes_that_are_left_out_cause_no_warning_without_a_battery_or_a_duty_cycle():
    row = results(on_lora([at(2, "fail")], radio={"kind": "lora", "shadowing_db": 0}))
    assert (row["briefly_on"], row["warnings"]) == (1, None)


@pytest.mark.parametrize(
    ("events", "stored"),
    [
        ([], [1, 2, 3]),
        ([at(1, "remove", "2")], [1, 2]),
        ([at(5, "fail", "0")], [2, 3]),
        ([at(5, "leave", "0")], [2, 3]),
        ([at(5, "fail"), at(8, "restore")], [1, 2, 3]),
        ([{"t": 9, "do": "add-node", "id": "3", "x": 1500, "y": 0}], [1, 2, 3, 4]),
    ],
)
def test_nodes_that_each_send_a_frame_a_second_have_that_average_whoever_is_absent(events, stored):
    row = results(play(beacons(events, 1, warmup_s=2, duration_s=12)), ["memory"])
    assert (row["upkeep.structure"], row["sent_by.mean"]) == pytest.approx((1, 10))
    assert row["memory.subscriptions"] == pytest.approx(sum(stored) / len(stored))


@pytest.mark.slow
def test_a_time_series_counts_the_nodes_of_each_interval():
    events = [at(3, "fail"), {"t": 4, "do": "fail-node", "nodes": "*"}]
    names = ["upkeep.structure", "sent_by.mean", "memory.subscriptions"]
    series = ringcast.run(beacons(events, 1, duration_s=6), engine="interpreted").over_time(2, names)
    for name, expected in zip(names, (1, 2, 2), strict=True):
        assert list(series[name].iloc[:2]) == pytest.approx([expected] * 2)
        assert series[name].isna().iloc[2]


@pytest.mark.slow
@pytest.mark.parametrize("do", ["leave", "remove", "fail"])
def test_a_subscriber_that_is_gone_before_the_warm_up_ends_has_no_share_of_the_messages(do):
    events = [subscribe("0"), subscribe("2"), at(5, do, "2")]
    run = play(document_of("psvr", {"kind": "line", "n": 3}, events, 45) | {"warmup_s": 15})
    row = results(run, ["transmissions_per_subscription"])
    # One subscription lasts for half a minute.
    assert row["transmissions_per_subscription"] == 2 * row["sent.SUB"] > 0
    assert live_metrics(run)["messages_per_subscription"] == 2 * row["sent.SUB"]


def test_subscriptions_pause_while_their_node_is_off():
    events = [
        subscribe("1"),
        subscribe("1", "d", 1),
        at(2, "fail"),
        at(3, "fail"),
        at(5, "restore"),
        at(9, "remove"),
    ]
    run = play(document_of("flooding", {"kind": "line", "n": 2}, events, 10))
    assert (subscription_seconds(run), subscription_seconds(run, 6)) == (2 + 1 + 2 * 4, 2 * 3)


def test_a_hidden_failure_pauses_subscriptions_too():
    hidden = {"t": 4, "do": "plant", "fault": "silent-node", "where": ["1"]}
    events = [subscribe("1"), hidden, subscribe("1", "d", 6)]
    assert subscription_seconds(play(document_of("flooding", {"kind": "line", "n": 2}, events, 10))) == 4


def test_the_records_of_a_failed_node_do_not_count():
    def records(*faults):
        events = [{"t": 1, "do": "subscribe", "node": "0", "content": {"a": 1}}, *faults]
        row = results(play(document_of("sb", {"kind": "line", "n": 3}, events, 8)))
        return row["records.mean"], row["records.most"]

    # Every node but the subscriber stores the subscription.
    assert records() == (pytest.approx(2 / 3), 1)
    assert records(at(7.9, "fail", "2")) == (1 / 2, 1)
    assert records({"t": 7.9, "do": "fail-node", "nodes": "*"}) == (None, None)
