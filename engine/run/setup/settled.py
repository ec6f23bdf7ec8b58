"""Applies the rules of `engine.scenario.automatic` for the area and the traffic, which need the protocols' declarations."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial

from engine.core.errors import ScenarioError
from engine.documents.written import with_automatic
from engine.networks.network import Network
from engine.run.setup.pace import pacing_protocol, pacing_rivals
from engine.scenario.automatic.shared_times import latest_times
from engine.scenario.automatic.start_up import start_up_s
from engine.scenario.automatic.traffic import with_traffic
from engine.scenario.scenario import Scenario, Settled


def settled(scenario: Scenario, *, drawn: bool = False) -> tuple[Settled, Network]:
    """Return the scenario with all automatic values but the protocol's parameters, and its initial network.

    The times also suit the runs in `compare`. For `drawn`, see Source.build. Raises ScenarioError.
    """
    scenario = scenario.with_radio().with_area()
    network = scenario.network(drawn=drawn)
    if field := scenario.automatic_field(network):
        scenario = with_automatic(scenario, mobility=with_automatic(scenario.mobility, **field))
    alone = [with_own_times(scenario, lambda: network)]
    for rival in pacing_rivals(scenario):
        own_network = (
            (lambda: network) if rival.radio == scenario.radio else partial(rival.network, drawn=False)
        )
        with suppress(ScenarioError):  # the rival's own run reports the error
            alone.append(with_own_times(rival, cache(own_network)))
    if len(alone) == 1:
        return alone[0], network
    times = latest_times(alone)
    start_s = times.start_s
    own = alone[0] if start_s is None else with_traffic(scenario, lambda: network, lambda: start_s)
    return times.chosen_for(own), network


def with_own_times(scenario: Scenario, network: Callable[[], Network]) -> Settled:
    """Return the scenario with the automatic times and rate that it gets without rivals. Raises ScenarioError."""
    spec = pacing_protocol(scenario)
    return with_traffic(scenario, network, lambda: start_up_s(scenario, network(), spec))
