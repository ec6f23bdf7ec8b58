"""Computes the cache key of compiled code: a hash of functions as they are loaded, with all that they call and read.

numba builds the callees and the global values of a function into its machine code, wherever they are defined. So the hash
covers a `Snapshot`, which follows every name. It holds no paths, times or line numbers, so neither comments nor the
program's folder affect it, and a plug-in's docstrings do not either. Decorators and the generators of machine code cannot
be followed by name, so their files count as text.
"""

import dis
import re
import uuid
from collections.abc import Iterator
from enum import Enum
from functools import lru_cache
from hashlib import blake2b
from inspect import CO_HAS_DOCSTRING
from pathlib import Path
from types import CodeType, FunctionType, ModuleType, NoneType
from typing import Any

import numpy as np
from numba.core.dispatcher import Dispatcher

from engine.compiled.snapshot import GENERATORS, Snapshot, is_fixed, is_foreign
from engine.compiled.toolchain import numba_settings, versions

_TEXTS = {
    f"engine.{package}.{path.stem}": path.read_bytes()  # at the start: later edits concern later processes
    for package in ("compiled", "kernels")
    for path in (Path(__file__).parents[1] / package).glob("*.py")
}


def fingerprint(*roots: object) -> str:
    """Return a hash of these values, all that they reach, and the compiler's version and settings, as 16 hex digits."""
    seen: dict[object, int] = {}
    parts = list(_describe((versions(), numba_settings(), Snapshot(roots).value), seen))
    # The source text counts too, for the code generators and for each module of `_TEXTS` whose functions were reached.
    modules = {*GENERATORS, *(thing.__module__ for thing in seen if not isinstance(thing, type | ModuleType))}
    texts = [_TEXTS[name] for name in sorted(modules & _TEXTS.keys())]
    return blake2b(b"\0".join([ascii(parts).encode(), *texts]), digest_size=8).hexdigest()


def _describe(value: Any, seen: dict[object, int]) -> Iterator[str]:
    """Yield strings that identify a value of a snapshot. `seen` numbers the functions, classes and modules so far."""
    if type(value) in (str, int, float, NoneType):
        yield repr(value)
    elif isinstance(value, tuple | list):
        yield f"{len(value)} in {type(value).__name__}"
        for item in (type(value), *value) if hasattr(value, "_fields") else value:
            yield from _describe(item, seen)
    elif isinstance(value, dict):
        yield repr(list(value))
        yield from _describe(list(value.values()), seen)
    elif isinstance(value, set | frozenset):
        yield from _describe(sorted(value, key=repr), seen)
    elif isinstance(value, np.ndarray | np.generic):
        yield f"{value.dtype} {value.shape} {value.tobytes().hex()}"
    elif isinstance(value, Enum):  # its `repr` need not show its value
        yield from _describe((type(value), value.value), seen)
    else:
        yield from _describe_object(value, seen)


def _describe_object(value: Any, seen: dict[object, int]) -> Iterator[str]:
    """Do the work of `_describe` for code, definitions and any other value that is not plain data."""
    if isinstance(value, CodeType):
        yield f"{value.co_code.hex()} {value.co_argcount} {value.co_kwonlyargcount}"
        yield f"{value.co_names} {value.co_varnames}"
        yield from _describe(value.co_consts, seen)
    elif isinstance(value, FunctionType | ModuleType | type):
        # The number tells apart classes that have the same name and fields, such as two types of message.
        is_new = value not in seen
        yield f"definition {seen.setdefault(value, len(seen))}"
        if is_new:
            yield from _describe(_parts(value), seen)
    elif isinstance(value, Dispatcher) and value._can_compile:
        yield from _describe((value.py_func, value.targetoptions, value.locals), seen)
    elif callable(value) and getattr(value, "__module__", "") in _TEXTS:
        seen.setdefault(value, len(seen))  # an intrinsic, which the source text of its module covers
        yield f"{value.__module__} {value.__qualname__}"
    elif callable(value) and type(value).__module__.startswith("numba.") and not is_fixed(value):
        yield uuid.uuid4().hex  # numba has compiled it already, with unknown values, so no stored code fits
    elif callable(value) and hasattr(value, "__qualname__"):
        yield f"{getattr(value, '__module__', '')} {value.__qualname__}"
    else:
        # A subclass of a number may have any `repr`. Memory addresses differ between processes, so they are removed.
        number = [kind.__repr__(value) for kind in (int, float) if isinstance(value, kind)]
        yield re.sub(r" at 0x\w+", "", f"{value!r} {number}")


def _parts(value: Any) -> tuple[Any, ...]:
    """Return the values that define a function, a class or a module of a snapshot."""
    if isinstance(value, ModuleType):
        return (sorted(vars(value).items()),)
    # The cache finds it by these names. The module of a plug-in's tuple or enumeration changes with every edit.
    is_data = isinstance(value, type) and issubclass(value, tuple | Enum) and is_foreign(value)
    name = f"{'' if is_data else value.__module__} {value.__qualname__}"
    if isinstance(value, type):
        members = {key: x.value for key, x in value.__members__.items()} if issubclass(value, Enum) else None
        defaults = getattr(value.__new__, "__defaults__", None) if issubclass(value, tuple) else None
        content = Snapshot((members, getattr(value, "_fields", None), defaults)).value
        return name, issubclass(value, int), content
    if is_fixed(value):
        return (name,)
    cells = [cell.cell_contents for cell in value.__closure__ or ()]
    code = value.__code__
    if is_foreign(value):
        # The machine code of an `assert` contains its place, for the traceback.
        raises = dis.opmap["RAISE_VARARGS"] in code.co_code[::2]
        code = _instructions(code), (code.co_filename, list(code.co_lines())) if raises else None
    return name, code, value.__defaults__, value.__kwdefaults__, cells, value.__globals__


@lru_cache(maxsize=1024)
def _instructions(code: CodeType) -> tuple[Any, ...]:
    """Return what a plug-in's code does. Constants replace their numbers, which a docstring would shift."""
    steps = [(x.opcode, x.argval if x.opcode in dis.hasconst else x.arg) for x in dis.get_instructions(code)]
    parameters = code.co_argcount, code.co_kwonlyargcount, code.co_flags & ~CO_HAS_DOCSTRING
    return steps, parameters, code.co_names, code.co_varnames, code.co_exceptiontable
