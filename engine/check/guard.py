"""Checks that each rule of a run acts only for its own node, shares no memory with other nodes, and lets time pass.

The guard replaces the simulator's `net`, and wraps the rules so that it knows which node is acting. It checks the calls of
`net` and the variables that all nodes share in every case. Watching each access to the declared state takes several times
as long, so that is done only after `watch_state`.
"""

import dis
from collections.abc import Callable
from copy import copy
from functools import lru_cache
from itertools import pairwise
from math import inf
from types import CodeType
from typing import Any, NoReturn, TypeAlias

from engine.check.shared_values import SharedValues
from engine.core.declare import NONE, fields
from engine.core.errors import Interruption
from engine.interpreted.checked_port import CheckedPort
from engine.interpreted.port import Port
from engine.interpreted.simulator import Simulator
from engine.plugins.parts import is_built_in

MAX_AT_ONCE = 50_000  # messages of nodes to themselves at one moment
Rule: TypeAlias = Callable[..., None]


class NotLocal(Interruption):
    """A rule has used a variable of another node, or has called `net` for another node. The text names what it used."""

    def clause(self, place: str) -> str:
        """Describe the violation in a clause. `place` is the function and source line that raised this error."""
        own = f", but may use only {self}[v]" if str(self).startswith("st.") else ""
        return f"{place} uses {self} of another node{own}"


class SharedWrite(NotLocal):
    """A rule has changed a value that all nodes share. `place` is its source line, or empty if the traceback has it."""

    def __init__(self, name: str, place: str = "") -> None:
        super().__init__(name)
        self._place = place

    def clause(self, place: str) -> str:
        return f"{self._place or place} changes {self}, which all nodes share"


class TimeStands(Interruption):
    """Simulated time cannot advance, because nodes keep sending messages to themselves without a delay."""


