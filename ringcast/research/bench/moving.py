"""Implements `ringcast bench moving`: measure the cost of node mobility, in CPU time per event.

The same network is simulated with static and with mobile nodes (random waypoint, 8 m/s, a step every 0.1 s), in turn, on
the compiled engine without a judge. Runs are deterministic, so the fastest of several repetitions counts for each slice.
"""

import argparse
import sys
import time
from math import inf, sqrt
from typing import Any

from backend.system.terminal import clear_progress, count, show_progress
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.report import table, three_digits

RADIOS: dict[str, dict[str, Any]] = {"ideal": {}, "log-distance": {"mac": "simple", "tx_dbm": -6}}
PROTOCOLS: dict[str, dict[str, Any]] = {"flooding": {}, "mft": {"brokers": "b*"}}
WALK = {"kind": "waypoint", "speed_m_per_s": 8}
DENSITY = 66 / 110**2  # nodes per m², as in the largest network of the MFT paper
START_S, SLICE_S, SLICES = 10.0, 1.0, 50


def document(nodes: int, protocol: str, radio: str, moves: bool) -> dict[str, Any]:
    """Return a scenario with two publishers, in which half of the other nodes are brokers and half are subscribers."""
    side_m = sqrt(nodes / DENSITY)
    groups = {"b": (nodes - 2) // 2, "s": nodes - 2 - (nodes - 2) // 2, "p": 2}
    return {
        "version": 1,
        "topology": {"kind": "geometric", "groups": groups, "side_m": side_m, "range_m": 38},
        "mobility": WALK | {"width_m": side_m, "height_m": side_m} if moves else {"kind": "static"},
        "radio": {"kind": radio, **RADIOS[radio]},
        "protocol": {"name": protocol, "params": PROTOCOLS[protocol]},
        "protocol_defaults": "declared",
        "workload": {"publishers": "p*", "subscribers": "s*", "rate_per_s": 1, "start_s": 2},
        "duration_s": 1e4,
    }


def event_s(nodes: int, protocol: str, radio: str, repetitions: int) -> tuple[float, float]:
    """Return the CPU seconds per event with static nodes and with mobile nodes.

    Both runs are timed alternately in short slices. For each slice the fastest repetition counts, which removes noise.
    """
    # Index 0 is the static run and index 1 the mobile run. Each run has the least CPU seconds for each slice.
    least_cpu_s, events = [[inf] * SLICES for _ in range(2)], [0, 0]
    for _ in range(repetitions):
        runs = [
            Run(
                load_scenario(document(nodes, protocol, radio, moves)),
                trace="none",
                engine="compiled",
                judged=False,
            )
            for moves in (False, True)
        ]
        # The start-up until `START_S` is not timed.
        for run in runs:
            run.advance(START_S)
        events_before = [run.events for run in runs]
        for slice_index in range(SLICES):
            for run_index, run in enumerate(runs):
                begin = time.process_time()
                run.advance(START_S + (slice_index + 1) * SLICE_S)
                least_cpu_s[run_index][slice_index] = min(
                    least_cpu_s[run_index][slice_index], time.process_time() - begin
                )
        events = [run.events - count for run, count in zip(runs, events_before, strict=True)]
    return sum(least_cpu_s[0]) / events[0], sum(least_cpu_s[1]) / events[1]


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("--nodes", type=count, default=66, help="size of the network (default 66)")
    parser.add_argument("--repeat", type=count, default=5, help="how often each run is repeated (default 5)")


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the ratios."""
    rows = []
    for protocol in PROTOCOLS:
        for radio in RADIOS:
            show_progress(f"{protocol}, {radio} ")
            static_s, mobile_s = event_s(args.nodes, protocol, radio, args.repeat)
            costs = (three_digits(static_s * 1e9), three_digits(mobile_s * 1e9))
            rows.append((protocol, radio, *costs, f"{mobile_s / static_s:.2f}"))
    clear_progress()
    head = ("protocol", "radio", "static, ns/event", "mobile, ns/event", "ratio")
    sys.stdout.write(f"{args.nodes} nodes\n\n{table(head, rows)}\n")
    return 0
