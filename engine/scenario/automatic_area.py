"""Sizes generated networks for their field of movement, or for a radio that makes its links from positions."""

import json
from dataclasses import replace
from functools import lru_cache

from engine.documents.written import with_automatic, written
from engine.layers.good_links import USABLE
from engine.mobility.mobility import Mobility
from engine.networks.network import Network
from engine.networks.random_networks import Geometric
from engine.networks.regular_networks import Regular
from engine.networks.source import Source
from engine.radios.lora import Modulation
from engine.radios.radio import Radio
from engine.radios.registry import load_radio
from engine.scenario.mobile_network import connected_if_possible, steady_side_m

GOOD = 0.9
"""Links that deliver this share of their frames should connect the network, so that no route needs a weak link."""
WIDEST, NARROWEST, STEP = 1.25, 0.6, 0.95
"""The search tries links from the first to the second share of the radio's range, each `STEP` times the previous."""
OF_LINK_LENGTH = {"kind", "mac", "preset", *Modulation._fields}
"""Only these settings of a radio change the links of a regular network, so that another power has the same network."""


def automatic_size(topology: Source, radio: Radio, seed: int, mobility: Mobility) -> dict[str, float]:
    """Return the omitted field of the topology that sets its size, with its value. Raises ScenarioError."""
    side = side_of_field(topology, mobility)
    return {"side_m": side} if side else area(topology, radio, seed, mobility)


def side_of_field(topology: Source, mobility: Mobility) -> float | None:
    """Return the side that a random network takes from a written field of movement, over which its nodes will spread."""
    is_unsized = isinstance(topology, Geometric) and not written(topology, "side_m")
    return mobility.written_side_m if is_unsized else None


def area(topology: Source, radio: Radio, seed: int, mobility: Mobility) -> dict[str, float]:
    """Return the omitted field of the topology that sets its size on this radio, with its value. Raises ScenarioError."""
    if isinstance(topology, Regular) and not written(topology, "link_m") and radio.spacing_m:
        settings = radio.model_dump(mode="json", include=OF_LINK_LENGTH, exclude_none=True)
        unsized = with_automatic(topology, link_m=None)
        return {"link_m": _link_m(unsized, json.dumps(settings), seed)}
    side = side_m(topology, radio, seed, mobility)
    return {"side_m": side} if side else {}


def spacing_m(topology: Source, radio: Radio) -> float | None:
    """Return the length of the links of a regular network on this radio, or None if its nodes are not placed.

    An omitted length is the radio's usual length here. `area` may shorten it.
    """
    return radio.spacing_m and (topology.link_m or radio.spacing_m) if isinstance(topology, Regular) else None


@lru_cache(maxsize=64)
def _link_m(topology: Regular, radio_json: str, seed: int) -> float:
    """Return the radio's usual length of a link, or a shorter length if shadowing would leave a gap in the network."""
    radio = load_radio(json.loads(radio_json))
    usual_m, share = radio.spacing_m or 0.0, 1.0
    while True:
        link_m = round(share * usual_m, 1)
        good = _with_links_from(GOOD, radio.linked(topology.spaced(link_m), seed))
        share *= STEP
        if len(good.components()) == 1 or share < NARROWEST:
            return link_m


def side_m(topology: Source, radio: Radio, seed: int, mobility: Mobility) -> float | None:
    """Return the side of the square in which a random network has its `mean_degree` on this radio.

    The result is None if a side or a field of movement is written, or without `mean_degree` or a radio that has a range.
    Raises: ScenarioError if the network cannot be generated.
    """
    if not isinstance(topology, Geometric) or written(topology, "side_m") or mobility.written_side_m:
        return None
    return suited_side_m(topology, radio, seed, mobility)


def suited_side_m(topology: Geometric, radio: Radio, seed: int, mobility: Mobility) -> float | None:
    """Return the result of `side_m` as if neither a side nor a field of movement were written."""
    if topology.mean_degree is None or radio.range_m() is None:
        return None
    if mobility.moves:
        if side := steady_side_m(topology, radio, seed, mobility):
            return side
        topology = connected_if_possible(topology, seed)
    return _search(topology.model_dump_json(exclude_unset=True), radio.model_dump_json(), seed)


@lru_cache(maxsize=64)
def _search(topology_json: str, radio_json: str, seed: int) -> float:
    """Return the largest side at which the usable links reach the mean degree, and good links connect the network.

    Shadowing makes some links longer and others shorter than the range, so no formula gives this side.
    """
    topology = Geometric.model_validate_json(topology_json)
    radio, share = load_radio(json.loads(radio_json)), WIDEST
    range_m, mean_degree = radio.range_m() or 0.0, topology.mean_degree or 0.0
    while True:
        side = topology.side_for(share * range_m)
        network = radio.linked(topology.model_copy(update={"side_m": side}).build(seed), seed)
        is_dense = 2 * len(_with_links_from(USABLE, network).links) >= mean_degree * network.n
        is_whole = topology.allow_disconnected or len(_with_links_from(GOOD, network).components()) == 1
        share *= STEP
        if (is_dense and is_whole) or share < NARROWEST:
            return side


def _with_links_from(least_ratio: float, network: Network) -> Network:
    links = zip(network.links, network.quality or (), strict=True)
    return replace(network, links=tuple(link for link, q in links if min(q) >= least_ratio), quality=None)
