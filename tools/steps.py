"""Runs the steps of the installation: only if their inputs changed, one at a time per clone, and with clear errors."""

import fcntl
import hashlib
import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from tools.console import CACHE, ROOT, Stop, run_logged, say

VENV = ROOT / ".venv"
PYTHON = VENV / "bin" / "python"
MODULES = ROOT / "node_modules"
LOGS = CACHE / "log"
COMPILED = CACHE / "compiled"

# Settings of the surrounding shell that would change what is installed or tested. Where packages come from
# (PIP_INDEX_URL, npm's registry, proxies, certificates) stays the user's.
FOREIGN = (
    "MYPYPATH",
    "NODE_ENV",
    "NODE_PATH",
    "PIP_PREFIX",
    "PIP_REQUIRE_VIRTUALENV",
    "PIP_ROOT",
    "PIP_TARGET",
    "PIP_USER",
    "PYTEST_ADDOPTS",
    "PYTHONDONTWRITEBYTECODE",  # compiling all packages at every start costs more than a second
    "PYTHONHOME",
    "PYTHONPATH",
    "PYTHONSAFEPATH",
    "PYTHONWARNINGS",
    "UV_REQUIRE_HASHES",  # the locks are installed with hashes anyway, and the clone itself has none
)

UNREACHABLE = re.compile(
    r"ENOTFOUND|ECONNREFUSED|ECONNRESET|ETIMEDOUT|EAI_AGAIN|ENETUNREACH|ERR_SOCKET_TIMEOUT|E40[137]\b|"
    r"NewConnectionError|Connection(Error|Refused|Reset)|connection broken|Read timed out|name resolution|"
    r"ProxyError|SSLError|CERT_|certificate|No matching distribution|Could not fetch URL|Max retries|"
    r"Failed to (fetch|download)|No solution found"
)


def environment() -> dict[str, str]:
    """The environment every later command runs in."""
    env = {name: value for name, value in os.environ.items() if name not in FOREIGN}
    env["PATH"] = os.pathsep.join([str(VENV / "bin"), str(MODULES / ".bin"), env.get("PATH", os.defpath)])
    env["VIRTUAL_ENV"] = str(VENV)
    env["PIP_DISABLE_PIP_VERSION_CHECK"] = "1"
    env["PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD"] = "1"
    env.setdefault("RINGCAST_CACHE", str(COMPILED))
    return env


def step(label: str, key: str, stamp: Path, result: Path, work: Callable[[], None]) -> None:
    """Call `work` unless `result` exists and the file `stamp` contains `key`. Afterwards, write `key` to the stamp."""
    if result.exists() and stamp.exists() and stamp.read_text() == key:
        return
    say(label)
    stamp.unlink(missing_ok=True)
    work()
    stamp.write_text(key)


def carry_out(
    what: str, command: Sequence[str | Path], env: dict[str, str] | None = None, *, ours: bool = False
) -> None:
    """Run one command of a step; if it fails, show its last lines and say what to look at."""
    log = LOGS / f"{what.replace(' ', '-')}.log"
    if run_logged(command, log, env or environment()) == 0:
        return
    output = log.read_text(errors="replace")
    tail = "\n".join([f"  | {line}" for line in output.splitlines() if line.strip()][-12:])
    print(tail, flush=True)
    if re.search(r"No space left on device|ENOSPC|EDQUOT|Disk quota exceeded", tail):
        raise Stop(f"could not {what}: the disk is full while writing in {ROOT}")
    if not ours and UNREACHABLE.search(output):
        settings = "npm config get registry" if "npm" in what else "PIP_INDEX_URL or pip config list"
        what += f": the package registry does not answer or lacks a package; check the network, HTTPS_PROXY and {settings}"
    raise Stop(f"could not {what}; the complete output is in {log.relative_to(ROOT)}", code=1 if ours else 2)


@contextmanager
def alone() -> Iterator[None]:
    """Hold the clone's installation lock. The system releases the lock however the process ends."""
    CACHE.mkdir(exist_ok=True)
    with (CACHE / "lock").open("a") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say("Waiting for another ./run or ./test that is installing in this folder")
            fcntl.flock(file, fcntl.LOCK_EX)
        yield


def digest(paths: Iterable[Path]) -> str:
    """A hash of files, their names included."""
    total = hashlib.sha256()
    for path in paths:
        content = path.read_bytes()
        total.update(f"{path.relative_to(ROOT)} {len(content)} ".encode())
        total.update(content)
    return total.hexdigest()
