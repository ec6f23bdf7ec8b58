"""Computes the positions of the mobile nodes at a given time."""

from collections.abc import MutableSequence
from heapq import heapify, heapreplace

import numpy as np

from engine.mobility.mobility import Ways


class Places:
    """Follows the paths of all mobile nodes. The times of successive calls must not decrease."""

    def __init__(self, ways: Ways) -> None:
        self.nodes = sorted(ways.legs)
        self._ways = [ways.legs[v] for v in self.nodes]
        count = len(self.nodes)
        # For each node's current leg: its start time, its start position, and its speed along both axes.
        self._begin, self._start, self._speed = np.zeros(count), np.zeros((2, count)), np.zeros((2, count))
        self._ends = [(0.0, i) for i in range(count)]  # a heap of the times at which the current legs end
        heapify(self._ends)

    def put(self, t: float, x: MutableSequence[float], y: MutableSequence[float]) -> bool:
        """Write the mobile nodes' positions at time t into the coordinates of all nodes. Return whether any has moved."""
        # `_ends` is a heap of (end time, mobile node). Advance each node to the straight leg that it is on at time t.
        while self._ends and self._ends[0][0] <= t:
            self._next_leg(self._ends[0][1])
        at_x, at_y = (self._start + self._speed * (t - self._begin)).tolist()
        has_moved = False
        for v, a, b in zip(self.nodes, at_x, at_y, strict=True):
            has_moved = has_moved or x[v] != a or y[v] != b
            x[v], y[v] = a, b
        return has_moved

    def _next_leg(self, i: int) -> None:
        """Start the next leg of the i-th mobile node, whose current leg is the first to end."""
        leg = next(self._ways[i])
        heapreplace(self._ends, (leg.end_s, i))
        # A leg without a duration is a jump. It has no speed, and the following leg starts at its destination.
        if leg.end_s > leg.begin_s:
            self._begin[i], self._start[:, i] = leg.begin_s, (leg.x, leg.y)
            duration_s = max(leg.end_s - leg.begin_s, 1e-200)  # a shorter time could give an infinite speed
            self._speed[:, i] = (leg.to_x - leg.x) / duration_s, (leg.to_y - leg.y) / duration_s
