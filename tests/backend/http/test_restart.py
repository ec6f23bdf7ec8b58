"""Tests that the owner of a session can replace its run, and delete the session."""

import pytest

from backend.live.wire.connection import Close
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")


@pytest.mark.slow
def test_a_restart_replaces_the_run_in_the_same_slot(own_server):
    server = own_server(max_sessions=1)
    session, other = server.create(), scenario(seed=7, name="other")
    path, asked = f"/api/sessions/{session['id']}", {"scenario": other, "from_s": 3, "play": False}
    with server.viewer(session) as viewer:
        viewer.command(1, do="fail-node", node="1")
        before = server.http.get(f"{path}/scenario").json()
        for change, status in [({"token": "é"}, 403), ({"from_s": 1e12}, 422), ({"scenario": {"x": 1}}, 422)]:
            refused = server.http.post(f"{path}/restart", json={**asked, "token": session["token"], **change})
            assert refused.status_code == status
        assert server.http.get(f"{path}/scenario").json() == before
        answer = server.http.post(f"{path}/restart", json={**asked, "token": session["token"]})
        assert answer.json() == session
        assert viewer.until_closed()[1] == Close.GOING_AWAY
    expected = Run(load_scenario(other))
    expected.advance(3)
    with server.viewer(session):
        wait_for(lambda: server.http.get(path).json()["t"] == 3, "the replay")
        assert server.http.get(path).json()["digest"] == expected.digest
    (stored,) = server.http.get("/api/work", headers=server.as_operator).json()
    assert (stored["id"], stored["name"]) == (session["id"], "other")


def test_only_the_owner_can_delete_a_session(server, caplog):
    session = server.create()
    path, owner = f"/api/sessions/{session['id']}", {"Ringcast-Token": session["token"]}
    for headers in ({}, {"Ringcast-Token": "wrong"}):
        assert server.http.delete(path, headers=headers).status_code == 403
    with server.viewer(session) as viewer:
        assert server.http.delete(path, headers=owner).status_code == 204
        assert viewer.until_closed()[1] == Close.ENDED
    assert server.http.get(path).status_code == server.http.delete(path, headers=owner).status_code == 404
    assert server.http.post(f"{path}/restart", json={"example": "x", "token": ""}).status_code == 404
    assert "killed" not in caplog.text


def test_a_server_that_is_stopping_refuses_to_delete_a_session(server, monkeypatch):
    session = server.create()
    path = f"/api/sessions/{session['id']}"
    with monkeypatch.context() as patch:
        patch.setattr(server.sessions, "_closing", True)
        refused = server.http.delete(path, headers={"Ringcast-Token": session["token"]})
    assert (refused.status_code, refused.json()["error"]["message"]) == (503, "the server is stopping")
    assert server.http.get(path).json()["parked"] is False


@pytest.mark.hosts("local")
def test_a_server_that_stops_while_it_builds_a_session_refuses_it(own_server, monkeypatch):
    server = own_server()
    build = server.sessions.builder.build

    async def build_and_stop(*arguments):
        session = await build(*arguments)
        await server.sessions.close()
        return session

    monkeypatch.setattr(server.sessions.builder, "build", build_and_stop)
    refused = server.http.post("/api/sessions", json={"scenario": scenario()})
    assert (refused.status_code, refused.json()["error"]["message"]) == (503, "the server is stopping")
