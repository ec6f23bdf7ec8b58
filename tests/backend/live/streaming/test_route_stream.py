"""Tests that routing entries are recorded for, and sent to, only the viewers who want them."""

import asyncio
from types import SimpleNamespace

import pytest

from backend.live.streaming.route_stream import RouteStream
from backend.live.streaming.viewer import Viewer as SessionViewer
from engine.run.routes.facts import RouteFacts
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import Viewer, kind

DOCUMENT = {
    "version": 1,
    "topology": {"kind": "builtin", "name": "psvr-fig4"},
    "protocol": {"name": "psvr", "params": {"root": "X"}},
    "events": [{"t": 24, "do": "subscribe", "node": "n10", "channel": "news"}],
    "duration_s": 40,
}


def test_nothing_is_recorded_without_a_viewer_who_wants_it_and_a_hidden_fault_is_not_given_away():
    run, sent = Run(load_scenario(DOCUMENT)), []
    stream, rules = RouteStream(run), list(run.simulation.sim.handlers)
    viewer = SessionViewer(SimpleNamespace(), "owner", 1.0)
    viewer.send = lambda text, key: sent.append(text)
    stream.watch([viewer])
    assert run.simulation.sim.handlers == rules
    viewer.wants_air = True
    stream.watch([viewer])
    run.advance(26)
    stream.emit(None, is_hidden=True)
    assert not sent
    stream.emit(None, is_hidden=False)
    stream.emit(None, is_hidden=False)
    assert len(sent) == 1
    stream.watch([])
    assert run.simulation.sim.handlers == rules


def test_a_viewer_gets_the_entries_of_a_channel_on_request_and_no_longer(server):
    session = server.create({"scenario": DOCUMENT, "play": False, "from_s": 0})
    with server.viewer(session) as owner:
        owner.send(type="speed", value=50)
        owner.send(type="play")
        owner.until(lambda m: kind(m) == "run" and m["t"] > 26)
        with Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False) as viewer:
            viewer.send(type="hello", v=1, air=True)
            viewer.until("welcome")
            viewer.send(type="show", messages=[], entries="news")
            entries = viewer.until("routes")["ring"]["entries"]
            assert {one["position"]: one["next"] for one in entries} == {
                p: -1 if p == 10 else 10 for p in range(20)
            }
            viewer.send(type="show", messages=[])
            viewer.until(lambda m: kind(m) == "routes" and m["ring"] is None)
        assert not owner.all("routes")


LEAVING = {
    **DOCUMENT,
    "protocol": {"name": "psvr", "params": {"root": "X", "lease_s": 2, "forget_s": 5}},
    "events": [
        *({"t": 20, "do": "subscribe", "node": node, "channel": "news"} for node in ("n2", "n10", "n16")),
        {"t": 30, "do": "unsubscribe", "node": "n10", "channel": "news"},
        *({"t": t, "do": "publish", "node": "n5", "channel": "news"} for t in (31, 33, 36)),
    ],
}


@pytest.mark.slow
def test_an_unsubscription_is_described_alike_after_opening_rewinding_and_undoing_and_for_an_audience(server):
    run, expected = Run(load_scenario(LEAVING)), {}
    facts = RouteFacts(run)
    for t in (33.5, 37):
        run.advance(t)
        expected[t] = facts.described()._asdict()
    assert expected[37]["unsubscription"]["old"]["replaced"]["count"] == 8

    def connect(session, **token):
        viewer = Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False)
        viewer.send(type="hello", v=1, air=True, **token)
        return viewer

    def next_routes(viewer):
        message = viewer.until("routes")
        return {name: message[name] for name in expected[37]}

    session = server.create({"scenario": LEAVING, "play": False, "from_s": 37})
    with connect(session, token=session["token"]) as owner:
        assert next_routes(owner) == expected[37]
        with connect(session) as watcher:
            assert next_routes(watcher) == expected[37]
            owner.send(type="command", ref=1, event={"do": "fail-node", "node": "n13"})
            assert next_routes(owner)["unsubscription"] is next_routes(watcher)["unsubscription"] is None
            owner.send(type="undo", ref=2)
            assert next_routes(owner) == next_routes(watcher) == expected[37]
            owner.send(type="seek", t=33.5)
            assert next_routes(owner) == next_routes(watcher) == expected[33.5]


@pytest.mark.slow
def test_an_unsubscription_is_described_alike_after_a_fast_forward_by_a_link_and_from_disk(own_server):
    events = [
        *({"t": 20, "do": "subscribe", "node": node, "channel": "news"} for node in ("n2", "n10", "n16")),
        {"t": 2_996, "do": "unsubscribe", "node": "n10", "channel": "news"},
        {"t": 2_998, "do": "publish", "node": "n5", "channel": "news"},
    ]
    document = {**LEAVING, "events": events, "duration_s": 3_100}
    run = Run(load_scenario(document), engine="compiled")  # its machine code is there from now on
    run.advance(2_990)
    run.leave_compiled()
    facts = RouteFacts(run)
    run.advance(3_000)
    expected = facts.described().unsubscription
    assert expected["old"]["wasted"] > 0

    def check(session):
        with Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False) as viewer:
            viewer.send(type="hello", v=1, air=True, token=session["token"])
            viewer.until(lambda m: kind(m) == "routes" and m["unsubscription"] == expected)

    server, body = own_server(), {"scenario": document, "play": False, "from_s": 3_000}
    for _ in range(2):  # the second session opens a link, and begins from a cached snapshot
        check(session := server.create(body))
        body = {"link": server.http.get(f"/api/sessions/{session['id']}/link").json()["fragment"]}
    for _ in range(2):
        loop = server.sessions.live[session["id"]].task.get_loop()
        asyncio.run_coroutine_threadsafe(server.sessions.park(session["id"]), loop).result()
        check(session)
