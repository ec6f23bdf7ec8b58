"""Provides the bench, a run on the interpreted engine that a search can control step by step, save and restore.

An ordinary `Run` takes the network through its start. From then on the bench drives the simulator directly, which is many
times as fast as a snapshot of the run. It does exactly what the commands of a scenario would do, so each sequence of its
operations can be written as a scenario. Links and nodes never change on a bench.

The objects of a protocol in ordinary Python are saved as text. Equal texts mean equal objects. Equal objects may have
different texts, which only makes a search visit a state twice.
"""

import marshal
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from math import inf
from typing import Any, NamedTuple, TypeAlias

from engine.check.case import Case, Event
from engine.check.exhaustive.referee import Breakdown, Setting
from engine.check.guard import Guard, NotLocal, TimeStands
from engine.check.play import most_copies, most_events
from engine.check.stand_ins import document_of
from engine.commands.set_timer import timer_names
from engine.core import storage
from engine.core.contents import publications_in
from engine.core.declare import Count, Mean
from engine.core.message_copy import MessageCopy
from engine.core.rng import P_PROTOCOL, P_TIMER
from engine.interpreted import scheduling
from engine.interpreted.checked_port import CheckedPort
from engine.interpreted.event_queue import Event as EngineEvent
from engine.interpreted.port import LOCAL, Port
from engine.interpreted.simulator_state import SimulatorState
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

WARM_UP_S = 40  # enough for most protocols to leave the special behaviour of their start behind
DURATION_S = 100_000
HOPS = 25  # a publication is watched for at least the time of so many hops
WATCH_S = 60  # the longest wait for a timer whose message names a publication
INSTANT_S = 1e-7  # the duration of a hop while time is stopped
Subscriptions: TypeAlias = frozenset[tuple[int, int]]
"""Pairs of a node and the index of a filter."""


class Saved(NamedTuple):
    """A snapshot of a bench, which `Bench.restore` returns to."""

    now: float
    columns: bytes
    queue: list[EngineEvent]
    frames: list[EngineEvent]
    drawn: tuple[tuple[int, ...], ...]
    subscriptions: Subscriptions

    def key(self) -> Hashable:
        """Return a key that is equal for states that behave alike. It omits sequence numbers, which only order events."""
        # An event is (time, sequence number, ...). `drawn` holds the positions of the random streams.
        events = tuple(tuple((t, *rest) for t, _, *rest in part) for part in (self.queue, self.frames))
        return self.now, self.columns, events, self.drawn, self.subscriptions


class _Listening(Port):
    """A `net` that appends each delivery to the trace as (node, channel, publication), although tracing is off."""

    __slots__ = ()

    def deliver(self, v: int, channel: int, publication: int) -> None:
        self._sim.trace.append((v, channel, publication))


class _CheckedListening(CheckedPort, _Listening):
    """A `net` that records deliveries, and also validates the calls of a plug-in."""


class _Counting(_CheckedListening):
    """A `net` for a protocol's class that also counts the copies of each publication and notes the longest timer period.

    The declaration of a class tells neither what its messages carry nor which periods its timers have.
    """

    def __init__(self, sim: SimulatorState) -> None:
        super().__init__(sim)
        self.copies: Counter[int] = Counter()
        self.longest_period_s = 0.0

    def unicast(self, v: int, j: int, m: Any) -> None:
        for number in publications_in(m):
            self.copies[number] += 1
        super().unicast(v, j, m)

    def repeat(self, v: int, period_s: float, m: Any) -> None:
        self.longest_period_s = max(self.longest_period_s, period_s)
        super().repeat(v, period_s, m)


