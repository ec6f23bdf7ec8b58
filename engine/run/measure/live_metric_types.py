"""Declares the metrics of a run so far, which `engine.run.measure.live_metrics` computes and the server returns as JSON."""

from typing import Annotated, Any, Literal, NotRequired, TypedDict

from pydantic import Field

from engine.documents.field_types import if_set
from engine.run.measure.comparability import Incomparable
from engine.run.measure.reach import Standing


class TrafficGap(TypedDict):
    """The late start or the early end of the traffic, or the beginning of a long pause."""

    edge: Literal["start", "end", "pause"]
    t: float


class HealingFigures(TypedDict):
    """What followed power-on, or a fault."""

    t: float
    cause: Annotated[
        dict[str, Any] | None, Field(description="the command, as in a scenario document; null: power-on")
    ]
    named: NotRequired[
        Annotated[
            dict[str, Any] | None, Field(description="`cause` with the ids of the nodes that it has chosen")
        ]
    ]
    more: Annotated[int, Field(description="other faults of the same moment")]
    healed: Annotated[
        bool | None, Field(description="whether all layers were correct then; null: no judge can tell")
    ]
    promised: Annotated[
        bool | None, Field(description="whether the protocol promises to heal this; null: it has healed")
    ]
    seconds: Annotated[
        float, Field(description="seconds until all layers were correct, until the next fault, or until now")
    ]
    final: Annotated[
        bool, Field(description="the time to heal is final, or the next fault has ended the recovery")
    ]
    interrupted: NotRequired[
        Annotated[bool, Field(description="the next fault came before the time to heal was final")]
    ]
    pending: Annotated[
        int, Field(description="publications in this period that are still in flight or stored")
    ]
    expected: Annotated[
        int,
        Field(
            description="expected receivers of the publications in this period, in the outage that it ends, and in flight"
        ),
    ]
    delivered: Annotated[
        int, Field(description="how many of these receivers got the publication, also later")
    ]
    missed: Annotated[int, Field(description="how many of these receivers no copy can reach any more")]


class OwnMetricFigure(TypedDict):
    """The value of a metric that the protocol defines."""

    title: Annotated[str, Field(description="empty if the author has given none")]
    unit: str
    value: Annotated[float | None, Field(description="null for a mean without observations")]


class SettledDeliveries(TypedDict):
    """The publications that a compared run's reach covers, and their metrics of these names."""

    publications: int
    expected: int
    delivered: int
    subscribed: int
    received: int


class TypicalMiss(TypedDict):
    """A missed delivery, for which one can ask *Why?*."""

    publication: Annotated[int, Field(description="its number")]
    subscriber: Annotated[str, Field(description="the id of the node that missed it")]


class CauseFigures(TypedDict):
    """The missed deliveries that stopped at one kind of obstacle."""

    name: Annotated[str, Field(description="as in the metric `missed_by.NAME`")]
    missed: int
    typical: Annotated[TypicalMiss | None, Field(description="the middle one in time; null if there is none")]


class LayerFigures(TypedDict):
    """The bytes of one layer's messages."""

    name: Annotated[str, Field(description="as in the metric `bytes_for.NAME`")]
    title: Annotated[str, Field(description="with the message types of all compared runs")]
    bytes: int


class Accounts(TypedDict):
    """Where a run's missed deliveries stopped, and where its bytes went. Compared runs have the same rows."""

    causes: Annotated[list[CauseFigures], Field(description="they add up to expected - delivered - awaited")]
    layers: Annotated[list[LayerFigures], Field(description="they add up to `bytes`")]
    is_coarse: Annotated[bool, Field(description="no layer has a judge, so no cause names a layer")]


