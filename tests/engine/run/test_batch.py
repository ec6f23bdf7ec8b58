"""Tests that batches give the same rows on either engine and with any number of threads, and report errors in rows."""

import json
from threading import Event
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run.batch import play_one, results, run_batch, varied
from engine.run.measure.columns import with_ratios
from engine.run.measure.metrics import METRICS
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

BASE: dict[str, Any] = {
    "version": 1,
    "seed": 1,
    "topology": {"kind": "gnp", "n": 20, "mean_degree": 5, "allow_disconnected": True},
    "protocol": {"name": "psvr", "params": {"lease_s": 3.0, "forget_s": 8.0}},
    "duration_s": 40.0,
    "events": [
        *({"t": 1.0, "do": "subscribe", "node": str(v), "channel": "news"} for v in (2, 9, 17)),
        {"t": 12.0, "do": "corrupt", "node": "*", "layer": "*"},
        {"t": 13.0, "do": "fail-node", "node": "5"},
        *({"t": 33.0 + v, "do": "publish", "node": str(v), "channel": "news"} for v in (0, 1, 2)),
    ],
}
RUNS = [{"seed": seed, "radio.loss": loss} for seed in (1, 2, 3) for loss in (0.0, 0.1)]


@pytest.mark.slow
def test_a_batch_gives_the_same_result_rows_on_the_interpreted_and_the_compiled_engine() -> None:
    compiled = run_batch(BASE, RUNS, engine="compiled")
    interpreted = run_batch(BASE, RUNS, engine="interpreted")
    assert compiled.pop("method") == ["compiled"] * len(RUNS)
    assert interpreted.pop("method") == ["interpreted"] * len(RUNS)
    assert compiled == interpreted
    assert compiled["seed"] == [1, 1, 2, 2, 3, 3]
    assert compiled["error"] == [None] * len(RUNS)
    assert len(set(compiled["digest"])) == len(RUNS)
    assert all(
        0 < reached <= asked
        for reached, asked in zip(compiled["delivered"], compiled["expected"], strict=True)
    )


@pytest.mark.slow
def test_a_batch_gives_the_same_results_with_two_threads_as_with_one() -> None:
    progress: list[int] = []
    assert run_batch(BASE, RUNS, threads=2, engine="compiled", on_progress=progress.append) == run_batch(
        BASE, RUNS, engine="compiled"
    )
    assert max(progress) == len(RUNS)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["compiled", "interpreted"])
def test_disabling_the_judges_changes_only_the_legitimacy_columns(engine: str) -> None:
    judged = play_one(BASE, RUNS[0], engine)
    unjudged = play_one(BASE, RUNS[0], engine, judged=False)
    left_out = {name.split(".")[0] for name in judged.keys() - unjudged.keys()}
    assert left_out == {"wrong", "legitimate_s", "stabilised_s", "stabilised_rounds"}
    differing = {name for name, value in unjudged.items() if value != judged[name]}
    assert differing == {
        "healed_s",
        "connected_share",
        "worst_s",
        "worst_why",
        "warnings",
        "warnings_by_kind",
        "titled_warnings",
    }
    # Only the judges can tell that the fault comes before the end of the start-up.
    assert (list(json.loads(judged["warnings_by_kind"])), unjudged["warnings"]) == (
        ["healing-overlaps"],
        None,
    )


@pytest.mark.slow
def test_a_compiled_batch_row_is_reproduced_by_an_interpreted_run() -> None:
    columns = run_batch(BASE, RUNS[3:4], engine="compiled")
    run = Run(load_scenario(varied(BASE, RUNS[3])))
    run.advance(run.scenario.duration_s)
    assert [run.digest] == columns["digest"]
    assert [run.events] == columns["events"]
    assert [run.since[2]] == columns["legitimate_s.ring"]


def test_an_invalid_run_becomes_a_row_with_its_error_message() -> None:
    columns = run_batch(BASE, [{"seed": 1}, {"topology.n": 0}, {"events.99.node": "x"}])
    assert columns["error"][0] is None
    assert "topology.n" in columns["error"][1]
    assert columns["digest"][1:] == [None, None]
    assert "no such field" in columns["error"][2]


