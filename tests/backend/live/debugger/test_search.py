"""Tests the debugger's `find` request and the verdict on a counterexample, through a client."""

from threading import Event

import pytest

from backend.live.debugger import search as finding
from engine import registry
from engine.plugins import load
from engine.scenario.earlier.counterexamples import expectation_of
from engine.scenario.share_link import decode
from tests.backend.http.test_source import latest
from tests.backend.live.timeline.test_past import ask, play_to
from tests.backend.support import PATIENCE_S, kind
from tests.engine.plugins.support import GRID, SOURCE
from tests.engine.run.code.test_code import FLOODING, LINE
from tests.engine.run.code.test_code_search import line_of


def find(viewer, **fields):
    """Send a `find` request, and return its `done` or `error` answer."""
    viewer.send(type="find", ref=1, **fields)
    return viewer.until(lambda m: kind(m) in ("done", "error") and m["ref"] == 1)


def at(server, id):
    """Return the time of the session's latest step, and the nodes whose rules ran in that step."""
    trace = latest(server, id)
    return round(trace["t"], 6), [call["node"] for call in trace["calls"]]


@pytest.mark.slow
def test_the_debugger_search_can_start_between_events_of_the_same_virtual_time(server):
    """After an edit, the debugger repeats the run up to the end of the instant that was shown."""
    first, *others = (server.create({"scenario": LINE, "play": False}) for _ in range(3))
    with server.viewer(first) as viewer:
        find(viewer, lines={FLOODING: [line_of("net.deliver(")]})
        find(viewer, lines={FLOODING: []}, back=True)
        assert at(server, first["id"]) == (10.002, ["0"])
        shown = latest(server, first["id"])
    for session, back, expected in zip(
        others, (False, True), [(10.002, ["2"]), (10.001, ["1"])], strict=True
    ):
        with server.viewer(session) as viewer:
            play_to(viewer, shown["t"])
            find(viewer, lines={FLOODING: []}, back=back, from_s=shown["t"], from_events=shown["events"])
            assert at(server, session["id"]) == expected


@pytest.mark.hosts("local", "processes")
def test_the_debugger_search_moves_backwards_and_forwards_without_changing_the_run(server):
    session, plain = (server.create({"scenario": LINE, "play": False}) for _ in range(2))
    deliver = {FLOODING: [line_of("net.deliver(")]}
    with server.viewer(session) as viewer, server.viewer(plain) as other:
        for fields, expected in [
            ({"sends": "PUB"}, (10, ["0"])),
            ({"sends": "PUB"}, (10.001, ["1"])),
            ({"sends": "PUB", "back": True}, (10, ["0"])),
            ({"lines": deliver}, (10.002, ["2"])),
            ({"lines": {FLOODING: []}, "back": True}, (10.002, ["0"])),
            ({"lines": {FLOODING: []}}, (10.002, ["2"])),
            ({"sends": "PUB", "node": "1", "from_s": 0}, (10.001, ["1"])),
        ]:
            assert kind(find(viewer, **fields)) == "done"
            assert at(server, session["id"]) == expected
        refused = find(viewer, lines=deliver, node="0")
        assert "no event matches between 10.0 s and 310.0 s" in refused["message"]
        assert refused["searched"] == pytest.approx({"from_s": 10.001, "to_s": 310.001, "cut_short": False})
        assert at(server, session["id"]) == (10.001, ["1"])
        viewer.send(type="seek", t=None)
        assert play_to(viewer, 12)["digest"] == play_to(other, 12)["digest"]
        assert kind(find(viewer, lines=deliver, back=True)) == "done"
        assert at(server, session["id"]) == (10.002, ["2"])


def test_the_debugger_search_works_in_a_side_by_side_comparison_run(server):
    session = server.create(
        {"scenario": {**LINE, "compare": [{"protocol": {"name": "psvr"}}]}, "play": False}
    )
    with server.viewer(session) as viewer:
        assert kind(find(viewer, sends="SUB", run=1)) == "done"
        calls = latest(server, f"{session['id']}.1")["calls"]
        assert [output["message"]["name"] for call in calls for output in call["outputs"]] == ["SUB"]


