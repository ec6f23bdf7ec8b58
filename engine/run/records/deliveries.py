"""Records from the trace which nodes should receive each publication, which did, how often, and over how many hops."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby, islice, takewhile
from math import inf
from operator import attrgetter
from typing import Any, Literal

from engine.core.contents import hops_in, publications_in
from engine.core.declare import NONE
from engine.core.trace import DELIVER, RECV, RECV_ALL, ROUTE, SEND, UNTRACED, Record
from engine.networks.steiner import LINK_BYTES

KEPT_SENDS = 10_000  # the most sends that are listed for one publication; further sends are only counted

KeptLinks = Literal["none", "latest", "all"]
LATEST_GRAPHS, MOST_LIVE_NODES, MOST_LIVE_LINKS = 32, 2_000, 10_000
"""The limits of "latest". On such a network, an approximate optimum takes about 0.1 s."""


@dataclass
class Publication:
    """One publication with its expected subscribers, its deliveries and its transmissions."""

    number: int
    t: float
    node: int
    channel: int
    data: str | None
    expected: set[int]  # subscribers alive and reachable when published, without the publisher
    out_of_reach: set[int]  # the other subscribers
    routed: set[int] = field(default_factory=set)  # see `Layer.counts_routed`
    # node: first (time, hops). The hops are None if the route is unknown.
    delivered: dict[int, tuple[float, int | None]] = field(default_factory=dict)
    duplicates: int = 0
    messages: int = 0  # handed to a radio, at every hop; `sends` lists them
    transmissions: int = 0  # the frames that went on the air
    sends: list[tuple[float, int, int, Any]] = field(default_factory=list)  # (time, from, to, message)
    hops: dict[int, int] = field(default_factory=dict)  # node: over how many hops it first received it
    last: float = 0.0  # the time of its latest transmission or delivery
    is_by_subscriber: bool = False  # whether the publisher subscribed to it when it published
    cut_off: frozenset[int] = frozenset()  # the subscribers out of reach that were working
    links: bytes | None = None  # see `DeliveryLog.keeps_links`; publications share them while they are equal

    @property
    def id(self) -> str:
        """`p1`, `p2`, … in order of publishing."""
        return f"p{self.number}"

    @property
    def is_broadcast(self) -> bool:
        """Whether one of its `sends` is a broadcast. It may then need fewer transmissions than its optimum."""
        return any(to == NONE for _, _, to, _ in self.sends)

    def missing(self) -> set[int]:
        """Return the expected subscribers that have not received the publication yet."""
        return self.expected - self.delivered.keys()

    def arrivals(self) -> list[tuple[float, int | None]]:
        """Return (time, hops) of the first delivery to each node that was a subscriber at the time of publication.

        The publisher is left out.
        """
        return [first for v, first in self.delivered.items() if v in self.expected or v in self.out_of_reach]

    def copy(self) -> Publication:
        """Return an entry with the same contents, which another run can extend without changing this entry."""
        values = vars(self).copy()
        for name in ("expected", "out_of_reach", "routed", "delivered", "sends", "hops"):
            values[name] = values[name].copy()
        return Publication(*values.values())


def delays_s(publications: Iterable[Publication]) -> list[float]:
    """Return the seconds from publication to delivery, for each first delivery of these publications to a subscriber."""
    return [t - p.t for p in publications for t, _ in p.arrivals()]


def made_between(
    publications: Sequence[Publication], begin_s: float, end_s: float = inf
) -> list[Publication]:
    """Return the publications that were made from `begin_s` on and before `end_s`. They must be in order of time."""
    first, after = (bisect_left(publications, t, key=attrgetter("t")) for t in (begin_s, end_s))
    return list(publications[first:after])


def received_since(publications: Sequence[Publication], begin_s: float) -> tuple[int, int]:
    """Count the deliveries to subscribers since `begin_s`: of the publications since then, and of earlier publications."""
    later = made_between(publications, begin_s)
    earlier = publications[: len(publications) - len(later)]
    of_later = sum(
        len(p.delivered.keys() & p.expected) + len(p.delivered.keys() & p.out_of_reach) for p in later
    )
    return of_later, sum(t >= begin_s for p in earlier for t, _ in p.arrivals())


def tally(publications: Sequence[Publication]) -> dict[str, int]:
    """Return the totals of deliveries, duplicates, transmissions and hops over these publications so far.

    `hops` leaves out unknown routes. Like `received`, `routed` covers only the subscribers at the time of publication,
    although brokers may also know the publisher, a later subscriber or a former subscriber.
    """
    expected = sum(len(p.expected) for p in publications)
    delivered = sum(len(p.expected & p.delivered.keys()) for p in publications)
    return {
        "publications": len(publications),
        "expected": expected,
        "delivered": delivered,
        "subscribed": expected + sum(len(p.out_of_reach) for p in publications),
        "received": delivered + sum(len(p.out_of_reach & p.delivered.keys()) for p in publications),
        "routed": sum(len(p.routed & (p.expected | p.out_of_reach)) for p in publications),
        "duplicates": sum(p.duplicates for p in publications),
        "transmissions": sum(p.transmissions for p in publications),
        "hops": sum(hops or 0 for p in publications for _, hops in p.arrivals()),
    }


class DeliveryLog:
    """The log of all publications of a run. Pass it every trace record of the message `kinds` that carry publications.

    `all_carry`: whether each of these kinds is known to carry the payload. Otherwise no route is known.
    `only_for`: by kind of message, the field with the one subscriber that a copy is for.
    """

    def __init__(
        self, kinds: set[int], *, all_carry: bool = True, only_for: Mapping[int, str] | None = None
    ) -> None:
        self._all_carry, self.only_for = all_carry, only_for or {}
        self.kinds = kinds  # message kinds that carry publications
        self.all: list[Publication] = []
        self.keeps_links: KeptLinks = "none"
        """Which publications keep the links that worked when they were made, as `engine.networks.steiner.packed`."""
        self.frames: dict[int, tuple[int, int]] = {}  # by sequence number: publication, hops
        # By sequence number and publication: the hops of the further publications in a frame.
        self._batched: dict[int, dict[int, int]] = {}
        self._frame_for: dict[int, int] = {}  # by sequence number: the one subscriber, if the frame has one
        # By publication, node and subscriber: the hops of the latest copy for that subscriber that the node received.
        self.copy_hops: dict[tuple[int, int, int], int] = {}

    def published(
        self,
        t: float,
        node: int,
        channel: int,
        data: str | None,
        expected: set[int],
        out_of_reach: set[int],
        number: int,
    ) -> Publication:
        """Add a new publication to the log, and return its entry."""
        entry = Publication(number, t, node, channel, data, expected, out_of_reach, hops={node: 0}, last=t)
        self.all.append(entry)
        return entry

    def add_links(self, nodes: int, working: Callable[[], bytes]) -> None:
        """Give the newest publication the links that `working` returns, as far as `keeps_links` allows."""
        if self.keeps_links == "all":
            self.all[-1].links = working()
        elif self.keeps_links == "latest" and nodes <= MOST_LIVE_NODES:
            self.all[-1].links = links = working()
            kept = LATEST_GRAPHS if len(links) <= MOST_LIVE_LINKS * LINK_BYTES else 0
            if not kept or (len(self.all) > 1 and self.all[-2].links != links):
                with_links = takewhile(lambda p: p.links is not None, reversed(self.all))
                for _, same in islice(groupby(with_links, attrgetter("links")), kept, None):
                    for p in same:
                        p.links = None

    def get(self, number: int) -> Publication | None:
        """Return the publication with this number, or None if there is none, as for the number in a corrupt message."""
        return self.all[number - 1] if 1 <= number <= len(self.all) else None

    def add_transmissions(self, counts: Mapping[int, int]) -> None:
        """Add these numbers of transmissions to the publications, which are given by number."""
        for number, count in counts.items():
            if (entry := self.get(number)) is not None:
                entry.transmissions += count

    def note_frame(self, seq: int, number: int, hops: int, subscriber: int) -> None:
        """Record that frame `seq` carries publication `number` at this hop count, for `subscriber` (NONE: anybody)."""
        if self.frames.setdefault(seq, (number, hops))[0] != number:
            self._batched.setdefault(seq, {})[number] = hops
        if subscriber != NONE:
            self._frame_for[seq] = subscriber

    def set_frames(self, frames: Iterable[Sequence[int]]) -> None:
        """Replace all frames. Each is given by the arguments of `note_frame`."""
        self.frames, self._batched, self._frame_for = {}, {}, {}
        for frame in frames:
            self.note_frame(*frame)

    def keep_frames(self, in_flight: set[int]) -> None:
        """Forget all frames except those with these sequence numbers."""
        kept = in_flight & self.frames.keys()
        self.set_frames([(seq, *carried) for seq in kept for carried in self.carried_by(seq)])

    def carried_by(self, seq: int) -> list[tuple[int, int, int]]:
        """Return (publication, hops, addressed subscriber or NONE) for each publication in frame `seq`."""
        found = [(*self.frames[seq], self._frame_for.get(seq, NONE))]
        if seq in self._batched:
            found += [(number, hops, NONE) for number, hops in self._batched[seq].items()]
        return found

    def hops_to(self, entry: Publication, v: int, cause: int, subscriber: int, counted: int | None) -> int:
        """Return how many hops a copy of the publication `entry` has made to node v, or UNTRACED if that is unknown.

        `subscriber` is the copy's addressee (NONE: anybody), and `cause` the sequence number of the event that v handles.
        A copy that has `counted` its own hops needs no inference. Otherwise, if that event is a frame with this
        publication, its hops count. Otherwise the copy has waited at v, and the hops are those of the latest copy for this
        subscriber that v received, or else of the first copy of any kind.

        The result is the stored object itself, from which `engine.run.why.routes` learns the frame.
        """
        if counted is not None:
            return counted
        number, hops = self.frames.get(cause, (0, 0))
        if number == entry.number:
            return hops
        if entry.number in self._batched.get(cause, ()):
            return self._batched[cause][entry.number]
        return self.copy_hops.get((entry.number, v, subscriber), entry.hops.get(v, UNTRACED))

    def note_first(self, entry: Publication, v: int, t: float, hops: int) -> None:
        """Record the first delivery of a publication to node v."""
        entry.delivered[v] = (t, hops if self._all_carry and hops < UNTRACED else None)

    def feed(self, record: Record, delivered_hops: Mapping[tuple[int, int], int] | None = None) -> None:
        """Update the log with one SEND, RECV, DELIVER or ROUTE record of the trace. Other records are ignored.

        Hops that a copy has counted itself, in its message or in `delivered_hops`, replace those that the trace suggests.
        """
        self.feed_all((record,), delivered_hops or {}, {})

    def feed_all(
        self,
        records: Iterable[Record],
        delivered_hops: Mapping[tuple[int, int], int],
        last_send: dict[int, int],
    ) -> None:
        """Do the work of `feed` for each record, and note in `last_send` the publication that each node has sent last."""
        seq, carried = NONE, []
        for record in records:
            code = record[0]
            if code in (RECV, RECV_ALL):
                # The record is (code, time, frame number, receiver or receivers, …). The receptions of a broadcast follow
                # each other, so its frame is looked up only once.
                if record[2] != seq:
                    seq = record[2]
                    carried = self.carried_by(seq) if seq in self.frames else []
                self._note_receptions(carried, (record[3],) if code == RECV else record[3])
            elif code == SEND and record[6] in self.kinds:
                self._note_send(record, last_send)
                seq, carried = NONE, []
            elif code == DELIVER:
                self._note_delivery(record, delivered_hops)
            # The record is (ROUTE, time, cause, subscriber, publication): some node knows a route to that subscriber.
            elif code == ROUTE and (entry := self.get(record[4])) is not None:
                entry.routed.add(record[3])

    def _note_send(self, record: Record, last_send: dict[int, int]) -> None:
        """Count the message in a SEND record for each publication in it."""
        _, t, seq, cause, v, to, kind, m = record
        for number, on_arrival in (hops_in(m) or dict.fromkeys(publications_in(m), UNTRACED)).items():
            if (entry := self.get(number)) is None:
                continue
            subscriber = max(getattr(m, self.only_for[kind]), NONE) if kind in self.only_for else NONE
            counted = on_arrival - 1 if 0 < on_arrival < UNTRACED else None
            self.note_frame(seq, number, self.hops_to(entry, v, cause, subscriber, counted) + 1, subscriber)
            entry.messages += 1
            entry.last = t
            if len(entry.sends) < KEPT_SENDS:
                entry.sends.append((t, v, to, _without_list(m, entry.sends[-1][3] if entry.sends else None)))
            if number == m.publication:
                last_send[v] = number

    def _note_receptions(self, carried: list[tuple[int, int, int]], receivers: Sequence[int]) -> None:
        """Note the hops with which these nodes got each publication in a frame. `carried` is the result of `carried_by`."""
        for number, hops, subscriber in carried:
            first_hops = self.all[number - 1].hops
            for w in receivers:
                first_hops.setdefault(w, hops)
                if subscriber != NONE:
                    self.copy_hops[number, w, subscriber] = hops

    def _note_delivery(self, record: Record, delivered_hops: Mapping[tuple[int, int], int]) -> None:
        """Count the delivery in a DELIVER record as a node's first delivery of the publication, or as a duplicate."""
        _, t, cause, v, _, number = record
        if (entry := self.get(number)) is None:
            return
        entry.last = t
        if v in entry.delivered:
            entry.duplicates += 1
        else:
            counted = delivered_hops.get((v, number)) or None
            self.note_first(entry, v, t, self.hops_to(entry, v, cause, v, counted))


def _without_list(m: Any, previous: Any) -> Any:
    """Return the message with its trailing list emptied, if it has one, because the compiled engine logs no lists.

    If the result equals the `previous` message, as throughout a flood, that object is returned to save memory.
    """
    if not isinstance(m[-1], tuple):
        return m
    return previous if type(previous) is type(m) and previous[:-1] == m[:-1] else type(m)(*m[:-1], ())
