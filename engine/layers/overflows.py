"""Decides when an overwritten publication number counts as an overflow (`engine.core.declare.Overflows`).

A memory of publications replaces its entries all the time, and that does no harm after the last copy has arrived. So a
node counts a publication that arrives too late for its memory: after the node has overwritten an entry that had not
expired, and that had the same number or a higher number. The node cannot tell whether it has seen such a publication.

A layer that calls `note_replaced` declares these fields. `note_collision` needs only the first:

    memory_overflows: Annotated[Column[int], FORGOTTEN]
    memory_horizon: Annotated[Column[int], HORIZON]

These fields are statistics, and no rule's decision depends on them. A memory fault writes random numbers of 31 bits. They
are not live entries, and are recognised by their distance from the numbers in use.
"""

from typing import Any

from engine.core.declare import LARGEST, Input, Overflows

AHEAD, BEHIND = 1 << 12, 1 << 17  # how far a real entry can be from the number that replaces it
FORGOTTEN = Overflows("nodes may have forwarded or delivered a publication again", parameter="memory")
HORIZON = Input("highest number that was overwritten before it expired", 0, LARGEST)


def is_real(old: int, new: int) -> bool:
    """Whether the stored publication number `old` is close enough to the current number `new` to be genuine.

    Memory corruption writes random 31-bit numbers, which are almost always far from the numbers in use.
    """
    return old > 0 and -AHEAD < new - old < BEHIND


def note_replaced(table: Any, v: int, old: int, new: int, is_live: bool) -> None:
    """Update v's overflow statistics when publication `new` overwrites `old` in its table for duplicate detection.

    `is_live` says that `old` had not expired. `memory_horizon` is the highest number that was overwritten that early. A
    publication at or below it counts as an overflow, because v cannot tell whether it is a duplicate.
    """
    # Numbers that are BEHIND or more below the horizon are not compared with it, because a fault may have written it.
    horizon, is_lost = table.memory_horizon[v], is_live and is_real(old, new)
    if new > 0 and (0 <= horizon - new < BEHIND or (is_lost and old > new)):
        table.memory_overflows[v] += 1
    if is_lost and old < new and not 0 <= horizon - old < BEHIND:
        table.memory_horizon[v] = old


def note_collision(table: Any, v: int, old: int, new: int, size: int) -> None:
    """Count an overflow if publication `new` overwrites a later publication `old`, in a memory indexed modulo `size`."""
    # A stored number that is implausibly far ahead, or does not belong at this index, stems from a memory fault.
    if 0 < new < old < new + AHEAD * size and (old - new) % size == 0:
        table.memory_overflows[v] += 1
