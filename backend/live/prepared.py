"""Runs at the moments where sessions begin, so that each is played there once.

Playing an example or a shared run up to its moment takes a second or more, at worst minutes. Whoever comes first leaves
a snapshot for those who come later. Who comes meanwhile waits, as long as the first one goes on: a session has a lease of
its replay, and renews it while it plays.

Snapshots and leases are files, since sessions may play in different processes. A run is found by a hash of its document,
and only the server's own replays are kept, so nobody can leave another run in its place. Snapshots of shared runs have
bounded room; those of examples stay.
"""

from __future__ import annotations

import hashlib
import marshal
import os
import re
import time
import zlib
from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from dataclasses import asdict, dataclass
from pathlib import Path
from threading import get_ident

from backend.live.history import Curves
from engine.run.run import Run
from engine.scenario.scenario import Scenario, canonical, load_scenario

LEASE_S = 10.0
LARGEST_SHARE = 0.25
"""Of the room, for one shared run."""
LOOK_S = 0.1
"""Who waits for an example looks so often whether it is there."""
EVENTS_AT_ONCE = 50_000
"""Of the engine, until the lease of an example is renewed."""
CHECKSUM_BYTES = 4
OWN_FILE = re.compile(r"(example|shared|lease)-[0-9a-f]{64}\.(run|\d+)")
"""Only files with such names are ever deleted."""


@dataclass(frozen=True)
class PreparedRun:
    """A compressed snapshot, and the curves up to there."""

    data: bytes
    curves: Curves

    def resume(self, scenario: Scenario | None = None) -> tuple[Run, Curves]:
        """A run of its own that goes on from here, perhaps with this equal document. For worker threads."""
        saved = marshal.loads(zlib.decompress(self.data))
        run = Run(scenario or load_scenario(saved["scenario"]), trace="none", saved=saved)
        return run, deepcopy(self.curves)


class Prepared:
    """The prepared runs of a server by key, in a folder; at most `most_bytes` of shared ones.

    On a full disk nothing is kept, and each session replays for itself.
    """

    def __init__(self, folder: Path, most_bytes: int, clock: Callable[[], float] = time.monotonic) -> None:
        self.folder, self.most_bytes, self.clock = folder, most_bytes, clock
        self._renewed: dict[
            tuple[str, str], float
        ] = {}  # by key and session: when the lease was last written

    def clear(self) -> None:
        """Forget what an earlier server has left: its engine may have been another one."""
        for path in self._own_files("*"):
            _remove(path)

    def _own_files(self, pattern: str) -> list[Path]:
        return [path for path in self.folder.glob(pattern) if OWN_FILE.fullmatch(path.name)]

    def example(self, name: str, t: float, build: Callable[[], Run]) -> tuple[Run, Curves]:
        """A run of its own at time t, and its curves; `build` makes the first one. For worker threads."""
        path, holder = self._file("example", name), f"{os.getpid()}-{get_ident()}"
        while (found := _read(path)) is None:
            if self.may_replay(name, holder):
                found = _played(build(), t, lambda: self.may_replay(name, holder))
                self._write(path, found)
                break
            time.sleep(LOOK_S)
        return found.resume()

    def shared(self, key: str) -> PreparedRun | None:
        """What somebody has replayed before."""
        path = self._file("shared", key)
        found = _read(path)
        if found is not None:
            with suppress(OSError):
                path.touch()
        return found

    def may_replay(self, key: str, session: str) -> bool:
        """Whether this session is to replay the run, since no other one does. A session that does asks all along."""
        now, path = self.clock(), self._file("lease", key)
        if now < self._renewed.get((key, session), -LEASE_S) + LEASE_S / 4:
            return True
        holder, end = _lease(path)
        if holder not in ("", session) and now < end < now + 2 * LEASE_S:  # a later end is damage
            return False
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with path.open("w" if holder else "x") as file:  # of two who come at once, one makes it
                file.write(f"{session} {now + LEASE_S}")
        except FileExistsError:
            return False
        except OSError:  # a full disk
            pass
        self._renewed[key, session] = now
        return True

    def keep(self, key: str, run: PreparedRun) -> None:
        """Keep a shared run for others, unless it is very large."""
        if len(run.data) <= LARGEST_SHARE * self.most_bytes:
            self._write(self._file("shared", key), run)
            self._thin_out()
        _remove(self._file("lease", key))

    def save(self, path: Path) -> None:
        """Write the examples to a file, for the version of Python that runs this."""
        path.write_bytes(
            marshal.dumps({file.name: file.read_bytes() for file in self.folder.glob("example-*")})
        )

    def load(self, path: Path) -> None:
        """Take over the examples of a file that `save` has written."""
        self.folder.mkdir(parents=True, exist_ok=True)
        for name, data in marshal.loads(path.read_bytes()).items():
            (self.folder / name).write_bytes(data)

    def _thin_out(self) -> None:
        """Delete the shared runs that nobody has opened for longest, if all together are too large."""
        files = {}
        for path in self._own_files("shared-*.run"):
            with suppress(OSError):  # another process has deleted it
                files[path] = path.stat()
        size = sum(stat.st_size for stat in files.values())
        for path in sorted(files, key=lambda path: files[path].st_mtime_ns):
            if size <= self.most_bytes:
                return
            size -= files[path].st_size
            _remove(path)

    def _file(self, kind: str, key: str) -> Path:
        return self.folder / f"{kind}-{hashlib.sha256(key.encode()).hexdigest()}.run"

    def _write(self, path: Path, run: PreparedRun) -> None:
        part = path.with_suffix(f".{os.getpid()}")
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            content = marshal.dumps((run.data, asdict(run.curves)))
            part.write_bytes(_checksum(path, content) + content)
            part.replace(path)
        except OSError:
            _remove(part)


def key_of(scenario: Scenario, t: float) -> str:
    """The same for runs of equal documents at the same time."""
    return hashlib.sha256(canonical(scenario) + f" at {t!r}".encode()).hexdigest()


def _lease(path: Path) -> tuple[str, float]:
    """Which session has it, and until when; an empty name if there is none."""
    try:
        holder, end = path.read_text().split()
        return holder, float(end)
    except FileNotFoundError:
        return "", 0.0
    except (OSError, ValueError):  # its process died while it was writing
        return "nobody", 0.0


def _read(path: Path) -> PreparedRun | None:
    """None if the file is missing or damaged: the run is then replayed, and the file written again."""
    try:
        stored = path.read_bytes()
    except OSError:
        return None
    if stored[:CHECKSUM_BYTES] != _checksum(path, content := stored[CHECKSUM_BYTES:]):
        return None
    data, curves = marshal.loads(content)
    return PreparedRun(data, Curves(**curves))


def _checksum(path: Path, content: bytes) -> bytes:
    return zlib.crc32(content, zlib.crc32(path.name.encode())).to_bytes(CHECKSUM_BYTES)


def _played(run: Run, t: float, renew: Callable[[], object]) -> PreparedRun:
    while not run.advance(t, EVENTS_AT_ONCE):
        renew()
    curves = Curves()
    for at, wrong in run.samples:
        curves.add(at, wrong)
    return PreparedRun(zlib.compress(run.kept(), 1), curves)


def _remove(path: Path) -> None:
    """The file may be gone already. On Windows it stays while another session has it open."""
    with suppress(OSError):
        path.unlink()
