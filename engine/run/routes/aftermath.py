"""Records what the nodes' state does not tell about an unsubscription: its messages, and the fate of the old entries.

An entry is *old* while it points at a position of the node that has left. Only the request is watched all the time. The
other rules of the routing layer are watched from then on, until no entry has been old for a while.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Literal, NamedTuple

from engine.core.declare import NONE, Layer
from engine.run import views
from engine.run.routes.entries import entries_at, roots_of, table_layer, working
from engine.run.routes.leases import leases_of
from engine.run.routes.types import Replacement, RingEntry, SentMessages
from engine.run.routes.waste import WasteLog
from engine.run.rule_watch import RuleWatch
from engine.run.run import Run

QUIET_S = 30.0
"""After this time without an old entry, no message is in flight that could make an entry old."""
CLOSE_S = 0.5
"""An unsubscription so soon after another gets no history, because beginning one reads the tables of all nodes."""
Name = tuple[int, int]
"""An entry's node and position."""
_Cause = Literal["check", "message", "timer"]


@dataclass
class History:
    """The fate of the entries that point at `node`. It holds while all nodes keep their `roots` and `positions`."""

    node: int
    channel: int
    roots: list[int]
    positions: list[list[int]]
    waste: WasteLog
    busy_t: float  # when an entry was last old, or a copy that used one was last handled
    is_watched: bool = True
    is_renumbered: bool = False
    old: dict[Name, RingEntry] = field(default_factory=dict)  # as the latest rule has left them
    replaced: dict[Name, Replacement] = field(default_factory=dict)
    candidates: dict[Name, tuple[int, float]] = field(default_factory=dict)  # of old entries: position, since


class Aftermath(NamedTuple):
    """What has happened since `node` unsubscribed. It refers to no run, so an identical run can continue it."""

    t: float
    node: int
    sent: list[SentMessages] | None
    history: History | None


class _EntryWatch(RuleWatch[None]):
    """Continues a history with the rules of the routing layer."""

    def __init__(self, run: Run, layer: Layer, history: History) -> None:
        super().__init__(run)
        self._layer, self._history, spec, leases = layer, history, run.protocol, leases_of(layer)
        self._starts = {m.type: m.interval[0] for m in spec.messages if m.has_interval}
        self._quiet_s = run.scaled_time(QUIET_S)
        for kind, message in enumerate(spec.messages):
            if message.type in layer.on:
                self.wrap(kind, partial(self._handle, message.name, False), always=True)
            if message.type in layer.back:
                self.wrap(spec.returned[kind], partial(self._handle, message.name, True), always=True)
        for k, rule in enumerate(spec.timer_rules):
            if rule in layer.every:
                self.after_timer(k, partial(self._after_timer, leases is not None and rule is leases.check))

    def _handle(
        self, name: str, is_returned: bool, _: int, v: int, __: int, m: Any, call: Callable[[], range]
    ) -> None:
        sim, history, first = self.sim, self._history, len(self.sim.trace)
        waste, consequences = history.waste, call()
        self.look(v, "message", name)
        if hasattr(m, "publication"):
            parent = waste.attempt(v, m) if is_returned else waste.behind(sim.cause)
            waste.note(parent, consequences, sim.trace[first:], partial(self._old_position, v))
            if parent is not None:
                history.busy_t = sim.now

    def _old_position(self, v: int, m: Any) -> int:
        """Return the position from which node v sends the message m if its entry there is old, or else NONE."""
        start = self._starts.get(type(m))
        if start is None or (p := self.simulation.deliveries.get(m.publication)) is None:
            return NONE
        position = int(getattr(m, start))
        return position if p.channel == self._history.channel and (v, position) in self._history.old else NONE

    def _after_timer(self, is_check: bool, v: int) -> None:
        history = self._history
        self.look(v, "check" if is_check else "timer")
        if history.old:
            history.busy_t = self.sim.now
        if history.is_renumbered or self.sim.now - history.busy_t > self._quiet_s:
            history.is_watched = False
            self.stop()

    def look(self, v: int, cause: _Cause, message: str = "") -> None:
        """Note how the rule that has just run has changed node v's entries."""
        history, now = self._history, self.sim.now
        if v >= len(history.positions):  # the node has joined since
            history.is_renumbered = True
            return
        entries = entries_at(self.simulation, self._layer, v, history.channel)
        if [entry["position"] for entry in entries] != history.positions[v]:
            history.is_renumbered = True
        targets = history.positions[history.node] if history.roots[v] == history.roots[history.node] else ()
        for entry in entries:
            name = v, entry["position"]
            before = history.old.get(name)
            if entry["next"] in targets:
                history.old[name] = entry
                history.replaced.pop(name, None)
                if before is None or before["candidate"] != entry["candidate"]:
                    history.candidates.pop(name, None)
                    if before is not None and cause == "message":
                        history.candidates[name] = entry["candidate"], now
            elif before is not None:
                del history.old[name]
                history.replaced[name] = _replacement(before, entry["next"], now, cause, message)


def _replacement(before: RingEntry, after: int, now: float, cause: _Cause, message: str) -> Replacement:
    lease = before.get("lease")
    has_expired = lease is not None and now - lease["renewed_t"] > lease["expiry_s"]
    return {
        "t": now,
        "before": before["next"],
        "after": after,
        "age_s": None if lease is None else now - lease["renewed_t"],
        "cause": "timer" if cause == "check" and not has_expired else cause,
        "message": message,
    }


class UnsubscriptionWatch(RuleWatch[None]):
    """Records the aftermath of the latest unsubscription of a run."""

    def __init__(self, run: Run) -> None:
        super().__init__(run)
        self.aftermath: Aftermath | None = None
        self._layer = table_layer(run.protocol)
        self._entries: _EntryWatch | None = None
        for request in run.protocol.requests:
            if request.name == "unsubscribe":
                self.wrap(self.sim.kinds[request.type], self._request, always=True)

    def _request(self, _: int, v: int, __: int, m: Any, call: Callable[[], range]) -> None:
        sim, simulation, counts = self.sim, self.simulation, list(self.sim.counts)
        consequences, history = call(), None
        if self.run.applied[-1] in self.run.without_effect:
            return
        if self._layer is not None and (self.aftermath is None or sim.now - self.aftermath.t >= CLOSE_S):
            roots, positions = list(roots_of(simulation)), views.positions(simulation)
            history = History(v, m[0], roots, positions, WasteLog(sim.now, m[0]), sim.now)
        sent: list[SentMessages] = [
            {"message": message.name, "count": after - before}
            for message, before, after in zip(self.run.protocol.messages, counts, sim.counts, strict=True)
            if after > before and message.shape != "local"
        ]
        # A rule that has only set a timer may send its messages later.
        self.continue_with(Aftermath(sim.now, v, sent if sent or not consequences else None, history))
        if self._entries is not None:
            for w in working(simulation):
                self._entries.look(w, "timer")

    def continue_with(self, aftermath: Aftermath | None) -> None:
        """Forget the previous aftermath, and record this one from now on."""
        if self._entries is not None:
            self._entries.stop()
        self.aftermath, self._entries = aftermath, None
        if aftermath and aftermath.history and aftermath.history.is_watched and self._layer is not None:
            self._entries = _EntryWatch(self.run, self._layer, aftermath.history)

    def stop(self) -> None:
        self.continue_with(None)
        super().stop()
