"""Estimates the air time that periodic messages need before a run starts, and chooses periods that leave room for them.

The frames are those of a network that has settled, but without the savings of `repeat`: a network that cannot carry its
start-up never settles. `tests/engine/scenario/automatic/test_control_load.py` compares the estimate with simulations.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from engine.core.declare import ProtocolSpec
from engine.core.medium.meter import BYTE
from engine.core.ordered_sum import ordered_sum
from engine.networks.network import Network, central_node, depths
from engine.radios.radio import PERIOD_FACTORS, Radio
from engine.radios.shared_medium import SharedMedium
from engine.radios.sleep import VALIDATED_LOAD
from engine.scenario.scenario import Scenario

OVERLOAD = 0.25
"""Periodic messages overload the channel if they need more than this share of the air time around a node."""
TINY_NODES, TINY_OVERLOAD = 6, 0.8
"""A network of at most so many nodes has few hidden terminals and short routes, so it bears this larger share."""
OVERLAY_LOAD = 0.08
"""The share that an overlay's periods aim at. Its routes crowd the centre, and one lost frame ends a whole lookup."""
SLEEPING_OVERLAY = 0.15
"""The share that an overlay bears on sleeping radios, where all frames for a node meet at its wake-up."""
RENEWAL_LOAD = 0.1
"""The share that it may take to flood every renewal of a subscription."""
RENEWAL_PERIODS = (2.0, 5.0, 10.0)
"""All protocols renew their subscriptions after the first of these numbers of periods that keeps to RENEWAL_LOAD."""
CONTENT_BYTES = 12
"""The content of a typical control frame: a few numbers, or a hello that lists a few neighbours."""


class Frames(NamedTuple):
    """What a node sends in one period of a timer, on average."""

    broadcasts: float = 1.0
    unicasts: float = 0.0
    routed: float = 0.0
    """Messages to distant nodes, each of which takes several hops."""
    lookups: float = 0.0
    """Searches in an overlay, each of which is log₂ n such messages."""


_RING, _TREE_NEIGHBOURS, _QUIET = Frames(1, 2), Frames(0, 2), Frames(1 / 16)
FRAMES: dict[tuple[str, str], dict[str, Frames]] = {
    ("ring", "number_s"): {"number_s": _RING},
    ("pubsub", "exchange_s"): {"exchange_s": _TREE_NEIGHBOURS},
    ("pubsub", "tell_s"): {"tell_s": _TREE_NEIGHBOURS},
    ("pubsub", "grow_s"): {"grow_s": Frames(3.5)},  # two frames, which are long because they list all nodes
    ("brokers", "look_s"): {"look_s": Frames(0, 0.4)},  # the renewals of subscriptions, over several hops
    ("routes", "retry_s"): {"retry_s": Frames(0, 0.3)},
    ("zones", "hello_s"): {"hello_s": Frames(0, routed=4), "search_s": Frames(0, lookups=0.5)},
    ("paths", "look_s"): {"look_s": Frames(0)},
    ("chord", "stabilise_s"): {
        "stabilise_s": Frames(0, routed=2),
        "search_s": Frames(0, lookups=0.7),
        "fix_s": Frames(0, lookups=2),
    },
    # Only PSVR 2 has this layer. All its higher layers are quiet.
    ("motion", "hello_s"): {"beacon_s": _QUIET, "number_s": _QUIET, "tell_s": _QUIET},
}
"""The timers that do not send one broadcast in each period, by a layer's name and first timer. Later entries win.

The protocol's name plays no part, so that a copy gets the values of its original.
"""
BUSIEST = Frames(3, 2)
"""No built-in protocol sends more to its neighbours in one hello period."""


def _frames(spec: ProtocolSpec) -> dict[str, Frames]:
    """Return what each of the protocol's timers sends, by the name of its period."""
    # The first timer of a layer sends its periodic message, and most further timers only tidy up.
    firsts = [(layer.name, next(iter(layer.every.values()))) for layer in spec.layers if layer.every]
    periods = {name for layer in spec.layers for name in layer.every.values()}
    known = {name: x for first, timers in FRAMES.items() if first in firsts for name, x in timers.items()}
    return {name: Frames() for _, name in firsts} | {name: x for name, x in known.items() if name in periods}


