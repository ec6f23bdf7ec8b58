"""Explains a missed delivery in protocols that first route a publication to the node that is responsible for its key.

This search for subscribers uses messages with a field `key`. The node at its end notifies the subscribers in its table.
"""

from engine.core.declare import NONE
from engine.run.why.case import Case, Reason
from engine.run.why.table_watch import Look


def unroutable(case: Case, v: int) -> Reason | None:
    """Explain why subscriber v missed the publication, if a node found no route for a message that v depended on.

    That is either the only search message, which travels to the node that lists the subscribers, or a notification of v.
    """
    if not case.has_keys:
        return None
    searches = [unsent for unsent in case.unroutable if _is_search(unsent.message)]
    # A failed search is to blame only if nothing but searches was sent, none reached its end, and no message was lost.
    is_only_search = len(searches) == 1 and all(_is_search(hop.message) for hop in case.story.hops)
    is_only_search &= not _ends(case) and not any(hop.lost for hop in case.story.hops)
    for unsent in case.unroutable:
        look = case.looks.get((unsent.event, unsent.node))
        is_for_v = v in unsent.targets and look is not None and unsent.to in _next_hops(look, v)
        if (is_only_search or is_for_v) and 0 <= unsent.to < len(case.names):
            node, to = case.names[unsent.node], case.names[unsent.to]
            problem = "was off" if unsent.is_off else "could not be reached"
            if unsent.is_removed:
                problem = "had been removed"
            text = f"{node} tried to send it to {to}, which {problem}."
            return Reason("unroutable", f"It did not get beyond {node}.", text, (unsent.node, unsent.to))
    return None


def no_record(case: Case, v: int) -> Reason | None:
    """Explain the miss if the only search ended at a node that had no subscription of v."""
    search_ends, hops = _ends(case) if case.has_keys else [], case.story.hops
    if len(search_ends) != 1 or _next_hops(search_ends[0], v):
        return None
    # If a search was unroutable or lost, it might have reached a node that knew of v.
    if any(_is_search(failed.message) for failed in case.unroutable):
        return None
    if any(hop.lost and _is_search(hop.message) for hop in hops):
        return None
    # The publisher may itself be responsible for another key of the publication.
    if any(hop.parent == NONE and not _is_search(hop.message) for hop in hops) and any(
        _next_hops(look, v) for look in case.looks.values() if look.node == case.publisher
    ):
        return None
    name, node = case.names[v], case.names[search_ends[0].node]
    text = f"The search for subscribers ended there, and its table had no subscription of {name}."
    return Reason("no-record", f"{node} did not know of {name}.", text, (search_ends[0].node,))


def _is_search(message: object) -> bool:
    """Return whether a message is routed by its `key` towards the node that stores the matching subscriptions."""
    return hasattr(message, "key")


def _ends(case: Case) -> list[Look]:
    """Return the table snapshots of the nodes at which a search began or arrived, and which did not try to forward it."""
    # The snapshots are keyed by (event, node). The first snapshot is the publisher's, where the search begins.
    forwarding_events = {(hop.cause, hop.node) for hop in case.story.hops if _is_search(hop.message)}
    forwarding_events |= {
        (unsent.event, unsent.node) for unsent in case.unroutable if _is_search(unsent.message)
    }
    return [
        snapshot
        for k, (event_and_node, snapshot) in enumerate(case.looks.items())
        if ((k == 0 and snapshot.node == case.publisher) or _is_search(snapshot.message))
        and event_and_node not in forwarding_events
    ]


def _next_hops(look: Look, v: int) -> list[int]:
    """Return the next hops of the entries for subscriber v in a node's table."""
    return [entry.place for entry in look.entries.values() if entry.cells[0] == v]
