"""Implements `ringcast bench radio`: time both engines on two virtual hours of PSVR on 50 IoT-LAB nodes with simple CSMA.

The runs are tests of Fig. 11 (`ringcast.research.figures.psvr_11`) with judge, digest and publications. The compiled engine
simulates the whole run. The interpreted engine continues from the middle for a while, and its CPU time is scaled by the
number of events; with `--whole` it simulates the whole run too. The digests must be the same.
"""

import argparse
import time
from collections.abc import Sequence
from dataclasses import dataclass, field

from backend.system.terminal import clear_progress, seconds, show_progress
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.race import OnProgress
from ringcast.research.bench.report import publish_csv, three_digits
from ringcast.research.figures.psvr_11 import document

NODES, SEED, WHOLE_S = 50, 1, 7200.0
POWERS = (0.0, -10.0)  # dBm: the radio's own, at which most hear each other, and that of Fig. 11
SLICES = 24
CSV = "benchmarks/radio.csv"


@dataclass
class Result:
    """The CPU time of an engine for a run or a part of it."""

    power: float
    neighbours: float
    engine: str
    virtual_s: float
    slices: list[tuple[int, float]] = field(default_factory=list)
    """(events, CPU seconds)"""

    @property
    def events(self) -> int:
        """The number of events simulated in all slices."""
        return sum(events for events, _ in self.slices)

    @property
    def cost_s(self) -> float:
        """CPU seconds per event."""
        return sum(seconds for _, seconds in self.slices) / self.events

    @property
    def least_s(self) -> float:
        """CPU seconds per event, in the best slice."""
        return min(seconds / events for events, seconds in self.slices if events)


def start(power: float, engine: str) -> Run:
    """Set up the benchmark's run with this transmit power, in dBm, on this engine."""
    scenario = load_scenario(document(NODES, WHOLE_S, power) | {"seed": SEED})
    return Run(scenario, trace="none", engine=engine, drawn=False)


def empty_result(run: Run, power: float) -> Result:
    """Return a result for this run that has no measurements yet."""
    return Result(power, 2 * len(run.network.links) / NODES, run.engine, 0.0)


def play(run: Run, until: float, result: Result) -> None:
    """Simulate until the time `until` in slices, and add each slice's events and CPU time to the result."""
    begin = run.now
    for k in range(1, SLICES + 1):
        events, cpu_s = run.events, time.process_time()
        run.advance(until if k == SLICES else begin + k * (until - begin) / SLICES)
        result.slices.append((run.events - events, time.process_time() - cpu_s))
    result.virtual_s += until - begin


def measure_one(
    power: float, whole_s: float, stretch_s: float, on_progress: OnProgress
) -> tuple[Result, Result]:
    """Time both engines on the same run at this transmit power in dBm, and return (compiled, interpreted) results.

    The compiled engine simulates `whole_s` virtual seconds. The interpreted engine simulates only `stretch_s` seconds,
    from a snapshot at half time, or the whole run if `stretch_s` is 0. Raises RuntimeError if the digests differ.
    """
    start(power, "compiled").advance(1.0)  # compiles
    on_progress(f"{power:g} dBm, compiled")
    compiled_run = start(power, "compiled")
    compiled = empty_result(compiled_run, power)
    if stretch_s:
        # The copy that resumes from the snapshot runs on the interpreted engine.
        play(compiled_run, whole_s / 2, compiled)
        interpreted_run = Run.resume(compiled_run.snapshot(), trace="none")
        until = whole_s / 2 + stretch_s
        play(compiled_run, until, compiled)
    else:
        interpreted_run, until = start(power, "interpreted"), whole_s
        play(compiled_run, whole_s, compiled)
    # Record the digest at the time `until`, where the interpreted run will stop.
    digest = compiled_run.digest
    if compiled_run.now < whole_s:
        play(compiled_run, whole_s, compiled)
    on_progress(f"{power:g} dBm, interpreted, {until - interpreted_run.now:g} virtual seconds")
    interpreted = empty_result(interpreted_run, power)
    play(interpreted_run, until, interpreted)
    if interpreted_run.digest != digest:
        raise RuntimeError(
            f"at {power:g} dBm the interpreted engine ends with {interpreted_run.digest}, not {digest}"
        )
    return compiled, interpreted


def markdown(results: Sequence[tuple[Result, Result]]) -> str:
    """Return a Markdown table with a row for each engine of the (compiled, interpreted) pairs of results."""
    rows = []
    for pair in results:
        # The CPU times of both engines are scaled to the events of the whole run, which the compiled engine simulated.
        total_events = pair[0].events
        rows += [
            (
                f"{r.power:g}",
                f"{r.neighbours:.0f}",
                f"**{r.engine}**" if r.engine == "compiled" else r.engine,
                f"{r.virtual_s:,.0f}",
                f"{r.events:,}",
                three_digits(r.cost_s * 1e6),
                three_digits(r.cost_s * total_events),
                three_digits(r.least_s * total_events),
            )
            for r in pair
        ]
    head = ("dBm", "neighbours", "engine", "simulated s", "events", "µs/event", "CPU s", "best")
    return machine_and_table(head, rows)


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument("--quick", action="store_true", help="simulate only two minutes, for tests")
    parser.add_argument(
        "--stretch",
        type=seconds,
        default=300.0,
        metavar="S",
        help="seconds that the interpreted engine simulates (default 300, at most half of the run)",
    )
    parser.add_argument(
        "--whole",
        action="store_true",
        help="the interpreted engine also simulates the whole run, which takes minutes",
    )
    add_write_option(parser, [CSV])


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table."""
    whole_s = 120.0 if args.quick else WHOLE_S
    stretch = 0.0 if args.whole else min(args.stretch, whole_s / 2)
    results = [measure_one(power, whole_s, stretch, show_progress) for power in POWERS]
    clear_progress()
    publish_csv(markdown(results), CSV, args.write)
    return 0
