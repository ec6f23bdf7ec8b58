"""Tests that a full server shares its session slots fairly among addresses and browsers."""

import os
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import httpx2
import psutil
import pytest

from backend.http.browser_cookies import COOKIE
from backend.live.wire.connection import Close
from tests.backend.support import PATIENCE_S, Viewer, scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")

HALL, ELSEWHERE = "192.0.2.1", "192.0.2.2"


class Browser:
    """A client with its own id cookie, which appears to come from `address` through a proxy on loopback."""

    def __init__(self, server, tabs, address):
        self.server, self.tabs = server, tabs
        cookie = httpx2.get(server.http.base_url).cookies[COOKIE]
        self.headers = {"Cookie": f"{COOKIE}={cookie}", "X-Forwarded-For": address}

    def post(self):
        """Request a new session, and return the HTTP response."""
        url = self.server.http.base_url.join("/api/sessions")
        return httpx2.post(url, json={"scenario": scenario()}, headers=self.headers, timeout=PATIENCE_S)

    def copy(self, session):
        """Request a copy of the session, and return the HTTP response."""
        base = self.server.http.base_url
        link = httpx2.get(base.join(f"/api/sessions/{session['id']}/link"), timeout=PATIENCE_S).json()
        body = {"fragment": link["fragment"]}
        return httpx2.post(
            base.join("/api/sessions/copies"), json=body, headers=self.headers, timeout=PATIENCE_S
        )

    def connect(self, session):
        """Open a WebSocket to the session as its owner, and return the viewer."""
        url = f"ws://127.0.0.1:{self.server.port}{session['ws']}"
        return self.tabs.enter_context(Viewer(url, session["token"], additional_headers=self.headers))

    def open(self):
        """Create a session and connect to it. Return the session's JSON and the viewer."""
        response = self.post()
        assert response.status_code == 201, response.text
        viewer = self.connect(response.json())
        viewer.until("welcome")
        return response.json(), viewer


@pytest.fixture
def hall(own_server):
    """Provide a function that starts a server with few session slots, and returns its host and a browser per address."""
    with ExitStack() as tabs:

        def start(places, *addresses):
            # After the usual five seconds, an unwatched session would yield its slot in the middle of a test.
            server = own_server(max_sessions=places, pause_s=3600)
            browsers = [Browser(server, tabs, address) for address in addresses]
            return server.server.state.session_host, *browsers

        yield start


@pytest.mark.slow
@pytest.mark.parametrize("address", [HALL, ELSEWHERE])
def test_a_full_server_evicts_the_least_watched_session_of_a_visitor_who_has_several(hall, address):
    host, lecturer, newcomer = hall(2, HALL, address)
    (lecture, _), (spare, tab) = lecturer.open(), lecturer.open()
    newcomer.connect(lecture).until("welcome")
    wait_for(lambda: host.viewers_by_session()[lecture["id"]] == 2, "the second viewer")
    tab.command(1, do="fail-node", node="1")
    assert lecturer.post().status_code == 503

    own = newcomer.post().json()
    assert tab.until_closed()[1] == Close.GOING_AWAY
    assert lecturer.connect(spare).until_closed()[1] == Close.FULL  # before the newcomer has connected
    newcomer.connect(own).until("welcome")
    assert lecturer.connect(spare).until_closed()[1] == Close.FULL
    assert newcomer.post().status_code == 503
    assert set(host.live) == {lecture["id"], own["id"]}

    newcomer.tabs.close()
    wait_for(lambda: len(host._unwatched()) == 2, "the viewers to go")
    assert lecturer.connect(spare).until("welcome")["run"]["undoable"] == 1


@pytest.mark.slow
def test_a_full_server_never_evicts_the_only_watched_session_of_a_browser(hall):
    _, first, second, near, far = hall(2, HALL, HALL, HALL, ELSEWHERE)
    first.open()
    second.open()
    assert near.post().status_code == far.post().status_code == 503


@pytest.mark.slow
def test_a_session_reopened_by_websocket_counts_towards_the_session_quota_of_that_browser(hall, monkeypatch):
    monkeypatch.setattr("backend.live.hosting.session_host.RETURN_S", 0.0)
    host, first, second = hall(2, HALL, HALL)
    session = second.post().json()
    first.open()
    first.open()
    assert session["id"] not in host.live
    second.connect(session).until("welcome")
    assert first.post().status_code == second.post().status_code == 503


@pytest.mark.slow
def test_concurrent_requests_take_no_more_than_a_fair_share_of_session_slots(hall):
    host, first, second = hall(3, HALL, ELSEWHERE)
    held = {first.open()[0]["id"] for _ in range(3)}
    with ThreadPoolExecutor(3) as pool:
        statuses = set(pool.map(lambda _: second.post().status_code, range(3)))
    assert 201 in statuses
    assert len(held & set(host.live)) == 2


@pytest.mark.slow
def test_the_copies_of_a_class_leave_the_presenter_its_sessions_and_slots_for_further_runs(hall, monkeypatch):
    monkeypatch.setattr("backend.live.hosting.session_host.RETURN_S", PATIENCE_S)
    host, lecturer, *students = hall(6, *[HALL] * 9)
    (lecture, _), earlier = lecturer.open(), lecturer.post().json()
    with ThreadPoolExecutor(len(students)) as pool:
        responses = list(pool.map(lambda student: student.copy(lecture), students))
    assert sorted(response.status_code for response in responses) == [201] * 2 + [503] * 6
    refused = next(response for response in responses if response.status_code == 503)
    assert refused.json()["error"]["message"] == "the server has no free slot for a copy"
    kept, abandoned = (response.json() for response in responses if response.status_code == 201)
    assert set(host.live) == {lecture["id"], earlier["id"], kept["id"], abandoned["id"]}
    students[0].connect(kept).until("welcome")

    # A copy that nobody watches gives its slot to another copy, and cannot take the last two slots when it returns.
    monkeypatch.setattr("backend.live.hosting.session_host.RETURN_S", 0.0)
    # The newcomer has no copy yet, because a browser with two copies would have to yield one.
    newcomer = students[responses.index(refused)]
    late = newcomer.copy(lecture).json()
    newcomer.connect(late).until("welcome")
    assert students[2].connect(abandoned).until_closed()[1] == Close.FULL

    further = {lecturer.open()[0]["id"] for _ in range(2)}
    assert set(host.live) == {lecture["id"], earlier["id"], kept["id"], late["id"], *further}


@pytest.mark.slow
@pytest.mark.hosts("processes")
def test_only_the_processes_of_copies_have_the_lowest_priority(hall):
    host, lecturer, student = hall(8, HALL, HALL)
    lecture, _ = lecturer.open()
    copy = student.copy(lecture).json()
    assert psutil.Process(host.live[copy["id"]].pid).nice() == 19
    # The process of a refused copy must not get the presenter's next run.
    assert student.server.http.post("/api/sessions/copies", json={"fragment": "s1.x"}).status_code == 422
    following, _ = lecturer.open()
    assert psutil.Process(host.live[following["id"]].pid).nice() == os.nice(0)
