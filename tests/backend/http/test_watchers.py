"""Tests everything that a watcher may ask of a session: none of it may move the run, delay the owner or end the session."""

import asyncio
import json
import re
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from types import SimpleNamespace

import pytest

from backend.http.app import ROUTERS
from backend.http.route_policy import Where
from backend.http.session_processes.process import SessionProcess
from backend.live.questions import verdicts
from backend.live.questions.question_queue import QuestionQueue, busy
from backend.live.questions.why import Question
from backend.live.wire.unions import WATCHERS_MAY
from engine.check.play import GivenUp
from engine.core.pause_points import CHECK
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from tests.backend.http.test_why import EVENTS
from tests.backend.support import PATIENCE_S, kind, scenario, wait_for

COMPUTED = {
    "/moment": "?metric=messages",
    "/publications/{number}/why": "",
    "/publications/{number}/optimum": "",
    "/nodes/{node:path}/origin": "?layer=tree&fact=Parent",
    "/layers/{layer}/messages": "?t=1",
    "/lessons/{name}": "",
    "/step": "",
    "/verdict": "",
}
"""The routes that replay or search the run in a worker thread, each with a valid query."""
READ = ["", "/scenario", "/report", "/warnings", "/figures", "/comparison", "/link", "/in-flight"]
"""The routes that only read the run."""
NEED_TOKEN = ["/restart"]
IN_PATH = {"number": "2", "node": "2", "layer": "tree", "name": "why-a-ring"}

CHEAP_MESSAGES = {"hello", "ping", "select", "show", "follow", "vote", "more"}
"""These messages simulate nothing, and the socket limits their rate."""
QUEUED_MESSAGES = {"preview"}
"""See tests/backend/live/previews/test_previews.py."""


def paused(server):
    session = server.create({"scenario": scenario(events=EVENTS), "from_s": 24, "play": False})
    return session, f"/api/sessions/{session['id']}"


def filled(path):
    """Return a route's path with valid parameters and a valid query."""
    return re.sub(r"{(\w+).*?}", lambda name: IN_PATH[name[1]], path) + COMPUTED.get(path, "")


def test_every_route_and_message_that_reaches_a_session_is_listed_here():
    declared = [
        route.path
        for router in ROUTERS
        for route, where, _ in router.declared
        if where in (Where.SESSION, Where.SESSION_OR_DISK)
    ]
    listed = [f"/api/sessions/{{id}}{path}" for path in (*COMPUTED, *READ, *NEED_TOKEN)]
    assert sorted(declared) == sorted([*listed, "/ws/{id}"])
    types = {message.model_fields["type"].annotation.__args__[0] for message in WATCHERS_MAY}
    assert types == CHEAP_MESSAGES | QUEUED_MESSAGES


@pytest.mark.slow
def test_every_route_of_a_watcher_waits_in_the_queue(server, monkeypatch):
    session, url = paused(server)
    with server.viewer(session) as owner:
        owner.send(type="step", what="event")
        assert kind(owner.command(1, do="fail-node", node="1")) == "done"
    turns, turn = [], QuestionQueue._turn

    def note(queue, asker, lane):
        turns.append((asker.is_owner, lane))
        return turn(queue, asker, lane)

    monkeypatch.setattr(QuestionQueue, "_turn", note)
    for path in (*COMPUTED, *READ):
        turns.clear()
        assert server.http.get(url + filled(path)).status_code == 200, path
        assert {is_owner for is_owner, _ in turns} == {False}, path
        assert ((False, False) in turns) == (path in COMPUTED), path
    for token, is_owner in ((session["token"], True), ("wrong", False)):
        turns.clear()
        server.http.get(f"{url}/layers/tree/messages?t=1", headers={"Ringcast-Token": token})
        assert turns[-1] == (is_owner, is_owner)
    for path in NEED_TOKEN:
        assert server.http.post(url + path, json={"scenario": scenario(), "token": "x"}).status_code == 403


