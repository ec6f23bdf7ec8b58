"""One live session: one run, played at the chosen speed, and its viewers.

Theory of operation. A session is one asyncio task, and only that task touches the run. Messages of viewers wait in an
inbox and are handled between two slices of a few milliseconds, so that many sessions share a process and a click is
answered at once. `backend.live.state_machine` says what is legal now and how far to play. After each change, and some
twenty times a second while time passes, `backend.live.broadcast` puts what differs from the last frame into every
viewer's queue, which never blocks.

`present` is the run that goes on, along the current branch of `backend.live.branches`. To look at the past, the session
replays its document from the nearest snapshot and shows that as `run`; otherwise `run` is the present.
"""

import asyncio
import logging
import secrets
import time
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Any

from backend.live import messages, stored_branches
from backend.live.actor import Action, Actor
from backend.live.branches import Branch, Branches
from backend.live.breakpoint import Breakpoint
from backend.live.broadcast import Broadcast
from backend.live.clock import MAX_LAG_S, Load, Slices, cpu_time
from backend.live.comparison import Comparison
from backend.live.hall import Hall
from backend.live.prepared import Prepared, PreparedRun, key_of
from backend.live.saving import Saving
from backend.live.snapshots import LAST_S, Snapshots, commands_given, is_fast_forwarding
from backend.live.start import Start
from backend.live.state_machine import Playback, State, Trigger
from backend.live.viewer import Viewer
from backend.settings import Settings
from backend.store import Progress
from engine.core.deprecation import keep_constants
from engine.core.errors import ScenarioError
from engine.registry import plugin_mistake
from engine.run.run import Run
from engine.scenario.scenario import as_document

log = logging.getLogger("ringcast")

REPLAY_FRAME_S = 0.25
FOLLOW_S = 0.25
"""While another session replays for this one, too, it looks so often how far that is."""
SEEK_S = 1.0
"""Only a replay to a moment of the past that takes longer shows what is on the way."""
EVENTS_AT_ONCE = 1_000
"""Single steps until other sessions have their turn."""
START_S = 1.0
"""A run that begins later than at 0 counts as so much playing: its first snapshot is taken soon."""
MOST_WAITING = 200
"""Requests that wait for the end of a replay."""
FRAME_SHARE = 4.0
"""Frames may take a quarter of the time; on a big network they come less often."""


