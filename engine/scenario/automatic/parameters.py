"""Chooses the protocol's omitted parameters that depend on the radio, the network or other parameters.

`link_selection.py` chooses the thresholds for weak links afterwards.
"""

from collections.abc import Mapping
from math import inf
from typing import Any

from engine.core.declare import Param, ProtocolSpec, Role
from engine.core.errors import ScenarioError
from engine.core.ordered_sum import ordered_sum
from engine.core.underlay import ROUTE_METRIC
from engine.documents.limits import MAX_TIME_S
from engine.networks.explicit import Explicit
from engine.networks.mesh import mesh_with
from engine.networks.network import Network
from engine.networks.node_choice import ROLE, is_pattern, matches
from engine.radios.lora import LoRa
from engine.radios.radio import Radio
from engine.scenario.automatic.control_load import control_loads, most_load, period_factor
from engine.scenario.automatic.link_selection import flooding_timeout
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario

RENEWAL_S = 2.0
"""All protocols renew or exchange their subscriptions with this period, times the radio's factor."""
SILENCES = {"silence_s": ("heartbeat_s",), "silent_s": ("hello_s", "stabilise_s")}
"""These times are timeouts without that role. Each waits for the messages of whichever period the protocol has."""
OF_MANAGED_FLOODING = {"hop_limit", "routers", "mute"}
"""These parameters identify managed flooding and its subclasses. PSVR's `hop_limit` has another meaning."""


def automatic_parameters(scenario: Scenario, spec: ProtocolSpec, survey: LinkSurvey) -> dict[str, Any]:
    """Return the values of the omitted parameters that differ from their declared defaults.

    Raises: ScenarioError if even the longest periods overload the radio.
    """
    if scenario.protocol_defaults == "declared":
        return {}
    network = survey.network
    given, declared = scenario.protocol.params, {p.name: p for p in spec.all_params()}
    chosen: dict[str, Any] = timers(spec, scenario.radio, given, network)
    _check_periods(spec, scenario.radio, network, given, chosen)
    if spec.nodes.declares_timers:
        times = {name: _seconds(given, name, chosen.get(name, p.default)) for name, p in declared.items()}
        chosen |= flooding_timeout(scenario, spec, survey, times)
    if spec.has_routing:
        chosen[ROUTE_METRIC.name] = "etx"
    if declared.keys() >= OF_MANAGED_FLOODING:
        chosen |= _of_mesh(scenario, network, declared)
    return {name: x for name, x in chosen.items() if name not in given and x != declared[name].default}


def timers(
    spec: ProtocolSpec, radio: Radio, given: Mapping[str, Any], network: Network | None = None
) -> dict[str, float]:
    """Return the times that differ from their declared defaults, and that `given` omits."""
    # A class does not say which of its times are periods, or for which radio its author has chosen them.
    if not spec.nodes.declares_timers:
        return {}
    hints, declared = radio.protocol_hints, {p.name: p for p in spec.all_params()}
    crowding = 1.0 if network is None else period_factor(radio, network) / hints.period_factor
    # A time with a `size`, such as MPL's Imin, follows the radio by its own rule.
    times = {
        name: p
        for name, p in declared.items()
        if p.kind == "float" and p.default and ((p.unit == "s" and not p.size) or name in hints.factors)
    }
    shortest = {name: _with_common_renewal(p, times) for name, p in times.items()}
    values = {}
    for name, p in times.items():
        usual = hints.timeout_factor if p.role is Role.TIMEOUT or name in SILENCES else hints.period_factor
        values[name] = shortest[name] * hints.factors.get(name, usual) * crowding
    # A timeout must span as many periods as it does by default, so the omitted one of the two follows the written one.
    for name, p in times.items():
        for period in [times[x] for x in (p.multiple_of, *SILENCES.get(name, ())) if x in times]:
            periods = p.default / period.default
            values[name] = max(values[name], periods * _seconds(given, period.name, 0.0))
            values[period.name] = min(values[period.name], _seconds(given, name, inf) / periods)
    rounded = {
        name: min(times[name].hi, float(f"{max(x, shortest[name]):.6g}")) for name, x in values.items()
    }
    return {name: x for name, x in rounded.items() if name not in given and x != times[name].default}


def _with_common_renewal(p: Param, times: Mapping[str, Param]) -> float:
    """Return a time's default, or what it becomes if subscriptions are renewed every RENEWAL_S."""
    period = times.get(p.multiple_of, p)
    return float(p.default * RENEWAL_S / period.default if period.renews else p.default)


def _seconds(given: Mapping[str, Any], name: str, otherwise: float) -> float:
    """Return a written time. An invalid value counts as omitted here, because validation follows."""
    value = given.get(name)
    return value if isinstance(value, int | float) and 0 < value <= MAX_TIME_S else otherwise


def _check_periods(
    spec: ProtocolSpec, radio: Radio, network: Network, given: Mapping[str, Any], chosen: Mapping[str, float]
) -> None:
    """Raise ScenarioError if the radio cannot carry the periodic messages, although the author has set no time."""
    declared = spec.all_params()
    loads = control_loads(spec, radio, network, {p.name: chosen.get(p.name, p.default) for p in declared})
    timeouts = (p.name for p in declared if p.multiple_of in loads or p.name in SILENCES)
    if (load := ordered_sum(loads.values())) > most_load(radio) and given.keys().isdisjoint(
        [*loads, *timeouts]
    ):
        problem = f"even with long periods, its control messages need about {100 * load:,.0f} % of this radio's air time"
        faster = "a faster radio.preset" if isinstance(radio, LoRa) else "a faster radio"
        allowed = (
            f"a protocol with fewer periodic messages, such as managed-flooding or mpl, {faster}, or a sparser network. "
            f"To simulate the overload, set protocol.params.{next(iter(loads))}"
        )
        raise ScenarioError("protocol.name", spec.name, allowed, problem)


def _of_mesh(scenario: Scenario, network: Network, declared: Mapping[str, Param]) -> dict[str, Any]:
    """Return the parameters of managed flooding that follow from the nodes' roles and from the network's device."""
    chosen: dict[str, Any] = {}
    topology = scenario.topology
    device = topology.device if isinstance(topology, Explicit) and isinstance(scenario.radio, LoRa) else None
    if device is not None and device.hop_limit is not None:
        chosen["hop_limit"] = device.hop_limit
    if not scenario.sites().has("role"):
        return chosen
    # A mute node does not repeat even if it is a router, so a role of the written routers must not become mute.
    routers = scenario.protocol.params.get("routers")
    entries = [x for x in (routers if isinstance(routers, list) else [routers]) if isinstance(x, str)]
    of_routers = {
        role.lower()
        for node, role in zip(network.ids, network.roles, strict=False)
        if role and any(x == node or (is_pattern(x, ()) and matches(x, node, role)) for x in entries)
    }
    for name, roles in mesh_with(network.roles).roles.items():
        if declared[name].chooses_nodes and not declared[name].default:
            chosen[name] = [ROLE + role for role in roles if role not in of_routers]
    return chosen
