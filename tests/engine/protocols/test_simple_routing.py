"""Tests that Simple Routing floods subscriptions once, forwards events by next hops, and does not follow mobile clients."""

import pytest

from engine.run import views
from tests.engine.support import Path, legitimate, play, publish, reached, subscribe, walkers

pytestmark = pytest.mark.slow

PLACES = {
    "b1": [0.0, 0.0],
    "b2": [10.0, 0.0],
    "b3": [20.0, 0.0],
    "s": [-5.0, 0.0],
    "t": [-5.0, 5.0],
    "p": [25.0, 0.0],
}


def test_a_subscription_reaches_all_brokers_and_an_event_is_sent_once_per_next_hop() -> None:
    events = [subscribe("s", t=10), subscribe("t", t=11), publish("p", 20)]
    run = play(walkers(PLACES, {"p": [[1, 25, 0]]}, "simple-routing", events=events), 30.0)
    assert run.counts["SUB"] == 2 * 3
    assert (run.publications[0].messages, reached(run)) == (3 + 2, [["s", "t"]])
    assert legitimate(run)
    table = views.inspect(run.simulation, run.network.index("b2"))["table"]
    assert [row["cells"] for row in table["rows"]] == [["s", "c", "b1"], ["t", "c", "b1"]]
    run.command({"do": "unsubscribe", "node": "s", "channel": "c"})
    run.command({"do": "publish", "node": "p", "channel": "c"})
    run.advance(31.0)
    assert reached(run)[1] == ["t"]


def test_a_subscription_made_out_of_range_takes_effect_once_the_client_finds_a_broker() -> None:
    path: Path = [[0, 0, 90], [15, 0, 90], [16, -5, 0]]
    events = [subscribe("s", t=5), publish("p", 30)]
    run = play(walkers({**PLACES, "s": [0.0, 90.0]}, {"s": path}, "simple-routing", events=events), 31.0)
    assert reached(run) == [["s"]]


def test_an_unacknowledged_subscription_message_is_sent_again() -> None:
    loss = {"do": "set-loss", "link": ["b1", "b2"]}
    events = [
        {"t": 10, "loss": 1.0, **loss},
        subscribe("s", t=10),
        {"t": 11.9, "loss": 0.0, **loss},
        publish("p", 20),
    ]
    run = play(walkers(PLACES, {"p": [[1, 25, 0]]}, "simple-routing", events=events), 30.0)
    assert run.counts["SUB"] > 3
    assert reached(run) == [["s"]]


def test_a_client_that_moves_to_another_broker_gets_no_more_events() -> None:
    path: Path = [[20, -5, 0], [25, 25, 5]]
    events = [subscribe("s", t=10), publish("p", 15), publish("p", 40)]
    run = play(walkers(PLACES, {"s": path}, "simple-routing", events=events), 50.0)
    assert reached(run) == [["s"], []]
    assert not legitimate(run)
