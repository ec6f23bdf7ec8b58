"""Implements `ringcast bench ns3`: compare the results and speed of Ringcast's IEEE 802.15.4 radio with those of ns-3.

Both simulators use the same positions, 0 dBm, no shadowing and a queue of 64 frames, and ignore signals below −106 dBm.
For the speed, Ringcast computes the digest but runs no judges, and ns-3 builds real packets.
It also measures the cost of a frame as the network grows, which needs no ns-3.
"""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from backend.system.terminal import clear_progress, show_progress
from engine.radios.log_distance import LogDistance
from engine.radios.radio import Radio
from ringcast.research.bench.harness import add_write_option
from ringcast.research.bench.ns3 import traffic
from ringcast.research.bench.ns3.agreement import DELAY_SHARE, DELIVERY_POINTS, Comparison
from ringcast.research.bench.ns3.cases import CASES, HIDDEN, SEEDS, Case, Outcome, floods
from ringcast.research.bench.ns3.program import Ns3, Ns3Error
from ringcast.research.bench.report import PAGE, machine, publish, publish_csv, table, three_digits

PARTS = ("agreement", "speed", "growth")
CSV = {"agreement": "benchmarks/ns3-agreement.csv", "growth": "benchmarks/ns3-growth.csv"}
FLOODED_NODES, FLOODS = (50, 200, 1000), 20
GROWING_NODES = (250, 1000, 4000, 8000)
REPETITIONS = 3
TURNS = 5


def agreement(ns3: Ns3, cases: tuple[Case, ...]) -> tuple[str, bool]:
    """Run the cases in both simulators, and return a Markdown table of the results and whether all cases agree."""
    comparisons = []
    for k, case in enumerate(cases, 1):
        show_progress(f"case {k} of {len(cases)}: {case.title}")
        ns3_runs = [ns3.play(case, seed) for seed in SEEDS]
        comparisons.append(
            Comparison(case, ns3_runs, [traffic.play(case, seed, "compiled") for seed in SEEDS])
        )
    rows = [
        (
            c.case.title,
            *(f"{c.delivery(runs):.1f}" for runs in (c.ns3, c.ringcast)),
            *(three_digits(c.delay_ms(runs)) if c.has_delay else "–" for runs in (c.ns3, c.ringcast)),
            "no" if c.disagreements() else "yes",
        )
        for c in comparisons
    ]
    head = ("case", "ns-3 %", "Ringcast %", "ns-3 ms", "Ringcast ms", "agrees")
    agreeing = sum(not c.disagreements() for c in comparisons)
    most_delivery_points = max(abs(c.delivery_difference) for c in comparisons)
    most_delay_percent = max(abs(c.delay_difference) for c in comparisons if c.has_delay)
    text = (
        f"{table(head, rows)}\n\n{agreeing} of {len(comparisons)} cases agree: delivery within {DELIVERY_POINTS:g} points "
        f"and delay within {100 * DELAY_SHARE:g} % of the range of ns-3's {len(SEEDS)} seeds.\n"
        f"The means differ by at most {most_delivery_points:.1f} points in delivery and "
        f"{most_delay_percent:.1f} % in delay.\n"
    )
    return text, agreeing == len(comparisons)


