"""Explains in plain words why a subscriber missed a publication.

Each function in `RULES` looks for one cause in the evidence from the replays, and returns None if it does not find that
cause. The first result is the answer. So an explanation always states facts of this run: messages from the trace, entries
of tables, and the true state at that time.
"""

from collections.abc import Callable
from dataclasses import replace

from engine.core.declare import NONE
from engine.layers.fallback_flood import Flood
from engine.run.delivery_states import DeliveryState
from engine.run.why import off_ring, on_ring, rendezvous
from engine.run.why.case import Case, Reason, addressee, how_lost, lost
from engine.run.why.departures import Departure
from engine.run.why.node_names import capitalised
from engine.run.why.story import PASSED_ON, Hop

Rule = Callable[[Case, int], Reason | None]
NOTHING_CAME = ("not-reached", "not-sent")
"""The kinds of explanation without a cause, for a subscriber at which no message arrived."""


def reason(case: Case, v: int) -> Reason:
    """Return the first explanation that applies to why subscriber v does not have the publication."""
    for rule in RULES:
        explanation = rule(case, v)
        if explanation is not None:
            break
    else:
        explanation = _cause_unknown(case, v)
    return replace(explanation, title=capitalised(explanation.title), text=capitalised(explanation.text))


def _cause_unknown(case: Case, v: int) -> Reason:
    """Describe the miss when no cause was found, and mention a lost message that may have been for v."""
    name, hops = case.names[v], case.story.hops
    # The types in `only_for` serve a single subscriber, so their loss is not offered as a possible cause.
    lost_hops = [hop for hop in hops if hop.lost and type(hop.message) not in case.only_for]
    text = f"A message was lost, perhaps one for others: {how_lost(case, lost_hops[0])}" if lost_hops else ""
    arrived_hops = [hop for hop in hops if hop.to == v and hop.end is not None and not hop.lost]
    if arrived_hops and all(addressee(case, hop) not in (v, NONE) for hop in arrived_hops):
        text = f"All messages that came there were for others. {text}".strip()
        return Reason("passed-through", f"No copy for {name} came.", text)
    if arrived_hops:
        return Reason("relayed", f"{name} only passed it on.", text)
    if any(hop.to == v for hop in hops):
        return Reason("not-reached", f"It did not reach {name}.", text)
    return Reason("not-sent", f"Nobody sent it to {name}.", text)


def left(case: Case, v: int) -> Reason | None:
    """Explain the miss if v failed or unsubscribed while the publication was in transit, and had not missed it before."""
    departures_by_kind = (("off", case.left.off), ("unsubscribed", case.left.unsubscribed))
    departures = [(kind, by_node[v]) for kind, by_node in departures_by_kind if v in by_node]
    if not departures:
        return None
    kind, departure = min(departures, key=lambda way: way[1].t)
    # If a copy arrived or was lost before v left, leaving is not the cause.
    hops_towards_v = _heard(case, v) | ({case.rescued[v]} if v in case.rescued else set())
    if any((case.story.hops[k].end or 0.0) <= departure.t for k in hops_towards_v):
        return None
    action = _went_off(case, departure) if kind == "off" else "unsubscribed"
    return Reason(kind, f"{case.names[v]} {action}.", _when(departure))


def holder_went_off(case: Case, v: int) -> Reason | None:
    """Explain the miss if the copy for v waited in the queue or store of a node that failed."""
    departure = case.left.holder.get(v)
    if departure is None:
        return None
    did = _went_off(case, departure)
    title = f"{case.names[departure.node]} {did} while it held the copy for {case.names[v]}."
    text = f"The copy waited there for a route. {_when(departure)}"
    return Reason("holder-off", title, text, (departure.node,))


def _went_off(case: Case, departure: Departure) -> str:
    """Return "was removed" or "was switched off", whichever describes this departure."""
    return "was removed" if departure.node in case.left.removed_at(departure.t).nodes else "was switched off"


def _when(departure: Departure) -> str:
    """Return a sentence that says how long after the publication a node failed or unsubscribed."""
    return f"That was {departure.after_s:.1f} s after the publication."


def not_delivered(case: Case, v: int) -> Reason | None:
    """Explain the miss if v received the publication but did not pass it to its application."""
    hop = min(_heard(case, v), default=NONE)
    if hop == NONE:
        return None
    name, sender = case.names[v], case.names[case.story.hops[hop].node]
    look = case.looks.get((case.story.hops[hop].seq, v))
    if look is not None and look.wants is False:
        text = f"The message from {sender} came, but {name} did not know that it subscribes."
        return Reason("forgotten", f"{name} had lost its subscription.", text, hop=hop)
    text = f"The message from {sender} arrived, but the protocol did not pass it to the application."
    return Reason("not-delivered", f"{name} received it but did not deliver it.", text, hop=hop)


def _heard(case: Case, v: int) -> set[int]:
    """Return the indices of the hops that brought v the publication, except hops that v only relays to another node."""
    return {
        k
        for k, hop in enumerate(case.story.hops)
        if hop.to == v and hop.end is not None and not hop.lost and not _is_for_others(case, hop)
    }


