"""The transmissions on the air, and which of them a node hears. The cost depends on its surroundings alone.

Both engines run this source; `net` is described in `engine.core.medium`.

Theory of operation. Transmissions are numbered in the order in which they are added. `tx_node`, `tx_time` and `tx_entry`
are a ring buffer of those that overlap any that is not over yet. Each node has a linked list of the transmissions that it
sends or hears, the latest first. A reference in such a list is a transmission's number, then the node's place among its
hearers; the sender has place 0. `latest_heard` holds the first reference of each node. `heard_before`, another ring
buffer, holds the next reference for each hearer of each transmission. A list ends at a transmission that has left the
ring, so nothing is unlinked.

The lists are an index: they are filled when somebody asks, and not at all while only a few transmissions are on the air.
"""

from collections.abc import Sequence
from typing import Any

from engine.core.declare import NONE

# Columns of `tx_counters`. The first four are numbers of transmissions: the oldest in the ring, the oldest that may not be
# over, the oldest that is in no list yet, the next one. NEXT_ENTRY: the next one's place in `heard_before`.
(FIRST, ONGOING, INDEXED, NEXT, NEXT_ENTRY) = range(5)
(BEGIN, END, ADDED) = range(3)  # columns of `tx_time`; a transmission may be added before it begins
PLACE_BITS = 20  # of a reference
FEW = 3  # so many transmissions are searched faster than they are indexed


def add_transmission(net: Any, v: int, now: float, begin: float, end: float) -> None:
    """Add a transmission by node v. Forget those that ended before `tx_since`: they overlap none that is still going on."""
    counters, times, mask = net.tx_counters, net.tx_time, len(net.tx_node) - 1
    i = counters[NEXT] & mask
    net.tx_node[i], net.tx_entry[i] = v, counters[NEXT_ENTRY]
    times[i][BEGIN], times[i][END], times[i][ADDED] = begin, end, now
    counters[NEXT] += 1
    counters[NEXT_ENTRY] += 1 + net.signals_at[v + 1] - net.signals_at[v]
    while times[counters[ONGOING] & mask][END] < now:
        counters[ONGOING] += 1
    since, number = now, counters[ONGOING]
    while times[number & mask][ADDED] < since:
        if times[number & mask][END] >= now:
            since = min(since, times[number & mask][BEGIN])
        number += 1
    while times[counters[FIRST] & mask][END] < since:
        counters[FIRST] += 1
    net.tx_since[0] = since


def lacks_room(net: Any) -> bool:
    """Whether one more transmission might not fit; `tables` makes larger ones."""
    counters, size = net.tx_counters, len(net.tx_node)
    entries = counters[NEXT_ENTRY] - net.tx_entry[counters[FIRST] & (size - 1)] + len(net.latest_heard)
    return counters[NEXT] - counters[FIRST] >= size or entries > len(net.heard_before)


def others_send(net: Any, v: int, begin: float, end: float) -> bool:
    """Whether any node but v, however far away, sends between these times."""
    mask = len(net.tx_node) - 1
    for number in range(net.tx_counters[NEXT] - 1, net.tx_counters[FIRST] - 1, -1):
        times = net.tx_time[number & mask]
        if net.tx_node[number & mask] != v and times[BEGIN] < end and lasts_beyond(net, times[END], begin):
            return True
    return False


def lasts_beyond(net: Any, end: float, t: float) -> bool:
    """Whether a transmission with this end is not over at t, and not forgotten."""
    return end > t and end >= net.tx_since[0]


def find_nearby(net: Any, w: int, but: int, t: float) -> int:
    """Find the transmissions beyond t that w sends or hears, except those of node `but`; returns how many.

    `nearby` gets their places in the ring, the latest first, and `nearby_mw` their mean powers at w.
    """
    counters, mask = net.tx_counters, len(net.tx_node) - 1
    first, count = counters[FIRST], 0
    if counters[NEXT] - first <= FEW:
        return search_all(net, w, but, t, 0)
    if counters[INDEXED] < counters[NEXT]:
        fill_lists(net)
    reference = net.latest_heard[w]
    while reference >> PLACE_BITS >= first:
        i, place = (reference >> PLACE_BITS) & mask, reference & ((1 << PLACE_BITS) - 1)
        v = net.tx_node[i]
        if v != but and lasts_beyond(net, net.tx_time[i][END], t):
            net.nearby[count] = i
            net.nearby_mw[count] = net.signal_mw[net.signals_at[v] + place - 1] if place > 0 else 0.0
            count += 1
        reference = net.heard_before[(net.tx_entry[i] + place) & (len(net.heard_before) - 1)]
    return count


def search_all(net: Any, w: int, but: int, t: float, unheard: int) -> int:
    """The same as `find_nearby`, without the lists. `unheard`: 1 to find also what w does not hear."""
    mask, count = len(net.tx_node) - 1, 0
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
    """Put the transmissions that are in no list yet into those of their senders and hearers."""
    counters, latest, before = net.tx_counters, net.latest_heard, net.heard_before
    signal_to, signal_mw, mask = net.signal_to, net.signal_mw, len(net.heard_before) - 1
    for number in range(max(counters[INDEXED], counters[FIRST]), counters[NEXT]):
        i = number & (len(net.tx_node) - 1)
        v, entry, reference = net.tx_node[i], net.tx_entry[i], number << PLACE_BITS
        before[entry & mask], latest[v] = latest[v], reference
        for signal in range(net.signals_at[v], net.signals_at[v + 1]):
            entry += 1
            reference += 1
            if signal_mw[signal] > 0.0:
                w = signal_to[signal]
                before[entry & mask], latest[w] = latest[w], reference
    counters[INDEXED] = counters[NEXT]


# --- between stretches of play


def clear_lists(net: Any) -> None:
    """Have the lists filled anew, because powers have changed."""
    net.latest_heard[:] = [NONE] * len(net.latest_heard)
    net.tx_counters[INDEXED] = 0


def plain(net: Any) -> dict[str, Any]:
    """The sender, begin and end of each transmission, in order, as plain data."""
    places = (number % len(net.tx_node) for number in range(net.tx_counters[FIRST], net.tx_counters[NEXT]))
    kept = [i for i in places if net.tx_time[i][END] >= net.tx_since[0]]
    return {
        "tx_node": [int(net.tx_node[i]) for i in kept],
        "tx_time": [[float(net.tx_time[i][BEGIN]), float(net.tx_time[i][END])] for i in kept],
    }


def tables(saved: dict[str, Any], signals_at: Sequence[int]) -> dict[str, list[Any]]:
    """The tables of `net` with the transmissions that `plain` gave, and at least as much room again."""
    nodes, n, entries = saved.get("tx_node", []), len(signals_at) - 1, [0]
    for v in nodes:
        entries.append(entries[-1] + 1 + int(signals_at[v + 1] - signals_at[v]))
    size = 2 << (len(nodes) + 8).bit_length()
    free = size - len(nodes)
    return {
        "tx_counters": [0, 0, 0, len(nodes), entries[-1]],
        "tx_since": [0.0],
        "tx_node": [*nodes, *[0] * free],
        "tx_time": [[begin, end, 0.0] for begin, end in [*saved.get("tx_time", []), *[(0.0, 0.0)] * free]],
        "tx_entry": [*entries[:-1], *[0] * free],
        "latest_heard": [NONE] * n,
        "heard_before": [NONE] * (2 << (entries[-1] + n).bit_length()),
        "nearby": [0] * size,
        "nearby_mw": [0.0] * size,
    }
