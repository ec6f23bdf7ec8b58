"""Proposes what to simulate if a user has chosen only a network, a radio or a protocol.

A proposal names nodes and a protocol, and leaves every setting to `automatic/`. `tools/gen_wire.py` passes the sample
traffic to the web UI.
"""

from math import ceil, sqrt
from typing import Any

from engine.mobility.trace import Trace
from engine.networks.random_networks import Geometric
from engine.networks.topology import Topology
from engine.radios.registry import AnyRadio
from engine.scenario.automatic_radio import radio_for
from engine.scenario.scenario import ProtocolChoice, Scenario
from engine.scenario.workload import Workload

PROTOCOL = "psvr2"
SLOW_PROTOCOL = "managed-flooding"
"""The protocol for a radio with a long range, whose channel is too slow for hellos."""
MOST_PUBLISHERS = 3
NODES, MEAN_DEGREE = 40, 8
PROPOSED_TOPOLOGY = Geometric(kind="geometric", n=NODES, mean_degree=MEAN_DEGREE)


def proposed_workload(nodes: int) -> Workload:
    """Return a workload with √`nodes` subscribers and up to three periodic publishers."""
    return Workload(
        subscribers=ceil(sqrt(nodes)),
        publishers=min(MOST_PUBLISHERS, ceil(nodes / 10)),
        publications="periodic",
        subscribe_s=2.0,
    )


def proposed_scenario(
    topology: Topology, mobility: Trace | None = None, *, radio: AnyRadio | None = None
) -> Scenario:
    """Return a scenario with sample traffic and PSVR 2 on this topology, or with managed flooding on LoRa."""
    given: dict[str, Any] = {"radio": radio, "mobility": mobility}
    return Scenario(
        version=1,
        topology=topology,
        protocol=ProtocolChoice(
            name=SLOW_PROTOCOL if radio_for(topology, radio).has_long_range else PROTOCOL
        ),
        workload=proposed_workload(topology.build(1, drawn=False).n),
        **{name: part for name, part in given.items() if part is not None},
    ).with_radio()
