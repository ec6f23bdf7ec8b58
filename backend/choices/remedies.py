"""Gives the reason in a student's words for each kind of refused scenario, and a change that lets the scenario start."""

from math import ceil, log
from typing import Any, NamedTuple

from backend.choices.answers import Chosen, WayOut
from engine.core.errors import ScenarioError
from engine.networks.network import Network
from engine.networks.random_networks import Geometric
from engine.radios.ideal import IdealRadio
from engine.radios.radio import Radio
from engine.registry import protocol
from engine.scenario.automatic.parameters import timers
from engine.scenario.proposal import (
    MEAN_DEGREE,
    NODES,
    PROTOCOL,
    SLOW_PROTOCOL,
    proposed_workload,
)
from engine.scenario.scenario import Scenario

MEASURED_NETWORK = {"name": "Leipzig mesh", "topology": {"kind": "builtin", "name": "leipzig"}}
NOT_MEASURED = "this network has no measured link qualities"


class Remedy(NamedTuple):
    """A change to the fields of a refused scenario that lets it start. `reason` is empty if the refusal is plain enough.
    `phrase` follows the word "Start" on the button.
    """

    reason: str
    phrase: str
    change: dict[str, Any]


WITHOUT_HELLOS = Remedy("", "with managed flooding", {"protocol": {"name": SLOW_PROTOCOL}})


def for_overload(scenario: Scenario) -> Remedy:
    """Return the remedy for too many periodic messages: the periods for sleeping radios, or a protocol without hellos."""
    name, params = scenario.protocol.name, scenario.protocol.params
    if scenario.radio.period_scale > 1 and (longer := timers(protocol(name), scenario.radio, {})):
        return Remedy("", "with longer periods", {"protocol": {"name": name, "params": params | longer}})
    return WITHOUT_HELLOS


def check_measured(radio: Radio, network: Network) -> None:
    """Raise ScenarioError if the radio needs measured link losses and the network has none. The engine would start such
    a run, but its losses would not be measured ones.
    """
    if radio.needs_quality and network.quality is None and not network.has_lossy_trace:
        raise ScenarioError("radio.kind", radio.kind, "another radio, or a map with qualities", NOT_MEASURED)


def label(remedies: list[Remedy]) -> str:
    """The text of the button that applies these remedies."""
    return f"Start {_phrase(remedies)}"


def offered(remedies: list[Remedy], change: dict[str, Any]) -> WayOut:
    """Return the way out that applies these remedies by making `change`."""
    return WayOut(label=label(remedies), outcome=f"It starts {_phrase(remedies)}.", change=change)


def _phrase(remedies: list[Remedy]) -> str:
    return " and ".join(dict.fromkeys(remedy.phrase for remedy in remedies))


