"""Implements `ringcast bench live`: measure how quickly a session on a large network responds to its viewer.

PSVR runs on a grid, with up to ten subscribers and a publication every five seconds. The clock skips idle time, so all
times are CPU times of the server. The benchmark fails if a plain run of the session's document has another digest.
"""

import argparse
import asyncio
import time
from collections.abc import Awaitable, Callable
from math import isqrt
from typing import Any

from backend.live.control import dispatch
from backend.live.playback.state_machine import Trigger
from backend.live.questions.why import Answers, Question, who_set
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer
from backend.live.timeline.session_start import Start
from backend.live.tracks.size_limits import build
from backend.live.wire.controls import Command, Pause, Play, Seek, Select, Speed, Undo
from backend.settings import Settings
from backend.system.terminal import clear_progress, count, show_progress
from engine.run.run import Run
from engine.scenario.scenario import Scenario, load_scenario
from ringcast.research.bench.harness import add_write_option, machine_and_table
from ringcast.research.bench.report import peak_mb, publish_csv
from ringcast.research.bench.steps import Sink, without_waiting

CSV = "benchmarks/live.csv"
WATCH_S = 5.0
_SNAPSHOT_S, _REPLAY_S = 23.0, 3.0


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add this benchmark's options to the parser."""
    parser.add_argument(
        "--nodes", type=count, default=10_000, help="approximate number of nodes (default %(default)s)"
    )
    add_write_option(parser, [CSV])


def measure(args: argparse.Namespace) -> int:
    """Run the benchmark and print the table."""
    side = max(2, isqrt(args.nodes))
    scenario = load_scenario(
        {
            "version": 1,
            "topology": {"kind": "grid", "rows": side, "cols": side},
            "protocol": {"name": "psvr"},
            "workload": {
                "subscribers": min(10, side**2),
                "start_s": 20,
                "publications": "periodic",
                "rate_per_s": 0.2,
            },
            "duration_s": 2_000,
        }
    )
    build(scenario, Settings.from_env())  # compiles
    rows = without_waiting(lambda clock: Visit(scenario, clock).measure())
    clear_progress()
    publish_csv(machine_and_table((f"{side**2:,} nodes", "measured"), rows), CSV, args.write)
    return 0


class Visit:
    """A session with a simulated owner, whose actions are timed."""

    def __init__(self, scenario: Scenario, clock: Callable[[], float]) -> None:
        self.session = Session(
            "bench",
            "",
            build(scenario, Settings.from_env()),
            Settings.from_env(),
            Start(play=False),
            clock=clock,
        )
        self.viewer = Viewer(Sink(), "owner", 60.0)
        self.rows: list[tuple[str, str]] = []

    async def measure(self) -> list[tuple[str, str]]:
        """Time what a user does in a session: watching, injecting faults, seeking, undoing and querying causes.

        Returns (action, measurement) rows. Raises RuntimeError if the session's digest differs from that of a plain run.
        """
        session, ids = self.session, self.session.run.network.ids
        session.start()
        # The task writes the viewer's queued messages to its fake socket. The node is an arbitrary node to inspect.
        pump_task, node = asyncio.create_task(self.viewer.pump()), ids[len(ids) // 3]
        session.playback.enter()
        await self._time("first picture", session.call(lambda: session.join(self.viewer, session.main)))
        await self._watch("at 1×, from power-on", 1.0)
        await self._time_replays({"do": "fail-node", "node": ids[1]})
        await self._watch("at full speed", 100.0, 4 * WATCH_S)
        await self._time("select a node", self._ask(Select(type="select", node=node, channel=None)))
        await self._watch("at 1×, with the inspector", 1.0)
        for event in ({"do": "fail-node", "node": ids[1]}, {"do": "add-link", "link": [ids[0], ids[-1]]}):
            await self._time(f"`{event['do']}`", self._ask(Command(type="command", ref=0, event=event)))
        await self._watch("at 1×, healing", 1.0)
        self.rows.append(("peak memory so far", f"{peak_mb():,.0f} MB"))
        answers, run = Answers(session.load), session.main.present
        # Time two queries of the web UI: about the latest publication, and about what last set the node's tree parent.
        await self._time("*Why?*", answers.to(Question.about(session.main, len(run.publications) - 1)))
        await self._time(
            "*Who set this?*", answers.find(who_set(session.main, node, ("tree", "Parent"), "", None))
        )
        self.rows.append(("peak memory", f"{peak_mb():,.0f} MB"))
        pump_task.cancel()
        # Simulating the resulting scenario without a session must give the same digest.
        plain_run = Run(run.scenario, trace="none", engine="auto", judged=False)
        plain_run.advance(run.now)
        if plain_run.digest != run.digest:
            raise RuntimeError(f"the session's digest is {run.digest}, not {plain_run.digest}")
        return self.rows

    async def _time_replays(self, event: dict[str, Any]) -> None:
        """Time a short seek and the undoing of `event`. Both replay from a snapshot at a fixed virtual time.

        A session places its snapshots by CPU time, so the length of a replay would otherwise depend on the machine.
        """
        snapshots = self.session.snapshots
        await self._simulate_until(_SNAPSHOT_S)
        snapshots.add(self.session.run)
        most_bytes, snapshots.most_bytes = snapshots.most_bytes, 0  # no further snapshots
        await self._simulate_until(_SNAPSHOT_S + _REPLAY_S)
        await self._ask(Command(type="command", ref=0, event=event))
        await self._time("seek back, replaying 0.1 s", self._ask(Seek(type="seek", t=_SNAPSHOT_S + 0.1)))
        await self._ask(Seek(type="seek", t=None))
        await self._time(f"undo, replaying {_REPLAY_S:g} s", self._ask(Undo(type="undo", ref=0)))
        snapshots.most_bytes = most_bytes

    async def _simulate_until(self, t: float) -> None:
        """Advance the paused session to the later virtual time t."""
        playback = self.session.playback
        await self.session.call(lambda: playback.fire(Trigger.STEP, goal=t))
        while playback.goal is not None:
            await asyncio.sleep(0.01)

    async def _ask(self, message: Any) -> None:
        """Send a viewer's message to the session, and wait until it has been handled, including any replay."""
        session = self.session
        dispatch.post(session, session.main, self.viewer, message)
        await session.ask(session.id, lambda track: None)

    async def _time(self, what: str, work: Awaitable[object]) -> None:
        """Await `work`, and add a row with its CPU time."""
        show_progress(what)
        begin = time.process_time()
        await work
        self.rows.append((what, f"{time.process_time() - begin:.2f} s"))

    async def _watch(self, what: str, speed: float, seconds: float = WATCH_S) -> None:
        """Run the session at this speed for a while, and add a row with the speed reached, frame rate and CPU load."""
        show_progress(what)
        session, frames = self.session, self.session.main.broadcast.frames
        await self._ask(Speed(type="speed", value=speed))
        await self._ask(Play(type="play"))
        begin, cpu_before, virtual_before, frames_before = (
            session.clock(),
            time.process_time(),
            session.run.now,
            frames.number,
        )
        await asyncio.sleep(seconds)
        await self._ask(Pause(type="pause"))
        elapsed_s = session.clock() - begin
        reached_speed, cpu_load = (
            (session.run.now - virtual_before) / elapsed_s,
            (time.process_time() - cpu_before) / elapsed_s,
        )
        self.rows.append(
            (
                what,
                f"{reached_speed:.1f}×, {(frames.number - frames_before) / elapsed_s:.0f} frames/s, "
                f"{100 * cpu_load:.0f} % of a core",
            )
        )
