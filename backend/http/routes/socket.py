"""Serves a session's WebSocket: a hello, then messages in and frames out until either side closes. See docs/wire.md."""

import asyncio
import contextlib
import json
import secrets

from fastapi import WebSocket
from pydantic import ValidationError
from starlette.websockets import WebSocketDisconnect

from backend.errors import Refusal
from backend.http.errors import first_problem
from backend.http.rate_limits import Bucket
from backend.http.route_policy import Cost, Router, Where
from backend.http.services import Server
from backend.live.control import dispatch
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer, close_reason
from backend.live.tracks.track import Track
from backend.live.wire.connection import VERSION, Bye, Close, ErrorMessage, Hello, Ping, Pong
from backend.live.wire.unions import CLIENT, ClientMessage, parse_client
from backend.settings import Settings
from engine.core.errors import ScenarioError, shown

router = Router()

MAX_REFUSED = 50
"""Refused messages in a row before the connection is closed."""
TYPES = ", ".join(sorted(str(m.model_fields["type"].annotation.__args__[0]) for m in CLIENT))  # type: ignore[union-attr]


class Closing(Exception):
    """Raised to make the server close the WebSocket with this message and close code."""

    def __init__(self, message: str, code: int) -> None:
        self.message, self.code = message, code
        super().__init__(message)


@router.websocket("/ws/{id}", Where.SESSION, Cost.FREE)
async def socket(server: Server, websocket: WebSocket, id: str) -> None:
    """Watch or control a session."""
    await websocket.accept()
    try:
        hello = await _hello(websocket, server.settings)
        try:
            session = await server.sessions.visit(id[:100])
            # A track is one of the runs that a session simulates side by side. The id selects it.
            track = await session.call(lambda: session.track(id))
        except Refusal as refusal:
            code = Close.UNKNOWN_SESSION if refusal.status == 404 else Close.FULL
            raise Closing(str(refusal), code) from None
        except ScenarioError as error:
            raise Closing(f"the session cannot be restored: {error}", Close.UNKNOWN_SESSION) from None
        # The session's token makes a viewer its owner. Without a token the viewer can only watch.
        if hello.token is not None and not secrets.compare_digest(
            hello.token.encode(), session.token.encode()
        ):
            message = "this token does not belong to the session; without a token you may watch"
            raise Closing(message, Close.TOKEN)
        # A person has one socket on each track.
        if session.playback.sockets[id] >= _most_sockets(hello, track, server.settings):
            message = f"at most {server.settings.max_viewers} viewers can watch one session"
            raise Closing(message, Close.FULL)
        viewer = Viewer(websocket, "watcher" if hello.token is None else "owner", server.settings.stuck_s)
        viewer.wants_pieces, viewer.wants_air, viewer.client = hello.pieces, hello.air, hello.client
        await _serve(websocket, viewer, session, track)
    except Closing as closing:
        # Tell the client why the connection ends, unless it has disconnected already.
        with contextlib.suppress(RuntimeError, WebSocketDisconnect):
            bye = Bye(message=closing.message, code=closing.code)
            await websocket.send_text(bye.model_dump_json())
            await websocket.close(closing.code, close_reason(closing.message))
    except WebSocketDisconnect:
        pass


def _most_sockets(hello: Hello, track: Track, settings: Settings) -> int:
    """Return the number of sockets on a track at which this client is refused.

    A full session has a reserve for clients whose own dead connection still takes a slot, and another for its owner.
    """
    if hello.token is not None:
        return 3 * settings.max_viewers
    returns = hello.client is not None and any(v.client == hello.client for v in track.broadcast.viewers)
    return settings.max_viewers * (2 if returns else 1)


async def _hello(websocket: WebSocket, settings: Settings) -> Hello:
    """Read and return the client's `hello`. Raises Closing for another message, a wrong version or a timeout."""
    allowed = 'begin with {"type": "hello", "v": 1, "token": …}'
    try:
        async with asyncio.timeout(settings.hello_s):
            text = await _text(websocket, settings)
    except TimeoutError:
        raise Closing(f"no hello within {settings.hello_s:g} s; {allowed}", Close.NO_HELLO) from None
    # Check the version before validating, because the hello of another version may have other fields.
    version = _field(text, "v")
    if _field(text, "type") == "hello" and version not in (None, VERSION):
        ui_version = shown(version, 20)
        problem = (
            f"this server uses protocol version {VERSION}, but the web UI uses {ui_version}; reload the page"
        )
        raise Closing(problem, Close.VERSION)
    with contextlib.suppress(ValidationError):
        message = parse_client.validate_json(text)
        if isinstance(message, Hello):
            return message
    raise Closing(allowed, Close.NO_HELLO)


def _field(text: str, name: str) -> object:
    """Return a field of a JSON message without validating the message, or None if the field cannot be read."""
    try:
        message = json.loads(text)
    except ValueError, RecursionError:
        return None
    return message.get(name) if isinstance(message, dict) else None


