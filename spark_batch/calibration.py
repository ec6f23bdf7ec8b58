"""Plays a few runs from all over the grid first: this compiles the code, and shows how long a run takes."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from statistics import fmean

from engine.sweeps import Plan, Sweep
from spark_batch.play import Player
from spark_batch.worker_state import load_code

CHUNK_S = 6.0
"""Duration of an ordinary chunk: Spark's overhead is small, and little is lost when a worker dies."""
FIRST_CHUNK_S = 0.2
"""Duration of a first chunk, so that results come soon."""
CALIBRATION_S = 0.2
LONG_RUN_S = 20.0
"""Loading code never takes so long."""
MAX_CHUNK_RUNS = 50_000


@dataclass(frozen=True)
class Calibration:
    """The durations of some runs (s)."""

    seconds: tuple[float, ...]

    @property
    def mean(self) -> float:
        """The mean duration of a run (s)."""
        return max(1e-6, fmean(self.seconds))


def spread_out(runs: int, count: int) -> list[int]:
    """Up to `count` run numbers at equal distances, the first and the last run included."""
    if runs <= count:
        return list(range(runs))
    return sorted({k * (runs - 1) // (count - 1) for k in range(count)})


def calibrate(
    sweep: Sweep,
    on_progress: Callable[[str], None] = lambda text: None,
    cancelled: Callable[[], bool] = lambda: False,
) -> Calibration:
    """Measure the first run, the last one and some between, for about a quarter of a second in all."""
    load_code(sweep, lambda title: on_progress(f"compiling {title}"))
    on_progress("trying some runs")
    player, seconds = Player(sweep), list[float]()
    first, *others = spread_out(sweep.runs, 9)
    begin = time.perf_counter()
    player.row(first)  # loads what is left to load, so it counts only if the run itself is long
    if (duration := time.perf_counter() - begin) > LONG_RUN_S:
        return Calibration((duration,))
    begin = time.perf_counter()
    for run in [first, *others[-1:], *others[:-1]]:
        run_begin = time.perf_counter()
        player.row(run)
        seconds.append(time.perf_counter() - run_begin)
        if time.perf_counter() - begin > CALIBRATION_S or cancelled():
            break
    return Calibration(tuple(seconds))


def plan_for(sweep: Sweep, run_s: float, slots: int) -> Plan:
    """A plan for runs of `run_s` seconds. Short sweeps get smaller chunks, so that all slots have work."""
    usual = min(MAX_CHUNK_RUNS, round(CHUNK_S / run_s))
    fair = -(-sweep.runs // (4 * slots))
    size = max(1, min(usual, fair))
    return Plan.of(sweep.runs, size, max(1, min(size, round(FIRST_CHUNK_S / run_s))), 2 * slots)
