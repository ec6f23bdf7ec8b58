"""Caches compiled code on disk, in one folder for each protocol or kernel.

numba checks only the file of the function that it compiles, not those of the functions it calls. So the name of the folder
is a hash of all that the code reaches (`fingerprint`), and nothing else decides whether it is current. The hash and
the code are made from the same copy of these values (`snapshot`). A process that compiles holds the folder's lock; other
processes wait and then load the result.

The cache only saves time. Whatever is missing or damaged is made again, and a run goes on if nothing can be written.
"""

import linecache
import os
import shutil
import sys
from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from contextvars import ContextVar
from pathlib import Path
from types import ModuleType
from typing import Any

import numba

from engine.compiled import inlining, machine_code
from engine.compiled.fingerprint import fingerprint
from engine.compiled.location import home
from engine.compiled.permission import PERMISSION, NotCompiled
from engine.compiled.snapshot import Snapshot, compilable
from engine.core.errors import OutsideSubset

MAX_FOLDERS = 200  # of about 1 MB; the least recently used are removed
UNIT, MAX_UNITS = ".unit", 1000
"""The suffix of the folders of `engine.compiled.units`, and their own limit. They are small, and a plug-in has many."""
MARK = ".ringcast-cache"
"""A file in each folder that the cache has made, with the name of the folder. No other folder is ever removed."""
LOCK = "compiling.lock"
BOUNDS = os.environ.get("RINGCAST_BOUNDS", "") not in ("", "0")
"""Whether all compiled code checks every index: slower, for tests."""
checks_indices = ContextVar("checks_indices", default=BOUNDS)
"""Whether the code that is being compiled now checks every index."""


used: set[Path] = set()
"""The folders that this process has asked for."""


class CompilerDisabled(OutsideSubset):
    """NUMBA_DISABLE_JIT is set, so nothing can be compiled. Callers fall back to the interpreted engine if they can."""

    def __init__(self) -> None:
        reason = "nothing can be compiled while the environment variable NUMBA_DISABLE_JIT is set"
        super().__init__("", [reason])
        self.args = (reason,)


def folder(*roots: object, suffix: str = "") -> Path:
    """Return the cache folder for the code that is compiled from these functions and values. Raises CompilerDisabled."""
    if numba.config.DISABLE_JIT:  # all compiled code asks for its folder first
        raise CompilerDisabled
    place = home() / (fingerprint(BOUNDS, *roots) + suffix)
    used.add(place)
    _prepare(place)
    return place


def _prepare(place: Path) -> None:
    """Create and mark a cache folder, or update its time of last use. A failure is reported when a file is written."""
    with suppress(OSError):
        if not _is_marked(place):
            place.mkdir(parents=True, exist_ok=True)
            (place / MARK).write_text(place.name)
            _clear(place)
        os.utime(place)


def _clear(keep: Path) -> None:
    """Delete the least recently used cache folders of the same kind as `keep`, so that their limit holds."""
    limit = MAX_UNITS if keep.suffix == UNIT else MAX_FOLDERS
    others = [p for p in keep.parent.iterdir() if p.suffix == keep.suffix and p != keep]
    if len(others) < limit:
        return
    others = list(filter(_is_marked, others))
    others.sort(key=_last_used, reverse=True)
    for old in others[limit - 1 :]:
        shutil.rmtree(old, ignore_errors=True)


def _is_marked(place: Path) -> bool:
    """Return whether the folder has the marker file that shows that the cache has created it."""
    try:
        return not place.is_symlink() and (place / MARK).read_bytes() == os.fsencode(place.name)
    except OSError:
        return False


def _last_used(place: Path) -> float:
    """Return the modification time of a cache folder, which each use updates, or 0 if the folder is gone."""
    try:
        return place.stat().st_mtime
    except OSError:  # another process removed it
        return 0.0


def load(name: str, text: str, place: Path, scope: dict[str, Any]) -> ModuleType:
    """Execute generated source code as a module, with the global names in `scope`, and store it in the folder `place`.

    Its file in the cache is only for reading, in tracebacks and numba's messages, so damage there has no effect.
    """
    path, content = place / f"{name}.py", text.encode()
    if not _contains(path, content):
        machine_code.write(path, content)
    module = ModuleType(f"ringcast_{place.stem}_{name}")
    vars(module).update(scope, __file__=str(path))
    sys.modules[module.__name__] = module  # numba finds classes by module
    exec(compile(text, path, "exec", dont_inherit=True), vars(module))
    return module


def _contains(path: Path, content: bytes) -> bool:
    """Return whether the file exists and has exactly this content."""
    try:
        return path.read_bytes() == content
    except OSError:
        return False


def let_compile(functions: Iterable[Callable[..., Any]], **options: Any) -> None:
    """Register plain Python functions with numba, so that compiled code may call them from now on."""
    for f in functions:
        compilable(**options)(f)


def compiled(
    function: Callable[..., Any],
    place: Path | None = None,
    *,
    checked: bool = False,
    vectorise: bool = True,
    snapshot: Snapshot | None = None,
    **options: Any,
) -> Any:
    """Return `function` compiled with numba and cached on disk. It releases the GIL.

    Other compiled code cannot call the result: see `inlining`.
    place: the cache folder of a generated function.
    checked: whether it checks every index, also without BOUNDS.
    vectorise: see `inlining.only`.
    snapshot: the snapshot whose copies the function reads. By default, a snapshot of the function is taken now.
    """
    if snapshot is None:
        snapshot = Snapshot(function)
        function = snapshot.value
    checked, place = checked or BOUNDS, place or folder(function, checked, options)
    dispatcher = numba.njit(nogil=True, no_cfunc_wrapper=True, boundscheck=checked, **options)(function)
    # Replace numba's own disk cache, which does not notice damaged files.
    dispatcher._cache = disk_cache = machine_code.MachineCode(function, place, snapshot.register)
    compile_unlocked = inlining.outermost(dispatcher, vectorise=vectorise).compile

    def compile_(signature: Any) -> Any:
        """Load or compile the function for a signature, and hold the folder's lock if it has to be compiled.

        Raises NotCompiled: see `permission`.
        """
        if place in used:
            _prepare(place)  # the cache may have been deleted since
        with ExitStack() as cleanup:
            is_missing = not disk_cache.holds(signature, dispatcher.targetctx)
            if is_missing and PERMISSION.get() == "refused":
                raise NotCompiled
            if is_missing:
                linecache.checkcache()  # numba's errors would quote the lines of a file before its edit
            if is_missing and PERMISSION.get() == "granted":
                from filelock import FileLock  # takes as long as loading the code

                # Without locks, two processes may do the same work.
                with suppress(OSError, NotImplementedError):
                    cleanup.enter_context(FileLock(place / LOCK))
            machine_code.use_unique_names()
            # The code generators of `memory` read this flag. It is set here and reset when compiling ends.
            cleanup.callback(checks_indices.reset, checks_indices.set(checked))
            return compile_unlocked(signature)

    dispatcher.compile = compile_
    return dispatcher
