"""Adds weak, asymmetric links between nodes that are just beyond each other's range.

Beyond the range lies a ring in which the signal fades out. The log-odds that a frame arrives fall linearly with the area
that a pair's distance covers, from +EDGE at the inner edge of the ring to −EDGE at its outer edge. Each direction adds its
own offset, with a triangular distribution. EDGE and OFFSET were fitted to the delivery ratios of the links on channel 26
of the IoT-LAB Grenoble trace; `ringcast.research.measured_links` compares the result with the trace.
"""

from dataclasses import replace
from math import sqrt

from engine.core.portable_math import exp
from engine.core.rng import Stream
from engine.documents.limits import most_links
from engine.networks.network import Network, linked_within

EDGE, OFFSET = 8.0, 5.0
NEVER = 1e-6
"""The quality of a direction in which nothing arrives, because 0 would mean "as good as the other direction"."""


def with_weak_links(network: Network, ring: float, seed: int) -> Network:
    """Return the network with lossy, asymmetric links added between nodes in a ring just beyond each other's range.

    `ring` is the area of that ring, as a multiple of the area within the range. The result has listed links instead of a
    range. Raises ScenarioError if there are too many links.
    """
    assert network.range_m is not None
    x, y, range_squared = network.x, network.y, network.range_m * network.range_m
    quality, stream = dict.fromkeys(network.links, (1.0, 1.0)), Stream(seed, "weak-links")
    for a, b in linked_within(x, y, network.range_m * sqrt(1 + ring), most=most_links()):
        if (a, b) not in quality:
            dx, dy = x[a] - x[b], y[a] - y[b]
            # The depth runs from 0 at the inner edge of the ring to 1 at its outer edge.
            depth = ((dx * dx + dy * dy) / range_squared - 1) / ring
            there, back = _delivery_ratio(depth, stream), _delivery_ratio(depth, stream)
            if there or back:
                # A quality of 0 would mean "not measured", so a dead direction gets the tiny value NEVER.
                quality[a, b] = there or NEVER, back or NEVER
    links = tuple(sorted(quality))
    return replace(network, links=links, quality=tuple(map(quality.__getitem__, links)), range_m=None)


def _delivery_ratio(depth: float, draw: Stream) -> float:
    """Draw a ratio in whole per cent. `depth` runs from 0 at the inner edge of the ring to 1 at its outer edge."""
    log_odds = EDGE * (1 - 2 * depth) + OFFSET * (draw.uniform() + draw.uniform() - 1)
    return round(1 / (1 + exp(-log_odds)), 2)
