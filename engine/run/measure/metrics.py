"""Declares the metrics of a run. One entry in METRICS says how a metric is measured, and how the web UI labels it."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from math import fsum
from statistics import fmean
from typing import Any, Literal, NamedTuple

from engine.core.declare import NONE, Count, Mean, ProtocolSpec, Role, fields
from engine.core.own_metrics import own_values
from engine.core.trace import REASONS
from engine.layers.records import end_of_records
from engine.networks.steiner import MOST_NODES, MOST_SUBSCRIBERS, Optimum
from engine.run.measure.books import Books, books_of
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.causes.misses import Misses, causes_of, count_causes
from engine.run.measure.comparability import (
    BOARD,
    CHEAP_SENDING,
    CHEAP_SENDING_ON_BATTERY,
    DURATION,
    GUESSED_CURRENT,
    INSTANT_CLIENTS,
    LATE_LIMIT,
    LISTENING,
    NO_BATTERY,
    OVERLAPS,
    SAMPLING,
    TRAINS,
    Obstacle,
)
from engine.run.measure.costs import LAYERS, bytes_by_layer, costs_of
from engine.run.measure.optimum import optima_of
from engine.run.measure.reach import Bar
from engine.run.measure.subscription_time import subscription_seconds
from engine.run.measure.window import Window, after_warmup
from engine.run.memory import values_in_use
from engine.run.records.deliveries import DeliveryLog, Publication, delays_s
from engine.run.records.recoveries import rounds
from engine.run.simulation.energy import RadioUse
from engine.run.state import RunState

LATE_S = 1.0
PARTS = ("overlay", "underlay", "access")
PURPOSES = ("subscriptions", "structure")
"""The kinds of control overhead: managing subscriptions, and maintaining structures such as the tree."""


class Results:
    """A run with cached intermediate results that several metrics share.

    By default they cover the time after the warm-up. `published` and `window` select other publications and another
    period of time. `books` replaces the final delivery accounting of the run, which `published` must come from.
    """

    def __init__(
        self,
        run: RunState,
        *,
        published: list[Publication] | None = None,
        window: Window | None = None,
        books: Books | None = None,
    ) -> None:
        self.run, self._published, self._window, self._given_books = run, published, window, books

    @cached_property
    def deliveries(self) -> DeliveryLog:
        """The log of all publications. Their lists of single transmissions may be incomplete."""
        return self.run.simulation.delivery_log()

    @cached_property
    def books(self) -> Books:
        """The run's final delivery accounting."""
        return self._given_books or books_of(self.run)

    @cached_property
    def window(self) -> Window:
        """The counts of messages, bytes and losses in the time that the metrics cover."""
        return self._window or after_warmup(self.run)

    @cached_property
    def published(self) -> list[Publication]:
        """The publications that the metrics cover, including what happened to them after the end of the run."""
        return self.books.measured if self._published is None else self._published

    @cached_property
    def tallies(self) -> dict[str, Any]:
        """Sums over the publications; None where a sum is unknown."""
        return self.books.sums(self.published)

    @cached_property
    def causes(self) -> Misses | None:
        """The causes of the misses of `published`, or None for a testbed of real processes."""
        if self.run.simulation.is_real:
            return None
        found = causes_of(self.run) if self.books.causes is None else self.books.causes
        numbers = {p.number for p in self.published}
        return {pair: cause for pair, cause in found.items() if pair[0] in numbers}

    @cached_property
    def optima(self) -> list[Optimum | None]:
        """The optimum of each publication in `published`."""
        return optima_of(self.run, self.published)

    @cached_property
    def delays_s(self) -> list[float]:
        """The seconds from publication to delivery, for each first delivery to a subscriber."""
        return delays_s(self.published)

    @cached_property
    def stabilised_s(self) -> dict[str, float | None]:
        """The seconds from the last fault until each layer was legitimate, or None for a layer that is not."""
        return dict(zip(self.run.layers, self.run.healing.recovery.seconds(), strict=True))

    @cached_property
    def last_delivery_s(self) -> float | None:
        """The mean seconds from a publication to its last delivery, or None if nothing was delivered."""
        delays_s = [max(t for t, _ in arrivals) - p.t for p in self.published if (arrivals := p.arrivals())]
        return fmean(delays_s) if delays_s else None

    @cached_property
    def transmissions(self) -> dict[str, int]:
        """The number of transmissions by purpose (`Message.shape`)."""
        sent = dict.fromkeys(("publication", "subscription", "structure"), 0)
        for m in self.run.protocol.messages:
            if m.shape in sent:
                sent[m.shape] += self.window.transmissions[m.name]
        # A frame of the shape "publication" that has no publication in it is control overhead.
        sent["publication"] -= self.window.empty_frames
        sent["structure"] += self.window.empty_frames
        return sent

    @property
    def knows_purposes(self) -> bool:
        """Whether it is known which messages are about subscriptions. An ordinary-Python protocol does not declare that."""
        spec = self.run.protocol
        # The messages of such a protocol, in its top layer, have the shape "structure" unless they carry a publication.
        return spec.nodes.knows_purposes or not (
            self.window.empty_frames or any(m.shape == "structure" for m in spec.layers[-1].messages)
        )

    @cached_property
    def radio_use(self) -> RadioUse:
        """Bytes, air time and energy of each node."""
        return self.window.radio_use

    @cached_property
    def working(self) -> list[int]:
        """The nodes that are switched on now. A failed or removed node stores nothing that it could use again."""
        return [v for v, is_alive in enumerate(self.run.simulation.sim.alive) if is_alive]

    @property
    def healed_s(self) -> float | None:
        """The seconds from the last fault until all layers were legitimate; None if they are not, or were not judged."""
        return self.run.healing.recovery.healed_s(self.run.protocol)


