"""Estimates when a run is ready for its traffic.

Times are counted in *periods*: the automatic hello period of the built-in protocols on this radio and network.
"""

from math import ceil

from engine.core.declare import Role
from engine.documents.limits import MAX_TIME_S
from engine.networks.network import Network, central_node, depths
from engine.scenario.automatic.control_load import period_factor
from engine.scenario.automatic.link_selection import accepting_periods, thresholds
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario

SETTLING_PERIODS, PERIODS_PER_HOP = 30, 1.8
"""PSVR starts most slowly: it builds its ring hop by hop, and then waits until the leases of earlier rings expire."""
ACCEPTING_FACTOR = 1.5
"""Imperfect links take longer to be accepted than perfect links."""
BY_CHANCE_PERIODS = 50
"""A link at or below the threshold is accepted after a lucky run of hellos. That rarely takes much longer than this."""
SLEEPING_PERIODS = 70
"""The long hellos of sleeping radios often collide, so even perfect links reach the threshold only by chance."""


def start_up_s(scenario: Scenario, network: Network) -> float:
    """Return a round time at which the built-in protocols, with their automatic timers, deliver to all subscribers."""
    radio, periods = scenario.radio, float(SETTLING_PERIODS)
    period_s = period_factor(radio, network)
    if scenario.may_have_weak_links and not scenario.mobility.moves:
        survey = LinkSurvey(network, radio)
        quality_in = thresholds(survey, radio).get(Role.QUALITY_IN, 0.0)
        by_chance = BY_CHANCE_PERIODS if quality_in and survey.needs_weak_link(quality_in) else 0
        by_chance = SLEEPING_PERIODS if quality_in and radio.sleeps else by_chance
        periods += max(ACCEPTING_FACTOR * accepting_periods(quality_in), by_chance)
        network = survey.accepted(quality_in)
    periods += PERIODS_PER_HOP * max(depths(network.adjacency, [central_node(network)]))
    # Subscriptions that come after the start-up need at most half as long to spread.
    subscribe_s = scenario.workload.subscribe_s if scenario.workload else 0.0
    periods = max(periods, subscribe_s / period_s + periods / 2)
    return min(MAX_TIME_S, 10 * ceil(periods / 10) * period_s)
