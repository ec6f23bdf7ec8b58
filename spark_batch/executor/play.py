"""Simulates the runs of a sweep and turns their results into rows. This module does not depend on Spark."""

import time
from collections.abc import Callable, Collection
from functools import partial
from typing import Any

from engine.compiled.permission import NotCompiled
from engine.core.errors import OutsideSubset, ScenarioError
from engine.core.pause_points import checking
from engine.run.batch import play_one, results
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import Sweep
from engine.sweeps.engine_choice import code_name
from engine.sweeps.metrics import need_judges
from engine.sweeps.rows import Rows
from engine.sweeps.static_runs import play_routes
from spark_batch.executor.worker_state import load_by_run

Row = dict[str, Any]
NO_RESULT: Row = {"digest": None, "events": None, "end_s": None}
NO_MEMORY = "the run needs too much memory"


class TimedOut(Exception):
    """A run took longer than the sweep allows."""


class Player:
    """Simulates runs of a sweep. An error in a run is recorded in its row and is never raised."""

    def __init__(self, sweep: Sweep, clock: Callable[[], float] = time.monotonic) -> None:
        self.sweep, self._clock = sweep, clock
        self._rows = Rows(sweep)
        self._interpreted: set[str] = set()  # the names of the code that `auto` does without

    def row(self, run: int) -> Row:
        """Simulate the run with this number, and return its row."""
        return self._rows.of(run, self.compute(run))

    def compute(self, run: int, read: Callable[[Run], Row] | None = None, needs: Collection[str] = ()) -> Row:
        """Compute a run with the sweep's method, and return its error, or else its results or what `read` takes from it.

        `needs` names the metrics whose evidence the run must record for `read`.
        """
        metrics = needs if read else self.sweep.metrics
        try:
            if self.sweep.method == "routes":
                with checking(self._timeout()):
                    return {
                        "method": "routes",
                        **play_routes(load_scenario(self.sweep.document(run)), metrics),
                    }
            return self._play_on_engine(run, read, metrics)
        except TimedOut:
            return NO_RESULT | {"error": f"timeout_s: not done within {self.sweep.timeout_s:g} s"}
        except MemoryError:
            return NO_RESULT | {"error": NO_MEMORY}
        except NotCompiled:  # the caller has refused to compile
            raise
        except ScenarioError as error:
            return NO_RESULT | {"error": str(error)}
        except Exception as error:  # a bug in one run must not lose the others
            return NO_RESULT | {"error": f"{type(error).__name__}: {error}"}

    def _timeout(self) -> Callable[..., None]:
        """Return a function that raises TimedOut once the sweep's timeout has passed from now."""
        deadline = self._clock() + self.sweep.timeout_s

        def check_time(*_: Run) -> None:
            if self._clock() > deadline:
                raise TimedOut

        return check_time

    def _play_on_engine(self, run: int, read: Callable[[Run], Row] | None, metrics: Collection[str]) -> Row:
        """Simulate a run within the sweep's timeout."""
        fields, engine = self.sweep.run(run), self._engine(run)
        base, judged = self.sweep.base, need_judges(self.sweep.metrics)
        read = read or partial(results, metrics=self._rows.columns, only=True)
        play = partial(
            play_one, base, fields, judged=judged, pause=self._timeout(), metrics=metrics, _read=read
        )
        try:
            return play(engine)
        except OutsideSubset:
            if self.sweep.method == "compiled":
                raise
            return play("interpreted")

    def _engine(self, run: int) -> str:
        """Return the engine for a run, and load its compiled code if the method `auto` chooses it."""
        if self.sweep.method != "auto":
            return self.sweep.method
        name = code_name(self.sweep, run)
        if name not in self._interpreted and load_by_run(self.sweep, name, run):
            return "compiled"
        self._interpreted.add(name)
        return "auto"  # this interprets, unless the run alone is too long or too large for that
