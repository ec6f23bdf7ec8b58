"""Defines the schema of the run report, which `ringcast run` writes and GET /api/sessions/{id}/report returns."""

from typing import Any

from pydantic import BaseModel, ConfigDict, Field

Digest = Field(
    pattern="^[0-9a-f]{16}$",
    description="hash of every send, receipt, drop and delivery; runs with equal digests are equal",
)


class Part(BaseModel):
    """Part of a report; a field the engine adds must be described here too."""

    model_config = ConfigDict(extra="forbid")


class ReportedDelivery(Part):
    """The first time a subscriber got a publication."""

    t: float = Field(description="when it arrived, in virtual seconds")
    hops: int | None = Field(
        description="the hops that this copy made from the publisher; null: its route is unknown"
    )


class ReportedSend(Part):
    """One hop of a publication."""

    model_config = ConfigDict(extra="forbid", populate_by_name=True)

    t: float = Field(description="when it was sent, in virtual seconds")
    from_: str = Field(alias="from", description="the id of the sender")
    to: str | None = Field(description="the id of the receiver; null for a broadcast")
    fields: dict[str, int] = Field(description="the message's routing fields, as its protocol declares them")


class ReportedPublication(Part):
    """A publication and what became of it until `end_s`. The totals in `delivery` also include later deliveries."""

    id: str = Field(description="p1, p2, … in order of publishing")
    t: float = Field(description="when it was published, in virtual seconds")
    node: str = Field(description="the id of the publisher")
    channel: str = Field(description="the channel, or the content in words")
    data: str | None = Field(description="the `data` of the command; null: it had none")
    expected: list[str] = Field(
        description="subscribers alive and reachable when published, in node order; never the publisher"
    )
    out_of_reach: list[str] = Field(
        description="the other subscribers, which had failed or were in another partition"
    )
    routed: list[str] | None = Field(
        default=None,
        exclude_if=lambda routed: routed is None,
        description="subscribers that a broker on the route knew; only for protocols that count them",
    )
    delivered: dict[str, ReportedDelivery] = Field(description="by node id, in order of delivery")
    duplicates: int = Field(description="deliveries beyond the first of a node")
    messages: int | None = Field(
        description="how often it was sent, at every hop; a broadcast counts once; null: unknown"
    )
    sends: list[ReportedSend] = Field(description="the first 10,000 of these sends")
    on_its_way: list[str] = Field(description="subscribers that a copy in transit may still reach")
    kept: list[str] = Field(description="subscribers for which a node stores a copy")


class ReportedStates(Part):
    """Pairs of a publication and a subscriber by their state. Each pair has exactly one state."""

    delivered: int = Field(description="the subscriber received the publication")
    kept: int = Field(description="a node still stores the publication for the subscriber")
    on_its_way: int = Field(description="a copy is still in transit, although the simulation was continued")
    missed: int = Field(description="no copy is left that could reach the subscriber")


class ReportedOutOfReach(ReportedStates):
    """The pairs whose subscriber had failed or was in another partition at the time of the publication."""

    pairs: int = Field(description="the sum of the four states")


class ReportedCounts(ReportedStates):
    """The counts for the delivery ratio, which is `delivered` ÷ `expected`."""

    publications: int = Field(description="all publications after the warm-up")
    unfinished: int = Field(
        description="publications on their way to a subscriber at `end_s`; the simulation continued to find their outcome"
    )
    expected: int = Field(description="the pairs whose subscriber was reachable: the sum of the four states")
    after_end: int = Field(description="the part of `delivered` that arrived after `end_s`")
    out_of_reach: ReportedOutOfReach = Field(
        description="the other pairs, which the delivery ratio does not cover"
    )


class ReportedLayer(Part):
    """Whether a layer is in a legitimate (correct) state at the end."""

    wrong: int = Field(description="wrong variables of all nodes")
    since_s: float | None = Field(
        description="legitimate without interruption since this virtual time; null: not legitimate"
    )


