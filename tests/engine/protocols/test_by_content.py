"""Tests the table sizes, the replay and the allowed subscribers of content-based protocols."""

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
    """Return a new run of the protocol, at time 0."""
    return Run(load_scenario(document_of(protocol, topology, events, 30, params=params)), engine=engine)


@by_name
def test_a_run_fails_if_a_node_has_more_subscriptions_than_its_table_size_allows(protocol: str) -> None:
    events = [{"t": 5, "do": "subscribe", "node": "0", "channel": f"c{k}"} for k in range(3)]
    with pytest.raises(ScenarioError) as refused:
        begin(protocol, {"kind": "line", "n": 3}, events, records=2).advance(10)
    assert refused.value.path == "protocol.params.records"


@pytest.mark.slow
@by_name
def test_a_run_with_live_subscriptions_replays_with_the_same_digest(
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


def test_spine_rejects_subscriptions_by_routers_if_the_network_has_clients() -> None:
    events = [{"t": 0, "do": "subscribe", "node": "r0-0", "channel": "news"}]
    with pytest.raises(ScenarioError, match=r"events\[0\]\.node: .*only them"):
        begin("spine", {"kind": "zones", "Z": 2, "clients": 1}, events).advance(1.0)


@pytest.mark.slow
def test_the_subscription_table_has_room_for_cancelled_entries_that_have_not_expired() -> None:
    events = [
        {"t": 10 + 0.1 * k, "do": what, "node": str(k % 6), "channel": f"c{k}"}
        for k in range(100)
        for what in ("subscribe", "unsubscribe")
    ]
    begin("brokers", {"kind": "ring", "n": 6}, events).advance(30)
    with pytest.raises(ScenarioError, match=r"protocol\.params\.records: .*more than 50"):
        begin("brokers", {"kind": "ring", "n": 6}, events, records=50).advance(30)


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def test_overflowing_spines_contact_table_is_an_error_except_after_memory_corruption(engine: str) -> None:
    crowd = {"kind": "zones", "Z": 1, "clients": 8}
    with pytest.raises(ScenarioError, match=r"protocol\.params\.contacts: .*more than 6"):
        begin("spine", crowd, [], engine, contacts=6).advance(20)
    fault = {"t": 0, "do": "corrupt", "node": "*", "layer": "*"}
    begin("spine", crowd, [fault], engine, contacts=6).advance(20)
