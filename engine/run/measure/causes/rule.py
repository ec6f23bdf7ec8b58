"""Finds the obstacle at which a publication stopped on its way to a subscriber.

1. Keep the copies that were responsible for the subscriber, by what their messages declare.
2. If the subscriber had left when these copies ended, the cause is `left`.
3. If one of them was lost and not made up for, the cause follows from the reason.
4. Otherwise name the lowest layer that does not hold together along the nodes' own tree.
5. Otherwise the judges tell `new-subscription` and `routes` from the rest.
6. Otherwise a copy that was lost further away counts, if the publisher has reached the subscriber lately. The remainder is
   `not-forwarded`.

Special cases:

- In a flood, step 3 counts only the links from the nearest holders towards the subscriber.
- A copy that vanishes with its failed node counts as `dead-link`.
- In protocols that store publications, a broken tree mostly just delays them, so step 4 comes after step 5.
- Steps 4 and 5 read the state at the time of publication. If the copies travelled for long (0.2 s on a fast radio), they
  first read the state that the last node found.
- `new-subscription` never hides a fault. The subscription must be younger than the promised settling time, this publisher
  must not have served it yet, and nothing may have disturbed the network since. Otherwise the cause is `routes`.

The rule reads only the evidence and the protocol's declarations, and nothing that happened after the miss was final.
"""

from collections.abc import Iterable, Sequence, Set
from itertools import islice
from operator import itemgetter

from engine.core.declare import NONE
from engine.run.measure.causes.copies import Copies, Select, Stop, selections
from engine.run.records.deliveries import Publication
from engine.run.records.evidence import Frame, Moment, Presence, Trail
from engine.run.records.structure import Structure
from engine.run.state import RunState

RECENT = 8
"""So many of a publisher's previous publications show which subscribers it can reach."""


