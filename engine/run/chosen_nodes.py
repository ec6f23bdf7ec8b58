"""The nodes that a parameter such as `brokers` means, also among those that join."""

from collections.abc import Sequence
from typing import Any

from engine.commands.add_node import AddNode
from engine.core.rng import Stream
from engine.networks.network import Network
from engine.networks.node_choice import REST, ShareOfNodes, choose
from engine.scenario.scenario import Scenario


class ChosenNodes:
    """A set of nodes by index. `ids` are those of the live network, which grow. Raises ScenarioError.

    A pattern and a list mean the nodes that join, too. A share takes as many of them as keeps it, a count none.
    Clients are meant only where they are listed, or where routers cannot satisfy the choice.
    """

    def __init__(
        self, name: str, choice: Any, scenario: Scenario, network: Network, ids: Sequence[str]
    ) -> None:
        self._choice, self._ids, self._first_joined = choice, ids, network.n
        clients = set(network.clients())
        routers = [node for node in network.ids if node not in clients]
        self._routers = len(routers)
        joining = {e.id for e in scenario.events if isinstance(e, AddNode) and self._names(e.id)}
        among: Sequence[str] = routers
        if isinstance(choice, tuple):
            choice = tuple(node for node in choice if node not in joining)
        elif isinstance(choice, int) and choice > len(routers):
            among = network.ids
        elif isinstance(choice, str) and not any(map(self._names, routers)):
            among = network.ids
            if joining and not any(map(self._names, clients)):
                choice = ()
        stream = Stream(scenario.seed, name)
        self._at_start = frozenset(choose(choice, network, stream, f"protocol.params.{name}", among))

    def _names(self, node: str) -> bool:
        if isinstance(self._choice, str):
            return node.startswith(self._choice.removesuffix(REST))
        return isinstance(self._choice, tuple) and node in self._choice

    def __contains__(self, v: Any) -> bool:
        if v < self._first_joined:
            return v in self._at_start
        if isinstance(self._choice, ShareOfNodes):
            before = self._routers + v - self._first_joined
            return self._choice.count(before + 1) > self._choice.count(before)
        return self._names(self._ids[v])
