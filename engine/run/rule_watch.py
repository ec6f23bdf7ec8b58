"""Wraps the rules of an interpreted run, to follow one event through the messages that it causes.

Every message and timer gets the engine's next sequence number, and `sim.cause` is the number of the event that is being
handled. The numbers that a rule uses up therefore name its consequences. This needs no trace, so it works in replays too.
"""

from collections.abc import Callable
from typing import Any

from engine.core.declare import NONE
from engine.run.run import Run

MOST_CONSEQUENCES = 20_000
Observer = Callable[[int, int, int, Any, Callable[[], range]], None]
"""Gets the kind, receiver, sender and message, and must call the rule, which returns the numbers of its consequences."""


class RuleWatch[Cause]:
    """The base of an observer. `causes` maps the sequence numbers of consequences to the event that is followed."""

    def __init__(self, run: Run) -> None:
        self.run, self.simulation = run, run.simulation
        self.sim = run.simulation.interpreted().sim
        self.causes: dict[int, Cause] = {}
        self._wrapped: list[tuple[int, Any, Any]] = []
        self._wrapped_timers: list[tuple[int, Any, Any]] = []

    def wrap(self, kind: int, observer: Observer, *, always: bool) -> None:
        """Pass the messages of this kind to `observer`. Unless `always` is set, it gets only consequences."""
        sim, rule = self.sim, self.sim.handlers[kind]
        fused = sim.fused.get(rule)

        def is_wanted() -> bool:
            return bool(self._wrapped) and (always or sim.cause in self.causes)

        def handle(st: Any, net: Any, v: int, j: int, m: Any) -> None:
            def call() -> range:
                first = sim.seq
                rule(st, net, v, j, m)
                return range(first, sim.seq)

            if is_wanted():
                observer(kind, v, self.peer(v, j), m, call)
            else:
                rule(st, net, v, j, m)

        def handle_all(st: Any, net: Any, receivers: Any, m: Any) -> None:
            if fused is None or is_wanted():
                for v, j in receivers:
                    handle(st, net, v, j, m)
            else:
                fused(st, net, receivers, m)

        sim.handlers[kind], sim.fused[handle] = handle, handle_all
        self._wrapped.append((kind, rule, handle))

    def after_timer(self, k: int, observer: Callable[[int], None]) -> None:
        """Call `observer` with the node whenever the k-th periodic timer has fired there."""
        rule = self.sim.timers[k]

        def fire(st: Any, net: Any, v: int) -> None:
            rule(st, net, v)
            if self._wrapped_timers:
                observer(v)

        self.sim.timers[k] = fire
        self._wrapped_timers.append((k, rule, fire))

    def peer(self, v: int, j: int) -> int:
        """Return the node at slot j of node v, or NONE."""
        peers = self.sim.peers[v]
        return peers[j] if 0 <= j < len(peers) else NONE

    def follow(self, numbers: range, cause: Cause) -> None:
        """Follow these consequences too. Beyond a limit, the oldest consequences are forgotten."""
        for number in numbers:
            self.causes[number] = cause
        while len(self.causes) > MOST_CONSEQUENCES:
            del self.causes[next(iter(self.causes))]

    def stop(self) -> None:
        """Stop observing. A wrapper that another observer has wrapped since stays, and only calls its rule."""
        for kind, rule, handle in self._wrapped:
            if self.sim.handlers[kind] is handle:
                self.sim.handlers[kind] = rule
                del self.sim.fused[handle]
        for k, rule, fire in self._wrapped_timers:
            if self.sim.timers[k] is fire:
                self.sim.timers[k] = rule
        self._wrapped, self._wrapped_timers = [], []
