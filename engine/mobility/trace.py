"""Defines the mobility model in which nodes follow given paths, such as recorded movements."""

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from math import inf, sqrt
from typing import Annotated, Literal, TypeAlias

from pydantic import Field

from engine.core.errors import ScenarioError
from engine.documents.field_types import Coordinate, FieldType, NodeId, Time, invalid
from engine.mobility.mobility import Leg, Mobility, Step, Ways
from engine.networks.network import Network

Stop: TypeAlias = tuple[Time, Coordinate, Coordinate]
"""Seconds, x, y."""


class _Path(FieldType):
    """Checks that a path is a list of waypoints, each with a time, x and y."""

    def allowed(self) -> str:
        return "[seconds, x, y] for every waypoint, in the order of time, such as [[0, 12.5, 40], [31.2, 80, 44.1]]"

    def check(self, value: object) -> object:
        if not isinstance(value, list | tuple) or not value:
            raise invalid("not a path", self.allowed())
        if any(not isinstance(stop, list | tuple) or len(stop) != 3 for stop in value):
            raise invalid("not a path", self.allowed())
        return value


class Trace(Mobility):
    """Nodes are at given positions at given times. They move straight between these waypoints, and stay at the last."""

    title = "Recorded paths"

    kind: Literal["trace"]
    paths: dict[NodeId, Annotated[tuple[Stop, ...], _Path()]] = Field(
        min_length=1, description="by node: (seconds, x, y) in the order of time; others stay"
    )
    step_s: Step = 0.1
    jumps: bool = Field(
        default=False,
        exclude_if=lambda jumps: not jumps,  # documents without it stay readable for older versions
        description="nodes stay until the time of their next waypoint and then jump there, as in Cooja",
    )

    def first_move_s(self) -> float:
        """Return the time at which the first node leaves a waypoint, or infinity."""
        legs = (leg for stops in self.paths.values() for leg in pairwise(stops))
        return min(((b if self.jumps else a)[0] for a, b in legs if a[1:] != b[1:]), default=inf)

    def moves_s(self, network: Callable[[], Network]) -> Iterator[float]:
        """Yield the beginning and the end of each move. `network` is called only for a first waypoint after 0 s."""
        for node, stops in self.paths.items():
            path = stops if stops[0][0] == 0 else (_initial_stop(network(), node), *stops)
            for a, b in pairwise(path):
                if a[1:] != b[1:] and b[0] > 0:
                    yield from (b[0],) if self.jumps else (a[0], b[0])

    def travellers(self, network: Network, distance_m: float, within_s: float) -> int:
        """Count the nodes that get this far from their start, and are at times fast enough to do so within this time."""

        def travels(node: str, stops: Sequence[Stop]) -> bool:
            path = stops if stops[0][0] == 0 else (_initial_stop(network, node), *stops)
            is_fast = any(_metres(a, b) * within_s > distance_m * (b[0] - a[0]) for a, b in pairwise(path))
            return is_fast and any(_metres(path[0], stop) > distance_m for stop in stops)

        return sum(travels(node, stops) for node, stops in self.paths.items())

    def ways(self, network: Network, seed: int) -> Ways:
        """Return the given paths. Raises ScenarioError for an unknown node or a step back in time."""
        legs = {}
        for node, stops in self.paths.items():
            v = network.index(node, f"mobility.paths.{node}")
            # Each waypoint is (time, x, y).
            for k in range(1, len(stops)):
                if stops[k][0] < stops[k - 1][0]:
                    allowed = f"at least {stops[k - 1][0]:g}, the time before it"
                    raise ScenarioError(
                        f"mobility.paths.{node}[{k}]", stops[k][0], allowed, "a step back in time"
                    )
            legs[v] = _legs(stops, network.x[v], network.y[v], self.jumps)
        # The result includes the bounding box of all initial positions and waypoints.
        stops_x, stops_y = zip(*((x, y) for stops in self.paths.values() for _, x, y in stops), strict=True)
        x, y = (*network.x, *stops_x), (*network.y, *stops_y)
        return Ways(self.step_s, legs, ((min(x), min(y)), (max(x), max(y))))


def _initial_stop(network: Network, node: str) -> Stop:
    v = network.index(node, f"mobility.paths.{node}")
    return 0.0, network.x[v], network.y[v]


def _metres(a: Stop, b: Stop) -> float:
    dx, dy = b[1] - a[1], b[2] - a[2]
    return sqrt(dx * dx + dy * dy)


def delayed(ways: Ways, delay_s: float) -> Ways:
    """Return the paths on which each node first rests for `delay_s` where it is at 0 s."""

    def later(legs: Iterator[Leg]) -> Iterator[Leg]:
        for leg in legs:
            if leg.begin_s == 0 < leg.end_s:
                yield Leg.rest(0.0, delay_s, leg.x, leg.y)
            yield leg._replace(begin_s=leg.begin_s + delay_s, end_s=leg.end_s + delay_s) if leg.end_s else leg

    return ways._replace(legs={v: later(legs) for v, legs in ways.legs.items()})


def _legs(stops: Sequence[Stop], x: float, y: float, jumps: bool) -> Iterator[Leg]:
    """Yield the legs from (x, y) through all waypoints, and then an endless rest."""
    t = 0.0
    for arrival_s, to_x, to_y in stops:
        # With `jumps`, the node waits until the waypoint's time instead of travelling towards the waypoint.
        yield Leg.rest(t, arrival_s, x, y) if jumps else Leg(t, arrival_s, x, y, to_x, to_y)
        t, x, y = arrival_s, to_x, to_y
    yield Leg.rest(t, inf, x, y)
