"""Defines the track: one run of a session, with its snapshots, its branches and its viewers.

`present` is the run that goes on. To look at the past, a track replays its scenario from the nearest snapshot and shows
that as `run`; otherwise `run` is the present. A track never decides how far to simulate. The session does that for its main
track, and `backend.live.tracks.compared_tracks` for the others. Only the session's task calls the methods.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from math import inf, nextafter
from typing import Any

from backend.live.playback.clock import Load, Slices, cpu_time
from backend.live.playback.state_machine import Playback
from backend.live.streaming.broadcast import Broadcast
from backend.live.streaming.viewer import Viewer
from backend.live.timeline import stored_branches
from backend.live.timeline.branches import Branch, Branches
from backend.live.timeline.session_start import Start
from backend.live.timeline.snapshot_cache import Prepared, PreparedRun, key_of
from backend.live.timeline.snapshots import LAST_S, SHORT_EVENTS, Snapshots, is_fast_forwarding
from backend.live.tracks.document_size import DocumentSize
from backend.live.wire.welcome import ComparedInfo
from backend.settings import Settings
from engine.core.errors import PluginError, ProtocolBug
from engine.run.measure.delivery_states import is_final
from engine.run.routes.unsubscriptions import latest_departure
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped
from engine.scenario.automatic.record import Automatic
from engine.scenario.public import public_scenario
from engine.scenario.scenario import as_document

RECENT = 10
"""The number of recent publications among which a branch looks for a finished publication."""
EVENTS_AT_ONCE = 1_000
"""The number of events that are simulated one by one before other sessions get their turn."""
START_S = 1.0
"""A run that begins after time 0 is credited with this much CPU time, so that its first snapshot is taken soon."""


@dataclass(frozen=True)
class Shared:
    """What the tracks of a session have in common. The owner gave all commands from `first_command` on."""

    playback: Playback
    clock: Callable[[], float]
    settings: Settings
    load: Load
    prepared: Prepared
    first_command: int


class Track:
    """A run as viewers and requests see it. `main`: the broadcast of the main track, unless this is it."""

    def __init__(
        self, id: str, run: Run, shared: Shared, start: Start, main: Broadcast | None = None
    ) -> None:
        self.id, self.shared = id, shared
        self.of_compared_runs: list[Automatic | None] | None = (
            None  # their automatic values, once they are built
        )
        settings, first = shared.settings, shared.first_command
        self.branches = Branches(Branch(run.scenario, run.now, first, curves=start.curves))
        stored_branches.restore(self.branches, start.branches)
        self.snapshots = Snapshots(int(settings.snapshots_mb * 1e6), first, run, settings.undo_nodes)
        self.broadcast = Broadcast(
            run,
            shared.playback,
            self.branches,
            first,
            start.expected_digest,
            main,
            self.snapshots.shortly_before,
        )
        if run.now > 0.0:
            self.snapshots.played(START_S)
        self.slices = Slices(settings.slice_s, shared.load)
        self.size = DocumentSize(settings)
        self.changed = True  # since it was last written to disk
        self._document = (run.scenario, as_document(run.scenario))

    @property
    def present(self) -> Run:
        """The run at the latest virtual time simulated so far. It stays there while viewers see a replay of its past."""
        return self.broadcast.present

    @property
    def run(self) -> Run:
        """The run that viewers see: `present`, or a replay of an earlier time."""
        return self.broadcast.run

    @property
    def looks_back(self) -> bool:
        """Whether a moment of the past is shown."""
        return self.broadcast.looks_back

    @property
    def document(self) -> dict[str, Any]:
        """The present scenario as plain data. It is cached, because converting a large scenario is slow."""
        if self._document[0] is not self.present.scenario:
            self._document = (self.present.scenario, as_document(self.present.scenario))
        return self._document[1]

    def join(self, viewer: Viewer, compared: list[ComparedInfo], **about: Any) -> None:
        """Welcome a viewer. `about`: further fields of `Welcome`."""
        scenario = self.document if viewer.role == "owner" else public_scenario(self.document)
        self.broadcast.join(viewer, session=self.id, scenario=scenario, compared=compared, **about)

    def current_branch(self) -> Branch:
        """Update the current branch's scenario, time and delivery counts from the present run, and return the branch."""
        branch, run = self.branches.current, self.present
        branch.scenario, branch.t = run.scenario, run.now
        # The counts are those of the latest publication that has reached all its subscribers or has no copy left.
        for publication in reversed(run.publications[-RECENT:]):
            reached = len(publication.expected & publication.delivered.keys())
            if reached == len(publication.expected) or is_final(run, publication):
                branch.reached, branch.expected = reached, len(publication.expected)
                break
        else:
            branch.reached = branch.expected = 0
        return branch

    # --- simulating

    def advance(self, goal: float, stop: float = inf) -> bool:
        """Simulate one slice towards `goal`, but not beyond `stop`. Return True if the run has reached the goal.

        Compares the digest if the run passes a time at which a digest is expected. Raises ScenarioError.
        """
        run, expected_digest = self.run, self.broadcast.expected
        # A share link or sweep result may give the digest (a hash of the run) for some time. Stop there to compare it.
        if expected_digest is not None and not expected_digest.is_due(run, goal, self.shared.first_command):
            expected_digest = None
        stop = min(max(run.now, stop), goal if expected_digest is None else expected_digest.t)
        # A fast-forward stops for its last snapshots, and leaves its end to the interpreted engine.
        if is_fast_forwarding(run):
            stop = min(stop, self.snapshots.next_stop(run, goal))
        events_before, wall_start, cpu_start = run.events, time.perf_counter(), cpu_time()
        reached_stop = run.advance(stop, self.slices.budget)
        # The measured times determine the size of the next slice, and when the next snapshot is due.
        self.slices.learn(run.events - events_before, time.perf_counter() - wall_start)
        self.snapshots.played(cpu_time() - cpu_start)
        if is_fast_forwarding(run) and run.events > events_before:
            self.snapshots.leave_near(run, goal)
        if reached_stop and expected_digest is not None and stop == expected_digest.t:
            expected_digest.verified, self.changed = run.digest == expected_digest.digest, True
            self.broadcast.send(self.broadcast.run_state(), "run")
        return reached_stop and stop >= goal

    async def fast_forward(self, goal: float) -> None:
        """Replace the present by a run on the compiled engine, if that engine reaches `goal` sooner."""
        run = self.present
        if run.engine == "interpreted":
            fast = await self.shared.load.build(lambda: self.snapshots.compiled(run.scenario, run.now, goal))
            if fast is not None:
                self.broadcast.replace_run(fast)

    async def end_fast_forward(self, goal: float | None) -> None:
        """Switch from the compiled engine back to the interpreted engine if `goal` is near, or is None."""
        if is_fast_forwarding(self.run) and (goal is None or self.run.now >= goal - LAST_S):
            await self.shared.load.build(self.run.leave_compiled)
            self.slices.restart()
            self.broadcast.trace()

    def take_snapshot(self) -> None:
        """Take a snapshot if one is due, except during a replay to a moment of the past, which a viewer is waiting for."""
        if not (self.looks_back and self.broadcast.replaying):
            self.snapshots.take(self.run)

    # --- jumps in time: `resync` follows each, once the run is at the moment to be seen

    async def seek(self, t: float) -> None:
        """Prepare to show the past time t, by showing a run at or before t. The caller then advances that run to t.

        The replay that is shown already is reused if it lies between the nearest snapshot and t.
        """
        scenario = self.present.scenario
        nearest = self.snapshots.nearest(scenario, t)
        since = 0.0 if nearest is None else nearest.t
        if not self.looks_back or not since <= self.run.now <= t:
            run = await self.shared.load.build(lambda: self.snapshots.run_towards(scenario, t))
            self.broadcast.show_run(run)

    async def seek_event(self, t: float, events: int) -> None:
        """Show the run after the step that completes `events` engine events, which happens by time t."""
        scenario, previous_event = self.present.scenario, max(0, events - 1)
        run = await self.shared.load.build(lambda: self.snapshots.run_before(scenario, t, previous_event))
        self.broadcast.show_run(run)
        # Step event by event, and let other tasks run after every EVENTS_AT_ONCE events.
        while run.events < events:
            pause_at = min(events, run.events + EVENTS_AT_ONCE)
            while run.events < pause_at:
                run.step_event()
            await asyncio.sleep(0)

    def look_up(self) -> None:
        """Show the present again, if a moment of the past is shown."""
        if self.looks_back:
            self.broadcast.show_run(self.present)

    def replace(self, run: Run, common: int) -> None:
        """Continue with a run of another scenario, which shares its first `common` events with the previous scenario."""
        self.broadcast.replace_run(run)
        if run.samples:  # the branches may differ by a command of this very moment, which has its own sample
            self.branches.current.curves.end_with(*run.samples[-1])
        self.broadcast.send_document(common)

    def resync(self, *, history: bool = False) -> None:
        """Send the complete state to every viewer. `history` sends the history even while the past is shown."""
        self.broadcast.resync(self.shared.clock(), history=history or not self.looks_back)

    # --- moments that several sessions begin at

    async def resume(self, key: str) -> bool:
        """Continue from the cached snapshot with this key, and return whether the cache had that snapshot."""
        cached, scenario = self.shared.prepared.shared(key), self.present.scenario
        if cached is not None:
            run, self.branches.current.curves = await self.shared.load.build(lambda: cached.resume(scenario))
            await self.add_earlier(cached.earlier)
            self.broadcast.replace_run(run)
        return cached is not None

    def earlier(self, run: Run) -> bytes | None:
        """Return the data of the snapshot from which the run's recent unsubscription is replayed, if there is one."""
        departure = latest_departure(run)
        before = departure and self.snapshots.nearest(run.scenario, nextafter(departure.t, -inf))
        return before.data if before and run.events - before.events <= SHORT_EVENTS else None

    async def add_earlier(self, data: bytes | None) -> None:
        """Add the snapshot that `earlier` has returned for the run from which this track continues."""
        if data is not None:
            snapshots, scenario = self.snapshots, self.present.scenario
            await self.shared.load.build(lambda: snapshots.add(snapshots.resumed(scenario, data)))

    def keep(self, key: str) -> None:
        """Store a snapshot of the moment shown in the server's cache, for other sessions that begin there."""
        if self.shared.prepared.most_bytes and (snapshot := self.snapshots.add(self.run)) is not None:
            curves = self.branches.current.curves.until(self.run.now)
            self.shared.prepared.keep(key, PreparedRun(snapshot.data, curves, self.earlier(self.run)))

    def finished_run(self, present: bool = False) -> Run:
        """Return the run shown or the present run, at the end of its instant. Raises the error that has stopped it.

        Only the owner's controls move the run, so a copy simulates what a single step has left of the instant.
        """
        run = self.present if present else self.run
        now = run.now
        if run.is_mid_instant and not has_stopped(run):
            saved = None  # if the state of a plug-in cannot be saved, the copy replays from the start
            with suppress(ProtocolBug, PluginError):
                saved = run.kept()
            run = Run(run.scenario, trace="none", saved=saved, causes=True, links="latest")
        run.advance(now)
        return run

    def share(self, present: bool = False) -> Run:
        """Return the run for a link to this moment, and cache its snapshot so that opening the link needs no replay."""
        run = self.finished_run(present)
        if run is self.run:
            self.keep(key_of(run.scenario, run.now))
        return run
