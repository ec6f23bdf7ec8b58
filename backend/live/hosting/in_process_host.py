"""Hosts sessions in the server's own process."""

import asyncio
import secrets
import time
from collections.abc import Awaitable, Callable
from functools import partial
from typing import TypeVar

from backend.errors import Refusal
from backend.live.hosting import session_copies
from backend.live.hosting.session_builder import SessionBuilder
from backend.live.hosting.session_host import SessionHost, unknown
from backend.live.playback.clock import Load
from backend.live.questions.question_queue import busy, current_asker
from backend.live.questions.why import Answers
from backend.live.running.actor import Stopped
from backend.live.running.session import Session
from backend.live.timeline.session_start import Start
from backend.live.timeline.snapshot_cache import Prepared
from backend.live.tracks.track import Track
from backend.live.wire.connection import Close
from backend.settings import Settings
from backend.storage.store import Parked, Store
from backend.system import awake
from engine.core.errors import ScenarioError
from engine.scenario.scenario import Scenario

T = TypeVar("T")

SAVE_S = 5.0
"""Changes that need no confirmation, such as the name of a branch, are written at most this often."""
REPLAY_WAIT_S = 20.0
"""The longest time that a request waits for a replay."""
_REPLAY_POLL_S = 0.05


class Sessions(SessionHost[Session]):
    """The session host that runs all its sessions as tasks of this process."""

    def __init__(self, settings: Settings, store: Store, clock: Callable[[], float] = time.monotonic) -> None:
        super().__init__(settings, store, clock)
        self.out_of_memory = False  # a session needed too much
        self.load = Load()
        self.prepared = Prepared(settings.data / "prepared", int(settings.prepared_mb * 1e6))
        self.builder = SessionBuilder(settings, self.load, self.prepared, clock)
        self.answers = Answers(self.load, self._is_running)
        self._saved_at = clock()
        self._testbed: str | None = None  # the id of the testbed's session, if there is one

    def start(self, prune: bool = True) -> None:
        """Start the housekeeping task, and with `compile_ahead` also cache the introduction in the background."""
        super().start(prune)
        if self.settings.compile_ahead:  # so that the first visitor need not wait
            self._preparing = asyncio.create_task(self.builder.prepare_introduction())

    def viewers_by_session(self) -> dict[str, int]:
        return {id: len(session.viewers) for id, session in self.live.items()}

    def left_at(self, live: Session) -> float | None:
        """Return when the session was last watched or requested. Return None if it has a viewer or shows a testbed."""
        return None if live.playback.viewers or live.real_commands else live.playback.left_at

    def _is_running(self) -> bool:
        """Whether any session is simulating. Worker threads call this too."""
        return any(live.playback.playing or live.playback.replaying for live in self.live.copy().values())

    # --- from disk to memory

    async def create(
        self, scenario: Scenario, start: Start, example: str | None = None, *, copy: bool = False
    ) -> Session:
        """Create, save and start a new session. `example` names an example whose starting moment is cached.

        A `copy` uses only spare capacity: see `backend.live.hosting.session_copies`.
        Raises ScenarioError if the scenario cannot be simulated, and Refusal if the server is full or shows a testbed.
        """
        if self._testbed:  # a simulation would delay the testbed's events and measurements
            message = "this server shows a testbed, and starts no simulations"
            allowed = "a server that was started with `ringcast serve`"
            raise Refusal(
                403, "testbed", self._testbed, allowed, message
            )  # the web UI then opens this session
        id = (session_copies.PREFIX if copy else "") + secrets.token_hex(8)
        async with self.reserve_slot(copy):
            session = await self.builder.build(id, secrets.token_urlsafe(24), scenario, start, example)
            self.check_open()  # the writer thread may have ended meanwhile
            await self.saving.everything(session.record)
            return self._admit(session)

    async def restart(self, id: str, scenario: Scenario, start: Start, example: str | None = None) -> Session:
        """Replace the run of a session in memory, and disconnect its viewers.

        Raises ScenarioError or Refusal, and then keeps the present run.
        """
        async with self.lock_of(id):
            if (old := self.live.get(id)) is None or old.real_commands:
                raise unknown(id)
            session = self._admit(await self.builder.build(id, old.token, scenario, start, example))
            old.record.sound = False  # a late write of the old run must not replace the new run
            await old.stop("the session has started another run", Close.GOING_AWAY)
            await self.saving.everything(session.record)
            return session

    def add_testbed(self, session: Session) -> None:
        """Run a testbed's session until the server stops, and refuse new sessions. Only the command line calls this."""
        self._testbed = session.id
        self._admit(session).record.saving = None

    async def wake(self, id: str) -> Session:
        """Load a stored session into a free slot and start it. Raises Refusal if it is unknown or the server is full."""
        parked = await asyncio.to_thread(self.store.load, id)
        if parked is None:
            raise unknown(id)
        copy = session_copies.is_copy(id)
        async with self.reserve_slot(copy, returning=True):
            with self.answers.queue.watchdog(
                self.settings.answer_s * (session_copies.PATIENCE if copy else 1)
            ):
                return self._admit(await self.builder.revive(parked))

    async def look(self, id: str) -> Track | Parked:
        """Return the track with this id, or the stored session if it is on disk. Raises Refusal.

        Only the main track is stored, so the id of a compared track wakes the session.
        """
        if "." in id:
            return await self.on(id, lambda track: track)
        found: Session | Parked | None = self.live.get(id)
        if found is None:
            found = await asyncio.to_thread(self.store.load, id, False)
        if found is None:
            raise unknown(id)
        current_asker().check_token(found.token)
        # The response may be a large document, so the event loop must get a turn between two such requests.
        await self.answers.queue.read("look", lambda: asyncio.sleep(0))
        found = self.live.get(id, found)
        return found.main if isinstance(found, Session) else found

    async def on(self, id: str, action: Callable[[Track], T]) -> T:
        """Call `action` on the track with this id in the session's task, after any replay, and return the result.

        Wakes the session if necessary. Raises Refusal if the replay takes too long.
        """
        charged = self.answers.queue.charged(action)
        return await self._ask(id, lambda session: session.ask(id, charged))

    async def on_all(self, id: str, action: Callable[[list[Track]], T]) -> T:
        """Like `on`, but call `action` with all tracks of the session, once they show the same moment."""
        charged = self.answers.queue.charged(action)
        return await self._ask(
            id, lambda session: session.ask(id, lambda _: charged(session.tracks), together=True)
        )

    async def replayable(self, id: str) -> Session:
        """Wake a session for a request that needs a replay, and note if its owner asks. Raises Refusal for a testbed."""
        session = await self.visit(id)
        if session.real_commands:
            message = "this needs a replay, which a testbed of real processes cannot give"
            raise Refusal(404, "session", id, "the id of a simulated run", message)
        session.post(session.notice)
        asker = current_asker()
        asker.check_token(session.token)
        asker.ends[session.task] = partial(self._stopped, session)
        return session

    def _stopped(self, session: Session) -> Exception:
        """Return the error for a request whose session has stopped before the answer."""
        if self.live.get(session.id, session) is not session:
            return ScenarioError("session", session.id, "another request", "the session has another run now")
        message = "the session has just been saved to disk"
        return Refusal(503, "session", session.id, "another attempt in a moment", message, retry_s=1)

    async def _ask(self, id: str, ask: Callable[[Session], Awaitable[T]]) -> T:
        """Wake a session and return the result of `ask`. Raises Refusal for a testbed, a timeout or a stopped session."""
        session, asker = await self.replayable(id), current_asker()
        try:
            async with awake.timeout(min(REPLAY_WAIT_S, asker.answer_s / 2)):
                # Watchers wait here, because the session's own list of waiting requests must have room for the owner.
                while not asker.is_owner and session.must_wait() and not session.task.done():
                    await asyncio.sleep(_REPLAY_POLL_S)
                return await self.answers.queue.read(("run", id), lambda: ask(session))
        except TimeoutError:
            if not (asker.is_owner or session.must_wait()):
                raise busy() from None
            message = "the run is still being replayed"
            raise Refusal(
                503, "session", id, "another attempt in a few seconds", message, retry_s=2
            ) from None
        except Stopped:
            raise self._stopped(session) from None

    def _admit(self, session: Session) -> Session:
        """Put a session into `live` and start its task, which runs until the session is parked or fails."""
        self.check_open()

        def forget(task: asyncio.Task[None]) -> None:
            """Remove the session from `live` if its task has failed, and note whether it ran out of memory."""
            # `Session.work` handles every error except MemoryError, so an exception here means a lack of memory.
            if session.failed and task.exception() is not None:
                self.out_of_memory = True
            if session.failed and self.live.get(session.id) is session:
                del self.live[session.id]  # the next visit brings it back from its document

        self.hold(session.id, session)
        session.record.saving = self.saving
        session.start().add_done_callback(forget)
        return session

    # --- from memory to disk

    async def park_live(self, id: str, live: Session) -> None:
        """Stop a session and write it to disk with a snapshot. If the write fails, start the session again in memory."""
        await live.stop("the session was saved to disk; open it again to continue", Close.GOING_AWAY)
        if not await self.saving.park(live.record, snapshot=True):
            live.notice()  # better in memory than lost; the next try is a while off
            self._admit(live)

    async def end_live(self, live: Session, reason: str) -> None:
        """Stop a session without saving it, and disconnect its viewers with this reason."""
        await live.stop(reason, Close.ENDED)

    async def save_changes(self, now: float) -> None:
        """Store the virtual time of each session, and every SAVE_S seconds store the changed sessions completely."""
        await self.saving.progress([session.record for session in self.live.values()])
        if now - self._saved_at >= SAVE_S:
            self._saved_at = now
            for session in list(self.live.values()):
                if session.main.changed:
                    await self.saving.everything(session.record)

    async def park_all(self) -> None:
        """Park all sessions, small networks first. After `stop_s` seconds, write them without snapshots."""
        deadline = time.monotonic() + self.settings.stop_s
        # A session that shows a testbed of real processes cannot be restored, so it is ended instead.
        for id in [id for id, session in self.live.items() if session.real_commands]:
            await self.end_live(self.live.pop(id), "the operator has stopped the testbed")
        sessions = sorted(self.live.values(), key=lambda s: len(s.run.network.ids))
        self.live.clear()
        await asyncio.gather(*(session.stop(_farewell(session), Close.RESTARTING) for session in sessions))
        for session in sessions:
            await self.saving.park(session.record, snapshot=time.monotonic() < deadline)


def _farewell(session: Session) -> str:
    """Return what the viewers of a session are told when the server stops."""
    if session.main.broadcast.saved:
        return "the server is stopping; the session is saved, and returns when the server restarts"
    return "the server is stopping; the session could not be saved, so its latest changes may be lost"
