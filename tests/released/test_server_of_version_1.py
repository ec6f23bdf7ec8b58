"""The routes, messages, settings and commands of 1.0.0 do what its documentation said."""

import pytest

from backend.settings import Settings
from tests.backend.support import LINE, serving, settings_for, wait_for


@pytest.mark.parametrize("processes", [False, pytest.param(True, marks=pytest.mark.slow)])
def test_the_scenario_check_endpoint_returns_node_and_link_counts_or_names_the_invalid_field(
    tmp_path, processes
):
    with serving(settings_for(tmp_path, processes=processes, max_nodes=5)) as server:
        answer = server.http.post("/api/scenarios/check", json=LINE)
        assert answer.json() == {"ok": True, "nodes": 5, "links": 4, "events": 1}
        for path, value in (("seed", -1), ("topology", {"kind": "line", "n": 6})):
            answer = server.http.post("/api/scenarios/check", json={**LINE, path: value})
            assert (answer.status_code, answer.json()["error"]["path"]) == (422, path)


def test_the_uptime_in_the_health_route_increases(server_of):
    http = server_of("1.0.0").http
    first = http.get("/api/health").json()["uptime_s"]
    wait_for(lambda: http.get("/api/health").json()["uptime_s"] > first >= 0, "a longer uptime")


def test_the_formats_route_says_whether_each_network_file_format_is_writable(server_of):
    writable = {form["name"]: form["writable"] for form in server_of("1.0.0").http.get("/api/formats").json()}
    assert (writable["graphml"], writable["cooja"]) == (True, False)


def settings(folder, **env):
    return Settings.from_env({f"RINGCAST_{name}": value for name, value in env.items()}, data=folder)


def test_the_frame_interval_and_time_slice_settings_of_version_1_still_apply_to_sessions(tmp_path):
    with serving(settings(tmp_path, FRAME_S="5000", SLICE_S="0.002")) as server:
        made = server.create({"scenario": LINE})
        session = server.sessions.live[made["id"]]
        assert session._slices.slice_s == 0.002
        with server.viewer(made):
            wait_for(lambda: session._next_frame > session.clock() + 1000, "a late frame")


@pytest.mark.parametrize(("nodes", "kept"), [("0", 0), ("12", 2), ("", 4)])
def test_the_undo_nodes_setting_of_version_1_still_limits_the_number_of_snapshots(tmp_path, nodes, kept):
    with serving(settings(tmp_path, UNDO_NODES=nodes)) as server:
        session = server.sessions.live[server.create()["id"]]
        run = session.snapshots.run_towards(session.run.scenario, 0.0)
        for t in range(1, 5):
            run.advance(t)
            session.snapshots.add(run)
        assert len(session.snapshots.all) == kept


@pytest.mark.slow
@pytest.mark.parametrize(("seconds", "has_snapshot"), [("1e-9", False), ("1000", True)])
def test_a_server_with_too_short_a_stop_timeout_stores_no_snapshot(tmp_path, seconds, has_snapshot):
    with serving(settings(tmp_path, STOP_S=seconds)) as server:
        id = server.create()["id"]
    with serving(settings(tmp_path)) as server:
        assert (server.server.state.store.load(id).snapshot is not None) == has_snapshot
