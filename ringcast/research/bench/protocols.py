"""Implements `ringcast bench protocols`: measure every protocol's time per event and memory on the compiled engine.

Each run has its own process, which does what `ringcast run` does: it sets the run up, simulates it with digest and judges,
and writes the report. Each time comes from a single run, and may be off by half.
"""

import argparse
import time
from itertools import product
from typing import NamedTuple

from backend.system.memory import available_bytes
from backend.system.terminal import clear_progress, count, show_progress
from engine.documents import limits
from engine.registry import BUILT_IN
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.harness import add_write_option, fresh_processes, machine_and_table
from ringcast.research.bench.report import peak_mb, publish_csv, three_digits

CSV = "benchmarks/protocols.csv"
PROTOCOLS = [name for name, spec in BUILT_IN.items() if spec.services and spec.nodes.can_compile]
REFERENCE = "psvr"
HEAD = ("protocol", "nodes", "events", "simulation, s", "ns/event", "× PSVR", "peak MB")
DURATION_S, PUBLISH_FROM_S = 60.0, 40.0
SUBSCRIBERS = 10
MOST_NODES = {"source-trees": 200}
"""Every message of this protocol lists all nodes, and every node stores n entries for each neighbour."""


class Cost(NamedTuple):
    """The cost of one run. `play_s` is the CPU time of the simulation, without set-up and report."""

    events: int
    play_s: float
    peak_mb: float

    @property
    def event_s(self) -> float:
        """The CPU seconds per event."""
        return self.play_s / self.events


def set_up(protocol: str, nodes: int) -> Run:
    """Set up a run of a protocol with its defaults, ten subscribers and four publishers, on a random geometric network."""
    document = {
        "version": 1,
        "seed": 1,
        "topology": {"kind": "geometric", "n": nodes, "mean_degree": 10},
        "protocol": {"name": protocol},
        "protocol_defaults": "declared",
        "workload": {
            "publishers": 4,
            "subscribers": SUBSCRIBERS,
            "rate_per_s": 0.1,
            "start_s": PUBLISH_FROM_S,
        },
        "duration_s": DURATION_S,
    }
    with limits.by_memory(available_bytes()):
        return Run(load_scenario(document), trace="none", engine="compiled", drawn=False)


def compile_for(protocol: str, nodes: int) -> None:
    """Compile the protocol unless the cache has it, so that the memory of the compiler is not measured."""
    set_up(protocol, nodes).advance(0.0)


def cost(protocol: str, nodes: int) -> Cost:
    """Simulate one run in this process, and return its cost."""
    run = set_up(protocol, nodes)
    run.advance(0.0)
    begin = time.process_time()
    run.advance(DURATION_S)
    play_s = time.process_time() - begin
    run_report(run)
    return Cost(run.events, play_s, peak_mb())


def row(protocol: str, nodes: int, costs: dict[tuple[str, int], Cost]) -> list[str]:
    """Return the table row for a protocol and a network size, with the columns of `HEAD`."""
    measured, reference = costs[protocol, nodes], costs.get((REFERENCE, nodes))
    ratio = "–" if reference is None else f"{measured.event_s / reference.event_s:.1f}"
    times = f"{measured.play_s:,.2f}", three_digits(measured.event_s * 1e9)
    return [protocol, f"{nodes:,}", f"{measured.events:,}", *times, ratio, three_digits(measured.peak_mb)]


def size(text: str) -> int:
    """Parse a value of --nodes, which must be at least twice the number of subscribers."""
    if (nodes := count(text)) < 2 * SUBSCRIBERS:
        raise argparse.ArgumentTypeError(f"{text} nodes are too few: take at least {2 * SUBSCRIBERS}")
    return nodes


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("--nodes", type=size, nargs="+", default=[10_000], help="sizes (default 10,000)")
    parser.add_argument(
        "--protocols", nargs="+", choices=PROTOCOLS, default=PROTOCOLS, metavar="NAME", help="default: all"
    )
    add_write_option(parser, [CSV])


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table."""
    costs: dict[tuple[str, int], Cost] = {}
    with fresh_processes() as pool:
        for requested_nodes, protocol in product(args.nodes, args.protocols):
            # Some protocols have a size limit, so several requested sizes may lead to the same run.
            nodes = min(requested_nodes, MOST_NODES.get(protocol, requested_nodes))
            if (protocol, nodes) not in costs:
                show_progress(f"{protocol}, {nodes:,} nodes ")
                pool.submit(compile_for, protocol, nodes).result()
                costs[protocol, nodes] = pool.submit(cost, protocol, nodes).result()
    clear_progress()
    rows = [row(protocol, nodes, costs) for protocol, nodes in costs]
    publish_csv(machine_and_table(HEAD, rows), CSV, args.write)
    return 0
