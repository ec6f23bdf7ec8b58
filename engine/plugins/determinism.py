"""Find what would make two runs of a plug-in differ: other random numbers, a real clock, or state outside the nodes."""

import ast
import inspect
import textwrap
from collections import deque
from collections.abc import Iterator
from pathlib import PurePath
from types import FunctionType, ModuleType
from typing import Any

from engine.core.declare import Layer, NoState, ProtocolSpec
from engine.core.errors import PluginError
from engine.core.source import reachable
from engine.plugins.containers import container_named, instead_of
from engine.plugins.parts import is_foreign, layer_of
from engine.plugins.scope import Scope, Shared, is_container

RANDOM = "Use net.uniform(v), a number from 0 to 1 that follows from the seed"
CLOCK = "Use net.now(), the virtual time"
STATE = "Keep it in the layer's state, which each node has for itself"
SHARED = "is shared by all nodes and all runs"
MODULES = dict.fromkeys(("random", "secrets", "uuid", "numpy.random"), RANDOM) | {
    "time": CLOCK,
    "datetime": CLOCK,
}
CHANGES = {
    "add", "append", "appendleft", "clear", "discard", "extend", "insert", "pop", "popitem", "popleft", "remove",
    "setdefault", "update", "difference_update", "extendleft", "fill", "intersection_update", "reverse", "rotate",
    "sort", "symmetric_difference_update",
}  # fmt: skip


def check_determinism(spec: ProtocolSpec) -> None:
    """Raises PluginError for the first such line in a rule. It reads the source, and so finds only the plain ways."""
    rules: list[Any] = [*spec.rules, *(spec.objects.functions if spec.objects else ())]
    ahead: deque[tuple[FunctionType, Shared]] = deque((f, {}) for f in reachable(rules))
    done: dict[tuple[Any, ...], Shared] = {}  # it keeps the values alive, so their ids stay theirs
    while ahead:
        f, given = ahead.popleft()
        key = (f, *((name, id(value)) for name, value in given.items()))
        if key in done or not is_foreign(f):
            continue
        done[key] = given
        try:
            lines, first = inspect.getsourcelines(f.__code__)
            tree = ast.parse(textwrap.dedent("".join(lines)))
        except (OSError, SyntaxError):  # typed at a prompt, or a lambda within a longer statement
            continue
        scope = Scope(f, tree, given)
        for line, problem, remedy in _faults(tree, f, scope, layer_of(f.__code__, spec)):
            raise PluginError(PurePath(f.__code__.co_filename).name, first + line - 1, problem, remedy)
        ahead += scope.calls()


def _faults(tree: ast.AST, f: FunctionType, scope: Scope, layer: Layer) -> Iterator[tuple[int, str, str]]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Global):
            yield node.lineno, f"{node.names[0]} {SHARED}", STATE
        elif isinstance(node, ast.Nonlocal):
            yield from (
                (node.lineno, f"{x} {SHARED}", STATE) for x in node.names if x in f.__code__.co_freevars
            )
        elif isinstance(node, ast.Import | ast.ImportFrom):
            names = [getattr(node, "module", "") or alias.name for alias in node.names]
            yield from (
                (node.lineno, f"{x} differs from run to run", MODULES[x]) for x in names if x in MODULES
            )
        elif isinstance(node, ast.Name | ast.Attribute) and (remedy := _remedy(scope.value_of(node))):
            yield node.lineno, f"{ast.unparse(node)} differs from run to run", remedy
        if (changed := _changed(node, scope)) is not None:
            name, remedy = ast.unparse(changed), STATE
            if container := container_named(type(scope.value_of(changed)).__name__):
                remedy = instead_of(container, layer.key, name, has_state=layer.state is not NoState)
            yield changed.lineno, f"{name} {SHARED}", remedy


def _remedy(value: Any) -> str:
    """For a module of MODULES, or something out of one; else empty."""
    if isinstance(value, ModuleType):
        return MODULES.get(value.__name__, "")
    homes = (getattr(value, "__module__", None), type(getattr(value, "__self__", None)).__module__)
    found = (text for name, text in MODULES.items() for home in homes if f"{home}.".startswith(f"{name}."))
    return next(found, "")


def _changed(node: ast.AST, scope: Scope) -> ast.expr | None:
    """The shared thing that this changes, by an assignment or by a call."""
    target: ast.expr
    match node:
        case ast.Attribute(value=owner, ctx=ast.Store() | ast.Del()):
            return node if scope.value_of(owner) is not None else None
        case ast.Call(func=ast.Name(id="setattr" | "delattr" | "next"), args=[owner, *_]):
            return owner if scope.value_of(owner) is not None else None
        case ast.Subscript(ctx=ast.Store() | ast.Del()):
            target = node.value
        case ast.AugAssign(target=ast.Name()):
            target = node.target
        case ast.Call(func=ast.Attribute(value=owner, attr=method)) if method in CHANGES:
            target = owner
        case _:
            return None
    while isinstance(target, ast.Subscript) and not is_container(scope.value_of(target)):
        target = target.value
    return target if is_container(scope.value_of(target)) else None
