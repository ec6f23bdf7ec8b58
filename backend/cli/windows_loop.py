"""asyncio's event loop for Windows, mended for a server whose visitors may vanish at any moment.

asyncio closes the listening socket when one `accept` fails, and it fails if a visitor has gone before it. Nobody could
connect any more. asyncio also logs a traceback for a connection that was reset. Its other loop has at most 512 sockets.
"""

import asyncio
import socket
import sys
from typing import Any

assert sys.platform == "win32"

GONE = frozenset({59, 64, 121, 1236, 10053, 10054, 10057})
"""Windows' error codes for a connection that its other end has reset or left."""
RETRY_S = 1.0
"""After `accept` has failed for another reason, such as too many connections. asyncio logs that itself."""


def new_loop() -> asyncio.AbstractEventLoop:
    """An event loop for the server."""
    loop = asyncio.ProactorEventLoop(_Proactor())
    loop.set_exception_handler(_log_unless_gone)
    return loop


class _Proactor(asyncio.IocpProactor):
    def accept(self, listener: socket.socket) -> asyncio.Future[Any]:
        return asyncio.ensure_future(self._accept_next(listener))

    async def _accept_next(self, listener: socket.socket) -> Any:
        while True:
            try:
                return await super().accept(listener)
            except OSError as error:
                if listener.fileno() == -1:
                    raise
                if not _is_gone(error):
                    await asyncio.sleep(RETRY_S)


def _log_unless_gone(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    if not _is_gone(context.get("exception")):
        loop.default_exception_handler(context)


def _is_gone(error: object) -> bool:
    return isinstance(error, OSError) and error.winerror in GONE