def _is_for_others(case: Case, hop: Hop) -> bool:
    """Return whether a hop's message is addressed to another node, or is a routed message that the receiver forwarded."""
    if addressee(case, hop) not in (hop.to, NONE):
        return True
    return hop.outcome == PASSED_ON and hop.is_routed


def was_lost(case: Case, v: int) -> Reason | None:
    """Explain the miss by a lost message, if v got the publication in the replay that delivered the lost messages."""
    if v not in case.rescued:
        return None
    return lost(case, v, case.rescued[v])


def on_its_way(case: Case, v: int) -> Reason | None:
    """Explain a pending delivery whose publication is still in transit."""
    if case.waiting.get(v) is not DeliveryState.ON_ITS_WAY:
        return None
    text = "Messages are still on their way." if case.story.under_way() else "A node may still send it on."
    delayed = [hop for hop in case.story.hops if hop.due is not None]
    if hop := min(delayed, key=lambda hop: hop.to != v, default=None):
        ends = f"from {case.names[hop.node]} to {case.names[hop.to]}"
        text = f"The command delay-message holds back the message {ends} until {hop.due:g} s."
    return Reason("on-its-way", f"It has not reached {case.names[v]} yet.", text)


def kept(case: Case, v: int) -> Reason | None:
    """Explain a pending delivery whose publication a node has stored for later."""
    if case.waiting.get(v) is not DeliveryState.KEPT:
        return None
    name = case.names[v]
    if case.is_buffered:
        text = f"Nodes keep it in their buffers, and send it again if they learn that {name} lacks it."
        if (cause := _silent_neighbours(case, v)) is not None:
            return replace(cause, kind="kept", text=f"{cause.text} {text}".strip())
        return Reason("kept", f"It has not reached {name}.", text)
    return Reason("kept", f"It is kept for {name}.", f"A node stores it until there is a route to {name}.")


def _silent_neighbours(case: Case, v: int) -> Reason | None:
    """Explain the miss if a neighbour of v had the publication but sent nothing, or if the messages to v were lost."""
    hops = case.story.hops
    # If any message was sent to v, the neighbours were not silent, and only a loss can be the cause.
    if case.network is None or any(hop.to == v for hop in hops):
        return lost_to_it(case, v)
    # `a + b - v` is the other end of a link of v.
    neighbours = {a + b - v for a, b in case.network.links if v in (a, b)}
    holders = {case.publisher} | {hop.to for hop in hops if hop.end is not None and not hop.lost}
    silent_neighbours = sorted(neighbours & holders - {hop.node for hop in hops})
    if not silent_neighbours:
        return None
    text = f"Its neighbour {case.names[silent_neighbours[0]]} received it, but has not forwarded it."
    return Reason("suppressed", f"Nobody sent it to {case.names[v]}.", text, (silent_neighbours[0],))


def suppressed(case: Case, v: int) -> Reason | None:
    """Explain the miss if a neighbour had the publication in its buffer but never forwarded it."""
    return _silent_neighbours(case, v) if case.is_buffered else None


def cut_short(case: Case, v: int) -> Reason | None:
    """Return a placeholder explanation for subscriber v if the replay hit its event limit, and None otherwise.

    The explanations that are tried after this one need all hops of the publication.
    """
    if not case.is_cut_short:
        return None
    return Reason(
        "cut-short", f"{case.names[v]} missed it.", "The replay that would find the reason takes too long."
    )


def flooded(case: Case, v: int) -> Reason | None:
    """Explain the miss if a node gave up routing and flooded the publication, so that tree and tables are not the cause."""
    first = next((hop.node for hop in case.story.hops if isinstance(hop.message, Flood)), NONE)
    if first == NONE:
        return None
    text = f"{case.names[first]} flooded it, but no copy got that far."
    return lost_to_it(case, v) or Reason("flooded", f"The flood missed {case.names[v]}.", text, (first,))


def circle(case: Case, v: int) -> Reason | None:
    """Explain the miss if the parent pointers above v formed a loop, so that its subtree had no root."""
    return _cut_off(case, v, case.publisher, "circle", f"{case.names[v]} was cut off.")


def publisher_circle(case: Case, v: int) -> Reason | None:
    """Explain the miss if the parent pointers above the publisher formed a loop."""
    title = f"The publisher, {case.names[case.publisher]}, was cut off."
    return _cut_off(case, case.publisher, v, "publisher-circle", title)


def _cut_off(case: Case, v: int, other: int, kind: str, title: str) -> Reason | None:
    """Return an explanation of this kind and title if v's parent pointers lead into a loop that `other` does not share."""
    path = _path_to_root(case, v)
    if not path or case.parents is None or case.parents[path[-1]] == NONE:
        return None
    # The path ends at a node whose parent is already on the path. The loop begins at that parent.
    loop = path[path.index(case.parents[path[-1]]) :]
    if set(_path_to_root(case, other)) & set(loop):
        return None  # both are below the same circle
    names = [case.names[w] for w in loop]
    if len(loop) == 2:
        text = f"{names[0]} and {names[1]} each took the other as the next hop to the root."
    else:
        text = f"The route to the root formed a loop: {', '.join(names)}."
    return Reason(kind, title, text, tuple(loop))


