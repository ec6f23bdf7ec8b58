"""Prints progress messages, and starts and ends the child processes of ./run and ./test."""

import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CACHE = ROOT / ".cache"
PATIENCE_S = 20.0
"""How long an interrupted command may take to end what it has started."""

_STARTED = time.monotonic()


class Stop(Exception):
    """Ends the command with a one-line message. `code` is 2 if the user can fix the problem, and 1 for our errors."""

    def __init__(self, message: str, code: int = 2) -> None:
        super().__init__(message)
        self.code = code


def say(text: str) -> None:
    """Print a line with the seconds since the start."""
    print(f"[{time.monotonic() - _STARTED:5.1f}s] {text}", flush=True)


def run_logged(command: Sequence[str | Path], log: Path | None, env: Mapping[str, str]) -> int:
    """Run a command and return its exit code. Its output goes to `log`, or to the terminal if there is none.

    The command gets a process group of its own, which ends with the command or with this process: nothing that the
    command started is left behind.
    """
    if log:
        log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("wb") if log else nullcontext() as out, _guard() as register:
        child = subprocess.Popen(
            command,
            cwd=ROOT,
            env=env,
            stdin=subprocess.DEVNULL,
            stdout=out,
            stderr=out,
            start_new_session=True,
            preexec_fn=register,  # noqa: PLW1509 (it takes no lock that another thread could hold)
        )
        try:
            return child.wait()
        except KeyboardInterrupt:
            # Test runners then stop their servers and browsers, which may be outside the group.
            with suppress(ProcessLookupError, subprocess.TimeoutExpired):
                os.killpg(child.pid, signal.SIGINT)
                child.wait(PATIENCE_S)
            raise


@contextmanager
def _guard() -> Iterator[Callable[[], object]]:
    """Start a shell that kills a process group when a pipe from this process closes, as it does even after SIGKILL.

    The group's leader calls the yielded function before it executes its command, so the command never runs unguarded.
    """
    with subprocess.Popen(
        ["/bin/sh", "-c", 'read leader || exit; read _; kill -s KILL -- "-$leader"'],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    ) as guard:
        assert guard.stdin
        pipe = guard.stdin.fileno()
        yield lambda: os.write(pipe, b"%d\n" % os.getpid())
