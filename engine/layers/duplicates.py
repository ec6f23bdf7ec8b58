"""Detects duplicates: a node remembers the number of each publication, but only for `remember_s`.

A number that never expired could stem from a memory fault, and would suppress a publication that is made much later. Each
entry therefore has a `Stopwatch`, which rules read when the number comes up. Expiry needs no timer and sends no message.

A layer that uses `is_new` declares these fields, and adds `records.REMEMBERED` and REMEMBER_S to its parameters:

    served: Annotated[Table[int], "remembered", Int("publication", NONE, LARGEST, NONE)]
    newest: Annotated[Column[int], Int("index of the latest", 0, MOST)]
    served_at: Annotated[Table[float], "remembered", SINCE]
    memory_overflows: Annotated[Column[int], SERVED_AGAIN]
    memory_horizon: Annotated[Column[int], overflows.HORIZON]
"""

from math import ceil
from typing import Any

from engine.core.declare import NONE, Net, Overflows, Param, Stopwatch
from engine.core.demand import Size
from engine.layers.overflows import note_replaced
from engine.layers.records import CROSSINGS, is_first

SINCE = Stopwatch("remembered since")
SERVED_AGAIN = Overflows("nodes may have delivered a publication again", parameter="remembered")


def remember_for(default_s: float, crossings: int) -> Param:
    """Return the parameter `remember_s` for a protocol whose copies cross the network up to `crossings` times.

    The default must be shorter than the protocol's `settle_s`.
    """
    return Param(
        "remember_s",
        default_s,
        "Remember for",
        "How long a node remembers a publication. It treats a later copy as a new publication. "
        "By default this time grows with the size of the network and the delays of the scenario.",
        0.5,
        1_000_000.0,
        "s",
        size=Size(
            lambda demand: ceil(crossings * demand.latest_copy_s),
            "nodes treat late copies as new publications",
        ),
    )


REMEMBER_S = remember_for(30.0, CROSSINGS)


def is_new(st: Any, net: Net, table: Any, v: int, publication: int) -> bool:
    """Record a publication at node v, and return whether v did not remember it. `table` is the state of the layer.

    An entry older than `remember_s` counts as forgotten. A new entry overwrites the oldest entry of the ring buffer.
    """
    served, served_at = table.served[v], table.served_at[v]
    for k in range(len(served)):
        if served[k] == publication and net.now() - served_at[k] > st.par.remember_s:
            served[k] = NONE
    # `is_first` overwrites the oldest entry, so its number is saved first for the overflow statistics.
    oldest = (table.newest[v] + 1) % len(served)
    replaced = served[oldest]
    if not is_first(table, v, publication):
        return False
    note_replaced(table, v, replaced, publication, net.now() - served_at[oldest] <= st.par.remember_s)
    served_at[oldest] = net.now()
    return True
