"""Tests that a compared track equals a separate session of its protocol, and that viewers are counted once."""

from contextlib import ExitStack

import pytest

from tests.backend.live.classroom.test_audience import result, vote
from tests.backend.live.timeline.test_past import ask, play_to, shown
from tests.backend.support import LINE, Viewer, kind, scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")

PSVR = {"protocol": LINE["protocol"]}
OTHERS = [{"protocol": {"name": name}} for name in ("flooding", "shen", "sb")]
ROUTES = (
    "report",
    "figures",
    "scenario",
    "publications/1/why",
    "layers/tree/messages?t=2",
    "nodes/3/origin?layer=tree&fact=Parent",
)


def watch(server, id):
    """Connect to the track with this id as a watcher."""
    return server.viewer({"ws": f"/ws/{id}"}, owner=False)


def picture(viewer, t):
    """Wait until the viewer's run rests at time t, and return its state, node 3's inspection and the message counts."""
    states = [viewer.all("welcome")[0]["run"], *viewer.all("run")]
    if (states[-1]["t"], states[-1]["replaying"]) != (t, None):
        viewer.seen = len(viewer.messages)
        viewer.until(lambda m: kind(m) == "run" and (m["t"], m["replaying"]) == (t, None))
    viewer.send(type="select", node="3", channel="c")
    viewer.send(type="select", node="nobody")  # refused, after the answer to the first
    viewer.until("error")
    return viewer.mirror.state(), viewer.all("inspect")[-1], viewer.all("run")[-1]["counts"]


def answers(server, id):
    """Return the track's responses from all ROUTES and its session info, without the fields that must differ."""
    found = {route: server.http.get(f"/api/sessions/{id}/{route}") for route in ROUTES}
    assert {response.status_code for response in found.values()} == {200}
    found = {route: response.json() for route, response in found.items()}
    for document in (found["scenario"], found["report"]["scenario"]):
        del document["protocol"]["params"]  # a compared run has the sizes of its tables written out
    # It has its times written out too. The report's scenario has them in either case.
    for name in ("warmup_s", "duration_s"):
        found["scenario"].pop(name, None)
        found["report"]["automatic"].pop(name, None)
    return found, {**server.http.get(f"/api/sessions/{id}").json(), "id": None}


def lines(viewer):
    """Return the viewer's sorted log lines, without the lines about layers, which depend on the timing of frames."""
    return sorted(str(line) for log in viewer.all("log") for line in log["lines"] if line["kind"] != "layer")


@pytest.mark.slow
def test_a_side_by_side_run_shows_the_same_as_a_separate_session_of_its_protocol(own_server):
    server = own_server(snapshots_mb=0)  # the inspector remembers messages back to the snapshot
    alone, both = server.create(), server.create(protocol={"name": "flooding"}, compare=[PSVR])
    with (
        server.viewer(alone) as single,
        server.viewer(both) as owner,
        watch(server, both["id"] + ".1") as track,
    ):

        def compare(t):
            """Assert that the compared track and the separate session agree at time t, and return the track's picture."""
            seen = picture(track, t)
            assert seen == picture(single, t)
            assert answers(server, both["id"] + ".1") == answers(server, alone["id"])
            return seen

        for viewer in (single, owner):
            play_to(viewer, 15.0)
            viewer.command(1, do="publish", node="0", channel="c")
            play_to(viewer, 17.0)
            viewer.command(2, do="fail-node", node="1")
            play_to(viewer, 18.0)
        state, inspected, _ = compare(18.0)
        assert any(track.mirror.positions), "it has a ring, though the main track has none"
        assert inspected["messages"]
        assert track.all("event") == single.all("event")
        assert lines(track) == lines(single)
        assert any("delivery" in line for line in lines(track))
        assert any(line.get("layer") == "ring" for log in track.all("log") for line in log["lines"])

        for viewer in (single, owner):
            viewer.send(type="seek", t=16.0)
            shown(viewer, 16.0)
        earlier, inspected, _ = compare(16.0)
        assert earlier != state
        assert inspected["messages"]

        for viewer in (single, owner):
            ask(viewer, "undo", 3)
        compare(17.0)
        assert track.all("document") == single.all("document") != []
        assert track.all("history")[-1]["wrong"] == single.all("history")[-1]["wrong"]


