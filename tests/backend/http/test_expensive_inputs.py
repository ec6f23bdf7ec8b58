"""Tests that no small request exhausts the server, or keeps it from answering another visitor."""

import json
import os
import re
import select
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from http.client import HTTPConnection
from pathlib import Path

import httpx2
import pytest
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

from backend import lessons
from backend.http.app import ROUTERS
from backend.http.turns import IN_ALL
from tests.backend.http.expensive_inputs import ENDLESS_CHECK, EVENTS, inputs, link, sweep
from tests.backend.http.test_static_page import page  # noqa: F401
from tests.backend.support import Viewer, kind, scenario, wait_for
from tests.engine.support import long_unless

PATIENCE_S = 120.0
FROM_S = 50
PUBLISH = {"t": 40, "do": "publish", "node": "0", "channel": "c"}
SERVE = f"""
import resource, sys
from ringcast.cli import main
from backend.jobs import worker_process

resource.setrlimit(resource.RLIMIT_DATA, (1_500_000_000,) * 2)
resource.setrlimit(resource.RLIMIT_CPU, (120, 120))
worker_process.command_of = lambda: [sys.executable, {str(Path(__file__).parents[1] / "sweep_worker.py")!r}]
sys.argv[1:] = ["serve", "--port", "0"]
sys.exit(main())
"""
"""`ringcast serve` under caps on memory and time, with a batch process that needs no Spark."""
SETTINGS = {
    "WORK_S": "1.5",
    "SESSION_MB": "600",
    "CREATE_BURST": "1000",
    "PARK_S": "2",
    "ANSWER_S": "600",  # on a busy machine, a question must still reach its limit on CPU time first
    "MIN_FREE_MB": "0",
}
SAMPLE = (
    "POST /api/networks",
    "POST /api/scenarios/check",
    "POST /api/links",
    "GET /s/{hash}",
    "POST /ringcast.html",
    "POST /api/sessions",
    "GET /api/sessions/{id}/scenario",
    "GET /api/sessions/{id}/report",
    "WS /ws/{id}",
    "POST /api/sweeps/prepare",
    "POST /api/sweeps/estimate",
    "GET /api/sweeps/{id}/summary",
    "DELETE /api/sweeps/{id}",
)
"""The routes that CI tries. They cover files, scenarios, links, live and parked sessions, and sweeps."""


@contextmanager
def _server(folder, page_file):
    """Start a server as a process of its own, and yield its process id and its URL."""
    (folder / "index.html").write_text("<html><head></head></html>")
    settings = SETTINGS | {"DATA": folder / "data", "DIST": folder, "PAGE_FILE": page_file}
    env = os.environ | {f"RINGCAST_{name}": str(value) for name, value in settings.items()}
    env["PYTHONPATH"] = str(Path(__file__).parents[3])
    with subprocess.Popen(
        [sys.executable, "-c", SERVE], env=env, stdout=subprocess.PIPE, text=True
    ) as server:
        try:
            yield server.pid, re.search(r"http://[\d.:]+", server.stdout.readline())[0]
        finally:
            server.terminate()


