"""Keeps the deprecated methods and properties of `Run` working."""

from typing import Any

from engine.core.deprecation import deprecated
from engine.run import views
from engine.run._measure.report_types import Report
from engine.run.report import run_report
from engine.run.state import RunState


class DeprecatedMembers(RunState):
    """A base class of `Run`. Each member warns, and names its replacement."""

    _round_end = 0.0

    def report(self: Any) -> Report:
        deprecated("Run.report()", "engine.run.report.run_report(run)")
        return run_report(self)

    def interpreted(self: Any, *, trace: str = "publications") -> Any:
        deprecated("Run.interpreted()", "Run.resume(run.snapshot())")
        return self.resume(self.snapshot(), trace=trace)

    def step_round(self: Any, budget: int | None = None) -> Any:
        """Simulate one round, in which every timer fires. Return False if `budget` events ran out first (deprecated)."""
        deprecated("Run.step_round()", "run.advance(run.now + run.round_s)")
        if self._round_end <= self.now:  # else the budget ran out, and the same round goes on
            self._round_end = self.now + self.round_s
        return self.advance(self._round_end, budget)

    @property
    def view(self: Any) -> Any:
        deprecated("Run.view", "run.simulation")
        return self.simulation.interpreted()

    @property
    def scene(self: Any) -> Any:
        deprecated("Run.scene", "run.simulation")
        return self.simulation

    @property
    def repairs(self: Any) -> Any:
        deprecated("Run.repairs", "run.recoveries")
        return self.recoveries

    @property
    def dropped(self: Any) -> Any:
        deprecated("Run.dropped", "engine.run.views.dropped(run.simulation)")
        return views.dropped(self.simulation)

    def tallies(self: Any) -> Any:
        deprecated("Run.tallies()", "run.simulation.delivery_log().tallies()")
        return self.simulation.delivery_log().tallies()

    def alive(self: Any, v: int) -> Any:
        deprecated("Run.alive()", "run.simulation.sim.alive[v]")
        return self.simulation.sim.alive[v]

    def parts(self: Any) -> Any:
        deprecated("Run.parts()", "run.simulation.part()")
        return self.simulation.part()

    def link_bytes(self: Any) -> Any:
        deprecated("Run.link_bytes()", "run.simulation.link_bytes()")
        return self.simulation.link_bytes()

    def link_byte(self: Any, k: int) -> Any:
        deprecated("Run.link_byte()", "run.simulation.link_bytes()[k]")
        return self.simulation.link_bytes()[k]

    def wrong_bits(self: Any) -> Any:
        deprecated("Run.wrong_bits()", "engine.run.views.wrong_bits(run.simulation)")
        return views.wrong_bits(self.simulation)

    def node_columns(self: Any) -> Any:
        deprecated("Run.node_columns()", "engine.run.views.node_columns(run.simulation)")
        return views.node_columns(self.simulation)

    def positions(self: Any) -> Any:
        deprecated("Run.positions()", "engine.run.views.positions(run.simulation)")
        return views.positions(self.simulation)

    def receivers(self: Any, v: int, kind: int) -> Any:
        deprecated("Run.receivers()", "engine.run.views.receivers(run.simulation, v, kind)")
        return views.receivers(self.simulation, v, kind)

    def inspect(self: Any, v: int, channel: str | None = None) -> Any:
        deprecated("Run.inspect()", "engine.run.views.inspect(run.simulation, v, channel)")
        return views.inspect(self.simulation, v, channel)
