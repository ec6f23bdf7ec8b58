"""The cache of compiled code on disk: one folder for each stack or kernel.

numba checks only the file of the function that it compiles, not those of the functions it calls. So the name of the folder
is a hash of all that the code reaches (`fingerprint`), and nothing else decides whether it is current. A process that
compiles holds the folder's lock; other processes wait and then load the result.

The cache only saves time. Whatever is missing or damaged is made again, and a run goes on if nothing can be written.
"""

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
from numba.extending import overload

from engine.compiled import inlining, machine_code
from engine.compiled.fingerprint import fingerprint
from engine.compiled.location import home as home
from engine.compiled.slices import LOOPS
from engine.core.errors import OutsideSubset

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


class CompilerDisabled(OutsideSubset):
    """numba has been told to compile nothing. Whoever can use the interpreted engine instead does so."""

    def __init__(self) -> None:
        reason = "nothing can be compiled while the environment variable NUMBA_DISABLE_JIT is set"
        super().__init__("", [reason])
        self.args = (reason,)


def folder(*roots: object) -> Path:
    """The folder for the code that is compiled from these functions and values. Raises CompilerDisabled."""
    if numba.config.DISABLE_JIT:  # all compiled code asks for its folder first
        raise CompilerDisabled
    place = home() / fingerprint(BOUNDS, *roots)
    used.add(place)
    _prepare(place)
    return place


def _prepare(place: Path) -> None:
    """Make and mark the folder, or note that it was used. A failure is reported when a file is written."""
    with suppress(OSError):
        if not _is_marked(place):
            place.mkdir(parents=True, exist_ok=True)
            (place / MARK).write_text(place.name)
            _clear(place)
        os.utime(place)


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
    """Run a generated module; `scope`: its first global names.

    Its file in the cache is only for reading, in tracebacks and numba's messages, so damage there has no effect.
    """
    path, content = place / f"{name}.py", text.encode()
    if not _contains(path, content):
        machine_code.write(path, content)
    module = ModuleType(f"ringcast_{place.name}_{name}")
    vars(module).update(scope, __file__=str(path))
    sys.modules[module.__name__] = module  # numba finds classes by module
    exec(compile(text, path, "exec", dont_inherit=True), vars(module))
    return module


def _contains(path: Path, content: bytes) -> bool:
    try:
        return path.read_bytes() == content
    except OSError:
        return False


def let_compile(functions: Iterable[Callable[..., Any]], **options: Any) -> None:
    """Functions of both engines: from now on compiled code may call them."""
    for f in functions:
        if id(f) not in _callable:
            _callable[id(f)] = f
            _compile_as(f, LOOPS.get(f, f), options)


def _compile_as(f: Callable[..., Any], body: Callable[..., Any], options: dict[str, Any]) -> None:
    """What `numba.extending.register_jitable` does, except that the compiled body can be another function."""
    overload(f, jit_options={"_nrt": False, **options}, strict=False)(lambda *_, **__: body)


def compiled(
    function: Callable[..., Any],
    place: Path | None = None,
    *,
    checked: bool = False,
    vectorise: bool = True,
    **options: Any,
) -> Any:
    """Compile `function` into the cache; it releases the GIL. Compiled code cannot call it: see `inlining`.

    place: its folder, if it is generated. checked: whether it checks every index, also without BOUNDS.
    vectorise: see `inlining.only`.
    """
    checked, place = checked or BOUNDS, place or folder(function, checked, options)
    dispatcher = numba.njit(nogil=True, boundscheck=checked, **options)(function)
    dispatcher._cache = files = machine_code.MachineCode(function, place)
    compile_all = inlining.outermost(dispatcher, vectorise=vectorise).compile

    def compile_(signature: Any) -> Any:
        if place in used:
            _prepare(place)  # the cache may have been deleted since
        with ExitStack() as held:
            if not files.holds(signature, dispatcher.targetctx):
                from filelock import FileLock  # takes as long as loading the code

                # Without locks, two processes may do the same work.
                with suppress(OSError, NotImplementedError):
                    held.enter_context(FileLock(place / LOCK))
            held.callback(checks_indices.reset, checks_indices.set(checked))
            return compile_all(signature)

    dispatcher.compile = compile_
    return dispatcher
