"""Defines Simulation, through which judges and views read a run on either engine, and its interpreted subclass."""

from abc import abstractmethod
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import lru_cache, partial
from itertools import chain
from operator import attrgetter
from typing import Any, NamedTuple, Protocol

from engine.core.declare import NONE, Layer, Overflows, Role, TooSmall
from engine.core.engine import Engine
from engine.core.errors import ScenarioError
from engine.core.medium.medium import M_SEQ
from engine.core.steps import Step, Stretch
from engine.core.storage import columns
from engine.core.trace import CHANCE_CODES, Record
from engine.interpreted import checkpoint
from engine.interpreted.simulator import Simulator
from engine.layers.good_links import GoodLinks
from engine.layers.truth import completed, structure
from engine.networks.steiner import packed
from engine.radios.propagation import TYPICAL_BYTES, Propagation
from engine.run.environment.environment import Environment, Model
from engine.run.records.deliveries import DeliveryLog, Publication
from engine.run.records.legitimacy import Legitimacy
from engine.run.records.untraced import unclear_messages

_SPARE_FRAMES = 1_000
"""So many frames that have arrived may stay in the delivery log, which saves searching for them after every step."""


@lru_cache(maxsize=256)
def _least_mw(radio: Propagation, ratio: float) -> float:
    """Return the lowest mean power with this delivery ratio. The search is slow, and each run of a sweep needs it."""
    return radio.least_power(ratio, TYPICAL_BYTES)


class Trees(NamedTuple):
    """For each node: its partition, its true root, and its distance to that root, as in `engine.layers.truth.Truth`."""

    part: list[int]
    root: list[int]
    dist: list[int]


class CommandWitness(Protocol):
    """The methods of `engine.run.simulation.witness.Witness` that commands call."""

    def is_full(self, number: int) -> bool: ...
    def publishing(self, number: int) -> None: ...
    def subscribing(self, v: int, topic: int, on: bool) -> None: ...
    def switching(self, v: int) -> AbstractContextManager[None]: ...
    def moving(self) -> AbstractContextManager[None]: ...
    def listening(self, change: Callable[[Simulator], object], sim: Simulator) -> None: ...


