"""Undelivered publications that the objects of nodes still hold, and which a timer may send later.

Holding alone says nothing, because many protocols keep every publication for ever. So a held publication counts as
missed once it has been quiet, and each timer that was still pending then has expired once.
"""

from collections.abc import Sequence

from engine.run.deliveries import Publication
from engine.run.state import RunState
from engine.run.views import due_timers


class HeldPublications:
    """Follows one run as it advances."""

    def __init__(self) -> None:
        self._last_s = self._until_s = -1.0

    def waiting(self, run: RunState, publications: Sequence[Publication]) -> int:
        """How many of these publications a timer may still send."""
        simulation, objects = run.simulation, run.protocol.objects
        if objects is None or simulation.is_real or not (missing := [p for p in publications if p.missing()]):
            return 0
        st, nodes = simulation.state(), [v for v, is_alive in enumerate(simulation.sim.alive) if is_alive]
        numbers = {number for v in nodes for number in objects.publications(st, v)}
        held = [p for p in missing if p.number in numbers]
        if (last_s := max((p.last for p in held), default=-1.0)) > self._last_s:
            due = (t for t, v, _ in due_timers(simulation) if simulation.sim.alive[v])
            self._last_s, self._until_s = last_s, max(due, default=-1.0)
        return len(held) if run.now <= self._until_s else 0
