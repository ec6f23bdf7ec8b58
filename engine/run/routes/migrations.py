"""Describes the brokers' next hops towards a subscriber, and records how a migration turns them.

The protocol declares the overlay `routes`, and marks the message of a migration with `Message.migration`.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable
from dataclasses import dataclass, field

from engine.core.declare import NONE, ProtocolSpec
from engine.run.routes.types import Migration, NextHops, TurnedHop
from engine.run.rule_watch import RuleWatch
from engine.run.run import Run

KEPT_MIGRATIONS = 16


def has_next_hops(spec: ProtocolSpec) -> bool:
    """Whether the protocol declares brokers and their next hops."""
    return "next" in spec.overlays.get("routes", {}) and "brokers" in spec.overlays


@dataclass
class _Migration:
    """One migration. `turned` and `stored` are by subscriber, and `stored` maps a publication to its first sender."""

    t: float
    node: int
    parent: int
    published: int
    sent: int = 0
    route: list[list[int]] = field(default_factory=list)
    turned: dict[int, dict[int, TurnedHop]] = field(default_factory=lambda: defaultdict(dict))
    stored: dict[int, dict[int, int]] = field(default_factory=lambda: defaultdict(dict))


class MigrationWatch(RuleWatch[_Migration]):
    """Records the latest migrations of a run."""

    def __init__(self, run: Run) -> None:
        super().__init__(run)
        spec = run.protocol
        self._latest: deque[_Migration] = deque(maxlen=KEPT_MIGRATIONS)
        self._heard_at: dict[tuple[int, int], list[float]] = {}
        self._kind = next((k for k, m in enumerate(spec.messages) if m.migration), NONE)
        for layer in spec.layers if self._kind != NONE else ():
            for kind, message in enumerate(spec.messages):
                is_local = message.shape == "local"
                if message.type in layer.on and "routes" in layer.overlays:
                    self.wrap(kind, self._observe, always=is_local)
                elif message.type in layer.on and "brokers" in layer.overlays and not is_local:
                    self.wrap(kind, self._hear, always=True)

    def _hear(self, _: int, v: int, sender: int, _m: object, call: Callable[[], range]) -> None:
        """Remember where v last heard a neighbour, because a picture shows the old hop to a broker that has left."""
        call()
        if sender != NONE:
            network = self.run.network
            self._heard_at[v, sender] = [network.x[sender], network.y[sender]]

    def _slots(self, v: int) -> list[int]:
        return list((self.simulation.overlay("routes", "next") or [])[v])

    def _stored(self, v: int) -> set[tuple[int, int]]:
        """Return the subscriber and the number of each publication that v stores."""
        owed, kept = (self.simulation.overlay("store", part) for part in ("kept_for", "publication"))
        if owed is None or kept is None:
            return set()
        return {(s, number) for s, number in zip(owed[v], kept[v], strict=True) if s != NONE}

    def _observe(self, kind: int, v: int, sender: int, _m: object, call: Callable[[], range]) -> None:
        sim, migration = self.sim, self.causes.get(self.sim.cause)
        slots, count = self._slots(v), sim.counts[self._kind]
        stored = self._stored(v) if migration else set()
        consequences = call()
        sent = sim.counts[self._kind] - count
        if sent and kind != self._kind:
            migration = _Migration(sim.now, v, self.simulation.parent(v), len(self.run.publications))
            self._latest.append(migration)
        if migration is None:
            return
        self.follow(consequences, migration)
        migration.sent += sent
        if kind == self._kind:
            migration.route.append([sender, v])
        if sent or kind == self._kind:
            self._note_turns(migration, v, slots)
        for s, number in stored - self._stored(v) if stored and consequences else ():
            migration.stored[s].setdefault(number, v)

    def _note_turns(self, migration: _Migration, v: int, slots: list[int]) -> None:
        for s, (old, new) in enumerate(zip(slots, self._slots(v), strict=True)):
            if old != new:
                before = self.peer(v, old)
                at = self._heard_at.get((v, before), [])
                migration.turned[s][v] = TurnedHop(
                    node=v, before=before, after=self.peer(v, new), before_at=at
                )

    def _migration(self, s: int) -> Migration | None:
        """Describe the latest migration that has turned a hop towards s, unless a publication has followed it."""
        publications = self.run.publications
        found = next((one for one in reversed(self._latest) if s in one.turned), None)
        if found is None or found.published != len(publications):
            return None
        stored = found.stored.get(s, {})
        return {
            "t": found.t,
            "node": found.node,
            "parent": found.parent,
            "message": self.run.protocol.messages[self._kind].name,
            "sent": found.sent,
            "route": list(found.route),
            "turned": list(found.turned[s].values()),
            "stored": [{"node": v, "count": count} for v, count in Counter(stored.values()).items()],
            "arrived": sum(0 < k <= len(publications) and s in publications[k - 1].delivered for k in stored),
        }

    def next_hops(self, wanted: int) -> NextHops | None:
        """Describe the hops towards the node `wanted` if it subscribes, or else towards the only subscriber."""
        simulation = self.simulation
        subscribers = set[int]().union(*simulation.topics.subscribers.values())
        if wanted not in subscribers and len(subscribers) != 1:
            return None
        s = wanted if wanted in subscribers else min(subscribers)
        slots, is_broker = simulation.overlay("routes", "next"), simulation.overlay("brokers", "is_broker")
        if slots is None or is_broker is None:
            return None
        brokers = [v for v in range(self.sim.n) if is_broker[v] and self.sim.alive[v]]
        hops = [self.peer(v, slots[v][s]) for v in brokers]
        return {"subscriber": s, "brokers": brokers, "hops": hops, "migration": self._migration(s)}
