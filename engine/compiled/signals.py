"""Updates the signal strengths and links of mobile nodes at each step, in compiled loops that are much faster than numpy.

`hear` gives the same result as `engine.core.medium.signals.hear`, to the bit.
"""

from typing import Any

import numba
import numpy as np

from engine.compiled.entry_point import EntryPoint
from engine.compiled.kernel import AWAY, L_NODE, L_WORKS, WORKS, mix
from engine.core.medium.meter import HEARD, PUBLISHED, SETTLED, UPKEEP
from engine.core.medium.reach import Reach
from engine.core.medium.signals import (
    CELL_BITS,
    FIRST,
    SHADOWING_BITS,
    STEP,
    UNIT_OF_STEP,
    Pairs,
    Signals,
    steps_up_to,
)
from engine.core.rng import GOLD

_GOLD, _SHIFT = np.uint64(GOLD), np.uint64(64 - SHADOWING_BITS)


def hear(signals: Signals, positions: Any, pairs: Pairs) -> tuple[Any, Any]:
    """Return the received power in mW for each ordered pair of nodes, and whether that power is enough for a link."""
    n = positions.shape[1]
    mw, linked = np.zeros(n * (n - 1)), np.zeros(n * (n - 1), np.bool_)
    _HEAR.current()(signals, positions, np.empty((2, n), np.uint64), mw, linked)
    return mw, linked


def update_links(reach: Reach, net: Any) -> None:
    """Update the state of every link in `net` from which nodes are in range and alive.

    Few links change, so only their received bytes are corrected (`engine.core.medium.meter`). A receiver that leaves is
    credited with the sender's pending bytes, and a new receiver has them subtracted in advance.
    """
    _UPDATE_LINKS.current()(reach.near, reach.works, net.alive, net.link, net.offset, net.traffic)


def _types_of_hear() -> tuple[Any, ...]:
    """Return the numba types of the arguments of `_hear`."""
    signals = Signals(steps_up_to(1.0), 1.0, np.ones(1), 1.0, np.uint64(0), 1.0, 1.0)
    arrays = np.zeros((3, 1)), np.zeros((2, 1), np.uint64), np.zeros(0), np.zeros(0, np.bool_)
    return tuple(map(numba.typeof, (signals, *arrays)))


def _types_of_update_links() -> tuple[Any, ...]:
    """Return the numba types of the arguments of `_update_links`."""
    flags = numba.boolean[::1]
    return flags, flags, numba.int8[::1], numba.int32[:, ::1], numba.int32[::1], numba.int64[:, ::1]


def _update_links(near: Any, works: Any, alive: Any, link: Any, offset: Any, traffic: Any) -> None:
    """Set the state of every link from `near` (in range), `works` and `alive`. This is the loop of `update_links`.

    When a link changes, its receiver's count in `traffic` is corrected by the bytes that the sender v has not settled yet.
    """
    v = 0
    for e in range(len(near)):
        state, before = works[e] & alive[link[e, L_NODE]] if near[e] else AWAY, link[e, L_WORKS]
        if state != before:
            link[e, L_WORKS] = state
            # Advance v to the sender of link e. The links are ordered by sender.
            while offset[v + 1] <= e:
                v += 1
            unsettled = traffic[UPKEEP, v] + traffic[PUBLISHED, v] - traffic[SETTLED, v]
            # A receiver that leaves is credited with these bytes. A receiver that joins has them subtracted in advance.
            traffic[HEARD, link[e, L_NODE]] += unsettled * (int(before == WORKS) - int(state == WORKS))


def _hear(signals: Any, positions: Any, keys: Any, mw: Any, linked: Any) -> None:
    """Fill `mw` with the received power and `linked` with whether it suffices for a link, for all ordered pairs of nodes.

    The path loss is interpolated from a table that the bits of the squared distance index. The shadowing is a hash of the
    two grid cells that contain the nodes. `keys` is scratch space.
    """
    x, y, z = positions[0], positions[1], positions[2]
    n, power, cell, key = len(x), signals.power_mw, keys[0], keys[1]
    for v in range(n):
        column = np.int64(np.floor(x[v] / signals.cell_m)) & ((1 << CELL_BITS) - 1)
        row = np.int64(np.floor(y[v] / signals.cell_m)) & ((1 << CELL_BITS) - 1)
        cell[v] = column << CELL_BITS | row
        key[v] = mix(signals.base + cell[v] * _GOLD)
    for v in range(n):
        for w in range(v + 1, n):
            dx, dy, dz = x[v] - x[w], y[v] - y[w], z[v] - z[w]
            distance_m2 = dx * dx + dy * dy + dz * dz
            if distance_m2 <= signals.farthest_m2:
                # The upper bits of the float select a step of the table, and the lower bits the fraction within it.
                bits = np.float64(max(distance_m2, 1.0)).view(np.int64)
                step, fraction = (bits >> STEP) - FIRST, (bits & ((1 << STEP) - 1)) * UNIT_OF_STEP
                # The cells are ordered, so that both directions get the same shadowing.
                first, second = min(cell[v], cell[w]), max(cell[v], cell[w])
                pair_hash = mix((key[v] if cell[v] == first else key[w]) + (second + np.uint64(1)) * _GOLD)
                level_mw = power[step] + (power[step + 1] - power[step]) * fraction
                level_mw *= signals.shadowing[pair_hash >> _SHIFT]
                heard_mw = level_mw if level_mw >= signals.weakest_mw else 0.0
                # The results have n - 1 entries for each sender, because the sender itself is left out.
                there, back = v * (n - 1) + w - 1, w * (n - 1) + v
                mw[there] = mw[back] = heard_mw
                linked[there] = linked[back] = heard_mw >= signals.least_mw


_HEAR = EntryPoint(_hear, _types_of_hear)
_UPDATE_LINKS = EntryPoint(_update_links, _types_of_update_links)
