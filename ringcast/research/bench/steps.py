"""Implements `ringcast bench steps`: measure the longest steps of live sessions, during which they cannot respond.

A session runs on a large network with one viewer, who selects a node and then gives one command of each kind. A step is
what a session does before it yields to the event loop. Its CPU time is measured. The clock skips idle time.
"""

import argparse
import asyncio
import selectors
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Coroutine
from typing import Any

from backend.live.control import dispatch
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.session_start import Start
from backend.live.tracks.size_limits import build
from backend.live.wire.controls import Command, Select, Undo
from backend.settings import Settings
from backend.system.terminal import clear_progress, count, show_progress
from engine.core.errors import ScenarioError
from engine.registry import protocols
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

NETWORKS: dict[str, dict[str, Any]] = {
    "geometric": {"topology": {"kind": "geometric", "mean_degree": 8}},
    "star": {"topology": {"kind": "star"}},
    "testbed": {
        "topology": {"kind": "builtin", "name": "iotlab-grenoble", "range_m": 3},
        "radio": {"kind": "log-distance", "mac": "simple"},
    },
}
PLAY_S, SPEED = 0.3, 4.0
"""Seconds after each command, and how fast virtual time passes: enough for a snapshot, frames, and every timer."""


class StepTimer(Coroutine[Any, Any, None]):
    """Wraps a coroutine, and records the CPU seconds of its longest step for each value of `label`."""

    def __init__(self, work: Coroutine[Any, Any, None]) -> None:
        self.work, self.label = work, "open"
        self.longest: defaultdict[str, float] = defaultdict(float)

    def send(self, value: Any) -> Any:
        """Resume the wrapped coroutine, and record the CPU time until it next yields if that is a new maximum."""
        begin = time.thread_time()
        try:
            return self.work.send(value)
        finally:
            self.longest[self.label] = max(self.longest[self.label], time.thread_time() - begin)

    def throw(self, *error: Any) -> Any:
        return self.work.throw(*error)

    def close(self) -> None:
        self.work.close()

    def __await__(self) -> Any:
        return self.work.__await__()


class SkippingSelector(selectors.DefaultSelector):
    """A selector that skips timeouts instead of waiting. Its `time` advances by the skipped time and by CPU time."""

    skipped_s = 0.0
    _workers = 0

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        """Poll without blocking. If nothing is ready, add the timeout to the skipped time instead of waiting.

        While a worker thread computes, it does wait. Periodic timers would otherwise compete with that thread all the time.
        """
        # A timeout of None stays None, and still blocks until a file is ready.
        ready = super().select(timeout if self._workers else timeout and 0.0)
        if timeout and not ready:
            self.skipped_s += timeout
        return ready

    def time(self) -> float:
        """Return the event loop's time in seconds: the skipped time plus this thread's CPU time."""
        return self.skipped_s + time.thread_time()


class _SkippingLoop(asyncio.SelectorEventLoop):
    """An event loop that takes its time from a `SkippingSelector`, and counts the busy worker threads for it."""

    def __init__(self) -> None:
        self._skipping = SkippingSelector()
        super().__init__(self._skipping)

    def time(self) -> float:
        return self._skipping.time()

    def run_in_executor[T, *Args](
        self, executor: Any, func: Callable[[*Args], T], *args: *Args
    ) -> asyncio.Future[T]:
        def finished(_: object) -> None:
            self._skipping._workers -= 1

        future = super().run_in_executor(executor, func, *args)
        self._skipping._workers += 1
        future.add_done_callback(finished)
        return future

    async def shutdown_default_executor(self, timeout: float | None = None) -> None:
        """Wait for the worker threads in real time. A skipped `timeout` would expire before they could end."""
        self._skipping._workers += 1
        try:
            await super().shutdown_default_executor(timeout)
        finally:
            self._skipping._workers -= 1


class Sink:
    """A fake WebSocket that discards everything sent to it."""

    async def send_text(self, data: str) -> None: ...

    async def send_bytes(self, data: bytes) -> None: ...

    async def close(self, code: int = 1000, reason: str | None = None) -> None: ...


