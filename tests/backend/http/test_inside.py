"""Tests `MessageServer`, which serves the application through function calls instead of a socket."""

import asyncio
import json
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from starlette.types import ASGIApp, Receive, Scope, Send

from backend.http.app import create_app
from backend.http.inside import ABNORMAL, MessageServer, ReplyKind
from backend.live.timeline import snapshots
from backend.live.wire.connection import Close
from tests.backend.support import settings_for

WAIT_S = 20.0


class Answer(NamedTuple):
    id: int
    kind: ReplyKind
    data: str | bytes
    status: int
    headers: dict[str, str]


class Client:
    """A client of a `MessageServer` that numbers its requests, and queues the answers by those numbers."""

    def __init__(self, app: ASGIApp) -> None:
        self.server = MessageServer(app, lambda *answer: self.queue(answer[0]).put_nowait(Answer(*answer)))
        self.queues: dict[int, asyncio.Queue[Answer]] = {}
        self.last = 0

    def queue(self, id: int) -> asyncio.Queue[Answer]:
        return self.queues.setdefault(id, asyncio.Queue())

    async def next(self, id: int) -> Answer:
        """Wait for the next answer to the request or connection with this id."""
        return await asyncio.wait_for(self.queue(id).get(), WAIT_S)

    async def ask(self, method: str, address: str, body: object = None) -> Answer:
        """Send an HTTP request with a JSON body, and return its response."""
        self.last += 1
        content = b"" if body is None else json.dumps(body).encode()
        self.server.request(self.last, method, address, content, [("Content-Type", "application/json")])
        answer = await self.next(self.last)
        assert answer.kind == "response"
        return answer

    async def open(self, address: str) -> int:
        """Open a WebSocket, and return its connection id."""
        self.last += 1
        self.server.open(self.last, address)
        assert (await self.next(self.last)).kind == "open"
        return self.last


@asynccontextmanager
async def client(folder: Path, **changes: Any) -> AsyncIterator[Client]:
    """Yield a client of a started application that has this data folder and these settings."""
    made = Client(create_app(settings_for(folder, **changes)))
    await made.server.start()
    yield made
    await made.server.stop()


def test_the_in_process_server_creates_streams_and_shares_a_session_without_sockets(tmp_path: Path) -> None:
    async def journey() -> None:
        async with client(tmp_path) as page:
            answer = await page.ask("POST", "/api/sessions", {"example": "psvr-fig5"})
            assert (answer.status, answer.headers["content-type"]) == (201, "application/json")
            made = json.loads(answer.data)
            connection = await page.open(made["ws"])
            page.server.receive(connection, json.dumps({"type": "hello", "v": 1, "token": made["token"]}))
            assert json.loads((await page.next(connection)).data)["role"] == "owner"
            while not isinstance((await page.next(connection)).data, bytes):
                pass  # until the first frame
            link = json.loads((await page.ask("GET", f"/api/sessions/{made['id']}/link")).data)
            assert link["fragment"].startswith("s1.")
            page.server.close(connection)
            answer = await page.ask("POST", "/api/sessions", {"link": link["fragment"]})
            assert answer.status == 201

    asyncio.run(journey())


