"""Declares the run report, which `ringcast run` writes and GET /api/sessions/{id}/report returns."""

from typing import Annotated, Any, Literal, NotRequired, TypedDict

from pydantic import Field, with_config

from engine.run.warnings.direct_links import DirectLinks

Digest = Field(
    pattern="^[0-9a-f]{16}$",
    description="hash of every send, receipt, drop and delivery; runs with equal digests are equal",
)
OMIT_NONE = Field(default=None, exclude_if=lambda value: value is None)


@with_config(extra="forbid")
class Part(TypedDict):
    """A part of a report, which has no other keys than those declared here."""


class ReportedDelivery(Part):
    """The first time a subscriber got a publication."""

    t: Annotated[float, Field(description="when it arrived, in virtual seconds")]
    hops: Annotated[
        int | None,
        Field(description="the hops that this copy made from the publisher; null: its route is unknown"),
    ]


# A class cannot declare the key `from`, which is a keyword.
_Hop = TypedDict(
    "_Hop",
    {
        "t": Annotated[float, Field(description="when it was sent, in virtual seconds")],
        "from": Annotated[str, Field(description="the id of the sender")],
    },
)


class ReportedSend(Part, _Hop):
    """One hop of a publication."""

    to: Annotated[str | None, Field(description="the id of the receiver; null for a broadcast")]
    fields: Annotated[
        dict[str, int], Field(description="the message's routing fields, as its protocol declares them")
    ]


class LoggedPublication(Part):
    """A publication with its sends and deliveries so far."""

    id: Annotated[str, Field(description="p1, p2, … in order of publishing")]
    t: Annotated[float, Field(description="when it was published, in virtual seconds")]
    node: Annotated[str, Field(description="the id of the publisher")]
    channel: Annotated[str, Field(description="the channel, or the content in words")]
    data: Annotated[str | None, Field(description="the `data` of the command; null: it had none")]
    expected: Annotated[
        list[str],
        Field(
            description="subscribers alive and reachable when published, in node order; never the publisher"
        ),
    ]
    out_of_reach: Annotated[
        list[str], Field(description="the other subscribers, which had failed or were in another partition")
    ]
    routed: NotRequired[
        Annotated[
            list[str] | None,
            OMIT_NONE,
            Field(
                description="subscribers that a broker on the route knew; only for protocols that count them"
            ),
        ]
    ]
    delivered: Annotated[dict[str, ReportedDelivery], Field(description="by node id, in order of delivery")]
    duplicates: Annotated[int, Field(description="deliveries beyond the first of a node")]
    messages: Annotated[
        int | None,
        Field(description="its transmissions: the frames with it that went on the air; null: unknown"),
    ]
    sends: Annotated[
        list[ReportedSend],
        Field(description="the first 10,000 messages with it that nodes handed to their radios"),
    ]


class ReportedPublication(LoggedPublication):
    """A publication and what became of it until `end_s`. The totals in `delivery` also include later deliveries."""

    on_its_way: Annotated[
        list[str],
        Field(
            description="subscribers that are waiting for a copy in transit, even if they are out of reach"
        ),
    ]
    kept: Annotated[
        list[str], Field(description="subscribers that are waiting for a copy that a node stores")
    ]


class ReportedStates(Part):
    """Pairs of a publication and a subscriber by their state. Each pair has exactly one state."""

    delivered: Annotated[int, Field(description="the pairs whose subscriber received the publication")]
    kept: Annotated[int, Field(description="the undelivered pairs for which a node still stores a copy")]
    on_its_way: Annotated[
        int, Field(description="the pairs with a copy that is still in transit after the continuation")
    ]
    missed: Annotated[int, Field(description="the pairs with no copy left that could reach the subscriber")]


class ReportedOutOfReach(ReportedStates):
    """The pairs whose subscriber had failed or was in another partition at the time of the publication."""

    pairs: Annotated[int, Field(description="the sum of the four states")]


class ReportedCounts(ReportedStates):
    """The counts for the delivery ratio, which is `delivered` ÷ `expected`. The four states count expected pairs."""

    publications: Annotated[int, Field(description="all publications after the warm-up")]
    unfinished: Annotated[
        int,
        Field(
            description="publications on their way to a subscriber at `end_s`; "
            "the simulation continued to find their outcome"
        ),
    ]
    expected: Annotated[
        int, Field(description="the pairs whose subscriber was reachable: the sum of the four states")
    ]
    after_end: Annotated[int, Field(description="the part of `delivered` that arrived after `end_s`")]
    out_of_reach: Annotated[
        ReportedOutOfReach, Field(description="the other pairs, which the delivery ratio does not cover")
    ]


