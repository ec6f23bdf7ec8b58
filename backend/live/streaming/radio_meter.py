"""Sends a run's bytes, air time and energy to the viewers who ask for them, and computes them only on demand."""

from collections.abc import Sequence

from backend.catalogue.run_problems import details
from backend.live.streaming.node_values import has_own_values
from backend.live.streaming.viewer import Viewer
from backend.live.wire.radio_use import NodeBudget, RadioUse, SleepingRadios, Tint, Usage
from engine.core.warning_kinds import RunWarning, WarningKind, texts
from engine.run.measure.live_load import is_overloaded
from engine.run.measure.radio_budget import RadioBudget
from engine.run.measure.traffic_gap import has_budget, of_traffic_gap, traffic_gap
from engine.run.measure.window import after_warmup
from engine.run.run import Run
from engine.run.simulation import energy

PAUSE_S = 0.25
"""The wall time between two counts. A count visits every link, so above NODES nodes the pause grows with the network."""
NODES = 1_000


class RadioMeter:
    """Counts a run's radio use, and shares each count among all viewers until `emit` finds it too old."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._due = 0.0
        self.forget()

    def forget(self) -> None:
        """Discard the cached count, so that the next request counts again."""
        self._counted: tuple[float, energy.RadioUse] | None = None
        self._budgeted: RadioBudget | None = None
        self._texts: dict[Tint | None, str] = {}

    def emit(self, viewers: Sequence[Viewer], now: float, at_once: bool) -> None:
        """Send a fresh count to the viewers who asked for radio use, if one is due or `at_once` is set."""
        if at_once or now >= self._due:
            self._due = now + PAUSE_S * max(1.0, len(self.run.network.ids) / NODES)
            self.forget()
            for viewer in viewers:
                self.send(viewer)

    def send(self, viewer: Viewer) -> None:
        """Send the viewer the `radio-use` message, if it asked for totals or for a metric that colours nodes (`tint`)."""
        if viewer.totals or viewer.tint is not None:
            if viewer.tint not in self._texts:
                self._texts[viewer.tint] = self._message(viewer.tint).model_dump_json()
            viewer.send(self._texts[viewer.tint], "radio-use")

    def of(self, v: int) -> Usage:
        """Return the bytes, air time and energy of node v."""
        _, use = self._count()
        return Usage.model_validate(use.of(v))

    def budget_of(self, v: int | None) -> NodeBudget | None:
        """Return the share of time spent sending and the battery life of node v, if it has been switched on."""
        budget = self._budget()
        if v is None or (found := budget.of(v, self.run.network.ids)) is None:
            return None
        return NodeBudget(
            **found,
            radio_on_share=budget.on_shares[v] if self._sleeps else None,
            channel_utilisation=budget.utilisations[v] if has_own_values(self.run) else None,
        )

    @property
    def _sleeps(self) -> bool:
        return self.run.simulation.radio.sleeps

    def sleep_summary(self) -> SleepingRadios | None:
        """Return how long the radios have been on, if they sleep."""
        if not self._sleeps:
            return None
        budget = self._budget()
        return SleepingRadios(
            warmup_s=self.run.scenario.warmup_s,
            mean_radio_on_share=budget.mean(budget.on_shares),
            most_awake=self.budget_of(budget.most_awake),
            is_overloaded=is_overloaded(self.run, budget),
            has_traffic_gap=traffic_gap(self.run) is not None,
        )

    def lasting_warnings(self, found: list[RunWarning]) -> list[RunWarning]:
        """Return the warnings without that of an overload which may be only a busy beginning."""
        return [
            x
            for x in found
            if x.kind is not WarningKind.SLEEP_OVERLOAD or is_overloaded(self.run, self._budget())
        ]

    def limited_budget(self) -> RadioBudget | None:
        """Return the budget if the radio `has_budget` and the warm-up is over. Otherwise return None, and count nothing."""
        scenario = self.run.scenario
        return self._budget() if has_budget(scenario.radio) and self.run.now >= scenario.warmup_s else None

    def _budget(self) -> RadioBudget:
        """Return the cached budget. If it can cause a warning, it leaves out a finished warm-up, as the report does."""
        t, use = self._count()
        if self._budgeted is None or len(self._budgeted.shares) != len(use.bytes):
            radio = self.run.simulation.radio
            if has_budget(radio) and 0 < self.run.scenario.warmup_s <= self.run.now:
                self._budgeted = after_warmup(self.run).radio_budget
            else:
                self._budgeted = RadioBudget(radio, use, t, self.run.network.powers_dbm())
        return self._budgeted

    def _count(self) -> tuple[float, energy.RadioUse]:
        """Return the virtual time and the radio use of all nodes. Both are cached until `forget`, or until nodes join."""
        if self._counted is None or len(self._counted[1].bytes) != len(self.run.network.ids):
            if self._sleeps:  # their start-up is long and costly, and would distort the battery life
                window = after_warmup(self.run)
                self._counted, self._budgeted = (self.run.now, window.radio_use), window.radio_budget
            else:
                self._counted = self.run.now, energy.radio_use(self.run.simulation)
        return self._counted

    def _values(self, tint: Tint | None) -> list[float]:
        """Return each node's value of `tint`. A node that was on only briefly has the share 0, to keep the scale."""
        if tint != "radio_on_share":
            return [] if tint is None else getattr(self._count()[1], tint)
        budget = self._budget()
        counted = budget.counted(budget.on_shares)
        return [counted.get(v, 0.0) for v in range(len(budget.on_shares))]

    def _message(self, tint: Tint | None) -> RadioUse:
        """Return the `radio-use` message: the totals, the busiest node, and each node's value of the metric `tint`."""
        t, use = self._count()
        busiest, budget = use.busiest(), self._budget()
        warnings = self.lasting_warnings(budget.warnings(self.run.network.names)) + of_traffic_gap(self.run)
        return RadioUse(
            t=t,
            total=Usage.model_validate(use.total()),
            busiest=self.run.network.ids[busiest],
            most_energy_j=use.energy_j[busiest],
            tint=tint,
            values=self._values(tint),
            budget=self.budget_of(budget.busiest),
            first_empty=self.budget_of(budget.first_empty),
            warnings=texts(warnings),
            warning_details=details(warnings, self.run.protocol),
            sleep=self.sleep_summary(),
        )
