"""Holds the links of one moment, and the neighbours, tree and ring that the nodes believed in then.

Each layer is compared with the layer below as the nodes have it, and not with the ground truth: a tree that is not the
shortest, or a ring that is about to be renumbered, still carries publications.
"""

from collections.abc import Callable, Container, Mapping
from functools import cached_property
from itertools import pairwise
from typing import Any

from engine.core.declare import NONE, ProtocolSpec, fields

Hop = tuple[int, int]

_AXES: dict[tuple[str, str], tuple[str, ...]] = {
    ("neighbourhood", "up"): ("slot",),
    ("tree", "parent"): (),
    ("tree", "child"): ("slot",),
    ("ring", "length"): (),
    ("ring", "size"): (),
    ("ring", "positions"): ("pos",),
    ("ring", "near_size"): ("slot",),
    ("ring", "near"): ("slot", "near"),
}
_RING, _NEAR = {"length", "size", "positions"}, {"near_size", "near"}


def declared_parts(spec: ProtocolSpec) -> dict[str, str]:
    """Return `layer.field` for each part of an overlay that a `Structure` reads, if its field has the usual axes.

    A parent that is stored as a node instead of a slot is called `parent_node`.
    """
    known = {f"{layer.key}.{f.name}": f for layer in spec.layers for f in fields(layer.state)}
    found = {}
    for (overlay, part), axes in _AXES.items():
        path = spec.overlays.get(overlay, {}).get(part, "")
        if path in known and known[path].axes == axes and not known[path].kind.needs:
            found["parent_node" if part == "parent" and known[path].kind.name == "node" else part] = path
    unusable = (set() if found.keys() >= _RING else _RING | _NEAR) | (
        set() if found.keys() >= _NEAR else _NEAR
    )
    # The neighbours and the tree of a protocol that sends to distant nodes say nothing about its routes.
    return {} if spec.has_far_messages else {part: x for part, x in found.items() if part not in unusable}


class Part:
    """One field of all nodes as nested lists, which `load` makes when they are first read. Moments share equal parts."""

    def __init__(self, load: Callable[[], list[Any]]) -> None:
        self._load = load

    @cached_property
    def rows(self) -> list[Any]:
        return self._load()


class Links:
    """The links that work in both directions, and those that both ends accept.

    For each node and slot, `peers` has the neighbour, `works` whether frames reach it, and `up` whether it is accepted.
    """

    def __init__(self, peers: Part, works: Part, up: Part | None) -> None:
        self.parts = peers, works, up
        self._hops_to: dict[int, dict[int, int]] = {}

    def _mutual(self, flags: Part) -> list[set[int]]:
        rows = zip(self.parts[0].rows, flags.rows, strict=True)
        chosen = [{w for w, flag in zip(*row, strict=True) if flag} for row in rows]
        return [{w for w in near if v in chosen[w]} for v, near in enumerate(chosen)]

    @cached_property
    def working(self) -> list[set[int]]:
        """Each node's neighbours over working links."""
        return self._mutual(self.parts[1])

    def is_accepted(self, a: int, b: int) -> bool:
        """Return whether both nodes accept each other. Without a neighbourhood, they always do."""
        peers, up = self.parts[0].rows, self.parts[2]
        return up is None or (
            b in peers[a] and up.rows[a][peers[a].index(b)] and up.rows[b][peers[b].index(a)]
        )

    @cached_property
    def _partition(self) -> dict[int, int]:
        """For each node, the first node that it reaches over links that work and are accepted."""
        accepted, first = self._mutual(self.parts[2] or self.parts[1]), dict[int, int]()
        for start in range(len(accepted)):
            waiting = [] if start in first else [start]
            while waiting:
                first[v := waiting.pop()] = start
                waiting += (accepted[v] & self.working[v]).difference(first)
        return first

    def are_refused(self, a: int, b: int) -> bool:
        """Return whether working links join two nodes, but the accepted links do not."""
        return self.parts[2] is not None and self._partition[a] != self._partition[b] and a in self.hops_to(b)

    def hops_to(self, s: int) -> dict[int, int]:
        """Return each node's distance to s over working links."""
        if s not in self._hops_to:
            hops = self._hops_to[s] = {s: 0}
            for v in (queue := [s]):
                new = self.working[v].difference(hops)
                hops |= dict.fromkeys(new, hops[v] + 1)
                queue += new
        return self._hops_to[s]

    def border(self, holders: Container[int], s: int) -> set[Hop]:
        """Return the links that lead towards s from the holders that are nearest to it."""
        seen, level = {s}, {s}
        while level:
            if found := {(w, v) for v in level for w in self.working[v] if w in holders}:
                return found
            level = set().union(*(self.working[v] for v in level)) - seen
            seen |= level
        return set()


