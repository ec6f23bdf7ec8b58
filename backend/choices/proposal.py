"""Predicts what would happen if a scenario were started. One proposal checks at most `MOST_REMEDIES` + 1 scenarios.

With `fit_power`, the proposal changes the transmit power if good links would not connect nodes at given positions, or if a
node would have more than about 40 neighbours. Every omitted setting is left to the engine, and reported as `automatic`.
"""

from dataclasses import replace
from typing import Any, NamedTuple

from backend.catalogue.run_problems import details
from backend.choices import links, slow_radio
from backend.choices.answers import Chosen, Proposal, WayOut
from backend.choices.power import suitable_power
from backend.choices.remedies import (
    WITHOUT_HELLOS,
    Remedy,
    changed,
    check_measured,
    combined,
    for_written_side,
    offered,
    remedy_for,
)
from backend.errors import Problem
from backend.live.tracks import size_limits
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.documents.limits import MAX_TIME_S, radio_within
from engine.documents.written import written
from engine.networks.builtin import Builtin
from engine.networks.explicit import Explicit
from engine.networks.network import Network
from engine.radios.propagation import Propagation
from engine.registry import protocol
from engine.run.setup.setup import Setup
from engine.run.warnings.direct_links import direct_links
from engine.run.warnings.overload import expected_overload
from engine.scenario import automatic_area
from engine.scenario.automatic.record import automatic_values, radio_values
from engine.scenario.automatic.rivals import check_variants
from engine.scenario.scenario import Scenario, load_scenario

MOST_REMEDIES = 3
SELECTED = "Some links are weak, so the protocol’s parameters for choosing links are set automatically."


class Accepted(NamedTuple):
    """A scenario that starts. `own`: the network of its topology. `power`: a transmit power that suits it better."""

    made: Setup
    own: Network
    power: float | None
    is_fitted: bool
    """Whether `made` already has that power."""


def propose(
    document: dict[str, Any],
    chosen: Chosen,
    settings: Settings,
    *,
    fit_power: bool = False,
    traffic_s: float = 0.0,
) -> Proposal:
    """Return whether the scenario can start, with notes, warnings and a remedy. Call this in a worker thread.

    `chosen` is the part of the scenario that the user has just changed, which a remedy keeps if it can. With `fit_power`,
    the proposal also adapts the transmit power to the network. With `traffic_s`, it lengthens an automatic duration
    until the traffic lasts that long. A scenario that cannot start raises no error; the proposal describes its problem.
    """
    try:
        scenario = load_scenario(document)
    except ScenarioError as error:
        return Proposal(problem=Problem(**error.as_dict()))
    try:
        setup, network, better_dbm, is_fitted = _accept(scenario, chosen, settings, fit_power=fit_power)
    except ScenarioError as error:
        remedy = remedy_for(error, scenario, chosen)
        return Proposal(
            problem=Problem(**error.as_dict()),
            reason=remedy.reason if remedy else "",
            automatic=radio_values(scenario),
            way_out=_way_out(document, remedy, chosen, settings, traffic_s),
        )
    automatic = automatic_values(setup.scenario, setup.automatic_params)
    proposal = Proposal(
        notes=slow_radio.start_up_note(setup) or links.waiting_note(setup), automatic=automatic
    )
    proposal.direct_links = direct_links(setup.scenario, setup.first_network)
    warnings = links.of_partitions(setup, network)
    if setup.selected:
        proposal.notes.insert(0, SELECTED)
    proposal.change = _lasting(setup, traffic_s)
    # A better transmit power is applied if the caller asks for that, and otherwise offered as a remedy for warnings.
    remedy = None
    if better_dbm is not None and is_fitted:
        proposal.change |= _with_power(document, better_dbm)
        proposal.notes.insert(0, _power_note(scenario, better_dbm))
    elif better_dbm is not None and warnings:
        remedy = Remedy("", f"with more power ({_dbm(better_dbm)})", _with_power(document, better_dbm))
    proposal.notes += links.measurement_note(setup) + (single_hop := links.single_hop_note(setup))
    if (single_hop or links.is_out_of_range(setup)) and not scenario.mobility.moves:
        remedy = for_written_side(document) or remedy
    overload, unsuited = expected_overload(setup), slow_radio.for_fast_settings(setup)
    if overload or (unsuited and chosen in ("network", "radio")):
        warnings += slow_radio.warning_of(unsuited) or overload
        remedy = combined([*filter(None, [remedy]), *(unsuited or [WITHOUT_HELLOS])])
    proposal.way_out = _way_out(document, remedy, chosen, settings, traffic_s)
    # The preview of a file and the drawing editor show the partitions of an explicit network themselves.
    if chosen == "network" and not isinstance(scenario.topology, Explicit):
        warnings += links.of_range(network)
    proposal.warnings, proposal.warning_details = (
        texts(warnings),
        details(warnings, setup.protocol),
    )
    return proposal


