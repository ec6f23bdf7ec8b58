"""Tests that a slow link is not mistaken for a dead link."""

import asyncio
import json
from unittest.mock import Mock

import pytest
import uvicorn
from uvicorn.server import ServerState

from backend.server.connections import AbortingProtocol
from tests.backend.support import Serving, Viewer, settings_for


@pytest.mark.slow
def test_a_long_message_comes_in_pieces_only_to_a_client_that_asks(server: Serving) -> None:
    session = server.create(topology={"kind": "line", "n": 600})
    with server.viewer(session, owner=False) as old:
        (whole,) = old.all("welcome")
        assert len(json.dumps(whole)) > 20_000
        assert not old.all("pieces")
    with Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False) as new:
        new.send(type="hello", v=1, pieces=True)
        announced = new.receive()
        assert (announced["type"], announced["is_text"]) == ("pieces", True)
        pieces: list[bytes] = []
        while sum(map(len, pieces)) < announced["size"]:
            pieces.append(new.ws.recv(decode=False))
    assert max(map(len, pieces)) <= 16_000
    assert json.loads(b"".join(pieces))["world"] == whole["world"]


def test_a_late_pong_ends_a_connection_only_if_the_client_has_sent_nothing_else(tmp_path) -> None:
    loop, transport = Mock(asyncio.AbstractEventLoop), Mock(asyncio.Transport)
    protocol = AbortingProtocol.limited_by(settings_for(tmp_path))(
        uvicorn.Config(Mock(), log_config=None, ws_ping_timeout=20), ServerState(), {}, loop
    )
    protocol.transport = transport
    loop.time.return_value = 15
    protocol.data_received(b"G")
    loop.time.return_value = 20
    protocol.keepalive_timeout()
    transport.abort.assert_not_called()
    delay, check_again = loop.call_later.call_args.args
    loop.time.return_value += delay
    check_again()
    transport.abort.assert_called_once()
