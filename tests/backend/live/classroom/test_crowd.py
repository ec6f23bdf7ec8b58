"""Tests that a large audience gets no needless messages, and does not delay the presenter."""

import asyncio
import socket

import pytest

from backend.http.session_processes.pipe import MAX_BATCH, Pipe
from backend.live.autosave.saving import Saving
from backend.live.running import session as sessions
from backend.live.streaming.viewer import Viewer
from tests.backend.live.tracks.test_tracks import OTHERS, watch
from tests.backend.support import kind


@pytest.fixture
def crowd(monkeypatch):
    """Make every running session behave as if it had a large audience."""
    monkeypatch.setattr(sessions, "CROWD", 0)


@pytest.mark.usefixtures("crowd")
def test_a_command_is_saved_and_acknowledged_to_the_owner_before_it_is_sent_to_watchers(server, monkeypatch):
    order, save, make = [], Saving.command, Viewer.__init__

    async def saving(*arguments):
        await save(*arguments)
        order.append("saved")

    def recording(viewer, connection, role, stuck_s):
        send = connection.send_text

        async def send_text(text):
            if text.startswith('{"type":"done"') or (text.startswith('{"type":"event"') and "fail-" in text):
                order.append((role, text.split('"')[3]))
            await send(text)

        connection.send_text = send_text
        make(viewer, connection, role, stuck_s)

    monkeypatch.setattr(Saving, "command", saving)
    monkeypatch.setattr(Viewer, "__init__", recording)
    session = server.create(compare=OTHERS[:1])
    with (
        watch(server, session["id"]) as watcher,
        watch(server, session["id"] + ".1") as compared,
        server.viewer(session) as owner,
    ):
        owner.send(type="play")
        assert kind(owner.command(1, do="fail-node", node="1")) == "done"
        for each in (watcher, compared):
            each.until(lambda m: kind(m) == "event" and m["by"] == "owner")
    assert order == ["saved", ("owner", "event"), ("owner", "done"), *[("watcher", "event")] * 2]


@pytest.mark.usefixtures("crowd")
@pytest.mark.parametrize("state", ["play", "pause"])
def test_the_number_of_viewers_stays_up_to_date(server, state):
    session = server.create()
    with server.viewer(session) as owner:
        owner.send(type=state)
        owner.command(1, do="fail-node", node="1")
        with watch(server, session["id"]):
            owner.until(lambda m: kind(m) == "run" and m["viewers"] == 2)
        owner.until(lambda m: kind(m) == "run" and m["viewers"] == 1)


def test_a_viewer_joining_a_paused_run_causes_no_frame_for_other_viewers(server):
    session = server.create()
    with server.viewer(session) as owner:
        owner.send(type="pause")
        owner.command(1, do="fail-node", node="1")
        frames = len(owner.frames())
        with watch(server, session["id"]) as watcher:
            for each in (owner, watcher):
                each.until(lambda m: kind(m) == "run" and m["viewers"] == 2)
            assert len(owner.frames()) == frames
            assert watcher.mirror.state() == owner.mirror.state()


def test_an_interprocess_pipe_flushes_a_full_batch_immediately_and_preserves_message_order():
    async def story():
        here, there = socket.socketpair()
        sender, receiver = await Pipe.on(here), await Pipe.on(there)
        for number in range(MAX_BATCH + 1):
            sender.send(number)
        assert there.recv(1, socket.MSG_PEEK)
        await sender.close()
        received = [number async for (number,) in receiver.messages()]
        await receiver.close()
        return received

    assert asyncio.run(story()) == list(range(MAX_BATCH + 1))