class ReportedPart(Part):
    """A connected component of the network at the end."""

    nodes: int = Field(description="how many working nodes it has")
    root: str = Field(description="the correct root of the component's tree")
    wrong_nodes: dict[str, int] = Field(description="by layer: nodes with a wrong variable")


class ReportedTime(Part):
    """From a fault to legitimacy; null: not before the next fault, or the end."""

    seconds: float | None = Field(
        description="seconds until the layer was legitimate and stayed so, with the resolution of the samples"
    )
    rounds: int | None = Field(description="asynchronous rounds, including the last round that began")


class ReportedFault(ReportedCounts):
    """A fault, or several at one moment, and what followed until all layers were legitimate, or until the next fault."""

    t: float = Field(description="when it happened, in virtual seconds")
    caused_by: dict[str, int] = Field(description="how many commands, by their `do`; empty: power-on")
    layers: dict[str, ReportedTime] = Field(
        description="by judged layer, bottom up; `all`: every layer at once, with nulls if no layer is judged"
    )
    messages: dict[str, int] = Field(description="messages sent meanwhile, by name")
    publications: int = Field(description="publications made meanwhile")


class ReportedStabilisation(Part):
    """What followed the faults."""

    round_s: float = Field(
        description="the seconds of a round, in which every periodic timer fires; timers of layers that serve "
        "applications, such as leases, count only if there are no others"
    )
    faults: list[ReportedFault] = Field(description="the latest 1,000, in order")


class ReportedCommand(Part):
    """A command that was generated by the workload, a fault storm or a loss burst, and has taken effect."""

    of: int | None = Field(
        description="the index in `events` of the command that it belongs to, from 0; null: the workload"
    )
    event: dict[str, Any] = Field(description="the command, as a document would write it")


class ReportedRing(Part):
    """The virtual ring as the nodes believe it is."""

    length: int = Field(
        description="the number of positions, as counted by the root of the largest component; 0 without a ring"
    )
    positions: dict[str, list[int]] = Field(
        description="the ring positions of each working node that has some, by node id"
    )


class ReportedSelection(Part):
    """The result of automatic link selection."""

    params: dict[str, float | str] = Field(description="the values that replace the defaults, by parameter")
    note: str = Field(description="the same in words, with the way to turn the selection off")


class ReportedTravel(Part):
    """How often messages of one kind were sent."""

    overlay: int = Field(description="messages, however far they went")
    underlay: int = Field(description="from router to router")
    access: int = Field(description="between clients and their routers")


class ReportedTotal(Part):
    """What the radios have done since the end of the warm-up, or else since the run began."""

    bytes: int = Field(description="sent, with headers, retries and ACKs")
    publication_bytes: int | None = Field(description="the bytes sent for publications; null: unknown")
    upkeep_bytes: int | None = Field(
        description="control overhead: the bytes sent for all other messages; null: unknown"
    )
    air_time_s: float = Field(description="the time spent sending")
    receiving_s: float = Field(description="the time spent receiving, also frames for others")
    listening_s: float = Field(description="the time spent switched on, neither sending nor receiving")
    energy_j: float = Field(description="the energy for sending and receiving")
    listening_j: float = Field(description="the energy for listening")


class ReportedBusiest(ReportedTotal):
    """The node with the highest `energy_j`; in a tie, the first node."""

    node: str = Field(description="its id")


class ReportedRadios(Part):
    """A table by columns. Each list has an entry for each node, in node order, also for removed nodes."""

    node: list[str] = Field(description="the ids")
    bytes: list[int] = Field(description="as in `total`")
    publication_bytes: list[int | None] = Field(description="as in `total`")
    upkeep_bytes: list[int | None] = Field(description="as in `total`")
    air_time_s: list[float] = Field(description="as in `total`")
    receiving_s: list[float] = Field(description="as in `total`")
    listening_s: list[float] = Field(description="as in `total`")
    energy_j: list[float] = Field(description="as in `total`")
    listening_j: list[float] = Field(description="as in `total`")


class ReportedRadioUse(Part):
    """Bytes, air time and energy."""

    total: ReportedTotal = Field(description="the sums over all nodes")
    busiest: ReportedBusiest = Field(description="the node that has used the most energy")
    nodes: ReportedRadios = Field(description="each node")


