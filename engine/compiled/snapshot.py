"""Copies functions together with all that they read, so that the cache's key and the compiler see the same values.

Theory of operation. numba builds the global values of a function into its machine code, and keeps that code for as long as
the function exists. So the functions of a protocol are never compiled themselves. A `Snapshot` copies them, and gives each
copy its own globals, which hold copies in turn. Nothing else refers to the copies, so they cannot change, and numba has no
earlier code for them. The snapshot also notes where it has read each value, which tells whether it is still current.

docs/engine.md lists all that compiled code depends on, under "When code is compiled again".
"""

from collections.abc import Callable, Mapping
from functools import lru_cache, partial
from operator import call, is_
from types import CellType, FunctionType, ModuleType
from typing import Any

import numba
import numpy as np
from numba.core.dispatcher import Dispatcher
from numba.core.registry import cpu_target
from numba.extending import overload

from engine.compiled.slices import LOOPS
from engine.core.origin import RINGCAST
from engine.core.source import global_names, names

Options = Mapping[str, Any]

LIBRARIES = ("numba", "llvmlite", "numpy", "builtins", "math", "typing")
"""The functions of these libraries are not copied. The cache's key includes their versions instead."""
GENERATORS = tuple(
    f"engine.compiled.{name}"
    for name in (
        *("cache", "codegen", "inlining", "machine_code", "memory", "slices", "snapshot", "sparse", "units"),
    )
)
"""These modules affect all compiled code. Their functions are not copied, and their source is part of every key."""
FOREIGN = "__main__"
"""The module of all copies of a plug-in's code. The real name changes with every edit, and stored code would import it."""
_MISSING = object()
_global_names = lru_cache(maxsize=4096)(global_names)
_declared: dict[Callable[..., Any], Options] = {}


def compilable(**options: Any) -> Callable[[Any], Any]:
    """Return a decorator that lets compiled code call a function. Its copies get these options of numba too."""

    def declare(f: Callable[..., Any]) -> Callable[..., Any]:
        if f not in _declared:
            _declared[f] = {"_nrt": False, **options}
            _register(f, LOOPS.get(f, f), _declared[f])
        return f

    return declare


def _register(f: Callable[..., Any], body: Callable[..., Any], options: Options) -> None:
    """Make compiled calls of `f` run `body`. This is `numba.extending.register_jitable` with a replaceable body."""
    overload(f, jit_options={"no_cfunc_wrapper": True, **options}, strict=False)(lambda *_, **__: body)


def _module_of(value: object) -> str:
    """Return the name of the module that defines a value. `functools.wraps` gives a function another `__module__`."""
    if isinstance(value, FunctionType):
        return str(value.__globals__.get("__name__"))
    return str(getattr(value, "__module__", ""))


def is_fixed(value: object) -> bool:
    """Return whether a function belongs to a library or a code generator, so that a version or a source text covers it."""
    module = _module_of(value)
    return module.partition(".")[0] in LIBRARIES or module in GENERATORS


def is_foreign(value: object) -> bool:
    """Return whether a function, class or module belongs neither to Ringcast nor to one of the `LIBRARIES`."""
    module = value.__name__ if isinstance(value, ModuleType) else _module_of(value)
    return module.partition(".")[0] not in (*RINGCAST, *LIBRARIES)


class _Reads:
    """Notes values as they are read, and later tells whether reading them again gives the same."""

    def __init__(self) -> None:
        self._getters: list[Callable[[], Any]] = []
        self._values: dict[
            tuple[Any, ...], Any
        ] = {}  # by the getter's function, and the ids of its arguments
        self.arrays: list[tuple[Any, Any]] = []  # each with its copy

    def __call__(self, get: Callable[..., Any], *arguments: Any) -> Any:
        """Return `get(*arguments)`, and note it. Many functions read the same name, which is noted once."""
        if (key := (get, *map(id, arguments))) not in self._values:
            self._values[key] = (getter := partial(get, *arguments))()
            self._getters.append(getter)
        return self._values[key]

    def are_current(self) -> bool:
        """Return whether every name still refers to the same object, and every array still has the same content."""
        if not (self._getters or self.arrays):
            return True
        return all(map(is_, map(call, self._getters), self._values.values())) and all(
            (x.dtype, x.shape, x.tobytes()) == (y.dtype, y.shape, y.tobytes()) for x, y in self.arrays
        )