@pytest.mark.slow
def test_a_request_for_a_side_by_side_run_loads_its_session_and_waits_for_the_replay(own_server):
    server = own_server(max_sessions=1)
    body = {"from_s": 200, "play": False}
    alone = server.create({"scenario": scenario(), **body})["id"]
    digest = server.http.get(f"/api/sessions/{alone}/report").json()["digest"]
    id = server.create({"scenario": scenario(**OTHERS[0], compare=[PSVR]), **body})["id"]
    assert server.http.get(f"/api/sessions/{id}.1/report").json()["digest"] == digest
    server.create()
    assert server.http.get(f"/api/sessions/{id}").json()["parked"]
    info = server.http.get(f"/api/sessions/{id}.1").json()
    assert (info["protocol"], info["t"], info["digest"]) == ("psvr", 200, digest)
    for unknown in (f"{id}.2", f"{id}.", "nobody.1"):
        assert server.http.get(f"/api/sessions/{unknown}/scenario").status_code == 404


def test_a_person_who_watches_four_side_by_side_runs_counts_as_one_viewer(own_server):
    server = own_server(max_viewers=2)
    id = server.create(compare=OTHERS)["id"]
    tracks = [id, f"{id}.1", f"{id}.2", f"{id}.3"]
    with ExitStack() as stay:
        first = [stay.enter_context(watch(server, track)) for track in tracks]
        assert [viewer.all("welcome")[0]["run"]["viewers"] for viewer in first] == [1] * 4
        with ExitStack() as second:
            for track in tracks:
                second.enter_context(watch(server, track))
            for viewer in first:
                viewer.until(lambda m: kind(m) == "run" and m["viewers"] == 2)
            assert server.http.get(f"/api/sessions/{id}").json()["viewers"] == 2
            wait_for(lambda: server.http.get("/api/health").json()["viewers"] == 2, "two people")
            for track in tracks:
                with Viewer(f"ws://127.0.0.1:{server.port}/ws/{track}") as third:
                    assert third.until_closed()[1] == 1013
        for viewer in first:
            viewer.until(lambda m: kind(m) == "run" and m["viewers"] == 1)


def test_a_socket_on_only_a_comparison_run_counts_as_a_viewer_of_the_session(server):
    id = server.create({"scenario": scenario(compare=OTHERS[:1]), "play": True})["id"]
    with watch(server, f"{id}.1") as viewer:
        assert viewer.until(lambda m: kind(m) == "run" and m["t"] > 0)["viewers"] == 1


def test_a_poll_vote_on_the_socket_of_a_comparison_run_is_refused(server):
    session = server.create(compare=OTHERS[:1])
    id = session["id"]
    with server.viewer(session) as presenter, watch(server, id) as main, watch(server, f"{id}.1") as other:
        presenter.send(type="ask", question="Which node?", about="node")
        poll = main.until("polled")["poll"]["id"]
        assert (vote(main, poll, "a", "1"), vote(other, poll, "b", "1")) == ("", "vote")
        presenter.send(type="close-poll")
        assert result(presenter) == [{"answer": ["1"], "votes": 1}]


def test_the_id_of_a_removed_comparison_run_is_never_reused(own_server):
    server = own_server(max_sessions=1, pause_s=0.1)
    session = server.create({"scenario": scenario(compare=OTHERS), "play": False})
    id = session["id"]

    def protocols():
        """Return the protocol of each of the tracks 1 to 4, or None for a track that does not exist."""
        found = [server.http.get(f"/api/sessions/{id}.{k}").json() for k in range(1, 5)]
        return [info.get("protocol") for info in found]

    def compare(runs):
        """Set the compared runs, and then force the session to disk by creating another session."""
        with server.viewer(session) as owner:
            owner.send(type="compare", ref=1, runs=runs)
            owner.until("compared")
        wait_for(
            lambda: server.http.post("/api/sessions", json={"scenario": scenario()}).is_success, "a place"
        )
        assert server.http.get(f"/api/sessions/{id}").json()["parked"]

    compare(OTHERS[1:2])
    assert protocols() == [None, "shen", None, None]
    compare(OTHERS[:2])
    assert protocols() == [None, "shen", None, "flooding"]


@pytest.mark.slow
def test_a_step_ends_although_the_compared_run_needs_more_slices_than_the_main_run(own_server):
    server = own_server(slice_s=0.0001)
    session = server.create(
        topology={"kind": "grid", "rows": 8, "cols": 8}, protocol={"name": "flooding"}, compare=[PSVR]
    )
    with server.viewer(session) as owner:
        for t in (1.0, 2.0):
            owner.send(type="step", what="second")
            state = owner.until(lambda m, t=t: kind(m) == "run" and m["t"] >= t)
            assert (state["t"], state["playing"]) == (t, False)


def test_a_compared_radio_with_another_automatic_rate_is_refused_with_a_remedy(server):
    created = server.create(workload={"start_s": 1}, protocol={"name": "flooding"})
    with server.viewer(created) as viewer:
        viewer.send(type="compare", ref=1, runs=[{"radio": {"kind": "lora"}}])
        error = viewer.until("error")
    assert (error["ref"], error["path"]) == (1, "workload.rate_per_s")
    assert "in the set-up" in error["allowed"]
