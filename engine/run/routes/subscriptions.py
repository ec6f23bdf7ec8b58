"""Describes the next subscriber that each ring position stores, and records which entries a new subscription changes.

The entries are read from the table that the protocol declares for the inspector: its first column of the kind `position`
is the next subscriber, and its second is the candidate. They are what the nodes believe, so they stay true after a fault.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field

from engine.core.declare import NONE, Layer, ProtocolSpec
from engine.run import views
from engine.run.routes.types import Announcement, ChangedEntry, NewSubscription, RingEntries, RingEntry
from engine.run.rule_watch import RuleWatch
from engine.run.run import Run

TOGETHER_S = 0.5
"""Subscriptions within this time, such as those of one click, are described together."""


def table_layer(spec: ProtocolSpec) -> Layer | None:
    """Return the layer with the routing table if the protocol declares a ring and subscriptions, or else None."""
    if "ring" not in spec.overlays or "wants" not in spec.overlays.get("subscriptions", {}):
        return None
    return next((layer for layer in spec.layers if layer.table is not None), None)


@dataclass
class _Subscription:
    """Subscriptions from `first_t` to `t`. `before` and `announced` name an entry by its node and position."""

    first_t: float
    t: float
    channel: int
    published: int
    positions: list[list[int]]
    before: dict[tuple[int, int], int]
    nodes: list[int] = field(default_factory=list)
    announced: set[tuple[int, int]] = field(default_factory=set)
    sent: dict[int, int] = field(default_factory=dict)  # by the kind of message
    first_sender: dict[int, int] = field(default_factory=dict)  # by receiver


class SubscriptionWatch(RuleWatch[_Subscription]):
    """Records the latest subscriptions of a run. `layer` has the routing table."""

    def __init__(self, run: Run, layer: Layer) -> None:
        super().__init__(run)
        self._layer = layer
        self._latest: _Subscription | None = None
        messages = run.protocol.messages
        self._kinds = [k for k, m in enumerate(messages) if m.shape == "subscription"]
        for kind, message in enumerate(messages):
            if message.shape == "local" and "channel" in (fields := message.type.__annotations__):
                if "publication" not in fields:
                    self.wrap(kind, self._request, always=True)
            elif kind in self._kinds:
                self.wrap(kind, self._announce, always=False)

    def _entries(self, v: int, channel: int) -> list[RingEntry]:
        """Return v's entries, without judging them."""
        assert self._layer.table is not None
        found = []
        # The table of an edited protocol may be faulty. It then has no picture, but the run goes on.
        with suppress(Exception):
            table = self._layer.table(self.sim.st, v, channel, self.sim.now)
            columns = [k for k, (_, kind) in enumerate(table["columns"]) if kind == "position"]
            for key, position, cells in table["rows"] if columns else ():
                values = [NONE if cells[k] is None else int(cells[k]) for k in columns] + [NONE]
                found.append(
                    RingEntry(
                        node=v,
                        key=key,
                        position=position,
                        next=values[0],
                        candidate=values[1],
                        is_wrong=False,
                    )
                )
        return found

    def _next(self, nodes: list[int], channel: int) -> dict[tuple[int, int], int]:
        return {(v, one["position"]): one["next"] for v in nodes for one in self._entries(v, channel)}

    def _working(self) -> list[int]:
        return [v for v, alive in enumerate(self.sim.alive) if alive]

    def _wants(self, v: int) -> int:
        return int((self.simulation.overlay("subscriptions", "wants") or [])[v])

    def _request(self, _: int, v: int, __: int, _m: object, call: Callable[[], range]) -> None:
        """Begin to follow a request of the application if it adds a subscription."""
        sim, wants, counts = self.sim, self._wants(v), list(self.sim.counts)
        consequences = call()
        channel, latest = (self._wants(v) & ~wants).bit_length() - 1, self._latest
        if not 0 <= channel < len(self.simulation.topics.names):
            return
        published = len(self.run.publications)
        if (
            latest is None
            or (latest.channel, latest.published) != (channel, published)
            or sim.now - latest.first_t > TOGETHER_S
        ):
            self.causes.clear()
            positions, before = views.positions(self.simulation), self._next(self._working(), channel)
            latest = self._latest = _Subscription(sim.now, sim.now, channel, published, positions, before)
        latest.t = sim.now
        latest.nodes += [v] * (v not in latest.nodes)
        self._count(latest, counts, consequences)

    def _count(self, subscription: _Subscription, counts: list[int], consequences: range) -> None:
        """Count the messages that were sent since the engine had these `counts`, and follow them."""
        self.follow(consequences, subscription)
        for kind in self._kinds:
            if sent := self.sim.counts[kind] - counts[kind]:
                subscription.sent[kind] = subscription.sent.get(kind, 0) + sent

    def _announce(self, kind: int, v: int, sender: int, _m: object, call: Callable[[], range]) -> None:
        subscription, counts = self.causes[self.sim.cause], list(self.sim.counts)
        before = self._next([v], subscription.channel)
        self._count(subscription, counts, call())
        after = self._next([v], subscription.channel)
        subscription.announced |= {entry for entry in after if after[entry] != before.get(entry)}
        if (
            sender != NONE
            and v not in subscription.nodes
            and v in views.receivers(self.simulation, sender, kind)
        ):
            subscription.first_sender.setdefault(v, sender)

    def _current(self) -> _Subscription | None:
        """Return the latest subscriptions, and forget them once their description no longer fits the run."""
        latest = self._latest
        if latest and (
            latest.published != len(self.run.publications)
            or not all(self._wants(v) >> latest.channel & 1 and latest.positions[v] for v in latest.nodes)
            or latest.positions != views.positions(self.simulation)
        ):
            self._latest = None
            self.causes.clear()
        return self._latest

    def _described(self, subscription: _Subscription, entries: list[RingEntry]) -> NewSubscription:
        roots = self.simulation.overlay("tree", "root") or [NONE] * self.sim.n
        # Each partition numbers its own ring.
        own = {(roots[v], p) for v in subscription.nodes for p in subscription.positions[v]}
        differing = [
            (one, before)
            for one in entries
            if (before := subscription.before.get((one["node"], one["position"]), NONE)) != one["next"]
        ]
        changed = [
            ChangedEntry(node=one["node"], position=one["position"], before=before)
            for one, before in differing
            if (roots[one["node"]], one["next"]) in own
        ]
        announcement: Announcement | None = None
        if len(subscription.sent) == 1 and all(
            (one["node"], one["position"]) in subscription.announced for one in changed
        ):
            [(kind, sent)] = subscription.sent.items()
            message = self.run.protocol.messages[kind]
            announcement = {
                "message": message.name,
                "sent": sent,
                "is_broadcast": bool(message.over),
                "route": [[sender, v] for v, sender in subscription.first_sender.items()],
            }
        return {
            "t": subscription.t,
            "nodes": list(subscription.nodes),
            "changed": changed,
            "other_changes": len(differing) - len(changed),
            "announcement": announcement,
        }

    def entries(self, wanted: str | None) -> RingEntries | None:
        """Describe the entries for the channel `wanted`, or else for the channel of a new subscription, if there is one."""
        simulation, latest, names = self.simulation, self._current(), self.simulation.topics.names
        channel = names.index(wanted) if wanted in names else latest.channel if latest else NONE
        if channel == NONE:
            return None
        simulation.truth()
        entries = []
        for v in self._working():
            own = self._entries(v, channel)
            wrong = simulation.wrong_entries(self._layer, v, channel, [one["key"] for one in own])
            for one, is_wrong in zip(own, wrong, strict=True):
                one["is_wrong"] = is_wrong
            entries += own
        subscription = self._described(latest, entries) if latest and latest.channel == channel else None
        return {"channel": names[channel], "entries": entries, "subscription": subscription}
