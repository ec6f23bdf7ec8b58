"""Finds the networks, radios and protocols that the set-up panel marks as unavailable. It uses only those checks that
need nothing but the network.
"""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, get_args

from backend.choices.answers import Chosen, Obstacle, Unavailable
from backend.choices.proposal import propose
from backend.choices.remedies import Remedy, check_measured, label, remedy_for
from backend.live.tracks import size_limits
from backend.settings import Settings
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.limits import radio_within
from engine.documents.written import written
from engine.mobility.static import Static
from engine.networks.builtin import Builtin, catalogue
from engine.networks.network import Network
from engine.radios.network_fit import check_scale
from engine.radios.own_mesh import uses_signals
from engine.radios.registry import Models
from engine.registry import protocol, protocols
from engine.run.setup.checks import check_workload
from engine.scenario.automatic.parameters import automatic_parameters
from engine.scenario.automatic_area import spacing_m
from engine.scenario.link_survey import LinkSurvey
from engine.scenario.scenario import ProtocolChoice, Scenario, load_scenario

Check = Callable[[], object]


def unavailable(document: dict[str, Any], settings: Settings) -> Unavailable:
    """Return the networks, radios and protocols that do not work with the rest of this scenario. Call this in a worker
    thread. Raises ScenarioError if the scenario's own network cannot be built.
    """
    scenario = load_scenario(document)
    size_limits.check_node_count(scenario, settings)
    scenario = scenario.with_area()
    topology = scenario.topology.for_moving_nodes() if scenario.mobility.moves else scenario.topology
    topology_network = topology.build(scenario.seed, drawn=False)
    # A radio that uses distances, or added clients, give the run other links than the topology has.
    with radio_within(settings.session_mb * 1e6):
        run_network = (
            scenario.network(drawn=False)
            if scenario.radio.needs_metres or scenario.clients
            else topology_network
        )
    obstacles = Unavailable(networks={}, radios={}, protocols={})

    # Try each built-in network, each kind of radio and each protocol in place of the scenario's present choice.
    for entry in catalogue():
        builtin = Builtin(kind="builtin", name=entry.name, range_m=entry.range_m)
        network = builtin.build()
        with_network = scenario.model_copy(update={"topology": builtin, "mobility": Static(kind="static")})
        if written(scenario, "radio") is None:
            with_network = with_network.with_radio()
        check_size = partial(size_limits.check_network, network, protocol(scenario.protocol.name), settings)
        obstacles.networks |= _marked(
            entry.name, with_network, "network", [check_size, partial(_check_radio, with_network, network)]
        )

    for model in get_args(Models):
        # The field `kind` of a radio model is a Literal with a single value, the model's name.
        (kind,) = get_args(model.model_fields["kind"].annotation)
        with_radio = scenario.model_copy(update={"radio": model(kind=kind)})
        obstacles.radios |= _marked(
            kind, with_radio, "radio", [partial(_check_radio, with_radio, topology_network)]
        )
        # Whether a slow radio also needs another protocol depends on the network that the remedy creates.
        if kind in obstacles.radios and model.has_long_range:
            way_out = propose(document | {"radio": {"kind": kind}}, "radio", settings).way_out
            if way_out is not None:
                obstacles.radios[kind].way_out = way_out.label

    survey = LinkSurvey(run_network, scenario.radio)
    for name, spec in protocols().items():
        with_protocol = scenario.model_copy(update={"protocol": ProtocolChoice(name=name)})
        checks: list[Check] = [
            partial(size_limits.check_network, run_network, spec, settings),
            partial(automatic_parameters, with_protocol, spec, survey, run_network),
            partial(check_workload, scenario, spec),
            partial(_check_mobile_clients, scenario, run_network, spec),
        ]
        obstacles.protocols |= _marked(name, with_protocol, "protocol", checks)
    return obstacles


def _check_radio(scenario: Scenario, network: Network) -> None:
    """Raise ScenarioError if the network lacks the positions or measured link losses that the scenario's radio needs."""
    check_scale(scenario.radio, scenario.topology)
    if spacing_m(scenario.topology, scenario.radio) is None and not uses_signals(
        scenario.radio, scenario.topology
    ):
        scenario.radio.check_network(network)
    check_measured(scenario.radio, network)


def _check_mobile_clients(scenario: Scenario, network: Network, spec: ProtocolSpec) -> None:
    """Raise ScenarioError if the scenario moves client nodes in a way that this protocol cannot support."""
    if scenario.mobility.moves and network.home is not None and not spec.has_far_messages:
        from engine.run.environment.movement import check_clients  # and numpy, only where nodes move

        check_clients(scenario.mobility.ways(network, scenario.seed), network, "brokers" in spec.overlays)


def _marked(name: str, scenario: Scenario, chosen: Chosen, checks: Iterable[Check]) -> dict[str, Obstacle]:
    """Run the checks for the network, radio or protocol `name`, and return `{name: why it is unavailable}`.

    The result is empty if no check fails with an error for which a remedy is known.
    """
    remedies: list[Remedy] = []
    for check in checks:
        try:
            check()
        except ScenarioError as error:
            if remedy := remedy_for(error, scenario, chosen):
                remedies.append(remedy)
                if "topology" in remedy.change:  # which removes the other obstacles, too
                    break
    return {name: Obstacle(reason=remedies[0].reason, way_out=label(remedies))} if remedies else {}
