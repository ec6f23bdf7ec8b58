"""Answers the viewers' `preview` requests beside the session's task, so that the run stays smooth.

Theory of operation. Each viewer has at most one waiting request, which a later request replaces. One task serves the
owner and another task serves the watchers in turn, so the owner never waits for the audience. Only the snapshot is taken
in the session's task. The copies advance in short slices, which needs no threads, and a replaced request is given up
between two slices. A request that merely repeats the question waits for its turn instead, or a slow preview would never
finish. The watchers' previews may use only a share of the CPU time. Viewers share the answers about one moment.
"""

import asyncio
import logging
from collections.abc import Callable, Iterator
from contextlib import redirect_stdout, suppress
from dataclasses import dataclass
from functools import cached_property, partial
from io import StringIO
from weakref import WeakKeyDictionary

from backend.live.playback.clock import cpu_time
from backend.live.previews.preview_answers import (
    Moment,
    Refused,
    Withheld,
    answer,
    check_copy,
    check_track,
    move_commands,
    moved,
)
from backend.live.questions.why import unnoticed
from backend.live.running.actor import Stopped
from backend.live.running.session import Session
from backend.live.streaming.viewer import Viewer
from backend.live.tracks.track import Track
from backend.live.wire.previews import Preview, Previewed, PreviewedMove
from engine.core.errors import PluginError, ScenarioError
from engine.run.interactive.preview import Document, Trial, failure, publish_commands
from engine.scenario.scenario import load_event

log = logging.getLogger("ringcast")

WATCHER_SHARE, AUDIENCE_SHARE = 0.05, 0.15
"""The shares of a processor that the previews of one watcher, and of all watchers of a session, may use on average."""
BURST_S = 10.0
"""An unused share is saved up for this long."""
REPLAY_POLL_S = 0.05
MOST_ANSWERS = 32
"""The number of answers that are kept for one moment."""


class _Replaced(Exception):
    """Raised to give up a request that nobody waits for any more."""


@dataclass(eq=False)
class _Request:
    """A viewer's request about a track, and the CPU time that it has used."""

    viewer: Viewer
    track: Track
    message: Preview
    cost_s: float = 0.0
    moved: PreviewedMove | None = None
    """The links after the move, which are sent even if there is no preview of a publication."""

    @cached_property
    def question(self) -> str:
        """What the request asks about its track. Requests with the same question differ only in their moment."""
        return self.message.model_dump_json(exclude={"ref", "holds"})

    def charge[T](self, work: Callable[[], T]) -> T:
        """Call `work` in any thread, and add its CPU time to the cost."""
        start = cpu_time()
        try:
            return work()
        finally:
            self.cost_s += cpu_time() - start


def _check_form(commands: list[Document]) -> None:
    """Raise Withheld, with the field and what it allows, if a command is invalid in any run."""
    for command in commands:
        if "channel" in command and "content" in command:
            allowed, problem = "either a channel or a content", "the request also has a channel"
            raise Refused(ScenarioError("content", command["content"], allowed, problem))
        try:
            load_event({**command, "t": 0.0})
        except ScenarioError as error:
            raise Refused.of(command, error) from None


