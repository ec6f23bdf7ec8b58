"""Tests `ringcast.sweep_deliveries` and `ringcast.sweep_nodes`. The tests of the engine check their values."""

import csv
import linecache
import re
import runpy
from pathlib import Path

import numpy as np
import pandas as pd
import pyarrow as pa
import pytest
from pyspark.errors import PythonException

import ringcast
from engine.run.measure.tables import TABLES
from engine.scenario.scenario import Scenario
from engine.sweeps import load_sweep
from spark_batch import table_frame
from spark_batch.executor import play
from spark_batch.executor.table_rows import arrow_schema, batches_of
from tests.engine.run.measure.test_tables import aggregated, line
from tests.engine.support import publish, subscribe
from tests.spark_batch import support
from tests.spark_batch.support import plain_loop

ROOT = Path(__file__).parents[2]
BASE = line([*map(subscribe, "cd"), publish("a", 3)], 4)


def sweep_of(*axes, **more):
    return load_sweep({"version": 1, "base": BASE, "axes": axes, "method": "interpreted", **more})


def table_of(table, sweep):
    batches = batches_of(table, sweep, range(sweep.runs))
    return pa.Table.from_batches(batches, arrow_schema(table, sweep)).to_pylist()


@pytest.mark.parametrize("table", TABLES)
def test_the_axes_are_named_and_typed_as_in_the_rows_of_the_sweep(table):
    sweep = sweep_of(
        {"path": "events", "values": [BASE["events"]], "labels": ["one"]},  # a result has this name
        {"path": "workload", "values": [None, {"publishers": 1, "start_s": 3}]},
        {"zip": [{"path": "radio.loss", "values": [0, 0.5]}, {"path": "name", "values": ["a", "b"]}]},
        first_seed=7,
    )
    shared = ["run", "point", "seed", "axis.events", "workload", "radio.loss", "name"]
    assert arrow_schema(table, sweep).names == [*shared, *TABLES[table].types, "warning_kinds"]
    found = dict.fromkeys(repr([row[name] for name in shared]) for row in table_of(table, sweep))
    assert list(found) == [repr([row[name] for name in shared]) for row in plain_loop(sweep)]


def test_no_axis_can_have_the_name_of_a_column_of_the_tables():
    columns = {"warning_kinds", *(name for table in TABLES.values() for name in table.types)}
    assert columns & {field.alias or name for name, field in Scenario.model_fields.items()} == set()


def test_rows_name_the_warnings_of_their_run_and_a_run_without_rows_logs_them(capsys):
    late = BASE | {"events": [*BASE["events"], publish("a", 9)]}
    sweep = sweep_of({"path": "warmup_s", "values": [0, 3.5]}, base=late, repetitions=2)
    assert {(row["run"], row["warning_kinds"]) for row in table_of("deliveries", sweep)} == {
        (0, "after-the-end"),
        (1, "after-the-end"),
    }
    first, second = capsys.readouterr().err.splitlines()
    assert first.startswith("warning: Run 2 (warmup_s = 3.5, seed 1) has no rows. ")
    assert "All publications were made during the warm-up" in second
    assert table_of("nodes", sweep)[-1]["warning_kinds"] == "after-the-end, warm-up"
    assert {row["warning_kinds"] for row in table_of("nodes", sweep_of())} == {None}


def test_a_run_that_times_out_is_an_error_with_its_number_axes_and_seed(monkeypatch):
    monkeypatch.setattr("engine.run.batch.SLICE", 1)
    monkeypatch.setattr(play.Player.__init__, "__defaults__", (iter(range(0, 1000, 100)).__next__,))
    sweep = sweep_of({"path": "radio.loss", "values": [0, 0.5]}, repetitions=2, first_seed=7)
    expected = "Run 3 (radio.loss = 0.5, seed 8) failed: timeout_s: not done within 60 s"
    with pytest.raises(RuntimeError, match=re.escape(expected)):
        next(batches_of("nodes", sweep, [3]))


@pytest.mark.parametrize("function", [ringcast.sweep_deliveries, ringcast.sweep_nodes])
@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ({"repetitions": 0}, "repetitions"),
        ({"out": "results"}, r"no result folder.*\.write\.parquet"),
        ({"method": "routes", "base": BASE | {"protocol": "psvr"}}, "simulates no deliveries"),
        *(({"runs": [0, x]}, "no such run.*from 0 to 1") for x in (2, -1, 1.0, True, "1", None)),
        *(({"runs": x}, "not a list") for x in (1, "01", b"\0")),
        ({"axes": [{"path": "events", "values": [BASE["events"] * 2]}]}, "repeat a long value.*labels"),
        *(({"partitions": x}, "partitions: not a number of tasks") for x in (0, -1, 2.0, True, "2", [2])),
        ({"spark": "local[1]"}, "not a Spark session"),
    ],
)
def test_invalid_arguments_are_refused_by_the_call(function, arguments, expected):
    with pytest.raises(ringcast.ScenarioError, match=expected):
        function(**{"base": BASE, "repetitions": 2, "spark": "unused"} | arguments)


def test_runs_may_be_any_iterable_of_whole_numbers_and_each_counts_once():
    sweep = sweep_of(repetitions=9)
    assert table_frame.chosen_runs(sweep, iter(np.array([8, 0, 8]))) == [0, 8]


@pytest.mark.parametrize(
    ("runs", "slots", "tasks"), [(0, 2, 1), (3, 2, 3), (100, 2, 8), (50_001, 2, 101), (10**9, 2, 100_000)]
)
def test_there_are_enough_tasks_for_all_slots_but_none_without_a_run(runs, slots, tasks):
    assert table_frame.task_count(runs, slots) == tasks


