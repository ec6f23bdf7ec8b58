"""A scenario on stage: the simulator, its live network, and the books kept from outside."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from engine.commands.losses import Burst, link_loss, set_losses
from engine.core import checkpoint
from engine.core.declare import NONE, Layer, ProtocolSpec, Role, TooSmall, fields
from engine.core.errors import ScenarioError
from engine.core.medium import Medium
from engine.core.reach import SlotChange
from engine.core.simulator import Simulator
from engine.core.storage import columns
from engine.core.trace import SEND, Record
from engine.layers.truth import structure
from engine.radios.radio import Radio
from engine.run.deliveries import DeliveryLog, Publication
from engine.run.inputs import Inputs
from engine.run.legitimacy import Legitimacy
from engine.run.live_network import LiveNetwork
from engine.run.memory import check_memory
from engine.run.topics import Channels

if TYPE_CHECKING:
    from engine.run.movement import Movement


class Trees(NamedTuple):
    """Per node: its connected part, its root and the hops to it, as in `engine.layers.truth.Truth`."""

    part: list[int]
    root: list[int]
    dist: list[int]


class Simulation:
    """What commands act on and readers look at. `sim`: an engine to go on with, instead of a new one."""

    compiled = False

    def __init__(
        self,
        spec: ProtocolSpec,
        network: LiveNetwork,
        par: Any,
        *,
        root: int,
        channels: int,
        seed: int,
        radio: Radio,
        topics: Channels,
        movement: Movement | None = None,
        measured: Mapping[tuple[int, int], float] | None = None,
        sim: Any = None,
    ) -> None:
        self.spec, self.network, self.seed = spec, network, seed
        self.par, self.radio, self.movement = par, radio, movement
        self.nodes_meet = movement is not None and not movement.of_clients
        """Whether nodes with a radio move, so that any two may come into each other's reach."""
        self.sim = sim or self._simulator(
            spec,
            self._peers(),
            par,
            root=root,
            channels=channels,
            seed=seed,
            delay_s=radio.constant_delay_s or 0.0,
            loss=radio.loss,
            tries=radio.tries,
            medium=self.medium(),
            home=network.home,
            content=topics.tables,
        )
        self.base_loss = radio.loss
        # What links lose by themselves; like the next, from one node to another.
        self.measured = measured or {}
        self.link_loss: dict[tuple[int, int], float] = {}  # where a command set it
        self.bursts: dict[int, Burst] = {}  # by the event that began it
        self.cut: set[tuple[int, int]] = set()  # directed links that a command failed
        self.topics = topics
        self._tables = [
            (key, f.name, f.kind.parameter) for key, f in columns(spec) if isinstance(f.kind, TooSmall)
        ]
        self.legitimacy = Legitimacy(spec)
        carriers = {
            k
            for k, m in enumerate(spec.messages)
            if m.shape == "publication" and "publication" in m.type.__annotations__
        }
        self.deliveries = DeliveryLog(carriers)
        self.last_send: dict[int, int] = {}  # node: publication
        self.corrupted: set[int] = set()  # by a fault, and still wrong
        # Of links: first node, its slot, second node, its slot.
        self._slots: list[tuple[int, int, int, int]] = []
        self._slots_epoch = 0
        self.inputs = Inputs(spec)
        self._kinds = {
            f"{layer.key}.{f.name}": f.kind.name for layer in spec.layers for f in fields(layer.state)
        }
        # Which links are good enough, by a real radio or by their quality, is the neighbourhood's to say: the layers above
        # are judged by those.
        weighed = radio.shares_medium or getattr(par, spec.name_of(Role.QUALITY_IN), 0.0) > 0.0
        self.by_use = weighed and "up" in spec.overlays.get("neighbourhood", {})
        self._used: list[list[bool]] = []
        self._up: list[list[int]] = []  # what the used links follow from
        self._works: list[list[bool]] = []
        self.changes = 0  # of the network or the links in use, so far
        if sim is None:
            self._power_on()

    def _power_on(self) -> None:
        self.sync_inputs(range(self.sim.n))
        if self.measured:
            set_losses(self)
        if self.nodes_meet:
            self._hear()

    def _simulator(self, *args: Any, **given: Any) -> Any:
        """The engine that plays it."""
        return Simulator(*args, **given)

    def _peers(self) -> list[list[int]]:
        """Per node: the neighbour at each of its slots at the start."""
        if self.movement is None or self.movement.slots is None:
            return self.network.peers()
        found: list[list[int]] = self.movement.slots.peers.tolist()
        return found

    def medium(self) -> Medium | None:
        """What frames travel through now; None: straight to whoever is linked, all in the same time."""
        if self.radio.constant_delay_s is not None:
            return None
        if self.nodes_meet:  # nobody hears anybody until the first `_hear`
            silent = [(w, 0.0) for w in range(len(self.network.ids))]
            gain = [silent[:v] + silent[v + 1 :] for v in range(len(silent))]
            return self.radio.medium(self.seed, [[]], [(0.0, 0.0, 0.0)])._replace(gain=gain)
        return self.radio.medium(self.seed, self.network.peers(), self.network.positions())

    def update_signals(self) -> None:
        """Nodes or links are new, or elsewhere."""
        if (medium := self.medium()) is not None:
            self.sim.update_signals(medium)
        if self.nodes_meet:
            self.update_reach()

    def move(self) -> None:
        """Nodes that move go on by a step, unless they were stopped."""
        assert self.movement is not None
        if self.movement.stands:
            return
        self.movement.steps += 1
        self.movement.put(self.network)
        if not self.nodes_meet:
            for v, router in self.movement.new_routers(self.network, self.sim.alive):
                self.network.set_home(v, router)
                self.hand_over(v, router)
            if not self.spec.has_far_messages:  # these clients have a radio
                self.update_signals()
            return
        self._hear()
        self.inputs.fill_places(self.sim.st, self.network, self.sim.peers)

    def hand_over(self, v: int, router: int) -> None:
        """The network has client v at another router: tell the engine. A client with a radio has a link to it alone."""
        if self.spec.has_far_messages:
            self.sim.attach(v, router)
        else:
            self.network.moved.add(v)
            self.connect(v, [router] if self.network.link(v, router) is None else [])
            self.refresh_links([(v, w) for w in self.sim.peers[v]])
        self.sync_inputs([v])

    def update_reach(self) -> None:
        """Nodes are new, or links have failed or been restored where nodes move: determine who hears whom."""
        assert self.movement is not None
        self.movement.fail_links(self.cut, len(self.network.ids))
        self._hear()

    def _hear(self) -> None:
        """Nodes have moved: determine who hears whom."""
        assert self.movement is not None
        reach = self.movement.reach(self.network)
        if reach.changes:
            self._change_slots(reach.changes)
        self.sim.set_reach(reach)
        self.world_changed()

    def _change_slots(self, changes: Sequence[SlotChange]) -> None:
        """Slots are for other neighbours now."""
        self.sim.change_slots(changes)
        if self.link_loss or self.bursts:
            self.sim.set_link_losses({(v, w): link_loss(self, v, w) for v, _, w, _ in changes})
        self.sync_inputs(sorted({change.node for change in changes}))

    def sync_inputs(self, nodes: Iterable[int]) -> None:
        """Tell the layers of these nodes what they know from outside, such as whom the radio can reach."""
        self.inputs.fill(self.sim.st, self.network, self.sim.peers, nodes)

    def overlay(self, name: str, part: str) -> list[Any] | None:
        """The column that is drawn as this part of an overlay; None if the protocol has no such thing."""
        path = self.spec.overlays.get(name, {}).get(part)
        if path is None:
            return None
        key, field = path.split(".")
        column: list[Any] = getattr(getattr(self.sim.st, key), field)
        return column

    def state(self) -> Any:
        """The state for readers, in Python's own numbers: `state.layer.field[v]`. Valid until anything happens."""
        return self.sim.st

    def receivers(self, v: int) -> list[int]:
        """Who receives v's frames."""
        found: list[int] = self.sim.receiver_nodes[v]
        return found

    def wrong_at(self, v: int) -> dict[str, int]:
        """How many variables of each judged layer are wrong at node v right now."""
        self.truth()
        return self.legitimacy.at(self.state(), v, self.sim.alive[v])

    def wrong_entries(self, layer: Layer, v: int, c: int, entries: Sequence[int]) -> list[bool]:
        """Whether these entries of node v's routing table are wrong for channel c; to be called after `wrong_at`."""
        return self.legitimacy.entries(self.state(), layer, v, c, entries)

    def truth(self) -> Any:
        """The legitimate structure right now."""
        sim = self.sim
        return self.legitimacy.look(sim.st, sim.peers, self._counted(), sim.alive)

    def trees(self) -> Trees:
        """The part of `truth` that a report needs."""
        truth = self.truth()
        return Trees(truth.part, truth.root, truth.dist)

    def _counted(self) -> list[list[bool]]:
        """The links that the truth is about: those that work, or those of them that both ends use."""
        sim = self.sim
        if not self.by_use:
            works: list[list[bool]] = sim.works
            return works
        up = self.overlay("neighbourhood", "up") or []
        if up == self._up and sim.works == self._works:
            return self._used
        self._up, self._works = [row[:] for row in up], [row[:] for row in sim.works]
        used = [
            [bool(x and a and up[w][i]) for x, a, w, i in zip(*row, strict=True)]
            for row in zip(sim.works, up, sim.peers, sim.reverse_slots, strict=True)
        ]
        if used != self._used:
            self._used = used
            self.world_changed()
        return used

    def part(self) -> list[int]:
        """Per node: its connected part, 0 the largest; NONE if it failed."""
        if not self.by_use:
            return self.with_clients(self.truth().part)
        sim = self.sim
        return self.with_clients(structure(sim.peers, sim.works, sim.alive, root=NONE, most=sim.n).part)

    def is_client(self, v: int) -> bool:
        """Whether a node has no radio link, but a router that it is attached to."""
        return self.spec.has_far_messages and self.network.home[v] != v

    def with_clients(self, part: list[int]) -> list[int]:
        """Per node its part, clients in that of their router."""
        if not self.spec.has_far_messages:
            return part
        return [part[router] if self.sim.alive[v] else NONE for v, router in enumerate(self.network.home)]

    def world_changed(self) -> None:
        """A node or link failed, came back or is new."""
        self.changes += 1
        self.legitimacy.network_changed()

    def run(self, until: float, budget: int | None = None) -> bool:
        """Play to `until`; False if the budget ran out."""
        done: bool = self.sim.run(until, budget)
        return done

    def step(self) -> None:
        """Play the next event."""
        self.sim.step()

    def watch(self, kinds: list[bool] | None, nodes: Collection[int] | None) -> None:
        """Trace at least what `Run.watch` asks for; `kinds`: None for nothing. The delivery log needs publications."""
        publications = [m.shape == "publication" for m in self.spec.messages]
        self.sim.traced = [True] * len(publications) if nodes else kinds or publications

    def log_deliveries(self, records: Iterable[Record]) -> None:
        """Note what these new records tell about publications."""
        deliveries = self.deliveries
        for record in records:
            deliveries.feed(record)
            if record[0] == SEND and record[6] in deliveries.kinds and deliveries.get(record[7].publication):
                self.last_send[record[4]] = record[7].publication

    def next_sample(self, due: float) -> float:
        """When playing must stop for the judge: when a sample is due, or never if they are taken on the way."""
        return due

    def taken(self) -> list[tuple[float, tuple[int, ...], list[int]]]:
        """Samples that were taken on the way since the last call: time, wrong variables, messages sent by then."""
        return []

    def judged(self) -> tuple[int, ...]:
        """The wrong variables of each judged layer right now."""
        sim = self.sim
        return tuple(self.legitimacy.judge(sim.st, sim.peers, self._counted(), sim.alive))

    def expect(self, v: int, channel: int, data: str | None, number: int) -> None:
        """Publication `number` is about to be published by v: note the subscribers, and who of them can get it now."""
        part, alive = self.part(), self.sim.alive
        subscribers = self.topics.matching(channel) - {v}
        expected = {w for w in subscribers if alive[w] and part[w] == part[v] != NONE}
        self.deliveries.published(self.sim.now, v, channel, data, expected, subscribers - expected, number)

    def reshape(self, change: Callable[[Simulator], object]) -> None:
        """Change the interpreted engine's own data."""
        change(self.sim)

    def delivery_log(self) -> DeliveryLog:
        """What has become of every publication so far. Call `list_sends` before reading `sends`."""
        return self.deliveries

    def list_sends(self, publications: Sequence[Publication]) -> None:
        """Bring the `sends` of these publications up to date. Only the compiled engine does not by itself."""

    def last_sent(self, v: int) -> Publication | None:
        """The publication that node v has sent last, with its `sends`."""
        found = self.delivery_log().get(self.last_send.get(v, NONE))
        self.list_sends([found] if found else [])
        return found

    def digest(self) -> str:
        """Hash over every record so far, 16 hexadecimal digits."""
        found: str = self.sim.digest.hex()
        return found

    def interpreted(self) -> Simulation:
        """The same on the interpreted engine. Only one of the two may play on."""
        return self

    def checkpoint(self) -> dict[str, Any]:
        """The state of the engine."""
        return checkpoint.save(self.sim)

    def restore(self, saved: dict[str, Any]) -> None:
        """Bring a new engine to a checkpoint."""
        checkpoint.load(self.sim, saved)

    def check_memory(self, degrees: list[int], path: str) -> None:
        """Refuse a network whose nodes have so many neighbours if its state needs too much memory. Raises ScenarioError."""
        check_memory(self.spec, degrees, self.sim.st.env.channels, self.par, path)

    def check_records(self) -> None:
        """Refuse one more subscription than nodes have room for. Raises ScenarioError."""
        name = self.spec.name_of(Role.RECORDS)
        if name and self.topics.subscriptions >= getattr(self.par, name):
            allowed = "a larger number, or 0 for as many as the scenario has"
            problem = "too many subscriptions at once"
            raise ScenarioError(f"protocol.params.{name}", getattr(self.par, name), allowed, problem)

    def set_parameter(self, name: str, value: int) -> None:
        """Change a parameter that only rules read: neither a period nor the size of a table."""
        self.par = self.par._replace(**{name: value})
        self.sim.set_parameter(name, value)

    @property
    def has_tables(self) -> bool:
        """Whether the protocol has tables that can be too small."""
        return bool(self._tables)

    def too_small(self) -> ScenarioError | None:
        """The error for a table that had no room for something; None: there was room for everything."""
        for key, field, parameter in self._tables:
            column = getattr(getattr(self.sim.st, key), field)
            if 1 in column:
                node = self.network.ids[list(column).index(1)]
                problem = f"too small for all that node {node} has to know"
                size = getattr(self.par, parameter)
                return ScenarioError(f"protocol.params.{parameter}", size, f"more than {size}", problem)
        return None

    def possible_neighbours(self, v: int) -> list[int]:
        """The nodes that v has links with because of where they are, now or, if nodes move, at some time."""
        if self.nodes_meet:
            return [w for w in range(len(self.network.ids)) if w != v]
        return self.network.within_range(v)

    def connect(self, v: int, others: Iterable[int]) -> None:
        """Add links from a node to others that it has none with."""
        losses = {w: link_loss(self, v, w) for w in others}
        if not losses:
            return
        for w in losses:
            self.network.add_link(v, w)
        self.reshape(lambda sim: sim.add_links(v, losses))
        self.sync_inputs((v, *losses))
        self.world_changed()

    def refresh_links(self, links: Iterable[tuple[int, int]]) -> None:
        """Set whether these links work, each way, and who hears whom."""
        if self.nodes_meet:
            self.update_reach()
            return
        sim, changed = self.sim, set[int]()
        for a, b in links:
            near = self.network.can_link(a, b)
            for v, w in ((a, b), (b, a)):
                sim.works[v][bisect_left(sim.peers[v], w)] = near and (v, w) not in self.cut
                changed.add(v)
        for v in changed:
            sim.update_receivers(v)
        self.world_changed()

    def link_bytes(self) -> bytes:
        """A byte a link, bits: 0 works onwards, 1 works back, 2 second accepts first, 3 first accepts second.

        Bit 4: the link was removed; or nodes move, and its ends are out of each other's reach. Such a link works unless a
        command failed it.
        Where slots change hands there are no bytes: nobody looks at so many links.
        """
        if self.movement is not None and self.movement.slots is not None:
            return b""
        found, network = self.link_states(), self.network
        if self.nodes_meet or not (network.removed or network.removed_nodes):
            return found
        return bytes(
            byte | network.is_removed(link) << 4 for byte, link in zip(found, network.links, strict=True)
        )

    def link_states(self) -> bytes:
        """The same without regard to what was removed."""
        sim, network = self.sim, self.network
        if self._slots_epoch != network.epoch:
            peers = sim.peers
            self._slots = [
                (a, bisect_left(peers[a], b), b, bisect_left(peers[b], a)) for a, b in network.links
            ]
            self._slots_epoch = network.epoch
        alive, works = sim.alive, sim.works
        if self.nodes_meet:
            works = [[(v, w) not in self.cut for w in row] for v, row in enumerate(sim.peers)]
        up = self.overlay("neighbourhood", "up")
        if up is None:
            up = works  # without a neighbourhood every link is used
        found = bytes(
            (alive[a] and alive[b]) * (works[a][j] | works[b][i] << 1)
            | (up[b][i] & 1) << 2
            | (up[a][j] & 1) << 3
            for a, j, b, i in self._slots
        )
        if not self.nodes_meet:
            return found
        near = [frozenset(row) for row in sim.in_reach]
        return bytes(
            byte | (j not in near[a]) << 4 for byte, (a, j, _, _) in zip(found, self._slots, strict=True)
        )

    def parent(self, v: int) -> int:
        """The node that v takes as its parent, or NONE."""
        return self.parents([v])[0]

    def parents(self, nodes: Sequence[int]) -> list[int]:
        """The same for several nodes."""
        column, peers = self.overlay("tree", "parent"), self.sim.peers
        if column is None:
            return [NONE] * len(nodes)
        if self._kinds[self.spec.overlays["tree"]["parent"]] == "node":
            return [column[v] if 0 <= column[v] < len(peers) else NONE for v in nodes]
        return [peers[v][column[v]] if 0 <= column[v] < len(peers[v]) else NONE for v in nodes]
