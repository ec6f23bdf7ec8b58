"""Make machine code only for the outermost function, and leave out other work of numba that has no effect here.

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
from llvmlite import binding, ir
from numba.core import types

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
    "define_pipelines": "numba.core.compiler:Compiler",
    "run": "numba.core.postproc:PostProcessor",
    "generic": "numba.core.typing.npydecl:NumpyRulesArrayOperator",
}
"""Methods, each with its class."""
_NEEDLESS_PASSES = {
    *("WithLifting", "InlineClosureLikes", "MakeFunctionToJitFunction", "InlineInlinables"),
    *("FindLiterallyCalls", "LiteralUnroll", "LiteralPropagationSubPipelinePass", "NopythonRewrites"),
}
"""They look for what rules and the event loop never contain, such as inner functions and expressions of arrays."""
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
        """Only put variables into registers. The outermost function is optimised with all that it calls."""
        module.data_layout = library._codegen._data_layout
        passes = binding.create_new_module_pass_manager()
        passes.add_sroa_pass()
        passes.add_simplify_cfg_pass()
        passes.run(module, library._codegen._pass_builder())

    def optimise_wanted(library: Any) -> None:
        if library.name == name:
            passes, builder = library._codegen._module_pass_manager()
            passes.run(library._final_module, builder)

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
        "define_pipelines": _needed_passes,
        "run": _without_lifetimes,
        "generic": _array_operator,
    }
    with resolve_name(_LOCK):
        _set_methods(replacements)
        collects = gc.isenabled()
        gc.disable()  # nearly all that numba makes stays alive; looking through it takes a tenth of the time
        try:
            yield
        finally:
            if collects:
                if (
                    not gc.get_freeze_count()
                ):  # makes it all old at once, or the next collection would look at it
                    gc.freeze()
                    gc.unfreeze()
                gc.enable()
            _set_methods(_ORIGINALS)


def _counts_references() -> bool:
    """Whether the function that numba is compiling may allocate. Rules and the event loop may not."""
    from numba.core.targetconfig import ConfigStack

    flags = ConfigStack.top_or_none()
    return flags is None or bool(flags.nrt)


def _needed_passes(compiler: Any) -> Any:
    pipelines = _ORIGINALS["define_pipelines"](compiler)
    if not _counts_references() and not compiler.state.func_id.modname.startswith("numba."):
        for pipeline in pipelines:
            pipeline.passes = [x for x in pipeline.passes if x[0].__name__ not in _NEEDLESS_PASSES]
    return pipelines


def _without_lifetimes(processor: Any, *args: Any, **options: Any) -> None:
    """numba works out again and again where each variable dies, in order to release its memory there."""
    from numba.core.postproc import VariableLifetime
    from numba.core.transforms import canonicalize_cfg

    code = processor.func_ir
    if _counts_references() or code.is_generator or code.func_id.modname.startswith("numba."):
        _ORIGINALS["run"](processor, *args, **options)
    else:
        code.blocks, code.generator_info = canonicalize_cfg(code.blocks), None
        code.variable_lifetime = VariableLifetime(code.blocks)  # computes its parts only on demand


def _array_operator(template: Any, args: Any, kws: Any) -> Any:
    """numba looks for a NumPy function for each operator, and only then sees that no operand is an array."""
    if all(isinstance(x, types.Number | types.Boolean) for x in args):
        return None
    return _ORIGINALS["generic"](template, args, kws)


def reduced(result: Any) -> Any:
    """What the cache keeps of a compiled function.

    numba adds the function's intermediate code, so that callers can inline it. Parsing that code is most of the time
    that loading takes, and there are no such callers. Only the names that it defines are needed.
    """
    library, *others = result._reduce()
    if not _ORIGINALS:
        return (library, *others)
    name, kind, (machine_code, _) = library
    module, names = result.library._final_module, ir.Module()
    for symbol in (*module.functions, *module.global_variables):
        if symbol.name and not symbol.is_declaration:
            ir.GlobalVariable(names, ir.IntType(8), symbol.name).initializer = ir.IntType(8)(0)
    return ((name, kind, (machine_code, binding.parse_assembly(str(names)).as_bitcode())), *others)


def _set_methods(methods: dict[str, Any]) -> None:
    for method, function in methods.items():
        setattr(resolve_name(_REPLACED[method]), method, function)
