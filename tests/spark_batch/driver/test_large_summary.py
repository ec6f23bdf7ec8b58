"""Tests that the statistics of many runs are right, run in several tasks, and do not depend on these tasks."""

import math

import numpy as np
import pytest

from spark_batch.commands.bench_summary import stages
from spark_batch.driver import summary, upload
from spark_batch.spark import statistics
from spark_batch.spark.statistics import by_point, differences
from tests.spark_batch.driver.large_summary import METRICS, check, summarise, sweep_of, table_of, values_of

pytestmark = pytest.mark.slow


@pytest.fixture
def adaptive(session):
    """Give the session Spark's defaults for exchanges, under which Spark merges small partitions."""
    settings = {"spark.sql.adaptive.enabled": "true", "spark.sql.shuffle.partitions": "200"}
    before = {name: session.spark.conf.get(name) for name in settings}
    for name, value in settings.items():
        session.spark.conf.set(name, value)
    yield session
    for name, value in before.items():
        session.spark.conf.set(name, value)


@pytest.mark.parametrize(("points", "repetitions"), [(3, 11), (2, 11_000)])
def test_the_summary_agrees_with_numpy(session, tmp_path, points, repetitions):
    check(session, points, repetitions, tmp_path)


@pytest.mark.parametrize(
    ("points", "repetitions"), [(1, 60_000), pytest.param(1_000, 6, marks=pytest.mark.long)]
)
def test_several_tasks_share_the_values_whatever_the_shape_of_the_sweep(
    adaptive, tmp_path, monkeypatch, points, repetitions
):
    sweep, tag = sweep_of(points, repetitions), f"tasks of {points} points"
    monkeypatch.setattr(upload, "BATCH_VALUES", 3 * sweep.runs)  # a row has nine values
    monkeypatch.setattr(summary.Summaries, "_differences", lambda *_: [])
    summarise(adaptive, sweep, values_of(sweep), tmp_path, tag)
    store, values = adaptive.spark.sparkContext._jsc.sc().statusStore(), sweep.runs * len(METRICS)
    (writing,) = (x for x in stages(adaptive, tag) if x.shuffleWriteRecords() == values)
    (reading,) = (x for x in stages(adaptive, tag) if x.shuffleReadRecords() == values)
    assert writing.numCompleteTasks() >= 3
    tasks = store.taskList(reading.stageId(), reading.attemptId(), 1000)
    read = [
        tasks.apply(k).taskMetrics().get().shuffleReadMetrics().recordsRead() for k in range(tasks.size())
    ]
    assert max(read) <= values / 3


def test_several_tasks_share_the_paired_differences_of_a_single_metric(adaptive):
    sweep, tag = sweep_of(5, 100), "tasks of differences"
    rows = adaptive.spark.createDataFrame(table_of(sweep, values_of(sweep)))
    found = adaptive.run_tagged(tag, differences(rows, METRICS[:1], *sweep.compared, tasks=8).collect)
    (reading,) = (x for x in stages(adaptive, tag) if x.shuffleReadRecords() == sum(row.n for row in found))
    store = adaptive.spark.sparkContext._jsc.sc().statusStore()
    tasks = store.taskList(reading.stageId(), reading.attemptId(), 1000)
    read = [
        tasks.apply(k).taskMetrics().get().shuffleReadMetrics().recordsRead() for k in range(tasks.size())
    ]
    assert max(read) <= sum(read) / 2


def test_no_digit_depends_on_the_tasks_the_blocks_or_the_order_of_the_rows(session, monkeypatch):
    sweep = sweep_of(3, 200)
    table = table_of(sweep, values_of(sweep))

    def results(table, **how):
        rows = session.spark.createDataFrame(table)
        points = by_point(rows, METRICS, ["topology.n"], sweep=sweep, **how)
        return points.toArrow(), differences(rows, METRICS, *sweep.compared, **how).toArrow()

    in_one_task = results(table, single_partition=True)
    shuffled = table.take(np.random.default_rng(2).permutation(sweep.runs))
    assert results(shuffled, tasks=3) == in_one_task
    monkeypatch.setattr(statistics, "_BLOCK_RUNS", 7)
    assert results(shuffled, tasks=5) == in_one_task


@pytest.mark.parametrize("mode", ["NO_CODEGEN", "FALLBACK"])
def test_a_metric_without_values_has_no_statistics_with_and_without_generated_code(session, mode):
    rows = [(0, 0, None, None), (1, 1, None, 2.0)]
    frame = session.spark.createDataFrame(rows, "run long, point long, error string, hops double")
    before = session.spark.conf.get(setting := "spark.sql.codegen.factoryMode")
    session.spark.conf.set(setting, mode)
    try:
        empty, other = by_point(frame, ["hops"]).toArrow().to_pylist()
    finally:
        session.spark.conf.set(setting, before)
    assert {name for name, value in empty.items() if value is not None} == {
        "point",
        "metric",
        "n",
        "unhealed",
    }
    assert other["median_run"] == 1


def test_the_lowest_run_wins_a_tie_for_the_median_and_for_the_worst_run(session):
    rows = [(run, 0, None, value) for run, value in enumerate([None, 9.0, 4.0, 2.0, 0.0, 9.0, 2.0])]
    frame = session.spark.createDataFrame(rows[::-1], "run long, point long, error string, hops double")
    (row,) = by_point(frame, ["hops"]).collect()
    assert (row.q[50], row.median_run, row.worst_run) == (3.0, 2, 1)


def test_statistics_that_are_not_finite_are_null_in_the_json_file(session, tmp_path):
    sweep = sweep_of(1, 5)
    values = {"hops": np.array([3.0, math.inf, 1.0, 2.0, 0.0]), "bytes": np.full(5, 1e308)}
    rows, written = summarise(session, sweep, values, tmp_path)
    infinite, huge = rows[2:]
    assert (infinite["mean"], infinite["max"], infinite["worst_run"]) == (math.inf, math.inf, 1)
    assert infinite["q"] == pytest.approx([*np.linspace(0, 3, 76), *[math.inf] * 25])
    assert (huge["mean"], huge["q"]) == (math.inf, [1e308] * 101)
    found = written["points"][0]["metrics"]["hops"]
    assert [found[name] for name in ("n", "min", "median_run")] == [5, 0, 3]
    assert [found[name] for name in ("mean", "sd", "max", "q")] == [None] * 4
