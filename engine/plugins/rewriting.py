"""Compiles the functions of a protocol's class again, with sets that iterate in sorted order and with counted loops.

Each function keeps its identity, its globals and its line numbers, and only gets new code. This works alike for a file, an
installed package and a notebook's cell. `engine.plain.sets` and `engine.plugins.loops` give the reasons.
"""

import ast
import linecache
from collections import defaultdict
from contextlib import suppress
from types import CodeType, FunctionType
from typing import Any

from engine.core.source import names
from engine.plain.own_code import OwnCode, nested_codes
from engine.plain.sets import SortedFrozenSet, SortedSet
from engine.plugins import loops, node_names

_SORTED: dict[Any, type] = {set: SortedSet, frozenset: SortedFrozenSet}
_GLOBALS = {"sorted set": SortedSet, "sorted frozenset": SortedFrozenSet}  # no source can have these names
_REWRITTEN = "rewritten by Ringcast"  # a constant of the new code


def rewrite(own: OwnCode) -> bool:
    """Rewrite all functions. Returns False if the source of a function is not available."""
    by_file: defaultdict[str, list[FunctionType]] = defaultdict(list)
    for function in own.functions:
        if _REWRITTEN not in function.__code__.co_consts:
            by_file[function.__code__.co_filename].append(function)
    _sort_constants(own)
    missing = [f for path, functions in by_file.items() for f in _rewrite_file(path, functions)]
    return not missing


def _rewrite_file(path: str, functions: list[FunctionType]) -> list[FunctionType]:
    """Returns the functions whose source the file does not have, for example because it was edited."""
    text = "".join(linecache.getlines(path, functions[0].__globals__))
    try:
        written = _codes(ast.parse(text, path), path)
    except SyntaxError:
        return functions
    tree = ast.parse(text, path)
    rewritten = _codes(ast.fix_missing_locations(loops.counted(_SortedSets(tree).visit(tree))), path)
    missing = []
    for function in functions:
        old, namespace = function.__code__, function.__globals__
        # The loader has compiled a plug-in file with changes of its own, and has kept the text.
        places = [
            k
            for k, code in enumerate(written[_key(old)])
            if node_names.NAMED in namespace or _same(code, old)
        ]
        if len(places) > 1:  # several lambdas in a line
            places = [k for k in places if _columns(written[_key(old)][k]) >= _columns(old)]
        if not places:
            missing.append(function)
            continue
        new = rewritten[_key(old)][places[0]]
        function.__code__ = new.replace(co_consts=(*new.co_consts, _REWRITTEN))
        namespace |= _GLOBALS
        namespace.setdefault(loops.COUNTER, loops.counter())
    return missing


def _codes(tree: ast.Module, path: str) -> defaultdict[tuple[Any, ...], list[CodeType]]:
    found: defaultdict[tuple[Any, ...], list[CodeType]] = defaultdict(list)
    for code in nested_codes(compile(tree, path, "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, dont_inherit=True)):
        found[_key(code)].append(code)
    return found


def _key(code: CodeType) -> tuple[Any, ...]:
    return code.co_qualname, code.co_firstlineno, code.co_freevars


def _same(a: CodeType, b: CodeType) -> bool:
    """Whether two pieces of code have the same names and constants. A notebook's bytecode may differ otherwise."""

    def content(code: CodeType) -> list[Any]:
        constants = [x for x in code.co_consts if not isinstance(x, CodeType)]
        return [code.co_names, code.co_varnames, constants]

    return list(map(content, nested_codes(a))) == list(map(content, nested_codes(b)))


def _columns(code: CodeType) -> set[Any]:
    return {(begin, end) for _, _, begin, end in code.co_positions() if end}


def _sort_constants(own: OwnCode) -> None:
    """Sets that exist before a run: constants of a module or a class, and `field(default_factory=set)` of a dataclass."""
    for function in own.functions:
        for name in names(function.__code__):
            if type(value := function.__globals__.get(name)) in _SORTED:
                function.__globals__[name] = _SORTED[type(value)](value)
    for cls in own.classes:
        for name, value in list(vars(cls).items()):
            if type(value) in _SORTED and not name.startswith("_"):
                setattr(cls, name, _SORTED[type(value)](value))
        for cell in getattr(vars(cls).get("__init__"), "__closure__", None) or ():
            with suppress(ValueError):  # an empty cell
                if cell.cell_contents is set or cell.cell_contents is frozenset:
                    cell.cell_contents = _SORTED[cell.cell_contents]


class _SortedSets(ast.NodeTransformer):
    """Replaces each way to make a set, unless the source gives the name `set` or `frozenset` another meaning."""

    def __init__(self, tree: ast.Module) -> None:
        nodes = list(ast.walk(tree))
        taken = {x.id for x in nodes if isinstance(x, ast.Name) and not isinstance(x.ctx, ast.Load)}
        taken |= {x.arg for x in nodes if isinstance(x, ast.arg)}
        taken |= {x.name for x in tree.body if isinstance(x, ast.FunctionDef | ast.ClassDef)}
        self._names = {"set", "frozenset"} - taken

    def visit_Name(self, node: ast.Name) -> ast.expr:
        return (
            ast.copy_location(ast.Name(f"sorted {node.id}", ast.Load()), node)
            if node.id in self._names
            else node
        )

    def visit_Set(self, node: ast.expr) -> ast.expr:
        made: Any = self.generic_visit(node)
        return ast.copy_location(ast.Call(ast.Name("sorted set", ast.Load()), [made], []), node)

    visit_SetComp = visit_Set  # noqa: N815

    def visit_BinOp(self, node: ast.BinOp) -> Any:
        """`a.keys() - b` is a set too."""
        calls = [
            side.func for side in (node.left, node.right) if isinstance(side, ast.Call) and not side.args
        ]
        has_view = any(getattr(called, "attr", "") in ("keys", "items") for called in calls)
        is_set = has_view and isinstance(node.op, ast.Sub | ast.BitAnd | ast.BitOr | ast.BitXor)
        return self.visit_Set(node) if is_set else self.generic_visit(node)
