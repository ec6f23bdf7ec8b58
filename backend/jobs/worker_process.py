"""Starts the batch process for the server, exchanges lines of JSON with it, and ends it.

The process reads commands from a pipe and stops when the pipe closes, so it also ends if the server is killed. It leads
its own session, so that the Java it starts can be killed with it. It inherits the lock on a file: this keeps two
processes from working in one folder, and the next one waits until the last one has really ended.
"""

import asyncio
import contextlib
import json
import logging
import os
import signal
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Annotated, Any, Literal, TypeAlias

from pydantic import BaseModel, ConfigDict, Field, TypeAdapter, ValidationError

from backend.settings import ROOT

log = logging.getLogger("ringcast")

STOP_TIMEOUT_S = 1.5
MAX_LINE = 1_000_000
LOG_TAIL = 4_000
"""Bytes at the end of the log that are searched for its last line."""


class WorkerMessage(BaseModel):
    """A line from the batch process. Unknown fields are ignored."""

    model_config = ConfigDict(extra="ignore", strict=True)


class Ready(WorkerMessage):
    """The batch process has started its Spark session."""

    kind: Literal["ready"] = Field(alias="is")


class Waiting(WorkerMessage):
    """The cluster has not admitted the Spark session of the batch process yet."""

    kind: Literal["waiting"] = Field(alias="is")
    reason: str


class Progress(WorkerMessage):
    """The progress of a job."""

    kind: Literal["progress"] = Field(alias="is")
    job: str
    done: int
    failed: int
    of: int
    per_s: float | None = None
    left_s: float | None = None
    doing: str | None = None


class Summary(WorkerMessage):
    """A job's summary.json was rewritten."""

    kind: Literal["summary"] = Field(alias="is")
    job: str


class Ended(WorkerMessage):
    """A job has ended."""

    kind: Literal["ended"] = Field(alias="is")
    job: str
    state: Literal["done", "cancelled", "failed"]
    reason: str | None = None


class Trouble(WorkerMessage):
    """The process cannot work at all, and ends."""

    kind: Literal["trouble"] = Field(alias="is")
    reason: str


Message: TypeAlias = Annotated[
    Waiting | Ready | Progress | Summary | Ended | Trouble, Field(discriminator="kind")
]
messages: TypeAdapter[Message] = TypeAdapter(Message)


def command_of() -> list[str]:
    """The command that starts the batch process."""
    return [sys.executable, "-P", "-m", "spark_batch", "worker"]


