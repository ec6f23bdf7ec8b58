"""Resolves the parameters that name or select nodes, such as `brokers`, including nodes that join later."""

from collections.abc import Mapping, Sequence
from typing import Any

from engine.commands.add_node import AddNode
from engine.core.declare import ProtocolSpec
from engine.core.rng import Stream
from engine.networks.network import Network, central_node
from engine.networks.node_choice import ShareOfNodes, choose, is_pattern, is_role, is_vacant, matches
from engine.run.environment.live_network import LiveNetwork
from engine.scenario.parameters import is_one_name, names_in, renamed
from engine.scenario.scenario import Scenario


class ChosenNodes:
    """The set of node indices that a parameter selects. Raises ScenarioError for an invalid choice.

    `ids` is the live network's list of ids, which grows when nodes join. A pattern or a list also selects matching nodes
    that join. A share selects as many of them as keep the share, and a count selects none of them.
    Clients are selected only if they are listed, or if the routers cannot satisfy the choice.
    """

    def __init__(
        self,
        name: str,
        choice: Any,
        scenario: Scenario,
        network: Network,
        ids: Sequence[str],
        may_be_empty: bool = False,
    ) -> None:
        """Select among the initial nodes. `choice` is the value of parameter `name`: ids, a count, a share or a pattern.

        Unless the set `may_be_empty`, a choice is refused if it has only roles that no node has.
        """
        self._choice, self._ids, self._first_joined = choice, ids, network.n
        clients = set(network.clients())
        routers = [node for node in network.ids if node not in clients]
        self._routers = len(routers)
        joining = {e.id for e in scenario.events if isinstance(e, AddNode)}
        entries, known = choice if isinstance(choice, tuple) else (), {*network.ids, *joining}
        patterns = [choice] if isinstance(choice, str) else [x for x in entries if is_pattern(x, known)]
        self._patterns, self._sites = patterns, scenario.sites()
        candidates = network.ids if isinstance(choice, int) and choice > len(routers) else routers

        roles = [self._sites.role(node) for node in known] if any(map(is_role, patterns)) else []
        vacant = [x for x in patterns if is_vacant(x, roles)]
        skipped = vacant if may_be_empty or len(vacant) < len(entries) else []

        def at_start(pattern: str) -> list[str]:
            """Return the matching routers, or else clients. `choose` refuses a pattern that matches no node at all."""
            for nodes in (routers, network.ids, joining):
                if found := [x for x in nodes if self._matches(pattern, x)]:
                    return [] if nodes is joining else found
            return [] if pattern in skipped else [pattern]

        stream, path = Stream(scenario.seed, name), f"protocol.params.{name}"
        # Errors are raised before the patterns are expanded, so that they have the index in the user's list.
        for k, entry in enumerate(entries):
            if entry in patterns and at_start(entry) == [entry]:
                choose(entry, network, stream, f"{path}[{k}]", candidates)
            elif entry not in patterns and entry not in known:
                network.index(entry, f"{path}[{k}]")
        if patterns or entries:
            # Nodes that join later are not in the network yet, so `__contains__` selects them.
            listed = [x for x in entries if x not in joining and x not in patterns]
            matched = dict.fromkeys(x for pattern in patterns for x in at_start(pattern) if x not in listed)
            choice = (*listed, *matched)
            if isinstance(self._choice, str) and not known.issuperset(choice):
                choice, candidates = self._choice, network.ids
        self._at_start = frozenset(choose(choice, network, stream, path, candidates))

    def _matches(self, pattern: str, node: str) -> bool:
        return matches(pattern, node, self._sites.role(node) if is_role(pattern) else None)

    def _names(self, node: str) -> bool:
        """Return whether the choice is a pattern or a list that matches this node id."""
        is_listed = isinstance(self._choice, tuple) and node in self._choice
        return is_listed or any(self._matches(pattern, node) for pattern in self._patterns)

    def __contains__(self, v: Any) -> bool:
        """Return whether the node with index v is selected, whether it existed at the start or joined later."""
        if v < self._first_joined:
            return v in self._at_start
        if isinstance(self._choice, ShareOfNodes):
            # A node that joins is selected if the share, applied to one more node, yields one more selected node.
            before = self._routers + v - self._first_joined
            return self._choice.count(before + 1) > self._choice.count(before)
        return self._names(self._ids[v])


def index_of(node: str, network: Network) -> int:
    """Return the index of the node that a parameter names. The empty name means a node at the centre of the network."""
    return network.index_by_id[node] if node else central_node(network)


def with_ids(
    spec: ProtocolSpec, given: Mapping[str, Any], network: Network, joining: Sequence[str] = ()
) -> dict[str, Any]:
    """Return the given parameters, in which a class's nodes have their ids even if they were given by their names.

    A class sees only the names of nodes, and the names in some network files differ from the ids.
    """
    found = dict(given)
    for p in spec.all_params():
        value = given.get(p.name, p.default)
        names = names_in(p, value) if p.gives_nodes else ()
        if len(names) > 1 and is_one_name(p, value, {*network.ids, *network.names, *joining}):
            names = value = found[p.name] = [value]
        unique = [x for x in names if x not in network.ids and network.names.count(x) == 1]
        if unique:
            found[p.name] = renamed(p, value, {x: network.ids[network.names.index(x)] for x in unique})
    return found


def given_sets(spec: ProtocolSpec, network: LiveNetwork) -> dict[str, Any]:
    """Return the entries of `st.par` for a class's sets of nodes, with the nodes that have joined so far."""
    return {
        p.name: tuple(pair for pair in enumerate(network.names) if pair[0] in network.chosen[p.name])
        for p in spec.all_params()
        if p.gives_nodes and p.name in network.chosen
    }
