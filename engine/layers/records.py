"""Stores a node's own subscriptions, and its records of the subscriptions of other nodes.

A layer that uses them declares these fields, and any others of a record, over `records`:

    owned: Annotated[Column[int], Input("own subscriptions", 0, MOST)]              how many there are
    own: Annotated[Table[int], "records", Input("own filter", 0, MOST)]
    held: Annotated[Column[int], Int("records", 0, MOST)]                           the last one in use ends here
    who: Annotated[Table[int], "records", NodeId("subscriber")]                     NONE: the record is free
    filter: Annotated[Table[int], "records", Int("filter", 0, MOST)]
    heard: Annotated[Table[float], "records", Seconds("renewed")]
    full: Annotated[Column[int], TooSmall(parameter="records")]
    served: Annotated[Table[int], "remembered", Int("publication", NONE, LARGEST, NONE)]
    newest: Annotated[Column[int], Int("index of the latest", 0, MOST)]

All functions take the layer's state, such as `st.broker`, as `table`. Own subscriptions are inputs: no memory fault takes
them away. `RECORDS` makes room for all subscriptions of the network, so that a record is missing only after a fault.
"""

from collections.abc import Callable
from typing import Any

from engine.core.declare import NONE, Param, Role, Voids
from engine.core.demand import Size
from engine.core.promises import Promise
from engine.core.search import where
from engine.layers.by_content import MOST, first_match, matches

LARGEST = (1 << 31) - 1  # publication number
CROSSINGS = 4  # of the network, by which one copy of a publication may lag behind another in an overlay

LEASES = 0  # the index of "leases" among the choices of `renewal`
RENEWAL = Param(
    "renewal",
    "leases",
    "Renewal",
    "Whether subscriptions are renewed periodically. Without renewal, a subscription is lost if it "
    "is made before the lower layers are stable.",
    choices=(
        ("leases", "nodes forget what is not renewed"),
        ("never", "sent once, as in the paper"),
    ),
    voids=(
        Voids("never", tuple(Promise), "A subscription is sent once, so a node that lacks it never gets it."),
    ),
)
RECORDS = Param(
    "records",
    0,
    "Room for subscriptions",
    "The maximum number of simultaneous subscriptions in the network. 0: the number in the scenario, plus a margin.",
    0,
    MOST,
    role=Role.RECORDS,
)
REMEMBERED = Param(
    "remembered",
    30,
    "Remembered publications",
    "How many publications a node remembers in order to deliver each only once. By default it grows with the scenario.",
    1,
    1000,
    size=Size(lambda demand: demand.publications_within(CROSSINGS * demand.crossing_s)),
)


def find_own(table: Any, v: int, f: int) -> int:
    """Return the index of filter f among v's own subscriptions, or NONE."""
    for k in where(table.own[v], f, 0, table.owned[v]):
        return k
    return NONE


def add_own(table: Any, v: int, f: int) -> None:
    """Add filter f to v's own subscriptions, or mark the table as full."""
    if find_own(table, v, f) != NONE:
        return
    if table.owned[v] < len(table.own[v]):
        table.own[v][table.owned[v]] = f
        table.owned[v] += 1
    else:
        table.full[v] = 1


def remove_own(table: Any, v: int, f: int) -> None:
    """Remove filter f from v's own subscriptions."""
    k = find_own(table, v, f)
    if k != NONE:
        table.owned[v] -= 1
        table.own[v][k] = table.own[v][table.owned[v]]


def is_wanted(st: Any, table: Any, v: int, event: int) -> bool:
    """Whether one of v's own subscriptions matches the event."""
    return first_match(st, table.own[v], 0, table.owned[v], event) != NONE


def is_first(table: Any, v: int, publication: int) -> bool:
    """Return whether v sees a publication for the first time. If so, its number replaces the oldest remembered number.

    These entries never expire. A protocol that must recover from memory faults calls `duplicates.is_new`.
    """
    served = table.served[v]
    for k in range(len(served)):
        if served[k] == publication:
            return False
    k = (table.newest[v] + 1) % len(served)
    served[k], table.newest[v] = publication, k
    return True


def end_of_records(table: Any, v: int) -> int:
    """Return the index after v's last record in use."""
    held: int = table.held[v]
    return min(held, len(table.who[v]))


def find_record(table: Any, v: int, who: int, f: int) -> int:
    """Return the index of v's record of subscriber `who` and filter f, or NONE."""
    end = end_of_records(table, v)
    # Only the subscriber's first record is taken from this loop. From there on, the inner loop searches by filter.
    for k in where(table.who[v], who, 0, end):
        if table.filter[v][k] == f:
            return k
        for later in where(table.filter[v], f, k, end):  # this subscriber may have many filters
            if table.who[v][later] == who:
                return later
        break
    return NONE


def free_record(table: Any, v: int) -> int:
    """Return the index of v's first free record, or the index after the last record in use."""
    for k in where(table.who[v], NONE, 0, end_of_records(table, v)):
        return k
    return end_of_records(table, v)


def write_record(table: Any, v: int, who: int, f: int, now: float) -> int:
    """Renew or create v's record of subscriber `who` and filter f. Return its index, or NONE if the table is full."""
    k = find_record(table, v, who, f)
    if k == NONE:
        k = free_record(table, v)
        if k == len(table.who[v]):
            table.full[v] = 1
            return NONE
        table.held[v] = max(end_of_records(table, v), k + 1)
    table.who[v][k], table.filter[v][k], table.heard[v][k] = who, f, now
    return k


def remove_record(table: Any, v: int, k: int) -> None:
    """Delete v's k-th record, and drop free records from the end of the table."""
    table.who[v][k] = NONE
    end = end_of_records(table, v)
    while end > 0 and table.who[v][end - 1] == NONE:
        end -= 1
    table.held[v] = end


def remove_old_records(table: Any, v: int, now: float, forget_s: float) -> None:
    """Delete the records that were not renewed for `forget_s`, and those that a fault has dated in the future."""
    for k in range(end_of_records(table, v) - 1, -1, -1):
        if table.who[v][k] != NONE and not now - forget_s <= table.heard[v][k] <= now:
            remove_record(table, v, k)


# --- the inspector


def in_use(table: Any, v: int) -> list[int]:
    """Return the indices of node v's records that are in use."""
    return [k for k in range(end_of_records(table, v)) if table.who[v][k] != NONE]


def record_facts(table: Any, v: int, why_kept: str) -> list[tuple[str, str, str]]:
    """Return the inspector's rows with the numbers of v's own subscriptions and of the records that it keeps."""
    return [
        ("Own subscriptions", str(table.owned[v]), ""),
        ("Subscriptions kept", str(len(in_use(table, v))), why_kept),
    ]


def record_table(
    st: Any,
    table: Any,
    v: int,
    event: int,
    columns: list[tuple[str, str]],
    cells: Callable[[int], tuple[Any, ...]],
) -> dict[str, Any]:
    """Return the inspector's table of node v's records, with those that match the event first.

    `columns` follow subscriber and filter. `cells` fills them for a record, beginning with the node that it leads to.
    """
    ordered = sorted(in_use(table, v), key=lambda k: not matches(st, table.filter[v][k], event))
    return {
        "title": "Subscriptions kept",
        "columns": [("subscriber", "node"), ("filter", "filter"), *columns],
        "rows": [(k, cells(k)[0], (table.who[v][k], table.filter[v][k], *cells(k))) for k in ordered],
        "note": "Filters that match it come first.",
    }
