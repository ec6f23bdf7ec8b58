"""Queues the questions about sessions, so that no number of questions delays a session's owner or ends the session.

Theory of operation. A question either reads the run in the session's task, or is computed in a worker thread. Questions
wait in lanes, each of which serves one question at a time and lets the visitors take turns. The owner's computations have
a lane of their own, and the owner's reads do not wait here.

A computation needs no code for this queue, because every run calls the queue between two slices of simulation
(`engine.core.pause_points`). There, a watcher's computation pauses while the owner has a question, or while the watchers
have used up their share of the processor. A computation that nobody waits for any more ends there.

Watchers who ask the same question share one computation. Each of them waits for a turn, the first turn starts the
computation, and it continues until the last of them has left. The owner never waits for a watcher's turn, but takes
over such a computation if it has started: it then runs at the owner's priority for as long as the owner waits.

The queue refuses a question that cannot be answered within `Settings.answer_s`, without waiting for its thread. A late
question never ends a session process. Only a thread that never reaches the next slice counts as hanging.
"""

import asyncio
import secrets
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Hashable, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from math import inf
from typing import Any, TypeVar
from weakref import WeakValueDictionary

from backend.errors import Refusal
from backend.live.playback.clock import Load, cpu_time
from backend.system import awake
from engine.core.errors import ScenarioError
from engine.core.pause_points import CHECK, checking

T = TypeVar("T")

START, FINISH = 1 / 4, 5 / 6
"""The fractions of `Settings.answer_s` within which a question must get its turn, and must be answered."""
TOO_EXPENSIVE = 1 / 3
"""A late question that has held its lane for this fraction of `Settings.answer_s` would be late again."""
SHARE, MOST_SHARE = 0.5, 0.75
"""The share of a processor that the questions of all watchers may use while the owner needs the processor.

Visitors who wait for the same computation combine their shares, up to `MOST_SHARE`, however many they are.
"""
BURST_S = 2.0
"""An unused share is saved up for this long."""
CHECK_S = 0.02
"""The time between two checks of whether a computation may continue."""
KNOWN_S = 1.0
"""The time between two checks of whether another question has produced the answer."""
RETRY_S = 5


@dataclass(eq=False)
class Asker:
    """The sender of one request about a session, and the events that end the wait for its answer."""

    token: str = ""
    visitor: Hashable = None
    answer_s: float = inf
    is_owner: bool = False
    held_s: float = 0.0
    """How long the request's computation has held its lane, apart from pauses for the owner."""
    ends: dict[asyncio.Future[Any], Callable[[], Exception]] = field(default_factory=dict)
    """When one of these futures is done, the request gets the error that its function returns."""

    def check_token(self, token: str) -> None:
        """Treat the asker as the owner if it has sent this token of the session."""
        self.is_owner |= secrets.compare_digest(self.token.encode(), token.encode())

    def late(self) -> Exception:
        """Return the error for a question that was not answered in time."""
        if self.held_s < TOO_EXPENSIVE * self.answer_s:
            return busy()
        allowed = f"a question that can be answered in {FINISH * self.answer_s:.3g} s"
        return ScenarioError("question", "", allowed, "the replays for this question take too long")


ASKER: ContextVar[Asker | None] = ContextVar("asker", default=None)
"""Who sent the request that is being answered. None: the program itself asks, as the owner and without a time limit."""


def current_asker() -> Asker:
    """Return the sender of the request that is being answered."""
    return ASKER.get() or Asker(is_owner=True)


def busy() -> Refusal:
    """Return the refusal of a question that may be asked again."""
    message = "the session is busy with other requests"
    return Refusal(503, "session", "", "another attempt in a few seconds", message, RETRY_S)


class _Dropped(BaseException):
    """Ends a computation that nobody waits for. It is no Exception, which a replay would blame on the protocol."""


@dataclass
class _Computation:
    """The state that a worker thread shares with the event loop."""

    work: Callable[[], Any]
    is_for_owner: bool
    askers: list[Asker] = field(default_factory=list)
    """The senders who still wait for the result."""
    task: asyncio.Future[asyncio.Task[Any]] = field(default_factory=asyncio.Future)
    """The task that has got the first turn, and that returns the result."""
    is_started: bool = False
    is_dropped: bool = False
    charged_until: float = 0.0
    """The thread's CPU time at the latest check."""
    next_check: float = 0.0

    def is_run_by(self, task: asyncio.Task[Any]) -> bool:
        """Whether this task has got the first turn."""
        return self.task.done() and not self.task.cancelled() and self.task.result() is task

    def share(self) -> float:
        """Return the share of a processor that the askers have together. Several requests of one visitor count once."""
        visitors = {asker.visitor for asker in self.askers.copy()}
        return min(MOST_SHARE, SHARE * max(1, len(visitors)))