class Metric(NamedTuple):
    """A metric, or a family of them: one for each layer, message, counter, reason of loss, cost or group of nodes.

    `value` gives the number, in a family a mapping by member. `ratio` names numerator and denominator instead.
    """

    name: str
    title: str
    """In a family `{}` stands for the member."""
    group: Literal["Outcome", "Cost", "Healing", "Messages"]
    better: Literal["less", "more", ""]
    value: Callable[[Results], Any] | None = None
    ratio: tuple[str, str] | None = None
    family: Literal[
        "",
        "layer",
        "message",
        "reason",
        "cause",
        "cost",
        "nodes",
        "purpose",
        "senders",
        "traffic",
        "counter",
        "observed",
    ] = ""
    unit: str = ""
    counted: bool = True
    """Whether one says "fewer" instead of "a lower …"."""
    help: str = ""
    on_request: bool = False
    """Whether it takes long, so that only sweeps that ask for it measure it."""
    of_delivered: bool = False
    """Whether the metric improves when fewer subscribers are reached, as delays and the costs of publications do."""
    of_routed: bool = False
    """Whether the metric exists only for protocols that report the subscribers they know (`Layer.counts_routed`)."""
    null_is_worst: bool = False
    """Whether a run without a value has not healed by its end."""
    covers: Literal["publications", "time", "state", "run"] = "time"
    """What the metric says about a window of time, such as the time after the warm-up.

    publications: the publications that were made in the window, with everything that happened to them later.
    time: what happened in the window. state: the state at the window's end. run: the whole run, whatever the window.
    """
    moment: str = ""
    """The search in `engine.run.interactive.moments` that finds the moment of a run that the metric is about.

    Without a search, or if it finds nothing, the moment follows from `covers`.
    """
    says: str = ""
    """A sentence about one run, in which `{}` stands for the value. By default the value follows the title."""
    obstacles: tuple[tuple[Obstacle, str | None], ...] = ()
    """When rivals are not comparable by the metric, each with the metric to use instead. The first that applies counts."""
    barred_by: tuple[Bar, ...] = ("reach", "postponement")
    """What keeps a value from winning, or qualifies its win; see `Bar`. The default suits a cost that ends with the run."""
    measures_deliveries: Literal["all", "reachable"] | None = None
    """For which subscribers a lower bound on the metric says what is enough, and so replaces the rule on reach."""
    by_losses: bool = False
    """Whether it is a share whose best value is 1. Near 1, two values are close only if what they lack is close."""

    def names(self, spec: ProtocolSpec) -> list[str]:
        """Return this metric's column names for a protocol: one per member of a family, and none if it does not apply."""
        if self.of_routed and not spec.counts_routed:
            return []
        sent = [m.name for m in spec.messages if m.shape != "local"]
        members = {
            "layer": [layer.name for layer in spec.judged],
            "message": sent,
            "counter": spec.own_names(Count),
            "observed": spec.own_names(Mean),
            "reason": list(REASONS),
            "cause": list(CAUSES),
            "cost": [f"{name}.{part}" for name in sent for part in PARTS] if spec.by_content else [],
            "nodes": ["mean", "most"] if spec.name_of(Role.RECORDS) else [],
            "purpose": list(PURPOSES),
            "traffic": [*LAYERS, "upkeep"],
            "senders": ["mean", "most", *(["brokers", "clients"] if "brokers" in spec.overlays else [])],
        }
        return [f"{self.name}.{member}" for member in members[self.family]] if self.family else [self.name]

    def columns(self, results: Results) -> Iterator[tuple[str, Any]]:
        """Yield (column name, value) for this metric in a run. Ratio metrics yield nothing."""
        if self.value is None or (self.of_routed and not results.run.protocol.counts_routed):
            return
        if not self.family:
            yield self.name, self.value(results)
            return
        for member, value in self.value(results).items():
            yield f"{self.name}.{member}", value

    def describe(self) -> dict[str, Any]:
        """Return the declaration as plain data, for the web UI."""
        shown = (
            "title",
            "group",
            "better",
            "unit",
            "counted",
            "help",
            "family",
            "of_delivered",
            "says",
            "covers",
            "barred_by",
        )
        return {name: getattr(self, name) for name in shown} | {"is_ratio": self.ratio is not None}


