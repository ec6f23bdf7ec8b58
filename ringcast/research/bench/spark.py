"""Implements `ringcast bench spark`: compare the speed of sweeps on Spark with a plain pool of two processes.

It measures runs of the compiled engine and of the static kernels. Spark has its own process, as in the server.
"""

import argparse
import json
import subprocess
import sys
from statistics import median
from typing import Any

from backend.system.extras import require
from backend.system.terminal import clear_progress, count, show_progress
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import publish, three_digits

MARK = "ringcast bench spark --write docs"
TITLES = {"compiled": "compiled engine", "routes": "static kernels"}


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--runs", type=count, default=100_000, metavar="N", help="runs of each kind (default: %(default)s)"
    )
    parser.add_argument("--quick", action="store_true", help="400 runs in two slices, for tests")
    add_write_option(parser)


def markdown(slices: list[dict[str, Any]]) -> str:
    """Return a Markdown table that compares the throughput of Spark and of a process pool, for each kind of run.

    Each of `slices` has a kind, a number of runs, and the seconds that these runs took on Spark and on the pool.
    """
    rows = []
    for kind, title in TITLES.items():
        of_kind = [s for s in slices if s["kind"] == kind]
        if not of_kind:
            continue
        runs, spark_s, pool_s = (sum(s[name] for s in of_kind) for name in ("runs", "spark", "pool"))
        median_percent = 100 * median(s["pool"] / s["spark"] for s in of_kind)
        share = f"**{100 * pool_s / spark_s:.0f} %**"
        rate_cells = [
            three_digits(runs / pool_s),
            three_digits(runs / spark_s),
            share,
            f"{median_percent:.0f} %",
        ]
        # The pool has two processes, so the milliseconds per run are 2 × 1000 × its seconds, divided by the runs.
        rows.append((title, f"{runs:,}", three_digits(2e3 * pool_s / runs), *rate_cells))
    head = ("engine", "runs", "ms/run", "pool, runs/s", "Spark, runs/s", "Spark : pool", "median slice")
    return machine_and_table(head, rows)


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table. Raises: MissingExtra"""
    require("spark", "bench spark")
    size = ["--runs", "400", "--slices", "2"] if args.quick else ["--runs", str(args.runs)]
    command = [sys.executable, "-P", "-m", "spark_batch", "bench", *size]
    slices: list[dict[str, Any]] = []
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        # The process prints a line of JSON with the times of each slice (a share of the runs) that it has finished.
        for line in process.stdout:
            slices.append(json.loads(line))
            latest = slices[-1]
            times = f"Spark {latest['spark']:.1f} s, pool {latest['pool']:.1f} s"
            show_progress(f"{TITLES[latest['kind']]}: slice {len(slices)}, {times}")
    clear_progress()
    if process.returncode:
        return process.returncode
    publish(markdown(slices), MARK, args.write)
    return 0
