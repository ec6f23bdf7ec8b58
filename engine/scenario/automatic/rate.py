"""Chooses the rate of the traffic. It never depends on the protocol, so that rivals get the same publications."""

from collections.abc import Callable
from itertools import count

from engine.networks.network import Network
from engine.networks.node_choice import ShareOfNodes
from engine.networks.random_networks import Geometric
from engine.radios.radio import Radio
from engine.radios.shared_medium import SharedMedium
from engine.scenario.scenario import Scenario
from engine.scenario.workload import Workload

RATE_PER_S = 0.1
SLEEPING_RATE_PER_S = 0.05
"""A broadcast of a sleeping radio lasts a whole wake-up interval."""
MOST_LOAD, NEIGHBOURS = 0.1, 10
"""Flooding all publications may take this share of the air time around a node with this many neighbours."""
SHORTEST_FRAME_S = 0.005
"""With its backoff, its ACK and its retries, even a short frame keeps the neighbours waiting for about this long."""


def usual_rate_per_s(radio: Radio) -> float:
    """Return how often each of a few publishers publishes on this radio."""
    return SLEEPING_RATE_PER_S if radio.sleeps else RATE_PER_S / radio.hop_scale


def rate_per_s(scenario: Scenario, network: Callable[[], Network]) -> float:
    """Return the radio's usual rate, or a lower round rate if that many publishers would overload the channel."""
    radio, usual = scenario.radio, usual_rate_per_s(scenario.radio)
    if scenario.workload is None or not isinstance(radio, SharedMedium):
        return usual
    publishers = _publishers(scenario, scenario.workload, network) or 1
    frame_s = max(SHORTEST_FRAME_S, radio.channel_time_s(radio.overhead_bytes + radio.payload_bytes))
    most = MOST_LOAD / (NEIGHBOURS * frame_s * publishers) + 1e-12
    return at_most(usual, most)


def at_most(rate: float, most: float) -> float:
    """Return the rate, or else the highest of the round rates 0.5, 0.2, 0.1, 0.05 and so on within this limit."""
    rates = (float(f"{digit}e{-k}") for k in count(1) for digit in (5, 2, 1))
    return rate if rate <= most else next(x for x in rates if x <= most)


def _publishers(scenario: Scenario, workload: Workload, network: Callable[[], Network]) -> int:
    """Count the publishers. The network is avoided where possible, because a sweep is checked at many points."""
    choice, topology = workload.publishers, scenario.topology
    if isinstance(choice, int):
        return choice
    if isinstance(choice, ShareOfNodes) and isinstance(topology, Geometric) and scenario.clients is None:
        return choice.count(topology.count)
    return len(workload.chosen_nodes(network(), 0)["publishers"])
