"""Checks that a protocol uses only the subset of Python that compiles. Errors name the line and what to write instead.

The subset has numbers, tuples, loops, conditions, calls of module functions, state fields and `net`. The check covers the
rules of a protocol and all functions that they call.
"""

import ast
import builtins
import inspect
import textwrap
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from types import CodeType, FunctionType, ModuleType
from typing import Any

from engine.core.declare import ProtocolSpec, fields
from engine.core.errors import OutsideSubset
from engine.core.source import names_read, reachable

_OUTSIDE: dict[type, str] = {
    ast.ListComp: "builds a list; write a loop over numbers",
    ast.SetComp: "builds a set; write a loop over numbers",
    ast.DictComp: "builds a dictionary; keep it in declared state",
    ast.GeneratorExp: "is a generator; write a loop",
    ast.List: "builds a list; send a declared list of the state, with its size",
    ast.Set: "builds a set; keep it in declared state, or as bits of a number",
    ast.Dict: "builds a dictionary; keep it in declared state",
    ast.Lambda: "is a function inside a rule; write it at module level",
    ast.FunctionDef: "is a function inside a rule; write it at module level",
    ast.ClassDef: "is a class inside a rule; write it at module level",
    ast.Yield: "makes a generator; write a loop",
    ast.YieldFrom: "makes a generator; write a loop",
    ast.Await: "waits; rules run at once",
    ast.Try: "catches errors; test for them before",
    ast.Raise: "raises; a rule must go on from any state",
    ast.With: "opens a context; rules have none",
    ast.JoinedStr: "makes text; rules work on numbers",
    ast.Import: "imports; do it at the top of the module",
    ast.ImportFrom: "imports; do it at the top of the module",
    ast.Global: "changes a global; keep it in declared state",
    ast.Nonlocal: "changes an outer variable; keep it in declared state",
    ast.Delete: "deletes; state has a fixed size",
    ast.Starred: "unpacks; name the values",
    ast.Match: "matches patterns; write conditions",
    ast.Pow: "raises to a power, whose last bit differs between implementations; multiply or shift instead",
}
SENDING = frozenset(["broadcast", "unicast", "send", "after", "deliver"])
EXACT = frozenset(["ceil", "copysign", "fabs", "floor", "isfinite", "isinf", "isnan", "sqrt", "trunc"])
"""Functions of `math` that give the same bits with every library."""
BUILTINS = frozenset(["range", "len", "min", "max", "abs", "int", "float", "bool", "round", "divmod"])
_REQUEST_FIELDS = {"subscribe": 1, "unsubscribe": 1, "publish": 2}


def rules(spec: ProtocolSpec) -> list[Callable[..., Any]]:
    """All timers and handlers of a protocol, bottom up."""
    return spec.rules


def judges(spec: ProtocolSpec) -> list[Callable[..., Any]]:
    """Return the functions that compare the protocol's layers with the ground truth, or [] unless all can be compiled."""
    layer_judges = [layer.judge for layer in spec.layers if layer.judge is not None]
    judge_functions = [f for x in layer_judges for f in (x.at_node, x.everywhere, x.update) if f is not None]
    # A judge's own type of ground truth must be a named tuple, and its functions must stay within the subset.
    compilable = all(x.truth is None or hasattr(x.truth, "_fields") for x in layer_judges) and not _outside(
        judge_functions
    )
    return judge_functions if compilable else []


def functions(spec: ProtocolSpec) -> list[FunctionType]:
    """All functions that are compiled for a protocol: rules, judges, and what they call."""
    return reachable([*rules(spec), *judges(spec)])


def sends(rule: Callable[..., Any]) -> bool:
    """Whether the rule, or a function that it calls, may send or deliver."""
    return not SENDING.isdisjoint(names_read(rule))


def check(spec: ProtocolSpec) -> None:
    """Check that the protocol's rules and requests can be compiled; raise OutsideSubset otherwise."""
    violations = _outside(rules(spec))
    # The event loop makes a request from a step, and knows no defaults of further fields.
    violations += [
        f"{m.type.__name__}.{field.name}: is a further field of a request; set that value in the rule"
        for m in spec.requests
        if m.name in _REQUEST_FIELDS
        for field in fields(m.type)[_REQUEST_FIELDS[m.name] :]
    ]
    if violations:
        raise OutsideSubset(spec.name, violations)


