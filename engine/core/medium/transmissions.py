"""Tracks the transmissions on the air, and finds those that a node hears, at a cost that depends only on its surroundings.

Both engines run this source; `net` is described in `engine.core.medium.medium`.

Theory of operation. Transmissions are numbered in the order in which they are added. `tx_node` and `tx_time` are a ring
buffer of those that overlap any that is not over yet. Each node has a list of the latest transmissions that it sends or
hears: a small ring buffer in `heard`, with the number and the mean power of each. `heard_count` says how many it has got.
A search goes back until it finds a transmission that has left the ring, so nothing is removed from a list. If a list
is too short for that, all transmissions are searched, and `lacks_room` asks for longer lists.

The lists are an index: they are filled when somebody asks, and not at all while only a few transmissions are on the air.
Loops over them add up conditions instead of branching on them, because the processor cannot predict these branches.
The most frequent searches use `while`, because they end after a few steps, and the interpreter is slow to create a `range`.
"""

from array import array
from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from engine.core.declare import NONE

# Columns of `tx_counters`. The first four are numbers of transmissions: the oldest in the ring, the oldest that may not be
# over, the oldest that is in no list yet, the next one. ROOM: of a list; CROWDED: 1 once a list has been too short.
(FIRST, ONGOING, INDEXED, NEXT, ROOM, CROWDED) = range(6)
(BEGIN, END, ADDED) = range(3)  # columns of `tx_time`; a transmission may be added before it begins
FEW = 3  # so many transmissions are searched faster than they are indexed
LEAST_ROOM = 8


def add_transmission(net: Any, v: int, now: float, begin: float, end: float) -> None:
    """Add node v's transmission from `begin` to `end` to the ring buffer, and drop those that can no longer interfere.

    A transmission is dropped once it ended before `tx_since`, the earliest start of any transmission still going on.
    """
    # The size of the ring buffer is a power of two, so `number & mask` is the index of a transmission in it.
    counters, times, mask = net.tx_counters, net.tx_time, len(net.tx_node) - 1
    i = counters[NEXT] & mask
    net.tx_node[i] = v
    times[i][BEGIN], times[i][END], times[i][ADDED] = begin, end, now
    counters[NEXT] += 1
    # Advance ONGOING past the transmissions that have ended.
    while times[counters[ONGOING] & mask][END] < now:
        counters[ONGOING] += 1
    # Find the earliest start among those still on the air. A transmission added after `since` cannot begin before it.
    since, number = now, counters[ONGOING]
    while times[number & mask][ADDED] < since:
        if times[number & mask][END] >= now:
            since = min(since, times[number & mask][BEGIN])
        number += 1
    while times[counters[FIRST] & mask][END] < since:
        counters[FIRST] += 1
    net.tx_since[0] = since


def latest_end(net: Any) -> float:
    """Return the end of the transmission that was added last."""
    return net.tx_time[(net.tx_counters[NEXT] - 1) & (len(net.tx_node) - 1)][END]


def lacks_room(net: Any) -> bool:
    """Whether one more transmission might not fit, or the lists are too short; `enlarged` makes larger tables."""
    counters = net.tx_counters
    return counters[NEXT] - counters[FIRST] >= len(net.tx_node) or counters[CROWDED] == 1


def others_send(net: Any, v: int, begin: float, end: float) -> bool:
    """Whether any node but v, however far away, sends between these times."""
    # Scan the ring buffer of transmissions from the newest to the oldest. Its size is a power of two.
    mask, number = len(net.tx_node) - 1, net.tx_counters[NEXT]
    while number > net.tx_counters[FIRST]:
        number -= 1
        times = net.tx_time[number & mask]
        if net.tx_node[number & mask] != v and times[BEGIN] < end and lasts_beyond(net, times[END], begin):
            return True
    return False


def lasts_beyond(net: Any, end: float, t: float) -> bool:
    """Return whether a transmission that ends at `end` is still on the air after time t, and is still tracked."""
    return end > t and end >= net.tx_since[0]


def find_nearby(net: Any, w: int, but: int, t: float) -> int:
    """Find the transmissions that w sends or hears and that end after t, except those of node `but`. Return their number.

    `nearby` gets their indices in the ring buffer, the latest first, and `nearby_mw` their mean powers at w.
    """
    counters, mask = net.tx_counters, len(net.tx_node) - 1
    first, count = counters[FIRST], 0
    # A few transmissions are scanned directly. Otherwise, bring the per-node lists in `heard` up to date, and use them.
    if counters[NEXT] - first <= FEW:
        return search_all(net, w, but, t, 0)
    if counters[INDEXED] < counters[NEXT]:
        fill_lists(net)
    heard, nearby, nearby_mw, nodes, times = net.heard, net.nearby, net.nearby_mw, net.tx_node, net.tx_time
    # w's list is a ring buffer of `room` entries, to which `top` entries have been added in all.
    room, top, since = counters[ROOM], net.heard_count[w], net.tx_since[0]
    # Walk w's list from the newest entry. Each entry is a pair (number of the transmission, mean power).
    k, oldest, start = top, top - room if top > room else 0, w * room
    while k > oldest:
        k -= 1
        at = 2 * (start + (k & (room - 1)))
        number = int(heard[at])
        if number < first:
            return count
        i = number & mask
        end = times[i][END]
        # Each entry is written, but is kept only if `count` advances. This avoids an unpredictable branch.
        nearby[count], nearby_mw[count] = i, heard[at + 1]
        count += (nodes[i] != but) & (end > t) & (end >= since)
    if top <= room:
        return count
    # The list was too short to reach back far enough: ask for longer lists, and search everything.
    counters[CROWDED] = 1
    return search_all(net, w, but, t, 0)


