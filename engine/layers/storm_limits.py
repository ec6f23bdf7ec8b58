"""Prevents message storms: these limits keep forwarded messages from multiplying, whatever the nodes' memory holds.

A hop limit is not enough: if nodes forward two copies, the number of messages is exponential in that limit. On a correct
ring or tree these limits drop no publication of an application, and none adds a field to a message. n is the number of
nodes. A *period* is that of the timer with which a protocol resets its counts.

On the ring. A PUB is responsible for the positions between the position that it left and its end point; their number is its
*room*. A node that forwards the PUB pays for each copy out of this room: 1 for the message, plus the room of the copy. On a
correct ring the copies cover disjoint intervals within the PUB's own interval, so the room always suffices. By induction, a
PUB and the copies that are paid out of its room are at most 2n messages. Positions are counted modulo 2n, because nodes can
disagree about the length of the ring. Two kinds of copies are free, and each starts at most 2n messages too:

- The publisher's copies, of which there is at most one per neighbour.
- `free_copies` per node and period, for all publications together. While the ring is being renumbered, a copy that exceeds
  the room is often harmless, and may reach a subscriber.

On the tree. No local test of a single message can work: if every node of a complete graph takes all others for its
children, each node sees a correct star. So nodes remember what they have forwarded in the current period.

- A node forwards a publication only once, so the publication takes at most two messages per link, plus those of its
  publisher. This holds for any `recent` consecutive publications that are in flight together. Beyond that number, entries
  replace each other; no publication is lost by this. A node does not deliver a copy that it recognises.
- Injected and corrupted PUBs all have the number 0, so a node cannot tell them apart. It forwards up to `recent` - 1.
- SUBs have no numbers, so a node counts them. The limit is more than all nodes send if they subscribe to all channels every
  second and also renew, plus `spare_subs`. A SUB beyond the limit is dropped, and the protocol repairs that like any loss.

`pay_for_copy`, `was_forwarded` and `relays` apply the limits with their parameters, and count the overflows.
"""

from math import inf
from typing import Any

from engine.core.declare import NONE, Column, Int, Overflows, Param
from engine.core.demand import Demand, Size
from engine.layers.overflows import note_collision

FREE_COPIES = 2
RECENT = 8
SPARE_SUBS = 32
RENEWALS_PER_S = 6  # of one node, with the shortest lease
LARGEST = (1 << 31) - 1
UNPAID = Int("PUBs beyond their interval in this period", 0, LARGEST)
HANDLED = Int("publication forwarded in this period", NONE, LARGEST, NONE)
RELAYED = Int("SUBs forwarded in this period", 0, LARGEST)
COPIES_DROPPED = Overflows(
    "nodes dropped copies of PUBs on a wrong ring, where this limit prevents a message storm",
    parameter="free_copies",
)
FORWARDED_AGAIN = Overflows(
    "nodes may have forwarded a publication again, or dropped a PUB without a number", parameter="recent"
)
SUBS_DROPPED = Overflows(
    "nodes dropped SUBs, which delays a subscription unless they were copies on a wrong tree",
    parameter="spare_subs",
)


def recent_needed(demand: Demand) -> int:
    """Return the automatic size of `recent`: the publications that are in flight together, or 0 to keep the default."""
    if demand.has_memory_faults or demand.publications_within(inf) <= RECENT:
        return 0
    return demand.publications_within(demand.crossing_s)


def spare_subs_param(period: str) -> Param:
    """Return the parameter `spare_subs`. `period` names the parameter that sets how often the count of SUBs is reset."""

    def needed(demand: Demand) -> int:
        """Return by how much the subscriptions within two periods exceed the allowance of one per node and channel."""
        requests = demand.subscribes_within(2.0 * demand.params[period])
        return int(requests - demand.nodes * demand.params.get("channels", 0))

    return Param(
        "spare_subs",
        SPARE_SUBS,
        "Spare SUBs",
        "How many SUBs a node forwards per second beyond the renewals and one SUB for each node and channel. "
        "The limit prevents message storms. By default it grows with the scenario.",
        0,
        1_000_000,
        size=Size(needed, grows_by_one=True),
    )


RECENT_PARAM = Param(
    "recent",
    RECENT,
    "Recent publications",
    "How many publications a node remembers in order to forward each only once while the tree has cycles. "
    "By default it grows with the scenario.",
    RECENT,
    4096,
    size=Size(recent_needed),
)
FREE_COPIES_PARAM = Param(
    "free_copies",
    FREE_COPIES,
    "Free copies",
    "How many copies of publications a node may send per clean period that cannot occur on a correct ring. "
    "The limit prevents message storms.",
    0,
    10_000,
    is_limit=True,
)


