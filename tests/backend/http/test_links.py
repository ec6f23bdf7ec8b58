"""Tests that a share link reproduces the identical run, and that altered links are refused."""

import hashlib
from collections.abc import Callable
from typing import Any

import pytest

from backend.http import share_links
from backend.live.timeline.history import Curves
from backend.live.timeline.session_start import PLAIN_START, ExpectedDigest, Start
from engine import ENGINE_VERSION
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.backend.decode import Frame
from tests.backend.http.test_http import refused
from tests.backend.support import Serving, kind, scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")


def fragment(end_s: float = 20.0, engine: str = ENGINE_VERSION, digest: str | None = None) -> str:
    """Return a link's fragment for the small scenario at `end_s`, optionally with another engine or digest."""
    run = Run(load_scenario(scenario()))
    run.advance(end_s)
    return share_link.encode(
        share_link.Shared(run.scenario, engine=engine, digest=digest or run.digest, end_s=end_s)
    )


def verified(server: Serving, link: str) -> tuple[dict[str, Any], dict[str, Any]]:
    """Open a link, and return the `welcome` message and the `run` message after the replay."""
    with server.viewer(server.create({"link": link})) as viewer:
        run = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        return viewer.all("welcome")[0], run


def test_a_share_link_opens_a_run_identical_to_the_original(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=30)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 15)
        viewer.command(1, do="fail-node", node="2")
        viewer.command(2, do="corrupt", node="*", layer="*")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 20)
        viewer.send(type="step", what="event")
        viewer.send(type="step", what="event")
        viewer.command(3, do="publish", node="0", channel="c", data="hello")
        link = server.http.get(f"/api/sessions/{session['id']}/link").json()
        assert link["length"] == len(link["fragment"])
        assert link["url_path"] == "/#" + link["fragment"]
        assert link["short"] is False
        with server.viewer(server.create({"link": link["fragment"]})) as other:
            run = other.until(lambda m: kind(m) == "run" and m["replaying"] is None)
            assert run["verified"] is True
            assert (run["digest"], run["t"], run["playing"]) == (link["digest"], link["end_s"], False)
            viewer.send(type="ping", ref=9)
            viewer.until("pong")
            assert other.mirror.state() == viewer.mirror.state()
            welcome = other.all("welcome")[0]
            assert welcome["expected_digest"] == link["digest"]
            assert {p["data"] for p in welcome["publications"] + other.all("publication")} == {"hello"}


def test_a_share_link_made_before_pending_events_have_run_has_the_digest_of_a_replay(
    server: Serving,
) -> None:
    """The events at time 0 have not run yet, just as a single step may leave events of an instant."""
    session = server.create(events=[{"t": 0, "do": "subscribe", "node": "4", "channel": "c"}])
    with server.viewer(session) as viewer:
        link = server.http.get(f"/api/sessions/{session['id']}/link").json()
        shown = viewer.all("welcome")[0]["run"]["digest"]
        assert server.http.get(f"/api/sessions/{session['id']}").json()["digest"] == shown != link["digest"]
    replay = Run(share_link.decode(link["fragment"]).scenario)
    replay.advance(0)
    assert link["digest"] == replay.digest


@pytest.mark.slow
def test_a_share_link_to_a_chosen_time_starts_playback_three_seconds_before_that_time(
    server: Serving,
) -> None:
    whole = fragment(20.0)
    shared = server.http.post("/api/moments", json={"fragment": whole, "question": "Why so late? "}).json()
    assert shared["digest"] == share_link.decode(whole).digest
    with server.viewer(server.create({"link": shared["fragment"]})) as viewer:
        begun = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        assert (begun["t"], begun["playing"], begun["verified"]) == (17.0, True, None)
        assert viewer.all("welcome")[0]["moment"] == {"t": 20.0, "from_s": 17.0, "question": "Why so late?"}
        there = viewer.until(lambda m: kind(m) == "run" and m["verified"] is not None)
        assert (there["verified"], there["playing"]) == (True, True)
        assert 19.9 < there["t"] < 20.5
    endless = share_link.encode(share_link.Shared(load_scenario(scenario()), ENGINE_VERSION))
    for body in ({"fragment": endless}, {"fragment": whole, "question": "two\nlines"}):
        refused(server.http.post("/api/moments", json=body), 422)


