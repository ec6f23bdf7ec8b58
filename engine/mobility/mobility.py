"""The interface of all mobility models: settings in the scenario document, and the ways that nodes take.

A model is one file with a class derived from `Mobility`, and a name in `engine.mobility.registry`. Work out ways with
+ − × / and √ only: then a run is the same on every machine.
"""

from __future__ import annotations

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
    """Straight on at constant speed: at (x, y) from `begin_s` on, at (to_x, to_y) at `end_s`."""

    begin_s: float
    end_s: float
    x: float
    y: float
    to_x: float
    to_y: float

    @staticmethod
    def rest(begin_s: float, end_s: float, x: float, y: float) -> Leg:
        """A stay."""
        return Leg(begin_s, end_s, x, y, x, y)


class Ways(NamedTuple):
    """The way of each node that moves, by node: legs from time 0 on, without a gap. Others stay.

    step_s: the radio takes notice of where nodes are this often; corners: two of the area that they stay in.
    """

    step_s: float = inf
    legs: Mapping[int, Iterator[Leg]] = {}
    corners: tuple[Point, Point] = ((0.0, 0.0), (0.0, 0.0))


class Mobility(Variant):
    """A mobility model."""

    moves: ClassVar[bool] = True
    """Whether any node moves by itself."""

    kind: str

    def ways(self, network: Network, seed: int) -> Ways:
        """The ways of all nodes. Raises ScenarioError, such as for nodes that the network does not have."""
        raise NotImplementedError
