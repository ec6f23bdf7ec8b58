"""Limits that keep forwarded messages from multiplying, whatever the nodes' memory holds.

A hop limit is not enough: if nodes forward two copies, the number of messages is exponential in that limit. On a correct
ring or tree these limits drop no publication of an application, and none adds a field to a message. n is the number of
nodes. A *period* is that of the timer with which a protocol resets its counts.

On the ring. A PUB is responsible for the positions between the position that it left and its end point; their number is its
*room*. A node that forwards the PUB pays for each copy out of this room: 1 for the message, plus the room of the copy. On a
correct ring the copies cover disjoint intervals within the PUB's own interval, so the room always suffices. By induction, a
PUB and the copies that are paid out of its room are at most 2n messages. Positions are counted modulo 2n, because nodes can
disagree about the length of the ring. Two kinds of copies are free, and each starts at most 2n messages too:

- The publisher's copies, of which there is at most one per neighbour.
- FREE_COPIES per node and period, for all publications together. While the ring is being renumbered, a copy that exceeds
  the room is often harmless, and may reach a subscriber.

On the tree. No local test of a single message can work: if every node of a complete graph takes all others for its
children, each node sees a correct star. So nodes remember what they have forwarded in the current period.

- A node forwards a publication only once, so the publication takes at most two messages per link, plus those of its
  publisher. This holds for any RECENT consecutive publications that are in flight together. Beyond that number, entries
  replace each other; no publication is lost by this.
- Injected and corrupted PUBs all have the number 0, so a node cannot tell them apart. It forwards up to RECENT - 1 of them.
- SUBs have no numbers, so a node counts them. The limit is more than all nodes send if they subscribe to all channels every
  second and also renew. A SUB beyond the limit is dropped, and the protocol repairs that like any other loss.
"""

from engine.core.declare import NONE, Column, Int

FREE_COPIES = 2
RECENT = 8
RENEWALS_PER_S = 6  # of one node, with the shortest lease
LARGEST = (1 << 31) - 1
UNPAID = Int("PUBs beyond their interval in this period", 0, LARGEST)
HANDLED = Int("publication forwarded in this period", NONE, LARGEST, NONE)
RELAYED = Int("SUBs forwarded in this period", 0, LARGEST)


def room_between(start: int, end: int, n: int) -> int:
    """The room of a PUB that left position `start` for the end point `end`. NONE: enough for any publisher."""
    return 2 * n * n if start == NONE else (end - start - 1) % (2 * n)


def pay(room: int, cost: int, unpaid: Column[int]) -> tuple[bool, int]:
    """Whether a copy with this cost may be sent, and the room that remains. `unpaid[0]` counts the free copies."""
    if cost <= room:
        return True, room - cost
    return count_up(unpaid, FREE_COPIES), room


def is_repeated(handled: Column[int], publication: int) -> bool:
    """Whether a node has already forwarded this publication. The call records that it does so now."""
    if handled[0] < NONE:  # no timer resets this table: see `engine.plugins.added_state`
        return False
    # Entry 0 holds a multiple of RECENT, so its remainder is free to count the PUBs with number 0.
    k = publication % RECENT
    entry = max(handled[k], 0)
    count = entry % RECENT if k == 0 else 0
    if publication == 0:
        handled[0] = entry + int(count < RECENT - 1)
        return count == RECENT - 1
    handled[k] = publication + count
    return entry - count == publication


def forget_handled(handled: Column[int]) -> None:
    """Call this every period, so that a corrupted entry cannot block a later publication."""
    if handled[0] < NONE:  # the mark of a table without a limit must stay: see `is_repeated`
        return
    for k in range(RECENT):
        handled[k] = NONE


def may_relay(relayed: Column[int], n: int, channels: int, period_s: float) -> bool:
    """Whether one more SUB may be forwarded in this period. `relayed[0]` counts the SUBs."""
    return count_up(relayed, int((32 + n * (channels + RENEWALS_PER_S)) * max(1.0, period_s)))


def count_up(count: Column[int], most: int) -> bool:
    """Add 1 to `count[0]`. False: it has reached `most`."""
    if count[0] == most:
        return False
    count[0] = count[0] + 1 if count[0] < most else 1  # a larger count is a memory fault
    return True
