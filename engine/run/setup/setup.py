"""Prepares the simulation of a scenario: it resolves the parameters, builds network and schedule, and picks an engine."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache, partial
from importlib.util import find_spec
from itertools import combinations
from math import ceil, inf
from typing import Any

from engine.commands.command import Command
from engine.commands.publish import Publish
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core.declare import NONE, ProtocolSpec, Role
from engine.core.errors import OutsideSubset, ScenarioError
from engine.documents.limits import MAX_NODES
from engine.registry import as_tuple, protocol
from engine.run.environment.chosen_nodes import ChosenNodes, given_sets, index_of
from engine.run.environment.environment import Model
from engine.run.environment.inputs import knows_places
from engine.run.environment.live_network import LiveNetwork
from engine.run.environment.topics import Channels, ChannelsAndContents, Contents
from engine.run.memory import check_memory, parts_of
from engine.run.setup.checks import checked, most_subscriptions
from engine.run.setup.depth_limit import first_limit
from engine.run.setup.engine_choice import Code, Events
from engine.run.setup.sizes import ScenarioDemand, Sizes
from engine.run.simulation import snapshot
from engine.run.simulation.simulation import InterpretedSimulation, Simulation
from engine.scenario.automatic.link_selection import select_links
from engine.scenario.scenario import Scenario
from engine.scenario.schedule import Schedule

NODES_PER_SAMPLE = 400  # larger networks are judged less often than the radio's `sample_s`, in proportion
RAREST_SAMPLES = 50  # times `sample_s`; else the largest networks would not be judged for minutes
LARGE_NODES = 2_000  # with more, the interpreted engine does not keep up with the clock for long
HAS_NUMBA = find_spec("numba") is not None  # else there is no compiled engine, as in a browser
CHANNELS = 8  # the largest number of channels, if the protocol has no parameter for that


class Setup:
    """The parameters, network and schedule of a run before it is simulated.

    `state` is a snapshot to resume from, or None. For the other arguments, see `Run`.
    """

    def __init__(
        self, document: Scenario, state: dict[str, Any] | None, *, drawn: bool, judged: bool
    ) -> None:
        scenario, network, self.survey, values, automatic, subscriptions = checked(document, drawn=drawn)
        self.scenario = scenario
        self.protocol = spec = protocol(scenario.protocol.name)
        ways = scenario.ways(network)
        self.selected = select_links(scenario, spec, self.survey, values)
        values |= self.selected
        self.automatic_params = automatic | self.selected
        # Choose the root of the spanning tree and the limit on its depth.
        self.root = NONE
        root, depth = spec.name_of(Role.ROOT), spec.name_of(Role.MAX_DEPTH)
        if root and values.get(spec.name_of(Role.LEADER)) != "smallest":
            # Searching for the centre of a large network is slow, so a snapshot has the result.
            centre = None if values[root] or state is None else state["root"]
            self.root = index_of(values[root], network) if centre is None else centre
        self.automatic_depth = depth if values.get(depth) == 0 else ""  # the name of the parameter
        if self.automatic_depth:
            most = values.get(spec.name_of(Role.MOST_NEIGHBOURS), network.n)
            saved_limit = None if state is None else state["depth_limit"]
            values[depth] = saved_limit or first_limit(network, self.root, most, ways)
        self.room = values.get(spec.name_of(Role.CHANNELS), CHANNELS if spec.services else 0)
        self.params = values
        # Build the network. If nodes with a radio move, every pair of nodes gets a link.
        self.reported_quality = dict(zip(network.links, network.quality or (), strict=False))
        self._measured = scenario.radio.link_losses(network)
        quality = scenario.link_quality()
        movement, initial_network = None, network
        if scenario.mobility.moves:
            # This imports numpy, which only mobile networks need.
            from engine.run.environment.movement import Movement

            movement = Movement(
                ways, network, scenario.radio, scenario.seed, has_brokers="brokers" in spec.overlays
            )
            if not movement.of_clients:
                initial_network = replace(
                    network, links=tuple(combinations(range(network.n), 2)), quality=None
                )
        if state is None:
            self.network = LiveNetwork.of(initial_network, quality)
        else:
            self.network = snapshot.network(state["simulation"], quality)
        self.network.scale_m, self.network.own = network.scale_m, scenario.own_mesh()
        has_layout = drawn or knows_places(spec) or scenario.mobility.moves
        self.network.drawing = None if has_layout else cache(scenario.network)
        self.network.chosen = {
            p.name: ChosenNodes(p.name, values[p.name], scenario, network, self.network.ids, bool(p.holds))
            for p in spec.all_params()
            if p.chooses_nodes and values[p.name] is not None
        }
        self._given_nodes = given_sets(spec, self.network)
        for p in spec.all_params():
            if p.gives_nodes and not p.chooses_nodes and values[p.name] is not None:
                v = index_of(values[p.name], network)
                self._given_nodes[p.name] = v, network.names[v]
        if movement is not None:
            if state is None:
                movement.start(self.network, has_radio=not spec.has_far_messages)
            else:
                steps, stands = state["walked"]
                movement.go_on(steps, stands, state["simulation"]["sim"]["peers"])
                movement.put(self.network)
        self.movement, self.first_network = movement, network
        # Choose the sampling interval, schedule the commands, and size the tables for them.
        radio, sample_factor = scenario.radio, min(ceil(network.n / NODES_PER_SAMPLE), RAREST_SAMPLES)
        self.sample_s = radio.sample_s * radio.time_scale * sample_factor if judged else inf
        self.schedule = Schedule(scenario, network)
        count_subscriptions = partial(most_subscriptions, spec, values, network)
        demand = ScenarioDemand(scenario, network, values, self.schedule.planned, count_subscriptions)
        demand.subscriptions = subscriptions
        self.sizes = Sizes(spec, scenario.protocol.params, demand)
        self.params |= self.sizes.automatic
        self.automatic_params |= self.sizes.times
        self.automatic_params = {name: self.params[name] for name in self.automatic_params}
        timer_periods_s = [self.params[name] for layer in spec.layers for name in layer.every.values()]
        # About how many events a virtual second has: each timer makes a node send to all its neighbours.
        self.events_per_s = sum(1.0 / s for s in timer_periods_s) * (
            len(self.network.ids) + 2 * len(network.links)
        )

    @property
    def is_large(self) -> bool:
        """Whether the network is so large that even an interactive run should use the compiled engine.

        It is false if nodes move or messages go to distant nodes, because the engine's arrays then grow quadratically.
        """
        in_pairs = self.scenario.mobility.moves or self.protocol.has_far_messages
        return len(self.network.ids) > LARGE_NODES and not in_pairs

    def check_memory(self, *, compiled: bool) -> None:
        """Raises ScenarioError if the run would need too much memory."""
        reused = None if self.movement is None else self.movement.slots
        degrees = self.network.degrees() if reused is None else list(map(len, reused.peers))
        commands = [*self.schedule.planned, *self.scenario.events]
        parts = parts_of(commands, compiled=compiled, medium=self.scenario.radio.constant_delay_s is None)
        check_memory(
            self.protocol, degrees, self.room, as_tuple(self.protocol, self.params), "topology", parts
        )

    def _fits(self, *, compiled: bool) -> bool:
        """Return whether the run fits into memory on the compiled or the interpreted engine."""
        try:
            self.check_memory(compiled=compiled)
        except ScenarioError:
            return False
        return True

    def _events(self, planned_s: float | None) -> Events:
        """Estimate the events of so many virtual seconds, by default of the whole run."""
        scenario, network = self.scenario, self.first_network
        seconds = scenario.duration_s if planned_s is None else planned_s
        publications = sum(isinstance(x, Publish) for x in (*self.schedule.planned, *scenario.events))
        floods_per_s = publications * (network.n + 2 * len(network.links)) / scenario.duration_s
        return Events(self.events_per_s * seconds, (self.events_per_s + floods_per_s) * seconds)

    def simulate(
        self,
        engine: str | Callable[[Model], Simulation],
        compiling: Callable[[str], None] | None,
        planned_s: float | None = None,
        saved: dict[str, Any] | None = None,
    ) -> Simulation:
        """Create the simulation at time 0 on the compiled or the interpreted engine. For the arguments, see `Run`.

        The compiled engine is tried if it was requested or promises to be faster. If it was not requested explicitly and
        cannot run the protocol, the interpreted engine is used. Raises ScenarioError if the run needs too much memory.
        `saved` is the saved simulation that the caller will load, if any.
        """
        spec, model = self.protocol, self._model()
        # The caller has passed a function that creates the simulation.
        if not isinstance(engine, str):
            self.check_memory(compiled=False)
            return engine(model)
        if engine == "compiled" and not spec.nodes.can_compile:
            reason = f"{spec.title} is written in ordinary Python, which only the interpreted engine runs"
            raise OutsideSubset(spec.name, [reason])
        code = Code.of(spec, self.scenario.radio)
        may_compile = (
            spec.compiled and HAS_NUMBA and (engine == "auto" or (engine == "live" and self.is_large))
        )
        compares_engines = may_compile and engine == "auto" and len(self.network.ids) <= MAX_NODES
        events = self._events(planned_s) if compares_engines else None
        if engine == "compiled" or (may_compile and not self._prefers_interpreted(code, events)):
            try:
                return self._compiled(model, code, events, compiling)
            except OutsideSubset:
                if engine == "compiled":
                    raise
        if events is not None:
            code.note_interpreted(events)
        self.check_memory(compiled=False)
        return InterpretedSimulation(model) if saved is None else snapshot.unloaded(model, saved)

    def _model(self) -> Model:
        """Return what either engine needs to know about the run."""
        spec, movement = self.protocol, self.movement
        return Model(
            spec,
            self.network,
            as_tuple(spec, self.params | self._given_nodes),
            root=self.root,
            channels=self.room,
            seed=self.scenario.seed,
            radio=self.scenario.radio,
            topics=_topics(spec, self.scenario, self.schedule.planned),
            movement=movement,
            measured={} if movement is not None and not movement.of_clients else self._measured,
        )

    def _prefers_interpreted(self, code: Code, events: Events | None) -> bool:
        """Return whether `auto` picks the interpreter: it fits in memory, and compiling is slower or does not fit.

        `events` is None if the engines are not compared.
        """
        if events is None or (code.pays(events) and self._fits(compiled=True)):
            return False
        return self._fits(compiled=False)

    def _compiled(
        self, model: Model, code: Code, events: Events | None, compiling: Callable[[str], None] | None
    ) -> Simulation:
        """Create the compiled simulation. Raises OutsideSubset if compiling is impossible, or not worth the time."""

        def before_compiling(title: str) -> None:
            code.note_missing()
            if self._prefers_interpreted(code, events):
                raise OutsideSubset(title, ["compiling would take longer than the run"])
            if compiling is not None:
                compiling(title)

        self.check_memory(compiled=True)
        # Importing numba takes a third of a second, so only runs that need it do.
        from engine.run.simulation.compiled_simulation import CompiledSimulation

        simulation = CompiledSimulation(model, self.sample_s, before_compiling)
        code.note_loaded(simulation.sim.stack.place)
        return simulation


def _topics(spec: ProtocolSpec, scenario: Scenario, workload: Sequence[Command]) -> Channels:
    """Return the run's table of topics, with the filters and events of the workload and the document numbered in order.

    Those of live commands get later numbers. A protocol with channels numbers its topics at first use instead.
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