class WorkerProcess:
    """Manages one batch process at a time. `on_message` gets its messages, and `on_exit` is called when it has ended."""

    def __init__(
        self,
        command: Sequence[str],
        master: str,
        folder: Path,
        on_message: Callable[[Message], None],
        on_exit: Callable[[], None],
    ) -> None:
        self.command, self.master, self.folder = list(command), master, folder
        self.on_message, self.on_exit = on_message, on_exit
        self.ready = self.stopping = self.was_ready = False
        self.message_at = 0.0  # on the monotonic clock
        self.waiting: str | None = None  # why it is not ready, if it has said so
        self._exit_text = ""
        self._process: asyncio.subprocess.Process | None = None
        self._task: asyncio.Task[None] | None = None

    @property
    def exists(self) -> bool:
        """Whether there is a process, or one is being started."""
        return self._task is not None

    @property
    def pid(self) -> int | None:
        """The process id, while there is a process."""
        return self._process.pid if self._process is not None else None

    # --- start and stop

    def start(self) -> bool:
        """Start the batch process. Return False if the batch process of another server still uses this folder."""
        assert self._task is None
        lock = self._lock_folder()
        if lock is None:
            return False
        self.ready = self.stopping = self.was_ready = False
        self._exit_text = "it did not start"
        self.message_at = time.monotonic()
        self._task = asyncio.create_task(self._run(lock), name="batch process")
        return True

    def _lock_folder(self) -> int | None:
        """Lock the folder's worker.lock and return its descriptor, or None if it cannot be locked."""
        from filelock import lock_descriptor  # the standalone HTML file lacks this package

        self.folder.mkdir(parents=True, exist_ok=True)
        lock = os.open(self.folder / "worker.lock", os.O_CREAT | os.O_RDWR, 0o600)
        with contextlib.suppress(OSError):
            if lock_descriptor(lock, blocking=False):
                return lock
        os.close(lock)
        return None

    async def _run(self, lock: int) -> None:
        """Start the process, read its messages until it exits, and then call `on_exit`.

        `lock` is the file descriptor that holds the folder's lock. The process inherits it.
        """
        try:
            self._process = process = await self._spawn(lock)
            os.close(lock)
            # The child holds the lock from here on. -1 tells the `finally` block that the server's copy is closed.
            lock = -1
            if self.stopping:  # requested while it was being started
                self.ask_to_stop()
            reading = asyncio.create_task(self._read_messages(process))
            self._exit_text = exit_text(await process.wait())
            self.kill()  # ends what it started
            await reading
        except Exception as error:
            log.error("the batch process could not be run", exc_info=error)
            self._append_to_log(f"{type(error).__name__}: {error}")
            self.kill()
        finally:
            if lock >= 0:
                os.close(lock)
            self._process = self._task = None
            self.ready, self.waiting = False, None
        self.on_exit()

    async def _spawn(self, lock: int) -> asyncio.subprocess.Process:
        """Start the process with a new log file. It inherits the file descriptor `lock`."""
        python_path = os.pathsep.join(p for p in (str(ROOT), os.environ.get("PYTHONPATH")) if p)
        if self.log.exists():
            self.log.replace(self.log.with_suffix(".log.old"))
        with self.log.open("wb") as log_file:
            return await asyncio.create_subprocess_exec(
                *self.command,
                stdin=asyncio.subprocess.PIPE,
                stdout=asyncio.subprocess.PIPE,
                stderr=log_file,
                cwd=self.folder,
                # The master's URL may contain a token, and every user of the machine can read a command line.
                env={**os.environ, "PYTHONPATH": python_path, "RINGCAST_MASTER": self.master},
                limit=MAX_LINE,
                pass_fds=(lock,),
                start_new_session=True,
            )

    async def _read_messages(self, process: asyncio.subprocess.Process) -> None:
        """Pass each JSON line from the batch process to `on_message` until its output ends, and log invalid lines."""
        assert process.stdout is not None
        while True:
            try:
                line = await process.stdout.readline()
            except ValueError:
                log.warning("the batch process sent a line that is too long")
                continue
            if not line:
                return
            try:
                message = messages.validate_json(line)
            except ValidationError:
                log.warning("the batch process sent an unknown message: %.200r", line)
                continue
            self.message_at = time.monotonic()
            self.waiting = message.reason if isinstance(message, Waiting) else None
            if isinstance(message, Ready):
                self.ready = self.was_ready = True
            self.on_message(message)

    async def stop(self) -> None:
        """Ask the process to stop, kill it if it does not, and wait until it has ended."""
        task = self._task
        if task is None:
            return
        self.ask_to_stop()
        # The second result of `asyncio.wait` is the set of tasks that are still running after the timeout.
        while (await asyncio.wait([task], timeout=STOP_TIMEOUT_S))[1]:
            self.kill()

    def ask_to_stop(self) -> None:
        """Ask the process to stop."""
        self.stopping, self.ready = True, False
        self.message_at = time.monotonic()  # its silence counts from now, and not from its last sweep
        self.send(do="stop")
        if self._process is not None and self._process.stdin is not None:
            self._process.stdin.close()

    def kill(self) -> None:
        """Kill the process and all that it started."""
        if self._process is not None:
            with contextlib.suppress(ProcessLookupError, PermissionError):
                if sys.platform == "win32":
                    self._process.kill()
                else:
                    os.killpg(self._process.pid, signal.SIGKILL)

    def send(self, **order: Any) -> None:
        """Send a command as a line of JSON. Do nothing if the process has ended."""
        self.send_json(json.dumps(order).encode())

    def send_json(self, order: bytes) -> None:
        """Like `send`, for a command that is JSON already."""
        if self._process is not None and self._process.stdin is not None:
            with contextlib.suppress(OSError, RuntimeError):
                self._process.stdin.write(order + b"\n")

    # --- log

    @property
    def log(self) -> Path:
        """The file that receives the standard error of the batch process."""
        return self.folder / "worker.log"

    def _append_to_log(self, text: str) -> None:
        with contextlib.suppress(OSError), self.log.open("a", encoding="utf-8") as file:
            file.write(text + "\n")

    def last_log_line(self) -> str:
        """Return the last line of the process's log, followed by how the process ended."""
        try:
            with self.log.open("rb") as file:
                file.seek(max(0, self.log.stat().st_size - LOG_TAIL))
                text = file.read().decode("utf-8", "replace")
        except OSError:
            text = ""
        lines = [line.strip() for line in text.splitlines() if line.strip()]
        return f"{lines[-1][:300] if lines else 'none'} ({self._exit_text})"


def exit_text(code: int) -> str:
    """How a process ended, from its exit code."""
    if code >= 0:
        return f"exit status {code}"
    try:
        return f"killed by {signal.Signals(-code).name}"
    except ValueError:
        return f"killed by signal {-code}"
