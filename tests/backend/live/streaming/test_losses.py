"""Tests that the map, the log, the air view and previews agree on which frames are lost."""

import pytest

from backend.live.streaming.trace_reader import TraceReader
from engine.core.trace import DROP, REASONS
from engine.run.air.recorder import Recorder
from engine.run.interactive.preview import Trial
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.run.air.test_air import placed
from tests.engine.support import document_of, publish, subscribe

TOPOLOGY = placed({"A": (0, 0), "B": (90, 0)}) | {"range_m": 100}
CHANGES = {
    # The command, and the reason of a lost broadcast and of a lost unicast.
    "moved": ({"do": "move-node", "node": "B", "x": 2500, "y": 0}, None, "dead-link"),
    "link removed": ({"do": "remove-link", "link": ["A", "B"]}, None, "dead-link"),
    "node removed": ({"do": "remove-node", "node": "B"}, None, "dead-node"),
    "link failed": ({"do": "fail-link", "link": ["A", "B"]}, "dead-link", "dead-link"),
    "node failed": ({"do": "fail-node", "node": "B"}, "dead-node", "dead-node"),
}


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize("protocol", ["flooding", "psvr"])
def test_every_view_counts_the_same_losses(protocol, change):
    command, of_broadcast, of_unicast = CHANGES[change]
    reason = of_broadcast if protocol == "flooding" else of_unicast
    expected = [reason] if reason else []
    events = [subscribe("B"), {"t": 20, **command}, publish("A", 20.01)]
    run = Run(load_scenario(document_of(protocol, TOPOLOGY, events, 21)))
    run.advance(20.005)
    run.drain()
    reader, recorder = TraceReader(run), Recorder(run)
    run.advance(20.01)  # the frame is sent in one batch, and dropped in the next batch
    batches = [reader.read()]
    air = recorder.follow(1).air
    run.advance(20.5)
    batches.append(reader.read())
    recorder.read([record for batch in batches for record in batch.records])

    assert len(air["frames"]) == 1
    assert [loss["reason"] for loss in air["losses"]] == expected
    on_map = [r for batch in batches for r in batch.traffic if r[0] == DROP and r[5] in reader.publications]
    assert [REASONS[record[6]] for record in on_map] == expected
    names = {run.protocol.messages[kind].name for kind in reader.publications}
    in_log = [x for x in reader.node_lines(run.network.index("B")) if x.kind == "loss" and x.message in names]
    assert len(in_log) == len(expected)

    trial = Trial(Run(load_scenario(document_of(protocol, TOPOLOGY, events[:2], 21))))
    trial.run.advance(20.01)
    list(trial.simulate([{"do": "publish", "node": "A", "channel": events[0]["channel"]}]))
    assert [hop.outcome for hop in trial.story()[0].hops if hop.lost] == expected
