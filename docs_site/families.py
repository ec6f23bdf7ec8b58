"""The systems in families. All systems of a family play the same scenario, so their pictures can be compared."""

from dataclasses import dataclass
from typing import Any

from backend import examples
from engine.core.declare import ProtocolSpec
from engine.registry import PROTOCOLS

FROM_S = 39.0
"""When the demos begin: all structures stand, and a publication is about to start."""
ROLES = {"brokers": "b*"}
"""Parameters for the systems that choose nodes by them."""


@dataclass(frozen=True)
class Family:
    """Systems for the same kind of network."""

    title: str
    summary: str
    names: tuple[str, ...]
    scenario: dict[str, Any]

    def document(self, spec: ProtocolSpec) -> dict[str, Any]:
        """The scenario with this system."""
        walks = "mobility" in self.scenario
        params = {p.name: ROLES[p.name] for p in spec.all_params() if walks and p.name in ROLES}
        events = [event for event in self.scenario["events"] if event["do"] in spec.services]
        return self.scenario | {"protocol": {"name": spec.name, "params": params}, "events": events}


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
_NAMED = (
    Family(
        "Virtual rings",
        "A walk around a spanning tree numbers the nodes. Publications follow the numbers, and take shortcuts.",
        ("psvr", "psvr2", "ringps"),
        _SCATTERED,
    ),
    Family(
        "Trees and flooding",
        "What the rings are compared with, here on the same network.",
        ("shen", "single-tree", "source-trees", "flooding"),
        _SCATTERED,
    ),
    Family(
        "Mesh networks",
        "Routers stand, and subscriptions are filters on content.",
        ("hash", "spine", "sb", "sf", "brokers", "rb"),
        _LATTICE,
    ),
    Family(
        "Moving nodes",
        "A subscriber rides past a row of nodes, and publications have to follow. Dotted: sent over a link that is gone.",
        ("mft", "phoenix", "simple-routing", "aodv"),
        examples.scenario("passenger"),
    ),
)
_OTHERS = tuple(name for name in PROTOCOLS if not any(name in family.names for family in _NAMED))
FAMILIES = (*_NAMED, Family("Others", "A protocol that you register appears here.", _OTHERS, _SCATTERED))
