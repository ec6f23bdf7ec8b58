"""Tests that with advertisements, brokers send subscriptions only towards their publishers."""

import pytest

from tests.engine.support import document_of, legitimate, play, publish, subscribe


def on_a_line(events, until):
    """Simulate a line of seven nodes, in which 4 subscribes to the channel of publisher 1, and 6 to an unused channel."""
    events = [subscribe("4"), subscribe("6", "other"), publish("1", 20), *events]
    line = {"kind": "line", "n": 7}
    return play(document_of("brokers", line, events, 150, params={"advertisements": 1}), until)


def records(run):
    """Return the pairs (broker, subscriber) of all stored subscriptions."""
    table = run.simulation.sim.st.filters
    return {(v, who) for v, row in enumerate(table.who) for who in row[: table.held[v]] if who >= 0}


def test_with_advertisements_subscriptions_are_stored_only_on_the_route_to_the_publisher():
    run = on_a_line([], 19)
    assert (run.counts["SUB"], run.counts["ADV"], legitimate(run)) == (0, 0, True)
    for t in (20.5, 100):
        run.advance(t)
        assert records(run) == {(1, 4), (2, 4), (3, 4)}
        assert legitimate(run)


def test_a_publisher_floods_the_first_event_on_a_channel_and_routes_later_events():
    run = on_a_line([publish("1", 32), publish("1", 32, "other"), publish("1", 44, "other")], 45)
    assert [(p.messages, list(p.delivered)) for p in run.publications] == [
        (6, [4]),
        (3, [4]),
        (6, [6]),
        (5, [6]),
    ]


def test_brokers_drop_subscriptions_after_the_publishers_advertisement_has_expired():
    reboot = [{"t": 30, "do": "fail-node", "node": "1"}, {"t": 31, "do": "restore-node", "node": "1"}]
    run = on_a_line(reboot, 90)
    assert (records(run), legitimate(run)) == (set(), True)


@pytest.mark.slow
@pytest.mark.parametrize(("field", "value"), [("advertised", 0), ("advertised_behind", 1), ("who", -1)])
def test_a_corrupted_broker_table_is_detected_and_then_repaired_by_periodic_renewal(field, value):
    run = on_a_line([publish("1", 65)], 40)
    row = getattr(run.simulation.sim.st.filters, field)[2]
    row[:] = [value] * len(row)
    run.advance(40.2)
    assert not legitimate(run)
    run.advance(66)
    assert (list(run.publications[1].delivered), legitimate(run)) == ([4], True)
