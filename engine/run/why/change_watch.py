"""Watches what some nodes show while a run is replayed: which event changed it, and which messages had led to that.

What a node shows is a fact about it, such as its parent, or an entry of its routing table. Only its own rules, a command,
or a movement change that. So it is compared after each of them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any, TypeAlias

from engine.core.declare import NONE
from engine.core.trace import COMMAND, RECV, SEND, Record
from engine.run.run import Run
from engine.run.simulation import Simulation
from engine.run.why.without import Memories

Shown: TypeAlias = dict[Any, Any]
"""What a node shows: values by their keys."""
Read: TypeAlias = Callable[[Simulation, int], Shown]
"""Reads what a node shows. It must not depend on the time of the run."""


@dataclass(frozen=True)
class Change:
    """A node shows something else since time t. `event`: what its rule handled; NONE: no rule, but perhaps a command."""

    t: float
    event: int
    before: Shown
    after: Shown
    command: int | None = None


@dataclass(frozen=True)
class Carried:
    """A message that came to `receiver` at time `received`. On its way to a far node it has one of these each hop."""

    name: str
    sender: int
    receiver: int
    sent: float
    received: float


@dataclass(frozen=True)
class Beginning:
    """What made a node act that no message of another had asked: a timer with its period, or a request by its name."""

    request: str = ""
    every_s: float = 0.0


class ChangeWatch:
    """Watches these nodes from where the run is until it is no longer played.

    `key`: for this part of what a single node shows, `acted_on` has the message that each of its timers acted on, by the
    event of the timer, if one alone decided.
    """

    def __init__(self, run: Run, nodes: Collection[int], read: Read, key: Any = None) -> None:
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
        requests = {m.type: m.name for m in run.protocol.requests}
        for kind, message in enumerate(run.protocol.message_types):
            rule, name = sim.handlers[kind], requests.get(message)
            one = self._watched(rule, Beginning(name) if name else None)
            sim.handlers[kind] = one
            sim.fused[one] = self._together(one, sim.fused[rule])
        sim.on_record = self._watch_commands

    def _watched(self, rule: Callable[..., None], beginning: Beginning | None) -> Callable[..., None]:
        sim, shown, moves = self._sim, self._shown, self._run.scenario.mobility.moves

        def handle(st: Any, net: Any, v: int, *rest: Any) -> None:
            if beginning is not None:
                self._beginnings[sim.cause] = beginning
            if v not in shown:
                rule(st, net, v, *rest)
                return
            if moves:
                self._compare(v, NONE)
            if self._memories is not None:
                self._memories.note(sim.cause, rule, *rest)
            before = shown[v]
            rule(st, net, v, *rest)
            self._compare(v, sim.cause)
            if self._memories is not None and not rest:
                self._timer_ran(v, rule, before)

        return handle

    def _timer_ran(self, v: int, rule: Callable[..., None], before: Shown) -> None:
        assert self._memories is not None
        if before.get(self._key) != self._shown[v].get(self._key):
            event = self._memories.decisive(rule, lambda: self._read(self._run.simulation, v).get(self._key))
            if event != NONE:
                self.acted_on[self._sim.cause] = event
        self._memories.timer_ran(rule)

    def _together(
        self, one: Callable[..., None], fused: Callable[..., None] | None
    ) -> Callable[..., None] | None:
        """The rule for all receivers of a broadcast, which is quicker, unless one of them is watched."""
        if fused is None:
            return None

        def handle_all(st: Any, net: Any, receivers: list[tuple[int, int]], m: Any) -> None:
            if all(w not in self._shown for w, _ in receivers):
                fused(st, net, receivers, m)
            else:
                for w, i in receivers:
                    one(st, net, w, i, m)

        return handle_all

    def _watch_commands(self, entry: Record) -> None:
        """A command is recorded right after it has taken effect."""
        if entry[0] == COMMAND:
            for v in self._shown:
                self._compare(v, NONE, entry[2])

    def _compare(self, v: int, event: int, command: int | None = None) -> None:
        before, after = self._shown[v], self._read(self._run.simulation, v)
        if before != after:
            self._shown[v] = after
            self.changes[v].append(Change(self._run.now, event, before, after, command))

    def take_records(self) -> None:
        """Read the trace of what was played since the last call."""
        for record in self._run.drain():
            if record[0] == SEND:
                self._sent[record[2]] = record
            elif record[0] == RECV:
                self._received[record[2], record[3]] = record[1]

    def latest(self, v: int, key: Any, until: tuple[float, int]) -> Change | None:
        """The latest change of what v shows under this key, before this time and event."""
        for change in reversed(self.changes[v]):
            if (change.t, change.event) < until and change.before.get(key) != change.after.get(key):
                return change
        return None

    def causes(self, event: int, v: int) -> tuple[list[Carried], Beginning | None]:
        """The messages that led to an event at node v, the latest first, and how it began; None: that is not known."""
        found, messages = list[Carried](), self._run.protocol.messages
        while (record := self._sent.get(event)) is not None and (event, v) in self._received:
            _, sent, _, cause, sender, _, kind, _ = record
            found.append(Carried(messages[kind].name, sender, v, sent, self._received[event, v]))
            event, v = cause, sender
        return found, self._beginnings.get(event)