class ReportedDelay(Part):
    """Seconds from publication to each subscriber's first delivery; null without deliveries.

    Percentiles interpolate linearly between ranks, as `numpy.percentile` does.
    """

    deliveries: int = Field(
        description="the number of these deliveries, including subscribers that were out of reach"
    )
    mean: float | None = Field(description="the mean")
    p50: float | None = Field(description="the median")
    p90: float | None = Field(description="the 90th percentile")
    p95: float | None = Field(description="the 95th percentile")
    p99: float | None = Field(description="the 99th percentile")
    max: float | None = Field(description="the longest delay")


class ReportedWarmup(Part):
    """What happened during the warm-up, and is therefore missing from the other counts."""

    until_s: float = Field(description="the scenario's `warmup_s`")
    messages: int = Field(description="messages sent, of every kind")
    bytes: int = Field(description="bytes sent by all nodes")
    publications: int = Field(description="publications made")
    expected: int = Field(description="the expected deliveries of these publications")
    delivered: int = Field(description="how many of these deliveries took place, also after the warm-up")
    duplicates: int = Field(description="the duplicate deliveries of these publications")


class Report(Part):
    """A run report."""

    engine: str = Field(description="the version of the engine")
    scenario: dict[str, Any] = Field(
        description="the document with its defaults, and with every command given during the run"
    )
    link_selection: ReportedSelection | None = Field(
        default=None,
        exclude_if=lambda selection: selection is None,
        description="what automatic link selection has chosen; only if it has set a parameter",
    )
    end_s: float = Field(description="the virtual seconds simulated")
    warmup: ReportedWarmup | None = Field(
        default=None,
        exclude_if=lambda warmup: warmup is None,
        description="only with a warm-up, which `messages`, `travel`, `counters`, `means`, `dropped`, `radio_use`, "
        "`delivery`, `delay_s` and `ignored_requests` then leave out",
    )
    digest: str = Digest
    events: int = Field(description="the number of engine events processed")
    messages: dict[str, int] = Field(description="messages sent, by name; a broadcast counts once")
    travel: dict[str, ReportedTravel] | None = Field(
        default=None,
        exclude_if=lambda travel: travel is None,
        description="the same messages in three categories; only for protocols with content-based subscriptions",
    )
    counters: dict[str, int | float | None] | None = Field(
        default=None,
        exclude_if=lambda counters: counters is None,
        description="the protocol's own counts by name, summed over all nodes; only if it has any",
    )
    means: dict[str, float | None] | None = Field(
        default=None,
        exclude_if=lambda means: means is None,
        description="the means of the values that the protocol observes, by name; only if it has any; null: no values",
    )
    dropped: dict[str, int] = Field(description="receivers that a message did not reach, by reason")
    overflows: dict[str, int] = Field(
        description="live entries and messages that tables and limits have lost, by the parameter to raise"
    )
    radio_use: ReportedRadioUse = Field(description="bytes, air time and energy")
    delivery: ReportedCounts = Field(description="how many deliveries took place")
    delay_s: ReportedDelay = Field(description="the time from publication to delivery")
    ignored_requests: int = Field(
        description="the commands `publish`, `subscribe`, `unsubscribe` and `leave` to failed nodes"
    )
    publications: list[ReportedPublication] = Field(
        description="in order of publishing, including the warm-up"
    )
    legitimacy: dict[str, ReportedLayer] = Field(
        description="by judged layer, bottom up; empty if no layer is judged"
    )
    stabilisation: ReportedStabilisation = Field(description="how long the layers took after each fault")
    written_out: list[ReportedCommand] = Field(
        description="the commands generated by the workload, fault storms and loss bursts, as they took effect"
    )
    parts: list[ReportedPart] = Field(description="connected components, largest first")
    warnings: list[str] = Field(
        description="warnings about unexpected effects of the parameters, the radio and the commands"
    )
    ring: ReportedRing = Field(description="the virtual ring at the end")
