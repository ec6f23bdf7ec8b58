"""Tests that routing entries are recorded for, and sent to, only the viewers who want them."""

from types import SimpleNamespace

from backend.live.streaming.route_stream import RouteStream
from backend.live.streaming.viewer import Viewer as SessionViewer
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
