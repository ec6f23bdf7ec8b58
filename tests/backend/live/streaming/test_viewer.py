"""Tests that a viewer's send queue keeps its order, stays bounded, and never blocks the session."""

import asyncio
import json
from collections.abc import Callable, Coroutine
from typing import Any

from backend.http.rate_limits import Bucket
from backend.live.streaming import viewer as module
from backend.live.streaming.viewer import Viewer, close_reason
from backend.live.wire.connection import Close, Pong


class Wire:
    """A fake connection that records what it is sent, and blocks sending until its event `open` is set."""

    def __init__(self) -> None:
        self.sent: list[str | bytes] = []
        self.open = asyncio.Event()
        self.code = 0

    async def send_text(self, data: str) -> None:
        await self.open.wait()
        self.sent.append(data)

    async def send_bytes(self, data: bytes) -> None:
        await self.open.wait()
        self.sent.append(data)

    async def close(self, code: int = 1000, reason: str | None = None) -> None:
        self.code = code

    def types(self) -> list[str]:
        return ["frame" if isinstance(m, bytes) else json.loads(m)["type"] for m in self.sent]


def play(story: Callable[[Viewer, Wire], Coroutine[Any, Any, None]], stuck_s: float = 30.0) -> Wire:
    """Run the coroutine `story` with a viewer whose queue is being sent, and return the viewer's fake connection."""

    async def run() -> Wire:
        wire = Wire()
        viewer = Viewer(wire, "owner", stuck_s)
        pump = asyncio.create_task(viewer.pump())
        await story(viewer, wire)
        pump.cancel()
        await asyncio.gather(pump, return_exceptions=True)
        return wire

    return asyncio.run(run())


async def settled() -> None:
    """Yield to the event loop often enough for the other tasks to finish what they can."""
    for _ in range(50):
        await asyncio.sleep(0)


def test_a_viewer_receives_json_messages_and_binary_frames_in_the_order_queued() -> None:
    async def story(viewer: Viewer, wire: Wire) -> None:
        viewer.send(Pong(ref=1))
        viewer.send_frame(b"full", full=True)
        viewer.send(Pong(ref=2))
        viewer.send_frame(b"delta", full=False)
        wire.open.set()
        await settled()

    assert play(story).types() == ["pong", "frame", "pong", "frame"]


def test_a_delta_never_comes_before_a_full_frame() -> None:
    async def story(viewer: Viewer, wire: Wire) -> None:
        wire.open.set()
        viewer.send_frame(b"delta", full=False)
        await settled()

    assert play(story).sent == []


def test_a_slow_viewer_skips_frames_and_gets_a_full_frame_once_its_queue_is_empty() -> None:
    asked = []

    async def story(viewer: Viewer, wire: Wire) -> None:
        viewer.drained = lambda: asked.append(viewer.wants_full)
        viewer.send_frame(b"full", full=True)
        await settled()  # the pump holds the full frame
        for k in range(100):
            viewer.send_frame(b"delta%d" % k, full=False)
            viewer.send_skippable('{"type":"log"}')
        viewer.send(Pong(ref=7))
        assert (viewer.lagging, asked) == (True, [])
        wire.open.set()
        await settled()
        assert (viewer.lagging, asked) == (False, [True])
        viewer.send_frame(b"full again", full=True)
        viewer.send_frame(b"delta", full=False)
        await settled()

    sent = play(story).sent
    assert [sent[0], *sent[2:]] == [b"full", b"full again", b"delta"]
    assert json.loads(sent[1]) == {"type": "pong", "ref": 7}


def test_a_queued_message_is_replaced_by_a_later_message_with_the_same_key() -> None:
    async def story(viewer: Viewer, wire: Wire) -> None:
        viewer.send(Pong(ref=0))
        await settled()
        for ref in range(1, 5):
            viewer.send(Pong(ref=ref), "run")
        wire.open.set()
        await settled()
        viewer.send(Pong(ref=9), "run")
        await settled()

    assert [json.loads(m)["ref"] for m in play(story).sent] == [0, 4, 9]


def test_a_viewer_whose_queue_overflows_is_disconnected_with_a_bye_message() -> None:
    async def story(viewer: Viewer, wire: Wire) -> None:
        for ref in range(module.MAX_ITEMS + 1):
            viewer.send(Pong(ref=ref))
        wire.open.set()
        await settled()
        assert viewer.gone

    wire = play(story)
    assert wire.code == Close.TOO_SLOW
    assert json.loads(wire.sent[-1])["type"] == "bye"


def test_a_viewer_whose_connection_stalls_is_dropped() -> None:
    async def story(viewer: Viewer, wire: Wire) -> None:
        viewer.send(Pong(ref=1))
        async with asyncio.timeout(5):
            while not viewer.gone:
                await asyncio.sleep(0)

    assert play(story, stuck_s=0.01).sent == []


def test_a_token_bucket_allows_a_burst_and_then_its_refill_rate() -> None:
    now = 0.0
    bucket = Bucket(2.0, 3, lambda: now)
    assert [bucket.take() for _ in range(4)] == [True, True, True, False]
    now = 0.5
    assert [bucket.take() for _ in range(2)] == [True, False]
    now = 100.0
    assert [bucket.take() for _ in range(4)] == [True, True, True, False]


def test_a_close_reason_is_shortened_to_fit_a_websocket_close_frame() -> None:
    assert len(close_reason("ö" * 200).encode()) <= 123
    assert close_reason("short") == "short"


def test_a_dismissed_viewer_ignores_a_message_that_would_replace_a_discarded_message() -> None:
    wire = Wire()
    wire.open.set()
    viewer = Viewer(wire, "owner", 10)
    viewer.send("first", "run")
    viewer.dismiss("the server stops", Close.TOO_SLOW)
    viewer.send("second", "run")
    asyncio.run(viewer.pump())
    assert [json.loads(text)["type"] for text in wire.sent] == ["bye"]
