"""The sandbox's application, asked by messages as the page asks it."""

import asyncio
import json

import pytest

from backend.http import in_page
from engine.plugins import blame


class Sandbox:
    def __init__(self, workbench=True):
        self.loop, self.answers, self.last = asyncio.new_event_loop(), {}, 0
        self.server = in_page.server(lambda id, *answer: self.queue(id).put_nowait(answer), workbench)
        self.loop.run_until_complete(self.server.start())

    def queue(self, id):
        return self.answers.setdefault(id, asyncio.Queue())

    def next(self, id):
        return self.loop.run_until_complete(asyncio.wait_for(self.queue(id).get(), 60))

    def ask(self, method, path, body=None, status=200):
        self.last += 1
        content = b"" if body is None else json.dumps(body).encode()
        headers = [("content-type", "application/json")]
        self.loop.call_soon(self.server.request, self.last, method, f"/api/{path}", content, headers)
        _, data, code, _ = self.next(self.last)
        assert code == status, data
        return json.loads(data) if data else None

    def load(self, text, file="mine.py"):
        return self.ask("POST", "workbench/code", {"file": file, "text": text})

    def play(self, scenario):
        """The id of a session that has been played as far as it goes."""
        asked = {"scenario": scenario, "from_s": scenario["duration_s"], "play": False}
        id = self.ask("POST", "sessions", asked, 201)["id"]
        self.last += 1
        self.loop.call_soon(self.server.request, self.last, "GET", f"/api/sessions/{id}/figures")
        self.next(self.last)  # which waits for the replay
        return id

    def check(self, **asked):
        """All states of a check."""
        states = [self.ask("POST", "workbench/check", asked)]
        while states[-1]["report"] is None:
            states.append(self.ask("POST", "workbench/check/next"))
        return states

    def stop(self):
        self.loop.run_until_complete(self.server.stop())
        self.loop.run_until_complete(self.loop.shutdown_default_executor())
        self.loop.close()


@pytest.fixture
def workbench():
    return True


@pytest.fixture
def sandbox(workbench, tmp_path, monkeypatch, own_registry):
    monkeypatch.setattr(in_page, "FOLDER", tmp_path / "data")
    monkeypatch.setattr(blame, "LISTENERS", [])
    made = Sandbox(workbench)
    yield made
    made.stop()
