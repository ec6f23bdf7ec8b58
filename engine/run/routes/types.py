"""Declares the JSON data that describes routing entries. Nodes are indices, times are virtual seconds, and -1 is none."""

from typing import Annotated, Any, Literal, NotRequired, TypedDict

from pydantic import Field


def _optional(description: str) -> Any:
    return Field(description=description, json_schema_extra={"x-optional": True})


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


class LeaseTimer(TypedDict):
    """A time that governs leases, and the parameter that sets it."""

    param: str
    seconds: Annotated[float, Field(description="the effective value, which may exceed the parameter's")]
    phrase: Annotated[str, Field(description="the words before the value, such as `expiry at`")]


class LeaseRules(TypedDict):
    """What a protocol declares about its leases. The texts are complete sentences."""

    message: Annotated[str, Field(description="the name of the message that renews an entry")]
    lease: Annotated[LeaseTimer, Field(description="an older entry is stale")]
    expiry: Annotated[LeaseTimer, Field(description="an older entry has expired")]
    check: Annotated[LeaseTimer, Field(description="the period of the search for expired entries")]
    on_expiry: Literal["replace", "delete"]
    stale_text: Annotated[str, Field(description="what nodes do with a stale entry")]
    expiry_text: Annotated[str, Field(description="what a check does with an expired entry")]
    candidate_text: Annotated[str, Field(description="what a candidate is; empty: there are no candidates")]
    no_candidate_text: Annotated[str, Field(description="when an entry gets a candidate, or empty")]


class EntryLease(TypedDict):
    """The lease of an entry that is not empty. The entry's age counts from `renewed_t`."""

    renewed_t: float
    state: Annotated[
        Literal["fresh", "stale", "expired"],
        Field(description="`expired`: it is stale, and the next check will replace or delete it"),
    ]
    stale_s: Annotated[float, Field(description="the age beyond which it is stale at this node")]
    expiry_s: Annotated[float, Field(description="the age beyond which it has expired at this node")]


class Replacement(TypedDict):
    """How an entry has stopped pointing at the position `before` of a node that has unsubscribed."""

    t: float
    before: int
    after: Annotated[int, Field(description="its value right afterwards; -1: it was emptied")]
    age_s: Annotated[float | None, Field(description="its age at that time; null: entries have no age")]
    cause: Annotated[
        Literal["check", "message", "timer"],
        Field(description="`check`: it had expired; `timer`: any other periodic rule"),
    ]
    message: Annotated[str, Field(description="the name of the message if that is the cause, or empty")]


class RingEntry(TypedDict):
    """The next subscriber that a node stores for one of its ring positions. `next` and `candidate` are positions.

    An optional field is missing if it does not apply or is not known.
    """

    node: int
    key: Annotated[int, Field(description="the `key` of its row in the node's table")]
    position: int
    next: int
    candidate: Annotated[int, Field(description="it replaces `next` unless that is renewed")]
    is_wrong: bool
    next_node: NotRequired[Annotated[int, _optional("the node at `next`, if it subscribes")]]
    candidate_node: NotRequired[Annotated[int, _optional("the node at `candidate`, if it subscribes")]]
    lease: NotRequired[Annotated[EntryLease, _optional("if the protocol declares leases")]]
    candidate_t: NotRequired[Annotated[float, _optional("when a message made it the candidate")]]
    old_node: NotRequired[
        Annotated[int, _optional("the entry is old: `next` is a position of this node, which has left")]
    ]
    replaced: NotRequired[Annotated[Replacement, _optional("the entry was old, and is not old now")]]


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


class EntryName(TypedDict):
    """Names an entry by its node and its position."""

    node: int
    position: int


class RingEntries(TypedDict):
    """The entries of all working nodes for one channel."""

    channel: str
    entries: list[RingEntry]
    subscription: Annotated[
        NewSubscription | None,
        Field(description="the latest, until the next publication or a renumbering of the ring"),
    ]
    is_repair: NotRequired[
        Annotated[
            bool,
            _optional(
                "the routes are the lowest wrong layer, after a fault or after several nodes have left"
            ),
        ]
    ]
    focus: NotRequired[
        Annotated[
            EntryName,
            _optional(
                "the entry to explain: where the latest wasted route begins, or else the oldest of the "
                "old entries, of the replaced entries, or in a repair of the wrong entries"
            ),
        ]
    ]


class SentMessages(TypedDict):
    """How often a kind of message was sent."""

    message: str
    count: int


class ReplacedEntries(TypedDict):
    """The entries that were old, and are not old now."""

    count: int
    expired: Annotated[int, Field(description="how many of them a check has replaced or emptied")]
    empty: Annotated[int, Field(description="how many of them are empty now")]
    wrong: Annotated[int, Field(description="how many of them are wrong now")]
    next_nodes: Annotated[list[int], Field(description="the subscribers at which they point now")]


class Waste(TypedDict):
    """The wasted messages of a publication of which no copy is left.

    A message is wasted if its sender used an old entry, and neither it nor its later copies served a subscriber.
    """

    number: Annotated[int, Field(description="the publication's number")]
    sent: Annotated[int, Field(description="all its messages, without the radio's repetitions")]
    route: Annotated[list[list[int]], Field(description="the sender and the receiver of each wasted message")]
    begins: Annotated[EntryName | None, Field(description="the entry that the first of them used")]


class OldEntries(TypedDict):
    """The entries that point at a position of the only node that has left."""

    positions: Annotated[list[int], Field(description="the positions of the old entries, in ascending order")]
    fresh: Annotated[int | None, Field(description="null: entries have no age")]
    stale: Annotated[
        int | None, Field(description="including the expired entries; null: entries have no age")
    ]
    with_candidate: Annotated[int | None, Field(description="null: the protocol has no candidates")]
    other_wrong: Annotated[int, Field(description="the wrong entries that are not old")]
    replaced: Annotated[ReplacedEntries | None, Field(description="null: not observed from the beginning")]
    publications: Annotated[
        list[Waste], Field(description="the first and the latest since the node left, in order")
    ]
    wasted: Annotated[
        int | None, Field(description="the wasted messages of all publications since then; null: not known")
    ]


class Unsubscription(TypedDict):
    """The latest unsubscription, until a node subscribes or a fault occurs."""

    t: float
    channel: str
    nodes: Annotated[
        list[int], Field(description="its node, after those that left before the routes were correct again")
    ]
    sent: Annotated[
        list[SentMessages] | None, Field(description="what the request itself has sent; null: not observed")
    ]
    is_silent: Annotated[
        bool | None, Field(description="no message announces it, now or later; null: not declared")
    ]
    leaving_text: Annotated[
        str, Field(description="a sentence about what the node does, which begins with `It`; or empty")
    ]
    wrong_entries: Annotated[int | None, Field(description="for this channel; null: there is no ring")]
    wrong_elsewhere: Annotated[
        int, Field(description="the wrong entries for other channels, on a correct ring")
    ]
    old: Annotated[
        OldEntries | None,
        Field(description="null: there is no ring, a lower layer is wrong, or several nodes have left"),
    ]
