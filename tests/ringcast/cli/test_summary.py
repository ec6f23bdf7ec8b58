"""Tests the wording of a run's summary for each kind of outcome, against the metrics of the same run."""

import json
from dataclasses import replace

import pytest

from backend import examples
from engine.core.declare import Layer
from engine.run import batch
from engine.run.measure.causes.misses import causes_of
from engine.run.measure.costs import costs_of
from engine.run.measure.metrics import Results
from engine.run.report import run_report
from engine.run.run import Run
from ringcast.cli import main
from ringcast.cli.summary import results
from tests.engine.support import document_of, play, publish, subscribe

LINE = {"kind": "line", "n": 3}


def fault(t, do="fail-node", node="2"):
    return {"t": t, "do": do, "node": node}


def flooding(events, end_s=20, **more):
    return play(document_of("flooding", LINE, events, end_s, **more))


def summary(run, report=None, protocol=None):
    """Return the lines of the summary by their label."""
    lines = {}
    for row in results(
        report or run_report(run), protocol or run.protocol, causes_of(run), costs_of(Results(run))
    ):
        lines.setdefault(row.label or list(lines)[-1], []).append(row.text)
    return lines


def healed(run):
    return f"{batch.results(run, ['healed_s'])['healed_s']:.6g} s"


def test_the_healing_time_counts_from_the_last_fault_and_not_from_a_later_subscription():
    run = flooding([fault(10), subscribe("1", t=19)])
    assert summary(run)["Healing"] == [
        f"{healed(run)} after the last fault (fail-node at 10 s)",
        f"neighbourhood {healed(run)}",
    ]


def test_a_change_of_subscriptions_that_has_not_settled_is_named():
    events = [subscribe("2", t=1), fault(60, "unsubscribe") | {"channel": "c"}]
    lines = summary(play(document_of("psvr", LINE, events, 62)))["Healing"]
    assert lines[-1] == "not counted: a change of subscriptions at 60 s, which had not settled by the end"


def test_a_subscription_that_ends_a_recovery_is_named():
    lines = summary(play(examples.scenario("shen-loss")))["Healing"]
    assert lines[0] == "35.4 s after the last fault (2 corrupt commands at 45 s)"
    assert "the recovery includes later changes of subscriptions (subscribe)" in lines


def test_a_run_that_ends_early_is_not_healed_or_not_final():
    document = document_of("flooding", LINE, [fault(10)], 20)
    early, later = play(document, 11), play(document, 14)
    assert summary(early)["Simulated"][0].startswith("11 s of the scenario's 20 s,")
    assert summary(early)["Healing"] == [
        "not healed within 1 s after the last fault (fail-node at 10 s)",
        "neighbourhood not healed",
    ]
    assert summary(later)["Healing"][0].startswith(f"{healed(later)} (not final) after")


@pytest.mark.parametrize(("events", "cause"), [([], "no fault"), ([fault(0)], "with fail-node")])
def test_without_a_later_fault_the_time_is_that_of_the_start_up(events, cause):
    run = flooding(events)
    assert summary(run)["Healing"][0] == f"{healed(run)} after the start-up ({cause})"


def test_a_repair_is_not_charged_with_the_misses_of_its_fault():
    events = [subscribe("2"), *(publish("0", k / 2 + 0.25) for k in range(30, 150))]
    events += [{"t": t, "do": do, "link": ["0", "1"]} for t, do in ((20, "fail-link"), (50, "restore-link"))]
    run = play(document_of("single-tree", {"kind": "ring", "n": 6}, events, 90))
    down, back = (sum(len(p.missing()) for p in run.publications if t <= p.t < t + 30) for t in (20, 50))
    assert min(down, back) > 0
    assert f"missed meanwhile: {back} of the expected deliveries ({down + back} with " in " ".join(
        summary(run)["Healing"]
    )


