"""Estimates how long the optima of a run take, which can be far longer than its compiled simulation.

A sampled run often ends before its first publication, so the estimate follows from the commands alone.
"""

from collections import Counter

from engine.commands.command import Command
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
    schedule, events = Schedule(scenario, network), list[Command]()
    while (
        schedule.due is not None
        and schedule.due <= scenario.duration_s
        and len(events) < MOST_COMMANDS + network.n
    ):
        events.append(schedule.pop()[1])
    if not (times_s := [x.t for x in events if isinstance(x, Publish)]):
        return 0.0
    subscribers = Counter(x.topic for x in events if isinstance(x, Subscribe))
    subscribers.subtract(x.topic for x in events if isinstance(x, Unsubscribe))
    changes = sum(x.t > times_s[0] and not isinstance(x, Publish) for x in events)
    count = len(times_s) if scenario.mobility.moves else min(len(times_s), changes + 1)
    span_s = times_s[-1] - times_s[0]
    is_cut = span_s and count > 1 and len(events) >= MOST_COMMANDS
    factor = (scenario.duration_s - times_s[0]) / span_s if is_cut else 1
    return count * factor * _seconds(network, max(subscribers.values(), default=0))


def _seconds(network: Network, subscribers: int) -> float:
    n, subsets = network.n, 2.0 ** min(subscribers, MOST_SUBSCRIBERS)
    if subscribers > MOST_SUBSCRIBERS or n > MOST_NODES:
        return LINK_S * (len(network.links) + 100)
    return STEP_S * (3.0**subscribers * n + subsets * n**2 + n**3) + ARRAY_S * (subsets + n)
