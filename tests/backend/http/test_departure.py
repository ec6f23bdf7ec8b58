"""Tests that work ends when its client has gone, and that cheap requests pass expensive requests."""

import asyncio
import json
from contextlib import ExitStack, closing
from http.client import HTTPConnection

import psutil
import pytest

from backend.errors import Refusal
from backend.http import turns
from backend.http.departure import CLIENT
from backend.http.rate_limits import BROWSER
from backend.http.session_processes import workers
from backend.jobs import folders
from tests.backend.http.expensive_inputs import link, sweep
from tests.backend.support import PATIENCE_S, scenario, wait_for

pytestmark = pytest.mark.hosts("processes")

LARGE = scenario(topology={"kind": "geometric", "n": 5000, "mean_degree": 10}, radio={"kind": "log-distance"})


def _send(server, path, document):
    """Send a request without reading its response, and return a context manager that closes the connection."""
    connection = HTTPConnection("127.0.0.1", server.port)
    connection.request("POST", path, json.dumps(document), {"Content-Type": "application/json"})
    return closing(connection)


def _busy(server, number):
    """Wait until this many processes work on a request, and return their pids."""
    pids = []

    def are_busy():
        pids[:] = [process.pid for process in list(server.sessions._all) if process._requests]
        return len(pids) == number

    wait_for(are_busy, f"{number} busy processes")
    return pids


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "document"),
    [
        ("/api/scenarios/check", LARGE),
        ("/api/sweeps/estimate", sweep(LARGE)),
        ("/api/sessions", {"scenario": LARGE}),
    ],
    ids=["worker", "call", "session"],
)
def test_the_process_of_a_request_is_ended_when_its_client_goes(server, path, document):
    with _send(server, path, document):
        (pid,) = _busy(server, 1)
    wait_for(lambda: not psutil.pid_exists(pid), "the process to end")
    assert not server.sessions.live


@pytest.mark.slow
def test_cheap_requests_are_answered_while_expensive_requests_hold_all_places(server):
    with ExitStack() as clients:
        for _ in range(turns.PER_VISITOR):
            clients.enter_context(_send(server, "/api/scenarios/check", LARGE))
        expensive = _busy(server, turns.PER_VISITOR)
        assert server.http.post("/api/radio", json={"radio": {"kind": "ideal"}}).status_code == 200
        assert server.http.post("/api/links", json=link()).status_code == 201
        assert sorted(_busy(server, turns.PER_VISITOR)) == sorted(expensive)
    _busy(server, 0)


@pytest.mark.slow
def test_a_request_that_proves_expensive_begins_again_in_an_ordinary_place(server, monkeypatch):
    monkeypatch.setattr(workers, "QUICK_S", 0.0)
    monkeypatch.setattr(turns.Places, "are_taken", lambda places: True)
    grid = scenario(topology={"kind": "grid", "rows": 40, "cols": 50})
    assert server.http.post("/api/scenarios/check", json=grid).json()["links"] == 40 * 49 + 39 * 50


@pytest.mark.slow
def test_a_sweep_that_is_being_stored_is_stored_whole_although_its_client_goes(own_server, monkeypatch):
    server = own_server()
    jobs, call, left = server.server.state.jobs, server.server.state.work.call, []
    monkeypatch.setattr(jobs.scheduler, "turn", lambda now: None)  # Spark is not needed
    monkeypatch.setattr(workers, "GRACE_S", 0.0)

    async def leave_first(function, *arguments, **limit):
        if function is folders.make_for:
            open_connections = set(server.server.server_state.connections)
            left.append(connection.close())
            while open_connections <= server.server.server_state.connections:
                await asyncio.sleep(0)
        return await call(function, *arguments, **limit)

    monkeypatch.setattr(jobs.work, "call", leave_first)
    with _send(server, "/api/sweeps", sweep(scenario())) as connection:
        wait_for(lambda: left and any(job.has_folder for job in list(jobs.all.values())), "the stored sweep")
    (id,) = jobs.all
    assert server.http.get(f"/api/sweeps/{id}/document").status_code == 200


@pytest.mark.parametrize("queue", ["places", "turns"])
def test_a_waiting_request_leaves_the_queue_when_its_client_goes(queue):
    async def ask():
        places, turn = turns.Places(PATIENCE_S, per_visitor=1), turns.Turns(1).turn
        scope = {BROWSER: "browser", "client": ("127.0.0.1", 1)}
        enter = places.place if queue == "places" else lambda: turn(scope)

        async def gone():
            return {"type": "http.disconnect"}

        async with enter():
            CLIENT.set(gone)
            with pytest.raises(Refusal, match="has gone"):
                await enter().__aenter__()
        CLIENT.set(None)
        async with asyncio.timeout(PATIENCE_S), enter():
            pass

    asyncio.run(ask())
