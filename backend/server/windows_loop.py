"""Provides an asyncio event loop for Windows that tolerates clients that disconnect at any moment.

asyncio closes the listening socket when one `accept` fails, which happens if the client has already disconnected. Nobody
could connect after that. asyncio also logs a traceback for a connection that was reset. Its selector loop is no
alternative, because it handles at most 512 sockets.
"""

import asyncio
import socket
import sys
from typing import Any

assert sys.platform == "win32"

GONE = frozenset({59, 64, 121, 1236, 10053, 10054, 10057})
"""Windows' error codes for a connection that its other end has reset or left."""
RETRY_S = 1.0
"""The delay after `accept` has failed for another reason, such as too many connections. asyncio logs that itself."""


def new_loop() -> asyncio.AbstractEventLoop:
    """Return a new event loop for the server."""
    loop = asyncio.ProactorEventLoop(_Proactor())
    loop.set_exception_handler(_log_unless_gone)
    return loop


class _Proactor(asyncio.IocpProactor):
    """A proactor that retries a failed `accept` until the listening socket is closed."""

    def accept(self, listener: socket.socket) -> asyncio.Future[Any]:
        return asyncio.ensure_future(self._accept_next(listener))

    async def _accept_next(self, listener: socket.socket) -> Any:
        """Return the next connection. Retry at once if a client has disconnected, and after a pause for any other error."""
        while True:
            try:
                return await super().accept(listener)
            except OSError as error:
                # The descriptor is -1 once the listening socket has been closed.
                if listener.fileno() == -1:
                    raise
                if not _is_gone(error):
                    await asyncio.sleep(RETRY_S)


def _log_unless_gone(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """Log an exception of the event loop, unless it only says that a client has disconnected."""
    if not _is_gone(context.get("exception")):
        loop.default_exception_handler(context)


def _is_gone(error: object) -> bool:
    """Return whether the error means that the client has reset or left the connection."""
    return isinstance(error, OSError) and error.winerror in GONE
