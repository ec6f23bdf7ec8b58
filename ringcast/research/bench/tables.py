"""Implements `ringcast bench tables`: compare the CPU time and memory of the tables on Spark with a plain sweep.

It measures `ringcast.sweep_deliveries` and `ringcast.sweep_nodes`, and their join, at two sizes that differ tenfold.
Each row is a single measurement on `local[1]` with Spark's default heap, so CPU times that differ by a fifth may be equal.
The CPU time covers the driver, Java and the workers, and Java's peak memory includes the executor.
"""

import argparse
import json
import subprocess
import sys
from typing import Any

from backend.system.extras import require
from backend.system.terminal import clear_progress, count, show_progress
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import publish_csv, three_digits

CSV = "benchmarks/tables.csv"
TITLES = {"sweep": "plain sweep", "deliveries": "deliveries", "nodes": "nodes", "join": "join"}
GROWTH = 10


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    text = "runs of the smaller size, each with about 10,000 deliveries, or 40,000 in the join (default: %(default)s)"
    parser.add_argument("--runs", type=count, default=20, metavar="N", help=text)
    add_write_option(parser, [CSV])


def markdown(measured: list[dict[str, Any]]) -> str:
    """Return a Markdown table that relates each CPU time to the plain sweep, and each memory to the smaller size."""
    by_case = {(x["kind"], x["runs"]): x for x in measured}
    fewest_runs, rows = min(x["runs"] for x in measured), []
    for x in measured:
        sweep, small = by_case["sweep", x["runs"]], by_case[x["kind"], fewest_runs]
        counts = (f"{x['runs']:,}", f"{x['rows']:,}")
        times = (
            *map(three_digits, (x["cpu_s"], x["rows"] / x["cpu_s"])),
            "" if x["kind"] == "join" else f"{x['cpu_s'] / sweep['cpu_s']:.2f}",  # the join has other runs
        )
        memory = [
            f"{x[name] / 1e6:.0f}" + ("" if x is small else f" (× {x[name] / small[name]:.2f})")
            for name in ("python_bytes", "java_bytes")
        ]
        rows.append((TITLES[x["kind"]], *counts, *times, *memory))
    head = ("result", "runs", "rows", "CPU s", "rows/CPU s", "CPU : sweep", "Python, MB", "Java, MB")
    return machine_and_table(head, rows)


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table. Raises: MissingExtra"""
    require("spark", "bench tables")
    measured = []
    for runs in (args.runs, GROWTH * args.runs):
        for kind, title in TITLES.items():
            show_progress(f"{title}: {runs:,} runs")
            command = [sys.executable, "-P", "-m", "spark_batch.commands.bench_tables", kind, str(runs)]
            process = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
            clear_progress()
            if process.returncode:
                return process.returncode
            measured.append(json.loads(process.stdout))
    publish_csv(markdown(measured), CSV, args.write)
    return 0