def _megabytes(pid, field):
    return int(re.search(rf"{field}:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) / 1_000


def _client(url, address):
    """Return the client of a visitor behind a proxy, which reports this address."""
    headers = {"X-Forwarded-For": address, "Content-Type": "application/json", "Connection": "close"}
    return httpx2.Client(base_url=url, headers=headers, timeout=PATIENCE_S)


def _session(client, **changes):
    response = client.post(
        "/api/sessions", json={"scenario": scenario(**changes), "play": False, "from_s": FROM_S}
    )
    assert response.status_code == 201, response.text
    return response.json()


@contextmanager
def _live_session(client, **changes):
    """Yield the id of a session that has reached its time, and that a viewer keeps in memory.

    Without a viewer, it would move to disk during any request that takes longer than `PARK_S`.
    """
    session = _session(client, **changes)
    with Viewer(f"ws://{client.base_url.netloc.decode()}{session['ws']}") as viewer:
        viewer.until("welcome")
        info = f"/api/sessions/{session['id']}"
        wait_for(lambda: client.get(info).json()["t"] == FROM_S, "the replay", PATIENCE_S)
        yield session["id"]


def _finished_sweep(client, name):
    """Run a small sweep to its end, and return its id."""
    document = sweep(scenario(duration_s=2), name=name, repetitions=2, metrics=["all_transmissions"])
    id = client.post("/api/sweeps", json=document).json()["id"]
    wait_for(lambda: client.get(f"/api/sweeps/{id}").json()["state"] == "done", "the sweep", PATIENCE_S)
    return id


def _check_form(client):
    """Check that the sweep form's questions get complete answers."""
    losses = sweep(axes=[{"path": "radio.loss", "values": [0, 0.1, 2]}])
    problems = client.post("/api/sweeps/values?path=radio.loss", json=losses).json()["problems"]
    assert [problem is None for problem in problems] == [True, True, False]
    assert client.post("/api/sweeps/estimate", json=sweep()).json()["seconds"] > 0


def _send(client, method, url, body):
    """Send a request, and return its response. A WebSocket gets the body as a message, and has no response."""
    if method != "WS":
        is_raw = body is None or isinstance(body, bytes)
        return client.request(
            method, url, content=body if is_raw else json.dumps(body, separators=(",", ":"))
        )
    address = f"ws://{client.base_url.netloc.decode()}{url}"
    with connect(address, open_timeout=PATIENCE_S) as socket, suppress(ConnectionClosed):
        socket.send(body)
        while True:
            socket.recv(PATIENCE_S)
    return None


@contextmanager
def _flood(client):
    """Send as many endless requests as there are workers, and abandon those that are unanswered after the block.

    Yield a function that returns the connections that have an answer.
    """
    with ExitStack() as stack:
        address, body = client.base_url.netloc.decode(), json.dumps(ENDLESS_CHECK)
        headers = {name: client.headers[name] for name in ("X-Forwarded-For", "Content-Type")}
        headers["Cookie"] = "; ".join(f"{name}={value}" for name, value in client.cookies.items())
        flood = [stack.enter_context(closing(HTTPConnection(address))) for _ in range(IN_ALL)]
        for connection in flood:
            connection.request("POST", "/api/sweeps/estimate", body, headers)
        yield lambda: [x for x in flood if select.select([x.sock], [], [], 0)[0]]


def _inputs():
    return inputs(lessons.titles()[0].name, lessons.exercise_titles()[0].name)


@pytest.mark.slow
def test_every_route_has_an_expensive_input():
    routes = {
        f"{min(getattr(route, 'methods', ['WS']))} {route.path}"
        for router in ROUTERS
        for route in router.api.routes
    }
    assert routes == set(_inputs())
    assert routes >= set(SAMPLE)


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="it reads the peak of memory from /proc")
@pytest.mark.parametrize(
    ("routes", "awaited"), [(SAMPLE, 1), long_unless(False, None, IN_ALL)], ids=["sample", "all"]
)
def test_the_most_expensive_inputs_neither_grow_the_server_nor_starve_another_visitor(
    tmp_path,
    page,  # noqa: F811
    routes,
    awaited,
):
    with (
        _server(tmp_path, page) as (pid, url),
        _client(url, "192.0.2.1") as heavy,
        _client(url, "192.0.2.2") as other,
    ):
        watched = _session(other)
        idle_mb = _megabytes(pid, "VmRSS")
        with (
            Viewer(url.replace("http", "ws") + watched["ws"], watched["token"]) as viewer,
            _live_session(heavy, events=[*EVENTS[:2_000], PUBLISH]) as live,
        ):
            viewer.until("welcome")
            names = {"SESSION": live, "PARKED": _session(heavy, events=EVENTS[:10_000])["id"]}
            parked = f"/api/sessions/{names['PARKED']}"
            wait_for(
                lambda: heavy.get(parked).json().get("parked"), "the session to move to disk", PATIENCE_S
            )
            names["HASH"] = heavy.post("/api/links", json=link(events=EVENTS[:5_000])).json()["hash"]
            names["SWEEP"] = _finished_sweep(heavy, "with a large summary")
            summary = tmp_path / "data" / "sweeps" / names["SWEEP"] / "summary.json"
            summary.write_text(
                json.dumps(json.loads(summary.read_text()) | {"differences": [{"a": []}] * 600_000})
            )

            for ref, (route, requests) in enumerate(_inputs().items()):
                if routes and route not in routes:
                    continue
                for sent in requests:
                    address = re.sub("|".join(names), lambda name: names[name[0]], sent.url)
                    response = _send(heavy, route.split()[0], address, sent.body)
                    assert response is None or response.status_code in sent.statuses, (
                        route,
                        response.text[:500],
                    )
                    assert _megabytes(pid, "VmHWM") < idle_mb + 100, route
                if any(sent.body for sent in requests):
                    assert kind(viewer.command(ref, do="restore-all")) == "done", route

            with ThreadPoolExecutor(40) as pool:
                bodies = [b" " * 4_000_000] * 40
                answers = pool.map(lambda body: heavy.post("/api/radio", content=body), bodies)
                assert {answer.status_code for answer in answers} - {503} == {422}
            assert _megabytes(pid, "VmHWM") < idle_mb + 100, "many large bodies at once"

            # The other visitor is also answered while one visitor sends as many requests as there are workers.
            with _flood(heavy) as answered:
                wait_for(answered, "a check to be ended", PATIENCE_S)
                _check_form(other)
                assert len(answered()) < IN_ALL
                assert kind(viewer.command(1_000, do="fail-node", node="1")) == "done"
                _finished_sweep(other, "of the other visitor")
                wait_for(lambda: len(answered()) >= awaited, "the other checks to be ended", PATIENCE_S)
                for connection in answered():
                    assert "1.5 s of CPU time" in json.load(connection.getresponse())["error"]["message"]
        _check_form(heavy)
        assert _megabytes(pid, "VmHWM") < idle_mb + 100
