"""Serves an ASGI application through function calls instead of a socket.

The standalone HTML file and session processes talk to the application like this. They number their requests and
WebSocket connections and pass them on; the answers come as calls of `reply`. So every route and every message of
docs/api.md and docs/wire.md is the same as over a network. Nothing here needs threads.
"""

import asyncio
import logging
from collections.abc import Iterable
from typing import Any, Literal, Protocol, TypeAlias
from urllib.parse import unquote

from starlette.types import ASGIApp, Message

log = logging.getLogger("ringcast")

Headers: TypeAlias = Iterable[tuple[str, str]]
ReplyKind: TypeAlias = Literal["response", "open", "message", "close"]
"""An HTTP response, or a WebSocket event: the server accepted the connection, sent a message, or closed it."""
GOING_AWAY = 1001
ABNORMAL = 1011


class Reply(Protocol):
    """A callback that receives a response or a WebSocket event for the request or connection `id`.

    `data`: the response body, the message, or the close reason. `status`: the HTTP status, or the close code.
    `headers`: the response headers, with lower-case names.
    For a `message`, it may return a future, which is done when there is room for the next message.
    """

    def __call__(
        self, id: int, kind: ReplyKind, data: str | bytes, status: int, headers: dict[str, str]
    ) -> object: ...


class MessageServer:
    """Serves one ASGI application. All methods must be called in the thread of the event loop."""

    def __init__(self, app: ASGIApp, reply: Reply) -> None:
        self._app, self._reply = app, reply
        self._connections: dict[int, asyncio.Queue[Message]] = {}
        self._unwanted: dict[int, asyncio.Event] = {}  # by request: it was answered, or its client has gone
        self._tasks: set[asyncio.Task[None]] = set()
        self._lifespan: asyncio.Queue[Message] = asyncio.Queue()
        self._stopped: asyncio.Future[None] | None = None

    async def start(self) -> None:
        """Start the application with ASGI's lifespan protocol, and wait for it. Raises RuntimeError if it fails."""
        loop = asyncio.get_running_loop()
        started, stopped = loop.create_future(), loop.create_future()
        self._stopped = stopped

        async def send(message: Message) -> None:
            """Complete the future for the start-up or the shutdown, according to the application's report."""
            phase = started if message["type"].startswith("lifespan.startup") else stopped
            if message["type"].endswith(".failed"):
                phase.set_exception(RuntimeError(message.get("message", "")))
            else:
                phase.set_result(None)

        self._lifespan.put_nowait({"type": "lifespan.startup"})
        self._spawn(self._app(_scope("lifespan"), self._lifespan.get, send))
        await started

    async def stop(self) -> None:
        """Close all connections, and end the application. Raises RuntimeError if that fails."""
        for id in list(self._connections):
            self.close(id, GOING_AWAY)
        self._lifespan.put_nowait({"type": "lifespan.shutdown"})
        if self._stopped is not None:
            await self._stopped
        if self._tasks:
            await asyncio.wait(self._tasks)

    def request(
        self, id: int, method: str, address: str, body: bytes | memoryview = b"", headers: Headers = ()
    ) -> None:
        """Start an HTTP request for `address`, which is a path and a query. The response comes as one call of `reply`."""
        self._unwanted[id] = asyncio.Event()
        self._spawn(
            self._respond(id, _http_scope("http", address, headers) | {"method": method}, bytes(body))
        )

    def abandon(self, id: int) -> None:
        """Tell the application that the client of an HTTP request has gone. The request still gets a response."""
        if id in self._unwanted:
            self._unwanted[id].set()

    async def _respond(self, id: int, scope: dict[str, Any], body: bytes) -> None:
        """Run the application for one HTTP request, and reply with its response, or with status 500 if it gives none."""
        requests = [{"type": "http.request", "body": body}]
        status, headers, parts = 500, dict[str, str](), list[bytes]()
        unwanted, is_answered = self._unwanted[id], False

        async def receive() -> Message:
            """Give the application the whole request, and then a disconnect once it is answered or abandoned."""
            if requests:
                return requests.pop()
            await unwanted.wait()
            return {"type": "http.disconnect"}

        async def send(message: Message) -> None:
            """Collect the status, the headers and the body, and reply after the last piece of the body."""
            nonlocal status, headers, is_answered
            if message["type"] == "http.response.start":
                status = message["status"]
                headers = {
                    name.decode("latin-1"): value.decode("latin-1") for name, value in message["headers"]
                }
                return
            parts.append(message.get("body", b""))
            if not message.get("more_body"):
                is_answered = True
                unwanted.set()
                self._reply(id, "response", b"".join(parts), status, headers)

        try:
            await self._app(scope, receive, send)
        except Exception:
            log.exception("a request failed: %s", scope["path"])
        finally:
            self._unwanted.pop(id, None)
            if not is_answered:
                self._reply(id, "response", b"", 500, {})

    def open(self, id: int, address: str, headers: Headers = ()) -> None:
        """Open a WebSocket."""
        messages = self._connections[id] = asyncio.Queue()
        messages.put_nowait({"type": "websocket.connect"})
        self._spawn(
            self._serve(id, _http_scope("websocket", address, headers) | {"subprotocols": []}, messages)
        )

    async def _serve(self, id: int, scope: dict[str, Any], messages: asyncio.Queue[Message]) -> None:
        """Run the application for one WebSocket connection, and pass what it sends to `reply`."""

        async def send(message: Message) -> None:
            """Translate an ASGI WebSocket event of the application into a call of `reply`."""
            if id not in self._connections:
                raise ConnectionResetError("the other end closed the connection")
            match message["type"]:
                case "websocket.accept":
                    self._reply(id, "open", "", 0, {})
                case "websocket.send":
                    text = message.get("text")
                    sent = self._reply(id, "message", message["bytes"] if text is None else text, 0, {})
                    # A future means that the client has no room for another message yet.
                    if isinstance(sent, asyncio.Future):
                        await sent
                case "websocket.close":
                    del self._connections[id]
                    self._reply(id, "close", message.get("reason") or "", message.get("code", 1000), {})

        try:
            await self._app(scope, messages.get, send)
        except ConnectionResetError:
            log.debug("a connection was closed before its answer: %s", scope["path"])
        except Exception:
            log.exception("a connection failed: %s", scope["path"])
        finally:
            # If the application has ended without closing the connection, the client must still be told.
            if self._connections.pop(id, None) is not None:
                self._reply(id, "close", "", ABNORMAL, {})

    def receive(self, id: int, message: str | bytes) -> None:
        """Pass a client's WebSocket message to the application. A message for a closed connection is dropped."""
        if id in self._connections:
            kind = "text" if isinstance(message, str) else "bytes"
            self._connections[id].put_nowait({"type": "websocket.receive", kind: message})

    def close(self, id: int, code: int = 1000) -> None:
        """Tell the application that the client has closed a WebSocket connection."""
        messages = self._connections.pop(id, None)
        if messages is not None:
            messages.put_nowait({"type": "websocket.disconnect", "code": code})

    def _spawn(self, work: Any) -> None:
        """Run a coroutine as a task that `stop` waits for."""
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


def _scope(kind: str) -> dict[str, Any]:
    """Return the fields that every ASGI scope of this type has."""
    return {"type": kind, "asgi": {"version": "3.0", "spec_version": "2.4"}}


def _http_scope(kind: str, address: str, headers: Headers) -> dict[str, Any]:
    """Return the ASGI scope of an HTTP request or a WebSocket connection, depending on `kind`."""
    path, _, query = address.partition("?")
    given = {"host": "localhost"} | {name.lower(): value for name, value in headers}
    return _scope(kind) | {
        "http_version": "1.1",
        "scheme": "http" if kind == "http" else "ws",
        "path": unquote(path),
        "raw_path": path.encode(),
        "query_string": query.encode(),
        "root_path": "",
        "headers": [(name.encode("latin-1"), value.encode("latin-1")) for name, value in given.items()],
        "client": None,
        "server": ("localhost", 80),
    }
