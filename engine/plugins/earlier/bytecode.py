"""Finds the code that replaces a function's bytecode from another version of Python. That bytecode is never run.

The author's code is compiled from the stored sources. A library's local function, such as the wrapper of a decorator, is
taken from the installed library, as are the functions that a pickle only names.
"""

import ast
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from importlib.util import find_spec
from types import CodeType
from typing import Any, NamedTuple, cast

from engine.core.source import columns, names, nested_codes
from engine.plain.own_modules import NOT_PLUGINS
from engine.plugins.earlier.names import present_module


class StoredCode(NamedTuple):
    """The arguments of `CodeType`, which are the same in all versions since Python 3.11, as plain data."""

    co_argcount: int
    co_posonlyargcount: int
    co_kwonlyargcount: int
    co_nlocals: int
    co_stacksize: int
    co_flags: int
    co_code: bytes
    co_consts: tuple[Any, ...]
    co_names: tuple[str, ...]
    co_varnames: tuple[str, ...]
    co_filename: str
    co_name: str
    co_qualname: str
    co_firstlineno: int
    co_linetable: bytes
    co_exceptiontable: bytes
    co_freevars: tuple[str, ...]
    co_cellvars: tuple[str, ...]


def replacements(stored: StoredCode, module: str, sources: Mapping[str, str]) -> list[CodeType]:
    """Return each code object of this Python that may be the stored function of this module."""
    if (path := stored.co_filename) not in sources:
        # The copy of a function has only the global variables that its stored code reads.
        return [
            x
            for x in _library_codes(present_module(module))
            if _identity(x) == _identity(stored) and names(x) == set(_names(stored))
        ]
    found = [
        x
        for x in _source_codes(path, sources[path])
        if x.co_firstlineno == stored.co_firstlineno and _identity(x) == _identity(stored)
    ]
    if len(found) > 1:  # several lambdas in a line; the table of positions has one format in all versions
        stored_columns = columns(found[0].replace(co_linetable=stored.co_linetable))
        return [x for x in found if columns(x) & stored_columns] or found
    return found


def _identity(code: CodeType | StoredCode) -> tuple[Any, ...]:
    """Return a function's qualified name, its arguments, and its free variables in the order of its closure."""
    name = re.sub(r"<(list|set|dict)comp>\.", "", code.co_qualname)  # Python 3.12 inlines comprehensions
    return name, code.co_varnames[: code.co_argcount + code.co_kwonlyargcount], code.co_freevars


def _names(stored: StoredCode) -> Iterator[str]:
    """Yield the global names and attributes that stored code and its nested code read."""
    yield from stored.co_names
    for constant in stored.co_consts:
        if isinstance(constant, StoredCode):
            yield from _names(constant)


@lru_cache(maxsize=16)
def _source_codes(path: str, text: str) -> list[CodeType]:
    """Compile a stored file or notebook cell without running it, and return all its code objects."""
    with suppress(SyntaxError):
        code = compile(text, path, "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, dont_inherit=True)
        return list(nested_codes(code))
    return []


@lru_cache(maxsize=16)
def _library_codes(module: str) -> list[CodeType]:
    """Return all code objects of an installed module, or nothing if the module may be an author's."""
    with suppress(ImportError):
        spec = find_spec(module) if module.partition(".")[0] in NOT_PLUGINS else None
        if spec and (code := cast("Any", spec.loader).get_code(module)):
            return list(nested_codes(code))
    return []
