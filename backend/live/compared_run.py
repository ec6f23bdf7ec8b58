"""A run that is compared with that of a session: the same document under another protocol or radio.

Theory of operation. A compared run has neither a clock nor commands of its own. In each turn of the session's task it
follows the session's run: it takes the commands that were given there, plays up to the same time, and shows the same moment
of the past. After a jump in time or to another branch, a worker thread replays the document to where the session's run is.
The session's run waits meanwhile, so that both are at the same time whenever somebody looks.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from backend.live.adapted_document import AdaptedDocument
from backend.live.branches import Branch, Branches, common_events
from backend.live.broadcast import Broadcast
from backend.live.clock import Slices, cpu_time
from backend.live.snapshots import LAST_S, LONG_EVENTS, Snapshots, is_fast_forwarding
from backend.live.state_machine import State
from backend.live.viewer import Viewer
from engine.commands.registry import AnyCommand
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import Scenario, as_document

if TYPE_CHECKING:
    from backend.live.actor import Action
    from backend.live.session import Session


class ComparedRun:
    """Viewers watch it as they watch a session. Whoever wants to change something asks the session."""

    def __init__(self, id: str, session: Session, document: AdaptedDocument, run: Run) -> None:
        self.id, self.session, self.document = id, session, document
        self.playback = session.playback
        self.run = self.present = run
        self.problem = ""  # why it cannot go on
        branch = Branch(run.scenario, run.now, session.first_command)
        self.broadcast = Broadcast(run, session.playback, Branches(branch), session.first_command, None)
        size = int(session.settings.snapshots_mb * 1e6)
        self.snapshots = Snapshots(size, session.first_command, run, session.settings.undo_nodes)
        self._source = session.present.scenario  # the session's document, as far as it was taken over
        self._slices = Slices(session.settings.slice_s, session.load)
        self._replay: asyncio.Task[Run] | None = None

    # --- for viewers and requests, as a session has it

    @property
    def task(self) -> asyncio.Task[None]:
        """The session's task, which also plays this run."""
        return self.session.task

    def post(self, action: Action) -> None:
        """Have the session's task do something."""
        self.session.post(action)

    def join(self, viewer: Viewer) -> None:
        """Welcome a viewer, who has entered before; to be posted."""
        document = as_document(self.present.scenario)
        self.broadcast.join(
            viewer, session=self.id, scenario=document, note=None, moment=None, set_back=None, compared=[]
        )

    def leave(self, viewer: Viewer) -> None:
        """A viewer is gone; to be posted."""
        self.playback.leave(self.session.clock())
        if viewer in self.broadcast.viewers:
            self.broadcast.leave(viewer)

    def share(self) -> Run:
        """The run for a link to this moment."""
        return self.finish_moment()

    def finish_moment(self) -> Run:
        """The run. It is never within a moment."""
        return self.run

    # --- following the session's run

    @property
    def looks_back(self) -> bool:
        """Whether a moment of the past is shown."""
        return self.run is not self.present

    def is_behind(self) -> bool:
        """Whether the session's run has to wait for this one."""
        session = self.session
        if self.playback.replaying or self.problem:
            return False
        return (
            self._replay is not None
            or self._source is not session.present.scenario
            or self.present.now != session.present.now
            or self.looks_back != session.looks_back
            or self.run.now != session.run.now
        )

    def follow(self) -> bool:
        """Play a slice towards the session's moment; True if there is more to do at once."""
        if self._replay is not None or not self.is_behind():
            return False
        try:
            busy = self._follow_present() or self._follow_shown()
            if not self.is_behind() and self.playback.state is not State.PLAYING:
                self.broadcast.emit(self.session.clock(), at_once=True)
            return busy
        except ScenarioError as error:
            if self.document.without_cause(self._source, error):
                self._replay_present(self.present.now)
            else:
                self._stop(error)
            return False

    def _follow_present(self) -> bool:
        """Get where the session's run has got to; True if there is more to do."""
        present, now = self.session.present, self.present.now
        given, events = self._source.events, present.scenario.events
        common = common_events(given, events)
        if common < len(given) or present.now < now or any(event.t < now for event in events[common:]):
            parting = [rest[0].t for rest in (given[common:], events[common:]) if rest]
            self._replay_present(min([now, present.now, *parting]))
            return False
        if common < len(events):
            event = events[common]
            if self._advance(self.present, event.t):
                self._take(event)
                self._source = self._source.with_event(event)
                self.broadcast.emit(self.session.clock(), at_once=True)
            return True
        self._source = present.scenario
        if (
            self.present.engine == "interpreted"
            and (present.now - now) * self.present.events_per_s > LONG_EVENTS
        ):
            self._replay_present(now)
            return False
        return not self._advance(self.present, present.now)

    def _stop(self, error: ScenarioError) -> None:
        """Stay where it is for good, and let the session's run go on."""
        self.problem = error.problem or str(error)
        self.session.comparison.announce()

    def _take(self, event: AnyCommand) -> None:
        """Take a command of the session's run."""
        try:
            self.present.take(self.document.command(event))
        except ScenarioError as error:
            self.present.take(self.document.leave_out(event, error))

    def _follow_shown(self) -> bool:
        """Show the moment that the session shows; True if there is more to do."""
        t = self.session.run.now
        if self._replay is not None:
            return False
        if self.session.looks_back:
            nearest = self.snapshots.nearest(self.present.scenario, t)
            passed = nearest is not None and nearest.t > self.run.now
            if not self.looks_back or self.run.now > t or passed:
                self._replay_to(t, t, self._show_past)
                return False
            return not self._advance(self.run, t)
        if self.looks_back:
            self.run = self.present
            self.broadcast.show_run(self.run)
            self._resync(history=False)
        return False

    def _advance(self, run: Run, until: float) -> bool:
        """Play a slice; True when the run is there."""
        before, start, cpu = run.events, time.perf_counter(), cpu_time()
        done = run.advance(until, self._slices.budget)
        self._slices.learn(run.events - before, time.perf_counter() - start)
        self.snapshots.played(cpu_time() - cpu)
        self.snapshots.take(run)
        return done

    # --- replays

    def _replay_present(self, since: float) -> None:
        """Get where the session's run is, with a document that differs from the one before from `since` on."""
        source = self.session.present.scenario

        def show(run: Run) -> None:
            self._source, self.run, self.present = source, run, run
            branch = self.broadcast.branches.current
            branch.curves = branch.curves.until(since)
            branch.log = [line for line in branch.log if line.t <= since]
            for t, wrong in run.samples:
                if t > since:
                    branch.curves.add(t, wrong)
            self.broadcast.replace_run(run)
            self._resync(history=True)

        self._replay_to(since, self.session.present.now, show)

    def _show_past(self, run: Run) -> None:
        if self.session.looks_back:
            self.run = run
            self.broadcast.show_run(run)
            self._resync(history=False)

    def _resync(self, history: bool) -> None:
        self.broadcast.resync(self.session.clock(), history=history)

    def _replay_to(self, since: float, t: float, show: Callable[[Run], None]) -> None:
        """Replay the session's document to time t in a worker thread, then `show` the run.

        `since`: the run has all samples from this time on.
        """
        source = self.session.present.scenario

        def arrive(task: asyncio.Task[Run]) -> None:
            self._replay = None
            try:
                show(task.result())
            except ScenarioError as error:
                self._stop(error)

        def replay() -> Run:
            return self.document.playable(source, lambda scenario: self._replayed(scenario, since, t))

        self._replay = asyncio.create_task(self.session.load.build(replay))
        self._replay.add_done_callback(lambda task: self.post(lambda: arrive(task)))

    def _replayed(self, scenario: Scenario, since: float, t: float) -> Run:
        """The run of this document at time t; for worker threads. Raises ScenarioError."""

        def play() -> Run:
            run = self.snapshots.compiled(scenario, since, t) or self.snapshots.run_towards(scenario, since)
            if is_fast_forwarding(run):
                run.advance(max(0.0, t - LAST_S))
                run.leave_compiled()
            run.advance(t)
            return run

        if since > 0.0 or t < LAST_S:
            return play()
        return self.session.prepared.compared(scenario, t, play)
