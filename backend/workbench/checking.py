"""Runs a check in short slices on request, so that other requests are answered between its cases."""

import time

from engine.check import report
from engine.check.report import CheckProgress, CheckReport
from engine.check.task import Task

SLICE_S = 0.2


class Checking:
    """A check of a registered protocol. Raises ScenarioError if it cannot begin."""

    def __init__(self, name: str, task: Task) -> None:
        self.progress = CheckProgress(stage="cases", done=0, total=task.cases)
        self.report: CheckReport | None = None
        self._steps = report.check(name, task)
        self._step()

    def go_on(self) -> None:
        """Continue for about `SLICE_S`, and at least one step. The clock has no effect on the report.

        Raises ScenarioError.
        """
        end, stage = time.monotonic() + SLICE_S, self.progress.stage
        while self.report is None:
            self._step()
            if time.monotonic() >= end or self.progress.stage != stage:
                break

    def _step(self) -> None:
        """Advance the checker by one step and store its progress, or its report if it has finished."""
        try:
            self.progress = next(self._steps)
        except StopIteration as end:
            # The checker is a generator that yields its progress and returns its report.
            self.report = end.value
            if end.value.outcome == "passed":
                self.progress = self.progress.model_copy(update={"done": self.progress.total})
