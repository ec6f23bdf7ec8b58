"""Finds cached methods, discarded generators, and channels that are compared with names, in a protocol's class.

Released classes with these errors must keep running, so a run only warns of them. The checker fails the first two kinds.
"""

import ast
import inspect
from collections.abc import Iterator
from enum import Enum
from functools import cache, lru_cache
from types import FunctionType, MethodType
from typing import Any

from engine.core.author_code.code_warnings import CodeWarning
from engine.plain import generators
from engine.plain.own_code import OwnCode
from engine.plain.protocol import HOOKS, Protocol
from engine.plugins import set_order
from engine.plugins.class_members import is_message
from engine.plugins.class_source import assigned_attributes, statements_of
from engine.plugins.determinism import method_owners
from engine.plugins.scope import Scope

_CACHED = "{} keeps its results in a cache outside the node, so a rewound or continued run can differ"
_UNCACHE = (
    "Keep the results in a dictionary that is an attribute of self, use functools.cached_property, "
    "or cache a function of plain values outside the class"
)
FAILING = (_UNCACHE, generators.REMEDY, set_order.REMEDY)
"""The remedies of the warnings that fail a check."""


def warnings_about(cls: type[Protocol], own: OwnCode) -> list[CodeWarning]:
    """Return the warnings that the code shows without being run."""
    members = [(name, inspect.getattr_static(cls, name)) for name in dir(cls)]
    handlers = [x for name, x in members if isinstance(x, FunctionType) and (name in HOOKS or is_message(x))]
    # Other hooks and messages that wait are refused.
    found = [_at(f, generators.never_runs(f.__code__), generators.REMEDY) for f in handlers if _waits(f)]
    found += [_at(f, _CACHED.format(f.__name__), _UNCACHE) for f in _cached_methods(own)]
    owners, assigned = method_owners(own.classes), assigned_attributes(own.functions)
    for f in own.functions:
        tree = statements_of(f)
        scope = Scope(f, tree, {}, owners.get(f), assigned)
        # Ringcast ignores the result of a handler. An inner function may return a generator to the handler.
        inner = {x for d in list(_definitions(tree))[1:] for x in ast.walk(d)}
        channels = _channels(tree, is_handler=f in handlers)
        for x in ast.walk(tree):
            is_discarded = isinstance(x, ast.Expr) or (f in handlers and x not in inner)
            if mistake := _mistake(
                x, scope, is_discarded=is_discarded, in_node=owners.get(f) is cls
            ) or _named_channel(x, channels, scope):
                found.append(CodeWarning(f.__code__.co_filename, getattr(x, "lineno", 1), *mistake))
    return found


def _definitions(tree: ast.AST) -> Iterator[ast.FunctionDef]:
    """Yield the definitions of functions, beginning with the outermost."""
    return (x for x in ast.walk(tree) if isinstance(x, ast.FunctionDef))


def _mistake(x: ast.AST, scope: Scope, *, is_discarded: bool, in_node: bool) -> tuple[str, str] | None:
    """Return (problem, remedy) if this syntax node discards a generator, or makes the node a key of a cache."""
    match x:
        case ast.Expr(ast.Call(callee)) | ast.Return(ast.Call(callee)) if is_discarded:
            f = scope.value_of(callee)
            if _waits(f := f.__func__ if isinstance(f, MethodType) else f):
                return generators.never_runs(f.__code__), generators.REMEDY
        case ast.Call(callee, arguments, keywords) if in_node and _is_cache(scope.value_of(callee)):
            if "self" in map(ast.unparse, (*arguments, *(keyword.value for keyword in keywords))):
                return _CACHED.format(ast.unparse(callee)), _UNCACHE
        case ast.Call(ast.Call(callee) | callee, [ast.Attribute(ast.Name("self"), name) as method]):
            is_caching = any(scope.value_of(callee) is decorator for decorator in (cache, lru_cache))
            if is_caching and isinstance(scope.value_of(method), MethodType):
                return _CACHED.format(name), _UNCACHE
    return None


def _channels(tree: ast.AST, *, is_handler: bool) -> set[str]:
    """Return the expressions, such as `p.channel`, that a function's arguments show to be the number of a channel."""
    found = set()
    for f in _definitions(tree):
        found |= {f"{x.arg}.channel" for x in f.args.args if getattr(x.annotation, "id", "") == "Publication"}
        if is_handler and f.name in ("publish", "subscribe", "unsubscribe"):
            found |= {x.arg + ".channel" * (f.name == "publish") for x in f.args.args[1:2]}
    return found - {x.id for x in ast.walk(tree) if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store)}


def _named_channel(x: ast.AST, channels: set[str], scope: Scope) -> tuple[str, str] | None:
    """Return (problem, remedy) if this syntax node compares one of the `channels` with strings alone."""
    match x:
        case ast.Compare(left, [_], [right]):
            for channel, other in ((left, right), (right, left)):
                values = [
                    y.value if isinstance(y, ast.Constant) else scope.value_of(y)
                    for y in getattr(other, "elts", [other])
                ]
                if {*map(type, values)} == {str} and (text := ast.unparse(channel)) in channels:
                    return (
                        f"{text} is a number, so it never equals a string",
                        f"Compare its name, which is self.channel_name({text})",
                    )
    return None


def _waits(f: object) -> bool:
    """Whether calling this value only creates a generator or coroutine."""
    flags = inspect.CO_GENERATOR | inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR
    return isinstance(f, FunctionType) and bool(f.__code__.co_flags & flags)


def _is_cache(value: object) -> bool:
    """Whether this is a function with `functools.cache` or `lru_cache`, perhaps below other decorators."""
    return callable(value) and hasattr(inspect.unwrap(value, stop=_has_cache), "cache_info")


def _has_cache(value: object) -> bool:
    return hasattr(value, "cache_info")


def _cached_methods(own: OwnCode) -> Iterator[FunctionType]:
    """Yield the methods and properties whose cache has an object as its key that a snapshot replaces by a copy."""
    for cls in own.classes:
        if not _is_value(cls):
            for member in vars(cls).values():
                method = member.fget if isinstance(member, property) else member
                is_method = not isinstance(method, staticmethod | type) and _is_cache(method)
                if is_method and isinstance(f := inspect.unwrap(method), FunctionType):  # type: ignore[arg-type]
                    yield f


def _is_value(cls: Any) -> bool:
    """Whether the objects of a class are immutable and equal their copies, so that caching their methods is harmless."""
    options = getattr(cls, "__dataclass_params__", None)
    return issubclass(cls, tuple | Enum | str | int | frozenset) or bool(
        options and options.frozen and options.eq
    )


def _at(f: FunctionType, problem: str, remedy: str) -> CodeWarning:
    """Return a warning at the first line of a function."""
    return CodeWarning(f.__code__.co_filename, f.__code__.co_firstlineno, problem, remedy)
