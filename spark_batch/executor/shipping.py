"""Sends Ringcast's code to workers on other machines, as a zip file in the task that is unpacked once per machine.

The zip holds the sources of `engine`, `spark_batch` and the Python API, and their compiled code. The folder of the sources
is named by a hash of its content. `worker_check` says which Python and packages the workers need.

The folders are temporary files, which cleaners delete one by one. So every task compares them with the zip first.
"""

# Workers get this module by value. Without this import, the cloudpickle of Spark 4.0 would copy the function that
# computes the annotations of a class, and Python cannot load that copy (SPARK-54269).
from __future__ import annotations

import importlib
import io
import json
import marshal
import os
import subprocess
import sys
import tempfile
import zipfile
import zlib
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from hashlib import blake2b
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PACKAGES = ("engine", "ringcast", "spark_batch")
LEFT_OUT = ("ringcast/__main__.py", "ringcast/cli/", "ringcast/research/")
"""Workers run no command. They keep the whole Python API, because a plug-in's file may import any of its names."""
ZIP_TIME = (2020, 1, 1, 0, 0, 0)
PYC_HEADER = 16
POLL_S = 0.1
COMPILE = """
import json, sys
from contextlib import suppress
from engine.compiled import cache
from spark_batch.executor.memory import COMPILER_MB, limit_growth
from spark_batch.executor.plugins import adopt
from spark_batch.executor.worker_state import load_code, parse_sweep
adopt(sys.stdin.readline().strip())
if mb := json.loads(sys.argv[1]):
    limit_growth(mb + COMPILER_MB)
with suppress(MemoryError):  # the workers compile what is missing
    load_code(parse_sweep(sys.stdin.read()))
print("\\n" + json.dumps(sorted(map(str, cache.used))))
"""


@dataclass(frozen=True)
class Program:
    """The code that remote workers need: a zip of the sources, and a zip of each folder of compiled code, by its name."""

    sources: bytes
    compiled: dict[str, bytes]


def pack_sources() -> bytes:
    """The sources as a zip. Equal sources give equal bytes."""
    return _zip(ROOT, PACKAGES)


