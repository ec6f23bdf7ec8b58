"""Records which routing entries a new subscription changes, and which messages announce it."""

from collections.abc import Callable
from dataclasses import dataclass, field

from engine.core.declare import NONE, Layer
from engine.run import views
from engine.run.routes.entries import entries_at, roots_of, working
from engine.run.routes.types import Announcement, ChangedEntry, NewSubscription, RingEntry
from engine.run.rule_watch import RuleWatch
from engine.run.run import Run

TOGETHER_S = 0.5
"""Subscriptions within this time, such as those of one click, are described together."""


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

    def _next(self, nodes: list[int], channel: int) -> dict[tuple[int, int], int]:
        entries = (one for v in nodes for one in entries_at(self.simulation, self._layer, v, channel))
        return {(one["node"], one["position"]): one["next"] for one in entries}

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
            positions, before = (
                views.positions(self.simulation),
                self._next(working(self.simulation), channel),
            )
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
            or latest.positions != views.positions(self.simulation)  # also if a node has joined
            or not all(self._wants(v) >> latest.channel & 1 and latest.positions[v] for v in latest.nodes)
        ):
            self._latest = None
            self.causes.clear()
        return self._latest

    def channel(self) -> int:
        """Return the channel of the subscriptions that are described, or NONE."""
        latest = self._current()
        return NONE if latest is None else latest.channel

    def described(self, channel: int, entries: list[RingEntry]) -> NewSubscription | None:
        """Describe the latest subscriptions if they are for this channel, whose `entries` are given."""
        if (subscription := self._current()) is None or subscription.channel != channel:
            return None
        roots = roots_of(self.simulation)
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
