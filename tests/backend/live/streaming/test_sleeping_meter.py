"""Tests the live figures of sleeping radios against the report, and their warning about an overload."""

import pytest

from backend.catalogue.run_problems import details
from backend.live.streaming.radio_meter import RadioMeter
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.warning_list import current_warnings
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, play, publish

CLUSTER = {
    "kind": "explicit",
    "nodes": [{"id": v, "x": k, "y": 0} for k, v in enumerate("abcdef")],
    "range_m": 10,
}


def flooding(times, warmup_s=0, **radio):
    radio = {"kind": "unit-disk", "mac": "low-power-listening"} | radio
    document = document_of("flooding", CLUSTER, [publish("a", t) for t in times], 300, radio=radio)
    return document | {
        "protocol": {"name": "flooding", "params": {"hello_s": 50, "hello_timeout_s": 300}},
        "warmup_s": warmup_s,
    }


def test_the_meter_and_the_comparison_equal_the_report_after_the_warmup():
    run = play(flooding([150, 160, 170, 250], warmup_s=200, battery_mah=2500))
    report, found = run_report(run), RadioMeter(run)._message("radio_on_share")
    budget, metrics = report["radio_budget"], live_metrics(run)["metrics"]
    assert found.values == pytest.approx(budget["nodes"]["radio_on_share"])
    assert found.total.model_dump() == pytest.approx(report["radio_use"]["total"])
    assert 590 < found.total.sleeping_s < 600  # six nodes for 100 s
    assert found.first_empty.model_dump(exclude={"radio_on_share"}) == budget["first_empty"]
    assert found.sleep.most_awake.node == budget["most_awake"]["node"]
    assert found.sleep.mean_radio_on_share == pytest.approx(budget["mean_radio_on_share"])
    assert metrics["least_battery_days"] == pytest.approx(budget["first_empty"]["battery_days"])


def test_a_comparison_without_batteries_has_the_time_with_the_radio_on():
    metrics = live_metrics(play(flooding([])))["metrics"]
    assert "least_battery_days" not in metrics
    assert metrics["most_radio_on_share"] >= metrics["mean_radio_on_share"] > 0.00084 / 0.125


def test_a_lasting_overload_is_announced_under_one_key_but_a_busy_second_is_not():
    run, said = Run(load_scenario(flooding([200 + 0.5 * k for k in range(90)], warmup_s=200))), []
    for t, warns in [(100, False), (202, False), (235, True), (240, True)]:
        run.advance(t)
        meter = RadioMeter(run)
        assert bool(meter._budget().of_load(run.network.names)) == (t > 200)
        said += details(meter.lasting_warnings(current_warnings(run, "", meter.limited_budget(), [])), None)
        found = meter._message(None)
        assert (
            found.sleep.is_overloaded
            == bool(found.warnings)
            == ("is_overloaded" in live_metrics(run))
            == warns
        )
    first, second = said
    assert first.key == second.key
    assert first.text != second.text
    assert "not validated" in first.text


@pytest.mark.parametrize(
    ("times", "until_s", "gap"),
    [
        ({}, 50, None),
        ({}, 320, None),  # 20 of 220 s
        ({}, 325, {"edge": "end", "t": 300}),  # 25 of 225 s
        ({"end_s": 200}, 300, {"edge": "end", "t": 200}),
        ({"start_s": 115}, 120, None),  # 15 of the planned 200 s
        ({"start_s": 150}, 300, {"edge": "start", "t": 150}),
    ],
)
def test_measured_time_without_the_workload_is_reported(times, until_s, gap):
    run = Run(load_scenario(flooding([], warmup_s=100) | {"workload": {"start_s": 100} | times}))
    run.advance(until_s)
    found = RadioMeter(run)._message(None)
    assert live_metrics(run).get("traffic_gap") == gap
    assert found.sleep.has_traffic_gap == bool(found.warnings) == bool(gap)
    assert [text for text in run_report(run)["warnings"] if "idle time" in text] == found.warnings


def test_a_comparison_names_a_deciding_node_that_is_off():
    document = flooding(range(101, 140, 4), warmup_s=100, battery_mah=2500)
    assert "off_node" not in live_metrics(play(document))
    document["events"].append({"t": 140, "do": "fail-node", "node": "a"})
    assert live_metrics(play(document))["off_node"] == "a"


def test_a_session_judges_a_duty_cycle_after_the_warmup_like_its_report():
    events = [publish("0", t) for t in range(900, 1000, 20)]  # five frames of about 0.5 s
    more = {"radio": {"kind": "lora", "duty_cycle": 0.01}, "warmup_s": 900}
    run = play(document_of("managed-flooding", {"kind": "line", "n": 2}, events, 1000, **more), judged=False)
    meter, (reported,) = RadioMeter(run), run_report(run)["warnings"]
    assert "duty_cycle allows 1 %" in reported
    assert [x.text for x in current_warnings(run, "", meter.limited_budget())] == [reported]
    assert meter._message(None).warnings == [reported]
