"""Refuses a sweep in which a parameter of a class names a node that none of the sweep's networks has.

Other parameters, such as `root`, give error rows instead, because stored sweeps may have such values.
"""

from functools import cached_property
from itertools import product
from math import prod

from engine.commands.add_node import AddNode
from engine.core.errors import ScenarioError
from engine.networks.network import Network
from engine.networks.node_choice import is_pattern
from engine.networks.node_count import node_count
from engine.registry import protocol
from engine.scenario.parameters import names_in
from engine.scenario.scenario import Scenario, load_scenario
from engine.sweeps.grid import Sweep

_MOST_NETWORKS = 9
_MOST_NODES = 2_000


class Networks:
    """The networks of a sweep. They are built only if a parameter names a node, and if they are few and small."""

    def __init__(self, sweep: Sweep) -> None:
        self._sweep = sweep

    @cached_property
    def _networks(self) -> list[Network]:
        """A network for each combination of the axes that can change the nodes, or no networks if they are unknown."""
        sweep, networks = self._sweep, []
        sizes = [axis.size if axis.changes("topology", "clients") else 1 for axis in sweep.axes]
        if prod(sizes) > _MOST_NETWORKS:
            return []
        for indices in product(*map(range, sizes)):
            document = sweep.with_area(sweep.point_of(indices) * sweep.repetitions)
            try:
                scenario = load_scenario(document)
                if node_count(document["topology"]) > _MOST_NODES:
                    return []
                networks.append(scenario.network(drawn=False))
            except ScenarioError:  # another seed, or another value of another axis, may give a network
                return []
        return networks

    def check(self, scenario: Scenario) -> None:
        """Raise ScenarioError if a parameter of this scenario names a node that is in none of the networks."""
        spec, given = protocol(scenario.protocol.name), scenario.protocol.params
        joining = {x.id for x in scenario.events if isinstance(x, AddNode)}
        for p in (p for p in spec.all_params() if p.gives_nodes):
            value = given.get(p.name, p.default)
            if isinstance(value, str) and any(value in x.ids or value in x.names for x in self._networks):
                continue
            for name in map(str, names_in(p, value)):
                # A set of nodes may list nodes that join later, and patterns.
                if p.chooses_nodes and (name in joining or is_pattern(name, ())):
                    continue
                # A class may use a node's name instead of its id.
                if self._networks and not any(name in x.ids or name in x.names for x in self._networks):
                    self._networks[0].index(name, f"protocol.params.{p.name}")  # this raises the error
