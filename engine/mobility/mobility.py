"""Defines the interface of all mobility models: their settings in the scenario, and the paths that nodes follow.

A model is one file with a class derived from `Mobility`, and a name in `engine.mobility.registry`. Compute paths with
+ − × / and √ only, so that a run is the same on every machine.
"""

from collections.abc import Iterator, Mapping
from math import inf
from typing import Annotated, ClassVar, NamedTuple, TypeAlias

from pydantic import Field

from engine.documents.field_types import Number
from engine.documents.variant import Variant
from engine.networks.network import Network

Step = Annotated[
    float,
    Number(0.01, 10.0, "seconds"),
    Field(description="how often the radio model updates the positions of the nodes"),
]


Point: TypeAlias = tuple[float, float]


class Leg(NamedTuple):
    """A straight piece of a path at constant speed, from (x, y) at `begin_s` to (to_x, to_y) at `end_s`."""

    begin_s: float
    end_s: float
    x: float
    y: float
    to_x: float
    to_y: float

    @staticmethod
    def rest(begin_s: float, end_s: float, x: float, y: float) -> Leg:
        """Return a leg during which the node stays at (x, y)."""
        return Leg(begin_s, end_s, x, y, x, y)


class Ways(NamedTuple):
    """The paths of the mobile nodes. `legs` has each node's legs from time 0 on, without a gap; other nodes are static.

    step_s: how often the radio model updates the positions. corners: two opposite corners of the area of all paths.
    """

    step_s: float = inf
    legs: Mapping[int, Iterator[Leg]] = {}
    corners: tuple[Point, Point] = ((0.0, 0.0), (0.0, 0.0))


class Mobility(Variant):
    """A mobility model."""

    moves: ClassVar[bool] = True
    """Whether any node moves by itself."""

    kind: str

    @property
    def written_side_m(self) -> float | None:
        """The side of a square that is as large as the written field of movement, or None if there is no such field."""
        return None

    def automatic_field(self, network: Network, side_m: float | None = None) -> dict[str, float]:
        """Return the omitted settings that make the field of movement the network's area. Raises ScenarioError.

        `side_m` is the side of the square of a random network. Other networks end at their farthest nodes.
        """
        return {}

    def travellers(self, network: Network, distance_m: float, within_s: float) -> int:
        """Count the nodes that move farther than this distance within this time. Raises ScenarioError."""
        return 0

    def ways(self, network: Network, seed: int) -> Ways:
        """Return the paths of all mobile nodes. Raises ScenarioError, for example for an unknown node."""
        raise NotImplementedError
