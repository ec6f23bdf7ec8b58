"""Tests the HTTP routes that return the metrics of a session and of its compared runs."""

import pytest

from tests.backend.support import Serving, scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")

EVENTS = [
    {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
    {"t": 20, "do": "publish", "node": "0", "channel": "c"},
    {"t": 21, "do": "fail-link", "link": ["2", "3"]},
]


def test_session_metrics_report_deliveries_overhead_and_faults(server: Serving) -> None:
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 30, "play": False})
    wait_for(lambda: server.http.get(f"/api/sessions/{session['id']}").json()["t"] == 30, "the replay")
    found = server.http.get(f"/api/sessions/{session['id']}/figures").json()
    assert (found["t"], found["publications"], found["delivered"]) == (30, 1, 1)
    assert found["metrics"]["transmissions_per_publication"] == 4
    assert found["upkeep_per_s"] > 0
    start, fault = found["healings"]
    assert start["cause"] is None
    assert (fault["cause"]["do"], fault["cause"]["link"]) == ("fail-link", ["2", "3"])


def test_the_metrics_of_an_unknown_session_get_404(server: Serving) -> None:
    assert server.http.get("/api/sessions/nowhere/figures").status_code == 404


def test_the_metrics_of_side_by_side_runs_cover_the_same_publications_and_time(server: Serving) -> None:
    slow = {"protocol": {"name": "flooding"}, "radio": {"kind": "ideal", "delay_s": 0.5}}
    events = [*EVENTS[:2], {"t": 29, "do": "publish", "node": "0", "channel": "c"}]
    asked = {"scenario": scenario(events=events, compare=[slow]), "from_s": 30, "play": False}
    id = server.create(asked)["id"]
    runs = server.http.get(f"/api/sessions/{id}/comparison").json()["runs"]
    found = {
        track: (run["t"], run["pending"], run["delivered"], run["awaited"]) for track, run in runs.items()
    }
    assert found == {id: (30, 1, 2, 0), f"{id}.1": (30, 1, 1, 1)}  # four hops take the second track 2 s
    assert server.http.get(f"/api/sessions/{id}/figures").json()["delivered"] == 2
    assert server.http.get("/api/sessions/nowhere/comparison").status_code == 404
