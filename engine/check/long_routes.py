"""Builds test cases with long routes for exercises, whose few random cases have only small networks.

On a long line, a hop limit can be too low, and a renewal that one node skips is missing at all later nodes. Such a route
lapses only briefly and rarely, so the ends of the line publish for a long time. On a cycle with leaves, a route can go the
long way round, and can take a link outside the spanning tree before it climbs that tree.
"""

from collections.abc import Iterator
from itertools import pairwise, product

from engine.check.case import Case, Event
from engine.check.generate import CHANNELS
from engine.check.networks import NAMES

NODES = 17  # as in the largest random cases
CYCLE = 9
GAP_S = 0.25  # between two publications; this rate is not a burst
STEADY_S = 150


def long_routes(seed: int, settle_s: float, *, trees: bool) -> Iterator[Case]:
    """Yield fault-free cases on a cycle with leaves and on a long line. With `trees`, the cycle is left out."""
    nodes = tuple(NAMES[:NODES])

    def events(subscribers: tuple[str, ...], publications: list[tuple[str, int]]) -> tuple[Event, ...]:
        """Subscribe the k-th subscriber to channel k, and then make the publications, given as (node, channel index)."""
        begin = 2 * settle_s  # a settling time that suits small networks must not fail here
        return (
            *({"t": 0, "do": "subscribe", "node": v, **CHANNELS[k]} for k, v in enumerate(subscribers)),
            *(
                {"t": begin + i * GAP_S, "do": "publish", "node": v, **CHANNELS[k]}
                for i, (v, k) in enumerate(publications)
            ),
        )

    if not trees:
        # The leaves come first, so that a virtual ring visits a leaf just before the nodes further down the cycle.
        leaves, cycle = nodes[:-CYCLE], nodes[-CYCLE:]
        links = tuple(sorted([*pairwise(cycle), (cycle[0], cycle[-1]), *zip(leaves, cycle, strict=False)]))
        # The leaves subscribe in groups, each leaf to its own channel, and every node publishes on these channels.
        for first in range(0, len(leaves), len(CHANNELS)):
            subscribers = leaves[first : first + len(CHANNELS)]
            everyone = list(product(nodes, range(len(subscribers))))
            yield Case(seed, nodes, links, events=events(subscribers, everyone))
    # On the line, the two ends take turns to publish to each other for `STEADY_S` seconds.
    in_turn = [(nodes[-1], 0), (nodes[0], 1)] * int(STEADY_S / GAP_S / 2)
    yield Case(seed, nodes, tuple(pairwise(nodes)), events=events((nodes[0], nodes[-1]), in_turn))
