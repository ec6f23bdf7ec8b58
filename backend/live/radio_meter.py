"""Bytes, air time and energy of a run, for the viewers who ask. Without any, nothing is counted."""

from collections.abc import Sequence

from backend.live.messages import RadioUse, Tint, Usage
from backend.live.viewer import Viewer
from engine.run import energy
from engine.run.run import Run

PAUSE_S = 0.25
"""Between two counts while time passes. A count visits every link, so above NODES the pause grows with the network."""
NODES = 1_000


class RadioMeter:
    """All viewers share one count, until `emit` finds it too old."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._due = 0.0
        self.forget()

    def forget(self) -> None:
        """Count anew for the next viewer who asks."""
        self._counted: tuple[float, energy.RadioUse] | None = None
        self._texts: dict[Tint | None, str] = {}

    def emit(self, viewers: Sequence[Viewer], now: float, at_once: bool) -> None:
        """Send new numbers to those who want them, if it is time."""
        if at_once or now >= self._due:
            self._due = now + PAUSE_S * max(1.0, len(self.run.network.ids) / NODES)
            self.forget()
            for viewer in viewers:
                self.send(viewer)

    def send(self, viewer: Viewer) -> None:
        """Send the numbers to a viewer who wants them."""
        if viewer.totals or viewer.tint is not None:
            if viewer.tint not in self._texts:
                self._texts[viewer.tint] = self._message(viewer.tint).model_dump_json()
            viewer.send(self._texts[viewer.tint], "radio-use")

    def of(self, v: int) -> Usage:
        """The numbers of node v."""
        _, use = self._count()
        return Usage.model_validate(use.of(v))

    def _count(self) -> tuple[float, energy.RadioUse]:
        """The latest count and its time. It has all nodes, also those that have just joined."""
        if self._counted is None or len(self._counted[1].bytes) != len(self.run.network.ids):
            self._counted = self.run.now, energy.radio_use(self.run.simulation)
        return self._counted

    def _message(self, tint: Tint | None) -> RadioUse:
        t, use = self._count()
        busiest = use.busiest()
        return RadioUse(
            t=t,
            total=Usage.model_validate(use.total()),
            busiest=self.run.network.ids[busiest],
            most_energy_j=use.energy_j[busiest],
            tint=tint,
            values=[] if tint is None else getattr(use, tint),
        )
