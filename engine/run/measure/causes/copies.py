"""Selects the copies of a publication that were responsible for a subscriber, and finds where they ended."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property, reduce
from itertools import chain, pairwise
from math import inf
from operator import itemgetter
from typing import Any

from engine.core.declare import NONE, Message
from engine.core.trace import FADING, REASONS
from engine.core.witness import noted_sends, scope_fields
from engine.run.records.deliveries import Publication
from engine.run.records.evidence import Frame
from engine.run.records.structure import Hop, Structure

CAUSE_OF_DROP = {
    **dict.fromkeys(("loss", "fading", "command", "too-long"), "loss"),
    **dict.fromkeys(("collision", "busy"), "collision"),
    **dict.fromkeys(("dead-link", "dead-node"), "dead-link"),
    "filtered": "neighbours",
}

type Served = Iterator[tuple[Frame, Iterable[int]]]
Select = Callable[[list[Frame], int, set[int], Structure], Served]
"""Gets frames, the publisher, subscribers and the structure at their time. Yields frames with whom each serves."""


def selections(message: Message, *, has_tree: bool, has_ring: bool) -> tuple[Select | None, Select | None]:
    """Return how the unicasts and the broadcasts of a message are selected. With None, they serve everybody."""
    names = scope_fields(message)
    if names == (message.only_for,):
        return _only_for, _only_for
    if names == (message.targets,):
        return _targets, _targets
    if message.is_far:  # its addressee may be a broker or a waypoint, even if it is a subscriber
        return None, None
    if message.has_interval and has_ring:
        return _in_interval, None
    return _on_path if has_tree else _closer, None


def _only_for(frames: list[Frame], publisher: int, missed: set[int], at: Structure) -> Served:
    return ((frame, missed if frame[5][0] == NONE else missed.intersection(frame[5])) for frame in frames)


def _targets(frames: list[Frame], publisher: int, missed: set[int], at: Structure) -> Served:
    return ((frame, missed.intersection(frame[5])) for frame in frames)


def _in_interval(frames: list[Frame], publisher: int, missed: set[int], at: Structure) -> Served:
    """A subscriber must have a position from the copy's goal up to its end point, on a ring of the sender's length."""
    lengths, sizes, positions = at.ring
    rings: dict[
        int, tuple[list[int], list[int]]
    ] = {}  # by length: the positions of two laps, and their owners
    for frame in frames:
        # The moment lacks a sender that has only just been added.
        (goal, end), length = frame[5], lengths[frame[2] if frame[2] < len(lengths) else publisher] or 1
        if length not in rings:
            lap = sorted([(x % length, s) for s in missed for x in positions[s][: sizes[s]]])
            rings[length] = [x + k for k in (0, length) for x, _ in lap], [s for _, s in lap] * 2
        (places, owners), start = rings[length], goal % length
        stop = start + ((end - goal) % length or length)
        if served := owners[bisect_left(places, start) : bisect_left(places, stop)]:
            yield frame, served
        if frame[3] in missed:
            yield frame, frame[3:4]


def _on_path(frames: list[Frame], publisher: int, missed: set[int], at: Structure) -> Served:
    behind: dict[Hop, list[int]] = {}
    for s in missed:
        for hop in at.path(publisher, s):
            behind.setdefault(hop, []).append(s)
    return ((frame, (*behind.get(frame[2:4], ()), *missed.intersection(frame[3:4]))) for frame in frames)


def _closer(frames: list[Frame], publisher: int, missed: set[int], at: Structure) -> Served:
    distances = [(s, at.links.hops_to(s)) for s in missed]
    for frame in frames:
        v, to = frame[2:4]
        yield frame, [s for s, hops in distances if hops.get(to, inf) < hops.get(v, inf) or to == s]


type Stop = tuple[float, int, str]
"""When and at which node the copies for a subscriber ended, and the cause if one was lost, or else ""."""
type Rank = tuple[Any, ...]
type Border = tuple[Rank, Rank, Rank, Rank]
"""Of some links from holders: the first drop and broadcast, and the last silent holder and the last holder to get a copy.

