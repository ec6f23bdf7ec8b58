"""Finds the current copies of each publication, in unhandled messages and in the state of nodes.

A message is a copy if it has a field `publication`, whether it is in the air, in a radio's queue, on its way back to its
sender, or a node's message to itself. State holds copies where a layer says so, by the overlays `queue` and `store`.
"""

from collections import defaultdict
from dataclasses import dataclass, field

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.layers.mpl_sets import Mpl
from engine.layers.trickle import Expire
from engine.registry import is_built_in
from engine.run._simulation.simulation import Simulation

ANYBODY = NONE


@dataclass
class Copies:
    """The subscribers that the copies of one publication are addressed to. ANYBODY stands for an unaddressed copy.

    `travelling` copies are in messages or in a node's `queue`. `kept` copies wait in a node's `store` until the subscriber
    can be reached.
    """

    travelling: set[int] = field(default_factory=set)
    kept: set[int] = field(default_factory=set)


def find_copies(simulation: Simulation) -> dict[int, Copies]:
    """Return the copies of every publication that has any, by publication number.

    Copies in unhandled messages and in the nodes' queues are `travelling`, and copies in the nodes' stores are `kept`.
    """
    spec, copies = simulation.spec, defaultdict[int, Copies](Copies)
    # A message type may name a field that holds the only subscriber for which the message is meant.
    only_for = {m.type: m.only_for for m in spec.messages}
    kinds = {k for k, message in enumerate(spec.message_types) if "publication" in message.__annotations__}
    for m in simulation.pending_messages(kinds):
        subscriber_field = only_for[type(m)]
        for number in publications_in(m):
            copies[number].travelling.add(getattr(m, subscriber_field) if subscriber_field else ANYBODY)
    for number, subscriber in _held(simulation, "queue"):
        copies[number].travelling.add(subscriber)
    for number in _queued_in_class(simulation):
        copies[number].travelling.add(ANYBODY)
    # MPL (RFC 7731) resends a buffered publication only after a CONTROL message, so without these its store is ignored.
    if not _is_mpl(simulation) or simulation.par.control_expirations > 0:
        for number, subscriber in _held(simulation, "store"):
            copies[number].kept.add(subscriber)
    return dict(copies)


def _queued_in_class(simulation: Simulation) -> list[int]:
    """Return the publications that the working nodes of a built-in class hold. It keeps a publication only to send it.

    A node without a timer sends nothing by itself, so its attributes are not searched.
    """
    spec = simulation.spec
    if spec.nodes.declares_state or not is_built_in(spec) or simulation.is_real:
        return []
    st, alive = simulation.state(), simulation.sim.alive
    waiting = (v for v, works in enumerate(alive) if works and spec.nodes.timers(st, v))
    return [number for v in waiting for number in spec.nodes.publications(st, v)]


def buffers_are_idle(simulation: Simulation) -> bool:
    """Return whether the protocol is MPL and all its timers have expired.

    MPL's copies still count as kept: a new publication restarts the timers, and deletes only copies older than `keep_s`.
    """
    if not _is_mpl(simulation) or simulation.is_real:
        return False
    return not simulation.pending_messages(
        {k for k, m in enumerate(simulation.spec.message_types) if m is Expire}
    )


def _is_mpl(simulation: Simulation) -> bool:
    return any(getattr(layer.state, "_fields", ()) == Mpl._fields for layer in simulation.spec.layers)


def _held(simulation: Simulation, overlay: str) -> list[tuple[int, int]]:
    """Return a (publication, subscriber) pair for each copy in the nodes' `queue` or `store` overlay.

    A failed node holds nothing, because it restarts empty.
    """
    parts = simulation.spec.overlays.get(overlay, {})
    if "publication" not in parts:
        return []
    if "kept_for" in parts:
        return simulation.entries_in_use(parts["kept_for"], parts["publication"])
    # The copies name no subscriber, so the publication field serves as both key and value.
    return [(number, ANYBODY) for number, _ in simulation.entries_in_use(*[parts["publication"]] * 2)]
