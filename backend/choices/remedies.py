"""Gives the reason in a student's words for each kind of refused scenario, and a change that lets the scenario start."""

from functools import partial
from math import ceil, log
from typing import Any, NamedTuple

from backend.choices.answers import Chosen, WayOut
from backend.live.tracks.size_limits import ProtocolLimit
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.written import written
from engine.mobility.waypoint import Waypoint
from engine.networks.network import Network
from engine.networks.random_networks import Geometric
from engine.radios.ideal import IdealRadio
from engine.radios.radio import Radio
from engine.radios.registry import load_radio
from engine.registry import protocol, protocols
from engine.scenario.automatic.link_selection import SPARE_FRAMES
from engine.scenario.automatic.rate import rate_per_s
from engine.scenario.proposal import (
    MEAN_DEGREE,
    NODES,
    PROTOCOL,
    SLOW_PROTOCOL,
    proposed_workload,
)
from engine.scenario.scenario import Scenario, as_document

MEASURED_NETWORK = {"name": "Leipzig mesh", "topology": {"kind": "builtin", "name": "leipzig"}}
NOT_MEASURED = "this network has no measured link qualities"


class Remedy(NamedTuple):
    """A change to the fields of a refused scenario that lets it start. `reason` is empty if the refusal is plain enough.
    `phrase` follows the word "Start" on the button. A combined remedy has the phrases of its `parts` too.
    """

    reason: str
    phrase: str
    change: dict[str, Any]
    parts: tuple[str, ...] = ()


WITHOUT_HELLOS = Remedy("", "with managed flooding", {"protocol": {"name": SLOW_PROTOCOL}})


def changed(document: dict[str, Any], change: dict[str, Any]) -> dict[str, Any]:
    """Return the document with these top-level fields replaced, and without those that are None."""
    return {name: x for name, x in (document | change).items() if x is not None}


def combined(remedies: list[Remedy]) -> Remedy:
    """Return the remedy that applies all of these."""
    change = {name: x for r in remedies for name, x in r.change.items()}
    return Remedy("", _phrase(remedies), change, _parts(remedies))


def sample_traffic(spec: ProtocolSpec, nodes: int) -> dict[str, Any] | None:
    """Return the sample workload for this many nodes, or None if the protocol has no publications."""
    if not {"subscribe", "unsubscribe", "publish"} <= spec.services.keys():
        return None
    return proposed_workload(nodes).model_dump(mode="json", exclude_unset=True)


def for_written_side(document: dict[str, Any]) -> Remedy | None:
    """Return the remedy that lets the engine size a random network, or None if the engine does not or already does."""
    topology = document["topology"]
    if not (topology.get("side_m") and topology.get("mean_degree")):
        return None
    sized = {name: x for name, x in topology.items() if name != "side_m"}
    return Remedy("", "with an automatic size of the network", {"topology": sized})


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
    return " and ".join(_parts(remedies))


def _parts(remedies: list[Remedy]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(part for remedy in remedies for part in remedy.parts or (remedy.phrase,)))


