"""Predicts what would happen if a scenario were started. One proposal checks at most `MOST_REMEDIES` + 1 scenarios.

With `fit_power`, the proposal changes the transmit power if good links would not connect the network, or if a node would
have more than about 40 neighbours.
"""

from dataclasses import replace
from typing import Any, NamedTuple

from backend.catalogue.run_problems import details
from backend.choices import links
from backend.choices.answers import Chosen, Proposal, WayOut
from backend.choices.power import suitable_power
from backend.choices.remedies import (
    Remedy,
    check_measured,
    for_overload,
    offered,
    remedy_for,
)
from backend.errors import Problem
from backend.live.tracks import size_limits
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.documents.limits import radio_within
from engine.networks.builtin import Builtin
from engine.networks.explicit import Explicit
from engine.networks.network import Network
from engine.radios.propagation import Propagation
from engine.registry import protocol
from engine.run.setup.setup import Setup
from engine.run.warnings.direct_links import direct_links
from engine.run.warnings.overload import expected_overload
from engine.scenario import automatic_area
from engine.scenario.automatic.record import automatic_values
from engine.scenario.scenario import Scenario, load_scenario

MOST_REMEDIES = 3
SELECTED = "Some links are weak, so the protocol’s parameters for choosing links are set automatically."


class Accepted(NamedTuple):
    """A scenario that starts. `own`: the network of its topology. `power`: a transmit power that suits it better."""

    made: Setup
    own: Network
    power: float | None


def propose(
    document: dict[str, Any], chosen: Chosen, settings: Settings, *, fit_power: bool = False
) -> Proposal:
    """Return whether the scenario can start, with notes, warnings and a remedy. Call this in a worker thread.

    `chosen` is the part of the scenario that the user has just changed, which a remedy keeps if it can. With `fit_power`,
    the proposal also adapts the transmit power to the network. A scenario that cannot start raises no error; the
    proposal describes its problem.
    """
    try:
        scenario = load_scenario(document)
    except ScenarioError as error:
        return Proposal(problem=Problem(**error.as_dict()))
    try:
        setup, network, better_dbm = _accept(scenario, chosen, settings, fit_power=fit_power)
    except ScenarioError as error:
        remedy = remedy_for(error, scenario, chosen)
        return Proposal(
            problem=Problem(**error.as_dict()),
            reason=remedy.reason if remedy else "",
            way_out=_way_out(document, remedy, chosen, settings),
        )
    automatic = automatic_values(setup.scenario, setup.automatic_params)
    proposal = Proposal(notes=links.waiting_note(setup), automatic=automatic)
    proposal.direct_links = direct_links(setup.scenario, setup.first_network)
    warnings = links.of_partitions(setup, network)
    if setup.selected:
        proposal.notes.insert(0, SELECTED)
    # A better transmit power is applied if the caller asks for that, and otherwise offered as a remedy for warnings.
    if better_dbm is not None and fit_power:
        proposal.change = _with_power(document, better_dbm)
        proposal.notes.insert(0, _power_note(scenario, better_dbm))
    elif better_dbm is not None and warnings:
        more_power = Remedy("", f"with more power ({_dbm(better_dbm)})", _with_power(document, better_dbm))
        proposal.way_out = offered([more_power], more_power.change)
    proposal.notes += links.measurement_note(setup)
    if overload := expected_overload(setup):
        warnings += overload
        proposal.way_out = _way_out(document, for_overload(scenario), chosen, settings)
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
    With `fit_power`, the check uses that power. Without it, the power is reported only if it exceeds the radio's own.
    `chosen` is the part of the scenario that the user has just changed.
    """
    size_limits.check_node_count(scenario, settings)
    scenario = scenario.with_area()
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
        return Accepted(size_limits.check(scenario, settings), network, power)


def _power(scenario: Scenario, radio: Propagation, network: Network) -> float:
    """Return the transmit power in dBm that suits `network`, which is the network of the scenario's topology.

    A radio with a usual range keeps its realistic power, unless a generated network needs more to be connected.
    The powers of a mesh with signals or with values of single nodes are facts, and always stay.
    """
    if scenario.own_mesh() is not None:
        return radio.tx_dbm
    if not radio.has_long_range:
        return suitable_power(radio, network, scenario.seed)
    if scenario.mobility.moves or isinstance(scenario.topology, Explicit | Builtin):
        return radio.tx_dbm
    if spacing_m := automatic_area.spacing_m(scenario.topology, radio):
        network = replace(scenario.topology.spaced(spacing_m), range_m=spacing_m)
    return max(radio.tx_dbm, suitable_power(radio, network, scenario.seed))


def _way_out(
    document: dict[str, Any], remedy: Remedy | None, chosen: Chosen, settings: Settings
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
            scenario = load_scenario(document | change)
        except ScenarioError:
            return None
        try:
            setup, _, power = _accept(scenario, chosen, settings, fit_power=True)
        except ScenarioError as error:
            remedy = remedy_for(error, scenario, chosen)
        else:
            if chosen != "protocol" and expected_overload(setup):
                remedy = for_overload(scenario)
                continue
            return offered(applied, change | _with_power(document | change, power))
    return None


def _with_power(document: dict[str, Any], power: float | None) -> dict[str, Any]:
    """Return the change to the document that sets the radio's transmit power; it is empty if `power` is None."""
    return {} if power is None else {"radio": {**document["radio"], "tx_dbm": power}}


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
