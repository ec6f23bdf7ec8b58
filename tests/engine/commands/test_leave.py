"""Tests the command `leave`, which ends a node's subscriptions and switches the node off a second later."""

from dataclasses import replace

import pytest

from engine.commands.leave import Leave
from engine.core.errors import ScenarioError
from engine.registry import BUILT_IN
from engine.run.report import run_report
from tests.engine.support import document_of, play, slow_unless, subscribe

RING = {"kind": "ring", "n": 4}
LEAVES = {"t": 1, "do": "leave", "node": "2"}


@pytest.mark.parametrize("name", [slow_unless(name == "flooding", name) for name in BUILT_IN])
def test_the_leave_command_equals_unsubscribing_and_then_failing_a_second_later(name):
    wanted = [("2", "x"), ("3", "x"), ("2", "y")] if BUILT_IN[name].services else []
    first = [subscribe(node, channel) for node, channel in wanted]
    ends = [subscribe("2", channel, 1) | {"do": "unsubscribe"} for node, channel in wanted if node == "2"]
    left, by_hand = (
        play(document_of(name, RING, [*first, *events], 2.5), judged=False)
        for events in ([LEAVES], [*ends, {"t": 2, "do": "fail-node", "node": "2"}])
    )
    assert left.counts == by_hand.counts
    assert left.simulation.sim.alive == [True, True, False, True]
    assert left.simulation.topics.of_node(2) == []


def test_a_live_leave_command_is_replayed_with_the_same_digest():
    run = play(document_of("flooding", RING, [subscribe("1"), subscribe("2")], 3), 1)
    run.command({"do": "leave", "nodes": ["1", "2"]})
    run.advance(1.99)
    assert all(run.simulation.sim.alive)
    run.advance(3)
    assert run.simulation.sim.alive == [True, False, False, True]
    assert play(run.scenario.model_dump(mode="json", by_alias=True, exclude_none=True)).digest == run.digest


def test_leave_has_no_effect_on_a_failed_node():
    events = [{"t": 0, "do": "fail-node", "node": "2"}, LEAVES, {"t": 1.5, "do": "restore-node", "node": "2"}]
    assert all(play(document_of("flooding", RING, events, 3)).simulation.sim.alive)


def test_a_node_may_be_removed_while_it_leaves():
    events = [subscribe("2"), LEAVES, {"t": 1, "do": "remove-node", "node": "2"}]
    assert play(document_of("flooding", RING, events, 3)).simulation.sim.alive == [True, True, False, True]


def test_leave_is_refused_for_a_protocol_without_unsubscribe():
    spec = BUILT_IN["flooding"]
    spec = replace(spec, requests=tuple(m for m in spec.requests if m.name != "unsubscribe"))
    with pytest.raises(ScenarioError, match="has no unsubscribe"):
        Leave.at(1.0, node="2").check_protocol(spec, "event")


CRASH = {"t": 1.2, "do": "fail-node", "node": "2"}
RESTORE = {"t": 1.4, "do": "restore-node", "node": "2"}


@pytest.mark.parametrize(
    ("events", "stays"),
    [
        ([RESTORE], True),
        ([CRASH, RESTORE], True),
        ([LEAVES | {"t": 1.1}, RESTORE], True),
        ([RESTORE, LEAVES | {"t": 1.5}], False),
        ([RESTORE | {"node": "0"}], False),
        ([CRASH], False),
    ],
)
def test_restoring_a_node_during_its_graceful_leave_cancels_the_shutdown_of_that_node_only(events, stays):
    run = play(document_of("flooding", RING, [LEAVES, LEAVES | {"node": "3"}, *events], 3))
    assert run.simulation.sim.alive == [True, True, stays, False]


@pytest.mark.parametrize(
    ("event", "faults", "ignored"),
    [
        (LEAVES | {"t": 1.5}, [(1, "leave"), (2, "fail-node")], 0),
        (LEAVES | {"t": 2.5}, [(1, "leave"), (2, "fail-node")], 1),
        (CRASH, [(1, "leave"), (1.2, "fail-node")], 0),
        (CRASH | {"do": "remove-node"}, [(1, "leave"), (1.2, "remove-node")], 0),
        ({"t": 1.5, "do": "restore-all"}, [(1, "leave"), (2, "fail-node")], 0),
    ],
)
def test_leave_switches_a_node_off_only_once_and_is_ignored_if_the_node_is_already_off(
    event, faults, ignored
):
    run = play(document_of("flooding", RING, [LEAVES, event], 4))
    report = run_report(run)
    found = [(x["t"], cause) for x in report["stabilisation"]["faults"] if x["t"] for cause in x["caused_by"]]
    assert (found, report["ignored_requests"]) == (faults, ignored)
    assert run.simulation.sim.alive == [True, True, False, True]
