"""Tests the limits on what a WebSocket client may send, and on what clients may leave unread."""

import socket
from contextlib import suppress

import pytest
from websockets.exceptions import ConnectionClosed

from backend.live.wire.connection import Close
from backend.server import connections
from tests.backend.http.test_hostile import _lazy
from tests.backend.support import kind, wait_for


@pytest.mark.slow
@pytest.mark.hosts("local", "processes")
@pytest.mark.parametrize("flood", ["long messages", "pongs"])
def test_a_client_that_sends_too_much_is_disconnected(server, flood):
    session = server.create()
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        with suppress(ConnectionClosed):
            for _ in range(12 if flood == "long messages" else 4_000):
                if flood == "pongs":
                    watcher.ws.pong(b"")  # a frame that the application never sees
                else:
                    watcher.ws.send('{"type": "ping", "ref": 1}'.ljust(60_000))
        # The close frame is lost if the server's system resets the connection for its unread data.
        assert watcher.until_closed()[1] in (Close.GARBAGE, 1006)
        assert kind(owner.command(1, do="fail-node", node="1")) == "done"


@pytest.mark.slow
def test_unread_long_messages_have_a_total_limit(own_server, monkeypatch):
    monkeypatch.setattr(connections, "LONG_BYTES", 1_000)
    monkeypatch.setattr(connections, "MOST_UNREAD", 300_000)
    server = own_server(stuck_s=600)
    notes = [{"t": 9, "do": "note", "text": "x" * 200}] * 1_000  # the welcome has about 250 kB
    session = server.create(events=notes)
    for listener in server.server.servers[0].sockets:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4_096)
    with _lazy(server, session) as first:
        wait_for(lambda: server.server.config.ws._unread, "the first welcome")
        (oldest,) = server.server.config.ws._unread
        with _lazy(server, session), suppress(ConnectionResetError):
            wait_for(lambda: oldest.disconnected, "the end of the first connection")
            assert len(server.server.config.ws._unread) == 1
            first.settimeout(10)
            assert len(first.makefile("rb").read()) < 100_000
