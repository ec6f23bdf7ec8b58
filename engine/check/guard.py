"""Watch the rules of a run: each stays at its own node, and lets time pass."""

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from engine.core.checked_port import CheckedPort
from engine.core.declare import NONE, fields
from engine.core.errors import Interruption
from engine.core.port import Port
from engine.core.simulator import Simulator

MAX_AT_ONCE = 50_000  # messages of nodes to themselves at one moment


class NotLocal(Interruption):
    """The rule of one node has reached for another node. The text says for what."""


class TimeStands(Interruption):
    """Nodes keep sending to themselves without a delay."""


class Guard(Port):
    """The `net` of a checked run. After `watch_state`, rules get a view of the state that has only their own node."""

    _sim: Simulator

    def __init__(self, sim: Simulator) -> None:
        super().__init__(sim)
        self.acting = NONE
        self._moment, self._count = 0.0, 0
        sim.net = self

    def after(self, v: int, delay: float, m: Any) -> None:
        self._check(v, "net.after")
        now = self._sim.now
        self._moment, self._count = now, self._count + 1 if now == self._moment else 0
        if self._count > MAX_AT_ONCE:
            raise TimeStands
        super().after(v, delay, m)

    def deliver(self, v: int, channel: int, publication: int) -> None:
        self._check(v, "net.deliver")
        super().deliver(v, channel, publication)

    def _check(self, v: int, name: str) -> None:
        if self.acting not in (NONE, v):
            raise NotLocal(name)

    def watch_state(self) -> None:
        """From now on a rule raises NotLocal when it reads or writes a variable of another node."""
        sim, view = self._sim, SimpleNamespace(content=getattr(self._sim.st, "content", None))
        for layer in sim.spec.layers:
            state = getattr(sim.st, layer.key)
            columns = {f.name: _OwnRow(self, state, layer.key, f.name) for f in fields(layer.state)}
            setattr(view, layer.key, SimpleNamespace(**columns))

        def watched(rule: Callable[..., None]) -> Callable[..., None]:
            def call(st: Any, net: Any, v: int, *rest: Any) -> None:
                self.acting, view.env, view.par = v, st.env, st.par
                rule(view, net, v, *rest)

            return call

        sim.timers, sim.handlers = list(map(watched, sim.timers)), list(map(watched, sim.handlers))
        sim.fused = dict.fromkeys(sim.handlers)


class PluginGuard(Guard, CheckedPort):
    """The same for a plug-in, whose messages are checked too."""


class _OwnRow:
    """A field of the state that only the acting node may index."""

    __slots__ = ("_column", "_guard", "_name")

    def __init__(self, guard: Guard, state: Any, key: str, field: str) -> None:
        self._guard, self._column, self._name = guard, getattr(state, field), f"st.{key}.{field}"

    def __len__(self) -> int:
        return len(self._column)

    def __getitem__(self, v: int) -> Any:
        if v != self._guard.acting:
            raise NotLocal(self._name)
        return self._column[v]

    def __setitem__(self, v: int, value: Any) -> None:
        if v != self._guard.acting:
            raise NotLocal(self._name)
        self._column[v] = value
