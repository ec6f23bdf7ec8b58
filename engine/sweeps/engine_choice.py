"""Chooses the engine of a sweep's method `auto`: compiled code is used if it is in the cache, or if compiling it pays.

The rule reads only the sweep and the cache, so the server's estimate, the driver and each worker apply it on their own.
A worker on another machine finds the driver's code in its cache, because that code comes with the task. All runs of
a sweep count, also the finished runs, so continuing or extending a sweep never takes its compiled code away.
"""

from contextlib import suppress
from math import gcd

from engine.core.errors import ProtocolBug, ScenarioError
from engine.registry import protocol
from engine.run.setup.engine_choice import EVENTS_NEEDED, Code, Place
from engine.run.setup.setup import HAS_NUMBA, Setup
from engine.scenario.scenario import load_scenario
from engine.sweeps.grid import Sweep

COMPILING_EVENTS = 3_000_000
"""Interpreting so many estimated events of a sweep takes about as long as compiling a protocol. Measured: from one to five
million, depending on the scenario. A single run has a higher limit, because it can still change its engine."""
MAX_POINTS = 200
"""The number of points from which the share of the runs that need some code is estimated."""
MAX_SET_UP = 25
"""The number of these points whose runs are set up to estimate their events."""
COMMAND_WEIGHT = 4
"""A copy of a publication is traced and logged, and is often repeated, so it costs as much as several timer events."""


def code_name(sweep: Sweep, run: int) -> str:
    """Return a name for the compiled code that a run needs, made of its protocol and its radio."""
    document = sweep.as_written(run)
    name, order = document.get("protocol", {}).get("name"), (document.get("radio") or {}).get("order", "")
    state = sweep.plugin_states.get(name, "")
    return f"{name}{state} {sweep.radio_kind(run // sweep.repetitions)} {order}".strip()


def uses_compiled_code(sweep: Sweep, run: int) -> bool:
    """Return whether `auto` chooses the compiled engine for this run, and for all runs that need the same code."""
    place = _place(sweep, run)
    return place is not None and (place in ("loaded", "cached") or compiling_pays(sweep, run))


def _place(sweep: Sweep, run: int) -> Place | None:
    """Return the cache state of this run's code, or None if the run cannot be compiled."""
    try:
        scenario = load_scenario(sweep.as_written(run))
        spec = protocol(scenario.protocol.name)
    except ScenarioError:
        return None
    return Code.of(spec, scenario.radio).place() if spec.compiled and HAS_NUMBA else None


def compiling_pays(sweep: Sweep, run: int) -> bool:
    """Return whether compiling this run's code takes less time than interpreting all runs that need this code."""
    name, count = code_name(sweep, run), min(sweep.points, MAX_POINTS)
    # A stride that is coprime to the number of points meets the values of all axes about equally often.
    stride = sweep.points // count
    while gcd(stride, sweep.points) > 1:
        stride += 1
    tried = sorted(k * stride % sweep.points * sweep.repetitions for k in range(count))
    alike = [other for other in tried if code_name(sweep, other) == name] or [run]
    samples = alike[:: -(-len(alike) // MAX_SET_UP)]
    runs_per_sample = sweep.runs * len(alike) / count / len(samples)
    share = EVENTS_NEEDED["edited"] / EVENTS_NEEDED["missing"] if _place(sweep, run) == "edited" else 1
    events = 0.0
    for sample in samples:
        with suppress(ScenarioError, ProtocolBug, MemoryError):  # such a run fails at once
            events += runs_per_sample * _events(sweep, sample)
        if events > share * COMPILING_EVENTS:
            return True  # without setting up more runs, which is slow for large networks
    return False


def _events(sweep: Sweep, run: int) -> float:
    """Estimate the events of a run: those of its timers, and a flood of the network for each command."""
    scenario = load_scenario(sweep.document(run))
    setup = Setup(scenario, None, drawn=False, judged=False)
    commands, network = len(setup.schedule.planned) + len(scenario.events), setup.first_network
    return setup.events_per_s * setup.scenario.duration_s + COMMAND_WEIGHT * commands * (
        network.n + 2 * len(network.links)
    )
