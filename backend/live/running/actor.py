"""Defines the actor: an asyncio task that owns its data, and executes the actions that other tasks post.

The actions of the inbox run first, and in order. Less important senders each have a queue of their own, and take turns.
However much they post, they delay the inbox by one action, and leave half of the time to the actor's own work.
"""

import asyncio
import time
from collections import deque
from collections.abc import Awaitable, Callable, Hashable, Iterable
from typing import Any, TypeVar

T = TypeVar("T")
Action = Callable[[], Awaitable[None] | None]

TURNS_S = 0.02
"""The time after which the turns are interrupted for the actor's own work."""


class Stopped(Exception):
    """Raised by `Actor.call` when the actor's task was stopped or has failed before the action ran."""


class Actor:
    """A task with an inbox of actions. A subclass implements `work`, which alternates `handle_inbox` and `rest`."""

    def __init__(self, name: str) -> None:
        self.name = name
        self._inbox: deque[Action] = deque()
        self._turns: dict[Hashable, deque[Action]] = {}  # by sender, in the order of their turns
        self._turns_resume = 0.0  # on the monotonic clock
        self._posted = asyncio.Event()
        self._task: asyncio.Task[None] | None = None

    async def work(self) -> None:
        """Run the actor's main loop until the task is cancelled."""
        raise NotImplementedError

    def start(self) -> asyncio.Task[None]:
        """Run `work` in a new task, and return that task. A stopped actor can be started again."""
        self._task = asyncio.create_task(self.work(), name=self.name)
        return self._task

    @property
    def task(self) -> asyncio.Task[None]:
        """The task that runs `work`. It is done when the actor was stopped or has failed."""
        assert self._task is not None, f"{self.name} was not started"
        return self._task

    @property
    def failed(self) -> bool:
        """Whether the task has ended without being cancelled, which only an error causes."""
        return self._task is not None and self._task.done() and not self._task.cancelled()

    def post(self, action: Action) -> None:
        """Append an action to the inbox, for the actor's task to execute."""
        self._inbox.append(action)
        self._posted.set()

    def post_in_turn(self, sender: Hashable, action: Action) -> None:
        """Append an action to the queue of a less important sender."""
        self._turns.setdefault(sender, deque()).append(action)
        self._posted.set()

    def post_first(self, actions: Iterable[Action]) -> None:
        """Put these actions at the front of the inbox, keeping their order."""
        self._inbox.extendleft(reversed(list(actions)))
        self._posted.set()

    async def call(self, action: Callable[[], T], post: Callable[[Action], None] | None = None) -> T:
        """Execute an action in the actor's task, and return its result. `post` replaces `self.post` for queuing it.

        Raises what `action` raises, or Stopped.
        """
        future: asyncio.Future[T] = asyncio.get_running_loop().create_future()

        def act() -> None:
            """Execute the action and pass its outcome to the future, unless the caller has given up."""
            if not future.done():
                try:
                    future.set_result(action())
                except Exception as error:
                    future.set_exception(error)

        (post or self.post)(act)
        # Also wait for the actor's task, because the action will not run if that task ends first.
        waiting: set[asyncio.Future[Any]] = {future, self.task}
        try:
            await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
            if not future.done():
                raise Stopped
            return future.result()
        finally:
            future.cancel()  # so that `act` does nothing if the caller has stopped waiting

    async def handle_inbox(self) -> None:
        """Execute all actions of the inbox, and the turns for which there is time. Yield to other tasks after each."""
        turns_s = 0.0
        while True:
            start = time.monotonic()
            if self._inbox:
                await _execute(self._inbox.popleft())
            elif self._turns and turns_s < TURNS_S and start >= self._turns_resume:
                await _execute(self._next_in_turn())
                turns_s += time.monotonic() - start
            else:
                break
        if turns_s:
            self._turns_resume = time.monotonic() + turns_s

    def _next_in_turn(self) -> Action:
        """Remove and return the first sender's next action. That sender's further actions go to the end."""
        sender = next(iter(self._turns))
        actions = self._turns.pop(sender)
        if len(actions) > 1:
            self._turns[sender] = actions
        return actions.popleft()

    async def rest(self, seconds: float | None) -> None:
        """Wait until an action is posted, for at most `seconds` (None means no limit)."""
        self._turns_resume = 0.0  # the actor has no work of its own
        if not (self._inbox or self._turns):
            self._posted.clear()
            try:
                async with asyncio.timeout(seconds):
                    await self._posted.wait()
            except TimeoutError:
                pass


async def _execute(action: Action) -> None:
    """Execute an action, and then yield to other tasks."""
    if (pending := action()) is not None:
        await pending
    await asyncio.sleep(0)
