"""Defines the `preview` request, which asks what a publication would do, and its answer."""

from typing import Any, Literal

from pydantic import Field

from backend.live.wire.base import Outgoing, Ref, Short, Strict
from backend.live.wire.publications import Delivered
from engine.run.air.types import Air
from engine.run.intervals.types import Intervals
from engine.run.measure.delivery_states import SubscriberGroup


class PreviewMove(Strict):
    """A move to try in a preview, with the fields of `move-node`."""

    node: Short
    x: float
    y: float


class Preview(Strict):
    """Ask what a publication would do at the moment shown. Without `node`, `fail` and `move`, cancel the last request."""

    type: Literal["preview"]
    ref: Ref
    node: Short | None = Field(
        default=None,
        description="the id of the publisher; null: try up to three of the scenario's publishers",
    )
    channel: Short | None = Field(
        default=None, description="as in `publish`; without this and `content`, the server chooses"
    )
    content: dict[str, Any] | None = Field(default=None, description="as in `publish`")
    fail: list[Short] = Field(
        default=[], max_length=2, description="what fails first: the id of a node, or the ends of a link"
    )
    move: PreviewMove | None = Field(
        default=None, description="a node that moves before anything else happens"
    )
    publishes: bool = Field(default=True, description="false: answer only with the links after `move`")
    holds: bool = Field(
        default=False,
        description="if the run has fallen behind its speed, it waits until this connection's next `preview`; "
        "only for the owner",
    )


class PreviewHop(Outgoing):
    """A transmission to one receiver in a preview, with the same values as a send in a state frame."""

    t: float = Field(description="when it would be sent")
    sender: int = Field(description="index")
    receiver: int = Field(description="index")
    from_pos: int = Field(description="the sender's ring position, or -1")
    to_pos: int = Field(description="a ring position, the index of a distant destination, or -1")
    kind: int = Field(description="the index of the message in the protocol's `messages`")
    lost: str = Field(description="the reason for its loss, such as `dead-link`; empty: it is not lost")
    on_route: bool = Field(
        description="whether it is a part of the route by which a subscriber first gets it"
    )


class PreviewOutcome(Outgoing):
    """What would become of one publication. Nodes are ids, and each subscriber but the publisher is in one group."""

    node: str = Field(description="the publisher")
    channel: str = Field(description="the channel, or the content in words")
    subscribers: list[SubscriberGroup] = Field(
        default=[], description="each subscriber but the publisher in exactly one group, by its state"
    )
    delivered: dict[str, Delivered] = Field(description="the subscribers that would get it")
    is_by_subscriber: bool = Field(
        default=False,
        description="whether the publisher itself subscribes to it",
        json_schema_extra={"x-optional": True},
    )
    transmissions: int | None = Field(description="null: the route of a delivery is unknown")
    finished: bool = Field(description="false: copies still travel, so `transmissions` is a lower bound")
    hops: list[PreviewHop] = Field(description="in the order of sending; only the first outcome has them")
    left_out: int = Field(description="the number of further hops, beyond the limit of 4,000")
    air: Air | None = Field(
        default=None, description="the frames, in the first outcome and only if a node would broadcast it"
    )
    intervals: Intervals | None = Field(
        default=None,
        description="the copies on the ring, in the first outcome and only if the protocol declares intervals",
        json_schema_extra={"x-optional": True},
    )


NoPreviewReason = Literal[
    "too-large", "playing", "testbed", "hidden-fault", "question", "unsaved", "error", "refused", "busy"
]


class NoPreview(Outgoing):
    """Why there is no preview."""

    reason: NoPreviewReason = Field(
        description="`too-large`: too many nodes or events; `playing`: a network of this size must be paused; "
        "`question`: a poll or prediction is open; `unsaved`: the nodes' state cannot be copied; `error`: a rule "
        "raises; `refused`: the command is impossible; `busy`: the watchers have used up their CPU time for now"
    )
    message: str = Field(
        description="a complete sentence; for `refused`, with the request's field, its value and what is allowed"
    )
    brief: str = Field("", description="the sentence without the field, for a user who has only pointed")


class PreviewedLink(Outgoing):
    """A link that a moved node would have."""

    node: int = Field(description="the index of the node at the other end")
    dbm: float | None = Field(
        description="the mean received power with shadowing; null if the radio has no powers"
    )
    margin_db: float | None = Field(
        description="how far `dbm` is above the sensitivity, or above the least power of a link if that is higher"
    )


class PreviewedMove(Outgoing):
    """What a move would change. Only links that work in both directions count, and clients are left out."""

    links: list[PreviewedLink]
    before: list[int] = Field(description="the indices of the nodes that the node is linked with now")
    partitions: int = Field(description="the number of partitions now")
    joined: int = Field(description="how many of these partitions the node would connect; 1: it joins none")
    split: int = Field(
        description="into how many partitions the node's partition would fall; 1: it stays whole"
    )


class Previewed(Outgoing):
    """The answer to `preview`. A request that a later request has replaced gets no answer."""

    type: Literal["previewed"] = "previewed"
    ref: int
    t: float = Field(description="the moment at which the copy of the run published")
    outcomes: list[PreviewOutcome] = Field(
        description="one for each publisher that was tried, the worst first"
    )
    by_chance: bool = Field(description="the radio loses messages at random, so this is one possible outcome")
    none: NoPreview | None = Field(description="why `outcomes` is empty, if a publication was asked for")
    moved: PreviewedMove | None = Field(
        default=None,
        description="the links after the request's `move`, even without a preview; null for a client, while a fault "
        "is hidden or a poll is open, and in mobile networks that reuse neighbour slots",
    )
