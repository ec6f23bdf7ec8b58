"""Tests the metrics for side-by-side comparison against the trace of every message."""

from typing import Any

import pytest
from pydantic import TypeAdapter

from engine.core.trace import DELIVER, SEND
from engine.run.measure.live_metric_types import Figures
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.subscription_time import subscription_seconds
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

SUBSCRIBED = {"3": 20.0, "7": 20.0, "11": 40.0}
PUBLISHED = (50.0, 60.25, 61.0, 79.0)
END_S = 90.0
QUICK = {"lease_s": 3.0, "forget_s": 8.0}


def document(protocol: str) -> dict[str, Any]:
    """Three subscribers, a link that fails, and publications before and after."""
    return {
        "version": 1,
        "seed": 5,
        "topology": {"kind": "grid", "rows": 3, "cols": 4},
        "protocol": {"name": protocol, "params": QUICK if protocol == "psvr" else {}},
        "events": [
            *({"t": t, "do": "subscribe", "node": v, "channel": "c"} for v, t in SUBSCRIBED.items()),
            *({"t": t, "do": "publish", "node": "0", "channel": "c"} for t in PUBLISHED),
            {"t": 60, "do": "fail-node", "node": "5"},
            {"t": 70, "do": "unsubscribe", "node": "7", "channel": "c"},
        ],
        "duration_s": END_S,
    }


def played(protocol: str, trace: str = "all") -> Run:
    """Simulate the test scenario with this protocol to its end, and return the run."""
    run = Run(load_scenario(document(protocol)), trace=trace)
    run.advance(END_S)
    return run


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr", "flooding"])
def test_the_comparison_metrics_match_a_recount_from_the_trace(protocol: str) -> None:
    run = played(protocol)
    records = run.drain()
    found = live_metrics(run)
    TypeAdapter(Figures).validate_python(found, extra="forbid")  # the server would drop an undeclared field
    sent = dict.fromkeys(("publication", "subscription", "structure"), 0)
    for record in records:
        if record[0] == SEND:
            sent[run.protocol.messages[record[6]].shape] += 1
    assert found["metrics"]["transmissions_per_publication"] == sent["publication"] / len(PUBLISHED)
    assert found["upkeep_per_s"] == (sent["subscription"] + sent["structure"]) / END_S
    assert found["subscription_upkeep_per_s"] == sent["subscription"] / END_S
    minutes = (70 + 50 + 50) / 60  # 7 unsubscribes at 70
    assert found["messages_per_subscription"] == pytest.approx(sent["subscription"] / minutes)

    last: dict[int, float] = {}
    got = set()
    for record in records:
        if record[0] == DELIVER:
            _, t, _, v, _, number = record
            if (v, number) not in got:
                last[number] = t - PUBLISHED[number - 1]
            got.add((v, number))
    assert found["last_delivery_s"] == pytest.approx(sum(last.values()) / len(last))
    assert found["duplicates"] == sum(record[0] == DELIVER for record in records) - len(got)
    assert (found["expected"], found["delivered"]) == (3 + 3 + 3 + 2, len(got))


@pytest.mark.slow
def test_a_recovery_lasts_until_all_layers_are_legitimate() -> None:
    run = played("psvr")
    start, fault = live_metrics(run)["healings"]
    assert (start["t"], start["cause"], start["expected"]) == (0, None, 0)
    assert (fault["t"], fault["cause"]["do"], fault["cause"]["node"]) == (60, "fail-node", "5")
    for healing in (start, fault):
        assert healing["healed"]
        healed = healing["t"] + healing["seconds"]
        before = [any(wrong) for t, wrong in run.samples if healing["t"] < t < healed]
        assert before
        assert before[-1]
    meanwhile = [p for p in run.publications if 60 <= p.t < healed]
    assert fault["expected"] == sum(len(p.expected) for p in meanwhile) > 0
    assert fault["delivered"] == sum(len(p.delivered) for p in meanwhile)


def test_a_second_fault_ends_the_measurement_of_an_unfinished_recovery_from_the_first_fault() -> None:
    asked = document("psvr")
    asked["events"].append({"t": 61, "do": "fail-link", "link": ["0", "1"]})
    run = Run(load_scenario(asked), trace="none")
    run.advance(62)
    found = [(healing["healed"], healing["seconds"]) for healing in live_metrics(run)["healings"]]
    assert found[1:] == [(False, 1), (False, 1)]


@pytest.mark.slow
def test_a_recovery_is_final_after_the_layers_stay_legitimate_for_a_round() -> None:
    fault = live_metrics(played("psvr"))["healings"][1]
    run, found = Run(load_scenario(document("psvr")), trace="none"), []
    for t in (60.5, 60 + fault["seconds"] + run.round_s / 2, END_S):
        run.advance(t)
        found.append(
            tuple(live_metrics(run)["healings"][1][name] for name in ("healed", "promised", "final"))
        )
    assert found == [(False, True, False), (True, None, False), (True, None, True)]


def test_the_comparison_metrics_report_that_simple_routing_does_not_guarantee_recovery() -> None:
    asked = {**document("simple-routing"), "topology": {"kind": "line", "n": 12}}
    asked["events"].append({"t": 65, "do": "restore-node", "node": "5"})
    run = Run(load_scenario(asked), trace="none")
    run.advance(END_S)
    fault = live_metrics(run)["healings"][-1]
    assert (fault["healed"], fault["promised"]) == (False, False)


@pytest.mark.slow
def test_the_comparison_metrics_are_the_same_with_and_without_tracing() -> None:
    assert live_metrics(played("psvr", trace="none")) == live_metrics(played("psvr"))


def test_deliveries_in_transit_count_as_awaited_and_not_as_delivered() -> None:
    run = Run(load_scenario(document("psvr")), trace="none")
    run.advance(PUBLISHED[0])
    found = live_metrics(run)
    assert (found["publications"], found["expected"], found["delivered"], found["awaited"]) == (1, 3, 0, 3)
    assert found["last_delivery_s"] is None


def test_rates_and_averages_are_none_before_the_run_starts() -> None:
    found = live_metrics(Run(load_scenario(document("psvr"))))
    assert found["upkeep_per_s"] is found["metrics"]["transmissions_per_publication"] is None
    assert found["messages_per_subscription"] is None
    assert [(healing["healed"], healing["seconds"]) for healing in found["healings"]] == [(False, 0)]


def test_the_time_of_subscriptions_leaves_out_the_requests_to_nodes_that_a_selection_has_failed() -> None:
    events = [
        {"t": 1, "do": "subscribe", "node": "3", "channel": "c"},
        {"t": 2, "do": "fail-node", "nodes": 12},
        {"t": 3, "do": "subscribe", "node": "7", "channel": "c"},
        {"t": 4, "do": "unsubscribe", "node": "3", "channel": "c"},
        {"t": 4.5, "do": "restore-node", "nodes": 12},
    ]
    run = Run(load_scenario(document("flooding") | {"events": events}))
    run.advance(6)
    assert subscription_seconds(run) == subscription_seconds(Run.resume(run.snapshot())) == 1 + 1.5
