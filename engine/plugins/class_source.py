"""Reads the source of a protocol's class to find errors that Python accepts, and source lines that a traceback lacks."""

import ast
from collections.abc import Iterable, Iterator
from pathlib import PurePath
from types import FunctionType
from typing import Any

from engine.core.contents import NodeObjects
from engine.core.errors import PluginError
from engine.plain.protocol import Protocol
from engine.plugins.loaded_source import source_of

Place = tuple[str, int]
"""The name of a file, and a line."""
_LAZY = ("keys", "values", "items", "map", "filter", "zip", "iter", "enumerate", "reversed", "open")


def statements_of(function: FunctionType) -> ast.Module:
    """Parse a function's source, with the line numbers of its file. The tree is empty if the source is not available."""
    if (
        function.__code__.co_name == "__annotate__"
    ):  # Python 3.14 makes such a function of a class's annotations
        return ast.Module([], [])
    definition = source_of(function).definition  # the file may have been edited since
    is_indented = definition[:1].isspace()  # `dedent` fails if a long string in a method is not indented
    try:
        # An indented function is parsed as the body of an `if`, whose extra line is subtracted below.
        tree = ast.parse("if 1:\n" * is_indented + definition)
    except SyntaxError:  # a lambda within a longer statement
        return ast.Module([], [])
    if function.__code__.co_name == "<lambda>":  # the statement around it is not part of the function
        tree.body = [ast.copy_location(ast.Expr(x), x) for x in ast.walk(tree) if isinstance(x, ast.Lambda)]
    return ast.increment_lineno(tree, function.__code__.co_firstlineno - 1 - is_indented)


def _nodes(functions: Iterable[FunctionType]) -> Iterator[tuple[Place, Any]]:
    """Yield ((file name, line), node) for each syntax node of these functions."""
    for function in functions:
        file = PurePath(function.__code__.co_filename).name
        located: list[Any] = [x for x in ast.walk(statements_of(function)) if hasattr(x, "lineno")]
        yield from (((file, x.lineno), x) for x in located)


def check_statements(cls: type) -> None:
    """Raise PluginError for the first line in a method that cannot be meant as written, such as a call without `()`."""
    methods = [x for base in cls.__mro__ if base not in Protocol.__mro__ for x in vars(base).values()]
    nodes = _nodes(x for x in methods if isinstance(x, FunctionType))
    mistakes = ((*place, *mistake) for place, x in nodes if (mistake := _mistake(x, cls)))
    if first := min(mistakes, default=None):
        raise PluginError(*first)


def _mistake(x: ast.AST, cls: type) -> tuple[str, str] | None:
    """Return (problem, remedy) if this syntax node has no effect or compares `self.id` with a string; else None."""
    match x:
        case ast.Expr(ast.Attribute(owner, name) as named) if (
            _is_recipients(owner)
            or name == "cancel"
            or (_is_self(owner) and isinstance(getattr(cls, name, None), FunctionType))
        ):
            text = ast.unparse(named)
            return f"{text} is not called", f"Add parentheses with the arguments: {text}(…)"
        case ast.Expr(value) if _is_recipients(value):
            text = ast.unparse(value)
            return f"{text} alone sends nothing", f"Add a message and its arguments: {text}.NAME(…)"
        case ast.Compare(
            ast.Attribute(ast.Name("self"), "id"), [ast.Eq() | ast.NotEq()], [ast.Constant(str(name))]
        ):
            return (
                "self.id is a node, so it never equals a string",
                f'Compare its name: str(self.id) == "{name}"',
            )
    return None


def assigned_attributes(functions: Iterable[FunctionType]) -> set[str]:
    """The attributes that the code assigns to, other than by an operator such as `+=`."""
    nodes = [x for _, x in _nodes(functions)]
    in_place = {x.target for x in nodes if isinstance(x, ast.AugAssign)}
    stores = (x for x in nodes if isinstance(x, ast.Attribute) and isinstance(x.ctx, ast.Store))
    return {x.attr for x in stores if x not in in_place}


def place_of_timer(objects: NodeObjects, function: Any, arguments: int) -> Place | None:
    """Return the file and source line that most likely set a timer for this function with this many arguments."""
    name, code = getattr(function, "__name__", ""), getattr(function, "__code__", None)
    # Prefer a call `after(seconds, function, …)` that names the function, with as many arguments after the first two.
    candidates = [
        (len(x.args) - 2 != arguments, place)
        for place, x in _nodes(objects.functions)
        if _sets_timer(x) and getattr(x.args[1], "attr", getattr(x.args[1], "id", None)) == name
    ]
    if candidates:
        return min(candidates)[1]
    # Otherwise, use the function's own definition, or else the first line that sets any timer.
    if code is not None and any(code.co_filename == f.__code__.co_filename for f in objects.functions):
        return PurePath(code.co_filename).name, code.co_firstlineno
    return min((place for place, x in _nodes(objects.functions) if _sets_timer(x)), default=None)


def place_of_unsaved(objects: NodeObjects, attribute: str) -> Place | None:
    """Return the file and source line that most likely stored a value that cannot be saved in this attribute.

    If `attribute` is empty, look for a line that passes such a value to a timer.
    """
    ranked = []
    for place, x in _nodes(objects.functions):
        match x:
            case ast.Call() if _sets_timer(x) and not attribute:
                values = x.args
            case ast.Assign(targets, value) if any(_mentions(target, attribute) for target in targets):
                values = [value]
            case ast.AnnAssign(target, _, ast.expr() as value) if _mentions(target, attribute):
                values = [value]
            case ast.Call(ast.Attribute(owner), values) if _mentions(owner, attribute):
                pass
            case _:
                continue
        # False sorts first, so prefer a line with a generator or similar value, then a line with a call, then the earliest.
        is_computed = any(isinstance(value, ast.Call) for value in values)
        ranked.append((not any(map(_is_lazy, values)), not is_computed, place))
    return min(ranked)[-1] if ranked else None


def _is_lazy(x: ast.expr) -> bool:
    """Whether the expression seems to give a generator, iterator, dictionary view or file, which cannot be saved."""
    if isinstance(x, ast.Tuple | ast.List):
        return any(map(_is_lazy, x.elts))
    called = getattr(x, "func", None)
    return isinstance(x, ast.GeneratorExp) or getattr(called, "attr", getattr(called, "id", "")) in _LAZY


def _mentions(x: ast.expr, attribute: str) -> bool:
    """Whether the expression uses an attribute with this name."""
    return any(isinstance(part, ast.Attribute) and part.attr == attribute for part in ast.walk(x))


def _sets_timer(x: ast.AST) -> bool:
    """Return whether this syntax node is a call such as `self.after(seconds, function)` or `self.every(…)`."""
    return isinstance(x, ast.Call) and getattr(x.func, "attr", "") in ("after", "every") and len(x.args) > 1


def _is_self(x: ast.expr) -> bool:
    return isinstance(x, ast.Name) and x.id == "self"


def _is_recipients(x: ast.expr) -> bool:
    """Whether the expression is `self.all` or `self.to(…)`."""
    match x:
        case ast.Attribute(owner, "all") | ast.Call(ast.Attribute(owner, "to")):
            return _is_self(owner)
    return False
