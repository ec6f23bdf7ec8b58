"""The cache of compiled code on disk: one folder for each version of the sources.

numba checks only the file of the function that it compiles, not those of the functions it calls. So the name of the folder
is a hash over everything that compiled code depends on: all files of the engine, the files of the protocol, its functions
as they are loaded with the constants they read, the versions of numba, numpy and Python, and the options.
"""

import importlib.util
import os
import platform
import shutil
import stat
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from hashlib import blake2b
from pathlib import Path
from types import ModuleType
from typing import Any

import llvmlite
import numba
import numpy as np
from filelock import FileLock
from numba.extending import register_jitable
from platformdirs import user_cache_path

from engine.compiled import inlining

ENGINE = Path(__file__).parents[1]
MAX_FOLDERS = 40  # of a few MB; the least recently used are removed
MARK = ".ringcast-cache"
"""A file in each folder that the cache has made, with the name of the folder. No other folder is ever removed."""
BOUNDS = os.environ.get("RINGCAST_BOUNDS", "") not in ("", "0")
"""Whether all compiled code checks every index: slower, for tests."""
checks_indices = ContextVar("checks_indices", default=BOUNDS)
"""The same for the code that is being compiled."""


def _engine() -> bytes:
    return b"".join(
        f"\n{path.relative_to(ENGINE)}\n".encode() + path.read_bytes()
        for path in sorted(ENGINE.rglob("*.py"))
    )


_callable: dict[int, Callable[..., Any]] = {}
_AS_LOADED = _engine()  # later edits concern later processes


def home() -> Path:
    """The folder of the cache: RINGCAST_CACHE, or the user's own; a temporary folder if that is not writable."""
    named = os.environ.get("RINGCAST_CACHE")
    base = Path(named) if named else user_cache_path("ringcast", appauthor=False)
    try:
        base.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryFile(dir=base):
            return base
    except OSError:
        return _temporary()


@contextmanager
def alone() -> Iterator[None]:
    """Within this context no other process that uses it compiles; it then finds what this one has compiled."""
    with FileLock(home() / "compiling.lock"):
        yield


def _temporary() -> Path:
    """A temporary folder that nobody else can write to, because its content is executed."""
    if sys.platform != "win32":
        base = Path(tempfile.gettempdir()) / f"ringcast-{os.getuid()}"
        with suppress(OSError):
            base.mkdir(mode=0o700, exist_ok=True)
            status = base.lstat()
            if stat.S_ISDIR(status.st_mode) and status.st_uid == os.getuid() and not status.st_mode & 0o022:
                return base
    return Path(tempfile.mkdtemp(prefix="ringcast-"))


def key(sources: Iterable[Path], loaded_code: str = "") -> str:
    """The hash of the engine, these files, `loaded_code`, and the versions of the compiler."""
    h = blake2b(digest_size=8)
    versions = (
        numba.__version__,
        llvmlite.__version__,
        np.__version__,
        platform.python_version(),
        str(BOUNDS),
    )
    h.update("\n".join((*versions, loaded_code)).encode())
    h.update(_AS_LOADED)
    for path in sorted(set(sources)):
        text = path.read_bytes()
        h.update(f"\n{path.name} {len(text)}\n".encode() + text)
    return h.hexdigest()


def folder(sources: Iterable[Path], loaded_code: str = "") -> Path:
    """The folder for these sources and `loaded_code`, a text of all else that the code depends on."""
    place = home() / key(sources, loaded_code)
    try:
        place.mkdir(parents=True)
    except FileExistsError:
        with suppress(OSError):
            os.utime(place)
    else:
        (place / MARK).write_text(place.name)
        _clear(place)
    return place


def _clear(keep: Path) -> None:
    others = [p for p in keep.parent.iterdir() if p != keep and _is_marked(p)]
    others.sort(key=_last_used, reverse=True)
    for old in others[MAX_FOLDERS - 1 :]:
        shutil.rmtree(old, ignore_errors=True)


def _is_marked(place: Path) -> bool:
    try:
        return not place.is_symlink() and (place / MARK).read_bytes() == os.fsencode(place.name)
    except OSError:
        return False


def _last_used(place: Path) -> float:
    try:
        return place.stat().st_mtime
    except OSError:  # another process removed it
        return 0.0


def load(name: str, text: str, place: Path, scope: dict[str, Any]) -> ModuleType:
    """Load a generated module from a file in the cache, where numba finds its source; `scope`: its first global names."""
    path = place / f"{name}.py"
    if not path.exists() or path.read_text("utf-8") != text:
        part = path.with_suffix(f".{os.getpid()}")
        part.write_text(text, "utf-8")
        part.replace(path)
    spec = importlib.util.spec_from_file_location(f"ringcast_{place.name}_{name}", path)
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    vars(module).update(scope)
    sys.modules[module.__name__] = module  # numba finds classes by module
    spec.loader.exec_module(module)
    return module


def let_compile(functions: Iterable[Callable[..., Any]], **options: Any) -> None:
    """Functions of both engines: from now on compiled code may call them."""
    for f in functions:
        if id(f) not in _callable:
            _callable[id(f)] = f
            register_jitable(_nrt=False, **options)(f)


def compiled(function: Callable[..., Any], place: Path, *, checked: bool = False, **options: Any) -> Any:
    """Compile `function` into the cache folder; it releases the GIL. Compiled code cannot call it: see `inlining`.

    checked: whether it checks every index, also without BOUNDS.
    """
    checked = checked or BOUNDS
    was = numba.config.CACHE_DIR
    numba.config.CACHE_DIR = str(place)
    try:
        dispatcher = numba.njit(nogil=True, cache=True, boundscheck=checked, **options)(function)
    finally:
        numba.config.CACHE_DIR = was
    disk_cache, compile_all = (
        getattr(dispatcher, "_cache", dispatcher),
        inlining.outermost(dispatcher).compile,
    )

    def load(signature: Any, target: Any) -> Any:
        # Skips the registration of everything that numba can compile, which takes 0.25 s and is needed only to compile.
        with disk_cache._guard_against_spurious_io_errors():
            return disk_cache._load_overload(signature, target)

    def compile_(signature: Any) -> Any:
        before = checks_indices.set(checked)
        try:
            return compile_all(signature)
        finally:
            checks_indices.reset(before)

    if hasattr(disk_cache, "_guard_against_spurious_io_errors") and hasattr(disk_cache, "_load_overload"):
        disk_cache.load_overload = load  # else this numba has other internals, and loads in its own way
    dispatcher.compile = compile_
    return dispatcher
