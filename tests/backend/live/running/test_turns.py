"""Tests that the requests of watchers hold up neither the owner nor the run."""

import asyncio

from backend.live.running import actor
from backend.live.running.actor import Actor
from backend.live.running.session import MOST_WAITING
from tests.backend.support import kind


def test_requests_beyond_those_that_are_waiting_are_refused(own_server):
    server = own_server(command_burst=1_000)
    session = server.create()
    with server.viewer(session, owner=False) as watcher:
        live, release = server.sessions.live[session["id"]], asyncio.Event()
        loop = live.task.get_loop()
        loop.call_soon_threadsafe(live.post, release.wait)
        for ref in range(MOST_WAITING + 1):
            watcher.send(type="vote", ref=ref, poll="", voter="", answer=[])
        refusal = watcher.until("error")
        assert (refusal["ref"], refusal["message"]) == (MOST_WAITING, "too many requests are waiting")
        loop.call_soon_threadsafe(release.set)
        watcher.until(lambda m: kind(m) == "voted" and m["ref"] == MOST_WAITING - 1)


def test_watchers_take_turns_after_the_owner_and_leave_time_for_the_run(monkeypatch):
    now, order, session = [0.0], [], Actor("session")
    monkeypatch.setattr(actor, "time", type("Clock", (), {"monotonic": lambda: now[0]}))

    def request(name):
        order.append(name)
        now[0] += 0.015
        if name == "a1":
            session.post(lambda: order.append("owner"))

    async def work():
        for name in ("a1", "a2", "a3", "b1"):
            session.post_in_turn(name[0], lambda name=name: request(name))
        for _ in range(3):
            await session.handle_inbox()
            order.append("slice")
            now[0] += 0.02

    asyncio.run(work())
    assert order == ["a1", "owner", "b1", "slice", "slice", "a2", "a3", "slice"]