def search_all(net: Any, w: int, but: int, t: float, unheard: int) -> int:
    """Do the work of `find_nearby` by scanning all transmissions. If `unheard` is 1, include those that w does not hear."""
    mask, count = len(net.tx_node) - 1, 0
    # Scan the ring buffer from the newest transmission to the oldest, and keep those that reach w or that w sends.
    for number in range(net.tx_counters[NEXT] - 1, net.tx_counters[FIRST] - 1, -1):
        i = number & mask
        v = net.tx_node[i]
        if v != but and lasts_beyond(net, net.tx_time[i][END], t):
            signal = net.signal_index(v, w)
            mw = 0.0 if signal == NONE else net.signal_mw[signal]
            if mw > 0.0 or v == w or unheard == 1:
                net.nearby[count], net.nearby_mw[count] = i, mw
                count += 1
    return count


def fill_lists(net: Any) -> None:
    """Add the transmissions that are not yet indexed to the list of their sender, and of each node that hears them."""
    counters, heard, heard_count = net.tx_counters, net.heard, net.heard_count
    signal_to, signal_mw, room = net.signal_to, net.signal_mw, counters[ROOM]
    for number in range(max(counters[INDEXED], counters[FIRST]), counters[NEXT]):
        v, as_float = net.tx_node[number & (len(net.tx_node) - 1)], float(number)
        own = net.signals_at[v] - 1  # stands for the sender
        for signal in range(own, net.signals_at[v + 1]):
            w, mw = (v, 0.0) if signal == own else (signal_to[signal], signal_mw[signal])
            if mw > 0.0 or signal == own:
                # w's list is a ring buffer of `room` pairs (number of the transmission, mean power) in the flat `heard`.
                top = heard_count[w]
                at = 2 * (w * room + (top & (room - 1)))
                heard[at], heard[at + 1], heard_count[w] = as_float, mw, top + 1
    counters[INDEXED] = counters[NEXT]


# --- between calls of the engine's `run`


def clear_lists(net: Any) -> None:
    """Empty each node's list of transmissions, so that the lists are rebuilt after signal powers have changed."""
    net.heard_count[:] = [0] * len(net.heard_count)
    net.tx_counters[INDEXED] = 0


def plain(net: Any) -> dict[str, Any]:
    """The sender, begin and end of each transmission, in order, as plain data."""
    # Take the ring buffer's indices from the oldest on, and keep the transmissions that can still interfere.
    places = (number % len(net.tx_node) for number in range(net.tx_counters[FIRST], net.tx_counters[NEXT]))
    kept = [i for i in places if net.tx_time[i][END] >= net.tx_since[0]]
    return {
        "tx_node": [int(net.tx_node[i]) for i in kept],
        "tx_time": [[float(net.tx_time[i][BEGIN]), float(net.tx_time[i][END])] for i in kept],
    }


def tables(saved: dict[str, Any], signals_at: Sequence[int], room: int = LEAST_ROOM) -> dict[str, Any]:
    """Rebuild the tables of `net` from the result of `plain`, with room for at least twice as many transmissions."""
    nodes, n = saved.get("tx_node", []), len(signals_at) - 1
    # The size of the ring buffer must be a power of two, because indices are computed with a bit mask.
    size = 2 << (len(nodes) + 8).bit_length()
    free = size - len(nodes)
    return {
        # The counters are FIRST, ONGOING, INDEXED, NEXT, ROOM (the entries in each node's list) and CROWDED.
        "tx_counters": [0, 0, 0, len(nodes), room, 0],
        "tx_since": [0.0],
        "tx_node": [*nodes, *[0] * free],
        "tx_time": [[begin, end, 0.0] for begin, end in [*saved.get("tx_time", []), *[(0.0, 0.0)] * free]],
        "heard": array("d", [0.0]) * (2 * n * room),
        "heard_count": [0] * n,
        # Searches write their results into the remaining lists. `reached` has room for the signals of any one node.
        "nearby": [0] * size,
        "nearby_mw": [0.0] * size,
        "reached": [0] * (1 + max((int(b - a) for a, b in pairwise(signals_at)), default=0)),
    }


def enlarged(net: Any) -> dict[str, Any]:
    """Return larger copies of the transmission tables of `net`. Call it when `lacks_room` is true."""
    # CROWDED is 1 if a node's list has been too short, so the shift then doubles the room in the lists.
    return tables(plain(net), net.signals_at, int(net.tx_counters[ROOM] << net.tx_counters[CROWDED]))