class Guard(Port):
    """Replaces the `net` of a run, refuses calls on behalf of another node, and passes all other calls on.

    `count_routed` is not guarded, because its node is the subscriber that a statistic is about, and not the acting node.
    `check_time` is called before each rule that may act, and can end the run with an Interruption.
    From the time `traced_from` on, a SharedWrite in a protocol's class names the line instead of the rule.
    """

    __slots__ = ("_breach", "_check_time", "_count", "_moment", "_net", "_shared", "acting", "traced_from")
    _sim: Simulator

    def __init__(self, sim: Simulator, check_time: Callable[[], None] | None = None) -> None:
        """Install this guard as the simulator's `net` and wrap the rules. For a plug-in, also protect the state records."""
        super().__init__(sim)
        self.acting, self._check_time = NONE, check_time
        # `after` counts the timers that are set at one moment of simulated time, to detect endless loops.
        self._moment, self._count = 0.0, 0
        self._breach: NotLocal | None = None
        self._shared: SharedValues | None = None
        self.traced_from = inf
        self._net, sim.net = sim.net, self
        # Switch off the editor's own limit on messages, so that a check has the same result there as elsewhere.
        if isinstance(self._net, CheckedPort):
            self._net.repeats = None
        self._wrap_rules()
        if sim.spec.origin is not None:
            for name in sim.st._fields:
                self._seal(getattr(sim.st, name), f"st.{name}")
            self._seal(sim.st, "st")

    def broadcast(self, v: int, m: Any) -> None:
        """Pass a broadcast on to the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.broadcast")
        self._net.broadcast(v, m)

    def unicast(self, v: int, j: int, m: Any) -> None:
        """Pass on v's message to its neighbour slot j. Raises NotLocal if the running rule belongs to another node."""
        if v != self.acting:
            self._refuse("net.unicast")
        self._net.unicast(v, j, m)

    def send(self, v: int, m: Any) -> None:
        """Pass the call on to the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.send")
        self._net.send(v, m)

    def forward(self, v: int, m: Any) -> None:
        """Pass the call on to the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.forward")
        self._net.forward(v, m)

    def sender(self, v: int, j: int) -> int:
        """Return the result of the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.sender")
        return self._net.sender(v, j)

    def distance(self, v: int, w: int) -> int:
        """Return the result of the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.distance")
        return self._net.distance(v, w)

    def after(self, v: int, delay: float, m: Any) -> None:
        """Set a one-shot timer of node v. Raises NotLocal if the running rule belongs to another node.

        Raises TimeStands if more than `MAX_AT_ONCE` timers are set without simulated time advancing.
        """
        if v != self.acting:
            self._refuse("net.after")
        now = self._sim.now
        self._moment, self._count = now, self._count + 1 if now == self._moment else 0
        if self._count > MAX_AT_ONCE:
            raise TimeStands
        self._net.after(v, delay, m)

    def deliver(self, v: int, channel: int, publication: int) -> None:
        """Pass a delivery on to the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.deliver")
        self._net.deliver(v, channel, publication)

    def uniform(self, v: int) -> float:
        """Return node v's next random number. Raises NotLocal if the running rule belongs to another node."""
        if v != self.acting:
            self._refuse("net.uniform")
        return self._net.uniform(v)

    def note_hops(self, v: int, publication: int, hops: int) -> None:
        """Pass a hop count on to the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.note_hops")
        self._net.note_hops(v, publication, hops)

    def note_withheld(self, v: int, publication: int, reason: str) -> None:
        """Pass a reason on to the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.note_withheld")
        self._net.note_withheld(v, publication, reason)

    def repeat(self, v: int, period_s: float, m: Any) -> None:
        """Pass a periodic timer of node v on to the real `net`. Raises NotLocal if another node's rule is running."""
        if v != self.acting:
            self._refuse("net.repeat")
        self._net.repeat(v, period_s, m)

    def slot_of(self, v: int, w: int) -> int | None:
        """Return v's neighbour slot for node w. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.slot_of")
        return self._net.slot_of(v, w)

    def addressee(self, v: int, j: int) -> int:
        """Return the result of the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.addressee")
        return self._net.addressee(v, j)

    def position(self, v: int) -> tuple[float, float]:
        """Return the result of the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.position")
        return self._net.position(v)

    def snr_db(self, v: int, w: int | None) -> float | None:
        """Return the result of the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.snr_db")
        return self._net.snr_db(v, w)

    def channel_busy(self, v: int) -> bool:
        """Return the result of the real `net`. Raises NotLocal if the running rule belongs to a node other than v."""
        if v != self.acting:
            self._refuse("net.channel_busy")
        return self._net.channel_busy(v)

    def _refuse(self, name: str) -> None:
        """Raise NotLocal for the method `name` of `net`, unless the call comes from outside a rule."""
        if self.acting != NONE:
            self.stop(NotLocal(name))

    def stop(self, breach: NotLocal) -> NoReturn:
        """Raise the error. If a plug-in's rule catches it, it is raised again when that rule ends."""
        if (name := self._sim.spec.nodes.wording.foreign_state) and not isinstance(breach, SharedWrite):
            breach = NotLocal(name)  # the author of a class knows neither `st` nor `net`
        self._breach = breach
        raise breach

    def _wrap_rules(self) -> None:
        """Wrap the timers and handlers so that the guard knows which node is acting.

        Most events are hellos and beacons, whose built-in handlers only store values. These stay unwrapped, for speed.
        """
        sim, spec = self._sim, self._sim.spec
        # Pair each timer of the simulator with the rule that the protocol has declared for it.
        sim.timers = [
            self._acting(self._strict(*pair)) for pair in zip(sim.timers, spec.timer_rules, strict=True)
        ]
        for kind, handler in enumerate(sim.handlers):
            if _runs_plugin(handler) or _may_act(handler.__code__):
                sim.handlers[kind] = self._acting(self._strict(handler, spec.handler(kind)))
                # The wrapper has no fused version, which would handle all receivers of a broadcast in one call.
                sim.fused[sim.handlers[kind]] = None

    def _acting(self, rule: Rule) -> Rule:
        """Return a wrapper of the rule that calls `check_time`, and records the acting node while the rule runs."""
        check_time = self._check_time

        def call(st: Any, net: Any, v: int, j: int = NONE, m: Any = None) -> None:
            """Run the rule as node v. A timer has no message `m`; a handler gets `m` from the neighbour slot j."""
            if check_time is not None:
                check_time()
            self.acting = v
            if m is None:
                rule(st, net, v)
            else:
                rule(st, net, v, j, m)
            self.acting = NONE

        return call

    def _strict(self, rule: Rule, declared: Rule) -> Rule:
        """Wrap a plug-in's rule so that it fails if it changes a shared value or catches the guard's error.

        `rule` is the simulator's version of the `declared` rule. A built-in rule is returned unchanged.
        """
        if self._sim.spec.origin is None or not _runs_plugin(declared):
            return rule
        sim = self._sim
        shared = self._shared or SharedValues(declared, sim.spec)
        if sim.spec.nodes.functions:  # any of these can call any other
            self._shared = shared

        def call(*arguments: Any) -> None:
            """Run the rule, undo its changes to shared values, and raise any violation that it has committed."""
            self._breach = None
            try:
                if sim.now < self.traced_from:
                    rule(*arguments)
                else:
                    with shared.tracing():
                        rule(*arguments)
            finally:
                changed = shared.undo_changes()  # so that the next case starts from the same values
            if breach := self._breach:
                raise breach
            if changed:
                raise SharedWrite(changed, shared.place)

        return call

    def _seal(self, record: Any, name: str) -> None:
        """Make an assignment to a field of `record` in a rule, such as `st.flood.last = 1`, raise SharedWrite.

        The record gets a subclass that overrides only `__setattr__`, so reading is as fast as before. `name` is the
        record's name in the error message.
        """

        def assign(record: Any, field: str, value: Any) -> None:
            if self.acting != NONE and field in record._fields:
                self.stop(SharedWrite(f"{name}.{field}"))
            object.__setattr__(record, field, value)

        kind = type(record)
        record.__class__ = type(kind.__name__, (kind,), {"__slots__": (), "__setattr__": assign})

    def watch_state(self) -> None:
        """From now on a rule raises NotLocal when it reads or writes a variable of another node."""
        sim, view = self._sim, copy(self._sim.st)
        # Build a copy of the state in which each variable is wrapped to accept only the index of the acting node.
        for layer in sim.spec.layers:
            state = getattr(sim.st, layer.key)
            guarded_state = copy(state)
            for f in fields(layer.state):
                setattr(guarded_state, f.name, _OwnRow(self, state, layer.key, f.name))
            setattr(view, layer.key, guarded_state)

        def watched(rule: Rule) -> Rule:
            """Return a wrapper that gives the rule a view of the state in which only its own node is accessible."""

            def call(st: Any, net: Any, v: int, *rest: Any) -> None:
                view.env, view.par, self.acting = st.env, st.par, v
                rule(view, net, v, *rest)
                self.acting = NONE

            return call

        sim.timers, sim.handlers = list(map(watched, sim.timers)), list(map(watched, sim.handlers))
        # Switch off the fused handlers, which would handle all receivers of a broadcast in one call.
        sim.fused = dict.fromkeys(sim.handlers)


