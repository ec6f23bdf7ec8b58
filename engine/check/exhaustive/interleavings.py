"""Searches all interleavings of requests, message deliveries and timer firings, breadth first.

Theory of operation. All steps happen at one instant of simulated time, as the commands of a scenario can. Time stamps
therefore cannot tell two orders apart, and the number of states is finite unless messages never end. A timer that a rule
sets with a delay is noted in the node's state, and fires after the interleaving.

A step changes a single node. So each distinct state of a node and each distinct message gets a number, a state of the
network is a few tuples of such numbers, and the rules run only once for each pair of a node's state and a step. The guard
makes sure that the rules really use no other node's variables.
"""

from collections.abc import Hashable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from engine.check.case import Case, Event
from engine.check.exhaustive.bench import Bench, Subscriptions, top_timers
from engine.check.exhaustive.referee import Breakdown, Referee, extended, request
from engine.core.message_copy import MessageCopy
from engine.core.rng import P_PROTOCOL

MOST_STATES = 200_000
MOST_IN_FLIGHT = 60
STATES_PER_YIELD = 200
CHANNELS: tuple[Event, ...] = ({"channel": "x"}, {"channel": "y"})


@dataclass(frozen=True)
class Script:
    """The steps that may happen in a settled network, in any order. The numbers are upper limits.

    start: the network, with the subscriptions that exist before.
    actors: the nodes that may subscribe to any of the `filters` or unsubscribe, `requests` times in all.
    publishers: the nodes that may publish the first of the `contents`, `publications` times in all.
    firings: how often a timer of the highest layer that has timers may fire.
    timed: the nodes at which these timers fire; empty means all nodes.
    follows_timers: whether the messages that follow from a short `net.after` timer are delayed, one at a time.
    """

    start: Case
    actors: tuple[str, ...] = ()
    requests: int = 0
    publishers: tuple[str, ...] = ()
    publications: int = 0
    firings: int = 0
    filters: tuple[Event, ...] = CHANNELS
    contents: tuple[Event, ...] = CHANNELS
    timed: tuple[str, ...] = ()
    follows_timers: bool = False


class Step(NamedTuple):
    """A command at a node. `what` is the index of a filter or timer, or the number of a message or publication."""

    do: str
    node: int
    what: int


class State(NamedTuple):
    """A state of the network in the search, in which node states and messages are represented by numbers.

    `in_flight` is sorted by hop. `history` has the requests so far, but only if the script has publications.
    """

    nodes: tuple[int, ...]
    subscriptions: Subscriptions
    history: tuple[Step, ...]
    in_flight: tuple[int, ...]
    requests: int = 0
    publications: int = 0
    firings: int = 0


class _Numbering[T: Hashable]:
    """Gives equal values the same number."""

    def __init__(self) -> None:
        self.values: list[T] = []
        self._numbers: dict[T, int] = {}

    def of(self, value: T) -> int:
        """Return the number of a value, and assign the next free number if the value is new."""
        number = self._numbers.setdefault(value, len(self.values))
        if number == len(self.values):
            self.values.append(value)
        return number


