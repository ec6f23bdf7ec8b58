"""Compiles the functions of a protocol's class again, with sorted sets, counted loops and watched comparisons.

Each function keeps its identity, its globals and its line numbers, and only gets new code. This works alike for a file, an
installed package and a notebook's cell. Outside a run, the new code behaves as the old code did. `engine.plain.sets`,
`engine.plugins.loops` and `engine.plain.node_numbers` give the reasons.
"""

import ast
import linecache
from collections import defaultdict
from collections.abc import Mapping, Set
from types import CodeType, FunctionType
from typing import Any
from weakref import WeakKeyDictionary

from engine.core.source import columns, is_same, names, nested_codes
from engine.plain.own_code import OwnCode
from engine.plugins import loops, node_names, sorted_sets
from engine.plugins.watched_sites import WatchedSites

REWRITTEN = "rewritten by Ringcast"  # a constant of the new code
_originals: WeakKeyDictionary[FunctionType, tuple[CodeType, Set[str]]] = WeakKeyDictionary()
"""For each function that this process has rewritten: its own code, and the names of the sets that the new code sorts."""


def rewrite(own: OwnCode) -> bool:
    """Give the author's functions sorted sets and counted loops. Return False if a function's source is unavailable."""
    by_file: defaultdict[str, dict[FunctionType, tuple[CodeType, Set[str]]]] = defaultdict(dict)
    compiled = _compiled_by_numba(own)
    for function, held in sorted_sets.names_of_sets(own).items():
        code = function.__code__
        if REWRITTEN in code.co_consts:
            # A function is rewritten again if a further variable has become a set, as in a subclass.
            code, known = _originals.get(function, (code, held))
            if held <= known:
                continue
            held.update(known)
        if function not in compiled:
            by_file[code.co_filename][function] = code, held
    sorted_sets.sort_default_factories(own)
    counter = loops.counter()  # the modules share it, so that it finds the outermost endless loop among them
    for function in own.functions:
        function.__globals__.setdefault(loops.COUNTER, counter)
    missing = [f for path, functions in by_file.items() for f in _rewrite_file(path, functions)]
    return not missing


def _compiled_by_numba(own: OwnCode) -> list[Any]:
    """Return the author's functions that Numba compiles. It could not compile the calls that rewriting adds."""
    scopes = [*(f.__globals__ for f in own.functions), *map(vars, own.classes)]
    values = (
        x.__func__ if type(x) is staticmethod else x
        for scope in {id(scope): scope for scope in scopes}.values()
        for x in scope.values()
    )
    return [getattr(x, "__wrapped__", None) for x in values if str(type(x).__module__).startswith("numba.")]


def _rewrite_file(
    path: str, functions: Mapping[FunctionType, tuple[CodeType, Set[str]]]
) -> list[FunctionType]:
    """Recompile these functions of one file, which come with their own code and their sets, and replace their code.

    The file is compiled both unchanged and transformed. The unchanged version shows which code object belongs to each
    function. Return the functions that are not found in it, for example because the file has been edited.
    """
    text = "".join(linecache.getlines(path, next(iter(functions)).__globals__))
    try:
        original_codes = _codes(ast.parse(text, path), path)
    except SyntaxError:
        return list(functions)
    all_held = set[str]().union(*(held for _, held in functions.values()))
    tree = sorted_sets.SortedSets(all_held).visit(ast.parse(text, path))
    tree = ast.fix_missing_locations(loops.counted(tree))
    watched = WatchedSites(path, text)
    rewritten_codes = _codes(ast.fix_missing_locations(watched.visit(tree)), path)
    missing = []
    for function, (old_code, _) in functions.items():
        namespace, candidates = function.__globals__, original_codes[_key(old_code)]
        # The loader has compiled a plug-in file with changes of its own, and has kept the text.
        matching = [
            k for k, x in enumerate(candidates) if node_names.NAMED in namespace or is_same(x, old_code)
        ]
        if len(matching) > 1:  # several lambdas in a line
            matching = [k for k in matching if columns(candidates[k]) >= columns(old_code)]
        if not matching:
            missing.append(function)
            continue
        new_code = rewritten_codes[_key(old_code)][matching[0]]
        # The marker constant prevents a second rewriting. The rewritten code needs the globals that are added here.
        function.__code__ = new_code.replace(co_consts=(*new_code.co_consts, REWRITTEN))
        _originals[function] = old_code, all_held
        namespace |= sorted_sets.globals_for(namespace.get("__name__", "builtins"))
        for name in names(new_code) & watched.sites.keys():
            namespace.setdefault(name, watched.sites[name])
    return missing


def _codes(tree: ast.Module, path: str) -> defaultdict[tuple[Any, ...], list[CodeType]]:
    """Compile a file's syntax tree, and return all its code objects, grouped by `_key`."""
    found: defaultdict[tuple[Any, ...], list[CodeType]] = defaultdict(list)
    for code in nested_codes(compile(tree, path, "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, dont_inherit=True)):
        found[_key(code)].append(code)
    return found


def _key(code: CodeType) -> tuple[Any, ...]:
    """Return what identifies a function's code across compilations: its name, first line and free variables."""
    return code.co_qualname, code.co_firstlineno, code.co_freevars