def remedy_for(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy | None:
    """Return a change that lets a refused scenario start, selected by the field that the error names; None if unknown.

    `chosen` is the part of the scenario that the user has just changed, which the remedy keeps if possible.
    """
    # The path "protocol.params.root" gives "protocol" and ["params", "root"]. Everything from a list index on is ignored.
    field, *subfields = error.path.partition("[")[0].split(".")
    match field, subfields:
        case "radio", _:
            return _for_radio(error, scenario, chosen)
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
        case "duration_s", []:
            reason = "The trace is longer than any run can be."
            return Remedy(reason, "with the first day of the trace", {"duration_s": 24 * 3600})
        case "workload", ["rate_per_s"] if scenario.compare:
            return _for_unequal_rates(scenario)
        case "events", _:
            reason = f"An action of the current run cannot be repeated in the new run: {error.problem}."
            return Remedy(reason, "without the earlier actions", {"events": []})
        case "protocol", _:
            return _for_protocol(error, scenario, chosen)
    return None


def _sentence(error: ScenarioError) -> str:
    """Return the error's problem as a sentence, with a capital letter and a full stop."""
    return f"{error.problem[:1].upper()}{error.problem[1:]}."


def _for_protocol(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy | None:
    """Return the remedy for an invalid parameter, or for a protocol whose periods cannot fit the radio."""
    name, params = scenario.protocol.name, scenario.protocol.params
    if error.path.startswith("protocol.params."):
        wrong = error.path.partition("[")[0].split(".")[2]
        kept = {key: value for key, value in params.items() if key != wrong} if wrong in params else {}
        phrase = "with the default value" if wrong in params else "with the default parameters"
        return Remedy("", phrase, {"protocol": {"name": name, "params": kept}})
    if error.path != "protocol.name" or name not in protocols():
        return None
    reason = f"{protocol(name).title} cannot run here: {error.problem}."
    return (
        _with_plain_radio(reason, scenario)
        if chosen == "protocol"
        else WITHOUT_HELLOS._replace(reason=reason)
    )


def _for_radio(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy | None:
    """Return the remedy for a radio that needs too much memory, or data that the network lacks."""
    if error.path == "radio":
        reason = "With this radio, too many nodes hear each other for the memory of this server."
        return (
            _with_plain_radio(reason, scenario) if chosen == "network" else _other_network(reason, scenario)
        )
    if (
        error.path.startswith("radio.measured_")
        and written(scenario.radio, name := error.path.split(".")[1]) is None
    ):
        return _for_measurement(name, scenario)
    if error.path == "radio.queue":
        return _for_queue(scenario)
    if error.path != "radio.kind":
        return None
    if scenario.radio.needs_quality:
        reason = "The radio needs measured link losses, and this network has none."
    else:
        reason = "The radio needs distances, and this network has no positions in metres."
    if chosen != "network":
        return _other_network(reason, scenario, keeps_mobility=not scenario.radio.needs_quality)
    return _with_plain_radio(reason, scenario)


def _for_queue(scenario: Scenario) -> Remedy:
    """Return the remedy for a node with more children than its transmit queue holds: a queue that suffices."""
    frames = max(map(len, scenario.network(drawn=False).adjacency)) + SPARE_FRAMES
    reason = "A node sends to more neighbours at once than its transmit queue holds."
    radio = as_document(scenario).get("radio", {}) | {"queue": frames}
    return Remedy(reason, f"with a queue of {frames:,} frames", {"radio": radio})


def _for_measurement(name: str, scenario: Scenario) -> Remedy:
    """Return the remedy for signals that were measured with an unknown power or bandwidth: the radio's default."""
    radio = as_document(scenario).get("radio", {})
    usual: Any = load_radio({"kind": scenario.radio.kind})
    if name == "measured_tx_dbm":
        what, value, phrase = "power", usual.tx_dbm, f"at {usual.tx_dbm:g} dBm"
    else:
        what, value = "bandwidth", usual.modulation.bandwidth_hz
        phrase = f"in a band of {value / 1000:g} kHz"
    reason = f"The file does not say with which {what} its signals were measured. Enter it under Radio."
    return Remedy(reason, f"with signals measured {phrase}", {"radio": radio | {name: value}})


def _for_unequal_rates(scenario: Scenario) -> Remedy:
    """Return the remedy for compared radios with different automatic rates: the lowest of these rates for all."""
    runs = [scenario, *map(scenario.of, scenario.compare)]
    rate = min(rate_per_s(run, partial(run.network, drawn=False)) for run in runs)
    reason = "The radios would get different automatic rates, but compared runs need the same publications."
    workload = as_document(scenario)["workload"] | {"rate_per_s": rate}
    return Remedy(reason, f"with a publication every {1 / rate:g} s", {"workload": workload})


def _with_plain_radio(reason: str, scenario: Scenario) -> Remedy:
    """Return the remedy that replaces the radio with a radio that uses the network's links as they are."""
    if scenario.topology.has_losses:
        return Remedy(reason, "with the measured link losses", {"radio": {}})
    return Remedy(
        reason, "with the ideal radio", {"radio": {"kind": "ideal", **IdealRadio.presets[0].settings}}
    )


def _for_size(error: ScenarioError, scenario: Scenario, chosen: Chosen) -> Remedy:
    """Return the remedy for a network that is too large: a protocol that scales, or a smaller network."""
    spec, scalable = protocol(scenario.protocol.name), protocol(PROTOCOL)
    is_about_protocol = isinstance(error, ProtocolLimit)
    reason = _sentence(error) if is_about_protocol else f"{_sentence(error)} Choose {error.allowed}."
    if is_about_protocol and chosen == "network" and spec is not scalable:
        return Remedy(reason, f"with {scalable.title}", {"protocol": {"name": scalable.name}})
    return _other_network(reason, scenario)


def _for_sparse_network(scenario: Scenario) -> Remedy:
    """Return the remedy for a disconnected random network: a higher mean degree."""
    topology = as_document(scenario)["topology"]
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
        events = as_document(scenario).get("events", [])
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
        "workload": sample_traffic(spec, NODES),
        "events": [],
        "compare": [],
        "mobility": {"kind": "static"},
        "duration_s": None,
        "warmup_s": None,
    }
    without_traffic = " without automatic traffic" if scenario.workload else ""
    traffic_phrase = " with sample traffic" if change["workload"] else without_traffic
    mobility = scenario.mobility.model_dump(mode="json", exclude_unset=True)
    topology = {"kind": "geometric", "n": NODES, "mean_degree": MEAN_DEGREE}
    # Choose the new network: within the area of movement, a measured mesh, or scaled to the radio's range.
    if keeps_mobility and isinstance(scenario.mobility, Waypoint):
        # A list of mobile nodes names nodes of the old network, so all nodes ("*") move instead.
        change["mobility"] = (
            mobility if not isinstance(mobility.get("nodes"), list) else {**mobility, "nodes": "*"}
        )
    elif scenario.radio.needs_quality:
        phrase = f"a new run on the {MEASURED_NETWORK['name']}{traffic_phrase}"
        return Remedy(reason, phrase, change | MEASURED_NETWORK)
    phrase = f"a new run on a random network{traffic_phrase}"
    return Remedy(reason, phrase, change | {"name": Geometric.title, "topology": topology})
