"""Tests, from the source and at run time, that rules use only their own node's state and write only their own layer."""

import inspect
import sys
from types import ModuleType

import pytest

from engine.check.guard import Guard
from engine.core.declare import Layer
from engine.layers import branches, next_subscribers, on_ring
from engine.registry import protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.locality import violations
from tests.engine.support import document_of, publish, subscribe

LAYERS = {id(layer): layer for spec in protocols().values() for layer in spec.layers if not layer.objects}
"""The declared layers. The methods of a class have no access to `st`."""


@pytest.mark.slow
@pytest.mark.parametrize("layer", LAYERS.values(), ids=lambda layer: layer.name)
def test_handler_source_code_accesses_only_its_own_node_and_writes_only_its_own_layer(layer: Layer) -> None:
    names = {thing.__module__ for thing in (layer.state, *layer.every, *layer.on.values())}
    for name in names:
        assert violations(inspect.getsource(sys.modules[name]), layer.key, name) == []


@pytest.mark.slow
@pytest.mark.parametrize("protocol", protocols())
def test_no_handler_accesses_another_nodes_state_during_a_run(protocol: str) -> None:
    requests = [subscribe("c1", t=9.0), publish("c0", 12.0)] if protocols()[protocol].services else []
    # Corruption fills a store of events, and its rules search all of it for each event.
    params = {p.name: 64 for p in protocols()[protocol].all_params() if p.name == "store"}
    events = [{"t": 1, "do": "corrupt", "node": "*", "layer": "*"}, *requests]
    document = document_of(protocol, {"kind": "zones", "Z": 3, "clients": 3}, events, 13, params=params)
    # With their declared periods, the trees spread the subscription in time for the publication.
    run = Run(load_scenario(document | {"protocol_defaults": "declared"}))
    Guard(run.simulation.interpreted().sim).watch_state()
    run.advance(13.0)
    assert not requests or run.publications[0].messages > 0


@pytest.mark.parametrize("module", [branches, next_subscribers, on_ring], ids=lambda module: module.__name__)
def test_shared_helper_modules_write_no_protocol_state(module: ModuleType) -> None:
    assert violations(inspect.getsource(module), "", module.__name__) == []


def test_the_locality_check_rejects_a_per_node_judge_that_reads_another_nodes_state() -> None:
    body = "(st, truth, {}):\n    x = st.tree.dist[truth.peer[v][0]]\n"
    assert violations("def wrong" + body.format("v"), "tree")
    assert not violations("def judge" + body.format("wrong"), "tree")


@pytest.mark.parametrize(
    ("line", "complaint"),
    [
        ("st.tree.dist[j] = 0", "another node's state"),
        ("x = st.tree.dist[st.hood.peer[v][j]]", "another node's state"),
        ("st.ring.size[v] = 0", "writes layer ring"),
        ("near = st.ring.near[v][j]; near[0] = 1", "writes layer ring"),
        ("ring = st.ring; ring.size[v] = 1", "writes layer ring"),
        ("x = min(st.tree.dist)", "used without the index of a node"),
    ],
)
def test_locality_violations_are_reported_with_their_line_and_cause(line: str, complaint: str) -> None:
    source = f"def rule(st, net, v, j, m):\n    {line}\n"
    (found,) = violations(source, "tree", "rule.py")
    assert found.startswith("rule.py:2: ")
    assert complaint in found
