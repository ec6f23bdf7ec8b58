"""Chooses how long a trace of links or of movements waits, so that none of its changes falls into the start-up."""

from collections.abc import Callable
from math import floor, inf
from typing import NamedTuple

from engine.commands.command import Command
from engine.commands.note import Note
from engine.commands.publish import Publish
from engine.commands.storm import follows_traffic
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.documents.limits import MAX_TIME_S
from engine.documents.written import written
from engine.mobility.trace import Trace
from engine.networks.explicit import Explicit
from engine.networks.network import Network
from engine.scenario.scenario import Scenario


class Changes(NamedTuple):
    """The times of the first and the last change of a scenario's traces, without their delay."""

    first_s: float
    last_s: float


def changes_of_traces(scenario: Scenario, network: Callable[[], Network]) -> Changes | None:
    """Return when the traces change the network, or None if they never do."""
    times: list[float] = []
    if isinstance(scenario.topology, Explicit) and (trace := scenario.topology.trace):
        times += trace.first_change_s(), trace.last_change_s()
    if isinstance(scenario.mobility, Trace):
        times += scenario.mobility.moves_s(network)
    times = [t for t in times if t < inf]
    return Changes(min(times), max(times)) if times else None


def delay_s(scenario: Scenario, changes: Changes | None, start_s: float) -> float:
    """Return the automatic start of the traffic if the traces must wait for it, or less if the run is too short."""
    if changes is None or changes.first_s >= start_s:
        return 0.0
    if any(is_timed_for(changes, event, start_s) for event in scenario.events):
        return 0.0
    # The delay must not push a change beyond a written end. Half of the time after the last change stays after it.
    ends_s = written(scenario, "duration_s"), scenario.workload.end_s if scenario.workload else None
    end_s = min((t for t in ends_s if t is not None), default=MAX_TIME_S)
    if changes.last_s + start_s < end_s or end_s == MAX_TIME_S:
        return start_s
    return float(max(0, floor((end_s - changes.last_s) / 2)))


def is_timed_for(changes: Changes, event: Command, waiting_s: float) -> bool:
    """Return whether a command needs the traces on the clock of the run, so that they must not wait for that long.

    A publication does if it would then meet another network, and a fault or repair if it lies among their changes.
    """
    if isinstance(event, Publish):
        return changes.first_s < event.t < changes.last_s + waiting_s
    if isinstance(event, Note | Subscribe | Unsubscribe) or follows_traffic(event):
        return False
    return changes.first_s < event.t <= changes.last_s
