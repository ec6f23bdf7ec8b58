"""Computes how many contacts the peers of a scenario need room for."""

from collections import Counter, defaultdict
from collections.abc import Sequence

from engine.core.declare import Param
from engine.core.demand import Demand, Size
from engine.layers.rectangles import SIDE, Area, cut, is_behind

Place = tuple[int, int]

WHILE_FORMING = 3  # times as many contacts as in the end: zones start large, and old contacts linger
LARGEST_GATHERING = 200  # of peers that join or move; each entry costs every peer time


def tiling(places: Sequence[Place], area: Area) -> dict[Place, Area]:
    """Divide `area` into one rectangular zone for each of these distinct positions, by halving it recursively.

    These are the zones that the peers reach with `zones = places`.
    """
    if len(places) <= 1:
        return dict.fromkeys(places, area)
    xs, ys = zip(*places, strict=True)
    # The first cut that separates any two positions also separates the corners of their bounding box.
    first, last = (min(xs), min(ys)), (max(xs), max(ys))
    low, high = cut(area, *first, *last), cut(area, *last, *first)
    below = {(x, y) for x, y in places if x < low.right and y < low.bottom}
    return tiling(list(below), low) | tiling([p for p in places if p not in below], high)


def most_contacts(places: Sequence[Place]) -> int:
    """Return the largest number of contacts that any peer at these positions has once the zones are stable."""
    peers = Counter(places)
    zones = tiling(list(peers), Area(0, SIDE, 0, SIDE))
    # Index the zones by (direction, coordinate) of each edge. A neighbour has the opposite edge, d ^ 1, at that coordinate.
    by_edge = defaultdict[tuple[int, int], list[Place]](list)
    for place, zone in zones.items():
        for d in range(4):
            by_edge[d, zone[d]].append(place)

    def behind(zone: Area, d: int) -> int:
        """Count the peers whose zones border on edge d of a zone."""
        return sum(peers[p] for p in by_edge[d ^ 1, zone[d]] if is_behind(zone, zones[p], d))

    # A peer's contacts are the other peers at its position, and the peers behind its four edges.
    return max(peers[place] - 1 + sum(behind(zone, d) for d in range(4)) for place, zone in zones.items())


def contacts_needed(demand: Demand) -> int:
    """Return the automatic size of `contacts`, with a margin for the time in which zones form and for later peers."""
    places, later = demand.peer_places, min(demand.joins + demand.movers, LARGEST_GATHERING)
    return min(len(places) + demand.joins - 1, WHILE_FORMING * most_contacts(places) + later)


PARAMS = (
    Param(
        "contacts",
        48,
        "Room for contacts",
        "The maximum number of contacts of a peer. By default it grows with the scenario.",
        4,
        1000,
        size=Size(contacts_needed),
    ),
    Param(
        "padding",
        0,
        "Padding of contact lists",
        "A message pads its list of contacts to this length. 0: the room for contacts, before it grows with the scenario.",
        0,
        1000,
        size=Size(lambda demand: demand.params["contacts"]),
    ),
)
