"""Computes the cache key of compiled code: a hash of functions as they are loaded, with all that they call and read.

numba builds the callees and the global values of a function into its machine code, wherever they are defined. So the hash
follows every name. It holds no paths, times or line numbers, so neither comments nor the program's folder affect it.
Decorators and the generators of machine code cannot be followed by name, so their files count as text.
"""

import platform
import re
import sys
from collections.abc import Iterator
from hashlib import blake2b
from pathlib import Path
from types import CodeType, FunctionType, ModuleType

import llvmlite
import numba
import numpy as np

from engine.core.source import names

LIBRARIES = ("numba", "llvmlite", "numpy", "builtins", "math", "typing")
"""The hash includes the versions of these libraries instead of their code."""
GENERATORS = tuple(
    f"engine.compiled.{name}"
    for name in ("cache", "codegen", "inlining", "machine_code", "memory", "slices", "sparse")
)
"""These modules affect all compiled code, so their source is part of every hash."""
_TEXTS = {
    f"engine.{package}.{path.stem}": path.read_bytes()  # at the start: later edits concern later processes
    for package in ("compiled", "kernels")
    for path in (Path(__file__).parents[1] / package).glob("*.py")
}
_VERSIONS = (numba.__version__, llvmlite.__version__, np.__version__, platform.python_version(), sys.platform)


def fingerprint(*roots: object) -> str:
    """Return a hash of these values, all that they reach, and the compiler's version, as 16 hexadecimal digits."""
    seen: dict[object, int] = {}
    parts = list(_describe((_VERSIONS, roots), seen))
    # The source text counts too, for the code generators and for each module of `_TEXTS` whose functions were reached.
    modules = {*GENERATORS, *(getattr(thing, "__module__", "") for thing in seen)}
    texts = [_TEXTS[name] for name in sorted(modules & _TEXTS.keys())]
    return blake2b(b"\0".join([ascii(parts).encode(), *texts]), digest_size=8).hexdigest()


def _describe(value: object, seen: dict[object, int]) -> Iterator[str]:
    """Yield strings that identify a value and its contents for hashing. `seen` numbers the functions visited so far."""
    if isinstance(value, tuple | list):
        yield f"{len(value)} in {type(value).__qualname__} {getattr(value, '_fields', '')}"
        for item in value:
            yield from _describe(item, seen)
    elif isinstance(value, dict):
        yield from _describe(list(value.items()), seen)
    elif isinstance(value, set | frozenset):
        yield from _describe(sorted(value, key=repr), seen)
    elif isinstance(value, np.ndarray | np.generic):
        yield f"{value.dtype} {value.shape} {value.tobytes().hex()}"
    elif isinstance(value, CodeType):
        yield f"{value.co_code.hex()} {value.co_argcount} {value.co_kwonlyargcount}"
        yield from _describe((value.co_names, value.co_varnames, value.co_consts), seen)
    elif isinstance(value, ModuleType):
        yield value.__name__
    elif callable(value):
        yield from _describe_callable(value, seen)
    else:
        # Memory addresses differ between processes, so they are removed.
        yield re.sub(r" at 0x\w+", "", repr(value))


def _describe_callable(value: object, seen: dict[object, int]) -> Iterator[str]:
    """Yield strings that identify a function or class, including a function's code and the globals that it reads."""
    module = str(getattr(value, "__module__", ""))
    yield f"{module} {getattr(value, '__qualname__', None) or value!r}"  # the cache finds it by these names
    # The hash already covers libraries by their versions, and the code generators by their source text.
    if not isinstance(value, type) and (module.partition(".")[0] in LIBRARIES or module in GENERATORS):
        return
    if not isinstance(value, FunctionType):  # a named tuple, an enumeration, or what numba has wrapped
        for name in ("_fields", "_field_defaults", "__members__", "targetoptions", "locals", "__wrapped__"):
            part = getattr(value, name, None)
            yield from _describe(dict(part) if part and name == "__members__" else part, seen)
    elif value in seen:
        yield f"function {seen[value]}"
    else:
        seen[value] = len(seen)
        cells = [cell.cell_contents for cell in value.__closure__ or ()]
        yield from _describe((value.__code__, value.__defaults__, value.__kwdefaults__, cells), seen)
        yield from _describe(list(_read(value.__globals__, sorted(names(value.__code__)), ())), seen)


def _read(scope: dict[str, object], read: list[str], within: tuple[object, ...]) -> Iterator[object]:
    """Yield (name, value) for each name in `read` that `scope` defines, and search the modules among them likewise.

    Library modules are not searched. `within` has the modules that are already being searched, which prevents cycles.
    """
    for name in read:
        if name in scope:
            value = scope[name]
            yield name, value
            is_searched_module = (
                isinstance(value, ModuleType) and value.__name__.partition(".")[0] not in LIBRARIES
            )
            if is_searched_module and value not in within:
                yield from _read(vars(value), read, (*within, value))
