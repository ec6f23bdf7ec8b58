"""Adds clients to a network. Each client is attached to one router.

A client's link breaks beyond the network's range or the radio's reach, and without either it works at any distance.
"""

from collections.abc import Sequence
from dataclasses import replace
from statistics import median_low
from typing import Any

from pydantic import Field, model_validator

from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.documents.field_types import NodeCount, Part, invalid
from engine.documents.limits import most_nodes
from engine.networks import regular_layout
from engine.networks.network import Network, sorted_links
from engine.networks.node_choice import REST, NodeChoice, choose


class Clients(Part):
    """Clients of the network, called c0, c1, … Its own nodes are their routers."""

    count: NodeCount | None = Field(default=None, description="how many; default: one at each router of `at`")
    at: NodeChoice | None = Field(
        default=None,
        description="which routers have clients: one each, then a second one, …; default: each client at a random one",
    )

    @model_validator(mode="after")
    def _has_count(self) -> Clients:
        if self.at is None and self.count is None:
            raise invalid("neither count nor at", f'a count, or "at": "{REST}" for one at each router')
        return self

    def attached(self, network: Network, seed: int) -> Network:
        """Return the network with the clients added, in turn at the routers `at`, or else at random routers.

        Raises ScenarioError if the network already has clients, or would have too many nodes.
        """
        if network.home is not None:
            allowed = "clients either here or in topology"
            raise ScenarioError("clients", self.count, allowed, "this network has clients already")
        stream = Stream(seed, "clients")
        routers = [] if self.at is None else choose(self.at, network, stream, "clients.at")
        count = self.count or len(routers)
        if network.n + count > most_nodes():
            allowed = f"at most {most_nodes() - network.n:,} in a network of {network.n:,} routers"
            raise ScenarioError("clients.count", count, allowed, "too many clients")
        return attach(
            network, [routers[k % len(routers)] if routers else stream.below(network.n) for k in range(count)]
        )


def attach(network: Network, homes: Sequence[int]) -> Network:
    """Return the network with a new client beside each router in `homes`. Raises ScenarioError."""
    ids = tuple(f"c{k}" for k in range(len(homes)))
    if clashing_id := next((node for node in ids if node in network.index_by_id), None):
        allowed = "routers with other ids than c0, c1, …, which clients get"
        raise ScenarioError("clients", clashing_id, allowed, "a router has the id of a client")
    x, y = regular_layout.around_homes(network.x, network.y, homes, _link_length(network))
    optional_fields: dict[str, Any] = {}
    access_links = [(home, network.n + k) for k, home in enumerate(homes)]
    if network.quality is not None:
        # A client's link has perfect quality in both directions. The qualities must follow the order of the links.
        quality_by_link = dict(zip(network.links, network.quality, strict=True)) | dict.fromkeys(
            access_links, (1.0, 1.0)
        )
        optional_fields["quality"] = tuple(quality_by_link[link] for link in sorted_links(quality_by_link))
    if network.z is not None:
        optional_fields["z"] = (*network.z, *(network.z[home] for home in homes))
    if network.roles:
        optional_fields["roles"] = (*network.roles, *(None for _ in homes))
    # The clients follow the routers in node order. In `home`, each router is its own router.
    return replace(
        network,
        ids=(*network.ids, *ids),
        names=(*network.names, *ids),
        x=(*network.x, *x),
        y=(*network.y, *y),
        links=sorted_links([*network.links, *access_links]),
        home=(*range(network.n), *homes),
        **optional_fields,
    )


def _link_length(network: Network) -> float:
    """Return the median length of a link in the drawing."""
    x, y = network.x, network.y
    lengths = [((x[a] - x[b]) ** 2 + (y[a] - y[b]) ** 2) ** 0.5 for a, b in network.links]
    return median_low(lengths) if lengths else regular_layout.STEP
