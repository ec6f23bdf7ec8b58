"""Stores machine code in a folder of the cache, with one file for each function, signature and processor.

This replaces numba's own disk cache, which loads whatever a file contains and raises an error when it cannot write. A
flipped bit in machine code can crash the process or silently change a result, so each file here begins with a checksum. A
file that does not match its checksum is deleted, and the function is compiled again. There is no index to be damaged: the
name of a file is a hash of what it was compiled for.
"""

import pickle
import uuid
import warnings
from collections.abc import Callable
from contextlib import suppress
from hashlib import blake2b
from itertools import count
from pathlib import Path
from typing import Any

from llvmlite.binding import address_of_symbol
from numba.core.bytecode import FunctionIdentity
from numba.core.caching import NullCache
from numba.core.compiler import CompileResult
from numba.core.serialize import dumps
from numba.core.sigutils import normalize_signature

from engine.compiled import inlining
from engine.compiled.toolchain import numba_settings

SUFFIX = ".nbc"
CHECKSUM_BYTES = 16
_FORMAT = b"2"
"""Part of every checksum. Files without it may hold code for other values than their key says, and count as damaged."""


class MachineCode(NullCache):
    """The disk cache that numba consults before it compiles `function`. `place` is its folder.

    `prepare` is called whenever nothing can be loaded, so that numba has to compile.
    """

    def __init__(
        self, function: Callable[..., Any], place: Path, prepare: Callable[[], None] = lambda: None
    ) -> None:
        self.function, self.place, self._prepare = function, place, prepare

    @property
    def cache_path(self) -> str:
        """The path of this function's cache folder."""
        return str(self.place)

    def holds(self, signature: Any, context: Any) -> bool:
        """Whether the function has been compiled for this signature, and its file is intact."""
        return _verified(self._file(signature, context.codegen())) is not None

    def load_overload(self, signature: Any, context: Any) -> Any:
        """Load the compiled function for this signature, or return None if it has to be compiled."""
        if (result := self._load(signature, context)) is None:
            self._prepare()
        return result

    def _load(self, signature: Any, context: Any) -> Any:
        """Return the compiled function from its file, or None if there is no usable file.

        numba's cache always refreshes the context first, which takes 0.25 s. That also starts numba's runtime and gives
        addresses to its symbols, without which the code would crash. So it is done here if a symbol has no address.
        """
        content = _verified(self._file(signature, context.codegen()))
        if content is None:
            return None
        try:
            compiled_for, symbols, parts = pickle.loads(content)  # noqa: S301 (the cache holds code in any case)
            if not all(map(address_of_symbol, symbols)):
                context.refresh()
            return CompileResult._rebuild(context, *parts) if compiled_for == signature else None
        except Exception:  # the file is intact, but refers to something that this process lacks
            return None

    def save_overload(self, signature: Any, result: Any) -> None:
        """Store a compiled function, unless it contains addresses that are valid only in this process."""
        if not (result.lifted or result.library.has_dynamic_globals):
            path, content = (
                self._file(signature, result.codegen),
                dumps((signature, _external_symbols(result), inlining.reduced(result))),
            )
            write(path, _checksum(path, content) + content)

    def _file(self, signature: Any, codegen: Any) -> Path:
        """Return the path of the cache file for this signature and processor, and numba's present settings."""
        code = self.function.__code__
        target = codegen.magic_tuple(), numba_settings()
        # The name of a `memory.Reference` omits the layout of its tuple.
        layouts = [str(getattr(x, "inner", "")) for x in normalize_signature(signature)[0]]
        key = ascii((self.function.__module__, code.co_code, str(signature), layouts, target))
        return (
            self.place
            / f"{code.co_name.strip('<>')}.{blake2b(key.encode(), digest_size=8).hexdigest()}{SUFFIX}"
        )


def use_unique_names() -> None:
    """Give the functions that numba compiles next names that no other file of the cache has.

    Loaded files share all functions of the same name. A name omits the layout of the arguments, and numba tells such
    functions apart by a number that each process counts from 1. Code could then call a function for another layout.
    """
    FunctionIdentity._unique_ids = count(uuid.uuid4().int >> 64)


def _external_symbols(result: Any) -> list[str]:
    """The functions and variables that compiled code expects to find in the process."""
    module = result.library._final_module
    declared = (
        symbol.name for symbol in (*module.functions, *module.global_variables) if symbol.is_declaration
    )
    return [name for name in declared if not name.startswith("llvm.")]


def is_in(place: Path) -> bool:
    """Return whether the folder `place` holds machine code, all of which is intact."""
    intact = [_verified(path) is not None for path in place.glob(f"*{SUFFIX}")]
    return bool(intact) and all(intact)


def write(path: Path, content: bytes) -> None:
    """Replace a file of the cache in one step. If that fails, only warn: everything works without the cache."""
    part = path.with_name(f"{uuid.uuid4().hex[:16]}.part")
    try:
        part.write_bytes(content)
        part.replace(path)
    except OSError as error:
        with suppress(OSError):
            part.unlink()
        warnings.warn(
            f"the compile cache cannot write {path} ({error.strerror}), so the next start may have to compile again. "
            "Free some disk space, delete that folder, or set RINGCAST_CACHE to another folder",
            stacklevel=1,
        )


def _verified(path: Path) -> bytes | None:
    """Return the content of a file after its checksum, or None if it is missing or damaged. A damaged file is deleted."""
    try:
        data = path.read_bytes()
        if data[:CHECKSUM_BYTES] == _checksum(path, content := data[CHECKSUM_BYTES:]):
            return content
        path.unlink()
    except OSError:
        pass
    return None


def _checksum(path: Path, content: bytes) -> bytes:
    """Return a hash of the content and the names of the file and its folder, so that a misplaced file counts as damaged."""
    return blake2b(_FORMAT + ascii(path.parts[-2:]).encode() + content, digest_size=CHECKSUM_BYTES).digest()
