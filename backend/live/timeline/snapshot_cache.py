"""Caches snapshots of examples and shared runs at the moment where their sessions begin, so each is simulated once.

Simulating an example or a shared run up to its moment takes a second or more, at worst minutes. The first session stores
a snapshot for later sessions. Sessions that open meanwhile wait as long as the first one makes progress: it holds a lease
on the replay, and renews the lease while it simulates.

Snapshots and leases are files, since sessions may run in different processes. A run is found by a hash of its scenario,
and only the server's own replays are kept, so nobody can substitute another run. Snapshots of shared runs have a bounded
total size; snapshots of examples are never evicted.
"""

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

from backend.live.timeline.history import Curves
from engine.run.run import Run
from engine.scenario.scenario import Scenario, canonical, load_scenario

LEASE_S = 10.0
LARGEST_SHARE = 0.25
"""The largest fraction of the cache that one shared run may occupy."""
LOOK_S = 0.1
"""The interval at which a waiting thread checks whether an example's snapshot is ready."""
EVENTS_AT_ONCE = 50_000
"""The number of engine events between two renewals of an example's lease."""
CHECKSUM_BYTES = 4
OWN_FILE = re.compile(r"(example|shared|lease)-[0-9a-f]{64}\.(run|\d+)")
"""Only files with such names are ever deleted."""


@dataclass(frozen=True)
class PreparedRun:
    """A compressed snapshot of a run, and the history curves up to that moment."""

    data: bytes
    curves: Curves
    earlier: bytes | None = None
    """The result of `Track.earlier` at that moment."""

    def resume(self, scenario: Scenario | None = None) -> tuple[Run, Curves]:
        """Return a new run from the snapshot, and a copy of the curves. Call this in a worker thread.

        `scenario`, if given, must equal the snapshot's scenario, and is used instead of loading that scenario.
        """
        saved = marshal.loads(zlib.decompress(self.data))
        run = Run(scenario or load_scenario(saved["scenario"]), trace="none", saved=saved)
        return run, deepcopy(self.curves)


