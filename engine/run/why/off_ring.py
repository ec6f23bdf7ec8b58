"""Explains a missed delivery while the ring was being rebuilt, so that no routing table could lead to the subscriber."""

from engine.core.declare import NONE
from engine.run.why.case import Case, Reason


def no_position(case: Case, v: int) -> Reason | None:
    """Explain the miss if the publisher or v had no ring position, or if v was on the ring of another root."""
    # The snapshots were taken whenever a node handled the publication. `others` has the ring positions of the missed
    # subscribers on that node's ring, so this explanation applies only if no snapshot has a position for v.
    snapshots = list(case.looks.values())
    if case.next_column is None or not snapshots or any(snapshot.others.get(v) for snapshot in snapshots):
        return None
    first_snapshot, name = snapshots[0], case.names[v]
    if first_snapshot.node != case.publisher:
        return None
    publisher = case.names[first_snapshot.node]
    if not first_snapshot.positions and not case.story.hops:
        title = f"The publisher, {publisher}, had no position on the ring."
        return Reason(
            "publisher-off-ring", title, "It sent the publication to nobody.", (first_snapshot.node,)
        )
    # Here v has the same root as the publisher, but its list of positions is empty.
    if v in first_snapshot.others:
        text = f"It had none when {publisher} published, and a publication only travels from position to position."
        return Reason("off-ring", f"{name} had no position on the ring.", text)
    roots = first_snapshot.roots.get(v, NONE), first_snapshot.roots.get(first_snapshot.node, NONE)
    if not all(0 <= root < len(case.names) for root in roots):
        return None  # a memory fault can name a root that does not exist
    subscriber_root, publisher_root = (case.names[root] for root in roots)
    text = f"It took {subscriber_root} for the root, but the publisher, {publisher}, took {publisher_root} for the root."
    return Reason("other-ring", f"{name} was not on the publisher's ring.", text, roots)
