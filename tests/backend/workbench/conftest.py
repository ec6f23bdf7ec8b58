"""Provides the sandbox's application as a fixture, which receives requests as messages, as it does from the web UI."""

import asyncio
import json

import pytest

from backend.http import in_page
from engine.plugins import blame


class Sandbox:
    def __init__(self, workbench=True):
        self.loop, self.answers, self.last = asyncio.new_event_loop(), {}, 0
        self.on_progress = lambda: None
        self.server = in_page.server(
            lambda id, *answer: self.queue(id).put_nowait(answer), workbench, self.report
        )
        self.loop.run_until_complete(self.server.start())

    def report(self):
        self.on_progress()

    def queue(self, id):
        return self.answers.setdefault(id, asyncio.Queue())

    def next(self, id):
        return self.loop.run_until_complete(asyncio.wait_for(self.queue(id).get(), 60))

    def ask(self, method, path, body=None, status=200):
        """Send an API request, assert its status, and return the parsed response."""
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
        """Create a session, simulate it to its end or its first error, and return its id."""
        asked = {"scenario": scenario, "from_s": scenario["duration_s"], "play": False}
        id = self.ask("POST", "sessions", asked, 201)["id"]
        self.last += 1
        self.loop.call_soon(self.server.request, self.last, "GET", f"/api/sessions/{id}/figures")
        self.next(self.last)  # which waits for the replay
        return id

    def check(self, **asked):
        """Run a check to its end, and return the response of each step."""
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