@pytest.mark.hosts("local")
def test_the_debugger_search_reports_invalid_targets_no_match_and_its_time_limit(server, monkeypatch):
    with server.viewer(server.create({"scenario": LINE, "play": False})) as viewer:
        for fields, path in [
            ({}, "find.lines"),
            ({"lines": {"../settings.py": []}}, "find.lines"),
            ({"sends": "NOTHING"}, "find.sends"),
            ({"sends": "PUB", "node": "z"}, "find.node"),
            ({"sends": "PUB", "run": 1}, "find.run"),
            ({"sends": "PUB", "back": True}, "find"),
        ]:
            assert find(viewer, **fields)["path"] == path
        monkeypatch.setattr(finding, "CPU_S", -1.0)
        assert "time limit" in find(viewer, sends="PUB")["message"]


@pytest.mark.hosts("local", "processes")
def test_the_verdict_on_the_expected_delivery_of_a_scenario_ignores_interactive_commands(server):
    def verdict(scenario, *commands):
        """Create a session, give these commands, and return its verdict."""
        session = server.create({"scenario": scenario, "play": False})
        with server.viewer(session) as viewer:
            for command in commands:
                viewer.command(1, **command)
        return server.http.get(f"/api/sessions/{session['id']}/verdict").raise_for_status().json()["verdict"]

    expect = {"what": "delivery", "by_s": 11, "node": "2", "publication": 1}
    assert verdict(LINE) is None
    assert not verdict(LINE | {"expect": expect}, {"do": "fail-node", "node": "1"})["fails"]
    assert verdict(LINE | {"expect": expect | {"node": "1"}}) == {
        "fails": True,
        "t": 11,
        "node": "1",
        "should": "Node 1 should deliver what node 0 publishes at 10 s exactly once.",
        "happened": "Node 1 has not delivered it to its application by 11 s.",
    }


def test_a_share_link_omits_the_scenarios_expected_outcome_after_a_live_command(server):
    scenario = LINE | {"expect": {"what": "delivery", "by_s": 11}}
    session = server.create({"scenario": scenario, "play": False})
    with server.viewer(session) as viewer:
        viewer.command(1, do="fail-node", node="1")
        for ref, (request, changed) in enumerate([("undo", False), ("redo", True), ("undo", False)], 2):
            assert ask(viewer, request, ref)["changed"] is changed
            link = server.http.get(f"/api/sessions/{session['id']}/link").json()["fragment"]
            assert (decode(link).scenario.expect is None) is changed


@pytest.mark.hosts("local")
def test_a_newer_search_replaces_the_searches_that_are_still_queued(server, monkeypatch):
    may_end, searches, forwards = Event(), [], finding.Search.forwards

    def held(*arguments):
        """Delay the search until the test releases it, and count the call."""
        searches.append(may_end.wait(PATIENCE_S))
        return forwards(*arguments)

    monkeypatch.setattr(finding.Search, "forwards", held)
    with server.viewer(server.create({"scenario": LINE, "play": False})) as viewer:
        for ref in range(1, 21):
            viewer.send(type="find", ref=ref, sends="PUB")
        viewer.send(type="ping", ref=0)
        viewer.until("pong")
        may_end.set()
        viewer.until(lambda m: kind(m) == "done" and m["ref"] == 20)
        answers = viewer.all("done") + viewer.all("error")
    assert sorted(answer["ref"] for answer in answers) == list(range(1, 21))
    assert len(searches) <= 2


@pytest.mark.hosts("local")
@pytest.mark.parametrize(
    "about", [{"expect": {"what": "delivery", "by_s": 11}}, {"name": "Counterexample: missed"}]
)
def test_the_share_link_of_a_modified_counterexample_omits_its_expected_outcome(server, about):
    session = server.create({"scenario": LINE | about, "play": False})

    def expected():
        """Return the expectation in the session's current share link."""
        link = server.http.get(f"/api/sessions/{session['id']}/link").raise_for_status().json()
        return expectation_of(decode(link["fragment"]).scenario)

    with server.viewer(session) as viewer:
        assert expected().what == "delivery"
        viewer.command(1, do="fail-node", node="1")
        assert expected() is None


