"""Finds undelivered publications that nodes of an ordinary-Python protocol still hold, and that a timer may send later.

Holding a publication proves nothing, because many protocols keep every publication for ever. So a held publication counts
as missed once every timer that was pending after its last transmission or delivery has expired once.
"""

from collections.abc import Sequence

from engine.run.records.deliveries import Publication
from engine.run.state import RunState
from engine.run.views import due_timers


class HeldPublications:
    """Tracks, while one run advances, until when a timer may still send a held publication."""

    def __init__(self) -> None:
        self._last_s = self._until_s = -1.0

    def waiting(self, run: RunState, publications: Sequence[Publication]) -> int:
        """Return how many of these publications are undelivered, held by a node, and may still be sent by a timer.

        The answer is 0 unless the nodes hold objects and are simulated.
        """
        simulation, nodes = run.simulation, run.protocol.nodes
        if (
            not nodes.object_fields
            or simulation.is_real
            or not (missing := [p for p in publications if p.missing()])
        ):
            return 0
        held_numbers = run.held_by_nodes()
        held = [p for p in missing if p.number in held_numbers]
        # After each further transmission or delivery, wait until all timers that are pending at that point have fired.
        if (last_activity_s := max((p.last for p in held), default=-1.0)) > self._last_s:
            timer_times = (t for t, v, _ in due_timers(simulation) if simulation.sim.alive[v])
            self._last_s, self._until_s = last_activity_s, max(timer_times, default=-1.0)
        return len(held) if run.now <= self._until_s else 0