def test_a_link_with_a_wrong_digest_is_reported_as_not_verified(server: Serving) -> None:
    _, run = verified(server, fragment(digest="0123456789abcdef"))
    assert run["verified"] is False


def test_a_link_of_another_engine_version_opens_with_a_note(server: Serving) -> None:
    link = fragment(engine="0.9.0")
    assert "0.9.0" in server.create({"link": link})["note"]
    welcome, _ = verified(server, link)
    assert "0.9.0" in welcome["note"]
    found = server.http.post("/api/unlink", json={"fragment": "#" + link}).json()
    assert (found["engine"], found["end_s"], found["scenario"]["name"]) == ("0.9.0", 20.0, "a line of five")
    assert "0.9.0" in found["note"]
    assert server.http.post("/api/unlink", json={"fragment": fragment()}).json()["note"] is None


def link_to(end_s: float) -> str:
    """Return a link to time `end_s` of a network of 300 nodes, whose replay takes a while."""
    big = scenario(topology={"kind": "gnp", "n": 300, "mean_degree": 6}, protocol={"name": "psvr"}, events=[])
    return share_link.encode(share_link.Shared(load_scenario(big), ENGINE_VERSION, "0" * 16, end_s))


@pytest.mark.slow
def test_requests_during_a_replay_are_carried_out_in_order_after_it(server: Serving) -> None:
    session = server.create({"link": link_to(20.0)})
    with server.viewer(session) as viewer:
        assert viewer.all("welcome")[0]["run"]["replaying"] == 20.0
        viewer.send(type="command", ref=1, event={"do": "fail-node", "node": "2"})
        viewer.send(type="command", ref=2, event={"do": "restore-node", "node": "2"})
        viewer.send(type="seek", t=10.0)
        viewer.send(type="ping", ref=3)
        viewer.until("pong")  # the server has them all; else the request could overtake them
        report = server.http.get(f"/api/sessions/{session['id']}/report").json()
        assert report["end_s"] == 10.0
        viewer.seen = 0
        assert [viewer.until("done")["ref"] for _ in range(2)] == [1, 2]
    document = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
    assert [(event["do"], event["t"]) for event in document["events"]] == [
        ("fail-node", 20.0),
        ("restore-node", 20.0),
    ]


