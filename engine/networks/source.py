"""Defines the interface of every source of a network: a generator, a built-in network, or lists of nodes and links.

A new generator is a class derived from `Source` and a name in `engine.networks.topology`.
"""

from dataclasses import replace
from math import dist
from typing import Any, ClassVar, Self

from engine.documents.variant import Variant
from engine.networks.network import Network


class Source(Variant):
    """The topology of a scenario document. The web UI offers the presets of the generators."""

    kind: str
    metric: ClassVar[bool] = False
    """Whether a generator gives its nodes positions in metres."""
    random: ClassVar[bool] = False
    """Whether another seed gives another network."""
    regular: ClassVar[bool] = False
    """Whether linked nodes are the nearest nodes, so that a radio gives a similar network if `spaced` places them."""

    @property
    def has_losses(self) -> bool:
        """Whether some link has a measured delivery ratio below 1. The network is not built to find out."""
        return False

    def check(self, at: str) -> None:
        """Raise ScenarioError for errors that the field types cannot express. `at` is the path in the document."""

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the network. The same settings and seed always give the same network.

        `drawn`: whether nodes without a position get one. This takes most of the time, and only pictures need it.

        Raises: ScenarioError if a random network never gets connected, or a built-in network is unknown.
        """
        raise NotImplementedError

    def spaced(self, link_m: float) -> Network:
        """Return a `regular` network with positions in metres, in which the longest link has this length."""
        network = self.build()
        positions = network.positions
        longest = max((dist(positions[a], positions[b]) for a, b in network.links), default=link_m)
        x, y = (
            tuple(round(value * link_m / longest, 1) for value in axis) for axis in (network.x, network.y)
        )
        return replace(network, x=x, y=y, metric=True)

    def for_moving_nodes(self) -> Self:
        """Return the settings to use with mobile nodes, which need not be connected at the start."""
        return self

    @classmethod
    def hints(cls) -> dict[str, Any]:
        """Return the variant's hints for the web UI, with `metric`, `random` and `regular` added."""
        return {**super().hints(), "metric": cls.metric, "random": cls.random, "regular": cls.regular}
