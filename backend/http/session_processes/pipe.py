"""Sends messages, which are tuples of plain data, between two processes in batches."""

import asyncio
import marshal
import socket
from collections.abc import AsyncIterator
from contextlib import suppress
from typing import Any

SIZE = 4
"""The number of bytes in the length prefix of each batch."""
MAX_BATCH = 200
"""The most messages in a batch. The server can forward a frame to its first viewers while this process queues the rest."""
EXIT_NO_MEMORY = 77
"""Exit code of a process that needed more memory than it may have."""


class Pipe:
    """One end of a connected pair of sockets."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader, self._writer = reader, writer
        self._batch: list[tuple[Any, ...]] = []

    @classmethod
    async def on(cls, sock: socket.socket) -> Pipe:
        """Return a pipe end that uses this connected socket."""
        return cls(*await asyncio.open_connection(sock=sock))

    def send(self, *message: Any) -> None:
        """Add a message to the batch of this event loop iteration. An object that messages share is sent only once."""
        if not self._batch:
            asyncio.get_running_loop().call_soon(self._flush)
        self._batch.append(message)
        if len(self._batch) == MAX_BATCH:
            self._flush()

    async def drain(self) -> None:
        """Wait while the other end has much left to read."""
        with suppress(ConnectionError):  # `messages` ends too
            await self._writer.drain()

    def _flush(self) -> None:
        """Write the queued messages to the socket as one batch, prefixed with its length."""
        batch, self._batch = self._batch, []
        if batch and not self._writer.is_closing():
            data = marshal.dumps(batch)
            self._writer.write(len(data).to_bytes(SIZE, "big") + data)

    async def messages(self) -> AsyncIterator[tuple[Any, ...]]:
        """Yield the incoming messages, until the other end is closed or its process has died."""
        try:
            while True:
                size = int.from_bytes(await self._reader.readexactly(SIZE), "big")
                for message in marshal.loads(await self._reader.readexactly(size)):
                    yield message
        except asyncio.IncompleteReadError, ConnectionError:
            return

    def abort(self) -> None:
        """Close at once, which also ends `messages`."""
        self._writer.transport.abort()

    async def close(self) -> None:
        """Send what is waiting, and close."""
        self._flush()
        self._writer.close()
        with suppress(ConnectionError):
            await self._writer.wait_closed()
