"""Simulates a finished run again, to record what the first simulation did not."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

from backend.system.terminal import progress_bar
from engine.core.errors import ScenarioError
from engine.core.own_metrics import own_columns
from engine.core.trace import Record
from engine.registry import PROTOCOLS
from engine.run.measure.books import books_of
from engine.run.measure.causes.misses import Misses, causes_of
from engine.run.measure.window import counters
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


def restarted(run: Run, trace: str = "none", *, causes: bool = False) -> Run:
    """Return the run at time 0, without judges."""
    drawn = needs_layout(run.scenario)
    again = Run(run.scenario, trace=trace, engine=run.engine, drawn=drawn, judged=False, causes=causes)
    again.simulation.deliveries.keeps_links = False
    return again


def check_same(run: Run, again: Run, names: Sequence[str] = ()) -> None:
    """Raise ScenarioError unless the second simulation `again` has reproduced `run`.

    The event hashes (digests) are compared, and also the protocol's custom metrics in `names`, which no digest covers.
    """
    first, second = (
        {"digest": x.digest, **own_columns(run.protocol, counters(x.simulation))} for x in (run, again)
    )
    for name in ("digest", *names):
        if first.get(name) != second.get(name):
            allowed = "a protocol that depends only on the scenario; if a global variable has changed, repeat the run"
            problem = f"a second simulation gave another {name}: {second[name]} instead of {first[name]}"
            raise ScenarioError("protocol", run.protocol.name, allowed, problem)


def replayed(run: Run, read: Callable[[list[Record]], None] | None = None, *, causes: bool = False) -> Run:
    """Simulate the run again with a progress bar, and pass its whole trace to `read` in parts. Raises: ScenarioError"""
    again, is_done = restarted(run, "all" if read else "none", causes=causes), False
    with progress_bar(f"{run.protocol.title}, again", run.now) as bar:
        while not is_done:
            is_done = again.advance(run.now, EVENTS_PER_SLICE["interpreted" if read else run.engine])
            if read:
                read(again.drain())
            bar.update(again.now - bar.n)
    check_same(run, again)
    return again


def misses_of(run: Run) -> Misses:
    """Return the causes of the run's misses. Only a run with misses is simulated again. Raises: ScenarioError"""
    return causes_of(replayed(run, causes=True)) if books_of(run).counts()["missed"] else {}
