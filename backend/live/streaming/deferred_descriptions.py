"""Holds back the long descriptions that a viewer has missed, so that they never delay what is urgent.

Sending them last would not be enough. The network's buffers take hundreds of kilobytes at once, and the reply to a vote
that arrives a moment later would wait behind them. So the server only announces them with `deferred`, and sends one
description for each `more`. A client sends `more` when it has read all that came before, and after its repeated vote.
"""

import asyncio
from collections.abc import Callable, Hashable

from pydantic import BaseModel

from backend.live.wire.connection import Deferred

PATIENCE_S = 2.0
"""A client that has never sent `more` may not know that message, so it gets the next description after this time."""
LONGEST_WAIT_S = 30.0
"""Other clients get it after this time, because the rate limit may have refused their `more`."""


class DeferredQueue:
    """The descriptions that one viewer has yet to get, each as a function that sends it as it is by then.

    The function that was added last comes first, because the map shows the latest publication.
    """

    def __init__(self, send: Callable[[BaseModel], None]) -> None:
        self._send = send
        self.waiting: dict[Hashable, Callable[[], None]] = {}
        self._is_announced = self._has_asked = False
        self._timer: asyncio.TimerHandle | None = None

    def announce(self) -> None:
        """Tell the viewer that descriptions are waiting, unless it knows. Queue all urgent messages first."""
        if self.waiting and not self._is_announced:
            self._is_announced = True
            self._send(Deferred(left=len(self.waiting)))
            wait_s = LONGEST_WAIT_S if self._has_asked else PATIENCE_S
            self._timer = asyncio.get_running_loop().call_later(wait_s, self._send_next)

    def ask(self) -> None:
        """Answer the viewer's `more`."""
        self._has_asked = True
        if self._timer is not None:
            self._timer.cancel()
        self._send_next()

    def _send_next(self) -> None:
        """Send the next description, and always the new count, because the client waits for it."""
        self._is_announced = False
        if self.waiting:
            self.waiting.popitem()[1]()
        if self.waiting:
            self.announce()
        else:
            self._send(Deferred(left=0))