def remedy_for(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy | None:
    """Return a change that lets a refused scenario start, selected by the field that the error names; None if unknown.

    `chosen` is the part of the scenario that the user has just changed, which the remedy keeps if possible.
    """
    # The path "protocol.params.root" gives "protocol" and ["params", "root"]. Everything from a list index on is ignored.
    field, *subfields = error.path.partition("[")[0].split(".")
    match field, subfields:
        case "radio", ["kind"]:
            return _for_radio(scenario, chosen)
        case "radio", []:
            reason = "With this radio, too many nodes hear each other for the memory of this server."
            return _with_ideal_radio(reason) if chosen == "network" else _other_network(reason, scenario)
        case "topology", []:
            return _for_size(error, scenario, chosen)
        case "topology", ["mean_degree"]:
            return _for_sparse_network(scenario)
        case "mobility", _:
            return _for_mobility(error, scenario, chosen)
        case "workload", [] | ["content"] if chosen == "protocol":
            spec = protocol(scenario.protocol.name)
            lacks = "has only channels, no content filters" if spec.services else "has no publications"
            reason = f"{spec.title} {lacks}, so it cannot run with this automatic traffic."
            return Remedy(reason, "without automatic traffic", {"workload": None})
        case "events", _:
            reason = f"An action of the current run cannot be repeated in the new run: {error.problem}."
            return Remedy(reason, "without the earlier actions", {"events": []})
        case "protocol", ["params", name]:
            params = scenario.protocol.params
            kept_params = (
                {key: value for key, value in params.items() if key != name} if name in params else {}
            )
            phrase = "with the default value" if name in params else "with the default parameters"
            return Remedy("", phrase, {"protocol": {"name": scenario.protocol.name, "params": kept_params}})
    return None


def _sentence(error: ScenarioError) -> str:
    """Return the error's problem as a sentence, with a capital letter and a full stop."""
    return f"{error.problem[:1].upper()}{error.problem[1:]}."


def _for_radio(scenario: Scenario, chosen: Chosen) -> Remedy:
    """Return the remedy for a radio that needs positions or link qualities that the network lacks."""
    if scenario.radio.needs_quality:
        reason = "The radio needs measured link losses, and this network has none."
    else:
        reason = "The radio needs distances, and this network has no positions in metres."
    if chosen != "network":
        return _other_network(reason, scenario, keeps_mobility=not scenario.radio.needs_quality)
    return _with_ideal_radio(reason)


def _with_ideal_radio(reason: str) -> Remedy:
    """Return the remedy that replaces the scenario's radio with the ideal radio."""
    return Remedy(
        reason, "with the ideal radio", {"radio": {"kind": "ideal", **IdealRadio.presets[0].settings}}
    )


def _for_size(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy:
    """Return the remedy for a network that is too large: a protocol that scales, or a smaller network."""
    spec, scalable = protocol(scenario.protocol.name), protocol(PROTOCOL)
    # An error that begins with the protocol's title is about a limit of that protocol, so another protocol may help.
    is_about_protocol = error.problem.startswith(spec.title)
    reason = _sentence(error) if is_about_protocol else f"{_sentence(error)} Choose {error.allowed}."
    if is_about_protocol and chosen == "network" and spec is not scalable:
        return Remedy(reason, f"with {scalable.title}", {"protocol": {"name": scalable.name}})
    return _other_network(reason, scenario)


def _for_sparse_network(scenario: Scenario) -> Remedy:
    """Return the remedy for a disconnected random network: a higher mean degree."""
    topology = scenario.topology.model_dump(mode="json", exclude_none=True)
    nodes = scenario.topology.count if isinstance(scenario.topology, Geometric) else topology["n"]
    # A random graph is almost surely connected once its mean degree is well above the logarithm of its size.
    degree = min(nodes - 1, ceil(max(log(nodes) + 5, topology["mean_degree"] + 2)))
    reason = f"With {topology['mean_degree']:g} links per node, no random network of this size was connected."
    return Remedy(reason, f"with {degree} links per node", {"topology": {**topology, "mean_degree": degree}})


def _for_mobility(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy | None:
    """Return the remedy for nodes that cannot move: static nodes or another network. None means no remedy.

    If the user has just `chosen` a network, a radio or a protocol, that choice stays and the nodes become static.
    So does a mesh with its own signals or powers.
    """
    if chosen != "other" or scenario.own_mesh() is not None:
        reason = f"The nodes cannot move in this run: {error.problem}."
        events = [e.model_dump(mode="json", by_alias=True, exclude_none=True) for e in scenario.events]
        # The commands `halt` and `go` stop and start mobile nodes, so they are dropped.
        kept = [event for event in events if event["do"] not in ("halt", "go")]
        return Remedy(reason, "with static nodes", {"mobility": {"kind": "static"}, "events": kept})
    if error.path == "mobility.kind":
        return _other_network("The links of this network are fixed, so its nodes cannot move.", scenario)
    return None


def _other_network(reason: str, scenario: Scenario, *, keeps_mobility: bool = True) -> Remedy:
    """Return the remedy that replaces the network with a small network that suits the radio and the mobility model.

    The new scenario gets sample traffic. Commands, clients and parameters that refer to the old network are dropped.
    """
    spec = protocol(scenario.protocol.name)
    # Parameters that name a node or set the size of a table depend on the network.
    network_params = {p.name for p in spec.all_params() if p.kind == "node" or p.size}
    params = {name: value for name, value in scenario.protocol.params.items() if name not in network_params}
    change: dict[str, Any] = {
        "protocol": {"name": scenario.protocol.name, "params": params},
        "clients": None,
        "workload": None,
        "events": [],
        "compare": [],
        "mobility": {"kind": "static"},
    }
    if {"subscribe", "unsubscribe", "publish"} <= spec.services.keys():
        change["workload"] = proposed_workload(NODES).model_dump(mode="json", exclude_unset=True)
    without_traffic = " without automatic traffic" if scenario.workload else ""
    traffic_phrase = " with sample traffic" if change["workload"] else without_traffic
    mobility = scenario.mobility.model_dump(mode="json")
    topology = {"kind": "geometric", "n": NODES, "mean_degree": MEAN_DEGREE}
    # Choose the new network: within the area of movement, a measured mesh, or scaled to the radio's range.
    if keeps_mobility and "width_m" in mobility:
        topology["side_m"] = min(mobility["width_m"], mobility["height_m"])
        # A list of mobile nodes names nodes of the old network, so all nodes ("*") move instead.
        change["mobility"] = (
            mobility if not isinstance(mobility["nodes"], list) else {**mobility, "nodes": "*"}
        )
    elif scenario.radio.needs_quality:
        phrase = f"a new run on the {MEASURED_NETWORK['name']}{traffic_phrase}"
        return Remedy(reason, phrase, change | MEASURED_NETWORK)
    phrase = f"a new run on a random network{traffic_phrase}"
    return Remedy(reason, phrase, change | {"name": Geometric.title, "topology": topology})
