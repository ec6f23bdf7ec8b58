"""Speeds up broadcasts by loop fusion: it rewrites a handler to be called once per broadcast instead of once per receiver.

Theory of operation. Many nodes receive a broadcast, and most handlers only store a few values. Calling the handler and
looking up what is the same for all receivers costs more than that. So the handler on the left becomes the one on the right:

    def on_beacon(st, net, v, j, m):              def on_beacon(st, net, receivers, m):
        tree = st.tree                                "st.tree.heard" = st.tree.heard
        tree.heard[v][j] = m.dist                     "m.dist" = m.dist
                                                      for v, j in receivers:
                                                          "st.tree.heard"[v][j] = "m.dist"

Expressions that leave the loop are stored in locals named by their text, which no name in a source can equal. Receivers are
handled in the same order. Both versions do the same if

- what leaves the loop is constant while a frame is handled: messages are immutable, handlers cannot replace the fields of
  the state, `net.now()` is the time of the event, and a name for one of these is assigned only once;
- no value passes from one receiver to the next: a local is read only where it certainly has a value (`_assigned`);
- `return` can become `continue`: it is not in an inner loop;
- the source belongs to the running code: compiling it again gives the same code.

Handlers for which this is not certain (closures, decorators, comprehensions, `try`, assignments to parameters …) are not
fused and are called for each receiver.
"""

import ast
import inspect
import textwrap
from collections import Counter
from collections.abc import Callable, Sequence
from functools import lru_cache
from types import CodeType, FunctionType
from typing import Any, TypeAlias

Fused: TypeAlias = Callable[[Any, Any, list[tuple[int, int]], Any], None]
Names: TypeAlias = frozenset[str]

SCOPES = (ast.Lambda, ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)
UNFIT = (*SCOPES, ast.NamedExpr, ast.Yield, ast.YieldFrom, ast.Await)
VARIADIC = inspect.CO_VARARGS | inspect.CO_VARKEYWORDS


class _Unfit(Exception):
    """This handler cannot be fused."""


@lru_cache(maxsize=256)
def fuse(handler: Callable[..., None], code: object = None) -> Fused | None:
    """Return `handler(st, net, v, j, m)` as a function of (st, net, [(v, j) …], m), or None if it cannot be fused.

    `code`, the handler's code object, is only a cache key, because a notebook's autoreload replaces it.
    """
    try:
        return getattr(handler, "fused", None) or _fused(handler)  # `engine.plain` brings its own
    except _Unfit, OSError, SyntaxError:  # OSError: there is no source
        return None


def _fused(handler: Callable[..., None]) -> Fused:
    """Compile a version of the handler that loops over all receivers. Raises _Unfit if that could change its behaviour."""
    if not isinstance(handler, FunctionType) or handler.__closure__:
        raise _Unfit
    code = handler.__code__
    if code.co_argcount != 5 or code.co_kwonlyargcount or code.co_flags & VARIADIC:
        raise _Unfit
    tree = ast.parse(textwrap.dedent(inspect.getsource(code)))
    rule = tree.body[0]
    if not isinstance(rule, ast.FunctionDef) or rule.decorator_list:
        raise _Unfit
    # The source must compile to the running code, or else the file has changed since it was loaded.
    again = [c for c in compile(tree, code.co_filename, "exec").co_consts if isinstance(c, CodeType)]
    if [_content(c) for c in again if c.co_name != "__annotate__"] != [_content(code)]:
        raise _Unfit
    st, net, v, j, m = code.co_varnames[:5]
    # Count the assignments to each local. A handler must not assign to a parameter, or use the syntax in UNFIT.
    stored = Counter(x.id for x in ast.walk(rule) if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store))
    if stored.keys() & {st, net, v, j, m} or any(isinstance(x, UNFIT) for x in ast.walk(rule)):
        raise _Unfit
    # This raises _Unfit if a local could carry a value from one receiver to the next.
    _assigned(rule.body, frozenset(), frozenset(stored), inner=False)

    # Wrap the body in a loop over the receivers, and move the expressions that are equal for all before the loop.
    constants = _Constants(st, net, m, {name for name, times in stored.items() if times == 1})
    loop = ast.parse(f"for {v}, {j} in 0: 0").body[0]
    assert isinstance(loop, ast.For)
    # This parameter name has spaces, so it cannot clash with a name in the handler.
    loop.iter = ast.Name("receivers of the frame", ast.Load())
    loop.body = [constants.visit(statement) for statement in rule.body]
    assignments = [
        ast.Assign([ast.Name(text, ast.Store())], ast.parse(text, mode="eval").body)
        for text in constants.found
    ]
    for assignment, first_use in zip(assignments, constants.found.values(), strict=True):
        for part in ast.walk(assignment):  # an error, such as a misspelt field, names the line that uses it
            ast.copy_location(part, first_use)
    rule.args.args = [ast.arg(name) for name in (st, net, "receivers of the frame", m)]
    rule.body, rule.returns, rule.args.defaults = [*assignments, loop], None, []
    # Tracebacks show the handler.
    ast.increment_lineno(ast.fix_missing_locations(tree), code.co_firstlineno - 1)
    namespace: dict[str, Fused] = {}
    exec(compile(tree, code.co_filename, "exec"), handler.__globals__, namespace)
    return namespace[rule.name]


