"""Tests the view through which an uncompiled judge reads the state of a compiled run."""

from typing import Any

import numpy as np
import pytest

from engine.compiled import subset
from engine.compiled.convert import column_lists, to_interpreted
from engine.compiled.state_view import StateView
from engine.core import storage
from engine.registry import protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

EVENTS: list[dict[str, Any]] = [
    {"t": 0.5, "do": "subscribe", "node": "2", "channel": "a"},
    {"t": 9.0, "do": "corrupt", "node": "*", "layer": "*"},
    {"t": 20.0, "do": "fail-node", "node": "5"},
    {"t": 26.0, "do": "unsubscribe", "node": "2", "channel": "a"},
    {"t": 26.0, "do": "subscribe", "node": "3", "channel": "b"},
    {"t": 30.0, "do": "restore-node", "node": "5"},
    {"t": 34.0, "do": "add-node", "id": "new", "x": 0.0, "y": 0.0, "links": ["1", "4"]},
    {"t": 41.0, "do": "corrupt", "node": "new", "layer": "*"},
]


def run_of(protocol: str, engine: str, seed: int) -> Run:
    """Return a run of this protocol on nine nodes, with subscriptions, faults and a joining node."""
    services = protocol != "token-ring"
    document = {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "gnp", "n": 9, "mean_degree": 3},
        "protocol": {"name": protocol},
        "events": [e for e in EVENTS if services or "subscribe" not in e["do"]],
        "duration_s": 60.0,
    }
    return Run(load_scenario(document), trace="none", engine=engine)


def test_every_protocols_state_checks_can_be_compiled_except_those_of_the_source_trees_protocol() -> None:
    judged = {name for name, spec in protocols().items() if spec.judged}
    assert {name for name in judged if not subset.judges(protocols()[name])} == {"source-trees"}


@pytest.mark.slow
def test_state_view_mirrors_the_compiled_arrays_and_reports_changes() -> None:
    run = run_of("source-trees", "compiled", 1)
    run.advance(8.0)
    sim: Any = run.simulation.sim
    seen = StateView(sim)
    state = seen.state()
    paths = [column.split(".") for column in storage.plain(to_interpreted(sim).st)]
    assert seen.changed()
    assert not seen.changed()
    for key, name in paths:
        assert getattr(getattr(state, key), name) == column_lists(sim)[f"{key}.{name}"]
    assert seen.changed()  # new columns were asked for
    assert not seen.changed()
    run.advance(8.4)
    assert seen.changed()
    assert {f"{k}.{f}": getattr(getattr(state, k), f) for k, f in paths} == column_lists(sim)
    column = next(c for c in sim.columns if c.field.name == "behind")
    before = seen.column("pubsub", "behind")
    column.data[-1] += 1
    assert seen.changed()
    assert seen.column("pubsub", "behind") is before
    assert before[-1][-1][-1] == column.data[-1]
    run.advance(34.5)  # a node joins: nothing is where it was
    assert seen.changed()
    assert seen.state().pubsub.wants == column_lists(sim)["pubsub.wants"]
    assert len(seen.state().pubsub.dist) == len(np.asarray(sim.links.degree)) == 10
    with pytest.raises(AttributeError):
        _ = seen.state().pubsub._nothing
