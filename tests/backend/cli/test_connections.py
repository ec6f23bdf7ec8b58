"""Connections that send nothing, or are too many, lock nobody out."""

import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing

import pytest

from backend.cli.connections import PatientProtocol
from tests.backend.support import Serving, wait_for


def _connect(server: Serving, data: bytes = b"") -> socket.socket:
    raw = socket.create_connection(("127.0.0.1", server.port), 10)
    raw.sendall(data)
    return raw


def _is_closed(raw: socket.socket) -> bool:
    try:
        return raw.recv(1) == b""
    except ConnectionError:
        return True


@pytest.mark.parametrize("beginning", [b"", b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\nX: "])
def test_a_request_that_never_ends_is_not_waited_for(
    server: Serving, monkeypatch: pytest.MonkeyPatch, beginning: bytes
) -> None:
    monkeypatch.setattr(PatientProtocol, "header_s", 0.2)
    with closing(_connect(server, beginning)) as raw:
        assert _is_closed(raw)


def test_half_a_second_request_is_not_waited_for_either(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(PatientProtocol, "header_s", 0.5)
    with closing(_connect(server, b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")) as raw:
        answer = b""
        while not answer.endswith(b"}"):
            answer += raw.recv(100_000)
        raw.sendall(b"GET /api/")
        assert _is_closed(raw)


def test_a_websocket_is_no_request_that_never_ends(server: Serving, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(PatientProtocol, "header_s", 0.1)
    session = server.create()
    with server.viewer(session) as viewer:
        viewer.send(type="play")
        viewer.until(lambda m: getattr(m, "t", 0.0) > 0.5)


@pytest.fixture
def crowd(server: Serving, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[socket.socket]]:
    """As many connections as one address may have."""
    monkeypatch.setattr(PatientProtocol, "spare", 50 - 4 * server.settings.max_viewers)
    with ExitStack() as opened:
        count = 50 - len(server.server.server_state.connections)
        yield [opened.enter_context(closing(_connect(server))) for _ in range(count)]


def test_one_address_has_so_many_connections_at_most(server: Serving, crowd: list[socket.socket]) -> None:
    wait_for(lambda: len(server.server.server_state.connections) == 50, "all connections")
    with closing(_connect(server)) as one_more:
        assert _is_closed(one_more)
    crowd[0].close()
    wait_for(lambda: len(server.server.server_state.connections) < 50, "one to be gone")
    with closing(_connect(server, b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")) as raw:
        assert b" 200 " in raw.recv(100_000)


def test_a_full_hall_behind_one_router_watches_four_tracks(own_server, monkeypatch):
    monkeypatch.setattr(PatientProtocol, "spare", 1)
    server = own_server(max_viewers=3)
    id = server.create(compare=[{"protocol": {"name": name}} for name in ("flooding", "shen", "sb")])["id"]
    connections = server.server.server_state.connections
    with ExitStack() as opened:
        for track in ("", ".1", ".2", ".3") * 3:
            opened.enter_context(server.viewer({"ws": f"/ws/{id}{track}"}, owner=False))
        assert server.http.get(f"/api/sessions/{id}").json()["viewers"] == 3
        server.http.close()
        wait_for(lambda: len(connections) == 12, "only the sockets to be left")
        opened.enter_context(closing(_connect(server)))
        with closing(_connect(server)) as one_more:
            assert _is_closed(one_more)
