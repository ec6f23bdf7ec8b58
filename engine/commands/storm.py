"""The command `storm` expands into a fault storm: a random schedule of ordinary fault commands.

The times come from Poisson processes. Each kind of fault has its own random stream, so a higher crash rate does not change
the times of the link flaps. Each target is drawn from the nodes or links that work at that time, according to the scenario.
"""

from collections.abc import Callable, Iterable, Sequence
from math import inf, sqrt
from typing import Annotated, Literal, TypeVar

from pydantic import Field, model_validator

from engine.commands.add_node import AddNode
from engine.commands.arrivals import exponential, poisson
from engine.commands.command import ANY, Command, Wording
from engine.commands.corrupt import DEFINE_CORRUPT, Corrupt, why_not_corruptible
from engine.commands.fail_link import FailLink, RestoreLink
from engine.commands.fail_node import FailNode, RestoreNode
from engine.commands.node_registry import NodeRegistry
from engine.commands.subscribe import churn
from engine.commands.world import World
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.documents.field_types import Boolean, Duration, Number, WholeNumber, invalid, readable
from engine.documents.limits import MAX_NODES, MAX_SEED, MAX_STORM, MAX_STORMS, MAX_TIME_S
from engine.networks.node_choice import NodeChoice

MOST_LINKS = 4
"""The largest number of links of a joining node, if links are not derived from a range."""
BESIDE = 60.0
"""The largest offset in x and in y of a new node from its first neighbour. Neighbours are about 100 apart."""
TRIES = 32
"""The number of random draws for a working node or link, after which all candidates are filtered instead."""

Rate = Annotated[float, Number(0, 1_000, "a second")]
T = TypeVar("T")


class Storm(Command):
    """A fault storm: a random schedule of faults, drawn from a seed. By default, whatever fails recovers within the
    storm.
    """

    title = "Fault storm"
    wording = Wording(
        "a storm[ at {nodes}]",
        "begins[, for {duration_s}]",
        "began",
        "fault storms begin",
        story=("started a fault storm[ at {who}]", "a fault storm began[ at {who}]"),
    )
    symbol, effect = "storm", "fault"
    covered_by = ()  # its faults are commands of their own
    in_testbed = True

    do: Literal["storm"]
    duration_s: Duration | None = Field(
        default=None,
        description="how long the fault storm lasts; default: from the start of the traffic until the run ends",
    )
    seed: Annotated[int, WholeNumber(0, MAX_SEED)] | None = Field(
        default=None, description="the seed of its random choices; default: the scenario's"
    )
    nodes: NodeChoice | None = Field(
        default=None, description="the nodes that the storm affects, with their links; default: all"
    )
    link_flaps_per_s: Rate = Field(default=0.0, description="a link fails and works again after a while")
    crashes_per_s: Rate = Field(default=0.0, description="a node fails and runs again after a while")
    corruptions_per_s: Rate = Field(default=0.0, description="every variable of one node gets a random value")
    joins_per_s: Rate = Field(default=0.0, description="a new node joins next to an existing node")
    leaves_per_s: Rate = Field(default=0.0, description="a node fails, and the storm never restores it")
    churn_per_s: Rate = Field(default=0.0, description="a subscription ends, and another node takes it up")
    repair_s: Annotated[float, Number(0.001, 10_000, "seconds")] = Field(
        default=5.0, description="mean time until a failed node or link recovers"
    )
    repair_all: Boolean = Field(
        default=True, description="false: nodes and links that are down at the end stay down"
    )

    @property
    def rates(self) -> dict[str, float]:
        """The non-zero fault rates, by field name."""
        named = {name: value for name, value in self if name.endswith("_per_s")}
        return {name: rate for name, rate in named.items() if rate > 0.0}

    @property
    def faults(self) -> float:
        """The expected number of faults, including those that find no target. It is 0 until the duration is known."""
        return (self.duration_s or 0.0) * sum(self.rates.values())

    @property
    def disturbs(self) -> bool:
        return False  # only the commands that it generates disturb the protocol

    @property
    def new_nodes(self) -> float:
        """An upper estimate of the nodes that join: the mean of the Poisson distribution plus five standard deviations."""
        expected = self.joins_per_s * (self.duration_s or 0.0)
        return expected + 5 * sqrt(expected)

    @model_validator(mode="after")
    def _some(self) -> Storm:
        """Check that the fault storm states a rate, and has at most MAX_STORM expected faults.

        A stated rate may be 0, so that the axis of a sweep can begin with the undisturbed run.
        """
        if not any(name.endswith("_per_s") for name in self.model_fields_set):
            raise invalid(
                "this fault storm has no faults", "at least one rate above 0, such as link_flaps_per_s"
            )
        if self.joins_per_s and self.duration_s is None:  # the tables are sized before the times are known
            raise invalid("nodes join in a fault storm without an end", "joins_per_s only with a duration_s")
        if (faults := self.faults) > MAX_STORM:
            allowed = f"at most {MAX_STORM:,} faults: lower rates, or a shorter duration_s"
            raise invalid(f"about {readable(round(faults))} faults in one fault storm", allowed)
        return self

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        super().check_network(registry, path)
        if self.joins_per_s:
            registry.check_can_grow(f"{path}.joins_per_s", self.joins_per_s)

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        """Raise ScenarioError if the storm moves subscriptions or corrupts state, but the protocol allows no such fault."""
        if self.churn_per_s and not {"subscribe", "unsubscribe"} <= spec.services.keys():
            allowed = "0 with this protocol, or another protocol"
            problem = f"{spec.title} has no subscriptions"
            raise ScenarioError(f"{path}.churn_per_s", self.churn_per_s, allowed, problem)
        if self.corruptions_per_s and (problem := why_not_corruptible(spec)):
            allowed = f"0 with this protocol, or {DEFINE_CORRUPT}"
            raise ScenarioError(f"{path}.corruptions_per_s", self.corruptions_per_s, allowed, problem)

    def expand(
        self, registry: NodeRegistry, seed: int, index: int, taken: Iterable[str]
    ) -> Sequence[Command]:
        """Return the faults in order of time. Without `seed`, they are drawn from the scenario's seed and `index`."""
        begin, end = self.span(registry.traffic_s)
        if (faults := (end - begin) * sum(self.rates.values())) > MAX_STORM and self.duration_s is None:
            allowed = f"at most {MAX_STORM:,} faults: lower rates, or a duration_s"
            raise ScenarioError(f"events[{index}]", f"about {faults:,.0f} faults", allowed, "too many faults")
        return _Writer(self, registry, seed, index, set(taken)).write()

    def span(self, traffic_s: tuple[float, float]) -> tuple[float, float]:
        """Return the times between which faults occur, in a run whose traffic begins and ends at these times."""
        if self.duration_s is None:
            return max(self.t, traffic_s[0]), max(self.t, *traffic_s)
        return self.t, min(self.t + self.duration_s, MAX_TIME_S)

    def has_target(self, simulation: World) -> bool:
        return bool(self.rates)

    def apply(self, simulation: World, index: int) -> None:
        """Do nothing, because the faults are separate commands."""