async def _text(websocket: WebSocket, settings: Settings) -> str:
    """Receive the next text message. Raises Closing for a binary or oversized message."""
    message = await websocket.receive()
    if message["type"] == "websocket.disconnect":
        raise WebSocketDisconnect(message.get("code", 1005))
    text = message.get("text")
    if text is None:
        raise Closing("binary messages are not understood here; send JSON as text", Close.UNSUPPORTED)
    if len(text) > settings.max_message or len(text.encode()) > settings.max_message:
        raise Closing(f"a message may have at most {settings.max_message:,} bytes", Close.TOO_BIG)
    return str(text)


async def _serve(websocket: WebSocket, viewer: Viewer, session: Session, track: Track) -> None:
    """Add a viewer to the session, and relay messages both ways until it disconnects, is dismissed, or the session ends."""
    # `session.post_for` queues a function for the session's own task. When a slow viewer has emptied its send queue,
    # the session brings that viewer up to date.
    viewer.drained = lambda: session.post_for(viewer, lambda: track.broadcast.catch_up(viewer))
    session.playback.enter(track.id)
    session.post_for(viewer, lambda: session.join(viewer, track))
    sending = asyncio.create_task(viewer.pump())
    receiving = asyncio.create_task(_listen(websocket, viewer, session, track))
    try:
        await asyncio.wait({sending, receiving, session.task}, return_when=asyncio.FIRST_COMPLETED)
        error = receiving.exception() if receiving.done() else None
        # `dismiss` queues a farewell message, and the sending task ends when it has sent that and closed the socket.
        if isinstance(error, Closing):
            viewer.dismiss(error.message, error.code)
            await sending
        # A disconnect is a normal end, and so is the RuntimeError that Starlette raises for a closed socket.
        elif error is not None and not isinstance(error, WebSocketDisconnect | RuntimeError):
            raise error
        elif session.task.done() and not sending.done():
            viewer.dismiss("the session was saved to disk; open it again to continue", Close.GOING_AWAY)
            await sending
    finally:
        for task in (sending, receiving):
            task.cancel()
        await asyncio.gather(sending, receiving, return_exceptions=True)
        viewer.gone = True
        session.post_for(viewer, lambda: session.leave(viewer, track))


async def _listen(websocket: WebSocket, viewer: Viewer, session: Session, track: Track) -> None:
    """Pass the viewer's messages to the session, within a rate limit, until the viewer disconnects.

    Raises Closing for a binary or oversized message, or after MAX_REFUSED refused messages in a row.
    """
    settings = session.settings
    bucket = Bucket(settings.command_rate, settings.command_burst)
    refused_in_a_row = 0
    while True:
        message = _parse(await _text(websocket, settings))
        # A ping is answered here, even over the rate limit, and never reaches the session.
        if isinstance(message, Ping):
            viewer.send(Pong(ref=message.ref))
        # `_parse` returns an ErrorMessage for invalid input. A valid message over the rate limit becomes an error too.
        if not isinstance(message, ErrorMessage) and not bucket.take():
            allowed = f"{settings.command_rate:g} a second on average, {settings.command_burst} at once"
            message = _error(getattr(message, "ref", None), "messages", "", allowed, "too many messages")
        if isinstance(message, ErrorMessage):
            refused_in_a_row += 1
            if refused_in_a_row >= MAX_REFUSED:
                problem = f"{MAX_REFUSED} messages in a row could not be used: {message.message}"
                raise Closing(problem, Close.GARBAGE)
            viewer.send(message)
            continue
        refused_in_a_row = 0
        if not isinstance(message, Ping):
            dispatch.post(session, track, viewer, message)


def _parse(text: str) -> ClientMessage | ErrorMessage:
    """Parse a client's message, or return the error message to send if it is invalid."""
    try:
        message = parse_client.validate_json(text)
    except ValidationError as error:
        problems = error.errors(include_url=False, include_context=True)
        # Pydantic reports these errors if the field `type` is unknown or missing.
        if problems[0]["type"] in ("union_tag_invalid", "union_tag_not_found"):
            kind = _field(text, "type")
            return _error(None, "type", "" if kind is None else shown(kind), TYPES, "unknown message")
        # Each error's path begins with the message type, which is no field name.
        problem = first_problem([{**p, "loc": p["loc"][1:]} for p in problems], "message")
        ref = _field(text, "ref")  # so that the sender knows which message was refused
        # Return the reference only if it is a non-negative integer that JavaScript can represent exactly.
        if not (type(ref) is int and 0 <= ref < 2**53):
            ref = None
        return ErrorMessage(ref=ref, **problem.model_dump())
    if isinstance(message, Hello):
        return _error(None, "type", '"hello"', "once", "hello was sent before")
    return message


def _error(ref: int | None, path: str, value: str, allowed: str, message: str) -> ErrorMessage:
    return ErrorMessage(ref=ref, path=path, value=value, allowed=allowed, message=message)