class ReportedLayer(Part):
    """Whether a layer is in a legitimate (correct) state at the end."""

    wrong: Annotated[int, Field(description="wrong variables of all nodes")]
    since_s: Annotated[
        float | None,
        Field(description="legitimate without interruption since this virtual time; null: not legitimate"),
    ]


class ReportedPart(Part):
    """A connected component of the network at the end."""

    nodes: Annotated[int, Field(description="how many working nodes it has")]
    root: Annotated[str, Field(description="the correct root of the component's tree")]
    wrong_nodes: Annotated[dict[str, int], Field(description="by layer: nodes with a wrong variable")]


class ReportedTime(Part):
    """From a fault to legitimacy; null: not before the next fault, or the end."""

    seconds: Annotated[
        float | None,
        Field(
            description="seconds until the layer was legitimate and stayed so, with the resolution of the samples"
        ),
    ]
    rounds: Annotated[
        int | None, Field(description="asynchronous rounds, including the last round that began")
    ]


class FaultRecovery(Part):
    """A fault and the recovery from it, without the counts of deliveries."""

    t: Annotated[float, Field(description="when the episode began, in virtual seconds")]
    kind: NotRequired[
        Annotated[Literal["start", "fault", "subscription"], Field(description="what opened the episode")]
    ]
    caused_by: Annotated[
        dict[str, int],
        Field(
            description="the number of commands of each kind (`do`) at that time, including the steps of `leave`; "
            "for the start, only the faults at 0 s"
        ),
    ]
    joined: NotRequired[
        Annotated[
            dict[str, int],
            Field(description="the number of further `subscribe` and `unsubscribe` commands in the episode"),
        ]
    ]
    relapsed_s: NotRequired[
        Annotated[
            float | None,
            Field(
                description="when errors last returned after all layers had been legitimate for 10 s, whether or "
                "not they were one of the `relapses`"
            ),
        ]
    ]
    layers: Annotated[
        dict[str, ReportedTime],
        Field(
            description="by judged layer, bottom up; `all`: all layers at once, with nulls if the top layer has no judge"
        ),
    ]
    messages: Annotated[dict[str, int], Field(description="messages sent during the recovery, by name")]


class ReportedFault(ReportedCounts, FaultRecovery):
    """An episode: the recovery from power-on, from the faults of one moment, or from a change of subscriptions.

    A recovery lasts until all layers are legitimate. If that does not happen, or if no layer is judged, it lasts until
    the next entry or the end of the run. The four states give the final outcome of the expected pairs that are charged
    to the episode: those in flight at its fault, and those of the publications that were made during the recovery,
    unless they were still in flight at a later fault. No pair belongs to two entries.

    A change of subscriptions joins an episode that is still open, and otherwise has its own entry. A command without
    effect, such as a request to a failed node, has no entry.
    """

    publications: Annotated[int, Field(description="publications made during the recovery")]


class ReportedHealing(Part):
    """The recovery from the last fault that did harm, or else from the start-up. The metrics of sweeps have its values."""

    t: Annotated[float, Field(description="the `t` of the entry of `faults` from which the times count")]
    layers: Annotated[dict[str, ReportedTime], Field(description="as in `faults`")]
    missed: Annotated[
        int | None,
        Field(
            description="the expected deliveries that did not take place, summed over the entries of `faults` from the "
            "fault on, including its repair; null if the top layer has no judge"
        ),
    ]
    faults_last: NotRequired[
        Annotated[
            bool,
            Field(
                description="present if a fault storm, a loss burst or another fault lasts until the run's last "
                "instant; all times and `missed` are null then"
            ),
        ]
    ]


class ReportedRelapse(Part):
    """A period in which random losses or mobile nodes made layers wrong whose healing times were final."""

    t: Annotated[float, Field(description="when the errors began, in virtual seconds")]
    seconds: Annotated[
        float | None,
        Field(
            description="how long they lasted, at most until the next fault; null: until the end of the run"
        ),
    ]
    layers: Annotated[list[str], Field(description="the layers that were wrong again, bottom up")]


