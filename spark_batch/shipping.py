"""Sends the program to workers on other machines: as a zip in the task, unpacked once per machine.

The zip holds the sources of `engine`, `ringcast` and `spark_batch`, and their compiled code. numba finds compiled code by
the path and time of its source. So the folder has the same path on every machine, named by a hash of its content, and the
files have the same times. Workers need a Python of the same version with the packages of requirements.lock.
"""

import io
import os
import shutil
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Callable
from dataclasses import dataclass
from hashlib import blake2b
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PACKAGES = ("engine", "ringcast", "spark_batch")
ZIP_TIME = (2020, 1, 1, 0, 0, 0)
UNIX_TIME = 1_577_836_800
"""The same time in seconds since 1970."""
LOCK = "compiling.lock"
COMPILE = """
import sys
from spark_batch.plugins import adopt
from spark_batch.worker_state import load_code, parse_sweep
adopt(sys.stdin.readline().strip())
load_code(parse_sweep(sys.stdin.read()))
"""


@dataclass(frozen=True)
class Program:
    """Two zips: the sources and the compiled code."""

    sources: bytes
    compiled: bytes


def pack_sources() -> bytes:
    """The sources as a zip. Equal sources give equal bytes."""
    files = {
        path.relative_to(ROOT).as_posix(): path
        for package in PACKAGES
        for path in sorted((ROOT / package).rglob("*"))
        if path.is_file() and "__pycache__" not in path.parts
    }
    return _zip(files, lambda path: UNIX_TIME * 10**9)


def _zip(files: dict[str, Path], time_ns: Callable[[Path], int]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, path in files.items():
            info = zipfile.ZipInfo(name, ZIP_TIME)
            info.comment = str(time_ns(path)).encode()  # zip's own times have no nanoseconds
            archive.writestr(info, path.read_bytes(), zipfile.ZIP_DEFLATED)
    return out.getvalue()


def program_for(document: str) -> Program:
    """The program with the compiled code that a sweep needs (empty: none). Compiles it if necessary."""
    from spark_batch.plugins import pack

    sources = pack_sources()
    folder = unpack(sources)
    cache = _cache_of(folder)
    if document:
        env = os.environ | {"PYTHONPATH": str(folder), "RINGCAST_CACHE": str(cache)}
        given = f"{pack(document)}\n{document}"
        subprocess.run(
            [sys.executable, "-c", COMPILE], input=given, text=True, env=env, cwd=folder, check=True
        )
    cache.mkdir(exist_ok=True)
    files = sorted(
        p for p in cache.rglob("*") if p.is_file() and "__pycache__" not in p.parts and p.name != LOCK
    )
    compiled = _zip({str(p.relative_to(cache)): p for p in files}, lambda p: p.stat().st_mtime_ns)
    return Program(sources, compiled)


def _cache_of(folder: Path) -> Path:
    """The folder for the compiled code of an unpacked program."""
    return folder.with_name(f"{folder.name}.compiled")


def unpack(sources: bytes) -> Path:
    """The folder with these sources on this machine. The first process that needs it unpacks them."""
    if sys.platform == "win32":
        user = 0  # each has a temporary folder there
    else:
        user = os.getuid()
    parent = Path(tempfile.gettempdir()) / f"ringcast-code-{user}"
    parent.mkdir(mode=0o700, exist_ok=True)
    status = parent.lstat()
    if sys.platform != "win32" and (status.st_uid != user or status.st_mode & 0o022):
        raise PermissionError(f"{parent} can be written by others")  # who could change the code that runs
    folder = parent / blake2b(sources, digest_size=8).hexdigest()
    if not folder.exists():
        _unzip(sources, folder)
    return folder


def _unzip(data: bytes, folder: Path) -> None:
    """Unzip into a temporary folder and rename it. Files get the times they had."""
    part = Path(tempfile.mkdtemp(prefix=".", dir=folder.parent))
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        archive.extractall(part)
        for info in archive.infolist():
            os.utime(part / info.filename, ns=(int(info.comment), int(info.comment)))
    try:
        part.rename(folder)
    except OSError:  # another process was faster
        shutil.rmtree(part, ignore_errors=True)


def install(program: Program) -> None:
    """Make this process import the program that was sent."""
    folder = unpack(program.sources)
    if str(folder) not in sys.path:
        cache = _cache_of(folder)
        if not cache.exists():
            _unzip(program.compiled, cache)
        sys.path.insert(0, str(folder))
        os.environ["RINGCAST_CACHE"] = str(cache)
