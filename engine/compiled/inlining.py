"""Speeds up compiling by making numba generate machine code only for the outermost function, and skip needless work.

numba compiles every function that another one calls on its own as well: it optimises it together with all that it calls,
and again within each caller. Here only the outermost function ever runs. It is optimised with everything inlined either
way, so it is as fast.

This replaces private methods of numba. With a numba whose internals may differ, everything is compiled plainly.
docs/adr/0006 says what each replacement saves.
"""

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache, partial
from pkgutil import resolve_name
from typing import Any

import numba
from llvmlite import binding, ir

KNOWN_VERSIONS = ("0.68.",)
"""Add a version when the tests of the compiled engine pass with it. Under the same names it may do other things."""
_REPLACED = {
    "finalize": "numba.core.codegen:JITCodeLibrary",
    "set_env": "numba.core.codegen:JITCPUCodegen",
    "run": "numba.core.postproc:PostProcessor",
    "get_call_type": "numba.core.types.functions:BaseFunction",
}
"""Methods, each with its class."""
_LOCK = "numba.core.compiler_lock:global_compiler_lock"


def _find_originals() -> dict[str, Any]:
    """Return the original numba methods that this module replaces, by name, or {} if numba's internals may differ."""
    if not numba.__version__.startswith(KNOWN_VERSIONS):
        return {}
    try:
        resolve_name(_LOCK)
        return {method: resolve_name(f"{owner}.{method}") for method, owner in _REPLACED.items()}
    except ImportError, AttributeError:
        return {}


_ORIGINALS = _find_originals()


def outermost(dispatcher: Any, *, vectorise: bool = True) -> Any:
    """Make a `numba.njit` function compile faster, with machine code for itself only and not for each function it calls.

    Returns the same dispatcher, which other compiled code then cannot call. `vectorise` is as for `only`.
    """
    compile_plainly = dispatcher.compile

    def compile_(signature: Any) -> Any:
        """Compile for this signature while numba is patched."""
        with only(dispatcher.py_func.__qualname__, vectorise=vectorise):
            return compile_plainly(signature)

    dispatcher.compile = compile_
    return dispatcher


@contextmanager
def only(name: str, *, vectorise: bool = True) -> Iterator[None]:
    """Patch numba's internals within this context, so that it compiles faster and emits only functions of this name.

    The nested functions below are the patches. numba's global lock is held, so other threads wait, and garbage collection
    is paused.

    vectorise: whether to vectorise and unroll loops. That takes long, and the short loops of rules gain nothing from it.
    The context changes nothing where numba's internals may differ.
    """
    if not _ORIGINALS:
        yield
        return

    def finalise(library: Any) -> None:
        """Link, optimise and emit the outermost function. Any other function is only prepared for linking."""
        if library.name == name:
            _link(library)
            _optimise(library, vectorise)
            library._final_module.verify()
            library._finalize_final_module()
        else:  # only prepare it for linking
            library._finalize_dynamic_globals()
            library._finalized = True
            library._get_module_for_linking = cache(partial(_linked_for_others, library))

    def set_env_if_defined(codegen: Any, place: str, env: Any) -> None:
        """Set numba's environment for the symbol `place`, unless no machine code was generated for that symbol."""
        if codegen._engine.is_symbol_defined(place):
            _ORIGINALS["set_env"](codegen, place, env)

    @cache
    def call_type(function: Any, context: Any, /, *args: Any, **kws: Any) -> Any:
        """Cache the type of each call, for which numba would try dozens of templates in each pass of type inference."""
        return _ORIGINALS["get_call_type"](function, context, args, kws)

    replacements = {
        "finalize": finalise,
        "set_env": set_env_if_defined,
        "run": _without_lifetimes,
        "get_call_type": lambda function, context, args, kws: call_type(
            function, context, *args, **dict(kws)
        ),
    }
    with resolve_name(_LOCK):
        _set_methods(replacements)
        gc_was_enabled = gc.isenabled()
        gc.disable()  # nearly all that numba makes stays alive; looking through it frees nothing
        try:
            yield
        finally:
            if gc_was_enabled:
                if (
                    not gc.get_freeze_count()
                ):  # makes it all old at once, or the next collection would look at it
                    gc.freeze()
                    gc.unfreeze()
                gc.enable()
            _set_methods(_ORIGINALS)