def _tally(name: str) -> Callable[[Results], int | None]:
    """Return a metric function that reads the total `name` from `Results.tallies`."""
    return lambda results: results.tallies[name]


def _own(kind: type) -> Callable[[Results], Mapping[str, float | None]]:
    """Return a metric function that computes the protocol's own metrics of the kind `Count` or `Mean`."""
    return lambda results: own_values(results.run.protocol, results.window.counters, kind)


def _wrong(results: Results) -> Mapping[str, int]:
    """Return the number of wrong variables in each layer at the latest sample."""
    run = results.run
    latest = run.samples[-1][1] if run.samples else (0,) * len(run.layers)
    return dict(zip(run.layers, latest, strict=True))


def _costs(results: Results) -> Mapping[str, int]:
    """Return each message type's logical sends (overlay), hops between routers (underlay) and client hops (access).

    The keys are `NAME.PART`. The result is empty unless the protocol is content-based.
    """
    if not results.run.protocol.by_content:
        return {}
    return {f"{name}.{part}": x for name, row in results.window.travel.items() for part, x in row.items()}


def _records(results: Results) -> Mapping[str, float | None]:
    """Return the mean and the largest number of subscriptions that a working node stores for others."""
    run = results.run
    record_counts = []
    for layer in run.protocol.layers:
        # A layer with subscription records has the field `who`, which holds the subscriber, or NONE in a free row.
        if any(field.name == "who" for field in fields(layer.state)):
            table = getattr(run.simulation.sim.st, layer.key)
            ends = {v: end_of_records(table, v) for v in results.working}
            record_counts += [end - list(table.who[v][:end]).count(NONE) for v, end in ends.items()]
    if not record_counts:
        return dict.fromkeys(("mean", "most")) if run.protocol.name_of(Role.RECORDS) else {}
    return {"mean": fmean(record_counts), "most": int(max(record_counts))}


def _overhead(results: Results, purpose: str = "", nodes: float = 1) -> float | None:
    """Return the control transmissions per second, for one purpose or for all, divided by `nodes`; None if unknown."""
    sent, seconds = results.transmissions, nodes * results.window.seconds
    if results.books.untraced or not seconds or (purpose == "subscriptions" and not results.knows_purposes):
        return None
    counts = {"subscriptions": sent["subscription"], "structure": sent["structure"]}
    return (counts[purpose] if purpose else sum(counts.values())) / seconds


def _upkeep(results: Results) -> Mapping[str, float | None]:
    """Return the control overhead by purpose, in transmissions per second that a node was switched on."""
    return {purpose: _overhead(results, purpose, fsum(results.window.presence)) for purpose in PURPOSES}


def _per_subscription(results: Results) -> float | None:
    """Return the transmissions about subscriptions, per subscription and minute."""
    seconds = subscription_seconds(results.run, results.window.begin_s)
    return (
        60 * results.transmissions["subscription"] / seconds if seconds and results.knows_purposes else None
    )


def _missed_while_healing(results: Results) -> int | None:
    return results.books.missed_while_healing(results.run)


def _memory(results: Results) -> Mapping[str, float | None]:
    """Return the mean number of values that a working node stores for subscriptions and for structure."""
    run, nodes, kept = results.run, results.working, dict.fromkeys(PURPOSES, 0)
    requests = {m.type for m in run.protocol.requests}
    for layer in run.protocol.layers:
        # A layer counts for subscriptions if it handles requests of the application, such as subscribe.
        purpose = "structure" if requests.isdisjoint(layer.on) else "subscriptions"
        kept[purpose] += values_in_use(layer, run.simulation.state(), nodes)
    return {purpose: count / len(nodes) if nodes else None for purpose, count in kept.items()}


def _mean_delay(results: Results) -> float | None:
    return fmean(results.delays_s) if results.delays_s else None


def _most_hops(results: Results) -> int | None:
    """Return the hops of the longest route of any delivery, or None if there is none or hops are unknown."""
    books = results.books
    found = (hops or 0 for p in results.published for _, hops in p.arrivals())
    return None if books.untraced else max(found, default=None)


def _cut_off(results: Results) -> int:
    """Return the number of pairs out of reach whose subscriber was working."""
    return sum(len(p.cut_off) for p in results.published)


def _late(results: Results) -> float | None:
    """Return the share of deliveries that took longer than the radio's LATE_S, or None without deliveries."""
    delays_s, late_s = results.delays_s, results.run.scaled_time(LATE_S)
    return sum(delay_s > late_s for delay_s in delays_s) / len(delays_s) if delays_s else None