class Prepared:
    """A cache of prepared runs in a folder. The shared runs in it occupy at most `most_bytes`.

    On a full disk nothing is kept, and each session replays for itself.
    """

    def __init__(self, folder: Path, most_bytes: int, clock: Callable[[], float] = time.monotonic) -> None:
        self.folder, self.most_bytes, self.clock = folder, most_bytes, clock
        self._renewed: dict[
            tuple[str, str], float
        ] = {}  # by key and session: when the lease was last written

    def clear(self) -> None:
        """Delete the files that an earlier server has left, because it may have had another version of the engine."""
        for path in self._own_files("*"):
            _remove(path)

    def _own_files(self, pattern: str) -> list[Path]:
        """Return the files in the folder that match the glob pattern and belong to this cache."""
        return [path for path in self.folder.glob(pattern) if OWN_FILE.fullmatch(path.name)]

    def example(self, name: str, t: float, build: Callable[[], Run]) -> tuple[Run, Curves]:
        """Return a new run of an example at time t, and its curves. Call this in a worker thread.

        If the example is not cached, simulate the run that `build` returns, or wait for the thread that is doing so.
        """
        # A lease lets only one thread simulate the example. `may_replay` takes the lease, and renews it when called again.
        path, holder = self._file("example", name), f"{os.getpid()}-{get_ident()}"
        while (prepared := _read(path)) is None:
            if self.may_replay(name, holder):
                prepared = _played(build(), t, lambda: self.may_replay(name, holder))
                self._write(path, prepared)
                break
            time.sleep(LOOK_S)
        return prepared.resume()

    def shared(self, key: str) -> PreparedRun | None:
        """Return the cached shared run with this key and mark it as recently used, or return None."""
        path = self._file("shared", key)
        prepared = _read(path)
        if prepared is not None:
            with suppress(OSError):
                path.touch()
        return prepared

    def may_replay(self, key: str, session: str) -> bool:
        """Return whether this session may simulate the run with this cache key, or False if it should wait for another.

        A lease file with an expiry time keeps several processes from doing the same replay. This call takes or renews the
        lease, so the holder must keep calling it during its replay.
        """
        now, path = self.clock(), self._file("lease", key)
        # A lease that this session wrote within the last quarter of its duration need not be written again yet.
        if now < self._renewed.get((key, session), -LEASE_S) + LEASE_S / 4:
            return True
        # Wait if another session holds a lease that has not expired. An expiry too far ahead means a damaged file.
        holder, expiry = _lease(path)
        if holder not in ("", session) and now < expiry < now + 2 * LEASE_S:
            return False
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with path.open("w" if holder else "x") as file:  # "x" lets only one of two sessions create it
                file.write(f"{session} {now + LEASE_S}")
        except FileExistsError:
            return False
        except OSError:  # a full disk
            pass
        self._renewed[key, session] = now
        return True

    def keep(self, key: str, run: PreparedRun) -> None:
        """Cache a shared run unless it is very large, and release the lease on its replay."""
        if len(run.data) <= LARGEST_SHARE * self.most_bytes:
            self._write(self._file("shared", key), run)
            self._thin_out()
        _remove(self._file("lease", key))

    def save(self, path: Path) -> None:
        """Write the cached examples to one file, which only the same version of Python can load."""
        path.write_bytes(
            marshal.dumps({file.name: file.read_bytes() for file in self.folder.glob("example-*")})
        )

    def load(self, path: Path) -> None:
        """Add the examples to the cache from a file that `save` has written."""
        self.folder.mkdir(parents=True, exist_ok=True)
        for name, data in marshal.loads(path.read_bytes()).items():
            (self.folder / name).write_bytes(data)

    def _thin_out(self) -> None:
        """Delete the least recently used shared runs until the rest fit into `most_bytes`."""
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
        """Return the cache file for a key. `kind` is "example", "shared" or "lease"."""
        return self.folder / f"{kind}-{hashlib.sha256(key.encode()).hexdigest()}.run"

    def _write(self, path: Path, run: PreparedRun) -> None:
        """Write a prepared run atomically, with a checksum. If the write fails, nothing is cached."""
        temporary = path.with_suffix(f".{os.getpid()}")
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            content = marshal.dumps((run.data, asdict(run.curves), run.earlier))
            temporary.write_bytes(_checksum(path, content) + content)
            temporary.replace(path)
        except OSError:
            _remove(temporary)


def key_of(scenario: Scenario, t: float) -> str:
    """Return the cache key for a run of this scenario at time t. Equal scenarios have equal keys."""
    return hashlib.sha256(canonical(scenario) + f" at {t!r}".encode()).hexdigest()


def _lease(path: Path) -> tuple[str, float]:
    """Read a lease file, and return its holder and expiry time. The holder is empty if there is no file."""
    try:
        holder, end = path.read_text().split()
        return holder, float(end)
    except FileNotFoundError:
        return "", 0.0
    except OSError, ValueError:  # its process died while it was writing
        return "nobody", 0.0


def _read(path: Path) -> PreparedRun | None:
    """Read a prepared run. Return None if the file is missing or damaged, so that the run is replayed instead."""
    try:
        stored = path.read_bytes()
    except OSError:
        return None
    if stored[:CHECKSUM_BYTES] != _checksum(path, content := stored[CHECKSUM_BYTES:]):
        return None
    data, curves, earlier = marshal.loads(content)
    return PreparedRun(data, Curves(**curves), earlier)


def _checksum(path: Path, content: bytes) -> bytes:
    """Return the CRC-32 of a file's name and content."""
    return zlib.crc32(content, zlib.crc32(path.name.encode())).to_bytes(CHECKSUM_BYTES)


def _played(run: Run, t: float, renew: Callable[[], object]) -> PreparedRun:
    """Simulate the run up to time t, calling `renew` between slices, and return its snapshot and curves."""
    while not run.advance(t, EVENTS_AT_ONCE):
        renew()
    curves = Curves()
    for sample_t, wrong in run.samples:
        curves.add(sample_t, wrong)
    return PreparedRun(zlib.compress(run.kept(), 1), curves)


def _remove(path: Path) -> None:
    """Delete a file and ignore errors: it may be gone already, or another session may have it open on Windows."""
    with suppress(OSError):
        path.unlink()