def is_overlay(spec: ProtocolSpec) -> bool:
    """Return whether the protocol's periodic messages cross the network."""
    return spec.has_far_messages and any(frames.routed for frames in _frames(spec).values())


def period_factor(radio: Radio, network: Network) -> float:
    """Return the factor for the periods of all protocols: the radio's own, or more if the network is too dense for that."""
    needed = _air_time_s(BUSIEST, radio, network) / _most_load(radio)
    return _first(PERIOD_FACTORS, needed, radio.protocol_hints.period_factor)


def collision_share(radio: Radio, network: Network) -> float:
    """Return roughly the share of hellos that collide, which is the share of the air time that periodic messages need."""
    return min(1.0, _air_time_s(BUSIEST, radio, network) / period_factor(radio, network))


def own_factor(spec: ProtocolSpec, radio: Radio, network: Network) -> float:
    """Return the factor for this protocol's periods. An overlay needs longer periods the larger the network is."""
    common = period_factor(radio, network)
    if not is_overlay(spec):
        return common
    loads = control_loads(spec, radio, network, {p.name: p.default for p in spec.all_params()})
    return _first(PERIOD_FACTORS, ordered_sum(loads.values()) / OVERLAY_LOAD, common)


def renewal_periods(scenario: Scenario, network: Network) -> float:
    """Return the hello periods between two renewals of a subscription, which are the same for all protocols.

    Only the workload's subscriptions count, because a live command must not change a parameter.
    """
    radio, workload = scenario.radio, scenario.workload
    if workload is None or not radio.shares_medium:
        return RENEWAL_PERIODS[0]
    subscriptions = len(workload.chosen_nodes(network, 0)["subscribers"]) * workload.subscriptions
    needed_s = _air_time_s(Frames(subscriptions), radio, network) / RENEWAL_LOAD
    return _first(RENEWAL_PERIODS, needed_s / period_factor(radio, network), RENEWAL_PERIODS[0])


def _first(values: Sequence[float], needed: float, least: float) -> float:
    """Return `least` if it is as large as needed, or else the first of the values that is, or else the last."""
    return least if needed <= least else next((x for x in values if x >= needed), values[-1])


def _most_load(radio: Radio) -> float:
    """Return the share of the air time that messages to neighbours may need. Sleeping radios collide only at a wake-up."""
    return VALIDATED_LOAD if radio.sleeps else OVERLOAD


def bearable_load(spec: ProtocolSpec, radio: Radio, network: Network) -> float:
    """Return the share of the air time beyond which this protocol's periodic messages keep it from working."""
    if network.n <= TINY_NODES:
        return TINY_OVERLOAD
    return SLEEPING_OVERLAY if radio.sleeps and is_overlay(spec) else _most_load(radio)


def control_loads(
    spec: ProtocolSpec, radio: Radio, network: Network, params: Mapping[str, Any]
) -> dict[str, float]:
    """Return the share of the air time around the busiest node that each timer needs, by the name of its period."""
    return {
        name: _air_time_s(frames, radio, network) / params[name] for name, frames in _frames(spec).items()
    }


def _air_time_s(frames: Frames, radio: Radio, network: Network) -> float:
    """Return the time for which the channel around the busiest node is occupied if every node sends these frames."""
    if not isinstance(radio, SharedMedium):
        return 0.0
    size = radio.overhead_bytes + CONTENT_BYTES
    broadcast_s, unicast_s = (radio.channel_time_s(size, is_broadcast=x) for x in (True, False))
    unicast_s += radio.air_time_s(radio.ack_bits // BYTE) if radio.acks else 0.0
    unicasts = frames.unicasts
    if far := frames.routed + frames.lookups * (network.n - 1).bit_length():
        # A route is about as long as the way from the centre to the edge.
        unicasts += far * max(depths(network.adjacency, [central_node(network)]))
    senders = 1 + max(map(len, network.adjacency))
    return senders * (frames.broadcasts * broadcast_s + unicasts * unicast_s)