@pytest.mark.slow
@pytest.mark.parametrize("moment", ["present", "past", "restored"])
def test_nothing_that_a_watcher_sends_moves_a_run_in_the_middle_of_an_instant(server, moment):
    document = scenario(events=EVENTS)
    session = server.create(
        {"scenario": document, "from_s": 30 if moment == "past" else 25.04, "play": False}
    )
    url = f"/api/sessions/{session['id']}"

    def state():
        server.http.get(f"{url}/figures")  # waits for earlier requests
        live = server.sessions.live[session["id"]]
        runs = [(run.now, run.progress, run.digest, run.scenario) for run in (live.run, live.main.present)]
        return runs, live.playback.state, live.playback.pace.speed

    with server.viewer(session) as owner:
        owner.send(type="seek", t=25.04)
        for _ in range(100):  # until only the first of two neighbours has received a broadcast
            owner.send(type="step", what="event")
            owner.send(type="link")
            if (link := share_link.decode(owner.until("linked")["fragment"])).digest is None:
                break
    if moment == "restored":
        loop = server.sessions.live[session["id"]].task.get_loop()
        asyncio.run_coroutine_threadsafe(server.sessions.park(session["id"]), loop).result()
        assert session["id"] not in server.sessions.live
    before, finished = state(), Run(load_scenario(document))
    finished.advance(link.end_s)
    assert before[0][0][1].events < finished.events
    for path in (*COMPUTED, *READ):
        assert server.http.get(url + filled(path)).status_code in (200, 422), path
        assert state() == before, path
    assert server.http.get(f"{url}/link").json()["digest"] == finished.digest
    assert server.http.get(f"{url}/report").json() == json.loads(json.dumps(run_report(finished)))
    messages = {
        "hello": {"v": 1},
        "select": {"node": "1"},
        "show": {"messages": [], "losses": True},
        "follow": {"value": True},
        "vote": {"poll": "a", "voter": "b", "answer": ["1"]},
        "more": {},
        "ping": {"ref": 1},
        "preview": {"ref": 2, "node": "0", "channel": "c", "holds": True},
    }
    assert messages.keys() == CHEAP_MESSAGES | QUEUED_MESSAGES
    with server.viewer(session, owner=False) as watcher:
        for type, fields in messages.items():
            watcher.send(type=type, **fields)
        # Previews have a queue of their own, so the answers can come in any order.
        watcher.until(lambda _: bool(watcher.all("previewed")) and len(watcher.all("error")) >= 2)
        assert [error["path"] for error in watcher.all("error")] == ["type", "vote.poll"]
    assert state() == before


@pytest.mark.slow
def test_a_question_that_is_not_answered_in_time_is_refused(own_server):
    server = own_server(answer_s=0.2)
    assert server.http.get(too_long(server)[1]).json()["error"]["message"] in (
        "the replays for this question take too long",
        "the session is busy with other requests",  # if other programs have had the processor
    )


@contextmanager
def abandoned(server, path):
    """Send a request, and close its connection at the end of the `with` block."""
    with socket.create_connection(("127.0.0.1", server.port)) as client:
        client.sendall(f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())
        yield


def test_the_owner_is_answered_during_a_question_of_a_watcher_which_ends_with_its_connection(
    server, monkeypatch
):
    session, url = paused(server)
    started, ended, answer = threading.Event(), threading.Event(), Question.answer

    def endless_for_a_subscriber(question):
        if question.subscriber is None:
            return answer(question)
        started.set()
        try:
            while not ended.wait(0.001):
                CHECK.get()()
        finally:
            ended.set()

    monkeypatch.setattr(Question, "answer", endless_for_a_subscriber)
    with abandoned(server, f"{url}/publications/2/why?subscriber=4"):
        wait_for(started.is_set, "the watcher's question")
        response = server.http.get(f"{url}/publications/1/why", headers={"Ringcast-Token": session["token"]})
        assert response.json()["id"] == "p1"
        assert not ended.is_set()
    wait_for(ended.is_set, "the abandoned question to end")


