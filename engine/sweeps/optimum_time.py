"""Estimates how long the optima of a run take, which can be far longer than its compiled simulation.

A sampled run often ends before its first publication, so the estimate follows from the commands alone.
"""

from collections import defaultdict

from engine.commands.publish import Publish
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.networks.network import Network
from engine.networks.steiner import MOST_NODES, MOST_SUBSCRIBERS
from engine.scenario.scenario import Settled
from engine.scenario.schedule import Schedule

MOST_COMMANDS = 2_000
"""After so many commands, the rest of the run is extrapolated."""
STEP_S, ARRAY_S, LINK_S = 5e-10, 5e-6, 1e-5
"""The time of a step and of a NumPy operation in the exact algorithm, and of a link in the approximation."""


def optima_seconds(scenario: Settled, network: Network) -> float:
    """Return the rough time for all optima of a run. Publications share the work until subscribers or links change."""
    schedule, subscribers = Schedule(scenario, network), defaultdict[str, set[str]](set)
    solved, times_s, seconds = set[tuple[str, str]](), list[float](), 0.0
    is_mobile = bool(scenario.mobility.ways(network, scenario.seed).legs)
    for _ in range(MOST_COMMANDS + len(network.ids)):
        if schedule.due is None or schedule.due > scenario.duration_s:
            return seconds
        _, event = schedule.pop()
        if isinstance(event, Publish):
            others = len(subscribers[event.topic] - {event.node})
            # The exact algorithm has one table for all publishers that do not subscribe themselves.
            is_shared = others <= MOST_SUBSCRIBERS and event.node not in subscribers[event.topic]
            problem = (event.topic, "" if is_shared else event.node)
            if event.t >= scenario.warmup_s:
                times_s.append(event.t)
                seconds += _seconds(network, others) if is_mobile or problem not in solved else 0.0
                solved.add(problem)
            continue
        solved.clear()
        if isinstance(event, Subscribe):
            subscribers[event.topic].add(event.node)
        elif isinstance(event, Unsubscribe):
            subscribers[event.topic].discard(event.node)
    span_s = times_s[-1] - times_s[0] if times_s else 0.0
    return seconds * (scenario.duration_s - times_s[0]) / span_s if span_s else seconds


def _seconds(network: Network, subscribers: int) -> float:
    n, subsets = network.n, 2.0 ** min(subscribers, MOST_SUBSCRIBERS)
    if subscribers > MOST_SUBSCRIBERS or n > MOST_NODES:
        return LINK_S * (len(network.links) + 100)
    return STEP_S * (3.0**subscribers * n + subsets * n**2 + n**3) + ARRAY_S * (subsets + n)