class Simulation(Environment):
    """An Environment that also tracks legitimacy and deliveries. Each engine has a subclass that reads its state."""

    compiled = False
    is_real = False
    """Whether the nodes are real processes, which cannot be copied."""
    witness: CommandWitness | None = None
    """Records the evidence for the causes of missed deliveries, if the run asks for them."""

    def __init__(self, model: Model, sim: Engine) -> None:
        super().__init__(model, sim)
        spec = model.spec
        # These state fields count overflows. `_tables` has the subset that marks a table as too small.
        self._counts = [(key, f.name, f.kind) for key, f in columns(spec) if isinstance(f.kind, Overflows)]
        self._tables = [(key, name, x.parameter) for key, name, x in self._counts if isinstance(x, TooSmall)]
        self.request_kinds = {m.name: sim.kinds[m.type] for m in spec.requests}
        self.legitimacy = Legitimacy(spec)
        # The delivery log follows the message kinds that carry a publication, and the field that names a copy's subscriber.
        carriers = {
            k
            for k, m in enumerate(spec.messages)
            if m.shape == "publication" and "publication" in m.type.__annotations__
        }
        only_for = {
            k: m.only_for for k, m in enumerate(spec.messages) if m.only_for in m.type.__annotations__
        }
        self.deliveries = DeliveryLog(carriers, all_carry=not unclear_messages(spec), only_for=only_for)
        self.last_send: dict[int, int] = {}  # node: publication
        self._kinds = {f"{key}.{f.name}": f.kind.name for key, f in columns(spec)}
        # On a shared medium, or with a quality threshold, the neighbourhood layer decides which links are good enough.
        # The layers above are then judged by the links in use, and the neighbourhood also by the good links.
        quality_in = getattr(self.par, spec.name_of(Role.QUALITY_IN), 0.0)
        measures_links = self.radio.shares_medium or quality_in > 0.0
        self.by_use = measures_links and "up" in spec.overlays.get("neighbourhood", {})
        least_mw = partial(_least_mw, self.radio) if isinstance(self.radio, Propagation) else None
        self.good = GoodLinks(quality_in, least_mw) if self.by_use else None
        self._used: list[list[int]] = []
        self.changes = 0  # of the network or the links in use, so far
        self._packed_links, self._packed_at = b"", (NONE, NONE)

    @property
    def is_crowded(self) -> bool:
        """Whether some node has more radio neighbours than it may use, so that the nodes may have to choose."""
        return bool(self.sim.st.env.crowded)

    def overlay(self, name: str, part: str) -> list[Any] | None:
        """Return the per-node state field that the protocol declares as `part` of the overlay `name`, or None."""
        path = self.spec.overlays.get(name, {}).get(part)
        if path is None:
            return None
        key, field = path.split(".")
        column: list[Any] = getattr(getattr(self.sim.st, key), field)
        return column

    def state(self) -> Any:
        """Return the nodes' state with Python numbers, read as `state.layer.field[v]`.

        It is valid until the run changes.
        """
        return self.sim.st

    @abstractmethod
    def receivers(self, v: int) -> list[int]:
        """Return the nodes that currently receive v's frames."""

    def wrong_at(self, v: int) -> dict[str, int]:
        """How many variables of each judged layer are wrong at node v right now."""
        self.truth()
        return self.legitimacy.at(self.state(), v, self.sim.alive[v])

    def wrong_entries(self, layer: Layer, v: int, c: int, entries: Sequence[int]) -> list[bool]:
        """Whether these entries of node v's routing table are wrong for channel c; to be called after `wrong_at`."""
        return self.legitimacy.entries(self.state(), layer, v, c, entries)

    def truth(self) -> Any:
        """Return the ground truth, such as the correct spanning tree, with which the nodes' variables are compared."""
        sim = self.sim
        return self.legitimacy.look(sim.st, sim.peers, self.counted_links(), sim.alive)

    def trees(self) -> Trees:
        """Return each node's partition, root and depth according to the ground truth."""
        truth = self.truth()
        return Trees(truth.part, truth.root, truth.dist)

    def counted_links(self) -> Sequence[Sequence[int]]:
        """Return the links from which the ground truth is computed: all working links, or those that the nodes choose."""
        if not (self.by_use or self.is_crowded):
            return self.sim.works
        used = self.links_in_use()
        # When the nodes choose other links, the ground truth must be computed again.
        if used is not self._used and used != self._used:
            self._used = used
            self.changes += 1
            self.legitimacy.network_changed()
        if self.good is not None and self.legitimacy.good_links is None:
            self.legitimacy.good_links = self.good_links(self.good)
        return self._used

    @abstractmethod
    def good_links(self, good: GoodLinks) -> Sequence[Sequence[int]]:
        """Return for each node and slot whether that direction of the link is good now."""

    def expect_links(self, good: GoodLinks | None) -> None:
        """Choose which links the neighbourhood's judge expects to be in use. With None, no unused link is an error."""
        self.good = good
        if self.by_use:
            self.world_changed()

    def relevant_links(self, v: int) -> Collection[Any]:
        """Where nodes select links, return only the links of node v that are good, and those that are in use."""
        working = super().relevant_links(v)
        if self.good is None or (up := self.overlay("neighbourhood", "up")) is None:
            return working
        good = self.good_links(self.good)
        slots = [
            (j, w, back)
            for j, w in enumerate(self.peers(v))
            if (v, w) in working
            for back, peer in enumerate(self.peers(w))
            if peer == v
        ]
        return [{w for j, w, back in slots if flags[v][j] and flags[w][back]} for flags in (good, up)]

    def judged_by_use(self) -> tuple[int, ...]:
        """Count the wrong variables like `judged`, but without the good links that are still unused."""
        good = self.good
        self.expect_links(None)
        wrong = self.judged()
        self.expect_links(good)
        self.judged()  # restores the nodes that are shown as wrong
        return wrong

    def ratios_changed(self) -> None:
        """Discard the ground truth if other links are good now, which most changes of a loss do not cause."""
        known = self.legitimacy.good_links
        if self.good is not None and (known is None or known != self.good_links(self.good)):
            self.world_changed()

    @abstractmethod
    def links_in_use(self) -> list[list[int]]:
        """Return for each node and slot whether the ground truth includes that link.

        With `by_use`, the link must work and both ends must use it. Otherwise `engine.layers.truth.completed` decides.
        """

    def part(self) -> list[int]:
        """Return each node's partition number, where 0 is the largest partition, and NONE for a failed node."""
        if not (self.by_use or self.is_crowded):
            return self.with_clients(self.truth().part)
        # The ground truth covers only the links that the nodes use, but partitions are defined by all working links.
        sim = self.sim
        return self.with_clients(structure(sim.peers, sim.works, sim.alive, root=NONE, most=sim.n).part)

    def is_client(self, v: int) -> bool:
        """Whether a node has no radio link, but a router that it is attached to."""
        return self.spec.has_far_messages and self.network.home[v] != v

    def with_clients(self, part: list[int]) -> list[int]:
        """Return the partition numbers `part` with each client assigned to the partition of its router."""
        if not self.spec.has_far_messages:
            return part
        return [part[router] if self.sim.alive[v] else NONE for v, router in enumerate(self.network.home)]

    def world_changed(self) -> None:
        """Count a change of the nodes or links, and discard the ground truth that was computed for the old network."""
        self.changes += 1
        self.legitimacy.network_changed()
        self.legitimacy.good_links = None

    def play(self, steps: Sequence[Step], until: float, budget: int | None = None) -> bool:
        """Simulate until time `until`, as `Engine.play` does. Return False if the `budget` of events ran out first."""
        return self.sim.play(steps, until, budget)

    def skip_to(self, until: float) -> bool:
        """Set the clock to `until` if it is certain that nothing happens by then, and return whether that was so."""
        return False

    def step(self) -> None:
        """Simulate the next event."""
        self.sim.step()

    @abstractmethod
    def watch(self, kinds: list[bool] | None, nodes: Collection[int] | None) -> None:
        """Trace at least the message `kinds` (None for none) and the `nodes` that `Run.watch` asks for.

        The delivery log needs publications in any case.
        """

    def log_deliveries(self, records: Iterable[Record]) -> None:
        """Update the delivery log from these new trace records. The compiled engine keeps its own log instead."""

    @property
    def takes_samples(self) -> bool:
        """Whether the engine takes the samples itself, so that simulating need not pause for the judges."""
        return False

    def taken(self) -> tuple[int, list[Stretch]] | None:
        """Return the number of regular samples so far and the samples since the last call, if the engine has taken any."""
        return None

    def lost_by_chance(self) -> int:
        """Count the frames that were lost at random so far."""
        dropped = self.sim.dropped
        return sum(dropped[reason] for reason in CHANCE_CODES)

    def judged(self) -> tuple[int, ...]:
        """Count the wrong variables of each judged layer now."""
        sim = self.sim
        self.changes += self.is_crowded  # groups may have settled
        return tuple(self.legitimacy.judge(sim.st, sim.peers, self.counted_links(), sim.alive))

    def publish(self, t: float, v: int, topic: int, data: str) -> None:
        """Log that node v publishes at time t, with the subscribers that it can reach and those that it cannot."""
        part, alive = self._part_in_range(), self.sim.alive
        subscribers, own = self.topics.matching(topic), part[v]
        others = subscribers - {v}
        expected = {w for w in others if part[w] == own and alive[w]} if own != NONE else set()
        entry = self.deliveries.published(
            t, v, topic, data, expected, others - expected, len(self.deliveries.all) + 1
        )
        entry.is_by_subscriber = v in subscribers
        if self.witness is not None:
            self.witness.publishing(entry.number)
        if entry.out_of_reach:
            entry.cut_off = frozenset(w for w in entry.out_of_reach if alive[w])
        self.deliveries.add_links(len(self.network.ids), self._links_in_range)

    def subscribe(self, v: int, topic: int, on: bool) -> None:
        if self.witness is not None:
            self.witness.subscribing(v, topic, on)
        super().subscribe(v, topic, on)

    def fail_node(self, v: int) -> None:
        with self.witness.switching(v) if self.witness else nullcontext():
            super().fail_node(v)

    def restore_node(self, v: int) -> None:
        with self.witness.switching(v) if self.witness else nullcontext():
            super().restore_node(v)

    def move(self) -> bool:
        with self.witness.moving() if self.witness else nullcontext():
            return super().move()

    def _part_in_range(self) -> list[int]:
        """Return `part` as if every client were in its router's range, because its deliveries remain expected."""
        part = self.part()
        if self.network.out_of_range:
            part = list(part)
            for v, router in self._distant_clients():
                part[v] = part[router]
        return part

    def _distant_clients(self) -> Iterator[tuple[int, int]]:
        """Yield each client that only the distance separates from its router, with that router."""
        alive = self.sim.alive
        for v in self.network.out_of_range:
            router = self.network.home[v]
            if alive[v] and alive[router] and self.cut.isdisjoint(((v, router), (router, v))):
                yield v, router

    def _links_in_range(self) -> bytes:
        """Return the links whose partitions `_part_in_range` gives. Equal links in a row are the same object."""
        if self._packed_at != (moment := (self.changes, self.network.epoch)):
            links, alive = [*self.working_links(), *self._distant_clients()], self.sim.alive
            if self.spec.has_far_messages:
                links += ((v, w) for v, w in enumerate(self.network.home) if v != w and alive[v] and alive[w])
            if (found := packed(links)) != self._packed_links:
                self._packed_links = found
            self._packed_at = moment
        return self._packed_links

    @abstractmethod
    def working_links(self) -> Iterable[tuple[int, int]]:
        """Return the radio links between working nodes that work in both directions, each once."""

    def delivery_log(self) -> DeliveryLog:
        """Return the up-to-date log of all publications. Call `list_sends` before reading their `sends`."""
        return self.deliveries

    def list_sends(self, publications: Sequence[Publication]) -> None:
        """Update the `sends` of these publications. Only the compiled engine needs this."""

    def receivers_of(self, publication: Publication) -> set[int]:
        """The publisher, and the nodes that have received a message with this publication."""
        return set(publication.hops)

    @abstractmethod
    def pending_messages(self, kinds: Collection[int]) -> list[Any]:
        """The messages of these kinds that are yet to be handled, in any order. Their lists may be left out."""

    @abstractmethod
    def entries_in_use(self, key: str, value: str) -> list[tuple[int, int]]:
        """Return the (value, key) pairs of two parallel fields `layer.field` at working nodes, unless the key is NONE."""

    def last_sent(self, v: int) -> Publication | None:
        """Return the publication that node v has transmitted most recently, with its list of transmissions, or None."""
        found = self.delivery_log().get(self.last_send.get(v, NONE))
        self.list_sends([found] if found else [])
        return found

    @abstractmethod
    def interpreted(self) -> InterpretedSimulation:
        """Return this simulation on the interpreted engine. Only one of the two may be advanced afterwards."""

    @abstractmethod
    def readable(self) -> Simulator:
        """An interpreted engine with the same pending events, only for reading them. Cheaper than `interpreted`."""

    @abstractmethod
    def checkpoint(self) -> dict[str, Any]:
        """Return the engine's complete state as plain data, which `restore` loads."""

    @abstractmethod
    def restore(self, saved: dict[str, Any]) -> None:
        """Load a checkpoint into this new simulation's engine."""

    def overflows(self) -> Counter[Overflows]:
        """How often the tables and rate limits of all nodes have overflowed, if they have."""
        found = Counter[Overflows]()
        for key, field, kind in self._counts:
            column = getattr(getattr(self.sim.st, key), field)
            found[kind] += int(column.sum() if hasattr(column, "sum") else sum(column))
        # The unary plus drops the counts of 0.
        return +found

    @property
    def has_tables(self) -> bool:
        """Whether the protocol has tables that can be too small."""
        return bool(self._tables)

    def too_small(self) -> ScenarioError | None:
        """Return the error for a table that has run out of room at some node, or None if no table has."""
        for key, field, parameter in self._tables:
            column = getattr(getattr(self.sim.st, key), field)
            # The field has a flag for each node, which the node sets when its table runs out of room.
            if 1 in column:
                node = self.network.ids[list(column).index(1)]
                problem = f"too small for all that node {node} has to know"
                size = getattr(self.par, parameter)
                return ScenarioError(f"protocol.params.{parameter}", size, f"more than {size}", problem)
        return None

    def link_bytes(self) -> bytes:
        """Return one status byte for each link (a, b).

        Bit 0: it works from a to b. Bit 1: it works from b to a. Bit 2: b accepts a. Bit 3: a accepts b.
        Bit 4: the link was removed, is currently absent from its trace, or its nodes are out of range. Between
        mobile nodes, an out-of-range link counts as working unless a command has failed it.
        The result is empty in mobile networks that reuse neighbour slots, because they have too many links to show.
        """
        if self.movement is not None and self.movement.slots is not None:
            return b""
        found, network = self.link_states(), self.network
        if self.nodes_meet or not (
            network.removed or network.removed_nodes or network.ratios or network.moved
        ):
            return found
        return bytes(
            byte if byte & 3 else byte | network.is_gone(*link) << 4
            for byte, link in zip(found, network.links, strict=True)
        )

    @abstractmethod
    def link_states(self) -> bytes:
        """Return `link_bytes` without marking the links that were removed or are absent from the trace."""

    def parent(self, v: int) -> int:
        """The node that v takes as its parent, or NONE."""
        return self.parents([v])[0]

    def parents(self, nodes: Sequence[int]) -> list[int]:
        """Return the node that each of these nodes takes as its parent, or NONE."""
        column, peers = self.overlay("tree", "parent"), self.sim.peers
        if column is None:
            return [NONE] * len(nodes)
        # A protocol stores the parent either as a node index or as a neighbour slot. A value out of range means no parent.
        if self._kinds[self.spec.overlays["tree"]["parent"]] == "node":
            return [column[v] if 0 <= column[v] < len(peers) else NONE for v in nodes]
        return [peers[v][column[v]] if 0 <= column[v] < len(peers[v]) else NONE for v in nodes]


