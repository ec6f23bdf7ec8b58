"""Selects the copies of a publication that were responsible for a subscriber, and finds where they ended."""

from collections.abc import Callable, Sequence

from engine.core.declare import NONE, Message
from engine.core.trace import FADING, REASONS
from engine.core.witness import scope_fields
from engine.run.records.deliveries import KEPT_SENDS, Publication
from engine.run.records.evidence import Frame
from engine.run.records.structure import Structure

CAUSE_OF_DROP = {
    **dict.fromkeys(("loss", "fading", "command", "too-long"), "loss"),
    **dict.fromkeys(("collision", "busy"), "collision"),
    **dict.fromkeys(("dead-link", "dead-node"), "dead-link"),
    "filtered": "neighbours",
}

Select = Callable[[list[Frame], int, int, Structure], list[Frame]]
"""Gets frames, the publisher, a subscriber and the structure at their time. Returns those that serve the subscriber."""


def selections(message: Message, *, has_tree: bool, has_ring: bool) -> tuple[Select | None, Select | None]:
    """Return how the unicasts and the broadcasts of a message are selected. With None, they serve everybody."""
    names = scope_fields(message)
    if names == (message.only_for,):
        return _only_for, _only_for
    if names == (message.targets,):
        return (_with_routers, _with_routers) if message.with_routers else (_targets, _targets)
    if message.is_far:
        return _addressed, _addressed
    if message.has_interval and has_ring:
        return _in_interval, None
    return _on_path if has_tree else _closer, None


def _only_for(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    return [frame for frame in frames if frame[5][0] in (s, NONE)]


def _targets(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    return [frame for frame in frames if s in frame[5]]


def _with_routers(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    n = at.nodes
    return [frame for frame in frames if s in [x // n for x in frame[5]]]


def _addressed(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    """A message to a distant node may be for a broker, and so for every subscriber without a message of its own."""
    return [frame for frame in frames if frame[5][0] == s] or frames


def _in_interval(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    """The subscriber must have a position from the copy's goal up to its end point, on a ring of the sender's length."""
    lengths, sizes, positions = at.ring
    own, chosen = positions[s][: sizes[s]], []
    for frame in frames:
        (goal, end), length = frame[5], lengths[frame[2]] or 1
        span = (end - goal) % length or length
        for x in own:
            if (x - goal) % length < span:
                chosen.append(frame)
                break
        else:
            chosen += [frame] if frame[3] == s else []
    return chosen


def _on_path(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    path = at.path(publisher, s)
    return [frame for frame in frames if frame[3] == s or frame[2:4] in path]


def _closer(frames: list[Frame], publisher: int, s: int, at: Structure) -> list[Frame]:
    hops, far = at.links.hops_to(s), at.nodes
    return [frame for frame in frames if hops.get(frame[3], far) < hops.get(frame[2], far) or frame[3] == s]


type Stop = tuple[float, int, str]
"""When and at which node the copies for a subscriber ended, and the cause if one was lost, or else ""."""


class Copies:
    """What became of some frames of a publication. `arrived` has each node that got a copy, and when it last did."""

    __slots__ = ("arrived", "drops", "frames", "is_flood", "last")

    def __init__(self, p: Publication, frames: Sequence[Frame]) -> None:
        self.frames, self.is_flood, last_s, last_node = frames, False, p.t, p.node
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

    def end_of_route(self) -> Stop:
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
        if frames and not frames[-1][6] and len(frames) < KEPT_SENDS:
            return frames[-1][1], frames[-1][2], "dead-link"
        return self.last

    def end_of_flood(self, p: Publication, s: int, at: Structure) -> Stop:
        """Return what happened on the working links that lead from the nearest holders towards s."""
        if s in self.arrived:
            return self._first_arrival_s(s), s, ""
        if not (border := at.links.border(self.arrived, s)):
            return *self.last[:2], "dead-link"
        nearest, drops = {v for v, _ in border}, [drop for drop in self.drops if drop[1:3] in border]
        silent = nearest.difference(frame[2] for frame in self.frames)
        # A weak signal comes last, even after a silent node, because such links often fail without harm.
        if silent and drops and all(drop[3] == FADING for drop in drops):
            nearest = silent
        elif drops:
            t, v, _, reason = min(drops, key=lambda drop: (drop[3] == FADING, drop))
            return t, v, CAUSE_OF_DROP[REASONS[reason]]
        # A broadcast has no outcome at a neighbour that has moved away, or if its sender has failed.
        for _, t, v, to, _, _, outcomes in self.frames if len(self.frames) < KEPT_SENDS else ():
            if v in nearest and to == NONE:
                return outcomes[0][0] if outcomes else t, v, "dead-link"
        return max((p.t if v == p.node else self._first_arrival_s(v), v, "") for v in nearest)

    def _first_arrival_s(self, v: int) -> float:
        return min(t for frame in self.frames for t, w, reason in frame[6] if w == v and reason == NONE)