class Rule:
    """The rule for the protocol of a run that records evidence."""

    def __init__(self, run: RunState) -> None:
        witness, spec, promised = run.witness, run.protocol, run.protocol.promised
        assert witness is not None
        self.evidence, self.publications = witness.evidence, run.simulation.deliveries.all
        self._gap_s, self._has_tree, self._topics = witness.gap_s, witness.has_tree, run.simulation.topics
        self._keeps, self._is_class = "store" in spec.overlays, not spec.nodes.declares_state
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
        # Steps 1 to 3 take most of the time, and find nothing in an uneventful trail.
        if not self._keeps and self._is_uneventful(p, trail):
            for s in found:
                if self.evidence.presence[s][-1].published < p.number:
                    found[s] = self._broken_layer(trail.moment.structure, p.node, s)
        if undecided := {s for s, cause in found.items() if not cause}:
            found.update(self._by_copies(p, trail, undecided))
        return found

    def _is_uneventful(self, p: Publication, trail: Trail) -> bool:
        """Return whether every frame was a unicast that arrived soon after the publication."""
        soon_s = p.t + self._gap_s
        for _, _, _, to, _, _, outcomes in trail.frames:
            if to == NONE or not outcomes or outcomes[0][2] != NONE or outcomes[0][0] > soon_s:
                return False
        return not trail.crashed

    def _by_copies(self, p: Publication, trail: Trail, missed: set[int]) -> dict[int, str]:
        """Return the cause for each of these subscribers, by the whole rule."""
        general, unroutable, groups = self._sorted(p, trail)
        own: dict[int, set[int]] = {
            s: set() for s in missed
        }  # the sequence numbers of each subscriber's frames
        frames, found = dict[int, Frame](), dict[int, str]()
        for (select, at), group in groups.items():
            for frame, served in select(group, p.node, missed, at):
                frames[seq := frame[0]] = frame
                for s in served:
                    own[s].add(seq)
        sharing: dict[
            frozenset[int], set[int]
        ] = {}  # the subscribers behind one obstacle mostly have the same frames
        for s, numbers in own.items():
            sharing.setdefault(frozenset(numbers), set()).add(s)
        for shared, subscribers in sharing.items():
            chosen = (
                sorted([*general, *map(frames.__getitem__, shared)], key=itemgetter(0)) if shared else general
            )
            copies = Copies(p, chosen, trail.moment.structure)
            for s, stop in copies.stops(subscribers).items():
                if unroutable or trail.crashed:
                    stop = _without_frame(stop, s, trail, unroutable, is_flood=copies.is_flood)
                found[s] = self._cause(p, s, trail, copies, stop)
            unexplained = {s for s in subscribers if not found[s]} if copies.drops else None
            if unexplained and (reachable := self._recently_served(p, unexplained)):
                behind = copies.behind_losses(may_ignore=self._is_class)
                found |= {s: behind.get(s, "") for s in reachable}
                # If a subscriber has ignored a copy, the broadcasts were not for everybody, and hide no loss.
                if self._is_class and (
                    ignoring := {s for s in reachable if not found[s] and s in copies.arrived}
                ):
                    unicasts = Copies(
                        p, [frame for frame in chosen if frame[3] != NONE], trail.moment.structure
                    )
                    behind = unicasts.behind_losses(may_ignore=True)
                    found |= {s: behind.get(s, "") for s in ignoring}
        return {s: cause or "not-forwarded" for s, cause in found.items()}

    def _recently_served(self, p: Publication, subscribers: set[int]) -> set[int]:
        """Return the subscribers that the publisher has reached lately, so that no hop limit or the like is in the way."""
        earlier = map(self.publications.__getitem__, reversed(range(p.number - 1)))
        own = islice((q.delivered for q in earlier if q.node == p.node), RECENT)
        return {s for delivered in own for s in delivered.keys() & subscribers if delivered[s][0] <= p.t}

    def _sorted(
        self, p: Publication, trail: Trail
    ) -> tuple[list[Frame], list[Frame], dict[tuple[Select, Structure], list[Frame]]]:
        """Return the frames that serve everybody, those without a route, and the others by selection and structure."""
        general, unroutable, groups = [], [], dict[tuple[Select, Structure], list[Frame]]()
        first, soon_s = trail.moment.structure, p.t + self._gap_s
        for frame in trail.frames:
            if frame[0] == NONE:
                # An address that names no node comes from a wrong variable, and not from a failed link.
                if 0 <= frame[3] < self.evidence.moment_at(frame[1]).structure.nodes:
                    unroutable.append(frame)
            elif select := self._selections[frame[4]][frame[3] == NONE]:
                at = first if frame[1] <= soon_s else self.evidence.moment_at(frame[1]).structure
                groups.setdefault((select, at), []).append(frame)
            else:
                general.append(frame)
        return general, unroutable, groups

    def _cause(self, p: Publication, s: int, trail: Trail, copies: Copies, stop: Stop) -> str:
        """Return the cause for subscriber s, whose copies have ended at `stop`; or "" if nothing is wrong there."""
        stop_s, last_node, lost = stop
        if self.evidence.presence[s][-1].published >= p.number and self._has_left(p, s, trail, stop):
            return "left"
        if lost:
            return lost
        # The state may have changed since the publication. What the last node found comes first then.
        if stop_s > p.t + self._gap_s:
            at = self.evidence.moment_at(stop_s)  # which lacks a node that has only just been added
            if last_node < at.structure.nodes and (found := self._in_state(p, s, at, last_node, {last_node})):
                return found
        found = self._in_state(p, s, trail.moment, p.node, copies.arrived.keys())
        # Where nodes store publications, a broken tree mostly just delays them, so it comes last.
        return self._broken_layer(trail.moment.structure, p.node, s) if self._keeps and not found else found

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
        return at.broken_layer(start, s) if self._has_tree else "neighbours" * at.is_refused(start, s)

    def _in_state(self, p: Publication, s: int, at: Moment, start: int, holders: Set[int]) -> str:
        """Return the cause that the state at this moment shows between `start` and s, or at the holders; or else ""."""
        if not self._keeps and (layer := self._broken_layer(at.structure, start, s)):
            return layer
        if not at.wrong:
            return ""
        if self._is_spreading(p, s, at):
            return "new-subscription"
        return "routes" if s in at.wrong or not holders.isdisjoint(at.wrong) else ""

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
