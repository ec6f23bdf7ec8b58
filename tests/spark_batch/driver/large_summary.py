"""Summarises a sweep of made-up rows that is large enough for several tasks, and checks the result with NumPy."""

import json
import sys

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.student_t import t95
from spark_batch.driver import statistics
from spark_batch.driver.summary import Summaries
from spark_batch.executor.chunks import FAILED, arrow_schema, to_parquet
from spark_batch.spark.session import connect

METRICS = ("delivery_ratio", "delay_s", "hops", "bytes")


def sweep_of(points, repetitions, *other_axes):
    base = {"version": 1, "topology": {"kind": "ring", "n": 6}, "protocol": {"name": "psvr"}, "duration_s": 4}
    axes = [{"path": "topology.n", "values": list(range(5, 5 + points))}, *other_axes]
    fields = {"axes": axes, "compare": "topology.n", "repetitions": repetitions, "metrics": list(METRICS)}
    return load_sweep({"version": 1, "base": base, **fields})


def values_of(sweep):
    """Return each metric's values by point and repetition: ties, a wide range, a constant, and a tiny variance.

    NaN marks a missing value. Point 0 has no `delay_s`, and a single value of `bytes`.
    """
    random, shape = np.random.default_rng(1), (sweep.points, sweep.repetitions)
    columns = (
        random.integers(0, 4, shape) / 3,
        random.lognormal(0, 3, shape),
        np.full(shape, 0.1),
        random.normal(1e6, 1, shape),
    )
    values = {
        name: np.where(random.random(shape) < 0.1, np.nan, x)
        for name, x in zip(METRICS, columns, strict=True)
    }
    values["delay_s"][0] = values["bytes"][0] = np.nan
    values["bytes"][0, -1] = 7.0
    return values


def table_of(sweep, values):
    run = np.arange(sweep.runs)
    point, repetition = divmod(run, sweep.repetitions)
    known = {"run": run, "point": point, "seed": repetition + 1, "topology.n": point + 5}
    known |= {name: pa.array(x.ravel(), from_pandas=True) for name, x in values.items()}
    schema = arrow_schema(sweep).with_metadata({FAILED: "0"})
    return pa.table([known.get(x.name, pa.nulls(len(run), x.type)) for x in schema], schema=schema)


def plan_of(sweep):
    return Plan.of(sweep.runs, 3_000, 3_000, 1)


def summarise(session, sweep, values, path, tag="large"):
    """Return the rows of summary.parquet, and summary.json."""
    out, plan, table = Folder(path), plan_of(sweep), table_of(sweep, values)
    out.claim(sweep)
    for number in range(plan.chunks):
        out.write_chunk(number, to_parquet(table[slice(*plan.chunk(number))], out.origin))
    Summaries(session, sweep, out, plan, tag).write_final(sweep.runs, 0)
    return pq.read_table(out.path / "summary.parquet").to_pylist(), json.loads(out.read("summary.json"))


def roughly(expected):
    return {
        k: pytest.approx(x, rel=1e-9, abs=1e-12) if isinstance(x, float) else x for k, x in expected.items()
    }


def interval(x):
    half = t95(len(x) - 1) * x.std(ddof=1) / np.sqrt(len(x)) if len(x) > 1 else None
    low, high = (None, None) if half is None else (x.mean() - half, x.mean() + half)
    return {"n": len(x), "mean": x.mean() if len(x) else None, "ci95_low": low, "ci95_high": high}


def check(session, points, repetitions, path, tag="large"):
    sweep = sweep_of(points, repetitions)
    values = values_of(sweep)
    rows, summary = summarise(session, sweep, values, path, tag)
    assert [(r["point"], r["metric"]) for r in rows] == [(p, m) for p in range(points) for m in METRICS]
    for row in rows:
        of_point = values[row["metric"]][row["point"]]
        (kept,) = np.nonzero(~np.isnan(of_point))
        x, runs = of_point[kept], row["point"] * repetitions + kept
        moments = interval(x) | {"sd": x.std(ddof=1) if len(x) > 1 else None}
        assert {name: row[name] for name in moments} == roughly(moments)
        quantiles = pytest.approx(np.percentile(x, range(101)), rel=1e-9) if len(x) >= 5 else None
        assert (row["q"], row["topology.n"]) == (quantiles, row["point"] + 5)
        found = [row[name] for name in ("min", "max", "worst_run", "median_run")]
        if len(x):
            worst = x.argmin() if row["metric"] == "delivery_ratio" else x.argmax()
            assert found[:3] == [x.min(), x.max(), runs[worst]]
            # The two middle values are equally close to the median, except for rounding.
            middle = np.sort(x)[[(len(x) - 1) // 2, len(x) // 2]]
            assert found[3] in [runs[x == value][0] for value in middle]
        else:
            assert found == [None] * 4
    pairs = [
        {"point_a": a, "point_b": b, "metric": name, **interval(x[~np.isnan(x)])}
        for a in range(points)
        for b in range(a + 1, points)
        for name in METRICS
        if not np.isnan(x := values[name][b] - values[name][a]).all()
    ]
    assert summary["differences"] == [roughly(pair) for pair in pairs]


if __name__ == "__main__":  # with a master and a folder; the rows fill several batches and groups
    statistics.DIRECT_VALUES = 0
    started = connect(sys.argv[1])
    try:
        check(started, 3, 35_000, sys.argv[2])
    finally:
        started.stop()