class Snapshot:
    """The copy `value` of functions and other values, with all that they reach.

    options: numba's options for further functions that compiled code may call, besides those that are `compilable`.
    """

    def __init__(self, value: Any, options: Mapping[Any, Options] | None = None) -> None:
        self._options = options or {}
        self._copies: dict[Any, Any] = {}  # of functions and modules, by their originals
        self._own, self._plugin = _Reads(), _Reads()  # by Ringcast's functions, and by all others
        self._plugin_names: set[str] = set()
        self._is_registered = False
        self.value = self._copy(value, self._own)
        # A plug-in may pass a module to a helper, which then reads its constants.
        for module in [x for x in self._copies if isinstance(x, ModuleType)]:
            data = {k for k, x in vars(module).items() if not (callable(x) or isinstance(x, ModuleType))}
            self._copy_attributes(module, self._plugin_names & data, self._plugin)

    @property
    def jitted(self) -> list[Any]:
        """The copied functions that their author has decorated with `numba.njit`."""
        return [x for x in self._copies if isinstance(x, Dispatcher)]

    def is_current(self) -> bool:
        """Return whether nothing that has been copied has changed since. For a protocol, this takes about 0.3 ms."""
        return self._own.are_current() and self.is_plugin_current()

    def is_plugin_current(self) -> bool:
        """Do the same as `is_current`, but much faster, because it leaves out what Ringcast's own functions read."""
        return self._plugin.are_current()

    def register(self) -> None:
        """Let compiled code call the copies. numba never forgets a function, so this waits until it has to compile."""
        if self._is_registered:
            return
        self._is_registered = True
        cpu_target.typing_context.refresh()
        for f, copy in self._copies.items():
            if f in self._options or f in _declared:
                _register(copy, copy, {"_nrt": False, **self._options.get(f, {}), **_declared.get(f, {})})
            elif isinstance(f, FunctionType) and _numba_knows(f):
                _register(copy, copy, {})

    def _copy(self, value: Any, read: _Reads) -> Any:
        """Return a copy of a value, or the value itself if it cannot change or cannot be compiled."""
        if isinstance(value, FunctionType | Dispatcher):
            if value not in self._copies and not is_fixed(value):
                (self._copy_function if isinstance(value, FunctionType) else self._copy_jitted)(value)
            return self._copies.get(value, value)
        if isinstance(value, ModuleType):
            return self._copies.setdefault(
                value, ModuleType(FOREIGN if is_foreign(value) else value.__name__)
            )
        if isinstance(value, np.ndarray | np.void):
            read.arrays.append((value, copy := value.copy(order="K")))
            return copy
        if isinstance(value, tuple):
            kind = type(value) if hasattr(value, "_fields") else tuple
            return tuple.__new__(kind, [self._copy(item, read) for item in value])
        if isinstance(value, list):
            return [self._copy(item, read) for item in value]
        if isinstance(value, dict):
            return {key: self._copy(item, read) for key, item in value.items()}
        if isinstance(value, type) and issubclass(value, tuple):
            read(getattr, value.__new__, "__defaults__", None)
        return value

    def _copy_function(self, original: Any) -> None:
        """Copy a function with its code, its default arguments, its closure and the globals that it reads."""
        f: Any = LOOPS.get(original, original)
        module, read = (FOREIGN, self._plugin) if is_foreign(f) else (_module_of(f), self._own)
        code, scope = read(getattr, f, "__code__"), {"__name__": module}
        cells, attributes = tuple(CellType() for _ in code.co_freevars), names(code)
        if read is self._plugin:
            self._plugin_names |= attributes
        # The copy is noted before it is filled, because functions may call each other.
        copy = self._copies[original] = FunctionType(code, scope, f.__name__, None, cells)
        copy.__module__, copy.__qualname__ = module, f.__qualname__
        copy.__defaults__ = self._copy(read(getattr, f, "__defaults__"), read)
        if code.co_kwonlyargcount and (defaults := read(getattr, f, "__kwdefaults__")):
            copy.__kwdefaults__ = {name: self._copy(read(defaults.get, name), read) for name in defaults}
        for cell, source in zip(cells, f.__closure__ or (), strict=True):
            cell.cell_contents = self._copy(read(getattr, source, "cell_contents"), read)
        # A script's variable may be named like an attribute. Telling them apart is too slow for all of Ringcast's code.
        for name in sorted(
            _global_names(code) if read is self._plugin else attributes & f.__globals__.keys()
        ):
            if (value := read(f.__globals__.get, name, _MISSING)) is _MISSING:
                value = read(f.__builtins__.get, name, _MISSING)
            if value is not _MISSING:
                scope[name] = self._copy(value, read)
            if isinstance(value, ModuleType):
                self._copy_attributes(value, attributes, read)

    def _copy_attributes(self, module: ModuleType, attributes: set[str], read: _Reads, *outer: Any) -> None:
        """Add these attributes to the copy of a module, and likewise to the modules among them, except for `outer`."""
        copy = vars(self._copies[module])
        # The `__getattr__` of a library would warn of its former names.
        get = vars(module).get if module.__name__.partition(".")[0] in LIBRARIES else partial(getattr, module)
        # A plug-in's missing attributes are noted too, because its author may add them after an error.
        for name in sorted(attributes if read is self._plugin else attributes & vars(module).keys()):
            if (value := read(get, name, _MISSING)) is not _MISSING:
                copy[name] = self._copy(value, read)
            if isinstance(value, ModuleType) and value not in outer:
                self._copy_attributes(value, attributes, read, *outer, module)

    def _copy_jitted(self, original: Any) -> None:
        """Copy a function of `numba.njit`, unless it has explicit signatures, for which numba has compiled it already."""
        if original._can_compile:
            f = self._copy(original.py_func, self._plugin)
            self._copies.setdefault(original, numba.jit(f, locals=original.locals, **original.targetoptions))


def _numba_knows(f: FunctionType) -> bool:
    """Return whether a function has been registered with numba, as `numba.extending.register_jitable` does."""
    try:
        return cpu_target.typing_context.resolve_value_type(f) is not None
    except ValueError:
        return False
