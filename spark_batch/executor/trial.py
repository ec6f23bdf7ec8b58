"""Loads or compiles a sweep's code and times a few of its runs, before the sweep is divided into chunks."""

import time
from collections.abc import Sequence
from contextlib import suppress

from engine.compiled.permission import NotCompiled, compiling_is
from engine.core.errors import Interruption
from engine.sweeps import Sweep
from spark_batch.executor.limited import LimitedPlayer
from spark_batch.executor.play import Player
from spark_batch.executor.worker_state import load_by_run, needed_code

CALIBRATION_S = 0.2
LONG_RUN_S = 20.0
"""A first run that takes longer than this is itself slow, because loading code never takes so long."""


class _Unannounced(Interruption):
    """Code would be compiled that the user has not been told about."""


def try_runs(
    sweep: Sweep, titles: Sequence[str], runs: Sequence[int], memory_mb: float | None = None
) -> str | list[float]:
    """Return the title of the next protocol that must be compiled, or else the durations of some of these runs."""
    return load_announced(sweep, titles, memory_mb) or time_runs(sweep, runs, memory_mb)


def load_announced(sweep: Sweep, titles: Sequence[str], memory_mb: float | None = None) -> str | None:
    """Load the sweep's code, and compile that of the protocols with these titles where necessary.

    Return the title of the next protocol that must be compiled, or None if all code is loaded.
    """
    player = LimitedPlayer(sweep, memory_mb)
    for name, run in needed_code(sweep).items():
        with suppress(MemoryError):  # a smaller run will load this code
            if title := player.call(_load, name, run, titles):
                return title
    return None


def _load(player: Player, name: str, run: int, titles: Sequence[str]) -> str | None:
    def check(title: str) -> None:
        if title not in titles:
            raise _Unannounced(title)

    try:
        if titles:
            load_by_run(player.sweep, name, run, check)
            return None
        # Only a protocol has a title, so refuse all other code too.
        with suppress(NotCompiled), compiling_is("refused"):
            load_by_run(player.sweep, name, run, check)
            return None
    except _Unannounced as error:
        return str(error)
    return "the simulator"


def time_runs(sweep: Sweep, runs: Sequence[int], memory_mb: float | None = None) -> list[float]:
    """Return the durations of the first, the last and some more of these runs, in about a quarter of a second in total."""
    player, seconds = LimitedPlayer(sweep, memory_mb), list[float]()
    first, *others = dict.fromkeys(runs)
    begin = time.perf_counter()
    player.row(first)  # this also loads the remaining code, so its time counts only if the run is long
    if (duration := time.perf_counter() - begin) > LONG_RUN_S:
        return [duration]
    begin = time.perf_counter()
    # Time both ends before the runs between them, because the time may be up after a few runs.
    for run in [first, *others[-1:], *others[:-1]]:
        run_begin = time.perf_counter()
        player.row(run)
        seconds.append(time.perf_counter() - run_begin)
        if time.perf_counter() - begin > CALIBRATION_S:
            break
    return seconds
