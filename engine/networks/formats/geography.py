"""Finds latitudes and longitudes among the attributes of nodes, and projects them onto a flat map or a globe."""

import math
import re
from collections.abc import Mapping, Sequence
from itertools import pairwise
from statistics import median_low
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE
from engine.networks.formats.distortion import true_latitude
from engine.networks.geo_origin import DEGREE_M, EARTH_M, GeoOrigin, Place

LATITUDE = ("latitude", "lat")
LONGITUDE = ("longitude", "lon", "lng", "long")
WIDEST = 45
"""Degrees of latitude or longitude that a flat map may span. A wider map distorts distances too much."""
POLAR = 75
"""Degrees of latitude beyond which nodes around a pole are drawn as seen from above it."""
CELLS_PER_NODE = 4
LEAST_SHARE = 0.25
"""A true map is readable if the occupied grid cells are at least this share of the distinct positions."""
NOT_AS_DEGREES = "x and y were read as metres; call them longitude and latitude if they are degrees"

_DEGREES = re.compile(r"\s*+([+-]?[\d.,]{1,40}+(?:e[+-]?\d{1,3})?)\s*+°?\s*+([NESW]?)\s*+", re.IGNORECASE)


def place_in(fields: Mapping[str, Any]) -> Place | None:
    """Return the latitude and longitude in these fields, or None if they are missing, invalid or 0, 0 (unknown)."""
    lower_case_fields = {key.lower(): value for key, value in fields.items()}
    latitude = next((lower_case_fields[key] for key in LATITUDE if key in lower_case_fields), None)
    longitude = next((lower_case_fields[key] for key in LONGITUDE if key in lower_case_fields), None)
    north, east = _degrees(latitude, "NS"), _degrees(longitude, "EW")
    if north is None or east is None or (north, east) == (0, 0):
        return None
    # Maps of the Pacific count longitudes from 0 to 360.
    return (north, east - 360 if east > 180 else east) if abs(north) <= 90 and -180 <= east <= 360 else None


def _degrees(value: object, sides: str) -> float | None:
    """Return the degrees in a number or a text such as `48,1°` or `16.8 S`, or None if the value is no valid angle.

    `sides` is "NS" or "EW": the compass letters of the positive and of the negative direction.
    """
    if isinstance(value, str):
        match = _DEGREES.fullmatch(value)
        if match is None or match[2].upper() not in sides:
            return None
        try:
            number = float(match[1].replace(",", "."))
        except ValueError:
            return None
        return -abs(number) if match[2].upper() == sides[1] else number
    if isinstance(value, bool) or not isinstance(value, int | float) or not abs(value) <= 360:
        return None
    return float(value)


def extent_of(points: Sequence[tuple[float, float]]) -> float:
    """Return the longer side of the points' bounding box."""
    xs, ys = [x for x, _ in points], [y for _, y in points]
    return max(max(xs) - min(xs), max(ys) - min(ys))


def is_site(extent: float, distance: float) -> bool:
    """Return whether an area is in degrees, because in metres it would span under half a metre, far from (0, 0)."""
    return 0 < extent < 0.5 and distance > max(1.0, 20 * extent)


def places_at(points: Sequence[tuple[float, float]]) -> list[Place] | None:
    """Return the places if all x and y are the degrees of one site. x is the longitude, unless y cannot be a latitude."""
    xs, ys = zip(*points, strict=True)
    if not is_site(extent_of(points), max(map(abs, xs + ys))):
        return None
    pairs = zip(xs, ys, strict=True) if max(map(abs, ys)) > 90 else zip(ys, xs, strict=True)
    places = [(north, east) for north, east in pairs if abs(north) <= 90 and abs(east) <= 180]
    return places if len(places) == len(points) else None


def may_be_degrees(points: Sequence[tuple[float, float]]) -> bool:
    """Return whether x and y may be the degrees of a region: a small area far from 0, 0, or one with fine decimals.

    >>> may_be_degrees([(11.5755, 48.1372), (13.4, 52.5)]), may_be_degrees([(10, 40), (20, 50)])
    (True, False)
    """
    if not (known := [point for point in points if any(point)]):
        return False
    lesser, greater = sorted(max(map(abs, axis)) for axis in zip(*known, strict=True))
    factor = 3 if any(is_precise(*point) for point in known) else 20
    return lesser <= 90 and 1 < greater <= 180 and 0 < factor * extent_of(known) < greater


def is_precise(x: float, y: float) -> bool:
    """Return whether both coordinates have more decimals than people give to metres."""
    return round(x, 2) != x and round(y, 2) != y


def check_not_degrees(points: Sequence[tuple[float, float]], where: str, allowed: str) -> None:
    """Raise ScenarioError if most x and y that would be read as metres look like the degrees of one site.

    A share link would carry such degrees. Taking them as degrees would misread sensors that lie close together.
    """
    # 0, 0 is a position without a fix. Absolute values keep a site across the date line together.
    known = [(abs(x), abs(y)) for x, y in points if x or y]
    if not known:
        return
    middle_x, middle_y = map(median_low, zip(*known, strict=True))
    near = [(x, y) for x, y in known if abs(x - middle_x) < 0.5 and abs(y - middle_y) < 0.5]
    precise = sum(is_precise(*point) for point in near)
    if 4 * len(near) < 3 * len(known) or 2 * precise <= len(near):
        return
    lesser, greater = sorted((middle_x, middle_y))
    if lesser <= 90 and greater <= 180 and is_site(extent_of(near), greater):
        raise ScenarioError(where, "x and y", allowed, "ambiguous: most positions look like degrees")


