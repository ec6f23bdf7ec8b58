"""Compiles the protocols in the background, so that the first sweep need not wait for it.

The compiler runs in a process of its own with low priority, which ends with the server, even if the server is killed.
docs/performance.md gives the time that it takes for a protocol.
"""

import asyncio
import logging
import os
import sys
from asyncio.subprocess import DEVNULL, PIPE
from collections.abc import Sequence
from contextlib import suppress

from backend.system.lifeline import STDIN_IS_LIFELINE

log = logging.getLogger("ringcast")

WAIT_S = 5.0
"""The delay after the start of the server, so that compiling does not slow down the first visit."""
COMMAND = (sys.executable, "-P", "-m", "ringcast", "compile", "--idle")


class Precompiler:
    """Runs the background process that compiles the protocols."""

    def __init__(self, command: Sequence[str] = COMMAND, wait_s: float = WAIT_S) -> None:
        self._command, self._wait_s = command, wait_s
        self._task: asyncio.Task[None] | None = None

    def start(self) -> None:
        """Schedule the compiler process to start after `wait_s` seconds."""
        self._task = asyncio.create_task(self._work(), name="precompile")

    async def _work(self) -> None:
        """Wait, then run the compiler process to its end. Kill the process if this task is cancelled."""
        await asyncio.sleep(self._wait_s)
        try:
            process = await asyncio.create_subprocess_exec(
                *self._command,
                stdin=PIPE,
                stdout=DEVNULL,
                stderr=DEVNULL,
                env=os.environ | {STDIN_IS_LIFELINE: "1"},
                start_new_session=True,
            )
        except OSError as error:
            log.warning("the protocols cannot be compiled in the background: %s", error)
            return
        try:
            await process.wait()
        finally:
            if process.returncode is None:
                process.kill()
                await process.wait()

    async def close(self) -> None:
        """End the compiler process. A protocol that it did not finish is compiled when it is first needed."""
        if self._task is not None:
            self._task.cancel()
            with suppress(asyncio.CancelledError):
                await self._task
