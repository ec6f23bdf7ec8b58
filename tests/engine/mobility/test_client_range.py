"""A client's link to its router works only within the range, under every radio and every protocol."""

import pytest

from engine.core.medium.meter import HEARD
from engine.run.run import Run
from tests.engine.support import play, slow_unless

ROUTERS = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 20, "y": 0}]
LEAVES = [[0, 25, 0], [30, 25, 0], [31, 5000, 0]]
RETURNS = [*LEAVES, [33, 5000, 0], [34, 25, 0]]


def document(protocol, path=None, radio="ideal", events=(), publisher="a", subscriber="c0", times=(29, 32)):
    """Two routers with a range of 30 m, and a client at router b. The times are those of the publications."""
    events = [
        {"t": 0, "do": "subscribe", "node": subscriber, "channel": "a"},
        *({"t": t, "do": "publish", "node": publisher, "channel": "a"} for t in times),
        *events,
    ]
    return {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": ROUTERS, "range_m": 30},
        "clients": {"at": ["b"], "count": 2},
        "protocol": {"name": protocol},
        "radio": {"kind": radio} | ({"shadowing_db": 0} if radio == "log-distance" else {}),
        "mobility": {"kind": "trace", "paths": {"c0": path}} if path else {"kind": "static"},
        "events": sorted(events, key=lambda event: event["t"]),
        "duration_s": times[-1] + 0.9,
    }


def deliveries(doc):
    """Return the numbers of actual and of expected deliveries of each publication."""
    return [(len(p.delivered), len(p.expected)) for p in play(doc).publications]


@pytest.mark.parametrize(
    "radio", [slow_unless(x == "ideal", x) for x in ("ideal", "unit-disk", "log-distance")]
)
@pytest.mark.parametrize("protocol", ["mft", "simple-routing", "hash", "spine", "rb"])
@pytest.mark.parametrize(("publisher", "subscriber"), [("c1", "c0"), ("c0", "c1")])
def test_a_client_out_of_range_neither_receives_nor_sends(protocol, radio, publisher, subscriber):
    doc = document(protocol, LEAVES, radio, publisher=publisher, subscriber=subscriber)
    assert deliveries(doc) == [(1, 1), (0, 1)]


@pytest.mark.parametrize("protocol", ["simple-routing", "hash"])
def test_the_link_works_again_when_the_client_returns(protocol):
    assert deliveries(document(protocol, RETURNS, times=(32, 45))) == [(0, 1), (1, 1)]


@pytest.mark.parametrize("protocol", ["simple-routing", "hash"])
@pytest.mark.parametrize(("x", "delivered"), [(50, 1), (50.1, 0), (-30, 1)])
def test_a_client_that_stays_at_one_position_needs_a_router_within_the_range(protocol, x, delivered):
    assert deliveries(document(protocol, [[0, x, 0]], times=(14,))) == [(delivered, 1)]


@pytest.mark.parametrize("protocol", ["mft", "hash"])
def test_move_node_breaks_the_link_of_a_static_client_and_attach_restores_it(protocol):
    events = [
        {"t": 30, "do": "move-node", "node": "b", "x": -29, "y": 0},
        {"t": 33, "do": "attach", "node": "c0", "to": "a"},
    ]
    assert deliveries(document(protocol, events=events[:1])) == [(1, 1), (0, 1)]
    assert deliveries(document(protocol, events=events, times=(45,))) == [(1, 1)]


def test_a_client_out_of_range_hears_no_bytes():
    run = play(document("hash", [[0, 5000, 0]]))
    assert run.simulation.sim.meter().traffic[HEARD][run.network.index("c0")] == 0


@pytest.mark.parametrize(("protocol", "radio"), [("simple-routing", "unit-disk"), ("hash", "ideal")])
def test_a_snapshot_keeps_a_client_out_of_range(protocol, radio):
    doc = document(protocol, RETURNS, radio, times=(32, 35))
    resumed = Run.resume(play(doc, 31.5).snapshot())
    resumed.advance(doc["duration_s"])
    assert resumed.digest == play(doc).digest


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [pytest.param("simple-routing", marks=pytest.mark.long), "hash"])
def test_both_engines_break_and_restore_the_link_alike(protocol):
    rebuild = {"t": 31.5, "do": "attach", "node": "c1", "to": "a"}  # copies the state between the engines
    doc = document(protocol, RETURNS, events=[rebuild], times=(29, 32, 45))
    assert play(doc, engine="compiled").digest == play(doc).digest