class ReportedStabilisation(Part):
    """What followed the faults."""

    round_s: Annotated[
        float,
        Field(
            description="the seconds of a round, in which every periodic timer fires; timers of layers that serve "
            "applications, such as leases, count only if there are no others"
        ),
    ]
    faults: Annotated[
        list[ReportedFault],
        Field(description="the latest 1,000 episodes in order, always with the last fault"),
    ]
    left_out: NotRequired[
        Annotated[int, Field(description="the number of earlier episodes that are not listed")]
    ]
    healing: NotRequired[Annotated[ReportedHealing, Field(description="the healing time of the run")]]
    final: NotRequired[
        Annotated[
            bool,
            Field(
                description="whether the healing time of the last fault, or else of the start-up, is final"
            ),
        ]
    ]
    relapses: NotRequired[
        Annotated[list[ReportedRelapse], Field(description="the latest 1,000 relapses in order")]
    ]
    relapses_left_out: NotRequired[
        Annotated[int, Field(description="the number of earlier relapses that are not listed")]
    ]


class ReportedCommand(Part):
    """A command that was generated by the workload, a fault storm or a loss burst, and has taken effect."""

    of: Annotated[
        int | None,
        Field(
            description="the index in `events` of the command that it belongs to, from 0; null: the workload"
        ),
    ]
    event: Annotated[dict[str, Any], Field(description="the command, as a document would write it")]


class ReportedRing(Part):
    """The virtual ring as the nodes believe it is."""

    length: Annotated[
        int,
        Field(
            description="the number of positions, as counted by the root of the largest component; 0 without a ring"
        ),
    ]
    positions: Annotated[
        dict[str, list[int]],
        Field(description="the ring positions of each working node that has some, by node id"),
    ]


class ReportedSelection(Part):
    """The result of automatic link selection."""

    params: Annotated[
        dict[str, float | str], Field(description="the values that replace the defaults, by parameter")
    ]
    note: Annotated[str, Field(description="the same in words, with the way to turn the selection off")]


class ReportedTravel(Part):
    """How often messages of one kind were sent."""

    overlay: Annotated[
        int, Field(description="messages, however far they went; the same count as in `messages`")
    ]
    underlay: Annotated[int, Field(description="their hops over links of the network")]
    access: Annotated[
        int,
        Field(
            description="their hops over the free links between clients and routers, which Hash, SPINE and RB have"
        ),
    ]


class ReportedTotal(Part):
    """What the radios have done since the end of the warm-up, or else since the run began."""

    bytes: Annotated[int, Field(description="sent, with headers, retries and ACKs")]
    publication_bytes: Annotated[
        int | None, Field(description="the bytes sent for publications; null: unknown")
    ]
    upkeep_bytes: Annotated[
        int | None,
        Field(description="control overhead: the bytes sent for all other messages; null: unknown"),
    ]
    air_time_s: Annotated[float, Field(description="the time spent sending")]
    receiving_s: Annotated[float, Field(description="the time spent receiving, also frames for others")]
    listening_s: Annotated[
        float, Field(description="the time with the radio on, neither sending nor receiving")
    ]
    energy_j: Annotated[float, Field(description="the energy for sending and receiving")]
    listening_j: Annotated[float, Field(description="the energy for listening")]
    sleeping_s: Annotated[float, Field(description="the time spent switched on, but with the radio off")]


class ReportedBusiest(ReportedTotal):
    """The node with the highest `energy_j`; in a tie, the first node."""

    node: Annotated[str, Field(description="its id")]


class ReportedRadios(Part):
    """A table by columns. Each list has an entry for each node, in node order, also for removed nodes."""

    node: Annotated[list[str], Field(description="the ids")]
    bytes: Annotated[list[int], Field(description="as in `total`")]
    publication_bytes: Annotated[list[int | None], Field(description="as in `total`")]
    upkeep_bytes: Annotated[list[int | None], Field(description="as in `total`")]
    air_time_s: Annotated[list[float], Field(description="as in `total`")]
    receiving_s: Annotated[list[float], Field(description="as in `total`")]
    listening_s: Annotated[list[float], Field(description="as in `total`")]
    energy_j: Annotated[list[float], Field(description="as in `total`")]
    listening_j: Annotated[list[float], Field(description="as in `total`")]
    sleeping_s: Annotated[list[float], Field(description="as in `total`")]