def room_between(start: int, end: int, n: int) -> int:
    """Return the number of ring positions between `start` and `end`, which is a publication's budget of forwarded copies.

    `start` is NONE at the publisher, whose budget suffices for all its copies. n is the number of nodes.
    """
    return 2 * n * n if start == NONE else (end - start - 1) % (2 * n)


def pay(room: int, cost: int, unpaid: Column[int], free: int = FREE_COPIES) -> tuple[bool, int]:
    """Decide whether a node may forward one more copy of a publication. Return (whether it may, the remaining budget).

    `room` is the publication's budget of messages, which prevents message storms, and `cost` is what this copy needs. A
    copy beyond the budget is allowed `free` times per period, and `unpaid[0]` counts those copies.
    """
    if cost <= room:
        return True, room - cost
    return count_up(unpaid, free), room


def pay_for_copy(st: Any, v: int, room: int, cost: int) -> tuple[bool, int]:
    """Decide with `pay` whether node v may forward a copy of a publication, and count an overflow if it may not.

    `room` is the publication's budget of messages, and `cost` the copy's share. Return (whether to send, remaining budget).
    """
    sends, rest = pay(room, cost, st.pubsub.unpaid[v], st.par.free_copies)
    if not sends:
        st.pubsub.copy_overflows[v] += 1
    return sends, rest


def is_repeated(handled: Column[int], publication: int) -> bool:
    """Record a publication in a node's table of forwarded publications, and return whether it was already there.

    The table `handled` is indexed by the number modulo its size. Injected messages all have the number 0 and cannot be told
    apart, so they are counted instead: the first size - 1 of them are new, and all later ones are repeats.
    """
    # Entry 0 holds a multiple of the size, so its remainder is free to count the PUBs with number 0.
    size = len(handled)
    k = publication % size
    entry = max(handled[k], 0)
    count = entry % size if k == 0 else 0
    if publication == 0:
        handled[0] = entry + int(count < size - 1)
        return count == size - 1
    handled[k] = publication + count
    return entry - count == publication


def was_forwarded(table: Any, v: int, publication: int) -> bool:
    """Record that v forwards a publication, and return whether it has done so before. Also count overflows.

    `table` is the state of the layer.
    """
    handled = table.handled[v]
    size = len(handled)
    # Entry 0 also counts the injected messages (number 0) in its remainder, which is removed before the comparison.
    entry = handled[publication % size]
    note_collision(table, v, entry - entry % size if publication % size == 0 else entry, publication, size)
    repeated = is_repeated(handled, publication)
    # Injected messages cannot be told apart, so this one is over their limit rather than a known copy.
    if repeated and publication == 0:
        table.memory_overflows[v] += 1
    return repeated


def is_copy(repeated: bool, publication: int) -> bool:
    """Whether a PUB is a duplicate that must not be delivered. PUBs with the number 0 may all differ, so none is."""
    return repeated and publication != 0


def forget_handled(handled: Column[int]) -> None:
    """Clear the forwarded publications. Call this every period, so that a corrupted entry cannot block a publication."""
    if handled[0] < NONE:  # the mark of a table without a limit must stay: see `is_repeated`
        return
    for k in range(len(handled)):
        handled[k] = NONE


def may_relay(relayed: Column[int], n: int, channels: int, period_s: float, spare: int = SPARE_SUBS) -> bool:
    """Count one forwarded subscription (SUB) in `relayed[0]`, and return False if this period's rate limit is used up.

    Per second, the limit allows each of the n nodes one SUB per channel and its renewals, plus `spare` SUBs in total.
    """
    return count_up(relayed, int((spare + n * (channels + RENEWALS_PER_S)) * max(1.0, period_s)))


def relays(st: Any, v: int, period_s: float) -> bool:
    """Return whether node v of the layer `pubsub` may forward one more SUB in this period. If not, count an overflow."""
    if may_relay(st.pubsub.relayed[v], st.env.n, st.env.channels, period_s, st.par.spare_subs):
        return True
    st.pubsub.sub_overflows[v] += 1
    return False


def count_up(count: Column[int], most: int) -> bool:
    """Add 1 to `count[0]` and return True, or return False if it has already reached `most`."""
    if count[0] == most:
        return False
    count[0] = count[0] + 1 if count[0] < most else 1  # a larger count is a memory fault
    return True