class Previews:
    """The waiting `preview` requests of a session, and the latest snapshot of each track."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._waiting: dict[str, dict[Viewer, _Request]] = {"owner": {}, "watcher": {}}
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._moments: WeakKeyDictionary[Track, Moment] = WeakKeyDictionary()
        # The wall time at which a watcher, or this object for the whole audience, has earned the CPU time used so far.
        self._earned_at: WeakKeyDictionary[object, float] = WeakKeyDictionary()

    def request(self, track: Track, viewer: Viewer, message: Preview) -> None:
        """Replace the viewer's request, which keeps its place in the queue, and hold or release the run."""
        waiting, task = self._waiting[viewer.role], self._tasks.get(viewer.role)
        cancels = message.node is None and not message.fail and message.move is None
        may_hold = viewer.role == "owner" and not track.run.simulation.is_real
        self._session.playback.hold(viewer, message.holds and may_hold and not cancels)
        if cancels:
            waiting.pop(viewer, None)
            return
        waiting[viewer] = _Request(viewer, track, message)
        if task is None or task.done():
            self._tasks[viewer.role] = asyncio.create_task(self._serve(waiting), name="previews")

    async def _serve(self, waiting: dict[Viewer, _Request]) -> None:
        """Answer the waiting requests in turn, until none is left."""
        while waiting:
            request = next(iter(waiting.values()))
            viewer = request.viewer
            with suppress(_Replaced, Stopped):
                reply = await self._reply(request)
                reply = reply.model_copy(update={"ref": request.message.ref, "moved": request.moved})
                viewer.send(request.charge(reply.model_dump_json), "previewed")
            # A later request of the same viewer goes to the end of the queue.
            if (latest := waiting.pop(viewer, request)) is not request:
                waiting[viewer] = latest
            since = self._session.clock() - BURST_S
            for payer, share in self._shares(viewer):
                earned_at = max(self._earned_at.get(payer, since), since)
                self._earned_at[payer] = earned_at + request.cost_s / share

    def _shares(self, viewer: Viewer) -> list[tuple[object, float]]:
        """Return who pays for the viewer's previews, and with which share. The owner may keep the session busy anyway."""
        return [(viewer, WATCHER_SHARE), (self, AUDIENCE_SHARE)] if viewer.role == "watcher" else []

    async def _reply(self, request: _Request) -> Previewed:
        """Return the preview, or the reason why there is none. Raises _Replaced or Stopped."""
        try:
            if isinstance(prepared := await self._prepared(request), Previewed):
                return prepared
            moment, known, commands = prepared
            if (reply := moment.answers.get(known)) is None:
                try:
                    reply = await self._simulated(request, moment, commands)
                except Withheld as withheld:
                    reply = withheld.answer(moment.t)
                moment.answers[known] = reply
                if len(moment.answers) > MOST_ANSWERS:
                    del moment.answers[next(iter(moment.answers))]
            self._check(request)  # a question may have been asked meanwhile
        except Withheld as withheld:
            return withheld.answer(request.track.run.now)
        except _Replaced, Stopped, MemoryError:
            raise
        except Exception:  # the run itself is unharmed, and so are the other requests
            log.exception("error in a preview of %s", self._session.name)
            return Withheld("error", "the server's log has the details").answer(request.track.run.now)
        return reply

    def _is_replaced(self, request: _Request) -> bool:
        """Whether the viewer has cancelled the request, or has asked another question since."""
        latest = self._waiting[request.viewer.role].get(request.viewer)
        return latest is None or latest.question != request.question

    def _check(self, request: _Request) -> None:
        """Raise _Replaced if nobody waits for the answer, or Withheld if it would give away the answer to a question."""
        viewer = request.viewer
        if self._is_replaced(request) or viewer.gone or self._session.task.done():
            raise _Replaced
        if self._session.audience.awaits_answer(viewer):
            raise Withheld("question")

    async def _prepared(self, request: _Request) -> tuple[Moment, str, list[Document]] | Previewed:
        """Wait until the track shows the session's moment, and return the result of `_prepare`."""
        session = self._session
        # `Session.ask` would queue behind a replay, and so keep the owner's next seek from replacing that replay.
        while True:
            prepared = await session.call(
                lambda: request.charge(lambda: self._prepare(request)),
                lambda act: session.post(lambda: session.comparison.when_there(act)),
            )
            if prepared is not None:
                return prepared
            await asyncio.sleep(REPLAY_POLL_S)

    def _prepare(self, request: _Request) -> tuple[Moment, str, list[Document]] | Previewed | None:
        """Return the moment shown, the key of the answer, and the `publish` commands to try; None during a replay.

        A request without a publication gets its answer at once.
        Call this in the session's task. Raises _Replaced or Withheld.
        """
        track, message = request.track, request.message
        self._check(request)
        now = self._session.clock()
        if any(self._earned_at.get(payer, now) > now for payer, _ in self._shares(request.viewer)):
            raise Withheld("busy")
        if self._session.must_wait():
            return None
        check_track(track)
        if message.move is not None:
            request.moved = moved(track.run, message.move)
        if not message.publishes:
            return Previewed(ref=0, t=track.run.now, outcomes=[], by_chance=False, none=None)
        check_copy(track, request.viewer.role)
        key, moment = request.question, self._moments.get(track)
        if moment is not None and moment.key != Moment.key_of(track):
            moment = None
        if moment is not None and key in moment.answers:
            return moment, key, []
        if moment is None:
            with unnoticed():
                moment = self._moments[track] = Moment.of(track)
        topic = message.model_dump(include={"channel", "content"}, exclude_none=True)
        commands = publish_commands(track.run, message.node, topic, message.fail)
        if not commands:
            allowed = "a node that works after the failure, and has an application"
            raise Refused(ScenarioError("node", None, allowed, "no node could publish"))
        _check_form([*failure(message.fail), *commands])
        return moment, key, commands[:1] if moment.is_large else commands

    async def _simulated(self, request: _Request, moment: Moment, commands: list[Document]) -> Previewed:
        """Try each `publish` command on a copy of its own, and return the answer. Raises _Replaced or Withheld."""
        trials, resume = [], partial(Trial.resume, moment.scenario, moment.snapshot)
        changes = [*move_commands(request.message.move), *failure(request.message.fail)]
        try:
            with unnoticed():
                for command in commands:
                    trials.append(trial := await self._session.load.build(partial(request.charge, resume)))
                    given = [*changes, command]
                    slices = trial.simulate(given)
                    while self._advance(request, slices):
                        await asyncio.sleep(0)
                return request.charge(lambda: answer(moment.t, trials))
        except ScenarioError as error:
            if isinstance(error, PluginError) or error.path.partition(".")[0] != "event":
                raise Withheld("error", error.problem or str(error)) from None
            # The copy has appended the commands that it accepted to its scenario.
            accepted = len(trial.run.scenario.events) - len(moment.scenario.events)
            raise Refused.of(given[accepted], error) from None

    def _advance(self, request: _Request, slices: Iterator[None]) -> bool:
        """Simulate one slice, and return whether more slices follow. Raises _Replaced."""
        if self._is_replaced(request):
            raise _Replaced
        with redirect_stdout(StringIO()):  # a plug-in's rules may print
            return request.charge(lambda: next(slices, False) is None)
