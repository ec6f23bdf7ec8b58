"""Tests that Phoenix delivers every event once to subscribers that move between brokers or out of range."""

from random import Random

import pytest

from engine.core.declare import NONE
from engine.run import views
from tests.engine.support import (
    Path,
    legitimate,
    long_unless,
    play,
    publish,
    subscribe,
    subscriber_away,
    walkers,
)

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("until", [23.0, 50.0])
def test_a_returning_subscriber_gets_every_event_exactly_once(until: float) -> None:
    run = play(subscriber_away(until, "phoenix"), 20.0)
    migrations = run.counts["MIG"]
    run.advance(100.0)
    assert [len(p.delivered) for p in run.publications] == [1] * 45
    assert sum(p.duplicates for p in run.publications) == 0
    assert run.counts["MIG"] - migrations == 3
    assert legitimate(run)


def test_events_for_an_absent_subscriber_are_stored_only_at_its_last_broker() -> None:
    run = play(subscriber_away(50.0, "phoenix"), 20.0)
    run.advance(30.5)
    assert views.node_columns(run.simulation)["kept"] == [10, 0, 0, 0, 0]
    table = views.inspect(run.simulation, run.network.index("b1"))["table"]
    assert table["columns"] == ["subscriber", "channels", "next hop", "moved at", "events kept"]
    assert [row["cells"][-1] for row in table["rows"]] == ["10"]


@pytest.mark.parametrize("seed", [long_unless(k == 0, k) for k in range(5)])
def test_mobile_subscribers_get_every_event_exactly_once(seed: int) -> None:
    """Subscribers move among static brokers for a minute, and then stop beside them."""
    r, subscribers = Random(seed), [f"s{k}" for k in range(5)]
    places = {f"b{k}": [8.0 * k, 0.0] for k in range(8)} | {"p": [30.0, 5.0]}
    paths: dict[str, Path] = {}
    for k, node in enumerate(subscribers):
        walk = [[t, r.uniform(0, 60), r.uniform(-20, 20)] for t in range(15, 60, 5)]
        places[node] = [12.0 * k, 5.0]
        paths[node] = [[10.0, *places[node]], *walk, [60.0, *places[node]]]
    events = [subscribe(node, t=5) for node in subscribers]
    events += [publish("p", t) for t in [*range(10, 60), 80, 81]]
    run = play(walkers(places, paths, "phoenix", events=events, seed=seed))
    assert run.counts["REP"] > 50
    assert all(s == NONE for row in run.simulation.sim.st.routes.owed for s in row)
    assert [len(p.delivered) for p in run.publications] == [5] * 52
    assert sum(p.duplicates for p in run.publications) == 0
    assert legitimate(run)
