"""Implements the engine `auto`, which switches a run to the compiled engine when that would finish sooner.

The compiled engine starts again from the beginning. That takes a small part of the time used so far, and gives the same
results. If another core is free, a second process compiles while the interpreted engine continues, so the run ends with
whichever engine is ready first.

A loop of short runs is treated like one long run. Its length is unknown, so it is expected to continue for a share of the
time that it has been interpreted so far. A short loop thus never compiles.
"""

import atexit
import json
import subprocess
import sys
import tempfile
import time
import timeit
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import cache

from backend.system.platforms import cores
from backend.system.terminal import clear_progress, is_terminal
from engine.compiled.permission import NotCompiled
from engine.core.errors import OutsideSubset, ScenarioError
from engine.run.run import Run
from engine.run.setup.engine_choice import MOST_CODES, Code, Place
from engine.run.setup.setup import HAS_NUMBA
from engine.scenario.scenario import Scenario, as_document
from ringcast.headless.child import ringcast_process
from ringcast.headless.unwatched import needs_layout, start_run

EVENTS_PER_SLICE = {"interpreted": 50_000, "compiled": 2_000_000}
"""Events between two updates of the progress line."""
READY_S: dict[Place, float] = {"loaded": 0.1, "cached": 0.5, "edited": 1.5, "missing": 10.0}
"""About how long the compiled engine needs to get ready, on a machine that needs `_PROBE_S` for `_slowness`."""
_PROBE_S = 0.0025
BACKGROUND_S = 4.0
"""No protocol is compiled sooner, so a shorter run starts no second process."""
REPLAY = 0.15
"""About which share of the time so far the compiled engine needs to catch up."""
UNDISTURBED = 0.9
"""A run that gets a smaller share of its core is on a busy machine, where a second process would only slow it down."""
HINT_S = 2.0
"""After a longer interpreted run, the user learns how to compile."""
MEASURE_S = 0.05
"""The speed of a run is measured over at least this time."""
MEASURE_EVENTS = 2_000
LOOP_CONTINUES = 0.5
"""The share of its time so far for which a loop is expected to continue."""
LOOP_RUN_S = 0.02
"""A run that is simulated sooner gains too little from the compiled engine, and does not count for its loop."""

Advance = Callable[[Run, float, int], bool]

_compilers: dict[Code, subprocess.Popen[bytes]] = {}
"""The background compiler processes. They outlive their run, for the benefit of later runs, and end with this process."""
_loops: dict[Code, tuple[float, float]] = {}
"""The CPU time and the elapsed time for which this process has interpreted runs that could have used some code."""


def play_to_end(
    run: Run,
    end_s: float,
    slices: Mapping[str, int],
    show: Callable[[Run], object],
    *,
    may_switch: bool,
    advance: Advance = Run.advance,
) -> Run:
    """Simulate until `end_s`, and return the finished run: `run`, or with `may_switch` perhaps its compiled replacement.

    slices: for each engine, the number of events between two calls of `show`.
    show: is given the run that has got furthest, so that progress never falls while the replacement catches up.
    advance: is called instead of `Run.advance`, also for the replacement.

    Raises: ScenarioError
    """
    original = run
    if may_switch and run.engine == "interpreted" and run.protocol.compiled and HAS_NUMBA:
        run = _for_the_loop(run) or _interpret(run, end_s, slices[run.engine], show, advance)
    while not advance(run, end_s, slices[run.engine]):
        show(run if run.events >= original.events and run.now >= original.now else original)
    return run


def _for_the_loop(run: Run) -> Run | None:
    """Return a compiled replacement of a new run if the earlier runs justify compiling, and otherwise None."""
    code = Code.of(run.protocol, run.scenario.radio)
    cpu_s, wall_s = _loops.get(code, (0.0, 0.0))
    if (left_s := LOOP_CONTINUES * cpu_s) <= BACKGROUND_S:
        return None
    compiled = None
    with suppress(OutsideSubset, ScenarioError):
        if (compiled := _take_over(run, code, left_s, _has_free_core(cpu_s, wall_s))) is None:
            return None
    # The count starts again, so that code that fails or becomes outdated is not compiled for each further run.
    _loops.pop(code, None)
    return compiled


def _count_for_the_loop(code: Code, cpu_s: float, wall_s: float) -> None:
    """Add the times of a run that was interpreted to its end to those of the earlier runs."""
    if len(_loops) >= MOST_CODES:
        _loops.clear()
    if cpu_s > LOOP_RUN_S:
        earlier_cpu_s, earlier_wall_s = _loops.get(code, (0.0, 0.0))
        _loops[code] = earlier_cpu_s + cpu_s, earlier_wall_s + wall_s


def _has_free_core(cpu_s: float, wall_s: float) -> bool:
    """Return whether the machine is not busy, which shows in a thread that gets nearly all elapsed time as CPU time."""
    return cores() > 1 and cpu_s > UNDISTURBED * wall_s


