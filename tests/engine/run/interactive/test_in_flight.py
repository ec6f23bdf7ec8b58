"""Tests that a scheduling command affects exactly the listed message in flight, as the engine's trace confirms."""

import pytest

from engine.core.errors import ScenarioError
from engine.core.trace import RESCHEDULE
from engine.radios.ideal import ORDERS
from engine.run.interactive.in_flight import aimed, flights
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.commands.test_scheduling import act, flood
from tests.engine.support import document_of, publish, subscribe

GRID = {"kind": "grid", "rows": 2, "cols": 2}


def paused(document, t, **options):
    """Simulate the scenario until time t with a full trace, and return the run."""
    run = Run(load_scenario(document), trace="all", **options)
    run.advance(t)
    return run


def event_for(run, flight, **more):
    """Return a `drop-message` command for the hop and message name of this flight."""
    sender, receiver = (run.network.ids[v] for v in (flight.copy.sender, flight.copy.receiver))
    return {"do": "drop-message", "from": sender, "to": receiver, "message": flight.name, **more}


def dropped_by(run, give):
    """The sequence number, sender, receiver, content and time of arrival of the copy that a command drops."""
    other = Run(run.scenario, trace="all", saved=run.kept())
    give(other)
    (record,) = [record for record in other.drain() if record[0] == RESCHEDULE]
    return record[2], record[4], record[5], record[7], record[8]


def assert_exact(run):
    """Assert that each selectable flight is dropped by its `nth` and by its sequence number; return these flights."""
    selectable = [flight for flight in flights(run) if flight.nth is not None]
    for flight in selectable:
        copy, event = flight.copy, event_for(run, flight)
        expected = copy.seq, copy.sender, copy.receiver, copy.message, copy.due
        assert dropped_by(run, lambda other: other.command(event | {"nth": flight.nth})) == expected  # noqa: B023
        assert dropped_by(run, lambda other: other.take(aimed(other, event, copy.seq))) == expected  # noqa: B023
    return selectable


@pytest.mark.slow
@pytest.mark.parametrize("order", ORDERS)
def test_each_in_flight_copy_of_several_broadcasts_can_be_dropped_individually(order):
    radio = {"delay_s": 0.25, "order": order, "worst_delay_s": 2}
    events = act("delay", 10.05, by_s=5), act("drop", 10.05, to="D", nth=2)
    run = paused(flood(*events, publications=3, radio=radio), 10.125)
    selectable = [one for one in assert_exact(run) if one.name == "PUB"]
    assert len(selectable) == 3 * 3 - 1
    assert [(one.copy.receiver, one.nth) for one in selectable if one.is_held] == [(2, 1)]
    assert selectable[-1].is_held


def test_in_flight_messages_of_clients_and_of_several_layers_can_be_dropped_individually():
    events = [subscribe("c0"), publish("c1", 20), publish("c1", 20)]
    document = document_of("hash", GRID, events, 30, clients={"count": 2}, radio={"delay_s": 0.4})
    selectable = assert_exact(paused(document, 20.1))
    assert any(one.copy.is_access and one.nth == 2 for one in selectable)


def test_messages_due_at_the_current_instant_cannot_be_selected_by_a_command():
    run = paused(flood(publish("B", 10.125)), 10.2)
    run.step_event()  # C gets the first publication, and forwards it
    names, copies = run.network.ids, [one for one in flights(run) if one.name == "PUB"]
    assert [(names[one.copy.receiver], one.copy.due, one.nth) for one in copies] == [
        ("D", 10.25, None),
        ("E", 10.25, None),
        ("C", 10.375, 1),
        ("D", 10.375, 1),
        ("E", 10.375, 1),
        ("B", 10.5, 1),
    ]
    assert set(copies[2:]) <= set(assert_exact(run))


def test_an_in_flight_message_of_a_removed_node_cannot_be_selected_by_a_command():
    run = paused(flood({"t": 10.1, "do": "remove-node", "node": "C"}), 10.125)
    assert [run.network.ids[one.copy.receiver] for one in assert_exact(run) if one.name == "PUB"] == [
        "D",
        "E",
    ]


def test_a_shared_medium_lists_no_messages_in_flight_and_rejects_drop_message():
    run = paused(document_of("flooding", GRID, [], 5, radio={"kind": "unit-disk"}), 1)
    a, b = run.network.ids[:2]
    assert flights(run) == []
    with pytest.raises(ScenarioError, match="shared medium"):
        aimed(run, {"do": "drop-message", "from": a, "to": b, "message": "PUB"}, 0)


def test_only_commands_that_deliver_delay_or_drop_a_message_accept_its_sequence_number():
    with pytest.raises(ScenarioError, match="only these commands"):
        aimed(paused(flood(), 10.125), {"do": "fail-node", "node": "B"}, 0)


@pytest.mark.slow
@pytest.mark.parametrize("order", ["fifo", "random"])
def test_both_engines_list_the_same_messages_in_flight_and_keep_equal_digests(order):
    document = flood(
        act("delay", 10.05, by_s=5),
        publications=3,
        radio={"delay_s": 0.25, "order": order, "worst_delay_s": 2},
    )
    interpreted, compiled = paused(document, 10.125), paused(document, 10.125, engine="compiled")
    assert flights(compiled) == flights(interpreted) != []
    for run in (interpreted, compiled):
        flight = flights(run)[4]
        run.take(aimed(run, event_for(run, flight), flight.copy.seq))
        run.advance(20)
    assert compiled.digest == interpreted.digest