class Figures(TypedDict):
    """The metrics by which a run is compared with others. Messages are counted at every hop."""

    t: Annotated[float, Field(description="the virtual time up to which the metrics are counted")]
    warmup_s: NotRequired[
        Annotated[
            float | None,
            Field(
                default=None,
                exclude_if=lambda seconds: seconds is None,
                json_schema_extra={"x-optional": True},
                description="the virtual time from which all metrics except `healings` are counted; only with a warm-up",
            ),
        ]
    ]
    own_start_s: NotRequired[
        Annotated[
            float | None,
            if_set(
                "when the traffic starts; only if that differs between the runs, and so their publications"
            ),
        ]
    ]
    protocol: Annotated[dict[str, Any], Field(description="the protocol of the run, as in its document")]
    radio: Annotated[dict[str, Any], Field(description="the radio of the run, as in its document")]
    publications: int
    pending: Annotated[
        int,
        Field(
            description="publications that are still in flight or stored in some run; "
            "`transmissions_per_publication`, the delays and `duplicates` leave them out"
        ),
    ]
    kept: Annotated[
        int,
        Field(description="pending publications that this run stores for a subscriber that was reachable"),
    ]
    expected: Annotated[int, Field(description="expected receivers of all publications")]
    delivered: Annotated[int, Field(description="how many of these receivers got their publication")]
    awaited: Annotated[
        int, Field(default=0, description="for how many of these receivers a copy is on its way or kept")
    ]
    standing: Annotated[
        Standing, Field(description="whether the run may win against the runs at the same simulated time")
    ]
    metric_standings: NotRequired[
        Annotated[
            dict[str, Standing] | None,
            if_set("the standing for each metric for which it differs from `standing`, if there are any"),
        ]
    ]
    settled: Annotated[
        SettledDeliveries,
        Field(description="leaves out the latest publications while a subscriber in some run waits for them"),
    ]
    metrics: Annotated[
        dict[str, float | None],
        Field(
            description="the rows of the comparison's table, by the names that the metrics have in a sweep"
        ),
    ]
    incomparable: NotRequired[
        Annotated[
            dict[str, Incomparable] | None,
            if_set("the metrics that must not rank the runs at the same simulated time, if there are any"),
        ]
    ]
    preliminary: NotRequired[
        Annotated[
            dict[str, float | None] | None,
            Field(
                default=None,
                exclude_if=lambda metrics: metrics is None,
                json_schema_extra={"x-optional": True},
                description="the cost, delays and duplicates of the publications that are final in this run; "
                "only while none of them is final in all compared runs",
            ),
        ]
    ]
    messages_per_subscription: Annotated[
        float | None,
        Field(
            description="messages per subscription and minute: an equal share of all subscription messages"
        ),
    ]
    last_delivery_s: Annotated[
        float | None,
        Field(
            description="from publishing to the last subscriber, on average over all publications that reached one"
        ),
    ]
    delay_p95_s: Annotated[
        float | None,
        Field(
            default=None,
            description="the 95th percentile of the time until delivery, over the final publications",
        ),
    ]
    duplicates: Annotated[int, Field(description="deliveries beyond the first of a node")]
    subscription_upkeep_per_s: Annotated[
        float | None, Field(default=None, description="the part of `upkeep_per_s` about subscriptions")
    ]
    upkeep_per_s: Annotated[
        float | None,
        Field(description="control overhead: messages per second of all nodes, except publications"),
    ]
    bytes: Annotated[int, Field(description="sent by all nodes, pending publications included")]
    most_bytes: Annotated[int, Field(description="the most bytes that one node has sent")]
    air_time_s: Annotated[float, Field(description="the total transmission time of all nodes")]
    energy_j: Annotated[float, Field(description="the energy that all nodes have used to send and receive")]
    is_overloaded: NotRequired[
        Annotated[
            bool | None,
            if_set("only if sleeping radios are overloaded, so that their times are not validated"),
        ]
    ]
    traffic_gap: NotRequired[
        Annotated[
            TrafficGap | None,
            if_set("only if time without traffic distorts a battery life or a duty cycle"),
        ]
    ]
    off_node: NotRequired[
        Annotated[
            str | None,
            if_set("the name of the node that decides the life of sleeping radios, only if it is off"),
        ]
    ]
    own_metrics: NotRequired[
        Annotated[
            dict[str, OwnMetricFigure] | None,
            Field(
                default=None,
                exclude_if=lambda metrics: metrics is None,
                json_schema_extra={"x-optional": True},
                description="the protocol's own metrics, if it has any, by column name, such as count.retries",
            ),
        ]
    ]
    accounts: NotRequired[Annotated[Accounts | None, if_set("only on request; a testbed has none")]]
    healings: Annotated[
        list[HealingFigures], Field(description="after power-on and each of the latest faults, in order")
    ]


class ComparisonFigures(TypedDict):
    """The metrics of all tracks of a session, at one moment and over the same publications."""

    runs: Annotated[
        dict[str, Figures], Field(description="by track id; a track that has stopped has an earlier `t`")
    ]


class OptimalRoute(TypedDict):
    """The fewest links that joined a publisher and its reachable subscribers when it published."""

    links: Annotated[
        list[list[str]] | None, Field(description="the ids of their ends; null: the optimum is unknown")
    ]
    is_exact: Annotated[bool, Field(description="false: an approximation, so fewer links may suffice")]


class MetricMoment(TypedDict):
    """The moment of a finished run that a metric is about."""

    t: Annotated[float, Field(description="the virtual time to show")]
    over_s: Annotated[
        float | None,
        Field(description="if `t` is that of a publication: a time at which its route is complete"),
    ]
    from_s: Annotated[
        float | None, Field(description="the beginning of the measured interval, such as a recovery")
    ]
    to_s: Annotated[float | None, Field(description="its end, which may follow the end of the run")]
    healed: Annotated[
        bool | None,
        Field(description="whether the recovery had ended; null: the metric measures no recovery"),
    ]
    fault: Annotated[
        dict[str, Any] | None,
        Field(description="the command that began the recovery, with the nodes that it chose"),
    ]
    more: Annotated[int, Field(description="other faults of the same moment")]
    cause: Annotated[str, Field(description="a sentence about the moment; empty if there is a `fault`")]
    detail: Annotated[str, Field(description="a further sentence, or empty")]
    publication: Annotated[int | None, Field(description="the number of the publication to explain")]
    node: Annotated[
        str | None,
        Field(description="the id of its subscriber, or without a publication of the busiest node"),
    ]
