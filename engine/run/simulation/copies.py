"""Finds the current copies of each publication, in unhandled messages and in the state of nodes.

A message is a copy if it has a field `publication`, whether it is in the air, in a radio's queue, on its way back to its
sender, or a node's message to itself. State holds copies where the protocol declares it: by the overlays `queue` and
`store`, by `Layer.resending`, or by `ProtocolSpec.holds_only_to_send`.
"""

from collections import defaultdict
from dataclasses import dataclass, field

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.run.simulation.simulation import Simulation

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
    for number, subscriber in _held(simulation, "queue") + _held_to_send(simulation):
        copies[number].travelling.add(subscriber)
    if all(getattr(simulation.par, x.resending.parameter) > 0 for x in spec.layers if x.resending):
        for number, subscriber in _held(simulation, "store"):
            copies[number].kept.add(subscriber)
    return dict(copies)


def idle_advice(simulation: Simulation) -> str:
    """Return the `advice` of a layer whose timers for `resending` have all expired, or "".

    The layer's stored copies still count as kept, because a new publication restarts the timers.
    """
    spec = simulation.spec
    for resending in (x.resending for x in spec.layers if x.resending and not simulation.is_real):
        if not simulation.pending_messages(
            {k for k, m in enumerate(spec.message_types) if m is resending.timer}
        ):
            return resending.advice
    return ""


def _held_to_send(simulation: Simulation) -> list[tuple[int, int]]:
    """Return a (publication, ANYBODY) pair for each copy that a node's object holds until a timer sends it."""
    if not simulation.spec.holds_only_to_send or simulation.is_real:
        return []
    st, nodes = simulation.state(), simulation.spec.nodes
    waiting = (v for v, works in enumerate(simulation.sim.alive) if works and nodes.timers(st, v))
    return [(number, ANYBODY) for v in waiting for number in nodes.publications(st, v)]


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