def follows_traffic(event: Command) -> bool:
    """Return whether this is a fault storm without a duration, which adapts to the run's times and changes none of them."""
    return isinstance(event, Storm) and event.duration_s is None


def check_storms(events: Iterable[Command]) -> None:
    """Raise ScenarioError if the fault storms among a scenario's events have more than MAX_STORMS expected faults.

    Only one of them may lack a duration, because its faults cannot be counted yet.
    """
    faults, without_duration = 0.0, 0
    for k, event in enumerate(events):
        if (without_duration := without_duration + follows_traffic(event)) > 1:
            allowed = "a duration_s, or all rates in one storm"
            raise ScenarioError(f"events[{k}]", "storm", allowed, "a second fault storm without a duration")
        if isinstance(event, Storm) and (faults := faults + event.faults) > MAX_STORMS:
            allowed = f"at most {MAX_STORMS:,} faults in all fault storms together: fewer or shorter storms, or lower rates"
            value = f"about {faults:,.0f} faults with this storm"
            raise ScenarioError(f"events[{k}]", value, allowed, "too many faults")


class _Writer:
    """Generates the commands of a fault storm, and tracks which nodes and links are down. It only reads the registry."""

    def __init__(self, storm: Storm, registry: NodeRegistry, seed: int, index: int, taken: set[str]) -> None:
        """Copy from `registry` the nodes, links and subscriptions that the storm may hit.

        seed: the scenario's seed; index: the storm's index among its events; taken: ids that new nodes must not get.
        """
        self.storm, self.registry, self.taken = storm, registry, taken
        self.begin, self.end = storm.span(registry.traffic_s)
        # A storm with its own seed draws the same faults wherever it stands among the events.
        self.seed, self.stream = (seed, index) if storm.seed is None else (storm.seed, 0)
        self.prefix = f"storm{index + 1}"
        self.nodes = registry.ids()
        self.served = registry.network.clients() or self.nodes  # the nodes that can subscribe
        links = self.links = registry.links()
        # `near` maps each node to its neighbours.
        self.near: dict[str, list[str]] = {}
        for a, b in links:
            self.near.setdefault(a, []).append(b)
            self.near.setdefault(b, []).append(a)
        self.cut = {frozenset(pair) for pair in registry.cut}
        self.down = set(registry.failed)
        self.repaired: dict[object, float] = {}  # when a link or node that the storm hit works again
        self.subscribers = {subject: list(nodes) for subject, nodes in registry.subscribers.items()}
        # If the storm names nodes, only these nodes, their links and their subscriptions can be hit.
        if targets := set(storm.node_ids):
            self.nodes = [node for node in self.nodes if node in targets]
            self.served = [node for node in self.served if node in targets]
            self.links = [(a, b) for a, b in links if a in targets or b in targets]
            self.subscribers = {
                subject: [node for node in nodes if node in targets]
                for subject, nodes in self.subscribers.items()
            }
        self.events: list[Command] = []
        self.index_by_id: dict[str, tuple[float, float, float]] = {}  # the positions of nodes that join
        self.no_target_until: dict[Stream, float] = {}  # for each kind of fault, by its stream of targets

    def write(self) -> list[Command]:
        """Return all commands of the fault storm, in order of time.

        First draw the times of each kind of fault from a Poisson process. Then choose the targets in order of time, so that
        each fault hits a node or link that works at that time.
        """
        handlers: dict[str, Callable[[float, Stream], None]] = {
            "link_flaps_per_s": self._flap,
            "crashes_per_s": self._crash,
            "corruptions_per_s": self._corrupt,
            "joins_per_s": self._join,
            "leaves_per_s": self._leave,
            "churn_per_s": self._churn,
        }
        faults = []
        for order, (name, rate) in enumerate(self.storm.rates.items()):
            time_stream = Stream(self.seed, f"storm {name}", self.stream)
            target_stream = Stream(self.seed, f"storm {name}, what", self.stream)
            faults += [
                (t, order, handlers[name], target_stream)
                for t in poisson(time_stream, rate, self.begin, self.end)
            ]
        # Sort by time, and at equal times by the kind of fault. Each handler appends its commands to `self.events`.
        for t, _, handler, target_stream in sorted(faults, key=lambda moment: moment[:2]):
            handler(t, target_stream)
        return sorted(self.events, key=lambda event: event.t)

    def _works(self, node: str, t: float) -> bool:
        """Whether a node is up at time t: it has not failed for good, and any crash in this storm is repaired by then."""
        return node not in self.down and self.repaired.get(node, 0.0) <= t

    def _at(self, node: str) -> tuple[float, float, float]:
        """Return the position of a node, which may have joined during this fault storm."""
        return self.index_by_id[node] if node in self.index_by_id else self.registry.at(node)

    def _pick(self, t: float, stream: Stream, among: Sequence[T], fits: Callable[[T], bool]) -> T | None:
        """Return a random element of `among` that satisfies `fits` at time t, or None if there is none."""
        may_fit = t >= self.no_target_until.get(stream, 0.0)
        # Most elements usually fit, so a few random draws are cheaper than filtering the whole sequence.
        for _ in range(TRIES if among else 0):
            # The draws are made even if nothing can fit, because later faults continue the same stream.
            candidate = among[stream.below(len(among))]
            if may_fit and fits(candidate):
                return candidate
        if not may_fit:
            return None
        if fitting := [x for x in among if fits(x)]:
            return fitting[stream.below(len(fitting))]
        # Only a repair or a new node can provide a target.
        self.no_target_until[stream] = min((end for end in self.repaired.values() if end > t), default=inf)
        return None

    def _repair_time(self, t: float, stream: Stream) -> float | None:
        """Draw the time at which a failure at time t is repaired. Return None if it is never repaired."""
        repair_time = round(t + exponential(stream, self.storm.repair_s), 6)
        if repair_time <= self.end:
            return max(t, repair_time)
        # The repair would come after the end of the storm, so it happens at the end or not at all.
        return self.end if self.storm.repair_all else None

    def _flap(self, t: float, stream: Stream) -> None:
        """Fail a random working link at time t, and schedule its repair."""

        def works(link: tuple[str, str]) -> bool:
            key = frozenset(link)
            ends_work = self._works(link[0], t) and self._works(link[1], t)
            return ends_work and key not in self.cut and self.repaired.get(key, 0.0) <= t

        link, repair_time = self._pick(t, stream, self.links, works), self._repair_time(t, stream)
        if link is None:
            return
        self.events.append(FailLink.at(t, link=link))
        # Record how long the link is down, so that later faults skip it. A repair time of None means never.
        self.repaired[frozenset(link)] = self.end if repair_time is None else repair_time
        if repair_time is None:
            self.cut.add(frozenset(link))
        else:
            self.events.append(RestoreLink.at(repair_time, link=link))

    def _crash(self, t: float, stream: Stream) -> None:
        """Fail a random working node at time t, and schedule its restart."""
        node, repair_time = (
            self._pick(t, stream, self.nodes, lambda v: self._works(v, t)),
            self._repair_time(t, stream),
        )
        if node is None:
            return
        self.events.append(FailNode.at(t, node=node))
        # Without a repair time, the node stays down for good.
        if repair_time is None:
            self.down.add(node)
        else:
            self.repaired[node] = repair_time
            self.events.append(RestoreNode.at(repair_time, node=node))

    def _corrupt(self, t: float, stream: Stream) -> None:
        """Corrupt all layers of a random working node at time t."""
        node = self._pick(t, stream, self.nodes, lambda v: self._works(v, t))
        if node is not None:
            self.events.append(Corrupt.at(t, node=node, layer=ANY))

    def _leave(self, t: float, stream: Stream) -> None:
        """Fail a random working node at time t, without a restart."""
        node = self._pick(t, stream, self.nodes, lambda v: self._works(v, t))
        if node is not None:
            self.events.append(FailNode.at(t, node=node))
            self.down.add(node)

    def _churn(self, t: float, stream: Stream) -> None:
        """Move a random subscription to another working node at time t."""
        working = [v for v in self.served if self._works(v, t)]
        working_subscribers = {
            subject: [v for v in nodes if self._works(v, t)] for subject, nodes in self.subscribers.items()
        }
        # `churn` returns an unsubscribe and a subscribe command. It updates only the filtered copy of the subscribers.
        for event in churn(working_subscribers, working, t, stream):
            if event.do == "subscribe":
                self.subscribers[event.subject].append(event.node)
            else:
                self.subscribers[event.subject].remove(event.node)
            self.events.append(event)

    def _join(self, t: float, stream: Stream) -> None:
        """Add a node near a random working node at time t.

        If links follow from positions, it is put between that node and one of its neighbours, if there is one. Otherwise
        it gets links to that node and to some of its neighbours.
        """
        by_place, reach = self.registry.by_place, self.registry.network.range_m or inf
        # The added node has the height 0, so the node beside which it is put must not be higher than the radio range.
        anchor = self._pick(t, stream, self.nodes, lambda v: self._works(v, t) and self._at(v)[2] < reach)
        # Joins stop at a server's node limit. Memory must not decide here, because a run is the same on every machine.
        if anchor is None or self.registry.network.n <= MAX_NODES <= len(self.nodes):
            return
        node = f"{self.prefix}-{len(self.index_by_id) + 1}"
        while self.registry.has(node) or node in self.taken:
            node += "'"
        neighbours = self.near.get(anchor, [])
        x, y, _ = self._at(anchor)
        if by_place and neighbours:
            neighbour_position = self._at(neighbours[stream.below(len(neighbours))])
            fraction = 0.2 + 0.6 * stream.uniform()
            x, y = x + fraction * (neighbour_position[0] - x), y + fraction * (neighbour_position[1] - y)
        else:
            x += BESIDE * (2.0 * stream.uniform() - 1.0)
            y += BESIDE * (2.0 * stream.uniform() - 1.0)
        # With listed links, each of the anchor's neighbours is also linked with probability ½, up to MOST_LINKS in all.
        linked = [anchor]
        for other in () if by_place else neighbours:
            if len(linked) < MOST_LINKS and stream.uniform() < 0.5:
                linked.append(other)
        links = () if by_place else tuple(linked)
        self.events.append(AddNode.at(t, id=node, x=x, y=y, links=links))
        # Record the node, its position and its links, so that later faults of this storm can hit them.
        self.no_target_until.clear()
        self.nodes.append(node)
        self.index_by_id[node] = (x, y, 0.0)
        self.taken.add(node)
        self.links += [(node, other) for other in links]
        self.near[node] = list(links)
        for other in links:
            self.near.setdefault(other, []).append(node)