@pytest.mark.slow
@pytest.mark.hosts("local")  # it looks into the session
def test_the_number_of_requests_waiting_for_a_replay_is_limited(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("backend.live.running.session.MOST_WAITING", 1)
    monkeypatch.setattr("backend.live.hosting.in_process_host.REPLAY_WAIT_S", 0.1)
    session = server.create({"link": link_to(3_000.0)})
    with server.viewer(session) as viewer:
        viewer.send(type="step", what="event")
        answer = viewer.command(1, do="fail-node", node="2")
        assert answer["message"] == "too many requests are waiting for the replay"
        viewer.until(lambda m: isinstance(m, Frame) and m.kind == 2)
        assert refused(server.http.get(f"/api/sessions/{session['id']}/report"), 503)["path"] == "session"
        assert server.http.get("/api/health").status_code == 200


@pytest.mark.slow
@pytest.mark.hosts("local")  # it looks into the session
def test_a_replay_is_suspended_until_a_viewer_or_a_request_needs_the_run(
    own_server: Callable[..., Serving], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("backend.live.hosting.in_process_host.REPLAY_WAIT_S", 0.1)
    server = own_server(pause_s=0.2)
    session = server.create({"link": link_to(50_000.0)})
    replay, load = server.sessions.live[session["id"]], server.sessions.load

    def waits() -> float:
        """Wait until the replay is suspended, and return its virtual time."""
        wait_for(lambda: load.busy == 0, "it to wait")
        return float(replay.run.now)

    with server.viewer(session):
        wait_for(lambda: replay.run.now > 0, "it to begin")
    before = waits()
    assert 0 < before < replay.playback.goal == 50_000.0
    assert refused(server.http.get(f"/api/sessions/{session['id']}/report"), 503)["path"] == "session"
    wait_for(lambda: replay.run.now > before, "it to go on for somebody who asks")
    before = waits()
    with server.viewer(session) as viewer:
        viewer.until(lambda m: isinstance(m, Frame) and m.t > before)
        assert load.busy == 1


def test_a_link_too_long_to_replay_is_refused(own_server: Callable[..., Serving]) -> None:
    server = own_server(max_virtual_s=100.0)
    link = share_link.encode(
        share_link.Shared(load_scenario(scenario()), engine=ENGINE_VERSION, digest="0" * 16, end_s=101.0)
    )
    assert (
        "100 virtual seconds"
        in refused(server.http.post("/api/sessions", json={"link": link}), 422)["allowed"]
    )


WHOLE = fragment()


def test_an_altered_link_is_refused(server: Serving) -> None:
    altered = WHOLE[:-9] + "x" + WHOLE[-8:]
    for address, body in (
        ("/api/unlink", {"fragment": altered}),
        ("/api/sessions", {"link": altered}),
        ("/api/links", {"fragment": altered}),
    ):
        assert refused(server.http.post(address, json=body), 422)["path"] == "link"


def test_shortening_the_same_share_link_twice_gives_the_same_short_link(server: Serving) -> None:
    first = server.http.post("/api/links", json={"fragment": WHOLE})
    assert first.status_code == 201
    again = server.http.post("/api/links", json={"fragment": "#" + WHOLE}).json()
    assert again == first.json()
    assert again["path"] == f"/s/{again['hash']}"
    stored = server.http.get(f"/api/links/{again['hash']}").json()
    assert stored["fragment"] == WHOLE
    assert stored["kept_until"] > "2026"


def test_a_long_share_link_is_flagged_for_shortening() -> None:
    nodes = [
        {"id": f"node number {k * 7919 % 997}", "x": k * 37 % 1013, "y": k * 91 % 1009} for k in range(400)
    ]
    links = [[nodes[k]["id"], nodes[k // 2]["id"]] for k in range(1, 400)]
    document = scenario(
        topology={"kind": "explicit", "nodes": nodes, "links": links}, protocol={"name": "psvr"}, events=[]
    )
    link = share_links.make_link(Run(load_scenario(document)))
    assert link.length > share_links.LONG
    assert link.short


def test_the_start_settings_of_a_session_survive_a_json_round_trip() -> None:
    curves = Curves(limit=10)
    for k in range(100):
        curves.add(float(k), (k, -k))
    expected = ExpectedDigest("e", 4.0, False)
    start = Start(
        "n", goal=3.0, play=True, speed=7.0, expected_digest=expected, first_command=2, curves=curves
    )
    assert PLAIN_START.validate_json(PLAIN_START.dump_json(start)) == start


@pytest.mark.slow
def test_a_server_makes_no_link_or_short_link_that_its_own_limits_would_refuse(own_server):
    server = own_server(max_body=1_000, max_nodes=5, max_events=20, max_virtual_s=100)
    session = server.create()
    with server.viewer(session) as owner:
        for k in range(20 - 1):
            owner.command(k, do="note", text=hashlib.sha256(bytes([k])).hexdigest())
    problem = refused(server.http.get(f"/api/sessions/{session['id']}/link"), 422)
    assert problem["message"] == "this run is too big for a link"
    notes = [{"t": 1, "do": "note", "text": "x"}] * 21
    for path, changes, end_s in (
        ("topology", {"topology": {"kind": "line", "n": 6}}, 1),
        ("events", {"events": notes}, 1),
        ("link.end_s", {}, 101),
    ):
        link = share_link.encode(
            share_link.Shared(load_scenario(scenario(**changes)), ENGINE_VERSION, end_s=end_s)
        )
        assert refused(server.http.post("/api/sessions", json={"link": link}), 422)["path"] == path
        assert refused(server.http.post("/api/links", json={"fragment": link}), 422)["path"] == path