@pytest.mark.slow
def test_spark_gives_the_tables_of_the_sweeps_rows_and_fails_an_action_only_for_a_failed_run(session):
    metrics = list(aggregated([], table_of("nodes", sweep_of())))
    base = support.BASE | {"warmup_s": 10, "workload": {"publishers": 2, "subscribers": 12, "start_s": 8}}
    sweep = support.sweep(base=base, repetitions=1, metrics=metrics, method="interpreted")
    deliveries, nodes = (
        [row.asDict() for row in function(sweep.plain, spark=session.spark, runs=[3, 0]).collect()]
        for function in (ringcast.sweep_deliveries, ringcast.sweep_nodes)
    )
    assert {row["run"] for row in nodes} == {0, 3}
    for row in map(play.Player(sweep).row, (0, 3)):
        found = aggregated(*([x for x in rows if x["run"] == row["run"]] for rows in (deliveries, nodes)))
        assert found == pytest.approx({name: row[name] for name in metrics})
    assert ringcast.sweep_nodes(sweep.plain, spark=session.spark, runs=[]).collect() == []
    lazy = ringcast.sweep_deliveries(sweep.plain, spark=session.spark, runs=[4])
    cause = "Run 4 (topology.mean_degree = 13, topology.n = 12, radio.loss = 0.0, seed 1) failed: topology"
    with pytest.raises(PythonException, match=re.escape(cause)):
        lazy.collect()


@pytest.mark.slow
def test_grouping_by_cause_on_spark_gives_the_metrics_of_the_sweep(session, tmp_path):
    faults = [{"t": 3.5, "do": "fail-link", "link": ["c", "d"]}, {"t": 3.7, "do": "set-loss", "loss": 1}]
    events = [*BASE["events"], *faults, publish("a", 3.8)]
    study = {
        "base": BASE | {"events": events},
        "repetitions": 2,
        "method": "interpreted",
        "spark": session.spark,
    }
    counted = ringcast.sweep_deliveries(**study, causes=True).groupBy("cause").count().collect()
    assert dict(counted) == {"loss": 2, None: 6}
    ringcast.sweep(**study, metrics=["missed_by"], out=tmp_path / "out").collect()
    means = ringcast.read_sweep(tmp_path / "out").summary.set_index("metric")["mean"]
    assert (means["missed_by.loss"], means["missed_by.dead-link"], means["missed"]) == (1, 0, 1)


@pytest.mark.long
def test_the_renaming_in_the_manual_lets_describe_and_dropna_read_an_axis_with_a_dot(session):
    (renaming,) = re.findall(r"`(df\.toDF.*?)`", (ROOT / "docs/spark.md").read_text("utf-8"))
    base = {"topology": {"kind": "line", "n": 2}, "protocol": "flooding", "duration_s": 1}
    axes = [{"path": "radio.loss", "values": [0.1, 0.3]}]
    table = ringcast.sweep_nodes(base=base, axes=axes, repetitions=1, spark=session.spark, partitions=1)
    renamed = eval(renaming, {"df": table.select("node", "`radio.loss`")})  # noqa: S307
    described = {row.summary: row.radio_loss for row in renamed.dropna().describe().collect()}
    assert (described["count"], described["min"], described["max"]) == ("4", "0.1", "0.3")


@pytest.mark.slow
def test_the_queries_in_the_manual_print_their_documented_output(session, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("MPLBACKEND", "agg")
    page = (ROOT / "docs/spark.md").read_text("utf-8")
    examples = re.findall(r"```python\n(.*?)```\n\n```text\n(.*?)```", page, re.DOTALL)
    assert len(examples) == page.count("```python") > 0
    printed = []
    for k, (code, _) in enumerate(examples):
        scope = {"__name__": "__main__"}  # each example is complete
        path = f"<query {k}>"  # a notebook keeps the source of its cells in this way
        monkeypatch.setitem(linecache.cache, path, (len(code), None, code.splitlines(keepends=True), path))
        exec(compile(code, path, "exec"), scope)
        printed.append(capsys.readouterr().out.split())
    assert printed == [expected.split() for _, expected in examples]
    assert (tmp_path / "missed.png").read_bytes().startswith(b"\x89PNG")
    # pandas computes the plotted shares again from the Parquet files.
    rows = pd.read_parquet(tmp_path / "fault/deliveries").query(
        "published_s >= 50 and state != 'out_of_reach'"
    )
    shares = (rows.state == "missed").groupby([rows.protocol, rows.subscriber.astype(int)]).mean()
    plotted = scope["by_node"].sort_values(["protocol", "y_m", "x_m"]).missed
    assert plotted.tolist() == pytest.approx(
        (100 * shares.drop(7, level=1, errors="ignore")).tolist(), abs=0.51
    )


@pytest.mark.long
def test_the_example_job_gives_the_mean_hops_of_the_figure_psvr_9(session, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("MPLBACKEND", "agg")
    runpy.run_path(str(ROOT / "examples/hop_histogram.py"))["main"]()
    printed = re.findall(r"degree (\d+), (\w+): ([\d.]+) hops", capsys.readouterr().out)
    names = {"PSVR, all links": "PSVR", "tree": "tree"}
    with (ROOT / "docs/figures/psvr-9.csv").open() as file:
        rows = [x for x in csv.DictReader(file) if x["metric"] == "mean_hops" and x["series"] in names]
    expected = {(x["degree"], names[x["series"]]): float(x["mean"]) for x in rows}
    assert {(degree, name): float(mean) for degree, name, mean in printed} == pytest.approx(expected, abs=0.3)
    assert (tmp_path / "hop_histogram.png").read_bytes().startswith(b"\x89PNG")
