"""Reuses neighbour slots in mobile networks that are too large to give every node a slot for every other node.

Every node has a fixed number of slots, like the neighbour table of a real radio. Two nodes that come into range get a slot
for each other. If all slots are taken, the farthest neighbour loses its slot, and the two nodes forget each other. A free
slot names the node itself. The last slot always stays free: frames in flight to a neighbour without a slot go there, and
are lost.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np

from engine.core.declare import NONE
from engine.core.medium.reach import SlotChange

FEWEST_SLOTS = 32


class NeighbourSlots:
    """The neighbour tables of all nodes. `peers[v, j]` is the neighbour in node v's slot j, or v if the slot is free."""

    def __init__(self, peers: Sequence[Sequence[int]]) -> None:
        self.peers = np.array(peers, np.int64)
        n = len(peers)
        self._nodes = np.arange(n)[:, None]
        self._known = np.zeros(n * (n - 1), bool)  # by pair, as the medium's `signals.hear` orders them
        self._find_pairs()
        self._known[self.pairs[self.used]] = True

    @classmethod
    def free(cls, n: int, most: int) -> NeighbourSlots:
        """Create empty tables for n nodes. `most` is the largest number of neighbours of a node at the start."""
        # The size is the next power of two above twice `most`. A slot that names the node itself is free.
        size = min(n, max(FEWEST_SLOTS, 1 << (2 * most).bit_length()))
        return cls([[v] * size for v in range(n)])

    def _find_pairs(self) -> None:
        """Recompute `used` and `pairs` from `peers`."""
        n, peers = len(self.peers), self.peers
        used = peers != self._nodes
        self.used = used.ravel()
        """By slot, node after node: whether it is taken."""
        # The ordered pair (v, w) has the number v * (n - 1) + w, minus 1 if w > v, because (v, v) is left out.
        self.pairs = np.where(used, self._nodes * (n - 1) + peers - (peers > self._nodes), 0).ravel()
        """By slot: the number of its pair, if it is taken."""

    def meet(self, near: Any, x: Any, y: Any) -> list[SlotChange]:
        """Assign slots to all pairs that have come into range, and return the slot changes in order.

        `near` says for each pair whether it is in range, and `x` and `y` are the coordinates of the nodes.
        """
        others, changes = len(self.peers) - 1, list[SlotChange]()
        for pair in (near & ~self._known).nonzero()[0].tolist():
            # Decode the pair's number into the nodes (v, w). The numbering skips w == v.
            v, k = divmod(pair, others)
            w = k + (k >= v)
            # Both directions of a pair get their slots at once, so each pair is handled only in one order.
            if v < w:
                i, j = self._slot_for_another(v, near, x, y), self._slot_for_another(w, near, x, y)
                if i != NONE and j != NONE:  # else one of them has a neighbour in reach at every slot
                    self._forget(v, i, changes)
                    self._forget(w, j, changes)
                    self._set(SlotChange(v, i, w, j), changes)
                    self._set(SlotChange(w, j, v, i), changes)
        if changes:
            self._find_pairs()
        return changes

    def _slot_for_another(self, v: int, near: Any, x: Any, y: Any) -> int:
        """Return a free slot of v, or else the slot of its farthest out-of-range neighbour, or NONE if all are in range."""
        # The last slot is never assigned. A free slot names the node itself.
        row = self.peers[v, :-1]
        free = (row == v).nonzero()[0]
        if len(free):
            return int(free[0])
        dx, dy = x[row] - x[v], y[row] - y[v]
        # `near` is indexed by the number of the pair. Neighbours in range get -1, so that they are never the farthest.
        distance = np.where(near[v * (len(self.peers) - 1) + row - (row > v)], -1.0, dx * dx + dy * dy)
        farthest = int(distance.argmax())
        return farthest if distance[farthest] >= 0.0 else NONE

    def _forget(self, v: int, j: int, changes: list[SlotChange]) -> None:
        """Free slot j of v, and the one that the neighbour there has for v."""
        w = int(self.peers[v, j])
        if w != v:
            back = int((self.peers[w] == v).nonzero()[0][0])
            self._set(SlotChange(v, j, v, j), changes)
            self._set(SlotChange(w, back, w, back), changes)

    def _set(self, change: SlotChange, changes: list[SlotChange]) -> None:
        """Apply one slot change, and append it to `changes`."""
        v, j, w, _ = change
        # The pair with the slot's previous neighbour loses its slot, and the pair with w gains it. A free slot names v.
        for other, known in ((int(self.peers[v, j]), False), (w, True)):
            if other != v:
                self._known[v * (len(self.peers) - 1) + other - (other > v)] = known
        self.peers[v, j] = w
        changes.append(change)
