"""Tests that the statistics of many runs are right, run in several tasks, and do not depend on these tasks."""

import math

import numpy as np
import pytest

from engine.sweeps import Folder
from engine.sweeps.statistics import POINT_COLUMNS
from spark_batch.commands.bench_summary import stages
from spark_batch.driver import statistics, upload
from spark_batch.driver.summary import Summaries
from spark_batch.spark.errors import Cancelled
from tests.spark_batch.driver.large_summary import METRICS, check, plan_of, summarise, sweep_of, values_of


def test_a_small_summary_needs_no_spark_and_agrees_with_numpy(tmp_path):
    check(object(), 3, 11, tmp_path)


@pytest.mark.slow
def test_a_large_summary_is_shared_by_sparks_tasks_and_agrees_with_numpy(session, tmp_path, monkeypatch):
    monkeypatch.setattr(statistics, "DIRECT_VALUES", 50_000)
    check(session, 2, 11_000, tmp_path, "shared")
    assert stages(session, "shared")[-1].numCompleteTasks() == len(METRICS)


@pytest.mark.slow
@pytest.mark.parametrize(("stride", "group_points"), [(1, 1), (3, 2)])
def test_spark_writes_the_same_bytes_as_the_driver_however_it_divides_the_rows(
    session, tmp_path, monkeypatch, stride, group_points
):
    sweep = sweep_of(5, 20, {"path": "radio.loss", "values": [k / 10 for k in range(stride)]})
    values = values_of(sweep)
    values["hops"][1:3, 4], values["hops"][3, 5:7] = math.inf, (math.inf, -math.inf)
    summarise(None, sweep, values, tmp_path / "driver")
    monkeypatch.setattr(statistics, "DIRECT_VALUES", 0)
    monkeypatch.setattr(statistics, "GROUP_POINTS", group_points)
    monkeypatch.setattr(upload, "BATCH_VALUES", 200 * stride)  # points lie across batches
    summarise(session, sweep, values, tmp_path / "spark", tag := f"divided {stride}")
    assert stages(session, tag)
    for name in ("summary.json", "summary.parquet/part-000000.parquet"):
        assert (tmp_path / "spark" / name).read_bytes() == (tmp_path / "driver" / name).read_bytes()


def test_a_summary_can_be_cancelled_after_its_rows_are_read(tmp_path):
    sweep, polls = sweep_of(3, 5), iter([False, False, True])
    summarise(None, sweep, values_of(sweep), tmp_path)

    def poll():
        if next(polls):
            raise Cancelled

    with pytest.raises(Cancelled):
        Summaries(None, sweep, Folder(tmp_path), plan_of(sweep), "", poll).write_partial(sweep.runs, 0)


def test_the_lowest_run_wins_a_tie_for_the_median_and_for_the_worst_run(tmp_path):
    values = {"hops": np.array([math.nan, 9.0, 4.0, 2.0, 0.0, 9.0, 2.0])}
    (empty, _, row, _), _ = summarise(None, sweep_of(1, 7), values, tmp_path)
    assert (row["q"][50], row["median_run"], row["worst_run"]) == (3.0, 2, 1)
    assert {name for name in POINT_COLUMNS if empty[name] is not None} == {"n", "unhealed"}


def test_statistics_that_are_not_finite_are_null_in_the_json_file(tmp_path):
    sweep = sweep_of(1, 5)
    values = {"hops": np.array([3.0, math.inf, 1.0, 2.0, 0.0]), "bytes": np.full(5, 1e308)}
    rows, written = summarise(None, sweep, values, tmp_path)
    infinite, huge = rows[2:]
    assert (infinite["mean"], infinite["max"], infinite["worst_run"]) == (math.inf, math.inf, 1)
    assert infinite["q"] == pytest.approx([*np.linspace(0, 3, 76), *[math.inf] * 25])
    assert (huge["mean"], huge["q"]) == (1e308, [1e308] * 101)
    found = written["points"][0]["metrics"]["hops"]
    assert [found[name] for name in ("n", "min", "median_run")] == [5, 0, 3]
    assert [found[name] for name in ("mean", "sd", "max", "q")] == [None] * 4
