"""Rewrites a protocol's source so that its sets iterate in sorted order in a run. `engine.plain.sets` gives the reason.

Expressions that create a set create a sorted set. The sets that exist before the run are found by their names, and
expressions with these names read them through `engine.plain.set_views.view`.
"""

import ast
from collections.abc import Set
from contextlib import suppress
from enum import Enum
from functools import _lru_cache_wrapper, partial
from types import CellType, FunctionType
from typing import Any

from engine.core.source import global_names, names
from engine.plain.own_code import OwnCode
from engine.plain.set_views import created, empty, holds_set, view
from engine.plain.sets import OPERATIONS

_NEW, _VIEW = "new set", "sorted view"  # no source can have these names
_KINDS = ("set", "frozenset")
_GIVING_SETS = (*OPERATIONS, "__iter__", "items", "values")  # methods whose result shows the order
_IGNORE_ORDER = ("len", "bool", "isinstance", "type")


def globals_for(module: str) -> dict[str, Any]:
    """Return the global variables that the rewritten code of this module needs."""
    return {_NEW: partial(created, module), _VIEW: partial(view, module)}


def names_of_sets(own: OwnCode) -> dict[FunctionType, set[str]]:
    """Return for each function the variables that hold sets before a run, and such attributes with a leading dot.

    A cached function counts too, because it may return a set that it has created outside the run.
    """

    def is_held(value: Any) -> bool:
        value = value.__func__ if type(value) is staticmethod else value
        return holds_set(value) or (type(value) is _lru_cache_wrapper and value.__wrapped__ in own.functions)

    imported = {name for module, name in own.uses if is_held(vars(module)[name])}
    members = (x for cls in own.classes if not issubclass(cls, Enum) for x in vars(cls).items())
    attributes = imported | {name for name, x in members if not name.endswith("_") and is_held(x)}
    found = {}
    for f in own.functions:
        used = names(f.__code__)
        found[f] = {name for name, x in _variables(f) if is_held(x)} | (imported & used)
        found[f] |= {name for name, x in _enclosed(f) if _is_kind(x)}
        found[f] |= {f".{name}" for name in attributes if name in used or "getattr" in used}
    return found


def _variables(f: FunctionType) -> list[tuple[str, Any]]:
    """Return the global variables that a function reads, the variables of its closure, and its default arguments."""
    code = f.__code__
    defaults = zip(code.co_varnames[: code.co_argcount][::-1], (f.__defaults__ or ())[::-1], strict=False)
    read = [(name, f.__globals__.get(name)) for name in global_names(code)]
    return [*read, *_enclosed(f), *defaults, *(f.__kwdefaults__ or {}).items()]


def _enclosed(f: FunctionType) -> list[tuple[str, Any]]:
    return list(zip(f.__code__.co_freevars, map(_content, f.__closure__ or ()), strict=True))


def sort_default_factories(own: OwnCode) -> None:
    """Let `field(default_factory=set)` give a sorted set in a run. The generated `__init__` encloses the factory."""
    for cls in own.classes:
        init = vars(cls).get("__init__")
        for cell in () if init in own.functions else getattr(init, "__closure__", None) or ():
            if _is_kind(_content(cell)):
                cell.cell_contents = partial(empty, cls.__module__, cell.cell_contents)


def _content(cell: CellType) -> Any:
    """Return the value of a closure's variable, or None if it has no value yet."""
    with suppress(ValueError):
        return cell.cell_contents
    return None


def _is_kind(value: object) -> bool:
    return value is set or value is frozenset


def _call(name: str, argument: Any) -> ast.expr:
    """Return the syntax tree of `name(argument)`, with the source position of the argument."""
    return ast.copy_location(ast.Call(ast.Name(name, ast.Load()), [argument], []), argument)


