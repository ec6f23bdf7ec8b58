"""Benchmarks Spark against a plain pool of two processes, and prints a line of JSON for each slice of the runs.

Both simulate the same runs, in turn. The pool discards the rows. Spark works as in a sweep: it simulates in waves, and
the driver writes the rows. Both load all code before the clock starts.
"""

import json
import shutil
import sys
import tempfile
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator
from multiprocessing import get_context
from multiprocessing.pool import Pool
from pathlib import Path
from typing import Any

from engine.sweeps import Folder, Plan, Sweep, load_sweep
from spark_batch.driver.calibration import CHUNK_S, calibrate
from spark_batch.driver.progress import ChunkCounter
from spark_batch.driver.waves import Waves
from spark_batch.executor.play import Player
from spark_batch.executor.worker_state import load_code, parse_sweep
from spark_batch.spark.session import Session, connect

PROCESSES = 2
SLICES = 10
Chunk = tuple[int, int, int]
"""The number of a chunk, its first run, and the end of its runs (exclusive)."""


def add_options(parser: ArgumentParser) -> None:
    """Add the options of the `bench` command to the parser."""
    parser.add_argument(
        "--runs", type=int, default=100_000, help="runs of each kind, at least (default: %(default)s)"
    )
    parser.add_argument(
        "--slices", type=int, default=SLICES, help="turns of each kind (default: %(default)s)"
    )


def documents(runs: int) -> dict[str, dict[str, Any]]:
    """Return the two benchmark sweeps by method, each with at least `runs` runs.

    "compiled" simulates small scenarios of a few milliseconds with one publication. "routes" computes the routes of
    publications in legitimate networks.
    """
    subscriptions = [{"t": 0.5, "do": "subscribe", "node": str(v), "channel": "c"} for v in (2, 5, 8)]
    base = {
        "version": 1,
        "topology": {"kind": "gnp", "n": 10, "mean_degree": 4},
        "protocol": {"name": "psvr"},
        "events": [*subscriptions, {"t": 9.0, "do": "publish", "node": "1", "channel": "c"}],
        "duration_s": 10.0,
    }
    publications = [{"t": 9.0, "do": "publish", "node": str(v), "channel": "c"} for v in range(10, 20)]
    large = {
        **base,
        "topology": {"kind": "gnp", "n": 50, "mean_degree": 8},
        "events": subscriptions + publications,
    }
    # Each sweep has two points, so it needs half of `runs` as repetitions, rounded up.
    common = {"version": 1, "repetitions": -(-runs // 2)}
    return {
        "compiled": {
            **common,
            "base": base,
            "axes": [{"path": "topology.mean_degree", "values": [4, 5]}],
            "method": "compiled",
        },
        "routes": {
            **common,
            "base": large,
            "axes": [{"path": "topology.mean_degree", "values": [8, 10]}],
            "method": "routes",
        },
    }


def play(document: str, first: int, end: int) -> int:
    """Simulate the runs `first` to `end` - 1 in a process of the pool. Return the number of failed runs."""
    player = Player(load_code(parse_sweep(document)))
    return sum(player.row(run)["error"] is not None for run in range(first, end))


def _play_on_pool(pool: Pool, document: str, chunks: list[Chunk]) -> int:
    """Simulate the chunks in the process pool, and return the number of failed runs."""
    return sum(pool.starmap(play, [(document, first, end) for _, first, end in chunks], chunksize=1))


def _play_on_spark(waves: Waves, counter: ChunkCounter, chunks: list[Chunk]) -> int:
    """Simulate the chunks on Spark, store them, and return the number of failed runs."""
    failed_before = counter.failed
    waves.play((number for number, _, _ in chunks), counter.store)
    return counter.failed - failed_before


def slices(plan: Plan, count: int) -> Iterator[list[Chunk]]:
    """Yield the chunks of the plan in up to `count` slices of about equal size."""
    for k in range(count):
        numbers = range(plan.chunks * k // count, plan.chunks * (k + 1) // count)
        if chunks := [(number, *plan.chunk(number)) for number in numbers]:
            yield chunks


def race(session: Session, pool: Pool, kind: str, sweep: Sweep, count: int) -> None:
    """Time each of `count` slices of the sweep on the pool and on Spark, in alternating order, and print the times."""
    run_s = calibrate(sweep).mean
    slice_s = sweep.runs * run_s / count / PROCESSES
    # Choose the runs in a chunk so that each process gets a whole number of chunks in each slice.
    size = max(1, round(min(CHUNK_S, slice_s / 2) / run_s))
    size = -(-sweep.runs // (PROCESSES * count * max(1, round(sweep.runs / (PROCESSES * count * size)))))
    plan, document = Plan.of(sweep.runs, size, size, 1), json.dumps(sweep.plain)
    result_path = Path(tempfile.mkdtemp(prefix="ringcast-bench-"))
    Folder(result_path).claim(sweep)
    # `waves` runs chunks as Spark jobs, and `counter` writes the resulting rows into the folder.
    waves, counter = Waves(session, sweep, plan, "bench", None), ChunkCounter(Folder(result_path), plan)
    # Simulate a few runs on both sides first, so that loading code is not timed.
    warm_up = Plan.of(min(sweep.runs, 4 * PROCESSES), 4, 4, PROCESSES)
    _play_on_pool(pool, document, [(k, *warm_up.chunk(k)) for k in range(PROCESSES)])
    Waves(session, sweep, warm_up, "bench", None).play(range(PROCESSES), lambda number, data: None)
    try:
        for k, chunks in enumerate(slices(plan, count)):
            seconds = {}
            for name in ("pool", "spark") if k % 2 else ("spark", "pool"):
                begin = time.perf_counter()
                failed = (
                    _play_on_pool(pool, document, chunks)
                    if name == "pool"
                    else _play_on_spark(waves, counter, chunks)
                )
                seconds[name] = time.perf_counter() - begin
                if failed:
                    raise RuntimeError(f"{failed} runs of the benchmark failed")
            runs = sum(end - first for _, first, end in chunks)
            line = {"kind": kind, "runs": runs, "chunks": len(chunks), **seconds}
            sys.stdout.write(json.dumps(line) + "\n")
            sys.stdout.flush()
    finally:
        shutil.rmtree(result_path, ignore_errors=True)


def run(args: Namespace) -> int:
    """Run the benchmark."""
    session = connect(f"local[{PROCESSES}]")
    try:
        with get_context("spawn").Pool(PROCESSES) as pool:
            for kind, document in documents(args.runs).items():
                race(session, pool, kind, load_sweep(document), args.slices)
    finally:
        session.stop()
    return 0
