"""Tests that a protocol's class is corrupted only through its method `corrupt`, and that other faults are refused."""

import pytest

from engine.core.errors import ScenarioError
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.metrics import Results
from engine.run.run import Run
from engine.run.worst_start import worst
from engine.scenario.scenario import load_scenario
from tests.engine.check.classes import FLOOD, changed, loaded

WITHOUT = changed(FLOOD, "self.seen = set()", "self.seen = set(); self.neighbours")
WITH = WITHOUT + "\n    def corrupt(self):\n        self.count('hits')\n"
NO_METHOD = "MyFlood cannot be corrupted, because its class has no method corrupt"
STORM = {"do": "storm", "duration_s": 2, "corruptions_per_s": 5}
HOP = {"from": "a", "to": "b"}


def document(source, *events):
    topology = {"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": [["a", "b"]]}
    events = [{"t": 5, **event} for event in events]
    protocol = {"name": loaded(source)}
    return {"version": 1, "topology": topology, "protocol": protocol, "events": events, "duration_s": 15}


def finished(source, *events):
    """Simulate the protocol with this source on two nodes, with these commands, and return the finished run."""
    run = Run(load_scenario(document(source, *events)))
    run.advance(15)
    return run


def corrupt(layer, **more):
    return {"do": "corrupt", "node": "*", "layer": layer, **more}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "event", "field", "reason"),
    [
        (WITHOUT, corrupt("*"), "layer", NO_METHOD),
        (WITHOUT, corrupt("my-flood"), "layer", NO_METHOD),
        (WITHOUT, STORM, "corruptions_per_s", NO_METHOD),
        (WITH, corrupt("my-flood", field="seen"), "field", "decides which attributes change"),
        (WITH, {"do": "plant", "fault": "wrong-table", "where": ["a"]}, "fault", "has no routing table"),
        (WITH, {"do": "inject", "message": "FLOOD", **HOP}, "message", "cannot make up"),
        (WITH, {"do": "set-timer", "node": "a", "timer": "tick", "in_s": 0}, "timer", "self.every"),
    ],
    ids=range(7),
)
def test_a_fault_that_a_protocol_class_cannot_support_is_refused_with_the_reason(
    source, event, field, reason
):
    with pytest.raises(ScenarioError, match=reason) as refusal:
        finished(source, event)
    assert refusal.value.path == f"events[0].{field}"


@pytest.mark.parametrize(("layer", "hits"), [("*", 2), ("my-flood", 2), ("neighbourhood", 0)])
def test_the_corrupt_command_calls_the_corrupt_method_once_at_each_node(layer, hits):
    assert finished(WITH, corrupt(layer)).simulation.sim.own_counters == {"count.hits": hits}


def test_a_fault_storm_with_corruptions_calls_the_corrupt_method_of_a_protocol_class():
    assert finished(WITH, STORM).simulation.sim.own_counters["count.hits"] > 0


def test_the_neighbourhood_layer_and_messages_can_be_corrupted_without_a_corrupt_method():
    run = finished(
        WITHOUT,
        {"do": "subscribe", "node": "b", "channel": "x"},
        {"do": "publish", "node": "a", "channel": "x"},
        {"do": "corrupt-messages", "share": 1},
        corrupt("neighbourhood", t=6),
        {"do": "inject", "message": "HELLO", "t": 6, **HOP},
        {"do": "set-timer", "node": "a", "timer": "hello", "in_s": 0, "t": 6},
    )
    assert len(run.applied) == 6
    assert run.simulation.interpreted().sim.st.own.node[1].seen == {0}  # a forgery that nobody published


@pytest.mark.parametrize(("source", "reason"), [(WITHOUT, NO_METHOD), (WITH, "no judge tells")], ids=range(2))
def test_the_worst_start_search_refuses_a_protocol_class_unless_limited_to_its_neighbourhood_layer(
    source, reason
):
    with pytest.raises(ScenarioError, match=reason):
        worst(document(source), tries=1)
    assert worst(document(source), tries=1, layer="neighbourhood").tries == 1


def test_a_corrupted_protocol_class_has_no_recovery_time_though_its_lower_layer_recovers():
    run = finished(WITH, corrupt("*"))
    assert Results(run).healed_s is None
    assert Results(run).stabilised_s["neighbourhood"] is not None
    assert [healing["healed"] for healing in live_metrics(run)["healings"]] == [None, None]
