"""Decides what other people get of a scenario: everything except where its network is on the Earth.

Readers convert latitudes, longitudes and projected coordinates to distances from the topology's `origin`, so that no other
field has them. No result depends on `origin`. Links, lessons, the sweeps of a server and the viewers of a session all get
this form.
"""

from typing import Any

from engine.scenario.true_coordinates import with_relative_moves


def public_scenario(document: dict[str, Any]) -> dict[str, Any]:
    """Return the scenario document without the origin of its network. The document need not be valid.

    >>> public_scenario({"topology": {"range_m": 90, "origin": {"latitude": 47.1, "longitude": 9.3}}})
    {'topology': {'range_m': 90}}
    """
    if "topology" not in document:
        return document
    return with_relative_moves(document) | {"topology": public_topology(document["topology"])}


def public_topology(topology: Any) -> Any:
    """Return the value of a scenario's field `topology` without its origin."""
    if not isinstance(topology, dict):
        return topology
    return {name: value for name, value in topology.items() if name != "origin"}
