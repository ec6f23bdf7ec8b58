"""The sizes of tables, where they follow from the scenario: see `engine.core.demand`.

Tables are allocated once. A live command would change what the document needs, and with that its replay. So the first one
writes the sizes into the document.
"""

from bisect import bisect_right
from collections.abc import Callable, Mapping, Sequence
from functools import cached_property
from math import ceil
from typing import Any

from engine.commands.attach import Attach
from engine.commands.command import Command
from engine.commands.corrupt import Corrupt
from engine.commands.move_node import MoveNode
from engine.commands.note import Note
from engine.commands.publish import Publish
from engine.commands.request import Request
from engine.commands.reschedule import DelayMessage
from engine.commands.subscribe import Unsubscribe
from engine.core.declare import Param, ProtocolSpec, Role
from engine.core.demand import Size
from engine.networks.network import Network, depths
from engine.run.live_network import LiveNetwork
from engine.scenario.scenario import Scenario

MORE_RECORDS = 64  # room for subscriptions that are yet to come
SIZE_OF_RECORDS = Size(lambda demand: demand.subscriptions + MORE_RECORDS)
ECHO_HOPS = 2  # a neighbour sends a flood back


class ScenarioDemand:
    """The `Demand` of a scenario. `workload`: its commands. Each part is worked out when a table asks for it.

    count_subscriptions: the most that a document has at once.
    """

    def __init__(
        self,
        scenario: Scenario,
        network: Network,
        params: Mapping[str, Any],
        workload: Sequence[Command],
        count_subscriptions: Callable[[Scenario], int],
    ) -> None:
        self._scenario, self._network, self._workload = scenario, network, workload
        self.params, self.nodes, self._count_subscriptions = dict(params), network.n, count_subscriptions

    def after(self, grown: Scenario) -> "ScenarioDemand":
        """The demand of the same document with a live command."""
        return ScenarioDemand(grown, self._network, self.params, self._workload, self._count_subscriptions)

    @cached_property
    def subscriptions(self) -> int:
        return self._count_subscriptions(self._scenario)

    @cached_property
    def joins(self) -> int:
        return ceil(sum(event.new_nodes for event in self._scenario.events))

    @cached_property
    def unsubscriptions(self) -> int:
        return sum(isinstance(c, Unsubscribe) for c in (*self._workload, *self._scenario.events))

    @cached_property
    def _published(self) -> list[float]:
        return sorted(c.t for c in (*self._workload, *self._scenario.events) if isinstance(c, Publish))

    @cached_property
    def movers(self) -> int:
        scenario = self._scenario
        moved = {event.node for event in scenario.events if isinstance(event, Attach | MoveNode)}
        return len(moved) + len(scenario.mobility.ways(self._network, scenario.seed).legs)

    @cached_property
    def peer_places(self) -> list[tuple[int, int]]:
        network = LiveNetwork.of(self._network, None)
        return [network.place(v) for v in range(self.nodes) if network.is_peer(v)]

    @cached_property
    def crossing_s(self) -> float:
        """No way is longer than twice the depth of a tree. Where links change, it may pass every node."""
        scenario, hops = self._scenario, self.nodes + self.joins
        is_static = not scenario.mobility.moves and not self._network.changes
        if is_static and all(isinstance(e, Request | Corrupt | Note) for e in scenario.events):
            hops = min(hops, 2 * max(depths(self._network.adjacency, [])))
        return (hops + ECHO_HOPS) * scenario.radio.slow_hop_s

    @cached_property
    def latest_copy_s(self) -> float:
        """After losses a copy may pass every node. On a shared medium it also waits for the other publications."""
        radio, hops = self._scenario.radio, self.nodes + self.joins + ECHO_HOPS
        if radio.shares_medium:
            hops += ECHO_HOPS * self.publications_within(self.crossing_s)
        delays_s = sum(event.by_s for event in self._scenario.events if isinstance(event, DelayMessage))
        return hops * radio.slow_hop_s + delays_s

    def publications_within(self, seconds: float) -> int:
        times = self._published
        return max((bisect_right(times, t + seconds) - k for k, t in enumerate(times)), default=0)


class Sizes:
    """The tables of a run. `automatic` has the sizes that the document leaves open, by parameter."""

    def __init__(self, spec: ProtocolSpec, given: Mapping[str, Any], demand: ScenarioDemand) -> None:
        self.demand = demand
        self._declared = [(p, size) for p in spec.all_params() if (size := _size_of(p))]
        self.automatic = {
            p.name: type(p.default)(min(max(p.default, size.needed(demand)), int(p.hi)))
            for p, size in self._declared
            if _is_open(p, given)
        }

    def written_into(self, scenario: Scenario) -> Scenario:
        """The document with these sizes."""
        choice = scenario.protocol
        params = {**choice.params, **self.automatic}
        if params == choice.params:
            return scenario
        return scenario.model_copy(update={"protocol": choice.model_copy(update={"params": params})})

    def warnings(self) -> list[str]:
        """A sentence for each table that is smaller than the scenario may need. A size of 0 turns a table off."""
        values = self.demand.params | self.automatic
        return [
            f"{p.name} = {values[p.name]} is less than the {needed} that this scenario may need: {size.shortage}"
            for p, size in self._declared
            if size.shortage and 0 < values[p.name] < (needed := size.needed(self.demand))
        ]


def _size_of(p: Param) -> Size | None:
    return p.size or (SIZE_OF_RECORDS if p.role is Role.RECORDS else None)


def _is_open(p: Param, given: Mapping[str, Any]) -> bool:
    """Whether the document leaves a size to the run: by silence, or with a 0 that stands for that."""
    if p.default == 0 or p.role is Role.RECORDS:
        return bool(given.get(p.name, p.default) == 0)
    return p.name not in given
