"""Finds the warnings for the `run` message, and caches those that are slow to compute."""

from backend.live.streaming.publication_stream import LATEST_PUBLICATIONS
from backend.live.streaming.radio_meter import RadioMeter
from engine.core.warning_kinds import RunWarning
from engine.run.measure.warning_list import current_warnings
from engine.run.records.untraced import why_untraced
from engine.run.run import Run


class WarningCache:
    """The warnings of one run. `meter` counts its radio use."""

    def __init__(self, run: Run, meter: RadioMeter) -> None:
        self.run, self._meter = run, meter
        self._warned_of: tuple[object, ...] | None = None
        self._warnings: list[RunWarning] = []

    def current(self, horizon_s: float) -> list[RunWarning]:
        """Return the run's `current_warnings`. `horizon_s` is the time up to which the scenario's events count.

        Those of its state are cached, and recomputed only when its network, scenario, scheduling or overflows change,
        and at growing intervals on a shared medium.
        """
        simulation = self.run.simulation
        # This sum changes when a command on a message in flight has had no effect, or has reordered messages.
        scheduling_count = len(simulation.interventions.without_effect) + simulation.has_reordered()
        scenario = self.run.scenario
        events_reached = (
            sum(event.t <= horizon_s for event in scenario.events) if horizon_s > scenario.duration_s else 0
        )
        # The key sums up everything on which the warnings depend.
        cache_key = (
            simulation.changes,
            len(scenario.events),
            scheduling_count,
            len(self.run.schedule.notes),
            events_reached,
            self.run.overflows(),
            len(self.run.code_warnings),
            # The load of a shared medium is estimated again whenever the run's time has doubled.
            scenario.radio.shares_medium and int(self.run.now).bit_length(),
        )
        if cache_key != self._warned_of:
            self._warned_of, self._warnings = cache_key, self.run.warnings(horizon_s, is_live=True)
        untraced = why_untraced(self.run.protocol, self.run.publications[-LATEST_PUBLICATIONS:])
        found = current_warnings(self.run, untraced, self._meter.limited_budget(), self._warnings)
        return self._meter.lasting_warnings(found)
