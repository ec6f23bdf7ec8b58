"""Make machine code only for the outermost function: compiling then takes a third less time.

numba compiles every function that another one calls on its own as well: it optimises it together with all that it calls,
and again within each caller. Here only the outermost function ever runs. It is optimised with everything inlined either
way, so it is as fast. The wrappers that numba makes for callers in C are not needed.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from numba.core.codegen import JITCodeLibrary, JITCPUCodegen
from numba.core.compiler_lock import global_compiler_lock
from numba.core.lowering import BaseLower
from numba.core.typing.templates import _OverloadFunctionTemplate

_OPTIMISE, _EMIT = JITCodeLibrary._optimize_final_module, JITCodeLibrary._finalize_final_module
_OPTIMISE_FUNCTIONS = JITCodeLibrary._optimize_functions
_SET_ENV = JITCPUCodegen.set_env
_WRAP_FOR_C = BaseLower.create_cfunc_wrapper
_FIND = _OverloadFunctionTemplate._get_impl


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

    It replaces private functions of numba. Run the tests of the compiled engine after an update of numba.
    """

    def optimise_defined(library: Any, module: Any) -> None:
        """numba sets up an optimiser even for a function that is only declared."""
        module.data_layout = library._codegen._data_layout
        for function in module.functions:
            if not function.is_declaration:
                passes, builder = library._codegen._function_pass_manager()
                passes.run(function, builder)

    def optimise_wanted(library: Any) -> None:
        if library.name == name:
            _OPTIMISE(library)

    def emit_wanted(library: Any) -> None:
        if library.name == name:
            _EMIT(library)
        else:  # only prepare it for linking
            library._finalize_dynamic_globals()
            library._finalized = True

    def set_env_if_defined(codegen: Any, place: str, env: Any) -> None:
        if codegen._engine.is_symbol_defined(place):
            _SET_ENV(codegen, place, env)

    def find_once(template: Any, args: Any, kws: Any) -> Any:
        """numba compiles a function again for callers with other options. Here they differ only in who is inlined."""
        key = template.context, tuple(args), tuple(kws.items())
        if key not in template._impl_cache:
            return template._build_impl(key, args, kws)
        return template._impl_cache[key]

    with global_compiler_lock:
        JITCodeLibrary._optimize_functions = optimise_defined
        JITCodeLibrary._optimize_final_module = optimise_wanted
        JITCodeLibrary._finalize_final_module = emit_wanted
        JITCPUCodegen.set_env = set_env_if_defined
        BaseLower.create_cfunc_wrapper = lambda lower: None
        _OverloadFunctionTemplate._get_impl = find_once
        try:
            yield
        finally:
            JITCodeLibrary._optimize_functions = _OPTIMISE_FUNCTIONS
            JITCodeLibrary._optimize_final_module = _OPTIMISE
            JITCodeLibrary._finalize_final_module = _EMIT
            JITCPUCodegen.set_env = _SET_ENV
            BaseLower.create_cfunc_wrapper = _WRAP_FOR_C
            _OverloadFunctionTemplate._get_impl = _FIND
