"""Compares a run's links with the nodes that the device of a node list has heard directly.

The device received these nodes' frames, so only the direction towards its node counts. The comparison covers the nodes
that are switched on at the start. It changes nothing in the run.
"""

import math
from bisect import bisect_left
from collections.abc import Iterable
from typing import Annotated, TypedDict

from pydantic import Field, with_config

from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import either, titled
from engine.networks.device import Device
from engine.networks.explicit import Explicit
from engine.networks.network import Network
from engine.radios.lora import LoRa
from engine.radios.own_mesh import Modelled
from engine.scenario.scenario import Scenario, Settled
from engine.scenario.schedule import Schedule

LOWEST_M = 1.0  # of an antenna


@with_config(extra="forbid")
class DirectLinks(TypedDict):
    """The links towards the device of a node list at the start, compared with the nodes that it has heard directly."""

    node: Annotated[str, Field(description="the device's node")]
    measured: Annotated[int, Field(description="the nodes of the run that the device has heard directly")]
    found: Annotated[int, Field(description="how many of these nodes it also hears in the simulation")]
    others: Annotated[int, Field(description="the further nodes that it hears in the simulation")]
    missing: Annotated[list[str], Field(description="the nodes that it hears only in the real mesh")]
    lacks_many: Annotated[bool, Field(description="whether so many links are missing that the run warns")]
    longest_m: Annotated[int, Field(description="the length of the longest measured link")]
    checks_height: Annotated[
        bool, Field(description="whether many links would be missing if the common antenna height were 1 m")
    ]
    note: Annotated[str, Field(description="the counts in words")]


def lora_device(scenario: Scenario) -> Device | None:
    """Return the device of the network's file, or None if there is none or the run's radio is not the device's kind."""
    topology = scenario.topology
    return topology.device if isinstance(topology, Explicit) and isinstance(scenario.radio, LoRa) else None


def direct_links(scenario: Settled, network: Network) -> DirectLinks | None:
    """Return the comparison, or None if nothing was measured or the links do not follow from the file's positions.

    `network` has the links that the radio makes at the start.
    """
    device = lora_device(scenario)
    if device is None or device.node is None or scenario.mobility.moves:
        return None
    if (own := scenario.own_mesh()) is not None and own.is_measured:
        return None
    working = set(network.ids) - _off_at_start(scenario, network)
    if not (heard := device.heard_among(working)):
        return None
    v = network.index_by_id[device.node]
    simulated = {network.ids[w] for w in network.adjacency[v] if _reaches(network, w, v)} & working
    missing = [node for node in heard if node not in simulated]
    found, others = len(heard) - len(missing), len(simulated - heard.keys())
    longest_m = round(
        max(math.dist(network.positions[v], network.positions[network.index_by_id[node]]) for node in heard)
    )
    at_lowest = _found_at_lowest(scenario, network, device.node, heard)
    checks_height = _lacks_many(at_lowest, len(heard))
    length = f"{longest_m:,} m" if longest_m < 1000 else f"{longest_m / 1000:,.1f} km"
    unchecked = (
        f" This count cannot check the height of all antennas, because {LOWEST_M:g} m is enough for {at_lowest:,} "
        "of the links."
    )
    return {
        "node": device.node,
        "measured": len(heard),
        "found": found,
        "others": others,
        "missing": missing,
        "lacks_many": _lacks_many(found, len(heard)),
        "longest_m": longest_m,
        "checks_height": checks_height,
        "note": f"The simulation has {found:,} of {_described(len(heard), network, device.node)}, and adds "
        f"{others:,} other neighbour{'s' * (others != 1)} there. The longest measured link is {length} long."
        + ("" if checks_height else unchecked),
    }


def of_direct_links(scenario: Settled, network: Network) -> list[RunWarning]:
    """Return a warning if the run lacks many of the measured links."""
    links = direct_links(scenario, network)
    if links is None or not links["lacks_many"]:
        return []
    return WarningKind.MISSING_LINKS.of(
        f"The simulation lacks {len(links['missing']):,} of {_described(links['measured'], network, links['node'])}, "
        "so it may deliver far less than the real mesh. If the radio has the device's settings, try a greater "
        f"{titled('antenna_height_m')}{either(' in radio.nodes', '')}"
    )


def _lacks_many(found: int, measured: int) -> bool:
    """Shadowing and coarse positions explain why up to a third of the links is missing."""
    return 3 * (measured - found) > measured


def _found_at_lowest(scenario: Settled, network: Network, node: str, heard: Iterable[str]) -> int:
    """Return how many of these nodes the node hears if the entries for all nodes have the lowest height.

    Heights of single nodes are known, and stay. Shadowing is left out, so that the result is the same for each seed.
    """
    radio = scenario.radio
    assert isinstance(radio, LoRa)
    lowest = {"antenna_height_m": LOWEST_M}
    entries = tuple(
        x.model_copy(update=lowest) if x.match == "*" and x.antenna_height_m else x for x in radio.nodes
    )
    lowered = radio.model_copy(update={"nodes": entries, "shadowing_db": 0.0})
    mesh = Modelled(lowered, scenario.topology, scenario.seed)
    at = dict(zip(network.ids, network.positions, strict=True))
    return sum(mesh.qualities(sender, node, at[sender], at[node])[0] > 0 for sender in heard)


def _described(measured: int, network: Network, node: str) -> str:
    name = network.names[network.index_by_id[node]]
    return f"{measured:,} measured direct link{'s' * (measured != 1)} to {name}"


def _reaches(network: Network, sender: int, receiver: int) -> bool:
    """Return whether the link between two neighbours works in this direction."""
    k = bisect_left(network.links, (min(sender, receiver), max(sender, receiver)))
    return network.quality is None or network.quality[k][sender > receiver] > 0


def _off_at_start(scenario: Settled, network: Network) -> set[str]:
    """Return the nodes that the events at 0 s switch off, such as a router that is only planned."""
    schedule = Schedule(scenario.model_copy(update={"workload": None}), network)
    while schedule.due == 0:
        schedule.pop()
    return schedule.registry.failed
