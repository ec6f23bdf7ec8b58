"""Chooses a few runs from all over a sweep to be timed before it starts, and the size of the chunks from their times."""

import time
from contextlib import suppress
from dataclasses import dataclass
from statistics import fmean

from engine.compiled.permission import NotCompiled, compiling_is
from engine.sweeps import Plan, Sweep
from engine.sweeps.run_time import sample_runs
from spark_batch.executor.trial import time_runs
from spark_batch.executor.worker_state import is_all_compiled, load_cached_code, load_code

CHUNK_S = 6.0
"""Duration of an ordinary chunk: Spark's overhead is small, and little is lost when a worker dies."""
FIRST_CHUNK_S = 0.2
"""Duration of each of the first chunks, which are short so that results come soon."""
TRIED_RUNS = 9
MAX_CHUNK_RUNS = 50_000
SAMPLE_S = 1.2
"""The time for which a rough estimate simulates."""


@dataclass(frozen=True)
class Calibration:
    """The durations of the sampled runs, in seconds."""

    seconds: tuple[float, ...]
    is_rough: bool = False
    """Whether the durations are extrapolated from the beginning of the runs on the interpreted engine."""

    @property
    def mean(self) -> float:
        """The mean duration of a run (s)."""
        return max(1e-6, fmean(self.seconds))


def spread_out(runs: int, count: int) -> list[int]:
    """Return up to `count` evenly spaced run numbers, including the first and the last run."""
    if runs <= count:
        return list(range(runs))
    return sorted({k * (runs - 1) // (count - 1) for k in range(count)})


def calibrate(sweep: Sweep) -> Calibration:
    """Time some runs in this process. The sweep's code is compiled first if necessary."""
    return Calibration(tuple(time_runs(load_code(sweep), spread_out(sweep.runs, TRIED_RUNS))))


def foresee(sweep: Sweep) -> Calibration:
    """Time some runs without compiling: whole runs if the cache has all their code, and otherwise their beginnings.

    The result has no durations if the runs fail.
    """
    if load_cached_code(sweep) and is_all_compiled(sweep):
        with suppress(NotCompiled), compiling_is("refused"):
            return calibrate(sweep)
    samples = sample_runs(sweep, SAMPLE_S, time.perf_counter)
    return Calibration(tuple(x.seconds for x in samples if x.seconds is not None), is_rough=True)


def plan_for(sweep: Sweep, run_s: float, slots: int) -> Plan:
    """Divide the sweep's runs into chunks (units of work), given that a run takes `run_s` and Spark has `slots` cores.

    Short sweeps get smaller chunks, so that all of Spark's task slots have work.
    """
    size_by_time = min(MAX_CHUNK_RUNS, round(CHUNK_S / run_s))
    small = max(1, round(FIRST_CHUNK_S / run_s))
    # This size gives each slot four chunks; the double negation rounds the division up.
    size_by_slots = -(-sweep.runs // (4 * slots))
    # But each chunk is a Spark job, which is not worth starting for less than the work of a first chunk.
    if size_by_slots < small:
        size = min(size_by_time, small, -(-sweep.runs // slots))
        return Plan.of(sweep.runs, size, size, 1)
    size = max(1, min(size_by_time, size_by_slots))
    # Each slot also gets two small chunks of about FIRST_CHUNK_S, which deliver the first results early.
    return Plan.of(sweep.runs, size, min(size, small), 2 * slots)