@pytest.mark.hosts("local")
@pytest.mark.parametrize("last", [[], [{"do": "drop-message", "from": "1", "to": "2"}]])
def test_a_backward_debugger_search_finds_a_handler_call_that_a_command_just_triggered(server, last):
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        find(viewer, sends="PUB")
        for command in [{"do": "deliver-message", "from": "0", "to": "1"}, *last]:
            viewer.command(2, message="PUB", **command)
        assert kind(find(viewer, lines={FLOODING: []}, back=True)) == "done"
        assert at(server, session["id"]) == (10, ["0", "1"])


@pytest.fixture
def failing(own_server, own_registry):
    """A server with a flooding protocol whose rule raises an error at node 3."""
    text = SOURCE.replace("net.broadcast(v, m)", "net.broadcast(v, m); 1 // (v - 3)")
    registry.add(load.from_source("mine.py", text, registry.BUILT_IN.values()))
    return own_server(show_plugins=True)


@pytest.mark.slow
def test_the_debugger_steps_into_a_protocol_handler_that_raises_and_back_out(failing):
    server = failing
    session = server.create({"scenario": GRID, "play": False})

    def step(back=False):
        """Go to the next or previous rule, and return the nodes that ran and whether the run has stopped."""
        assert kind(find(viewer, lines={"mine.py": []}, back=back)) == "done"
        return at(server, session["id"])[1], bool(viewer.all("run")[-1]["stopped"])

    with server.viewer(session) as viewer:
        assert [step() for _ in range(3)] == [(["0"], False), (["1"], False), (["3"], True)]
        assert [step(back=True), step(), step()] == [(["1"], False), (["3"], True), (["3"], True)]
        assert [step(back=True), step(back=True)] == [(["1"], False), (["0"], False)]
        viewer.send(type="seek", t=None)
        viewer.until(lambda m: kind(m) == "run" and m["present"] is None and m["stopped"])


def test_a_command_sent_just_before_a_protocol_handler_raises_gets_an_error_and_the_run_stops(failing):
    session = failing.create({"scenario": GRID, "play": False})
    with failing.viewer(session) as viewer:
        for _ in range(2):
            find(viewer, lines={"mine.py": []})
        assert not viewer.all("run")[-1]["stopped"]
        assert kind(viewer.command(2, do="fail-node", node="3")) == "error"
        if not viewer.all("run")[-1]["stopped"]:
            viewer.until(lambda m: kind(m) == "run" and m["stopped"])


def test_the_debugger_steps_into_and_out_of_a_handler_error_in_a_side_by_side_run(failing):
    scenario = {**GRID, "protocol": {"name": "flooding"}, "compare": [{"protocol": {"name": "my-flood"}}]}
    session = failing.create({"scenario": scenario, "play": False})

    def step(*, back):
        """Go to the compared run's next or previous rule, and return that run's error text."""
        viewer.send(type="find", ref=1, lines={"mine.py": []}, run=1, back=back)
        return viewer.until("compared")["runs"][0]["problem"]

    with failing.viewer(session) as viewer:
        find(viewer, lines={"mine.py": []}, run=1)
        for _ in range(2):
            assert "ZeroDivisionError" in step(back=False)
            assert not step(back=True)
            assert at(failing, f"{session['id']}.1") == (1.0, ["0"])


@pytest.mark.parametrize(("back", "events", "t"), [(True, 1, 10.0), (False, 10**6, 10.002)])
def test_a_debugger_search_skips_no_match_if_its_start_time_and_event_count_disagree(server, back, events, t):
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        play_to(viewer, 10.003)
        find(viewer, lines={FLOODING: []}, back=back, from_s=10.001, from_events=events)
        assert at(server, session["id"])[0] == t
