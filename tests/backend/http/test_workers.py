"""Tests the worker processes: their limits, their reuse, their errors, and how visitors share them."""

import asyncio
import os
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, ExitStack
from unittest.mock import AsyncMock

import psutil
import pytest

from backend.errors import Refusal
from backend.http import turns
from backend.http.held_bodies import HeldBodies
from backend.http.routes import sweeps
from backend.live.hosting.slots import VISITOR, Visitor
from backend.system.work import OverLimit
from tests.backend.http.expensive_inputs import link, sweep
from tests.backend.support import PATIENCE_S, scenario, wait_for

pytestmark = pytest.mark.hosts("processes")


def _call(server, function, *arguments, **limit):
    """Call a function in one of the server's workers."""
    call = server.server.state.work.call(function, *arguments, **limit)
    return asyncio.run_coroutine_threadsafe(call, server.sessions._janitor.get_loop()).result(4 * PATIENCE_S)


@pytest.mark.slow
def test_a_worker_is_reused_unless_it_has_grown_or_reached_a_limit(server):
    pid = _call(server, os.getpid)
    with pytest.raises(RuntimeError, match="ZeroDivisionError"):
        _call(server, divmod, 1, 0)
    assert _call(server, os.getpid) == pid != os.getpid()
    _call(server, exec, "import sys; sys.kept = b'x' * 300_000_000", {})
    wait_for(lambda: not psutil.pid_exists(pid), "the large worker to end")
    for code, limit, message in (
        ("while True: pass", {"most_s": 0.2}, r"0\.2 s of CPU time"),
        ("bytes(10**10)", {}, "2,000 MB"),
    ):
        pid = _call(server, os.getpid)
        with pytest.raises(OverLimit, match=message):
            _call(server, exec, code, {}, **limit)
        wait_for(lambda pid=pid: not psutil.pid_exists(pid), "the worker to end")


@pytest.mark.slow
def test_an_estimate_has_no_duration_if_its_sample_runs_exceed_their_time(server, monkeypatch):
    monkeypatch.setattr(
        server.server.state.jobs.scheduler, "prepare", lambda sweep: None
    )  # Spark is not needed
    monkeypatch.setattr(sweeps, "SAMPLES_S", 0.01)
    found = server.http.post("/api/sweeps/estimate", json=sweep(scenario(duration_s=100_000))).json()
    assert (found["seconds"], found["runs"]) == (None, 1)
    assert "cannot be estimated" in found["warnings"][-1]


@pytest.mark.hosts("local")
@pytest.mark.parametrize("size", ["Content-Length: 1000000", "Transfer-Encoding: chunked"])
def test_a_large_body_that_stops_arriving_gets_408(own_server, size):
    server = own_server(stuck_s=0.1)
    with socket.create_connection(("127.0.0.1", server.port), PATIENCE_S) as raw:
        raw.sendall(f"POST /api/networks HTTP/1.1\r\nHost: 127.0.0.1\r\n{size}\r\n\r\n".encode())
        assert raw.recv(100).startswith(b"HTTP/1.1 408")


@pytest.mark.hosts("local")
def test_slow_uploads_delay_no_other_upload(own_server):
    server = own_server(max_body=300_000)
    head = b"POST /api/radio HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 300000\r\n\r\n"

    with ExitStack() as stack:
        address = "127.0.0.1", server.port
        slow = [stack.enter_context(socket.create_connection(address)) for _ in range(turns.IN_ALL)]
        for raw in slow:
            raw.sendall(head + b" ")
        assert server.http.post("/api/radio", content=b" " * 300_000).status_code == 422


def test_the_bodies_of_a_visitor_and_the_large_bodies_of_all_are_limited():
    async def send():
        bodies = HeldBodies(1_000_000, PATIENCE_S)

        def body(address, size=1_000_000):
            VISITOR.set(Visitor(address, None))
            return bodies.read(AsyncMock(side_effect=[{"body": bytes(size), "more_body": True}, {}]))

        async with AsyncExitStack() as held:
            for address in "aaaabbbbccccdddd":
                await held.enter_async_context(body(address))
            for address, size in ("a", 1), ("e", 250_001):
                with pytest.raises(Refusal, match="busy"):
                    await held.enter_async_context(body(address, size))
            await held.enter_async_context(body("e", 250_000))
        async with body("a") as receive:
            assert len((await receive())["body"]) == 1_000_000

    asyncio.run(send())


def test_a_visitor_with_many_waiting_requests_is_refused_at_once():
    async def ask():
        places, done = turns.Places(PATIENCE_S), asyncio.Event()

        async def request():
            async with places.place():
                await done.wait()

        earlier = [asyncio.create_task(request()) for _ in range(turns.PER_VISITOR + turns.MOST_WAITING)]
        await asyncio.sleep(0)
        with pytest.raises(Refusal, match="your earlier requests"):
            await request()
        done.set()
        await asyncio.gather(*earlier)
        await request()

    asyncio.run(ask())


@pytest.mark.slow
def test_the_preview_text_of_a_link_that_a_class_opens_is_made_once(server, monkeypatch):
    path = server.http.post("/api/links", json=link()).json()["path"]
    work, calls = server.server.state.work, []
    call = work.call

    async def slowly(*arguments, **limit):
        calls.append(arguments)
        await asyncio.sleep(0.2)
        return await call(*arguments, **limit)

    monkeypatch.setattr(work, "call", slowly)
    with ThreadPoolExecutor(20) as students:
        list(students.map(server.http.get, [path] * 20))
    assert len(calls) == 1


def test_a_visitor_and_an_address_leave_places_to_others():
    async def places_of(*visitors):
        """Let each visitor in turn take all the places that it can get, and return their numbers."""
        places, numbers = turns.Places(0.001), []
        async with AsyncExitStack() as held:
            for visitor in visitors:
                VISITOR.set(visitor)
                numbers.append(0)
                with pytest.raises(Refusal, match="busy"):  # noqa: PT012
                    while True:
                        await held.enter_async_context(places.place())
                        numbers[-1] += 1
        return numbers

    a_class = [Visitor("school", browser) for browser in "abcd"]
    assert asyncio.run(places_of(*a_class, Visitor("home", None), Visitor("office", None))) == [
        2,
        2,
        2,
        0,
        2,
        0,
    ]
