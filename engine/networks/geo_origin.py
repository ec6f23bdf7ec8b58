"""Defines the origin of a network, which ties its coordinates to latitude and longitude, or to those of a map."""

import math
from collections.abc import Sequence
from typing import Annotated, Any, Self, TypeAlias

from pydantic import BeforeValidator, Field

from engine.documents.field_types import Boolean, Coordinate, Number, Part

EARTH_M = 6_371_009.0
DEGREE_M = EARTH_M * math.pi / 180
FAR_M = 20_000
"""Positions that are all so far from 0, 0 are taken as the coordinates of a map."""
APART_M = 1_000_000
"""No radio network has such a gap between its nodes."""
_SITE_M = 200_000
WITHOUT_FIX = f"positions {APART_M // 1000:,} km or more from the other nodes were read as unknown"
_DECIMALS = 8
"""Up to the limit for coordinates, rounding to these decimals removes the error of floating-point numbers."""

Place: TypeAlias = tuple[float, float]
"""Latitude and longitude in degrees."""


class GeoOrigin(Part):
    """The point on the Earth at x = 0, y = 0. From there x increases to the east, and y to the south."""

    latitude: Annotated[float, Number(-90, 90, "degrees")] = Field(description="positive in the north")
    longitude: Annotated[float, Number(-180, 180, "degrees")] = Field(description="positive in the east")
    globe: Boolean = Field(
        default=False,
        exclude_if=lambda globe: not globe,
        description="the nodes lie on a globe instead of a flat map, and z is measured from the centre of the Earth",
    )

    def point(self, place: Place) -> tuple[float, float]:
        """Return x and y in metres for a latitude and a longitude, by the equirectangular projection."""
        east = math.remainder(place[1] - self.longitude, 360)  # the shorter way, perhaps across the date line
        return east * DEGREE_M * math.cos(math.radians(self.latitude)), (self.latitude - place[0]) * DEGREE_M

    def place(self, x: float, y: float) -> Place:
        """Return the latitude and the longitude for x and y in metres, rounded to about a centimetre."""
        east = x / (DEGREE_M * math.cos(math.radians(self.latitude)))
        return round(self.latitude - y / DEGREE_M, 7), round(math.remainder(self.longitude + east, 360), 7)

    def __str__(self) -> str:
        return f"latitude {self.latitude:.6f}, longitude {self.longitude:.6f}"


class ProjectedOrigin(Part):
    """The point at x = 0, y = 0 in the coordinates of a projected map, such as UTM."""

    x: Coordinate = Field(description="what is added to a node's x to get its true coordinate")
    y: Coordinate = Field(description="the same for y")

    @classmethod
    def of(cls, points: Sequence[tuple[float, float]]) -> Self | None:
        """Return the corner of the points in whole metres, or None unless they are a site that is far from 0, 0.

        >>> ProjectedOrigin.of([(465_210.5, 5_247_130), (465_400, 5_247_020)]), ProjectedOrigin.of([(0, 0), (9e5, 0)])
        (ProjectedOrigin(x=465210.0, y=5247020.0), None)
        """
        if not is_far(points):
            return None
        xs, ys = zip(*points, strict=True)
        origin = cls(x=math.floor(min(xs)), y=math.floor(min(ys)))
        return origin if origin.is_near(max(xs), max(ys)) else None

    def is_near(self, x: float, y: float) -> bool:
        """Whether the point is so near the origin that it has true coordinates. Its relative coordinates never are."""
        return 2 * math.hypot(x - self.x, y - self.y) < math.hypot(self.x, self.y)

    def is_local(self, x: float, y: float) -> bool:
        """Whether the point lies so near 0, 0, and so far from the origin, that it cannot have true coordinates."""
        return math.hypot(self.x, self.y) >= APART_M and math.hypot(x, y) < FAR_M

    def relative(self, x: float, y: float) -> tuple[float, float]:
        """Return true coordinates as counted from the origin."""
        return round(x - self.x, _DECIMALS), round(y - self.y, _DECIMALS)

    def true(self, x: float, y: float) -> tuple[float, float]:
        """Return the true coordinates of a point that is counted from the origin."""
        return round(x + self.x, _DECIMALS), round(y + self.y, _DECIMALS)


def without_fix(points: Sequence[tuple[float, float]], origin: object = None) -> set[tuple[float, float]]:
    """Return the points that stand for a missing fix, because most points are a site on a map, APART_M from all others.

    `origin` is that of the network to which the points belong, if there is such a network.

    >>> without_fix([(-1, -1), (465_210, 5_247_130), (465_300, 5_247_130)])
    {(-1, -1)}
    >>> without_fix([(0, 0), (120_000, 110_000), (120_500, 110_200)])
    set()
    """
    known = {(origin.x, origin.y)} if isinstance(origin, ProjectedOrigin) else set()
    distinct = sorted({*points, *known}, key=lambda point: (math.hypot(*point), point))
    if len(distinct) < 3:
        return set()
    middle = known.pop() if known else distinct[len(distinct) // 2]
    odd = {point for point in distinct if math.dist(point, middle) >= APART_M}
    site = [point for point in distinct if point not in odd]
    is_site = len(site) > 1 and is_far(site) and all(math.dist(point, middle) < _SITE_M for point in site)
    return odd if is_site and (isinstance(origin, ProjectedOrigin) or len(site) > len(odd)) else set()


def is_far(points: Sequence[tuple[float, float]]) -> bool:
    """Return whether the bounding box of the points is at least FAR_M from 0, 0."""
    return math.hypot(*(max(min(axis), -max(axis), 0) for axis in zip(*points, strict=True))) >= FAR_M


def _by_its_fields(value: Any) -> Any:
    """Validate an origin as one kind, so that an error is not also about the other kind."""
    if value is None or isinstance(value, GeoOrigin | ProjectedOrigin):
        return value
    is_projected = isinstance(value, dict) and value.keys() & {"x", "y"}
    return (ProjectedOrigin if is_projected else GeoOrigin).model_validate(value)


AnyOrigin: TypeAlias = Annotated[GeoOrigin | ProjectedOrigin | None, BeforeValidator(_by_its_fields)]