class ReportedRadioUse(Part):
    """Bytes, air time and energy."""

    total: Annotated[ReportedTotal, Field(description="the sums over all nodes")]
    busiest: Annotated[ReportedBusiest, Field(description="the node that has used the most energy")]
    nodes: Annotated[ReportedRadios, Field(description="each node")]


class ReportedExtreme(Part):
    """The values of one node. Of nodes with equal values, the first is named."""

    node: Annotated[str, Field(description="its id")]
    air_time_share: Annotated[
        float, Field(description="the time spent sending, divided by the time switched on; from 0 to 1")
    ]
    battery_days: Annotated[
        float | None,
        Field(description="the projected battery life if the traffic continues; null without `battery_mah`"),
    ]


class ReportedAwake(Part):
    """The node whose radio was on for the largest share of its time. Of nodes with equal values, the first is named."""

    node: Annotated[str, Field(description="its id")]
    radio_on_share: Annotated[
        float,
        Field(
            description="the time with the radio on, divided by the time switched on; 1 unless radios sleep"
        ),
    ]


class ReportedBudgets(Part):
    """A table by columns, in node order. The values are null for a node that was switched off all the time."""

    node: Annotated[list[str], Field(description="the ids")]
    air_time_share: Annotated[list[float | None], Field(description="as in `busiest`")]
    battery_days: Annotated[list[float | None], Field(description="as in `busiest`")]
    radio_on_share: Annotated[list[float | None], Field(description="as in `most_awake`")]
    channel_utilisation: Annotated[
        list[float | None],
        Field(
            description="the time in which the node or a neighbour was sending, divided by the time switched on"
        ),
    ]


class ReportedBudget(Part):
    """The share of time spent sending and the projected battery life, for the same period as `radio_use`."""

    duty_cycle: Annotated[
        float | None,
        Field(description="the highest share that is allowed; null: the radio has no such setting"),
    ]
    currents_note: Annotated[
        str | None,
        Field(description="a note if `tx_dbm` is outside the data sheet's figures, and otherwise null"),
    ]
    busiest: Annotated[
        ReportedExtreme | None,
        Field(description="the node with the highest share; null: no node was switched on long enough"),
    ]
    first_empty: Annotated[
        ReportedExtreme | None,
        Field(description="the node with the shortest battery life; null: no battery, or as in `busiest`"),
    ]
    mean_radio_on_share: Annotated[
        float | None, Field(description="the mean of the nodes' `radio_on_share`; null: as in `busiest`")
    ]
    most_awake: Annotated[
        ReportedAwake | None,
        Field(description="the node with the highest `radio_on_share`; null: as in `busiest`"),
    ]
    briefly_on: NotRequired[
        Annotated[
            list[str],
            Field(description="the nodes, if any, that were on too briefly for the extremes and the mean"),
        ]
    ]
    nodes: Annotated[ReportedBudgets, Field(description="each node")]


class ReportedDelay(Part):
    """Seconds from publication to the first delivery of each pair, even if it was out of reach or came after `end_s`.

    The statistics are null without deliveries. Percentiles interpolate linearly between ranks, as `numpy.percentile` does.
    """

    deliveries: Annotated[int, Field(description="the number of these deliveries")]
    mean: Annotated[float | None, Field(description="the mean")]
    p50: Annotated[float | None, Field(description="the median")]
    p90: Annotated[float | None, Field(description="the 90th percentile")]
    p95: Annotated[float | None, Field(description="the 95th percentile")]
    p99: Annotated[float | None, Field(description="the 99th percentile")]
    max: Annotated[float | None, Field(description="the longest delay")]


class ReportedWarmup(Part):
    """What happened during the warm-up, and is therefore missing from the other counts."""

    until_s: Annotated[float, Field(description="the scenario's `warmup_s`")]
    messages: Annotated[int, Field(description="messages sent, of every kind")]
    bytes: Annotated[int, Field(description="bytes sent by all nodes")]
    publications: Annotated[int, Field(description="publications made")]
    expected: Annotated[int, Field(description="the expected deliveries of these publications")]
    delivered: Annotated[
        int, Field(description="how many of these deliveries took place, also after the warm-up")
    ]
    duplicates: Annotated[int, Field(description="the duplicate deliveries of these publications")]


