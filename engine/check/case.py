"""Defines the checker's test case, which is a small network and a list of timed events as plain data."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, TypeAlias

Event: TypeAlias = Mapping[str, Any]
"""A timed command, in the same form as in a scenario."""
Link: TypeAlias = tuple[str, str]
SCHEDULING = ("deliver-message", "delay-message", "set-timer")
"""Commands that only choose a schedule. They do not change which deliveries are required."""


class InvalidCase(Exception):
    """The case cannot be written as a scenario, or one of its events names a node or link that does not exist."""


@dataclass(frozen=True)
class Case:
    """A small network and its events, in order of time. `homes[k]` is the router of client c<k>.

    guarded: whether every access of a rule to the state is watched, which takes several times as long.
    delay_s: the time that a message takes over a link; None: the default of the ideal radio.
    deliver_s: the time that a delivery may take over these links; None: the time that the protocol promises.
    until_s: the case is watched at least until this time, even if its last deadline is earlier.
    """

    seed: int
    routers: tuple[str, ...]
    links: tuple[Link, ...]
    homes: tuple[str, ...] = ()
    events: tuple[Event, ...] = ()
    guarded: bool = False
    delay_s: float | None = None
    deliver_s: float | None = None
    until_s: float = 0.0

    @property
    def clients(self) -> list[str]:
        """The ids of the clients: c0, c1 and so on."""
        return [f"c{k}" for k in range(len(self.homes))]

    @property
    def nodes(self) -> list[str]:
        """The ids of the routers, the clients and the nodes that join later, in the order in which a run numbers them."""
        return [*self.routers, *self.clients, *(e["id"] for e in self.events if e["do"] == "add-node")]

    def document(self, protocol: Mapping[str, Any], duration_s: float) -> dict[str, Any]:
        """Return the scenario that simulates this case with a protocol for `duration_s`. Raises InvalidCase."""
        return {
            "version": 1,
            "seed": self.seed,
            **self.network(),
            **({} if self.delay_s is None else {"radio": {"kind": "ideal", "delay_s": self.delay_s}}),
            "protocol": dict(protocol),
            # The checker's deadlines follow from the declared defaults, and a counterexample's file names no version.
            "protocol_defaults": "declared",
            "events": [dict(event) for event in self.events if event["t"] <= duration_s],
            "duration_s": duration_s,
        }

    def network(self) -> dict[str, Any]:
        """Return the fields `topology` and `clients` of the scenario.

        A scenario assigns its clients to the routers of `at` in turn. Raises InvalidCase if `homes` has no such order.
        """
        nodes, links = [{"id": router} for router in self.routers], list(map(list, self.links))
        topology = {"kind": "explicit", "nodes": nodes, "links": links}
        if not self.homes:
            return {"topology": topology}
        client_routers = list(dict.fromkeys(self.homes))
        if any(home != client_routers[k % len(client_routers)] for k, home in enumerate(self.homes)):
            raise InvalidCase("a document gives clients to their routers in turn")
        return {"topology": topology, "clients": {"count": len(self.homes), "at": client_routers}}
