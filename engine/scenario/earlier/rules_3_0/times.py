"""Chooses the rate and the start of the traffic, the warm-up and the duration as version 3.0 did."""

from math import ceil, log

from engine.commands.command import Command
from engine.commands.losses import LossBurst
from engine.commands.request import Request
from engine.commands.storm import Storm
from engine.commands.subscribe import Subscribe
from engine.core.declare import Role
from engine.documents.limits import MAX_TIME_S
from engine.documents.written import written
from engine.layers.neighbourhood import STEP
from engine.mobility.trace import Trace
from engine.networks.explicit import Explicit
from engine.networks.network import Network, central_node, depths
from engine.scenario.earlier.rules_3_0.radios import factors, period_factor, rate_per_s, thresholds
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario


def times(scenario: Scenario, network: Network) -> dict[str, float]:
    """Return the times and the rate by their paths, including those that the scenario writes."""
    radio, workload = scenario.radio, scenario.workload
    start_s = written(workload, "start_s") if workload else None
    has_warmup = start_s is None and (workload is not None or radio.time_scale > 1)
    start_s = _start_s(scenario, network) if start_s is None else start_s
    warmup_s = written(scenario, "warmup_s")
    duration_s = written(scenario, "duration_s") or _duration_s(scenario, max(start_s, warmup_s or 0))
    if warmup_s is None:
        is_measured = any(event.t < start_s and ends_warmup(event) for event in scenario.events)
        warmup_s = start_s if has_warmup and start_s < duration_s and not is_measured else 0
    values = {"warmup_s": warmup_s, "duration_s": duration_s}
    if workload is None:
        return values
    publishers = len(workload.chosen_nodes(network, 0)["publishers"]) or 1
    rate = written(workload, "rate_per_s") or rate_per_s(radio, publishers)
    return values | {"workload.start_s": start_s, "workload.rate_per_s": rate}


def ends_warmup(event: Command) -> bool:
    """Return whether this command removed the automatic warm-up by lying within it."""
    return not (isinstance(event, Subscribe) or _is_endless(event))


def _is_endless(event: Command) -> bool:
    return isinstance(event, Storm) and event.duration_s is None


def _start_s(scenario: Scenario, network: Network) -> float:
    radio, periods = scenario.radio, 30.0
    period_s = period_factor(radio, network)
    if scenario.may_have_weak_links and not scenario.mobility.moves:
        survey = LinkSurvey(network, radio)
        if quality_in := thresholds(radio, survey).get(Role.QUALITY_IN, 0.0):
            by_chance = 70 if radio.sleeps else 50 if survey.needs_weak_link(quality_in) else 0
            periods += max(1.5 * ceil(log(1.0 - quality_in) / log(1.0 - 1.0 / STEP)), by_chance)
        network = survey.accepted(quality_in)
    periods += 1.8 * max(depths(network.adjacency, [central_node(network)]))
    subscribe_s = scenario.workload.subscribe_s if scenario.workload else 0.0
    periods = max(periods, subscribe_s / period_s + periods / 2)
    return min(MAX_TIME_S, 10 * ceil(periods / 10) * period_s)


def _duration_s(scenario: Scenario, begin_s: float) -> float:
    workload, period_s = scenario.workload, factors(scenario.radio)[0]
    span_s = round(max(30 / rate_per_s(scenario.radio), 20 * period_s))
    changes_s = [scenario.mobility.first_move_s()] if isinstance(scenario.mobility, Trace) else []
    if isinstance(scenario.topology, Explicit) and scenario.topology.trace:
        changes_s.append(scenario.topology.trace.first_change_s())
    ends_s = [begin_s + span_s, *(ceil(t) + span_s for t in changes_s if t < MAX_TIME_S)]
    for event in (event for event in scenario.events if not _is_endless(event)):
        lasts_s = (event.duration_s or 0.0) if isinstance(event, LossBurst | Storm) else 0.0
        is_fault = (event.disturbs or lasts_s) and not isinstance(event, Request)
        ends_s.append(ceil(event.t + lasts_s + 100 * period_s if is_fault else event.t + span_s / 3))
    if workload is not None:
        ends_s.append(workload.end_s or 0.0)
        if rate := written(workload, "rate_per_s"):
            ends_s.append(begin_s + ceil(min(MAX_TIME_S, 5 / rate)))
    return min(MAX_TIME_S, max(ends_s))
