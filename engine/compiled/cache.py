"""The cache of compiled code on disk: one folder for each stack or kernel.

numba checks only the file of the function that it compiles, not those of the functions it calls. So the name of the folder
is a hash of all that the code reaches (`fingerprint`), and numba looks at nothing else. Whoever compiles holds the folder's
lock; other processes wait and then load the result.
"""

import importlib.util
import os
import shutil
import stat
import sys
import tempfile
from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from contextvars import ContextVar
from pathlib import Path
from threading import Lock
from types import ModuleType
from typing import Any

import numba
from filelock import FileLock
from numba.core import caching
from numba.extending import register_jitable
from platformdirs import user_cache_path

from engine.compiled import inlining
from engine.compiled.fingerprint import fingerprint
from engine.documents.locations import local_path

MAX_FOLDERS = 200  # of about 1 MB; the least recently used are removed
MARK = ".ringcast-cache"
"""A file in each folder that the cache has made, with the name of the folder. No other folder is ever removed."""
LOCK = "compiling.lock"
BOUNDS = os.environ.get("RINGCAST_BOUNDS", "") not in ("", "0")
"""Whether all compiled code checks every index: slower, for tests."""
checks_indices = ContextVar("checks_indices", default=BOUNDS)
"""The same for the code that is being compiled."""


used: set[Path] = set()
"""The folders that this process has asked for."""
_callable: dict[int, Callable[..., Any]] = {}
_configuring = Lock()  # numba's settings are global


def home() -> Path:
    """The folder of the cache: RINGCAST_CACHE, or the user's own; a temporary folder if that is not writable."""
    named = os.environ.get("RINGCAST_CACHE")
    base = local_path(named, "RINGCAST_CACHE") if named else user_cache_path("ringcast", appauthor=False)
    try:
        base.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryFile(dir=base):
            return base
    except OSError:
        return _temporary()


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


def folder(*roots: object) -> Path:
    """The folder for the code that is compiled from these functions and values."""
    place = home() / fingerprint(BOUNDS, *roots)
    used.add(place)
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


# In numba 0.61 the class is private.
_NumbaLocator: Any = getattr(caching, "UserProvidedCacheLocator", None) or caching._UserProvidedCacheLocator


class Locator(_NumbaLocator):
    """Makes numba keep code in the folder itself, whatever the path, time and comments of the source file."""

    def __init__(self, function: Any, file: str) -> None:
        super().__init__(function, file)
        self.place = str(numba.config.CACHE_DIR)

    def get_cache_path(self) -> str:
        """The folder."""
        return self.place

    def get_source_stamp(self) -> str:
        """The same for all: the folder's name tells the version."""
        return ""

    def get_disambiguator(self) -> str:
        """Takes the place of the line number in the names of files."""
        return "0"


def compiled(
    function: Callable[..., Any], place: Path | None = None, *, checked: bool = False, **options: Any
) -> Any:
    """Compile `function` into the cache; it releases the GIL. Compiled code cannot call it: see `inlining`.

    place: its folder, if it is generated. checked: whether it checks every index, also without BOUNDS.
    """
    checked, place = checked or BOUNDS, place or folder(function, checked, options)
    settings = vars(numba.config)  # numba 0.61 ignores the locator, and compiles again if a source has moved
    ours = {"CACHE_DIR": str(place), "CACHE_LOCATOR_CLASSES": f"{__name__}.Locator"}
    with _configuring:
        theirs = {name: settings.get(name) for name in ours}
        settings.update(ours)
        try:
            dispatcher = numba.njit(nogil=True, cache=True, boundscheck=checked, **options)(function)
        finally:
            settings.update(theirs)
    disk_cache, compile_all = (
        getattr(dispatcher, "_cache", dispatcher),
        inlining.outermost(dispatcher).compile,
    )

    def load(signature: Any, target: Any) -> Any:
        # Skips the registration of everything that numba can compile, which takes 0.25 s and is needed only to compile.
        with disk_cache._guard_against_spurious_io_errors():
            return disk_cache._load_overload(signature, target)

    def compile_(signature: Any) -> Any:
        with ExitStack() as held:
            with suppress(OSError, NotImplementedError):  # without locks, two processes may do the same work
                held.enter_context(FileLock(place / LOCK))
            held.callback(checks_indices.reset, checks_indices.set(checked))
            return compile_all(signature)

    if hasattr(disk_cache, "_guard_against_spurious_io_errors") and hasattr(disk_cache, "_load_overload"):
        disk_cache.load_overload = load  # else this numba has other internals, and loads in its own way
    dispatcher.compile = compile_
    return dispatcher
