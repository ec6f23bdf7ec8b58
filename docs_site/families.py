"""Defines one scenario for each protocol family, so that the pictures of its protocols can be compared."""

from typing import Any

from backend import examples
from engine.core.declare import ProtocolSpec
from engine.core.profile import Family
from engine.registry import profile_of

FROM_S = 39.0
"""When the demos begin: all structures stand, and a publication is about to start."""
ROLES = {"brokers": "b*"}
"""Parameters for the systems that choose nodes by them."""


def _scenario(name: str, topology: dict[str, Any], publisher: str, subscribers: str) -> dict[str, Any]:
    events = [{"t": 15, "do": "subscribe", "node": node, "channel": "news"} for node in subscribers.split()]
    events += [{"t": t, "do": "publish", "node": publisher, "channel": "news"} for t in range(40, 240, 8)]
    radio = {"kind": "ideal", "delay_s": 0.1}
    return {
        "version": 1,
        "name": name,
        "topology": topology,
        "radio": radio,
        "events": events,
        "duration_s": 240,
    }


_SCATTERED = _scenario(
    "Scattered nodes", {"kind": "geometric", "n": 36, "mean_degree": 6}, "0", "2 4 7 10 13 17 21 26 30"
)
_LATTICE = _scenario("A lattice of routers", {"kind": "zones", "Z": 6}, "r1-4", "r4-1 r5-3 r0-1")
_SCENARIOS = {Family.MESH: _LATTICE, Family.MOVING: examples.scenario("passenger")}
NOTES = {
    Family.TREES: "The pictures use the same network as those of the virtual rings.",
    Family.MOVING: (
        "In the pictures, a subscriber moves past a row of nodes."
        " A dotted line is a transmission over a link that has since broken."
    ),
}
"""About the pictures."""


def heading(family: Family) -> str:
    """The family's heading. Plug-ins and the API use the released value "Moving nodes"."""
    return "Mobile nodes" if family == Family.MOVING else str(family)


def document(spec: ProtocolSpec) -> dict[str, Any]:
    """Return the scenario of the protocol's family, set up for this protocol."""
    scenario = _SCENARIOS.get(profile_of(spec).family, _SCATTERED)
    walks = "mobility" in scenario
    params = {p.name: ROLES[p.name] for p in spec.all_params() if walks and p.name in ROLES}
    events = [event for event in scenario["events"] if event["do"] in spec.services]
    return scenario | {"protocol": {"name": spec.name, "params": params}, "events": events}