class SortedSets(ast.NodeTransformer):
    """Rewrites a syntax tree. `held` has the names of existing sets, as `names_of_sets` gives them."""

    def __init__(self, held: Set[str]) -> None:
        self._held = set(held)
        self._as_written: set[ast.AST] = set()

    def visit(self, node: ast.AST) -> Any:
        """Rewrite a node and its children, and pass its value through `view` if it may be an existing set."""
        self._as_written.update(_orderless_operands(node))
        is_viewed = node not in self._as_written and self._may_hold_set(node)
        return _call(_VIEW, super().visit(node)) if is_viewed else super().visit(node)

    def _may_hold_set(self, node: ast.AST) -> bool:
        """Whether this expression reads a held name, or an entry or a result of its value, or may be a class of sets."""
        match node:
            case ast.Name(name, ast.Load()):
                return name in self._held or name in _KINDS
            case ast.Call(ast.Name("type"), [_]) | ast.Attribute(_, "__class__", ast.Load()):
                return True
            case ast.Attribute(_, name, ast.Load()):
                # Python renames `self.__peers` to `self._Flood__peers`.
                is_private = name.startswith("__") and any(x.endswith(name) for x in self._held)
                return f".{name}" in self._held or is_private
            case ast.Call(ast.Name("getattr")):
                return any(name.startswith(".") for name in self._held)
            case (
                ast.Subscript(whole, _, ast.Load())
                | ast.Call(ast.Attribute(whole, "get" | "setdefault" | "__getitem__"))
                | ast.Call(whole)
            ):
                return not _is_class(whole) and self._may_hold_set(whole)
        return False

    def visit_Compare(self, node: ast.Compare) -> Any:
        """In `a is PEERS`, view both sides, because `a` may be the same set under a name that is not known."""
        match node:
            case ast.Compare(left, [ast.Is() | ast.IsNot()], [right]) if ast.Constant not in (
                type(left),
                type(right),
            ):
                if self._may_hold_set(left) or self._may_hold_set(right):
                    self._as_written.update((left, right))
                    node.left, node.comparators[0] = (_call(_VIEW, self.visit(x)) for x in (left, right))
                    return node
        return self.generic_visit(node)

    def visit_alias(self, node: ast.alias) -> ast.alias:
        """Follow `from common import PEERS as peers`."""
        if node.asname and node.name in self._held:
            self._held.add(node.asname)
        return node

    def visit_Call(self, node: ast.Call) -> Any:
        """Transform a call, but keep the types in `isinstance(x, set)`, so that it still accepts ordinary sets."""
        if getattr(node.func, "id", "") == "isinstance" and node.args:
            node.args[0] = self.visit(node.args[0])
            return node
        return self.generic_visit(node)

    def visit_match_case(self, node: ast.match_case) -> ast.match_case:
        """Leave a pattern such as `case set():` unchanged, so that it still matches ordinary sets."""
        node.guard, node.body = node.guard and self.visit(node.guard), list(map(self.visit, node.body))
        return node

    def visit_Set(self, node: ast.expr) -> ast.expr:
        """Wrap a set literal or a set comprehension in a conversion to a sorted set."""
        return _call(_NEW, self.generic_visit(node))

    visit_SetComp = visit_Set  # noqa: N815

    def visit_BinOp(self, node: ast.BinOp) -> Any:
        """Treat an operation on a dictionary view, such as `a.keys() - b`, as the creation of a set."""
        calls = [
            side.func for side in (node.left, node.right) if isinstance(side, ast.Call) and not side.args
        ]
        has_view = any(getattr(called, "attr", "") in ("keys", "items") for called in calls)
        is_set = has_view and isinstance(node.op, ast.Sub | ast.BitAnd | ast.BitOr | ast.BitXor)
        return self.visit_Set(node) if is_set else self.generic_visit(node)


def _orderless_operands(node: ast.AST) -> list[ast.expr]:
    """Return the operands that a node only tests, indexes or changes. They need no view, which may cost a copy."""
    operands: list[ast.expr] = []
    match node:
        case ast.Subscript(whole) | ast.If(whole) | ast.While(whole) | ast.UnaryOp(ast.Not(), whole):
            operands = [whole]
        case ast.Attribute(whole, method) if method not in _GIVING_SETS:
            operands = [whole]
        case ast.Call(ast.Name(name), [first, *_]) if name in _IGNORE_ORDER:
            operands = [first]
        case ast.Compare(left, operators, others) if not any(
            type(x) in (ast.Is, ast.IsNot) for x in operators
        ):
            operands = [left, *others]
    # `set[int]()` and `type(x) == set` need the classes that the run uses.
    return [x for x in operands if not _is_class(x)]


def _is_class(node: ast.expr) -> bool:
    """Whether this is `set`, `frozenset`, `type(x)` or `x.__class__`."""
    name = getattr(getattr(node, "func", node), "id", getattr(node, "attr", ""))
    return name in (*_KINDS, "type", "__class__")
