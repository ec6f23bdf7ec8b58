"""Tests the percentiles of the delay. The expected values come from NumPy and the raw deliveries."""

import numpy as np
import pytest

from engine.core.errors import ScenarioError
from engine.run.batch import run_batch
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.percentiles import percentile
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from spark_batch.executor.play import Player

SCENARIO = {
    "version": 1,
    "topology": {"kind": "line", "n": 9},
    "protocol": {"name": "flooding"},
    "radio": {"kind": "unit-disk"},
    "workload": {"publishers": 3, "subscribers": 5, "rate_per_s": 0.5, "start_s": 5, "end_s": 15},
    "warmup_s": 8,
    "duration_s": 20,
}
PERCENTS = (0, 2.5, 50, 95, 99.9, 100)
NAMES = [f"delay_s.p{percent}" for percent in PERCENTS]


def finished(document, engine="interpreted"):
    run = Run(load_scenario(document), engine=engine)
    run.advance(run.scenario.duration_s)
    return run


def raw_delays(report):
    """Return the delays of all deliveries that the report lists for publications after the warm-up."""
    measured = [p for p in report["publications"] if p["t"] >= SCENARIO["warmup_s"]]
    assert 0 < len(measured) < len(report["publications"])
    return [x["t"] - p["t"] for p in measured for x in p["delivered"].values()]


def sweep_of(metrics, **fields):
    return load_sweep({"version": 1, "base": SCENARIO, "metrics": metrics, "method": "interpreted"} | fields)


@pytest.mark.parametrize("size", [1, 2, 7, 100, 1001])
def test_percentiles_equal_those_of_numpy(size):
    values = sorted(np.random.default_rng(size).exponential(size=size).round(2).tolist())
    assert [percentile(values, p) for p in PERCENTS] == pytest.approx(np.percentile(values, PERCENTS))


def test_reports_and_comparisons_give_percentiles_of_the_deliveries_after_the_warmup():
    run = finished(SCENARIO)
    report = run_report(run)
    delays = raw_delays(report)
    assert len(set(delays)) > 10
    expected = {f"p{p}": np.percentile(delays, p) for p in (50, 90, 95, 99)}
    expected |= {"deliveries": len(delays), "mean": np.mean(delays), "max": max(delays)}
    assert report["delay_s"] == pytest.approx(expected, abs=1e-8)
    assert live_metrics(run)["delay_p95_s"] == pytest.approx(expected["p95"], abs=1e-8)


def test_each_row_of_a_sweep_has_the_percentiles_of_its_own_run():
    sweep = sweep_of(["delay_s", *NAMES], repetitions=2)
    for k in range(2):
        row, delays = Player(sweep).row(k), raw_delays(run_report(finished(sweep.document(k))))
        assert [row[name] for name in NAMES] == pytest.approx(np.percentile(delays, PERCENTS), abs=1e-8)
        assert row["delay_s"] == pytest.approx(np.mean(delays), abs=1e-8)


def test_a_run_without_deliveries_has_no_percentiles():
    lossy = SCENARIO | {"radio": {"kind": "ideal", "loss": 1}}
    columns = run_batch(lossy, [{}], engine="interpreted", metrics=["delay_s.p95"])
    assert (columns["delay_s.p95"], columns["received"], columns["error"]) == ([None], [0], [None])
    assert "delay_s.p50" not in columns
    summary = run_report(finished(lossy))["delay_s"]
    assert (summary.pop("deliveries"), set(summary.values())) == (0, {None})


@pytest.mark.parametrize("name", ["p101", "p-1", "p", "p095", "p95.0", "p99.9999", "P95", "median", "p٩٥"])
def test_a_sweep_refuses_a_misspelt_percentile_and_shows_the_spelling(name):
    with pytest.raises(ScenarioError, match=r"such as delay_s\.p95"):
        sweep_of([f"delay_s.{name}"])