def commands(run: Run) -> list[dict[str, Any]]:
    """Return a sample command of each kind that the run's protocol supports."""
    ids, links = run.network.ids, run.network.links
    node, other, last_node = ids[len(ids) // 3], ids[len(ids) // 2], ids[-1]
    link = [ids[v] for v in links[len(links) // 2]]
    x, y = run.network.x[-1], run.network.y[-1]
    services = [
        {"do": "subscribe", "node": node, "channel": "c"},
        {"do": "subscribe", "node": other, "channel": "c"},
        {"do": "publish", "node": last_node, "channel": "c"},
        {"do": "unsubscribe", "node": other, "channel": "c"},
    ]
    # Where links follow from the nodes' positions, the added node is given no explicit links.
    links_by_position = run.schedule.registry.by_place
    return [
        *(event for event in services if event["do"] in run.protocol.services),
        {"do": "fail-node", "node": node},
        {"do": "restore-node", "node": node},
        {"do": "fail-link", "link": link},
        {"do": "restore-link", "link": link},
        {"do": "move-node", "node": other, "x": x, "y": y},
        {
            "do": "add-node",
            "id": "new",
            "x": x,
            "y": y,
            "links": [] if links_by_position else [node, last_node],
        },
        {"do": "partition", "nodes": ids[: len(ids) // 2]},
        {"do": "restore-all"},
        {"do": "set-loss", "loss": 0.1},
        {"do": "set-loss", "loss": 0.0},
        {"do": "loss-burst", "loss": 0.5, "duration_s": 0.5, "nodes": ids[: len(ids) // 2]},
        {"do": "corrupt-messages", "share": 0.5},
        {"do": "corrupt", "node": "*", "layer": "*"},
        {
            "do": "storm",
            "duration_s": 1,
            **dict.fromkeys(("crashes_per_s", "link_flaps_per_s", "joins_per_s"), 5),
        },
    ]


def longest_steps(document: dict[str, Any]) -> dict[str, float]:
    """Run a session of this scenario, and return the CPU seconds of the longest step after each command."""
    return without_waiting(lambda clock: _play(document, clock))


def without_waiting[T](work: Callable[[Callable[[], float]], Coroutine[Any, Any, T]]) -> T:
    """Run the coroutine `work(clock)` in an event loop that skips idle time, and return its result."""
    with asyncio.Runner(loop_factory=_SkippingLoop) as runner:
        return runner.run(work(runner.get_loop().time))


async def _play(document: dict[str, Any], clock: Callable[[], float]) -> dict[str, float]:
    """Run a session of the scenario `document`, give it each command, and return the longest step's CPU seconds by command.

    A step is what the session's task does before it yields to the event loop.
    """
    settings = Settings.from_env()
    run = await asyncio.to_thread(lambda: build(load_scenario(document), settings))
    session = Session("bench", "", run, settings, Start(play=True, speed=SPEED), clock=clock)
    # Wrap the session's main coroutine, so that each of its steps is timed.
    timer = StepTimer(session.work())
    session.work = lambda: timer  # type: ignore[method-assign]
    session.start()
    # Connect an owner whose socket discards all messages.
    viewer = Viewer(Sink(), "owner", 20.0)
    pump_task = asyncio.create_task(viewer.pump())
    session.playback.enter()
    session.post(lambda: session.join(viewer, session.main))
    await asyncio.sleep(2 * PLAY_S)

    async def ask(label: str, message: Any) -> None:
        """Send a viewer's message, and let the session run for `PLAY_S` while its steps count under `label`."""
        timer.label = label
        dispatch.post(session, session.main, viewer, message)
        # The empty call is queued behind the message, so it returns once the session has taken the message.
        await session.call(lambda: None)
        await asyncio.sleep(PLAY_S)

    await ask("inspect", Select(type="select", node=run.network.ids[0], channel=None))
    for ref, event in enumerate(commands(run)):
        show_progress(event["do"])
        await ask(event["do"], Command(type="command", ref=ref, event=event))
    await ask("undo", Undo(type="undo", ref=0))
    timer.label = "stop"
    session.task.cancel()
    await asyncio.wait([session.task])
    pump_task.cancel()
    return timer.longest


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--nodes", type=count, default=2000, help="nodes of the generated networks (default 2000)"
    )
    parser.add_argument("--protocol", action="append", choices=protocols(), help="default: all")
    parser.add_argument("--network", action="append", choices=NETWORKS, help="default: all")
    parser.add_argument(
        "--above", type=float, default=50.0, help="print steps longer than this (ms, default 50)"
    )


def measure(args: argparse.Namespace) -> int:
    """Print the longest steps of each protocol on each network."""
    for network_name in args.network or NETWORKS:
        for protocol in args.protocol or protocols():
            document: dict[str, Any] = {
                "version": 1,
                "protocol": {"name": protocol},
                "protocol_defaults": "declared",
                "duration_s": 60,
                **NETWORKS[network_name],
            }
            # The testbed has a fixed number of nodes.
            if network_name != "testbed":
                document["topology"] = {**document["topology"], "n": args.nodes}
            try:
                steps = longest_steps(document)
            # A combination that is refused is reported, and the other combinations still run.
            except ScenarioError as error:
                clear_progress()
                sys.stdout.write(f"{protocol} on {network_name}: {error}\n")
                continue
            clear_progress()
            slow_steps = sorted(
                ((cpu_s, step) for step, cpu_s in steps.items() if 1000 * cpu_s > args.above), reverse=True
            )
            listed = ", ".join(f"{step} {1000 * cpu_s:.0f}" for cpu_s, step in slow_steps)
            sys.stdout.write(f"{protocol} on {network_name} (ms): {listed or 'none'}\n")
            sys.stdout.flush()
    return 0
