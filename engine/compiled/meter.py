"""Settles the bytes that nodes have sent (see `engine.core.meter`), on arrays."""

from typing import Any

import numpy as np

from engine.compiled.kernel import L_NODE, L_WORKS, WORKS
from engine.core import meter
from engine.core.meter import HEARD, PUBLISHED, SETTLED, UPKEEP


def settle(net: Any, v: int) -> None:
    """Add to v's receivers what it has sent since the last call."""
    links = net.link[net.offset[v] : net.offset[v + 1]].tolist()
    meter.settle(net.traffic, v, (link[L_NODE] for link in links if link[L_WORKS] == WORKS))


def settle_all(net: Any) -> None:
    """The same for all nodes."""
    traffic = net.traffic
    new = traffic[UPKEEP] + traffic[PUBLISHED] - traffic[SETTLED]
    if new.any():
        traffic[SETTLED] += new
        working = np.flatnonzero(net.link[:, L_WORKS] == WORKS)
        receivers = np.diff(np.searchsorted(working, net.offset))
        np.add.at(traffic[HEARD], net.link[working, L_NODE], np.repeat(new, receivers))
