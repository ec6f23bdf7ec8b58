"""Tests summaries on rows for which the correct results are known."""

import pyarrow.parquet as pq
import pytest

from backend.jobs.row_statistics import StoredRows
from engine import ENGINE_VERSION
from engine.sweeps import Plan, load_sweep
from spark_batch.driver import statistics, upload
from spark_batch.driver import summary as summaries
from spark_batch.driver.summary import Summaries
from spark_batch.executor.chunks import to_parquet, to_table
from tests.known_rows import DOCUMENT, NAMES, ROWS, SWEEP, expected
from tests.spark_batch.support import folder


def test_the_summary_has_each_metrics_worst_run_and_count_of_runs_that_never_recovered(tmp_path):
    out = folder(tmp_path, SWEEP)
    out.write_chunk(0, to_parquet(to_table(SWEEP, ROWS)))
    Summaries(None, SWEEP, out, Plan.of(20, 20, 20, 1), "known").write_final(20, 4)
    table, summary = pq.read_table(out.path / "summary.parquet").to_pylist(), out.read_summary()
    assert len(table) == 4 * len(NAMES)
    for row in table:
        point, metric = row["point"], row["metric"]
        for found in (row, summary["points"][point]["metrics"][metric]):
            assert (found["worst_run"], found["unhealed"]) == expected(point, metric), (point, metric)
            assert (found["n"], found["mean"]) == (3, 3.0)
        assert row["engine"] == summary["engine"] == ENGINE_VERSION


def test_runs_whose_storm_lasts_until_the_end_are_not_unhealed(tmp_path):
    storm = {"t": 0, "do": "storm", "link_flaps_per_s": 1, "duration_s": 2}
    axes = [{"path": "duration_s", "values": [9, 2]}, DOCUMENT["axes"][1]]
    stormy = load_sweep(
        DOCUMENT | {"base": DOCUMENT["base"] | {"events": [storm]}, "axes": axes}, checked=True
    )
    out = folder(tmp_path, stormy)
    out.write_chunk(0, to_parquet(to_table(stormy, [row | {"duration_s": None} for row in ROWS])))
    Summaries(None, stormy, out, Plan.of(20, 20, 20, 1), "storm").write_final(20, 4)
    without_spark = StoredRows(out, None, lambda path, names: pq.read_table(path, columns=names), ())
    for metric, counts in (("healed_s", [1, 1, 0, 0]), ("legitimate_s.ring", [1, 1, 1, 1])):
        assert [x["metrics"][metric]["unhealed"] for x in out.read_summary()["points"]] == counts
        columns = {"run": (0,), "error": (None,), metric: (None,)}
        assert [without_spark.worst(point, columns, metric)[1] for point in range(4)] == counts


@pytest.mark.slow
def test_a_multi_part_summary_is_correct_even_if_spark_loses_the_uploaded_rows_once(
    session, tmp_path, monkeypatch
):
    out, plan = folder(tmp_path, SWEEP), Plan.of(20, 8, 8, 1)
    for number in range(plan.chunks):  # the second one has runs of both parts
        out.write_chunk(number, to_parquet(to_table(SWEEP, ROWS[slice(*plan.chunk(number))])))
    out.write("summary.parquet/of-an-earlier-job.parquet", b"")
    monkeypatch.setattr(summaries, "MAX_POINTS", 3)
    monkeypatch.setattr(upload, "BATCH_VALUES", 9 * len(NAMES))
    monkeypatch.setattr(statistics, "DIRECT_VALUES", 0)
    uploads = []

    def lose_the_first(*arguments, **options):
        uploads.append(upload.upload(*arguments, **options))
        if len(uploads) == 1:
            for stored in session.spark.sparkContext._jsc.getPersistentRDDs().values():
                stored.unpersist(True)
        return uploads[-1]

    monkeypatch.setattr(statistics, "upload", lose_the_first)
    Summaries(session, SWEEP, out, plan, "parts").write_final(20, 4)
    assert len(uploads) == 3
    table, summary = pq.read_table(out.path / "summary.parquet").to_pylist(), out.read_summary()
    found = [(r["point"], r["metric"], r["n"], r["mean"], r["worst_run"], r["unhealed"]) for r in table]
    assert found == [(point, name, 3, 3.0, *expected(point, name)) for point in range(4) for name in NAMES]
    assert ([point["point"] for point in summary["points"]], summary["truncated"]) == ([0, 1, 2], True)
