"""Implements `ringcast bench scale`: measure PSVR's time and memory until it is legitimate, on 100 to 1,000,000 nodes.

Each network has its own process, which does what `ringcast run` does: it sets the run up, simulates it with digest and
judges, and writes the report. It stops when all layers are legitimate and one publication has reached all subscribers.
"""

import argparse
import json
import os
import time
from typing import NamedTuple

from backend.system.memory import available_bytes
from backend.system.terminal import clear_progress, count, show_progress
from engine.compiled.storage import LARGE
from engine.documents import limits
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.harness import add_write_option, fresh_processes, machine_and_table
from ringcast.research.bench.report import peak_mb, publish, three_digits

SIZES = (100, 1_000, 10_000, 100_000, 1_000_000)
MARK = "ringcast bench scale --write docs"
HEAD = (
    "nodes",
    "legitimate at, s",
    "events",
    "set-up, s",
    "simulation, s",
    "report, s",
    "ns/event",
    "peak MB",
)
GIVE_UP_S, DELIVERY_S = 300, 2.0  # virtual


class Cost(NamedTuple):
    """The cost of one run. `legitimate_s` is virtual time; the other times are CPU times, with `play_s` for simulating."""

    nodes: int
    legitimate_s: float
    events: int
    setup_s: float
    play_s: float
    report_s: float
    peak_mb: float

    def row(self) -> tuple[str, ...]:
        """Return the table row, with the columns of `HEAD`."""
        times = (f"{s:,.2f}" for s in (self.setup_s, self.play_s, self.report_s))
        rest = map(three_digits, (self.play_s / self.events * 1e9, self.peak_mb))
        return (f"{self.nodes:,}", f"{self.legitimate_s:.1f}", f"{self.events:,}", *times, *rest)


def set_up(nodes: int) -> Run:
    """Set up a run of PSVR with its declared defaults and ten subscribers, on a random network."""
    document = {
        "version": 1,
        "topology": {"kind": "gnp", "n": nodes, "mean_degree": 8, "allow_disconnected": True},
        "protocol": {"name": "psvr"},
        "protocol_defaults": "declared",  # the published table was measured with these timers
        "workload": {"subscribers": 10, "start_s": GIVE_UP_S},
        "duration_s": GIVE_UP_S,
    }
    with limits.by_memory(available_bytes()):
        return Run(load_scenario(document), trace="none", engine="compiled", drawn=False)


def cost(nodes: int) -> Cost:
    """Simulate PSVR until all its variables are correct, publish once, write the report, and return the cost of all that.

    Raises RuntimeError if PSVR does not stabilise, or if the publication does not reach every subscriber exactly once.
    """
    begin = time.process_time()
    run = set_up(nodes)
    setup_end = time.process_time()
    # For each layer, `run.since` has the time since which its variables are correct, or None while they are not.
    while None in run.since:
        if run.now >= GIVE_UP_S:
            raise RuntimeError(f"{nodes:,} nodes are not legitimate after {GIVE_UP_S} s")
        show_progress(f"{nodes:,} nodes, {run.now:.0f} s ")
        run.advance(run.now + 1.0)
    legitimate_s = max(since or 0.0 for since in run.since)
    run.command({"do": "publish", "node": run.network.ids[run.root], "channel": "c1"})
    run.advance(run.now + DELIVERY_S)
    simulation_end = time.process_time()
    with open(os.devnull, "w", encoding="utf-8") as file:
        json.dump(run_report(run), file, indent=2)
    report_s = time.process_time() - simulation_end
    (publication,) = run.publications
    if not publication.delivered or publication.missing() or publication.duplicates:
        raise RuntimeError(f"on {nodes:,} nodes the publication did not reach every subscriber once")
    return Cost(
        nodes, legitimate_s, run.events, setup_end - begin, simulation_end - setup_end, report_s, peak_mb()
    )


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--nodes", type=count, nargs="+", default=SIZES, help="sizes (default 100 … 1,000,000)"
    )
    add_write_option(parser)


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table."""
    for nodes in {min(*args.nodes, LARGE + 1), min(max(args.nodes), LARGE + 1)}:
        set_up(nodes)  # compiles: large networks have machine code of their own
    with fresh_processes() as pool:
        rows = [pool.submit(cost, nodes).result().row() for nodes in args.nodes]
    clear_progress()
    publish(machine_and_table(HEAD, rows), MARK, args.write)
    return 0
