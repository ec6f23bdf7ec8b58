"""Finds the ends of chains of next hops for judges, in little more than one step per node."""

from typing import Any


def end_of(step: Any, x: int) -> int:
    """Return the node at which the chain of next hops from x ends. If the chain has a cycle, return a node of the cycle.

    `step[x]` is the next node, or x at an end. The call shortens the chain in `step`, as in union-find (path halving).
    """
    while step[x] != x:
        step[x] = step[step[x]]
        x = step[x]
    return x