def _outside(called: list[Callable[..., Any]]) -> list[str]:
    """Return a message for each construct that keeps these functions, or functions that they call, from being compiled."""
    violations = []
    for f in called:
        if not isinstance(f, FunctionType) or f.__closure__ or "<locals>" in f.__qualname__:
            where = getattr(f, "__qualname__", repr(f))
            violations.append(f"{where}: not a function at module level; a rule may not close over anything")
    for f in reachable(called):
        violations += _violations_in(f)
    return violations


def _violations_in(f: FunctionType) -> list[str]:
    """Return a message with file and line for each construct in this function that cannot be compiled."""
    try:
        nodes, first = _suspects(f, f.__code__)
    except OSError, TypeError:
        return [f"{f.__qualname__}: no source to be read"]
    name = Path(f.__code__.co_filename).name
    return [f"{name}:{first + line - 1}: {problem}" for line, problem in _violations(nodes, f)]


@cache
def _suspects(f: FunctionType, _code: CodeType) -> tuple[list[ast.AST], int]:
    """Return the syntax nodes that might not compile in a function while it has this code, and its first line.

    The violations themselves are not cached, because they depend on what the function's names refer to.
    """
    lines, first = inspect.getsourcelines(f)
    tree = ast.parse(textwrap.dedent("".join(lines))).body[0]
    # The function's own `def` is allowed. An operator has no line number, so it is checked with its expression.
    kinds = (ast.Call, ast.Constant, ast.BinOp, ast.AugAssign, *(_OUTSIDE.keys() - {ast.Pow}))
    nodes = [x for x in ast.walk(tree) if isinstance(x, kinds) and x is not tree]
    return [x for x in nodes if not (isinstance(x, ast.Constant) and _is_docstring(x, tree))], first


def _violations(nodes: list[ast.AST], f: FunctionType) -> Iterator[tuple[int, str]]:
    """Yield (line, problem) for each of these syntax nodes of a function that cannot be compiled."""
    for node in nodes:
        problem = _OUTSIDE.get(type(node)) or _OUTSIDE.get(type(getattr(node, "op", None)))
        if problem is not None:
            yield getattr(node, "lineno", 1), f"`{_first_line(node)}` {problem}"
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.lineno, f"`{node.value!r}` is text; rules work on numbers"
        elif isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
            yield from _call(node, node.func.id, f)
        elif isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
            yield from _call_in_module(node, node.func, f)


def _call(node: ast.Call, name: str, f: FunctionType) -> Iterator[tuple[int, str]]:
    """Yield (line, problem) if a call by plain name uses a built-in or a `math` function that is not allowed."""
    if name in f.__globals__:
        yield from _inexact(node, f.__globals__[name])
        if isinstance(f.__globals__[name], ModuleType):
            yield node.lineno, f"`{name}` is a module"
    elif name == "round" and len(node.args) > 1:
        yield node.lineno, "`round` to digits differs between implementations; round to whole numbers"
    elif hasattr(builtins, name) and name not in BUILTINS:
        yield node.lineno, f"`{name}(…)` does not compile; allowed are {', '.join(sorted(BUILTINS))}"


def _call_in_module(node: ast.Call, func: ast.Attribute, f: FunctionType) -> Iterator[tuple[int, str]]:
    """Yield (line, problem) for a call `module.f(…)` that is inexact, or that hides a function from the compiler."""
    module = f.__globals__.get(func.value.id) if isinstance(func.value, ast.Name) else None
    if not isinstance(module, ModuleType):
        return
    called = getattr(module, func.attr, None)
    yield from _inexact(node, called)
    if isinstance(called, FunctionType):
        yield (
            node.lineno,
            f"`{ast.unparse(func)}` is called through its module; import `{func.attr}` by its name",
        )


def _inexact(node: ast.Call, called: object) -> Iterator[tuple[int, str]]:
    """Yield (line, problem) if the called function is a `math` function whose result differs between libraries."""
    if getattr(called, "__module__", None) == "math" and getattr(called, "__name__", "") not in EXACT:
        yield (
            node.lineno,
            f"`{ast.unparse(node.func)}` differs in its last bit between implementations; the exact "
            f"functions are {', '.join(sorted(EXACT))}",
        )


def _is_docstring(node: ast.Constant, tree: ast.AST) -> bool:
    """Return whether this string constant is the docstring of the function `tree`."""
    body = getattr(tree, "body", [])
    return bool(body) and isinstance(body[0], ast.Expr) and body[0].value is node


def _first_line(node: ast.AST) -> str:
    """Return the first line of a syntax node's source, cut to 50 characters."""
    text = ast.unparse(node).splitlines()[0]
    return text if len(text) <= 50 else text[:49] + "…"
