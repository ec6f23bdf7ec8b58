"""Implements `ringcast bench growth`: measure how CPU time, messages and events grow with the size of the network.

Each protocol runs on a small network and on one with ten times the nodes at equal density, interpreted and with its judges.
For the small network the mean of several seeds counts, because a single run is too short to measure. The columns marked
× divide the large network's value by the small network's. The counts are exact, but the times may be off by more than 50 %.
"""

import argparse
import time
from statistics import fmean
from typing import Any, NamedTuple

from backend.system.terminal import clear_progress, count, show_progress
from engine.registry import BUILT_IN
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import publish_csv, three_digits

CSV = "benchmarks/growth.csv"
FACTOR, SEEDS, FEWEST_NODES = 10, 3, 10
PROTOCOLS = [name for name, spec in BUILT_IN.items() if spec.services]


class Cost(NamedTuple):
    """The messages, events and CPU time of a run."""

    messages: float
    events: float
    cpu_s: float


def document(protocol: str, nodes: int, seed: int) -> dict[str, Any]:
    """Return a scenario in which a fifth of the nodes subscribe, four publish, and one fails for a while."""
    return {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "geometric", "n": nodes, "mean_degree": 8, "side_m": 100},
        "protocol": {"name": protocol},
        "protocol_defaults": "declared",
        "workload": {
            "publishers": 4,
            "subscribers": nodes // 5,
            "subscribe_s": 10,
            "rate_per_s": 0.5,
            "start_s": 15,
        },
        "events": [{"t": 20, "do": "fail-node", "node": "3"}, {"t": 24, "do": "restore-node", "node": "3"}],
        "duration_s": 30,
    }


def cost(protocol: str, nodes: int, seed: int = 1) -> Cost:
    """Set up and simulate one run, and return its cost."""
    begin = time.process_time()
    run = Run(load_scenario(document(protocol, nodes, seed)), trace="none")
    run.advance(run.scenario.duration_s)
    return Cost(sum(run.counts.values()), run.events, time.process_time() - begin)


def row(protocol: str, nodes: int) -> list[str]:
    """Measure a protocol, and return its table row: the growth of each cost, and µs per event in both networks."""
    cost(protocol, FEWEST_NODES)  # the first run loads code
    runs = [cost(protocol, nodes, seed) for seed in range(1, SEEDS + 1)]
    # `small` holds the mean of each cost over the seeds. The network with `FACTOR` times the nodes runs only once.
    small, large = Cost(*map(fmean, zip(*runs, strict=True))), cost(protocol, FACTOR * nodes)
    growth = [after / before for before, after in zip(small, large, strict=True)]
    return [protocol, *map(three_digits, [*growth, *(1e6 * c.cpu_s / c.events for c in (small, large))])]


def small_size(text: str) -> int:
    """Parse the value of --nodes, which must be at least `FEWEST_NODES`."""
    if (nodes := count(text)) < FEWEST_NODES:
        raise argparse.ArgumentTypeError(f"{text} nodes are too few: take at least {FEWEST_NODES}")
    return nodes


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("--nodes", type=small_size, default=20, help="size of the small network (default 20)")
    parser.add_argument(
        "--protocols", nargs="+", choices=PROTOCOLS, default=PROTOCOLS, metavar="NAME", help="default: all"
    )
    add_write_option(parser, [CSV])


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print its table."""
    rows = []
    for protocol in args.protocols:
        show_progress(f"{protocol} ")
        rows.append(row(protocol, args.nodes))
    clear_progress()
    sizes = (f"µs/event, {nodes} nodes" for nodes in (args.nodes, FACTOR * args.nodes))
    head = ("protocol", "× messages", "× events", "× CPU", *sizes)
    text = machine_and_table(head, rows)
    publish_csv(text, CSV, args.write)
    return 0