class InterpretedSimulation(Simulation):
    """A simulation on the interpreted engine. `sim` is an existing engine to continue with, instead of a new one."""

    sim: Simulator

    def __init__(self, model: Model, sim: Simulator | None = None) -> None:
        super().__init__(model, sim or model.new_engine(Simulator))
        self.sim.names, self.sim.position_of = self.network.names, self.network.x_and_y
        self.sim.channel_names = self.topics.names
        self.sim.air_time_of, self.sim.radio_slot_s = self.radio.air_time_s, self.radio.slot_s
        # Of links: first node, its slot, second node, its slot.
        self._slots: list[tuple[int, int, int, int]] = []
        self._slots_epoch = 0
        self._up: list[list[int]] = []  # what the used links follow from
        self._works: list[list[bool]] = []
        self._alive: list[bool] = []
        self._most_frames = _SPARE_FRAMES
        if sim is None:
            self.power_on()

    def reshape(self, change: Callable[[Simulator], object]) -> None:
        """Apply `change` directly to the engine."""
        change(self.sim)

    def watch(self, kinds: list[bool] | None, nodes: Collection[int] | None) -> None:
        """Trace all messages if any `nodes` are watched, and otherwise the given `kinds` or only publications."""
        publications = [m.shape == "publication" for m in self.spec.messages]
        self.sim.traced = [True] * len(publications) if nodes else kinds or publications
        self.sim.traces_for_log = kinds is None and not nodes

    def receivers(self, v: int) -> list[int]:
        """Return the nodes that currently receive node v's frames."""
        return self.sim.receiver_nodes[v]

    def working_links(self) -> Iterable[tuple[int, int]]:
        sim = self.sim
        return [
            (v, w)
            for v, receivers in enumerate(sim.receivers)
            for w, back in receivers
            if v < w and sim.alive[v] and sim.works[w][back]
        ]

    def pending_messages(self, kinds: Collection[int]) -> list[Any]:
        """Return the unhandled messages of these kinds: in flight, in the event queue, delayed, or waiting in a radio.

        Events that a node's crash or a cancelled timer has made obsolete are left out.
        """
        sim = self.sim
        # In an event tuple, item 1 is the sequence number, 2 the node, 4 the message kind, and 5 the message.
        queued = (event for event in sim.event_queue if event[1] >= sim.crash_seq[event[2]])
        events = (e for e in chain(sim.frames_in_flight, queued) if e[5] is not None and e[4] in kinds)
        messages = [e[5] for e in events if not self.spec.nodes.is_cancelled(sim.st, e[2], e[5])]
        messages += [copy.message for copy in sim.delayed if copy.kind in kinds]
        if sim.radio is not None:
            messages += [m for m in sim.radio.messages if m is not None and sim.kinds[type(m)] in kinds]
        return messages

    def entries_in_use(self, key: str, value: str) -> list[tuple[int, int]]:
        """Return the (value, key) pairs of two parallel fields at working nodes, unless the key is NONE."""

        def in_use(keys: Any, values: Any) -> Iterator[tuple[int, int]]:
            """Yield (value, key) from two parallel nested lists, for each key that is not NONE."""
            if not isinstance(keys, list):
                yield from [(values, keys)] if keys != NONE else []
            elif keys.count(NONE) < len(keys):
                for pair in zip(keys, values, strict=True):
                    if pair[0] != NONE:
                        yield from in_use(*pair)

        rows = zip(self.sim.alive, *attrgetter(key, value)(self.sim.st), strict=True)
        return [entry for alive, keys, values in rows if alive for entry in in_use(keys, values)]

    def link_states(self) -> bytes:
        """Return a status byte for each link; see `Simulation.link_bytes`."""
        sim, network = self.sim, self.network
        if self._slots_epoch != network.epoch:
            # For each link (a, b), cache a's neighbour slot j for b, and b's slot i for a, until the network changes.
            peers = sim.peers
            self._slots = [
                (a, bisect_left(peers[a], b), b, bisect_left(peers[b], a)) for a, b in network.links
            ]
            self._slots_epoch = network.epoch
        alive, works = sim.alive, sim.works
        if self.nodes_meet:
            # Between mobile nodes, a link counts as working unless a command has cut it.
            works = [[(v, w) not in self.cut for w in row] for v, row in enumerate(sim.peers)]
        up = self.overlay("neighbourhood", "up")
        if up is None:
            up = works  # without a neighbourhood every link is used
        # Bits 0 and 1: each direction works. Bits 2 and 3: each end uses the link.
        states = bytes(
            (alive[a] and alive[b]) * (works[a][j] | works[b][i] << 1)
            | (up[b][i] & 1) << 2
            | (up[a][j] & 1) << 3
            for a, j, b, i in self._slots
        )
        if not self.nodes_meet:
            return states
        # Bit 4: the mobile nodes are out of each other's range.
        slots_in_range = [frozenset(row) for row in sim.in_reach]
        return bytes(
            byte | (j not in slots_in_range[a]) << 4
            for byte, (a, j, _, _) in zip(states, self._slots, strict=True)
        )

    def interpreted(self) -> InterpretedSimulation:
        """Return this simulation itself, because it already runs on the interpreted engine."""
        return self

    def readable(self) -> Simulator:
        """Return the engine itself, whose pending events can be read directly."""
        return self.sim

    def checkpoint(self) -> dict[str, Any]:
        return checkpoint.save(self.sim)

    def restore(self, saved: dict[str, Any]) -> None:
        checkpoint.load(self.sim, saved)

    def skip_to(self, until: float) -> bool:
        sim = self.sim
        if self.is_real or sim.frames_in_flight or sim.pending_receivers is not None or sim.trace:
            return False
        if (near := sim.event_queue.near) and near[0][0] <= until:
            return False
        self.spec.nodes.scope.synchronise()  # as in `Simulator.run`
        sim.now = max(sim.now, float(until))
        return True

    def log_deliveries(self, records: Iterable[Record]) -> None:
        """Feed new trace records into the delivery log, and note the publication that each node has sent last."""
        log = self.deliveries
        log.feed_all(records, self.sim.delivered_hops, self.last_send)
        self.sim.delivered_hops.clear()
        log.add_transmissions(self.sim.new_transmissions)
        self.sim.new_transmissions.clear()
        # The log needs a frame only until it has arrived. Which frames of real processes are under way is unknown.
        if len(log.frames) > self._most_frames and not self.is_real:
            log.keep_frames(pending := self._pending_numbers())
            self._most_frames = 2 * len(pending) + _SPARE_FRAMES

    def _pending_numbers(self) -> set[int]:
        """Return the sequence numbers of the queued events, and of the frames in flight, delayed or held by a radio."""
        sim = self.sim
        # Item 1 of an event or a delayed copy is its sequence number.
        numbers = {event[1] for event in (*sim.event_queue, *sim.frames_in_flight, *sim.delayed)}
        return numbers if sim.radio is None else numbers | {frame[M_SEQ] for frame in sim.radio.frames}

    def good_links(self, good: GoodLinks) -> Sequence[Sequence[int]]:
        sim = self.sim
        return good.of_rows(
            sim.works, sim.loss if sim.lossy else None, sim.radio.mean_mw if sim.radio else ()
        )

    def links_in_use(self) -> list[list[int]]:
        """Return for each node and slot whether the ground truth includes that link, cached while nothing changes."""
        sim, up = self.sim, self.overlay("neighbourhood", "up") or []
        if up == self._up and sim.works == self._works and sim.alive == self._alive:
            return self._used
        self._up, self._works = [row[:] for row in up], [row[:] for row in sim.works]
        self._alive = sim.alive[:]
        if not self.by_use:
            # Nodes have a limit on their links. Start from the links in use, and add further links within that limit.
            most = getattr(self.par, self.spec.name_of(Role.MOST_NEIGHBOURS))
            return completed(sim.peers, sim.works, sim.alive, up, most)
        # A link counts if it works, and if both the node and its neighbour w use it.
        return [
            [
                bool(works and is_used and up[w][back_slot])
                for works, is_used, w, back_slot in zip(*row, strict=True)
            ]
            for row in zip(sim.works, up, sim.peers, sim.reverse_slots, strict=True)
        ]
