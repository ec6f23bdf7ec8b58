"""Make machine code only for the outermost function: compiling then takes a third less time.

numba compiles every function that another one calls on its own as well: it optimises it together with all that it calls,
and again within each caller. Here only the outermost function ever runs. It is optimised with everything inlined either
way, so it is as fast. The wrappers that numba makes for callers in C are not needed.

This replaces private methods of numba. With a numba whose internals may differ, everything is compiled plainly.
"""

import gc
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pkgutil import resolve_name
from typing import Any

import numba

KNOWN_VERSIONS = ("0.68.",)
"""Add a version when the tests of the compiled engine pass with it. Under the same names it may do other things."""
_LIBRARY = "numba.core.codegen:JITCodeLibrary"
_REPLACED = {
    "_optimize_functions": _LIBRARY,
    "_optimize_final_module": _LIBRARY,
    "_finalize_final_module": _LIBRARY,
    "set_env": "numba.core.codegen:JITCPUCodegen",
    "create_cfunc_wrapper": "numba.core.lowering:BaseLower",
    "_get_impl": "numba.core.typing.templates:_OverloadFunctionTemplate",
}
"""Methods, each with its class."""
_LOCK = "numba.core.compiler_lock:global_compiler_lock"


def _find_originals() -> dict[str, Any]:
    """numba's own methods by name; none if its internals may differ."""
    if not numba.__version__.startswith(KNOWN_VERSIONS):
        return {}
    try:
        resolve_name(_LOCK)
        return {method: resolve_name(f"{owner}.{method}") for method, owner in _REPLACED.items()}
    except (ImportError, AttributeError):
        return {}


_ORIGINALS = _find_originals()


def outermost(dispatcher: Any) -> Any:
    """Let this function of `numba.njit` compile within `only`, and return it. Compiled code cannot call it then."""
    compile_plainly = dispatcher.compile

    def compile_(signature: Any) -> Any:
        with only(dispatcher.py_func.__qualname__):
            return on_large_stack(compile_plainly, signature)

    dispatcher.compile = compile_
    return dispatcher


def on_large_stack(function: Callable[[Any], Any], argument: Any) -> Any:
    """Call a function that recurses deeply, as numba's compiler does.

    CPython maps 16 kB for frames whenever a call finds no room, and unmaps them when it returns. That takes a tenth of the
    time to compile. This frame asks for just over 1 MB and gets 2 MB, so all later frames find room.
    """
    return function(argument)


on_large_stack.__code__ = on_large_stack.__code__.replace(co_stacksize=1 << 17)


@contextmanager
def only(name: str) -> Iterator[None]:
    """Within this context numba makes machine code only for functions of this name; other threads wait.

    It changes nothing where numba's internals may differ.
    """
    if not _ORIGINALS:
        yield
        return

    def optimise_defined(library: Any, module: Any) -> None:
        """numba sets up an optimiser even for a function that is only declared."""
        module.data_layout = library._codegen._data_layout
        for function in module.functions:
            if not function.is_declaration:
                passes, builder = library._codegen._function_pass_manager()
                passes.run(function, builder)

    def optimise_wanted(library: Any) -> None:
        if library.name == name:
            _ORIGINALS["_optimize_final_module"](library)

    def emit_wanted(library: Any) -> None:
        if library.name == name:
            _ORIGINALS["_finalize_final_module"](library)
        else:  # only prepare it for linking
            library._finalize_dynamic_globals()
            library._finalized = True

    def set_env_if_defined(codegen: Any, place: str, env: Any) -> None:
        if codegen._engine.is_symbol_defined(place):
            _ORIGINALS["set_env"](codegen, place, env)

    def find_once(template: Any, args: Any, kws: Any) -> Any:
        """numba compiles a function again for callers with other options. Here they differ only in who is inlined."""
        key = template.context, tuple(args), tuple(kws.items())
        if key not in template._impl_cache:
            return template._build_impl(key, args, kws)
        return template._impl_cache[key]

    replacements = {
        "_optimize_functions": optimise_defined,
        "_optimize_final_module": optimise_wanted,
        "_finalize_final_module": emit_wanted,
        "set_env": set_env_if_defined,
        "create_cfunc_wrapper": lambda lower: None,
        "_get_impl": find_once,
    }
    with resolve_name(_LOCK):
        _set_methods(replacements)
        collects = gc.isenabled()
        gc.disable()  # nearly all that numba makes stays alive; looking through it takes a tenth of the time
        try:
            yield
        finally:
            if collects:
                gc.enable()
            _set_methods(_ORIGINALS)


def _set_methods(methods: dict[str, Any]) -> None:
    for method, function in methods.items():
        setattr(resolve_name(_REPLACED[method]), method, function)
