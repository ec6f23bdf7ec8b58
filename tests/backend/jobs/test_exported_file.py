"""Tests that `read_sweep` opens every kind of sweep from the web UI: with no, numeric, named or zipped axes."""

from pathlib import Path
from typing import Any

import pyarrow as pa
import pytest

from backend.jobs.parquet import as_parquet
from engine.run.batch import play_one
from engine.scenario.scenario import dump
from engine.sweeps import load_sweep
from engine.sweeps.rows import Rows, row_columns
from ringcast import read_sweep
from tests.spark_batch.support import unequal_reach

BASE = {
    "version": 1,
    "topology": {"kind": "gnp", "n": 6, "mean_degree": 3},
    "protocol": {"name": "flooding"},
    "workload": {"publishers": 1, "subscribers": 2, "rate_per_s": 1, "start_s": 5},
    "duration_s": 9,
}
LOSS = {"path": "radio.loss", "values": [0, 0.3]}
PROTOCOLS = {
    "path": "protocol",
    "values": [{"name": "flooding"}, {"name": "single-tree"}],
    "labels": ["F", "T"],
}
SIZES = {
    "zip": [{"path": "topology.n", "values": [6, 8]}, {"path": "topology.mean_degree", "values": [3, 4]}]
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("axes", "more", "pairs"),
    [
        ([], {}, 0),
        ([LOSS], {}, 0),
        ([PROTOCOLS], {"compare": "protocol"}, 1),
        ([PROTOCOLS, LOSS], {"compare": "protocol"}, 2),
        ([SIZES, LOSS, PROTOCOLS], {"compare": "radio.loss"}, 4),
        ([SIZES, LOSS], {"compare": "topology.mean_degree"}, 2),
        ([LOSS | {"values": [0]}], {"compare": "radio.loss"}, 0),
        ([LOSS], {"metrics": ["events"]}, 0),
    ],
)
@unequal_reach
def test_an_exported_sweep_with_any_axes_yields_its_statistics_and_can_reproduce_a_run(
    axes: list[Any], more: dict[str, Any], pairs: int, tmp_path: Path
) -> None:
    sweep = load_sweep({"version": 1, "base": BASE, "axes": axes, "repetitions": 2, **more})
    of = Rows(sweep).of
    rows = [of(run, play_one(sweep.base, sweep.run(run), "interpreted")) for run in range(sweep.runs)]
    chunk, exported = pa.Table.from_pylist(rows), tmp_path / "rows.parquet"
    exported.write_bytes(b"".join(as_parquet([chunk], row_columns(sweep), {"sweep": dump(sweep.plain)})))
    found, metric = read_sweep(exported), sweep.metrics[0]
    assert found.reproduce(1).digest == rows[1]["digest"]
    means = [(a[metric] + b[metric]) / 2 for a, b in zip(rows[::2], rows[1::2], strict=True)]
    assert found.summary[found.summary["metric"] == metric]["mean"].tolist() == pytest.approx(means)
    if "compare" in more:
        differences = found.differences[found.differences["metric"] == metric]
        assert len(differences) == pairs
        for pair in differences.itertuples():
            assert pair.mean == pytest.approx(means[pair.point_b] - means[pair.point_a])