class Structure:
    """The parts of `declared_parts` at one moment, with `peers` and `works`. `previous` shares what it has worked out."""

    def __init__(self, parts: Mapping[str, Part], previous: Structure | None = None) -> None:
        self.parts = parts
        of_links = parts["peers"], parts["works"], parts.get("up")
        self.links: Links = (
            previous.links if previous and previous.links.parts == of_links else Links(*of_links)
        )
        self.has_tree = "parent" in parts or "parent_node" in parts
        self._paths: dict[Hop, list[Hop] | None] = {}

    def __len__(self) -> int:
        return len(self.parts["peers"].rows)

    def __bool__(self) -> bool:
        return True

    def _parent(self, v: int) -> int:
        if "parent_node" in self.parts:
            parent: int = self.parts["parent_node"].rows[v]
            return parent if 0 <= parent < len(self) else NONE
        peers, j = self.parts["peers"].rows[v], self.parts["parent"].rows[v]
        return peers[j] if 0 <= j < len(peers) else NONE

    def path(self, a: int, b: int) -> list[Hop] | None:
        """Return the hops from a to b along the parents that the nodes have chosen, or None if these do not meet."""
        if (a, b) not in self._paths:
            up, down = {a: 0}, {b: 0}  # each node with its place in the chain
            v, w = a, b
            while (v := self._parent(v)) != NONE and v not in up:
                up[v] = len(up)
            while w not in up and (w := self._parent(w)) != NONE and w not in down:
                down[w] = len(down)
            self._paths[a, b] = list(pairwise([*up][: up[w]] + [*down][::-1])) if w in up else None
        return self._paths[a, b]

    def positions(self, v: int) -> list[int]:
        """Return the ring positions that node v has given itself."""
        own: list[int] = self.parts["positions"].rows[v][: self.parts["size"].rows[v]]
        return own

    def is_within(self, s: int, sender: int, goal: int, end: int) -> bool:
        """Return whether s has a position from `goal` up to `end`, on the ring of the sender's length."""
        length = self.parts["length"].rows[sender] or 1
        span = (end - goal) % length or length
        return any((x - goal) % length < span for x in self.positions(s))

    def broken_layer(self, a: int, b: int) -> str:
        """Return the cause for the lowest layer that does not hold together between two nodes, or ""."""
        links = self.links
        if not self.has_tree:
            return "neighbours" if links.are_refused(a, b) else ""
        path = self.path(a, b)
        failed = next((hop for hop in path or () if hop[1] not in links.working[hop[0]]), None)
        if failed and links.is_accepted(*failed):
            return "dead-link"
        if path is None or failed:
            return "neighbours" if links.are_refused(a, b) else "tree"
        if not all(links.is_accepted(*hop) for hop in path):
            return "neighbours"
        if "child" in self.parts and not all(self._knows_child(*hop) for hop in path):
            return "tree"
        return "ring" if "positions" in self.parts and not all(self._fits(*hop) for hop in path) else ""

    def _knows_child(self, a: int, b: int) -> bool:
        """Return whether the parent on this link of the tree knows its child."""
        child, parent = (a, b) if self._parent(a) == b else (b, a)
        return bool(self.parts["child"].rows[parent][self.parts["peers"].rows[parent].index(child)])

    def _fits(self, a: int, b: int) -> bool:
        """Return whether a knows b's positions, and the ring enters and leaves the child next to the parent's positions."""
        child, parent = (a, b) if self._parent(a) == b else (b, a)
        own, lengths, around = self.positions(child), self.parts["length"].rows, self.positions(parent)
        if not own or not (length := lengths[child]) or length != lengths[parent]:
            return False
        if (own[0] - 1) % length not in around or (own[-1] + 1) % length not in around:
            return False
        if "near" not in self.parts:
            return True
        j = self.parts["peers"].rows[a].index(b)
        heard: list[int] = self.parts["near"].rows[a][j][: self.parts["near_size"].rows[a][j]]
        return heard == (own if b == child else around)
