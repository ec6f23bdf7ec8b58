"""Tests checking edited code, which advances by a few cases with each request."""

from traceback import extract_stack

import pytest

from backend.http import in_page
from backend.workbench import checking
from tests.engine.plugins.support import DELIVER, SOURCE


@pytest.fixture(autouse=True)
def one_case_a_request(monkeypatch):
    monkeypatch.setattr(checking, "SLICE_S", 0.0)


@pytest.mark.slow
def test_a_check_reports_its_progress_and_each_passed_promise(sandbox):
    sandbox.load(SOURCE)
    states = sandbox.check(cases=4, promises=["quiet", "reboot"])
    assert [state["progress"]["done"] for state in states] == [0, 1, 2, 3, 4]
    last = states[-1]
    assert {p["promise"] for p in last["report"]["promises"] if p["state"] == "ok"} == {"quiet", "reboot"}
    assert (last["report"]["outcome"], last["open"], last["mistake"]) == ("passed", None, None)


@pytest.mark.slow
def test_the_sandbox_reports_progress_within_a_case_but_not_within_a_rule(sandbox, monkeypatch):
    """The web UI stops a sandbox that reports nothing. On a slow device, a single case can take longer than that limit."""
    reports = []
    monkeypatch.setattr(in_page, "REPORT_S", 0.0)
    sandbox.on_progress = lambda: reports.append(None)
    sandbox.load(SOURCE)
    sandbox.ask("POST", "workbench/check", {"cases": 4, "promises": ["quiet"]})
    reports.clear()
    assert sandbox.ask("POST", "workbench/check/next")["progress"]["done"] == 1
    assert len(reports) > 10

    in_rule = []
    sandbox.on_progress = lambda: in_rule.append(any(f.filename.endswith("mine.py") for f in extract_stack()))
    sandbox.load(SOURCE.replace(DELIVER, "while v >= 0: pass"))
    assert "does not end" in sandbox.check()[-1]["mistake"]["message"]
    assert set(in_rule) == {False}


@pytest.mark.slow
def test_the_counterexample_for_an_edited_faulty_psvr_opens_paused_3_s_before_the_publication(sandbox):
    text = sandbox.ask("GET", "protocols/psvr/editable")["text"]
    sandbox.load(text.replace("in_open(next_s, p,", "in_open(next_s, cur_pos,"))
    states = sandbox.check()
    assert sum(state["progress"]["stage"] == "shrinking" for state in states) > 10
    report, asked = states[-1]["report"], states[-1]["open"]
    assert (report["failure"]["kind"], len(asked["scenario"]["topology"]["nodes"])) == ("twice", 3)
    (published_s,) = (event["t"] for event in asked["scenario"]["events"] if event["do"] == "publish")
    id = sandbox.ask("POST", "sessions", asked, 201)["id"]
    sandbox.ask("GET", f"sessions/{id}/figures")
    session = sandbox.ask("GET", f"sessions/{id}")
    assert (session["t"], session["playing"]) == (pytest.approx(published_s - 3), False)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "words"),
    [("st.flood.seen[v][999]", "has no entry 999"), ("while v >= 0: pass", "does not end")],
)
def test_an_exception_during_a_check_is_reported_with_its_line(sandbox, wrong, words):
    sandbox.load(SOURCE.replace(DELIVER, wrong))
    mistake = sandbox.check()[-1]["mistake"]
    assert (mistake["line"], words in mistake["message"]) == (30, True)


@pytest.mark.slow
def test_a_check_ends_when_it_is_cancelled_or_the_code_changes(sandbox):
    sandbox.ask("POST", "workbench/check", {}, 409)
    sandbox.load(SOURCE)
    for end in (
        lambda: sandbox.ask("DELETE", "workbench/check", status=204),
        lambda: sandbox.load(SOURCE + "#"),
    ):
        sandbox.ask("POST", "workbench/check", {})
        sandbox.ask("POST", "workbench/check/next")
        end()
        sandbox.ask("POST", "workbench/check/next", status=409)


def test_a_check_request_with_an_unknown_promise_or_protocol_parameter_gets_422(sandbox):
    sandbox.load(SOURCE)
    assert (
        "'quiet'" in sandbox.ask("POST", "workbench/check", {"promises": ["quit"]}, 422)["error"]["allowed"]
    )
    sandbox.ask("POST", "workbench/check", {"params": {"rule": 1}})
    assert sandbox.ask("POST", "workbench/check/next", status=422)["error"]["path"] == "protocol.params.rule"


@pytest.mark.slow
def test_an_exhaustive_check_advances_in_steps_and_states_its_bounds(sandbox, monkeypatch):
    monkeypatch.setattr(checking, "SLICE_S", 0.02)
    sandbox.load(SOURCE)
    states = sandbox.check(exhaustive=True, nodes=2, promises=["quiet"])
    assert {state["progress"]["stage"] for state in states} == {"search"}
    done = [state["progress"]["done"] for state in states]
    assert (done, done[0], done[-1]) == (sorted(done), 0, states[0]["progress"]["total"])
    report = states[-1]["report"]
    assert (report["outcome"], "all networks (2 nodes)" in report["sentence"]) == ("passed", True)
    for wrong in ({"nodes": 3}, {"exhaustive": True, "nodes": 0}, {"exhaustive": True, "nodes": 30}):
        assert sandbox.ask("POST", "workbench/check", wrong, 422)["error"]["path"] == "nodes"
