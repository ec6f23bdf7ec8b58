"""Tests sessions that open a sweep's run: they fast-forward to a given time, and verify the row's digest at the end."""

from typing import Any

import pytest

from engine.run.batch import play_one
from tests.backend.decode import Frame
from tests.backend.support import Serving, kind, scenario


def row_of(document: dict[str, Any]) -> dict[str, Any]:
    """Simulate the scenario, and return its results as a sweep would record them."""
    row = play_one(document, {})
    assert row["error"] is None
    return row


@pytest.mark.slow
def test_a_session_skips_to_its_start_time_and_verifies_the_expected_digest_when_the_run_ends(
    server: Serving,
) -> None:
    document = scenario(radio={"kind": "ideal", "delay_s": 0.05, "loss": 0.1})
    row = row_of(document)
    session = server.create({"scenario": document, "from_s": 41.5, "digest": row["digest"], "play": False})
    with server.viewer(session) as viewer:
        assert viewer.all("welcome")[0]["expected_digest"] == row["digest"]
        there = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        assert (there["t"], there["playing"], there["verified"]) == (41.5, False, None)
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        end = viewer.until(lambda m: kind(m) == "run" and m["verified"] is not None)
        assert (end["t"], end["digest"], end["verified"]) == (60.0, row["digest"], True)
        assert end["events"] == row["events"]
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 60)
    assert server.http.get(f"/api/sessions/{session['id']}/scenario").json()["radio"]["loss"] == 0.1


def test_an_unpaused_session_continues_at_normal_speed_after_fast_forwarding(server: Serving) -> None:
    session = server.create({"scenario": scenario(), "from_s": 30})
    with server.viewer(session) as viewer:
        frame = viewer.until(lambda m: isinstance(m, Frame) and m.t > 30)
        assert frame.t < 60, "played on at the usual speed"


def test_a_digest_that_differs_from_the_expected_digest_is_reported(server: Serving) -> None:
    session = server.create({"scenario": scenario(), "from_s": 60, "digest": "0" * 16, "play": False})
    with server.viewer(session) as viewer:
        assert viewer.until(lambda m: kind(m) == "run" and m["verified"] is not None)["verified"] is False


@pytest.mark.slow
def test_a_command_suspends_digest_verification_and_undo_restores_it(server: Serving) -> None:
    row = row_of(scenario())
    session = server.create({"scenario": scenario(), "from_s": 50, "digest": row["digest"], "play": False})
    with server.viewer(session) as viewer:
        viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)
        viewer.command(1, do="fail-node", node="2")
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        later = viewer.until(lambda m: kind(m) == "run" and m["t"] > 60)
        assert later["verified"] is None
        viewer.send(type="undo", ref=2)
        again = viewer.until(lambda m: kind(m) == "run" and m["verified"] is not None)
        assert (again["t"], again["verified"]) == (60.0, True)


@pytest.mark.parametrize(
    ("extra", "path"),
    [
        ({"from_s": -1}, "from_s"),
        ({"from_s": "late"}, "from_s"),
        ({"from_s": 1e9}, "from_s"),
        ({"digest": 7}, "digest"),
        ({"digest": "x" * 1000}, "digest"),
    ],
)
def test_a_session_with_an_invalid_start_time_or_expected_digest_is_refused(
    server: Serving, extra: dict[str, Any], path: str
) -> None:
    response = server.http.post("/api/sessions", json={"scenario": scenario(), **extra})
    assert response.status_code == 422
    assert response.json()["error"]["path"] == path


def test_a_session_start_time_is_refused_together_with_a_share_link(server: Serving) -> None:
    response = server.http.post("/api/sessions", json={"link": "s1.x", "from_s": 3})
    assert response.status_code == 422
    assert "no from_s together with a link" in response.json()["error"]["allowed"]