class Interleavings:
    """Explores the states that a script can reach. After `explore`, `states` lists them by distance from the start."""

    def __init__(self, referee: Referee, script: Script) -> None:
        """Create the bench that runs the script's rules, and the empty tables of the search."""
        self._referee, self._script, self._setting = referee, script, referee.setting
        self.bench = Bench(self._setting, script.start, script.filters, script.contents)
        # A node state is (saved variables, random numbers drawn, pending one-shot timers, deliveries made).
        self._nodes: _Numbering[tuple[Any, ...]] = _Numbering()
        self._messages: _Numbering[MessageCopy] = _Numbering()
        self._places: list[tuple[int, int, int]] = []  # the sort key of each message among those in flight
        # This cache maps (node state, subscriptions, step) to the next node state and the messages sent.
        self._effects: dict[Hashable, tuple[int, tuple[int, ...]]] = {}
        # Each visited state maps to the state and the step from which it was first reached.
        self._origin: dict[State, tuple[State, Step] | None] = {}
        self._actors = [self.bench.ids.index(node) for node in script.actors]
        self._publishers = [self.bench.ids.index(node) for node in script.publishers]
        timed = map(self.bench.ids.index, script.timed or self.bench.ids)
        self._timers = [Step("set-timer", v, k) for v in timed for k in top_timers(self._setting)]
        self._at_start: tuple[int, ...] = ()
        self.states: list[State] = []

    def explore(self) -> Iterator[None]:
        """Collect the reachable states in `states`, breadth first, until none is left or a size limit is reached.

        Yields regularly so that the caller can report progress. Raises Stop if a rule fails.
        """
        referee, script, bench = self._referee, self._script, self.bench
        try:
            bench.settle(fully=script.publications > 0 or not self._setting.publishes)
        except Breakdown as error:
            yield from referee.confirm(script.start, error)
        bench.watch_state()
        self._at_start = self._sent()
        nodes = tuple(self._read(v, (), ()) for v in range(bench.sim.n))
        initial = State(nodes, bench.subscriptions, (), self._sorted(self._at_start))
        origin, states = self._origin, self.states
        origin[initial] = None
        states.append(initial)
        # `states` grows during the loop, so it is also the queue of the breadth-first search.
        for count, state in enumerate(states):
            if count % STATES_PER_YIELD == 0:
                yield
            if len(states) > MOST_STATES or len(state.in_flight) > MOST_IN_FLIGHT:
                referee.result.cut_short = True
                break
            for step in self.steps(state):
                try:
                    successor = self._after(state, step)
                except Breakdown as error:
                    referee.result.states += len(states)
                    yield from referee.confirm(self.case(state, step), error)
                if successor not in origin:
                    origin[successor] = state, step
                    states.append(successor)
        referee.result.states += len(states)

    def restless(self) -> State | None:
        """Return the first state from which the messages never end, or None.

        From each state, only one schedule is followed: the oldest message of the first hop always arrives next.
        """
        terminating: set[State] = set()
        for first in self.states:
            state, path = first, set()
            while state.in_flight and state not in terminating:
                # The messages go round in a cycle, or lead beyond the states that `explore` has reached.
                if state in path or state not in self._origin:
                    return first
                path.add(state)
                try:
                    state = self._after(state, next(self.steps(state)))
                except Breakdown:
                    return first
            terminating |= path
        return None

    def has_timer(self, state: State, until: float) -> bool:
        """Return whether any node in this state has a pending one-shot timer that is due by `until`."""
        # Item 2 of a node state lists its timers as (due time, message type, message).
        return any(t <= until for node in state.nodes for t, _, _ in self._nodes.values[node][2])

    def steps(self, state: State) -> Iterator[Step]:
        """Yield the steps that are possible in this state: message deliveries, requests and timer firings."""
        script, sort_keys, previous_key = self._script, self._places, None
        # A sort key is (sender, receiver, tie-breaker). Of the messages with equal keys, only the first may arrive.
        for message in state.in_flight:
            if (sort_key := sort_keys[message]) != previous_key:
                yield Step("deliver-message", sort_key[1], message)
                previous_key = sort_key
        if state.requests < script.requests:
            # Filters get their numbers as they are first used, so a schedule begins with the first filter.
            usable_filters = len(script.filters) if state.requests or script.start.events else 1
            for v in self._actors:
                for k in range(usable_filters):
                    if (v, k) not in state.subscriptions:
                        yield Step("subscribe", v, k)
                    elif self._setting.unsubscribes:
                        yield Step("unsubscribe", v, k)
        if state.publications < script.publications:
            yield from (Step("publish", v, state.publications + 1) for v in self._publishers)
        if state.firings < script.firings:
            yield from self._timers

    def case(self, state: State, *more: Step) -> Case:
        """Return the case that reaches a state by a shortest schedule, and then takes a further step if one is given."""
        # Collect the (state, step) pairs backwards, from the given state to the start.
        path = [(state, step) for step in more]
        while (origin := self._origin[state]) is not None:
            path.append(origin)
            state = origin[0]
        # An event selects a message by its position on its link, so track the messages in the order of sending.
        in_flight, events = list(self._at_start), []
        for before, step in reversed(path):
            events.append(self.event(step, in_flight))
            if step.do == "deliver-message":
                in_flight.remove(step.what)
            # Add the messages that the step sends. A step that has not been run has no cached effect.
            in_flight += self._effects.get((before.nodes[step.node], before.subscriptions, step), (0, ()))[1]
        return extended(self._script.start, events)

    def event(self, step: Step, in_flight: list[int]) -> Event:
        """Convert a step into the event of a scenario. `in_flight` has the messages in the order of sending."""
        bench, t, node = self.bench, self.bench.sim.now, self.bench.ids[step.node]
        if step.do == "set-timer":
            return {"t": t, "do": step.do, "node": node, "timer": bench.timer_names[step.what], "in_s": 0}
        if step.do == "deliver-message":
            copy = self._messages.values[step.what]
            # The command selects the nth message in flight that has this sender, receiver and type.
            older = (self._messages.values[message] for message in in_flight[: in_flight.index(step.what)])
            nth = 1 + sum(
                (c.sender, c.receiver, c.kind) == (copy.sender, copy.receiver, copy.kind) for c in older
            )
            return {"t": t, "do": step.do, **bench.about(copy, nth)}
        about = self._script.contents[0] if step.do == "publish" else self._script.filters[step.what]
        return request(t, step.do, node, about)

    # --- one step

    def _after(self, state: State, step: Step) -> State:
        """Return the state that follows from a step. The rules run only if the effect of the step is not cached yet."""
        nodes, subscriptions, history, in_flight, requests, publications, firings = state
        do, v, what = step
        key = nodes[v], subscriptions, step
        if (effect := self._effects.get(key)) is None:
            effect = self._effects[key] = self._run(*key)
        next_node_state, sent = effect
        # `what` is the index of a timer or filter, or the number of a message or publication.
        if do == "deliver-message":
            position = in_flight.index(what)
            in_flight = in_flight[:position] + in_flight[position + 1 :]
        elif do == "set-timer":
            firings += 1
        else:
            history += (step,) if self._script.publications else ()
            if do == "publish":
                publications += 1
            else:
                # The symmetric difference adds the subscription, or removes it if it exists.
                requests, subscriptions = requests + 1, subscriptions ^ {(v, what)}
        in_flight = self._sorted(in_flight + sent) if sent else in_flight
        nodes = (*nodes[:v], next_node_state, *nodes[v + 1 :])
        return State(nodes, subscriptions, history, in_flight, requests, publications, firings)

    def _run(self, node: int, subscriptions: Subscriptions, step: Step) -> tuple[int, tuple[int, ...]]:
        """Run the rules for one step on the bench, starting from the node state with the number `node`.

        Returns the number of the node's next state, and the numbers of the messages that it sends.
        """
        bench, sim, (do, v, what) = self.bench, self.bench.sim, step
        values, drawn, timers, deliveries = self._nodes.values[node]
        # Load the node's variables and the position of its random stream into an otherwise idle simulator.
        bench.restore_node(v, values)
        bench.subscriptions = subscriptions
        sim.streams[P_PROTOCOL].restore([drawn] * sim.n)
        sim.event_queue.replace(())
        sim.frames_in_flight.clear()
        sim.trace.clear()
        if do == "deliver-message":
            bench.deliver(self._messages.values[what])
        elif do == "set-timer":
            bench.call(what, [v])
        elif do == "publish":
            bench.publish(v, 0, what)
        else:
            bench.subscribe(v, what, on=do == "subscribe")
        # Timers that the rules have set, and the deliveries in the trace, become part of the node's state.
        timers += tuple((t, kind, m) for t, _, _, _, kind, m in sorted(sim.event_queue))
        return self._read(v, timers, tuple(sorted((*deliveries, *sim.trace)))), self._sent()

    def _read(self, v: int, timers: tuple[Any, ...], deliveries: tuple[Any, ...]) -> int:
        """Return the number of node v's present state, given the timers that it has set and what it has delivered."""
        values = self.bench.save_node(v)
        return self._nodes.of((values, self.bench.sim.streams[P_PROTOCOL].drawn[v], timers, deliveries))

    def _sent(self) -> tuple[int, ...]:
        """Return the numbers of the messages in flight on the bench, and record the sort key of each new message."""
        numbers = []
        for copy in self.bench.in_flight():
            # The arrival time and the sequence number are erased, so that equal messages get the same number.
            numbers.append(number := self._messages.of(copy._replace(due=0.0, seq=0)))
            if number == len(self._places):
                # Messages that must stay in order share one key. Any other message has a key of its own.
                keeps_order = self._setting.is_fifo or copy.sender == copy.receiver
                self._places.append((copy.sender, copy.receiver, 0 if keeps_order else number))
        return tuple(numbers)

    def _sorted(self, in_flight: tuple[int, ...]) -> tuple[int, ...]:
        """Sort messages by hop. The sort is stable, so FIFO messages keep their order, and only the first can arrive."""
        return tuple(sorted(in_flight, key=self._places.__getitem__))
