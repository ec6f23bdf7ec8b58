"""Tests the HTTP routes that return a protocol's source, and the rules that ran in a step."""

import pytest

from backend.live.debugger import step_trace
from backend.workbench.answers import Code
from backend.workbench.edited import Edited
from engine.plugins.starting_point import copy_of
from engine.registry import BUILT_IN, add, register
from tests.backend.live.timeline.test_past import after, play_to
from tests.backend.support import kind
from tests.engine.plugins.support import GRID, SOURCE, written
from tests.engine.run.code.test_code import FLOODING, LINE, ROOT, SQUARE, texts


def latest(server, id):
    """Return the trace of the latest step of this session or track."""
    return server.http.get(f"/api/sessions/{id}/step").raise_for_status().json()


def step(viewer, events, **more):
    """Take a single step from a run at this number of events, and return the `run` message after the step."""
    viewer.send(type="step", what="event", **more)
    return viewer.until(lambda m: kind(m) == "run" and m["events"] != events and m["replaying"] is None)


def test_the_source_route_returns_the_files_of_a_protocol_and_its_layers(server):
    answer = server.http.get("/api/protocols/flooding/source").json()
    assert [(file["file"], file["layers"]) for file in answer["files"][:2]] == [
        (FLOODING, ["Flooding"]),
        ("engine/layers/neighbourhood.py", ["Neighbourhood"]),
    ]
    assert all(file["text"] == (ROOT / file["file"]).read_text("utf-8") for file in answer["files"])
    assert answer["note"] == ""
    for name in ("nothing", "flooding.py", "..%2Fsettings", "engine.registry"):
        assert server.http.get(f"/api/protocols/{name}/source").status_code == 404


@pytest.mark.parametrize("shown", [False, True])
def test_the_source_of_a_plugin_is_shown_only_if_the_operator_allows_it(
    own_server, own_registry, tmp_path, shown
):
    register(written(tmp_path))
    server = own_server(show_plugins=shown)
    id = server.create({"scenario": GRID, "from_s": 1, "play": False})["id"]
    addresses = ("protocols/my-flood/source", f"sessions/{id}/step", f"sessions/{id}/publications/1/why")
    answers = [server.http.get(f"/api/{address}").raise_for_status() for address in addresses]
    assert ["mine.py" in answer.text for answer in answers] == [shown] * 3
    assert not any(tmp_path.name in answer.text for answer in answers)
    source = answers[0].json()
    assert (source["files"][0]["text"] == SOURCE) is shown
    assert ("RINGCAST_SHOW_PLUGINS" in source["note"]) is not shown


@pytest.mark.hosts("local", "processes")
def test_the_step_endpoint_reports_the_same_handler_calls_when_stepping_forward_and_backward(server):
    other = {"protocol": {"name": "flooding", "params": {"memory": 4}}}
    session = server.create({"scenario": {**LINE, "compare": [other]}, "play": False})
    with server.viewer(session) as viewer:
        run, forward = play_to(viewer, 9.9999), []
        assert latest(server, session["id"])["calls"] == []
        for _ in range(4):
            run = step(viewer, run["events"])
            forward.append(latest(server, session["id"]))
            assert (forward[-1]["t"], forward[-1]["events"]) == (run["t"], run["events"])
        assert [[call["node"] for call in answer["calls"]] for answer in forward] == [
            ["0"],
            ["1"],
            ["0"],
            ["2"],
        ]
        assert "net.deliver(v, m.channel, m.publication)" in texts(forward[-1]["calls"][0], FLOODING)
        assert [call["node"] for call in latest(server, f"{session['id']}.1")["calls"]] == ["0", "2"]
        for answer in reversed(forward[:-1]):
            run = step(viewer, run["events"], back=True)
            assert latest(server, session["id"]) == answer
        assert [call["cause"] for call in latest(server, f"{session['id']}.1")["calls"]] == ["command"]
        viewer.command(1, do="subscribe", node="1", channel="news")
        (call,) = latest(server, session["id"])["calls"]
        assert (call["node"], call["message"]["name"]) == ("1", "subscribe")


@pytest.mark.slow
@pytest.mark.parametrize("radio", [{"kind": "ideal", "loss": 0.5}, {"kind": "log-distance"}])
def test_stepping_back_undoes_all_engine_events_of_a_step(server, radio):
    session = server.create(topology=SQUARE, radio=radio, events=[])
    with server.viewer(session) as viewer:
        states = [play_to(viewer, 5.0)]
        for _ in range(12):
            states.append(step(viewer, states[-1]["events"]))
        assert states[-1]["events"] > states[0]["events"] + 12
        for state in reversed(states[:-1]):
            viewer.send(type="step", what="event", back=True)
            assert after(viewer, state["events"])["digest"] == state["digest"]


def test_a_step_trace_is_computed_once_and_only_while_the_run_is_paused(server, monkeypatch):
    replays, trace_step = [], step_trace.trace_step
    monkeypatch.setattr(step_trace, "trace_step", lambda *given: replays.append(1) or trace_step(*given))
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        step(viewer, play_to(viewer, 9.9999)["events"])
        assert latest(server, session["id"]) == latest(server, session["id"])
        viewer.send(type="play")
        viewer.until(lambda m: kind(m) == "run" and m["playing"])
        assert latest(server, session["id"])["calls"] == []
    assert len(replays) == 1


@pytest.mark.slow
def test_an_edited_protocol_can_be_debugged_and_replays_do_not_repeat_its_print_output(
    own_server, own_registry
):
    file, text = copy_of(BUILT_IN["flooding"])
    edited = Edited(Code(file=file, text=text.replace("m.hops < st.env.n", "print(v) or m.hops < st.env.n")))
    add([edited.spec])
    server, calls = own_server(show_plugins=True), []
    for name in ("flooding", edited.spec.name):
        session = server.create({"scenario": {**LINE, "protocol": {"name": name}}, "play": False})
        with server.viewer(session) as viewer:
            step(viewer, play_to(viewer, 10.0005)["events"])
            calls += latest(server, session["id"])["calls"]
    server.http.get(f"/api/sessions/{session['id']}/publications/1/why").raise_for_status()
    original, own = calls
    assert own["lines"] == [{"file": file, "lines": original["lines"][0]["lines"]}, *original["lines"][1:]]
    assert [printed.text for printed in edited.output().printed] == ["1"]
    edited.forget()
