"""Tests fault storms and workloads in a live session, and the limits on the size of a session's network."""

from pathlib import Path
from typing import Any

import pytest

from backend.live.tracks.size_limits import build
from engine.core.errors import ScenarioError
from engine.core.storage import entries
from engine.documents import limits
from engine.run.memory import ENTRY
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.decode import Frame
from tests.backend.support import Serving, Viewer, kind, scenario, serving, settings_for

STORM: dict[str, Any] = {
    "do": "storm",
    "duration_s": 10.0,
    "seed": 2,
    "link_flaps_per_s": 0.6,
    "crashes_per_s": 0.3,
    "joins_per_s": 0.3,
    "repair_s": 2.0,
}


def at(viewer: Viewer, t: float) -> dict[str, Any]:
    """Run past time t, pause, and return the `run` message."""
    viewer.send(type="speed", value=50)
    viewer.send(type="play")
    viewer.until(lambda m: isinstance(m, Frame) and m.t > t)
    viewer.send(type="pause")
    held: dict[str, Any] = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
    return held


def test_a_fault_storm_is_reported_fault_by_fault_and_undone_as_one_command(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as viewer:
        before = at(viewer, 10.0)
        assert viewer.command(1, **STORM) == {"type": "done", "ref": 1, "index": 1}
        after = at(viewer, before["t"] + 15.0)
        events = viewer.all("event")
        owner = [m for m in events if m["by"] == "owner"]
        storm = [m for m in events if m["by"] == "event"]
        assert [m["event"]["do"] for m in owner] == ["storm"]
        assert {m["index"] for m in storm} == {1}
        assert {m["event"]["do"] for m in storm} >= {
            "fail-link",
            "restore-link",
            "fail-node",
            "restore-node",
            "add-node",
        }
        assert "storm2-1" in viewer.all("world")[-1]["ids"]
        document = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
        assert [event["do"] for event in document["events"]] == ["subscribe", "storm"]
        report = server.http.get(f"/api/sessions/{session['id']}/report").json()
        assert [x["event"] for x in report["written_out"]] == [m["event"] for m in storm]
        recovery = after["recovery"]
        assert before["t"] < recovery["t"] <= before["t"] + 10.0
        assert recovery["caused_by"]
        assert len(recovery["seconds"]) == len(recovery["rounds"]) == 4

        viewer.send(type="undo", ref=2)
        assert viewer.until("done") == {"type": "done", "ref": 2, "index": 1}
        back = viewer.all("run")[-1]
        assert (back["t"], back["digest"]) == (before["t"], before["digest"])
        assert back["recovery"] == before["recovery"]
        assert viewer.all("world")[-1]["ids"] == ["0", "1", "2", "3", "4"]


def test_a_share_link_made_during_a_fault_storm_replays_to_the_same_digest(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as viewer:
        began = at(viewer, 5.0)["t"]
        viewer.command(1, **STORM)
        viewer.command(2, do="loss-burst", loss=0.7, duration_s=5.0)
        at(viewer, began + 4.0)
        link = server.http.get(f"/api/sessions/{session['id']}/link").json()
    with server.viewer(server.create({"link": link["fragment"]})) as other:
        run = other.until(lambda m: kind(m) == "run" and m["verified"] is not None)
        assert (run["verified"], run["digest"]) == (True, link["digest"])


def test_viewers_are_told_which_commands_came_from_the_traffic_generator(server: Serving) -> None:
    workload = {"publishers": 2, "subscribers": ["1", "4"], "start_s": 2.0, "rate_per_s": 1.0}
    body = {"scenario": scenario(events=[], workload=workload)}
    with server.viewer(server.create(body)) as viewer:
        at(viewer, 6.0)
        events = viewer.all("event")
        assert {(m["by"], m["index"]) for m in events} == {("workload", None)}
        assert {m["event"]["do"] for m in events} == {"subscribe", "publish"}


def test_a_fault_storm_that_would_add_too_many_nodes_is_refused(tmp_path: Path) -> None:
    with serving(settings_for(tmp_path, max_nodes=50)) as server, server.viewer(server.create()) as viewer:
        viewer.send(type="command", ref=1, event={"do": "storm", "duration_s": 9.0, "joins_per_s": 10.0})
        error = viewer.until("error")
        assert (error["ref"], error["path"]) == (1, "event")
        assert error["allowed"] == "at most 50 nodes"
        viewer.send(type="command", ref=2, event={"do": "storm", "duration_s": "x", "joins_per_s": 10.0})
        assert viewer.until("error")["path"] == "event.duration_s"
        assert viewer.all("event") == []


def test_a_session_pauses_if_adding_a_node_would_need_too_much_memory(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    joins = {"t": 2.0, "do": "add-node", "id": "late", "x": 0, "y": 0, "links": ["0"]}
    simulation = Run(load_scenario(scenario())).simulation
    degrees = list(map(len, simulation.sim.peers))
    size = ENTRY * entries(simulation.spec, degrees, simulation.sim.st.env, simulation.par)
    monkeypatch.setattr(limits, "MAX_STATE", size)
    with server.viewer(server.create({"scenario": scenario(events=[joins])})) as viewer:
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        error = viewer.until("error")
        assert (error["ref"], error["path"]) == (None, "events[0]")
        assert "PSVR needs" in error["message"]
        viewer.send(type="select", node="4")
        assert viewer.until("inspect")["t"] == 2.0
        assert not viewer.all("run")[-1]["playing"]
        assert "PSVR needs" in viewer.all("run")[-1]["stopped"]
        viewer.send(type="seek", t=0)
        assert viewer.until(lambda m: kind(m) == "run" and m["t"] == 0.0)["stopped"] == ""


def test_a_protocol_with_state_for_each_node_pair_is_refused_on_large_networks(tmp_path: Path) -> None:
    document = scenario(protocol={"name": "source-trees"}, events=[])
    with serving(settings_for(tmp_path, max_nodes_pairwise=4)) as server:
        refused = server.http.post("/api/sessions", json={"scenario": document})
        assert refused.status_code == 422
        assert "at most 4 nodes" in refused.json()["error"]["allowed"]
    with (
        serving(settings_for(tmp_path, max_nodes_pairwise=5)) as server,
        server.viewer(server.create({"scenario": document})) as viewer,
    ):
        viewer.send(type="command", ref=1, event={"do": "add-node", "id": "more", "x": 0, "y": 0})
        assert viewer.until("error")["allowed"] == "at most 5 nodes"


def test_a_protocol_with_state_for_each_node_pair_is_refused_on_dense_networks(tmp_path: Path) -> None:
    topology = {"kind": "gnp", "n": 400, "mean_degree": 40}
    document = load_scenario(scenario(topology=topology, protocol={"name": "source-trees"}, events=[]))
    with pytest.raises(ScenarioError, match="too slow to watch with") as refused:
        build(document, settings_for(tmp_path))
    assert "at most 6,250 links between 400 nodes" in refused.value.allowed


def test_more_mobile_nodes_than_the_web_ui_can_show_are_refused(tmp_path: Path) -> None:
    topology = {"kind": "geometric", "n": 201, "side_m": 300, "range_m": 30, "allow_disconnected": True}
    walk = {"kind": "waypoint", "speed_m_per_s": 2, "width_m": 300, "height_m": 300}
    document = load_scenario(
        scenario(topology=topology, mobility=walk, protocol={"name": "flooding"}, events=[])
    )
    with pytest.raises(ScenarioError, match="too many mobile nodes to watch") as refused:
        build(document, settings_for(tmp_path))
    assert "ringcast run" in refused.value.allowed
