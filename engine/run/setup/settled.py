"""Applies the rules of `engine.scenario.automatic` for the area and the traffic, which need the protocols' declarations."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial

from engine.core.errors import ScenarioError
from engine.documents.written import with_automatic
from engine.networks.network import Network
from engine.run.setup.pace import pacing_protocol, pacing_rivals
from engine.scenario.automatic.shared_times import Timed, latest_times
from engine.scenario.scenario import Scenario, Settled


def settled(scenario: Scenario, *, drawn: bool = False) -> tuple[Settled, Network]:
    """Return the scenario with all automatic values but the protocol's parameters, and its initial network.

    The times also suit the runs in `compare`. For `drawn`, see Source.build. Raises ScenarioError.
    """
    scenario = scenario.with_radio().with_area()
    network = scenario.network(drawn=drawn)
    if field := scenario.automatic_field(network):
        scenario = with_automatic(scenario, mobility=with_automatic(scenario.mobility, **field))
    runs = timed_runs(scenario, network)
    if len(runs) == 1:
        return runs[0].alone, network
    times = latest_times(runs)
    start_s = times.start_s
    own = runs[0].alone if start_s is None else runs[0].starting(lambda: start_s)
    return times.chosen_for(own), network


def timed_runs(scenario: Scenario, network: Network) -> list[Timed]:
    """Return the scenario's own run, and then the compared runs that may change its times. Raises ScenarioError."""
    runs = [timed(scenario, lambda: network)]
    for rival in pacing_rivals(scenario):
        own_network = (
            (lambda: network) if rival.radio == scenario.radio else partial(rival.network, drawn=False)
        )
        with suppress(ScenarioError):  # the rival's own run reports the error
            runs.append(timed(rival, cache(own_network)))
    return runs


def timed(scenario: Scenario, network: Callable[[], Network]) -> Timed:
    """Return the scenario with the automatic times and rate that it gets without rivals. Raises ScenarioError."""
    return Timed(scenario, network, pacing_protocol(scenario))
