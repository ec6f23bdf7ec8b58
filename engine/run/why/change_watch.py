"""Watches values of some nodes during a replay, to find the event that changed a value and the messages that led to it.

A watched value is one that the web UI shows: a fact about a node, such as its parent, or an entry of its routing table.
Only the node's own rules, a command or a movement can change it, so the values are compared after each of these.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any, TypeAlias

from engine.core.declare import NONE
from engine.core.trace import COMMAND, RECV, SEND, Record
from engine.run.run import Run
from engine.run.simulation.simulation import Simulation
from engine.run.why.without import Memories

Shown: TypeAlias = dict[Any, Any]
"""The watched values of a node, by key."""
Read: TypeAlias = Callable[[Simulation, int], Shown]
"""A function that reads the watched values of a node. Its result must not depend on the current time."""


@dataclass(frozen=True)
class Change:
    """A change of a node's watched values at time t. `event` is the event whose rule caused it, or NONE without a rule."""

    t: float
    event: int
    before: Shown
    after: Shown
    command: int | None = None


@dataclass(frozen=True)
class Carried:
    """One hop of a message, with its times of sending and receiving. A message to a distant node has several such hops."""

    name: str
    sender: int
    receiver: int
    sent: float
    received: float


@dataclass(frozen=True)
class Beginning:
    """The trigger of a chain of messages: an application's request, given by name, or a timer, given by its period."""

    request: str = ""
    every_s: float = 0.0


class ChangeWatch:
    """Records each change of the watched values of these nodes while the run advances.

    `key` selects one value of a single node. For each timer event that changed this value, `acted_on` then has the event of
    the message that decided the outcome, if a single message did.
    """

    def __init__(self, run: Run, nodes: Collection[int], read: Read, key: Any = None) -> None:
        """Wrap the run's rules and watch its commands, so that the values that `read` returns are compared after each."""
        run.leave_compiled(judged=False)
        self.acted_on: dict[int, int] = {}
        self._key = key
        self._memories = None if key is None else Memories(run.simulation.interpreted(), *nodes)
        self.changes: dict[int, list[Change]] = {v: [] for v in nodes}
        self._run, self._read = run, read
        self._shown = {v: read(run.simulation, v) for v in nodes}
        self._beginnings: dict[int, Beginning] = {}
        self._sent: dict[int, Record] = {}
        self._received: dict[tuple[int, int], float] = {}
        run.watch("all")
        self._sim = sim = run.simulation.interpreted().sim
        for k, rule in enumerate(sim.timers):
            sim.timers[k] = self._watched(rule, Beginning(every_s=sim.periods[k]))
        # A chain of messages begins with a timer, as above, or with a request of the application.
        requests = {m.type: m.name for m in run.protocol.requests}
        for kind, message in enumerate(run.protocol.message_types):
            rule, name = sim.handlers[kind], requests.get(message)
            watched_handler = self._watched(rule, Beginning(name) if name else None)
            sim.handlers[kind] = watched_handler
            sim.fused[watched_handler] = self._together(watched_handler, sim.fused[rule])
        sim.on_record = self._watch_commands

    def _watched(self, rule: Callable[..., None], beginning: Beginning | None) -> Callable[..., None]:
        """Wrap a rule so that it records its trigger, and compares a watched node's values after each call."""
        sim, values_by_node, nodes_move = self._sim, self._shown, self._run.scenario.mobility.moves

        def handle(st: Any, net: Any, v: int, *rest: Any) -> None:
            """Call the rule at node v, and record any change of its watched values. `rest` is empty for a timer."""
            if beginning is not None:
                self._beginnings[sim.cause] = beginning
            if v not in values_by_node:
                rule(st, net, v, *rest)
                return
            # A movement since the last comparison may have changed the values. That must not be attributed to this rule.
            if nodes_move:
                self._compare(v, NONE)
            # Record the call, so that it can be replayed to find the message on which a timer acted.
            if self._memories is not None:
                self._memories.note(sim.cause, rule, *rest)
            before = values_by_node[v]
            rule(st, net, v, *rest)
            self._compare(v, sim.cause)
            if self._memories is not None and not rest:
                self._timer_ran(v, rule, before)

        return handle

    def _timer_ran(self, v: int, rule: Callable[..., None], before: Shown) -> None:
        """If the timer has changed the value under `key`, record the message that decided the change."""
        assert self._memories is not None
        if before.get(self._key) != self._shown[v].get(self._key):
            event = self._memories.decisive(rule, lambda: self._read(self._run.simulation, v).get(self._key))
            if event != NONE:
                self.acted_on[self._sim.cause] = event
        self._memories.timer_ran(rule)

    def _together(
        self, one: Callable[..., None], fused: Callable[..., None] | None
    ) -> Callable[..., None] | None:
        """Return a broadcast handler that uses the faster `fused` rule, or `one` for each receiver if any is watched."""
        if fused is None:
            return None

        def handle_all(st: Any, net: Any, receivers: list[tuple[int, int]], m: Any) -> None:
            """Deliver broadcast m to the (node, slot) receivers: in one call, or one by one if any of them is watched."""
            if all(w not in self._shown for w, _ in receivers):
                fused(st, net, receivers, m)
            else:
                for w, i in receivers:
                    one(st, net, w, i, m)

        return handle_all

    def _watch_commands(self, entry: Record) -> None:
        """Compare all watched nodes when the trace records a command, which is right after the command took effect."""
        if entry[0] == COMMAND:
            for v in self._shown:
                self._compare(v, NONE, entry[2])

    def _compare(self, v: int, event: int, command: int | None = None) -> None:
        """Record a Change if node v's watched values differ from those that were last read."""
        before, after = self._shown[v], self._read(self._run.simulation, v)
        if before != after:
            self._shown[v] = after
            self.changes[v].append(Change(self._run.now, event, before, after, command))

    def take_records(self) -> None:
        """Store the sends and receptions that the run has traced since the last call."""
        # The records are (SEND, t, seq, …) and (RECV, t, seq, receiver, …).
        for record in self._run.drain():
            if record[0] == SEND:
                self._sent[record[2]] = record
            elif record[0] == RECV:
                self._received[record[2], record[3]] = record[1]

    def latest(self, v: int, key: Any, until: tuple[float, int]) -> Change | None:
        """Return the last change of node v's value under `key` before the (time, event) in `until`, or None."""
        for change in reversed(self.changes[v]):
            if (change.t, change.event) < until and change.before.get(key) != change.after.get(key):
                return change
        return None

    def causes(self, event: int, v: int) -> tuple[list[Carried], Beginning | None]:
        """Return the messages that led to an event at node v, the latest first, and their trigger (None if unknown)."""
        chain, messages = list[Carried](), self._run.protocol.messages
        # Walk backwards: the event that handles a message has that message's sequence number.
        while (record := self._sent.get(event)) is not None and (event, v) in self._received:
            _, sent_t, _, cause, sender, _, kind, _ = record
            chain.append(Carried(messages[kind].name, sender, v, sent_t, self._received[event, v]))
            event, v = cause, sender
        return chain, self._beginnings.get(event)