def _interpret(run: Run, end_s: float, events: int, show: Callable[[Run], object], advance: Advance) -> Run:
    """Advance an interpreted run, and return a new compiled run as soon as that is expected to finish sooner.

    Returns `run` itself if it reaches the virtual time `end_s` first, or if it turns out that it cannot be compiled.
    `show` is called after about every `events` events, to display the progress.
    """
    code = Code.of(run.protocol, run.scenario.radio)
    cpu_start = cpu_at_sample = time.thread_time()  # CPU time: other programs slow both engines down alike
    wall_start = time.perf_counter()
    virtual_at_sample, previous_left_s, events_shown = run.now, 0.0, 0
    while not advance(run, end_s, min(events, MEASURE_EVENTS)):
        if run.events - events_shown >= events:
            show(run)
            events_shown = run.events
        cpu_now = time.thread_time()
        # Estimate the remaining CPU time only after a long enough interval in which virtual time has advanced.
        if (
            cpu_now - cpu_at_sample < max(MEASURE_S, (cpu_now - cpu_start) / 50)
            or run.now == virtual_at_sample
        ):
            continue
        # The lower of two projections counts, so that a single burst of messages decides nothing.
        latest_left_s = (cpu_now - cpu_at_sample) / (run.now - virtual_at_sample) * (end_s - run.now)
        saving_s, previous_left_s = (
            min(previous_left_s, latest_left_s) - REPLAY * (cpu_now - cpu_start),
            latest_left_s,
        )
        has_free_core = _has_free_core(cpu_now - cpu_start, time.perf_counter() - wall_start)
        try:
            if (compiled := _take_over(run, code, saving_s, has_free_core)) is not None:
                return compiled
        except OutsideSubset, ScenarioError:  # also if its arrays need too much memory
            return run
        cpu_at_sample, virtual_at_sample = time.thread_time(), run.now
    cpu_s = time.thread_time() - cpu_start
    _count_for_the_loop(code, cpu_s, time.perf_counter() - wall_start)
    if cpu_s > HINT_S and is_terminal() and _is_ahead_of_time(run, code):
        clear_progress()
        print(f"After `ringcast compile {code.protocol}`, runs like this one are faster", file=sys.stderr)
    return run


def _is_ahead_of_time(run: Run, code: Code) -> bool:
    """Return whether the run's compiled code is missing, and `ringcast compile` would produce it."""
    return run.protocol.origin is None and not code.shares_medium and code.place() == "missing"


def _take_over(run: Run, code: Code, left_s: float, has_free_core: bool) -> Run | None:
    """Return the same scenario as a new compiled run if switching engines saves time, and otherwise None.

    `left_s` is the time that the interpreted run is expected to need still. `code` identifies the compiled code, which
    is "loaded", "cached" on disk, "edited" or "missing"; `READY_S` says how long the compiled engine needs in each case.

    This may start a compiler process in the background. Raises: OutsideSubset, ScenarioError
    """
    if left_s <= READY_S["loaded"]:
        return None
    left_s /= _slowness()
    if (availability := code.place()) in ("loaded", "cached"):
        if left_s <= READY_S[availability]:
            return None
        # If the cache lacks the code after all, `_refuse` aborts the set-up, and the code counts as missing.
        with suppress(NotCompiled):
            drawn = needs_layout(run.scenario)
            return Run(
                run.scenario,
                trace="none",
                engine="compiled",
                compiling=_refuse,
                drawn=drawn,
                causes=run.records_causes,
            )
    # A second process would not know a plug-in that a program has registered.
    if code not in _compilers and left_s > BACKGROUND_S and run.protocol.origin is None and has_free_core:
        with suppress(OSError):
            _compilers[code] = _start_compiler(run.scenario)
    # Keep interpreting if compiling would take longer than the rest of the run, or a background compiler is at work.
    if left_s <= READY_S[code.place()] or (code in _compilers and _compilers[code].poll() is None):
        return None
    clear_progress()
    return start_run(run.scenario, "none", "compiled", "engine", causes=run.records_causes)


@cache
def _slowness() -> float:
    """Return how many times longer than `READY_S` says this machine needs, by timing a fixed piece of Python code."""
    probes_s = timeit.repeat("{k: str(k) for k in range(1000)}", timer=time.thread_time, repeat=3, number=20)
    return max(1.0, min(probes_s) / _PROBE_S)  # the clock of Windows is too coarse to time the probe


def _refuse(title: str) -> None:
    """Abort a run's set-up when it would begin to compile."""
    raise NotCompiled


def _start_compiler(scenario: Scenario) -> subprocess.Popen[bytes]:
    """Start a process that fills the cache of compiled code by simulating the first instant of the scenario."""
    words = ("run", "-", "--engine", "compiled", "--until", "1e-9")
    with tempfile.TemporaryFile() as document:
        document.write(json.dumps(as_document(scenario)).encode())
        document.seek(0)
        process = ringcast_process(
            words, {}, stdin=document, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        )
    atexit.register(_end, process)
    return process


def _end(process: subprocess.Popen[bytes]) -> None:
    """Kill a background compiler process, and wait for it."""
    process.kill()
    process.wait()