def apart(case: Case, v: int) -> Reason | None:
    """Explain the miss if v and the publisher were in trees with different roots."""
    roots = [path[-1] for path in (_path_to_root(case, v), _path_to_root(case, case.publisher)) if path]
    if case.parents is None or len(roots) < 2 or roots[0] == roots[1]:
        return None
    # A path that ends at a node with a parent has run into a loop, and has no root.
    if any(case.parents[root] != NONE for root in roots):
        return None
    name, (root, publisher_root) = case.names[v], (case.names[w] for w in roots)
    text = f"Its tree ended at {root}, that of {case.names[case.publisher]} at {publisher_root}."
    return Reason("apart", f"{name} was in another tree.", text, tuple(roots))


def _path_to_root(case: Case, v: int) -> list[int]:
    """Return v and its ancestors, up to the root or until the parent pointers repeat a node. Without a tree, return []."""
    path: list[int] = []
    while case.parents is not None and v != NONE and v not in path:
        path.append(v)
        v = case.parents[v]
    return path


# --- over the tree


def not_passed_on(case: Case, v: int) -> Reason | None:
    """Explain why subscriber v missed the publication, by the last node on the tree path to v that had the publication.

    Either that node's message to the next node was lost, or it sent none. Return None unless the protocol routes over a
    tree, without ring positions, and the tree connects the publisher and v.
    """
    if case.parents is None or case.next_column is not None:
        return None
    up, down = _path_to_root(case, case.publisher), _path_to_root(case, v)
    common_ancestor = next((w for w in up if w in down), NONE)
    if common_ancestor == NONE:
        return None
    # The tree path leads up from the publisher to the common ancestor, and down to v.
    path = up[: up.index(common_ancestor) + 1] + down[: down.index(common_ancestor)][::-1]
    holders = {case.publisher} | {hop.to for hop in case.story.hops if hop.end is not None and not hop.lost}
    last_holder_index = max(k for k, w in enumerate(path) if w in holders)
    if last_holder_index + 1 == len(path):
        return None
    node, to = path[last_holder_index], path[last_holder_index + 1]
    hops = [k for k, hop in enumerate(case.story.hops) if (hop.node, hop.to) == (node, to)]
    if hops:
        return lost(case, v, hops[-1])
    text = f"{case.names[node]} did not send it to {case.names[to]}, the next hop towards {case.names[v]}."
    # Look for the entries for the next hop in the latest snapshot of the node's routing table.
    snapshots = [snapshot for snapshot in case.looks.values() if snapshot.node == node]
    entries = [
        (snapshot, key)
        for snapshot in snapshots[-1:]
        for key, entry in snapshot.entries.items()
        if entry.place == to
    ]
    if snapshots and not entries:
        text += f" Its table had no entry for {case.names[to]}."
    # Each item is a pair (snapshot, key), and a snapshot's `wrong` has the keys of its wrong entries.
    elif len(entries) == 1 and entries[0][1] in entries[0][0].wrong:
        text += f" Its entry for {case.names[to]} was wrong."
    title = f"It did not get beyond {case.names[node]}."
    return Reason("not-passed-on", title, text, (node, to), entry=entries[0] if len(entries) == 1 else None)


def no_route(case: Case, v: int) -> Reason | None:
    """Explain the miss if the protocol reports the subscribers that it has routes to, and v is not among them."""
    if case.routed is None or v in case.routed:
        return None
    return Reason("no-route", f"No node had a route to {case.names[v]}.", "")


def lost_to_it(case: Case, v: int) -> Reason | None:
    """Explain the miss if a message that was sent directly to v was lost."""
    hops = [
        k
        for k, hop in enumerate(case.story.hops)
        if hop.to == v and hop.lost and not _is_for_others(case, hop)
    ]
    return lost(case, v, hops[0]) if hops else None


def addressed_to_it(case: Case, v: int) -> Reason | None:
    """Explain the miss if the last message addressed to v was lost, or ended at another node."""
    hops = [k for k, hop in enumerate(case.story.hops) if addressee(case, hop) == v]
    if not hops:
        return None
    hop = case.story.hops[hops[-1]]
    if hop.lost:
        return lost(case, v, hops[-1])
    if hop.end is None or hop.to == v:
        return None
    node = case.names[hop.to]
    text = f"The message for {case.names[v]} came there, but {node} did not send it on."
    return Reason("stuck", f"It did not get beyond {node}.", text, (hop.to,), hops[-1])


RULES: tuple[Rule, ...] = (
    on_its_way,
    kept,
    left,
    was_lost,
    not_delivered,
    holder_went_off,
    cut_short,
    flooded,
    circle,
    apart,
    on_ring.old_number,
    on_ring.next_subscriber,
    not_passed_on,
    lost_to_it,
    suppressed,
    addressed_to_it,
    no_route,
    off_ring.no_position,
    publisher_circle,
    rendezvous.unroutable,
    rendezvous.no_record,
)
