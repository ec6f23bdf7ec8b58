"""Reads the positions of a NetworkX graph's nodes by the rules for files, and refuses commands that are in degrees."""

import math
from collections.abc import Iterator
from typing import Any

lazy import networkx as nx

from engine.core.errors import ScenarioError
from engine.networks.formats.geography import (
    around,
    check_not_degrees,
    flat,
    is_precise,
    may_be_degrees,
    on_globe,
    origin_of,
    place_in,
    places_at,
    repeats,
)
from engine.networks.formats.own_files import OWN_UNIT
from engine.networks.geo_origin import WITHOUT_FIX, GeoOrigin, Place, ProjectedOrigin, without_fix
from ringcast._labels import builtin

Position = dict[str, float]


def positions_of(
    graph: nx.Graph[Any], notes: list[str], path: str = "topology"
) -> tuple[list[Position], GeoOrigin | ProjectedOrigin | None]:
    """Return each node's coordinates, and the origin that they count from if the graph has degrees or is on a map.

    Remarks go to `notes`. Raises: ScenarioError
    """
    nodes = graph.nodes(data=True)
    positions = [_coordinates(data.get("pos"), f"{path}.nodes[{label!r}].pos") for label, data in nodes]
    places = [place_in({str(key): builtin(value) for key, value in data.items()}) for _, data in nodes]
    # Metres in `pos` take precedence, and a few places among many nodes are no map.
    pairs = zip(positions, places, strict=True)
    has_metres = any(at and not (place and repeats((at["x"], at["y"]), place)) for at, place in pairs)
    if not has_metres and sum(map(bool, places)) >= max(2, len(places) / 4):
        return _on_map(places)
    if not any(positions):
        positions = _from_x_and_y(graph, notes, path)
    if odd := without_fix([(at["x"], at["y"]) for at in positions if at]):
        positions = [at if at and (at["x"], at["y"]) not in odd else {} for at in positions]
        notes.append(WITHOUT_FIX)
    placed = [position for position in positions if position]
    points = [(position["x"], position["y"]) for position in placed]
    lacks_unit = points and OWN_UNIT not in graph.graph
    origin: GeoOrigin | ProjectedOrigin | None
    if lacks_unit and (site := places_at(points)):
        notes.append("degrees: pos was read as longitude and latitude")
        origin, points = origin_of(site), flat(site)
    elif origin := ProjectedOrigin.of(points):
        points = [origin.relative(*point) for point in points]
    elif lacks_unit:
        allowed = "node attributes called longitude and latitude, or metres counted from one of the nodes"
        check_not_degrees(points, path, allowed)
        if may_be_degrees(points):
            notes.append("pos was read as metres; use the attributes longitude and latitude for degrees")
    for position, point in zip(placed, points, strict=True):
        position["x"], position["y"] = point
    return positions, origin


def _from_x_and_y(graph: nx.Graph[Any], notes: list[str], path: str) -> list[Position]:
    """Return the attributes x, y and z of a graph that Ringcast exported in metres. Elsewhere, their unit is unknown."""
    positions = []
    for label, data in graph.nodes(data=True):
        position = [data[axis] for axis in "xyz" if axis in data] if {"x", "y"} <= data.keys() else None
        if position and graph.graph.get(OWN_UNIT) != "m":
            notes.append("the node attributes x and y were ignored; put positions in metres into pos")
            return [{} for _ in graph]
        positions.append(_coordinates(position, f"{path}.nodes[{label!r}]"))
    return positions


def _on_map(places: list[Place | None]) -> tuple[list[Position], GeoOrigin]:
    """Return the metres of each latitude and longitude, and their origin."""
    known = [place for place in places if place]
    points: Iterator[tuple[float, ...]] = iter(on_globe(known) or flat(known))
    return [dict(zip("xyz", next(points), strict=False)) if place else {} for place in places], origin_of(
        known
    )


def _coordinates(position: Any, path: str) -> dict[str, float]:
    """Convert a node's attribute `pos` to a dict of x, y and perhaps z; None gives an empty dict. Raises: ScenarioError"""
    if position is None:
        return {}
    position = builtin(position)
    numbers = list(map(builtin, position)) if isinstance(position, list | tuple) else []
    if len(numbers) not in (2, 3) or not all(type(x) in (int, float) and math.isfinite(x) for x in numbers):
        raise ScenarioError(path, position, "two or three finite numbers", "not a position")
    return dict(zip("xyz", numbers, strict=False))


def refuse_degrees(document: dict[str, Any]) -> None:
    """Raise ScenarioError if a command or a path has degrees of a site whose nodes were converted to metres.

    They would put the node in a wrong place, and reveal the site in a link. The document need not be valid.
    """
    match document:
        case {"topology": {"origin": {"latitude": north, "longitude": east} as fields}}:
            origin = GeoOrigin.model_validate(fields)
        case _:
            return
    moves, suspects = list(_moves(document)), []
    for path, x, y in moves:
        place = min((y, x), (x, y), key=lambda place: math.dist(place, (north, east)))
        if math.dist(place, (north, east)) < (1 if is_precise(x, y) else 0.01):
            suspects.append((path, f"{x}, {y}", place))
    # Among many moves in metres, a few may resemble the degrees by chance.
    if suspects and 2 * len(suspects) >= len(moves):
        path, found, place = suspects[0]
        ((to_east, to_south),) = around(origin, [place])
        allowed = f"metres to the east and south of the network's origin, here {to_east}, {to_south}"
        raise ScenarioError(path, found, allowed, "x and y look like degrees")


def _moves(document: dict[str, Any]) -> Iterator[tuple[str, float, float]]:
    """Yield the field, x and y of each command, and of the start of each path."""
    match document:
        case {"events": list(events)}:
            for k, event in enumerate(events):
                match event:
                    case {"x": float(x), "y": float(y)}:
                        yield f"events[{k}]", x, y
    match document:
        case {"mobility": {"paths": dict(paths)}}:
            for node, stops in paths.items():
                match stops:
                    case [[_, float(x), float(y)], *_]:
                        yield f"mobility.paths.{node}", x, y
