"""Starts a finished run again, for readers that follow it step by step."""

from collections.abc import Iterator
from contextlib import contextmanager

from backend.system.terminal import progress_bar
from engine.core.trace import Record
from engine.registry import PROTOCOLS
from engine.run.measure.replay import check_same
from engine.run.run import Run
from ringcast.headless.switching import EVENTS_PER_SLICE
from ringcast.headless.unwatched import needs_layout


@contextmanager
def own_protocol(run: Run) -> Iterator[None]:
    """Let copies and replays of the run find its protocol, even if that name now belongs to another protocol."""
    name = run.protocol.name
    registered, PROTOCOLS[name] = PROTOCOLS.get(name), run.protocol
    try:
        yield
    finally:
        if registered is None:
            del PROTOCOLS[name]
        else:
            PROTOCOLS[name] = registered


def restarted(run: Run, trace: str = "none") -> Run:
    """Return the run at time 0, without judges."""
    return Run(run.scenario, trace=trace, engine=run.engine, drawn=needs_layout(run.scenario), judged=False)


def whole_trace(run: Run) -> Iterator[Record]:
    """Simulate the run again with a progress bar, and yield its trace. Raises: ScenarioError"""
    again, is_done = restarted(run, "all"), False
    with progress_bar(f"{run.protocol.title}, again", run.now) as bar:
        while not is_done:
            is_done = again.advance(run.now, EVENTS_PER_SLICE["interpreted"])
            yield from again.drain()
            bar.update(again.now - bar.n)
    check_same(run, again)
