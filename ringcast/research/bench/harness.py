"""Provides what the benchmarks share: the option --write, the text of a result, and processes to measure in."""

import gc
from argparse import ArgumentParser
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context

from backend.system.outputs import output_folder
from ringcast.research.bench.report import PAGE, machine, table


def add_write_option(parser: ArgumentParser, files: Sequence[str] = (PAGE,)) -> None:
    """Add the option --write, whose value is the folder for `report.publish`, in which these files must be writable."""
    parser.add_argument(
        "--write",
        type=lambda text: text and str(output_folder(text, *files)),
        metavar="DIR",
        help="also write the results into " + ", ".join(f"DIR/{file}" for file in files),
    )


def machine_and_table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return a Markdown table below a line that describes this machine."""
    return f"Machine: {machine()}.\n\n{table(head, rows)}\n"


def fresh_processes() -> ProcessPoolExecutor:
    """Return an executor that makes each call in a new process, so that every call has its own peak memory."""
    return ProcessPoolExecutor(
        1, get_context("spawn"), gc.set_threshold, gc.get_threshold(), max_tasks_per_child=1
    )
