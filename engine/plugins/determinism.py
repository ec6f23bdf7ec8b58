"""Finds code that would make two runs of a plug-in differ: unseeded random numbers, real clocks, or shared state."""

import ast
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from pathlib import PurePath
from types import FunctionType, ModuleType
from typing import Any, NamedTuple

from engine.core.author_code.code_warnings import CodeWarning
from engine.core.declare import Layer, NoState, ProtocolSpec
from engine.core.errors import PluginError
from engine.core.source import reachable
from engine.plugins.class_source import assigned_attributes, statements_of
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
_HEAP = ("heapify", "heappop", "heappush", "heappushpop", "heapreplace")
IN_PLACE = {*_HEAP, *(f"{name}_max" for name in _HEAP), "insort", "shuffle"}
"""Functions that change their first argument. Only classes are refused for them, so that released plug-ins load."""


class _Style(NamedTuple):
    """The remedies for one style of protocol: for each forbidden module in `modules`, and for shared `state`."""

    modules: Mapping[str, str]
    state: str


_DECLARED = _Style(MODULES, STATE)
_WAITING = "To wait, end the method and continue with self.after(seconds, function)"
_IN_CLASS = _Style(
    {
        name: f"Use self.now, the simulated time in seconds. {_WAITING}"
        if remedy == CLOCK
        else "Use self.random, as in self.random.uniform(0, 1). It is a random.Random that follows from the seed"
        for name, remedy in MODULES.items()
    }
    | dict.fromkeys(("threading", "asyncio", "sched"), _WAITING),
    "Create it in `start` as an attribute of self, which each node has for itself. Nodes share data only by messages",
)
_SEEDED = ("Random", "RandomState", "default_rng")


def check_determinism(spec: ProtocolSpec) -> None:
    """Raise PluginError for the first line in a rule that uses unseeded randomness, a real clock or shared state.

    The check reads the source, so it finds only direct uses.
    """
    for fault in faults_in(spec, getattr(spec.nodes, "confined", spec.nodes)):
        raise PluginError(*fault)


def faults_in(spec: ProtocolSpec, code: Any) -> Iterator[CodeWarning]:
    """Yield the sources of non-determinism in the protocol's rules, and in the `functions` and `classes` of `code`."""
    rules: list[Any] = [*spec.rules, *code.functions[::-1]]
    owners, assigned = method_owners(code.classes), assigned_attributes(spec.nodes.functions)
    assigned |= {p.name for p in spec.params if p.gives_nodes}  # each node gets its own set
    # Follow the calls from the rules. A function is checked once for each combination of shared values that it is passed.
    queue: deque[tuple[FunctionType, Shared]] = deque((f, {}) for f in reachable(rules))
    checked: dict[tuple[Any, ...], Shared] = {}  # it keeps the values alive, so their ids stay theirs
    while queue:
        f, shared_arguments = queue.popleft()
        key = (f, *((name, id(value)) for name, value in shared_arguments.items()))
        if key in checked or not is_foreign(f):
            continue
        checked[key] = shared_arguments
        tree = statements_of(f)
        scope = Scope(f, tree, shared_arguments, owners.get(f), assigned)
        layer = layer_of(f.__code__, spec) if spec.nodes.declares_state else None
        for fault in _faults(tree, f, scope, layer):
            yield CodeWarning(PurePath(f.__code__.co_filename).name, *fault)
        queue += scope.calls()


def method_owners(classes: Sequence[type]) -> dict[FunctionType, type]:
    """Map each method to the first of these classes that defines or inherits it."""
    members = ((x, cls) for cls in classes[::-1] for base in cls.__mro__ for x in vars(base).values())
    # Unwrap class methods and static methods (`__func__`), and properties (`fget`).
    functions = ((getattr(x, "__func__", getattr(x, "fget", x)), cls) for x, cls in members)
    return {f: cls for f, cls in functions if isinstance(f, FunctionType)}


