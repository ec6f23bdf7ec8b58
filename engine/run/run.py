"""A run of a scenario: play it, give it commands, take snapshots of it.

    run = Run(load_scenario(text))
    run.advance(scenario.duration_s)
    run_report(run)

A run follows from its document: the events by (time, place in the document), and the seed. A live command is appended to
the document with the present time, so every click replays exactly.
"""

from __future__ import annotations

import marshal
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial
from importlib.util import find_spec
from itertools import combinations
from math import ceil, inf
from typing import TYPE_CHECKING, Any

from engine import ENGINE_VERSION
from engine.commands.command import Command
from engine.commands.publish import Publish
from engine.commands.registry import AnyCommand
from engine.commands.request import Request
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core.declare import NONE, ProtocolSpec, Role
from engine.core.deprecation import renamed_argument
from engine.core.errors import OutsideSubset, PluginError, ScenarioError
from engine.core.simulator import JITTER
from engine.core.trace import COMMAND, Record
from engine.documents.limits import MAX_NODES
from engine.networks.network import Network, central_node
from engine.registry import as_tuple, digest_of, parameters, protocol, warnings
from engine.run import snapshot, views
from engine.run.chosen_nodes import ChosenNodes
from engine.run.deliveries import Publication
from engine.run.deprecated import DeprecatedMembers
from engine.run.depth_limit import first_limit, links_vary, next_limit
from engine.run.inputs import knows_places
from engine.run.live_network import LiveNetwork
from engine.run.memory import check_memory, parts_of
from engine.run.plugin_mistakes import blames_plugin
from engine.run.recoveries import Recoveries
from engine.run.simulation import Simulation
from engine.run.sizes import MORE_RECORDS as MORE_RECORDS
from engine.run.sizes import ScenarioDemand, Sizes
from engine.run.topics import Channels, ChannelsAndContents, Contents
from engine.run.tree_setup import TreeSetup
from engine.scenario.migrations import migration_warnings
from engine.scenario.scenario import Scenario, as_document, load_event, load_scenario
from engine.scenario.schedule import Schedule, check_events
from engine.scenario.warnings import document_warnings

if TYPE_CHECKING:
    from engine.run.movement import Movement

NODES_PER_SAMPLE = 400  # larger networks are judged less often than the radio's `sample_s`, in proportion
RAREST_SAMPLES = 50  # times `sample_s`; else the largest networks would not be judged for minutes
CHECK_S = 1.0  # between two checks of tables and depth: fixed times, whatever the engine, judges and slices
WORTH_COMPILING = 300_000  # events; below this the interpreted engine has ended before the code is loaded
LARGE_NODES = 2_000  # with more, the interpreted engine does not keep up with the clock for long
HAS_NUMBA = find_spec("numba") is not None  # else there is no compiled engine, as in a browser
BRIEF = 4_000  # records between two calls of `drain`: see `watch`
CHANNELS = 8  # room for them, where the protocol has no parameter for that


