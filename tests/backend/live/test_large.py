"""Tests that viewers see the same on the compiled engine, which large networks use, as on the interpreted engine."""

from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from engine.run.run import BRIEF, Run
from engine.scenario.scenario import load_scenario
from tests.backend.live.timeline.test_past import after, ask, moment, play_to, shown
from tests.backend.support import Serving, kind, scenario, serving, settings_for

pytestmark = pytest.mark.slow

GRID = {"kind": "grid", "rows": 3, "cols": 4}


@pytest.fixture(autouse=True, scope="module")
def _compiled() -> None:
    """Compile the protocol once before the tests of this module."""
    Run(load_scenario(scenario()), engine="compiled")


def is_racing(send) -> bool:
    """Whether a row draws a SUB during a repair. Its receivers depend on when its frame is built."""
    t, *_, publication, _ = send
    return publication < 0 and t >= 60 and t % 20 < 10


def visit(server: Serving, engine: str) -> list[Any]:
    """Give commands, inspect a node, seek, ask why and undo in a new session, and return all that the viewer saw."""
    session = server.create({"scenario": scenario(topology=GRID, events=[]), "play": False})
    live, seen = server.sessions.live[session["id"]], []
    ids, address = live.run.network.ids, f"/api/sessions/{session['id']}"
    commands: list[dict[str, Any]] = [
        {"do": "subscribe", "node": ids[11], "channel": "c"},
        {"do": "publish", "node": ids[0], "channel": "c"},
        {"do": "fail-node", "node": ids[6]},
        {"do": "add-node", "id": "new", "x": 1, "y": 1, "links": [ids[0], ids[11]]},
        {"do": "corrupt", "node": "*", "layer": "*"},
    ]
    with server.viewer(session) as viewer:
        viewer.send(type="select", node=ids[0], channel="c")
        viewer.send(type="show", messages=[], tint="energy_j")
        for k, command in enumerate(commands, 1):
            play_to(viewer, 20.0 * k)
            live.post(lambda: live.snapshots.played(1e6))  # the next snapshot is due
            viewer.command(k, **command)
            run = play_to(viewer, 20.0 * k + 1.0)
            seen += [moment(run), run["recovery"], deepcopy(viewer.mirror.state()), viewer.until("inspect")]
            seen.append(viewer.all("radio-use")[-1])
        publication = viewer.all("publication")[-1]
        seen += [
            publication,
            sorted(row for frame in viewer.frames() for row in frame.sends if not is_racing(row)),
        ]
        assert publication["done"]
        assert seen[-1]
        for question in ("publications/1/why", f"nodes/{ids[0]}/origin?layer=tree&fact=Parent&t=30"):
            seen.append(server.http.get(f"{address}/{question}").raise_for_status().json())
        for t in (85.0, 45.0):
            viewer.send(type="seek", t=t)
            seen += [moment(shown(viewer, t)), deepcopy(viewer.mirror.state())]
            seen.append(viewer.until(lambda m, t=t: kind(m) == "radio-use" and m["t"] == t))
            assert live.run.engine == engine
        viewer.command(10, do="fail-node", node=ids[1])
        seen += [moment(play_to(viewer, 50.0)), moment(ask(viewer, "undo", 11))]
        assert live.run.engine == engine
        assert live.snapshots.all
    return seen


def test_a_viewer_gets_the_same_data_from_the_interpreted_and_the_compiled_engine(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    expected = visit(server, "interpreted")
    monkeypatch.setattr("engine.run.setup.setup.LARGE_NODES", 10)
    for one, other in zip(visit(server, "compiled"), expected, strict=True):
        assert one == other


def test_stepping_back_on_the_compiled_engine_restores_the_earlier_states(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("engine.run.setup.setup.LARGE_NODES", 10)
    session = server.create(topology=GRID, events=[])
    with server.viewer(session) as viewer:
        states = [play_to(viewer, 12.0)]
        for _ in range(8):
            viewer.send(type="step", what="event")
            states.append(viewer.until(lambda m: kind(m) == "run" and m["events"] > states[-1]["events"]))
            calls = server.http.get(f"/api/sessions/{session['id']}/step").json()["calls"]
            assert len({call["node"] for call in calls}) == states[-1]["events"] - states[-2]["events"]
            assert all(call["lines"] for call in calls)
        assert states[-1]["events"] > states[0]["events"] + 8, "a broadcast is one step"
        for state in reversed(states[:-1]):
            viewer.send(type="step", what="event", back=True)
            assert after(viewer, state["events"])["digest"] == state["digest"]


def test_a_compiled_run_for_viewers_keeps_a_bounded_number_of_trace_records() -> None:
    def records(nodes: list[int] | None) -> list[int]:
        """Return the number of trace records after each 300 s of a compiled run that watches these nodes."""
        run, counts = Run(load_scenario(scenario(topology=GRID, events=[])), engine="compiled"), []
        run.watch("all", nodes)
        for t in range(10, 601, 10):
            run.advance(t)
            if t % 300 == 0:
                counts.append(len(run.drain()))
        return counts

    assert all(BRIEF < count < 1.5 * BRIEF for count in records([]))
    assert min(records(None)) > 3 * BRIEF


def test_a_large_session_survives_a_restart_of_the_server(tmp_path: Path) -> None:
    with serving(settings_for(tmp_path)) as server:
        session = server.create(topology={"kind": "grid", "rows": 50, "cols": 50}, events=[])
        with server.viewer(session) as viewer:
            before = play_to(viewer, 5.0)
    with serving(settings_for(tmp_path)) as server, server.viewer(session):
        link = server.http.get(f"/api/sessions/{session['id']}/link").json()
        assert link["digest"] == before["digest"]
        assert server.sessions.live[session["id"]].run.engine == "compiled"
