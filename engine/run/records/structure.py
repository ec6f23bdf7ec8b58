"""Holds the links of one moment, and how the neighbours, tree and ring that the nodes believed in held together then."""

from collections.abc import Callable, Iterable, Mapping
from functools import cached_property
from itertools import compress
from typing import Any

from engine.core.declare import NONE
from engine.core.survey import FAILED_KNOWN, PARENT, PARTITION

Hop = tuple[int, int]

RING = ("length", "size", "positions")
"""The parts of the overlay `ring` that a `Structure` keeps."""
_CAUSE_OF_FAULT = ("", "ring", "tree", "neighbours", "tree", "dead-link")


class Part:
    """One table as nested lists, which `load` makes when they are first read. Moments share equal parts."""

    def __init__(self, load: Callable[[], list[Any]]) -> None:
        self._load = load

    @cached_property
    def rows(self) -> list[Any]:
        return self._load()


class Links:
    """The links that work in both directions. By node and slot, `peers` has the neighbour, and `works` a flag."""

    def __init__(self, peers: Part, works: Part) -> None:
        self.parts = peers, works
        self._hops_to: dict[int, dict[int, int]] = {}

    @cached_property
    def working(self) -> list[set[int]]:
        """Each node's neighbours over working links."""
        rows = zip(self.parts[0].rows, self.parts[1].rows, strict=True)
        reached = [set(compress(*row)) for row in rows]
        return [{w for w in near if v in reached[w]} for v, near in enumerate(reached)]

    def hops_to(self, s: int) -> dict[int, int]:
        """Return each node's distance to s over working links."""
        if s not in self._hops_to:
            hops = self._hops_to[s] = {s: 0}
            for v in (queue := [s]):
                new = self.working[v].difference(hops)
                hops |= dict.fromkeys(new, hops[v] + 1)
                queue += new
        return self._hops_to[s]

    def _around(self, nodes: Iterable[int]) -> set[int]:
        return set().union(*map(self.working.__getitem__, nodes))

    def ways(self, holders: Iterable[int], goals: set[int]) -> list[set[int]]:
        """Return the nodes on the shortest ways to each goal from its nearest holders, by their distance from these."""
        seen = set(filter(len(self.working).__gt__, holders))  # without the nodes that were added later
        levels, unseen = [seen.copy()], goals - seen
        while unseen and (level := self._around(levels[-1]) - seen):
            levels.append(level)
            seen |= level
            unseen -= level
        further = set[int]()
        for k in reversed(range(len(levels))):
            levels[k] = further = (levels[k] & goals) | (levels[k] & self._around(further))
        return levels


class Structure:
    """The parts `peers`, `works`, `survey` (see `engine.core.survey`), and `RING` if the protocol has one.

    It shares its `Links` with the `previous` structure if they are the same.
    """

    def __init__(self, parts: Mapping[str, Part], previous: Structure | None = None) -> None:
        self.parts, of_links = parts, (parts["peers"], parts["works"])
        self.links: Links = (
            previous.links if previous and previous.links.parts == of_links else Links(*of_links)
        )
        self._ancestors: dict[int, dict[int, int]] = {}

    @property
    def nodes(self) -> int:
        return len(self.parts["survey"].rows[PARENT])

    def _chains(self, a: int, b: int) -> tuple[list[int], list[int]] | None:
        """Return the nodes from a and from b up to their common ancestor, without it; or None if there is none."""
        parents = self.parts["survey"].rows[PARENT]
        if (above_a := self._ancestors.get(a)) is None:
            above_a = self._ancestors[a] = {}
            while a != NONE and a not in above_a:
                above_a[a], a = len(above_a), parents[a]
        from_b: list[int] = []
        while b not in above_a:
            if b == NONE or b in from_b:
                return None
            from_b.append(b)
            b = parents[b]
        return [*above_a][: above_a[b]], from_b

    def path(self, a: int, b: int) -> list[Hop]:
        """Return the hops between a and b along the parents that the nodes have chosen; none if these do not meet."""
        parents, (from_a, from_b) = self.parts["survey"].rows[PARENT], self._chains(a, b) or ((), ())
        return [(v, parents[v]) for v in from_a] + [(parents[v], v) for v in from_b]

    @cached_property
    def ring(self) -> tuple[list[int], list[int], list[list[int]]]:
        """Each node's length of the ring, its number of positions, and its row of positions."""
        return self.parts["length"].rows, self.parts["size"].rows, self.parts["positions"].rows

    def is_refused(self, a: int, b: int) -> bool:
        """Return whether working links join two nodes, but the links that the nodes accept do not."""
        partition = self.parts["survey"].rows[PARTITION]
        return partition[a] != partition[b] and b in self.links.hops_to(a)

    def broken_layer(self, a: int, b: int) -> str:
        """Return the cause for the lowest layer that does not hold together along the tree from a to b, or ""."""
        if (chains := self._chains(a, b)) is None:
            return "neighbours" if self.is_refused(a, b) else "tree"
        _, upward, downward, _ = self.parts["survey"].rows
        faults = [upward[v] for v in chains[0]] + [downward[v] for v in reversed(chains[1])]
        if (fault := max(faults, default=0)) >= FAILED_KNOWN:
            fault = next(x for x in faults if x >= FAILED_KNOWN)  # the first failed link stops a copy
        return "neighbours" if fault == FAILED_KNOWN and self.is_refused(a, b) else _CAUSE_OF_FAULT[fault]
