"""Finds the obstacle at which a publication stopped on its way to a subscriber.

1. Keep the copies that were responsible for the subscriber, by what their messages declare.
2. If the subscriber had left when these copies ended, the cause is `left`.
3. If one of them was lost and not made up for, the cause follows from the reason.
4. Otherwise name the lowest layer that does not hold together along the nodes' own tree.
5. Otherwise the judges tell `new-subscription` and `routes` from `not-forwarded`.

The rule reads only the evidence and the protocol's declarations, and nothing that happened after the miss was final.
"""

from collections.abc import Iterable, Iterator, Sequence
from operator import itemgetter

from engine.core.declare import NONE
from engine.run.measure.causes.copies import Copies, Select, Stop, selections
from engine.run.records.deliveries import Publication
from engine.run.records.evidence import Frame, Moment, Presence, Trail
from engine.run.records.structure import Structure
from engine.run.state import RunState


class Rule:
    """The rule for the protocol of a run that records evidence."""

    def __init__(self, run: RunState) -> None:
        witness, spec, promised = run.witness, run.protocol, run.protocol.promised
        assert witness is not None
        self.evidence, self.publications = witness.evidence, run.simulation.deliveries.all
        self._gap_s, self._has_tree, self._topics = witness.gap_s, witness.has_tree, run.simulation.topics
        self._keeps = "store" in spec.overlays
        self._selections = {
            kind: selections(spec.messages[kind], has_tree=witness.has_tree, has_ring=witness.has_ring)
            for kind in witness.kinds
        }
        self._spreads_s = run.scaled_time(
            promised.settle_s if promised.subscribe_s is None else promised.subscribe_s
        )
        self._hop_s = run.scenario.radio.slow_hop_s

    def causes(self, p: Publication, missed: Iterable[int]) -> dict[int, str]:
        """Return the cause for each of these subscribers, which have missed a publication that has a trail."""
        trail = self.evidence.trails[p.number]
        found = dict.fromkeys(missed, "")
        if self._is_uneventful(p, trail):  # then steps 1 to 3 find nothing, and they take most of the time
            for s in found:
                if self.evidence.presence[s][-1].published < p.number:
                    found[s] = self._broken_layer(trail.moment.structure, p.node, s)
        if undecided := [s for s, cause in found.items() if not cause]:
            found.update(self._by_copies(p, trail, undecided))
        return found

    def _is_uneventful(self, p: Publication, trail: Trail) -> bool:
        """Return whether every frame was a unicast that arrived soon after the publication."""
        soon_s = p.t + self._gap_s
        for _, _, _, to, _, _, outcomes in trail.frames:
            if to == NONE or not outcomes or outcomes[0][2] != NONE or outcomes[0][0] > soon_s:
                return False
        return not trail.crashed

    def _by_copies(self, p: Publication, trail: Trail, missed: Iterable[int]) -> Iterator[tuple[int, str]]:
        """Yield each of these subscribers with its cause, by the whole rule."""
        general, unroutable, groups = self._sorted(p, trail)
        copies = Copies(p, general)
        for s in missed:
            if groups:
                frames = general.copy()
                for (select, at), group in groups.items():
                    frames += select(group, p.node, s, at)
                copies = Copies(
                    p, sorted(frames, key=itemgetter(0)) if general or len(groups) > 1 else frames
                )
            stop = (
                copies.end_of_flood(p, s, trail.moment.structure)
                if copies.is_flood
                else copies.end_of_route()
            )
            if unroutable or trail.crashed:
                stop = _without_frame(stop, s, trail, unroutable, is_flood=copies.is_flood)
            yield s, self._cause(p, s, trail, copies, stop)

    def _sorted(
        self, p: Publication, trail: Trail
    ) -> tuple[list[Frame], list[Frame], dict[tuple[Select, Structure], list[Frame]]]:
        """Return the frames that serve everybody, those without a route, and the others by selection and structure."""
        general, unroutable, groups = [], [], dict[tuple[Select, Structure], list[Frame]]()
        first, soon_s = trail.moment.structure, p.t + self._gap_s
        for frame in trail.frames:
            if frame[0] == NONE:
                unroutable.append(frame)
            elif select := self._selections[frame[4]][frame[3] == NONE]:
                at = first if frame[1] <= soon_s else self.evidence.moment_at(frame[1]).structure
                groups.setdefault((select, at), []).append(frame)
            else:
                general.append(frame)
        return general, unroutable, groups

    def _cause(self, p: Publication, s: int, trail: Trail, copies: Copies, stop: Stop) -> str:
        """Return the cause for subscriber s, whose copies have ended at `stop`."""
        stop_s, last_node, lost = stop
        if self.evidence.presence[s][-1].published >= p.number and self._has_left(p, s, trail, stop):
            return "left"
        if lost:
            return lost
        # The state may have changed since the publication. What the last node found comes first then.
        if stop_s > p.t + self._gap_s and (
            found := self._in_state(p, s, self.evidence.moment_at(stop_s), last_node, (last_node,))
        ):
            return found
        return self._in_state(p, s, trail.moment, p.node, copies.arrived) or "not-forwarded"

    def _subscribed_s(self, p: Publication, state: Presence) -> float | None:
        """Return since when a node has wanted the publication, or None if it does not want it or is switched off."""
        times = [t for topic, t in state.subscriptions if self._topics.matches(topic, p.channel)]
        return min(times) if times and state.is_alive else None

    def _has_left(self, p: Publication, s: int, trail: Trail, stop: Stop) -> bool:
        """Return whether s left before the copies ended. If it came back in time, a lost copy counts instead."""
        end_s = max([stop[0], *(t for t, v in trail.held if v == s)])
        later = self.evidence.presence_since(s, p.number)[1:]
        absent = [self._subscribed_s(p, state) is None for state in later if state.t <= end_s]
        return any(absent) and (absent[-1] or not stop[2])

    def _broken_layer(self, at: Structure, start: int, s: int) -> str:
        if self._keeps:  # a broken tree then only delays a publication
            return ""
        return at.broken_layer(start, s) if self._has_tree else "neighbours" * at.is_refused(start, s)

    def _in_state(self, p: Publication, s: int, at: Moment, start: int, holders: Iterable[int]) -> str:
        """Return the cause that the state at this moment shows between `start` and s, or at the holders; or else ""."""
        if layer := self._broken_layer(at.structure, start, s):
            return layer
        if not at.wrong:
            return ""
        if self._is_spreading(p, s, at):
            return "new-subscription"
        return "routes" if s in at.wrong or not at.wrong.isdisjoint(holders) else ""

    def _is_spreading(self, p: Publication, s: int, at: Moment) -> bool:
        """Return whether the subscription was still spreading, with nothing in its way, and had never been served."""
        if self.evidence.presence[s][-1].t < at.calm_s:
            return False
        since = self._subscribed_s(p, self.evidence.presence_since(s, p.number)[0])
        if (
            since is None
            or since < at.calm_s
            or p.t - since > self._spreads_s + at.structure.nodes * self._hop_s
        ):
            return False
        for k in reversed(range(p.number - 1)):
            if (q := self.publications[k]).t < since:
                break
            if (q.node, q.channel) == (p.node, p.channel) and s in q.delivered and q.delivered[s][0] <= p.t:
                return False
        return True


def _without_frame(stop: Stop, s: int, trail: Trail, unroutable: Sequence[Frame], *, is_flood: bool) -> Stop:
    """Return another stop if a node failed while it held the copy for s, or if the last node had no route for it."""
    t, v, lost = stop
    for crash_s, addressee in trail.crashed:
        if addressee == s or (addressee == NONE and not lost and not is_flood):
            return crash_s, v, "dead-link"
    has_no_route = not lost and v != s and any(frame[1:3] == (t, v) for frame in unroutable)
    return (t, v, "dead-link") if has_no_route else stop
