"""Defines the geographic origin of a network, which ties its coordinates to latitude and longitude."""

import math
from typing import Annotated, TypeAlias

from pydantic import Field

from engine.documents.field_types import Boolean, Number, Part

EARTH_M = 6_371_009.0
DEGREE_M = EARTH_M * math.pi / 180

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

    def __str__(self) -> str:
        return f"latitude {self.latitude:.6f}, longitude {self.longitude:.6f}"
