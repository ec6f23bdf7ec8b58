"""Implements `ringcast bench interpreted`: compare the interpreted engine with SimPy (deprecated).

`ringcast bench engine` has replaced this benchmark.
"""

import argparse
import sys
import time
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context

from backend._system.terminal import clear_progress, count, show_progress
from backend.research.bench.contender import make
from backend.research.bench.report import peak_mb
from backend.research.bench.workload import DEGREE, SEED, network
from engine.core.errors import ScenarioError

FLAGS = ("--nodes", "--repeat", "--memory-nodes")
CONTENDERS = {
    "ringcast, tree layer": ("beacons interpreted", 15.0),
    "SimPy, lean": ("simpy lean", 8.0),
    "SimPy, idiomatic": ("simpy idiomatic", 3.0),
    "ringcast, PSVR stack": ("psvr interpreted", 15.0),
    "ringcast, PSVR stack, digest": ("psvr interpreted digest", 15.0),
}
"""By title: the contender, and the virtual seconds that it simulates."""


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    add = parser.add_argument_group("options of the deprecated `ringcast bench interpreted`").add_argument
    add("--nodes", type=count, default=1000, help="size of the network (default: %(default)s)")
    add(
        "--repeat",
        type=count,
        default=3,
        help="runs of each contender; the best counts (default: %(default)s)",
    )
    add(
        "--memory-nodes", type=int, default=10_000, help="network size for the memory measurement; 0 skips it"
    )


def _peak_mb(nodes: int) -> float:
    """Simulate three seconds of PSVR on this many nodes, and return the peak memory of this process."""
    make("psvr interpreted", network(nodes, DEGREE, SEED)).play(3.0)
    return peak_mb()


def measure(args: argparse.Namespace) -> int:
    """Print the event rates of the interpreted engine and of SimPy, their ratios, and PSVR's peak memory.

    Raises: ScenarioError if a network has too few nodes.
    """
    for flag, nodes in (("--nodes", args.nodes), ("--memory-nodes", args.memory_nodes)):
        if nodes and nodes <= DEGREE:
            raise ScenarioError(flag, nodes, f"more than {DEGREE}, the mean degree", "too few")
    sys.stderr.write("ringcast bench interpreted is deprecated; use ringcast bench engine\n")
    peers, best_rates = network(args.nodes, DEGREE, SEED), dict.fromkeys(CONTENDERS, 0.0)
    for repetition in range(args.repeat):
        for title, (name, until) in CONTENDERS.items():
            show_progress(f"turn {repetition + 1}: {title}")
            contender = make(name, peers)
            begin = time.process_time()
            contender.play(until)
            best_rates[title] = max(best_rates[title], contender.events / (time.process_time() - begin) / 1e6)
    clear_progress()
    write, lean, idiomatic = sys.stdout.write, best_rates["SimPy, lean"], best_rates["SimPy, idiomatic"]
    write(
        f"{args.nodes} nodes, mean degree {DEGREE}; millions of events per CPU second, best of {args.repeat}\n"
    )
    write(f"{'':<40}{'M events/s':>12}{'x lean SimPy':>14}{'x idiomatic':>14}\n")
    for title, rate in best_rates.items():
        write(f"{title:<40}{rate:>12.3f}{rate / lean:>14.2f}{rate / idiomatic:>14.2f}\n")
    if args.memory_nodes:
        # A separate process keeps the memory of the runs above out of the peak.
        with ProcessPoolExecutor(1, get_context("spawn")) as pool:
            mb = pool.submit(_peak_mb, args.memory_nodes).result()
        write(f"PSVR stack on {args.memory_nodes:,} nodes: peak memory {mb:,.0f} MB\n")
    return 0
