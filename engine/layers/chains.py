"""For judges: where chains of next hops end, for all nodes in little more than one step each."""

from typing import Any


def end_of(step: Any, x: int) -> int:
    """The node at which the chain from x ends; for a chain that runs in a circle, some node of the circle.

    `step[x]` is the next node, or x at an end. The chain is shortened on the way, as in union-find (path halving).
    """
    while step[x] != x:
        step[x] = step[step[x]]
        x = step[x]
    return x