def _faults(
    tree: ast.AST, f: FunctionType, scope: Scope, layer: Layer | None
) -> Iterator[tuple[int, str, str]]:
    """Yield (line, problem, remedy) for each source of non-determinism in function f, whose syntax tree is `tree`.

    `layer` is the layer that uses f, or None for a protocol in ordinary Python.
    """
    style, harmless = (
        (_IN_CLASS, _harmless(tree) | _durations(tree, scope)) if layer is None else (_DECLARED, set())
    )
    for node in ast.walk(tree):
        if node in harmless:
            continue
        if isinstance(node, ast.Global):
            yield node.lineno, f"{node.names[0]} {SHARED}", style.state
        elif isinstance(node, ast.Nonlocal):
            yield from (
                (node.lineno, f"{x} {SHARED}", style.state) for x in node.names if x in f.__code__.co_freevars
            )
        elif isinstance(node, ast.Import | ast.ImportFrom):
            names = [getattr(node, "module", "") or alias.name for alias in node.names]
            yield from (
                (node.lineno, f"{x} differs from run to run", style.modules[x])
                for x in names
                if x in style.modules
            )
        elif isinstance(node, ast.Name | ast.Attribute) and (remedy := _remedy(scope.value_of(node), style)):
            is_waiting = layer is None and (remedy == _WAITING or ast.unparse(node).endswith("sleep"))
            problem = "does not work in simulated time" if is_waiting else "differs from run to run"
            yield node.lineno, f"{ast.unparse(node)} {problem}", _WAITING if is_waiting else remedy
        # Finally, report a modification of an object that all nodes share, such as a global list or a default argument.
        if (shared_object := _changed(node, scope, in_class=layer is None)) is not None:
            name, remedy = ast.unparse(shared_object), style.state
            if layer is not None and (
                container := container_named(type(scope.value_of(shared_object)).__name__)
            ):
                remedy = instead_of(container, layer.key, name, has_state=layer.state is not NoState)
            elif layer is None and name in f.__code__.co_varnames[: f.__code__.co_argcount]:
                remedy = (
                    f"Change a copy. A default value exists only once, so make None the default. {remedy}"
                )
            yield shared_object.lineno, f"{name} {SHARED}", remedy


def _harmless(tree: ast.AST) -> set[ast.AST]:
    """Return the syntax nodes that the check skips: annotations, and random generators that are given a seed."""
    parts: list[Any] = []
    for x in ast.walk(tree):
        parts += [getattr(x, "annotation", None), getattr(x, "returns", None)]
        if isinstance(x, ast.Call) and x.args and ast.unparse(x.func).rpartition(".")[2] in _SEEDED:
            parts.append(x.func)
    return {x for part in parts if part is not None for x in ast.walk(part)}


def _durations(tree: ast.AST, scope: Scope) -> set[ast.AST]:
    """Return the syntax nodes that name or import only `datetime.timedelta`, which reads no clock."""
    nodes = list(ast.walk(tree))
    named = (x for x in nodes if scope.value_of(x) is timedelta or getattr(x, "attr", "") == "timedelta")
    found = {part for x in named for part in ast.walk(x)}
    other_names = {x.id for x in nodes if isinstance(x, ast.Name) and x not in found}
    for x in nodes:
        match x:
            case ast.ImportFrom("datetime", [ast.alias("timedelta")]):
                found.add(x)
            case ast.Import([ast.alias("datetime", alias)]) if (alias or "datetime") not in other_names:
                found.add(x)
    return found


def _remedy(value: Any, style: _Style) -> str:
    """Return the remedy if the value is a forbidden module or comes from such a module, and otherwise ""."""
    if isinstance(value, ModuleType):
        return style.modules.get(value.__name__, "")
    # A function or class names its module. A bound method, such as `random.random`, comes from the module of its object.
    source_modules = (getattr(value, "__module__", None), type(getattr(value, "__self__", None)).__module__)
    remedies = (
        text
        for name, text in style.modules.items()
        for module in source_modules
        if f"{module}.".startswith(f"{name}.")
    )
    return next(remedies, "")


def _changed(node: ast.AST, scope: Scope, *, in_class: bool) -> ast.expr | None:
    """Return the expression for the shared object that this syntax node modifies by assignment or call; else None."""
    target: ast.expr
    match node:
        case ast.Attribute(value=owner, ctx=ast.Store() | ast.Del()):
            return node if scope.value_of(owner) is not None else None
        case ast.Call(func=ast.Name(id="setattr" | "delattr" | "next"), args=[owner, *_]):
            return owner if scope.value_of(owner) is not None else None
        case ast.Subscript(ctx=ast.Store() | ast.Del()):
            target = node.value
        case ast.AugAssign(target=ast.Name() | ast.Attribute(value=ast.Name(id="self"))):
            target = node.target
        case ast.Call(func=ast.Name(id=name) | ast.Attribute(attr=name), args=[first, *_]) if (
            in_class and name in IN_PLACE
        ):
            target = first
        case ast.Call(func=ast.Attribute(value=owner, attr=method)) if method in CHANGES:
            target = owner
        case _:
            return None
    # For `table[k].append(x)`, remove indices from the end until the expression is a known shared container.
    while isinstance(target, ast.Subscript) and not is_container(scope.value_of(target)):
        target = target.value
    return target if is_container(scope.value_of(target)) else None
