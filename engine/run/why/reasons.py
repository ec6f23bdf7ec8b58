"""Says in plain words what was observed about a subscriber that lacks a publication.

Each function in `RULES` looks for one kind of fact, and returns None without it. The first result is the answer.
The cause itself comes from `engine.run.measure.causes`, and these functions add its nodes and times.
No rule knows a protocol or blames a node's state: only the replays of `search` can show that a state was the cause.
"""

from collections.abc import Callable
from dataclasses import replace

from engine.core.declare import NONE
from engine.documents.wording import capitalised
from engine.run.measure.delivery_states import DeliveryState
from engine.run.why.case import Case, Reason, addressee, lost, withheld_by
from engine.run.why.departures import Departure
from engine.run.why.story import PASSED_ON, Hop

Rule = Callable[[Case, int], Reason | None]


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
    """Say whether any message with the publication came to v."""
    name, hops = case.names[v], case.story.hops
    arrived_hops = [hop for hop in hops if hop.to == v and hop.end is not None and not hop.lost]
    if arrived_hops and all(addressee(case, hop) not in (v, NONE) for hop in arrived_hops):
        return Reason(
            "passed-through", f"No copy for {name} came.", "All messages that came there were for others."
        )
    if arrived_hops:
        return Reason("relayed", f"{name} only passed it on.", "")
    if any(hop.to == v for hop in hops):
        return Reason("not-reached", f"It did not reach {name}.", "")
    return Reason("not-sent", f"Nobody sent it to {name}.", "")


def left(case: Case, v: int) -> Reason | None:
    """Say when v failed or unsubscribed, unless its miss has another recorded cause."""
    departures_by_kind = (("off", case.left.off), ("unsubscribed", case.left.unsubscribed))
    departures = [(kind, by_node[v]) for kind, by_node in departures_by_kind if v in by_node]
    if not departures or case.stopped_at.get(v, "left") != "left":
        return None
    kind, departure = min(departures, key=lambda way: way[1].t)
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


def was_withheld(case: Case, v: int) -> Reason | None:
    """Explain the miss by a node's own reason, if v got the publication in the replay in which that node passed it on."""
    if not case.story.hops and case.publisher in case.withheld:
        title, clause = f"{case.names[case.publisher]} never sent it.", withheld_by(case, case.publisher)[0]
        return Reason("withheld", title, f"That was because {clause}.", (case.publisher,))
    if (node := case.withheld_from.get(v)) is None:
        return None
    clause, hop = withheld_by(case, node)
    return Reason(
        "withheld", f"{case.names[node]} did not pass it on.", f"That was because {clause}.", (node,), hop
    )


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
        return Reason("kept", f"It has not reached {name}.", text)
    return Reason("kept", f"It is kept for {name}.", f"A node stores it until there is a route to {name}.")


def cut_short(case: Case, v: int) -> Reason | None:
    """Return a placeholder explanation for subscriber v if the replay hit its event limit, and None otherwise.

    The explanations that are tried after this one need all hops of the publication.
    """
    if not case.is_cut_short:
        return None
    return Reason(
        "cut-short", f"{case.names[v]} missed it.", "The replay that would find the reason takes too long."
    )


RULES: tuple[Rule, ...] = (
    on_its_way,
    kept,
    left,
    was_lost,
    was_withheld,
    not_delivered,
    holder_went_off,
    cut_short,
)
