"""Estimates when a run is ready for its traffic.

Times are counted in *periods*: the automatic hello period of the built-in protocols on this radio and network.
The estimate is the same for all protocols, unless the scenario writes longer timers or a threshold for links, or an
overlay needs longer periods.
"""

from math import ceil
from typing import Any, TypeGuard

from engine.core.declare import ProtocolSpec, Role
from engine.core.ordered_sum import ordered_sum
from engine.documents.limits import MAX_TIME_S
from engine.layers.neighbourhood import Hood
from engine.networks.network import Network, central_node, depths
from engine.scenario.automatic.control_load import RENEWAL_PERIODS, own_factor, period_factor, renewal_periods
from engine.scenario.automatic.link_selection import accepting_periods, links_last, thresholds
from engine.scenario.automatic.parameters import timers
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario

SETTLING_PERIODS, PERIODS_PER_HOP = 30, 1.8
"""PSVR starts most slowly: it builds its ring hop by hop, and then waits until the leases of earlier rings expire."""
ACCEPTING_FACTOR = 1.5
"""Imperfect links take longer to be accepted than perfect links."""
BY_CHANCE_PERIODS = 50
"""A link at or below the threshold is accepted after a lucky run of hellos. That rarely takes much longer than this."""
SLEEPING_PERIODS, SLEEPING_PER_NODE = (70, 300), 1.5
"""The long hellos of sleeping radios often collide, so even perfect links reach the threshold only by chance.

Each link that comes late may renumber the ring, so the wait grows with the nodes, between these two bounds.
"""
OVERLAY_PERIODS = 50
"""An overlay with longer periods of its own needs about this many of them to form."""

FEW_ROUNDS, ROUNDS_PER_HOP = 3, 2
"""A timer takes a few rounds to reach the neighbours. State that spreads hop by hop goes to the centre and back."""
LEASE_PER_POSITION = "lease_per_position_s"
"""This parameter lengthens a lease for each position of the virtual ring, which has two positions for each node."""


def start_up_s(scenario: Scenario, network: Network, spec: ProtocolSpec | None) -> float:
    """Return a round time at which the scenario's protocol, with its written timers, delivers to all subscribers.

    Without the protocol's declaration `spec`, its own timers are ignored.
    """
    period_s = period_factor(scenario.radio, network)
    # An invalid value is ignored here, because validation follows.
    given = {name: x for name, x in scenario.protocol.params.items() if _is_number(x)}
    measuring, used = _measuring(
        scenario, network, given.get(spec.name_of(Role.QUALITY_IN)) if spec else None
    )
    hops = max(depths(used.adjacency, [central_node(used)]))
    periods = SETTLING_PERIODS + measuring + PERIODS_PER_HOP * hops
    renewal = renewal_periods(scenario, network)
    periods += (renewal - RENEWAL_PERIODS[0]) * (FEW_ROUNDS + hops)
    if spec is not None and spec.nodes.declares_timers:
        if (
            scenario.protocol_defaults == "auto"
            and (own_s := own_factor(spec, scenario.radio, network)) > period_s
        ):
            periods = max(periods, OVERLAY_PERIODS * own_s / period_s)
        longer_s = _longer_s(scenario, spec, network, given, renewal)
        rounds = _rounds(spec, measuring, hops)
        periods += ordered_sum(rounds.get(name, 0.0) * x for name, x in longer_s.items()) / period_s
    # Subscriptions that come after the start-up need at most half as long to spread.
    subscribe_s = scenario.workload.subscribe_s if scenario.workload else 0.0
    periods = max(periods, subscribe_s / period_s + periods / 2)
    return min(MAX_TIME_S, 10 * ceil(periods / 10) * period_s)


def _is_number(value: Any) -> TypeGuard[float]:
    return isinstance(value, int | float) and 0 < value <= MAX_TIME_S


def _measuring(scenario: Scenario, network: Network, written_in: float | None) -> tuple[float, Network]:
    """Return the periods until nodes have accepted their links, and the network of these links."""
    radio, is_selected = scenario.radio, scenario.may_have_weak_links and links_last(scenario, network)
    if not (is_selected or written_in):
        return 0.0, network
    survey = LinkSurvey(network, radio)
    quality_in = thresholds(survey, radio).get(Role.QUALITY_IN, 0.0) if is_selected else 0.0
    quality_in = max(quality_in, written_in or 0.0)
    is_weak = quality_in and scenario.may_have_weak_links and survey.needs_weak_link(quality_in)
    by_chance: float = BY_CHANCE_PERIODS if is_weak else 0
    if quality_in and radio.sleeps:
        by_chance = min(max(SLEEPING_PERIODS[0], SLEEPING_PER_NODE * network.n), SLEEPING_PERIODS[1])
    return max(ACCEPTING_FACTOR * accepting_periods(quality_in), by_chance), survey.accepted(quality_in)


def _longer_s(
    scenario: Scenario, spec: ProtocolSpec, network: Network, given: dict[str, float], renewal: float
) -> dict[str, float]:
    """Return by how much each time exceeds the value for which the estimate allows anyway."""
    radio, period_s = scenario.radio, period_factor(scenario.radio, network)
    declared = {p.name: p for p in spec.all_params() if p.unit == "s" and p.default}
    automatic = timers(spec, radio, {}, network, renewal)
    following = timers(spec, radio, given, network, renewal) if scenario.protocol_defaults == "auto" else {}
    values = {name: p.default for name, p in declared.items()} | following | given
    forget = declared.get(spec.name_of(Role.FORGET))
    if forget is not None and forget.multiple_of in declared:
        factor = 2 * network.n * given.get(LEASE_PER_POSITION, 0.0) / values[forget.multiple_of]
        values |= {name: max(1.0, factor) * values[name] for name in (forget.name, forget.multiple_of)}
    return {
        name: max(0.0, values[name] - max(max(1.0, p.default) * period_s, automatic.get(name, 0.0)))
        for name, p in declared.items()
    }


def _rounds(spec: ProtocolSpec, measuring: float, hops: int) -> dict[str, float]:
    """Return how often each time must pass during the start-up. The layers start one after the other."""
    rounds: dict[str, float] = {}
    renewing = {p.name for p in spec.all_params() if p.renews}
    for layer in spec.layers:
        # The first timer of a layer sends its periodic message, and further timers only tidy up.
        for k, name in enumerate(layer.every.values()):
            spreads = name in renewing or (k == 0 and layer.judge is not None)
            needed = FEW_ROUNDS + ROUNDS_PER_HOP * hops if spreads else 1.0
            needed = FEW_ROUNDS + measuring if layer.state is Hood else needed
            rounds[name] = rounds.get(name, 0.0) + needed
    # One renewal of a lease crosses the whole network, but wrong routes stay until they are forgotten.
    for p in spec.all_params():
        if p.role is Role.FORGET:
            rounds |= {p.name: 1, p.multiple_of: 1}
    return rounds