class Run(DeprecatedMembers):
    """One run of a scenario.

    trace: which messages `drain` returns: none, publications, or all. The digest covers all messages in any case.
    engine: interpreted, compiled (many times faster), auto or live. The last two mean compiled, if the protocol
    can be compiled: auto for a run that is long enough to be worth loading the code, live for one that `is_large`.
    compiling: called with the protocol's title before its code is compiled, which takes some seconds, once a machine.
    drawn: whether nodes without a position get one; not needed for runs that nobody looks at, unless nodes know theirs.
    judged: whether wrong variables are counted. Without that, which can save most of the time, `layers` is empty.
    saved: a snapshot to go on from, as plain data or as `kept` wrote it. It determines the engine.

    Raises ScenarioError for a document that cannot be played, and OutsideSubset for a protocol that `compiled` cannot play.
    """

    @blames_plugin
    def __init__(
        self,
        scenario: Scenario,
        *,
        trace: str = "publications",
        engine: str = "interpreted",
        compiling: Callable[[str], None] | None = None,
        drawn: bool = True,
        judged: bool = True,
        saved: dict[str, Any] | bytes | None = None,
    ) -> None:
        state = None if saved is None else _unpacked(saved)
        if state is not None:
            engine = "compiled" if state["simulation"]["compiled"] else "interpreted"
        self.scenario = scenario
        network, values, subscriptions = checked(scenario, drawn=drawn)
        self.protocol = spec = protocol(scenario.protocol.name)
        ways = scenario.mobility.ways(network, scenario.seed)
        self.root = NONE
        root, depth = spec.name_of(Role.ROOT), spec.name_of(Role.MAX_DEPTH)
        if root and values.get(spec.name_of(Role.LEADER)) != "smallest":
            self.root = network.index_by_id[values[root]] if values[root] else central_node(network)
        self._automatic_depth = depth if values.get(depth) == 0 else ""  # the name of the parameter
        if self._automatic_depth:
            most = values.get(spec.name_of(Role.MOST_NEIGHBOURS), network.n)
            values[depth] = (state or {}).get("depth_limit") or first_limit(network, self.root, most, ways)
        self._room = values.get(spec.name_of(Role.CHANNELS), CHANNELS if spec.services else 0)
        self.params = values
        self._reported_quality = dict(zip(network.links, network.quality or (), strict=False))
        self._measured = scenario.radio.link_losses(network)
        quality = scenario.radio.link_quality(scenario.seed)
        movement, start = None, network
        if scenario.mobility.moves:
            from engine.run.movement import Movement  # and numpy, only for those who move

            movement = Movement(
                ways, network, scenario.radio, scenario.seed, has_brokers="brokers" in spec.overlays
            )
            if not movement.of_clients:
                start = replace(network, links=tuple(combinations(range(network.n), 2)), quality=None)
        if state is None:
            self.network = LiveNetwork.of(start, quality)
        else:
            self.network = snapshot.network(state["simulation"], quality)
        self.network.chosen = {
            p.name: ChosenNodes(p.name, values[p.name], scenario, network, self.network.ids)
            for p in spec.all_params()
            if p.chooses_nodes
        }
        self._step_s = inf if movement is None else movement.step_s
        self._steps = 0 if state is None else state["steps"]  # of the grid on which nodes move, so far
        if movement is not None:
            if state is not None:
                steps, stands = state["walked"]
                movement.go_on(steps, stands, state["simulation"]["sim"]["peers"])
            movement.put(self.network)
        more = min(ceil(network.n / NODES_PER_SAMPLE), RAREST_SAMPLES)
        self.sample_s = scenario.radio.sample_s * more if judged else inf
        self.schedule = Schedule(scenario, network)
        count = partial(_most_subscriptions, spec, values, network)
        demand = ScenarioDemand(scenario, network, values, self.schedule.planned, count)
        demand.subscriptions = subscriptions
        self.sizes = Sizes(spec, scenario.protocol.params, demand)
        self.params |= self.sizes.automatic
        timers = [self.params[name] for layer in spec.layers for name in layer.every.values()]
        # About how many events a virtual second has: each timer makes a node send to all its neighbours.
        self.events_per_s = sum(1.0 / s for s in timers) * (len(self.network.ids) + 2 * len(network.links))
        self.simulation = self._simulate(engine, compiling, movement)
        self.layers = self.simulation.legitimacy.layers if judged else []
        _check_channels(scenario, spec, self._room)
        self._setup = None
        if any(layer.waits_for_tree for layer in spec.layers):
            self._setup = TreeSetup(self.simulation, network, self.round_s + scenario.radio.slow_hop_s)
        # Checks interrupt the engine, so those of the depth begin when the links in use can change.
        needed = self.simulation.has_tables or (self._automatic_depth and links_vary(self.simulation))
        self._next_check = CHECK_S if needed else inf
        self._ticks = 0  # samples due so far on the regular grid
        self.samples: list[tuple[float, tuple[int, ...]]] = []
        self.since: list[float | None] = [None] * len(self.layers)
        self.recoveries = Recoveries(len(self.layers), len(spec.messages))
        self.applied: list[int] = []  # commands that have taken effect, in order: see `event`
        self._records: list[Record] = []
        if state is not None:
            self._load(state)
        self.watch(trace)

    def _simulate(
        self, engine: str, compiling: Callable[[str], None] | None, movement: Movement | None
    ) -> Simulation:
        """The simulation on the chosen engine."""
        spec, par = self.protocol, as_tuple(self.protocol, self.params)
        reused = None if movement is None else movement.slots
        degrees = list(map(len, self.network.peers() if reused is None else reused.peers))
        planned, medium = self.schedule.planned, self.scenario.radio.constant_delay_s is None

        def check(*, compiled: bool) -> None:
            parts = parts_of([*planned, *self.scenario.events], compiled=compiled, medium=medium)
            check_memory(spec, degrees, self._room, par, "topology", parts)

        simulate = partial(
            Simulation,
            spec,
            self.network,
            par,
            root=self.root,
            channels=self._room,
            seed=self.scenario.seed,
            radio=self.scenario.radio,
            topics=_topics(spec, self.scenario, planned),
            movement=movement,
            measured={} if movement is not None and not movement.of_clients else self._measured,
        )
        is_long = self.events_per_s * self.scenario.duration_s > WORTH_COMPILING or len(degrees) > MAX_NODES
        pays = (engine == "auto" and is_long) or (engine == "live" and self.is_large)
        if engine == "compiled" or (pays and spec.compiled and HAS_NUMBA):
            check(compiled=True)
            # Importing numba takes half a second, so only runs that need it do.
            from engine.run.compiled_simulation import CompiledSimulation

            try:
                return CompiledSimulation(
                    *simulate.args, **simulate.keywords, sample_s=self.sample_s, compiling=compiling
                )
            except OutsideSubset:
                if engine == "compiled":
                    raise
        check(compiled=False)
        return simulate()

    # --- what it is

    @property
    def engine(self) -> str:
        """Which engine plays it: interpreted or compiled."""
        return "compiled" if self.simulation.compiled else "interpreted"

    @property
    def is_large(self) -> bool:
        """Whether the network is so large that even a run that is watched is better played by the compiled engine.

        Not where nodes move or messages go to far nodes: then its arrays grow with the square of the nodes.
        """
        in_pairs = self.scenario.mobility.moves or self.protocol.has_far_messages
        return len(self.network.ids) > LARGE_NODES and not in_pairs

    @property
    def now(self) -> float:
        """Virtual seconds."""
        now: float = self.simulation.sim.now
        return now

    @property
    def events(self) -> int:
        """Engine events played: timers, arrivals, drops, commands to nodes."""
        events: int = self.simulation.sim.events
        return events

    @property
    def digest(self) -> str:
        """Hash over every record so far, 16 hexadecimal digits."""
        return self.simulation.digest()

    @property
    def channels(self) -> list[str]:
        """Channel names by number."""
        return self.simulation.topics.names

    @property
    def publications(self) -> list[Publication]:
        """All publications, the first first."""
        return self.simulation.delivery_log().all

    @property
    def counts(self) -> dict[str, int]:
        """Messages sent, by name; a broadcast counts once."""
        named = zip(self.protocol.messages, self.simulation.sim.counts, strict=True)
        return {m.name: count for m, count in named if m.shape != "local"}

    @property
    def travel(self) -> dict[str, dict[str, int]]:
        """Messages by name in three parts: of the overlay, from router to router, and between clients and their routers."""
        sim = self.simulation.sim
        rows = zip(self.protocol.messages, sim.counts, sim.travel, strict=True)
        return {
            m.name: {"overlay": sent, "underlay": sent - routed + hops, "access": access}
            for m, sent, (routed, hops, access) in rows
            if m.shape != "local"
        }

    # --- time

    @blames_plugin
    def advance(self, until: float, budget: int | None = None) -> bool:
        """Play to virtual time `until`; False if about `budget` engine events were played before that.

        It never stops within a moment: at the same time a run is always in the same state.
        Raises ScenarioError when a command cannot take effect; the run then stays right before it. The same for a table
        that was too small: the run stays at the next whole second, command or end of the scenario.
        """
        sim, end, last_check = self.simulation.sim, until, self._last_check()
        while True:
            due = self.schedule.due
            grid = self.simulation.next_sample((self._ticks + 1) * self.sample_s)
            step = (self._steps + 1) * self._step_s
            check = self._next_check
            stop = min(until, grid, step, check, last_check, until if due is None else due)
            before = sim.events
            done = self.simulation.run(stop, budget)
            self._collect()
            if not done:
                until, budget = self.now, None  # the rest of this moment, its sample and commands too
                continue
            if budget is not None:
                budget = max(1, budget - (sim.events - before))
            if grid <= stop:  # before the commands of this moment, as it was before they were given
                self._ticks += 1
                self._sample()
            elif step <= stop:
                self._steps += 1
                self.simulation.move()
            elif check <= stop:
                self._check_tables()
                self._follow_depth()
                self._follow_setup()
                self._next_check += CHECK_S
            elif due is not None and due <= stop:
                self._check_tables()
                index, event = self.schedule.peek()
                event.check_state(self.simulation, f"events[{index}]" if index >= 0 else event.do)
                self._apply(*self.schedule.pop())
            elif last_check <= stop:
                self._check_tables()
                last_check = inf
            elif stop >= until:
                return until >= end

    def _last_check(self) -> float:
        """The end of the scenario, if tables are still to be checked there."""
        end = self.scenario.duration_s
        return end if self.simulation.has_tables and self.now <= end else inf

    def _follow_depth(self) -> None:
        """Raise an automatic limit on the depth that the tree has outgrown."""
        name = self._automatic_depth
        if name and (limit := next_limit(self.simulation, self.params[name])) != self.params[name]:
            self.params[name] = limit
            self.simulation.set_parameter(name, limit)

    def _follow_setup(self) -> None:
        if self._setup is not None:
            self._setup.release_if_ready(self.simulation)

    def _check_tables(self) -> None:
        """Raises ScenarioError when a table was too small, unless a memory fault may have filled it."""
        error = self.simulation.too_small()
        if error is not None and not any(self.event(k)[1].corrupts for k in self.applied):
            raise error

    @blames_plugin
    def step_event(self) -> bool:
        """Play one engine event, after any command, sample and check that is due before it; False if none is left.

        The compiled engine plays a broadcast with all its receivers.
        """
        t = self.simulation.sim.next_time()
        if t is None:
            return False
        while (due := self.schedule.due) is not None and due < t:
            self.advance(due)
        while (grid := min((self._ticks + 1) * self.sample_s, (self._steps + 1) * self._step_s)) < t:
            self.advance(grid)
        while (check := self._next_check) < t:
            self.advance(check)
        if (check := self._last_check()) < t:
            self.advance(check)
        self.simulation.step()
        self._collect()
        return True

    @property
    def round_s(self) -> float:
        """The length of a round in seconds: every timer of every live node fires at least once.

        Timers of layers that serve applications, such as leases, do not count, unless there are no others.
        """
        layers, par = self.protocol.layers, self.simulation.sim.st.par
        asked = {m.type for m in self.protocol.messages if m.shape == "local"}
        below = [x for x in layers if not asked & x.on.keys() and x.every] or layers
        longest = max((float(getattr(par, name)) for x in below for name in x.every.values()), default=1.0)
        return (1 + JITTER) * longest

    def _apply(self, index: int, event: Command) -> None:
        self._follow_setup()
        event.apply(self.simulation, index)
        self.simulation.sim.record((COMMAND, self.now, index))
        self.applied.append(index)
        if self._automatic_depth and not isinstance(event, Request):
            self._next_check = (self.now // CHECK_S + 1) * CHECK_S
        if event.disturbs:
            self.recoveries.fault(self.now, event.do, self.simulation.sim.counts)
        self.simulation.run(self.now)  # what the command started at this very moment
        self._collect()
        if self.sample_s < inf:
            self._sample()

    def command(self, document: dict[str, Any]) -> int:
        """Check a command, let it take effect now, append it to the document; its index there.

        Raises ScenarioError; the run is then as before.
        """
        return self.take(load_event({**document, "t": self.now}))

    @blames_plugin
    def take(self, command: AnyCommand) -> int:
        """The same with a command whose `t` is now."""
        index = len(self.scenario.events)
        self.advance(self.now)  # what is left of this moment comes first, also when the document is replayed
        self._check_tables()
        event = self.schedule.named(index, command, "event")
        event.check_network(self.schedule.registry, "event")
        event.check_protocol(self.protocol, "event")
        event.check_state(self.simulation, "event")
        event.check_live(self.simulation, "event")
        grown = self.sized_document().with_event(event)
        if event.edits_network:
            self._check_later_events(grown, event)
        try:
            # Also those that the rest of the document will need.
            _check_channels(grown, self.protocol, self._room)
            self.schedule.take(index, event)
            self._apply(index, event)
        except PluginError:
            raise
        except ScenarioError as error:
            path = error.path.replace(f"events[{index}]", "event", 1)
            raise ScenarioError(path, error.value, error.allowed, error.problem) from None
        self.scenario = grown
        self.sizes.demand = self.sizes.demand.after(grown)
        return index

    def _check_later_events(self, grown: Scenario, event: Command) -> None:
        """Refuse a command after which the rest of the document could not be played, and so not be opened again."""
        last_s = max(later.t for later in grown.events)
        if last_s <= self.now:
            return
        try:
            check_events(grown, self.schedule.registry.network)
        except ScenarioError as error:
            allowed = f"the same after {last_s:g} s, or in a scenario without {error.path.split('.')[0]}"
            problem = "a later event of this scenario would no longer be possible"
            raise ScenarioError("event.do", event.do, allowed, problem) from None

    def sized_document(self) -> Scenario:
        """The document with the sizes of this run's tables, which else would follow from its events."""
        return self.sizes.written_into(self.scenario)

    def event(self, index: int) -> tuple[int | None, Command]:
        """A command by its index: the event of the document that it belongs to (None: the workload), and itself.

        Those of the document are their own; -1 - k is the k-th that was written out of the workload, a storm or a burst.
        """
        if index >= 0:
            return index, self.scenario.events[index]
        written = self.schedule.written[-1 - index]
        return written.of, written.event

    def last_fault_s(self, until: float) -> float:
        """When the document's last fault up to `until` happens; 0: it has none. Nothing is played."""
        schedule, last = Schedule(self.scenario, self.schedule.registry.network), 0.0
        while schedule.due is not None and schedule.due <= until:
            _, event = schedule.pop()
            last = event.t if event.disturbs else last
        return last

    # --- the judge

    def _sample(self) -> None:
        self._note(self.now, self.simulation.judged(), self.simulation.sim.counts)
        bits = self.simulation.legitimacy.bits
        self.simulation.corrupted = {v for v in self.simulation.corrupted if bits[v]}

    def _note(self, t: float, wrong: tuple[int, ...], counts: list[int]) -> None:
        self.samples.append((t, wrong))
        self.recoveries.note(t, wrong, counts)
        for k, count in enumerate(wrong):
            if count:
                self.since[k] = None
            elif self.since[k] is None:
                self.since[k] = t

    # --- records

    def watch(self, trace: str, nodes: Collection[int] | None = None) -> None:
        """Choose whose records `drain` hands out from now on: none, publications, all, or comma-separated message names.

        `nodes`: all records of these, but only a brief trace of the others. The compiled engine then leaves out what has
        reached those, and after `BRIEF` records all but publications, until the next `drain`.
        """
        self._keep, self._watched = trace, nodes
        self._trace(trace)

    def _trace(self, trace: str) -> None:
        messages = self.protocol.messages
        names = {m.name for m in messages} if trace == "all" else set(trace.split(","))
        kinds = [m.shape == "publication" or m.name in names for m in messages]
        self.simulation.watch(None if trace == "none" else kinds, self._watched)

    def _collect(self) -> None:
        """Take the new records: the delivery books read them first."""
        for t, wrong, counts in self.simulation.taken():
            self._ticks += 1
            self._note(t, wrong, counts)
        sim = self.simulation.sim
        if not sim.trace:
            return
        self.simulation.log_deliveries(sim.trace)
        if self._keep != "none":
            self._records += sim.trace
        sim.trace.clear()
        if self.simulation.compiled and self._watched is not None and len(self._records) > BRIEF:
            self._trace("publications")

    def drain(self) -> list[Record]:
        """The records since the last call, in order (see engine.core.trace)."""
        records, self._records = self._records, []
        if len(records) > BRIEF:
            self._trace(self._keep)
        return records

    # --- looking

    def link_quality(self) -> list[tuple[float, float]]:
        """Per link the share of frames that get through in silence, there and back (0…1, 0: not known); empty: of none."""
        network, known, quality = self.network, self._reported_quality, self.network.link_quality
        if self.scenario.mobility.moves:
            return []
        if quality is None:
            return [known.get(link, (0.0, 0.0)) for link in network.links] if known else []
        return [
            known[link]
            if link in known and network.moved.isdisjoint(link)
            else (quality(network.position(link[0]), network.position(link[1])),) * 2
            for link in network.links
        ]

    def warnings(self) -> list[str]:
        """What the document and its parameters do to this network as it is now that one might not expect: in words."""
        of_network = views.warnings(self.simulation, fixed_depth=not self._automatic_depth)
        removed = migration_warnings(self.protocol.name, self.scenario.protocol.params)
        of_document = removed + document_warnings(self.scenario, self.protocol, self.now)
        return of_document + warnings(self.protocol, self.params) + self.sizes.warnings() + of_network

    # --- keeping

    def snapshot(self) -> dict[str, Any]:
        """The whole run as plain data; `resume` goes on from it exactly."""
        copied: dict[str, Any] = marshal.loads(self._written(self.simulation.interpreted()))
        return copied

    def kept(self) -> bytes:
        """The same as `marshal` bytes, for this process only: quicker to make, and far smaller in memory.

        A large run goes on from it on the engine that it has now, any other on the interpreted one.
        """
        return self._written(self.simulation if self.is_large else self.simulation.interpreted())

    def _written(self, simulation: Simulation) -> bytes:
        movement = self.simulation.movement
        state = {
            "engine": ENGINE_VERSION,
            **({"plugin": self.protocol.origin.digest} if self.protocol.origin else {}),
            "scenario": as_document(self.scenario),
            "simulation": snapshot.save(simulation),
            "ticks": self._ticks,
            "steps": self._steps,
            "next_check": None if self._next_check == inf else self._next_check,
            "depth_limit": self.params.get(self._automatic_depth),
            "walked": None if movement is None else [movement.steps, movement.stands],
            "samples": [[t, list(wrong)] for t, wrong in self.samples],
            "since": list(self.since),
            "last_send": [list(pair) for pair in simulation.last_send.items()],
            "applied": list(self.applied),
            "recoveries": self.recoveries.as_plain(),
        }
        return marshal.dumps(state)

    def leave_compiled(self, *, judged: bool = True) -> None:
        """Go on with the interpreted engine, whose rules can be watched one by one. `judged`: see the class."""
        if self.simulation.compiled:
            self.simulation = self.simulation.interpreted()
            self.sample_s = self.sample_s if judged else inf
            self._trace(self._keep)

    @staticmethod
    @renamed_argument("snapshot", "saved")
    def can_resume(saved: dict[str, Any]) -> bool:
        """Whether this engine wrote it, and for a plug-in with the same source."""
        if "plugin" in saved and saved["plugin"] != digest_of(saved["scenario"]["protocol"]["name"]):
            return False
        return saved.get("engine") == ENGINE_VERSION

    @classmethod
    @renamed_argument("snapshot", "saved")
    def resume(cls, saved: dict[str, Any], *, trace: str = "publications") -> Run:
        """The run of a snapshot."""
        return cls(load_scenario(saved["scenario"]), trace=trace, saved=saved)

    def _load(self, saved: dict[str, Any]) -> None:
        self.applied = [self.schedule.pop()[0] for _ in saved["applied"]]
        if self.applied != saved["applied"]:
            raise ValueError("the snapshot's commands are not those of its document")
        snapshot.load(self.simulation, saved["simulation"])
        if self.sample_s < inf:
            self.simulation.judged()
        self._ticks = saved["ticks"]
        self._next_check = saved.get("next_check", (self.now // CHECK_S + 1) * CHECK_S) or inf
        self.samples = [(t, tuple(wrong)) for t, wrong in saved["samples"]]
        self.since = list(saved["since"])
        self.recoveries.fill(saved["recoveries"])
        self.simulation.last_send = dict(saved["last_send"])


def checked(scenario: Scenario, *, drawn: bool = True) -> tuple[Network, dict[str, Any], int]:
    """The network, all parameters, and how many subscriptions there are at most at once. `drawn`: see Run.

    Raises ScenarioError if protocol, network, parameters and events do not go together.
    """
    spec = protocol(scenario.protocol.name)
    network = scenario.network(drawn=drawn or knows_places(spec))
    if spec.has_far_messages:
        network = network.without_access_links()
    values = parameters(spec, scenario.protocol.params, network.ids)
    subscriptions = _most_subscriptions(spec, values, network, scenario)
    for k, event in enumerate(scenario.events):
        event.check_protocol(spec, f"events[{k}]")
    _check_workload(scenario, spec)
    return network, values, subscriptions


def _most_subscriptions(
    spec: ProtocolSpec, values: dict[str, Any], network: Network, scenario: Scenario
) -> int:
    """How many there are at most at once. Raises ScenarioError for events that do not fit the network."""
    # A broker that misses an unsubscription keeps the record.
    kept_s = values.get(spec.name_of(Role.FORGET), inf if "brokers" in spec.overlays else 0.0)
    return check_events(scenario, network, kept_s)


def _unpacked(saved: dict[str, Any] | bytes) -> dict[str, Any]:
    """A copy of a snapshot, which a run may change."""
    copied: dict[str, Any] = marshal.loads(saved if isinstance(saved, bytes) else marshal.dumps(saved))
    return copied


def _topics(spec: ProtocolSpec, scenario: Scenario, workload: Sequence[Command]) -> Channels:
    """All that workload and document subscribe to and publish, numbered in this order; a live command comes after that.

    A protocol with channels numbers them at first use instead.
    """
    if not spec.by_content:
        return Channels()
    if spec.name_of(Role.CHANNELS) and (scenario.workload is None or scenario.workload.content is None):
        return ChannelsAndContents()
    topics = Contents()
    for name in scenario.workload.names if scenario.workload is not None else ():
        topics.filter({"channel": name})
        topics.event({"channel": name})
    for event in (*workload, *scenario.events):
        if isinstance(event, Publish):
            topics.event(event.about)
        elif isinstance(event, Subscribe | Unsubscribe):
            topics.filter(event.about)
    return topics


def _check_workload(scenario: Scenario, spec: ProtocolSpec) -> None:
    if scenario.workload is not None and not {"subscribe", "unsubscribe", "publish"} <= spec.services.keys():
        allowed = f"no workload with protocol {spec.name}, or another protocol"
        raise ScenarioError("workload", "a workload", allowed, f"{spec.title} serves no applications")
    if scenario.workload is not None and scenario.workload.content is not None and not spec.by_content:
        allowed = f"channels with protocol {spec.name}, or another protocol"
        raise ScenarioError("workload.content", "attributes", allowed, f"{spec.title} knows only channels")


def _check_channels(scenario: Scenario, spec: ProtocolSpec, room: int) -> None:
    setting = spec.name_of(Role.CHANNELS)
    if spec.by_content and setting not in scenario.protocol.params:
        return
    more = f", or a larger protocol.params.{setting}" if setting else ""
    names = [] if scenario.workload is None else scenario.workload.names
    if len(names) > room:
        allowed = f"at most {room}{more}"
        raise ScenarioError("workload.channels", len(names), allowed, "too many channels")
    for k, event in enumerate(scenario.events):
        name = getattr(event, "channel" if spec.by_content else "channel_name", None)
        if name is not None and name not in names:
            names.append(name)
            if len(names) > room:
                allowed = f"at most {room} channels{more}"
                raise ScenarioError(f"events[{k}].channel", name, allowed, "too many channels")
