"""Gives compared runs the same automatic start, warm-up and duration, and with them the same publications."""

from collections.abc import Callable, Sequence
from functools import cached_property
from typing import Any, NamedTuple, cast

from engine.core.declare import ProtocolSpec
from engine.documents.written import with_automatic, written
from engine.networks.network import Network
from engine.scenario.automatic.start_up import start_up_s
from engine.scenario.automatic.traffic import with_traffic
from engine.scenario.scenario import Scenario, Settled, Variant

OF_VARIANTS = ("start_s", "warmup_s", "duration_s")
"""An entry of `compare` may have these times of its own, as in a link of version 3.0."""


class Times(NamedTuple):
    """The times of a run in seconds. `start_s` is None without a workload."""

    start_s: float | None
    warmup_s: float
    duration_s: float
    trace_delay_s: float

    @staticmethod
    def of(scenario: Settled) -> Times:
        """Return a run's written or automatic times."""
        start_s = scenario.workload.start_s if scenario.workload else None
        return Times(start_s, scenario.warmup_s, scenario.duration_s, scenario.trace_delay_s)

    @property
    def begin_s(self) -> float:
        """When both the traffic and the measurement have begun."""
        return max(self.start_s or 0.0, self.warmup_s)

    @property
    def _top_level(self) -> dict[str, float]:
        """The fields of the scenario itself. Once the start is written, an omitted delay of traces is 0."""
        delay = {"trace_delay_s": self.trace_delay_s} if self.trace_delay_s else {}
        return {"warmup_s": self.warmup_s, "duration_s": self.duration_s, **delay}

    def omitted_by(self, scenario: Scenario) -> dict[str, float]:
        """Return those of the times that a scenario omits, by their paths."""
        found = {name: x for name, x in self._top_level.items() if written(scenario, name) is None}
        if self.start_s is not None and scenario.workload and written(scenario.workload, "start_s") is None:
            found["workload.start_s"] = self.start_s
        return found

    def chosen_for(self, scenario: Settled) -> Settled:
        """Return the scenario with these times, which count as automatic where it omits them."""
        workload = scenario.workload and with_automatic(scenario.workload, start_s=self.start_s)
        return with_automatic(scenario, workload=workload, **self._top_level)

    def written_into(self, scenario: Scenario) -> Settled:
        """Return the scenario with these times as written values."""
        changes: dict[str, Any] = dict(self._top_level)
        if scenario.workload is not None:
            changes["workload"] = scenario.workload.model_copy(update={"start_s": self.start_s})
        return cast(Settled, scenario.model_copy(update=changes))


class Timed:
    """A run with the times that it gets `alone`. For the arguments, see `with_traffic`. Raises ScenarioError."""

    def __init__(self, scenario: Scenario, network: Callable[[], Network], spec: ProtocolSpec | None) -> None:
        self._scenario, self._network, self._spec = scenario, network, spec
        self.alone = self.starting(lambda: self.ready_s)

    @cached_property
    def ready_s(self) -> float:
        """The end of the run's start-up."""
        return start_up_s(self._scenario, self._network(), self._spec)

    def starting(self, ready_s: Callable[[], float]) -> Settled:
        """Return the run with the times that it gets if its start-up ends then."""
        return with_traffic(self._scenario, self._network, ready_s, self._spec)


def latest_times(rivals: Sequence[Timed]) -> Times:
    """Return the times after the latest start-up, with a duration that shortens no rival's measurement.

    All rivals write the same times, if any.
    """
    waiting = [Times.of(x.starting(lambda: max(rival.ready_s for rival in rivals))) for x in rivals]
    latest = max(waiting, key=lambda times: (times.start_s or 0.0, times.warmup_s, times.trace_delay_s))
    return latest._replace(duration_s=max(times.duration_s for times in waiting))


def omits_times(scenario: Scenario) -> bool:
    """Return whether the scenario leaves a time to Ringcast that may depend on the protocol or the radio."""
    # A written start of the traffic decides the warm-up too.
    begin_s = written(scenario.workload, "start_s") if scenario.workload else written(scenario, "warmup_s")
    return begin_s is None or written(scenario, "duration_s") is None


def compared_run(main: Settled, variant: Variant) -> Settled:
    """Return the scenario of an entry of `compare`, with the main run's times unless the entry has its own."""
    return compared_times(main, variant).written_into(main.of(variant))


def compared_times(main: Settled, variant: Variant) -> Times:
    """Return the times of an entry of `compare`."""
    times = Times.of(main)
    if variant.start_s is not None and written(main, "warmup_s") is None:
        times = times._replace(warmup_s=0.0)  # as after any written start
    return times._replace(**variant.values(*OF_VARIANTS))
