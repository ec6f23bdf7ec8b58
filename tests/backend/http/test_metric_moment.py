"""Tests the route that finds the moment of a metric, and that a session names the nodes of a random fault."""

import pytest

from backend.live.questions import metric_moment
from engine.run.batch import play_one
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import scenario

pytestmark = pytest.mark.slow

RANDOM = {"t": 10, "do": "fail-node", "nodes": {"role": "router", "count": 1}}
DOCUMENT = scenario(events=[RANDOM], duration_s=40)


def failed_node():
    run = Run(load_scenario(DOCUMENT))
    run.advance(10)
    (node,) = run.schedule.registry.failed
    return node


@pytest.mark.hosts("local", "processes")
def test_a_session_finds_the_recovery_that_a_sweep_has_measured_and_does_not_move(server):
    path = f"/api/sessions/{server.create({'scenario': DOCUMENT, 'play': False})['id']}"
    found = server.http.get(f"{path}/moment?metric=healed_s").json()
    assert found["to_s"] - found["from_s"] == play_one(DOCUMENT, {}, "interpreted")["healed_s"]
    assert found["fault"] == {"t": 10, "do": "fail-node", "node": failed_node()}
    assert server.http.get(path).json()["t"] == 0
    refused = server.http.get(f"{path}/moment?metric=heal_s")
    assert (refused.status_code, refused.json()["error"]["message"]) == (422, "no such metric")
    for metric in ("stabilised_s.nope", "delay_s.p999", "delay_s.nan", "delivery_ratio.x"):
        assert server.http.get(f"{path}/moment?metric={metric}").status_code == 422, metric
    assert "stabilised_s.tree" in server.http.get(f"{path}/moment?metric=stabilised_s.tre").text
    for metric in ("stabilised_s.tree", "delay_s.p99.9"):
        assert server.http.get(f"{path}/moment?metric={metric}").status_code == 200, metric


@pytest.mark.hosts("local")
def test_the_moment_does_not_depend_on_how_far_the_session_has_simulated(server):
    def moment(session):
        return server.http.get(f"/api/sessions/{session['id']}/moment?metric=healed_s").json()

    at_start, at_end = (server.create({"scenario": DOCUMENT, "from_s": t, "play": False}) for t in (0, 40))
    expected = moment(at_start)
    assert moment(at_end) == expected
    server.http.get(f"/api/sessions/{at_end['id']}/figures")  # this waits for the end of the replay
    assert moment(at_end) == expected


@pytest.mark.hosts("local")
def test_a_long_run_is_searched_on_the_compiled_engine_with_the_same_result(server, monkeypatch):
    Run(load_scenario(DOCUMENT), engine="compiled")  # fills the cache
    engines, moment_of = [], metric_moment.moment_of
    monkeypatch.setattr(
        metric_moment, "moment_of", lambda x, y: engines.append(x.run.engine) or moment_of(x, y)
    )
    path = (
        f"/api/sessions/{server.create({'scenario': DOCUMENT, 'play': False})['id']}/moment?metric=healed_s"
    )
    expected = server.http.get(path).json()
    monkeypatch.setattr("backend.live.timeline.snapshots.LONG_EVENTS", 100)
    assert server.http.get(path).json() == expected
    assert engines == ["interpreted", "compiled"]


@pytest.mark.hosts("local")
def test_the_replay_for_a_moment_ends_at_its_limit_and_when_nobody_wants_it(server, monkeypatch):
    session = server.create({"scenario": DOCUMENT, "play": False})
    id = session["id"]

    def restart():
        asked = {"scenario": DOCUMENT, "token": session["token"]}
        return server.http.post(f"/api/sessions/{id}/restart", json=asked).status_code

    # The replay reads the CPU time when it begins, so the restart happens while it runs.
    with monkeypatch.context() as patch:
        patch.setattr(metric_moment, "cpu_time", restart)
        refused = server.http.get(f"/api/sessions/{id}/moment?metric=messages")
    assert refused.json()["error"]["message"] == "the session has another run now"
    monkeypatch.setattr(metric_moment, "MOST_CPU_S", -1)
    refused = server.http.get(f"/api/sessions/{id}/moment?metric=messages")
    assert (refused.status_code, refused.json()["error"]["message"]) == (422, "the run is too long to search")


@pytest.mark.hosts("local")
def test_viewers_learn_which_node_a_random_fault_has_chosen_also_if_they_come_later(server):
    named = {"t": 10, "do": "fail-node", "node": failed_node()}
    session = server.create({"scenario": DOCUMENT, "from_s": 9.9, "play": False})
    with server.viewer(session) as owner:
        owner.send(type="play")
        event = owner.until("event")
        assert (event["event"], event["named"]) == (RANDOM, named)
        with server.viewer(session, owner=False) as late:
            assert late.all("welcome")[0]["history"]["named"] == {"0": named}
