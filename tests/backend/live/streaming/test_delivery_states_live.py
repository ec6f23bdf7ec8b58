"""Tests that viewers, explanations and the "until a miss" breakpoint get the right state of a delivery."""

from backend.live.playback.run_until import Breakpoint
from backend.live.streaming import publication_stream
from backend.live.streaming.publication_stream import publication
from backend.live.wire.controls import Until
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.live.timeline.test_past import play_to
from tests.backend.support import Serving, subscribers_in
from tests.engine.support import document_of, play

SLOW = {
    "version": 1,
    "topology": {"kind": "line", "n": 5},
    "radio": {"kind": "ideal", "delay_s": 2},
    "protocol": {"name": "flooding"},
    "duration_s": 60,
}
WANTED = {"t": 1, "do": "subscribe", "node": "4", "channel": "c"}
CUT = {"t": 37, "do": "fail-link", "link": ["3", "4"]}


def published(t):
    """Return a command with which node 0 publishes at time t."""
    return {"t": t, "do": "publish", "node": "0", "channel": "c"}


def test_a_breakpoint_on_missed_deliveries_fires_once_for_a_lost_message_and_not_for_a_slow_one():
    run = Run(load_scenario({**SLOW, "events": [WANTED, published(10), published(30), CUT]}))
    breakpoint, stops = Breakpoint(run, Until(type="until", what="miss")), []
    while run.now < 60:
        run.advance(breakpoint.next_look(run.now))
        stops += [round(run.now, 1)] * breakpoint.happened(run)
    assert stops == [38.0]  # four hops of 2 s, of which the last is lost


def test_a_missed_delivery_is_reported_even_if_no_further_message_is_sent(server: Serving, monkeypatch):
    """This must also hold after newer publications have pushed it out of the latest publications."""
    monkeypatch.setattr(publication_stream, "LATEST_PUBLICATIONS", 1)
    events = [WANTED, published(30), published(36.5), CUT]
    session = server.create({"scenario": {**SLOW, "events": events}, "play": False})
    with server.viewer(session) as viewer:

        def told(t):
            """Run to time t, and return the first publication's state according to the socket and to the `why` route."""
            play_to(viewer, t)
            first = [p for p in viewer.all("publication") if p["number"] == 1][-1]
            (row,) = server.http.get(f"/api/sessions/{session['id']}/publications/1/why").json()["rows"]
            travelling = subscribers_in(first, "on-its-way")
            return travelling, first["final"], first["messages"], row["state"], row["kind"]

        play_to(viewer, 31)
        assert told(37.5) == (["4"], False, 4, "on-its-way", "on-its-way")
        assert told(39) == ([], True, 4, "missed", "lost")


def test_a_publication_says_whether_its_publisher_subscribed_to_it_at_that_time():
    events = [
        {"t": 0, "do": "subscribe", "node": "0", "channel": "other"},
        {"t": 1, "do": "publish", "node": "0", "channel": "c"},
        {"t": 2, "do": "subscribe", "node": "0", "channel": "c"},
        {"t": 3, "do": "publish", "node": "0", "channel": "c"},
        {"t": 4, "do": "unsubscribe", "node": "0", "channel": "c"},
        {"t": 5, "do": "publish", "node": "0", "channel": "c"},
    ]
    run = play(document_of("flooding", {"kind": "line", "n": 2}, events, 6))
    for shown in (run, Run.resume(run.snapshot())):
        sent = [publication(shown, p) for p in shown.publications]
        assert [p.is_by_subscriber for p in sent] == [False, True, False]
