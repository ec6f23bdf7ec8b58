"""Simulates a run again, to record what its first simulation did not, and checks that both agree."""

from collections.abc import Sequence

from engine.core.errors import ScenarioError
from engine.core.own_metrics import own_columns
from engine.run.measure.window import counters
from engine.run.records.deliveries import KeptLinks
from engine.run.state import RunState


def replayed(run: RunState, *, causes: bool = False, links: KeptLinks = "none") -> RunState:
    """Return the same run with these records. Raises: ScenarioError"""
    again = run.rerun(run.scenario, causes=causes, links=links)
    check_same(run, again)
    return again


def check_same(run: RunState, again: RunState, names: Sequence[str] = ()) -> None:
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
