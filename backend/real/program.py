"""Turns a user's options into what a node runs: the protocol, its parameters and the node's id."""

from collections.abc import Mapping
from hashlib import blake2b
from typing import Any

from backend.real.context import log
from backend.real.host import IDS, Program, needs_small_ids
from backend.real.versions import MESSAGE_VERSION, VERSION_SETTING, Settings
from engine import registry
from engine.core import storage
from engine.core.declare import ALL_NODES, NONE, Env, Param, ProtocolSpec, Role
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.networks.node_choice import is_role
from engine.run.environment.inputs import ALL_WANTS, VALUES, is_input
from engine.scenario.parameters import names_in

MOST_NODES = 256
LONGEST_NAME = 64
DEPTH, TABLE_SIZE, CHANNELS = 16, 256, 8
"""Defaults for what a scenario sets in the simulator: the tree's depth, the least table size and the channel count."""
_UNKNOWN_NODES = "a real node cannot choose among nodes that it does not know"


def obstacle(spec: ProtocolSpec) -> str | None:
    """Return the reason why a protocol runs only in the simulator, or None if it can run on a real network."""
    # Input fields are filled from outside the protocol. A real node knows its neighbours, but nothing else of the network.
    input_fields = {(field.name, field.axes) for _, field in storage.columns(spec) if is_input(field)}
    from_scenario = {name for name, _ in input_fields & VALUES.keys()} - {"degree", "peer"}
    obstacles = {
        "it relies on the simulator for routes to distant nodes": spec.has_far_messages,
        "it needs a global list of the subscriptions": ALL_WANTS in input_fields,
        "it waits for a global signal that the tree is finished": [
            layer for layer in spec.layers if layer.waits_for_tree
        ],
        "it needs a map of the whole network": from_scenario,
    }
    return next((reason for reason, applies in obstacles.items() if applies), None)


def real_protocol(name: str) -> ProtocolSpec:
    """Return the protocol with this name. Raises ScenarioError, also if the protocol needs global knowledge."""
    spec = registry.protocol(name)
    if reason := obstacle(spec):
        allowed = ", ".join(x.name for x in registry.protocols().values() if not obstacle(x))
        raise ScenarioError("protocol", name, allowed, f"{spec.title} runs only in the simulator: {reason}")
    return spec


def node_id(spec: ProtocolSpec, name: str, nodes: int) -> int:
    """Return a node's id, which is its name if that is a number, and otherwise the name's hash. Raises ScenarioError."""
    if not (0 < len(name.encode(errors="replace")) <= LONGEST_NAME and name.isprintable()):
        raise ScenarioError("name", name, f"1 to {LONGEST_NAME} bytes of printable text", "not a name")
    is_number = name.isascii() and name.isdigit()
    if needs_small_ids(spec) and not (is_number and int(name) < nodes):
        allowed = f"a number from 0 to {nodes - 1} as the name, different on each node"
        raise ScenarioError("name", name, allowed, f"{spec.title} has a table with an entry for every node")
    if is_number and int(name) < IDS:
        return int(name)
    return int.from_bytes(blake2b(name.encode(), digest_size=4).digest()) % IDS


def _named_nodes(spec: ProtocolSpec, p: Param, value: Any, nodes: int) -> tuple[Any, Any]:
    """Return a class's node or set of nodes as neighbours compare it, and as `st.par` has it. Raises ScenarioError."""
    path, names = f"protocol.params.{p.name}", sorted(set(names_in(p, value)))
    if not names and value != ():
        allowed = f"names, as in --param {p.name}={'A,B' if p.chooses_nodes else 'A'}"
        raise ScenarioError(path, value, allowed, _UNKNOWN_NODES)
    for name in filter(is_role, names if p.chooses_nodes else ()):
        log.warning("%s: real nodes have no roles, so %r selects only a node with that name.", path, name)
    try:
        pairs = tuple((node_id(spec, name, nodes), name) for name in names)
    except ScenarioError as error:
        raise ScenarioError(path, error.value, error.allowed, error.problem) from None
    return (names, pairs) if p.chooses_nodes else (names[0], pairs[0])


def configure(spec: ProtocolSpec, params: Mapping[str, Any], nodes: int) -> tuple[Program, Settings]:
    """Return the program for a network of at most `nodes` nodes, and the settings that neighbours compare.

    The program is the protocol with all its parameter values. Warnings about unsuitable choices are logged.
    Raises ScenarioError.
    """
    if type(nodes) is not int or not 2 <= nodes <= MOST_NODES:
        raise ScenarioError("nodes", nodes, f"a whole number from 2 to {MOST_NODES}", "out of range")
    root = str(params.get(spec.name_of(Role.ROOT), ""))
    values = registry.parameters(spec, params, None)
    channels = values.get(spec.name_of(Role.CHANNELS), CHANNELS)
    given_nodes: dict[str, Any] = {}
    # The simulator derives the tree's depth and the sizes of tables from the scenario. A real node has none, so it uses
    # fixed defaults where the user has not set them.
    for p in spec.all_params():
        if p.fills_input and values[p.name] != ALL_NODES:
            raise ScenarioError(f"protocol.params.{p.name}", params[p.name], f'"{ALL_NODES}"', _UNKNOWN_NODES)
        if p.gives_nodes and values[p.name] is not None:
            values[p.name], given_nodes[p.name] = _named_nodes(spec, p, values[p.name], nodes)
        elif p.role is Role.MAX_DEPTH:
            values[p.name] = values[p.name] or DEPTH
        elif p.role is Role.RECORDS:
            values[p.name] = values[p.name] or nodes * channels
        elif p.size is not None and p.kind == "int" and p.name not in params:
            values[p.name] = min(max(p.default, TABLE_SIZE), int(p.hi))
    for warning in registry.warnings(spec, values):
        log.warning("%s", warning.text)
    if not spec.stabilises and spec.promised.made and Promise.REBOOT not in spec.promised.made:
        log.warning(
            "%s is not self-stabilising, so a node that restarts may never regain its routes", spec.title
        )
    par = registry.as_tuple(spec, values | given_nodes)
    env = Env(
        nodes, node_id(spec, root, nodes) if root else NONE, channels, storage.crowded(spec, par, nodes - 1)
    )
    settings = {
        VERSION_SETTING: MESSAGE_VERSION,
        "protocol": spec.name,
        "source": registry.digest_of(spec.name) or "built-in",
        "nodes": nodes,
        **values,
    }
    return Program(spec, env, par, channels), {name: str(value) for name, value in settings.items()}