class Bench:
    """A controllable run of a case, whose events are subscriptions at the start. Raises ScenarioError.

    `filters` and `contents` are what further requests can name, by index. A scenario numbers them as it first uses them,
    so a search must first use them in this order. Every operation raises Breakdown if a rule fails or messages multiply.
    """

    def __init__(
        self, setting: Setting, case: Case, filters: Sequence[Event], contents: Sequence[Event]
    ) -> None:
        """Create an untraced run of the case, and find the state variables that `save` and `restore` must copy."""
        self.setting, self.ids = setting, case.nodes
        document = document_of(case, setting.checker.protocol, DURATION_S)
        self._run = Run(load_scenario(document), trace="none", drawn=False, judged=False)
        self._simulation = self._run.simulation.interpreted()
        self.sim = sim = self._simulation.sim
        spec, topics = sim.spec, self._simulation.topics
        self._filters = [topics.filter(wanted) for wanted in filters] if setting.publishes else []
        self._contents = [topics.event(content) for content in contents] if setting.publishes else []
        sim.observing, sim.traced = False, [False] * len(sim.traced)
        # `spec.origin` is set for any plug-in.
        # Each replacement of `net` records the deliveries in `sim.trace`.
        self._counting = _Counting(sim) if spec.nodes.packs_messages else None
        sim.net = self._counting or (_Listening(sim) if spec.origin is None else _CheckedListening(sim))
        self._guard = None if spec.origin is None else Guard(sim)
        # A column is one variable of all nodes. The column of node objects is kept apart, since it is saved as text.
        columns = storage.plain(sim.st)
        self._nodes = next(map(columns.pop, spec.nodes.object_fields), [])
        # States that differ only in the protocol's own metrics have the same future, so the metrics are not saved.
        metrics = {f"{key}.{f.name}" for key, f in storage.columns(spec) if isinstance(f.kind, Count | Mean)}
        self.columns = [column for name, column in columns.items() if name not in metrics]
        self.round_s, self.hop_s = self._run.round_s, sim.delay_s
        self.timer_names = timer_names(spec)
        # These are the message types that carry a publication.
        self._carriers = [k for k, m in enumerate(spec.messages) if "publication" in m.type.__annotations__]
        self._budget = most_events(sim.n)

    # --- running

    def settle(self, *, fully: bool) -> None:
        """Simulate the start-up, and stop at a whole second at which, if possible, no message is in flight.

        Raises Breakdown if a layer is still not legitimate after the protocol's settling time.
        fully: wait for the whole settling time, even if every layer is legitimate before that.
        """
        run, settle_s = self._run, self.setting.promised.settle_s
        # Only the judges, which compare each layer with the ground truth, can end the wait before `settle_s`.
        earliest = settle_s if fully or not self.setting.spec.judged else min(settle_s, WARM_UP_S)
        while run.now < earliest or (run.now < settle_s and not self.is_correct()):
            self._guarded(run.advance, run.now + 1, self._budget)
        # Allow up to ten more seconds to find a moment without messages in flight.
        for _ in range(10):
            if self.sim.frames_in_flight:
                self._guarded(run.advance, run.now + 1, self._budget)
        if not self.is_correct():
            if run.now >= settle_s:
                raise Breakdown("a layer is wrong after the settling time", run.now)
            # A layer has become wrong again during those seconds, so wait for the whole settling time.
            self.settle(fully=True)

    def replay(self, until: float) -> None:
        """Simulate the case with its events up to this time. No other operation may have come before."""
        self._guarded(self._run.advance, until, self._budget * (1 + int(until)))

    def advance(self, until: float) -> None:
        """Process the pending messages and timers up to this time."""
        budget = self._budget * (1 + int(until - self.sim.now))
        self._guarded(self.sim.run, until, budget)

    def _guarded(self, action: Callable[..., bool | None], *arguments: Any) -> None:
        """Call a function that runs rules. Raises Breakdown if it raises, or returns False after too many events."""
        try:
            done = action(*arguments)
        except (Exception, NotLocal, TimeStands) as error:  # a rule may raise anything
            raise Breakdown(f"a rule raises {type(error).__name__}", self.sim.now) from error
        if done is False:
            raise Breakdown("messages multiply", self.sim.now)

    def is_correct(self) -> bool:
        """Return whether the judges call every layer correct. This is always true if the check uses no judges."""
        if self.setting.spec.judged:
            # Run the judges. The lambda never returns False, which `_guarded` would take for a message storm.
            self._guarded(lambda: bool(self._simulation.judged()) or None)
            return not any(self._simulation.legitimacy.wrong)
        return True

    def watch_state(self) -> None:
        """Make every later rule fail if it reads or writes a variable of another node."""
        (self._guard or Guard(self.sim)).watch_state()

    def has_own_timers(self, until: float = inf) -> bool:
        """Return whether a protocol written as a class has a timer due by `until`. The bench cannot fire it early."""
        # An event is (time, sequence number, node, slot, ...), and such a timer has the slot LOCAL.
        return not self.sim.spec.nodes.declares_timers and any(
            e[3] == LOCAL and e[0] <= until for e in self.sim.event_queue
        )

    def own_period_s(self) -> float:
        """Return the longest period of the `self.every` timers that the protocol's class has fired so far, or 0."""
        return 0.0 if self._counting is None else self._counting.longest_period_s

    def stop_time(self) -> None:
        """Remove all pending timers, and let messages take almost no time. `restore` lets time run again."""
        self.sim.event_queue.replace(())
        self.sim.frames_in_flight.clear()
        self.sim.delay_s = INSTANT_S

    # --- what commands do

    def subscribe(self, v: int, wanted: int, *, on: bool = True) -> None:
        """Subscribe node v to the filter with the index `wanted`, or unsubscribe it if `on` is false."""
        self._simulation.subscribe(v, self._filters[wanted], on)
        self.sim.inject(
            v, self.sim.spec.services["subscribe" if on else "unsubscribe"](self._filters[wanted])
        )
        self.advance(self.sim.now)

    def publish(self, v: int, content: int, number: int) -> None:
        """Let node v publish the content with this index as publication `number`."""
        self.sim.inject(v, self.sim.spec.services["publish"](self._contents[content], number))
        self.advance(self.sim.now)

    def fire(self, v: int, timer: int) -> None:
        """Fire a periodic timer of node v now, and start its next period."""
        scheduling.set_timer(self.sim, v, timer, self.sim.now)
        self.advance(self.sim.now)

    def call(self, timer: int, nodes: Iterable[int]) -> None:
        """Run the rule of a periodic timer at these nodes, without scheduling the timer."""
        sim = self.sim
        for v in nodes:
            self._guarded(sim.spec.nodes.scope.call, sim.timers[timer], sim.st, sim.net, v)
        self.advance(sim.now)

    def in_flight(self) -> list[MessageCopy]:
        """Return each receiver's copy of the messages in flight. The copies on one hop are in the order of sending."""
        senders, nodes = sorted({frame[2] for frame in self.sim.frames_in_flight}), range(self.sim.n)
        return [copy for v in senders for w in nodes for copy in scheduling.in_flight(self.sim, v, w)]

    def deliver(self, copy: MessageCopy) -> None:
        """Let a message arrive now. It must already have been removed from the messages in flight."""
        self.sim.held.replace([copy._replace(due=self.sim.now)])
        scheduling.release(self.sim)
        self.advance(self.sim.now)

    def about(self, copy: MessageCopy, nth: int) -> Event:
        """Return the fields by which `deliver-message` or `delay-message` selects the nth such message on its hop."""
        name = self.sim.spec.messages[copy.kind].name
        hop = {"from": self.ids[copy.sender], "to": self.ids[copy.receiver]}
        return {**hop, "message": name, **({"nth": nth} if nth > 1 else {})}

    # --- testing

    def serves(
        self,
        publisher: int,
        owed: Collection[int],
        allowed: Collection[int],
        number: int = 1,
        *,
        patient: bool = False,
    ) -> bool:
        """Let `publisher` publish the first of the bench's contents, and return whether it is delivered correctly.

        It is if each node in `owed` gets it exactly once, and no node outside `allowed` gets it. The publisher need not
        get it. Raises Breakdown if its copies multiply.
        number: the number of the publication, counted from 1.
        patient: also look for late duplicates, by waiting for every new timer until the deadline, and for timers that
        name the publication for `WATCH_S`.
        """
        sim, begin, content = self.sim, self.sim.now, self._contents[0]
        # The trace collects a (node, content, publication number) for each delivery.
        deliveries, first_seq, copies_before = sim.trace, sim.seq, self._sent_copies(number)
        deliveries.clear()
        sim.inject(publisher, sim.spec.services["publish"](content, number))
        deadline = begin + self.setting.promised.deliver_s
        required = [(v, content, number) for v in owed if v != publisher]
        if sim.delay_s == INSTANT_S:  # after `stop_time`
            self.advance(begin + self._budget * INSTANT_S)
            if sim.event_queue.near:  # a rule has set a timer
                self.advance(deadline)
        else:
            # Time is running. Wait until all required deliveries are made and no timer holds the publication back.
            self.advance(min(begin + HOPS * sim.delay_s, deadline))
            while sim.now < deadline and (not set(required) <= set(deliveries) or self._is_postponed(number)):
                self.advance(min(sim.now + 1, deadline))
            # A pending timer could still send a duplicate. An event is (time, sequence number, node, slot, ...), so
            # the second test finds the one-shot timers that were set since the publication.
            if patient and (
                self.has_own_timers(deadline)
                or any(e[3] == LOCAL and e[1] >= first_seq and e[0] <= deadline for e in sim.event_queue)
            ):
                self.advance(deadline)
        # Timers that name the publication are awaited even beyond the deadline.
        if patient and sim.event_queue.near and set(required) <= set(deliveries):
            while self._is_postponed(number, begin + WATCH_S):
                self.advance(sim.now + 1)
                if not self._is_postponed(number, begin + WATCH_S):
                    self.advance(sim.now + HOPS * sim.delay_s)  # for the messages of the last timer
        if self._sent_copies(number) - copies_before > most_copies(sim.n):
            raise Breakdown("the copies of a publication multiply", sim.now)
        # Besides the required deliveries, `allowed` nodes may get this publication or an earlier publication.
        return sorted(deliveries) == required or (
            all(deliveries.count(delivery) == 1 for delivery in required)
            and (publisher not in owed or deliveries.count((publisher, content, number)) <= 1)
            and all(v in allowed and channel == content and 1 <= k <= number for v, channel, k in deliveries)
        )

    def _sent_copies(self, number: int) -> int:
        """Return a count that grows with each message that carries this publication, while no other is being forwarded."""
        if self._counting is not None:
            return self._counting.copies[number]
        return sum([self.sim.counts[kind] for kind in self._carriers])

    def has_got_once(self, v: int) -> bool:
        """Whether node v got publication 1 exactly once in the latest call of `serves`."""
        return self.sim.trace.count((v, self._contents[0], 1)) == 1

    def _is_postponed(self, number: int, until: float = inf) -> bool:
        """Return whether a node holds back publication `number` in a timer that is due by `until`."""
        pending = (m for t, _, _, slot, _, m in self.sim.event_queue if slot == LOCAL and t <= until)
        return any(getattr(m, "publication", None) == number for m in pending)

    # --- saving

    @property
    def subscriptions(self) -> Subscriptions:
        """The current subscriptions, as pairs of a node and the index of a filter."""
        subscribers = self._simulation.topics.subscribers
        return frozenset(
            (v, k) for k, number in enumerate(self._filters) for v in subscribers.get(number, ())
        )

    @subscriptions.setter
    def subscriptions(self, pairs: Subscriptions) -> None:
        topics, nodes = self._simulation.topics, range(self.sim.n)
        topics.subscribers = {
            f: {v for v, wanted in pairs if wanted == k} for k, f in enumerate(self._filters)
        }
        self._simulation.inputs.fill_wants(self.sim.st, topics, nodes, of=nodes)

    def save_node(self, v: int) -> bytes:
        """Serialise the variables of node v, followed by its object if it has one. Raises PluginError."""
        values = [column[v] for column in self.columns]
        # In version 2 of the marshal format, equal values give equal bytes.
        return marshal.dumps(values + self._texts(self._nodes[v : v + 1]), 2)

    def restore_node(self, v: int, saved: bytes) -> None:
        """Restore the variables and the object of node v from the result of `save_node`."""
        values = marshal.loads(saved)
        for column, value in zip(self.columns, values, strict=False):
            column[v] = value
        # A value after the variables is the text of the node's object. Without objects, both sides are empty.
        self._nodes[v : v + 1] = self._restored(values[len(self.columns) :])

    def _texts(self, nodes: Sequence[Any]) -> list[str]:
        """Serialise the node objects of a protocol's class. Raises PluginError if an attribute cannot be saved."""
        return list(map(self.sim.spec.nodes.saved, nodes))

    def _restored(self, texts: Sequence[str]) -> list[Any]:
        """Rebuild the node objects from the result of `_texts`."""
        sim = self.sim
        return [sim.spec.nodes.restored(text, sim.st, sim.net) for text in texts]

    def save(self) -> Saved:
        """Return a snapshot of the present state. Raises PluginError."""
        sim = self.sim
        # In version 2, equal values give equal bytes.
        columns = marshal.dumps((self.columns, self._texts(self._nodes)), 2)
        # An event begins with its time and its sequence number.
        queue = sorted(sim.event_queue, key=lambda event: event[:2])
        # Record how many random numbers each node has drawn for its timers and for its rules.
        drawn = tuple(tuple(sim.streams[purpose].drawn) for purpose in (P_TIMER, P_PROTOCOL))
        return Saved(sim.now, columns, queue, list(sim.frames_in_flight), drawn, self.subscriptions)

    def restore(self, saved: Saved, *, timers: bool = True) -> None:
        """Return to a saved state. If `timers` is false, drop the pending timers and messages, as `stop_time` does."""
        sim = self.sim
        sim.now, sim.delay_s = saved.now, self.hop_s
        columns, texts = marshal.loads(saved.columns)
        for column, values in zip(self.columns, columns, strict=True):
            column[:] = values
        self._nodes[:] = self._restored(texts)
        # Rewind the random streams of the timers and the rules to their saved positions.
        for purpose, drawn in zip((P_TIMER, P_PROTOCOL), saved.drawn, strict=True):
            if tuple(sim.streams[purpose].drawn) != drawn:
                sim.streams[purpose].restore(drawn)
        self.subscriptions = saved.subscriptions
        # Discard the messages that a command has delayed.
        sim.held.replace(())
        if timers:
            sim.event_queue.replace(saved.queue)
            sim.frames_in_flight.clear()
            sim.frames_in_flight.extend(saved.frames)
        else:
            self.stop_time()


def top_timers(setting: Setting) -> range:
    """Return the indices of the periodic timers of the highest layer that has any.

    The range is empty for a class, because the timer of the neighbourhood layer below it is not the class's own.
    """
    if not setting.spec.nodes.declares_timers:
        return range(0)
    # Timers are numbered consecutively through the layers, from the lowest layer up.
    counts = [len(layer.every) for layer in setting.spec.layers if layer.every]
    return range(sum(counts[:-1]), sum(counts))


def sets_own_timers(setting: Setting) -> bool:
    """Whether the protocol is a class whose code may call `self.after` or `self.every`."""
    return setting.spec.nodes.may_postpone and not setting.spec.nodes.declares_timers
