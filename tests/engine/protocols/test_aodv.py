"""Tests that AODV discovers a route once, uses it while it lasts, and replaces it when it breaks."""

from dataclasses import replace
from typing import Any

import pytest

from engine import registry
from engine.core.declare import Net
from engine.layers.aodv import AODV_LAYER, Arrived, Send
from engine.layers.aodv_state import RREQ_RATELIMIT
from engine.layers.application import Publish
from engine.protocols.aodv import AODV, UNICASTS
from engine.run import views
from engine.run.run import Run
from tests.engine.support import document_of, long_unless, play, publish, subscribe


def document(
    topology: dict[str, Any], subscribers: list[str], events: list[dict[str, Any]]
) -> dict[str, Any]:
    """Return an AODV scenario with these events, in which `subscribers` subscribe at the beginning."""
    return document_of("aodv", topology, [*map(subscribe, subscribers), *events], 40)


def route(run: Run, v: int, w: int) -> list[int]:
    """Return the nodes on the route from v to w, following each node's routing table."""
    a, way = run.simulation.sim.st.aodv, [v]
    while way[-1] != w and a.next[way[-1]][w] >= 0 and len(way) < 10:
        way.append(a.peer[way[-1]][a.next[way[-1]][w]])
    return way


def test_a_route_is_discovered_once_and_used_until_it_expires() -> None:
    run = play(document({"kind": "line", "n": 5}, ["4"], [publish("0", t) for t in (10, 12, 20)]), 11.0)
    assert route(run, 0, 4) == [0, 1, 2, 3, 4]
    searches = run.counts["RREQ"]
    run.advance(13.0)
    assert run.counts["RREQ"] == searches
    run.advance(40.0)
    assert run.counts["RREQ"] > searches
    assert [p.messages for p in run.publications] == [4, 4, 4]
    assert [len(p.delivered) for p in run.publications] == [1, 1, 1]


def test_a_broken_route_is_replaced_by_another() -> None:
    events = [publish("0", t) for t in (10, 11, 12, 13, 14, 15, 16, 17)]
    run = play(document({"kind": "ring", "n": 7}, ["3"], events), 12.5)
    assert route(run, 0, 3) == [0, 1, 2, 3]
    run.command({"do": "fail-node", "node": "2"})
    run.advance(18.0)
    assert run.counts["RERR"] > 0
    assert route(run, 0, 3) == [0, 6, 5, 4, 3]
    run.advance(40.0)
    delivered = [len(p.delivered) for p in run.publications]
    assert delivered[:3] == [1, 1, 1]
    assert delivered[-2:] == [1, 1]


def test_events_for_an_unreachable_node_are_dropped_when_route_discovery_gives_up() -> None:
    run = play(document({"kind": "line", "n": 5}, ["4"], [publish("0", 10)]), 5.0)
    run.command({"do": "fail-node", "node": "3"})
    run.advance(11.0)
    assert run.simulation.sim.st.aodv.owed[0].count(4) == 1
    run.advance(40.0)
    assert run.simulation.sim.st.aodv.owed[0].count(4) == 0
    assert not run.publications[0].delivered


def test_route_requests_obey_the_rate_limit() -> None:
    star = {"kind": "star", "n": 40}
    run = play(document(star, [str(v) for v in range(2, 40)], [publish("1", 10)]), 9.99)
    own = run.simulation.sim.st.aodv.request
    for second in range(1, 4):
        run.advance(10.0 + second)
        assert own[1] <= (second + 1) * RREQ_RATELIMIT
    run.advance(40.0)
    assert own[1] > 3 * RREQ_RATELIMIT
    assert sorted(run.publications[0].delivered) == list(range(2, 40))


def test_the_inspector_shows_routes_and_the_events_that_wait_for_them() -> None:
    run = play(document({"kind": "line", "n": 4}, ["3"], [publish("0", 10)]), 12.5)

    def cells() -> list[list[str]]:
        table = views.inspect(run.simulation, 0)["table"]
        assert table["columns"] == ["to", "next hop", "hops", "valid for", "events waiting"]
        return [row["cells"][:3] + row["cells"][4:] for row in table["rows"]]

    assert cells() == [["1", "1", "1", "0"], ["3", "1", "3", "0"]]
    run.command({"do": "fail-node", "node": "2"})
    run.advance(18.0)
    run.command({"do": "publish", "node": "0", "channel": "c"})
    run.advance(18.1)
    assert cells()[-1] == ["3", "–", "–", "1"]


def by_way_of_node_0(st: Any, net: Net, v: int, j: int, m: Publish) -> None:
    """A rule that sends every publication to node 0 first."""
    net.after(v, 0.0, Send(0, m.channel, m.publication))


def to_the_last_node(st: Any, net: Net, v: int, j: int, m: Arrived) -> None:
    """A rule by which node 0 relays an event to the last node, which delivers it."""
    if v == 0:
        net.after(v, 0.0, Send(st.env.n - 1, m.channel, m.publication))
    else:
        net.deliver(v, m.channel, m.publication)


@pytest.mark.parametrize("engine", ["interpreted", long_unless(False, "compiled")])
def test_a_custom_protocol_layer_can_send_messages_over_aodv_routes(
    engine: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    rules: dict[type, Any] = {**UNICASTS.on, Publish: by_way_of_node_0, Arrived: to_the_last_node}
    relay = replace(AODV, layers=(AODV_LAYER, replace(UNICASTS, on=rules)))
    monkeypatch.setitem(registry.PROTOCOLS, "aodv", relay)
    run = play(document({"kind": "line", "n": 5}, ["4"], [publish("2", 10)]), engine=engine)
    assert (run.publications[0].messages, list(run.publications[0].delivered)) == (2 + 4, [4])


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
def test_publishers_send_only_to_the_current_subscribers_of_the_channel(engine: str) -> None:
    events = [
        {**subscribe("4"), "channel": "another"},
        publish("0", 10),
        {**subscribe("3"), "t": 15, "do": "unsubscribe"},
        publish("0", 20),
        {"t": 25, "do": "add-node", "id": "new", "x": 0, "y": 1, "links": ["0"]},
        publish("new", 30),
    ]
    run = play(document({"kind": "line", "n": 5}, ["1", "3"], events), engine=engine)
    assert [(p.messages, sorted(p.delivered)) for p in run.publications] == [
        (1 + 3, [1, 3]),
        (1, [1]),
        (2, [1]),
    ]
