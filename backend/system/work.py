"""Defines how the server runs a function whose time or memory depends on a visitor's input."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from math import inf
from typing import Any, TypeVar

from pydantic import BaseModel

from engine.core.errors import ScenarioError

T = TypeVar("T")


class OverLimit(ScenarioError):
    """The work for a request was ended, because it needed too much time or memory."""

    def __init__(self, problem: str) -> None:
        super().__init__("body", "", "a smaller document or file", problem)


class Work:
    """Runs such functions in threads, without limits, where there are no processes.

    `backend.http.session_processes.workers` runs them in processes that can be ended. So a function, its arguments and
    its result must be picklable, and the result should be small or plain bytes.
    """

    async def call(self, function: Callable[..., T], *arguments: Any, most_s: float = inf) -> T:
        """Return the function's result. `most_s` lowers the limit on its CPU time. Raises OverLimit or Refusal."""
        return await asyncio.to_thread(function, *arguments)

    @asynccontextmanager
    async def stream(
        self, function: Callable[..., Iterator[bytes]], *arguments: Any
    ) -> AsyncIterator[AsyncIterator[bytes]]:
        """Call a function that returns the parts of a download, and yield an iterator that computes them on demand."""
        parts = await self.call(function, *arguments)

        async def each() -> AsyncIterator[bytes]:
            while (part := await self.call(next_part, parts)) is not None:
                yield part

        yield each()


def next_part(parts: Iterator[bytes], least_bytes: int = 250_000) -> bytes | None:
    """Join the next parts of a download until they are worth a message. Return None at its end."""
    joined = bytearray()
    for part in parts:
        joined += part
        if len(joined) >= least_bytes:
            break
    return bytes(joined) or None


def as_json(function: Callable[..., BaseModel], *arguments: Any) -> bytes:
    """Call a function that returns a model, and return the model's JSON, which costs the server far less to receive."""
    return function(*arguments).model_dump_json(by_alias=True).encode()
