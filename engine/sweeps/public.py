"""Removes the geographic origins from a sweep document, because all visitors of a server can read its sweeps."""

from typing import Any

from engine.networks.geo_origin import FAR_M, ProjectedOrigin
from engine.scenario.public import public_scenario, public_topology
from engine.scenario.true_coordinates import projected_origin, with_relative_moves


def public_sweep(document: dict[str, Any]) -> dict[str, Any]:
    """Return the document with the public form of its base and of the values on its axes. It need not be valid."""
    public = dict(document)
    if isinstance(base := document.get("base"), dict):
        public["base"] = public_scenario(base)
    if isinstance(axes := document.get("axes"), list):
        public["axes"] = [_public_axis(axis, base) for axis in axes]
    return public


def _public_axis(axis: Any, base: Any) -> Any:
    if isinstance(axis, dict) and isinstance(axis.get("zip"), list):
        return axis | {"zip": [_public_steps(steps, base) for steps in axis["zip"]]}
    return _public_steps(axis, base)


def _public_steps(steps: Any, base: Any) -> Any:
    match steps:
        case {"path": "topology", "values": [*values]}:
            return {**steps, "values": list(map(public_topology, values))}
        case {"path": str(path)} if origin := projected_origin(base):
            return _relative_steps(steps, path.split("."), base, origin)
    return steps


def _relative_steps(steps: Any, path: list[str], base: Any, origin: ProjectedOrigin) -> Any:
    """Return an axis with the true coordinates in its commands or paths counted from the base's origin."""
    match path, steps:
        case ["events", _, "x" | "y" as axis], _:
            has_true_base = with_relative_moves(base).get("events") != base.get("events")
            offset = getattr(origin, axis)
            return steps | {
                key: _shifted(steps[key], offset, has_true_base)
                for key in steps.keys() & {"values", "from", "to"}
            }
        case ["events", _], {"values": [*events]}:
            return steps | {"values": with_relative_moves(base | {"events": events})["events"]}
        case ["events" | "mobility" as key], {"values": [*values]}:
            return steps | {"values": [with_relative_moves(base | {key: value})[key] for value in values]}
    return steps


def _shifted(value: Any, offset: float, has_true_base: bool) -> Any:
    """Return values of x or of y less the offset, if they are nearer to it than to 0.

    A small offset says little about that, so the commands of the base must then have true coordinates too.
    """
    if isinstance(value, list):
        return [_shifted(item, offset, has_true_base) for item in value]
    if not isinstance(value, int | float):
        return value
    is_true = has_true_base if abs(offset) < FAR_M else abs(value - offset) < abs(value)
    return round(value - offset, 8) if is_true else value
