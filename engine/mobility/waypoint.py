"""Defines random waypoint, the mobility model of most papers on ad-hoc networks.

Source: Johnson, Maltz: Dynamic Source Routing in Ad Hoc Wireless Networks (1996).
"""

from collections.abc import Iterator
from math import ceil, sqrt
from typing import Annotated, Any, Literal

from pydantic import Field, model_validator

from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.documents.field_types import Boolean, FieldType, Metres, Number, Time, invalid
from engine.documents.variant import Preset
from engine.documents.written import written
from engine.mobility.mobility import Leg, Mobility, Point, Step, Ways
from engine.mobility.steady_state import SteadyState
from engine.networks.network import Network
from engine.networks.node_choice import REST, NodeChoice, choose

SPEED = Number(0.01, 100.0, "metres per second")
_TOO_FAST = "a node crosses the field within one step"


class _Speed(FieldType):
    """Checks that a value is one speed, or a pair of the slowest and the fastest speed."""

    def allowed(self) -> str:
        return f"{SPEED.allowed()}, or the slowest and the fastest, such as [1, 3]"

    def limits(self) -> dict[str, Any]:
        return SPEED.limits()

    def check(self, value: object) -> object:
        """Return one valid speed, or a valid (slowest, fastest) pair; raise a validation error otherwise."""
        if not isinstance(value, list | tuple):
            return SPEED.check(value)
        if len(value) != 2:
            raise invalid("not a range of speeds", self.allowed())
        slowest, fastest = map(SPEED.check, value)
        if slowest > fastest:  # type: ignore[operator]
            raise invalid("the slowest speed comes first", self.allowed())
        return tuple(value)


class Waypoint(Mobility):
    """Each node moves straight to a random point of the field, pauses there, and continues to another point."""

    title = "Random waypoint"
    presets = (
        Preset(
            "Random waypoint",
            "Each node moves to a random point, then to the next.",
            {"speed_m_per_s": 2.0},
        ),
    )

    kind: Literal["waypoint"]
    speed_m_per_s: Annotated[float | tuple[float, float], _Speed()] = Field(
        description="one speed, or a minimum and a maximum between which each leg's speed is drawn"
    )
    pause_s: Time = Field(default=0.0, description="the pause at every waypoint")
    width_m: Metres | None = Field(
        default=None,
        description="the width of the field, which begins at 0, 0; automatic: that of the network",
    )
    height_m: Metres | None = Field(
        default=None, description="the height of the field; automatic: that of the network"
    )
    nodes: NodeChoice = Field(
        default=REST, description="the mobile nodes: a count, a share, a list of ids, or an id prefix"
    )
    steady_start: Boolean | None = Field(
        default=None,
        description="mobile nodes start with the positions, speeds and pauses that they have in the long run; "
        "false: they set off from the network's positions; automatic: true in a random geometric network without clients, "
        "unless the nodes hardly move",
    )
    step_s: Step = 0.1

    @property
    def speeds(self) -> tuple[float, float]:
        """The slowest and the fastest speed, in metres per second."""
        speed = self.speed_m_per_s
        return speed if isinstance(speed, tuple) else (speed, speed)

    @model_validator(mode="after")
    def _slow_enough(self) -> Waypoint:
        """Refuse a field that a node crosses within one step, because the radio would miss whole legs."""
        if self.width_m and self.height_m and (allowed := self._remedy(max(self.width_m, self.height_m))):
            raise invalid(_TOO_FAST, allowed)
        return self

    def _remedy(self, longest_m: float) -> str:
        """Return what would be allowed if a node crosses this distance within one step, and otherwise ""."""
        step_m = self.speeds[1] * self.step_s
        return f"a field of at least {step_m:g} m, a lower speed, or a shorter step_s" * (step_m > longest_m)

    @property
    def written_side_m(self) -> float | None:
        """The side of a square that is as large as the written field. A single written length is that side."""
        width, height = written(self, "width_m"), written(self, "height_m")
        side: float | None = round(sqrt(width * height), 3) if width and height else width or height
        return side

    def automatic_field(self, network: Network, side_m: float | None = None) -> dict[str, float]:
        """Return the omitted width and height of the field. Raises ScenarioError if that field is too small."""
        places = {"width_m": network.x, "height_m": network.y}
        field = {
            name: side_m or float(ceil(max(1.0, *x))) for name, x in places.items() if not written(self, name)
        }
        if allowed := self._remedy(max(written(self, name) or field[name] for name in places)):
            raise ScenarioError("mobility.speed_m_per_s", self.speeds[1], allowed, _TOO_FAST)
        return field

    def steady_state(self, corner: Point) -> SteadyState:
        """Return the long-run behaviour of the nodes in a field that reaches to this corner."""
        return SteadyState(corner, *self.speeds, self.pause_s)

    def chosen(self, network: Network, seed: int) -> list[int]:
        """Return the mobile nodes. Raises ScenarioError."""
        return choose(self.nodes, network, Stream(seed, "walking nodes"), "mobility.nodes")

    def travellers(self, network: Network, distance_m: float, within_s: float) -> int:
        """Count the nodes that can move farther than this distance within this time. Raises ScenarioError."""
        return len(self.chosen(network, 0)) if self.speeds[1] * within_s > distance_m else 0

    def ways(self, network: Network, seed: int) -> Ways:
        """Return the paths. Each node has its own random stream, so adding a node does not change the other paths."""
        chosen = self.chosen(network, seed)
        corner = (
            self.width_m or self.automatic_field(network)["width_m"],
            self.height_m or self.automatic_field(network)["height_m"],
        )
        legs = {
            v: self._legs(Stream(seed, "mobility", v), network.x[v], network.y[v], corner) for v in chosen
        }
        return Ways(self.step_s, legs, ((0.0, 0.0), corner))

    def _legs(self, draw: Stream, x: float, y: float, corner: Point) -> Iterator[Leg]:
        """Yield the endless path of a node: a straight move to a random point, a pause, and so on.

        The path begins at (x, y), unless the start is steady.
        """
        t, (slowest, fastest) = 0.0, self.speeds
        if self.steady_start:
            yield (first := self.steady_state(corner).first_leg(draw))
            t, x, y = first.end_s, first.to_x, first.to_y
            if (first.x, first.y) != (x, y):
                yield Leg.rest(t, t + self.pause_s, x, y)
                t += self.pause_s
        while True:
            to_x, to_y = draw.uniform() * corner[0], draw.uniform() * corner[1]
            speed = slowest + draw.uniform() * (fastest - slowest)
            dx, dy = to_x - x, to_y - y
            arrival_s = t + sqrt(dx * dx + dy * dy) / speed
            yield Leg(t, arrival_s, x, y, to_x, to_y)
            t, x, y = arrival_s + self.pause_s, to_x, to_y
            yield Leg.rest(arrival_s, t, x, y)
