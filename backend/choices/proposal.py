"""Predicts what would happen if a scenario were started. One proposal checks at most `MOST_REMEDIES` + 1 scenarios."""

from typing import Any, NamedTuple

from backend.choices import links
from backend.choices.answers import Chosen, Proposal, WayOut
from backend.choices.power import suitable_power
from backend.choices.remedies import WITHOUT_WEAK_LINKS, Remedy, check_measured, label, remedy_for
from backend.errors import Problem
from backend.live import limits
from backend.settings import Settings
from engine.core.errors import ScenarioError
from engine.documents.limits import radio_within
from engine.networks.explicit import Explicit
from engine.networks.network import Network
from engine.radios.propagation import Propagation
from engine.registry import protocol
from engine.run.setup import Setup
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
        made, own, power = _accept(scenario, chosen, settings, fit_power=fit_power)
    except ScenarioError as error:
        remedy = remedy_for(error, scenario, chosen)
        return Proposal(
            problem=Problem(**error.as_dict()),
            reason=remedy.reason if remedy else "",
            way_out=_way_out(document, remedy, chosen, settings),
        )
    proposal = Proposal(
        notes=links.waiting_note(made), warnings=links.warnings(made, own), selected=made.selected
    )
    if made.selected:
        proposal.notes.insert(0, SELECTED)
    if power is not None and fit_power:
        proposal.change = _with_power(document, power)
        proposal.notes.insert(0, _power_note(scenario, power))
    elif power is not None and proposal.warnings:
        proposal.way_out = WayOut(
            label=f"Start with more power ({_dbm(power)})", change=_with_power(document, power)
        )
    if weak := links.weak_routes(made):
        proposal.warnings += weak
        proposal.way_out = _way_out(document, WITHOUT_WEAK_LINKS, chosen, settings)
    # The preview of a file and the drawing editor show the partitions of an explicit network themselves.
    if chosen == "network" and not isinstance(scenario.topology, Explicit):
        proposal.warnings += links.of_range(own)
    return proposal


def _accept(scenario: Scenario, chosen: Chosen, settings: Settings, *, fit_power: bool) -> Accepted:
    """Check that a session could start the scenario, and find a suitable transmit power. Raises ScenarioError.

    With `fit_power`, the check uses that power. Without it, the power is reported only if it exceeds the radio's own.
    """
    limits.check_node_count(scenario, settings)
    topology = scenario.topology.for_moving_nodes() if scenario.mobility.moves else scenario.topology
    own, radio, power = topology.build(scenario.seed, drawn=False), scenario.radio, None
    if not radio.needs_metres or not own.metric:  # else the links that count are the radio's
        limits.check_network(own, protocol(scenario.protocol.name), settings)
    if chosen in ("network", "radio"):
        check_measured(radio, own)
    if (
        isinstance(radio, Propagation)
        and (suitable := suitable_power(radio, own, scenario.seed)) != radio.tx_dbm
    ):
        if fit_power:
            scenario = scenario.model_copy(update={"radio": radio.model_copy(update={"tx_dbm": suitable})})
        power = suitable if fit_power or suitable > radio.tx_dbm else None
    with radio_within(settings.session_mb * 1e6):
        return Accepted(limits.check(scenario, settings), own, power)


def _way_out(
    document: dict[str, Any], remedy: Remedy | None, chosen: Chosen, settings: Settings
) -> WayOut | None:
    """Apply this remedy and the remedies for any further refusals. Return the combined change, or None if the scenario
    still cannot start.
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
            power = _accept(scenario, chosen, settings, fit_power=True).power
        except ScenarioError as error:
            remedy = remedy_for(error, scenario, chosen)
        else:
            return WayOut(label=label(applied), change=change | _with_power(document | change, power))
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
