"""Records the nodes that unsubscribed or failed while a publication could still reach a subscriber."""

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any

from engine.run.records.deliveries import Publication
from engine.run.simulation.simulation import Simulation


@dataclass(frozen=True)
class Departure:
    """A node left at time t, which is `after_s` seconds after the publication."""

    node: int
    t: float
    after_s: float


@dataclass(frozen=True)
class Removed:
    """The nodes and links that are no longer part of the network. Links are given as (smaller, larger)."""

    nodes: frozenset[int] = frozenset()
    links: frozenset[tuple[int, int]] = frozenset()


@dataclass
class Departures:
    """The departures by subscriber: its failure (`off`), its unsubscribing, and the failure of its copy's `holder`."""

    off: dict[int, Departure] = field(default_factory=dict)
    unsubscribed: dict[int, Departure] = field(default_factory=dict)
    holder: dict[int, Departure] = field(default_factory=dict)
    _seen_off: set[int] = field(default_factory=set)
    _removals: list[tuple[float, Removed]] = field(default_factory=list)

    def removed_at(self, t: float) -> Removed:
        """What had been removed by time t, which is not before the publication."""
        return next((removed for since, removed in reversed(self._removals) if since <= t), Removed())

    def note(self, simulation: Simulation, publication: Publication, waiting: Collection[int]) -> None:
        """Record the removals, failures and unsubscriptions that the latest commands have caused.

        `waiting` has the subscribers whose deliveries were pending before these commands. For each of them, record if it
        failed or unsubscribed, or if a node failed that held its copy of the publication.
        """
        now, alive = simulation.sim.now, simulation.sim.alive
        after_s, subscribers = now - publication.t, simulation.topics.matching(publication.channel)
        removed = Removed(frozenset(simulation.network.removed_nodes), frozenset(simulation.network.removed))
        if removed != self.removed_at(now):
            self._removals.append((now, removed))
        just_failed = [w for w, is_on in enumerate(alive) if not is_on and w not in self._seen_off]
        self._seen_off = {w for w, is_on in enumerate(alive) if not is_on}
        for v in waiting:
            if not alive[v]:
                self.off.setdefault(v, Departure(v, now, after_s))
            if v not in subscribers:
                self.unsubscribed.setdefault(v, Departure(v, now, after_s))
        for w in just_failed:
            for v in _held_for(simulation, w, publication.number).intersection(waiting):
                self.holder[v] = Departure(w, now, after_s)


def _held_for(simulation: Simulation, w: int, number: int) -> set[int]:
    """The subscribers for which node w has the publication in its queue or store. A node that is off keeps its state."""
    subscribers = set[int]()
    for name in ("queue", "store"):
        publications, kept_for = simulation.overlay(name, "publication"), simulation.overlay(name, "kept_for")
        if publications is not None and kept_for is not None:
            subscribers |= _owed(publications[w], kept_for[w], number)
    return subscribers


def _owed(numbers: Any, owed: Any, number: int) -> set[int]:
    """Return the subscribers in the nested list `owed` whose corresponding entry in `numbers` is this publication."""
    if not isinstance(owed, list):
        return {owed} if numbers == number else set()
    return {v for pair in zip(numbers, owed, strict=True) for v in _owed(pair[0], pair[1], number)}