def repeats(point: tuple[float, float], place: Place) -> bool:
    """Return whether x and y are the degrees of the place in either order, perhaps rounded to two decimals."""
    return min(math.dist(point, place), math.dist(point, place[::-1])) < 0.01


def origin_of(places: Sequence[Place]) -> GeoOrigin:
    """Return the origin that `flat` uses for these coordinates, or that of `on_globe` if they are too far apart."""
    latitudes = [latitude for latitude, _ in places]
    longitudes = _without_date_line([longitude for _, longitude in places])
    if max(max(latitudes) - min(latitudes), max(longitudes) - min(longitudes)) > WIDEST:
        return GeoOrigin(latitude=places[0][0], longitude=places[0][1], globe=True)
    middle = _middle(latitudes, longitudes)
    return GeoOrigin(latitude=true_latitude(latitudes, middle.latitude), longitude=middle.longitude)


def _middle(latitudes: list[float], longitudes: list[float]) -> GeoOrigin:
    longitude = math.remainder((min(longitudes) + max(longitudes)) / 2, 360)
    return GeoOrigin(latitude=(min(latitudes) + max(latitudes)) / 2, longitude=longitude)


def around(origin: GeoOrigin, places: Sequence[Place]) -> list[tuple[float, float]]:
    """Return each latitude and longitude as metres to the east and to the south of the origin."""
    return [(round(x, 1), round(y, 1)) for x, y in map(origin.point, places)]


def flat(places: Sequence[Place]) -> list[tuple[float, float]]:
    """Return each latitude and longitude as metres to the east and to the south of their centre.

    Coordinates that span more than half the globe are scaled down, to stay within the limit for coordinates.
    """
    latitudes = [latitude for latitude, _ in places]
    longitudes = _without_date_line([longitude for _, longitude in places])
    # Nodes that surround a pole are drawn as seen from above it.
    if max(longitudes) - min(longitudes) > 90 and (min(latitudes) > POLAR or max(latitudes) < -POLAR):
        return [_from_pole(place) for place in places]
    if (origin := origin_of(places)).globe:
        origin = _middle(latitudes, longitudes)
    points = list(map(origin.point, places))
    scale = MAX_COORDINATE / max(MAX_COORDINATE, *(abs(value) for point in points for value in point))
    return [(round(x * scale, 1), round(y * scale, 1)) for x, y in points]


def on_globe(places: Sequence[Place]) -> list[tuple[float, float, float]] | None:
    """Return metres east, south and up from the Earth's centre, or None if a flat map is accurate enough.

    No flat map keeps the distances between neighbours on several continents; straight lines in space do.
    """
    if not origin_of(places).globe:
        return None
    # Each position becomes a point on the unit sphere. The sphere is turned about its axis and then tilted, so that
    # the first position lies on top, where x points east and y south.
    tilt = math.radians(places[0][0])
    points = []
    for latitude, longitude in places:
        north, east = math.radians(latitude), math.radians(longitude - places[0][1])
        towards_meridian, towards_pole = math.cos(north) * math.cos(east), math.sin(north)
        x = math.cos(north) * math.sin(east)
        y = towards_meridian * math.sin(tilt) - towards_pole * math.cos(tilt)
        z = towards_meridian * math.cos(tilt) + towards_pole * math.sin(tilt)
        points.append((round(x * EARTH_M, 1), round(y * EARTH_M, 1), round(z * EARTH_M, 1)))
    return points


def _without_date_line(longitudes: list[float]) -> list[float]:
    """Continue the longitudes past 180 if they lie closer together across the date line than across Greenwich."""
    ordered = sorted(longitudes)
    # If the widest gap between neighbouring longitudes exceeds 180°, the area's western edge is at the end of that gap.
    gap, west = max(((b - a, b) for a, b in pairwise(ordered)), default=(0.0, 0.0))
    if gap <= 180:
        return longitudes
    return [longitude + 360 if longitude < west else longitude for longitude in longitudes]


def _from_pole(place: Place) -> tuple[float, float]:
    """The azimuthal equidistant projection around the nearer pole, where meridians meet."""
    radius, angle = (90 - abs(place[0])) * DEGREE_M, math.radians(place[1])
    return round(radius * math.sin(angle), 1), round(math.copysign(radius, place[0]) * math.cos(angle), 1)


def is_legible(points: Sequence[tuple[float, float]]) -> bool:
    """Return whether the nodes are far enough apart on a true map. In a city, most nodes would overlap."""
    positions = set(points)
    left, top = min(x for x, _ in positions), min(y for _, y in positions)
    extent = max(max(x for x, _ in positions) - left, max(y for _, y in positions) - top)
    # A square grid with CELLS_PER_NODE cells for each distinct position covers the map. Nodes in one cell overlap.
    cell_size = extent / math.sqrt(CELLS_PER_NODE * len(positions)) or 1.0
    occupied_cells = {(int((x - left) // cell_size), int((y - top) // cell_size)) for x, y in positions}
    return len(occupied_cells) >= LEAST_SHARE * len(positions)