def _median(runs: Sequence[Outcome]) -> Outcome:
    """Return the run of median CPU time."""
    return sorted(runs, key=lambda run: run.play_cpu_s)[len(runs) // 2]


def typical(case: Case, radio: Radio | None = None) -> Outcome:
    """Run a case several times on the compiled engine, since runs are short, and return the run of median CPU time."""
    return _median([traffic.play(case, SEEDS[0], "compiled", radio) for _ in range(REPETITIONS)])


def _span(values: Sequence[float]) -> str:
    """Format the smallest and the largest value."""
    return f"{three_digits(min(values))} to {three_digits(max(values))}"


def speed(ns3: Ns3, sizes: tuple[int, ...]) -> str:
    """Time floods on networks of these sizes in both simulators, and return a Markdown table.

    The simulators take turns, because the machine's speed varies. Each pair of turns gives one ratio.
    """
    rows = []
    for nodes in sizes:
        show_progress(f"{FLOODS} floods on {nodes:,} nodes")
        case = floods(nodes, FLOODS)
        pairs = [(ns3.play(case, SEEDS[0]), typical(case)) for _ in range(TURNS)]
        medians = [_median(runs) for runs in zip(*pairs, strict=True)]
        rows.append(
            (
                f"{nodes:,}",
                *(f"{run.delivered:,}" for run in medians),
                *(three_digits(run.play_cpu_s) for run in medians),
                _span([peer.play_cpu_s / own.play_cpu_s for peer, own in pairs]),
                _span(
                    [
                        (peer.setup_cpu_s + peer.play_cpu_s) / (own.setup_cpu_s + own.play_cpu_s)
                        for peer, own in pairs
                    ]
                ),
            )
        )
    head = ("nodes", "ns-3 delivers", "Ringcast delivers", "ns-3 s", "Ringcast s", "ratio", "with set-up")
    return f"{table(head, rows)}\n"


def growth(sizes: tuple[int, ...]) -> str:
    """Return a Markdown table of Ringcast's CPU time per frame on networks of these sizes.

    The density is that of the floods, and each node broadcasts twice a second.
    """
    simple_csma = LogDistance(
        kind="log-distance", mac="simple", shadowing_db=0.0, field_bytes=0, payload_bytes=26
    )
    costs_us = []
    for nodes in sizes:
        show_progress(f"broadcasts on {nodes:,} nodes")
        case = floods(nodes, 5)._replace(pattern="broadcast", rate_per_s=2)
        # The CPU microseconds per frame, with the IEEE 802.15.4 model and with the simple CSMA model.
        costs_us.append(
            [1e6 * run.play_cpu_s / run.offered for run in (typical(case), typical(case, simple_csma))]
        )
    # Each cost is followed by its ratio to the cost on the first network.
    rows = [
        (
            f"{nodes:,}",
            *(
                three_digits(x)
                for cost_us, first_cost_us in zip(row, costs_us[0], strict=True)
                for x in (cost_us, cost_us / first_cost_us)
            ),
        )
        for nodes, row in zip(sizes, costs_us, strict=True)
    ]
    return f"{table(('nodes', 'IEEE 802.15.4 µs', 'ratio', 'simple CSMA µs', 'ratio'), rows)}\n"


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("--only", choices=PARTS, help="one of the three tables; growth needs no ns-3")
    parser.add_argument("--quick", action="store_true", help="a few cases and small networks only")
    add_write_option(parser, [PAGE, *CSV.values()])


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the tables. The status is 1 if a case disagrees, 2 if ns-3 cannot be used."""
    try:
        with TemporaryDirectory() as folder:
            return 0 if _print_tables(args, Path(folder)) else 1
    except Ns3Error as error:
        clear_progress()
        sys.stderr.write(f"{error}\n")
        return 2


def _print_tables(args: argparse.Namespace, folder: Path) -> bool:
    """Measure and print the requested tables, and return whether Ringcast agrees with ns-3 in all compared cases.

    The ns-3 program is compiled into `folder`.
    """

    def show(part: str, text: str, beside: str = "") -> None:
        """Print the table `text`, and write it into its file if --write was given. `beside` follows the machine."""
        clear_progress()
        report = f"Machine: {machine()}.{beside}\n\n{text}"
        if part in CSV:
            publish_csv(report, CSV[part], args.write)
        else:
            publish(report, f"ringcast bench ns3 --only {part} --write docs", args.write)
        sys.stdout.write("\n")

    parts, agrees = [args.only] if args.only else PARTS, True
    show_progress("compiling")
    ns3 = None if args.only == "growth" else Ns3(folder)
    # A small run compiles Ringcast's protocol before anything is timed.
    traffic.play(floods(50, 1), SEEDS[0], "compiled")
    if ns3 is not None:
        ns3_description = f"\nPeer: {ns3.build()}."
        if "agreement" in parts:
            text, agrees = agreement(ns3, HIDDEN if args.quick else CASES)
            show("agreement", text, ns3_description)
        if "speed" in parts:
            show("speed", speed(ns3, FLOODED_NODES[:1] if args.quick else FLOODED_NODES), ns3_description)
    if "growth" in parts:
        show("growth", growth(GROWING_NODES[:2] if args.quick else GROWING_NODES))
    return agrees
