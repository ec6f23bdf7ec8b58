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
from engine.layers.repetition import REPEAT
from engine.networks.explicit import Explicit
from engine.networks.mesh import mesh_with
from engine.networks.network import Network
from engine.networks.node_choice import ROLE, is_pattern, matches
from engine.radios.lora import LoRa
from engine.radios.radio import Radio
from engine.scenario.automatic.control_load import (
    RENEWAL_PERIODS,
    bearable_load,
    control_loads,
    own_factor,
    period_factor,
    renewal_periods,
)
from engine.scenario.automatic.link_selection import neighbour_limit, timeout_on_all_links
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import Scenario

LOSSY_EXPIRY = 3.0
"""A renewal crosses several links, so where frames get lost, a subscription expires this many times later."""
LARGE_NODES, SHORT_SILENCE_S = 100, 300.0
"""Only in a larger network do brokers need a longer silence. In a small one, it keeps them with a weak parent."""
QUIET_PERIODS = 16
"""The value of `repeat` on a radio that asks for rare repetitions."""
SILENCES = {"silence_s": ("heartbeat_s",), "silent_s": ("hello_s", "stabilise_s")}
"""These times are timeouts without that role. Each waits for the messages of whichever period the protocol has."""
OF_MANAGED_FLOODING = {"hop_limit", "routers", "mute"}
"""These parameters identify managed flooding and its subclasses. PSVR's `hop_limit` has another meaning."""


def automatic_parameters(
    scenario: Scenario, spec: ProtocolSpec, survey: LinkSurvey, whole: Network
) -> dict[str, Any]:
    """Return the values of the omitted parameters that differ from their declared defaults.

    `survey` has the links that this protocol uses. `whole` is the network of all rivals, with the links of clients.
    Raises: ScenarioError if even the longest periods overload the radio.
    """
    if scenario.protocol_defaults == "declared":
        return {}
    network = survey.network
    given, declared = scenario.protocol.params, {p.name: p for p in spec.all_params()}
    renewal_s = renewal_periods(scenario, whole) * period_factor(scenario.radio, whole)
    renewal = renewal_s / period_factor(scenario.radio, network)
    chosen: dict[str, Any] = timers(spec, scenario.radio, given, network, renewal)
    _check_periods(spec, scenario.radio, network, given, chosen)
    if spec.nodes.declares_timers:
        times = {
            name: written_numbers(given).get(name, chosen.get(name, p.default))
            for name, p in declared.items()
        }
        chosen |= timeout_on_all_links(scenario, spec, survey, times)
    if scenario.radio.protocol_hints.is_quiet and REPEAT in declared.values():
        chosen[REPEAT.name] = QUIET_PERIODS
    chosen |= neighbour_limit(scenario, spec, survey)
    if spec.has_routing:
        chosen[ROUTE_METRIC.name] = "etx"
    if declared.keys() >= OF_MANAGED_FLOODING:
        chosen |= of_mesh(scenario, network, declared)
    return {name: x for name, x in chosen.items() if name not in given and x != declared[name].default}


def timers(
    spec: ProtocolSpec,
    radio: Radio,
    given: Mapping[str, Any],
    network: Network | None = None,
    renewal: float = RENEWAL_PERIODS[0],
) -> dict[str, float]:
    """Return the times that differ from their declared defaults, and that `given` omits.

    `renewal` is the number of hello periods between two renewals of a subscription.
    """
    # A class does not say which of its times are periods, or for which radio its author has chosen them.
    if not spec.nodes.declares_timers:
        return {}
    hints, declared = radio.protocol_hints, {p.name: p for p in spec.all_params()}
    common = hints.period_factor if network is None else period_factor(radio, network)
    crowding = 1.0 if network is None else own_factor(spec, radio, network) / hints.period_factor
    # A time with a `size`, such as MPL's Imin, follows the radio by its own rule.
    times = {
        name: p
        for name, p in declared.items()
        if p.kind == "float" and p.default and ((p.unit == "s" and not p.size) or name in hints.factors)
    }
    values, shortest = {}, {name: p.default for name, p in times.items()}
    margin = LOSSY_EXPIRY if radio.shares_medium or radio.loss or hints.values else 1.0
    for name, p in times.items():
        if (period := times.get(p.multiple_of, p)).renews:
            shortest[name] = p.default / period.default * RENEWAL_PERIODS[0]
            values[name] = p.default / period.default * renewal * common * (1.0 if p is period else margin)
        else:
            is_timeout = p.role is Role.TIMEOUT or name in SILENCES
            usual = hints.timeout_factor if is_timeout else hints.period_factor
            values[name] = p.default * hints.factors.get(name, usual) * crowding
            if p.role is Role.SILENCE and (network is None or network.n <= LARGE_NODES):
                values[name] = min(values[name], SHORT_SILENCE_S)
    # A timeout must span as many periods as it does by default, so the omitted one of the two follows the written one.
    for name, p in times.items():
        for period in [times[x] for x in (p.multiple_of, *SILENCES.get(name, ())) if x in times]:
            periods = p.default / period.default
            spanned = periods * margin if period.renews else periods
            values[name] = max(values[name], spanned * written_numbers(given).get(period.name, 0.0))
            # A written expiry gets no margin, because more renewals would load the radio and differ from the rivals'.
            values[period.name] = min(values[period.name], written_numbers(given).get(name, inf) / periods)
    rounded = {
        name: min(times[name].hi, float(f"{max(x, shortest[name]):.6g}")) for name, x in values.items()
    }
    return {name: x for name, x in rounded.items() if name not in given and x != times[name].default}


def written_numbers(given: Mapping[str, Any]) -> dict[str, float]:
    """Return the written times and thresholds. An invalid value counts as omitted here, because validation follows."""
    return {name: x for name, x in given.items() if isinstance(x, int | float) and 0 < x <= MAX_TIME_S}


def _check_periods(
    spec: ProtocolSpec, radio: Radio, network: Network, given: Mapping[str, Any], chosen: Mapping[str, float]
) -> None:
    """Raise ScenarioError if the radio cannot carry the periodic messages, although the author has set no time."""
    declared = spec.all_params()
    loads = control_loads(spec, radio, network, {p.name: chosen.get(p.name, p.default) for p in declared})
    timeouts = (p.name for p in declared if p.multiple_of in loads or p.name in SILENCES)
    if (load := ordered_sum(loads.values())) > bearable_load(
        spec, radio, network
    ) and given.keys().isdisjoint([*loads, *timeouts]):
        problem = f"even with long periods, its control messages need about {100 * load:,.0f} % of this radio's air time"
        faster = "a faster radio.preset" if isinstance(radio, LoRa) else "a faster radio"
        allowed = (
            f"a protocol with fewer periodic messages, such as managed-flooding or mpl, {faster}, or a sparser network. "
            f"To simulate the overload, set protocol.params.{next(iter(loads))}"
        )
        raise ScenarioError("protocol.name", spec.name, allowed, problem)


def of_mesh(scenario: Scenario, network: Network, declared: Mapping[str, Param]) -> dict[str, Any]:
    """Return the parameters of managed flooding that follow from the nodes' roles and from the network's device.

    The frozen rules of version 3.0 use this function too. Copy it to them before you change its results.
    """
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