@pytest.mark.slow
def test_a_share_link_with_a_long_replay_opens_when_numba_is_unavailable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A browser has no compiled engine."""
    monkeypatch.setattr(snapshots, "HAS_NUMBA", False)
    monkeypatch.setattr(snapshots, "LONG_EVENTS", 0)
    monkeypatch.setitem(sys.modules, "engine.run.simulation.compiled_simulation", None)  # importing it fails

    async def journey() -> None:
        async with client(tmp_path, prepared_mb=0.0) as page:  # so it has to replay
            answer = await page.ask("POST", "/api/sessions", {"example": "psvr-fig5"})
            id = json.loads(answer.data)["id"]
            link = json.loads((await page.ask("GET", f"/api/sessions/{id}/link")).data)
            answer = await page.ask("POST", "/api/sessions", {"link": link["fragment"], "play": False})
            made = json.loads(answer.data)
            connection = await page.open(made["ws"])
            page.server.receive(connection, json.dumps({"type": "hello", "v": 1, "token": made["token"]}))
            while True:  # until the digests were compared
                message = await page.next(connection)
                assert message.kind == "message"
                if isinstance(message.data, str) and json.loads(message.data).get("verified"):
                    break

    asyncio.run(journey())


def test_the_in_process_server_reports_errors_with_http_statuses_and_close_codes(tmp_path: Path) -> None:
    async def journey() -> None:
        async with client(tmp_path) as page:
            assert (await page.ask("GET", "/api/nowhere")).status == 404
            answer = await page.ask("POST", "/api/sessions?x=ä", {"scenario": {"version": 7}})
            assert answer.status == 422
            assert json.loads(answer.data)["error"]["message"]
            connection = await page.open("/ws/nobody")
            page.server.receive(connection, json.dumps({"type": "hello", "v": 1}))
            assert json.loads((await page.next(connection)).data)["type"] == "bye"
            end = await page.next(connection)
            assert (end.kind, end.status) == ("close", Close.UNKNOWN_SESSION)
            page.server.receive(connection, "too late")

    asyncio.run(journey())


def test_an_exception_in_the_application_gives_500_or_an_abnormal_close(
    caplog: pytest.LogCaptureFixture,
) -> None:
    async def fail(scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "websocket":
            await send({"type": "websocket.accept"})
        raise ValueError("broken")

    async def journey() -> None:
        page = Client(fail)
        assert (await page.ask("GET", "/")).status == 500
        connection = await page.open("/ws/x")
        end = await page.next(connection)
        assert (end.kind, end.status) == ("close", ABNORMAL)

    asyncio.run(journey())
    assert [record.getMessage() for record in caplog.records] == [
        "a request failed: /",
        "a connection failed: /ws/x",
    ]


def test_a_failed_application_start_raises_with_its_message() -> None:
    async def refuse(scope: Scope, receive: Receive, send: Send) -> None:
        await receive()
        await send({"type": "lifespan.startup.failed", "message": "no room"})

    with pytest.raises(RuntimeError, match="no room"):
        asyncio.run(Client(refuse).server.start())


def test_sending_on_a_closed_connection_raises_oserror() -> None:
    """The application gets an OSError, as it would from any ASGI server."""
    heard: list[Any] = []

    async def chatter(scope: Scope, receive: Receive, send: Send) -> None:
        """Act as an ASGI application that tries to send after the disconnect, and record what happens."""
        await send({"type": "websocket.accept"})
        heard.extend([await receive(), await receive()])
        try:
            await send({"type": "websocket.send", "text": "hello?"})
        except OSError as error:
            heard.append(str(error))

    async def journey() -> None:
        page = Client(chatter)
        connection = await page.open("/ws/x?a=1")
        page.server.close(connection, 1001)
        while len(heard) < 3:
            await asyncio.sleep(0)

    asyncio.run(journey())
    assert heard[1:] == [
        {"type": "websocket.disconnect", "code": 1001},
        "the other end closed the connection",
    ]


def test_a_client_that_disconnects_before_the_handshake_logs_no_error(
    caplog: pytest.LogCaptureFixture,
) -> None:
    async def app(scope: Scope, receive: Receive, send: Send) -> None:
        while (await receive())["type"] != "websocket.disconnect":
            pass
        await send({"type": "websocket.accept"})

    async def leave() -> None:
        server = MessageServer(app, lambda *answer: None)
        server.open(1, "/ws/x")
        server.close(1)
        await asyncio.wait(server._tasks)

    asyncio.run(leave())
    assert [record.getMessage() for record in caplog.records if record.levelname == "ERROR"] == []
