"""Tests that the notebook opens every kind of sweep from the web UI: with no, numeric, named or zipped axes."""

from pathlib import Path
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from backend.jobs.parquet import as_parquet
from engine.run.batch import play_one
from engine.scenario.scenario import dump
from engine.sweeps import load_sweep
from engine.sweeps.rows import Rows, row_columns
from tests.notebook import play_notebook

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
    ("axes", "more", "x", "lines"),
    [
        ([], {}, None, ["delivery_ratio"]),
        ([LOSS], {}, "radio.loss", ["delivery_ratio"]),
        ([PROTOCOLS], {"compare": "protocol"}, "protocol", ["delivery_ratio"]),
        ([PROTOCOLS, LOSS], {"compare": "protocol"}, "radio.loss", ["F", "T"]),
        ([SIZES, LOSS, PROTOCOLS], {"compare": "radio.loss"}, "topology.n", ["0.0", "0.3"]),
        ([LOSS], {"metrics": ["events"]}, "radio.loss", ["events"]),
    ],
)
def test_the_notebook_plots_an_exported_sweep_with_any_kind_of_axes(
    axes: list[Any],
    more: dict[str, Any],
    x: str | None,
    lines: list[str],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    sweep = load_sweep({"version": 1, "base": BASE, "axes": axes, "repetitions": 2, **more})
    of = Rows(sweep).of
    rows = [of(run, play_one(sweep.base, sweep.run(run), "interpreted")) for run in range(sweep.runs)]
    chunk, exported = tmp_path / "chunk.parquet", tmp_path / "rows.parquet"
    pq.write_table(pa.Table.from_pylist(rows), chunk)
    exported.write_bytes(b"".join(as_parquet([chunk], row_columns(sweep), dump(sweep.plain))))
    found = play_notebook(exported, monkeypatch)
    assert found["x"] == x
    assert found["again"].digest == rows[found["row"]["run"]]["digest"]
    assert found["plot"].get_legend_handles_labels()[1] == lines
    assert found["summary"]["count"].sum() == (sweep.runs if len(axes) < 3 else sweep.runs / 2)
