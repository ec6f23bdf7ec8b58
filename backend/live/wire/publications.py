"""Defines the messages about publications: their deliveries, radio frames, copies on the ring, and routing entries."""

from typing import Any, Literal

from pydantic import Field

from backend.live.wire.base import Outgoing
from engine.run.air.types import Air
from engine.run.intervals.types import Intervals
from engine.run.measure.delivery_states import SubscriberGroup
from engine.run.routes.types import LeaseRules, NextHops, RingEntries, Unsubscription

KEPT_AIRS = 4


class Delivered(Outgoing):
    """The time and hop count of one delivery."""

    t: float
    hops: int | None = Field(description="null: the route is unknown")


class Publication(Outgoing):
    """A publication; sent when published and whenever it changed."""

    type: Literal["publication"] = "publication"
    id: str
    number: int = Field(description="what sends and deliveries in state frames call it")
    t: float
    node: str = Field(description="id of the publisher")
    channel: str
    data: Any = None
    subscribers: list[SubscriberGroup] = Field(
        default=[], description="each subscriber but the publisher in exactly one group, by its state"
    )
    delivered: dict[str, Delivered] = Field(
        description="the deliveries so far by node id, including late subscribers"
    )
    duplicates: int = Field(description="the number of duplicate deliveries")
    messages: int = Field(
        description="the number of transmissions, which is incomplete if the route of a delivery is unknown"
    )
    done: bool = Field(description="whether all expected receivers got it")
    final: bool = Field(
        description="whether no copy is left. If so, `delivered`, `duplicates` and `messages` will not change "
        "again"
    )
    is_broadcast: bool = Field(
        default=False, description="whether a node has broadcast it", json_schema_extra={"x-optional": True}
    )
    is_by_subscriber: bool = Field(
        default=False,
        description="whether the publisher itself subscribed to it at that time. `subscribers` never includes "
        "the publisher",
        json_schema_extra={"x-optional": True},
    )


class AirNews(Outgoing):
    """What is new about a publication's frames. It precedes the state frame with their sends, unless it is deferred.

    The server describes the four latest publications, if they were broadcast or the radio has air time, and only up to
    2,000 nodes.
    """

    type: Literal["air"] = "air"
    is_whole: bool = Field(description="false: append the lists to the lists that were sent before")
    air: Air


class IntervalNews(Outgoing):
    """What is new about a publication's copies on the ring. It is sent like `air`."""

    type: Literal["intervals"] = "intervals"
    is_whole: bool = Field(
        description="false: append the lists to the lists that were sent before; `owners` is then empty"
    )
    intervals: Intervals


class Routes(Outgoing):
    """The routing entries that the pictures draw. It replaces the previous message of its type."""

    type: Literal["routes"] = "routes"
    next_hops: NextHops | None = Field(description="towards the subscriber in `show`, or the only subscriber")
    ring: RingEntries | None = Field(
        description="for the channel in `show`, or that of a new subscription, an unsubscription or a repair"
    )
    unsubscription: Unsubscription | None = None
    leases: LeaseRules | None = Field(default=None, description="null: none are declared, or `ring` is null")