def test_several_faults_are_counted():
    run = flooding(
        [fault(10), fault(10, node="0"), fault(20, "restore-node"), fault(20, "restore-node", "0")], 40
    )
    first, _, earlier = summary(run)["Healing"]
    assert first == f"{healed(run)} after the last fault (2 restore-node commands at 20 s)"
    assert earlier == "the report also has the times of 1 earlier fault"


def test_relapses_after_the_last_fault_are_counted_apart_from_the_healing_time():
    run = flooding([fault(10)], 300, radio={"loss": 0.1}, seed=3)
    first, _, relapses = summary(run)["Healing"]
    assert first == "3.1 s after the last fault (fail-node at 10 s)"
    assert relapses.startswith(f"not counted: {len(run.recoveries.relapses.after(10))} relapse")
    run.command({"do": "fail-node", "node": "1"})
    assert not any("relapse" in line for line in summary(run)["Healing"])


def test_a_protocol_without_a_judge_of_its_top_layer_has_no_healing_time():
    unjudged = play(document_of("managed-flooding", LINE, [fault(1)], 2))
    assert summary(unjudged)["Healing"] == ["not measured, because no layer of this protocol has a judge"]
    run = flooding([fault(10)])
    partly = replace(run.protocol, layers=(*run.protocol.layers, Layer("routes")))
    first, layers = summary(run, protocol=partly)["Healing"]
    assert first.startswith("not measured, because the top layer has no judge")
    assert layers == f"neighbourhood {healed(run)}"


@pytest.mark.parametrize(
    ("events", "lines"),
    [
        ([], ["nothing was published"]),
        ([publish("0", 5)], ["no delivery was expected: 1 publication, but no reachable subscriber"]),
        (
            [subscribe("2"), publish("0", 5), fault(6), publish("0", 7)],
            [
                "1 of 1 expected deliveries (100 %), from 2 publications",
                "not counted: 1 to subscribers out of reach (0 arrived)",
            ],
        ),
    ],
)
def test_deliveries(events, lines):
    assert [x for x in summary(flooding(events, 8))["Delivered"] if "delay" not in x] == lines


def test_a_single_missed_delivery_is_not_rounded_away():
    run = flooding([subscribe("2"), publish("0", 5)], 6)
    report = run_report(run)
    report["delivery"] |= {"expected": 100_000, "delivered": 99_999, "missed": 1}
    assert summary(run, report)["Delivered"][:2] == [
        "99,999 of 100,000 expected deliveries (99.9 %), from 1 publication",
        "1 missed",
    ]


def test_the_cost_leaves_out_the_warm_up_and_compared_runs_are_not_simulated():
    run = flooding([publish("0", 1)], 6, warmup_s=3, compare=[{"protocol": {"name": "psvr"}}])
    lines, report = summary(run), run_report(run)
    assert lines["Simulated"][1:] == [
        "deliveries and cost leave out the warm-up of 3 s",
        "only the main run; the browser also shows 1 compared run",
    ]
    assert lines["Delivered"] == ["nothing was published after the warm-up"]
    sent = report["radio_use"]["total"]["bytes"]
    assert lines["Cost"] == [
        f"{report['messages']['HELLO']} transmissions, {sent} bytes (0 for publications)",
        f"most expensive layer: Neighbours (HELLO), {sent} bytes (100 %)",
    ]


def test_the_command_finds_the_causes_in_one_simulation(tmp_path, monkeypatch, capsys):
    events = [subscribe("2"), {"t": 6, "do": "set-loss", "loss": 1}, publish("0", 6.001)]
    (file := tmp_path / "lossy.json").write_text(json.dumps(document_of("flooding", LINE, events, 7)))
    monkeypatch.delattr(Run, "rerun")
    assert main(["run", str(file), "--summary"]) == 0
    assert "(loss)" in capsys.readouterr().out


def test_the_largest_cause_of_the_misses_is_named():
    events = [subscribe("2"), publish("0", 5), {"t": 6, "do": "set-loss", "loss": 1}, publish("0", 6.001)]
    assert (
        summary(flooding(events, 7))["Delivered"][1]
        == "1 missed; largest cause: 1 stopped at a loss on the radio (loss)"
    )
