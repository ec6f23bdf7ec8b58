"""The commands `subscribe` and `unsubscribe` start and end a node's subscription to a channel or a content filter."""

from collections.abc import Collection, Sequence
from typing import ClassVar, Literal

from pydantic import model_validator

from engine.commands.command import Menu, Wording
from engine.commands.node_registry import NodeRegistry, Subject
from engine.commands.outage import Target
from engine.commands.request import Request, fields_of
from engine.commands.world import World
from engine.core.promises import Promise
from engine.core.rng import Stream
from engine.documents.content import check_filter


class _Subscription(Request):
    """The base class of `Subscribe` and `Unsubscribe`."""

    on: ClassVar[bool]

    @model_validator(mode="after")
    def _is_filter(self) -> _Subscription:
        check_filter(self.content or {})
        return self

    def follow(self, registry: NodeRegistry) -> None:
        registry.subscribe(self.node, self.subject, self.on)

    def check_state(self, simulation: World, path: str) -> None:
        """Also raise ScenarioError if the protocol's tables have no room for one more subscription."""
        super().check_state(simulation, path)
        if self.on:
            simulation.check_records()

    def ask(self, simulation: World, v: int, number: int) -> None:
        """Record that node v subscribes to, or unsubscribes from, the channel or filter with this number."""
        simulation.subscribe(v, number, self.on)


class Subscribe(_Subscription):
    """A node subscribes to a channel, or to all events that match a filter."""

    title = "Subscribe"
    wording = Wording(
        "{node}",
        "subscribes to [{channel}][{content}]",
        "subscribed to [{channel}][{content}]",
        "nodes subscribe",
        story=("subscribed {who}[ to “{topic}”]", "{who} subscribed[ to “{topic}”]"),
        counterexample=("{node} subscribes to {subject}", "subscriptions begin"),
    )
    symbol, effect = "sub", "change"
    covered_by = (Promise.QUIET,)
    menu = Menu("node", "s", when="unsubscribed")
    on = True

    do: Literal["subscribe"]


class Unsubscribe(_Subscription):
    """A node unsubscribes from a channel or a filter."""

    title = "Unsubscribe"
    wording = Wording(
        "{node}",
        "unsubscribes from [{channel}][{content}]",
        "unsubscribed from [{channel}][{content}]",
        "nodes unsubscribe",
        story=("unsubscribed {who}[ from “{topic}”]", "{who} unsubscribed[ from “{topic}”]"),
        counterexample=("{node} unsubscribes from {subject}", "subscriptions end"),
    )
    symbol, effect = "unsub", "change"
    covered_by = (Promise.QUIET,)
    menu = Menu("node", "s", when="subscribed")
    on = False

    do: Literal["unsubscribe"]

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        subscribers = simulation.topics.subscribers.get(self.number(simulation), ())
        return simulation.network.index(self.node) in subscribers


def churn(
    subscribers: dict[Subject, list[str]], nodes: Sequence[str], t: float, stream: Stream
) -> list[Unsubscribe | Subscribe]:
    """Return the two commands that move a random subscription to another of `nodes`, or [] if that is impossible.

    subscribers: the ids of the subscribers of each subject; this function updates them.
    """
    subscriptions = [
        (subject, node) for subject, subscriber_ids in subscribers.items() for node in subscriber_ids
    ]
    if not subscriptions:
        return []
    subject, node = subscriptions[stream.below(len(subscriptions))]
    taken = set(subscribers[subject])
    non_subscribers = [successor for successor in nodes if successor not in taken]
    if not non_subscribers:
        return []
    successor = non_subscribers[stream.below(len(non_subscribers))]
    subscribers[subject].remove(node)
    subscribers[subject].append(successor)
    return [
        Unsubscribe.at(t, node=node, **fields_of(subject)),
        Subscribe.at(t, node=successor, **fields_of(subject)),
    ]
