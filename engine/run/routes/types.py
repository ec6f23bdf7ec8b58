"""Declares the JSON data that describes routing entries. Nodes are indices, times are virtual seconds, and -1 is none."""

from typing import Annotated

from pydantic import Field
from typing_extensions import TypedDict


class TurnedHop(TypedDict):
    """A broker has changed its next hop towards a subscriber."""

    node: int
    before: int
    after: int
    before_at: Annotated[
        list[float], Field(description="x and y of `before` when last heard; empty: unknown")
    ]


class StoredSent(TypedDict):
    """A broker has sent publications that it had stored for a subscriber."""

    node: int
    count: int


class Migration(TypedDict):
    """What a broker's change of parent has done to the routes towards one subscriber."""

    t: float
    node: int
    parent: Annotated[int, Field(description="its new parent")]
    message: Annotated[str, Field(description="the name of the message that announces the migration")]
    sent: Annotated[int, Field(description="how often that message was sent")]
    route: Annotated[
        list[list[int]], Field(description="the sender and the receiver of each arrived message")
    ]
    turned: Annotated[list[TurnedHop], Field(description="in the order of time")]
    stored: list[StoredSent]
    arrived: Annotated[int, Field(description="how many of these publications the subscriber has")]


class NextHops(TypedDict):
    """The brokers' next hops towards one subscriber."""

    subscriber: int
    brokers: Annotated[list[int], Field(description="the working brokers")]
    hops: Annotated[list[int], Field(description="the next hop of each of these brokers")]
    migration: Annotated[
        Migration | None, Field(description="the latest that turned a hop, until the next publication")
    ]


class RingEntry(TypedDict):
    """The next subscriber that a node stores for one of its ring positions. All values but `node` are positions."""

    node: int
    key: Annotated[int, Field(description="the `key` of its row in the node's table")]
    position: int
    next: int
    candidate: Annotated[int, Field(description="it replaces `next` unless that is renewed")]
    is_wrong: bool


class ChangedEntry(TypedDict):
    """An entry that names a new subscriber, and named the position `before` when that node subscribed."""

    node: int
    position: int
    before: int


class Announcement(TypedDict):
    """The messages that have announced a subscription."""

    message: Annotated[str, Field(description="their name")]
    sent: int
    is_broadcast: bool
    route: Annotated[list[list[int]], Field(description="the sender and the receiver of each first arrival")]


class NewSubscription(TypedDict):
    """What the nodes that have subscribed together have changed."""

    t: Annotated[float, Field(description="when the last of them subscribed")]
    nodes: list[int]
    changed: list[ChangedEntry]
    other_changes: Annotated[int, Field(description="how many further entries have changed meanwhile")]
    announcement: Annotated[
        Announcement | None, Field(description="null: other messages or timers have changed entries too")
    ]


class RingEntries(TypedDict):
    """The entries of all working nodes for one channel."""

    channel: str
    entries: list[RingEntry]
    subscription: Annotated[
        NewSubscription | None,
        Field(description="the latest, until the next publication or a renumbering of the ring"),
    ]
