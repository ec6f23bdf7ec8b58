"""Sizes generated networks for a radio that makes its links from positions."""

import json
from dataclasses import replace
from functools import lru_cache

from engine.documents.written import written
from engine.layers.good_links import USABLE
from engine.networks.network import Network
from engine.networks.random_networks import Geometric
from engine.networks.source import Source
from engine.radios.radio import Radio
from engine.radios.registry import load_radio

GOOD = 0.9
"""Links that deliver this share of their frames should connect the network, so that no route needs a weak link."""
WIDEST, NARROWEST, STEP = 1.25, 0.6, 0.95
"""The search tries links from the first to the second share of the radio's range, each `STEP` times the previous."""
MOBILE = 0.9
"""The share for mobile nodes, whose first positions say nothing about their later links."""


def spacing_m(topology: Source, radio: Radio) -> float | None:
    """Return the length of the links of a regular network on this radio, or None if its nodes are not placed."""
    return radio.spacing_m if topology.regular else None


def side_m(topology: Source, radio: Radio, seed: int, *, moves: bool) -> float | None:
    """Return the side of the square in which a random network has its `mean_degree` on this radio.

    The result is None if the topology has a written side or no `mean_degree`, or if the radio has no range.
    Raises: ScenarioError if the network cannot be generated.
    """
    if not isinstance(topology, Geometric) or topology.mean_degree is None or written(topology, "side_m"):
        return None
    if (range_m := radio.range_m()) is None:
        return None
    if moves:
        return topology.side_for(MOBILE * range_m)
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
