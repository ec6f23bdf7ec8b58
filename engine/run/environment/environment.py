"""Applies commands to the environment of a run's nodes: links, losses, movement and applications."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from engine.commands.world import Burst, Pair, directions
from engine.core.declare import Env, ProtocolSpec, Role
from engine.core.engine import Engine
from engine.core.errors import ScenarioError
from engine.core.medium.medium import Medium
from engine.core.message_copy import IN_ORDER, WITHIN_LAYER
from engine.core.rng import Stream
from engine.interpreted import scheduling
from engine.interpreted.simulator import Simulator
from engine.layers.application import Subscribe
from engine.layers.leaving import Leave
from engine.layers.routing import RouteTableDue
from engine.layers.subscriptions import Subscribed
from engine.radios.radio import Radio
from engine.run.environment.chosen_nodes import given_sets
from engine.run.environment.inputs import Inputs, knows_places
from engine.run.environment.interventions import Interventions
from engine.run.environment.live_network import LiveNetwork
from engine.run.environment.losses import Losses
from engine.run.environment.topics import Channels
from engine.run.memory import check_memory

if TYPE_CHECKING:
    from engine.run.environment.movement import Movement  # which needs numpy

E = TypeVar("E", bound=Engine)

_LOSS_DIGITS = 6
_NO_LOSS = 5e-7
"""The highest loss that is rounded to 0."""


class Model(NamedTuple):
    """Everything that is needed to create a simulation on either engine. `measured` is the measured loss of each link."""

    spec: ProtocolSpec
    network: LiveNetwork
    par: Any
    root: int
    channels: int
    seed: int
    radio: Radio
    topics: Channels
    movement: "Movement | None"  # noqa: UP037 (the import needs numpy)
    measured: Mapping[Pair, float]

    @property
    def nodes_meet(self) -> bool:
        """Whether nodes with a radio are mobile, so that any two nodes may come into each other's range."""
        return self.movement is not None and not self.movement.of_clients

    def medium(self) -> Medium | None:
        """Return the radio medium for the current positions, or None if all links have the same constant delay."""
        if self.radio.constant_delay_s is not None:
            return None
        if self.nodes_meet:  # nobody hears anybody until the first `_hear`
            # Mobile nodes start with a gain of 0 to every other node, in a medium that is built for one dummy node.
            silent = [(w, 0.0) for w in range(len(self.network.ids))]
            gain = [silent[:v] + silent[v + 1 :] for v in range(len(silent))]
            medium = self.radio.medium(self.seed, [[]], [(0.0, 0.0, 0.0)])._replace(gain=gain)
        elif (own := self.network.own) is not None:
            gains = own.gain(self.network.ids, self.network.positions())
            medium = self.radio.medium(self.seed, [[]], [(0.0, 0.0, 0.0)])._replace(gain=gains)
        else:
            peers, away = self.network.peers(), self.network.out_of_range
            if away:  # a client that is out of range disturbs no router either
                peers = [[w for w in row if away.isdisjoint((v, w))] for v, row in enumerate(peers)]
            medium = self.radio.medium(self.seed, peers, self.network.positions())
        if self.spec.own_backoff and not medium.mac.standard:
            return medium._replace(radio=medium.radio._replace(jitter_s=0.0))
        return medium

    def new_engine(self, engine: Callable[..., E]) -> E:
        """Create an engine of the given class, with every node in its power-on state."""
        slots = None if self.movement is None else self.movement.slots
        return engine(
            self.spec,
            self.network.peers() if slots is None else slots.peers.tolist(),
            self.par,
            root=self.root,
            channels=self.channels,
            seed=self.seed,
            delay_s=self.radio.constant_delay_s or 0.0,
            loss=self.radio.loss,
            tries=self.radio.tries,
            medium=self.medium(),
            home=self.network.home,
            content=self.topics.tables,
        )


