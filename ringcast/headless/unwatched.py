"""Sets up a run without viewers, and says on standard error when its protocol is being compiled."""

import sys
import threading
import time
from contextlib import redirect_stdout

from backend.system.terminal import clear_progress, is_terminal, show_progress
from engine.core.errors import OutsideSubset, ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import Scenario


def needs_layout(scenario: Scenario) -> bool:
    """Return whether the run needs node positions, which are slow to compute: if nodes move or the network changes."""
    return scenario.mobility.moves or any(event.new_nodes or event.edits_network for event in scenario.events)


def start_run(
    scenario: Scenario,
    trace: str,
    engine: str,
    option: str,
    end_s: float | None = None,
    *,
    causes: bool = False,
) -> Run:
    """Set up a run without viewers. Raises ScenarioError, which names `option` if the protocol cannot be compiled."""
    with CompilationNotice() as notice, redirect_stdout(sys.stderr):
        try:
            return Run(
                scenario,
                trace=trace,
                engine=engine,
                compiling=notice.begin,
                drawn=needs_layout(scenario),
                planned_s=end_s,
                causes=causes,
            )
        except OutsideSubset as outside:
            allowed = "auto or interpreted for this protocol"
            raise ScenarioError(option, engine, allowed, "; ".join(outside.breaches)) from None


class CompilationNotice:
    """Says on standard error that a protocol is being compiled, and counts the seconds on a terminal."""

    def __init__(self) -> None:
        self._title, self._done = "", threading.Event()
        self._thread = threading.Thread(target=self._count_seconds, daemon=True)

    def begin(self, title: str) -> None:
        """Announce that the protocol with this title is being compiled, and start counting the seconds."""
        self._title, self._start = title, time.monotonic()
        print(f"Compiling {title} for this machine, once; this takes a while", file=sys.stderr, flush=True)
        self._thread.start()

    def _count_seconds(self) -> None:
        while is_terminal() and not self._done.wait(0.2):
            show_progress(f"{time.monotonic() - self._start:.0f} s ")

    def __enter__(self) -> CompilationNotice:
        return self

    def __exit__(self, *error: object) -> None:
        self._done.set()
        if self._title:
            self._thread.join()
            clear_progress()
        if self._title and error[0] is None:
            duration = time.monotonic() - self._start
            print(f"Compiled {self._title} in {duration:.1f} s", file=sys.stderr, flush=True)
