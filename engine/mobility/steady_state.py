"""Describes the steady state of random waypoint: where its nodes are in the long run, and how far apart.

An observer finds a node on a leg in proportion to the leg's duration. Long and slow legs are therefore more likely than
they are when drawn, and long legs cross the centre, which becomes crowded. Paused nodes are uniform in the field.

Source: Navidi, Camp: Stationary Distributions for the Random Waypoint Mobility Model (2004).
"""

from bisect import bisect_right
from functools import lru_cache
from itertools import combinations_with_replacement
from math import sqrt
from typing import Any, NamedTuple

from engine.core.portable_math import exp, log
from engine.core.rng import Stream
from engine.mobility.mobility import Leg, Point

_DRAWS, _PAIRS, _KEPT = 60_000, 500_000, 25
"""Distances are tabulated from so many points and pairs, of which every 25th is kept. A mean degree errs by about 1 %."""


class SteadyState(NamedTuple):
    """Random waypoint in a field that reaches from (0, 0) to `corner`, with uniformly drawn speeds and a fixed pause."""

    corner: Point
    slowest: float
    fastest: float
    pause_s: float

    @property
    def paused(self) -> float:
        """The share of its time for which a node pauses."""
        spread = self.fastest - self.slowest
        s_per_m = log(self.fastest / self.slowest) / spread if spread > 1e-6 else 1.0 / self.slowest
        return self.pause_s / (self.pause_s + _mean_leg_m(*self.corner) * s_per_m)

    def first_leg(self, draw: Stream) -> Leg:
        """Draw what is left at time 0 of a node's present move or pause."""
        width, height = self.corner
        if draw.uniform() < self.paused:
            x, y = draw.uniform() * width, draw.uniform() * height
            return Leg.rest(0.0, draw.uniform() * self.pause_s, round(x, 3), round(y, 3))
        while True:  # accept a leg in proportion to its length
            x, to_x, y, to_y = (draw.uniform() * length for length in (width, width, height, height))
            if draw.uniform() * _length(width, height) < _length(to_x - x, to_y - y):
                break
        done = draw.uniform()
        x, y = round(x + done * (to_x - x), 3), round(y + done * (to_y - y), 3)
        speed = self.slowest * exp(draw.uniform() * log(self.fastest / self.slowest))  # its density is c / v
        return Leg(0.0, _length(to_x - x, to_y - y) / speed, x, y, to_x, to_y)

    def mean_degree(self, n: int, mobile: int, side_m: float, range_m: float) -> float:
        """Return the expected number of nodes within range of a node. The static nodes are uniform in their square."""
        field, paused = (self.corner[0] / side_m, self.corner[1] / side_m), self.paused
        static, moving = _Spread((1.0, 1.0), is_moving=False), _Spread(field, is_moving=True)
        of_mobile = ((_Spread(field, is_moving=False), paused), (moving, 1.0 - paused))
        # Each entry has a number of pairs of nodes, and the distributions of their two positions.
        pairs = [((n - mobile) * (n - mobile - 1) / 2, static, static)]
        pairs += [((n - mobile) * mobile * share, static, a) for a, share in of_mobile]
        pairs += [
            (mobile * (mobile - 1) * p * q / (2 if a == b else 1), a, b)
            for (a, p), (b, q) in combinations_with_replacement(of_mobile, 2)
        ]
        links = 0.0
        for count, a, b in pairs:
            if count:
                distances = _distances(a, b)
                links += count * bisect_right(distances, range_m / side_m) / len(distances)
        return 2 * links / n


class _Spread(NamedTuple):
    """The distribution of a node's position in a rectangle. It is uniform unless the node is moving."""

    corner: Point
    is_moving: bool

    def sample(self, draw: Stream) -> tuple[Any, Any]:
        """Return arrays of the coordinates of random positions, drawn as in `first_leg`."""
        import numpy as np

        width, height = self.corner
        x, y = (np.array(draw.uniforms(_DRAWS)) * length for length in self.corner)
        if not self.is_moving:
            return x, y
        dx, dy = np.roll(x, 1) - x, np.roll(y, 1) - y
        accepted = np.array(draw.uniforms(_DRAWS)) * _length(width, height) < np.sqrt(dx * dx + dy * dy)
        done = np.array(draw.uniforms(_DRAWS))
        return (x + done * dx)[accepted], (y + done * dy)[accepted]


@lru_cache(maxsize=16)
def _distances(a: _Spread, b: _Spread) -> list[float]:
    """Return equally likely distances between two independent nodes, in ascending order. They depend on no run's seed."""
    import numpy as np

    (ax, ay), (bx, by) = a.sample(Stream(0, "steady state", 0)), b.sample(Stream(0, "steady state", 1))
    k = np.arange(_PAIRS)
    i, j = k % len(ax), (k % len(ax) + k // len(ax)) % len(bx)
    dx, dy = ax[i] - bx[j], ay[i] - by[j]
    distances: list[float] = np.sqrt(np.sort(dx * dx + dy * dy)[_KEPT // 2 :: _KEPT]).tolist()
    return distances


def _length(dx: float, dy: float) -> float:
    return sqrt(dx * dx + dy * dy)


def _mean_leg_m(width: float, height: float) -> float:
    """Return the mean distance between two uniform points of a rectangle, which is 0.5214 for the unit square."""
    a, b = max(width, height), min(width, height)
    d = _length(a, b)
    # The first terms are arranged so that a narrow rectangle loses no precision.
    powers = 3 * d - a * a / (a + d) - b * b / (b + d)
    return powers / 15 + (b * b / a * log((a + d) / b) + a * a / b * log((b + d) / a)) / 6