def _runs_plugin(rule: Rule) -> bool:
    """Whether a rule is a plug-in's code, or one of the rules that call the methods of a protocol's class."""
    return not is_built_in(rule) or rule.__module__.startswith("engine.plain.")


@lru_cache(maxsize=512)
def _may_act(code: CodeType) -> bool:
    """Return whether a handler uses its argument `net` for anything but `net.now()`."""
    net = code.co_varnames[1]
    for instruction, following in pairwise(dis.get_instructions(code)):
        # One bytecode instruction can load two variables. The next instruction then applies to the last of them.
        operands = instruction.argval if isinstance(instruction.argval, tuple) else (instruction.argval,)
        if net in operands and (operands[-1] != net or following.argval != "now"):
            return True
    return False


class _OwnRow:
    """A field of the state that only the acting node may index."""

    __slots__ = ("_column", "_guard", "_name")

    def __init__(self, guard: Guard, state: Any, key: str, field: str) -> None:
        """Wrap the per-node variable `field` of `state`, which is the state of the layer named `key`."""
        self._guard, self._column, self._name = guard, getattr(state, field), f"st.{key}.{field}"

    def __len__(self) -> int:
        return len(self._column)

    def __getitem__(self, v: int) -> Any:
        if v != self._guard.acting:
            self._guard.stop(NotLocal(self._name))
        return self._column[v]

    def __setitem__(self, v: int, value: Any) -> None:
        if v != self._guard.acting:
            self._guard.stop(NotLocal(self._name))
        self._column[v] = value