def test_varying_a_scenarios_fields_does_not_modify_the_base_document() -> None:
    assert varied(BASE, {"radio.loss": 0.5})["radio"] == {"loss": 0.5}
    assert "radio" not in BASE
    with pytest.raises(ScenarioError, match="no such field"):
        varied(BASE, {"seed.more": 1})


@pytest.mark.slow
def test_a_result_rows_worst_moment_is_the_first_missed_delivery_or_else_the_longest_recovery() -> None:
    lossy = play_one(BASE, {"radio.loss": 0.6, "seed": 3})
    run = Run(load_scenario(varied(BASE, {"radio.loss": 0.6, "seed": 3})))
    run.advance(run.scenario.duration_s)
    missed = [p.t for p in run.publications if p.missing() or p.duplicates]
    assert (lossy["worst_s"], lossy["worst_why"]) == (missed[0], "missed delivery")
    fine = play_one(BASE, {"seed": 1})
    assert fine["delivered"] == fine["expected"]
    assert (fine["worst_s"], fine["worst_why"]) == (13.0, "largest repair")
    for early in ([], [{"t": 0, "do": "subscribe", "node": "2", "channel": "news"}]):
        quiet = play_one({**BASE, "events": early}, {})
        assert (quiet["worst_s"], quiet["worst_why"]) == (0.0, "power-on")


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["compiled", "interpreted"])
def test_a_pause_callback_does_not_change_the_results_of_a_run(
    engine: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    usual = play_one(BASE, RUNS[1], engine)
    monkeypatch.setattr("engine.run.batch.SLICE", 1_000)
    times: list[float] = []
    assert play_one(BASE, RUNS[1], engine, pause=lambda run: times.append(run.now)) == usual
    assert len(times) > 3
    assert times == sorted(times)


def test_a_varied_field_path_may_contain_a_list_index() -> None:
    document = varied(BASE, {"events.1.node": "7", "events.0": {"t": 2.0}})
    assert document["events"][1] == {"t": 1.0, "do": "subscribe", "node": "7", "channel": "news"}
    assert document["events"][0] == {"t": 2.0}
    assert BASE["events"][1]["node"] == "9"
    with pytest.raises(ScenarioError, match=r"events\.one\.t: no such field"):
        varied(BASE, {"events.one.t": 1.0})


@pytest.mark.slow
def test_a_position_based_protocol_gives_the_same_digest_whether_or_not_a_layout_is_requested() -> None:
    document = BASE | {"protocol": {"name": "spine"}, "duration_s": 5.0}
    digests = []
    for drawn in (False, True):
        run = Run(load_scenario(document), drawn=drawn)
        run.advance(5.0)
        digests.append(run.digest)
    assert digests[0] == digests[1]


def test_a_multi_threaded_batch_reports_its_progress_in_increasing_order() -> None:
    reported, overtaken = [], Event()

    def report(done: int) -> None:
        if done == 1:
            overtaken.wait(0.5)  # gives the other thread the chance to report first
        reported.append(done)
        overtaken.set()

    base = {**BASE, "events": [], "duration_s": 1.0}
    run_batch(base, RUNS[:4], threads=2, engine="interpreted", on_progress=report)
    assert reported == [1, 2, 3, 4]


@pytest.mark.slow
def test_a_metric_that_is_computed_alone_has_the_value_that_it_has_among_all_metrics():
    workload = {"publishers": 2, "subscribers": 2, "rate_per_s": 1, "start_s": 15}
    document = {"version": 1, "topology": {"kind": "line", "n": 4}, "workload": workload, "duration_s": 20}
    run = Run(load_scenario(document | {"protocol": {"name": "psvr"}}))
    run.advance(20.0)
    whole = with_ratios(results(run, [*(metric.name for metric in METRICS), "delay_s.p95"]))
    assert whole["delivered"] > 0
    for name, value in whole.items():
        assert with_ratios(results(run, [name], only=True))[name] == value, name
    assert "bytes" not in results(run, ["delivery_ratio"], only=True)