def _zip(base: Path, folders: tuple[str, ...] = (".",)) -> bytes:
    """Return a reproducible zip of these folders below `base`, without bytecode, lock files and LEFT_OUT."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for path in sorted(path for folder in folders for path in (base / folder).rglob("*")):
            name = path.relative_to(base).as_posix()
            is_unneeded = "__pycache__" in path.parts or path.suffix == ".lock" or name.startswith(LEFT_OUT)
            if path.is_file() and not is_unneeded:
                archive.writestr(zipfile.ZipInfo(name, ZIP_TIME), path.read_bytes(), zipfile.ZIP_DEFLATED)
    return out.getvalue()


def program_for(
    document: str, poll: Callable[[], None] = lambda: None, memory_mb: float | None = None
) -> Program:
    """Pack the sources and the compiled code that a sweep document needs, compiling it if necessary.

    For an empty `document`, pack only the sources. `poll` may raise to end the compiling. `memory_mb` limits the
    runs that are set up for it.
    """
    from engine.compiled.location import home
    from spark_batch.executor.plugins import failure_cause, pack

    sources = pack_sources()
    folder = unpack(sources)
    if not document:
        return Program(sources, {})
    # Load the code in a separate process that runs the unpacked sources, as a worker will. Its last line of output
    # lists the folders of compiled code that it has used.
    env = {"PYTHONPATH": str(folder), "PYTHONUTF8": "1", "RINGCAST_CACHE": str(home().resolve())}
    command = [sys.executable, "-c", COMPILE, json.dumps(memory_mb)]
    process = _run(command, f"{pack(document)}\n{document}".encode(), os.environ | env, folder, poll)
    if process.returncode:
        raise RuntimeError(f"the code for the workers cannot be loaded: {failure_cause(process)}")
    cache_folders = map(Path, json.loads(process.stdout.splitlines()[-1]))
    return Program(sources, {cache_folder.name: _zip(cache_folder) for cache_folder in cache_folders})


def _run(
    command: list[str], data: bytes, env: dict[str, str], folder: Path, poll: Callable[[], None]
) -> subprocess.CompletedProcess[bytes]:
    """Run a command in the folder with `data` as its input, and kill it if `poll` raises."""
    pipe = subprocess.PIPE
    with tempfile.TemporaryFile() as given:
        given.write(data)
        given.seek(0)
        with subprocess.Popen(command, stdin=given, stdout=pipe, stderr=pipe, env=env, cwd=folder) as process:
            try:
                while True:
                    with suppress(subprocess.TimeoutExpired):
                        out, errors = process.communicate(timeout=POLL_S)
                        return subprocess.CompletedProcess(command, process.returncode, out, errors)
                    poll()
            finally:
                process.kill()


def unpack(sources: bytes) -> Path:
    """Unpack the zipped sources into a temporary folder, writing only missing or damaged files, and return the folder."""
    if sys.platform == "win32":
        user = 0  # on Windows each user has a separate temporary folder
    else:
        user = os.getuid()
    parent = Path(tempfile.gettempdir()) / f"ringcast-code-{user}"
    parent.mkdir(mode=0o700, exist_ok=True)
    status = parent.lstat()
    # The folder must belong to this user, and 0o022 are the write permissions of the group and of others.
    if sys.platform != "win32" and (status.st_uid != user or status.st_mode & 0o022):
        raise PermissionError(f"{parent} can be written by others")  # they could change the code that runs
    folder = parent / blake2b(sources, digest_size=8).hexdigest()
    changed = _restore(sources, folder)
    # Delete all cached bytecode if a source file was rewritten, and damaged bytecode before this process first imports it.
    if changed or str(folder) not in sys.path:
        _remove_bad_bytecode(folder, every=changed)
        importlib.invalidate_caches()
    return folder


def _restore(data: bytes, folder: Path) -> bool:
    """Write the files of a zip that the folder lacks or has with other content. Returns whether there were any."""
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        outdated = [info for info in archive.infolist() if _crc(folder / info.filename) != info.CRC]
        for info in outdated:
            path = folder / info.filename
            path.parent.mkdir(parents=True, exist_ok=True)
            handle, temporary = tempfile.mkstemp(prefix=".", dir=path.parent)
            try:
                with os.fdopen(handle, "wb") as file:
                    file.write(archive.read(info))
                os.replace(temporary, path)  # other processes may be reading or restoring it
            except OSError as error:
                os.unlink(temporary)
                if _crc(path) != info.CRC:  # Windows refuses while another process reads the restored file
                    raise OSError(error.errno, error.strerror, str(path)) from None
    return bool(outdated)


def _crc(path: Path) -> int | None:
    """Return the CRC-32 of a file, or None if it cannot be read."""
    try:
        return zlib.crc32(path.read_bytes())
    except OSError:
        return None


def _remove_bad_bytecode(folder: Path, *, every: bool) -> None:
    """Delete the damaged .pyc files below the folder, or all of them if `every` is set.

    Python fails on a truncated .pyc file instead of compiling its source again.
    """
    for directory, _, names in os.walk(folder):
        for path in (
            Path(directory, name) for name in names if name.endswith(f"{sys.implementation.cache_tag}.pyc")
        ):
            if every or not _is_bytecode(path):
                with suppress(OSError):
                    path.unlink()


def _is_bytecode(path: Path) -> bool:
    """Return whether a .pyc file holds a complete, loadable code object after its header."""
    try:
        return hasattr(marshal.loads(path.read_bytes()[PYC_HEADER:]), "co_code")
    except Exception:
        return False


def install(program: Program) -> None:
    """Unpack the program on this machine, and make this process use its sources and its compiled code."""
    folder = unpack(program.sources)
    cache = folder.with_name("compiled")
    cache.mkdir(exist_ok=True)
    for name, data in program.compiled.items():
        _restore(data, cache / name)
    if str(folder) not in sys.path:
        sys.path.insert(0, str(folder))
        os.environ["RINGCAST_CACHE"] = str(cache)