def _content(code: CodeType) -> tuple[Any, ...]:
    """Return the attributes of a code object that tell whether two functions were compiled from the same source."""
    return code.co_code, repr(code.co_consts), code.co_names, code.co_varnames


def _assigned(body: Sequence[ast.stmt], known: Names, local: Names, *, inner: bool) -> Names:
    """Return which `local` variables are certainly assigned after `body`, if those in `known` were assigned before.

    `inner` means that `body` is inside a loop. If `body` never reaches its end, return all locals. Raises _Unfit if it
    reads a local that may be unassigned, has a `return` within a loop, or has a kind of statement that is not listed here.
    """
    for statement in body:
        match statement:
            case ast.If(test, then, otherwise):
                _read(test, known, local)
                known = _assigned(then, known, local, inner=inner) & _assigned(
                    otherwise, known, local, inner=inner
                )
            # A loop may run zero times, so its body is checked, but its assignments are not added to `known`.
            case ast.For(target, source, then, otherwise):
                _read(source, known, local)
                _assigned(then, known | _read(target, known, local), local, inner=True)
                _assigned(otherwise, known, local, inner=True)
            case ast.While(test, then, otherwise):
                _read(test, known, local)
                _assigned([*then, *otherwise], known, local, inner=True)
            case ast.Return(None) if not inner:
                return local
            case ast.Break() | ast.Continue():
                return local
            case ast.AugAssign(ast.Name(name)) if name not in known:
                raise _Unfit
            case ast.Assign() | ast.AugAssign() | ast.AnnAssign(value=ast.expr()) | ast.Expr() | ast.Pass():
                known |= _read(statement, known, local)
            case _:
                raise _Unfit
    return known


def _read(node: ast.AST, known: Names, local: Names) -> Names:
    """Return the names that this branch-free code assigns. Raises _Unfit if it reads a local that is not `known`."""
    names = [x for x in ast.walk(node) if isinstance(x, ast.Name)]
    if any(isinstance(x.ctx, ast.Load) and x.id in local - known for x in names):
        raise _Unfit
    return frozenset(x.id for x in names if isinstance(x.ctx, ast.Store))


class _Constants(ast.NodeTransformer):
    """Replaces constants by locals, collects them in `found`, and turns `return` into `continue`."""

    def __init__(self, st: str, net: str, m: str, once: set[str]) -> None:
        self.st, self.net, self.m, self.once = st, net, m, once
        self.alias: dict[str, str] = {}  # a name for a constant, and the constant's text
        self.found: dict[str, ast.expr] = {}  # text: first occurrence

    def constant(self, node: ast.expr) -> str | None:
        """Return the text of an expression that is the same for all receivers, or None for any other expression.

        Such constants are `st.tree`, `st.tree.heard`, `m.dist`, `net.now()`, and names for them.
        """
        match node:
            case ast.Name(name, ast.Load()):
                return self.alias.get(name)
            case ast.Call(ast.Attribute(ast.Name(self.net), "now"), [], []):
                return f"{self.net}.now()"
            case ast.Attribute(ast.Name(self.st | self.m as name), field, ast.Load()):
                return f"{name}.{field}"
            case ast.Attribute(value, field, ast.Load()):
                # A field of a layer, such as `st.tree.heard`, is constant too. Deeper attributes are not.
                layer = self.constant(value)
                inside = layer is not None and layer.startswith(f"{self.st}.") and layer.count(".") == 1
                return f"{layer}.{field}" if inside else None
        return None

    def visit(self, node: ast.AST) -> Any:
        """Replace an expression that is equal for all receivers by a local variable whose name is the expression's text."""
        if isinstance(node, ast.expr) and (text := self.constant(node)) is not None:
            self.found.setdefault(text, node)
            return ast.copy_location(ast.Name(text, ast.Load()), node)
        return super().visit(node)

    def visit_Return(self, node: ast.Return) -> ast.stmt:
        return ast.copy_location(ast.Continue(), node)

    def visit_Assign(self, node: ast.Assign) -> ast.stmt:
        """Remove assignments such as `tree = st.tree`, whose value is equal for all receivers, and record them as aliases.

        In a tuple assignment, the other pairs stay. If nothing is left, the statement becomes `pass`.
        """
        match node:
            case ast.Assign([ast.Tuple(lefts)], ast.Tuple(rights)) if len(lefts) == len(rights):
                pairs = list(zip(lefts, rights, strict=True))
            case ast.Assign([left], right):
                pairs = [(left, right)]
            case _:
                pairs = []
        # `rest` gets the (target, value) pairs that stay. Only a name that is assigned exactly once can be an alias.
        rest = []
        for left, right in pairs:
            text = self.constant(right)
            if text is not None and isinstance(left, ast.Name) and left.id in self.once:
                self.alias[left.id] = text
            else:
                rest.append((left, right))
        if len(rest) < len(pairs):
            if not rest:
                return ast.copy_location(ast.Pass(), node)
            lefts, rights = [left for left, _ in rest], [right for _, right in rest]
            one = len(rest) == 1
            node.targets = [lefts[0] if one else ast.Tuple(lefts, ast.Store())]
            node.value = rights[0] if one else ast.Tuple(rights, ast.Load())
        return self.generic_visit(node)  # type: ignore[return-value]
