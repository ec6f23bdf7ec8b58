"""Provides small sweeps for tests, and their expected rows from a plain loop without Spark."""

import math
import os
import statistics
import subprocess
import sys
from pathlib import Path
from typing import Any

import pyarrow.parquet as pq
import pytest

from engine.sweeps import Folder, Sweep, load_sweep
from engine.sweeps.student_t import t95
from spark_batch.executor.chunks import arrow_schema
from spark_batch.executor.play import Player

BASE: dict[str, Any] = {
    "version": 1,
    "topology": {"kind": "gnp", "n": 12, "mean_degree": 4},
    "protocol": {"name": "psvr", "params": {"lease_s": 3.0, "forget_s": 8.0}},
    "duration_s": 30.0,
    "events": [
        {"t": 1.0, "do": "subscribe", "node": "2", "channel": "news"},
        {"t": 1.0, "do": "subscribe", "node": "7", "channel": "news"},
        {"t": 14.0, "do": "fail-node", "node": "5"},
        {"t": 25.0, "do": "publish", "node": "0", "channel": "news"},
    ],
}
ends_too_soon = pytest.mark.filterwarnings(
    "ignore:.*(To measure that fault alone|s is not final, because):UserWarning"
)
"""Some runs of BASE have their fault during the start-up, or end before their healing time is final."""
rows_without_format = pytest.mark.filterwarnings("ignore:This sweep uses an old definition:UserWarning")
"""Rows that a test writes without a format count as rows of the first format."""
unequal_reach = pytest.mark.filterwarnings("ignore:.*look better than they are:UserWarning")
"""Marks a test whose compared values reach very different shares of the subscribers, which is not its subject."""


def sweep(**more: Any) -> Sweep:
    """Return a sweep of 48 runs: two densities, two sizes, two loss rates and six seeds. `more` replaces its fields.

    The higher density is impossible on the smaller network, so 12 runs fail.
    """
    axes = [
        {"path": "topology.mean_degree", "values": [4, 13]},
        {"path": "topology.n", "values": [12, 16]},
        {"path": "radio.loss", "from": 0.0, "to": 0.2, "count": 2},
    ]
    document = {
        "version": 1,
        "name": "small",
        "base": BASE,
        "axes": axes,
        "repetitions": 6,
        "compare": "radio.loss",
        "method": "compiled",  # with `auto`, the rows' column `method` would depend on the cache
    }
    return load_sweep({**document, **more})


def folder(path: Path, of: Sweep) -> Folder:
    """Create a result folder at `path` for the sweep `of`."""
    made = Folder(path)
    made.claim(of)
    return made


def command(out: Folder) -> list[str]:
    """Return the command line that runs a folder's sweep into that folder."""
    document = str(out.path / "sweep.json")
    return [sys.executable, "-m", "spark_batch", "sweep", document, "--out", str(out.path)]


def ringcast(*words: str, text: str | None = None, **env: str) -> subprocess.CompletedProcess[str]:
    """Run the `ringcast` command with these arguments, `text` on standard input, and more environment variables."""
    command = [sys.executable, "-m", "ringcast", *words]
    return subprocess.run(
        command, check=False, input=text, capture_output=True, text=True, env=os.environ | env, timeout=600
    )


def plain_loop(of: Sweep) -> list[dict[str, Any]]:
    """Simulate all runs of the sweep one after the other without Spark, and return their rows."""
    player = Player(of)
    return [player.row(run) for run in range(of.runs)]


def rows(of: Folder) -> list[dict[str, Any]]:
    """All rows in the folder, by run."""
    found: list[dict[str, Any]] = []
    for number in of.chunks():
        table = pq.read_table(of.chunk(number), partitioning=None)
        assert table.schema.equals(arrow_schema(of.sweep()))
        found += table.to_pylist()
    return sorted(found, key=lambda row: int(row["run"]))


def aws_variables(endpoint: str, key: str, secret: str) -> dict[str, str]:
    """All that an S3 client needs, so that it asks no other host and reads no file of the user."""
    return {
        "AWS_ENDPOINT_URL_S3": endpoint,
        "AWS_REGION": "us-east-1",
        "AWS_ACCESS_KEY_ID": key,
        "AWS_SECRET_ACCESS_KEY": secret,
        "AWS_SESSION_TOKEN": "",
        "AWS_EC2_METADATA_DISABLED": "true",
        "no_proxy": "*",
        "AWS_CONFIG_FILE": os.devnull,
        "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
    }


def check_summary(out: Folder, loop: list[dict[str, Any]]) -> None:
    """Check the summary of `sweep()` in `out` against statistics that Python computes from the rows in `loop`."""
    summary = out.read_summary()
    assert summary is not None
    assert (summary["runs_done"], summary["runs_failed"], summary["truncated"]) == (48, 12, False)
    assert [p["point"] for p in summary["points"]] == list(range(8))
    assert summary["points"][1]["values"] == {"topology.mean_degree": 4, "topology.n": 12, "radio.loss": 0.2}
    for p in summary["points"]:
        of_point = [row for row in loop if row["point"] == p["point"]]
        for name, got in p["metrics"].items():
            values = {row["run"]: row[name] for row in of_point if row[name] is not None}
            assert got["n"] == len(values)
            if len(values) < 2:
                continue
            mean, sd = statistics.fmean(values.values()), statistics.stdev(values.values())
            wide = t95(len(values) - 1) * sd / math.sqrt(len(values))
            assert [got["mean"], got["sd"]] == pytest.approx([mean, sd], abs=1e-9)
            assert [got["ci95_low"], got["ci95_high"]] == pytest.approx([mean - wide, mean + wide], abs=1e-6)
            assert (got["min"], got["max"]) == (min(values.values()), max(values.values()))
            median = statistics.median(values.values())
            assert got["q"][50] == pytest.approx(median, rel=1e-5) if len(values) >= 5 else got["q"] is None
            nearest = min(values, key=lambda run: (abs(values[run] - median), run))
            assert got["median_run"] == nearest
            bad = {run: -x if name == "delivery_ratio" else x for run, x in values.items()}
            if name.startswith("stabilised"):
                bad |= {row["run"]: math.inf for row in of_point if row[name] is None and not row["error"]}
            assert got["worst_run"] == max(bad, key=lambda run: (bad[run], -run))
    pairs = {(d["point_a"], d["point_b"]) for d in summary["differences"]}
    assert pairs == {(0, 1), (2, 3), (6, 7)}
    d = next(d for d in summary["differences"] if (d["point_a"], d["metric"]) == (2, "all_transmissions"))
    off = [loop[run + 6]["all_transmissions"] - loop[run]["all_transmissions"] for run in range(12, 18)]
    assert (d["n"], d["mean"]) == (6, pytest.approx(statistics.fmean(off)))
    wide = t95(5) * statistics.stdev(off) / math.sqrt(6)
    assert d["ci95_high"] - d["mean"] == pytest.approx(wide, rel=1e-6)
    table = pq.read_table(out.path / "summary.parquet").to_pylist()
    assert len(table) == sum(len(p["metrics"]) for p in summary["points"])
    assert {"point", "topology.n", "metric", "n", "mean", "sd", "q", "worst_run"} <= table[0].keys()
