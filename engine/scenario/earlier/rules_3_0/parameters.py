"""Chooses the protocol's omitted parameters as version 3.0 did, including those of link selection."""

from collections.abc import Mapping
from math import floor, inf
from typing import Any

from engine.core.declare import ProtocolSpec, Role
from engine.core.ordered_sum import ordered_sum
from engine.networks.network import Network
from engine.radios.lora import LoRa
from engine.scenario.automatic.parameters import of_mesh
from engine.scenario.earlier.rules_3_0.radios import factors, period_factor, thresholds
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario

_SILENCES = {"silence_s": ("heartbeat_s",), "silent_s": ("hello_s", "stabilise_s")}
_LONGEST_SILENCE_S = 300.0


def parameters(scenario: Scenario, spec: ProtocolSpec, network: Network) -> dict[str, Any]:
    """Return the values of the omitted parameters that differ from their declared defaults."""
    given, defaults = scenario.protocol.params, {p.name: p.default for p in spec.all_params()}
    is_automatic = scenario.protocol_defaults == "auto"
    has_timers = is_automatic and spec.nodes.declares_timers
    network = network.without_access_links() if spec.has_far_messages else network
    chosen: dict[str, Any] = _timers(scenario, spec, network) if has_timers else {}
    if is_automatic and spec.has_routing:
        chosen["route_metric"] = "etx"
    if is_automatic and defaults.keys() >= {"hop_limit", "routers", "mute"}:
        chosen |= of_mesh(scenario, network, {p.name: p for p in spec.all_params()})
    selects = scenario.link_selection == "auto" and scenario.may_have_weak_links
    if selects and not (scenario.mobility.moves or spec.has_far_messages):
        survey, quality_in = LinkSurvey(network, scenario.radio), spec.name_of(Role.QUALITY_IN)
        times = defaults | chosen | _numbers(given)
        if quality_in and sum(layer.judge is not None for layer in spec.layers) > 1:
            chosen |= {} if quality_in in given else _selected(scenario, spec, survey, times)
        elif has_timers and not scenario.radio.shares_medium:
            chosen |= _timeout(spec, times, survey)
    return {name: x for name, x in chosen.items() if name not in given and x != defaults.get(name, x)}


def _numbers(given: Mapping[str, Any]) -> dict[str, float]:
    """Return the written values that may be times. Their validation follows when the run is set up."""
    return {name: x for name, x in given.items() if isinstance(x, int | float) and 0 < x < 1e12}


def _timers(scenario: Scenario, spec: ProtocolSpec, network: Network) -> dict[str, float]:
    radio, given = scenario.radio, _numbers(scenario.protocol.params)
    of_periods, of_timeouts = factors(radio)
    crowding = period_factor(radio, network) / of_periods
    without_unit = {"timeout_factor"} if radio.sleeps or isinstance(radio, LoRa) else set()
    times = {
        p.name: p
        for p in spec.all_params()
        if p.kind == "float" and p.default and ((p.unit == "s" and not p.size) or p.name in without_unit)
    }
    values = {}
    for name, p in times.items():
        is_timeout = (p.role is Role.TIMEOUT or name in _SILENCES) and name not in without_unit
        values[name] = p.default * (of_timeouts if is_timeout else of_periods) * crowding
    for name, p in times.items():
        for period in [times[x] for x in (p.multiple_of, *_SILENCES.get(name, ())) if x in times]:
            periods = p.default / period.default
            values[name] = max(values[name], periods * given.get(period.name, 0.0))
            values[period.name] = min(values[period.name], given.get(name, inf) / periods)
    longest = {name: _LONGEST_SILENCE_S if name == "silence_s" else p.hi for name, p in times.items()}
    rounded = {name: min(times[name].hi, longest[name], float(f"{x:.6g}")) for name, x in values.items()}
    return {name: x for name, x in rounded.items() if x > times[name].default}


def _selected(
    scenario: Scenario, spec: ProtocolSpec, survey: LinkSurvey, times: Mapping[str, Any]
) -> dict[str, Any]:
    chosen: dict[str, Any] = {spec.name_of(role): x for role, x in thresholds(scenario.radio, survey).items()}
    if not chosen:
        return _timeout(spec, times, survey)
    if any(p.name == "parent" and "sticky" in dict(p.choices) for p in spec.all_params()):
        chosen["parent"] = "sticky"
    least_factor = 3 if scenario.radio.shares_medium else 2
    return chosen | _timeout(spec, times, survey, min(survey.bottlenecks), least_factor)


def _timeout(
    spec: ProtocolSpec,
    times: Mapping[str, Any],
    survey: LinkSurvey,
    least_ratio: float = 0.0,
    least_factor: int = 1,
) -> dict[str, float]:
    """Return a longer hello timeout if the links from `least_ratio` upwards would often time out."""
    declared = {p.name: p for p in spec.all_params()}
    timeout = declared.get(spec.name_of(Role.TIMEOUT))
    if timeout is None or timeout.multiple_of not in declared:
        return {}
    periods = timeout.default / declared[timeout.multiple_of].default
    losses = [[1.0 - ratio for ratio in mean.values() if ratio >= least_ratio] for mean in survey.means]
    for factor in range(least_factor, 7):
        if all(ordered_sum(loss ** floor(factor * periods) for loss in x) <= 0.02 for x in losses):
            break
    seconds = min(timeout.hi, float(f"{factor * periods * times[timeout.multiple_of]:.6g}"))
    return {timeout.name: seconds} if factor > 1 and seconds > times[timeout.name] else {}
