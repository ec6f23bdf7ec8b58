"""In subscription forwarding (SF), a subscription is sent once over every link of the tree, and events follow it back.

Source: Castelli, Costa, Picco: Modeling the Communication Costs of Content-based Routing (DEBS 2007), the SF of
SPINE §4.1.1. Stabilises: no. Deviation: SPINE computes the tree in advance; here it is the spanning tree, and
subscriptions wait until the tree is first complete.

  SUB, UNSUB   over every link of the tree, away from the subscriber.
  PUB          over every link behind which a filter matches (engine.layers.filters).

With `covering` a filter goes over a link once in each direction, however many nodes want it: a node subscribes at its
neighbours in its own name for all subscribers behind it. Nor does a filter go where another filter covers it, as weather/#
covers weather/+; it is sent when the covering filter ends.

Weakness, kept on purpose: no subscription is sent twice. After a lost SUB or a change of the tree, the tables stay wrong.
`brokers` fixes that with leases.
"""

from typing import Any

from engine.core.declare import NONE, Judge, Layer, Net, Param, ProtocolSpec
from engine.core.profile import Family, Profile
from engine.core.promises import Assumption, Promise, Promises
from engine.layers import by_content, filters, on_tree
from engine.layers.by_content import Publish, Subscribe, Unsubscribe, covers
from engine.layers.filters import Filters, FiltersState, Pub, Sub, Unsub, count_wrong, keep
from engine.layers.neighbourhood import slots
from engine.layers.records import (
    RECORDS,
    add_own,
    end_of_records,
    find_record,
    remove_own,
    remove_record,
)
from engine.layers.spanning_tree import is_tree
from engine.layers.storm_limits import RECENT_PARAM
from engine.layers.truth import Truth


def on_subscribe(st: FiltersState, net: Net, v: int, j: int, m: Subscribe) -> None:
    """Store v's subscription, and send it over the tree unless v is still waiting for the first complete tree."""
    add_own(st.filters, v, m.filter)
    if st.filters.waits[v] == 0:
        spread(st, net, v, NONE, Sub(v, m.filter))


def on_unsubscribe(st: FiltersState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    remove_own(st.filters, v, m.filter)
    if st.filters.waits[v] == 0:
        withdraw(st, net, v, NONE, Unsub(v, m.filter))


def on_sub(st: FiltersState, net: Net, v: int, j: int, m: Sub) -> None:
    """Store and forward a new subscription from a tree neighbour."""
    if m.who == v or not is_tree(st, v, j) or find_record(st.filters, v, m.who, m.filter) != NONE:
        return
    if keep(st, v, j, m.who, m.filter, net.now()):
        if st.par.covering == 1:
            remove_covered(st, v, m.who, m.filter)
        spread(st, net, v, j, m)


def on_unsub(st: FiltersState, net: Net, v: int, j: int, m: Unsub) -> None:
    """Delete a record and forward the UNSUB, if it comes over the same link as the subscription did."""
    k = find_record(st.filters, v, m.who, m.filter)
    if k != NONE and st.filters.towards[v][k] == j:
        remove_record(st.filters, v, k)
        withdraw(st, net, v, j, m)


def spread(st: FiltersState, net: Net, v: int, back: int, m: Sub) -> None:
    """Send a SUB over every tree link except slot `back`. With covering, skip links that carry a covering filter."""
    for j in slots(st, v):
        if j != back and is_tree(st, v, j):
            if st.par.covering == 0:
                net.unicast(v, j, m)
            elif count_wanted(st, v, j, m.filter) <= 1 and not is_covered(st, v, j, m.filter):
                # No other subscription has taken this filter, or a wider one, over the link. v subscribes in its own name.
                net.unicast(v, j, Sub(v, m.filter))


def withdraw(st: FiltersState, net: Net, v: int, back: int, m: Unsub) -> None:
    """Send an UNSUB over the links that its SUB took. With covering, first subscribe to the filters that it has covered."""
    for j in slots(st, v):
        if j != back and is_tree(st, v, j):
            if st.par.covering == 0:
                net.unicast(v, j, m)
            elif count_wanted(st, v, j, m.filter) == 0 and not is_covered(st, v, j, m.filter):
                # Nobody needs this filter from slot j any more. Narrower filters that it has hidden may still be needed.
                for f in range(len(st.content.filter_keys)):
                    hidden = comes_before(st, m.filter, f) and count_wanted(st, v, j, f) > 0
                    if hidden and not is_covered(st, v, j, f):
                        net.unicast(v, j, Sub(v, f))
                net.unicast(v, j, Unsub(v, m.filter))


# --- covering


def comes_before(st: FiltersState, f: int, other: int) -> bool:
    """Whether filter f covers the filter `other` and replaces it. Of two equivalent filters, the smaller number wins."""
    return covers(st, f, other) and (f < other or not covers(st, other, f))


def wanted(st: FiltersState, v: int, j: int, k: int) -> int:
    """Return the k-th filter for which v needs events from slot j, counting v's own filters first and then its records.

    The result is NONE for a free record, and for a record of a subscriber behind slot j itself.
    """
    table = st.filters
    if k < table.owned[v]:
        own: int = table.own[v][k]
        return own
    k -= table.owned[v]
    if table.who[v][k] == NONE or table.towards[v][k] == j:
        return NONE
    other: int = table.filter[v][k]
    return other


def count_wanted(st: FiltersState, v: int, j: int, f: int) -> int:
    """Count the subscriptions for which v needs the events of filter f from slot j."""
    count = 0
    for k in range(st.filters.owned[v] + end_of_records(st.filters, v)):
        count += wanted(st, v, j, k) == f
    return count


def is_covered(st: FiltersState, v: int, j: int, f: int) -> bool:
    """Whether v needs events from slot j for another filter that covers f."""
    for k in range(st.filters.owned[v] + end_of_records(st.filters, v)):
        if comes_before(st, wanted(st, v, j, k), f):
            return True
    return False


def remove_covered(st: FiltersState, v: int, who: int, f: int) -> None:
    """Delete the records of neighbour `who` that its new filter f covers, because it sends no UNSUB for them."""
    table = st.filters
    for k in range(end_of_records(table, v) - 1, -1, -1):
        if table.who[v][k] == who and comes_before(st, f, table.filter[v][k]):
            remove_record(table, v, k)


def judge(st: FiltersState, truth: Truth, wrong: Any) -> None:
    count_wrong(st, truth, wrong, st.par.covering)


FORWARDED_FILTERS = Layer(
    name="filters",
    key="filters",
    title="Filters",
    step="Update the filters",
    summary="Every node knows behind which link of the tree a filter is wanted.",
    state=Filters,
    every={},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: filters.on_publish,
        Sub: on_sub,
        Unsub: on_unsub,
        Pub: filters.on_pub_once,
    },
    messages=(
        filters.MESSAGE,
        filters.SUB,
        filters.UNSUB,
    ),
    judge=Judge(everywhere=judge, cached=True, by_filter=True),
    facts=filters.facts,
    table=filters.table,
    waits_for_tree="waits",
    params=(
        Param(
            "covering",
            0,
            "Covering",
            "1: a filter does not go over a link where an equal or a wider one went.",
            0,
            1,
        ),
        RECORDS,
        RECENT_PARAM,
    ),
)


