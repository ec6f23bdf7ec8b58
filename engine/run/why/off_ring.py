"""Explains a missed delivery while the ring was being rebuilt, so that no routing table could lead to the subscriber."""

from engine.core.declare import NONE
from engine.run.why.case import Case, Reason


def no_position(case: Case, v: int) -> Reason | None:
    """Explain the miss if the publisher or v had no ring position, or if v was on the ring of another root."""
    looks = list(case.looks.values())
    if case.next_column is None or not looks or any(look.others.get(v) for look in looks):
        return None
    first, name = looks[0], case.names[v]
    if first.node != case.publisher:
        return None
    node = case.names[first.node]
    if not first.positions and not case.story.hops:
        title = f"The publisher, {node}, had no position on the ring."
        return Reason("publisher-off-ring", title, "It sent the publication to nobody.", (first.node,))
    if v in first.others:
        text = f"It had none when {node} published, and a publication only travels from position to position."
        return Reason("off-ring", f"{name} had no position on the ring.", text)
    roots = first.roots.get(v, NONE), first.roots.get(first.node, NONE)
    if not all(0 <= root < len(case.names) for root in roots):
        return None  # a memory fault can name a root that does not exist
    own, other = (case.names[root] for root in roots)
    text = f"It took {own} for the root, but the publisher, {node}, took {other} for the root."
    return Reason("other-ring", f"{name} was not on the publisher's ring.", text, roots)
