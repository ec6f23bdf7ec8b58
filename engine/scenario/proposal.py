"""Defines the sample traffic of every new network, and proposes a default scenario for an imported network.

`tools/gen_wire.py` passes the sample traffic to the web UI.
"""

from math import ceil, sqrt

from engine.mobility.static import Static
from engine.mobility.trace import Trace
from engine.networks.topology import Topology
from engine.radios.ideal import IdealRadio
from engine.radios.measured import Measured
from engine.scenario.scenario import ProtocolChoice, Scenario
from engine.scenario.workload import Workload

PROTOCOL = "psvr2"
DURATION_S = 300.0
MOST_PUBLISHERS = 3
START_S = 30.0  # by then most networks have built their ring


def proposed_workload(nodes: int) -> Workload:
    """Return a workload with √`nodes` subscribers and up to three publishers, which each publish every ten seconds."""
    return Workload(
        subscribers=ceil(sqrt(nodes)),
        publishers=min(MOST_PUBLISHERS, ceil(nodes / 10)),
        publications="periodic",
        rate_per_s=0.1,
        subscribe_s=2.0,
        start_s=START_S,
    )


def proposed_scenario(
    topology: Topology, mobility: Trace | None = None, *, measured: bool = False
) -> Scenario:
    """Return a five-minute scenario with PSVR 2 on this topology.

    The radio is ideal, unless `measured` is set or the network has a lossy trace; then it is the radio `measured`.
    """
    network = topology.build(1, drawn=False)
    return Scenario(
        version=1,
        topology=topology,
        radio=Measured(kind="measured", delay_s=0.12)
        if measured or network.has_lossy_trace
        else IdealRadio(delay_s=0.12),
        mobility=mobility or Static(),
        protocol=ProtocolChoice(name=PROTOCOL),
        workload=proposed_workload(network.n),
        duration_s=DURATION_S,
    )
