"""Holds the evidence from which `engine.run.measure.causes` finds the causes of missed deliveries.

Only a publication that somebody may yet miss has a trail. Once its misses are final, their causes replace the trail, so
the evidence does not grow with the frames and moments of a long run.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from copy import copy
from dataclasses import dataclass, field
from functools import cache
from operator import attrgetter, itemgetter
from typing import Any, NamedTuple

from engine.run.records.deliveries import Publication
from engine.run.records.structure import Part, Structure

NEVER = 1e300  # later than any run, and unlike infinity a number in JSON

Outcome = tuple[float, int, int]
"""The time, the receiver, and the reason for which it did not get the frame, or NONE if it did."""
Frame = tuple[int, float, int, int, int, Sequence[int], list[Outcome]]
"""Sequence number, time, sender, receiver or NONE for a broadcast, kind, the values of `scope_fields`, and outcomes.

A message for which its sender has no route has the sequence number NONE, no values, and one outcome. Targets are noted
without their routers.
"""


class Moment(NamedTuple):
    """The network at time t. `wrong` are the nodes with wrong variables, if the protocol's top layer has a judge.

    Only a subscription that was made at `calm_s` or later can still be spreading undisturbed.
    """

    t: float
    structure: Structure
    wrong: frozenset[int]
    calm_s: float


class Presence(NamedTuple):
    """A node's state from time t on, when `published` publications had been made.

    `subscriptions` are its channels or filters, each with the time at which it subscribed.
    """

    published: int
    t: float
    is_alive: bool
    subscriptions: Sequence[tuple[int, float]]


@dataclass
class Trail:
    """The moment at which a publication was made, and its frames in order of sending.

    A node may hold a copy for a subscriber, or for anybody (NONE). `held` has (time, subscriber) for each subscriber that
    left meanwhile, and `crashed` for each last copy that was lost with its node.
    """

    moment: Moment
    frames: list[Frame] = field(default_factory=list)
    held: list[tuple[float, int]] = field(default_factory=list)
    crashed: list[tuple[float, int]] = field(default_factory=list)


class Evidence:
    """The `trails` of open publications, and the causes of the others that have misses, both by publication number."""

    def __init__(self) -> None:
        self.trails: dict[int, Trail] = {}
        self.settled: dict[int, dict[int, str]] = {}  # by subscriber; an entry never changes
        self.moments: list[Moment] = []  # in order of time
        self.presence: dict[int, list[Presence]] = {}  # by node, in order of time
        self.structure: Structure | None = None  # the latest
        # When the structure last changed, all variables were last right, or a subscription's message was last lost.
        self.calm_s = 0.0
        self.faulty_until_s = 0.0  # the latest fault may have left wrong variables until then
        # By sequence number: the frame's outcomes, and the frames of its trail.
        self.outcomes: dict[int, tuple[list[Outcome], list[Frame]]] = {}

    def moment_at(self, t: float) -> Moment:
        """Return the latest moment up to time t, which is the time of a frame or an outcome in a trail."""
        return self.moments[bisect_right(self.moments, t, key=itemgetter(0)) - 1]

    def presence_since(self, v: int, number: int) -> list[Presence]:
        """Return the state of subscriber v when this publication was made, and its later states."""
        states = self.presence[v]
        return states[bisect_left(states, number, key=attrgetter("published")) - 1 :]

    def close_complete(self, publications: Sequence[Publication]) -> None:
        """Discard the trails of the publications that have reached all their expected subscribers."""
        self.trails = {k: x for k, x in self.trails.items() if publications[k - 1].missing()}

    def tidy(self) -> None:
        """Discard the frames, moments and states of nodes that no trail needs."""
        needed_s, self.outcomes = {NEVER} if self.moments else set(), {}
        for trail in self.trails.values():
            for seq, t, _, _, _, _, outcomes in trail.frames:
                self.outcomes[seq] = outcomes, trail.frames
                needed_s.update((t,), map(itemgetter(0), outcomes))
        times = [moment.t for moment in self.moments]
        kept = {bisect_right(times, t) - 1 for t in needed_s}
        self.moments = [self.moments[k] for k in sorted(kept)]
        for v, states in self.presence.items():
            if len(states) > 1:
                first = bisect_left(states, min(self.trails, default=NEVER), key=attrgetter("published"))
                self.presence[v] = states[max(first - 1, 0) :]

    def copy(self) -> Evidence:
        """Return the same evidence, which another run can extend without changing this one."""
        other = copy(self)
        other.settled, other.presence = dict(self.settled), {v: list(x) for v, x in self.presence.items()}
        other._take_trails((k, x.moment, x.frames, x.held, x.crashed) for k, x in self.trails.items())
        return other

    def _take_trails(self, trails: Iterable[Sequence[Any]]) -> None:
        """Copy these numbers with the fields of their trails. A frame with several publications stays a single frame."""
        shared: dict[int, Frame] = {}

        def copied(frame: Sequence[Any]) -> Frame:
            seq, t, v, to, kind, scope, outcomes = frame
            made = seq, t, v, to, kind, scope, [(when, w, reason) for when, w, reason in outcomes]
            return made if seq < 0 else shared.setdefault(seq, made)

        self.trails = {
            number: Trail(moment, list(map(copied, frames)), list(held), list(crashed))
            for number, moment, frames, held, crashed in trails
        }
        self.tidy()

    def as_plain(self) -> dict[str, Any]:
        """Return the evidence as JSON data for a snapshot. Each part is written once."""
        self.tidy()
        parts: dict[Part, int] = {}

        def structure(x: Structure) -> dict[str, int]:
            return {name: parts.setdefault(part, len(parts)) for name, part in x.parts.items()}

        def moment(x: Moment) -> list[Any]:
            return [x.t, structure(x.structure), sorted(x.wrong), x.calm_s]

        return {
            "trails": [[k, moment(x.moment), x.frames, x.held, x.crashed] for k, x in self.trails.items()],
            "settled": [[number, list(x), list(x.values())] for number, x in self.settled.items()],
            "moments": list(map(moment, self.moments)),
            "presence": [[v, list(map(list, states))] for v, states in self.presence.items()],
            "structure": self.structure and structure(self.structure),
            "times": [self.calm_s, self.faulty_until_s],
            "parts": [part.rows for part in parts],
        }

    @classmethod
    def from_plain(cls, saved: dict[str, Any]) -> Evidence:
        """Return the evidence that `as_plain` has saved."""
        made, parts = cls(), [Part(rows.copy) for rows in saved["parts"]]

        @cache  # as in the saved run, moments share their structure, and with it what has been searched in it
        def structure(**numbers: int) -> Structure:
            made.structure = Structure({name: parts[k] for name, k in numbers.items()}, made.structure)
            return made.structure

        def moment(t: float, numbers: dict[str, int], wrong: list[int], calm_s: float) -> Moment:
            return Moment(t, structure(**numbers), frozenset(wrong), calm_s)

        trails = [(number, moment(*first), *rest) for number, first, *rest in saved["trails"]]
        made.settled = {number: dict(zip(*lists, strict=True)) for number, *lists in saved["settled"]}
        made.moments = [moment(*x) for x in saved["moments"]]
        made.presence = {v: [Presence(*x) for x in states] for v, states in saved["presence"]}
        made.structure = saved["structure"] and structure(**saved["structure"])
        made.calm_s, made.faulty_until_s = saved["times"]
        made._take_trails(trails)
        return made
