"""Builds the random network of a run with mobile nodes.

It is the static network, so that a few mobile nodes change nothing else. Nodes with a steady start are then put where
their paths begin. If they are more than `FEW`, the static network says little about later links. It need not be connected
then, and the range or the square is chosen so that the steady state has the `mean_degree`.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import lru_cache
from math import sqrt

from engine.core.errors import ScenarioError
from engine.core.ordered_sum import ordered_sum
from engine.core.portable_math import LN10, log
from engine.documents.limits import most_links
from engine.documents.written import with_automatic, written
from engine.layers.good_links import USABLE
from engine.mobility.mobility import Mobility
from engine.mobility.waypoint import Waypoint
from engine.networks.network import Network, linked_within, numbered
from engine.networks.random_networks import Geometric, range_for_degree
from engine.networks.source import Source
from engine.radios.propagation import TYPICAL_BYTES, Propagation
from engine.radios.radio import Radio
from engine.radios.scalar import normal
from engine.radios.sites import Sites

FEW = 0.2
"""Up to this share of the nodes, or a single node, raises the mean degree by less than 5 % by crowding the centre."""
SPAN_S = 300.0
"""The usual measured time of a run, before the radio's `time_scale`."""
STILL_OF_RANGE, STILL_OF_SPACING = 0.1, 0.25
"""Nodes hardly move if in that time they cover at most this share of the range, or of the radio's `spacing_m`."""
_ALMOST = 1 - 1e-9
"""Rounding errors must not put the degree of a complete network out of reach."""
_SHADOWS = 32
"""The number of equally likely values that stand for the shadowing."""


def moves_far(topology: Source, radio: Radio, mobility: Waypoint) -> bool:
    """Return whether the nodes of a random network move far enough in a run of the usual length to change its density.

    Neither the duration nor the radio's power counts, so that they do not change the first positions.
    """
    if not isinstance(topology, Geometric):
        return False
    if radio.spacing_m:
        return mobility.speeds[1] * SPAN_S * radio.time_scale > STILL_OF_SPACING * radio.spacing_m
    side_m = written(topology, "side_m") or mobility.written_side_m or topology.side_m
    range_m = topology.range_m or side_m * range_for_degree(topology.count, topology.mean_degree or 0.0)
    return mobility.speeds[1] * SPAN_S > STILL_OF_RANGE * range_m


def mobile_network(topology: Geometric, radio: Radio, seed: int, mobility: Mobility) -> Network:
    """Return the network at time 0, before the radio makes its links. Raises ScenarioError."""
    crowd = _crowd(topology, radio, seed, mobility)
    network = (topology.for_moving_nodes() if crowd else connected_if_possible(topology, seed)).build(seed)
    if not (isinstance(mobility, Waypoint) and mobility.steady_start):
        return network
    side_m, range_m = topology.side_m, network.range_m or 0.0
    mobility = with_automatic(mobility, **mobility.automatic_field(network, side_m))
    ways = mobility.ways(Sites(radio, topology).with_roles(network), seed)
    x, y = list(network.x), list(network.y)
    for v, legs in ways.legs.items():
        _, _, x[v], y[v], _, _ = next(legs)
    if crowd and (wanted := topology.mean_degree):
        state, n = mobility.steady_state(ways.corners[1]), network.n
        longest_m = sqrt(2) * max(side_m, *state.corner)
        range_m = _least(lambda r: state.mean_degree(n, crowd, side_m, r) >= wanted * _ALMOST, longest_m)
        range_m = longest_m if wanted >= n - 1 else range_m
    links = linked_within(tuple(x), tuple(y), range_m, most=most_links())
    return replace(network, x=tuple(x), y=tuple(y), links=tuple(links), range_m=range_m)


def steady_side_m(topology: Geometric, radio: Radio, seed: int, mobility: Mobility) -> float | None:
    """Return the side, in whole metres, at which the usable links of the steady state have the `mean_degree`.

    The result is None if the network keeps the square of its static nodes. Raises ScenarioError.
    """
    crowd = _crowd(topology, radio, seed, mobility)
    if not (crowd and isinstance(mobility, Waypoint) and isinstance(radio, Propagation)):
        return None
    least_dbm = 10.0 * log(radio.least_power(USABLE, TYPICAL_BYTES)) / LN10
    shadows_db = (radio.shadowing_db * normal((k + 0.5) / _SHADOWS) for k in range(_SHADOWS))
    ranges_m = [radio.reach_m(radio.tx_dbm + db - least_dbm) for db in shadows_db]
    n, wanted = topology.count, topology.mean_degree or 0.0

    def is_sparse(side_m: float) -> bool:
        state = mobility.steady_state((side_m, side_m))
        return (
            ordered_sum(state.mean_degree(n, crowd, side_m, r) for r in ranges_m)
            < wanted * _ALMOST * _SHADOWS
        )

    return float(max(1, round(_least(is_sparse, 2 * topology.side_for(ranges_m[-1])))))


def connected_if_possible(topology: Geometric, seed: int) -> Geometric:
    """Return the settings of the static network, or of its first draw if it is too sparse. Raises ScenarioError."""
    first_draw = topology.for_moving_nodes()
    is_possible = topology.allow_disconnected or _connects(topology.model_dump_json(exclude_none=True), seed)
    return topology if is_possible else first_draw


@lru_cache(maxsize=64)
def _connects(topology_json: str, seed: int) -> bool:
    try:
        Geometric.model_validate_json(topology_json).build(seed)
    except ScenarioError:
        return False
    return True


def _crowd(topology: Geometric, radio: Radio, seed: int, mobility: Mobility) -> int:
    """Return how many nodes have a steady start, or 0 if they are few."""
    if not (isinstance(mobility, Waypoint) and mobility.steady_start):
        return 0
    n = topology.count
    nodes = topology.named(numbered((), ((0.0,) * n, (0.0,) * n)))
    count = len(mobility.chosen(Sites(radio, topology).with_roles(nodes), seed))
    return count if count > max(1, FEW * n) else 0


def _least(holds: Callable[[float], bool], high: float) -> float:
    """Return the least length up to `high` for which a condition holds, by bisection."""
    low = 0.0
    for _ in range(24):
        middle = (low + high) / 2
        low, high = (low, middle) if holds(middle) else (middle, high)
    return high