class QuestionQueue:
    """The queue of one process. `is_running` says whether a session is simulating, and is called in any thread."""

    def __init__(self, load: Load, is_running: Callable[[], bool] = lambda: False) -> None:
        self._load, self._is_running = load, is_running
        self.hangs = False  # a worker thread cannot be stopped
        self._locks: WeakValueDictionary[Hashable, asyncio.Lock] = WeakValueDictionary()
        self._tasks: set[asyncio.Task[Any]] = set()
        self._shared: dict[Hashable, _Computation] = {}
        self._of_owner = 0  # the owner's computations, including those that wait
        self._earned_at = -inf  # when the watchers will have earned the CPU time that they have used

    async def compute(
        self, work: Callable[[], T], known: Callable[[], T | None] = lambda: None, key: Hashable = None
    ) -> T:
        """Return the result of `work` from a worker thread, or that of `known` as soon as it is not None.

        Watchers who wait with the same `key` at the same time get one result, from the latest `work` before its start.
        Raises what `work` raises, or Refusal or ScenarioError if the question is given up.
        """
        if (answer := known()) is not None:
            return answer
        asker = current_asker()
        takes_over = asker.is_owner and key in self._shared and self._shared[key].task.done()
        key = object() if key is None or (asker.is_owner and not takes_over) else key
        computation = self._shared.setdefault(key, _Computation(work, asker.is_owner))
        if not computation.task.done():
            computation.work = work
        computation.askers.append(asker)
        try:
            wait = self._take_over if takes_over else self._join
            result: T = await self._while_wanted(asker, wait(asker, computation), known)
            return result
        finally:
            computation.askers.remove(asker)
            if not computation.askers:
                del self._shared[key]
                # This also keeps a turn that comes at this very moment from starting the computation.
                if not computation.task.cancel():
                    computation.task.result().cancel()

    async def read(self, lane: Hashable, ask: Callable[[], Awaitable[T]]) -> T:
        """Return the result of `ask`, which occupies the event loop. The owner waits for at most one watcher."""
        asker = current_asker()

        async def in_turn() -> T:
            async with self._turn(asker, lane):
                await asyncio.sleep(self._debt_s())
                return await ask()

        return await (ask() if asker.is_owner else self._while_wanted(asker, in_turn()))

    def charged(self, action: Callable[..., T]) -> Callable[..., T]:
        """Wrap an action that another task will call for the current asker, so that its CPU time is counted."""
        asker = current_asker()

        def call(*arguments: Any) -> T:
            start = cpu_time()
            try:
                return action(*arguments)
            finally:
                self._charge(asker.is_owner, cpu_time() - start)

        return call

    @contextmanager
    def watchdog(self, seconds: float) -> Iterator[None]:
        """Set `hangs` if the block lasts longer. It is for work that questions wait for, and that cannot be dropped."""

        async def expire() -> None:
            await awake.sleep(seconds)
            self.hangs = True

        timer = self._spawn(expire())
        try:
            yield
        finally:
            timer.cancel()

    async def _while_wanted(
        self, asker: Asker, answering: Coroutine[Any, Any, T], known: Callable[[], T | None] = lambda: None
    ) -> T:
        """Return the result of `answering`. Cancel it, without waiting for it, when one of the asker's `ends` occurs."""
        task = self._spawn(answering)
        try:
            while True:
                await asyncio.wait([task, *asker.ends], timeout=KNOWN_S, return_when=asyncio.FIRST_COMPLETED)
                if task.done():
                    return task.result()
                if (answer := known()) is not None:
                    return answer
                for end, error in asker.ends.items():
                    if end.done():
                        raise error()
        finally:
            task.cancel()

    def _spawn(self, work: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        """Start a task whose result may never be asked for."""

        def forget(task: asyncio.Task[T]) -> None:
            self._tasks.discard(task)
            if not task.cancelled():
                task.exception()  # otherwise asyncio would log it

        self._tasks.add(task := asyncio.create_task(work))
        task.add_done_callback(forget)
        return task

    @asynccontextmanager
    async def _turn(self, asker: Asker, lane: Hashable) -> AsyncIterator[None]:
        """Wait for the lane, and hold it. Only one question of each visitor waits for it at a time. Raises Refusal."""
        async with AsyncExitStack() as held:
            try:
                async with awake.timeout(START * asker.answer_s):
                    for key in ((lane, asker.visitor), (lane,)):
                        await held.enter_async_context(self._locks.setdefault(key, asyncio.Lock()))
            except TimeoutError:
                raise busy() from None
            yield

    @asynccontextmanager
    async def _turn_to_compute(self, asker: Asker) -> AsyncIterator[None]:
        """Hold the lane of the owner's or the watchers' computations. Watchers pause as soon as the owner waits for it."""
        self._of_owner += asker.is_owner
        try:
            async with self._turn(asker, asker.is_owner):
                yield
        finally:
            self._of_owner -= asker.is_owner

    async def _take_over(self, owner: Asker, computation: _Computation) -> Any:
        """Return the result of the watchers' running computation, which uses the owner's turn while the owner waits."""
        async with self._turn_to_compute(owner):
            computation.is_for_owner = True
            try:
                return await self._join(owner, computation)
            finally:
                computation.is_for_owner = False

    async def _join(self, asker: Asker, computation: _Computation) -> Any:
        """Return the result of a computation, which starts at this asker's turn unless another asker's turn is earlier."""
        if not computation.task.done():
            turn = self._spawn(self._compute(asker, computation))
            try:
                await asyncio.wait([turn, computation.task], return_when=asyncio.FIRST_COMPLETED)
            finally:
                if not computation.is_run_by(turn):
                    turn.cancel()
            if not computation.task.done():
                return turn.result()  # raises the refusal of a turn that has not come in time
        task = computation.task.result()
        await asyncio.wait([task])  # unlike `await task`, this does not cancel the task when one asker leaves
        return task.result()

    async def _compute(self, asker: Asker, computation: _Computation) -> Any:
        """Work in a worker thread when it is the asker's turn. If cancelled, hold the lane until the thread ends."""
        # A paused computation of a watcher must not hold one of the threads with which the owner seeks.
        in_thread = self._load.build if asker.is_owner else asyncio.to_thread
        async with self._turn_to_compute(asker):
            if computation.task.done():
                return None
            task = asyncio.current_task()
            assert task is not None
            computation.task.set_result(task)
            thread = self._spawn(in_thread(lambda: self._work(computation)))
            try:
                await self._hold(computation, thread, asker.answer_s)
            except asyncio.CancelledError:
                await self._drop(computation, thread, asker.answer_s)
                raise
            return thread.result()

    async def _hold(self, computation: _Computation, thread: asyncio.Task[Any], answer_s: float) -> None:
        """Wait for the thread, and count `Asker.held_s` in ticks, so that a suspension of the process is left out."""
        tick_s = min(awake.TICK_S, answer_s / 20)
        while not thread.done():
            await asyncio.wait([thread], timeout=tick_s)
            if computation.is_started and (computation.is_for_owner or not self._of_owner):
                for asker in computation.askers:
                    asker.held_s += tick_s

    async def _drop(self, computation: _Computation, thread: asyncio.Task[Any], answer_s: float) -> None:
        """End a computation at its next check, and set `hangs` if it does not get there."""
        computation.is_dropped = True
        if not computation.is_started:
            thread.cancel()
        patience = self._spawn(awake.sleep(answer_s))
        await asyncio.wait([thread, patience], return_when=asyncio.FIRST_COMPLETED)
        patience.cancel()
        self.hangs |= not thread.done()

    # --- in worker threads

    def _work(self, computation: _Computation) -> Any:
        """Do the work, whose runs check regularly whether they may continue."""
        computation.is_started, computation.charged_until = True, cpu_time()
        outer_check = CHECK.get() or (lambda: None)

        def check() -> None:
            outer_check()
            self._check(computation)

        check()
        with checking(check):
            return computation.work()

    def _check(self, computation: _Computation) -> None:
        """Block while the computation must give way. Raises _Dropped."""
        if time.monotonic() >= computation.next_check:
            before, computation.charged_until = computation.charged_until, cpu_time()
            self._charge(computation.is_for_owner, computation.charged_until - before, computation.share())
            while not (computation.is_for_owner or computation.is_dropped) and (
                self._of_owner or self._debt_s()
            ):
                time.sleep(CHECK_S)
            computation.next_check = time.monotonic() + CHECK_S
        if computation.is_dropped:
            raise _Dropped

    def _charge(self, is_for_owner: bool, cpu_s: float, share: float = SHARE) -> None:
        """Count a watcher's CPU time against the watchers' share if the owner needs the processor."""
        if not is_for_owner and (self._of_owner or self._is_running()):
            self._earned_at = max(self._earned_at, time.monotonic() - BURST_S) + cpu_s / share

    def _debt_s(self) -> float:
        """Return how long the watchers must wait until they are within their share again."""
        return max(0.0, self._earned_at - time.monotonic())
