"""Floods a publication that routing cannot take any further. Subscribers still deliver it only once.

Source: docs/psvr2.md. The layer that uses it has the key `pubsub`, with `wants`, `seen`, `seen_at` and `flooded`,
and the fields of `engine.layers.overflows`.
Stabilises: yes, every entry expires. A recent entry is never overwritten, and a node floods only what it can remember.
So copies cannot multiply, whatever the load.
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import NONE, Int, Message, Net, Overflows, Param
from engine.core.demand import Demand, Size
from engine.layers.neighbourhood import NEVER
from engine.layers.overflows import note_replaced

PROTECTED = 0.1  # the share of `remember_s` during which an entry is not overwritten
SEEN = Int("publication seen", NONE, (1 << 31) - 1, NONE)
NOT_REMEMBERED = Overflows(
    "nodes did not flood a publication, or may have delivered it again", parameter="memory"
)


class Flood(NamedTuple):
    """A flooded publication, with the number of hops since the flood began."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    hops: Annotated[int, Int("hops", 0, "n")]


def remember(st: Any, net: Net, v: int, publication: int) -> tuple[int, bool]:
    """Record a publication in v's table for duplicate detection. Return (its index, whether it is new).

    A new publication takes a free entry, or else the oldest entry. If all entries are too recent to be overwritten, the
    index is NONE.
    """
    seen, seen_at, free = st.pubsub.seen[v], st.pubsub.seen_at[v], NONE
    # Only entries from before this time may be overwritten. The loop lowers the time to find the oldest such entry.
    oldest = net.now() - PROTECTED * st.par.remember_s
    for k in range(st.par.memory):
        if seen[k] == publication:
            return k, False
        stamp = NEVER if seen[k] == NONE else seen_at[k]
        if stamp < oldest:
            free, oldest = k, stamp
    if free != NONE:
        # This updates the overflow statistics. The last argument says whether the overwritten entry had not yet expired.
        note_replaced(st.pubsub, v, seen[free], publication, net.now() - oldest < st.par.remember_s)
        seen[free], seen_at[free], st.pubsub.flooded[v][free] = publication, net.now(), 0
    elif st.par.memory > 0 and seen_at[0] <= net.now():  # only a memory fault writes a future time
        st.pubsub.memory_overflows[v] += 1
    return free, True


def forget(st: Any, net: Net, v: int) -> None:
    """Every period: delete the entries that have expired or have a time in the future."""
    seen = st.pubsub.seen[v]
    for k in range(st.par.memory):
        if seen[k] != NONE and not 0.0 <= net.now() - st.pubsub.seen_at[v][k] < st.par.remember_s:
            seen[k] = NONE


def flood(st: Any, net: Net, v: int, c: int, publication: int, hops: int) -> bool:
    """Broadcast a publication, unless v has already done so. Return False, and send nothing, if the memory is full."""
    k, _ = remember(st, net, v, publication)
    if k != NONE and st.pubsub.flooded[v][k] == 0:
        st.pubsub.flooded[v][k], st.pubsub.seen_at[v][k] = 1, net.now()
        net.broadcast(v, Flood(c, publication, hops + 1))
    return k != NONE


def on_flood(st: Any, net: Net, v: int, j: int, m: Flood) -> None:
    """Deliver a flooded publication if it is new and v subscribes, and rebroadcast it once, within a limit of n hops.

    Do nothing if v's table for duplicate detection has no room for it.
    """
    k, is_new = remember(st, net, v, m.publication)
    if k != NONE and is_new and st.pubsub.wants[v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)
    if k != NONE and m.hops < st.env.n:
        flood(st, net, v, m.channel, m.publication, m.hops)


def memory_needed(demand: Demand) -> int:
    """Return the automatic size of `memory`: the publications that can reach a node while an entry is protected."""
    return demand.publications_within(PROTECTED * demand.params["remember_s"] + demand.crossing_s)


FLOOD = Message(
    Flood,
    "FLOOD",
    "publication",
    "A publication without a usable route, which every node forwards.",
    shown=("hops",),
    fallback="A node that cannot trust its routes floods the publication.",
)
PARAMS = (
    Param(
        "memory",
        32,
        "Memory",
        "How many publications a node can remember; it floods only those it can remember. 0 turns "
        "flooding off. By default it grows with the scenario.",
        0,
        1024,
        size=Size(memory_needed),
    ),
    Param(
        "remember_s",
        10.0,
        "Remember for",
        "How long a node remembers a publication. Use more than the time to cross the network twice.",
        0.5,
        600.0,
        "s",
    ),
)
