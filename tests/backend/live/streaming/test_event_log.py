"""Tests that the event log shows the nodes in a message's fields by name."""

from typing import Any

import pytest

from backend.live.streaming.event_log import of_record
from engine.core.trace import SEND
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

NODE_FIELDS = {
    "aodv": {"origin", "target"},
    "source-trees": {"source"},
    "simple-routing": {"s", "leader"},
    "phoenix": {"s", "leader"},
    "mft": {"s", "leader"},
    "psvr": set(),
}


@pytest.mark.parametrize("protocol", NODE_FIELDS)
def test_the_event_log_shows_node_names_instead_of_indices_in_message_fields(protocol: str) -> None:
    brokers = "leader" in NODE_FIELDS[protocol]
    subscriber, publisher = ("c0", "c1") if brokers else ("a", "d")
    document: dict[str, Any] = {
        "version": 1,
        "duration_s": 30,
        "topology": {"kind": "builtin", "name": "psvr-fig5"},
        "protocol": {"name": protocol},
        "events": [
            {"t": 15, "do": "subscribe", "node": subscriber, "channel": "c"},
            {"t": 25, "do": "publish", "node": publisher, "channel": "c"},
        ],
        **({"clients": {"at": ["a", "d"]}} if brokers else {}),
    }
    run = Run(load_scenario(document))
    run.watch("all")
    run.advance(30)
    named = set()
    for record in run.drain():
        if record[0] != SEND:
            continue
        for field, shown in of_record(record, run.protocol.messages, run.simulation).fields.items():
            value = getattr(record[7], field)
            if field in NODE_FIELDS[protocol]:
                assert shown == (run.network.names[value] if value >= 0 else "none")
                named.add(field)
            else:
                assert shown == value
    assert named == NODE_FIELDS[protocol]