def per_node(results: Results, sent: Sequence[int]) -> Mapping[str, float | None]:
    """Summarise a count of each node: the mean, the maximum, and the means of any brokers and their clients.

    In a mean, a node counts with the share of the time in which it was switched on.
    """
    presence = results.window.presence

    def mean(group: Sequence[int]) -> float | None:
        nodes = fsum(presence[v] for v in group)
        return sum(sent[v] for v in group) / nodes if nodes else None

    is_broker = results.run.simulation.overlay("brokers", "is_broker")
    by_group = {"mean": mean(range(len(sent))), "most": max(sent)}
    if is_broker is not None:
        for name, flag in (("brokers", 1), ("clients", 0)):
            if group := [v for v, broker_flag in enumerate(is_broker) if broker_flag == flag]:
                by_group[name] = mean(group)
    return by_group


def _bytes_for(results: Results) -> Mapping[str, int | None]:
    """Return the bytes of each layer, and the subtotal `upkeep` of all layers but the publications.

    That subtotal and the publications are None if they cannot be told apart.
    """
    by_layer = bytes_by_layer(costs_of(results))
    if results.books.untraced:
        return {**by_layer, "publications": None, "upkeep": None}
    return by_layer | {"upkeep": sum(by_layer.values()) - by_layer["publications"]}


def _optimum(results: Results) -> int | None:
    """Return the sum of the publications' optima, or None if one of them is unknown."""
    sizes = [optimum.size for optimum in results.optima if optimum is not None]
    return sum(sizes) if len(sizes) == len(results.optima) else None


def _approximate_optima(results: Results) -> int:
    return sum(optimum is not None and not optimum.is_exact for optimum in results.optima)


_TOTAL = ((DURATION, None),)
_OF_MESSAGES = ((DURATION, "all_messages_per_publication"),)
_OF_DELIVERIES = ((DURATION, "delivery_ratio"),)
_OF_AIR_TIME = ((DURATION, "most_air_time_share"),)
_OF_BYTES = (*_OF_AIR_TIME, (TRAINS, "air_time_s"))
_OF_ENERGY = ((DURATION, "least_battery_days"), (GUESSED_CURRENT, "air_time_s"))
_WITHOUT_LISTENING = (*_OF_ENERGY, (LISTENING, "total_energy_j"))
_OF_HEALING = ((SAMPLING, "delivery_ratio"),)

# The metrics of publications also count what happens after the end of the run, so postponing does not improve them.
_BY_REACH: tuple[Bar, ...] = ("reach",)
_BY_REACHABILITY: tuple[Bar, ...] = ("reach", "reachability")
_BY_CONNECTIVITY: tuple[Bar, ...] = ("reach", "connectivity")

