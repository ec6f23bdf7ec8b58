"""Undelivered publications that the objects of nodes still hold, and which a timer may send later.

Holding alone says nothing, because many protocols keep every publication for ever. So a held publication counts as
missed once it has been quiet, and each timer that was still pending then has expired once.
"""

from collections.abc import Sequence

from engine.core.simulator import Simulator
from engine.plain.held import is_pending, publications_held
from engine.run.deliveries import Publication
from engine.run.state import RunState


class HeldPublications:
    """Follows one run as it advances."""

    def __init__(self) -> None:
        self._last_s = self._until_s = -1.0

    def waiting(self, run: RunState, publications: Sequence[Publication]) -> int:
        """How many of these publications a timer may still send."""
        sim, missing = run.simulation.sim, [p for p in publications if p.missing()]
        if run.protocol.objects is None or run.simulation.is_real or not missing:
            return 0
        assert isinstance(sim, Simulator)
        nodes = [node if alive else None for node, alive in zip(sim.st.own.node, sim.alive, strict=True)]
        numbers = {number for node in nodes for number in publications_held(node)}
        held = [p for p in missing if p.number in numbers]
        if (last_s := max((p.last for p in held), default=-1.0)) > self._last_s:
            events = (event for event in sim.event_queue if event[1] >= sim.crash_seq[event[2]])
            due = (t for t, _, v, _, _, m in events if is_pending(nodes[v], m))
            self._last_s, self._until_s = last_s, max(due, default=-1.0)
        return len(held) if run.now <= self._until_s else 0