FIXED_TREE = (
    "Subscriptions do not follow changes of the tree. SPINE §4.1.1 computes the tree in advance, and Ringcast "
    "leaves out the reconfiguration that SPINE §3.3 mentions."
)
SENT_ONCE = (
    "Ringcast sends a subscription only once, so a node that lacks it never gets it. The SPINE paper does not say "
    "whether SF sends subscriptions again."
)
WEAKNESSES = {
    Promise.LINK_FAILS: FIXED_TREE,
    Promise.ONE_WAY: FIXED_TREE,
    Promise.NODE_FAILS: FIXED_TREE,
    Promise.REBOOT: SENT_ONCE,
    Promise.JOIN: SENT_ONCE,
    Promise.PARTITION: FIXED_TREE,
    Promise.MERGE: SENT_ONCE,
    Promise.CLIENT_MOVES: FIXED_TREE,
    Promise.CORRUPTION: SENT_ONCE,
}

SF = ProtocolSpec(
    name="sf",
    title="Subscription forwarding (SF)",
    summary="A subscription is sent once over every link of the tree; events follow it back.",
    source="Castelli, Costa, Picco: Modeling the Communication Costs of Content-based Routing (DEBS 2007)",
    layers=(*on_tree.LAYERS, FORWARDED_FILTERS),
    params=(on_tree.ROOT,),
    requests=by_content.REQUESTS,
    stabilises=False,
    promises=Promises(
        WEAKNESSES,
        settle_s=25.0,
        deliver_s=1.0,
        assumptions={
            Assumption.FIFO: "SUB and UNSUB have no sequence numbers and are sent once, so an UNSUB that arrives "
            "after a later SUB ends the new subscription. This follows from Ringcast's reconstruction; the SPINE "
            "paper does not discuss the order of messages."
        },
        subscribe_s=1.0,
        reconstructed=tuple(WEAKNESSES),
    ),
    profile=Profile(
        full_name="Subscription forwarding (SF)",
        family=Family.MESH,
        how="A subscription is sent once over every link of a spanning tree. Each node notes the "
        "link that it came from, and passes publications over the links where a filter "
        "matches. Nothing is ever sent again, so there is no control overhead for "
        "subscriptions, and no repair.",
        assumes=(
            on_tree.ASSUMES_ROOT,
            "Nodes are told when the tree is first complete. After that it does not change, and no SUB gets lost.",
        ),
    ),
)
