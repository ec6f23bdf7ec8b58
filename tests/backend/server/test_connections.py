"""Tests that idle or excessive connections cannot lock other clients out of the server."""

import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing

import pytest

from backend.server import connections as limits
from backend.server.connections import PatientProtocol
from tests.backend.support import Serving, Viewer, wait_for

TOO_MANY, FULL = "too many connections from your address", "the server is full"


def _connect(server: Serving, data: bytes = b"") -> socket.socket:
    """Open a raw TCP connection to the server, and send these bytes."""
    raw = socket.create_connection(("127.0.0.1", server.port), 10)
    raw.sendall(data)
    return raw


def _is_closed(raw: socket.socket) -> bool:
    """Wait for the next byte, and return whether the server closed the connection instead."""
    try:
        return raw.recv(1) == b""
    except ConnectionError:
        return True


@pytest.mark.parametrize("beginning", [b"", b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\nX: "])
def test_a_connection_with_an_incomplete_request_is_closed_after_the_timeout(
    server: Serving, monkeypatch: pytest.MonkeyPatch, beginning: bytes
) -> None:
    monkeypatch.setattr(PatientProtocol, "header_s", 0.2)
    with closing(_connect(server, beginning)) as raw:
        assert _is_closed(raw)


def test_an_incomplete_second_request_on_a_connection_also_times_out(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(PatientProtocol, "header_s", 0.5)
    with closing(_connect(server, b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")) as raw:
        answer = b""
        while not answer.endswith(b"}"):
            answer += raw.recv(100_000)
        raw.sendall(b"GET /api/")
        assert _is_closed(raw)


def test_the_request_timeout_does_not_close_a_websocket(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(PatientProtocol, "header_s", 0.1)
    session = server.create()
    with server.viewer(session) as viewer:
        viewer.send(type="play")
        viewer.until(lambda m: getattr(m, "t", 0.0) > 0.5)


@pytest.mark.hosts("local", "processes")
def test_a_browser_with_30_kb_of_cookies_can_watch_a_session(server: Serving) -> None:
    cookies = {"Cookie": "; ".join(f"login_{k}={'x' * 3_000}" for k in range(10))}
    with server.viewer(server.create(), additional_headers=cookies) as viewer:
        assert viewer.command(1, do="fail-node", node="2")["type"] == "done"


def test_30_kb_of_headers_may_arrive_in_pieces(server: Serving) -> None:
    with closing(
        _connect(server, b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\nCookie: a=" + b"x" * 30_000)
    ) as raw:
        for _ in range(2):  # meanwhile, the server reads the first piece
            server.http.get("/api/health")
        raw.sendall(b"\r\n\r\n")
        assert raw.recv(100).startswith(b"HTTP/1.1 200")


@pytest.fixture
def direct(own_server):
    """A server that trusts no proxy, so that loopback counts as a visitor's address."""
    return own_server(proxies="none")


@pytest.fixture
def crowd(direct: Serving, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[socket.socket]]:
    """Lower the limit for one IP address to 50 connections, and yield idle connections that reach it."""
    server = direct
    monkeypatch.setattr(PatientProtocol, "spare", 50 - 4 * server.settings.max_viewers)
    with ExitStack() as opened:
        count = 50 - len(server.server.server_state.connections)
        yield [opened.enter_context(closing(_connect(server))) for _ in range(count)]


def test_a_connection_beyond_the_limit_of_its_ip_address_is_closed(
    direct: Serving, crowd: list[socket.socket]
) -> None:
    server = direct
    wait_for(lambda: len(server.server.server_state.connections) == 50, "all connections")
    with closing(_connect(server)) as one_more:
        assert _is_closed(one_more)
    crowd[0].close()
    wait_for(lambda: len(server.server.server_state.connections) < 50, "one to be gone")
    with closing(_connect(server, b"GET /api/health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")) as raw:
        assert b" 200 " in raw.recv(100_000)


@pytest.mark.slow
def test_the_connection_limit_per_ip_address_lets_every_allowed_viewer_watch_four_runs(
    own_server, monkeypatch
):
    monkeypatch.setattr(PatientProtocol, "spare", 1)
    server = own_server(max_viewers=3, proxies="none")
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


def _from(address):
    """Return the header with which a proxy names the client's IP address."""
    return {"X-Forwarded-For": address}


def _watch(server, session, address):
    """Connect a viewer that appears to come from this IP address through a proxy."""
    return server.viewer(session, owner=False, additional_headers=_from(address))


def _refusal(server, path, address):
    """Open a WebSocket that will be refused, and return the texts of its messages, and its close code and reason."""
    with Viewer(
        f"ws://127.0.0.1:{server.port}{path}", hello=False, additional_headers=_from(address)
    ) as viewer:
        viewer.until_closed()
        return [message["message"] for message in viewer.messages], viewer.closed


def test_without_a_proxy_a_websocket_beyond_the_limit_is_told_the_reason(own_server, monkeypatch):
    monkeypatch.setattr(PatientProtocol, "spare", 2 - 4 * 400)
    monkeypatch.setattr(limits, "REFUSAL_S", 600.0)
    monkeypatch.setattr("backend.server.server.most_connections", lambda viewers, files: (2, 5))
    server = own_server(proxies="none")
    session = server.create()
    with server.viewer(session), server.viewer(session):
        assert _refusal(server, session["ws"], "192.0.2.1") == ([TOO_MANY], (1013, TOO_MANY))


def test_connections_far_beyond_the_limit_are_closed_without_waiting_for_a_request(
    direct, crowd, monkeypatch
):
    monkeypatch.setattr(limits, "REFUSALS", 1)
    monkeypatch.setattr(limits, "REFUSAL_S", 600.0)
    monkeypatch.setattr(PatientProtocol, "header_s", 600.0)
    wait_for(lambda: len(direct.server.server_state.connections) == 50, "all connections")
    with closing(_connect(direct)), closing(_connect(direct)) as one_more:
        assert _is_closed(one_more)


def test_behind_a_proxy_connection_limits_apply_to_each_visitor_but_not_to_the_operator(
    own_server, monkeypatch
):
    monkeypatch.setattr(PatientProtocol, "spare", 2 - 4 * 400)
    monkeypatch.setattr("backend.server.server.most_connections", lambda viewers, files: (2, 5))
    server = own_server()
    session = server.create()
    with ExitStack() as opened:
        for _ in range(2):
            opened.enter_context(_watch(server, session, "192.0.2.1"))
        assert _refusal(server, session["ws"], "192.0.2.1") == ([TOO_MANY], (1013, TOO_MANY))
        refused = server.http.get("/api/health", headers=_from("198.51.100.7, 192.0.2.1"))
        assert (refused.status_code, refused.headers["retry-after"]) == (429, "5")
        for address in ("192.0.2.2", "192.0.2.2", "192.0.2.3"):
            opened.enter_context(_watch(server, session, address))
        assert server.http.get("/api/health", headers=_from("192.0.2.4")).status_code == 503
        assert _refusal(server, session["ws"], "192.0.2.4") == ([FULL], (1013, FULL))
        assert _refusal(server, "/api/sweeps/x/live", "192.0.2.4") == ([], (1013, FULL))
        assert server.http.get("/api/work", headers=server.as_operator).status_code == 200
    wait_for(lambda: server.http.get("/api/health", headers=_from("192.0.2.1")).is_success, "a free place")


def test_a_proxys_oldest_idle_connection_is_closed_to_admit_a_new_connection(own_server, monkeypatch):
    monkeypatch.setattr(PatientProtocol, "spare", 3 - 4 * 400)
    monkeypatch.setattr(PatientProtocol, "header_s", 600.0)
    server = own_server()
    with ExitStack() as opened:
        silent = [opened.enter_context(closing(_connect(server))) for _ in range(3)]
        assert server.http.get("/api/work", headers=server.as_operator).status_code == 200
        assert _is_closed(silent[0])


@pytest.mark.parametrize(("files", "most"), [(65_536, (2_200, 64_936)), (1_024, (576, 768))])
def test_one_ip_address_cannot_use_all_file_descriptors(files, most):
    assert limits.most_connections(400, files) == most
