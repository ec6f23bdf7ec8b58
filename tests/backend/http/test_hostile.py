"""Tests that invalid WebSocket input gets an error message and a proper close code, and that the server stays up."""

import json
import socket
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from websockets.exceptions import InvalidStatus

from backend.http.routes.socket import MAX_REFUSED
from backend.live.wire.connection import Close
from tests.backend.decode import Frame
from tests.backend.support import Serving, Viewer, kind, wait_for

pytestmark = pytest.mark.hosts("local", "processes")


@pytest.fixture(autouse=True)
def _stays_up(server: Serving) -> Iterator[None]:
    """Check after each test that the server still answers and creates sessions."""
    yield
    assert server.http.get("/api/health").status_code == 200
    server.create()


@pytest.fixture
def stranger(server: Serving) -> Iterator[Callable[..., Viewer]]:
    """Provide a function that opens a WebSocket without sending `hello`."""
    opened: list[Viewer] = []

    def connect(path: str | None = None, **extra: Any) -> Viewer:
        path = path or server.create()["ws"]
        opened.append(Viewer(f"ws://127.0.0.1:{server.port}{path}", hello=False, **extra))
        return opened[-1]

    yield connect
    for viewer in opened:
        viewer.close()


def said(viewer: Viewer, code: int) -> str:
    """Assert that the server closes the connection with `bye` and this code, and return the text of the `bye`."""
    bye, closed = viewer.until_closed()
    assert closed == code, bye
    assert bye is not None
    assert bye["code"] == code
    assert bye["message"]
    return str(bye["message"])


INVALID_FIRST_MESSAGES = [
    (b"binary", Close.UNSUPPORTED),
    ("not json", Close.NO_HELLO),
    ("", Close.NO_HELLO),
    ("{}", Close.NO_HELLO),
    ("null", Close.NO_HELLO),
    ('{"type": "play"}', Close.NO_HELLO),
    ('{"type": "hello"}', Close.NO_HELLO),
    ('{"type": "hello", "v": 1, "token": 7}', Close.NO_HELLO),
    ('{"type": "hello", "v": 1, "token": "' + "x" * 300 + '"}', Close.NO_HELLO),
    ('{"type": "hello", "v": 2, "token": null}', Close.VERSION),
    ('{"type": "hello", "v": 2, "token": null, "new": true}', Close.VERSION),
    ('{"type": "hello", "v": "newest"}', Close.VERSION),
    ('{"type": "hello", "v": 1, "token": "wrong"}', Close.TOKEN),
    ('{"type": "hello", "v": 1, "token": ""}', Close.TOKEN),
    ('{"type": "hello", "v": 1, "token": "\\ud800"}', Close.NO_HELLO),
    ("[" * 50_000, Close.NO_HELLO),
    ("x" * 70_000, Close.TOO_BIG),
    ("é" * 40_000, Close.TOO_BIG),
]


@pytest.mark.slow
def test_an_invalid_first_message_closes_the_socket_with_the_matching_code(
    server: Serving, stranger: Callable[..., Viewer]
) -> None:
    path = server.create()["ws"]
    for data, code in INVALID_FIRST_MESSAGES:
        viewer = stranger(path)
        viewer.ws.send(data)
        said(viewer, code)


def test_a_socket_for_an_unknown_session_is_closed_with_a_reason(stranger: Callable[..., Viewer]) -> None:
    for path in ("/ws/unknown", "/ws/" + "x" * 1_000, "/ws/%00"):
        viewer = stranger(path)
        viewer.send(type="hello", v=1, token=None)
        assert "no such session" in said(viewer, Close.UNKNOWN_SESSION)


def test_a_socket_that_sends_no_hello_in_time_is_closed(own_server: Callable[..., Serving]) -> None:
    server = own_server(hello_s=0.05)
    with Viewer(f"ws://127.0.0.1:{server.port}{server.create()['ws']}", hello=False) as viewer:
        assert "no hello within 0.05 s" in said(viewer, Close.NO_HELLO)


def test_a_message_far_beyond_the_size_limit_closes_the_socket(stranger: Callable[..., Viewer]) -> None:
    """The message is too large to be read, so the WebSocket library itself closes the connection."""
    viewer = stranger()
    # Only the frame's header is sent. An unread payload would cause a TCP reset, which can hide the close code.
    viewer.ws.socket.sendall(bytes([0x81, 0x80 | 127]) + (1_000_000).to_bytes(8))
    _, code = viewer.until_closed()
    assert code == Close.TOO_BIG


INVALID_MESSAGES = [
    ("not json", "message"),
    ("[]", "message"),
    ('{"type": "dance"}', "type"),
    ('{"type": 7}', "type"),
    ("{}", "type"),
    ('{"type": "speed"}', "value"),
    ('{"type": "speed", "value": 1, "more": 2}', "more"),
    ('{"type": "speed", "value": NaN}', "value"),
    ('{"type": "step", "what": "back"}', "what"),
    ('{"type": "command", "ref": 3}', "event"),
    ('{"type": "command", "ref": -3, "event": {}}', "ref"),
    ('{"type": "command", "ref": "x", "event": {}}', "ref"),
    ('{"type": "command", "ref": 3, "event": 5}', "event"),
    ('{"type": "select", "node": 5}', "node"),
    ('{"type": "show", "messages": "PUB"}', "messages"),
    ('{"type": "hello", "v": 1}', "type"),
]


