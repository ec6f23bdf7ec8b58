"""Estimates the air time that periodic messages need before a run starts, and chooses periods that leave room for them.

The frames are those of a network that has settled. `tests/engine/scenario/automatic/test_control_load.py` compares the
estimate with simulations.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from engine.core.declare import ProtocolSpec
from engine.networks.network import Network
from engine.radios.radio import PERIOD_FACTORS, Radio
from engine.radios.shared_medium import SharedMedium
from engine.radios.sleep import VALIDATED_LOAD

OVERLOAD = 0.25
"""Periodic messages overload the channel if they need more than this share of the air time around a node."""
CONTENT_BYTES = 12
"""The content of a typical control frame: a few numbers, or a hello that lists a few neighbours."""


class Frames(NamedTuple):
    """The frames that a node sends in one period of a timer, on average."""

    broadcasts: float = 1.0
    unicasts: float = 0.0


_RING, _TREE_NEIGHBOURS, _QUIET = Frames(1, 2), Frames(0, 2), Frames(1 / 16)
FRAMES: dict[str, dict[str, Frames]] = {
    "psvr": {"number_s": _RING},
    "psvr2": {"beacon_s": _QUIET, "number_s": _QUIET, "tell_s": _QUIET},
    "ringps": {"number_s": _RING},
    "token-ring": {"number_s": _RING},
    "shen": {"exchange_s": _TREE_NEIGHBOURS},
    "single-tree": {"tell_s": _TREE_NEIGHBOURS},
    "source-trees": {"grow_s": Frames(3.5)},  # two frames, which are long because they list all nodes
    "hash": {"look_s": Frames(0, 0.4)},  # the renewals of subscriptions, over several hops
    "mft": {"retry_s": Frames(0, 0.3)},
    "spine": {"hello_s": Frames(0, 6), "look_s": Frames(0)},
    "rb": {"stabilise_s": Frames(0, 6)},
}
"""The timers of built-in protocols that do not send one broadcast in each period."""
BUSIEST = Frames(2, 5)
"""No built-in protocol sends more in one hello period."""


def period_factor(radio: Radio, network: Network) -> float:
    """Return the factor for all periods: the radio's own, or more if the network is too dense for that.

    It does not depend on the protocol, because the start of the traffic is counted in these periods.
    """
    usual = radio.protocol_hints.period_factor
    needed = min(_air_time_s(BUSIEST, radio, network) / most_load(radio), PERIOD_FACTORS[-1])
    return usual if needed <= usual else next(factor for factor in PERIOD_FACTORS if factor >= needed)


def most_load(radio: Radio) -> float:
    """Return the share of the air time that periodic messages may need. Sleeping radios collide only at a wake-up."""
    return VALIDATED_LOAD if radio.sleeps else OVERLOAD


def control_loads(
    spec: ProtocolSpec, radio: Radio, network: Network, params: Mapping[str, Any]
) -> dict[str, float]:
    """Return the share of the air time around the busiest node that each timer needs, by the name of its period."""
    # The first timer of a layer sends its periodic message, and further timers only tidy up.
    names = dict.fromkeys(next(iter(layer.every.values())) for layer in spec.layers if layer.every)
    frames = FRAMES.get(spec.name, {})
    return {name: _air_time_s(frames.get(name, Frames()), radio, network) / params[name] for name in names}


def _air_time_s(frames: Frames, radio: Radio, network: Network) -> float:
    """Return the time for which the channel around the busiest node is occupied if every node sends these frames."""
    if not isinstance(radio, SharedMedium):
        return 0.0
    size = radio.overhead_bytes + CONTENT_BYTES
    broadcast_s, unicast_s = (radio.channel_time_s(size, is_broadcast=x) for x in (True, False))
    senders = 1 + max(map(len, network.adjacency))
    return senders * (frames.broadcasts * broadcast_s + frames.unicasts * unicast_s)
