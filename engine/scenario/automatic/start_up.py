"""Estimates when a run is ready for its traffic.

Times are counted in *periods*: the automatic hello period of the built-in protocols on this radio and network.
The estimate is the same for all protocols, unless the scenario writes longer timers or a threshold for links, or an
overlay needs longer periods. `slowness` says how much more time the rest of such a run needs.
"""

from collections.abc import Callable
from math import ceil
from typing import NamedTuple

from engine.core.declare import ProtocolSpec, Role
from engine.core.ordered_sum import ordered_sum
from engine.documents.limits import MAX_TIME_S
from engine.layers.neighbourhood import Hood
from engine.networks.network import Network, central_node, depths
from engine.scenario.automatic.control_load import (
    RENEWAL_PERIODS,
    is_overlay,
    own_factor,
    period_factor,
    renewal_periods,
)
from engine.scenario.automatic.link_selection import accepting_periods, links_last, thresholds
from engine.scenario.automatic.parameters import LARGE_NODES, SILENCES, timers, written_numbers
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


class Slowness(NamedTuple):
    """How much slower a protocol is than the built-in protocols with the common timers, in seconds."""

    own_period_s: float = 0.0
    """The period of an overlay, if it is longer than the common one."""
    settling_s: float = 0.0
    """What the written timers add to the start-up."""
    noticing_s: float = 0.0
    """How much later a node notices a failed neighbour."""


def start_up_s(scenario: Scenario, network: Network, spec: ProtocolSpec | None) -> float:
    """Return a round time at which the scenario's protocol, with its written timers, delivers to all subscribers.

    Without the protocol's declaration `spec`, its own timers are ignored.
    """
    period_s = period_factor(scenario.radio, network)
    measuring, hops = _measuring(scenario, network, spec)
    periods = SETTLING_PERIODS + measuring + PERIODS_PER_HOP * hops
    renewal = renewal_periods(scenario, network)
    periods += (renewal - RENEWAL_PERIODS[0]) * (FEW_ROUNDS + hops)
    if spec is not None and spec.nodes.declares_timers:
        periods = max(periods, OVERLAY_PERIODS * _own_period_s(scenario, spec, network) / period_s)
        periods += _settling_s(spec, _longer_s(scenario, spec, network), measuring, hops) / period_s
    # Subscriptions that come after the start-up need at most half as long to spread.
    subscribe_s = scenario.workload.subscribe_s if scenario.workload else 0.0
    periods = max(periods, subscribe_s / period_s + periods / 2)
    return min(MAX_TIME_S, 10 * ceil(periods / 10) * period_s)


def slowness(scenario: Scenario, network: Callable[[], Network], spec: ProtocolSpec | None) -> Slowness:
    """Return the slowness of the scenario's protocol. `network` is called only if the result may depend on it."""
    if spec is None or not spec.nodes.declares_timers:
        return Slowness()
    given = written_numbers(scenario.protocol.params)
    has_timers = any(p.unit == "s" and p.name in given for p in spec.all_params())
    if not (has_timers or (is_overlay(spec) and scenario.radio.shares_medium)):
        return Slowness()
    own_s, longer_s = _own_period_s(scenario, spec, network()), _longer_s(scenario, spec, network())
    if not any(longer_s.values()):
        return Slowness(own_s)
    timeouts = (
        p.name for p in spec.all_params() if p.role in (Role.TIMEOUT, Role.SILENCE) or p.name in SILENCES
    )
    noticing_s = max((longer_s.get(name, 0.0) for name in timeouts), default=0.0)
    return Slowness(own_s, _settling_s(spec, longer_s, *_measuring(scenario, network(), spec)), noticing_s)


def _own_period_s(scenario: Scenario, spec: ProtocolSpec, network: Network) -> float:
    own_s = own_factor(spec, scenario.radio, network) if scenario.protocol_defaults == "auto" else 0.0
    return own_s if own_s > period_factor(scenario.radio, network) else 0.0


def _settling_s(spec: ProtocolSpec, longer_s: dict[str, float], measuring: float, hops: int) -> float:
    rounds = _rounds(spec, measuring, hops)
    return ordered_sum(rounds.get(name, 0.0) * x for name, x in longer_s.items())


def _measuring(scenario: Scenario, network: Network, spec: ProtocolSpec | None) -> tuple[float, int]:
    """Return the periods until nodes have accepted their links, and the hops over these from the centre to the edge."""
    written_in = (
        written_numbers(scenario.protocol.params).get(spec.name_of(Role.QUALITY_IN)) if spec else None
    )
    radio, is_selected = scenario.radio, scenario.may_have_weak_links and links_last(scenario, network)
    if not (is_selected or written_in):
        return 0.0, _hops(network)
    survey = LinkSurvey(network, radio)
    quality_in = thresholds(survey, radio).get(Role.QUALITY_IN, 0.0) if is_selected else 0.0
    quality_in = max(quality_in, written_in or 0.0)
    is_weak = quality_in and scenario.may_have_weak_links and survey.needs_weak_link(quality_in)
    by_chance: float = BY_CHANCE_PERIODS if is_weak else 0
    # With rare repetitions, the burst of a large network's start-up clears as slowly.
    if (quality_in and radio.sleeps) or (radio.protocol_hints.is_quiet and network.n > LARGE_NODES):
        by_chance = min(max(SLEEPING_PERIODS[0], SLEEPING_PER_NODE * network.n), SLEEPING_PERIODS[1])
    return max(ACCEPTING_FACTOR * accepting_periods(quality_in), by_chance), _hops(
        survey.accepted(quality_in)
    )


def _hops(network: Network) -> int:
    return max(depths(network.adjacency, [central_node(network)]))


def _longer_s(scenario: Scenario, spec: ProtocolSpec, network: Network) -> dict[str, float]:
    """Return by how much each time exceeds the value for which the estimate allows anyway."""
    radio, period_s = scenario.radio, period_factor(scenario.radio, network)
    given, renewal = written_numbers(scenario.protocol.params), renewal_periods(scenario, network)
    declared = {p.name: p for p in spec.all_params() if p.unit == "s" and p.default}
    automatic = timers(spec, radio, {}, network, renewal)
    following = timers(spec, radio, given, network, renewal) if scenario.protocol_defaults == "auto" else {}
    values = {name: p.default for name, p in declared.items()} | following | given
    forget = declared.get(spec.name_of(Role.FORGET))
    if forget is not None and forget.multiple_of in declared:
        factor = 2 * network.n * given.get(LEASE_PER_POSITION, 0.0) / values[forget.multiple_of]
        for name in (forget.name, forget.multiple_of):
            values[name] = min(MAX_TIME_S, max(1.0, factor) * values[name])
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
