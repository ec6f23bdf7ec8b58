"""Subscriptions by content: their room, their replay, and whom they serve."""

from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.registry import protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of

by_name = pytest.mark.parametrize("protocol", [spec.name for spec in protocols().values() if spec.by_content])


def begin(
    protocol: str,
    topology: dict[str, Any],
    events: list[dict[str, Any]],
    engine: str = "interpreted",
    **params: Any,
) -> Run:
    """A run that is about to begin."""
    return Run(load_scenario(document_of(protocol, topology, events, 30, params=params)), engine=engine)


@by_name
def test_more_subscriptions_than_there_is_room_for_are_an_error(protocol: str) -> None:
    events = [{"t": 5, "do": "subscribe", "node": "0", "channel": f"c{k}"} for k in range(3)]
    with pytest.raises(ScenarioError) as refused:
        begin(protocol, {"kind": "line", "n": 3}, events, records=2).advance(10)
    assert refused.value.path == "protocol.params.records"


@pytest.mark.slow
@by_name
def test_a_run_replays_alike_with_subscriptions_that_were_made_live(
    protocol: str,
) -> None:
    run = begin(protocol, {"kind": "ring", "n": 5}, [])
    run.advance(10)
    for k in range(60):
        run.command({"do": "subscribe", "node": "0", "channel": f"c{k}"})
    run.advance(30)
    again = Run(run.scenario)
    again.advance(30)
    assert again.digest == run.digest


def test_spine_serves_only_the_clients_of_a_network_that_has_some() -> None:
    events = [{"t": 0, "do": "subscribe", "node": "r0-0", "channel": "news"}]
    with pytest.raises(ScenarioError, match=r"events\[0\]\.node: .*only them"):
        begin("spine", {"kind": "zones", "Z": 2, "clients": 1}, events).advance(1.0)


@pytest.mark.slow
def test_room_for_subscriptions_counts_those_that_nodes_still_remember() -> None:
    events = [
        {"t": 10 + 0.1 * k, "do": what, "node": str(k % 6), "channel": f"c{k}"}
        for k in range(100)
        for what in ("subscribe", "unsubscribe")
    ]
    begin("brokers", {"kind": "ring", "n": 6}, events).advance(30)
    with pytest.raises(ScenarioError, match=r"protocol\.params\.records: .*more than 50"):
        begin("brokers", {"kind": "ring", "n": 6}, events, records=50).advance(30)


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def test_more_contacts_than_there_is_room_for_are_an_error_unless_a_fault_made_them(engine: str) -> None:
    crowd = {"kind": "zones", "Z": 1, "clients": 8}
    with pytest.raises(ScenarioError, match=r"protocol\.params\.contacts: .*more than 6"):
        begin("spine", crowd, [], engine, contacts=6).advance(20)
    fault = {"t": 0, "do": "corrupt", "node": "*", "layer": "*"}
    begin("spine", crowd, [fault], engine, contacts=6).advance(20)
