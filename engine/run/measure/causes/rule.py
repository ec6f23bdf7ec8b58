"""Finds the obstacle at which a publication stopped on its way to a subscriber.

1. Keep the copies that were responsible for the subscriber, by what their messages declare.
2. If the subscriber had left when these copies ended, the cause is `left`.
3. If one of them was lost and not made up for, the cause follows from the reason.
4. Otherwise name the lowest layer that does not hold together along the nodes' own tree.
5. Otherwise the judges tell `new-subscription` and `routes` from `not-forwarded`.

The rule reads only the evidence and the protocol's declarations, and nothing that happened after the miss was final.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from typing import NamedTuple

from engine.core.declare import NONE, Message
from engine.core.trace import FADING, REASONS
from engine.core.witness import scope_fields
from engine.run.records.deliveries import KEPT_SENDS, Publication
from engine.run.records.evidence import Frame, Moment, Presence, Trail
from engine.run.records.structure import Structure
from engine.run.state import RunState

CAUSE_OF_DROP = {
    **dict.fromkeys(("loss", "fading", "command", "too-long"), "loss"),
    **dict.fromkeys(("collision", "busy"), "collision"),
    **dict.fromkeys(("dead-link", "dead-node"), "dead-link"),
    "filtered": "neighbours",
}

Serves = Callable[[Frame, int, Structure], bool]
"""Tells whether a frame was responsible for a subscriber, given the structure at the time of sending."""


class Stop(NamedTuple):
    """When and at which node the copies for a subscriber ended, and the cause if one was lost."""

    t: float
    node: int
    cause: str = ""


class Rule:
    """The rule for the protocol of a run that records evidence."""

    def __init__(self, run: RunState) -> None:
        witness, spec = run.witness, run.protocol
        assert witness is not None
        self.evidence, self.gap_s, self.is_judged = witness.evidence, witness.gap_s, witness.is_judged
        self.publications, self.topics = run.simulation.deliveries.all, run.simulation.topics
        self.messages, self.keeps = spec.messages, "store" in spec.overlays
        self.serves = {k: _serves(spec.messages[k], "positions" in witness.paths) for k in witness.kinds}
        promised = spec.promised
        self._spreads_s = run.scaled_time(
            promised.settle_s if promised.subscribe_s is None else promised.subscribe_s
        )
        self._hop_s = run.scenario.radio.slow_hop_s

    def causes(self, p: Publication, missed: Iterable[int]) -> dict[int, str]:
        """Return the cause for each of these subscribers, which have missed a publication that has a trail."""
        inquiry = _Inquiry(self, p, self.evidence.trails[p.number])
        return {s: inquiry.cause(s) for s in sorted(missed)}

    def is_spreading(self, p: Publication, s: int, since: float, at: Moment) -> bool:
        """Return whether the subscription that s made at time `since` was still spreading, with nothing in its way."""
        if since < at.calm_s or p.t - since > self._spreads_s + len(at.structure) * self._hop_s:
            return False
        for k in reversed(range(p.number - 1)):
            if (q := self.publications[k]).t < since:
                break
            if (q.node, q.channel) == (p.node, p.channel) and s in q.delivered and q.delivered[s][0] <= p.t:
                return False
        return True


def _serves(message: Message, has_ring: bool) -> Serves | None:
    """Return the test of what a message declares about its subscribers, or None if it declares nothing."""
    names = scope_fields(message)
    if names == (message.only_for,):
        return lambda frame, s, at: frame[5][0] in (s, NONE)
    if names == (message.targets,) and message.with_routers:
        return lambda frame, s, at: any(x // len(at) == s for x in frame[5])
    if names == (message.targets,):
        return lambda frame, s, at: s in frame[5]
    if len(names) == 2 and has_ring:
        return lambda frame, s, at: frame[3] in (s, NONE) or at.is_within(s, frame[2], *frame[5])
    return None


class _Copies:
    """What became of some frames of a publication. `arrived` has each node that got a copy, and when it last did."""

    def __init__(self, p: Publication, frames: Sequence[Frame]) -> None:
        self.frames, self.last = frames, Stop(p.t, p.node)
        self.arrived = arrived = {p.node: p.t}
        self.drops: list[tuple[float, int, int, int]] = []  # time, sender, receiver, reason
        self.is_flood, last_s = False, p.t
        for _, _, v, to, _, _, outcomes in frames:
            self.is_flood |= to == NONE
            for t, w, reason in outcomes:
                if reason != NONE:
                    self.drops.append((t, v, w, reason))
                elif t >= arrived.get(w, t):
                    arrived[w] = t
                    if t >= last_s:
                        last_s, self.last = t, Stop(t, w)

    def end_of_route(self) -> Stop:
        """Return the last loss that no later copy made up for, or else the last arrival."""
        for t, v, w, reason in sorted(self.drops, reverse=True):
            is_resent = any(
                frame[2] == v and frame[1] >= t and frame[6] != [(t, w, reason)] for frame in self.frames
            )
            if self.arrived.get(w, -1.0) < t and not is_resent:
                return Stop(t, v, CAUSE_OF_DROP[REASONS[reason]])
        # A frame has no outcome if its sender failed while the frame was waiting for the radio.
        if self.frames and len(self.frames) < KEPT_SENDS and not (frame := self.frames[-1])[6]:
            return Stop(frame[1], frame[2], "dead-link")
        return self.last

    def end_of_flood(self, s: int, at: Structure) -> Stop:
        """Return what happened on the working links that lead from the nearest holders towards s."""
        if s in self.arrived:
            return Stop(self._first_arrival_s(s), s)
        if not (border := at.links.border(self.arrived, s)):
            return self.last._replace(cause="dead-link")
        if drops := [drop for drop in self.drops if drop[1:3] in border]:
            # A weak signal comes last, because such links often fail without harm.
            t, v, _, reason = min(drops, key=lambda drop: (drop[3] == FADING, drop))
            return Stop(t, v, CAUSE_OF_DROP[REASONS[reason]])
        nearest = {v for v, _ in border}
        # A broadcast has no outcome at a neighbour that has moved away, or if its sender has failed.
        for _, t, v, to, _, _, outcomes in self.frames if len(self.frames) < KEPT_SENDS else ():
            if v in nearest and to == NONE:
                return Stop(outcomes[0][0] if outcomes else t, v, "dead-link")
        return max(Stop(self._first_arrival_s(v), v) for v in nearest)

    def _first_arrival_s(self, v: int) -> float:
        times = (t for frame in self.frames for t, w, reason in frame[6] if w == v and reason == NONE)
        return self.arrived[v] if v == self.frames[0][2] else min(times, default=self.arrived[v])


class _Inquiry:
    """Applies the rule to the misses of one publication."""

    def __init__(self, rule: Rule, p: Publication, trail: Trail) -> None:
        self._rule, self._p, self._trail = rule, p, trail
        self._unroutable = [frame for frame in trail.frames if frame[0] == NONE]
        # Each frame has its test and the structure for it, or no test if it serves everybody.
        self._frames = [
            (frame, self._test(frame), self._moment(frame[1]).structure)
            for frame in trail.frames
            if frame[0] != NONE
        ]
        self._is_general = all(test is None for _, test, _ in self._frames)

    def _moment(self, t: float) -> Moment:
        """Return the moment that stands for time t."""
        is_soon = t - self._p.t <= self._rule.gap_s
        return self._trail.moment if is_soon else self._rule.evidence.moment_at(t)

    def _test(self, frame: Frame) -> Serves | None:
        if (declared := self._rule.serves[frame[4]]) is not None:
            return declared
        if self._rule.messages[frame[4]].is_far:
            return self._is_addressed
        return None if frame[3] == NONE else self._leads_towards

    @cached_property
    def _addressees(self) -> set[int]:
        return {frame[5][0] for frame, test, _ in self._frames if test == self._is_addressed}

    def _is_addressed(self, frame: Frame, s: int, at: Structure) -> bool:
        """A message to a distant node may be for a broker, and so for every subscriber without a message of its own."""
        return frame[5][0] == s or s not in self._addressees

    def _leads_towards(self, frame: Frame, s: int, at: Structure) -> bool:
        """Any other unicast must follow the nodes' own tree, or without a tree, come closer to the subscriber."""
        v, w = frame[2:4]
        if w == s:
            return True
        if at.has_tree:
            return (v, w) in (at.path(self._p.node, s) or ())
        hops = at.links.hops_to(s)
        return w in hops and hops[w] < hops.get(v, len(at))

    @cached_property
    def _all_copies(self) -> _Copies:
        return _Copies(self._p, [frame for frame, _, _ in self._frames])

    def cause(self, s: int) -> str:
        """Return the cause for which subscriber s has missed the publication."""
        p, first = self._p, self._trail.moment
        if self._is_general:
            copies = self._all_copies
        else:
            copies = _Copies(p, [frame for frame, test, at in self._frames if not test or test(frame, s, at)])
        stop = self._stop(copies, s)
        states = self._rule.evidence.presence_since(s, p.number)
        if len(states) > 1 and self._has_left(s, states[1:], stop):
            return "left"
        if stop.cause:
            return stop.cause
        last = self._moment(stop.t)
        if last is not first and (found := self._in_state(last, stop.node, s, (stop.node, s), states[0])):
            return found
        return self._in_state(first, p.node, s, (s, *copies.arrived), states[0]) or "not-forwarded"

    def _stop(self, copies: _Copies, s: int) -> Stop:
        """Return where the copies for s ended, also if a node had no route for its copy, or failed while it held one."""
        trail = self._trail
        stop = copies.end_of_flood(s, trail.moment.structure) if copies.is_flood else copies.end_of_route()
        for t, addressee in trail.crashed:
            if addressee == s or (addressee == NONE and not stop.cause and not copies.is_flood):
                return Stop(t, stop.node, "dead-link")
        for _, t, v, *_ in () if stop.cause or stop.node == s else self._unroutable:
            if (t, v) == stop[:2]:
                return stop._replace(cause="dead-link")
        return stop

    def _subscribed_s(self, state: Presence) -> float | None:
        """Return since when a node has wanted the publication, or None if it does not want it or is switched off."""
        topics, channel = self._rule.topics, self._p.channel
        times = (t for topic, t in state.subscriptions if topics.matches(topic, channel))
        return min(times, default=None) if state.is_alive else None

    def _has_left(self, s: int, later: Sequence[Presence], stop: Stop) -> bool:
        """Return whether s left before the copies ended. If it came back in time, a lost copy counts instead."""
        end_s = max([stop.t, *(t for t, v in self._trail.held if v == s)])
        absent = [self._subscribed_s(state) is None for state in later if state.t <= end_s]
        return any(absent) and (absent[-1] or not stop.cause)

    def _in_state(self, at: Moment, start: int, s: int, nodes: Iterable[int], state: Presence) -> str:
        """Return the cause that the state at this moment shows between `start` and s, or at these nodes; or else ""."""
        rule = self._rule
        # Where nodes keep publications, a broken tree only delays them.
        if not rule.keeps and (layer := at.structure.broken_layer(start, s)):
            return layer
        if not at.wrong:
            return ""
        since = self._subscribed_s(state)
        if since is not None and rule.is_spreading(self._p, s, since, at):
            return "new-subscription"
        return "" if at.wrong.isdisjoint(nodes) else "routes"