METRICS = (
    Metric(
        "delivery_ratio", "delivery ratio", "Outcome", "more", ratio=("delivered", "expected"), unit="%",
        counted=False,
        help="The share of expected deliveries that took place. A delivery is expected if the subscriber was reachable.",
        covers="publications", moment="undelivered", says="The delivery ratio was {}.", barred_by=("reachability",),
        measures_deliveries="reachable", by_losses=True,
    ),
    Metric(
        "delivery_of_published", "delivery ratio of all subscribers", "Outcome", "more",
        ratio=("received", "subscribed"), unit="%", counted=False,
        help="The share of all subscribers that were reached, counting unreachable subscribers too.",
        covers="publications", moment="unreceived", barred_by=(), measures_deliveries="all", by_losses=True,
    ),
    Metric(
        "delivery_of_routed", "delivery ratio of known subscribers", "Outcome", "more",
        ratio=("received", "routed"), unit="%", counted=False, of_routed=True,
        help="The share that was reached of the subscribers known to a broker on the publication's route.",
        covers="publications", moment="routed", barred_by=_BY_REACH, by_losses=True,
    ),
    Metric(
        "delay_s", "time until delivery", "Outcome", "less", _mean_delay, unit="s", counted=False,
        help="From publication to subscriber, on average.", of_delivered=True, covers="publications",
        moment="slowest", says="The average delivery took {}.", obstacles=((INSTANT_CLIENTS, None),),
        barred_by=_BY_REACH,
    ),
    Metric(
        "last_delivery_s", "time until the last delivery", "Outcome", "less", lambda r: r.last_delivery_s,
        unit="s", counted=False, help="From publication to its last subscriber, on average.", of_delivered=True,
        covers="publications", moment="slowest", obstacles=((INSTANT_CLIENTS, None),), barred_by=_BY_REACH,
    ),
    Metric(
        "late_ratio", "share of late deliveries", "Outcome", "less", _late, unit="%", counted=False,
        help=f"More than {LATE_S:g} s after publication. The limit is longer on LoRa and on sleeping radios.",
        of_delivered=True, covers="publications", moment="slowest",
        obstacles=((INSTANT_CLIENTS, None), (LATE_LIMIT, "delay_s")), barred_by=_BY_REACH,
    ),
    Metric(
        "hops_per_delivery", "hops per delivery", "Outcome", "less", ratio=("hops", "received"),
        of_delivered=True, covers="publications", moment="longest", barred_by=_BY_REACH,
    ),
    Metric(
        "most_hops", "hops of the longest route", "Outcome", "less", _most_hops, help="The longest route of any delivery.",
        of_delivered=True, covers="publications", moment="longest", barred_by=_BY_REACH,
    ),
    Metric(
        "transmissions_per_publication", "transmissions per publication", "Cost", "less",
        ratio=("transmissions", "publications"), covers="publications",
        help="How often all nodes together send one publication, on average. Retries count, and control messages do not.",
        moment="costliest", of_delivered=True, barred_by=_BY_REACH,
    ),
    Metric(
        "optimum_per_publication", "optimum per publication", "Cost", "", ratio=("optimum", "publications"),
        counted=False, covers="publications", on_request=True, barred_by=_BY_REACHABILITY,
        help="The fewest links that join a publisher and its reachable subscribers, on average. Only broadcasts can reach "
        "them all with fewer transmissions. With approximate optima, the true value is at most this.",
    ),
    Metric(
        "all_transmissions", "transmissions of all kinds", "Cost", "less", lambda r: sum(r.window.sent_by),
        help="The frames that went on the air, of publications and control messages. Every hop, retry and fragment "
        "counts, but ACKs do not.",
        of_delivered=True, obstacles=_OF_MESSAGES,
    ),
    Metric(
        "all_messages_per_publication", "transmissions of all kinds per publication", "Cost", "less",
        ratio=("all_transmissions", "publications"), of_delivered=True,
        help="The transmissions of publications and control messages, divided by the publications.",
    ),
    Metric(
        "transmissions_per_delivery", "transmissions per delivery", "Cost", "less",
        ratio=("transmissions", "received"), help="Only transmissions of publications count.",
        covers="publications", moment="costliest", of_delivered=True,
        barred_by=_BY_REACH,
    ),
    Metric(
        "sent_by", "transmissions by {}", "Cost", "less", lambda r: per_node(r, r.window.sent_by), family="senders",
        help="A multi-hop message counts at every hop, and a broadcast once. In a mean, a node counts only while it is on.",
        moment="most messages", of_delivered=True, obstacles=_TOTAL,
    ),
    Metric(
        "upkeep_per_s", "control transmissions per second", "Cost", "less", _overhead,
        help="The control overhead: the transmissions of all nodes that carry no publication.",
    ),
    Metric(
        "subscription_upkeep_per_s", "subscription transmissions per second", "Cost", "less",
        lambda r: _overhead(r, "subscriptions"), help="The part of the control overhead that is about subscriptions.",
    ),
    Metric(
        "transmissions_per_subscription", "transmissions per subscription and minute", "Cost", "less",
        _per_subscription, on_request=True,
        help="An equal share of all transmissions about subscriptions. A subscription counts only while its node is on.",
    ),
    Metric(
        "upkeep", "transmissions per node and second for {}", "Cost", "less", _upkeep, family="purpose",
        help="A node counts only while it is switched on. A multi-hop message counts at every hop.",
    ),
    Metric(
        "memory", "numbers stored per node for {}", "Cost", "less", _memory, family="purpose", on_request=True,
        help="The average of the nodes that are switched on at the end of the run.", covers="state",
    ),
    Metric(
        "bytes", "bytes sent", "Cost", "less", lambda r: sum(r.radio_use.bytes), unit="B",
        help="By all nodes, with headers, retries and ACKs. A multi-hop message counts at every hop, and a train once.",
        of_delivered=True, obstacles=_OF_BYTES,
    ),
    Metric(
        "bytes_for", "bytes sent for {}", "Cost", "less", _bytes_for, family="traffic", unit="B",
        help="By all nodes, with retries and ACKs. The layers add up to all bytes, and the control overhead is "
        "their subtotal without the publications.", of_delivered=True, obstacles=_OF_BYTES,
    ),
    Metric(
        "air_time_s", "air time", "Cost", "less", lambda r: fsum(r.radio_use.air_time_s), unit="s",
        counted=False, help="The total transmission time of all nodes.", of_delivered=True, obstacles=_OF_AIR_TIME,
    ),
    Metric(
        "total_energy_j", "total energy use", "Cost", "less",
        lambda r: fsum((*r.radio_use.energy_j, *r.radio_use.listening_j)), unit="J", counted=False,
        help="Of all radios, to send, receive and listen. Listening takes most of it unless the radios sleep.",
        of_delivered=True, obstacles=(*_OF_ENERGY, (BOARD, "least_battery_days"), (CHEAP_SENDING, "energy_j")),
    ),
    Metric(
        "energy_j", "energy use for sending and receiving", "Cost", "less", lambda r: fsum(r.radio_use.energy_j),
        unit="J", counted=False, help="Of all nodes, without listening and idle wake-ups. Overheard frames count. "
        "It favours broadcasts on radios that are always on.",
        of_delivered=True, obstacles=_WITHOUT_LISTENING,
    ),
    Metric(
        "listening_j", "energy use for listening", "Cost", "", lambda r: fsum(r.radio_use.listening_j),
        unit="J", counted=False, help="Of all nodes, while their radios are on, but neither send nor receive.",
        obstacles=((DURATION, "mean_radio_on_share"),),
    ),
    Metric(
        "most_bytes", "bytes sent by the busiest node", "Cost", "less", lambda r: max(r.radio_use.bytes),
        unit="B", help="The most that one node has sent.", moment="most bytes", of_delivered=True,
        obstacles=(*_OF_AIR_TIME, (TRAINS, "most_air_time_s")),
    ),
    Metric(
        "most_air_time_s", "air time of the busiest node", "Cost", "less",
        lambda r: max(r.radio_use.air_time_s), unit="s", counted=False, help="The longest that one node has sent.",
        moment="most air time", of_delivered=True, obstacles=_OF_AIR_TIME,
    ),
    Metric(
        "most_energy_j", "energy use of the busiest node for sending and receiving", "Cost", "less",
        lambda r: max(r.radio_use.energy_j), unit="J", counted=False,
        help="The most that one node has used, without listening and idle wake-ups.", moment="most energy",
        of_delivered=True, obstacles=_WITHOUT_LISTENING,
    ),
    Metric(
        "most_air_time_share", "air time share of the busiest node", "Cost", "less",
        lambda r: r.window.radio_budget.most_share, unit="%", counted=False,
        help="The largest share of its time that one node has spent sending. A duty cycle limits this share. "
        "Nodes that were on only briefly are left out.",
        moment="highest share", says="The busiest node sent for {} of the time.", of_delivered=True,
    ),
    Metric(
        "mean_channel_utilisation", "mean channel utilisation", "Cost", "less",
        lambda r: r.window.radio_budget.mean(r.window.radio_budget.utilisations), unit="%", counted=False,
        help="The share of its time in which a node or a neighbour was sending, on average. Damaged frames count. "
        "Nodes that were on only briefly are left out.", of_delivered=True, obstacles=((OVERLAPS, "air_time_s"),),
    ),
    Metric(
        "most_channel_utilisation", "channel utilisation of the busiest node", "Cost", "less",
        lambda r: r.window.radio_budget.most(r.window.radio_budget.utilisations), unit="%", counted=False,
        help="The largest share of its time in which one node or its neighbours were sending. Damaged frames count. "
        "Nodes that were on only briefly are left out.",
        moment="highest utilisation", says="The busiest node's channel was in use for {} of the time.", of_delivered=True,
        obstacles=((OVERLAPS, "most_air_time_share"),),
    ),
    Metric(
        "mean_radio_on_share", "mean time with the radio on", "Cost", "less",
        lambda r: r.window.radio_budget.mean(r.window.radio_budget.on_shares), unit="%", counted=False,
        help="The share of its time for which a node's radio was on, on average. It is 100 % unless the radios sleep. "
        "Nodes that were on only briefly are left out.", of_delivered=True,
    ),
    Metric(
        "most_radio_on_share", "time with the radio on at the busiest node", "Cost", "less",
        lambda r: r.window.radio_budget.most(r.window.radio_budget.on_shares), unit="%", counted=False,
        help="The largest share of its time for which one node's radio was on. It is 100 % unless the radios sleep. "
        "Nodes that were on only briefly are left out.",
        moment="most awake", says="The busiest node's radio was on for {} of the time.", of_delivered=True,
    ),
    Metric(
        "least_battery_days", "shortest battery life", "Cost", "more",
        lambda r: r.window.radio_budget.least_battery_days, unit="days", counted=False,
        help="A projection: when the first battery is empty if the traffic continues. It needs the radio's battery_mah. "
        "Nodes that were on only briefly are left out.",
        moment="first empty", says="The first battery would be empty after {}.", of_delivered=True,
        obstacles=(
            (NO_BATTERY, "total_energy_j"), (GUESSED_CURRENT, "most_air_time_share"),
            (CHEAP_SENDING_ON_BATTERY, "most_energy_j"),
        ),
    ),
    Metric(
        "briefly_on", "nodes that were on only briefly", "Cost", "", lambda r: len(r.window.radio_budget.briefly_on),
        help="For less than a tenth of the time and less than an hour. The shares of time and battery life leave them out.",
    ),
    Metric(
        "publications", "publications", "Outcome", "", _tally("publications"), covers="publications",
        barred_by=_BY_REACH,
        help="The number of publications made after the warm-up.",
    ),
    Metric(
        "unfinished", "unfinished publications", "Outcome", "less", _tally("unfinished"),
        help="Still on their way to a subscriber when the run ends. The simulation continues to find their outcome.",
        covers="publications", moment="unfinished", barred_by=_BY_REACH,
    ),
    Metric(
        "kept", "kept deliveries", "Outcome", "less", _tally("kept"),
        help="Expected deliveries that a node still stores. The delivery ratio counts them as not delivered.",
        covers="publications", moment="kept", obstacles=_OF_DELIVERIES, barred_by=_BY_REACH,
    ),
    Metric(
        "missed", "missed deliveries", "Outcome", "less", _tally("missed"),
        help="Expected deliveries for which no copy of the publication is left.", covers="publications",
        moment="missed", obstacles=_OF_DELIVERIES, barred_by=_BY_REACHABILITY,
    ),
    Metric(
        "missed_by", "missed deliveries ({})", "Outcome", "less",
        lambda r: dict.fromkeys(CAUSES) if r.causes is None else count_causes(r.causes), family="cause", on_request=True,
        help="The missed deliveries by the obstacle at which their publication stopped. They add up to all misses.",
        covers="publications", moment="missed by", obstacles=_OF_DELIVERIES, barred_by=_BY_REACHABILITY,
    ),
    Metric(
        "on_its_way", "deliveries still on their way", "Outcome", "less", _tally("on_its_way"),
        help="Expected deliveries without an outcome, even after the simulation was continued.",
        covers="publications", moment="on its way", obstacles=_OF_DELIVERIES, barred_by=_BY_REACH,
    ),
    Metric(
        "out_of_reach", "publication–subscriber pairs out of reach", "Outcome", "", _tally("out_of_reach"),
        help="The sum over all publications of the subscribers that had failed or were in another partition.",
        covers="publications", moment="out of reach", barred_by=_BY_REACH,
    ),
    Metric(
        "cut_off", "deliveries cut off", "Outcome", "", _cut_off,
        help="The sum over all publications of the working subscribers to which no route was left.",
        covers="publications", moment="cut off", barred_by=_BY_REACH,
    ),
    Metric(
        "expected", "deliveries expected", "Outcome", "", _tally("expected"), covers="publications",
        barred_by=_BY_REACHABILITY,
        help="The sum over all publications of the subscribers that were reachable at the time of publication.",
    ),
    Metric(
        "delivered", "deliveries to reachable subscribers", "Outcome", "more", _tally("delivered"),
        covers="publications", moment="undelivered", obstacles=_OF_DELIVERIES, barred_by=_BY_REACHABILITY,
        measures_deliveries="all",
        help="The expected deliveries that took place.",
    ),
    Metric(
        "subscribed", "publication–subscriber pairs", "Outcome", "", _tally("subscribed"), covers="publications",
        barred_by=(),
        help="The sum over all publications of their subscribers, reachable or not.",
    ),
    Metric(
        "received", "deliveries to all subscribers", "Outcome", "more", _tally("received"), covers="publications",
        moment="unreceived", obstacles=((DURATION, "delivery_of_published"),), barred_by=(), measures_deliveries="all",
        help="The deliveries that took place, also to subscribers that were unreachable at the time of publication.",
    ),
    Metric(
        "routed", "publication–subscriber pairs that brokers knew", "Outcome", "", _tally("routed"), of_routed=True,
        covers="publications", barred_by=_BY_REACH,
        help="The sum over all publications of the subscribers that a broker on the route knew.",
    ),
    Metric(
        "duplicates", "duplicate deliveries", "Outcome", "less", _tally("duplicates"),
        covers="publications", moment="duplicate", of_delivered=True, obstacles=_TOTAL, barred_by=_BY_REACH,
        help="The deliveries of a publication to a node that already had it.",
    ),
    # An entry that was lost during the warm-up can spoil the results afterwards, so this covers the whole run.
    Metric(
        "overflows", "entries and messages lost to overflows", "Outcome", "less", lambda r: sum(r.run.overflows().values()),
        help="The live entries and messages that bounded tables and rate limits have lost, also during a warm-up.",
        covers="run", obstacles=_TOTAL,
    ),
    Metric(
        "transmissions", "transmissions of publications", "Cost", "less", _tally("transmissions"), covers="publications",
        moment="costliest", of_delivered=True,
        obstacles=((DURATION, "transmissions_per_publication"),), barred_by=_BY_REACH,
        help="How often all nodes together sent the publications, with retries.",
    ),
    Metric(
        "optimum", "optimum of all publications", "Cost", "", _optimum, counted=False, covers="publications",
        help="The sum of the fewest links that join each publisher and its reachable subscribers.", on_request=True,
        barred_by=_BY_REACHABILITY,
    ),
    Metric(
        "approximate_optima", "approximate optima", "Cost", "", _approximate_optima, covers="publications",
        help=f"The publications with more than {MOST_SUBSCRIBERS} subscribers or on more than {MOST_NODES} nodes for "
        "which only an upper bound of the optimum is known.", on_request=True, barred_by=_BY_REACHABILITY,
    ),
    Metric(
        "hops", "hops of all deliveries", "Outcome", "less", _tally("hops"), covers="publications", moment="longest",
        of_delivered=True, obstacles=((DURATION, "hops_per_delivery"),), barred_by=_BY_REACH,
        help="The sum of the hops from the publisher to each subscriber that was reached.",
    ),
    Metric(
        "events", "engine events", "Cost", "less", lambda r: r.run.events, covers="run", obstacles=_TOTAL,
        help="The expired timers and the received messages of the whole run.",
    ),
    Metric(
        "end_s", "virtual time simulated", "Cost", "", lambda r: r.run.now, unit="s", counted=False, covers="run",
        help="The simulated time at which the run ended.",
    ),
    Metric(
        "healed_s", "time to heal", "Healing", "less", lambda r: r.healed_s, unit="s", counted=False,
        help="From the last fault until all layers are correct. It is not measured if the top layer lacks a judge, "
        "or if faults last until the end.",
        null_is_worst=True, covers="run", moment="healing", says="Healing took {}.", obstacles=_OF_HEALING,
        barred_by=_BY_CONNECTIVITY,
    ),
    Metric(
        "missed_while_healing", "deliveries missed while healing", "Healing", "less", _missed_while_healing,
        help="The expected deliveries that did not take place after the last fault and after its repair, each "
        "time until all layers were correct. It is not measured if the top layer lacks a judge, or if faults "
        "last until the end.",
        covers="run", on_request=True, moment="missed while healing", obstacles=_OF_HEALING,
        barred_by=(*_BY_REACHABILITY, "connectivity"),
    ),
    Metric(
        "stabilised_s", "time until the {} is stable", "Healing", "less", lambda r: r.stabilised_s,
        family="layer", unit="s", counted=False, help="After the last fault.", null_is_worst=True, covers="run",
        moment="healing", obstacles=_OF_HEALING, barred_by=_BY_CONNECTIVITY,
    ),
    Metric(
        "stabilised_rounds", "rounds until the {} is stable", "Healing", "less",
        lambda r: {name: rounds(s, r.run.round_s) for name, s in r.stabilised_s.items()},
        family="layer", help="After the last fault.", null_is_worst=True, covers="run", moment="healing",
        obstacles=_OF_HEALING, barred_by=_BY_CONNECTIVITY,
    ),
    Metric(
        "legitimate_s", "time since when the {} is legitimate", "Healing", "less",
        lambda r: dict(zip(r.run.layers, r.run.since, strict=True)), family="layer", unit="s", counted=False,
        null_is_worst=True, covers="run", moment="legitimate", obstacles=_OF_HEALING, barred_by=_BY_CONNECTIVITY,
        help="The simulated time, counted from the start of the run, since which the layer has been correct.",
    ),
    Metric(
        "wrong", "wrong variables of the {}", "Healing", "less", _wrong, family="layer", help="At the end.", covers="state",
        barred_by=_BY_CONNECTIVITY,
    ),
    Metric(
        "sent", "transmissions of {}", "Messages", "less", lambda r: r.window.transmissions, family="message",
        obstacles=_OF_MESSAGES,
        help="By all nodes.",
    ),
    Metric(
        "records", "subscriptions stored by {}", "Cost", "less", _records, family="nodes",
        help="Subscriptions stored for other nodes, by the nodes that are switched on at the end of the run.",
        covers="state",
    ),
    Metric(
        "count", "count of {}", "Cost", "", _own(Count), family="counter", counted=False,
        help="What the protocol itself counts, summed over all nodes.", obstacles=_TOTAL,
    ),
    Metric(
        "mean", "mean of {}", "Cost", "", _own(Mean), family="observed", counted=False,
        help="The mean of the values that the protocol itself observes, at all nodes.",
    ),
    Metric(
        "travel", "{}", "Messages", "less", _costs, family="cost", obstacles=_OF_MESSAGES,
        help="Of a content-based protocol: the messages (overlay), their hops between routers (underlay), or "
        "their hops between clients and routers (access).",
    ),
    Metric(
        "dropped", "lost receptions ({})", "Messages", "less",
        lambda r: dict.fromkeys(REASONS, 0) | r.window.dropped, family="reason",
        help="A broadcast counts once for each neighbour that does not receive it.", obstacles=_TOTAL,
    ),
)  # fmt: skip
"""All metrics. Comparisons, time series and sweeps select from this table."""
