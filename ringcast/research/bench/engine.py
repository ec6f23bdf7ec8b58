"""Implements `ringcast bench engine`: compare the speed of both engines, SimPy and C++ on the same networks.

Every contender has its own process. They simulate short time slices in turn, and the best slice of each counts (see
`ringcast.research.bench.race`). Times are CPU times, except for start-up and threads, where the waiting time matters.
The benchmark fails if the contenders differ in their results, or by more than 1 % in their numbers of events. Python's
garbage collector hardly runs during the best slice, which slightly favours SimPy and the interpreted engine.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from importlib.resources import as_file, files
from pathlib import Path

from backend.system.outputs import examine_folder
from backend.system.terminal import clear_progress, show_progress
from engine.run.batch import run_batch
from ringcast.research.bench.engine_report import LONG_NODES, Measured, Start, markdown, write
from ringcast.research.bench.harness import add_write_option
from ringcast.research.bench.race import Child, OnProgress, Result, race
from ringcast.research.bench.report import PAGE, machine
from ringcast.research.bench.workload import DEGREE, SEED, network

BEACONS = ("beacons compiled", "beacons interpreted", "beacons plain", "simpy lean", "simpy idiomatic")
CPP = "C++"
PSVR = ("psvr compiled", "psvr interpreted", "psvr compiled digest", "psvr interpreted digest")


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    add_write_option(parser, [PAGE, "images/performance.svg"])
    parser.add_argument(
        "--quick",
        action="store_true",
        help="100 nodes and very short slices, for tests",
    )


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the tables."""
    if args.write:
        examine_folder(Path(args.write) / "images", "performance.svg")
        (Path(args.write) / "images").mkdir(parents=True, exist_ok=True)
    measured = run(quick=args.quick, on_progress=show_progress)
    clear_progress()
    sys.stdout.write(markdown(measured))
    if args.write:
        for path in write(measured, Path(args.write)):
            sys.stdout.write(f"written: {path}\n")
    return 0


def run(*, quick: bool, on_progress: OnProgress) -> Measured:
    """Measure each simulator's event rate, the slowdown of a long run, start-up times, and the gain from two threads."""
    sizes: Sequence[int] = (100,) if quick else (100, 1000, 10_000)
    # Each simulator is timed in this many time slices, each of about `cpu_s` CPU seconds.
    slices, cpu_s = (2, 0.02) if quick else (25, 0.2)
    results: list[Result] = []
    with tempfile.TemporaryDirectory() as folder:
        cpp_program = compile_cpp(Path(folder))
        external_commands = {} if cpp_program is None else {CPP: [str(cpp_program)]}
        for name in (BEACONS[0], PSVR[0]):  # compiles them before the races
            peers = network(sizes[0], DEGREE, SEED)
            race([name], peers, programs={}, slices=1, cpu_s=cpu_s, on_progress=on_progress)
        for n in sizes:
            peers = network(n, DEGREE, SEED)
            # One race compares the simulators on the beacon workload, and another compares the engines on all of PSVR.
            for names in ((*BEACONS, *external_commands), PSVR):
                results += race(
                    names,
                    peers,
                    programs=external_commands,
                    slices=slices,
                    cpu_s=cpu_s,
                    on_progress=on_progress,
                )
    return Measured(
        machine=machine(),
        results=results,
        cpp=cpp_program is not None,
        growth=growth(10**6 if quick else 10**8, on_progress),
        starts=starts("beacons" if quick else "psvr", 1 if quick else 3, on_progress),
        threads=threads(2 if quick else 96, 1 if quick else 5, on_progress),
    )


def compile_cpp(folder: Path) -> Path | None:
    """Compile the C++ contender into this folder, and return its path, or None without a working g++."""
    compiler = shutil.which("g++")
    if compiler is None:
        return None
    program = folder / "beacons"
    with as_file(files("ringcast.research.bench") / "beacons.cpp") as source:
        done = subprocess.run(
            [compiler, "-O2", "-o", program, source], stderr=subprocess.DEVNULL, check=False
        )
    return program if done.returncode == 0 else None


