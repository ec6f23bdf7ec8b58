"""Declares the parameters of routes to distant nodes (`engine.core.underlay`), and simulates their control overhead.

Every `route_table_s`, each router broadcasts a table as in DSDV: the destination, the cost and a sequence number for every
router, whether it can be reached or not. The table is an ordinary frame, which counts as control overhead, occupies a
shared medium, and is fragmented under IEEE 802.15.4. Only its size is simulated
(`engine.core.medium.meter.frame_sizes`), because the routes do not depend on it: they are still those of a protocol that
has converged. Triggered updates are left out.

The timer is a message of the router to itself, because a periodic timer would draw random numbers even while the tables are
off, and so change those runs. `engine.run.environment.environment` starts it whenever a router is switched on.

Source: SPINE §4.1 runs on the DSDV of ns-2, which sends its table every 15 s.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any, NamedTuple

from engine.core.declare import Flag, Layer, Message, Net, NodeId, Param, ProtocolSpec
from engine.core.engine import JITTER
from engine.core.errors import ScenarioError
from engine.core.underlay import ROUTE_METRIC

SHORTEST_S = 0.1
DSDV_PERIOD_S = 15.0
"""The default period of DSDV in ns-2 (`perup_`) and in ns-3 (`PeriodicUpdateInterval`)."""
ROUTE_TABLE_S = Param(
    "route_table_s",
    0.0,
    "Routing table period",
    "How often each router broadcasts its routing table. This adds the control overhead of a routing protocol, and "
    f"does not change the routes. DSDV uses {DSDV_PERIOD_S:g} s. 0: no tables are sent.",
    0.0,
    3600.0,
    "s",
)


class RouteTable(NamedTuple):
    """The routing table of a router. Its entries count in the size of the frame, but are not stored."""

    router: Annotated[int, NodeId("router")]


class RouteTableDue(NamedTuple):
    """It is time for the next table, or the router has just been switched on."""

    starting: Annotated[int, Flag("just switched on")]


def on_route_table_due(st: Any, net: Net, v: int, j: int, m: RouteTableDue) -> None:
    """Broadcast v's routing table, and restart the timer with jitter. The first table is due at a random time."""
    share = net.uniform(v)
    if m.starting == 0:
        net.broadcast(v, RouteTable(v))
        share = 1.0 - JITTER + 2.0 * JITTER * share
    net.after(v, share * st.par.route_table_s, RouteTableDue(0))


def on_route_table(st: Any, net: Net, v: int, j: int, m: RouteTable) -> None:
    """Ignore a routing table, because the underlay already knows the routes."""


MESSAGES = (
    Message(
        RouteTable,
        "ROUTES",
        "structure",
        "A router's routing table. It is sent only if route_table_s is set.",
        optional=True,
        routing=True,
    ),
    Message(
        RouteTableDue,
        "routes-due",
        "local",
        "It is time to send the routing table.",
        optional=True,
        routing=True,
    ),
)
PARAMS = (ROUTE_METRIC, ROUTE_TABLE_S)


def with_routing(layer: Layer) -> Layer:
    """Return a protocol's bottom layer with the parameters and rules of this module added, for routes to distant nodes."""

    def check(par: Mapping[str, Any]) -> list[str]:
        if 0.0 < (period := par[ROUTE_TABLE_S.name]) < SHORTEST_S:
            allowed = f"0 for no tables, or at least {SHORTEST_S:g} s"
            raise ScenarioError(
                f"protocol.params.{ROUTE_TABLE_S.name}", period, allowed, "too short a period"
            )
        return list(layer.check(par)) if layer.check else []

    return replace(
        layer,
        on={**layer.on, RouteTable: on_route_table, RouteTableDue: on_route_table_due},
        messages=(*layer.messages, *MESSAGES),
        params=(*layer.params, *PARAMS),
        check=check,
    )


def routed(spec: ProtocolSpec) -> ProtocolSpec:
    """Apply `with_routing` to a plug-in that sends to distant nodes, unless it already uses one of this module's names."""
    taken = {p.name for p in spec.all_params()} | {m.name for m in spec.messages}
    if not spec.has_far_messages or not taken.isdisjoint(
        [*(p.name for p in PARAMS), *(m.name for m in MESSAGES)]
    ):
        return spec
    return replace(spec, layers=(with_routing(spec.layers[0]), *spec.layers[1:]))
