"""Defines the sample traffic of every new network, and proposes a default scenario for an imported network.

`tools/gen_wire.py` passes the sample traffic to the web UI.
"""

from math import ceil, sqrt

from engine.mobility.static import Static
from engine.mobility.trace import Trace
from engine.networks.random_networks import Geometric
from engine.networks.topology import Topology
from engine.radios.ideal import IdealRadio
from engine.radios.measured import Measured
from engine.radios.radio import Radio
from engine.radios.registry import AnyRadio
from engine.scenario.scenario import ProtocolChoice, Scenario
from engine.scenario.workload import Workload

PROTOCOL = "psvr2"
DURATION_S = 300.0
MOST_PUBLISHERS = 3
START_S = 30.0  # by then most networks have built their ring
RATE_PER_S = 0.1
SLEEPING_RATE_PER_S = 0.05  # at the usual rate, flooding would overload sleeping radios
_SLEEPING_DURATION_S = 1_000.0  # after the warm-up; it covers two lease periods
SLOW_PROTOCOL = "managed-flooding"
"""The protocol for a radio with a long range, whose channel is too slow for hellos."""
NODES, MEAN_DEGREE = 40, 8
"""Of a proposed network."""
MARGIN = 0.8
"""Its links are this share of the radio's range long at most, because links near the full range lose many frames."""


def proposed_workload(nodes: int, time_scale: int = 1) -> Workload:
    """Return a workload with √`nodes` subscribers and up to three publishers, which each publish every ten seconds.

    `time_scale` is that of the radio, and lengthens this period.
    """
    return Workload(
        subscribers=ceil(sqrt(nodes)),
        publishers=min(MOST_PUBLISHERS, ceil(nodes / 10)),
        publications="periodic",
        rate_per_s=RATE_PER_S / time_scale,
        subscribe_s=2.0,
        start_s=START_S,
    )


def traffic_on(radio: Radio, nodes: int) -> tuple[Workload, float]:
    """Return the sample workload and the duration that suit a radio. Publications begin after the radio's start-up."""
    if not (start_up_s := radio.protocol_hints.start_up_s):
        return proposed_workload(nodes, radio.time_scale), DURATION_S * radio.time_scale
    timing = {"rate_per_s": SLEEPING_RATE_PER_S, "start_s": start_up_s + START_S}
    return proposed_workload(nodes).model_copy(update=timing), start_up_s + _SLEEPING_DURATION_S


def proposed_topology(radio: Radio) -> Geometric:
    """Return a random network of several hops that suits the radio's range."""
    topology = Geometric(kind="geometric", n=NODES, mean_degree=MEAN_DEGREE)
    return topology.model_copy(update={"side_m": topology.side_for(MARGIN * (radio.range_m() or 100.0))})


def proposed_scenario(
    topology: Topology,
    mobility: Trace | None = None,
    *,
    measured: bool = False,
    radio: AnyRadio | None = None,
) -> Scenario:
    """Return a five-minute scenario with PSVR 2 on this topology.

    By default the radio is ideal, unless `measured` is set or the network has a lossy trace; then it is the radio
    `measured`. LoRa gets a longer scenario with managed flooding, and sleeping radios get a warm-up.
    """
    network = topology.build(1, drawn=False)
    if radio is None:
        is_measured = measured or network.has_lossy_trace
        radio = Measured(kind="measured", delay_s=0.12) if is_measured else IdealRadio(delay_s=0.12)
    workload, duration_s = traffic_on(radio, network.n)
    return Scenario(
        version=1,
        topology=topology,
        radio=radio,
        mobility=mobility or Static(),
        protocol=ProtocolChoice(name=SLOW_PROTOCOL if radio.usual_range_m else PROTOCOL),
        workload=workload,
        duration_s=duration_s,
        warmup_s=radio.protocol_hints.start_up_s,
    )