def _accept(scenario: Scenario, chosen: Chosen, settings: Settings, *, fit_power: bool) -> Accepted:
    """Check that a session could start the scenario, and find a suitable transmit power. Raises ScenarioError.

    Return the run's set-up, the network of the topology, and that power in dBm, or None if the radio's own power stays.
    With `fit_power`, the check uses that power, unless the engine places the nodes. Otherwise the power is reported only
    if it exceeds the radio's own.
    `chosen` is the part of the scenario that the user has just changed.
    """
    size_limits.check_node_count(scenario, settings)
    scenario = scenario.with_area()
    fit_power = fit_power and automatic_area.spacing_m(scenario.topology, scenario.radio) is None
    topology = scenario.topology.for_moving_nodes() if scenario.mobility.moves else scenario.topology
    network, radio, power = topology.build(scenario.seed, drawn=False), scenario.radio, None
    if not radio.needs_metres or not network.metric:  # else the links that count are the radio's
        size_limits.check_network(network, protocol(scenario.protocol.name), settings)
    if chosen in ("network", "radio"):
        check_measured(radio, network)
    if isinstance(radio, Propagation) and (suitable_dbm := _power(scenario, radio, network)) != radio.tx_dbm:
        if fit_power:
            scenario = scenario.model_copy(
                update={"radio": radio.model_copy(update={"tx_dbm": suitable_dbm})}
            )
        power = suitable_dbm if fit_power or suitable_dbm > radio.tx_dbm else None
    with radio_within(settings.session_mb * 1e6):
        made = size_limits.check(scenario, settings)
    check_variants(scenario, scenario.compare, made.first_network)
    return Accepted(made, network, power, fit_power)


def _power(scenario: Scenario, radio: Propagation, network: Network) -> float:
    """Return the transmit power in dBm that suits `network`, which is the network of the scenario's topology.

    A radio with a long range keeps its realistic power, unless a generated network needs more to be connected.
    The powers of a mesh with signals or with values of single nodes are facts, and always stay.
    """
    topology, moves = scenario.topology, scenario.mobility.moves
    if scenario.own_mesh() is not None or automatic_area.side_m(
        topology, radio, scenario.seed, scenario.mobility
    ):
        return radio.tx_dbm
    if spacing_m := automatic_area.spacing_m(topology, radio):
        network = replace(topology.spaced(spacing_m), range_m=spacing_m)
    elif not radio.has_long_range:
        return suitable_power(radio, network, scenario.seed)
    if moves or isinstance(topology, Explicit | Builtin):
        return radio.tx_dbm
    return max(radio.tx_dbm, suitable_power(radio, network, scenario.seed))


def _lasting(made: Setup, traffic_s: float) -> dict[str, Any]:
    """Return the change that lets traffic without a written end last for `traffic_s`; it is empty if none is needed."""
    scenario, workload = made.scenario, made.scenario.workload
    if workload is None or workload.end_s is not None or written(scenario, "duration_s"):
        return {}
    end_s = min(MAX_TIME_S, workload.start_s + traffic_s)
    return {"duration_s": end_s} if end_s > scenario.duration_s else {}


def _way_out(
    document: dict[str, Any], remedy: Remedy | None, chosen: Chosen, settings: Settings, traffic_s: float
) -> WayOut | None:
    """Apply `remedy` to the scenario document, and then further remedies for as long as the scenario is refused.

    Return the combined change with the label for its button, or None if the scenario cannot start after `MOST_REMEDIES`
    remedies. `chosen` is the part of the scenario that the user has just changed, which the remedies try to keep.
    """
    change: dict[str, Any] = {}
    applied: list[Remedy] = []
    while remedy is not None and len(applied) < MOST_REMEDIES:
        applied.append(remedy)
        change |= remedy.change
        try:
            scenario = load_scenario(changed(document, change))
        except ScenarioError:
            return None
        try:
            setup, _, power, is_fitted = _accept(scenario, chosen, settings, fit_power=True)
        except ScenarioError as error:
            remedy = remedy_for(error, scenario, chosen)
        else:
            unsuited = slow_radio.for_fast_settings(setup)
            if (chosen != "protocol" and expected_overload(setup)) or (
                unsuited and chosen in ("network", "radio")
            ):
                remedy = combined(unsuited or [WITHOUT_HELLOS])
                continue
            change |= _with_power(document | change, power if is_fitted else None)
            return offered(applied, change | _lasting(setup, traffic_s))
    return None


def _with_power(document: dict[str, Any], power: float | None) -> dict[str, Any]:
    """Return the change to the document that sets the radio's transmit power; it is empty if `power` is None."""
    return {} if power is None else {"radio": {**document.get("radio", {}), "tx_dbm": power}}


def _power_note(scenario: Scenario, power: float) -> str:
    """Return a sentence that tells the user why the transmit power was changed to `power` dBm."""
    assert isinstance(scenario.radio, Propagation)
    before = scenario.radio.tx_dbm
    if power > before:
        return (
            f"Nodes send with {_dbm(power)} instead of {_dbm(before)}, so that the network stays connected."
        )
    return f"Nodes send with {_dbm(power)} instead of {_dbm(before)}, so that they do not have too many neighbours."


def _dbm(power: float) -> str:
    return f"{power:g} dBm".replace("-", "−")
