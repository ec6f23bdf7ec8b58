"""Chooses the sizes of a protocol's tables from the scenario (see `engine.core.demand`), and warns of too small tables.

Tables are allocated once. A live command could change the sizes that the document needs, and with them its replay. Such a
command therefore writes the sizes into the document. Finding out whether it changes them means going through all events and
faults of the run, so if there are many, the first command writes them in any case.

Outages that mobility or a trace causes are not known in advance, so they do not enlarge the `store` of Phoenix and
MFT-PubSub. If a scenario corrupts memory or messages, or injects messages, `recent` does not grow, and the `memory` and
`store` of these two protocols do not grow for outages and late copies, because a larger table would change the random
values of the fault. The stores of the whole network hold at most 2^21 events in these protocols, and 2^20 in AODV.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from math import ceil, inf
from typing import Any

from engine.commands.attach import Attach
from engine.commands.command import Command
from engine.commands.corrupt import Corrupt
from engine.commands.move_node import MoveNode
from engine.commands.note import Note
from engine.commands.publish import Publish
from engine.commands.request import Request
from engine.commands.reschedule import DelayMessage
from engine.commands.storm import Storm
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core.declare import Overflows, Param, ProtocolSpec, Role, TooSmall
from engine.core.demand import Size
from engine.core.ordered_sum import ordered_sum
from engine.core.warning_kinds import NO_FORM, PROTOCOL, RunWarning, WarningKind
from engine.core.warning_text import parameter, with_parameters
from engine.networks.network import Network, depths
from engine.radios.shared_medium import SharedMedium
from engine.run.environment.live_network import LiveNetwork
from engine.scenario.scenario import Settled
from engine.scenario.schedule import Schedule

MORE_RECORDS = 64  # room for subscriptions that are yet to come
SIZE_OF_RECORDS = Size(lambda demand: demand.subscriptions + MORE_RECORDS)
ECHO_HOPS = 2  # a neighbour sends a flood back
LONG_SCHEDULE = 2_000
"""With more events and faults of storms, a live command does not compute the sizes again."""


class ScenarioDemand:
    """Implements `engine.core.demand.Demand` for a scenario: the quantities from which the sizes of tables are computed.

    Each quantity is computed when a table first needs it. `workload` has the commands of the workload, and
    `count_subscriptions` returns the peak number of simultaneous subscriptions in a scenario.
    """

    def __init__(
        self,
        scenario: Settled,
        network: Network,
        params: Mapping[str, Any],
        workload: Sequence[Command],
        count_subscriptions: Callable[[Settled], int],
    ) -> None:
        self._scenario, self._network, self._workload = scenario, network, workload
        self.params, self.nodes, self._count_subscriptions = dict(params), network.n, count_subscriptions

    def after(self, grown: Settled) -> ScenarioDemand:
        """Return the demand of `grown`, which is this scenario with a live command appended."""
        return ScenarioDemand(grown, self._network, self.params, self._workload, self._count_subscriptions)

    @property
    def is_long(self) -> bool:
        """Whether the events and the expected faults of storms are more than LONG_SCHEDULE commands.

        The workload does not count, because many runs have much traffic, and written sizes do not follow later edits.
        """
        events, duration_s = self._scenario.events, self._scenario.duration_s
        room = LONG_SCHEDULE - len(events)
        storms = (event for event in events if type(event) is Storm)
        return room < 0 or room < sum((s.duration_s or duration_s) * sum(s.rates.values()) for s in storms)

    @cached_property
    def subscriptions(self) -> int:
        """The peak number of simultaneous subscriptions."""
        return self._count_subscriptions(self._scenario)

    @cached_property
    def joins(self) -> int:
        """The number of nodes that the scenario's events add."""
        return ceil(ordered_sum(event.new_nodes for event in self._scenario.events))

    @cached_property
    def unsubscriptions(self) -> int:
        """The number of unsubscribe commands in the workload and the scenario's events."""
        return sum(isinstance(c, Unsubscribe) for c in (*self._workload, *self._scenario.events))

    @cached_property
    def publishers(self) -> int:
        """The number of different nodes that publish in the workload or the scenario's events."""
        return len({c.node for c in (*self._workload, *self._scenario.events) if isinstance(c, Publish)})

    @cached_property
    def _published(self) -> list[float]:
        """The sorted times of all publications."""
        return self._times_of(Publish)

    def _times_of(self, kind: type[Command]) -> list[float]:
        """Return the sorted times of all commands of this type in the workload and the scenario's events."""
        return sorted(c.t for c in (*self._workload, *self._scenario.events) if isinstance(c, kind))

    @cached_property
    def has_memory_faults(self) -> bool:
        """Whether a command or a random fault storm in the scenario corrupts the memory of nodes."""
        return any(
            e.corrupts or (isinstance(e, Storm) and e.corruptions_per_s > 0) for e in self._scenario.events
        )

    @cached_property
    def _keeps_links(self) -> bool:
        """Whether no command changes a node or a link."""
        return all(
            not e.rates if isinstance(e, Storm) else isinstance(e, Request | Corrupt | Note)
            for e in self._scenario.events
        )

    @cached_property
    def longest_route(self) -> int:
        """The hops from the deepest node of a tree to the node that is farthest from it. This is exact on a tree."""
        adjacency = self._network.adjacency
        first = depths(adjacency, [])
        return max(depths(adjacency, [first.index(max(first))]))

    @property
    def hop_s(self) -> float:
        """The seconds that a message takes to a neighbour if the medium is free."""
        radio = self._scenario.radio
        return radio.slow_hop_s / (radio.busy_attempts if isinstance(radio, SharedMedium) else 1)

    @cached_property
    def movers(self) -> int:
        """The number of mobile nodes plus the number of nodes that commands move or attach."""
        scenario = self._scenario
        moved = {event.node for event in scenario.events if isinstance(event, Attach | MoveNode)}
        return len(moved) + len(scenario.mobility.ways(self._network, scenario.seed).legs)

    @cached_property
    def peer_places(self) -> list[tuple[int, int]]:
        """The integer coordinates of the nodes that take part in an overlay."""
        network = LiveNetwork.of(self._network, None)
        return [network.place(v) for v in range(self.nodes) if network.is_peer(v)]

    @cached_property
    def _unqueued_s(self) -> float:
        """An upper bound on the seconds that a message needs to cross the network without waiting in queues.

        No route is longer than twice the depth of a tree. If links change, a route may pass every node.
        """
        scenario, hops = self._scenario, self.nodes + self.joins
        if not scenario.mobility.moves and not self._network.changes and self._keeps_links:
            hops = min(hops, 2 * max(depths(self._network.adjacency, [])))
        return (hops + ECHO_HOPS) * scenario.radio.slow_hop_s

    @cached_property
    def crossing_s(self) -> float:
        """The seconds that a publication may need to cross the network, including its time in queues.

        It waits for the backlog of earlier publications, but at most for a full queue at each hop.
        """
        radio = self._scenario.radio
        if not isinstance(radio, SharedMedium):
            return self._unqueued_s
        # Estimate the longest backlog with a single queue that serves one publication in each `hop_s`.
        hop_s, free_at, backlog_s = radio.slow_hop_s, 0.0, 0.0
        for t in self._published:
            free_at = max(free_at, t) + hop_s
            backlog_s = max(backlog_s, free_at - t)
        return max(self._unqueued_s, min(backlog_s, radio.queue * self._unqueued_s))

    @cached_property
    def latest_copy_s(self) -> float:
        """The seconds after a publication at which its last copy may still arrive.

        After losses a copy may pass every node. On a shared medium it also waits for the other publications.
        """
        radio, hops = self._scenario.radio, self.nodes + self.joins + ECHO_HOPS
        if radio.shares_medium:
            hops += ECHO_HOPS * self.publications_within(self._unqueued_s)
        delays_s = ordered_sum(
            event.by_s for event in self._scenario.events if isinstance(event, DelayMessage)
        )
        return hops * radio.slow_hop_s + delays_s

    def publications_within(self, seconds: float) -> int:
        """Return the largest number of publications in any interval of this length."""
        return _most_within(self._published, seconds)

    def subscribes_within(self, seconds: float) -> int:
        """Return the largest number of subscribe commands in any interval of this length."""
        return _most_within(self._times_of(Subscribe), seconds)

    def publications_in_outages(self, after_s: float) -> int:
        """Count the publications made while a node or link is down, or up to `after_s` seconds later."""
        # `counted` is the index after the last publication counted, so that overlapping intervals count none twice.
        times, count, counted = self._published, 0, 0
        for begin, end in self._outages:
            first, counted = max(counted, bisect_left(times, begin)), bisect_right(times, end + after_s)
            count += counted - first
        return count

    @cached_property
    def _outages(self) -> list[tuple[float, float]]:
        """The intervals in which commands, also those of fault storms, keep any node or link down."""
        if self._keeps_links:
            return []
        # Replay the commands without the protocol and the link trace. `begin` is infinite while nothing is down.
        schedule = Schedule(self._scenario, replace(self._network, changes=()))
        outages, begin = [], inf
        while schedule.due is not None:
            t = schedule.pop()[1].t
            if schedule.registry.failed or schedule.registry.cut:
                begin = min(begin, t)
            elif begin < inf:
                outages.append((begin, t))
                begin = inf
        return [*outages, (begin, inf)]


