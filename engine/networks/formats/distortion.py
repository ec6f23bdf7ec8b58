"""Keeps distant nodes from distorting a flat map, whose east-west distances are true only at its origin's latitude."""

import math
from collections.abc import Sequence
from statistics import median_high, median_low

from engine.documents.wording import listed
from engine.networks.geo_origin import EARTH_M, GeoOrigin, Place

_TOLERATED_ERROR = 0.01
"""It changes a path loss by less than 0.2 dB."""
_NOTED_ERROR = 0.05
_FAR_M, _FAR_FACTOR = 100_000, 10
"""An outlier is this far from the median position, and this many times as far as the median node."""


def true_latitude(latitudes: Sequence[float], middle: float) -> float:
    """Return the origin's latitude: `middle`, unless it distorts most positions and their median is much better."""
    median = median_low(latitudes)
    before, after = (median_high(_error(x, origin) for x in latitudes) for origin in (middle, median))
    return median if before > max(_TOLERATED_ERROR, 2 * after) else middle


def distance_notes(names: Sequence[str], places: Sequence[Place], origin: GeoOrigin) -> list[str]:
    """Return notes that name the far outliers, and the nodes around which the map is still distorted."""
    centre = median_low(place[0] for place in places), median_low(place[1] for place in places)
    distances = [math.dist(_in_space(place), _in_space(centre)) for place in places]
    limit = max(_FAR_M, _FAR_FACTOR * median_high(distances))
    far = [k for k, distance in enumerate(distances) if distance > limit]
    distorted = [k for k, place in enumerate(places) if _error(place[0], origin.latitude) > _NOTED_ERROR]
    groups = {f"nodes over {_FAR_M // 1000} km from most others, whose positions may be wrong": far}
    if len(distorted) > 1 and not origin.globe:
        groups[f"nodes between which the flat map may distort distances by over {_NOTED_ERROR:.0%}"] = (
            distorted
        )
    return [
        f"{what}: {len(nodes):,} ({listed([names[k] for k in nodes])})"
        for what, nodes in groups.items()
        if nodes
    ]


def _error(latitude: float, origin: float) -> float:
    """Return the relative error of east-west distances at a latitude."""
    return abs(math.cos(math.radians(origin)) / math.cos(math.radians(latitude)) - 1)


def _in_space(place: Place) -> tuple[float, float, float]:
    north, east = map(math.radians, place)
    radius = EARTH_M * math.cos(north)
    return radius * math.cos(east), radius * math.sin(east), EARTH_M * math.sin(north)