class Environment(ABC):
    """The operations that commands use. Each updates both the live network and the engine; `Simulation` adds measuring."""

    def __init__(self, model: Model, sim: Engine) -> None:
        self.model, self.sim = model, sim
        self.spec, self.network, self.par, self.seed = model.spec, model.network, model.par, model.seed
        self.radio, self.topics, self.movement = model.radio, model.topics, model.movement
        self.nodes_meet = model.nodes_meet
        self.inputs = Inputs(model.spec)
        self.losses = Losses(model.radio.loss, model.measured, ratios=model.network.ratios)
        self.cut: set[Pair] = set()  # directed links that a command failed
        self.corrupted: set[int] = set()  # by a fault, and still wrong
        self.interventions = Interventions()

    def power_on(self) -> None:
        """Give a new engine its inputs, link losses and radio reach, and start the broadcasts of routing tables."""
        self.sync_inputs(range(self.sim.n))
        if self.losses.measured:
            self.losses.apply(self.sim, self.network.links)
        if self.network.ratios:
            self._apply_ratios(self.network.ratios)
        if self.nodes_meet:
            self._hear()
        elif self.movement is not None and self.movement.steps == 0:
            self._start_clients(self.movement.nodes)
        self._start_route_tables(range(self.sim.n))

    def _start_clients(self, clients: Sequence[int]) -> None:
        """Break the links of the mobile clients whose paths begin out of range, or at another router."""
        if moved := self.network.moved.intersection(clients):
            self.refresh_links([(v, w) for v in moved for w in self.sim.peers[v]])
        if self._update_ranges(clients):
            self.update_signals()

    def _start_route_tables(self, nodes: Iterable[int]) -> None:
        """Make the routers among these newly started nodes broadcast their routing tables, if the protocol does that."""
        if self.spec.has_routing and self.par.route_table_s > 0.0:
            for v in nodes:
                if self.network.home[v] == v:
                    self.sim.inject(v, RouteTableDue(1))

    @abstractmethod
    def reshape(self, change: Callable[[Simulator], object]) -> None:
        """Apply `change`, a function that needs the interpreted engine, to this simulation's engine."""

    @abstractmethod
    def world_changed(self) -> None:
        """Record that a node or link has failed, recovered or been added, so that the ground truth is computed again."""

    def ratios_changed(self) -> None:  # noqa: B027
        """Record that losses or signals have changed, and with them the delivery ratios of links."""

    # --- queries for commands

    @property
    def env(self) -> Env:
        """The facts about the run, such as the number of nodes, on which the value ranges of variables depend."""
        env: Env = self.sim.st.env
        return env

    def peers(self, v: int) -> Sequence[int]:
        """The neighbour at each slot of node v."""
        return self.sim.peers[v]

    def ignore_request(self) -> None:
        """Count a request to a node that has failed."""
        self.interventions.ignored_requests += 1

    def is_alive(self, v: int) -> bool:
        """Whether node v is switched on."""
        return self.sim.alive[v]

    def is_working(self, node_id: str) -> bool:
        """Whether the node with this id is switched on."""
        return self.is_alive(self.network.index(node_id))

    @property
    def is_halted(self) -> bool:
        """Whether a command has stopped the mobile nodes."""
        return self.movement is not None and self.movement.stands

    def link_state(self, link: Sequence[str] | None) -> object:
        """Return what decides whether messages cross the link between these ids, or with None, any link."""
        if link:
            a, b = map(self.network.index, link)
            return self._working_losses([(a, b)])
        if not self.nodes_meet:
            return self._working_losses(self.network.links)
        # Mobile nodes have too many links to compare, so the settings are compared instead.
        losses, is_alive = self.losses, self.is_alive
        bursts = sum(
            losses.bursts.count_above(_NO_LOSS, target)
            for target in losses.bursts.targets
            if not isinstance(target, int) or is_alive(target)
        )
        cut = sum(is_alive(v) and is_alive(w) for v, w in self.cut)
        by_link = {way: round(loss, _LOSS_DIGITS) for way, loss in losses.by_link.items()}
        return cut, round(losses.base, _LOSS_DIGITS), by_link, bursts

    def _working_losses(self, links: Iterable[Pair]) -> dict[Pair, float]:
        """Return the loss rate of each direction of these links that works. Mobile nodes count as being in range."""
        network, is_alive = self.network, self.is_alive
        return {
            way: round(self.losses.of(*way), _LOSS_DIGITS)
            for a, b in links
            if is_alive(a) and is_alive(b)
            if self.nodes_meet or (network.link(a, b) is not None and network.can_link(a, b))
            for way in directions((a, b), oneway=False)
            if way not in self.cut and not network.is_silent(*way)
        }

    def placement(self, v: int) -> object:
        """Return what moving node v may change: its router, its links, and its position if the protocol reads it."""
        network = self.network
        position = network.position(v) if knows_places(self.spec) else None
        return position, network.home[v], set(network.out_of_range), self.relevant_links(v)

    def relevant_links(self, v: int) -> Collection[Any]:
        """Return the links of node v that matter to the judges."""
        return self._working_losses([(v, w) for w in self.peers(v)])

    def is_down_by_trace_alone(self, ways: set[Pair]) -> bool:
        """Return whether a link is down only because the recorded link trace says so, and not because of a command.

        `ways` are the link's directions, as (sender, receiver) pairs.
        """
        return self.cut.isdisjoint(ways) and any(self.network.is_silent(*way) for way in ways)

    def serves(self, v: int) -> bool:
        """Return whether node v may publish and subscribe. In an overlay protocol, only the overlay's peers may."""
        return not self.inputs.only_peers or self.network.is_peer(v)

    def check_room(self, path: str, linked: Sequence[int] = (), *, joins: bool = False) -> None:
        """Raise ScenarioError if there is no room for one more link at each node in `linked`, or for a new node."""
        # Work out the number of links at each node after the change. With `joins`, a further node is linked to `linked`.
        degrees = list(map(len, self.sim.peers))
        for v in linked:
            degrees[v] += 1
        if joins:
            if self.movement is not None:
                self.movement.check_newcomer(len(degrees), path)
            degrees.append(len(linked))
        check_memory(self.spec, degrees, self.env.channels, self.par, path)

    def check_records(self) -> None:
        """Raise ScenarioError if the nodes' subscription tables have no room for one more subscription."""
        name = self.spec.name_of(Role.RECORDS)
        if name and self.topics.subscriptions >= getattr(self.par, name):
            allowed = "a larger number, or 0 for as many as the scenario has"
            title = next(p.title for p in self.spec.all_params() if p.name == name)
            problem = f"the subscriptions exceed the limit “{title}”"
            raise ScenarioError(f"protocol.params.{name}", getattr(self.par, name), allowed, problem)

    # --- nodes

    def fail_node(self, v: int) -> None:
        """Switch node v off, unless it is already off."""
        if self.sim.alive[v]:
            self.sim.set_alive(v, False)
            self.sim.clear_queue(v)
            self.world_changed()

    def leave(self, v: int) -> None:
        """Tell node v that it will be switched off, if its protocol has a rule for that."""
        if Leave in self.spec.message_types:
            self.sim.inject(v, Leave(v))

    def restore_node(self, v: int) -> None:
        """Switch node v on in its power-on state, unless it is already on."""
        if not self.sim.alive[v]:
            self.sim.reset_node(v)
            if Subscribed in self.spec.message_types:  # a layer has lost what it knew of the subscriptions
                # A real process ignores these while it is off, and gets its subscriptions when it starts.
                for channel in sorted(c for c, nodes in self.topics.subscribers.items() if v in nodes):
                    self.sim.inject(v, Subscribe(channel))
            self.sim.set_alive(v, True)
            self._start_route_tables([v])
            self.world_changed()

    def add_node(self, node_id: str, x: float, y: float, z: float, links: Sequence[int]) -> None:
        """Add a node with links to the nodes in `links`, or to all nodes in its range if `links` is empty."""
        v = self.network.add_node(node_id, x, y, z)
        for name, nodes in given_sets(self.spec, self.network).items():
            self.set_parameter(name, nodes)
        self.reshape(Simulator.add_node)
        self.sync_inputs([v])
        self.inputs.fill_wants(self.sim.st, self.topics, [v], of=range(v))
        self.connect(v, links or self.possible_neighbours(v))
        self._update_one_way(v)
        self.update_signals()
        self._start_route_tables([v])
        self.world_changed()

    def remove_node(self, v: int) -> None:
        """Remove node v and its links permanently."""
        self.fail_node(v)
        self.network.remove_node(v)
        if not self.nodes_meet:
            self.refresh_links([(v, w) for w in self.sim.peers[v]])

    def corrupt(self, stream: Stream, nodes: list[int], **which: Any) -> None:
        """Set state variables of these nodes to random values from `stream`, and mark the nodes as corrupted.

        `which` selects the variables; it is passed on to `engine.core.storage.corrupt`.
        """
        self.sim.corrupt(stream, nodes, **which)
        self.corrupted.update(nodes)

    def subscribe(self, v: int, topic: int, on: bool) -> None:
        """Record that node v's application subscribes to a topic, or else unsubscribes. A step tells the node."""
        self.topics.subscribe(v, topic, on)
        self.inputs.fill_wants(self.sim.st, self.topics, range(self.sim.n), of=[v])

    def sync_inputs(self, nodes: Iterable[int]) -> None:
        """Write the current values of the layers' inputs, such as the radio neighbours, into the state of these nodes."""
        self.inputs.fill(self.sim.st, self.network, self.sim.peers, nodes)

    def set_parameter(self, name: str, value: Any) -> None:
        """Change a protocol parameter during the run. It must be neither a period nor the size of a table."""
        self.par = self.par._replace(**{name: value})
        self.sim.set_parameter(name, value)

    # --- links

    def fail_links(self, links: Sequence[Pair], *, oneway: bool = False) -> None:
        """Cut these links; with `oneway` only from the first node to the second."""
        self.cut.update(*(directions(link, oneway) for link in links))
        self.refresh_links(links)

    def restore_link(self, link: Pair, *, oneway: bool = False) -> None:
        """Undo `fail_links` for one link."""
        self.cut -= directions(link, oneway)
        self.refresh_links([link])

    def restore_all_links(self) -> None:
        """Restore all links that commands have cut."""
        failed = {(min(pair), max(pair)) for pair in self.cut}
        self.cut.clear()
        self.refresh_links(failed)

    def add_link(self, a: int, b: int) -> None:
        """Link two nodes at any distance."""
        self.network.set_cable(a, b, there=True)
        if self.network.link(a, b) is None:
            self.connect(a, [b])
        self.restore_link((a, b))
        self.update_signals()

    def remove_link(self, a: int, b: int) -> None:
        """Remove a link permanently."""
        self.network.set_cable(a, b, there=False)
        self.refresh_links([(a, b)])

    def connect(self, v: int, others: Iterable[int]) -> None:
        """Add links from node v to `others`, which must not be linked to v yet."""
        losses = {w: self.losses.of(v, w) for w in others}
        if not losses:
            return
        for w in losses:
            self.network.add_link(v, w)
        self.reshape(lambda sim: sim.add_links(v, losses))
        self.sync_inputs((v, *losses))
        self.world_changed()

    def refresh_links(self, links: Iterable[Pair]) -> None:
        """Recompute whether each direction of these links works, and update the engine."""
        if self.nodes_meet:
            # With mobile radios, the links follow from the positions, and are recomputed all at once.
            self.update_reach()
            return
        works: dict[Pair, bool] = {}
        for a, b in links:
            can_link = self.network.can_link(a, b)
            for direction in ((a, b), (b, a)):
                works[direction] = (
                    can_link and direction not in self.cut and not self.network.is_silent(*direction)
                )
        self.sim.set_links(works)
        self.world_changed()

    def set_ratios(self, ratios: Mapping[Pair, float]) -> None:
        """Apply the trace's new delivery ratios to these directed links. Failures and losses from commands remain."""
        self.network.set_ratios(ratios)
        self._apply_ratios(ratios)

    def _update_one_way(self, v: int) -> None:
        """Silence the direction that is too weak on each link of node v, which has joined or moved."""
        network, ratios = self.network, {}
        for w in self.sim.peers[v] if network.own is not None else ():
            there, back = network.qualities(v, w)
            # A link that works in neither direction is out of range, which `can_link` handles.
            for way, is_silent in (((v, w), back > there == 0), ((w, v), there > back == 0)):
                if is_silent != network.is_silent(*way):
                    ratios[way] = float(not is_silent)
        if ratios:
            self.set_ratios(ratios)

    def _apply_ratios(self, ways: Collection[Pair]) -> None:
        """Update the loss rate and the state of these directed links in the engine, from their delivery ratios."""
        self.sim.set_link_losses({way: self.losses.of(*way) for way in ways})
        self.refresh_links(ways)

    # --- messages

    def set_loss(self, share: float, links: Iterable[Pair] | None = None) -> None:
        """Set the loss of these directed links, or of all."""
        if links is None:
            self.losses.base, self.losses.by_link = share, {}
        else:
            self.losses.by_link |= dict.fromkeys(links, share)
        self._apply_losses()

    def begin_burst(self, key: int, burst: Burst) -> None:
        """Start a loss burst, which lasts until `end_burst` is called with the same key."""
        self.losses.bursts.begin(key, burst)
        self._apply_losses()

    def end_burst(self, key: int) -> None:
        """End the loss burst that `begin_burst` started with this key."""
        self.losses.bursts.end(key)
        self._apply_losses()

    def _apply_losses(self) -> None:
        """Give the engine the current loss of every link."""
        self.losses.apply(self.sim, self.network.links)
        self.ratios_changed()

    def corrupt_messages(self, stream: Stream, share: float) -> None:
        """Give this share of the messages in flight random fields."""

        def change(sim: Simulator) -> None:
            self.interventions.corrupted_messages += sim.corrupt_messages(stream, share)

        self.reshape(change)

    def inject(self, v: int, m: Any, sender: int) -> None:
        """Hand message m to node v as if its neighbour `sender` had sent it, unless v has no slot for that neighbour."""
        if sender in self.sim.peers[v]:  # else they have been apart for so long that v has no slot for it
            self.sim.inject(v, m, self.sim.peers[v].index(sender))

    # --- the schedule

    def reschedule(self, index: int, hop: Pair, message: str, nth: int, shift_s: float) -> None:
        """Shift the arrival of the `nth` oldest `message` in flight on `hop` by `shift_s`, but not to before now.

        If there is no such message, command `index` is recorded as having no effect.
        """

        def change(sim: Simulator) -> None:
            """Move the selected message's arrival time in the interpreted engine, and release the message if it is due."""
            copy = scheduling.nth_in_flight(sim, *hop, message, nth)
            if copy is None:
                self.interventions.without_effect.append(index)
                return
            self.interventions.moved.append((sim.now, copy.seq, hop[1]))
            due = max(sim.now, copy.due + shift_s)
            scheduling.reschedule(sim, copy, due)
            if due == sim.now:
                self._release(sim)

        self.reshape(change)

    @property
    def next_release(self) -> float | None:
        """When the next delayed message is due; None: there is none."""
        delayed = self.sim.delayed
        return delayed[0].due if delayed else None

    def release(self) -> None:
        """Let the delayed message that is due now arrive with the next call of `run`."""
        self.reshape(self._release)

    def _release(self, sim: Simulator) -> None:
        """Release the delayed message that is due, and record whether it arrives out of order."""
        self.interventions.released_s = sim.now
        disorder = scheduling.release(sim)
        if disorder != IN_ORDER:
            self.interventions.reordered_s = sim.now
        if disorder == WITHIN_LAYER:
            self.interventions.layer_reordered_s = sim.now

    def set_timer(self, v: int, timer: int, in_s: float) -> None:
        """Let a periodic timer of node v fire next in so many seconds."""
        self.reshape(lambda sim: scheduling.set_timer(sim, v, timer, sim.now + in_s))
        self.interventions.timers.setdefault(self.network.ids[v], {})[str(timer)] = self.sim.now + in_s

    def has_reordered(self, since: float = 0.0) -> bool:
        """Whether scheduling commands have changed the order of a layer's messages on a link, at this time or later.

        Any long delay lets the beacons of a lower layer pass, but that only makes the message late.
        """
        latest = self.interventions.layer_reordered_s
        is_overtaken = any(copy.overtaken == WITHIN_LAYER for copy in self.sim.delayed)
        return is_overtaken or (latest is not None and latest >= since)

    # --- movement

    def move_node(self, v: int, x: float, y: float) -> None:
        """Move node v to (x, y), and update the links that depend on positions."""
        self.network.move(v, x, y)
        self.connect(v, [w for w in self.possible_neighbours(v) if self.network.link(v, w) is None])
        self._update_one_way(v)
        self._update_ranges(
            w for w, router in enumerate(self.network.home) if w != router and v in (w, router)
        )
        self.refresh_links([(v, w) for w in self.sim.peers[v]])
        self.update_signals()

    def attach(self, v: int, router: int) -> None:
        """Attach client v to another router."""
        self.network.attach(v, router)
        self.hand_over(v, router)
        self._update_ranges([v])
        self.update_signals()

    def set_standing(self, stands: bool) -> None:
        """Pause all mobile nodes if `stands` is true, and let them continue otherwise."""
        assert self.movement is not None
        self.movement.stands = stands

    def move(self) -> bool:
        """Advance the mobile nodes by one step and update their links, unless movement is paused.

        Return whether any node has moved.
        """
        assert self.movement is not None
        if self.movement.stands:
            return False
        self.movement.steps += 1
        has_moved = self.movement.put(self.network)
        if not self.nodes_meet:
            # Only clients move, so each client is handed over to its nearest router.
            for v, router in self.movement.new_routers(self.network, self.sim.alive):
                self.network.set_home(v, router)
                self.hand_over(v, router)
            self._update_ranges(self.movement.nodes)
            if not self.spec.has_far_messages:  # these clients have a radio
                self.update_signals()
            return has_moved
        # Nodes with a radio move, so recompute who hears whom, and tell the nodes their positions.
        self._hear()
        self.inputs.fill_places(self.sim.st, self.network, self.sim.peers)
        return has_moved

    def hand_over(self, v: int, router: int) -> None:
        """Tell the engine that client v is now attached to `router`.

        A client with a radio is linked only to that router.
        """
        if self.spec.has_far_messages:
            # The engine routes this protocol's messages itself, so the client has no radio link to update.
            self.sim.attach(v, router)
        else:
            self.network.moved.add(v)
            self.connect(v, [router] if self.network.link(v, router) is None else [])
            self.refresh_links([(v, w) for w in self.sim.peers[v]])
        self.sync_inputs([v])

    def _update_ranges(self, clients: Iterable[int]) -> bool:
        """Break or restore the link of each of these clients by its distance. Return whether any link has changed."""
        network, has_radio = self.network, not self.spec.has_far_messages
        away = network.out_of_range
        changed = [v for v in clients if network.is_out_of_range(v, has_radio=has_radio) != (v in away)]
        if changed:
            away.symmetric_difference_update(changed)
            for v in changed:
                self.sim.set_out_of_range(v, v in away)
            self.refresh_links([(v, w) for v in changed for w in self.sim.peers[v]])
        return bool(changed)

    def possible_neighbours(self, v: int) -> list[int]:
        """Return the nodes that v needs links to: the nodes in range, or all nodes if nodes with a radio are mobile."""
        if self.nodes_meet:
            return [w for w in range(len(self.network.ids)) if w != v]
        return self.network.within_range(v)

    def update_signals(self) -> None:
        """Recompute the radio's signal strengths and reach after nodes or links were added or moved."""
        if (medium := self.model.medium()) is not None:
            self.sim.update_signals(medium)
            self.ratios_changed()
        if self.nodes_meet:
            self.update_reach()

    def update_reach(self) -> None:
        """Recompute which mobile nodes hear each other, after nodes were added or links failed or recovered."""
        assert self.movement is not None
        self.movement.fail_links(self.cut, len(self.network.ids))
        self._hear()

    def _hear(self) -> None:
        """Compute from the current positions which nodes hear each other, and update the engine and its neighbour slots."""
        assert self.movement is not None
        reach = self.movement.reach(self.network)
        # Large networks reassign neighbour slots. A reassigned slot needs the loss rate and the inputs of its new link.
        if changes := reach.changes:
            self.sim.change_slots(changes)
            if self.losses.by_link or self.losses.bursts:
                self.sim.set_link_losses({(v, w): self.losses.of(v, w) for v, _, w, _ in changes})
            self.sync_inputs(sorted({change.node for change in changes}))
        self.sim.set_reach(reach)
        self.world_changed()