def _most_within(times: Sequence[float], seconds: float) -> int:
    """Return the largest number of the sorted `times` that fall into one interval of this length."""
    return max((bisect_right(times, t + seconds) - k for k, t in enumerate(times)), default=0)


class Sizes:
    """The sizes of a run's tables. `automatic` has the sizes that the document leaves open, by parameter name."""

    def __init__(self, spec: ProtocolSpec, given: Mapping[str, Any], demand: ScenarioDemand) -> None:
        self.demand, self._spec = demand, spec
        self._params = {p.name: p for p in spec.all_params()}
        self._declared = [(p, size) for p in spec.all_params() if (size := _size_of(p))]
        # An automatic size is what the scenario needs, but at least its value so far and at most its upper bound.
        self.automatic = {
            p.name: type(p.default)(
                min(max(p.default, demand.params[p.name], size.needed(demand)), int(p.hi))
            )
            for p, size in self._declared
            if _is_open(p, given)
        }

    @property
    def times(self) -> dict[str, float]:
        """The automatic values in seconds that differ from their defaults, such as how long a node remembers a flood."""
        params = self._params
        return {k: x for k, x in self.automatic.items() if params[k].unit == "s" and x != params[k].default}

    def kept_in(self, grown: Settled) -> Settled:
        """Return the scenario with a new live command, and with these sizes written if it would otherwise get others."""
        demand = self.demand.after(grown)
        if demand.is_long:
            return _with_params(grown, self.automatic)
        later = Sizes(self._spec, grown.protocol.params, demand)
        return grown if later.automatic.items() <= self.automatic.items() else self.written_into(grown)

    def written_into(self, scenario: Settled) -> Settled:
        """Return the scenario with the automatic sizes as explicit parameters, except defaults that have room to spare."""
        spare = {
            p.name for p, size in self._declared if size.grows_by_one and size.needed(self.demand) < p.default
        }
        return _with_params(scenario, {k: x for k, x in self.automatic.items() if k not in spare})

    @property
    def _values(self) -> dict[str, Any]:
        """All parameter values, including the automatic sizes."""
        return self.demand.params | self.automatic

    def is_due_to_fault(self, kind: Overflows) -> bool:
        """Return whether memory corruption, and not the table's size, is to blame for this kind of overflow.

        That is so if the scenario corrupts memory, and the table is large enough for the scenario's real entries.
        """
        if not (isinstance(kind, TooSmall) and self.demand.has_memory_faults):
            return False
        needs = (size.needed(self.demand) for p, size in self._declared if p.name == kind.parameter)
        return all(self._values[kind.parameter] >= needed for needed in needs)

    def overflow_warning(self, kind: Overflows, count: int) -> RunWarning:
        """Return the warning that a table or a rate limit has overflowed `count` times, with the remedy."""
        name, times = kind.parameter, "once" if count == 1 else f"{count:,} times"
        text = f"a table of fixed size was too small {times}: {kind.label}. Enlarge it in the protocol's code"
        advice = NO_FORM
        if name in self._params:
            value, path = self._values[name], parameter(f"protocol.params.{name}")
            label = with_parameters(kind.label, [name])
            remedy = f"This is the largest value of {path}, so reduce the load"
            if value < self._params[name].hi:
                remedy, advice = f"Raise {path}", PROTOCOL
            text = f"{parameter(name)} = {value} was too small {times}: {label}. {remedy}"
        return WarningKind.OVERFLOW.of(text, subject=name, case=kind.label, advice=advice)[0]

    def small_table_warnings(self) -> list[RunWarning]:
        """A warning for each table that is smaller than the scenario may need. A size of 0 turns a table off."""
        values, found = self._values, []
        for p, size in self._declared:
            if size.shortage and 0 < values[p.name] < (needed := size.needed(self.demand)):
                found += WarningKind.SMALL_TABLE.of(
                    f"{parameter(p.name)} = {values[p.name]} is less than the {needed} that this scenario may need: "
                    f"{with_parameters(size.shortage, [p.name])}",
                    case=p.name,
                )
        return found


def _with_params(scenario: Settled, values: Mapping[str, Any]) -> Settled:
    """Return the scenario with these values written as parameters of its protocol."""
    choice = scenario.protocol
    params = {**choice.params, **values}
    if params == choice.params:
        return scenario
    return scenario.model_copy(update={"protocol": choice.model_copy(update={"params": params})})


def _size_of(p: Param) -> Size | None:
    """Return the rule that computes the needed size for a table parameter, or None for other parameters."""
    return p.size or (SIZE_OF_RECORDS if p.role is Role.RECORDS else None)


def _is_open(p: Param, given: Mapping[str, Any]) -> bool:
    """Return whether the document leaves this size to be chosen: by omitting it, or by a 0 that means automatic."""
    if p.default == 0 or p.role is Role.RECORDS:
        return bool(given.get(p.name, p.default) == 0)
    return p.name not in given
