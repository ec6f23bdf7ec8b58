"""Prints progress messages, and starts and ends the child processes of ./run and ./test."""

import os
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CACHE = ROOT / ".cache"
BACKGROUND_NICE = 10
"""A tenth of a processor that another process wants."""
PROGRESS_S = 45.0
"""The longest time without a line of output while a command runs."""

_STARTED = _last_line = time.monotonic()
_LIVE = sys.stdout.isatty()
_running: dict[str, tuple[float, Path | None]] = {}  # the start and the log of each command
_reporting = threading.Lock()

cpu_s: dict[str, float] = {}
"""By the name of a command that has ended: its CPU time, with that of the processes that it waited for."""

stopping = threading.Event()
"""Set when the user interrupts. Every running command then ends."""


class Stop(Exception):
    """Ends the command with a one-line message. `code` is 2 if the user can fix the problem, and 1 for our errors."""

    def __init__(self, message: str, code: int = 2) -> None:
        super().__init__(message)
        self.code = code


def elapsed_s() -> float:
    """The seconds since the command started."""
    return time.monotonic() - _STARTED


def say(text: str) -> None:
    """Print a line with the seconds since the start."""
    show(f"[{elapsed_s():5.1f}s] {text}")


def show(text: str) -> None:
    """Print text as it is."""
    global _last_line  # noqa: PLW0603
    _last_line = time.monotonic()
    print(("\r\033[K" if _LIVE else "") + text, flush=True)


def run_logged(
    name: str,
    command: Sequence[str | Path],
    log: Path | None,
    env: Mapping[str, str],
    *,
    limit_s: float = 3600.0,
    background: bool = False,
) -> int:
    """Run a command and return its exit code, or, as `timeout` does, 124 past the limit.

    Its output goes to `log`, or to the terminal if there is none. The command gets a process group of its
    own, which ends with the command or with this process: nothing that the command started is left behind.
    `background`: at a low priority.
    """
    if log:
        log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("wb") if log else nullcontext() as out, _guard() as register:
        child = subprocess.Popen(
            [str(part) for part in command],
            cwd=ROOT,
            env=dict(env),
            stdin=subprocess.DEVNULL,
            stdout=out,
            stderr=subprocess.STDOUT if out else None,
            start_new_session=True,
            preexec_fn=register,  # noqa: PLW1509 (it takes no lock that another thread could hold)
        )
        if background:
            _lower_priority(child.pid)
        started = time.monotonic()
        _running[name] = started, log
        try:
            while not stopping.is_set():
                ended, status, usage = os.wait4(child.pid, os.WNOHANG)
                if ended:
                    cpu_s[name] = usage.ru_utime + usage.ru_stime
                    child.returncode = os.waitstatus_to_exitcode(status)
                    return child.returncode
                time.sleep(0.1)
                _status(shares_output=log is None)
                if time.monotonic() - started > limit_s:
                    say(f"{name}: stopped after {limit_s:.0f} s")
                    return 124
            return 130
        finally:
            del _running[name]
            end_group(child)  # the guard then kills what has ignored SIGTERM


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


def _lower_priority(leader: int) -> None:
    """Linux may share the processors among sessions first, so the priority of the session is lowered too."""
    with suppress(OSError):
        os.setpriority(os.PRIO_PGRP, leader, BACKGROUND_NICE)
        Path(f"/proc/{leader}/autogroup").write_text(str(BACKGROUND_NICE))


def _status(*, shares_output: bool) -> None:
    """Say what is running: continuously in a terminal's last line if that line is free, otherwise at intervals."""
    with _reporting:
        now, running = time.monotonic(), list(_running.items())
        if _LIVE and not shares_output:
            text = ", ".join(f"{name} {now - started:.0f} s" for name, (started, _) in running)
            print(f"\r\033[K  … {text}"[: os.get_terminal_size().columns + 3], end="", flush=True)
        elif now - _last_line >= PROGRESS_S:
            if shares_output:
                show("")  # the command may have left its line unfinished
            states = (f"{name} {now - started:.0f} s{_progress(log)}" for name, (started, log) in running)
            say(f"Still running: {', '.join(states)}")


def _progress(log: Path | None) -> str:
    """The last percentage that pytest printed, or the number of Playwright's last test."""
    found = re.findall(r"\[ *(\d+%)\]$|^ +[✓✘] +(\d+) ", last_lines(log, 5) if log else "", re.MULTILINE)
    return f" ({found[-1][0] or 'test ' + found[-1][1]})" if found else ""


def end_group(child: subprocess.Popen[bytes]) -> None:
    """End the remaining processes of a child's group with SIGTERM, and with SIGKILL if the child does not exit."""
    for wanted, patience_s in ((signal.SIGTERM, 5.0), (signal.SIGKILL, 5.0)):
        try:
            os.killpg(child.pid, wanted)
        except (ProcessLookupError, PermissionError):
            break
        try:
            child.wait(timeout=patience_s)
        except subprocess.TimeoutExpired:
            continue
        break


def last_lines(log: Path, count: int) -> str:
    """The last non-empty lines of a log."""
    with log.open("rb") as file:
        file.seek(max(0, log.stat().st_size - 8000))
        lines = file.read().decode(errors="replace").splitlines()
    return "\n".join([line.rstrip() for line in lines if line.strip()][-count:])
