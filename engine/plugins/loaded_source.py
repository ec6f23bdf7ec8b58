"""Finds the source of a function as it was imported, which differs from its file after an edit without a reload."""

import inspect
import linecache
from collections.abc import Iterable
from functools import lru_cache
from types import CodeType, FunctionType
from typing import NamedTuple
from weakref import WeakKeyDictionary

from engine.core.source import names, nested_codes
from engine.plugins.rewriting import REWRITTEN
from engine.plugins.watched_sites import SEE, WATCHES


class _Source(NamedTuple):
    """The source of a function's `code`: its `definition`, and the text of its `file`. Both are empty if unknown."""

    code: CodeType
    definition: str
    file: str


_known: WeakKeyDictionary[FunctionType, _Source] = WeakKeyDictionary()


def source_of(f: FunctionType) -> _Source:
    """Return the source of a function's current code. It is remembered, so later edits of the file do not change it."""
    if f not in _known or _known[f].code is not f.__code__:
        try:
            definition = inspect.getsource(f.__code__)
        except OSError, SyntaxError:  # typed at a prompt that keeps no source, or the file was edited
            definition = ""
        remember(f, definition)
        if not _compiles_to(_known[f].file, f):
            _known[f] = _Source(f.__code__, "", "")
    return _known[f]


def remember(f: FunctionType, definition: str) -> None:
    """Record the definition of a function, such as a copy that another process has sent."""
    _known[f] = _Source(f.__code__, definition, "".join(linecache.getlines(f.__code__.co_filename)))


def changed_files(functions: Iterable[FunctionType]) -> list[str]:
    """Return the paths of the files that have been edited since these functions were imported from them."""
    files = {(f.__code__.co_filename, source_of(f).file) for f in functions}
    for path, _ in files:
        linecache.checkcache(path)
    return sorted({path for path, text in files if "".join(linecache.getlines(path)) not in ("", text)})


def _compiles_to(text: str, f: FunctionType) -> bool:
    """Return whether this text of the function's file gives the function's code."""
    code = f.__code__
    # Ringcast and pytest recompile functions from the current text. A notebook's cell is not a module's file.
    is_recompiled = REWRITTEN in code.co_consts or any(
        name in (SEE, WATCHES) or not name.isidentifier() for name in names(code)
    )
    return is_recompiled or f.__globals__.get("__file__") != code.co_filename or code in _codes(text)


@lru_cache(maxsize=16)
def _codes(text: str) -> frozenset[CodeType]:
    """Compile a module, and return all its code objects. They compare by their content and their lines."""
    try:
        return frozenset(nested_codes(compile(text, "<module>", "exec", dont_inherit=True)))
    except SyntaxError, ValueError:
        return frozenset()
