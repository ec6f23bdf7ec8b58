"""A scenario for a network that somebody brings along: some nodes subscribe, and a few publish."""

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
    """As many subscribers as the root of the number of nodes, and up to three publishers, each every ten seconds."""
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
    """A run of five minutes with PSVR 2 on an ideal radio, or on the radio `measured` on request and for a lossy trace."""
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