def growth(max_events: int, on_progress: OnProgress) -> list[tuple[int, float]]:
    """Measure whether a long run of PSVR slows down.

    Returns a row for each power of ten: (events so far, CPU ns per event in the best slice since the previous row).
    """
    child = Child("psvr compiled", network(LONG_NODES, DEGREE, SEED))
    rows: list[tuple[int, float]] = []
    try:
        target_events, best_ns = 10**5, float("inf")
        while target_events <= max_events:
            on_progress(f"a long run: {child.events:,} events")
            # The first targets are small, so shorter slices of virtual time avoid overshooting them by far.
            events, cpu_s, _ = child.play(1.0 if target_events <= 10**6 else 10.0)
            best_ns = min(best_ns, cpu_s / events * 1e9)
            if child.events >= target_events:
                rows.append((target_events, best_ns))
                target_events, best_ns = 10 * target_events, float("inf")
    finally:
        child.close()
    return rows


START = """
import sys, time
from ringcast.research.bench.contender import make
from ringcast.research.bench.report import peak_mb
from ringcast.research.bench.workload import network
make(sys.argv[1], network(100, 8, 1)).play(1.0)
print(time.process_time(), peak_mb())
"""


def starts(workload: str, repeat: int, on_progress: OnProgress) -> list[Start]:
    """Time the start-up of the interpreted engine, and of the compiled engine with a cold and a warm cache.

    The fastest of `repeat` measurements counts.
    """
    fastest: list[Start] = []
    for repetition in range(repeat):
        # The cache starts empty. The cold start fills it for the warm start that follows.
        with tempfile.TemporaryDirectory() as cache:
            latest = []
            for name, kind in (
                ("interpreted", "interpreted"),
                ("compiled, cold", "compiled"),
                ("compiled, warm", "compiled"),
            ):
                on_progress(f"start {repetition + 1} of {repeat}: {name}")
                begin = time.perf_counter()
                process = subprocess.run(
                    [sys.executable, "-P", "-c", START, f"{workload} {kind}"],
                    env={**os.environ, "RINGCAST_CACHE": cache},
                    stdout=subprocess.PIPE,
                    text=True,
                    check=True,
                )
                # The script `START` prints its CPU seconds and its peak memory in MB.
                cpu_s, peak_memory_mb = map(float, process.stdout.split())
                latest.append(Start(name, time.perf_counter() - begin, cpu_s, peak_memory_mb))
        # For each of the three cases, keep the faster of the best start so far and the latest start.
        fastest = [min(pair, key=lambda s: s.seconds) for pair in zip(fastest or latest, latest, strict=True)]
    return fastest


def threads(runs: int, repeat: int, on_progress: OnProgress) -> tuple[float, float]:
    """Return the seconds that a batch of `runs` runs takes on one thread and on two.

    Of `repeat` pairs, the pair with the median ratio counts: the fastest times would mostly show the machine's other load.
    Raises RuntimeError if a run has no digest, or if the digests differ between batches.
    """
    base = {
        "version": 1,
        "topology": {"kind": "gnp", "n": LONG_NODES, "mean_degree": DEGREE, "allow_disconnected": True},
        "protocol": {"name": "psvr"},
        "duration_s": 30,
    }
    seeds = [{"seed": seed} for seed in range(1, runs + 1)]
    run_batch(base, seeds[:1])  # compiles
    pairs, digests = [], []
    for repetition in range(repeat):
        pair = []
        for thread_count in (1, 2):
            on_progress(
                f"batch {repetition + 1} of {repeat} on {thread_count} thread{'s' * (thread_count - 1)}"
            )
            begin = time.perf_counter()
            columns = run_batch(base, seeds, threads=thread_count)
            pair.append(time.perf_counter() - begin)
            digests.append(columns["digest"])
        pairs.append((pair[0], pair[1]))
    if None in digests[0] or any(row != digests[0] for row in digests):
        raise RuntimeError(f"the results of a batch depend on the number of threads: {digests}")
    return sorted(pairs, key=lambda pair: pair[0] / pair[1])[repeat // 2]