Each is the least of its ranks, so two borders are joined without their links.
"""
_NOTHING: Rank = (inf,)


class Copies:
    """What became of some frames of a publication. `arrived` has each node that got a copy, and when it last did."""

    def __init__(self, p: Publication, frames: Sequence[Frame], at: Structure) -> None:
        self._p, self.frames, self._at, self.is_flood, last_s, last_node = p, frames, at, False, p.t, p.node
        self._is_complete = len(frames) < noted_sends(at.nodes)
        self.arrived = arrived = {last_node: last_s}
        self.drops: list[tuple[float, int, int, int]] = []  # time, sender, receiver, reason
        for _, _, v, to, _, _, outcomes in frames:
            if to == NONE:
                self.is_flood = True
            for t, w, reason in outcomes:
                if reason != NONE:
                    self.drops.append((t, v, w, reason))
                elif t >= last_s:
                    arrived[w], last_s, last_node = t, t, w
                elif t >= arrived.get(w, t):
                    arrived[w] = t
        self.last: Stop = last_s, last_node, ""

    def stops(self, missed: set[int]) -> dict[int, Stop]:
        """Return where these copies ended for each of these subscribers, which they all serve."""
        return self._ends_of_flood(missed) if self.is_flood else dict.fromkeys(missed, self._end_of_route())

    def behind_losses(self, *, may_ignore: bool) -> dict[int, str]:
        """Return the nodes that a lost copy could have reached over nodes without a copy, with the cause of that loss.

        If nodes `may_ignore` a copy that they got, only those that have broadcast one count as having it.
        """
        working, found = self._at.links.working, dict[int, str]()
        served = {frame[2] for frame in self.frames if frame[3] == NONE} if may_ignore else self.arrived
        for outcomes in map(itemgetter(6), self.frames):
            for w, reason in {w: reason for _, w, reason in outcomes}.items():  # of each last attempt
                if reason not in (NONE, FADING) and w not in served and w < len(working):
                    found.setdefault(w, CAUSE_OF_DROP[REASONS[reason]])
        for v in (queue := list(found)):
            queue += (new := [w for w in working[v] if w not in found and w not in served])
            found |= dict.fromkeys(new, found[v])
        return found

    def _end_of_route(self) -> Stop:
        """Return the last loss that no later copy made up for, or else the last arrival."""
        frames = self.frames
        for t, v, w, reason in sorted(self.drops, reverse=True) if self.drops else ():
            later = [
                frame
                for frame in frames
                if frame[1] >= t and frame[2] == v and (t, w, reason) not in frame[6]
            ]
            if not later and self.arrived.get(w, -1.0) < t:
                return t, v, CAUSE_OF_DROP[REASONS[reason]]
        # A frame has no outcome if its sender failed while the frame was waiting for the radio.
        if frames and not frames[-1][6] and self._is_complete:
            return frames[-1][1], frames[-1][2], "dead-link"
        return self.last

    def _ends_of_flood(self, missed: set[int]) -> dict[int, Stop]:
        """Return what happened at each subscriber's border: the working links from its nearest holders towards it."""
        working, (holders, *levels) = self._at.links.working, self._at.links.ways(self.arrived, missed)
        drops: dict[int, list[Rank]] = {w: [] for level in levels[:1] for w in level}
        for t, v, w, reason in self.drops:
            if w in drops and v in holders and v in working[w]:
                drops[w].append((reason == FADING, t, v, w, reason))
        borders = {w: self._border(working[w] & holders, min(x, default=_NOTHING)) for w, x in drops.items()}
        for nearer, level in pairwise(levels):
            for w in level:
                borders[w] = reduce(_joined, map(borders.__getitem__, working[w] & nearer))
        stops = dict.fromkeys(missed, (*self.last[:2], "dead-link"))
        stops |= {s: _stop_at(borders[s]) for s in missed.intersection(borders)}
        return stops | {s: (self._first_s[s], s, "") for s in missed & holders}

    def _border(self, nearest: set[int], drop: Rank) -> Border:
        """Return the border from these holders to a neighbour, at which this is the first drop."""
        if not drop[0]:  # it decides, also in every border that includes this one
            return drop, _NOTHING, _NOTHING, _NOTHING
        arrivals = {v: (-(self._p.t if v == self._p.node else self._first_s[v]), -v) for v in nearest}
        return (
            drop,
            min([self._broadcasts.get(v, _NOTHING) for v in nearest]),
            min([x for v, x in arrivals.items() if v not in self._broadcasts], default=_NOTHING),
            min(arrivals.values()),
        )

    @cached_property
    def _broadcasts(self) -> dict[int, Rank]:
        """For each sender, its first broadcast: the sequence number, when it ended, and the sender."""
        found = dict.fromkeys(map(itemgetter(2), self.frames), _NOTHING)
        for seq, t, v, to, _, _, outcomes in reversed(self.frames) if self._is_complete else ():
            if to == NONE:
                found[v] = seq, outcomes[0][0] if outcomes else t, v
        return found

    @cached_property
    def _first_s(self) -> dict[int, float]:
        """When each node first got a copy."""
        outcomes = sorted(
            chain.from_iterable(map(itemgetter(6), self.frames)), key=itemgetter(0), reverse=True
        )
        return {w: t for t, w, reason in outcomes if reason == NONE}


def _joined(a: Border, b: Border) -> Border:
    if not (a[0][0] and b[0][0]):
        return min(a, b)
    return min(a[0], b[0]), min(a[1], b[1]), min(a[2], b[2]), min(a[3], b[3])


def _stop_at(border: Border) -> Stop:
    drop, broadcast, silent, holder = border
    if drop is not _NOTHING:
        # A weak signal comes last, even after a silent node, because such links often fail without harm.
        if drop[0] and silent is not _NOTHING:
            return -silent[0], -silent[1], ""
        return drop[1], drop[2], CAUSE_OF_DROP[REASONS[drop[4]]]
    # A broadcast has no outcome at a neighbour that has moved away, or if its sender has failed.
    if broadcast is not _NOTHING:
        return broadcast[1], broadcast[2], "dead-link"
    return -holder[0], -holder[1], ""
