"""Removes the geographic origins from a sweep document, because all visitors of a server can read its sweeps."""

from typing import Any

from engine.scenario.public import public_scenario, public_topology
from engine.scenario.true_coordinates import with_relative_moves


def public_sweep(document: dict[str, Any]) -> dict[str, Any]:
    """Return the document with the public form of its base and of the networks on its axes. It need not be valid."""
    public = dict(document)
    if isinstance(base := document.get("base"), dict):
        public["base"] = public_scenario(with_relative_moves(base))
    if isinstance(axes := document.get("axes"), list):
        public["axes"] = list(map(_public_axis, axes))
    return public


def _public_axis(axis: Any) -> Any:
    if isinstance(axis, dict) and isinstance(axis.get("zip"), list):
        return axis | {"zip": list(map(_public_steps, axis["zip"]))}
    return _public_steps(axis)


def _public_steps(steps: Any) -> Any:
    match steps:
        case {"path": "topology", "values": [*values]}:
            return {**steps, "values": list(map(public_topology, values))}
    return steps
