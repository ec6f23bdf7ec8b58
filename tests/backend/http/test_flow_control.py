"""Tests how much a session process sends to a viewer before the main server has forwarded it."""

import asyncio
from types import SimpleNamespace

import pytest

from backend.http.session_program import ON_THE_WAY, SessionProgram
from tests.backend.support import settings_for


@pytest.mark.parametrize("gives_up", [False, True])
def test_a_sender_waits_after_many_bytes_and_not_after_many_messages(tmp_path, monkeypatch, gives_up):
    monkeypatch.setattr("backend.http.session_program.create_app", lambda *_, **__: None)
    monkeypatch.setattr("backend.http.session_program.state_of", lambda _: SimpleNamespace(sessions=None))
    monkeypatch.setattr(SessionProgram, "_report", lambda _: None)

    async def work():
        program = SessionProgram(settings_for(tmp_path), "127.0.0.1", "server")
        program._pipe = SimpleNamespace(send=lambda *_: None)
        assert [program._reply(1, "message", "x" * 100, 0, {}) for _ in range(200)] == [None] * 200
        waiting = program._reply(1, "message", b"x" * ON_THE_WAY, 0, {})
        for _ in range(200):
            program._handle("sent", [1, 100])
        assert not waiting.done()
        if gives_up:
            waiting.cancel()
        program._handle("sent", [1, ON_THE_WAY])
        assert waiting.done()
        assert program._reply(1, "message", "x", 0, {}) is None

    asyncio.run(work())
