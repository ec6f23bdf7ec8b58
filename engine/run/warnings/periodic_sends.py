"""Observes which periodic timer sends which kind of message, by advancing a copy of a run for its longest period.

Only the copy's engine advances, so no command takes effect. A timer also counts as the sender if it leaves the sending to
a later event at its own node. A timer that sends nothing during the observation is not found.

The copy runs the protocol's code, so a class that writes a log shows these extra calls there.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, redirect_stderr, suppress
from io import StringIO
from statistics import fmean
from typing import Any, NamedTuple
from warnings import catch_warnings

from engine.core.author_code.quiet import quiet
from engine.core.engine import JITTER
from engine.run.simulation.simulation import InterpretedSimulation, Simulation

MOST_EVENTS = 10_000
"""The observation ends after about this many events. The timers that cause most of the load have fired by then."""


class Period(NamedTuple):
    """The period of a timer. `name` is its parameter or, for a period in a class's code, a description."""

    name: str
    seconds: float
    broadcast_share: float = 1.0
    """The share of broadcasts among the messages of the kind that it sends. It is observed only if radios sleep."""


Periods = dict[int, list[Period]]
"""For each kind of message, the periods of the timers that send it."""
_PUBLISHING = Period("a new publication", 0.0)
"""Stands for the application's request among the causes of messages."""


def periodic_sends(simulation: Simulation, copy: Callable[[], Simulation]) -> Periods:
    """Return the periods of the timers that send each kind of message. `copy` returns an independent simulation.

    The result is empty if the nodes cannot be copied.
    """
    spec = simulation.spec
    if simulation.is_real or not (spec.timer_rules or class_timers(simulation)):
        return {}
    sent: dict[Period, set[int]] = {}
    parameters: dict[Period, str] = {}
    broadcasts: dict[int, list[bool]] = {}
    with _shielded() if spec.origin else nullcontext():
        copied = copy().interpreted()
        if copied.spec.origin == spec.origin:  # another plug-in may have been registered under the same name
            nodes = {period: v for (v, _), period in class_timers(copied).items()}
            if copied.radio.sleeps:
                _watch_broadcasts(copied, broadcasts)
            _observe(copied, sent)
            parameters = {x: _parameter_of(copied, v, x) for x, v in nodes.items() if sent.get(x)}
    # Publications follow the workload if publishing sends them, even if a timer sends them again.
    workload = {kind for kind in sent.pop(_PUBLISHING, ()) if spec.messages[kind].shape == "publication"}
    periods: Periods = {}
    for period, kinds in sent.items():
        for kind in sorted(kinds - workload):
            name, share = parameters.get(period, period.name), fmean(broadcasts.get(kind, [True]))
            periods.setdefault(kind, []).append(Period(name, period.seconds, share))
    return periods


@contextmanager
def _shielded() -> Iterator[None]:
    """Discard a plug-in's output, warnings and errors. They come from copying its nodes, or lie beyond the run."""
    with (
        quiet(),
        redirect_stderr(StringIO()),
        catch_warnings(action="ignore"),
        suppress(Exception, SystemExit),
    ):
        yield


def class_timers(simulation: Simulation) -> dict[tuple[int, Any], Period]:
    """Return the period of each timer that a class has started with `self.every`, by its node and its message."""
    return {
        (v, m): Period(f"the period of {call.name}", call.period_s)
        for v, is_alive in enumerate(simulation.sim.alive)
        for m, call in simulation.spec.nodes.timers(simulation.sim.st, v).items()
        if is_alive and call.period_s is not None
    }


def _watch_broadcasts(simulation: InterpretedSimulation, broadcasts: dict[int, list[bool]]) -> None:
    """From now on, record under each message's kind whether it is a broadcast."""
    sim = simulation.sim
    port: Any = type(sim.net)

    class WatchedPort(port):  # type: ignore[misc]
        def unicast(self, v: int, j: int, m: Any) -> None:
            super().unicast(v, j, m)
            broadcasts.setdefault(sim.kinds[type(m)], []).append(j == -1)

    sim.net = WatchedPort(sim)


def _observe(simulation: InterpretedSimulation, sent: dict[Period, set[int]]) -> None:
    """Advance the simulation, and add to `sent` the kinds of message that each timer and a new publication send."""
    sim, spec, timers = simulation.sim, simulation.spec, class_timers(simulation)
    declared = [Period(name, getattr(simulation.par, name)) for x in spec.layers for name in x.every.values()]
    sent.update((period, set()) for period in (*declared, *timers.values()))
    expiries = (event for event in sim.event_queue if type(event[-1]) is spec.nodes.timer_type)
    # The events that go back to a timer, by their sequence numbers.
    causes = {seq: timers[v, m] for _, seq, v, _, _, m in expiries if (v, m) in timers}

    def watched(rule: Callable[..., None], own_period: Period | None = None) -> Callable[..., None]:
        def call(*arguments: Any) -> None:
            first_seq, counts = sim.seq, list(sim.counts)
            rule(*arguments)
            if period := own_period or causes.get(sim.cause):
                causes.update(dict.fromkeys(range(first_seq, sim.seq), period))
                sent[period].update(kind for kind, count in enumerate(counts) if sim.counts[kind] > count)

        return call

    sim.timers[:] = map(watched, sim.timers, declared)
    for kind, m in enumerate(spec.messages):
        if m.shape == "local":
            sim.handlers[kind] = watched(sim.handlers[kind])
    # Some timers send only while there is a recent publication.
    for p in simulation.deliveries.all[-1:] if timers else ():
        causes[sim.seq], sent[_PUBLISHING] = _PUBLISHING, set()
        sim.inject(p.node, spec.services["publish"](p.channel, p.number + 1))
    sim.run(sim.now + (1 + JITTER) * max(period.seconds for period in sent), MOST_EVENTS)


def _parameter_of(simulation: InterpretedSimulation, v: int, period: Period) -> str:
    """Return the parameter that sets the period of a class's timer at node v, or else the period's description.

    A parameter may have the same value by chance, so the node is started again with twice that value.
    """
    sim, spec = simulation.sim, simulation.spec
    for name in (p.name for p in spec.params if getattr(simulation.par, p.name) == period.seconds):
        value = getattr(simulation.par, name)
        simulation.set_parameter(name, 2 * value)
        sim.inject(v, spec.nodes.at_start)
        sim.run(sim.now, MOST_EVENTS)
        simulation.set_parameter(name, value)
        if period._replace(seconds=2 * value) in class_timers(simulation).values():
            return name
    return period.name
