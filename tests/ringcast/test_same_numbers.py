"""Tests that the report, the comparison, the time series and a sweep's row agree wherever they show the same quantity."""

import re

import pytest

import ringcast
from engine.run.batch import play_one
from engine.run.measure.columns import declaration
from engine.run.measure.live_metrics import live_metrics
from engine.sweeps import load_sweep
from engine.sweeps.metrics import metrics_of
from engine.sweeps.rows import Rows
from tests.engine.run.measure.metric_cases import CASES, END_S, FAULT_S, document
from tests.engine.support import play, subscribe

pytestmark = pytest.mark.filterwarnings(
    "ignore::UserWarning"
)  # some protocols still store publications at the end


def sweep_row(scenario, names):
    """Return the only row of a sweep of this scenario. A sweep takes only so many metrics."""
    row = {}
    for k in range(0, len(names), 100):
        asked = {"version": 1, "base": scenario, "repetitions": 1, "metrics": names[k : k + 100]}
        sweep = load_sweep(asked)
        row |= Rows(sweep).of(0, play_one(scenario, {}, "interpreted", metrics=sweep.metrics))
    return row


def close_to(values):
    """The report rounds its numbers."""
    return {name: x if x is None else pytest.approx(x, rel=1e-6, abs=1e-6) for name, x in values.items()}


@pytest.mark.parametrize("case", CASES, ids=str)
def test_all_views_of_a_run_show_the_same_numbers(case):
    scenario = document(*case) | {"warmup_s": END_S / 2 if case[1] % 2 else 0}
    publisher = next(event["node"] for event in scenario["events"] if event["do"] == "publish")
    scenario["events"].append(subscribe(publisher, t=FAULT_S + 2))
    run, simulated = ringcast.run(scenario, engine="interpreted"), play(scenario)
    names, report, compared = metrics_of([simulated.protocol]), run.report, live_metrics(simulated)
    row = sweep_row(scenario, names)

    def of_row(values):
        return {name: row[name] for name in values}

    # The last interval is the time after the warm-up.
    series = run.over_time(
        scenario["warmup_s"] or END_S, [name for name in names if declaration(name).covers != "run"]
    )
    whole = series.drop(columns=["start_s", "end_s"], errors="ignore").astype(object)
    *_, interval = whole.where(whole.notna(), None).to_dict("records")
    assert interval == of_row(interval)

    fault = report["stabilisation"]["healing"]
    total, layers = report["radio_use"]["total"], fault["layers"]
    measured = [p for p in report["publications"] if p["t"] >= scenario["warmup_s"]]
    is_judged = simulated.protocol.is_wholly_judged
    reported = {
        **{
            name: report["delivery"][name]
            for name in ("publications", "expected", "delivered", "missed", "kept")
        },
        **{name: total[name] for name in ("bytes", "air_time_s", "energy_j")},
        **{f"sent.{name}": count for name, count in report["transmissions"].items()},
        **{f"stabilised_s.{name}": layers[name]["seconds"] for name in simulated.layers},
        "healed_s": layers["all"]["seconds"],
        "missed_while_healing": fault["missed"],
        "delay_s": report["delay_s"]["mean"],
        "delay_s.p95": report["delay_s"]["p95"],
        "transmissions": sum(p["messages"] for p in measured),
        "duplicates": sum(p["duplicates"] for p in measured),
    }
    assert reported == close_to(of_row(reported))

    healing = compared["healings"][-1]
    shown = compared["metrics"] | {
        "healed_s": healing["seconds"] if healing["healed"] else None,
        "missed_while_healing": healing["expected"] - healing["delivered"] if is_judged else None,
        "transmissions_per_subscription": compared["messages_per_subscription"],
    }
    if compared[
        "pending"
    ]:  # the comparison leaves out the costs and delays of publications that are still stored
        shown = {
            n: x for n, x in shown.items() if n == "delivery_ratio" or declaration(n).covers != "publications"
        }
    assert shown == close_to(of_row(shown))


def test_the_costs_per_publication_with_and_without_control_messages_have_two_names():
    """On a line of four nodes, flooding sends each publication four times, and also sends hellos."""
    scenario = {
        "version": 1,
        "topology": {"kind": "line", "n": 4},
        "protocol": {"name": "flooding"},
        "events": [subscribe("3"), *({"t": t, "do": "publish", "node": "0", "channel": "c"} for t in (5, 6))],
        "duration_s": 8,
    }
    names = ["transmissions_per_publication", "all_messages_per_publication"]
    run = play(scenario)
    row, compared, hellos = sweep_row(scenario, names), live_metrics(run), run.counts["HELLO"]
    assert [row[name] for name in names] == [4, 4 + hellos / 2]
    assert compared["metrics"]["transmissions_per_publication"] == 4
    with pytest.raises(ringcast.ScenarioError) as error:
        sweep_row(scenario, ["message_per_publication"])
    assert "all_messages_per_publication" in str(error.value)
    assert not re.search(r"\bmessages_per_publication", str(error.value))
