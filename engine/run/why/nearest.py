"""Finds where a publication came nearest to a subscriber that missed it, and what stopped it there."""

from collections.abc import Iterator

from engine.run.simulation.simulation import Simulation
from engine.run.why.case import Case
from engine.run.why.replays import CAN_BE_SAVED, Repeated, Saved


class Frontier:
    """The border between the `holders`, which had the publication, and the other nodes."""

    def __init__(self, case: Case, simulation: Simulation) -> None:
        self._case, hops = case, case.story.hops
        self.holders = frozenset([case.publisher, *(h.to for h in hops if h.end is not None and not h.lost)])
        self._senders: dict[int, list[int]] = {}  # by receiver, over working links
        for link in sorted(case.network.links if case.network else ()):
            for a, b in (link, link[::-1]):
                is_open = (a, b) not in simulation.cut and not simulation.network.is_silent(a, b)
                if is_open and (a in self.holders or simulation.sim.alive[a]):
                    self._senders.setdefault(b, []).append(a)
        self._sent = {(hop.node, hop.to) for hop in hops}
        self._lost: dict[int, dict[Saved, str]] = {}  # by receiver
        for hop in hops:
            if hop.outcome in CAN_BE_SAVED:
                self._lost.setdefault(hop.to, {}).setdefault(Saved(hop.node, hop.to), hop.outcome)

    def links(self, v: int) -> list[tuple[int, int]]:
        """Return the working links towards v from the holders that are the fewest hops away from v."""
        return next(filter(None, map(self._from_holders, self._levels(v))), [])

    def corrections(self, v: int) -> Iterator[Saved | Repeated]:
        """Yield the lost and the withheld copies on the border, the nearest to v first.

        At the same distance a weak signal comes last, because a broadcast has many receivers that are simply too far away.
        """
        withheld, seen = self._case.withheld, set[int]()
        for level in self._levels(v):
            lost = [x for w in level for x in self._lost.get(w, {}).items()]
            yield from (saved for saved, how in lost if how != "fading")
            for node, to in self._from_holders(level):
                if node in withheld and node not in seen and (node, to) not in self._sent:
                    seen.add(node)
                    yield Repeated(node, withheld[node].reason, self.holders)
            yield from (saved for saved, how in lost if how == "fading")

    def _levels(self, v: int) -> Iterator[list[int]]:
        """Yield v, and then the other nodes without the publication, by their number of hops to v."""
        seen, level = {v, *self.holders}, [v]
        while level:
            yield level
            level = list(dict.fromkeys(a for b in level for a in self._senders.get(b, ()) if a not in seen))
            seen.update(level)

    def _from_holders(self, level: list[int]) -> list[tuple[int, int]]:
        return [(a, b) for b in level for a in self._senders.get(b, ()) if a in self.holders]
