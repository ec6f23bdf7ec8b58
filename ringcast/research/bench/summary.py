"""Implements `ringcast bench summary`: measure the CPU time, tasks and memory of a large sweep's final summary.

It summarises random results at two sizes that differ tenfold, and simulates nothing. The CPU time covers the driver's
Python and Java, which on `local[2]` includes the executor. The tasks are those of the stage that needs the most CPU time.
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

CSV = "benchmarks/summary.csv"
GROWTH = 10


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    text = "parameter combinations (default: %(default)s)"
    parser.add_argument("--points", type=count, default=10, metavar="N", help=text)
    text = "runs of each combination at the smaller size (default: %(default)s)"
    parser.add_argument("--repetitions", type=count, default=10_000, metavar="N", help=text)
    add_write_option(parser, [CSV])


def markdown(measured: list[dict[str, Any]]) -> str:
    """Return a Markdown table with a row for each measurement."""
    rows = [
        (
            f"{x['runs']:,}",
            *map(three_digits, (x["cpu_s"], x["python_s"], 1e6 * x["cpu_s"] / x["runs"])),
            str(x["tasks"]),
            *(f"{x[name] / 1e6:.0f}" for name in ("python_bytes", "java_bytes")),
        )
        for x in measured
    ]
    head = ("runs", "CPU s", "in Python", "CPU µs/run", "tasks", "Python, MB", "Java, MB")
    return machine_and_table(head, rows)


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table. Raises: MissingExtra"""
    require("spark", "bench summary")
    measured = []
    for repetitions in (args.repetitions, GROWTH * args.repetitions):
        show_progress(f"{args.points * repetitions:,} runs")
        command = [
            sys.executable,
            "-P",
            "-m",
            "spark_batch.commands.bench_summary",
            str(args.points),
            str(repetitions),
        ]
        process = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
        clear_progress()
        if process.returncode:
            return process.returncode
        measured.append(json.loads(process.stdout))
    publish_csv(markdown(measured), CSV, args.write)
    return 0