class Session(Actor):
    """One run and its viewers. Make and `start` it inside a running event loop."""

    def __init__(
        self,
        id: str,
        token: str,
        run: Run,
        settings: Settings,
        start: Start,
        load: Load | None = None,
        clock: Callable[[], float] = time.monotonic,
        prepared: Prepared | None = None,
        replay_key: str | None = None,
    ) -> None:
        super().__init__(f"session {id}")
        self.id, self.token, self.settings = id, token, settings
        self.clock = clock
        self.note, self.expected, self.moment = start.note, start.expected_digest, start.moment
        events = len(run.scenario.events)
        self.first_command = events if start.first_command is None else start.first_command
        self.playback = Playback(
            self.clock(),
            run.now,
            end_s=settings.max_virtual_s,
            pause_s=settings.pause_s,
            speed=start.speed,
            goal=start.goal,
            play=start.play,
        )
        self.run = self.present = run
        self.branches = Branches(Branch(run.scenario, run.now, self.first_command, curves=start.curves))
        stored_branches.restore(self.branches, start.branches)
        self.broadcast = Broadcast(run, self.playback, self.branches, self.first_command, self.expected)
        self.hall = Hall(self.broadcast, start.led)
        self.snapshots = Snapshots(
            int(settings.snapshots_mb * 1e6), self.first_command, run, settings.undo_nodes
        )
        if run.now > 0.0:
            self.snapshots.played(START_S)
        self.changed = True  # since it was last written to disk
        self.saving: Saving | None = None  # None: it is not kept on disk
        self.saved_progress: Progress | None = None
        self.set_back: float | None = None  # where it was found after the server had been killed
        self._document = (run.scenario, as_document(run.scenario))
        self.load = load or Load()
        self._slices = Slices(settings.slice_s, self.load)
        self._next_frame = 0.0
        self.latest_seek: messages.Seek | None = None
        self.comparison = Comparison(self)
        self.prepared = prepared or Prepared(settings.data / "prepared", 0)
        self._replay_key = replay_key  # of the replay that others may do, too; None: it is over
        self._arrived: Callable[[], None] | None = None  # called once a replay has arrived
        self._waiting: deque[Action] = deque()  # what was asked for during a replay

    @property
    def viewers(self) -> list[Viewer]:
        return self.broadcast.viewers

    @property
    def document(self) -> dict[str, Any]:
        """The document so far; a big one takes a while to write out, so that is done once."""
        if self._document[0] is not self.present.scenario:
            self._document = (self.present.scenario, as_document(self.present.scenario))
        return self._document[1]

    # --- the task

    async def work(self) -> None:
        """Handle messages and play a slice, by turns."""
        try:
            await self._follow_replay()
            await self._start_compiled()
            self.note = " ".join(filter(None, (self.note, await self.comparison.open()))) or None
            while True:
                await self.handle_inbox()
                busy = not self.comparison.is_behind() and await self._play_on()
                busy = self.comparison.follow() or busy
                self._slices.busy(busy)
                self._go_on_with_waiting()
                playing = self.playback.state is State.PLAYING
                if (busy or playing) and self.clock() >= self._next_frame:
                    self.emit()
                    await asyncio.sleep(0)  # a snapshot may take as long again
                if not (self.looks_back and self.playback.replaying):  # first show the moment asked for
                    self.snapshots.take(self.run)
                if busy:
                    await asyncio.sleep(0)
                else:
                    await self.rest(min(self._next_frame - self.clock(), MAX_LAG_S / 2) if playing else None)
        except MemoryError:
            for viewer in self.viewers:
                viewer.dismiss("this run needs more memory than a session may have", messages.Close.MISTAKE)
            raise
        except Exception as error:  # ours: this session ends, the server goes on
            number = secrets.token_hex(4)
            log.error("error %s in %s", number, self.name, exc_info=error)
            text = str(plugin_mistake(error) or f"the server made a mistake; its log calls it {number}")
            for viewer in (*self.viewers, *self.comparison.viewers):
                viewer.dismiss(text, messages.Close.MISTAKE)
        finally:
            self._slices.busy(False)

    async def stop(self, message: str, code: int) -> None:
        """End the work and say bye to everybody; the run stays as it is."""
        for viewer in (*self.viewers, *self.comparison.viewers):
            viewer.dismiss(message, code)
        self.task.cancel()
        await asyncio.wait([self.task])

    # --- requests about the moment that a replay leads to

    def must_wait(self, *, seeks: bool = False) -> bool:
        """Whether such a request has to wait, for the replay or for requests before it.

        `seeks`: it asks for another moment of the past, which may replace one that is on its way.
        """
        return bool(self._waiting) or (self.playback.replaying and not (seeks and self.looks_back))

    def wait(self, action: Action) -> bool:
        """Do this once the replay is over. False: too much is waiting already."""
        if len(self._waiting) < MOST_WAITING:
            self._waiting.append(action)
            return True
        return False

    def post_about_moment(self, action: Action) -> None:
        """Have the task do something with the moment that is shown, or that a replay leads to."""

        def act() -> Awaitable[None] | None:
            if not self.must_wait():
                return action()
            self.wait(act)
            return None

        self.post(act)

    def _go_on_with_waiting(self) -> None:
        """Handle what waited for a replay that is over, before anything that was asked for later."""
        if self._waiting and not self.playback.replaying:
            waiting, self._waiting = self._waiting, deque()
            self.post_first(waiting)

    # --- time

    async def _follow_replay(self) -> None:
        """Let another session replay for this one, too, as long as it does."""
        while (key := self._replay_key) is not None:
            if (found := self.prepared.shared(key)) is not None:
                run, self.branches.current.curves = await self.load.build(found.resume)
                self.run = self.present = run
                self.broadcast.replace_run(run)
                self._replay_key = None
            elif self.prepared.may_replay(key, self.id):
                break
            else:
                await self.handle_inbox()
                await self.rest(FOLLOW_S)

    def _finish_shared_replay(self) -> None:
        """Leave the moment to others that open the same link."""
        key, self._replay_key = self._replay_key, None
        if key is not None:
            self._keep_moment(key)

    def _keep_moment(self, key: str) -> None:
        if self.prepared.most_bytes and (snapshot := self.snapshots.add(self.run)) is not None:
            curves = self.branches.current.curves.until(self.run.now)
            self.prepared.keep(key, PreparedRun(snapshot.data, curves))

    async def _start_compiled(self) -> None:
        """Replay a long way on the compiled engine."""
        goal, scenario = self.playback.goal, self.present.scenario
        if goal is not None:
            run = await self.load.build(lambda: self.snapshots.compiled(scenario, self.present.now, goal))
            if run is not None:
                self.run = self.present = run
                self.broadcast.replace_run(run)

    async def _play_on(self) -> bool:
        """Play a slice; True if there is more to do at once."""
        goal = self.playback.goal if self.playback.replaying else None
        if is_fast_forwarding(self.run) and (goal is None or self.run.now >= goal - LAST_S):
            await self.load.build(self.run.leave_compiled)
            self._slices.restart()
            self.broadcast.trace()
        return self._play()

    def _play(self) -> bool:
        """Play a slice towards where the run should be now; True if there is more to do at once."""
        target = self.playback.target(self.clock(), self.run.now)
        if target is None:
            return False
        if self._replay_key is not None:
            self.prepared.may_replay(self._replay_key, self.id)
        try:
            done = self._advance(target)
        except ScenarioError as error:
            self._block(error)
            return False
        breakpoint = self.playback.breakpoint
        if breakpoint is not None and breakpoint.happened(self.run):
            self.playback.fire(Trigger.PAUSE)
            self.playback.breakpoint = breakpoint  # viewers learn what has happened
            self.emit(at_once=True)
            return False
        if not done:
            return True
        before = self.playback.state
        replayed = self.playback.replaying
        self.playback.reached(self.run.now)
        if replayed:
            self.broadcast.take_in()
            self._finish_shared_replay()
            self._resync()
        elif self.looks_back and self.run.now >= self.present.now:
            self.look_up()
        elif self.playback.state is not before:
            self.emit(at_once=True)
        self.changed |= self.playback.state is not before
        return False

    def _block(self, error: ScenarioError) -> None:
        """Pause before a command of the document that cannot take effect, as when the network grows too large."""
        replayed = self.playback.replaying
        self._replay_key = None
        self.playback.fire(Trigger.BLOCK)
        self.changed = True
        if replayed:
            self.broadcast.emit(self.clock())
            self._resync()
        else:
            self.emit(at_once=True)
        self.broadcast.send(messages.ErrorMessage(ref=None, **error.as_dict()))

    def _advance(self, until: float) -> bool:
        """Play a slice; True when the run is there. Compares the digest where one is expected on the way."""
        expected = self.expected
        if expected is not None and not expected.is_due(self.run, until, self.first_command):
            expected = None
        stop = until if expected is None else expected.t
        if is_fast_forwarding(self.run):
            stop = min(stop, until - LAST_S)
        if self.playback.breakpoint is not None:
            stop = min(stop, max(self.run.now, self.playback.breakpoint.next_look(self.run.now)))
        before, start, cpu = self.run.events, time.perf_counter(), cpu_time()
        done = self.run.advance(stop, self._slices.budget)
        self._slices.learn(self.run.events - before, time.perf_counter() - start)
        self.snapshots.played(cpu_time() - cpu)
        if done and expected is not None and stop == expected.t:
            expected.verified = self.run.digest == expected.digest
            self.changed = True
            self._send_state()
        return done and stop >= until

    # --- what viewers see

    def emit(self, at_once: bool = False) -> None:
        """A frame to everybody. `at_once`: something was done, so that everything else is sent, too."""
        now = self.clock()
        if self.playback.state is State.PLAYING:
            self.playback.pace.mark(now, self.run.now)
        self.broadcast.emit(now, at_once)
        self.comparison.emit(now, at_once)
        took = self.clock() - now
        pause = REPLAY_FRAME_S if self.playback.replaying else self.settings.frame_s
        # On time with the last frame, so that the pace is even, but never right behind it.
        self._next_frame = max(self._next_frame + pause, now + max(0.6 * pause, FRAME_SHARE * took))

    def _send_state(self) -> None:
        """How the run stands, to everybody."""
        self.broadcast.send(self.broadcast.run_state(), "run")
        self.comparison.send_state()

    def _resync(self) -> None:
        """Everything to everybody, after a jump in time."""
        self.broadcast.resync(self.clock(), history=not self.looks_back)
        if self._arrived is not None:
            self._arrived()
            self._arrived = None

    def join(self, viewer: Viewer) -> None:
        """Welcome a viewer, who has entered before; to be posted."""
        self.broadcast.join(
            viewer,
            session=self.id,
            scenario=self.document,
            note=self.note,
            moment=self.moment,
            set_back=self.set_back,
            compared=self.comparison.infos(),
        )
        self.hall.join(viewer)
        self._send_state()

    def notice(self) -> None:
        """Somebody asks for the run, though not as a viewer: a replay that waits goes on for a while."""
        self.playback.left_at = self.clock()

    def leave(self, viewer: Viewer) -> None:
        """A viewer is gone; to be posted."""
        self.playback.leave(self.clock())
        if viewer in self.viewers:
            self.broadcast.leave(viewer)
            self._send_state()

    # --- what the owner asks for: each raises ScenarioError when it is not possible, and then changes nothing

    def play(self) -> None:
        """Let virtual time pass."""
        self._change(Trigger.PLAY)

    def play_until(self, until: messages.Until) -> None:
        """Let virtual time pass until this happens."""
        breakpoint = Breakpoint(self.run, until)
        self.playback.fire(Trigger.PLAY)
        self.playback.breakpoint = breakpoint
        self.emit(at_once=True)

    def pause(self) -> None:
        """Hold virtual time."""
        self._change(Trigger.PAUSE)

    def _change(self, trigger: Trigger) -> None:
        before = self.playback.state
        self.playback.fire(trigger)
        if self.playback.state is not before:
            self.emit(at_once=True)

    def set_speed(self, speed: float) -> None:
        """Virtual seconds a second, from now on."""
        self.playback.set_speed(speed)
        self._send_state()

    async def step(self, what: str, back: bool) -> None:
        """Play one engine event, or begin to play one round or second, and pause; or go back by as much."""
        seconds = {"event": 0.0, "round": self.run.round_s, "second": 1.0}[what]
        if back and what == "event":
            await self._step_back()
            return
        if back:
            await self.seek(max(0.0, self.run.now - seconds))
            return
        self.playback.fire(Trigger.STEP, goal=self.run.now + seconds)
        if what == "event":
            self.run.step_event()
            self.playback.reached(self.run.now)
        self.changed = True
        if self.looks_back and self.run.now >= self.present.now:
            self.look_up()
        else:
            self.emit(at_once=True)

    def finish_moment(self) -> Run:
        """The run, after what is left of this very moment: a single step stops within it, a replay does not."""
        self.run.advance(self.run.now)
        self.emit(at_once=True)
        return self.run

    def share(self) -> Run:
        """The run for a link to this moment. Those who open it need no replay."""
        run = self.finish_moment()
        self._keep_moment(key_of(run.scenario, run.now))
        return run

    async def command(self, event: dict[str, Any]) -> int:
        """Let a command take effect now; its index in the document. At a moment of the past, the run forks there."""
        self.playback.check(Trigger.COMMAND)
        if self.looks_back:
            run = await self._fork_of_run()
            then = run.scenario
            index = run.command(event)  # first, for it may be refused
            self._go_on(run, lambda: self.branches.fork(then, run.now))
            await self._save()
            return index
        self._play()  # up to this moment
        await asyncio.sleep(0)  # on a large network each of these takes a while
        index = self.run.command(event)
        self.changed |= bool(self.branches.undone)
        self.branches.undone.clear()
        await asyncio.sleep(0)
        self.emit(at_once=True)
        if self.branches.others:
            self.broadcast.send_branches()
        if self.saving is not None:
            await self.saving.command(self, index)
        return index

    # --- the past

    @property
    def looks_back(self) -> bool:
        """Whether a moment of the past is shown."""
        return self.run is not self.present

    async def seek(self, t: float | None) -> None:
        """Show another moment; None, or a time that is yet to come: the present."""
        if t is None or t >= self.present.now:
            self.look_up()
            self._send_state()  # an answer, also if the present was shown already
            return
        self.playback.look_back(t, self.present.now)
        nearest = self.snapshots.nearest(self.present.scenario, t)
        since = 0.0 if nearest is None else nearest.t
        if not self.looks_back or not since <= self.run.now <= t:
            self.run = await self.load.build(lambda: self.snapshots.run_towards(self.present.scenario, t))
            self.broadcast.show_run(self.run)
        self._next_frame = self.clock() + SEEK_S

    async def _step_back(self) -> None:
        """Show the run before its latest engine event, which may be within a moment."""
        t, events = self.run.now, self.run.simulation.sim.events_before
        if events < 0:
            return
        self.playback.look_back(t, self.present.now)
        self.run = await self.load.build(lambda: self.snapshots.run_before(self.present.scenario, t, events))
        self.broadcast.show_run(self.run)
        while self.run.events < events:
            pause_at = min(events, self.run.events + EVENTS_AT_ONCE)
            while self.run.events < pause_at:
                self.run.step_event()
            await asyncio.sleep(0)
        self.playback.reached(t)
        self._resync()

    def look_up(self) -> None:
        """Show the present, which goes on as it did."""
        if self.looks_back:
            self.run = self.present
            self.broadcast.show_run(self.run)
            self.playback.look_up(self.run.now)
            self._resync()

    # --- other branches: each of these returns from where on the document is another one

    async def fork(self) -> int:
        """Go on from the moment shown, without the commands that were given after it."""
        self.playback.check(Trigger.SWITCH)
        if not self.looks_back:
            raise ScenarioError("fork", self.run.now, "a moment of the past", "the present is shown")
        run = await self._fork_of_run()
        common = self._go_on(run, lambda: self.branches.fork(run.scenario, run.now))
        await self._save()
        return common

    async def _fork_of_run(self) -> Run:
        """What is shown, as a run of the document as it was then."""
        self.run.advance(self.run.now)  # the rest of this moment
        scenario = self.run.scenario
        events = scenario.events[: commands_given(self.run, self.first_command)]
        then, saved = scenario.model_copy(update={"events": events}), self.run.kept()
        return await self.load.build(lambda: Run(then, trace="none", saved=saved))

    async def undo(self, done: Callable[[int], None]) -> None:
        """Go back to the moment before the latest command, or to where the run was before a fork."""
        branch = self.current_branch().without_latest()
        await self._go_to(branch, lambda: self.branches.undo(branch), done)

    async def redo(self, done: Callable[[int], None]) -> None:
        """Go back to where the latest undo was asked for."""
        await self._go_to(self.branches.redoable(), self.branches.redo, done)

    async def switch(self, branch: int, done: Callable[[int], None]) -> None:
        """Go on with a branch."""
        to = self.branches.find(branch)
        await self._go_to(to, lambda: self.branches.switch(to), done)

    async def _go_to(self, branch: Branch, change: Callable[[], None], done: Callable[[int], None]) -> None:
        """Go on with another branch from where it ended; `done` is told when the run is there. Raises ScenarioError."""
        self.playback.check(Trigger.SWITCH)
        run = await self.load.build(lambda: self.snapshots.run_towards(branch.scenario, branch.t))
        self.look_up()
        self.playback.fire(Trigger.SWITCH, goal=branch.t)
        common = self._go_on(run, change)
        self._send_state()
        await self._save()
        self._arrived = lambda: done(common)
        self._next_frame = self.clock() + REPLAY_FRAME_S

    def _go_on(self, run: Run, change: Callable[[], None]) -> int:
        """Leave the current branch for the one that `change` makes current, which `run` plays."""
        before = self.current_branch()
        self.snapshots.add(self.present)
        change()
        common = before.common(self.branches.current)
        run.scenario = self.comparison.note_in(run.scenario)
        self.run = self.present = run
        self.changed = True
        self.broadcast.replace_run(run)
        self.broadcast.send_document(common)
        if not self.playback.replaying:
            self.playback.look_up(run.now)
            self._resync()
        return common

    def current_branch(self) -> Branch:
        """The current branch, up to date."""
        branch, run = self.branches.current, self.present
        branch.scenario, branch.t = run.scenario, run.now
        for latest in run.publications[-1:]:
            branch.expected, branch.reached = (
                len(latest.expected),
                len(latest.expected & latest.delivered.keys()),
            )
        return branch

    def rename(self, branch: int, name: str) -> None:
        """Name a branch, the current one or another."""
        self.branches.find(branch).name = name.strip()
        self.changed = True
        self.broadcast.send_branches()

    def delete(self, branch: int) -> None:
        """Forget a branch for good."""
        self.branches.delete(self.branches.find(branch))
        self.changed = True
        self.broadcast.send_branches()

    # --- on disk

    def set_saved(self, saved: bool) -> None:
        """Tell the viewers whether the session is on disk."""
        if saved != self.broadcast.saved:
            self.broadcast.saved = saved
            self.post(self._send_state)

    async def _save(self) -> None:
        """Write everything, before it is confirmed."""
        if self.saving is not None:
            await self.saving.everything(self)


keep_constants(__name__, "Settings.frame_s", FRAME_S=0.05)