class Report(Part):
    """A run report."""

    engine: Annotated[str, Field(description="the version of the engine")]
    scenario: Annotated[
        dict[str, Any],
        Field(
            description="the document with its defaults and automatic values, and with every command given during the "
            "run; it repeats the run"
        ),
    ]
    automatic: Annotated[
        dict[str, Any],
        Field(
            description="the values that Ringcast has chosen for omitted settings, by their paths in `scenario`"
        ),
    ]
    link_selection: NotRequired[
        Annotated[
            ReportedSelection | None,
            OMIT_NONE,
            Field(description="what automatic link selection has chosen; only if it has set a parameter"),
        ]
    ]
    direct_links: NotRequired[
        Annotated[
            DirectLinks | None,
            OMIT_NONE,
            Field(
                description="how many measured links the simulation has; only on LoRa, with static nodes from a "
                "node list that says which nodes its device has heard directly"
            ),
        ]
    ]
    end_s: Annotated[float, Field(description="the virtual seconds simulated")]
    warmup: NotRequired[
        Annotated[
            ReportedWarmup | None,
            OMIT_NONE,
            Field(
                description="only with a warm-up, which `messages`, `transmissions`, `travel`, `counters`, `means`, "
                "`dropped`, `radio_use`, `radio_budget`, `delivery`, `reach`, `delay_s` and `ignored_requests` "
                "then leave out"
            ),
        ]
    ]
    digest: Annotated[str, Digest]
    events: Annotated[int, Field(description="the number of engine events processed")]
    messages: Annotated[
        dict[str, int],
        Field(
            description="the messages that the protocol sent, by name, whether or not they went on the air; "
            "a broadcast and a multi-hop message count once"
        ),
    ]
    transmissions: Annotated[
        dict[str, int],
        Field(
            description="the frames that went on the air, by the name of their message: "
            "every hop, retry and fragment, but no ACKs"
        ),
    ]
    travel: NotRequired[
        Annotated[
            dict[str, ReportedTravel] | None,
            OMIT_NONE,
            Field(
                description="the same messages, counted in three ways; only for protocols with content-based subscriptions"
            ),
        ]
    ]
    counters: NotRequired[
        Annotated[
            dict[str, int | float | None] | None,
            OMIT_NONE,
            Field(description="the protocol's own counts by name, summed over all nodes; only if it has any"),
        ]
    ]
    means: NotRequired[
        Annotated[
            dict[str, float | None] | None,
            OMIT_NONE,
            Field(
                description="the means of the values that the protocol observes, by name; "
                "only if it has any; null: no values"
            ),
        ]
    ]
    dropped: Annotated[dict[str, int], Field(description="receivers that a message did not reach, by reason")]
    overflows: Annotated[
        dict[str, int],
        Field(
            description="how often a table was too small or a limit dropped a message, by the parameter to raise; "
            "tables that a memory fault has filled are left out"
        ),
    ]
    radio_use: Annotated[ReportedRadioUse, Field(description="bytes, air time and energy")]
    radio_budget: Annotated[ReportedBudget, Field(description="duty cycle and battery life")]
    delivery: Annotated[ReportedCounts, Field(description="how many deliveries took place")]
    reach: NotRequired[
        Annotated[
            float | None,
            OMIT_NONE,
            Field(
                description="the delivered share of all pairs, including those out of reach, as in the metric "
                "`delivery_of_published`; only if a publication had a subscriber"
            ),
        ]
    ]
    delay_s: Annotated[ReportedDelay, Field(description="the time from publication to delivery")]
    ignored_requests: Annotated[
        int,
        Field(description="how often a failed node was asked to publish, subscribe, unsubscribe or leave"),
    ]
    publications: Annotated[
        list[ReportedPublication], Field(description="in order of publishing, including the warm-up")
    ]
    legitimacy: Annotated[
        dict[str, ReportedLayer], Field(description="by judged layer, bottom up; empty if no layer is judged")
    ]
    stabilisation: Annotated[
        ReportedStabilisation, Field(description="how long the layers took after each fault")
    ]
    written_out: Annotated[
        list[ReportedCommand],
        Field(
            description="the commands generated by the workload, fault storms and loss bursts, as they took effect"
        ),
    ]
    parts: Annotated[list[ReportedPart], Field(description="connected components, largest first")]
    warnings: Annotated[
        list[str],
        Field(description="warnings about unexpected effects of the parameters, the radio and the commands"),
    ]
    ring: Annotated[ReportedRing, Field(description="the virtual ring at the end")]
