"""Implements `ringcast bench sweeps`: measure the CPU time of a run in five sweeps, and the compiled loop's share of it.

A run's time covers all that a sweep does for a row: validation, set-up, simulation and metrics. It leaves out Spark, and
loading or compiling the code. Runs are deterministic, so the fastest of several repetitions counts for each run.
"""

import argparse
import gc
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any, NamedTuple
from unittest.mock import patch

from backend.examples import SWEEPS_FOLDER
from backend.system.terminal import clear_progress, count, show_progress
from engine.core.errors import ProtocolBug
from engine.run.batch import play_one, results
from engine.sweeps import Sweep, load_sweep
from engine.sweeps.metrics import need_judges
from engine.sweeps.rows import Rows
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import publish, three_digits
lazy from engine.compiled.simulator import CompiledSimulator

MARK = "ringcast bench sweeps --write docs"
EXAMPLES = ("density", "subscription-changes", "psvr-fig8", "protocols-root")
_TREE = {"repeat": 16, "parent": "sticky"}
_LEASES = _TREE | {"lease_s": 4, "forget_s": 10}
BUSY: dict[str, Any] = {
    "version": 1,
    "base": {
        "version": 1,
        "topology": {"kind": "geometric", "n": 50, "mean_degree": 8},
        "protocol": {"name": "psvr"},
        "workload": {"publishers": 5, "subscribers": 8, "rate_per_s": 0.2, "start_s": 40, "churn_per_s": 0},
        "events": [{"t": 40, "do": "storm", "duration_s": 60, "link_flaps_per_s": 1e-9, "repair_s": 5}],
        "warmup_s": 40,
        "duration_s": 100,
    },
    "axes": [
        {"path": "events.0.link_flaps_per_s", "values": [1e-9, 0.1, 1]},
        {"path": "workload.churn_per_s", "values": [0, 0.1, 1]},
        {"path": "workload.rate_per_s", "values": [0.1, 0.6, 3]},
        {
            "path": "protocol",
            "values": [
                {"name": "psvr", "params": _LEASES},
                {"name": "ringps", "params": _LEASES},
                {"name": "shen", "params": _TREE},
                {"name": "flooding"},
            ],
        },
    ],
    "repetitions": 4,
    "metrics": [
        *("delivery_ratio", "bytes", "all_transmissions", "transmissions_per_delivery", "hops_per_delivery"),
        *("memory.subscriptions", "upkeep_per_s"),
    ],
}
"""A sweep with many commands: up to 15 publications, one moved subscription and one failing link a second."""
_GOLDEN = (5**0.5 - 1) / 2


class Cost(NamedTuple):
    """The CPU seconds of a run, those of them in the compiled loop, and the run's events."""

    total_s: float
    loop_s: float
    events: int


def sweeps() -> dict[str, Sweep]:
    """Return the measured sweeps by name."""
    examples = {name: load_sweep((SWEEPS_FOLDER / f"{name}.json").read_bytes()) for name in EXAMPLES}
    return examples | {"busy": load_sweep(BUSY)}


def sample(runs: int, size: int) -> list[int]:
    """Return the numbers of at most `size` runs. Unlike equal strides, the golden ratio favours no value of an axis."""
    return list(range(runs)) if size >= runs else sorted({int(k * _GOLDEN % 1 * runs) for k in range(size)})


@contextmanager
def _timed_loop() -> Iterator[list[float]]:
    """Yield a list that gets the CPU seconds of each call of the compiled loop."""
    seconds, advance = list[float](), CompiledSimulator.call_loop

    def timed(sim: CompiledSimulator, until: float, sample_until: float) -> int:
        begin = time.thread_time()
        reason = advance(sim, until, sample_until)
        seconds.append(time.thread_time() - begin)
        return reason

    with patch.object(CompiledSimulator, "call_loop", timed):
        yield seconds


def cost(sweep: Sweep, run: int) -> Cost:
    """Simulate a run of the sweep, compute its metrics, and return what that has cost."""
    read, fields = partial(results, metrics=Rows(sweep).columns, only=True), sweep.run(run)
    with _timed_loop() as loop_s:
        begin = time.thread_time()
        row = play_one(sweep.base, fields, "compiled", judged=need_judges(sweep.metrics), _read=read)
        total_s = time.thread_time() - begin
    if row["error"]:
        raise ProtocolBug(f"run {run} of a measured sweep has failed: {row['error']}")
    return Cost(total_s, sum(loop_s), row["events"])


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    names = [*EXAMPLES, "busy"]
    parser.add_argument("--only", nargs="+", choices=names, default=names, help="the sweeps (default: all)")
    parser.add_argument("--runs", type=count, default=40, help="runs of each sweep (default: %(default)s)")
    parser.add_argument(
        "--repeat", type=count, default=3, help="repetitions of each run (default: %(default)s)"
    )
    add_write_option(parser)


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table."""
    rows = []
    for name, sweep in sweeps().items():
        if name not in args.only:
            continue
        runs = sample(sweep.runs, args.runs)
        show_progress(f"{name} ")
        for run in runs:  # loads or compiles the code
            cost(sweep, run)
        gc.collect()
        gc.freeze()  # as in a sweep's workers, whose collections skip the loaded code
        try:
            costs = [min(cost(sweep, run) for _ in range(args.repeat)) for run in runs]
        finally:
            gc.unfreeze()
        total_s, loop_s, events = map(sum, zip(*costs, strict=True))
        means = (f"{events / len(runs):,.0f}", three_digits(1e3 * total_s / len(runs)))
        rows.append((name, f"{len(runs):,}", *means, f"{100 * loop_s / total_s:.0f} %"))
    clear_progress()
    publish(
        machine_and_table(("case", "runs", "events/run", "ms/run", "compiled loop"), rows), MARK, args.write
    )
    return 0