def _link(library: Any) -> None:
    """Link all functions that a library calls, directly or not, once. numba would copy each into every caller."""
    called = list(dict.fromkeys(library._linking_libraries))
    # The list grows during this loop, until it has all libraries that are reached indirectly.
    for other in called:
        called += [x for x in dict.fromkeys(other._linking_libraries) if x not in called]
        library._reload_init.update(other._reload_init)
    modules, names = [other._final_module.clone() for other in called], set()
    # With weak linkage, equal definitions merge without an error, and none is dropped before its caller is linked.
    for function in (f for module in modules for f in module.functions):
        if not function.is_declaration and function.linkage == binding.Linkage.external:
            function.linkage = "weak_odr"
            names.add(function.name)
    while len(modules) > 1:  # in pairs, because each step reads the whole module that it adds to
        first, second, *modules = modules
        first.link_in(second)
        modules.append(first)
    for module in modules:
        for name in names:
            module.get_function(name).linkage = "linkonce_odr"  # dropped if unused
        library._final_module.link_in(module)


def _linked_for_others(library: Any) -> Any:
    """Return a library's fully linked module, which numba may need later for code that it compiles without our patches."""
    _link(library)
    return type(library)._get_module_for_linking(library)


def _optimise(library: Any, vectorise: bool) -> None:
    """Run LLVM's optimisation passes on a library, with or without vectorising and unrolling loops."""
    if vectorise:
        passes, builder = library._codegen._module_pass_manager()
    else:
        options = binding.create_pipeline_tuning_options(speed_level=2)
        options.loop_vectorization = options.loop_unrolling = options.loop_interleaving = False
        builder = binding.create_pass_builder(library._codegen._tm, options)
        passes = builder.getModulePassManager()
    passes.run(library._final_module, builder)


def _counts_references() -> bool:
    """Whether the function that numba is compiling may allocate. Rules and the event loop may not."""
    from numba.core.targetconfig import ConfigStack

    flags = ConfigStack.top_or_none()
    return flags is None or bool(flags.nrt)


def _without_lifetimes(processor: Any, *args: Any, **options: Any) -> None:
    """Post-process numba's intermediate code, but skip the repeated lifetime analysis if the code allocates nothing."""
    from numba.core.postproc import VariableLifetime
    from numba.core.transforms import canonicalize_cfg

    code = processor.func_ir
    if _counts_references() or code.is_generator or code.func_id.modname.startswith("numba."):
        _ORIGINALS["run"](processor, *args, **options)
    else:
        code.blocks, code.generator_info = canonicalize_cfg(code.blocks), None
        code.variable_lifetime = VariableLifetime(code.blocks)  # computes its parts only on demand


def reduced(result: Any) -> Any:
    """Return the parts of a compiled function that the cache stores.

    numba adds the function's intermediate code, so that callers can inline it. Parsing that code is most of the time
    that loading takes, and there are no such callers. Only the names that it defines are needed.
    """
    library, *others = result._reduce()
    if not _ORIGINALS:
        return (library, *others)
    name, kind, (machine_code, _) = library
    # Replace the intermediate code by a module that defines a dummy byte under each of its names.
    module, names = result.library._final_module, ir.Module()
    for symbol in (*module.functions, *module.global_variables):
        if symbol.name and not symbol.is_declaration:
            ir.GlobalVariable(names, ir.IntType(8), symbol.name).initializer = ir.IntType(8)(0)
    return ((name, kind, (machine_code, binding.parse_assembly(str(names)).as_bitcode())), *others)


def _set_methods(methods: dict[str, Any]) -> None:
    """Install these functions in numba's classes, under the names in `_REPLACED`."""
    for method, function in methods.items():
        setattr(resolve_name(_REPLACED[method]), method, function)
