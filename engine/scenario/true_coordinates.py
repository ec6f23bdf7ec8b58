"""Handles the true coordinates of a map, such as UTM, in a scenario. Readers make a file's positions relative.

A scenario that states true coordinates for its nodes keeps them, because its random shadowing depends on them.
"""

import math
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from pydantic import ValidationError

from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.networks.geo_origin import APART_M, ProjectedOrigin, is_far
from engine.networks.topology import Topology

_LEAST_EASTING_M = 160_000
"""No point of UTM is nearer to 0, 0."""


def with_relative_moves(document: dict[str, Any]) -> dict[str, Any]:
    """Return the document with the true coordinates in its commands and paths counted from the network's origin.

    People write them in the coordinates of their file. The document need not be valid.

    >>> origin = {"x": 465_000, "y": 5_247_000}
    >>> with_relative_moves({"topology": {"origin": origin}, "events": [{"x": 465_010, "y": 5_247_020}]})["events"]
    [{'x': 10.0, 'y': 20.0}]
    """
    if (origin := projected_origin(document)) is None:
        return document
    if isinstance(events := document.get("events"), list):
        document = document | {"events": [_relative_event(event, origin) for event in events]}
    if isinstance(mobility := document.get("mobility"), dict) and isinstance(mobility.get("paths"), dict):
        paths = {node: _relative_path(path, origin) for node, path in mobility["paths"].items()}
        document = document | {"mobility": mobility | {"paths": paths}}
    return document


def projected_origin(document: Any) -> ProjectedOrigin | None:
    """Return the origin of a scenario document's network, if it is a valid point of a projected map."""
    match document:
        case {"topology": {"origin": {"x": _} as fields}}:
            with suppress(ValidationError):  # the loader reports it
                return ProjectedOrigin.model_validate(fields)
    return None


def relative_command(command: AnyCommand, topology: Topology) -> AnyCommand:
    """Return a live command with its true coordinates, if it has any, counted from the network's origin.

    Raises: ScenarioError
    """
    origin = getattr(topology, "origin", None)
    if isinstance(origin, ProjectedOrigin):
        command = command.model_copy(update=_relative_event(command.model_dump(include={"x", "y"}), origin))
        _check_command(command, topology, "event")
    return command


def check_moves(topology: Topology, events: Sequence[AnyCommand], mobility: object) -> None:
    """Raise ScenarioError if a command or the start of a path is very far from a network on a projected map."""
    if isinstance(getattr(topology, "origin", None), ProjectedOrigin):
        for k, event in enumerate(events):
            _check_command(event, topology, f"events[{k}]")
        for node, stops in getattr(mobility, "paths", {}).items():
            for _, x, y in stops[:1]:
                _check_point(x, y, topology, f"mobility.paths.{node}")


def _check_command(command: AnyCommand, topology: Topology, path: str) -> None:
    _check_point(getattr(command, "x", None) or 0, getattr(command, "y", None) or 0, topology, path)


def _check_point(x: float, y: float, topology: Topology, path: str) -> None:
    """Refuse relative coordinates that can only be a mistake, such as swapped axes, which a link would reveal."""
    nodes = ((v.x, v.y) for v in getattr(topology, "nodes", ()) if v.x is not None)
    if math.hypot(x, y) >= APART_M and all(math.dist((x, y), node) >= APART_M for node in nodes):
        allowed = "x and y in the order of the network's file, or metres counted from the network's origin"
        problem = f"this position is {APART_M // 1000:,} km or more from the network"
        raise ScenarioError(path, f"{x:.15g}, {y:.15g}", allowed, problem)


def _relative_event(event: Any, origin: ProjectedOrigin) -> Any:
    match event:
        case {"x": int(x) | float(x), "y": int(y) | float(y)} if origin.is_near(x, y):
            return {**event, **dict(zip("xy", origin.relative(x, y), strict=True))}
    return event


def _relative_path(path: Any, origin: ProjectedOrigin) -> Any:
    if _is_path(path) and any(origin.is_near(x, y) for _, x, y in path):
        # A relative waypoint among true waypoints stays, because it would otherwise become the negated origin.
        return [[t, x, y] if origin.is_local(x, y) else [t, *origin.relative(x, y)] for t, x, y in path]
    return path


def _is_path(path: Any) -> bool:
    return isinstance(path, list) and all(map(_is_waypoint, path))


def _is_waypoint(stop: Any) -> bool:
    return isinstance(stop, list) and len(stop) == 3 and all(type(value) in (int, float) for value in stop)


def link_warnings(document: dict[str, Any]) -> list[str]:
    """Return a warning if the nodes or the paths of a valid scenario lie so far from 0, 0 that a link reveals their site.

    `frontend/src/share/PositionsNote.svelte` applies the same rule.
    """
    nodes = [(v["x"], v["y"]) for v in document["topology"].get("nodes", ()) if "x" in v]
    stops = [(x, y) for path in document.get("mobility", {}).get("paths", {}).values() for _, x, y in path]
    # Single points count too, because outliers can bring the bounding box to 0, 0. Converted degrees may lie as far out.
    has_degrees = "latitude" in (document["topology"].get("origin") or {})
    is_on_map = not has_degrees and any(math.hypot(*point) >= _LEAST_EASTING_M for point in nodes + stops)
    if not (is_on_map or any(is_far([p for p in points if any(p)]) for points in (nodes, stops))):
        return []
    return [
        "the link contains x and y as the scenario has them, and they may reveal where the nodes are; "
        "count them from a point nearby"
    ]