def too_long(server):
    """Create a session whose `moment` ends with 422 after 5 s of CPU time. Return it, that URL, and its host."""
    session = server.create({"scenario": scenario(events=EVENTS, duration_s=100_000), "play": False})
    return session, f"/api/sessions/{session['id']}/moment?metric=bytes", server.sessions.live[session["id"]]


@pytest.mark.slow
@pytest.mark.hosts("processes")
def test_a_session_process_learns_who_is_the_owner_and_who_has_gone(server, monkeypatch):
    session, url, process = too_long(server)
    statuses, take = [], SessionProcess._take
    monkeypatch.setattr(SessionProcess, "_take", lambda *reply: (statuses.append(reply[4]), take(*reply)))
    with abandoned(server, url):
        wait_for(lambda: process._requests, "the question")
        own = f"/api/sessions/{session['id']}/layers/tree/messages?t=0"
        server.http.get(own, headers={"Ringcast-Token": session["token"]})
    wait_for(lambda: not process._requests, "the question to be dropped")
    assert statuses == [200, 503]


@pytest.mark.slow
@pytest.mark.hosts("processes")
def test_more_questions_than_can_be_answered_in_time_do_not_end_the_session(server, monkeypatch):
    session, url, process = too_long(server)
    # Only the server gets the short limit, so that the questions are still waiting in the process when it expires.
    monkeypatch.setattr(process, "settings", process.settings.model_copy(update={"answer_s": 0.5}))
    with server.viewer(session) as owner, ThreadPoolExecutor(8) as watchers:
        statuses = [refusal.status_code for refusal in watchers.map(server.http.get, [url] * 8)]
        assert statuses == [503] * 8
        assert kind(owner.command(1, do="fail-node", node="1")) == "done"
    assert not process.fault


@pytest.mark.parametrize("is_parked", [False, True])
def test_the_owner_reads_the_status_and_the_scenario_while_watchers_are_refused(
    server, monkeypatch, is_parked
):
    session = server.create()
    if is_parked:
        asyncio.run_coroutine_threadsafe(
            server.sessions.park(session["id"]), server.sessions._janitor.get_loop()
        ).result(PATIENCE_S)

    def refuse(*_):
        raise busy()

    monkeypatch.setattr(QuestionQueue, "_turn", refuse)
    for path in ("", "/scenario"):
        for token, status in ((session["token"], 200), ("wrong", 503)):
            url = f"/api/sessions/{session['id']}{path}"
            assert server.http.get(url, headers={"Ringcast-Token": token}).status_code == status


def test_a_hang_while_a_question_wakes_a_session_is_reported(server, monkeypatch):
    session, host = server.create(), server.sessions
    asyncio.run_coroutine_threadsafe(host.park(session["id"]), host._janitor.get_loop()).result(PATIENCE_S)
    revive, queue = host.builder.revive, host.answers.queue

    async def hang_until_reported(parked):
        await asyncio.to_thread(wait_for, lambda: queue.hangs, "the report")
        return await revive(parked)

    monkeypatch.setattr(queue, "hangs", False)
    monkeypatch.setattr(host.builder, "revive", hang_until_reported)
    monkeypatch.setattr(host, "settings", host.settings.model_copy(update={"answer_s": 0.01}))
    server.http.get(f"/api/sessions/{session['id']}/figures")
    assert queue.hangs


def test_a_thread_that_gives_up_leaves_the_verdict_that_another_thread_has_found(monkeypatch):
    question = verdicts.VerdictQuestion(load_scenario(scenario()))
    found = {"fails": True, "t": 1.0, "node": "1", "should": "deliver", "happened": "nothing"}

    def give_up_after_the_other_thread(*_):
        monkeypatch.setattr(verdicts, "verdict", lambda *_: SimpleNamespace(**found))
        question.find()
        raise GivenUp

    monkeypatch.setattr(verdicts, "verdict", give_up_after_the_other_thread)
    assert question.find() == question.answer == {"verdict": found}