@pytest.mark.slow
def test_an_invalid_message_gets_an_error_and_the_connection_stays_usable(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        for ref, (text, path) in enumerate(INVALID_MESSAGES, 100):
            viewer.ws.send(text)
            error = viewer.until("error")
            assert error["path"] == path, (text, error)
            assert error["message"]
            assert error["allowed"]
            assert kind(viewer.command(ref, do="restore-all")) == "done", text


def test_the_error_for_a_refused_command_repeats_its_request_id(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.ws.send('{"type": "command", "ref": 77, "event": []}')
        assert viewer.until("error")["ref"] == 77


def test_a_command_with_deeply_nested_json_is_refused(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        deep: Any = 1
        for _ in range(100):
            deep = {"x": deep}
        viewer.send(type="command", ref=1, event=deep)
        assert viewer.until("error")["ref"] == 1


def test_a_binary_message_after_hello_closes_the_socket(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.ws.send(b"\x00\x01")
        said(viewer, Close.UNSUPPORTED)


def test_many_invalid_messages_in_a_row_close_the_socket(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        for _ in range(MAX_REFUSED):
            viewer.ws.send("garbage")
        said(viewer, Close.GARBAGE)


def test_too_many_commands_are_refused_not_queued(own_server: Callable[..., Serving]) -> None:
    server = own_server(command_rate=0.01, command_burst=3)
    with server.viewer(server.create()) as viewer:
        for ref in range(5):
            viewer.send(type="command", ref=ref, event={"do": "fail-node", "node": str(ref)})
        refused = viewer.until("error")
        assert (refused["ref"], refused["message"]) == (3, "too many messages")
        viewer.send(type="ping", ref=1)
        viewer.until("pong")


def test_a_websocket_from_a_foreign_origin_is_refused(server: Serving) -> None:
    session = server.create()
    with pytest.raises(InvalidStatus) as caught:
        Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", origin="https://evil.example")
    assert caught.value.response.status_code == 403
    with Viewer(
        f"ws://127.0.0.1:{server.port}{session['ws']}", origin=f"http://127.0.0.1:{server.port}"
    ) as viewer:
        viewer.until("welcome")


def test_a_websocket_with_an_unknown_host_header_is_refused(server: Serving) -> None:
    with socket.create_connection(("127.0.0.1", server.port), 10) as raw:
        raw.sendall(
            b"GET /ws/x HTTP/1.1\r\nHost: evil.example\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            b"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
        )
        assert b" 403 " in raw.recv(4_096).split(b"\r\n")[0]


def test_a_viewer_beyond_the_limit_of_a_session_is_refused(own_server: Callable[..., Serving]) -> None:
    server = own_server(max_viewers=2)
    session = server.create()
    third = f"ws://127.0.0.1:{server.port}{session['ws']}"
    with server.viewer(session), server.viewer(session, owner=False), Viewer(third) as viewer:
        assert "at most 2 viewers" in said(viewer, Close.FULL)


@pytest.mark.slow
def test_a_viewer_that_stops_reading_is_dropped_without_stalling_other_viewers(
    own_server: Callable[..., Serving],
) -> None:
    """The viewer's socket buffer fills up and the viewer is dropped, while the other viewer misses no frame."""
    server = own_server(stuck_s=0.5)
    session = server.create({"example": "first-visit"})
    for listener in server.server.servers[0].sockets:  # the usual megabytes take long to fill
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 100_000)
    lazy, info = _lazy(server, session), f"/api/sessions/{session['id']}"
    with server.viewer(session) as viewer:
        names = [m["name"] for m in viewer.all("welcome")[0]["protocol"]["messages"] if m["shape"] != "local"]
        viewer.send(type="speed", value=30)
        wait_for(lambda: server.http.get(info).json()["viewers"] == 2, "both viewers")
        lazy.sendall(_masked(json.dumps({"type": "show", "messages": names})))
        wait_for(
            lambda: viewer.receive() and server.http.get(info).json()["viewers"] == 1,
            "the lazy one to be let go",
        )
        reached = viewer.mirror.t
        viewer.until(lambda m: isinstance(m, Frame) and m.t > reached + 1)
        assert all(
            b.number == a.number + 1
            for a, b in zip(viewer.frames(), viewer.frames()[1:], strict=False)
            if b.kind == 2
        )
    lazy.close()


def _masked(text: str) -> bytes:
    """Encode a short text as a client's WebSocket frame, with a mask of zeros."""
    data = text.encode()
    assert len(data) < 126
    return bytes([0x81, 0x80 | len(data), 0, 0, 0, 0]) + data


def _lazy(server: Serving, session: dict[str, Any]) -> socket.socket:
    """Return the raw socket of a viewer that has sent `hello` and never reads."""
    raw = socket.socket()
    raw.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4_096)
    raw.connect(("127.0.0.1", server.port))
    raw.sendall(
        f"GET {session['ws']} HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
        "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n".encode()
    )
    answer = b""
    while not answer.endswith(b"\r\n\r\n"):
        answer += raw.recv(1)
    raw.sendall(_masked('{"type": "hello", "v": 1, "token": null}'))
    return raw
