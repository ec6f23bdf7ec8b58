"""Limits the memory of the large responses that clients have not read yet."""

import asyncio
from collections import Counter
from contextlib import suppress

from starlette.types import Message, Send

from backend.http.errors import answer
from backend.http.static_files import CHUNK_BYTES
from backend.http.turns import busy_with
from backend.live.hosting.slots import VISITOR, Visitor

SMALL_ANSWER = 250_000
PER_VISITOR, IN_ALL = 20_000_000, 400_000_000
"""Further large responses are refused while this many bytes are being sent to one visitor, or to all."""


class LargeAnswers:
    """Counts the large responses that are being sent. One is cut off if its client reads nothing for `stuck_s` seconds."""

    def __init__(self, stuck_s: float) -> None:
        self._stuck_s = stuck_s
        self._bytes: Counter[Visitor] = Counter()

    def limited(self, send: Send) -> Send:
        """Wrap the `send` of one request. Streamed responses pass unchanged, as they hold only a chunk."""
        start: list[Message] = []  # held back until the size of the body is known

        async def send_within_limits(message: Message) -> None:
            if message["type"] == "http.response.start":
                start.append(message)
            elif start and not message.get("more_body") and len(message.get("body", b"")) > SMALL_ANSWER:
                await self._send_large(start.pop(), message["body"], send)
            else:
                if start:
                    await send(start.pop())
                await send(message)

        return send_within_limits

    async def _send_large(self, start: Message, body: bytes, send: Send) -> None:
        """Send a response in chunks, or a refusal in its place."""
        visitor = VISITOR.get()
        if self._bytes[visitor] >= PER_VISITOR or self._bytes.total() >= IN_ALL:
            busy = busy_with("other large responses")
            refusal = answer(busy.status, busy.error, busy.retry_s)
            start, body = (
                {**start, "status": busy.status, "headers": refusal.raw_headers},
                bytes(refusal.body),
            )
        self._bytes[visitor] += len(body)
        try:
            await send(start)
            with suppress(TimeoutError):  # the server closes the connection of an incomplete response
                for at in range(0, len(body), CHUNK_BYTES):
                    chunk, more = body[at : at + CHUNK_BYTES], at + CHUNK_BYTES < len(body)
                    async with asyncio.timeout(self._stuck_s):
                        await send({"type": "http.response.body", "body": chunk, "more_body": more})
        finally:
            self._bytes -= Counter({visitor: len(body)})
