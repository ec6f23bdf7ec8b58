"""Credits the bytes that nodes have sent to their receivers (see `engine.core.medium.meter`), in the compiled engine."""

from typing import Any

import numpy as np

from engine.compiled.kernel import L_NODE, L_WORKS, WORKS
from engine.core.medium import meter
from engine.core.medium.meter import HEARD, PUBLISHED, SETTLED, UPKEEP


def settle(net: Any, v: int) -> None:
    """Add the bytes that v has sent since the last call to the received bytes of each neighbour with a working link."""
    links = net.link[net.offset[v] : net.offset[v + 1]].tolist()
    meter.settle(net.traffic, v, (link[L_NODE] for link in links if link[L_WORKS] == WORKS))


def settle_all(net: Any) -> None:
    """Add the bytes that each node has sent since the last call to the received bytes of its neighbours."""
    traffic = net.traffic
    # `traffic` has a column for each node. Its rows count control bytes, publication bytes, and bytes already credited.
    unsettled = traffic[UPKEEP] + traffic[PUBLISHED] - traffic[SETTLED]
    if unsettled.any():
        traffic[SETTLED] += unsettled
        working = np.flatnonzero(net.link[:, L_WORKS] == WORKS)
        # Links are ordered by sender, so the senders' offsets divide `working` into one run for each sender.
        receiver_counts = np.diff(np.searchsorted(working, net.offset))
        np.add.at(traffic[HEARD], net.link[working, L_NODE], np.repeat(unsettled, receiver_counts))
